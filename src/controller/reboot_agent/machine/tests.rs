//! No test here can reboot anything: the rounds get a fake machine, and `Linux` gets a directory and harmless scripts.

use std::fs::File;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::time::{Duration, Instant, SystemTime};

use tempfile::{TempDir, tempdir};

use super::command::{Outcome, Shell};
use super::decision::{Facts, Order, Step, next};
use super::files::Root;
use super::rounds::{BEGUN, Rounds};
use super::system::{Attempt, Linux, Need, Settings, System};
use super::{locks, prepare, probe};
use crate::controller::reboot_agent::shared::{self, ASKED, Host, ORDERED, PROBLEM, REBOOT};

const INTERVAL: Duration = Duration::from_hours(1);

struct Fake {
    need: Need,
    obstacles: Vec<String>,
    attempt: Attempt,
    reboots: u32,
}

impl System for Fake {
    fn look(&mut self) -> (Need, Vec<String>) {
        (self.need, Vec::new())
    }

    fn obstacles(&mut self) -> Vec<String> {
        self.obstacles.clone()
    }

    fn reboot(&mut self) -> Attempt {
        self.reboots += 1;
        self.attempt.clone()
    }
}

/// Returns a directory for both volumes of a new pod, and its machine.
fn pod(need: Need) -> (TempDir, Fake) {
    let directory = tree(&[(PROBLEM, "")]);
    prepare(directory.path()).unwrap();
    (directory, Fake { need, obstacles: Vec::new(), attempt: Attempt::Begun, reboots: 0 })
}

/// Creates files of the agent, and runs the first round of a restarted container.
fn round(directory: &Path, machine: &mut Fake, files: &[&str]) -> Host {
    for file in files {
        shared::set(directory, file, true).unwrap();
    }
    Rounds::new(directory, directory, INTERVAL).next(machine, Instant::now).unwrap();
    Host::read(directory)
}

fn tree(files: &[(&str, &str)]) -> TempDir {
    let directory = tempdir().unwrap();
    for (path, text) in files {
        let path = directory.path().join(path);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        match text.strip_prefix("-> ") {
            Some(target) => symlink(target, path).unwrap(),
            None => std::fs::write(path, text).unwrap(),
        }
    }
    directory
}

fn settings(sentinel_command: &str, reboot_command: &str) -> Settings {
    Settings {
        sentinel_file: String::new(),
        sentinel_command: sentinel_command.into(),
        sentinel_seconds: 10,
        reboot_command: reboot_command.into(),
        mounts: None,
    }
}

fn shell(directory: &TempDir) -> Shell {
    Shell { program: ("/bin/sh", &["-c"]), ..Shell::on_machine(directory.path().into(), INTERVAL) }
}

fn linux<'a>(settings: &'a Settings, root: &TempDir) -> Linux<'a> {
    let mut linux = Linux::new(settings, root.path()).unwrap();
    (linux.root, linux.questions, linux.reboots) = (Root(root.path().into()), shell(root), shell(root));
    linux
}

#[test]
fn only_a_recorded_order_reboots_a_free_machine_that_has_not_begun() {
    let mut reboots = Vec::new();
    for order in [Order::None, Order::Announced, Order::Recorded] {
        for (has_begun, locks) in [(false, 0), (false, 1), (true, 0), (true, 1)] {
            if next(&Facts { order, needs_reboot: true, has_begun, obstacles: vec![String::new(); locks] })
                == Step::Reboot
            {
                reboots.push((order, has_begun, locks));
            }
        }
    }
    assert_eq!(reboots, [(Order::Recorded, false, 0)]);
}

#[test]
fn a_lock_that_comes_after_the_record_still_delays_the_reboot() {
    let (directory, mut machine) = pod(Need::Yes);
    let path = directory.path();
    assert_eq!(round(path, &mut machine, &[]).busy.as_deref(), Some(""));
    assert_eq!(round(path, &mut machine, &[ORDERED]).busy, None);
    machine.obstacles.push("dpkg".into());
    assert_eq!(round(path, &mut machine, &[REBOOT]).busy.as_deref(), Some("dpkg"));
    machine.obstacles.clear();
    round(path, &mut machine, &[]);
    assert_eq!(machine.reboots, 0, "the agent must ask again");
    round(path, &mut machine, &[REBOOT]);
    assert_eq!(machine.reboots, 1);
}

