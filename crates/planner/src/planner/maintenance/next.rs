//! The transitions of a maintenance.
//!
//! Say a kernel breaks the network DaemonSet. The node is `Returning`, and each look finds it `Waiting` for its `Health`. At the deadline,
//! the effect is `TimeOut`, and the node is `Releasing`. Its claim is `Settled` while it is in doubt, so it is `Failed` and stays
//! cordoned. A person repairs the DaemonSet. If the plan repeats, the node is `Well`, and so `Recovering`. Ten minutes later it
//! `MayRecover`, and is `OnTrial` in service. After ten more it is `Watched`, and the other nodes go on. A plan that does not repeat needs
//! a retry for that.

use drainplan_model::api::MaintenanceState;
use jiff::Timestamp;

use super::record::Stable;
use super::status::Conclusion;

/// What a look at a node has found. The files in `maintenance_steps/look/` have the conditions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Evidence {
    /// The plan is deleted, or no longer selects the node. After the request for a reboot or an upgrade, that counts only if a person
    /// also uncordons the node of a deleted plan.
    Unwanted,
    /// The Node object is gone, and its machine will not register again.
    Gone {
        was_awaited: bool,
    },
    /// The work could be requested now, but waits have used more than half of its time.
    TooLate,
    /// The node waits for another one that is worse, and an evicted pod fits only on this one.
    Needed,
    /// The plan waits. `deadline` is the end of `timeouts.maintenance`, which counts from when the node was empty.
    Waiting {
        awaited: Awaited,
        deadline: Timestamp,
        delay: Delay,
    },
    JobFailed {
        has_work_begun: bool,
    },
    /// The work is done, and the node has all that it had before. A second boot, after it was unhealthy, may have undone the update.
    Back {
        has_booted_again: bool,
    },

    /// Karpenter has tainted the node.
    Taken,
    /// Karpenter has not tainted the node, or has given up. The plan is interrupted by its window, a suspension or a stall, or because the
    /// node has no drift any more. `deadline` is the end of `timeouts.node`.
    NotTaken {
        is_interrupted: bool,
        deadline: Timestamp,
    },

    /// The record has a request, and no plan waits for the node any more.
    LetGo,
    /// The claim can end. The node is in doubt if it may be broken, or if requested work has not visibly ended well. `inherited` is the
    /// state of an earlier failure that nothing has ended.
    Settled {
        conclusion: Conclusion,
        is_in_doubt: bool,
        inherited: Option<MaintenanceState>,
    },
    /// A plan begins other work on a node that has failed or is unhealthy. That must not hide the problem.
    NewWork,
    /// The marks of a cordon say more than the record, which a Node loses when it registers again.
    LeftCordoned {
        is_unfinished: bool,
    },
    /// A person has lifted the cordon that a plan had left.
    NotLeftCordoned,
    /// A plan waits for the soak of the node, and the record has no watch.
    Soaking,

    /// The watched node is as healthy as before the work. Its watch ends at `until`.
    Healthy {
        until: Timestamp,
    },
    /// The watched node lacks something, or has to stay quiet after crashes or after a boot that nobody has requested.
    Worse,
    /// The watched node has been worse for `timeouts.maintenance` in all, has booted again while it was worse, or runs its earlier
    /// version again. Only a few nodes are cordoned for that, because they may all still serve.
    Broken {
        may_cordon: bool,
    },
    /// Somebody else has cordoned and emptied the watched node while it was healthy, and has switched it off.
    Retired,
    /// A person has uncordoned a node during its turn, or one that was known to be unhealthy in this boot.
    Uncordoned,
    /// The node has rebooted since its plan gave it up, and is not watched for that boot yet. This counts only while that plan exists and
    /// has no Jobs, and the node has no fault.
    BootedLate,
    /// The reboot component proves that the reboot which a plan has given up never began.
    RuledOut,
    /// Since that boot the node has stayed healthy. It is checked for a minute, until this time.
    Checked {
        until: Timestamp,
    },

    /// The failed node is not healthy, or its health cannot end its failure.
    NotRecovering,
    /// The failed node is healthy under its cordon.
    Well(Stable),
    /// The failure needs no person, and no reboot is to come. At `at`, the node has been well for ten minutes.
    MayRecover {
        at: Timestamp,
        has_fault: bool,
    },
    /// A later plan, such as that of `retry`, has found the failed node healthy. If the node needs no more work, such a plan is done
    /// with it at once, and waits for no window and no check.
    Retried,
    /// A retry has found a node healthy that has stayed in service after a boot that nobody had requested.
    RetriedInService,
    /// The failed node is in service. It has been healthy from `since` on, and must stay so until `until`.
    Trial {
        since: Option<Timestamp>,
        until: Timestamp,
    },
    /// The failed node is in service. It runs the kernel or the kubelet that it had before the work, or somebody has booted it.
    MayLackUpdate,
    /// The record has no watch.
    NotWatched,
    /// A person has run `resume --accept`. A node must stay cordoned while its reboot may still come, or while it has a fault.
    Accepted {
        must_stay_cordoned: bool,
    },
}

