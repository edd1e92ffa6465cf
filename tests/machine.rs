//! The tests that not every machine can run. Where they cannot run, they are reported as ignored, because a test that has checked
//! nothing must not pass. With the variable `CI` they fail there.

mod apt;
mod kustomize;
mod listen;

use std::process::ExitCode;

use libtest_mimic::{Arguments, Trial};

/// The name of a test, and its function. The compiler reports a function that no table lists as unused.
type Test = (&'static str, fn());

fn main() -> ExitCode {
    let is_ci = std::env::var_os("CI").is_some_and(|value| !value.is_empty());
    let groups = [
        ("apt", apt::obstacle(), apt::TESTS),
        ("kustomize", kustomize::obstacle(), kustomize::TESTS),
        ("listen", listen::obstacle(), listen::TESTS),
    ];
    let mut trials = Vec::new();
    for (group, obstacle, tests) in groups {
        if let Some(why) = &obstacle {
            eprintln!("{group}: {why}");
        }
        for &(name, test) in tests {
            let why = obstacle.clone();
            let run = move || {
                why.map_or(Ok(()), Err)?;
                test();
                Ok(())
            };
            trials.push(
                Trial::test(format!("{group}::{name}"), run).with_ignored_flag(obstacle.is_some() && !is_ci),
            );
        }
    }
    libtest_mimic::run(&Arguments::from_args(), trials).exit_code()
}
