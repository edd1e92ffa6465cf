//! Labels with a fixed set of values.

use drainplan_model::cluster::ObjectKind;

/// The kind that metrics and health name the watch of plans by.
pub const PLAN_KIND: &str = "DrainPlan";

/// Returns the names of all watched kinds.
pub fn watched_kinds() -> impl Iterator<Item = &'static str> {
    std::iter::once(PLAN_KIND).chain(ObjectKind::ALL.map(ObjectKind::name))
}

/// Defines an enum whose variants are the values of a label.
macro_rules! label_values {
    ($(#[$of_enum:meta])* $name:ident { $($(#[$of_value:meta])* $value:ident = $text:literal,)+ }) => {
        $(#[$of_enum])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum $name { $($(#[$of_value])* $value,)+ }

        impl $name {
            pub const ALL: &'static [Self] = &[$(Self::$value,)+];

            /// Returns the value of the label.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$value => $text,)+ }
            }
        }
    };
}

label_values! {
    /// Why an eviction request did not evict its pod.
    EvictionCause {
        /// The server accepted the request.
        None = "none",
        /// The budget allows no eviction now.
        BudgetExhausted = "BudgetExhausted",
        /// The budget never allows an eviction. The request was sent for the pod's operator to see.
        AwaitingOperator = "AwaitingOperator",
        /// "Still being processed": the disruption controller is behind, or cannot compute the budget.
        BudgetStale = "BudgetStale",
        /// 403 with the cause `DisruptionBudget`.
        BudgetRefused = "BudgetRefused",
        /// Several budgets select the pod.
        MultipleBudgets = "MultipleBudgets",
        /// The namespace is being deleted.
        NamespaceTerminating = "NamespaceTerminating",
        /// An admission webhook or policy denied the request, with any code.
        AdmissionDenied = "AdmissionDenied",
        /// The server could not call an admission webhook.
        AdmissionUnavailable = "AdmissionUnavailable",
        /// 403 without a cause: the permission is missing.
        Forbidden = "Forbidden",
        /// 429 without the cause `DisruptionBudget`, or a budget that changed too often for the server.
        ApiThrottled = "ApiThrottled",
        /// The pod was gone or terminating, or another pod had its name.
        PodGone = "PodGone",
        /// 409: the pod changed after it was read.
        PodChanged = "PodChanged",
        /// Any other response.
        ServerError = "ServerError",
        /// Lease lost, or `--kube-api-qps` exceeded.
        NotSent = "NotSent",
        /// Connection error or timeout: the server may have evicted the pod.
        NoAnswer = "NoAnswer",
    }
}

label_values! {
    /// The result of a write.
    WriteResult {
        Ok = "ok",
        /// 409: the object has changed, or exists already.
        Conflict = "conflict",
        Failed = "failed",
        /// No response in time: the server may have written the object.
        Timeout = "timeout",
    }
}

label_values! {
    /// What happened to a Kubernetes Event.
    EventResult {
        Published = "published",
        Failed = "failed",
        /// The queue was full.
        Dropped = "dropped",
    }
}

impl EvictionCause {
    /// Returns the code that most responses with this cause have.
    #[must_use]
    pub fn usual_code(self) -> &'static str {
        match self {
            Self::None => "201",
            Self::BudgetExhausted | Self::AwaitingOperator | Self::BudgetStale | Self::ApiThrottled => "429",
            Self::BudgetRefused | Self::NamespaceTerminating | Self::Forbidden => "403",
            Self::MultipleBudgets | Self::AdmissionUnavailable | Self::ServerError => "500",
            Self::AdmissionDenied => "422",
            Self::PodGone => "404",
            Self::PodChanged => "409",
            Self::NotSent | Self::NoAnswer => "error",
        }
    }
}
