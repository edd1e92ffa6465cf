//! Deprecated spellings: names and values that an earlier release had, and that keep their meaning.
//!
//! A plan that was read has only the present names, so no other folder knows the old ones. No program writes a spec back.
//! `manifests/deprecation-warning.yaml` warns about the same spellings.
//!
//! | file | content |
//! | --- | --- |
//! | `read.rs` | reading a spec in either spelling; old values of unchanged fields are aliases in their enums |
//! | `schema.rs` | the old spellings in the schema, and the rule that lets an ended plan change them |

mod read;
pub mod schema;
#[cfg(test)]
mod tests;