#[test]
fn only_a_failed_reboot_is_repeated() {
    for (attempt, problems, reboots) in [
        (Attempt::Begun, 0, 1),
        (Attempt::Hangs("hangs".into()), 1, 1),
        (Attempt::Failed("fails".into()), 1, 2),
    ] {
        let (directory, mut machine) = pod(Need::Yes);
        machine.attempt = attempt;
        round(directory.path(), &mut machine, &[ORDERED, REBOOT]);
        assert_eq!(probe::problems(directory.path(), directory.path()).len(), problems);
        round(directory.path(), &mut machine, &[REBOOT]);
        assert_eq!(machine.reboots, reboots);
    }
}

#[test]
fn a_question_gets_a_new_answer_and_only_no_declines() {
    for (need, expected) in [
        (Need::No, (true, false, true)),
        (Need::Yes, (true, true, false)),
        (Need::NotOurs, (true, false, false)),
        (Need::Unknown, (false, false, false)),
    ] {
        let (directory, mut machine) = pod(Need::Unknown);
        let path = directory.path();
        let mut rounds = Rounds::new(path, path, INTERVAL);
        rounds.next(&mut machine, Instant::now).unwrap();
        machine.need = need;
        rounds.next(&mut machine, Instant::now).unwrap();
        assert!(!Host::read(path).has_answered, "the interval has not passed");
        shared::set(path, ASKED, true).unwrap();
        rounds.next(&mut machine, Instant::now).unwrap();
        let host = Host::read(path);
        assert_eq!((host.has_answered, host.needs_reboot, host.has_declined), expected, "{need:?}");
    }
}

#[test]
fn the_probe_names_an_overdue_reboot_and_a_silent_agent() {
    let (directory, mut machine) = pod(Need::Yes);
    let path = directory.path();
    for file in [BEGUN, PROBLEM] {
        File::create(path.join(file)).unwrap().set_modified(SystemTime::now() - INTERVAL).unwrap();
    }
    round(path, &mut machine, &[]);
    let problems = probe::problems(path, path);
    assert!(problems[0].contains("has not rebooted ten minutes after"), "{problems:?}");
    assert_eq!(problems[1], "the container agent does not report");
}

#[test]
fn root_follows_no_link_of_the_agent() {
    let directory = tree(&[
        ("secret", "kept"),
        ("busy", "-> secret"),
        ("busy.new", "-> secret"),
        (PROBLEM, "-> secret"),
        ("required", "-> created"),
    ]);
    let path = directory.path();
    round(path, &mut pod(Need::Yes).1, &[]);
    assert_eq!(std::fs::read_to_string(path.join("secret")).unwrap(), "kept");
    assert!(!path.join("created").exists());
    assert_eq!(probe::problems(path, path), ["the container agent does not report"]);
}

#[test]
fn links_stay_on_the_machine() {
    let directory = tree(&[
        ("run/file", ""),
        ("var/run", "-> /run"),
        ("var/up", "-> ../../../run"),
        ("loop", "-> loop"),
        ("sh", "-> /bin/sh"),
    ]);
    let root = Root(directory.path().into());
    let found = ["/var/run/file", "/var/up/file", "/sh", "/loop"].map(|path| root.exists(path).ok());
    assert_eq!(found, [Some(true), Some(true), Some(false), None]);
}

#[test]
fn knows_the_systems_that_create_the_sentinel() {
    let settings = settings("", "true");
    for (file, advice) in [
        (("etc/kernel/postinst.d/hook", "touch /var/run/reboot-required"), None),
        (("etc/os-release", "ID=flatcar"), None),
        (("etc/transactional-update.conf.d/a.conf", "REBOOT_METHOD=\"kured\""), None),
        (("usr/lib/systemd/system/check-restart.timer", ""), None),
        (("etc/os-release", "VERSION_ID=3\nID=\"azurelinux\""), Some("check-restart")),
        (("etc/os-release", "ID=debian"), Some("unattended-upgrades")),
        (("etc/os-release", "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\""), Some("system: redhat")),
        (("etc/os-release", "ID=fedora\nVARIANT_ID=coreos"), Some("system: fedora-coreos")),
        (("etc/os-release", "ID=\"sles\"\nID_LIKE=\"suse\""), Some("system: suse")),
        (("etc/os-release", "ID=opensuse-microos\nID_LIKE=\"suse opensuse\""), Some("system: microos")),
    ] {
        let (need, problems) = linux(&settings, &tree(&[file])).look();
        assert_eq!((need, problems.is_empty()), (Need::No, advice.is_none()), "{file:?}");
        assert!(problems.concat().contains(advice.unwrap_or_default()), "{problems:?}");
    }
}

