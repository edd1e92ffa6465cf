//! The answer for people: its sentences, their order, and one writer for each format.

mod document;
pub mod markup;
pub mod outline;
pub mod page;
mod plan;
