//! `kubectl drainplan import kured`: `find` gets its DaemonSet, `flags` reads that as kured does, `translate` writes our `values`, and
//! `steps` says how to move.

mod find;
mod flags;
mod nodes;
mod steps;
#[cfg(test)]
mod tests;
mod translate;
mod values;
mod window;

use anyhow::Context as _;

use crate::api::visible;
use crate::cli::args::{Format, Global};
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};

pub async fn run(global: &Global, name: Option<&str>) -> anyhow::Result<Outcome> {
    let kured = if global.from.is_empty() {
        Box::pin(find::in_cluster(global, name)).await?
    } else {
        find::in_files(global, name)?
    };
    let of_kured = || format!("cannot import DaemonSet {}", kured.key());
    let flags = flags::Flags::of(&kured).with_context(of_kured)?;
    let values = translate::values(&kured, &flags).with_context(of_kured)?;
    let text = values.text(&kured.key())?;
    eprint!("{}", visible(&steps::text(&kured, &values, &Layout::new(global).flags)));
    let format = if global.output == Format::Json { Format::Json } else { Format::Table };
    Outcome::of(format, &values, Exit::Success, || text)
}
