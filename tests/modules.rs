//! The structure of `src/`: folders import only what the tables in `docs/development/architecture.md` allow, pure folders use no
//! client, clock, async or log, and no files import each other in a circle.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

mod imports;
mod planner;
mod source;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use imports::Imports;
use source::{Source, paths};

/// All other folders have no client, clock, async and log, so that the same code runs on a cluster, on files and in a simulation.
const IMPURE: [&str; 3] = ["bin", "cli", "controller"];
/// The directories that have a table, each with the name of its own module file.
const DIRECTORIES: [(&str, &str); 2] = [("src", "lib"), ("src/controller", "mod")];
/// Maximum length of a source file, in lines.
const MAX_LINES: usize = 600;

/// A row of a table in the architecture page.
#[derive(Debug)]
struct Folder {
    may_import: BTreeSet<String>,
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Returns the table of the folders in a directory, such as `src`.
fn table(directory: &str) -> BTreeMap<String, Folder> {
    let page = fs::read_to_string(root().join("docs/development/architecture.md")).unwrap();
    let quoted = |cell: &str| -> Vec<String> {
        cell.split('`').skip(1).step_by(2).map(|name| name.trim_end_matches('/').to_owned()).collect()
    };
    let table = page.split(&format!("| folder in `{directory}/` |")).nth(1).unwrap();
    let rows = table.lines().skip(2).take_while(|line| line.starts_with('|'));
    rows.map(|row| {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        (quoted(cells[1]).remove(0), Folder { may_import: quoted(cells[3]).into_iter().collect() })
    })
    .collect()
}

fn sources(under: &Path) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(under) else { return Vec::new() };
    let mut found = Vec::new();
    for path in entries.map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            found.extend(sources(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
    found.sort();
    found
}

/// Returns the files of the library.
fn library() -> Imports {
    let src = root().join("src");
    let files = sources(&src).into_iter().filter_map(|path| {
        Source::read(path.strip_prefix(&src).unwrap(), &fs::read_to_string(&path).unwrap())
    });
    Imports::of(files.collect())
}

#[test]
fn every_folder_is_in_the_table() {
    for (directory, own_file) in DIRECTORIES {
        let there: BTreeSet<String> = fs::read_dir(root().join(directory))
            .unwrap()
            .map(|entry| entry.unwrap().path().file_stem().unwrap().to_string_lossy().into_owned())
            .filter(|name| name != own_file)
            .collect();
        let table = table(directory);
        let listed: BTreeSet<String> = table.keys().cloned().collect();
        assert_eq!(
            there, listed,
            "folders in {directory}/ (left), folders in docs/development/architecture.md (right)"
        );
        for (name, folder) in &table {
            for import in &folder.may_import {
                assert!(table.contains_key(import), "{name} may import {import}, which is not in the table");
            }
        }
    }
}

#[test]
fn the_tables_allow_no_circle_of_folders() {
    for (directory, _) in DIRECTORIES {
        let mut left = table(directory);
        while let Some(lowest) = lowest_folder(&left) {
            left.remove(&lowest);
        }
        assert!(left.is_empty(), "some of these folders in {directory}/ may import each other: {left:?}");
    }
}

/// Returns a folder that may import no folder of a table.
fn lowest_folder(table: &BTreeMap<String, Folder>) -> Option<String> {
    let is_lowest = |folder: &Folder| !folder.may_import.iter().any(|import| table.contains_key(import));
    table.iter().find(|(_, folder)| is_lowest(folder)).map(|(name, _)| name.clone())
}

#[test]
fn folders_of_the_controller_import_what_their_table_allows() {
    let (table, imports) = (table("src/controller"), library().between_folders_of("controller"));
    assert!(!imports.is_empty(), "no import was found");
    let wrong = imports.iter().filter(|import| !table[&import.from].may_import.contains(&import.to));
    let wrong: Vec<String> = wrong.map(|import| format!("{} imports {}", import.file, import.to)).collect();
    assert!(wrong.is_empty(), "see the table in docs/development/architecture.md:\n{}", wrong.join("\n"));
}

#[test]
fn imports_between_inner_folders_are_found_in_every_notation() {
    let file = |path: &str, text: &str| Source::read(Path::new(path), text).unwrap();
    let with = |text| {
        let files = vec![
            file("lib.rs", "pub mod a; pub mod b;"),
            file("a/mod.rs", "mod high; mod low; pub use high::{inner, run};"),
            file("a/high/mod.rs", "pub mod inner; pub fn run() {}"),
            file("a/high/inner.rs", "pub struct Thing;"),
            file("a/low/mod.rs", "mod user; pub struct Base;"),
            file("a/low/user.rs", text),
            file("b.rs", "pub struct Other;"),
        ];
        let imports = Imports::of(files).between_folders_of("a");
        imports.iter().map(|import| format!("{} → {}", import.from, import.to)).collect::<Vec<_>>()
    };
    for text in [
        "use crate::a::high::inner::Thing;",
        "use super::super::high::run;",
        "use crate::a::{inner::Thing};",
        "fn f() { crate::a::run() }",
    ] {
        assert_eq!(with(text), ["low → high"], "{text}");
    }
    assert_eq!(with("use super::Base; use crate::b::Other;"), [""; 0]);
}

#[test]
fn folders_import_what_the_table_allows() {
    let table = table("src");
    let mut wrong = Vec::new();
    for (name, folder) in &table {
        for file in sources(&root().join("src").join(name)) {
            let text = fs::read_to_string(&file).unwrap();
            let folders: BTreeSet<&str> = table.keys().map(String::as_str).collect();
            let found = foreign_folders(&text, &folders);
            let foreign =
                found.into_iter().filter(|found| found != name && !folder.may_import.contains(found));
            wrong.extend(foreign.map(|import| format!("{} imports {import}", file.display())));
        }
    }
    assert!(wrong.is_empty(), "see the table in docs/development/architecture.md:\n{}", wrong.join("\n"));
}

#[test]
fn pure_folders_use_no_client_clock_async_or_log() {
    let mut wrong = Vec::new();
    for file in table("src")
        .keys()
        .filter(|folder| !IMPURE.contains(&folder.as_str()))
        .flat_map(|folder| sources(&root().join("src").join(folder)))
    {
        let found = impurities(&fs::read_to_string(&file).unwrap());
        wrong.extend(found.into_iter().map(|what| format!("{}: {what}", file.display())));
    }
    assert!(wrong.is_empty(), "time and observations are arguments there:\n{}", wrong.join("\n"));
}

#[test]
fn the_core_depends_on_no_client_and_no_runtime() {
    let tree = ["tree", "--locked", "--offline", "--no-default-features", "--edges=normal", "--prefix=none"];
    let output = Command::new(env!("CARGO")).args(tree).current_dir(root()).output().unwrap();
    let packages = String::from_utf8(output.stdout).unwrap();
    let packages: BTreeSet<&str> = packages.lines().filter_map(|line| line.split(' ').next()).collect();
    assert!(packages.contains("kube-core"), "{packages:?} {}", String::from_utf8_lossy(&output.stderr));
    for outer in
        ["kube-client", "kube-runtime", "tokio", "hyper", "tower", "axum", "futures", "tracing", "clap"]
    {
        assert!(!packages.contains(outer), "make {outer} optional, as the feature `client` does");
    }
}

#[test]
fn files_do_not_import_each_other_in_a_circle() {
    let circles = library().circles();
    assert!(circles.is_empty(), "move what both need to a file of its own:\n{}", circles.join("\n"));
}

#[test]
fn files_of_tests_do_not_import_each_other_in_a_circle() {
    // The crates with more than a few files. Those in a folder of another one come first.
    let crates = [
        "e2e/harness",
        "e2e/fidelity",
        "e2e",
        "tests/fuzz",
        "benches/drain",
        "benches/scale",
        "examples/demo",
    ];
    let mut taken = BTreeSet::new();
    for name in crates {
        let directory = root().join(name);
        let own = sources(&directory).into_iter().filter(|path| taken.insert(path.clone()));
        let mut files: Vec<Source> = own
            .filter_map(|path| {
                Source::read(path.strip_prefix(&directory).unwrap(), &fs::read_to_string(&path).unwrap())
            })
            .collect();
        assert!(files.len() > 3, "{name} has {} files", files.len());
        for file in &mut files {
            // Here the library is another crate.
            file.paths.retain(|path| path.first().is_some_and(|first| first != "drainplan"));
        }
        let circles = Imports::of(files).circles();
        assert!(
            circles.is_empty(),
            "{name}: move what both need to a file of its own:\n{}",
            circles.join("\n")
        );
    }
}

#[test]
fn circles_through_re_exports_are_found() {
    let file = |path: &str, text: &str| Source::read(Path::new(path), text).unwrap();
    let files = || {
        vec![
            file("lib.rs", "pub mod a; pub mod b;"),
            file("a/mod.rs", "mod inner; mod low; pub use inner::Thing; pub use low::Base;"),
            file("a/inner.rs", "use crate::b::Other; use super::Base; pub struct Thing;"),
            file("a/low.rs", "pub struct Base;"),
        ]
    };
    let with = |text| Imports::of(files().into_iter().chain([file("b.rs", text)]).collect()).circles();
    assert_eq!(with("use crate::a::Base; pub struct Other;"), Vec::<String>::new());
    let with_code = vec![
        file("lib.rs", "mod b; mod n;"),
        file("b.rs", "use crate::n::Known; pub struct Other;"),
        file("n/mod.rs", "mod known; pub use known::Known; fn f(_: crate::b::Other) {}"),
        file("n/known.rs", "pub struct Known;"),
    ];
    assert_eq!(Imports::of(with_code).circles(), ["b.rs → n/mod.rs → b.rs"]);
    let visible = vec![
        file("lib.rs", "mod c;"),
        file("c/mod.rs", "mod child;"),
        file("c/child.rs", "pub(in crate::c) fn f() {}"),
    ];
    assert_eq!(Imports::of(visible).circles(), Vec::<String>::new());
    let parent = file("c/mod.rs", "mod child; use child::f; pub struct Parent; fn g() { f() }");
    let child = file("c/child.rs", "use super::Parent; pub(super) fn f() {}");
    assert_eq!(Imports::of(vec![parent, child]).circles(), ["c/mod.rs → c/child.rs → c/mod.rs"]);
    assert_eq!(with("use crate::a::Thing; pub struct Other;"), ["a/inner.rs → b.rs → a/inner.rs"]);
    assert_eq!(
        with("pub struct Other; impl Other { fn f() { crate::a::Thing } }"),
        ["a/inner.rs → b.rs → a/inner.rs"]
    );
    assert_eq!(
        with("pub struct Other; #[cfg(test)] mod tests { use crate::a::Thing; }"),
        Vec::<String>::new()
    );
}

#[test]
fn source_files_have_at_most_600_lines() {
    let files = ["src", "tests", "benches", "examples", "e2e"]
        .iter()
        .flat_map(|directory| sources(&root().join(directory)));
    let lengths = files.map(|file| (fs::read_to_string(&file).unwrap().lines().count(), file));
    let long: Vec<_> = lengths.filter(|(lines, _)| *lines > MAX_LINES).collect();
    assert!(long.is_empty(), "over {MAX_LINES} lines, split by the question answered: {long:?}");
}

#[test]
fn violations_are_found_in_every_notation() {
    let folders = BTreeSet::from(["planner", "budget", "controller", "cluster"]);
    let foreign = |text| foreign_folders(text, &folders).into_iter().collect::<Vec<_>>();
    assert_eq!(foreign("use crate::planner::decide;"), ["planner"]);
    assert_eq!(foreign("use crate::{cluster::Pod, budget::{self, room}};"), ["budget", "cluster"]);
    assert_eq!(foreign("pub(crate) use super::super::controller as shell;"), ["controller"]);
    assert_eq!(foreign("fn f() { let x = drainplan::controller::run(); }"), ["controller"]);
    assert_eq!(
        foreign(
            "// crate::planner\n/* crate::planner */ const S: &str = \"crate::planner \\\" crate::planner\";"
        ),
        [""; 0]
    );
    assert_eq!(
        foreign(
            "const S: &str = r#\"crate::planner \" \"#; fn f<'a>(x: &'a str, y: char) -> bool { y == '\"' }"
        ),
        [""; 0]
    );

    for (text, what) in [
        ("use kube::{Api, Resource};", "kube::Api"),
        ("use kube::{client::Body, Resource};", "kube::client"),
        ("use kube::*;", "kube::*"),
        ("use tokio::sync::mpsc;", "tokio"),
        ("fn f() { let now = jiff::Timestamp::now(); }", "Timestamp::now"),
        ("use std::time::{Duration, Instant};", "Instant"),
        ("fn f(now: std::time::SystemTime) {}", "SystemTime"),
        ("async fn f() {}", "async"),
        ("fn f() { tracing::info!(\"decided\"); }", "tracing"),
        ("fn f() { println!(\"decided\"); }", "println"),
        ("fn f() { std::env::var(\"X\"); }", "env"),
    ] {
        assert_eq!(impurities(text), BTreeSet::from([what.to_owned()]), "{text}");
    }
    for text in [
        "use kube::{CustomResource, ResourceExt as _};",
        "use jiff::Timestamp;",
        "use std::time::Duration;",
        "/// See tokio.",
    ] {
        assert_eq!(impurities(text), BTreeSet::new(), "{text}");
    }
}

/// Returns the folders that a source file uses, as `crate::folder`, `drainplan::folder` or `super::…::folder`.
fn foreign_folders(text: &str, folders: &BTreeSet<&str>) -> BTreeSet<String> {
    let first = |path: &Vec<String>| {
        let mut segments = path.iter().map(String::as_str);
        let start = segments.next().filter(|start| ["crate", "super", "drainplan"].contains(start))?;
        let next = segments.find(|segment| *segment != "super")?;
        (start != "super" || path.len() > 1).then(|| next.to_owned())
    };
    paths(text).iter().filter_map(first).filter(|name| folders.contains(name.as_str())).collect()
}

/// Returns everything that a pure folder must not use.
fn impurities(text: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for path in paths(text) {
        let segments: Vec<&str> = path.iter().map(String::as_str).collect();
        match segments.as_slice() {
            [
                "kube",
                inside @ ("Client" | "client" | "Api" | "api" | "Config" | "config" | "runtime" | "*"),
                ..,
            ] => {
                found.insert(format!("kube::{inside}"));
            }
            ["async" | "await" | "println" | "eprintln" | "dbg" | "tokio" | "tracing" | "futures", ..] => {
                found.insert(segments[0].to_owned());
            }
            _ => {}
        }
        let clocks = segments.iter().filter(|segment| ["SystemTime", "Instant"].contains(segment));
        found.extend(clocks.map(|clock| (*clock).to_owned()));
        let now =
            segments.windows(2).find(|pair| pair[1] == "now" && ["Timestamp", "Zoned"].contains(&pair[0]));
        found.extend(now.map(|pair| pair.join("::")));
        found.extend(Some("env".to_owned()).filter(|_| segments.starts_with(&["std", "env"])));
    }
    found
}
