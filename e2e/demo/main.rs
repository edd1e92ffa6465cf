//! Upgrades and drains nodes of a real control plane while you watch, and compares the result with the expected one.
//!
//! Exits 0 when the result is as expected, 1 when it is not, and 2 after an error.

mod commands;
mod held;
mod live;
mod others;
mod repair;
mod screen;
mod server;
mod stage;
mod story;
mod surge;
mod upgrade;
mod verdict;
mod waits;

use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;
use std::process::{Command, ExitCode, Stdio};

use anyhow::{Context as _, Result, bail};
use harness::{Installation, Testbed, unless_interrupted};
use held::Load;
use screen::say;
use stage::Stages;
use story::Story;
use upgrade::NodeGroup;
use verdict::Lax;

/// The command line.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Task {
    Demo,
    /// The demo, with budgets that allow more than the demo expects.
    Lax,
    /// Checks that the demo notices that.
    SelfCheck,
}

fn main() -> ExitCode {
    let task = match std::env::args().nth(1).as_deref() {
        None if asked("DEMO_SELFCHECK") => Task::SelfCheck,
        None => Task::Demo,
        Some("--lax") => Task::Lax,
        Some("--selfcheck") => Task::SelfCheck,
        Some(other) => {
            eprintln!("{other} is not known; there is --selfcheck");
            return ExitCode::from(2);
        }
    };
    let ended = if task == Task::SelfCheck { self_check() } else { demo(task) };
    match ended {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("\nthe demo cannot go on: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn asked(variable: &str) -> bool {
    std::env::var_os(variable).is_some_and(|value| !value.is_empty() && value != "0")
}

/// Runs the demo with other budgets. It must report exactly the resulting differences.
fn self_check() -> Result<bool> {
    let of = |wanted: Lax| -> Vec<&str> {
        verdict::EXPECTATIONS.iter().filter(|(.., lax)| *lax == wanted).map(|(_, what, _)| *what).collect()
    };
    let (wanted, either) = (of(Lax::Differs), of(Lax::Either));
    say!("The demo with budgets that allow too much: it must exit 1 and name the wrong results,");
    say!("{} of {} expectations, no other", wanted.len(), verdict::EXPECTATIONS.len());
    say!("(depending on timing also: {}).", either.join("; "));
    let mut child = Command::new(std::env::current_exe()?)
        .arg("--lax")
        .env_remove("DEMO_KEEP")
        .stdout(Stdio::piped())
        .spawn()?;
    let mut differing = Vec::new();
    for line in BufReader::new(child.stdout.take().context("no output to read")?).lines() {
        let line = line?;
        say!("{}", format!("  │ {line}").trim_end());
        let differs = line.trim_start().strip_prefix(screen::DIFFERS);
        if let Some((what, _)) = differs.and_then(|line| line.split_once(screen::INSTEAD)) {
            let what = what.trim();
            if !either.contains(&what) {
                differing.push(what.to_owned());
            }
        }
    }
    let ended = child.wait()?;
    if ended.code() == Some(1) && differing == wanted {
        say!("\nself-check: passed, the demo exited 1 and named exactly the wrong results");
        return Ok(true);
    }
    say!("\nself-check: FAILED, the demo ended with {ended} and named {differing:#?}, not {wanted:#?}");
    Ok(false)
}

fn demo(task: Task) -> Result<bool> {
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    runtime.block_on(unless_interrupted(tell(task)))
}

async fn tell(task: Task) -> Result<bool> {
    let keep = asked("DEMO_KEEP");
    let name = if keep { "demo".to_owned() } else { format!("demo-{}", std::process::id()) };
    let program = controller()?;
    say!("drainplan on a real Kubernetes control plane; only the kubelets are simulated");

    let mut stages = Stages::default();
    stages.begin("boot", "etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kwok");
    let testbed = Testbed::up(&name, keep).await?;
    let mut good = true;
    if task == Task::Demo {
        stages.begin("check", "no controller: will the next upgrade of a node group of EKS succeed?");
        let group = NodeGroup::load(&testbed).await?;
        good &= group.forecast().await?;
        stages.begin(
            "upgrade",
            "the steps of EKS with the real kubectl drain, which needs the help of unblock",
        );
        good &= group.upgrade().await?;
        group.remove().await?;
    }
    stages.begin(
        "install",
        "kubectl apply --server-side -k manifests/; the controller runs as its service account",
    );
    let installation = Installation::on(testbed, program.clone()).await?;
    stages
        .begin("load", "a service whose pods are replaced slowly, and five whose pods can never be evicted");
    let load = if task == Task::Lax { Load::Lax } else { Load::Told };
    let story = Story::load(&installation, load).await?;
    stages.begin("drain", &format!("kubectl apply --server-side -f {}", story::SAMPLE));
    let status = live::drain(&installation, &story).await?;
    stages.begin("report", "what the pods waited for, and what to change");
    waits::print(&story.plan.statuses());
    live::print_report(&installation).await?;
    good &= verdict::print(&installation, &story, &status).await?;
    if task == Task::Demo {
        stages.begin("others", "no plan: somebody else drains a node, and is stuck");
        good &= others::run(&installation, &story).await?;
        stages.begin(
            "surge",
            "a plan with pods.surge: WhenBlocked moves the blocked services without downtime",
        );
        good &= surge::run(&installation).await?;
    }
    stages.begin("repair", "the budgets are corrected, and the first plan runs again");
    good &= repair::run(&installation).await?;
    stages.print();

    if keep {
        // A plan completes a moment before its last uncordon. A controller that is terminated gives up its Lease.
        if good {
            verdict::given_back(&story).await.map_err(anyhow::Error::msg)?;
        }
        installation.controller.terminate()?;
        installation.controller.ends(harness::TIMEOUT).await?;
        say!(
            "\nThe cluster is still there (DEMO_KEEP=1); the controller has ended with the demo. To look at it:"
        );
        say!("  export KUBECONFIG={}", installation.testbed.kubeconfig().display());
        say!("  kubectl describe drainplan {}   (or: e2e/testbed kubectl {name} …)", story::PLAN);
        say!("  {} --listen 127.0.0.1:8080", program.display());
        say!("  e2e/testbed down {name}");
    }
    Ok(good)
}

/// Returns the controller that was built together with this program.
fn controller() -> Result<PathBuf> {
    let controller = harness::program("drainplan-controller")?;
    if !controller.exists() {
        bail!("there is no {}: run make demo", controller.display());
    }
    Ok(controller)
}
