//! Checks on objects: lists them page by page, and keeps none.

use drainplan_explain::memory::{CheckAnswer, ObjectsQuery};
use drainplan_model::api::{CheckResult, syntax};
use kube::api::{DynamicObject, ListParams};
use kube::client::Body;
use kube::core::{ApiResource, GroupVersion, Request, Status};
use kube::discovery::{self, Scope};
use kube::{Client, Resource as _};

use super::evaluator::{Evaluator, Page};
use super::schema::Schemas;
use crate::controller::process::error_text::{sentence, with_causes};
use crate::controller::transport::connection::url_path;
use crate::controller::transport::connection::web::read_body;

const MAX_OBJECTS: usize = 5000;
const PAGE_OBJECTS: u32 = 200;
const PAGE_MEGABYTES: usize = 16;

/// Evaluates the expression for all objects.
pub async fn check(client: &Client, schemas: &Schemas, query: &ObjectsQuery) -> CheckAnswer {
    let kind = &query.kind;
    let Page { objects, failing, named, .. } = match evaluate(client, schemas, query).await {
        Ok(all) => all,
        Err(verdict) => return verdict,
    };
    let these = if objects == 1 { format!("1 {kind} object") } else { format!("{objects} {kind} objects") };
    match (objects, failing) {
        (0, _) => CheckAnswer::new(CheckResult::NoObjects, format!("there is no {}", wanted(query))),
        (_, 0) => CheckAnswer::new(CheckResult::Passing, format!("the expression is true for {these}")),
        (_, 1) => CheckAnswer::new(
            CheckResult::Failing,
            format!("the expression is not true for {kind} {}", named.join("")),
        ),
        _ => {
            let more = if failing > named.len() { " and more" } else { "" };
            let why =
                format!("the expression is not true for {failing} of {these}: {}{more}", named.join(", "));
            CheckAnswer::new(CheckResult::Failing, why)
        }
    }
}

/// Describes the objects: `CephCluster main in namespace rook`.
fn wanted(query: &ObjectsQuery) -> String {
    let parts = [
        Some(query.kind.clone()),
        query.name.clone(),
        (!query.labels.is_empty()).then(|| format!("with the labels {}", query.labels)),
        query.namespace.as_ref().map(|namespace| format!("in namespace {namespace}")),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

async fn evaluate(client: &Client, schemas: &Schemas, query: &ObjectsQuery) -> Result<Page, CheckAnswer> {
    // A wrong expression is reported first, whatever else is missing.
    let mut evaluator = Evaluator::start(&query.expression).await?;
    let resource = resource(client, query).await?;
    let schema = schemas.read(client, &resource).await.map_err(|error| {
        let why = format!("cannot read the schema of {}: {}", query.kind, sentence(&error));
        CheckAnswer::new(CheckResult::Error, why)
    })?;
    evaluator.check_fields(&schema).await?;
    let request = Request::new(DynamicObject::url_path(&resource, query.namespace.as_deref()));
    let escaped = |name: &String| name.replace('\\', "\\\\").replace(',', "\\,").replace('=', "\\=");
    let mut params = ListParams {
        label_selector: Some(query.labels.clone()).filter(|labels| !labels.is_empty()),
        field_selector: query.name.as_ref().map(|name| format!("metadata.name={}", escaped(name))),
        limit: Some(PAGE_OBJECTS),
        ..ListParams::default()
    };
    let mut all = Page::default();
    loop {
        let page = evaluator.evaluate(list(client, &request, &params, &resource).await?).await?;
        all.objects += page.objects;
        all.failing += page.failing;
        all.named.extend(page.named);
        all.named.truncate(3);
        if all.objects > MAX_OBJECTS {
            let why = format!(
                "more than {MAX_OBJECTS} {} objects match: set a namespace or a selector",
                query.kind
            );
            return Err(CheckAnswer::new(CheckResult::Error, why));
        }
        if page.next.is_empty() {
            return Ok(all);
        }
        params.continue_token = Some(page.next);
    }
}

/// Finds the resource of the kind, and refuses those whose content is secret.
async fn resource(client: &Client, query: &ObjectsQuery) -> Result<ApiResource, CheckAnswer> {
    let ObjectsQuery { api_version, kind, namespace, .. } = query;
    let invalid = |why: String| CheckAnswer::new(CheckResult::Invalid, why);
    let version = match api_version.parse::<GroupVersion>() {
        Ok(version) if url_path::is_api_version(api_version) => version,
        _ => return Err(invalid(format!("{api_version} is no API version, such as apps/v1"))),
    };
    let no_kind = || {
        CheckAnswer::new(
            CheckResult::NoObjects,
            format!("the cluster has no kind {kind} in {api_version}; kubectl api-resources lists the kinds"),
        )
    };
    let (resource, capabilities) = match discovery::pinned_kind(client, &version.with_kind(kind)).await {
        Ok(found) => found,
        Err(kube::Error::Api(status)) if status.code == 404 => return Err(no_kind()),
        Err(kube::Error::Discovery(_)) => return Err(no_kind()),
        Err(error) => return Err(failed(&error)),
    };
    match namespace {
        _ if resource.group.is_empty() && ["secrets", "configmaps"].contains(&resource.plural.as_str()) => {
            Err(invalid("a check may not read Secrets or ConfigMaps".to_owned()))
        }
        Some(_) if capabilities.scope == Scope::Cluster => {
            Err(invalid(format!("{kind} objects have no namespace: remove objects.namespace")))
        }
        Some(namespace) if !syntax::is_dns_label(namespace) => {
            Err(invalid(format!("{namespace:?} is no namespace")))
        }
        _ => Ok(resource),
    }
}

/// Returns one page as the API server sends it.
async fn list(
    client: &Client,
    request: &Request,
    params: &ListParams,
    resource: &ApiResource,
) -> Result<Vec<u8>, CheckAnswer> {
    let request = request.list(params).map_err(|error| failed(&error))?;
    let response = client.send(request.map(Body::from)).await.map_err(|error| failed(&error))?;
    let code = response.status();
    let body =
        read_body(response.into_body(), PAGE_MEGABYTES << 20).await.map_err(|error| failed(&*error))?;
    let too_large = || {
        format!(
            "{PAGE_OBJECTS} of the objects have more than {PAGE_MEGABYTES} MB: set a namespace or a selector"
        )
    };
    let body = body.ok_or_else(|| CheckAnswer::new(CheckResult::Error, too_large()))?;
    if code.is_success() {
        return Ok(body);
    }
    if code == http::StatusCode::FORBIDDEN {
        let name = [resource.plural.as_str(), &resource.group].join(".");
        let why = format!(
            "the controller may not list {}: allow it in a ClusterRole with the label drainplan.dev/aggregate-to-checks=true",
            name.trim_end_matches('.')
        );
        return Err(CheckAnswer::new(CheckResult::Forbidden, why));
    }
    let message = serde_json::from_slice::<Status>(&body).map_or_default(|status| status.message);
    Err(CheckAnswer::new(
        CheckResult::Error,
        format!("cannot list the objects: {message} ({})", code.as_u16()),
    ))
}

fn failed(error: &(dyn std::error::Error + 'static)) -> CheckAnswer {
    CheckAnswer::new(CheckResult::Error, format!("cannot list the objects: {}", with_causes(error)))
}
