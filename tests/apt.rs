//! The scripts of the samples that call apt, with the real apt-get, apt-mark and dpkg.
//!
//! All their directories and the repository are in a temporary folder. The scripts find only the programs in its `bin/`, where
//! `systemctl`, `systemd-run`, `kubeadm` and `sleep` are stand-ins. The other files that they name are in that folder too.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test reports by failing")]

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};

use serde_json::Value;

use super::Test;

pub const TESTS: &[Test] = &[
    ("waits_for_each_lock", waits_for_each_lock),
    ("waits_for_a_lock_before_it_holds_a_package", waits_for_a_lock_before_it_holds_a_package),
    ("gives_up_after_five_minutes", gives_up_after_five_minutes),
    ("fails_at_once_on_other_errors", fails_at_once_on_other_errors),
    ("reboots_only_if_an_update_needs_it", reboots_only_if_an_update_needs_it),
];

/// Returns why this machine cannot run the tests.
pub fn obstacle() -> Option<String> {
    (!Path::new("/usr/bin/apt-get").exists())
        .then(|| "these tests need apt-get, as on Debian or Ubuntu".to_owned())
}

const REBOOT: &str = "systemd-run --on-active=20 --timer-property=AccuracySec=1 systemctl reboot";
/// Each sample, and its last command.
const SAMPLES: [(&str, &str); 2] =
    [("update-and-reboot", REBOOT), ("upgrade-kubelet", "systemctl restart kubelet")];
const LOCKS: [&str; 4] = [
    "var/lib/apt/lists/lock",
    "var/cache/apt/archives/lock",
    "var/lib/dpkg/lock-frontend",
    "var/lib/dpkg/lock",
];
const OLD: &str = "1.34.0-1.1";
const NEW: &str = "1.34.3-1.1";
/// The files of the container and the machine that the samples name. The tests make these paths relative.
const PATHS: [&str; 4] = ["/dev/termination-log", "/proc/stat", "/boot", "/var/run/reboot-required"];
const SENTINEL: &str = "var/run/reboot-required";

/// Takes a lock as apt does, with fcntl, and holds it until the standard input ends.
const HOLD: &str = r#"use Fcntl; open(my $file, ">", $ARGV[0]) or die $!; my $whole = pack("s x62", F_WRLCK);
    fcntl($file, F_SETLK, $whole) or die $!; $| = 1; print "locked\n"; <STDIN>"#;

/// A root directory with old versions of kubeadm and kubelet, and a repository with new ones. It asks for a reboot.
struct Machine(PathBuf);