#[test]
fn a_sentinel_file_needs_no_process() {
    let (settings, root) =
        (settings("", "true"), tree(&[("run/reboot-required", ""), ("var/run", "-> /run")]));
    let mut linux = linux(&settings, &root);
    linux.look();
    linux.questions.program.0 = "/missing";
    assert_eq!(linux.look().0, Need::Yes);
}

#[test]
fn a_failed_command_is_no_answer() {
    for (sentinel, reboot, need, problem) in [
        ("true", "true", Need::Yes, ""),
        ("exit 1", "A=1 true", Need::No, ""),
        ("seq 9999; echo broken >&2; exit 2", "true", Need::Unknown, "9999\nbroken"),
        ("kill $$", "true", Need::Unknown, "exit code 143"),
        ("true", "/missing now", Need::Unknown, "it has no /missing"),
        ("true", "systemctl --version", Need::Unknown, "does not run systemd"),
    ] {
        let (found, problems) = linux(&settings(sentinel, reboot), &tree(&[])).look();
        assert_eq!((found, problems.is_empty()), (need, problem.is_empty()), "{problems:?}");
        assert!(problems.concat().contains(problem) && problems.concat().len() < 400, "{problems:?}");
    }
}

#[test]
fn a_hanging_sentinel_is_killed_and_a_hanging_reboot_goes_on() {
    let (settings, root) = (settings("sleep 600", "sleep 600"), tree(&[]));
    let mut linux = linux(&settings, &root);
    (linux.questions.deadline, linux.reboots.deadline) = (Duration::ZERO, Duration::ZERO);
    assert!(linux.ask_sentinel().unwrap_err().contains("was killed"));
    assert_eq!(linux.questions.hanging.take().unwrap().wait().unwrap().code(), None);

    assert!(matches!(linux.reboot(), Attempt::Hangs(_)));
    linux.reboots.deadline = INTERVAL;
    assert_eq!(linux.reboots.run("true"), Outcome::Hangs);
    linux.reboots.kill();
}

#[test]
fn without_privileges_commands_and_unseen_files_are_refused() {
    let root = tree(&[("run/reboot-required", "")]);
    let mounted = |settings| Settings { mounts: Some(root.path().into()), ..settings };
    for refused in [settings("true", "systemctl reboot"), settings("", "true")] {
        assert!(Linux::new(&mounted(refused), root.path()).is_err());
    }
    for (file, answer) in [("", Some(true)), ("/run/ostree/staged", Some(false)), ("/opt/reboot", None)] {
        let settings = mounted(Settings { sentinel_file: file.into(), ..settings("", "systemctl reboot") });
        assert_eq!(linux(&settings, &root).ask_sentinel().ok(), answer, "{file}");
    }
}

#[test]
fn names_locks_and_all_inhibitors_that_may_block() {
    let directory = tree(&[
        ("var/lib/dpkg/lock", ""),
        ("var/lib/dpkg/lock-frontend", ""),
        ("run/systemd/inhibit/1", "WHAT=shutdown\nMODE=delay\nWHO=kubelet\n"),
        ("run/systemd/inhibit/2", "WHAT=sleep\nMODE=block\n"),
        ("run/systemd/inhibit/3", "WHAT=sleep:shutdown\nMODE=block-weak\nWHO=backup\nWHY=\"all disks\"\n"),
        ("run/systemd/inhibit/3.ref", ""),
        ("run/systemd/inhibit/4", "{}"),
    ]);
    let lock = File::open(directory.path().join("var/lib/dpkg/lock")).unwrap();
    lock.lock().unwrap();
    let held = locks::held(&Root(directory.path().into()));
    assert!(held[0].ends_with(" holds /var/lib/dpkg/lock"), "{held:?}");
    assert_eq!(
        held[1..],
        [r#""backup" "all disks""#, r#""unknown" "unknown""#]
            .map(|who| format!("systemd has a blocking inhibitor: {who}"))
    );
}

#[test]
fn the_file_of_zypper_counts_only_while_its_process_runs() {
    let own = format!("{}\n", std::process::id());
    for (text, holders) in [(&*own, 1), ("", 0), ("2147483647", 0), ("self", 0)] {
        let directory = tree(&[("run/zypp.pid", text)]);
        assert_eq!(locks::held(&Root(directory.path().into())).len(), holders, "{text}");
    }
}
