//! Reboots all nodes of a fleet without spare nodes, and compares the time with a lower bound and with loops of `kubectl drain`.
//!
//! `[--shape mixed|stateful|large|gpu] [--seed FIRST] [--real] [--time NODES:AT_ONCE,…]`: a shape is simulated, `--real` reboots a small
//! fleet on a real control plane, and `--time` measures simulations. Exits 0 when all limits hold, 1 when one does not, and 2 after an error.
//! `--dump NODES` prints a fleet with GPUs, and `--dump-mixed NODES` a mixed one, for `kubectl drainplan forecast --from`.

mod fleet;
mod gpu;
mod objects;
mod real;
mod simulated;

use std::num::NonZero;
use std::process::ExitCode;

use anyhow::{Context as _, Result, bail};
use fleet::SHAPES;
use harness::unless_interrupted;

/// The order `Fastest` was tuned on the seeds before this one.
const FIRST_SEED: u64 = 11;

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
    let (mut shapes, mut seed, mut is_real) = (Vec::new(), FIRST_SEED, false);
    let (mut timed, mut has_gpus) = (Vec::new(), false);
    let mut words = std::env::args().skip(1);
    while let Some(word) = words.next() {
        let mut value = || words.next().with_context(|| format!("{word} wants a value"));
        match word.as_str() {
            "--real" => is_real = true,
            "--dump" => {
                let (_, items) = gpu::draw(
                    value()?.parse().context("--dump wants a number of nodes")?,
                    seed,
                    gpu::Way::Plain,
                );
                dump(&items);
            }
            "--dump-mixed" => {
                let [mixed, ..] = &SHAPES;
                let nodes = value()?.parse().context("--dump-mixed wants a number of nodes")?;
                dump(&objects::of(&fleet::Fleet::draw(&mixed.with_nodes(nodes), seed), seed));
            }
            "--seed" => seed = value()?.parse().context("--seed wants a number")?,
            "--shape" => {
                let name = value()?;
                if name == "gpu" {
                    has_gpus = true;
                    continue;
                }
                let shape = SHAPES.iter().find(|shape| shape.name == name);
                shapes.push(shape.with_context(|| format!("there is no shape {name}"))?);
            }
            "--time" => {
                let numbers = |pair: &str| {
                    let (nodes, at_once) = pair.split_once(':')?;
                    Some((nodes.parse::<NonZero<u32>>().ok()?, at_once.parse::<NonZero<u32>>().ok()?))
                };
                let pairs: Option<Vec<_>> = value()?.split(',').map(numbers).collect();
                timed = pairs
                    .context("--time wants numbers of nodes and of nodes at once, such as 120:1,120:12")?;
            }
            // `cargo bench` adds this argument.
            "--bench" => {}
            other => bail!("{other} is not known"),
        }
    }
    let [mixed, ..] = &SHAPES;
    for (nodes, at_once) in timed {
        simulated::time(mixed, nodes.get(), at_once.get(), seed)?;
    }
    let mut holds = shapes.is_empty() || simulated::compare(&shapes, seed)?;
    holds &= !has_gpus || gpu::compare(seed)?;
    if is_real {
        harness::build_programs()?;
        let controller = &harness::program("drainplan-controller")?;
        let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
        holds &= runtime.block_on(unless_interrupted(real::compare(controller)))?;
    }
    Ok(holds)
}

fn dump(items: &[serde_json::Value]) {
    println!("{}", serde_json::json!({"apiVersion": "v1", "kind": "List", "items": items}));
}
