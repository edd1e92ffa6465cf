use drainplan_model::api::NodeCounts;
use serde_json::{Value, json};

use super::*;

#[test]
fn only_changes_are_worth_a_message() {
    let status = |phase: &str, changes: Value| {
        let counts = json!({"total": 1, "pending": 1, "draining": 0, "maintenance": 0, "done": 0, "failed": 0, "skipped": 0, "blocked": 0});
        let mut status = json!({"phase": phase, "startedAt": "2026-12-05T22:00:00Z", "nodeCounts": counts, "conditions": [{"type": "Ready",
                "status": "False", "reason": "Any", "message": "m", "lastTransitionTime": "2026-12-05T22:00:00Z"}]});
        json_patch::merge(&mut status, &changes);
        serde_json::from_value::<DrainPlanStatus>(status).unwrap()
    };
    let verbs = |old: Option<&DrainPlanStatus>, new: &DrainPlanStatus| {
        let plan = json!({"metadata": {"name": "p"}, "spec": {"nodes": {"names": ["a"]}}, "status": old});
        chat_notices(&serde_json::from_value(plan).unwrap(), new)
            .into_iter()
            .map(|notice| notice.verb)
            .collect::<Vec<_>>()
    };
    let running = status("Running", json!({}));
    let end = json!({"finishedAt": "2026-12-05T23:00:00Z"});
    assert_eq!(verbs(None, &running), ["has started"]);
    assert_eq!(verbs(Some(&running), &status("Running", json!({"run": 2}))), ["has started"]);
    assert!(verbs(Some(&status("Suspended", json!({}))), &running).is_empty());
    assert_eq!(verbs(None, &status("Completed", end)), ["has completed"]);
    assert!(
        verbs(
            None,
            &status("Completed", json!({"finishedAt": "2026-12-05T23:00:00Z", "nodeCounts": {"total": 0}}))
        )
        .is_empty()
    );
}

#[test]
fn the_log_names_the_plan_of_a_dropped_message() {
    let file = std::env::temp_dir().join(format!("drainplan-dropped-{}.log", std::process::id()));
    let log = tracing_subscriber::fmt().json().with_writer(std::fs::File::create(&file).unwrap()).finish();
    let nodes = NodeCounts { total: 1, pending: 1, ..NodeCounts::default() };
    let plan = json!({"metadata": {"name": "kernel"}, "spec": {"nodes": {"names": ["a"]}}});
    let status = json!({"phase": "Running", "startedAt": "2026-12-05T22:00:00Z", "nodeCounts": nodes});
    let options = NotifyOptions { url_file: Some("url".into()), ..NotifyOptions::default() };
    let notifier = Notifier(Arc::new(Outbox { options, ..Outbox::default() }));
    for _ in 0..MAX_QUEUED {
        notifier.say(ChatMessage::titled("earlier"));
    }
    tracing::subscriber::with_default(log, || {
        notifier.written(&serde_json::from_value(plan).unwrap(), &serde_json::from_value(status).unwrap());
    });
    let line = std::fs::read_to_string(&file).unwrap();
    std::fs::remove_file(file).unwrap();
    assert!(line.contains("is dropped") && line.contains(r#""plan":"kernel""#), "{line}");
}

#[test]
fn a_backlog_about_nodes_gives_way_to_a_failure() {
    for (nodes, ahead) in [(3, 3), (500, 0)] {
        let mut queue = Queue::default();
        for _ in 0..nodes {
            queue.push(Kind::Routine, ChatMessage::titled("Draining"));
        }
        assert!(queue.push(Kind::Important, ChatMessage::titled("failed")));
        assert_eq!(
            std::iter::from_fn(|| queue.pop()).position(|(kind, _)| kind == Kind::Important),
            Some(ahead)
        );
    }
}

#[test]
fn each_step_of_a_node_has_one_message() {
    let [drain, reboot, uncordon] = ["⏳ %s", "100%% %[1]s", "back %v"].map(|text| Some(text.to_owned()));
    let messages = NodeMessages { drain, reboot, uncordon };
    let status = |step: &str| {
        let (phase, detail) = step.split_once(' ').unwrap_or((step, ""));
        let ordered = (detail == "ordered").then_some("Reboot");
        let boot = (detail == "rebooted").then_some("new");
        json!({"nodes": [{"name": "a", "uid": "a", "phase": phase, "bootID": "old", "podsLeft": 0, "podsTerminating": 0,
            "podsEvicted": 0, "maintenance": {"ordered": ordered, "lastBootID": boot}}]})
    };
    for (old, new, expected) in [
        ("Done", "Draining", "⏳ a"),
        ("Draining", "Maintenance", ""),
        ("Maintenance", "Maintenance ordered", "100% a"),
        ("Maintenance ordered", "Maintenance ordered", ""),
        ("Maintenance ordered", "Done rebooted", "back a"),
        ("Maintenance ordered", "Done", ""),
        ("Maintenance ordered", "Failed", ""),
        ("Done rebooted", "Done rebooted", ""),
    ] {
        let plan = json!({"metadata": {}, "spec": {"nodes": {"names": ["a"]}, "afterDrain": {"waitFor": "Reboot"}}, "status": status(old)});
        let said = messages
            .between(&serde_json::from_value(plan).unwrap(), &serde_json::from_value(status(new)).unwrap());
        assert_eq!(said.into_iter().map(|it| it.title).collect::<String>(), expected, "{old} to {new}");
    }
}

#[test]
fn a_receiver_of_json_templates_gets_no_prose() {
    let json = r#"{"node": "%s"}"#;
    for (url, format, template, gets_prose) in [
        ("generic://a", Some(ChatFormat::Shoutrrr), json, false),
        ("generic+https://a?template=json", Some(ChatFormat::Shoutrrr), json, false),
        ("generic://a?template=json", Some(ChatFormat::Shoutrrr), json, true),
        ("generic://a", Some(ChatFormat::Shoutrrr), "Draining %s", true),
        ("discord://a@1", Some(ChatFormat::Shoutrrr), json, true),
        ("generic://a", None, json, true),
    ] {
        let nodes = NodeMessages { drain: Some(template.to_owned()), ..NodeMessages::default() };
        let options = NotifyOptions { format, nodes, ..NotifyOptions::default() };
        assert_eq!(options.is_for(url, &ChatMessage::titled("has failed")), gets_prose, "{url} {template}");
        assert!(options.is_for(url, &ChatMessage::of_template(template)));
    }
}

#[tokio::test]
async fn no_error_repeats_a_part_of_the_url() {
    for url in [
        "",
        "S3CRET",
        "S3CRET://a",
        "smtp://a:S3CRET@b",
        "discord://S3CRET",
        "discord://1@S3CRET",
        "slack://hook:S3CRET-b@webhook",
        "teams://S3CRET",
        "teams://g@t/S3CRET",
        "mattermost://S3CRET",
        "rocketchat://a/S3CRET",
        "googlechat://a/b?token=S3CRET",
        "matrix://a:S3CRET@b",
        "telegram://1:S3CRET@telegram",
        "ntfy://S3CRET",
        "ntfy://a/b?scheme=S3CRET",
        "gotify://S3CRET",
        "gotify://a/b?priority=S3CRET",
        "pushover://S3CRET",
        "generic://a?template=S3CRET",
        "generic://a?@S3CRET%20x=1",
        "https://a:S3CRET@b",
        "https://a/S3CRET x",
    ] {
        let error = format!("{:#}", NotifyOptions::default().check(url).expect_err(url));
        assert!(!error.to_uppercase().contains("S3CRET"), "{error}");
    }
}
