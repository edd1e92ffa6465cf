//! Reboots all nodes of a fleet without spare nodes, and compares the time with a lower bound and with loops of `kubectl drain`.
//!
//! `[--shape mixed|stateful|large] [--seed FIRST] [--real]`: a shape is simulated, and `--real` reboots a small fleet on a real
//! control plane. Exits 0 when all goals hold, 1 when one does not, and 2 after an error.

mod fleet;
mod objects;
mod real;
mod simulated;

use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, Result, bail};
use harness::unless_interrupted;

use fleet::SHAPES;

fn main() -> ExitCode {
    match run() {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("bench: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn run() -> Result<bool> {
    let (mut shapes, mut seed, mut is_real) = (Vec::new(), 1, false);
    let mut words = std::env::args().skip(1);
    while let Some(word) = words.next() {
        let mut value = || words.next().with_context(|| format!("{word} wants a value"));
        match word.as_str() {
            "--real" => is_real = true,
            "--seed" => seed = value()?.parse().context("--seed wants a number")?,
            "--shape" => {
                let name = value()?;
                let shape = SHAPES.iter().find(|shape| shape.name == name);
                shapes.push(shape.with_context(|| format!("there is no shape {name}"))?);
            }
            // `cargo bench` adds this argument.
            "--bench" => {}
            other => bail!("{other} is not known"),
        }
    }
    let mut holds = shapes.is_empty() || simulated::compare(&shapes, seed)?;
    if is_real {
        let controller = Path::new(env!("CARGO_BIN_EXE_drainplan-controller"));
        let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
        holds &= runtime.block_on(unless_interrupted(real::compare(controller)))?;
    }
    Ok(holds)
}
