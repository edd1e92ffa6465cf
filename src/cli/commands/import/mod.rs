//! `kubectl drainplan import kured`: `find` gets its DaemonSet. In `files` there may only be a `release` of its `chart`, which becomes a
//! DaemonSet too. `flags` reads that as kured does, `translate` writes our `values`, `for_git` puts them into a HelmRelease or an
//! Application, and `steps` says how to move.

mod chart;
mod chat;
mod files;
mod find;
mod flags;
mod for_git;
mod monitoring;
mod nodes;
mod pod;
mod release;
mod sentinel;
mod steps;
#[cfg(test)]
mod tests;
mod translate;
mod values;
mod window;

use anyhow::Context as _;
use drainplan_model::api::visible;

use crate::cli::args::{Format, Global, import};
use crate::cli::terminal::layout::Layout;
use crate::cli::terminal::output::{Exit, Outcome};

pub async fn run(global: &Global, wishes: &import::Kured) -> anyhow::Result<Outcome> {
    let name = wishes.name.as_deref();
    let kured = if global.from.is_empty() {
        Box::pin(find::in_cluster(global, name)).await?
    } else {
        files::find(global, name)?
    };
    let of_kured = || format!("cannot import {}", kured.source);
    let flags = flags::Flags::of(&kured).with_context(of_kured)?;
    let values = translate::values(&kured, &flags, wishes.time_zone.as_deref()).with_context(of_kured)?;
    let text = values.comments(&kured.source) + &for_git::manifests(&values.yaml()?, wishes);
    let asked = steps::Asked { wishes, from: &global.from, namespace: global.namespace.as_deref() };
    eprint!("{}", visible(&steps::text(&kured, &values, &asked, &Layout::new(global).flags)));
    let format = if global.output == Format::Json { Format::Json } else { Format::Table };
    Outcome::of(format, &values, Exit::Success, || text)
}
