//! Deliberate errors in the ownership of cordons, and in the stop after a bad update. Checks that the search finds each one.

use drainplan_model::cluster::planted::{Planted, plant};

use crate::{search, setups};

/// Each error with its description, and the name of the setup that shows it.
const ERRORS: &[(Planted, &str, &str)] = &[
    (Planted::AgentIgnoresCordon, "the agent reboots an uncordoned node", "two plans"),
    (Planted::LabelPassesNoGate, "the label has no precondition", "two plans"),
    (Planted::OrderedRebootForgotten, "an order ends with its plan", "two plans"),
    (
        Planted::OrderedMemberIsUp,
        "a control-plane node with an abandoned order counts as up",
        "control-plane",
    ),
    (Planted::VetoErased, "a release erases the veto of a person", "and a drain"),
    (Planted::SickNodeTakenOver, "any plan lifts the cordon of a sick node", "disk and a reboot"),
    (Planted::CommandTakesOver, "drain --uncordon lifts every cordon", "disk and a reboot"),
    (Planted::StopLifted, "any plan lifts the cordon after a failed maintenance", "failed upgrade"),
    (Planted::CordonLostWithNode, "a Node that registers again loses its cordon", "disk and a reboot"),
    (Planted::OrphanUncordoned, "a node without a plan is uncordoned", "a Job"),
    (Planted::RefusalIgnored, "a plan waits for a reboot that the agent has declined", "static pod"),
    (Planted::LateControllerFails, "a late controller fails a healthy node", "static pod"),
    (Planted::NodeUnwatched, "no node is watched after its reboot", "breaks later"),
    (Planted::BaselineForgotten, "a retry takes the broken state as normal", "breaks later"),
    (Planted::EditLiftsStop, "any edit ends the stop", "does not boot"),
    (Planted::OtherPlansGoOn, "a broken node stops only its own plan", "does not boot"),
    (Planted::LeftWithoutReason, "a node stays cordoned without a reason", "two plans"),
    (Planted::NetworkIgnored, "a node is back without its network", "without a network"),
];

/// Plants one error after the other. Returns whether each was found.
pub fn are_found() -> bool {
    let mut found = 0;
    for &(error, words, name) in ERRORS {
        plant(error as u8);
        let setup = || setups::all().into_iter().find(|setup| setup.name.contains(name)).expect("the setup");
        // The long search has as many disturbances.
        let most = setup().kind.disturbances(2);
        let way = (0..=most).find_map(|disturbances| search::run(setup(), disturbances).err());
        found += usize::from(way.is_some());
        println!("{words:<58} {}", way.as_deref().and_then(|way| way.lines().next()).unwrap_or("NOT FOUND"));
    }
    println!("{found} of {} planted errors were found", ERRORS.len());
    found == ERRORS.len()
}
