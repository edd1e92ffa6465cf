//! Properties of the reader: each spelling gives the same objects, and no text makes it panic or grow.

use proptest::prelude::*;
use serde_json::{Value, json};

use crate::cluster::{Accept, Files, Notes, manifests, text_of};

/// Texts that YAML reads as something else unless they are quoted, and any others.
fn texts() -> impl Strategy<Value = String> {
    let tricky =
        ["yes", "No", "on", "0755", "1_000", "1e3", "null", "~", "", "---", "a: b", "# c", "\n---\n", "0x1F"];
    prop_oneof![proptest::sample::select(tricky.to_vec()).prop_map(str::to_owned), "\\PC{0,12}"]
}

fn deployments() -> impl Strategy<Value = Vec<Value>> {
    let deployment = ("[a-z]{1,8}", 0_u16..2000, texts()).prop_map(|(name, replicas, note)| {
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "annotations": {"note": note}},
            "spec": {"replicas": replicas, "template": {"metadata": {"labels": {"app": name}}}}})
    });
    proptest::collection::vec(deployment, 1..4)
}

/// Returns the objects in all forms that kubectl reads.
fn spellings(objects: &[Value]) -> Vec<String> {
    let yaml = |value: &Value| serde_saphyr::to_string(value).unwrap();
    let joined = |write: &dyn Fn(&Value) -> String, between| {
        objects.iter().map(write).collect::<Vec<_>>().join(between)
    };
    let list = json!({"apiVersion": "v1", "kind": "List", "items": objects});
    let untyped =
        objects.iter().map(|object| json!({"metadata": object["metadata"], "spec": object["spec"]}));
    let typed =
        json!({"apiVersion": "apps/v1", "kind": "DeploymentList", "items": untyped.collect::<Vec<_>>()});
    vec![
        joined(&yaml, "---\n"),
        format!("# generated\n---\n{}---\n", joined(&yaml, "--- # next\n\n---\n")),
        joined(&Value::to_string, ""),
        joined(&Value::to_string, "\n---\n"),
        joined(&|object| format!("{object:#}"), "\n"),
        format!("{list:#}"),
        yaml(&list),
        typed.to_string(),
        yaml(&json!({"apiVersion": "v1", "kind": "List", "items": [typed]})),
    ]
}

/// Returns a text as editors save it.
fn encodings(text: &str) -> Vec<Vec<u8>> {
    let marked = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    vec![
        text.into(),
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        marked.into(),
    ]
}

/// Returns the objects of a file, and what is skipped.
fn read(bytes: &[u8]) -> (Vec<Value>, Vec<String>) {
    let Ok(text) = text_of("x", bytes) else { return (Vec::new(), vec!["no text".to_owned()]) };
    drop(Files::default().add_text("x", &text));
    let mut notes = Notes::default();
    let objects = manifests("x", &text, Accept::Valid, &mut notes);
    (objects.into_iter().map(|manifest| manifest.object).collect(), notes.skipped)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn every_spelling_gives_the_same_objects(objects in deployments()) {
        for text in spellings(&objects) {
            for bytes in encodings(&text) {
                prop_assert_eq!(read(&bytes), (objects.clone(), Vec::new()), "{}", text);
            }
        }
    }

    #[test]
    fn damaged_files_cause_no_panic_and_no_growth(
        objects in deployments(),
        damages in proptest::collection::vec((any::<prop::sample::Index>(), "[-:\\[\\]{}&*!|>\"'#%\\\\\n\t a-c0-9é\u{feff}]{0,4}"), 1..6),
    ) {
        for text in spellings(&objects) {
            let mut bytes = text.into_bytes();
            for (place, inserted) in &damages {
                let at = place.index(bytes.len().max(1)).min(bytes.len());
                bytes.splice(at..bytes.len().min(at + 2), inserted.bytes());
            }
            let size: usize = read(&bytes).0.iter().map(|object| object.to_string().len()).sum();
            prop_assert!(size <= 20 * bytes.len());
        }
    }

    /// Each level repeats the one before. Such a document is refused, or stays small.
    #[test]
    fn aliases_do_not_multiply_a_document(levels in 1_usize..30, width in 2_usize..10, length in 1_usize..20_000) {
        let head = format!("apiVersion: v1\nkind: ConfigMap\nl0: &l0 {}\n", "x".repeat(length));
        let level = |number: usize| format!("l{number}: &l{number} [{}]\n", vec![format!("*l{}", number - 1); width].join(", "));
        let text: String = std::iter::once(head).chain((1..=levels).map(level)).collect();
        let (objects, skipped) = read(text.as_bytes());
        prop_assert!(objects.iter().all(|object| object.to_string().len() <= 100 * text.len().max(4096)));
        prop_assert!(skipped.iter().all(|why| why.contains("more YAML anchors")), "{:?}", skipped);
        prop_assert_eq!(objects.len() + skipped.len(), 1);
    }
}
