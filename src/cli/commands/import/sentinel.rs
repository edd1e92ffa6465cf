//! What says that a machine needs a reboot, and what reboots it.

use std::path::Path;

use anyhow::{Context as _, Result, bail};
use drainplan_model::api::shell_word;
use drainplan_model::api::words::list;

use super::find::Kured;
use super::flags::{Flags, invalid};
use super::values::Values;

/// SIGRTMIN+5.
const REBOOT_SIGNAL: u8 = 39;
/// The files that operating systems create by themselves, without `/var` before them.
const OF_SYSTEMS: [&str; 3] = ["/run/reboot-required", "/run/reboot-needed", "/run/ostree/staged-deployment"];

pub fn translate(kured: &Kured, flags: &Flags, values: &mut Values) -> Result<()> {
    sentinel(kured, flags, values)?;
    reboot(flags, values)
}

/// Returns the path of the file in kured's container.
pub fn file(flags: &Flags) -> &str {
    flags.text("reboot-sentinel").unwrap_or("/var/run/reboot-required")
}

fn sentinel(kured: &Kured, flags: &Flags, values: &mut Values) -> Result<()> {
    let period = flags.seconds("period")?.unwrap_or(3600);
    let file = file(flags);
    if flags.text("reboot-sentinel-command").is_some_and(is_bare_needs_restarting) {
        values.set("reboot.system", "redhat");
        values.differ("--reboot-sentinel-command: needs-restarting exits with 0 if no reboot is needed, so kured has rebooted the wrong nodes. `system: redhat` takes its place.");
        return Ok(());
    }
    if let Some(command) = command(flags, "reboot-sentinel-command", "reboot.sentinelCommand", values)? {
        values.set("reboot.sentinelCommand", command);
        values.set("reboot.sentinelIntervalSeconds", period.min(86_400));
        if flags.text("reboot-sentinel-command").is_some_and(|text| text.contains("needs-restarting")) {
            values.differ("--reboot-sentinel-command: needs-restarting has the same exit code for an error as for a needed reboot. On Red Hat and its relatives, replace sentinelCommand by `system: redhat`.");
        } else {
            values.not_read("--reboot-sentinel-command: it is not known what the command tests. drainplan asks it again after the drain, and does not reboot if it then says no. So move any test of health, such as for Ready replicas, into reboot.plan.spec.checks.");
        }
        values
            .differ("--reboot-sentinel-command: an exit code other than 0 and 1 is an error, and not a no.");
        return Ok(());
    }
    let mounted = on_machine(kured, Path::new(file));
    let file = mounted.clone().unwrap_or_else(|| format!("/{}", file.trim_matches('/')));
    if file.trim_start_matches("/var") == "/run/reboot-required" {
        values.differ("sentinelFile: like kured, drainplan now trusts that something creates this file. Without that line, it checks on each node that kernel updates do.");
    } else if mounted.is_none() {
        values.differ("--reboot-sentinel: no hostPath volume has this path, so it is taken as a path of the machine. Check reboot.sentinelFile.");
    }
    values.keep = writer(kured, &file);
    if let Some(writer) = values.keep.clone() {
        values.differ(format!(
            "sentinelFile: {writer} must stay when kured is removed, or no node is rebooted any more."
        ));
    }
    values.set("reboot.sentinelFile", file);
    Ok(())
}

/// Whether a command is `needs-restarting -r`, with nothing that inverts its exit code. The chart refuses that.
fn is_bare_needs_restarting(command: &str) -> bool {
    let words = shlex::split(command).unwrap_or_default();
    let words: Vec<&str> = words.iter().filter_map(|word| word.rsplit('/').next()).collect();
    matches!(words.strip_prefix(&["dnf"]).unwrap_or(&words), ["needs-restarting", "-r" | "--reboothint"])
}

/// Says what creates the sentinel, unless only the operating system does. Such a writer often came in one package with kured.
fn writer(kured: &Kured, file: &str) -> Option<String> {
    let name = file.rsplit('/').next().filter(|name| !name.is_empty())?;
    let mut found = Vec::new();
    for (kind, pod) in
        [("DaemonSet", "/spec/template/spec"), ("CronJob", "/spec/jobTemplate/spec/template/spec")]
    {
        for object in kured.neighbours(kind) {
            let pod = object.pointer(pod).map_or_default(ToString::to_string);
            let is_ours = object.pointer("/metadata/name").is_some_and(|name| name == "drainplan-reboot");
            if pod.contains(&format!("/{name}")) && !is_ours {
                found.push(format!("{kind} {}", kured.key_of(object)));
            }
        }
    }
    if !found.is_empty() {
        return Some(format!("whatever creates {file}, probably {},", list(&found)));
    }
    (!OF_SYSTEMS.contains(&file.trim_start_matches("/var"))).then(|| format!("whatever creates {file}"))
}

/// Returns the path on the machine for a path in the container.
fn on_machine(kured: &Kured, file: &Path) -> Option<String> {
    let mounts = kured.container.volume_mounts.iter().flatten();
    let mount = mounts
        .filter(|mount| file.starts_with(&mount.mount_path))
        .max_by_key(|mount| mount.mount_path.len())?;
    let volume = kured.pod.volumes.iter().flatten().find(|volume| volume.name == mount.name)?;
    let parts = [
        &volume.host_path.as_ref()?.path,
        mount.sub_path.as_deref().unwrap_or_default(),
        file.strip_prefix(&mount.mount_path).ok()?.to_str()?,
    ];
    Some(
        parts
            .iter()
            .flat_map(|part| part.split('/'))
            .filter(|name| !name.is_empty())
            .flat_map(|name| ["/", name])
            .collect(),
    )
}

/// Returns a command for a shell. kured only splits its commands into words, so each word is quoted again.
fn command(flags: &Flags, flag: &str, value: &str, values: &mut Values) -> Result<Option<String>> {
    let Some(text) = flags.text(flag) else { return Ok(None) };
    if ["://", "curl ", "wget ", "token", "passw", "secret", "key="]
        .iter()
        .any(|sign| text.to_lowercase().contains(sign))
    {
        values.lose(format!(
            "--{flag} may contain a secret, so it is not printed. Copy it into {value} yourself."
        ));
        return Ok(None);
    }
    let words = shlex::split(text).filter(|words| !words.is_empty()).with_context(|| invalid(flag, text))?;
    Ok(Some(words.iter().map(|word| shell_word(word)).collect::<Vec<_>>().join(" ")))
}

fn reboot(flags: &Flags, values: &mut Values) -> Result<()> {
    let is_default = |command: &String| {
        command.trim_start_matches("/usr").trim_start_matches("/bin/") == "systemctl reboot"
    };
    let command = command(flags, "reboot-command", "reboot.rebootCommand", values)?
        .filter(|command| !is_default(command));
    let signal = flags.parsed("reboot-signal")?.unwrap_or(REBOOT_SIGNAL);
    match flags.text("reboot-method").unwrap_or("command") {
        "command" => values.set("reboot.rebootCommand", command),
        "signal" if signal == REBOOT_SIGNAL && flags.text("reboot-sentinel-command").is_none() => {
            values.set("reboot.privileged", false);
        }
        "signal" => {
            values.set("reboot.rebootCommand", format!("kill -{signal} 1"));
            values
                .differ("--reboot-method: with another signal or a sentinel command, the pod is privileged.");
        }
        other => bail!(invalid("reboot-method", other)),
    }
    Ok(())
}
