//! The sentences about the forecast of a plan that the terminal and the page share.

use drainplan_model::api::words::count;

use crate::forecast::answer::plan::{Assumed, Forecast, span};
use crate::forecast::findings::unread::describe_absent;

impl Forecast {
    /// Says which changes of the plan save time, and which do not.
    #[must_use]
    pub fn describe_pace(&self) -> Option<String> {
        let faster =
            self.faster_by.iter().map(|faster| format!("{} saves {}.", faster.change, span(faster.seconds)));
        let enough = self.enough_nodes.map(|nodes| match nodes {
            1 => "In the fastest order, more than 1 node at once gains nothing.".to_owned(),
            _ => format!("In the fastest order, more than {nodes} nodes at once gain nothing."),
        });
        let limit = self.cordon_limit.map(|limit| {
            format!(
                "The controller allows {limit} (maxCordonedNodes), so more nodes at once need a higher limit."
            )
        });
        let stopped = self.advice_stopped_early.then(|| "The search for advice has stopped early, because its simulations take long. To try a change, forecast the changed plan, or a changed PDB with --with.".to_owned());
        let sentences: Vec<String> = faster.chain(enough).chain(limit).chain(stopped).collect();
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Says how the plan ends in the worst case, unless that makes no difference.
    #[must_use]
    pub fn describe_slowest(&self) -> Option<String> {
        if let Some(limit) = &self.slowest_declined {
            return Some(format!("There is no forecast of the worst case: {limit}."));
        }
        let slowest = self.slowest.as_ref()?;
        let blocked = self.blocked_nodes();
        let result = match slowest.seconds {
            None => "does not end".to_owned(),
            Some(_) if slowest.blocked_nodes > blocked => {
                format!(
                    "fails, with {} of {} blocked",
                    slowest.blocked_nodes,
                    count(self.nodes.len(), "node")
                )
            }
            Some(seconds) if slowest.fits_window == Some(false) && self.fits_window == Some(true) => {
                format!("takes {}, and does not fit its window", span(seconds))
            }
            Some(seconds) if Some(seconds) > self.seconds => format!("takes {}", span(seconds)),
            Some(_) => return None,
        };
        Some(format!("In the worst case, the plan {result}."))
    }
}

impl Assumed {
    /// Says what is assumed.
    #[must_use]
    pub fn describe(&self) -> String {
        let span = |seconds: u64| span(i64::try_from(seconds).unwrap_or(i64::MAX));
        let termination = self.termination_seconds.map_or_else(
            || "soon after their preStop hook".to_owned(),
            |seconds| format!("within {}", span(seconds)),
        );
        let maintenance = self
            .maintenance_seconds
            .map(|seconds| format!(" It counts {} for the maintenance of a node.", span(seconds)));
        let others = (!self.other_plans.is_empty()).then(|| {
            format!(" Other plans go on meanwhile, and may be in the way: {}.", self.other_plans.join(", "))
        });
        format!(
            "The forecast assumes that no webhook refuses a request, that new pods start as fast as the old ones, and that pods stop \
             {termination}.{}{}{}",
            maintenance.unwrap_or_default(),
            others.unwrap_or_default(),
            describe_absent(&self.absent_kinds).map_or_default(|absent| format!(" {absent}"))
        )
    }
}
