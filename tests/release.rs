//! The scripts of a release fail when one of their steps does, and the workflows name versions of actions that can exist.
//!
//! `make test-install` runs the same scripts with the real tools and a registry.

#![allow(clippy::unwrap_used, reason = "a test says so by failing")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// Replaces `release/licenses`, which needs the whole source.
const FAKE_LICENSES: &str = r#"echo 'install -D -m 0600 /dev/null "$1/LICENSE"' >release/licenses"#;

/// Copies the scripts into an empty directory, and runs a shell script there. Returns its success, stdout and stderr.
fn run(name: &str, script: &str) -> (bool, String, String) {
    let directory: PathBuf = [env!("CARGO_TARGET_TMPDIR"), "release", name].iter().collect();
    let _ = fs::remove_dir_all(&directory);
    fs::create_dir_all(&directory).unwrap();
    let script = format!("cp -r \"$ROOT/release\" \"$ROOT/Dockerfile\" .\n{script}");
    let mut shell = Command::new("bash");
    let output = shell.args(["-ec", &script]).env("ROOT", ROOT).current_dir(directory).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.success(), text(output.stdout), text(output.stderr))
}

#[test]
fn push_succeeds_only_with_both_digests() {
    let (image, chart) = (format!("sha256:{}", "a".repeat(64)), format!("sha256:{}", "b".repeat(64)));
    let crane = format!("echo registry.example/drainplan-controller@{image}");
    let helm =
        format!("echo 'Pushed: registry.example/charts/drainplan:1.0.0' >&2; echo 'Digest: {chart}' >&2");
    let push = |crane: &str, helm: &str| {
        let script = format!(
            "mkdir -p hack target/dist
             cat >hack/tool <<'TOOL'\n#!/bin/sh\ncase $1 in crane) {crane} ;; helm) {helm} ;; esac\nTOOL
             chmod +x hack/tool
             tar -czf target/dist/drainplan-controller-1.0.0-image.tar.gz Dockerfile
             touch target/dist/drainplan-1.0.0-chart.tgz
             REGISTRY=registry.example release/push 1.0.0"
        );
        run("push", &script)
    };
    assert_eq!(push(&crane, &helm), (true, format!("image={image}\nchart={chart}\n"), String::new()));
    let denied = "echo 'Error: access denied' >&2; exit 1";
    for (crane, helm, words) in [
        (denied, helm.as_str(), ["Error: access denied", "the image was not pushed"]),
        (&crane, denied, ["Error: access denied", "the chart was not"]),
        ("echo done", &helm, ["done", "did not print the digest of the image"]),
        (&crane, "echo done", ["done", "did not print the digest of the chart"]),
    ] {
        let (has_succeeded, printed, error) = push(crane, helm);
        assert!(!has_succeeded && printed.is_empty(), "{words:?}: {printed}");
        assert!(words.iter().all(|part| error.contains(part)), "{words:?}: {error}");
    }
}

#[test]
fn no_image_is_built_from_a_dockerfile_that_cannot_be_used() {
    let image = |change: &str| {
        let program =
            r"mkdir -p programs/amd64; printf '\177ELF%14s\x3e' >programs/amd64/drainplan-controller";
        run("image", &format!("{FAKE_LICENSES}; {program}; {change}; release/image programs layout 1.0.0"))
    };
    let (has_succeeded, digest, error) = image("true");
    assert!(has_succeeded && digest.starts_with("sha256:"), "{digest} {error}");
    for change in ["rm Dockerfile", "sed -i /^ENTRYPOINT/d Dockerfile", "sed -i /^USER/d Dockerfile"] {
        let (has_succeeded, digest, error) = image(change);
        assert!(!has_succeeded && error.contains("Dockerfile"), "{change}: {digest} {error}");
    }
    let (has_succeeded, _, error) = image("mv programs/amd64 programs/arm64");
    assert!(!has_succeeded && error.contains("for that architecture"), "{error}");
}

/// GitHub's own actions have a tag such as `v4` for each major version. Those of others may have none.
#[test]
fn actions_of_others_are_named_with_a_whole_version() {
    let mut seen = 0;
    for file in fs::read_dir(Path::new(ROOT).join(".github/workflows")).unwrap() {
        let workflow = fs::read_to_string(file.unwrap().path()).unwrap();
        for (_, action) in workflow.lines().filter_map(|line| line.split_once("uses: ")) {
            let (name, version) = action.split_once("@v").unwrap();
            let numbers: Vec<u32> = version.split('.').map(|number| number.parse().unwrap()).collect();
            assert!(numbers.len() == 3 || (numbers.len() == 1 && name.starts_with("actions/")), "{action}");
            seen += 1;
        }
    }
    assert!(seen > 10, "{seen}");
}

