//! Turns what earlier releases have stored into the present formats when it is read. Nothing writes the old ones.
//!
//! `e2e/released/` has the objects of each release, and `tests/released.rs` reads them all.
//!
//! | file | content |
//! | --- | --- |
//! | `spec.rs` | the old names in a spec; the old values of unchanged fields are aliases in their enums |
//! | `schema.rs` | the same names in the schema, which lets a stored plan keep them, and refuses them in a new one |
//! | `status_names.rs` | the old names in a status |
//! | `status.rs` | the fields that a status may lack |
//! | `notes.rs` | the fields that are now in `status.notes` |
//! | `record.rs` | the first format of a node's record |

pub(super) mod notes;
mod record;
pub(super) mod schema;
mod spec;
mod status;
pub(super) mod status_names;
#[cfg(test)]
mod tests;

pub use record::record;
pub use spec::{earlier_specs, respell};
pub use status::{maintenance_of, run_problems};
