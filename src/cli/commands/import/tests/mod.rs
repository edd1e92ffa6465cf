mod in_git;

use drainplan_model::api::{ClusterFlags, DrainPlanSpec};
use drainplan_planner::planner::Calendar;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::flags::Flags;
use super::{find, for_git, steps, translate};
use crate::cli::args::import::{GitTool, Kured};

fn daemon_set(args: &[&str], changes: &Value) -> Value {
    let mut container = json!({"name": "main", "image": "ghcr.io/kubereboot/kured:1.20.0", "args": args,
        "volumeMounts": [{"name": "sentinel", "mountPath": "/sentinel"}]});
    json_patch::merge(&mut container, changes);
    let pod = json!({"containers": [container], "volumes": [{"name": "sentinel", "hostPath": {"path": "/var/run/"}}]});
    json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"namespace": "ops", "name": "kured"},
        "spec": {"selector": {}, "template": {"spec": pod}}})
}

fn import(objects: &[Value]) -> anyhow::Result<(Value, String)> {
    import_with(objects, &Kured::default())
}

/// Returns the values as a reader of the file gets them, and all that is printed.
fn import_with(objects: &[Value], wishes: &Kured) -> anyhow::Result<(Value, String)> {
    result(find::among(objects, None, None)?, wishes)
}

#[tokio::main(flavor = "current_thread")]
async fn result(kured: Option<find::Kured>, wishes: &Kured) -> anyhow::Result<(Value, String)> {
    let kured = kured.ok_or_else(|| anyhow::anyhow!("no DaemonSet"))?;
    let values = translate::values(&kured, &Flags::of(&kured)?, wishes.time_zone.as_deref())?;
    let file = values.comments(&kured.source) + &for_git::manifests(&values.yaml()?, wishes);
    let place = match wishes.tool {
        None => "",
        Some(GitTool::Flux) => "/spec/values",
        Some(GitTool::ArgoCd) => "/spec/source/helm/valuesObject",
    };
    let documents: Vec<Value> = serde_saphyr::from_multiple(&file)?;
    assert_eq!(documents.last().unwrap().pointer(place), Some(&values.chart));
    let flags = ClusterFlags { kubectl: " --context lab".into(), helm: " --kube-context lab".into() };
    let steps = steps::text(&kured, &values, &steps::Asked { wishes, from: &[], namespace: None }, &flags);
    assert!(!steps.contains("\n5. ") && !steps.contains(['|', ';', '&']), "{steps}");
    Ok((values.chart, steps + &file))
}

