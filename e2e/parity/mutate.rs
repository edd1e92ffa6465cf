//! Deliberate errors in the model, which the comparison must find.

#[cfg(feature = "planted")]
use drainplan_model::cluster::planted::plant;

/// Number of errors.
pub const MUTATIONS: u8 = 12;

/// Returns the errors to plant, one after the other. Without `MUTATE` only 0, which is none.
pub fn chosen() -> Vec<u8> {
    match std::env::var("MUTATE").as_deref() {
        Ok("all") => (1..=MUTATIONS).collect(),
        Ok(number) if !number.is_empty() => number.parse().into_iter().collect(),
        _ => vec![0],
    }
}

/// Without the feature there are no errors to plant: `MUTATE` is refused.
#[cfg(not(feature = "planted"))]
const fn plant(_: u8) {}

/// Keeps an error planted until it is dropped. Held only together with the lock of the cluster.
pub struct Planting;

impl Planting {
    pub fn of(number: u8) -> Self {
        plant(number);
        Self
    }
}

impl Drop for Planting {
    fn drop(&mut self) {
        plant(0);
    }
}
