use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::flags::Flags;
use super::{find, steps, translate};
use crate::api::{ClusterFlags, DrainPlanSpec};
use crate::planner::Calendar;

fn daemon_set(args: &[&str], changes: &Value) -> Value {
    let mut container = json!({"name": "main", "image": "ghcr.io/kubereboot/kured:1.20.0", "args": args,
        "volumeMounts": [{"name": "sentinel", "mountPath": "/sentinel"}]});
    json_patch::merge(&mut container, changes);
    let pod = json!({"containers": [container], "volumes": [{"name": "sentinel", "hostPath": {"path": "/var/run/"}}]});
    json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"namespace": "ops", "name": "kured"},
        "spec": {"selector": {}, "template": {"spec": pod}}})
}

/// Returns the values as a reader of the file gets them, and all that is printed.
#[tokio::main(flavor = "current_thread")]
async fn import(objects: &[Value]) -> anyhow::Result<(Value, String)> {
    let kured = find::among(objects, None, None)?;
    let values = translate::values(&kured, &Flags::of(&kured)?)?;
    let file = values.text(&kured.key())?;
    assert_eq!(serde_saphyr::from_str::<Value>(&file)?, values.chart);
    let flags = ClusterFlags { kubectl: " --context lab".into(), helm: " --kube-context lab".into() };
    let printed = steps::text(&kured, &values, &flags) + &file;
    Ok((values.chart, printed))
}

fn of_flags(args: &[&str]) -> anyhow::Result<(Value, String)> {
    import(&[daemon_set(args, &json!({}))])
}

#[test]
fn a_usual_installation() {
    let args = [
        "--reboot-sentinel=/sentinel/reboot-required",
        "--reboot-command=/usr/bin/systemctl reboot",
        "--reboot-days=sa",
        "--start-time",
        "10pm",
        "--end-time=6:00",
        "--time-zone=Europe/Berlin",
        "--force-reboot",
        "--notify-url=discord://KEY@1",
        "--message-template-drain=⏳ %s: draining",
        "--prometheus-url=http://prometheus:9090",
        r"--alert-filter-regexp=^Watchdog$|Disk\d",
        "--alert-firing-only",
        "--newer-flag=1",
    ];
    insta::assert_snapshot!(of_flags(&args).unwrap().1);
}

#[cfg(unix)]
#[test]
fn the_values_of_kured_never_replace_those_of_a_release() {
    use std::fs;

    let printed = of_flags(&[]).unwrap().1;
    let step = printed.lines().find(|line| line.contains("helm get values")).unwrap();
    let cases = [
        (Some("git"), "printf release", Some("git")),
        (None, "printf release", Some("release")),
        (None, "echo 'Error: release: not found' >&2; return 1", Some("kured")),
        (None, "echo 'Error: Kubernetes cluster unreachable' >&2; return 1", None),
    ];
    // People paste the step into a terminal, and into scripts.
    for (shell, options) in [("sh", &[][..]), ("bash", &["-euo", "pipefail"])] {
        for (before, helm, after) in cases {
            let folder = tempfile::tempdir().unwrap();
            let values = folder.path().join("drainplan-values.yaml");
            fs::write(folder.path().join("from-kured.yaml"), "kured").unwrap();
            if let Some(text) = before {
                fs::write(&values, text).unwrap();
            }
            let mut command = std::process::Command::new(shell);
            command.args(options).args(["-c", &format!("helm() {{ {helm}; }}; {step}")]);
            let output = command.current_dir(&folder).output().unwrap();
            assert_eq!(fs::read_to_string(values).ok().as_deref(), after, "{shell}: {helm}");
            assert_eq!(output.status.success(), after.is_some(), "{shell}: {helm}");
        }
    }
}

