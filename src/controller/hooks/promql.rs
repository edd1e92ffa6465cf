//! Finds the selectors of series in a query that Prometheus has accepted.
//!
//! A full parser would refuse the functions of newer servers, and the dialect of VictoriaMetrics.

use std::collections::BTreeSet;
use std::fmt;
use std::iter::once;

/// The keywords that a list of labels may follow.
const BEFORE_LABELS: [&str; 6] = ["by", "without", "on", "ignoring", "group_left", "group_right"];

/// A selector of series, such as `up{job="kafka"}`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Selector<'q> {
    /// The name before the braces.
    prefix: Option<&'q str>,
    /// The tokens of each matcher between the braces.
    matchers: Vec<Vec<&'q str>>,
}

impl<'q> Selector<'q> {
    /// Takes the tokens after an opening brace, up to the closing one.
    fn take(prefix: Option<&'q str>, rest: &mut &[&'q str]) -> Self {
        let matchers = take_until(rest, "}").split(|token| *token == ",");
        Self { prefix, matchers: matchers.filter(|matcher| !matcher.is_empty()).map(<[_]>::to_vec).collect() }
    }

    /// Returns the whole name of the metric. A pattern, as in `{__name__=~"a"}`, is no name.
    pub fn name(&self) -> Option<&'q str> {
        self.prefix.or_else(|| self.matchers.iter().find_map(|matcher| name_in(matcher)))
    }

    /// Whether a pattern selects the metric, as in `{__name__=~"a"}`.
    pub fn has_pattern_as_name(&self) -> bool {
        self.matchers.iter().any(|matcher| matcher.starts_with(&["__name__", "=", "~"]))
    }

    /// Returns the selector with a pattern in place of its name.
    pub fn with_pattern_as_name(&self) -> String {
        let pattern = format!("__name__=~{:?}", self.name().unwrap_or(".+"));
        let labels = self.matchers.iter().filter(|matcher| name_in(matcher).is_none());
        let matchers: Vec<String> = once(pattern).chain(labels.map(|matcher| text_of(matcher))).collect();
        format!("{{{}}}", matchers.join(", "))
    }
}

impl fmt::Display for Selector<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let matchers: Vec<String> = self.matchers.iter().map(|matcher| text_of(matcher)).collect();
        match self.prefix {
            Some(name) if matchers.is_empty() => f.write_str(name),
            prefix => write!(f, "{}{{{}}}", prefix.unwrap_or_default(), matchers.join(", ")),
        }
    }
}

/// Joins the tokens of a matcher. VictoriaMetrics allows `or` between two matchers.
fn text_of(matcher: &[&str]) -> String {
    matcher
        .iter()
        .map(
            |token| if token.eq_ignore_ascii_case("or") { format!(" {token} ") } else { (*token).to_owned() },
        )
        .collect()
}

/// Returns the selectors of a query.
pub fn selectors(query: &str) -> BTreeSet<Selector<'_>> {
    let tokens = tokens(query);
    let mut rest = tokens.as_slice();
    let mut found = BTreeSet::new();
    // A word after an operand is an operator or a keyword, such as `unless` or `offset`.
    let mut follows_operand = false;
    while let [token, after @ ..] = rest {
        rest = after;
        let word = token.to_ascii_lowercase();
        let next = rest.first().map_or_default(|next| next.to_ascii_lowercase());
        follows_operand = match word.as_str() {
            "{" => {
                found.insert(Selector::take(None, &mut rest));
                true
            }
            "[" => {
                take_until(&mut rest, "]");
                true
            }
            word if BEFORE_LABELS.contains(&word) => {
                if next == "(" {
                    take_until(&mut rest, ")");
                }
                follows_operand
            }
            ")" | "inf" | "nan" => true,
            word if word
                .starts_with(|first: char| first.is_ascii_digit() || first == '.' || is_quote(first)) =>
            {
                true
            }
            word if follows_operand || word == "bool" || !word.starts_with(is_of_word) => false,
            // A function or an aggregation.
            _ if ["(", "by", "without"].contains(&next.as_str()) => false,
            _ if next == "{" => {
                rest.split_off_first();
                found.insert(Selector::take(Some(token), &mut rest));
                true
            }
            _ => {
                found.insert(Selector { prefix: Some(token), matchers: Vec::new() });
                true
            }
        };
    }
    found
}

