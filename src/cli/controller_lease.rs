//! Tells from the Lease of the controller whether one is running, and with which flags.

use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::coordination::v1::Lease;
use kube::api::ListParams;
use kube::{Api, Client, ResourceExt as _};

use super::args::Global;
use super::output;
use super::view::layout::Layout;
use crate::api::words::shorten;
use crate::api::{Command, Message, Remedy, compose, names};
use crate::planner::Settings;

/// The default of `--lease-name`.
const LEASE: &str = "drainplan-controller";
const NAMESPACE: &str = "drainplan-system";
/// How much later than promised a renewal may be. It covers clocks that differ and a change of the leader.
const TOLERANCE: SignedDuration = SignedDuration::from_secs(30);

/// Returns the Leases of controllers; `None` if they may not be listed. Earlier releases have set no label.
pub(super) async fn read(client: Client) -> Option<Vec<Lease>> {
    let api: Api<Lease> = Api::all(client);
    let mut leases =
        api.list(&ListParams::default().fields(&format!("metadata.name={LEASE}"))).await.ok()?.items;
    if describe(&leases, Timestamp::now()).is_some() {
        match api.list(&ListParams::default().labels(names::CONTROLLER_LEASE)).await {
            Ok(labelled) => leases.extend(labelled.items),
            Err(_) if leases.is_empty() => return None,
            Err(_) => {}
        }
    }
    Some(trusted(leases))
}

/// A tenant may write such a Lease in its own namespace. It does not count beside one in the usual namespace.
fn trusted(leases: Vec<Lease>) -> Vec<Lease> {
    let (usual, others): (Vec<_>, Vec<_>) =
        leases.into_iter().partition(|lease| lease.namespace().as_deref() == Some(NAMESPACE));
    if usual.is_empty() { others } else { usual }
}

/// Returns why no controller seems to run plans. `None` means that one does, or that Leases may not be listed.
pub(super) async fn problem(client: Client) -> Option<Message> {
    problem_of(&read(client).await?)
}

/// Warns if no controller seems to run plans.
pub(super) async fn warn(global: &Global, client: Client) {
    if let Some(problem) = problem(client).await {
        output::warn(&Layout::new(global).line(&problem));
    }
}

/// Returns why no controller with these Leases runs plans.
pub(super) fn problem_of(leases: &[Lease]) -> Option<Message> {
    let is_read_only = flag(leases, names::READ_ONLY) == Some("true");
    let read_only = "The controller is read-only, so it runs no plan. Install it without readOnly.";
    describe(leases, Timestamp::now()).or_else(|| is_read_only.then(|| read_only.into()))
}

/// Returns why the chat messages of the controller do not arrive.
pub(super) fn chat_problem(leases: &[Lease]) -> Option<Message> {
    let why = shorten(flag(leases, names::CHAT_PROBLEM)?.to_owned(), 300);
    Some(
        Message::from(why)
            .with(Remedy::other("check the URL in the Secret that the value notifications.secret names")),
    )
}

/// Returns the settings of the controller, with the defaults for those that it has not published; `None` if Leases may not be listed.
pub(super) async fn settings(client: Client) -> Option<Settings> {
    let leases = read(client).await?;
    let mut settings = Settings::default();
    if let Some(limit) = flag(&leases, names::MAX_CORDONED_NODES).and_then(|limit| limit.parse().ok()) {
        settings.max_cordoned_nodes = limit;
    }
    if let Some(namespace) = flag(&leases, names::JOBS_IN).filter(|namespace| !namespace.is_empty()) {
        settings.jobs_namespace = Some(namespace.to_owned());
    }
    Some(settings)
}

/// Returns a flag of the last leader, unless several namespaces claim to have the controller.
fn flag<'l>(leases: &'l [Lease], key: &str) -> Option<&'l str> {
    let last = leases.iter().max_by_key(|lease| Some(lease.spec.as_ref()?.renew_time.as_ref()?.0))?;
    if leases.iter().any(|other| other.namespace() != last.namespace()) {
        return None;
    }
    last.annotations().get(key).map(String::as_str)
}

/// Returns why no controller seems to be running.
pub(super) fn describe(leases: &[Lease], now: Timestamp) -> Option<Message> {
    let renewed = leases.iter().filter_map(|lease| {
        let spec = lease.spec.as_ref()?;
        let lasts = SignedDuration::from_secs(i64::from(spec.lease_duration_seconds.unwrap_or_default()));
        Some((spec.renew_time.as_ref()?.0, lasts, lease))
    });
    let Some((renewed, lasts, lease)) = renewed.max_by_key(|(renewed, ..)| *renewed) else {
        return Some(compose!(
            "No controller seems to be running: there is no Lease {LEASE}. Install drainplan-controller."
        ));
    };
    let namespace = lease.namespace().unwrap_or_default();
    (now.duration_since(renewed) > lasts + TOLERANCE).then(|| {
        compose!(
            "No controller seems to be running: Lease {namespace}/{LEASE} was last renewed at {}",
            renewed
        )
        .with(Remedy::run("check its pods", Command::kubectl(["get", "pods", "-n", &namespace])))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn takes_no_flag_from_the_lease_of_a_tenant() {
        let lease = |namespace: &str| -> Lease {
            serde_json::from_value(
                json!({"metadata": {"namespace": namespace, "annotations": {names::JOBS_IN: namespace}}}),
            )
            .unwrap()
        };
        for (namespaces, believed) in
            [(&[NAMESPACE, "shop"][..], Some(NAMESPACE)), (&["ops", "shop"], None), (&["ops"], Some("ops"))]
        {
            assert_eq!(
                flag(&trusted(namespaces.iter().copied().map(lease).collect()), names::JOBS_IN),
                believed
            );
        }
    }

    #[test]
    fn notices_a_lease_that_nobody_renews() {
        let lease = |renewed: &str| -> Lease {
            serde_json::from_value(json!({"metadata": {"namespace": "drainplan-system", "name": LEASE},
                "spec": {"leaseDurationSeconds": 15, "renewTime": renewed, "holderIdentity": "a"}}))
            .unwrap()
        };
        let now: Timestamp = "2026-12-05T22:10:00Z".parse().unwrap();
        let old = lease("2026-12-05T22:00:00.000000Z");
        let problem = describe(std::slice::from_ref(&old), now).unwrap();
        assert!(
            problem
                .contains("drainplan-system/drainplan-controller was last renewed at 2026-12-05T22:00:00Z")
        );
        assert_eq!(describe(&[old, lease("2026-12-05T22:09:30.000000Z")], now), None);
        assert!(describe(&[], now).unwrap().contains("there is no Lease"));
    }
}
