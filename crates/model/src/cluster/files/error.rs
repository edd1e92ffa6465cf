//! Why a file cannot be used.

/// Why a file cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum FileError {
    #[error("cannot read {file}: {source}; check the path and its permissions")]
    Unreadable { file: String, source: std::io::Error },
    #[error("{file} is not text in UTF-8, or in UTF-16 with a byte order mark; save it in UTF-8")]
    NotText { file: String },
    #[error("{file} is larger than {limit}; {remedy}")]
    TooLarge { file: String, limit: &'static str, remedy: &'static str },
    #[error(
        "{file}, document {document}: {problem}; correct it, or if it is a dump, write it again with kubectl drainplan dump"
    )]
    Syntax { file: String, document: usize, problem: String },
    #[error("{file} has no DrainPlan; write one with apiVersion drainplan.dev/v1alpha1")]
    NoPlan { file: String },
    #[error("{file} has {count} DrainPlans; write the right one into its own file")]
    SeveralPlans { file: String, count: usize },
    #[error("{file} has an invalid DrainPlan: {problem}")]
    InvalidPlan { file: String, problem: serde_json::Error },
    #[error("the DrainPlan in {file} has fields that do not exist: {}; `kubectl explain drainplan.spec` lists the right ones", fields.join(", "))]
    UnknownFields { file: String, fields: Vec<String> },
}
