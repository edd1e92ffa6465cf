//! Errors as one sentence: the causes are included, and nothing is repeated.

use std::error::Error;

use drainplan_model::api::visible_line;
use kube::config::KubeconfigError;

/// Returns an error and its causes as one sentence.
#[must_use]
pub fn sentence(error: &anyhow::Error) -> String {
    with_causes(error.as_ref())
}

/// Returns an error and its causes as one sentence. An answer of the API server ends with its code: `not found (404)`.
/// Control characters are escaped.
#[must_use]
pub fn with_causes(error: &(dyn Error + 'static)) -> String {
    let mut sentence = String::new();
    for cause in anyhow::Chain::new(error) {
        let (text, is_complete) = own_text(cause, &sentence);
        // Each layer of the client adds this word.
        let text = text.replace("ServiceError: ", "");
        if sentence.is_empty() {
            sentence = text;
        } else if !sentence.contains(&text) {
            sentence = format!("{sentence}: {text}");
        }
        if is_complete {
            break;
        }
    }
    visible_line(&sentence).into_owned()
}

/// Returns the text of one error without its causes, and whether the causes would add nothing.
fn own_text(error: &(dyn Error + 'static), sentence: &str) -> (String, bool) {
    if let Some(kube::Error::Api(status)) = error.downcast_ref() {
        return (format!("{} ({})", status.message, status.code), true);
    }
    if let Some(KubeconfigError::ReadConfig(cause, path)) = error.downcast_ref() {
        let path = path.display().to_string();
        let is_named = sentence.contains(&path);
        return (if is_named { cause.to_string() } else { format!("cannot read {path}: {cause}") }, true);
    }
    (error.to_string(), false)
}

#[cfg(test)]
mod tests {
    use anyhow::Context as _;
    use kube::config::Kubeconfig;

    use super::*;

    #[test]
    fn does_not_repeat_a_cause_that_the_context_quotes() {
        let missing =
            std::fs::read_to_string("/nonexistent").context("cannot read /nonexistent").unwrap_err();
        let error = missing.context("cannot read /nonexistent: No such file or directory (os error 2)");
        assert_eq!(sentence(&error), "cannot read /nonexistent: No such file or directory (os error 2)");
    }

    #[test]
    fn leaves_out_the_layers_of_the_client() {
        let broken = kube::Error::Service(Box::new(kube::Error::Service("connection reset".into())));
        let error = kube::Error::ReadEvents(std::io::Error::other(broken));
        assert_eq!(with_causes(&error), "Error reading events stream: connection reset");
    }

    #[test]
    fn names_the_path_of_a_kubeconfig_once() {
        let missing = || Kubeconfig::read_from("/nonexistent");
        let error = missing().context("cannot read the kubeconfig /nonexistent").unwrap_err();
        assert_eq!(
            sentence(&error),
            "cannot read the kubeconfig /nonexistent: No such file or directory (os error 2)"
        );
        let error = missing().context("cannot use the kubeconfig").unwrap_err();
        assert_eq!(
            sentence(&error),
            "cannot use the kubeconfig: cannot read /nonexistent: No such file or directory (os error 2)"
        );
    }
}
