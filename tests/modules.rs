//! The structure of the crates, where the compiler does not check it: folders import only what the tables in
//! `docs/development/architecture.md` allow, and no files import each other in a circle.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test says so by failing")]

mod imports;
mod planner;
mod source;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use imports::{FolderImport, Imports};
use source::Source;

/// The directories with a crate of more than a few files. Those in a folder of another one come first.
const CRATES: [&str; 13] = [
    "src",
    "crates/model/src",
    "crates/explain/src",
    "crates/planner/src",
    "crates/simulate/src",
    "crates/simulate/tests/fuzz",
    "e2e/harness",
    "e2e/fidelity",
    "e2e/demo",
    "e2e/benches/drain",
    "e2e/benches/fleet",
    "e2e/benches/scale",
    "e2e",
];

/// The folders of one directory, each with the others that it may import.
type Folders = BTreeMap<String, BTreeSet<String>>;

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Returns the folders that the architecture page lists with their imports, by their directory.
fn tables() -> BTreeMap<String, Folders> {
    let page = include_str!("../docs/development/architecture.md");
    let quoted =
        |cell: &'static str| cell.split('`').skip(1).step_by(2).map(|name| name.trim_end_matches('/'));
    let mut directories = BTreeMap::<String, Folders>::new();
    for table in page.split("| folder in ").skip(1) {
        let mut rows = table.lines().take_while(|line| !line.is_empty());
        let head = rows.next().unwrap();
        if !head.contains("may import") {
            continue;
        }
        for row in rows.skip(1) {
            let cells: Vec<&str> = row.split('|').collect();
            let path = quoted(head).chain(quoted(cells[1])).collect::<Vec<_>>().join("/");
            let (directory, folder) = path.rsplit_once('/').unwrap();
            let may_import = quoted(cells[3]).map(str::to_owned).collect();
            directories.entry(directory.to_owned()).or_default().insert(folder.to_owned(), may_import);
        }
    }
    assert_eq!(
        directories.len(),
        8,
        "four pure crates, the forecast, src/ and its two folders: {directories:?}"
    );
    directories
}

pub fn sources(under: &Path) -> Vec<PathBuf> {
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

/// Reads the files of the crate in a directory.
fn read_crate(directory: &Path, files: impl IntoIterator<Item = PathBuf>) -> Imports {
    let read = |path: PathBuf| {
        Source::read(path.strip_prefix(directory).unwrap(), &fs::read_to_string(&path).unwrap())
    };
    let files: Vec<Source> = files.into_iter().filter_map(read).collect();
    assert!(files.len() > 3, "{} has {} files", directory.display(), files.len());
    Imports::of(files)
}

/// Returns the imports between the folders of a directory, such as `src/cli`.
fn imports_in(directory: &str) -> Vec<FolderImport> {
    let library = CRATES.into_iter().find(|library| directory.starts_with(library)).unwrap();
    let module: Vec<&str> = directory[library.len()..].split('/').skip(1).collect();
    let library = root().join(library);
    read_crate(&library, sources(&library)).between_folders_of(&module)
}

/// Returns the folders at the top of all crates.
fn top_folders() -> BTreeSet<String> {
    let tops = tables().into_iter().filter(|(directory, _)| directory.ends_with("src"));
    tops.flat_map(|(_, folders)| folders.into_keys()).collect()
}

/// Returns all paths and names in a source file.
fn paths(text: &str) -> Vec<Vec<String>> {
    Source::read(Path::new("lib.rs"), text).unwrap().paths
}

/// Returns the first module in each path that begins at the top of one of our crates, or above the file.
fn modules_named(text: &str) -> BTreeSet<String> {
    let is_ours = |start: &String| start == "crate" || start == "super" || start.starts_with("drainplan");
    let paths = paths(text).into_iter().filter(|path| path.first().is_some_and(is_ours));
    paths.filter_map(|path| path.into_iter().find(|segment| !is_ours(segment))).collect()
}

#[test]
fn every_folder_is_in_a_table() {
    let tops = top_folders();
    for (directory, folders) in tables() {
        let there: BTreeSet<String> = fs::read_dir(root().join(&directory))
            .unwrap()
            .map(|entry| entry.unwrap().path().file_stem().unwrap().to_string_lossy().into_owned())
            .filter(|name| !["lib", "mod", "tests"].contains(&name.as_str()))
            .collect();
        let listed: BTreeSet<String> = folders.keys().cloned().collect();
        assert_eq!(
            there, listed,
            "folders in {directory}/ (left), folders in docs/development/architecture.md (right)"
        );
        for (name, may_import) in &folders {
            let unknown = may_import.difference(&listed).find(|import| !tops.contains(*import));
            assert_eq!(unknown, None, "{name} may import a folder that is in no table");
        }
    }
}

#[test]
fn the_tables_allow_no_circle_of_folders() {
    for (directory, mut left) in tables() {
        while let Some(lowest) = lowest_folder(&left) {
            left.remove(&lowest);
        }
        assert!(left.is_empty(), "some of these folders in {directory}/ may import each other: {left:?}");
    }
}

/// Returns a folder that may import none of the others.
fn lowest_folder(folders: &Folders) -> Option<String> {
    let is_lowest =
        |may_import: &BTreeSet<String>| !may_import.iter().any(|import| folders.contains_key(import));
    folders.iter().find(|(_, may_import)| is_lowest(may_import)).map(|(name, _)| name.clone())
}

#[test]
fn folders_import_what_their_table_allows() {
    let mut wrong = Vec::new();
    for (directory, folders) in tables() {
        let imports = imports_in(&directory);
        assert!(!imports.is_empty(), "no import was found in {directory}/");
        let forbidden = imports.iter().filter(|import| !folders[&import.from].contains(&import.to));
        wrong.extend(forbidden.map(|import| format!("{} imports {}", import.file, import.to)));
    }
    assert!(wrong.is_empty(), "see the tables in docs/development/architecture.md:\n{}", wrong.join("\n"));
}

#[test]
fn folders_import_from_other_crates_what_their_table_allows() {
    let (tops, mut wrong) = (top_folders(), Vec::new());
    for (directory, folders) in tables().iter().filter(|(directory, _)| directory.ends_with("src")) {
        for (name, may_import) in folders {
            for file in sources(&root().join(directory).join(name)) {
                let mut named = modules_named(&fs::read_to_string(&file).unwrap());
                named.retain(|module| tops.contains(module) && !folders.contains_key(module));
                wrong.extend(
                    named.difference(may_import).map(|to| format!("{} imports {to}", file.display())),
                );
            }
        }
    }
    assert!(wrong.is_empty(), "see the tables in docs/development/architecture.md:\n{}", wrong.join("\n"));
}

#[test]
fn imports_from_other_crates_are_found_in_every_notation() {
    for text in [
        "use crate::simulate::World;",
        "use crate::{simulate::{self, World}};",
        "pub(crate) use super::super::simulate as world;",
        "use drainplan_simulate::simulate::World;",
        "fn f() { drainplan::simulate::run(); }",
    ] {
        assert_eq!(Vec::from_iter(modules_named(text)), ["simulate"], "{text}");
    }
    assert!(modules_named("// crate::simulate\nconst S: &str = \"crate::simulate\";").is_empty());
}

/// Clippy has no lint for this. The client's modules exist in a pure crate while the controller is built too.
#[test]
fn the_pure_crates_use_no_async_and_no_module_of_the_client() {
    let is_impure = |path: &Vec<String>| match path.as_slice() {
        [word] => word == "async" || word == "await",
        [first, second, ..] => {
            first == "kube"
                && ["api", "client", "config", "Config", "runtime", "*"].contains(&second.as_str())
        }
        [] => false,
    };
    let uses_it = |text: &str| paths(text).iter().any(is_impure);
    assert!(uses_it("async fn f() {}") && uses_it("use kube::{Resource, runtime::watcher};"));
    let mut files = sources(&root().join("crates"));
    files.retain(|file| uses_it(&fs::read_to_string(file).unwrap()));
    assert!(files.is_empty(), "return a request to the controller instead: {files:?}");
}

#[test]
fn no_command_imports_another() {
    let imports = imports_in("src/cli/commands");
    let wrong: Vec<String> =
        imports.iter().map(|import| format!("{} imports {}", import.file, import.to)).collect();
    assert!(wrong.is_empty(), "move what both need to another folder of src/cli/:\n{}", wrong.join("\n"));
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
        let imports = Imports::of(files).between_folders_of(&["a"]);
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
fn the_pure_crates_and_their_tests_depend_on_no_client_and_no_runtime() {
    for selection in [
        "--package=drainplan --no-default-features --edges=normal",
        "--workspace --exclude=drainplan --exclude=drainplan-e2e --all-features",
    ] {
        let mut tree = Command::new(env!("CARGO"));
        tree.args(["tree", "--locked", "--offline", "--prefix=none"]).args(selection.split(' '));
        let output = tree.current_dir(root()).output().unwrap();
        let packages = String::from_utf8(output.stdout).unwrap();
        let packages: BTreeSet<&str> = packages.lines().filter_map(|line| line.split(' ').next()).collect();
        assert!(packages.contains("kube-core"), "{packages:?} {}", String::from_utf8_lossy(&output.stderr));
        for outer in
            ["kube-client", "kube-runtime", "tokio", "hyper", "tower", "axum", "futures", "tracing", "clap"]
        {
            assert!(!packages.contains(outer), "only the feature `client` may bring {outer}: {selection}");
        }
    }
}

#[test]
fn files_do_not_import_each_other_in_a_circle() {
    let mut taken = BTreeSet::new();
    for name in CRATES {
        let directory = root().join(name);
        let own = sources(&directory).into_iter().filter(|path| taken.insert(path.clone()));
        let circles = read_crate(&directory, own).circles();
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