impl Machine {
    fn new(name: &str) -> Self {
        let machine = Self(std::env::temp_dir().join(format!("drainplan-apt-{name}-{}", std::process::id())));
        for directory in
            "bin repository etc/apt/apt.conf.d etc/apt/preferences.d var/log/apt var/lib/apt/lists/partial \
                          var/cache/apt/archives/partial var/lib/dpkg/info var/lib/dpkg/updates boot dev proc var/run"
                .split_whitespace()
        {
            fs::create_dir_all(machine.0.join(directory)).unwrap();
        }
        machine.redirect_apt();
        machine.fill_repository();
        machine.write("proc/stat", "btime 1\n");
        machine.write(SENTINEL, "");
        for program in ["/usr/bin/apt-get", "/usr/bin/apt-mark", "/usr/bin/find", "/bin/sed"].map(Path::new) {
            symlink(program, machine.0.join("bin").join(program.file_name().unwrap())).unwrap();
        }
        for program in ["systemctl", "systemd-run", "kubeadm", "sleep"] {
            machine.stand_in(program, "");
        }
        machine
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.0.join(file), text).unwrap();
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.join(file)).unwrap_or_default()
    }

    fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.current_dir(&self.0).env_clear().env("PATH", "/usr/bin:/bin").stdin(Stdio::null());
        command.env("APT_CONFIG", self.0.join("apt.conf"));
        command
    }

    fn redirect_apt(&self) {
        let root = self.0.display();
        self.write(
            "apt.conf",
            &format!(
                r#"Dir "{root}/"; Dir::State::status "{root}/var/lib/dpkg/status"; APT::Sandbox::User "";
                DPkg::Options {{ "--root={root}"; "--log={root}/var/log/dpkg.log"; "--force-not-root"; "--force-bad-path"; }};"#
            ),
        );
        self.write("etc/apt/sources.list", &format!("deb [trusted=yes] file:{root}/repository ./\n"));
        for option in [
            "Dir::State::lists/d",
            "Dir::Cache::archives/d",
            "Dir::State::status/f",
            "Dir::Etc::parts/d",
            "Dir::Log/d",
        ] {
            let place = succeeds(self.command("apt-config").args(["shell", "PLACE", option]));
            assert!(place.starts_with(&format!("PLACE='{root}/")), "apt would use the machine's own {place}");
        }
    }

    fn fill_repository(&self) {
        let (mut installed, mut index) = (Vec::new(), Vec::new());
        for name in ["kubeadm", "kubelet"] {
            let control = |version| {
                format!(
                    "Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: test\nDescription: test\n"
                )
            };
            installed.push(control(OLD) + "Status: install ok installed\n");
            self.write(&format!("var/lib/dpkg/info/{name}.list"), "");
            fs::create_dir_all(self.0.join(name).join("DEBIAN")).unwrap();
            self.write(&format!("{name}/DEBIAN/control"), &control(NEW));
            let file = format!("repository/{name}.deb");
            succeeds(self.command("dpkg-deb").args(["--nocheck", "-Znone", "--build", name, &file]));
            let size = fs::metadata(self.0.join(&file)).unwrap().len();
            let sum = succeeds(self.command("sha256sum").arg(&file));
            index.push(format!(
                "{}Filename: ./{name}.deb\nSize: {size}\nSHA256: {}\n",
                control(NEW),
                &sum[..64]
            ));
        }
        self.write("var/lib/dpkg/status", &installed.join("\n"));
        self.write("repository/Packages", &index.join("\n"));
    }

    /// Writes a program that logs its call, and then runs `more`.
    fn stand_in(&self, name: &str, more: &str) {
        let file = format!("bin/{name}");
        self.write(&file, &format!("#!/bin/sh\necho \"{name} $*\" >>calls\n{more}\n"));
        fs::set_permissions(self.0.join(file), fs::Permissions::from_mode(0o755)).unwrap();
    }

    /// Starts a process that holds a lock until it is killed or dropped.
    fn hold(&self, lock: &str) -> Child {
        let mut perl = self.command("perl");
        let mut holder =
            perl.args(["-e", HOLD, lock]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let said = BufReader::new(holder.stdout.take().unwrap()).lines().next();
        assert_eq!(said.unwrap().unwrap(), "locked");
        holder
    }

    /// Runs the script of a sample without nsenter, with its variables and the version of its plan.
    fn run(&self, sample: &str) -> Output {
        let file = format!("{}/manifests/samples/jobs/{sample}.yaml", env!("CARGO_MANIFEST_DIR"));
        let text = fs::read_to_string(file).unwrap();
        let text = PATHS.iter().fold(text, |text, path| text.replace(path, &format!(".{path}")));
        let (job, plan) = text.split_once("\n---\n").unwrap();
        let [job, plan] = [job, plan].map(|text| serde_saphyr::from_str::<Value>(text).unwrap());
        let container = &job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0];
        let words =
            |field: &str| container[field].as_array().unwrap().iter().map(|word| word.as_str().unwrap());
        let in_container = words("command").take_while(|word| *word != "nsenter");
        let on_machine = words("command").skip_while(|word| *word != "--").skip(1);
        let mut line = in_container.chain(on_machine).chain(words("args"));
        let mut command = self.command(line.next().unwrap());
        for variable in container["env"].as_array().unwrap() {
            command.env(variable["name"].as_str().unwrap(), variable["value"].as_str().unwrap());
        }
        if let Some(version) = plan["spec"]["afterDrain"]["kubeletVersion"].as_str() {
            command.env("KUBELET_VERSION", version);
        }
        command.args(line).env("PATH", self.0.join("bin")).output().unwrap()
    }

    fn calls(&self) -> Vec<String> {
        self.read("calls").lines().map(str::to_owned).collect()
    }

    fn upgraded_packages(&self) -> usize {
        self.read("var/lib/dpkg/status").matches(NEW).count()
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

fn succeeds(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

fn release(mut holder: Child) {
    drop(holder.stdin.take());
    holder.wait().unwrap();
}

fn waits_for_each_lock() {
    for (sample, last) in SAMPLES {
        for lock in LOCKS {
            let machine = Machine::new("waits");
            let holder = machine.hold(lock);
            machine.stand_in("sleep", &format!("kill {}", holder.id()));
            let output = machine.run(sample);
            release(holder);
            let calls = machine.calls();
            assert!(output.status.success(), "{sample}, {lock}: {output:?}");
            assert_eq!((&*calls[0], &*calls[calls.len() - 1]), ("sleep 5", last), "{sample}, {lock}");
            assert_eq!(machine.upgraded_packages(), 2, "{sample}, {lock}: {output:?}");
        }
    }
}

fn waits_for_a_lock_before_it_holds_a_package() {
    let machine = Machine::new("mark");
    // Only apt-mark meets the lock.
    fs::remove_file(machine.0.join("bin/apt-get")).unwrap();
    machine.stand_in("apt-get", "");
    let holder = machine.hold(LOCKS[2]);
    machine.stand_in("sleep", &format!("kill {}", holder.id()));
    let output = machine.run("upgrade-kubelet");
    release(holder);
    assert!(output.status.success() && machine.calls().contains(&"sleep 5".to_owned()), "{output:?}");
    assert_eq!(machine.read("var/lib/dpkg/status").matches("Status: hold").count(), 2);
}

fn gives_up_after_five_minutes() {
    for (sample, _) in SAMPLES {
        let machine = Machine::new("gives-up");
        let holder = machine.hold(LOCKS[0]);
        let output = machine.run(sample);
        release(holder);
        assert_eq!(output.status.code(), Some(100), "{sample}: {output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains(LOCKS[0]), "{sample}: {output:?}");
        assert_eq!(machine.calls(), ["sleep 5"; 60], "{sample}");
    }
}

fn fails_at_once_on_other_errors() {
    for (sample, _) in SAMPLES {
        for missing in ["repository/Packages", "repository/kubeadm.deb"] {
            let machine = Machine::new("fails");
            fs::remove_file(machine.0.join(missing)).unwrap();
            let output = machine.run(sample);
            assert_eq!(output.status.code(), Some(100), "{sample}, {missing}: {output:?}");
            assert!(String::from_utf8_lossy(&output.stderr).contains("Failed to fetch"), "{output:?}");
            assert_eq!(
                (machine.calls(), machine.upgraded_packages()),
                (Vec::new(), 0),
                "{sample}, {missing}"
            );
        }
    }
}

fn reboots_only_if_an_update_needs_it() {
    // Boot times before and after the files are written: in the years 1970 and 2100.
    let (earlier, later) = ("1", "4102444800");
    for (file, booted, reboots) in [
        (SENTINEL, later, true),
        ("boot/vmlinuz-6.1.0-40-amd64", earlier, true),
        ("boot/initrd.img-6.1.0-40-amd64", earlier, true),
        ("boot/vmlinuz-6.1.0-40-amd64", later, false),
        ("boot/grubenv", earlier, false),
    ] {
        let machine = Machine::new("reboots");
        fs::remove_file(machine.0.join(SENTINEL)).unwrap();
        machine.write(file, "");
        machine.write("proc/stat", &format!("ctxt 7\nbtime {booted}\nprocesses 9\n"));
        let output = machine.run("update-and-reboot");
        assert!(output.status.success() && machine.upgraded_packages() == 2, "{file}, {booted}: {output:?}");
        let (calls, message) = if reboots { (REBOOT, "") } else { ("", "complete\n") };
        assert_eq!(machine.read("calls").trim_end(), calls, "{file}, {booted}");
        assert_eq!(machine.read("dev/termination-log"), message, "{file}, {booted}");
    }
}
