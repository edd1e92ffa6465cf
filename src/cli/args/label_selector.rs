//! The value of `--selector` or `--pod-selector`, in the form that kubectl reads: `app=web,tier!=cache,env in (a,b),!legacy`.

use std::str::FromStr;

use drainplan_model::api::{PodRequirement, PodSelector, RequirementOperator};
use drainplan_model::cluster::{Labels, Operator, Requirement, Selector, Text};

/// Labels that pods must have.
#[derive(Debug, Clone, PartialEq)]
pub struct PodLabels(pub PodSelector);

impl PodLabels {
    /// Whether a pod has these labels.
    pub fn select(&self, labels: &Labels) -> bool {
        self.0.match_expressions.iter().all(|wanted| {
            let listed = |value: &Text| wanted.values.iter().any(|known| **known == **value);
            Operator::from(wanted.operator).holds(labels.get(&wanted.key), listed)
        })
    }
}

impl From<&PodLabels> for Selector {
    fn from(labels: &PodLabels) -> Self {
        let requirement = |wanted: &PodRequirement| Requirement {
            key: wanted.key.as_str().into(),
            operator: wanted.operator.into(),
            values: wanted.values.iter().map(|value| value.as_str().into()).collect(),
        };
        Self { requirements: labels.0.match_expressions.iter().map(requirement).collect() }
    }
}

impl FromStr for PodLabels {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut requirements = Vec::new();
        let mut rest = text.trim();
        while !rest.is_empty() {
            // A comma within parentheses separates values.
            let open = rest.find('(').unwrap_or(rest.len());
            let close = if rest.find(',').is_some_and(|comma| comma < open) {
                0
            } else {
                rest.find(')').unwrap_or(0)
            };
            let end =
                rest.get(close..).and_then(|after| after.find(',')).map_or(rest.len(), |comma| close + comma);
            let (part, after) = rest.split_at(end);
            requirements.push(requirement(part.trim()).ok_or_else(|| {
                format!("{:?} selects no labels; write for example app=web, app!=web, app in (web,api), app or !app", part.trim())
            })?);
            rest = after.strip_prefix(',').unwrap_or(after).trim();
        }
        Ok(Self(PodSelector { match_expressions: requirements, ..PodSelector::default() }))
    }
}

/// Parses one requirement.
fn requirement(text: &str) -> Option<PodRequirement> {
    use RequirementOperator::{DoesNotExist, Exists, In, NotIn};
    let (key, operator, values) = if let Some((key, value)) = text.split_once("!=") {
        (key, NotIn, vec![value])
    } else if let Some((key, value)) = text.split_once("==").or_else(|| text.split_once('=')) {
        (key, In, vec![value])
    } else if let Some((head, values)) = text.strip_suffix(')').and_then(|text| text.split_once('(')) {
        let (key, word) = head.trim().rsplit_once(char::is_whitespace)?;
        let operator = match word {
            "in" => In,
            "notin" => NotIn,
            _ => return None,
        };
        (key, operator, values.split(',').collect())
    } else if let Some(key) = text.strip_prefix('!') {
        (key, DoesNotExist, Vec::new())
    } else {
        (text, Exists, Vec::new())
    };
    let is_label =
        |text: &str| text.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_./".contains(letter));
    let key = key.trim();
    let values = values.into_iter().map(str::trim);
    let requirement =
        PodRequirement { key: key.to_owned(), operator, values: values.map(str::to_owned).collect() };
    (!key.is_empty() && is_label(key) && requirement.values.iter().all(|value| is_label(value)))
        .then_some(requirement)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_selectors_as_kubectl_does() {
        use RequirementOperator::{DoesNotExist, Exists, In, NotIn};
        let parsed: PodLabels =
            "app=web, tier != cache,env in (a, b),zone notin (c),example.com/x,!legacy,a==b".parse().unwrap();
        let parts: Vec<_> = parsed
            .0
            .match_expressions
            .iter()
            .map(|part| (&*part.key, part.operator, part.values.join(" ")))
            .collect();
        let part = |key, operator, values: &str| (key, operator, values.to_owned());
        let expected = [
            part("app", In, "web"),
            part("tier", NotIn, "cache"),
            part("env", In, "a b"),
            part("zone", NotIn, "c"),
            part("example.com/x", Exists, ""),
            part("legacy", DoesNotExist, ""),
            part("a", In, "b"),
        ];
        assert_eq!(parts, expected);
        for wrong in ["=x", "app in web", "app near (a)", "a b", "app>5", ","] {
            assert!(wrong.parse::<PodLabels>().is_err(), "{wrong}");
        }
    }
}
