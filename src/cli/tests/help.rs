//! The examples in `--help`.

use std::ffi::OsString;

use clap::CommandFactory as _;

use crate::cli::args::{self, Cli};

fn check_examples(command: &clap::Command) {
    let help = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    let examples: Vec<&str> = help.lines().filter_map(|line| line.strip_prefix("  kubectl ")).collect();
    assert!(!examples.is_empty(), "{} has no example", command.get_name());
    for example in examples {
        let words = example.split(' ').take_while(|word| !matches!(*word, "|" | ">"));
        let parsed = args::parse(words.map(OsString::from));
        assert!(parsed.is_ok(), "{example}: {parsed:?}");
    }
    command.get_subcommands().filter(|inner| !inner.is_hide_set()).for_each(check_examples);
}

#[test]
fn each_command_has_valid_examples() {
    check_examples(&Cli::command());
}

#[test]
fn the_help_of_drain_is_no_longer_than_that_of_kubectl() {
    let help = args::parse(["drainplan", "drain", "--help"].map(OsString::from)).unwrap_err().to_string();
    assert!(
        help.lines().count() <= 55
            && help.lines().all(|line| line.len() <= 80)
            && help.contains("--ignore-daemonsets"),
        "{help}"
    );
}

#[test]
fn each_command_belongs_to_a_task() {
    let help = args::parse(["drainplan", "-h"].map(OsString::from)).unwrap_err().to_string();
    for command in Cli::command().get_subcommands().filter(|command| !command.is_hide_set()) {
        assert!(help.contains(&format!("\n  {} ", command.get_name())), "{help}");
    }
    let order = ["Every day:", "Examples:", "--kubeconfig"].map(|part| help.find(part).unwrap());
    assert!(order.is_sorted(), "{help}");
}
