//! Large clusters, for the benchmarks.

pub mod load;
pub mod objects;