#[test]
fn the_windows_are_open_when_kured_would_reboot() {
    let times =
        [("12am", 0), ("3", 180), ("06:30", 390), ("12pm", 720), ("10:30pm", 1350), ("23:59:59", 1440)];
    for (days, numbers) in
        [("sat", &[6][..]), ("0,Monday,fr", &[0, 1, 5]), ("su,mo,tu,we,th,fr,sa", &[0, 1, 2, 3, 4, 5, 6])]
    {
        for (start, end) in times.iter().flat_map(|start| times.iter().map(move |end| (start, end))) {
            let args = [
                "--reboot-days",
                days,
                "--start-time",
                start.0,
                "--end-time",
                end.0,
                "--time-zone=Asia/Kolkata",
            ];
            if start == end || (start.1, end.1) == (1440, 0) {
                assert!(of_flags(&args).is_err(), "{args:?}");
                continue;
            }
            let spec: DrainPlanSpec =
                serde_json::from_value(of_flags(&args).unwrap().0["reboot"]["plan"]["spec"].take()).unwrap();
            let calendar = Calendar::of(&spec).unwrap();
            let sunday: Timestamp = "2027-01-03T00:00:30+05:30".parse().unwrap();
            for minute in (0..7 * 1440).filter(|minute| [0, 29].contains(&(minute % 30))) {
                let (is_after, is_before) = (start.1 <= minute % 1440, minute % 1440 < end.1);
                let is_time = if start.1 > end.1 { is_after || is_before } else { is_after && is_before };
                let is_open = calendar.open_at(sunday + SignedDuration::from_mins(minute)).is_some();
                assert_eq!(
                    is_open,
                    is_time && numbers.contains(&(minute / 1440)),
                    "{args:?} in minute {minute}"
                );
            }
        }
    }
}

