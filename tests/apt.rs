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
    ("upgrades_with_the_packages_from_before_the_drain", upgrades_with_the_packages_from_before_the_drain),
    ("finds_a_typo_before_the_drain", finds_a_typo_before_the_drain),
    ("finds_an_expired_key_before_the_drain", finds_an_expired_key_before_the_drain),
    (
        "reaches_the_next_minor_version_and_changes_no_source",
        reaches_the_next_minor_version_and_changes_no_source,
    ),
    ("kubeadm_drops_no_edit_without_consent", kubeadm_drops_no_edit_without_consent),
    ("k3s_and_rke2_only_check_before_the_drain", k3s_and_rke2_only_check_before_the_drain),
    (
        "k3s_refuses_before_the_drain_what_its_upgrade_would",
        k3s_refuses_before_the_drain_what_its_upgrade_would,
    ),
];

/// Returns why this machine cannot run the tests.
pub fn obstacle() -> Option<String> {
    (!["/usr/bin/apt-get", "/usr/bin/gpg", "/usr/bin/gpg-agent"]
        .iter()
        .all(|program| Path::new(program).exists()))
    .then(|| "these tests need apt-get and gpg, as on Debian or Ubuntu".to_owned())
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
/// The files of the container and the machine that the samples name. The tests move them into the folder.
const PATHS: [&str; 10] = [
    "/opt",
    "/dev/termination-log",
    "/proc/stat",
    "/boot",
    "/var/run/reboot-required",
    "/etc/apt",
    "/etc/kubernetes",
    "/var/lib/drainplan",
    "/host",
    "/bin/upgrade.sh",
];
/// The real programs that the scripts find.
const PROGRAMS: &str = "apt-get apt-mark dpkg-deb find grep install mkdir rm sed sort tail tar touch";
const FOR_APT_KEY: &str =
    "apt-config awk base64 cat chmod cmp cp cut dpkg gpgv head id mktemp od readlink tr";
const UPGRADES: [&str; 2] = ["upgrade-kubeadm", "upgrade-kubelet"];
const BEFORE_DRAIN: (&str, &str) = ("STEP", "before-drain");
const VERSION: (&str, &str) = ("KUBELET_VERSION", "v1.34.3");
const SENTINEL: &str = "var/run/reboot-required";

/// Takes a lock as apt does, with fcntl, and holds it until the standard input ends.
const HOLD: &str = r#"use Fcntl; open(my $file, ">", $ARGV[0]) or die $!; my $whole = pack("s x62", F_WRLCK);
    fcntl($file, F_SETLK, $whole) or die $!; $| = 1; print "locked\n"; <STDIN>"#;

/// As on pkgs.k8s.io, the key stays the same, and only its lifetime is extended.
const SIGN: &str = r#"export GNUPGHOME=$PWD/gpg; mkdir -m 700 gpg; trap 'gpgconf --kill gpg-agent' EXIT
    gpg --batch --passphrase '' --faked-system-time 20200101T000000 --quick-generate-key test ed25519 sign 1y
    gpg --export >expired.gpg
    gpg --batch --quick-set-expire "$(gpg --list-keys --with-colons | grep ^fpr | cut -d: -f10)" never
    gpg --export | tee a.gpg >b.gpg
    mkdir -p etc/apt/sources.list.d core:/stable:/v1.34; ln -s "$PWD/repository" core:/stable:/v1.34/deb
    cd repository
    printf 'Date: %s\nSHA256:\n %.64s %s Packages\n' "$(date -Ru)" "$(sha256sum Packages)" "$(wc -c <Packages)" |
        gpg --clearsign >InRelease"#;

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
        for program in PROGRAMS.split(' ').chain(FOR_APT_KEY.split(' ')) {
            symlink(Path::new("/usr/bin").join(program), machine.0.join("bin").join(program)).unwrap();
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
        self.write("etc/apt/sources.list", &format!("deb [trusted=yes] copy:{root}/repository ./\n"));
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
        for name in ["kubeadm", "kubelet", "kubectl"] {
            let control = |version| {
                format!(
                    "Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: test\nDescription: test\n"
                )
            };
            if name != "kubectl" {
                installed.push(control(OLD) + "Status: install ok installed\n");
            }
            self.write(&format!("var/lib/dpkg/info/{name}.list"), "");
            fs::create_dir_all(self.0.join(name).join("DEBIAN")).unwrap();
            self.write(&format!("{name}/DEBIAN/control"), &control(NEW));
            self.sh(&format!("install -D /bin/echo {name}/usr/bin/{name}"));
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

    fn sh(&self, script: &str) -> String {
        succeeds(self.command("sh").args(["-euc", script]))
    }

    /// Signs the repository as that of version 1.34, and writes the keyrings `expired.gpg`, `a.gpg` and `b.gpg`.
    fn sign_repository(&self) {
        self.sh(SIGN);
    }

    /// Returns a line of `sources.list`.
    fn source(&self, minor: &str, keyring: &str) -> String {
        let root = self.0.display();
        format!("deb [signed-by={root}/{keyring}.gpg] copy:{root}/core:/stable:/v{minor}/deb/ /\n")
    }

    /// Writes a program that logs its call, and then runs `more`.
    fn stand_in(&self, name: &str, more: &str) {
        let file = format!("bin/{name}");
        self.write(&file, &format!("#!/bin/sh\necho \"{name} $*\" >>calls\n{more}\n"));
        fs::set_permissions(self.0.join(file), fs::Permissions::from_mode(0o755)).unwrap();
    }

    /// Writes the installed k3s, and the script of the image, which finds it.
    fn install_k3s(&self, version: &str, month: &str) {
        self.stand_in("installed", &k3s(version, month));
        self.stand_in("upgrade.sh", "get_k3s_process_info() { K3S_BIN_PATH=/k3s; }");
        self.sh("mkdir -p host; ln -sf ../bin/installed host/k3s");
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

    /// Runs the script of a sample without nsenter, with its variables and a version.
    fn run(&self, sample: &str) -> Output {
        self.run_with(sample, &[])
    }

    fn run_with(&self, sample: &str, variables: &[(&str, &str)]) -> Output {
        let file = format!("{}/manifests/samples/jobs/{sample}.yaml", env!("CARGO_MANIFEST_DIR"));
        let version = if UPGRADES.contains(&sample) { VERSION.1 } else { "v1.35.2" };
        let text = fs::read_to_string(file).unwrap().replace("vX.Y.Z", version);
        let text =
            PATHS.iter().fold(text, |text, path| text.replace(path, &format!("{}{path}", self.0.display())));
        let (job, plan) = text.split_once("\n---\n").unwrap();
        let [job, plan] = [job, plan].map(|text| serde_saphyr::from_str::<Value>(text).unwrap());
        let container = &job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0];
        let words =
            |field: &str| container[field].as_array().unwrap().iter().map(|word| word.as_str().unwrap());
        let in_container = words("command").take_while(|word| *word != "nsenter");
        let on_machine = words("command").skip_while(|word| *word != "--").skip(1);
        let mut line = in_container.chain(on_machine).chain(words("args"));
        let mut command = self.command(line.next().unwrap());
        // Only STEP has no value in the file.
        for variable in container["env"].as_array().unwrap() {
            command
                .env(variable["name"].as_str().unwrap(), variable["value"].as_str().unwrap_or("maintenance"));
        }
        if let Some(version) = plan["spec"]["afterDrain"]["kubeletVersion"].as_str() {
            command.env("KUBELET_VERSION", version);
        }
        command.envs(variables.iter().copied()).args(line).env("PATH", self.0.join("bin")).output().unwrap()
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
        // An upgrade has lists and archives of its own.
        for lock in &LOCKS[if UPGRADES.contains(&sample) { 2 } else { 0 }..] {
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
        let holder = machine.hold(LOCKS[2]);
        let output = machine.run(sample);
        release(holder);
        assert_eq!(output.status.code(), Some(100), "{sample}: {output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains(LOCKS[2]), "{sample}: {output:?}");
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

fn upgrades_with_the_packages_from_before_the_drain() {
    for (sample, packages) in UPGRADES.into_iter().zip([3, 2]) {
        let machine = Machine::new("fetches");
        let output = machine.run_with(sample, &[BEFORE_DRAIN, VERSION]);
        assert!(output.status.success(), "{sample}: {output:?}");
        assert_eq!((machine.calls(), machine.upgraded_packages()), (Vec::new(), 0), "{sample}");
        machine.sh("rm -r repository; apt-get clean");
        let output = machine.run_with(sample, &[VERSION]);
        assert!(output.status.success() && machine.upgraded_packages() == packages, "{sample}: {output:?}");
    }
}

fn fails_with(output: &Output, text: &str) {
    let has_text =
        [&output.stdout, &output.stderr].iter().any(|it| String::from_utf8_lossy(it).contains(text));
    assert!(!output.status.success() && has_text, "{text}: {output:?}");
}

fn finds_a_typo_before_the_drain() {
    let machine = Machine::new("typo");
    machine.sign_repository();
    let source = machine.source("1.34", "a");
    machine.write("etc/apt/sources.list", &source);
    for sample in UPGRADES {
        for version in ["v1.34.33", "v1.43.3"] {
            fails_with(
                &machine.run_with(sample, &[BEFORE_DRAIN, (VERSION.0, version)]),
                "Cannot fetch version",
            );
            assert_eq!(machine.read("etc/apt/sources.list"), source);
        }
    }
}

fn finds_an_expired_key_before_the_drain() {
    let machine = Machine::new("expired");
    machine.sign_repository();
    machine.write("etc/apt/sources.list", &machine.source("1.33", "expired"));
    for sample in UPGRADES {
        fails_with(&machine.run_with(sample, &[BEFORE_DRAIN, VERSION]), "is not signed");
    }
}

fn reaches_the_next_minor_version_and_changes_no_source() {
    let machine = Machine::new("sources");
    machine.sign_repository();
    let root = machine.0.display();
    let deb822 = |minor: &str, more: &str| {
        format!(
            "Types: deb\nURIs: copy:{root}/core:/stable:/v{minor}/deb/\nSuites: /\nSigned-By: {root}/a.gpg\n{more}\n"
        )
    };
    for (lines, stanzas) in [
        ([machine.source("1.32", "expired"), machine.source("1.33", "b")].concat(), String::new()),
        ([machine.source("1.33", "a"), machine.source("1.34", "b")].concat(), String::new()),
        (format!("# {}", machine.source("1.34", "b")), deb822("1.33", "")),
        (machine.source("1.33", "b"), deb822("1.34", "Enabled: no")),
    ] {
        machine.write("etc/apt/sources.list", &lines);
        machine.write("etc/apt/sources.list.d/kubernetes.sources", &stanzas);
        let before = machine.sh("grep -r . etc/apt");
        for sample in UPGRADES {
            let output = machine.run_with(sample, &[BEFORE_DRAIN, VERSION]);
            assert!(output.status.success(), "{sample}, {before}: {output:?}");
            assert_eq!(machine.sh("grep -r . etc/apt"), before, "{sample}");
        }
    }
}

/// The output of `kubeadm upgrade diff` after edits by hand. The ConfigMap also has `--profiling` for the API server, and kubeadm sorts it.
const DIFF: &str = r#"[upgrade/diff] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
--- /etc/kubernetes/manifests/kube-apiserver.yaml
+++ new manifest
@@ -12,13 +12,11 @@
     - kube-apiserver
-    - "--profiling=false"
-    - --audit-log-path=/var/log/audit/log
     - --allow-privileged=true
+    - --profiling=false
-    image: registry.k8s.io/kube-apiserver:v1.33.4
+    image: registry.k8s.io/kube-apiserver:v1.34.3
     volumeMounts:
-    - name: audit
-      mountPath: /var/log/audit
--- /etc/kubernetes/manifests/kube-scheduler.yaml
+++ new manifest
@@ -14,8 +14,7 @@
-    - --bind-address=0.0.0.0
-    - --profiling=false
+    - --bind-address=127.0.0.1
"#;

fn kubeadm_drops_no_edit_without_consent() {
    let machine = Machine::new("edits");
    machine.sh("mkdir -p etc/kubernetes/manifests; touch etc/kubernetes/manifests/kube-apiserver.yaml");
    machine.stand_in("kubectl", "echo 'kubernetesVersion: v1.33.4'");
    machine.stand_in("kubeadm", "cat diff");
    let check = |may_drop| {
        machine.run_with("upgrade-kubeadm", &[BEFORE_DRAIN, ("NODE_NAME", "n1"), ("MAY_DROP", may_drop)])
    };
    fails_with(&check(""), "No such file");

    machine.write("diff", DIFF);
    let output = check("");
    fails_with(&output, "kubeadm would drop these lines on n1");
    let errors = String::from_utf8(output.stderr).unwrap();
    let mut lost: Vec<&str> =
        errors.lines().filter_map(|line| line.strip_prefix("/etc/kubernetes/manifests/kube-")).collect();
    lost.sort_unstable();
    assert_eq!(
        lost,
        [
            "apiserver.yaml: --audit-log-path=/var/log/audit/log",
            "apiserver.yaml: mountPath: /var/log/audit",
            "scheduler.yaml: --bind-address=0.0.0.0",
            "scheduler.yaml: --profiling=false",
        ]
    );
    fails_with(&check("audit|--profiling="), "--bind-address");
    assert!(check("audit|kube-scheduler").status.success());

    machine.write("diff", DIFF.lines().next().unwrap());
    assert!(check("").status.success());
}

fn k3s_and_rke2_only_check_before_the_drain() {
    for (name, version) in [("k3s", "v1.35.2+k3s1"), ("rke2", "v1.35.2+rke2r1")] {
        let (machine, sample) = (Machine::new(name), format!("upgrade-{name}"));
        machine.sh("ln -s bin opt");
        machine.stand_in(name, &format!("echo '{name} version {version} (0123abcd)'"));
        machine.install_k3s("v1.34.0+k3s1", "2026-01");
        assert!(machine.run_with(&sample, &[BEFORE_DRAIN]).status.success());
        fails_with(&machine.run_with(&sample, &[BEFORE_DRAIN, VERSION]), "but the image has");
        assert!(!machine.read("calls").contains("upgrade.sh upgrade"));
        assert!(machine.run(&sample).status.success());
        assert!(machine.read("calls").ends_with("upgrade.sh upgrade\n"));
        machine.sh("mkdir -p host/etc/rancher/agent");
        fails_with(&machine.run_with(&sample, &[BEFORE_DRAIN]), "Rancher manages");
    }
}

/// Returns a script that answers as this build of k3s.
fn k3s(version: &str, month: &str) -> String {
    format!(
        r#"case $1 in
            kubectl) echo clientVersion:; echo '  buildDate: "{month}-20T12:30:15Z"' ;;
            *) echo 'k3s version {version} (0123abcd)'; echo 'go version go1.25.7' ;;
        esac"#
    )
}

fn k3s_refuses_before_the_drain_what_its_upgrade_would() {
    let machine = Machine::new("k3s-builds");
    machine.sh("ln -s bin opt");
    machine.stand_in("k3s", &k3s("v1.35.2+k3s1", "2026-03"));
    let check = || machine.run_with("upgrade-k3s", &[BEFORE_DRAIN]);
    for (version, month) in [("v1.34.10+k3s1", "2026-03"), ("v1.35.1+k3s1", "2025-12")] {
        machine.install_k3s(version, month);
        assert!(check().status.success(), "{version}: {:?}", check());
    }
    for (version, month, why) in
        [("v1.34.9+k3s1", "2026-04", "from 2026-04"), ("v1.35.10+k3s1", "2026-03", "is newer")]
    {
        machine.install_k3s(version, month);
        fails_with(&check(), why);
    }
    machine.stand_in("upgrade.sh", "get_k3s_process_info() { echo 'No K3s pids found'; exit 1; }");
    fails_with(&check(), "No K3s pids");
    assert!(!machine.read("calls").contains("upgrade.sh upgrade"));
}
