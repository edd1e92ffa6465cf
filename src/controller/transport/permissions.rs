//! What this process may do. The server lets every authenticated user ask (`system:basic-user`).

use drainplan_explain::memory::{Permission, Right};
use drainplan_model::cluster::Text;
use k8s_openapi::api::authentication::v1::SelfSubjectReview;
use k8s_openapi::api::authorization::v1::{
    ResourceAttributes, SelfSubjectAccessReview, SelfSubjectAccessReviewSpec,
};
use kube::api::PostParams;
use kube::{Api, Client};

/// A verb on a resource: API group, resource, subresource, verb.
pub(crate) type Access = (&'static str, &'static str, Option<&'static str>, &'static str);

/// What `drain --disable-eviction` needs.
pub(crate) const DELETE: &[Access] = &[("", "pods", None, "delete")];
/// The component `delete-pods` may patch pods too. Only the component `surge` has the verb `move`, which no request uses.
pub(crate) const MOVE_AS_CONTROLLER: &[Access] = &[("", "pods", None, "patch"), ("", "pods", None, "move")];

/// Returns what a right consists of.
pub(crate) fn accesses(right: Right) -> &'static [Access] {
    match right {
        Right::Evict => &[("", "pods", Some("eviction"), "create")],
        Right::Surge => &[("", "pods", None, "patch")],
        Right::Delete => &[("", "pods", None, "delete"), ("", "pods", None, "patch")],
    }
}

/// Asks the server whether this process has a right in `namespace`, or in all namespaces.
pub async fn check(
    client: &Client,
    right: Right,
    namespace: Option<&str>,
) -> Result<Permission, kube::Error> {
    check_all(client, accesses(right), namespace).await
}

pub(crate) async fn check_all(
    client: &Client,
    accesses: &[Access],
    namespace: Option<&str>,
) -> Result<Permission, kube::Error> {
    for access in accesses {
        let permission = check_access(client, *access, namespace).await?;
        if permission != Permission::Granted {
            return Ok(permission);
        }
    }
    Ok(Permission::Granted)
}

pub(crate) async fn check_access(
    client: &Client,
    (group, resource, subresource, verb): Access,
    namespace: Option<&str>,
) -> Result<Permission, kube::Error> {
    let review = SelfSubjectAccessReview {
        spec: SelfSubjectAccessReviewSpec {
            resource_attributes: Some(ResourceAttributes {
                namespace: namespace.map(str::to_owned),
                group: Some(group.to_owned()),
                verb: Some(verb.to_owned()),
                resource: Some(resource.to_owned()),
                subresource: subresource.map(str::to_owned),
                ..ResourceAttributes::default()
            }),
            ..SelfSubjectAccessReviewSpec::default()
        },
        ..SelfSubjectAccessReview::default()
    };
    let reviews: Api<SelfSubjectAccessReview> = Api::all(client.clone());
    let status = reviews.create(&PostParams::default(), &review).await?.status.unwrap_or_default();
    if status.allowed {
        return Ok(Permission::Granted);
    }
    let why = status.reason.or(status.evaluation_error).unwrap_or_default();
    Ok(Permission::Denied { user: own_user(client).await, why: Text::from(why) })
}

/// Returns this process's user name as the server knows it, or an empty text.
async fn own_user(client: &Client) -> Text {
    let reviews: Api<SelfSubjectReview> = Api::all(client.clone());
    let review = reviews.create(&PostParams::default(), &SelfSubjectReview::default()).await;
    let user = review.ok().and_then(|review| review.status?.user_info?.username);
    Text::from(user.unwrap_or_default())
}
