//! Lists and watches the objects that decide about evictions.

use std::future::ready;

use drainplan_model::cluster::{Kind, ObjectEvent, ObjectKind, Watched, WireObject};
use futures::stream::BoxStream;
use futures::{StreamExt as _, TryStreamExt as _};
use kube::Api;
use kube::runtime::watcher::{self, Config, Event};

use crate::controller::transport::protobuf;

/// The events of a watch. It begins with a list.
pub type Events<T> = BoxStream<'static, watcher::Result<Event<T>>>;

/// Lists and watches objects of a kind.
pub fn watch<K: Kind>(api: Api<Watched<K>>, config: Config) -> Events<WireObject> {
    if K::KIND == ObjectKind::Pod {
        let protobuf = protobuf::watcher(api.clone(), config.clone());
        return protobuf
            .take_while(|event| ready(!is_not_acceptable(event)))
            .chain(in_json(api, config))
            .boxed();
    }
    in_json(api, config)
}

/// Whether something between this program and the API server only passes JSON.
fn is_not_acceptable<T>(event: &watcher::Result<Event<T>>) -> bool {
    matches!(event, Err(watcher::Error::InitialListFailed(kube::Error::Api(status))) if status.code == 406)
}

fn in_json<K: Kind>(api: Api<Watched<K>>, config: Config) -> Events<WireObject> {
    let decoded = |event| match event {
        Event::Init => Event::Init,
        Event::InitApply(object) => Event::InitApply(Watched::into_object(object)),
        Event::InitDone => Event::InitDone,
        Event::Apply(object) => Event::Apply(object.into_object()),
        Event::Delete(object) => Event::Delete(object.into_object()),
    };
    kube::runtime::watcher(api, config).map_ok(decoded).boxed()
}

/// Returns what an event of a watch means for the cluster.
pub fn object_event(kind: ObjectKind, event: Event<WireObject>) -> ObjectEvent {
    match event {
        Event::Init => ObjectEvent::ListStarted(kind),
        Event::InitApply(object) => ObjectEvent::Listed(object),
        Event::InitDone => ObjectEvent::ListCompleted(kind),
        Event::Apply(object) => ObjectEvent::Applied(object),
        Event::Delete(object) => ObjectEvent::Deleted(object),
    }
}

#[cfg(test)]
mod tests {
    use drainplan_model::cluster::kinds;
    use http::{Response, header};
    use kube::Client;
    use kube::client::Body;
    use tower::service_fn;

    use super::*;

    #[tokio::test]
    async fn reads_pods_in_json_from_behind_a_proxy_that_passes_nothing_else() {
        let list = r#"{"kind": "PodList", "apiVersion": "v1", "metadata": {"resourceVersion": "7"},
            "items": [{"metadata": {"name": "web"}}]}"#;
        for code in [200, 406] {
            let server = service_fn(move |request: http::Request<Body>| async move {
                let wants_protobuf = request.headers().contains_key(header::ACCEPT);
                let code = if wants_protobuf { code } else { 200 };
                Response::builder().status(code).body(Body::from(list.as_bytes().to_vec()))
            });
            let pods: Api<Watched<kinds::Pod>> = Api::all(Client::new(server, ""));
            let events: Vec<_> = watch(pods, Config::default()).take(3).try_collect().await.unwrap();
            let [Event::Init, Event::InitApply(pod), Event::InitDone] = events.as_slice() else {
                panic!("{events:?}")
            };
            assert_eq!(pod.name(), "web");
        }
    }
}
