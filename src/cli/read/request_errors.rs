//! Error messages of requests that failed.

pub use crate::controller::process::error_text::sentence;

/// Explains why objects could not be listed.
pub fn listing(plural: &str, server: &str, error: kube::Error) -> anyhow::Error {
    let context = match &error {
        kube::Error::Api(status) if status.code == 401 => {
            format!("the API server {server} rejects the credentials; renew those of the kubeconfig")
        }
        kube::Error::Api(status)
            if status.is_forbidden() && status.message.contains(" in the namespace ") =>
        {
            format!("no permission to list {plural} in this namespace; ask for the permission")
        }
        kube::Error::Api(status) if status.is_forbidden() && plural == "nodes" => {
            "no permission to list nodes; ask for the permission".to_owned()
        }
        kube::Error::Api(status) if status.is_forbidden() => {
            format!("no permission to list {plural}; select a namespace with -n, or ask for the permission")
        }
        kube::Error::Api(_) => format!("cannot list {plural}"),
        _ => format!(
            "cannot list {plural}: no response from the API server {server}; check the kubeconfig and the network"
        ),
    };
    anyhow::Error::new(error).context(context)
}

/// Whether the API server has refused the request (403).
pub fn is_forbidden(error: &anyhow::Error) -> bool {
    has_code(error, 403)
}

/// Whether the API server does not know the version of a list any more (410).
pub fn has_expired(error: &anyhow::Error) -> bool {
    has_code(error, 410)
}

fn has_code(error: &anyhow::Error, code: u16) -> bool {
    matches!(error.downcast_ref(), Some(kube::Error::Api(status)) if status.code == code)
}

#[cfg(test)]
mod tests {
    use kube::core::Status;

    use super::*;

    #[test]
    fn does_not_advise_a_namespace_if_one_is_selected() {
        let message =
            "User \"bob\" cannot list resource \"jobs\" in API group \"batch\" in the namespace \"shop\"";
        let status =
            Status { code: 403, message: message.into(), reason: "Forbidden".into(), ..Status::default() };
        let error = listing("jobs", "https://10.0.0.1", kube::Error::Api(Box::new(status)));
        assert_eq!(error.to_string(), "no permission to list jobs in this namespace; ask for the permission");
    }

    #[test]
    fn quotes_the_response_once() {
        let status = Status {
            code: 403,
            message: "pods is forbidden: User \"nobody\" cannot list resource \"pods\"".into(),
            reason: "Forbidden".into(),
            ..Status::default()
        };
        let error = listing("pods", "https://10.0.0.1", kube::Error::Api(Box::new(status)));
        assert!(is_forbidden(&error));
        assert_eq!(
            sentence(&error),
            "no permission to list pods; select a namespace with -n, or ask for the permission: \
             pods is forbidden: User \"nobody\" cannot list resource \"pods\" (403)"
        );
    }
}