/// Returns the name in a matcher such as `__name__="up"` or `"up"`.
fn name_in<'q>(matcher: &[&'q str]) -> Option<&'q str> {
    let ([text] | ["__name__", "=", text]) = matcher else { return None };
    text.strip_prefix(is_quote)?.strip_suffix(is_quote)
}

/// Removes the tokens up to a closing bracket, and returns those before it.
fn take_until<'t, 'q>(rest: &mut &'t [&'q str], end: &str) -> &'t [&'q str] {
    let mut parts = rest.splitn(2, |token| *token == end);
    let inside = parts.next().unwrap_or_default();
    *rest = parts.next().unwrap_or_default();
    inside
}

/// Splits a query into words, strings and single characters. Spaces and comments are left out.
fn tokens(query: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = query.trim_start();
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '#' => rest.find('\n'),
            _ if is_quote(first) => length_of_string(rest, first),
            _ if is_of_word(first) => rest.find(|next| !is_of_word(next)),
            _ => Some(first.len_utf8()),
        };
        let (token, after) = length.and_then(|length| rest.split_at_checked(length)).unwrap_or((rest, ""));
        tokens.extend((first != '#').then_some(token));
        rest = after.trim_start();
    }
    tokens
}

fn length_of_string(text: &str, quote: char) -> Option<usize> {
    let mut characters = text.char_indices().skip(1);
    loop {
        match characters.next()? {
            (at, found) if found == quote => return Some(at + 1),
            (_, '\\') if quote != '`' => drop(characters.next()),
            _ => {}
        }
    }
}

fn is_quote(character: char) -> bool {
    matches!(character, '"' | '\'' | '`')
}

fn is_of_word(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '_' | ':' | '.')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_selectors_and_no_other_word() {
        for (query, expected) in [
            ("up == 0", "up"),
            (
                r#"a{job="b}", c=~'d\'e'} > 1e-3 or absent(job:f:rate5m) # g"#,
                r#"a{job="b}", c=~'d\'e'} job:f:rate5m"#,
            ),
            ("sum by (job, zone) (rate(a[5m:1m] offset -1h)) > bool Inf", "a"),
            ("SUM(a) WITHOUT (job) unless on (x) b", "a b"),
            ("a * ignoring (x) group_left (y) b / on () group_right c", "a b c"),
            ("a @ start() atan2 b # c\n and d > .5", "a b d"),
            (r#"label_replace(a, "b", `c\`, "d", "") + topk(3, e)"#, "a e"),
            (r#"{__name__="a", b="c"} or {"d.e", "f"="g"}"#, r#"{"d.e", "f"="g"} {__name__="a", b="c"}"#),
            (
                r#"{__name__=~"a"} or {__name__!="b", job="c"} or vector(time()) < 0"#,
                r#"{__name__!="b", job="c"} {__name__=~"a"}"#,
            ),
            ("a { b != 'c', # d\n } + a{b!='c'} + a{}", "a a{b!='c'}"),
            (r#"a{b="c" or d="e"}"#, r#"a{b="c" or d="e"}"#),
            ("rate(a) keep_metric_names", "a"),
            ("é{\"", "é{\"}"),
        ] {
            let found: Vec<String> = selectors(query).iter().map(Selector::to_string).collect();
            assert_eq!(found.join(" "), expected, "{query}");
        }
    }

    #[test]
    fn writes_the_name_as_a_pattern_and_keeps_the_labels() {
        for (query, expected) in [
            ("a", r#"{__name__=~"a"}"#),
            (r#"a{b=~"5.."}"#, r#"{__name__=~"a", b=~"5.."}"#),
            (r#"{b="c", __name__="a"}"#, r#"{__name__=~"a", b="c"}"#),
            (r#"{b="c"}"#, r#"{__name__=~".+", b="c"}"#),
        ] {
            let selector = selectors(query).pop_first().unwrap();
            assert_eq!(selector.with_pattern_as_name(), expected);
            assert!(
                !selector.has_pattern_as_name()
                    && selectors(expected).iter().all(Selector::has_pattern_as_name)
            );
        }
    }
}