/// What a plan waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Awaited {
    /// Something keeps the plan from requesting the work: load balancers, a gate, a suspension, a pod, or an uncordon.
    Permission,
    /// Nothing does, and the label or the Job is due. The work counts as requested when the Node has the request.
    Request { is_repeated: bool },
    /// The work, and a Ready node after it. A node that is no longer Ready goes back to this wait.
    Work,
    /// The node's own pods and devices, the last Job, or the end of the fault for which the plan has taken the node.
    Health,
}

/// Why a plan still waits. That decides what its deadline means.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Delay {
    /// A suspension or a gate holds the work back. That says nothing against the machine.
    HeldBack,
    /// The reboot component or an unstarted Job proves that no work has begun.
    NotBegun,
    /// The node is back, and still has its fault.
    FaultRemains,
    Other,
}

/// What a transition does. The files in `maintenance_steps/write/` carry it out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    None,
    // In the status of the plan:
    Request,
    Wait,
    /// The node is Done.
    Succeed,
    Skip,
    /// The node is Pending again.
    GiveUp,
    /// The same, and it waits until the watch of the other node has ended.
    Yield,
    /// The node fails as a drain does, and no other node has to wait for it.
    Withdraw,
    /// The node is Done, but stays cordoned.
    KeepOut,
    FailByUncordon,
    FailByJob,
    FailBySecondBoot,
    TimeOut,
    // In the record, at the end of the claim:
    RecordSuccess,
    RecordFailure,
    /// The status has a failure, but a person has put the node back into service.
    RecordCancellation,
    RecordWithdrawal,
    RecordNoResult,
    // In the record, afterwards:
    /// The record gets the failure that the marks of the cordon name.
    AdoptFailure,
    /// The node is cordoned, and its record gets a failure.
    Cordon,
    RestartWatch,
    WatchLateBoot,
    WatchCanary,
    EndWatch,
    /// Notes since when the node is well under its cordon.
    CountRecovery(Option<Stable>),
    /// Notes since when it is healthy in service.
    CountTrial(Option<Timestamp>),
    /// The node is uncordoned, and its work counts as a success.
    ReturnToService,
    /// The node is uncordoned, and still needs its work.
    Free,
    /// The node is uncordoned for a retry.
    BeginTrial,
    MarkRolledBack,
    /// The node keeps its cordon, but plans no longer wait for it.
    EndStop,
    EndFailure,
    /// Ends the failure and the watch.
    Forget,
    /// The plan no longer waits for the node's pods, devices and conditions.
    ForgetBaseline,
}

