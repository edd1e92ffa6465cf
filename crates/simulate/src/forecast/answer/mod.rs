//! What is answered, as values. Programs read their JSON.

pub mod objects;
pub mod plan;
pub mod upgrade;
pub mod verdict;
