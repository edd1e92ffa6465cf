//! Reads the paths, items and imports of a source file.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// A source file and what it names.
#[derive(Debug)]
pub struct Source {
    /// The path below the root of the crate.
    pub path: String,
    /// The module path, from the root of the crate.
    pub module: Vec<String>,
    /// The items that the file defines at its top level.
    pub items: BTreeSet<String>,
    /// The names that `use` statements import, each with its path.
    pub imports: BTreeMap<String, Vec<String>>,
    /// All paths in the file.
    pub paths: Vec<Vec<String>>,
}

impl Source {
    /// Reads a file of the library; `None` for tests and programs.
    pub fn read(path: &Path, text: &str) -> Option<Self> {
        let mut module: Vec<String> =
            path.with_extension("").iter().map(|part| part.to_string_lossy().into_owned()).collect();
        if module.iter().any(|part| part == "tests" || part == "bin") {
            return None;
        }
        module.pop_if(|last| ["mod", "lib", "main"].contains(&last.as_str()));
        let tokens = tokens(text);
        let mut source = Self {
            path: path.to_string_lossy().into_owned(),
            module,
            items: BTreeSet::new(),
            imports: BTreeMap::new(),
            paths: Vec::new(),
        };
        source.read_items(&tokens);
        let mut at = 0;
        while at < tokens.len() {
            let mut found = Vec::new();
            let imports = tokens[at] == "use";
            at =
                if is_name(&tokens[at]) && !imports { path_at(&tokens, at, &[], &mut found) } else { at + 1 };
            if imports && at < tokens.len() {
                at = path_at(&tokens, at, &[], &mut found);
                for path in &found {
                    let named = path.iter().rev().find(|part| *part != "self").cloned();
                    source.imports.extend(named.map(|name| (name, path.clone())));
                }
            }
            source.paths.extend(found);
        }
        Some(source)
    }

    fn read_items(&mut self, tokens: &[String]) {
        let mut depth = 0_usize;
        for pair in tokens.windows(2) {
            match pair[0].as_str() {
                "{" | "(" | "[" => depth += 1,
                "}" | ")" | "]" => depth -= 1,
                "struct" | "enum" | "trait" | "type" | "fn" | "const" | "static" if depth == 0 => {
                    self.items.insert(pair[1].clone());
                }
                _ => {}
            }
        }
    }
}

/// Reads one path that starts at a name, `*` or `{`. Returns where it ends.
fn path_at(tokens: &[String], mut at: usize, before: &[String], found: &mut Vec<Vec<String>>) -> usize {
    let mut segments = before.to_vec();
    loop {
        match tokens.get(at).map(String::as_str) {
            Some("{") => {
                at += 1;
                while tokens.get(at).is_some_and(|token| token != "}") {
                    let start = is_name(&tokens[at]) || tokens[at] == "*" || tokens[at] == "{";
                    at = if start { path_at(tokens, at, &segments, found) } else { at + 1 };
                }
                return at + 1;
            }
            Some(token) => segments.push(token.to_owned()),
            None => return at,
        }
        at += 1;
        let goes_on = tokens.get(at).is_some_and(|token| token == "::")
            && tokens.get(at + 1).is_some_and(|token| is_name(token) || token == "*" || token == "{");
        if !goes_on {
            found.push(segments);
            return at;
        }
        at += 1;
    }
}

fn is_name(token: &str) -> bool {
    token.starts_with(|first: char| first.is_alphabetic() || first == '_')
}

/// Returns names, `::` and single characters, without comments, literals, lifetimes and the module `tests`.
fn tokens(text: &str) -> Vec<String> {
    let mut found = Vec::new();
    flatten(text.parse().unwrap(), false, &mut found);
    found
}

/// In a module inside the file, `super` is the file itself.
fn flatten(stream: TokenStream, in_module: bool, found: &mut Vec<String>) {
    let mut is_lifetime = false;
    for tree in stream {
        match tree {
            TokenTree::Group(group) => {
                let (open, close) = match group.delimiter() {
                    Delimiter::Parenthesis => ("(", ")"),
                    Delimiter::Bracket => ("[", "]"),
                    Delimiter::Brace | Delimiter::None => ("{", "}"),
                };
                // `pub(in crate::a)` imports nothing.
                let is_visibility = found.last().is_some_and(|last| last == "pub")
                    && group.stream().into_iter().next().is_some_and(|first| first.to_string() == "in");
                if !is_visibility && !found.ends_with(&["mod".to_owned(), "tests".to_owned()]) {
                    let is_module = found.len() > 1 && found[found.len() - 2] == "mod";
                    found.push(open.to_owned());
                    flatten(group.stream(), in_module || is_module, found);
                    found.push(close.to_owned());
                }
            }
            TokenTree::Ident(name) if in_module && name == "super" => found.push("self".to_owned()),
            TokenTree::Ident(name) if !is_lifetime => found.push(name.to_string()),
            TokenTree::Punct(sign) => {
                is_lifetime = sign.as_char() == '\'';
                if sign.as_char() == ':' && found.last().is_some_and(|last| last == ":") {
                    found.pop();
                    found.push("::".to_owned());
                } else if !is_lifetime {
                    found.push(sign.to_string());
                }
                continue;
            }
            TokenTree::Ident(_) | TokenTree::Literal(_) => {}
        }
        is_lifetime = false;
    }
}