/// Returns a text without its line breaks, and without the signs of comments.
fn flowing(text: &str) -> String {
    text.split_whitespace().filter(|word| *word != "#").collect::<Vec<_>>().join(" ")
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

#[test]
fn a_kured_from_git_gets_steps_in_git() {
    for (label, tool, name, source) in [
        ("helm.toolkit.fluxcd.io/name", GitTool::Flux, "flux", "url: oci://ghcr.io/lab/charts/drainplan"),
        ("argocd.argoproj.io/instance", GitTool::ArgoCd, "argocd", "repoURL: ghcr.io/lab/charts"),
    ] {
        let mut kured = daemon_set(
            &["--notify-url=discord://KEY@1", "--message-template-drain=a\n\n b: 0.1.0\n"],
            &json!({}),
        );
        kured["metadata"]["labels"] = json!({label: "kured"});
        let printed = import(std::slice::from_ref(&kured)).unwrap().1;
        assert!(
            printed.contains(&format!("import kured --for {name}")) && !printed.contains("helm upgrade"),
            "{printed}"
        );
        let wishes = Kured { tool: Some(tool), registry: Some("ghcr.io/lab".into()), ..Kured::default() };
        let printed = import_with(&[kured], &wishes).unwrap().1;
        assert!(printed.contains(source) && printed.contains(env!("CARGO_PKG_VERSION")), "{printed}");
        assert!(!printed.contains("--for") && !printed.contains("example.com"), "{printed}");
    }
}

#[test]
fn each_part_of_the_pod_is_translated_harmless_or_named() {
    let variable = |name: &str| json!({"env": [{"name": name, "value": "HUSH"}]});
    let mount = |path: &str| json!({"volumeMounts": [{"name": "other", "mountPath": path}]});
    for (args, changes, lost) in [
        (&["--reboot-sentinel=/sentinel/reboot-required", "--log-format=json"][..], json!({}), None),
        (&[], variable("GOMAXPROCS"), None),
        (&["--ds-name=$(NAME)"], variable("NAME"), None),
        (&[], mount("/etc/localtime"), None),
        (&[], variable("MAX_UPTIME"), Some("The variable MAX_UPTIME")),
        (&[], variable("no_proxy"), Some("proxy.noProxy")),
        (&[], variable("SSL_CERT_DIR"), Some("notifications.ca")),
        (&[], mount("/etc/ssl/certs"), Some("notifications.ca")),
        (&[], mount("/scripts"), Some("The mount /scripts")),
        (&["--reboot-sentinel=/shared/reboot"], mount("/shared"), Some("The mount /shared")),
        (&[], json!({"lifecycle": {}}), Some("lifecycle hooks")),
        (&["--lock-ttl=3h"], json!({}), Some("kured went on after 3h")),
        (&["--force-reboot"], json!({}), Some("onNodeTimeout: DeletePods")),
    ] {
        let (values, printed) = import(&[daemon_set(args, &changes)]).unwrap();
        let said = flowing(&printed);
        assert!(said.contains(lost.unwrap_or("No setting is lost")) && !said.contains("HUSH"), "{printed}");
        assert_eq!(said.contains("1 setting is lost"), lost.is_some(), "{printed}");
        assert!(!values.to_string().contains("DeletePods"));
    }
}

#[test]
fn the_local_time_zone_is_known_or_asked_for() {
    let zone_of = |changes: Value, source: &str, flag: Option<&str>| {
        let mut kured = daemon_set(&["--start-time=2am", "--time-zone=Local"], &changes);
        kured["spec"]["template"]["spec"]["volumes"] =
            json!([{"name": "zone", "hostPath": {"path": source}}]);
        let wishes = Kured { time_zone: flag.map(str::to_owned), ..Kured::default() };
        let result = import_with(&[kured], &wishes).map_err(|error| error.to_string());
        result.map(|(values, _)| values["reboot"]["plan"]["spec"]["windows"][0]["timeZone"].clone())
    };
    let mounted = || json!({"volumeMounts": [{"name": "zone", "mountPath": "/etc/localtime"}]});
    assert_eq!(zone_of(json!({}), "/", None).unwrap(), "UTC");
    assert_eq!(
        zone_of(json!({"env": [{"name": "TZ", "value": "Asia/Tokyo"}]}), "/", None).unwrap(),
        "Asia/Tokyo"
    );
    assert_eq!(zone_of(mounted(), "/usr/share/zoneinfo/Europe/Oslo", None).unwrap(), "Europe/Oslo");
    assert_eq!(zone_of(mounted(), "/etc/localtime", Some("Europe/Rome")).unwrap(), "Europe/Rome");
    assert!(zone_of(mounted(), "/etc/localtime", None).unwrap_err().contains("--time-zone Europe/Berlin"));
}

#[test]
fn monitoring_is_carried_over() {
    let mut kured = daemon_set(&[], &json!({}));
    kured["spec"]["template"]["metadata"] = json!({"labels": {"name": "kured"}});
    let service = json!({"kind": "Service", "metadata": {"name": "a", "labels": {"app": "metrics"}}, "spec": {"selector": {"name": "kured"}}});
    let monitor = |app: &str| {
        json!({"kind": "ServiceMonitor", "spec": {"selector": {"matchLabels": {"app": app}}},
            "metadata": {"name": app, "labels": {"release": app, "app": "kured", "app.kubernetes.io/managed-by": "Helm"}}})
    };
    let rule = json!({"kind": "PrometheusRule", "metadata": {"name": "late"}, "spec": {"expr": "max(kured_reboot_required)"}});
    let objects = [kured, monitor("web"), service, monitor("metrics"), rule];
    let (values, printed) = import(&objects).unwrap();
    assert_eq!(
        values["monitoring"],
        json!({"podMonitor": true, "alerts": true, "labels": {"release": "metrics"}})
    );
    assert!(flowing(&printed).contains("PrometheusRule ops/late uses kured_reboot_required"), "{printed}");
    assert_eq!(import(&objects[..3]).unwrap().0["monitoring"], Value::Null);
}

#[test]
fn the_writer_of_a_sentinel_must_stay() {
    let kured = daemon_set(&["--reboot-sentinel=/sentinel/too-old"], &json!({}));
    let mut writer =
        daemon_set(&[], &json!({"name": "kured", "image": "busybox", "command": ["touch", "/s/too-old"]}));
    writer["metadata"]["name"] = json!("kured-marker");
    let objects = [kured, writer];
    for (objects, expected) in [
        (&objects[..], "probably DaemonSet ops/kured-marker, must stay."),
        (&objects[..1], "/var/run/too-old must stay."),
    ] {
        assert!(flowing(&import(objects).unwrap().1).contains(expected));
    }
    assert!(!of_flags(&[]).unwrap().1.contains("must stay"));
}

#[test]
fn a_generic_webhook_keeps_its_requests_and_a_missing_service_its_templates() {
    let template = r#"--message-template-drain={"node": "%s"}"#;
    let (values, printed) = of_flags(&["--notify-url=generic://a/b", template]).unwrap();
    assert_eq!(values["notifications"]["format"], "shoutrrr");
    assert!(printed.contains("Your templates are JSON"), "{printed}");
    let (values, printed) = of_flags(&["--notify-url=smtp://a", template]).unwrap();
    assert_eq!(
        values["notifications"],
        json!({"secret": "drainplan-chat", "eachNode": {"enabled": true, "drain": r#"{"node": "%s"}"#}})
    );
    assert!(printed.contains("Alertmanager"), "{printed}");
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
        (&["--reboot-sentinel-command=/usr/bin/needs-restarting -r"], "system", json!("redhat")),
        (&["--reboot-sentinel-command=dnf needs-restarting --reboothint"], "sentinelCommand", json!(null)),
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
        (&["--notify-url=$(URL)"][..], "in Secret ops/chat, under url"),
        (&["--notify-url=$(URL)?title=a"], "in its variables"),
        (&["--slack-hook-url", "https://hooks.slack.com/services/a/b/HUSH"], "in DaemonSet ops/kured"),
        (&["--notify-url=smtp://a:HUSH@b"], "sends no mail"),
        (&["--notify-url discord://HUSH@1?a=b"], "has no ="),
        (&["--prometheus-url=http://a:HUSH@b"], "ALERTS"),
        (&["--reboot-command=curl ping.test/HUSH"], "may contain a secret"),
        (&["--start-time=$(URL)"], "hours come from a variable or a Secret"),
        (&["--api-key", "HUSH"], "--api-key is unknown"),
    ] {
        let printed = import(&[daemon_set(args, &variables), secret.clone()])
            .map_or_else(|error| format!("{error:#}"), |it| it.1);
        assert!(flowing(&printed).contains(expected) && !printed.contains("HUSH"), "{args:?}: {printed}");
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
    assert!(flowing(&import(&objects).unwrap().1).contains("kured does not run on a and b,"));
    assert_eq!(plan(&objects), json!([[{"key": role, "operator": "DoesNotExist"}, without_b], null]));
    objects[0]["spec"]["template"]["spec"]["tolerations"] = json!([{"key": role}]);
    assert_eq!(plan(&objects), json!([[without_b], true]));

    let term = |key: &str| json!({"matchExpressions": [{"key": key, "operator": "Exists"}]});
    let terms = json!({"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term("x"), term("y")]}});
    objects[0]["spec"]["template"]["spec"]["affinity"] = json!({"nodeAffinity": terms});
    let without_a = json!({"key": "kubernetes.io/hostname", "operator": "NotIn", "values": ["a"]});
    assert_eq!(plan(&objects), json!([[without_a, without_b], null]));
}

#[test]
fn an_outage_is_allowed_only_where_the_plan_would_refuse_a_member() {
    let allows_outage = |roles: &[&str]| {
        let node = |(number, role): (usize, &&str)| json!({"kind": "Node", "metadata": {"name": format!("n{number}"), "labels": {format!("node-role.kubernetes.io/{role}"): ""}}});
        let mut objects = vec![daemon_set(&[], &json!({}))];
        objects.extend(roles.iter().enumerate().map(node));
        import(&objects).unwrap().0["reboot"]["plan"]["spec"]["pace"]["allowControlPlaneOutage"] == true
    };
    let api = "control-plane";
    assert!(allows_outage(&[api, api, "worker"]));
    assert!(allows_outage(&[api, "etcd", "etcd", "etcd"]));
    assert!(allows_outage(&[api, api, "etcd", "etcd"]));
    assert!(!allows_outage(&[api, api, api]));
    assert!(!allows_outage(&[api, api, "etcd", "etcd", "etcd"]));
    assert!(!allows_outage(&["worker"]));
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
        assert!(flowing(&printed).contains(expected) && !printed.contains("kubectl delete"), "{printed}");
    }
}

#[test]
fn refuses_what_it_cannot_understand() {
    for flag in [
        "--start-time=25:00",
        "--reboot-days=s",
        "--time-zone=Europe/Atlantis",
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
