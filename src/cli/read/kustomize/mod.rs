//! Kustomizations. The user's `kubectl kustomize` renders them, without plugins and without the network.
//!
//! | file | content |
//! | --- | --- |
//! | `kustomization.rs` | what a kustomization includes |
//! | `kubectl.rs` | how it is rendered |
//! | `local_part.rs` | how it is rendered without its URLs, charts and plugins |

mod kubectl;
mod kustomization;
mod local_part;

pub use kubectl::render;
pub use kustomization::{Kustomization, is_kustomization};
pub use local_part::LocalPart;
