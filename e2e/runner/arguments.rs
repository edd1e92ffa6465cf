//! The command line: the options of `cargo test`, and any number of names.

use anyhow::{Result, ensure};
use clap::{ArgAction, CommandFactory as _, FromArgMatches as _};
use libtest_mimic::{Arguments, Trial};

use super::test::Test;
use super::tiers;

/// Control planes that run at the same time, unless --test-threads says otherwise. More would overload two cores.
const PLANES: usize = 5;

/// The command line.
pub struct CommandLine {
    arguments: Arguments,
    names: Vec<String>,
}

impl CommandLine {
    /// Reads the command line. Fails for a name that selects none of the tests.
    pub fn read(tests: &[Test]) -> Result<Self> {
        let matches = Arguments::command()
            .mut_arg("filter", |names| {
                let help = "`first-tier`, `second-tier`, `cases`, `situations`, or parts of names";
                names.num_args(0..).action(ArgAction::Append).help(help)
            })
            .mut_arg("ignored", |ignored| {
                ignored.visible_alias("slow").help("Run the slow tests, and only those")
            })
            .mut_arg("test_threads", |threads| threads.help("Number of control planes at the same time"))
            .get_matches();
        let names: Vec<String> = matches.get_many("filter").into_iter().flatten().cloned().collect();
        for name in &names {
            ensure!(tests.iter().any(|test| selects(name, test)), "no test matches {name}; --list shows all");
        }
        let mut arguments = Arguments::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());
        ensure!(arguments.test_threads != Some(0), "tests need at least one control plane");
        arguments.filter = None;
        Ok(Self { arguments, names })
    }

    pub fn planes(&self) -> usize {
        self.arguments.test_threads.unwrap_or(PLANES)
    }

    /// Whether all tests of a tier run.
    pub fn runs_all(&self) -> bool {
        let is_tier = |name: &String| name == tiers::FIRST || name == tiers::SECOND;
        self.names.iter().all(is_tier) && self.arguments.skip.is_empty() && !self.arguments.ignored
    }

    /// Whether a test runs, or is listed.
    pub fn runs(&self, test: &Test) -> bool {
        let trial = Trial::test(&test.name, || Ok(())).with_ignored_flag(test.slow);
        (self.names.is_empty() || self.names.iter().any(|name| selects(name, test)))
            && !self.arguments.is_filtered_out(&trial)
            && (self.arguments.list || !self.arguments.is_ignored(&trial))
    }

    /// Returns the arguments with which libtest-mimic runs all of so many trials at once. The pool lets them wait.
    pub fn for_all_of(self, trials: usize) -> Arguments {
        Arguments { test_threads: Some(trials), ignored: false, skip: Vec::new(), ..self.arguments }
    }
}

fn selects(name: &str, test: &Test) -> bool {
    match name {
        "cases" | "situations" => test.group == name,
        tiers::FIRST => test.is_first_tier,
        tiers::SECOND => !test.is_first_tier,
        _ => test.name.contains(name),
    }
}