#[test]
fn a_tag_is_checked_before_anything_is_built() {
    let check = |change: &str, tag: &str| {
        run("check", &format!("cp \"$ROOT\"/{{Cargo.*,CHANGELOG.md}} .; {change}; release/run {tag} check"))
    };
    let tag = concat!("v", env!("CARGO_PKG_VERSION"));
    assert_eq!(check("true", tag), (true, String::new(), String::new()));
    for (change, tag, words) in [
        ("true", "v9.9.9", "write 9.9.9 into"),
        ("true", "v1", "must be like"),
        (">CHANGELOG.md", tag, "no changes"),
    ] {
        let (has_succeeded, _, error) = check(change, tag);
        assert!(!has_succeeded && error.contains(words), "{error}");
    }
}

#[test]
fn only_a_candidate_is_a_prerelease() {
    for (tag, is_prerelease) in [("v1.0.0", false), ("v1.0.0-rc.1", true)] {
        let (_, command, _) =
            run("page", &format!("gh() {{ echo \"$@\"; }}; export -f gh; release/run {tag} page"));
        assert!(command.contains(tag) && command.contains("--prerelease") == is_prerelease, "{command}");
    }
}

#[test]
fn publish_refuses_a_wrong_registry_and_a_file_that_is_no_program() {
    let prepare = "cp \"$ROOT/Cargo.toml\" .; install -D /dev/null p/amd64/drainplan-controller; helm() { :; }; crane() { :; }; export -f helm crane";
    for (registry, words) in
        [("registry.example/..", "REGISTRY must be"), ("registry.example/a", "for that architecture")]
    {
        let (has_succeeded, _, error) = run(
            "publish",
            &format!("{prepare}; {FAKE_LICENSES}; VERSION= PROGRAMS=p REGISTRY={registry} release/publish"),
        );
        assert!(!has_succeeded && error.contains(words), "{error}");
    }
}

#[test]
fn publish_builds_both_architectures_or_the_chosen_one() {
    // The chart's values stand in for the chart. An old program for arm64 is left from an earlier build.
    let prepare = r#"
        cp "$ROOT/Cargo.toml" .; ln -s "$ROOT/charts" .
        install -D /dev/null target/static/arm64/drainplan-controller
        fake() { printf '#!/usr/bin/env bash\n%s\n' "$2" | install -D /dev/stdin "$1"; }
        fake bin/crane true
        fake bin/helm 'cp "$2/values.yaml" "$8/drainplan-$4.tgz"'
        fake release/push 'grep "^  architectures:" "$PACKAGES"/*-chart.tgz'
        fake hack/static-build 'cpu=3e; [[ $2 != aarch64-* ]] || cpu=b7
            mkdir -p "$1"; printf "\177ELF%14s\x$cpu" >"$1/drainplan-controller"'
        export PATH=$PWD/bin:$PATH VERSION= PROGRAMS= REGISTRY=registry.example"#;
    let publish = |chosen: &str| {
        run("architectures", &format!("{prepare}; {FAKE_LICENSES}; ARCHITECTURES={chosen} release/publish"))
    };
    for (chosen, architectures) in [("", "[amd64, arm64]"), ("amd64", "[amd64]"), ("arm64", "[arm64]")] {
        let (has_succeeded, printed, error) = publish(chosen);
        assert!(has_succeeded && printed.contains(architectures), "{chosen}: {printed} {error}");
    }
    let (has_succeeded, _, error) = publish("aarch64");
    assert!(!has_succeeded && error.contains("may have amd64 and arm64"), "{error}");
}

#[test]
fn licenses_cover_linked_crates_rust_and_musl() {
    let script = r#""$ROOT/release/licenses" out "$(uname -m)-unknown-linux-musl"; cat out/*.txt"#;
    let (has_succeeded, texts, error) = run("licenses", script);
    assert!(has_succeeded, "{error}");
    for linked in ["=== kube ", "third_party/fiat/LICENSE", "The Rust Project", "musl as a whole is licensed"]
    {
        assert!(texts.contains(linked), "{linked}");
    }
    for not_linked in ["=== proptest ", "=== serde_derive ", "=== cc "] {
        assert!(!texts.contains(not_linked), "{not_linked}");
    }
}

/// CRI-O can refuse a short name such as `busybox`, or look for it in another registry.
#[test]
fn samples_name_the_registry_of_each_image() {
    let script = r#"cd "$ROOT"; grep -rEo '\bimage: +[^ ,}]+' manifests/samples docs/guides/maintenance.md"#;
    let (has_found_images, lines, error) = run("samples", script);
    assert!(has_found_images, "{error}");
    for line in lines.lines() {
        let (_, image) = line.rsplit_once(' ').unwrap();
        assert!(image.split_once('/').is_some_and(|(registry, _)| registry.contains('.')), "{line}");
    }
}
