//! What the leader publishes in the annotations of its Lease: some of its flags, and a problem with its chat.

use drainplan_model::api::words::shorten;
use drainplan_model::api::{Message, Remedy, names};
use drainplan_model::cluster::leases::published;
use k8s_openapi::api::coordination::v1::Lease;

/// Maximum length of a text of the Lease, in bytes.
const TEXT_LIMIT: usize = 300;

/// Returns the version of the controller.
pub fn version(leases: &[Lease]) -> Option<String> {
    published(leases, names::VERSION).map(|version| shorten(version.to_owned(), TEXT_LIMIT))
}

pub fn is_read_only(leases: &[Lease]) -> bool {
    published(leases, names::READ_ONLY) == Some("true")
}

/// Whether it is an error if nodes need a reboot, and no plan for that exists.
pub fn requires_reboot_plan(leases: &[Lease]) -> bool {
    !is_read_only(leases) && published(leases, names::REQUIRES_REBOOT_PLAN) != Some("false")
}

/// Returns why the chat messages of the controller do not arrive.
pub fn chat_problem(leases: &[Lease]) -> Option<Message> {
    let why = published(leases, names::CHAT_PROBLEM)?;
    let remedy = Remedy::other("check the URL in the Secret that the value notifications.secret names");
    Some(Message::from(shorten(why.to_owned(), TEXT_LIMIT)).with(remedy))
}
