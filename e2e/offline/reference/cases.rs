//! The table of the end-to-end cases. The first paragraph of the comment of a case says what it shows.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use harness::in_repository;

/// Returns the table of the cases that these macros declare.
pub fn table(macros: &[&str]) -> String {
    let mut files = Vec::new();
    read(&in_repository("e2e/cases"), &mut files);
    let mut rows = BTreeMap::new();
    for (path, text) in &files {
        for declaration in macros.iter().flat_map(|name| text.split(name).skip(1)) {
            let name = declaration.split_once(')').unwrap().0.trim().trim_end_matches(',');
            let mut candidates = files.iter().filter(|(other, _)| other == path).chain(&files);
            let (file, comment) =
                candidates.find_map(|(file, text)| Some((file, comment(text, name)?))).unwrap();
            assert!(!comment.is_empty(), "say in a comment above {name} in {file} what the case shows");
            rows.insert((file, name), comment.replace('|', "\\|"));
        }
    }
    let mut table = "| case | shows |\n| --- | --- |\n".to_owned();
    for ((file, name), comment) in rows {
        writeln!(table, "| [{name}]({file}) | {comment} |").unwrap();
    }
    table
}

/// Adds each source file with its path below `e2e/cases`.
fn read(folder: &Path, files: &mut Vec<(String, String)>) {
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            read(&path, files);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let name = path.strip_prefix(in_repository("e2e/cases")).unwrap().display().to_string();
            files.push((name, fs::read_to_string(&path).unwrap()));
        }
    }
}

/// Returns the first paragraph of the comment of a function, if the file has that function.
fn comment(text: &str, function: &str) -> Option<String> {
    let (before, _) = text.split_once(&format!("async fn {function}("))?;
    let lines = before.rsplit("\n\n").next()?.lines();
    Some(lines.map_while(|line| line.strip_prefix("/// ")).collect::<Vec<_>>().join(" "))
}
