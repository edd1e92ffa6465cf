//! What does the container do about a reboot? Nothing here reads or changes anything.

/// What the agent asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Order {
    None,
    /// A plan has ordered a reboot, and the agent waits until the machine is free.
    Announced,
    /// The agent has recorded on the Node that the reboot begins.
    Recorded,
}

pub struct Facts {
    pub order: Order,
    pub needs_reboot: bool,
    /// Whether this pod has begun a reboot.
    pub has_begun: bool,
    /// Why no reboot may begin. It is empty without an order, because nobody has looked then.
    pub obstacles: Vec<String>,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Step {
    /// Show the machine as unchecked, so that the next order waits for a look at its locks.
    Idle,
    /// Idle, and forget the last attempt.
    Reset,
    /// Tell the agent why the reboot waits.
    Delay(String),
    /// Tell the agent that it may record the reboot.
    Allow,
    Reboot,
    /// Wait for the reboot that has begun.
    Wait,
}

pub fn next(facts: &Facts) -> Step {
    match facts.order {
        Order::None if facts.needs_reboot => Step::Idle,
        Order::None => Step::Reset,
        _ if facts.has_begun => Step::Wait,
        _ if !facts.obstacles.is_empty() => Step::Delay(facts.obstacles.join("\n")),
        Order::Announced => Step::Allow,
        Order::Recorded => Step::Reboot,
    }
}