#[test]
fn flags_become_values() {
    let balancers = "--pre-reboot-node-labels=node.kubernetes.io/exclude-from-external-load-balancers=true";
    for (args, path, expected) in [
        (&["--reboot-sentinel=/sentinels/a"][..], "sentinelFile", json!("/sentinels/a")),
        (
            &[r#"--reboot-sentinel-command=sh -c "! x $(date) $$$$""#],
            "sentinelCommand",
            json!("sh -c '! x $(date) $$'"),
        ),
        (&["--reboot-sentinel-command=true", "--period=1h5m0s"], "sentinelIntervalSeconds", json!(3900)),
        (&["--reboot-command=echo a; b"], "rebootCommand", json!("echo 'a;' b")),
        (&["--reboot-method=signal"], "privileged", json!(false)),
        (&["--reboot-method=signal", "--reboot-signal=38"], "rebootCommand", json!("kill -38 1")),
        (&["--concurrency=2", "--lock-release-delay=1.5h"], "plan/spec/pace/soak", json!("1h30m")),
        (
            &["--drain-timeout=0", "--drain-grace-period", "-1"],
            "plan/spec/pods/gracePeriodSeconds",
            Value::Null,
        ),
        (
            &["--drain-pod-selector=a", "--blocking-pod-selector=b"],
            "plan/spec/pods/rules/0/action",
            json!("AwaitCompletion"),
        ),
        (&[balancers, "--reboot-delay=90s"], "plan/spec/afterDrain/leaveLoadBalancers", json!("1m30s")),
        (&["--reboot-delay=90s"], "plan/spec/afterDrain", Value::Null),
    ] {
        let values = of_flags(args).unwrap().0;
        assert_eq!(values.pointer(&format!("/reboot/{path}")).unwrap_or(&Value::Null), &expected, "{args:?}");
    }
}

#[test]
fn a_variable_replaces_a_flag_and_adds_to_a_list() {
    let variables = json!({"envFrom": [{"prefix": "KURED_", "configMapRef": {"name": "settings"}}],
        "env": [{"name": "HOUR", "value": "4"}, {"name": "KURED_START_TIME", "value": "$(HOUR):30"}]});
    let settings =
        json!({"kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"REBOOT_DAYS": "tu"}});
    let objects = [daemon_set(&["--start-time=1", "--reboot-days=mo"], &variables), settings];
    assert_eq!(
        import(&objects).unwrap().0["reboot"]["plan"]["spec"]["windows"][0]["schedule"],
        "30 4 * * MON,TUE"
    );
    assert!(import(&objects[..1]).unwrap().1.contains("settings could not be read"));
}

#[test]
fn no_secret_is_printed() {
    let variables =
        json!({"env": [{"name": "URL", "valueFrom": {"secretKeyRef": {"name": "chat", "key": "url"}}}]});
    let secret =
        json!({"kind": "Secret", "metadata": {"name": "chat"}, "stringData": {"url": "discord://HUSH@1"}});
    for (args, expected) in [
        (&["--notify-url=$(URL)"][..], "get secret/chat"),
        (&["--notify-url=$(URL)?title=a"], "webhook-url.txt"),
        (&["--slack-hook-url", "https://hooks.slack.com/services/a/b/HUSH"], "args[1]"),
        (&["--notify-url=smtp://a:HUSH@b"], "no message is sent"),
        (&["--notify-url discord://HUSH@1?a=b"], "has no ="),
        (&["--prometheus-url=http://a:HUSH@b"], "ALERTS"),
        (&["--reboot-command=curl ping.test/HUSH"], "may contain a secret"),
        (&["--start-time=$(URL)"], "--start-time comes from a Secret"),
        (&["--api-key", "HUSH"], "--api-key is unknown"),
    ] {
        let printed = import(&[daemon_set(args, &variables), secret.clone()])
            .map_or_else(|error| format!("{error:#}"), |it| it.1);
        assert!(printed.contains(expected) && !printed.contains("HUSH"), "{args:?}: {printed}");
    }
}

#[test]
fn the_plan_keeps_to_the_nodes_of_kured() {
    let role = "node-role.kubernetes.io/control-plane";
    let node = |name: &str, label: &str, taint: &str| {
        json!({"kind": "Node", "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name, label: ""}},
            "spec": {"taints": [{"key": taint, "effect": "NoSchedule"}]}})
    };
    let mut objects = [
        daemon_set(&[], &json!({})),
        node("a", role, role),
        node("b", "x", "gpu"),
        node("c", "x", "node.kubernetes.io/not-ready"),
    ];
    let plan = |objects: &[Value]| {
        let spec = &import(objects).unwrap().0["reboot"]["plan"]["spec"];
        json!([spec["nodes"]["selector"]["matchExpressions"], spec["pace"]["allowControlPlaneOutage"]])
    };
    let without_b = json!({"key": "kubernetes.io/hostname", "operator": "NotIn", "values": ["b"]});
    assert_eq!(plan(&objects), json!([[{"key": role, "operator": "DoesNotExist"}, without_b], null]));
    objects[0]["spec"]["template"]["spec"]["tolerations"] = json!([{"key": role}]);
    assert_eq!(plan(&objects), json!([[without_b], true]));
}

#[test]
fn kured_is_removed_where_it_came_from() {
    for (label, release, expected) in [
        ("helm.toolkit.fluxcd.io/name", "kured", "Flux HelmRelease"),
        ("argocd.argoproj.io/instance", "kured", "Argo CD application"),
        ("helm.sh/chart", "kured", "helm uninstall kured -n ops"),
        ("helm.sh/chart", "platform", "from the Helm release platform"),
    ] {
        let mut kured = daemon_set(&[], &json!({}));
        json_patch::merge(
            &mut kured["metadata"],
            &json!({"labels": {label: "kured-5"}, "annotations": {"meta.helm.sh/release-name": release}}),
        );
        let printed = import(&[kured]).unwrap().1;
        assert!(printed.contains(expected) && !printed.contains("kubectl delete"), "{printed}");
    }
}

#[test]
fn refuses_what_it_cannot_understand() {
    for flag in [
        "--start-time=25:00",
        "--reboot-days=s",
        "--time-zone=${TZ}",
        "--period=often",
        "--reboot-command='a",
    ] {
        let error = of_flags(&["--end-time=5", flag]).unwrap_err().to_string();
        assert!(error.ends_with(flag.split('=').next().unwrap()), "{error}");
    }
    let script = daemon_set(&[], &json!({"command": ["sh", "-c", "exec kured --period=1m"]}));
    for (objects, expected) in
        [(vec![], "no DaemonSet"), (vec![script.clone()], "a script"), (vec![script; 2], "several")]
    {
        assert!(import(&objects).unwrap_err().to_string().contains(expected));
    }
}
