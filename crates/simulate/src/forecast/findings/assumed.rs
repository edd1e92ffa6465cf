//! The strategy of a pool in sentences.

use drainplan_model::api::IntOrPercent;
use drainplan_model::api::words::count;

use crate::forecast::answer::plan::span;
use crate::forecast::answer::upgrade::AssumedUpgrade;
use crate::forecast::question::pool::Pool;
use crate::forecast::question::strategy::{AtLimit, NewNodes, Successor};

/// The text is the same for all pools with the same strategy.
pub fn of_pool(pool: &Pool<'_>) -> AssumedUpgrade {
    let strategy = &pool.strategy;
    let name = pool.provider.name();
    let step = if matches!(strategy.new_nodes, NewNodes::Pool { .. }) { "batch" } else { "drain" };
    let pause =
        (strategy.pause > 0).then(|| format!(" {name} waits {} after each {step}.", span(strategy.pause)));
    let limit = match (strategy.timeout.map(span), &strategy.at_limit) {
        _ if !strategy.drains() => "It evicts no pod.".to_owned(),
        (Some(limit), AtLimit::Fails) => format!("The upgrade fails if a drain takes more than {limit}."),
        (Some(limit), AtLimit::Quarantines { .. }) => {
            format!(
                "If a drain takes more than {limit}, that node is quarantined, and the upgrade fails: at its end, or when too many nodes are."
            )
        }
        (Some(limit), AtLimit::ForcesPods) => format!("It deletes the pods that are left after {limit}."),
        (Some(limit), AtLimit::GoesOn) => format!(
            "It waits up to {limit} for a batch, in the worst case not at all, and deletes the pods that are left with the old nodes."
        ),
        (None, _) => {
            "If a NodeClaim has a terminationGracePeriod, it deletes each pod in time for that limit."
                .to_owned()
        }
    };
    let is_followed = pool.settings.as_ref().is_none_or(|settings| settings.strategy.is_ok());
    AssumedUpgrade {
        strategy: if is_followed { strategy.name } else { "unknown" },
        from_file: pool.settings.is_some(),
        concurrency: pool.at_once,
        join_seconds: pool.join,
        timeout_seconds: strategy.timeout,
        pause_seconds: strategy.pause,
        text: if is_followed {
            format!("{}{} {limit}", steps(pool), pause.unwrap_or_default())
        } else {
            "No upgrade was simulated.".to_owned()
        },
        source: strategy.source,
    }
}

fn at_once(pool: &Pool<'_>) -> String {
    let strategy = &pool.strategy;
    let nodes = match &strategy.at_once {
        _ if pool.follows_budgets => "as many as the budgets of the NodePool allow".to_owned(),
        IntOrPercent::Int(nodes) => count(*nodes, "node"),
        IntOrPercent::Percent(share) => format!("{share} of the nodes"),
    };
    let or_more = strategy.common_percent.map(|(percent, _)| {
        let most = match strategy.most_at_once {
            Some(nodes) if percent == 100 => nodes.to_string(),
            _ => format!("{percent}%"),
        };
        format!(" (or {most}, which takes less time than shown)")
    });
    format!("{nodes} at a time{}", or_more.unwrap_or_default())
}

fn steps(pool: &Pool<'_>) -> String {
    let (name, at_once, join) = (pool.provider.name(), at_once(pool), span(pool.join));
    match pool.strategy.new_nodes {
        NewNodes::InEachZone => format!(
            "{name} first adds a node in each zone, or as many as it drains at once, and cordons all old nodes. It drains {at_once} \
             in a random order, and replaces each. A new node is like the newest one, and joins after {join}."
        ),
        NewNodes::AfterEach => format!(
            "{name} adds no node first, and cordons all old nodes. It drains {at_once} in a random order, and replaces each before \
             it takes the next. A new node is like the newest one, and joins after {join}."
        ),
        NewNodes::BeforeEach { in_place, .. } if in_place.of(pool.at_once) == pool.at_once => {
            format!(
                "{name} cordons and drains {at_once}, zone by zone, and adds none. A recreated node joins after {join}."
            )
        }
        NewNodes::BeforeEach { in_place, is_awaited } => {
            let in_place = in_place.of(pool.at_once);
            let each = if in_place == 0 { "each".to_owned() } else { format!("all but {in_place} of them") };
            let then = if is_awaited { "then" } else { "meanwhile" };
            format!(
                "{name} takes {at_once}, zone by zone. For {each} it adds a new node, which joins after {join}, and {then} cordons \
                 and drains the old one."
            )
        }
        NewNodes::Temporary => format!(
            "{name} cordons and drains {at_once}. It first adds as many, and drains and removes these last. A new or reimaged node \
             joins after {join}."
        ),
        NewNodes::Never => {
            format!("{name} cordons {at_once}, and adds none. A reimaged node joins after {join}.")
        }
        NewNodes::WhenNeeded => format!(
            "All nodes have drifted, and {name} takes {at_once}. If the other nodes lack room, it first adds a node like the old \
             one, which joins after {join}."
        ),
        NewNodes::Pool { successor, soak } => {
            let new = match successor {
                Successor::Before => {
                    format!("A new node for each old one comes first, and joins after {join}.")
                }
                Successor::After => format!("The new nodes join {join} after the old ones have ended."),
                Successor::Never => "No new node comes.".to_owned(),
            };
            let end = if soak > 0 {
                format!(" The old nodes end {} after the last batch.", span(soak))
            } else {
                String::new()
            };
            format!("{new} {name} cordons all old nodes, and takes {at_once}.{end}")
        }
    }
}