/// Returns the next state and the effect. Evidence that means nothing in a state changes nothing.
#[allow(clippy::enum_glob_use, clippy::match_same_arms, reason = "one row for each transition")]
pub(super) fn next(
    state: MaintenanceState,
    evidence: Evidence,
    now: Timestamp,
) -> (MaintenanceState, Effect) {
    use Evidence::*;
    use MaintenanceState::*;

    match (state, evidence) {
        // A plan waits for the node.
        (Empty | Requested | Returning, Waiting { awaited, deadline, .. }) if now < deadline => match awaited
        {
            Awaited::Permission if state != Requested => (Empty, Effect::Wait),
            Awaited::Request { is_repeated: false } if state != Requested => (Empty, Effect::Request),
            Awaited::Request { .. } => (Requested, Effect::Request),
            Awaited::Permission | Awaited::Work => (Requested, Effect::Wait),
            Awaited::Health => (Returning, Effect::Wait),
        },
        (Empty | Requested | Returning, Waiting { delay, .. }) => match delay {
            Delay::HeldBack => (Releasing, Effect::GiveUp),
            Delay::NotBegun => (Releasing, Effect::Withdraw),
            Delay::FaultRemains => (Releasing, Effect::KeepOut),
            Delay::Other => (Releasing, Effect::TimeOut),
        },
        (Empty | Requested | Returning, Unwanted | TooLate) => (Releasing, Effect::GiveUp),
        (Empty, Needed) => (Releasing, Effect::Yield),
        (Empty | Requested | Returning, Gone { was_awaited: true }) => (Releasing, Effect::Succeed),
        (Empty | Requested | Returning, Gone { was_awaited: false }) => (Releasing, Effect::Skip),
        (Empty | Requested | Returning, JobFailed { has_work_begun: false }) => (Releasing, Effect::Withdraw),
        (Empty | Requested | Returning, JobFailed { has_work_begun: true }) => (Releasing, Effect::FailByJob),
        (Empty | Requested | Returning, Back { has_booted_again: false }) => (Releasing, Effect::Succeed),
        (Empty | Requested | Returning, Back { has_booted_again: true }) => {
            (Releasing, Effect::FailBySecondBoot)
        }
        (Requested | Returning, Accepted { .. }) => (state, Effect::ForgetBaseline),

        // The claim ends. After a reboot or an upgrade, the watch takes an hour. Other work may have none, and is over at once.
        (Requested, LetGo) => (Releasing, Effect::None),
        (Releasing, Settled { conclusion: Conclusion::None, is_in_doubt: true, inherited }) => {
            (inherited.unwrap_or(Unfinished), Effect::RecordNoResult)
        }
        (Releasing, Settled { is_in_doubt: true, .. }) => (Failed, Effect::RecordFailure),
        (Releasing, Settled { conclusion, is_in_doubt: false, inherited }) => {
            let effect = match conclusion {
                Conclusion::Succeeded => Effect::RecordSuccess,
                Conclusion::Failed => Effect::RecordCancellation,
                Conclusion::Withdrawn => Effect::RecordWithdrawal,
                Conclusion::None => Effect::RecordNoResult,
            };
            (inherited.unwrap_or(Watched), effect)
        }

        // The cordon and the statuses know of things that the record has not seen.
        (Requested, NotLeftCordoned) => (Requested, Effect::EndFailure),
        (Failed | Recovering | Unfinished, NotLeftCordoned) => (Watched, Effect::EndFailure),
        (Watched | Unhealthy | Over, LeftCordoned { is_unfinished: true }) => (Unfinished, Effect::None),
        (Requested, LeftCordoned { is_unfinished: false }) => (Requested, Effect::AdoptFailure),
        (Watched | Unhealthy | Over | Unfinished, LeftCordoned { is_unfinished: false }) => {
            (Failed, Effect::AdoptFailure)
        }
        (Over, Soaking) => (Watched, Effect::WatchCanary),
        (Unfinished, Soaking) => (Unfinished, Effect::WatchCanary),
        (Empty | Requested | Returning | Releasing | Over, _) => (state, Effect::None),

        // The turn of a node that Karpenter replaces. Its Node has no record, because it does not come back.
        (Offered | Leaving, Gone { .. }) => (Over, Effect::Succeed),
        (Offered | Leaving, Taken) => (Leaving, Effect::Wait),
        (Offered | Leaving, Uncordoned) => (Over, Effect::FailByUncordon),
        (Offered | Leaving, NotTaken { is_interrupted: true, .. }) => (Over, Effect::GiveUp),
        (Offered | Leaving, NotTaken { deadline, .. }) if now >= deadline => (Over, Effect::Withdraw),
        (Offered | Leaving, NotTaken { .. }) => (Offered, Effect::Wait),
        (Offered | Leaving, _) => (state, Effect::None),

        // The watch. It also goes on beside a failure and under a cordon.
        (Watched | Unhealthy, Healthy { until }) if now < until => (Watched, Effect::None),
        (Watched | Unhealthy, Healthy { .. }) => (Over, Effect::EndWatch),
        (Watched | Unhealthy, Retired) => (Over, Effect::EndWatch),
        (OnTrial, Healthy { .. }) => (OnTrial, Effect::None),
        (_, Healthy { until }) if now >= until => (state, Effect::EndWatch),
        (Watched, NotWatched) => (Over, Effect::None),
        (Watched, Worse) => (Unhealthy, Effect::None),
        (_, Broken { may_cordon: true }) => (Failed, Effect::Cordon),
        (Unhealthy, RetriedInService) => (Watched, Effect::RestartWatch),
        (_, RetriedInService) => (state, Effect::RestartWatch),

        // A request that its plan has given up ends with a late boot, or with the proof that none will come.
        (Unfinished, BootedLate) => (Unfinished, Effect::WatchLateBoot),
        (Unfinished, RuledOut) => (Watched, Effect::Free),
        (Unfinished, Checked { until }) if now >= until => (Watched, Effect::ReturnToService),

        // The way back from a failure: ten healthy minutes under the cordon, and ten more with pods on the node.
        (Failed | Recovering, NotRecovering) => (Failed, Effect::CountRecovery(None)),
        (Failed | Recovering, Well(stable)) => (Recovering, Effect::CountRecovery(Some(stable))),
        (Recovering, MayRecover { at, has_fault: false }) if now >= at => (OnTrial, Effect::ReturnToService),
        (Recovering, MayRecover { at, has_fault: true }) if now >= at => (Recovering, Effect::EndStop),
        (Failed | Recovering | OnTrial, Retried) => (OnTrial, Effect::BeginTrial),
        (RolledBack, Retried) => (RolledBack, Effect::BeginTrial),
        (Recovering, NewWork) => (Failed, Effect::None),
        (Unhealthy, NewWork) => (OnTrial, Effect::None),
        (OnTrial | RolledBack, MayLackUpdate) => (RolledBack, Effect::MarkRolledBack),
        (OnTrial, Trial { since: Some(_), until }) if now >= until => (Watched, Effect::EndFailure),
        (OnTrial | RolledBack, Trial { since, .. }) => (OnTrial, Effect::CountTrial(since)),
        (OnTrial, NotWatched) => (Over, Effect::EndFailure),

        // A person decides.
        (Failed | Recovering | OnTrial | Unfinished, Accepted { must_stay_cordoned: true }) => {
            (state, Effect::EndStop)
        }
        (RolledBack, Accepted { must_stay_cordoned: true }) => (OnTrial, Effect::EndStop),
        (_, Accepted { must_stay_cordoned: true }) => (Over, Effect::EndStop),
        (_, Accepted { must_stay_cordoned: false } | Uncordoned) => (Over, Effect::Forget),

        _ => (state, Effect::None),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    const NOW: Timestamp = Timestamp::constant(1_800_000_000, 0);

    /// Returns each kind of evidence, with each of its values, before and after its time. The diagram leaves out what only restores a
    /// lost record, and the failure that work has inherited.
    fn all_evidence() -> Vec<Evidence> {
        let mut all = vec![
            Evidence::Unwanted,
            Evidence::TooLate,
            Evidence::Needed,
            Evidence::Retired,
            Evidence::Taken,
            Evidence::RuledOut,
            Evidence::LetGo,
            Evidence::NewWork,
            Evidence::NotLeftCordoned,
            Evidence::Worse,
            Evidence::Uncordoned,
            Evidence::BootedLate,
            Evidence::NotRecovering,
            Evidence::Well(Stable { since: NOW, checksum: 0 }),
            Evidence::Retried,
            Evidence::RetriedInService,
            Evidence::MayLackUpdate,
            Evidence::NotWatched,
        ];
        for (flag, time) in [(false, NOW), (true, NOW), (false, Timestamp::MAX), (true, Timestamp::MAX)] {
            all.extend([
                Evidence::Gone { was_awaited: flag },
                Evidence::JobFailed { has_work_begun: flag },
                Evidence::Back { has_booted_again: flag },
                Evidence::Healthy { until: time },
                Evidence::Broken { may_cordon: flag },
                Evidence::Checked { until: time },
                Evidence::NotTaken { is_interrupted: flag, deadline: time },
                Evidence::MayRecover { at: time, has_fault: flag },
                Evidence::Trial { since: flag.then_some(NOW), until: time },
                Evidence::Accepted { must_stay_cordoned: flag },
            ]);
            let conclusions =
                [Conclusion::None, Conclusion::Succeeded, Conclusion::Failed, Conclusion::Withdrawn];
            all.extend(conclusions.map(|conclusion| Evidence::Settled {
                conclusion,
                is_in_doubt: flag,
                inherited: None,
            }));
            for awaited in
                [Awaited::Permission, Awaited::Request { is_repeated: flag }, Awaited::Work, Awaited::Health]
            {
                let delays = [Delay::HeldBack, Delay::NotBegun, Delay::FaultRemains, Delay::Other];
                all.extend(delays.map(|delay| Evidence::Waiting { awaited, deadline: time, delay }));
            }
        }
        all
    }

    #[test]
    fn the_manual_draws_each_transition() {
        let page = include_str!("../../../../../docs/reference/drainplan.md");
        let chapter = page.split("\n## The states of a maintenance\n").nth(1).unwrap();
        let diagram = chapter.split("```text\n").nth(1).unwrap().lines().take_while(|line| *line != "```");
        let (mut from, mut drawn) = ("", BTreeSet::new());
        for (left, right) in diagram.filter_map(|line| line.split_once('▶')) {
            from = left.split(' ').next().filter(|word| !word.is_empty()).unwrap_or(from);
            drawn.insert(format!("{from} {}", right.split_whitespace().next().unwrap()));
        }
        let (mut possible, mut reached) =
            (BTreeSet::new(), vec![MaintenanceState::Empty, MaintenanceState::Offered]);
        while let Some(from) = reached.pop() {
            for (to, _) in all_evidence().into_iter().map(|evidence| next(from, evidence, NOW)) {
                if to != from && possible.insert(format!("{from:?} {to:?}")) {
                    reached.push(to);
                }
            }
        }
        assert_eq!(drawn, possible);
    }
}
