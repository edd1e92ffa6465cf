//! What a person can do about a problem.

use std::fmt;

use kube::KubeSchema;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::lenient;
use super::migration::{schema, status_names};
use super::reasons::RemedyKind;
use super::visible::{shell_word, visible_line};

/// One step that helps.
#[derive(KubeSchema, Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[schemars(transform = schema::remedy)]
pub struct Remedy {
    /// What to do, or what the command is for.
    pub text: String,
    /// A command that does it, as a line for a shell. It has no flags that select the cluster.
    #[serde(default, rename = "commandLine", alias = "command", deserialize_with = "lenient::value")]
    #[schemars(with = "Option<String>")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<Command>,
    /// Lines of YAML to paste into the place that the text names.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lines: Vec<String>,
    /// The kind of action that the text suggests first.
    pub kind: RemedyKind,
    /// Whether a change of the plan is among the ways that the text offers.
    #[serde(default, rename = "offersPlanEdit", skip_serializing_if = "std::ops::Not::not")]
    pub offers_plan_edit: bool,
}

impl Remedy {
    #[doc(hidden)]
    pub fn new(kind: RemedyKind, text: impl Into<String>) -> Self {
        let offers_plan_edit = kind == RemedyKind::EditPlan;
        Self { text: text.into(), command: None, lines: Vec::new(), kind, offers_plan_edit }
    }

    #[doc(hidden)]
    pub fn wait(text: impl Into<String>) -> Self {
        Self::new(RemedyKind::Wait, text)
    }

    #[doc(hidden)]
    pub fn edit_budget(text: impl Into<String>) -> Self {
        Self::new(RemedyKind::EditBudget, text)
    }

    #[doc(hidden)]
    pub fn edit_plan(text: impl Into<String>) -> Self {
        Self::new(RemedyKind::EditPlan, text)
    }

    #[doc(hidden)]
    pub fn other(text: impl Into<String>) -> Self {
        Self::new(RemedyKind::Other, text)
    }

    #[doc(hidden)]
    pub fn run(text: impl Into<String>, command: Command) -> Self {
        Self::other(text).by(command)
    }

    /// Sets the command.
    #[doc(hidden)]
    #[must_use]
    pub fn by(self, command: impl Into<Option<Command>>) -> Self {
        Self { command: command.into(), ..self }
    }

    /// Notes that the text also offers a change of the plan.
    #[doc(hidden)]
    #[must_use]
    pub fn or_edit_plan(self) -> Self {
        Self { offers_plan_edit: true, ..self }
    }

    /// Returns the text, and behind it the command for a cluster.
    pub(super) fn line(&self, flags: &ClusterFlags) -> String {
        match self.command.as_ref().and_then(|command| command.line(flags)) {
            Some(command) => format!("{}: {command}", self.text),
            None => self.text.clone(),
        }
    }

    /// Estimates the bytes of the remedy as JSON.
    pub(super) fn size(&self) -> usize {
        let words = self.command.iter().flat_map(Command::words).chain(&self.lines);
        80 + self.text.len() + words.map(|word| word.len() + 3).sum::<usize>()
    }
}

impl fmt::Display for Remedy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.line(&ClusterFlags::default()))
    }
}

/// A program and its arguments. drainplan only prints it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Command(Vec<String>);

impl Serialize for Command {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.quoted())
    }
}

impl<'de> Deserialize<'de> for Command {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        status_names::words_of_command(from).map(Self)
    }
}

/// The flags that select the user's cluster, quoted for a shell. Each begins with a space.
#[derive(Debug, Clone, Default)]
pub struct ClusterFlags {
    pub kubectl: String,
    pub helm: String,
}

impl Command {
    #[doc(hidden)]
    pub fn kubectl<'a>(arguments: impl IntoIterator<Item = &'a str>) -> Self {
        Self(std::iter::once("kubectl").chain(arguments).map(str::to_owned).collect())
    }

    #[doc(hidden)]
    pub fn drainplan<'a>(arguments: impl IntoIterator<Item = &'a str>) -> Self {
        Self::kubectl(std::iter::once("drainplan").chain(arguments))
    }

    /// Returns a command for one object. Neither its kind nor its name can become a flag.
    #[doc(hidden)]
    #[must_use]
    pub fn on_object(verb: &str, kind: &str, namespace: &str, name: &str) -> Self {
        Self::kubectl([verb, &format!("{}/{name}", kind.trim_start_matches('-')), "-n", namespace])
    }

    /// Adds arguments.
    #[doc(hidden)]
    #[must_use]
    pub fn and<'a>(mut self, arguments: impl IntoIterator<Item = &'a str>) -> Self {
        self.0.extend(arguments.into_iter().map(str::to_owned));
        self
    }

    /// Returns the program, and then its arguments.
    #[must_use]
    pub fn words(&self) -> &[String] {
        &self.0
    }

    /// Whether the command only shows something.
    #[doc(hidden)]
    #[must_use]
    pub fn only_reads(&self) -> bool {
        self.0.get(1).is_some_and(|verb| ["get", "describe", "logs"].contains(&verb.as_str()))
    }

    /// Returns the line to paste. A status may have any command, so there is none for other programs or for control characters.
    #[must_use]
    pub fn line(&self, flags: &ClusterFlags) -> Option<String> {
        let flags = match self.0.first()?.as_str() {
            "kubectl" => &flags.kubectl,
            "helm" => &flags.helm,
            _ => return None,
        };
        let line = self.quoted() + flags;
        (visible_line(&line) == line).then_some(line)
    }

    fn quoted(&self) -> String {
        self.0.iter().map(|word| shell_word(word)).collect::<Vec<_>>().join(" ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_stored_as_one_line_and_read_in_both_forms() {
        let words = ["kubectl", "patch", "-p", r#"{"a":"it's # $x"}"#, "", "=\\"];
        let remedy = Remedy::run("patch it", Command::kubectl(words.into_iter().skip(1)));
        let stored = serde_json::json!(remedy);
        assert_eq!(stored["commandLine"], r#"kubectl patch -p '{"a":"it'\''s # $x"}' '' '=\'"#);
        let released = serde_json::json!({"text": "patch it", "kind": "Other", "command": words});
        for stored in [stored, released] {
            assert_eq!(serde_json::from_value::<Remedy>(stored).unwrap(), remedy);
        }
    }

    #[test]
    fn prints_only_kubectl_and_helm_with_their_own_flags() {
        let flags = ClusterFlags { kubectl: " --context a".into(), helm: " --kube-context a".into() };
        for (words, expected) in [
            (&["kubectl", "get", "$(id); x"][..], Some("kubectl get '$(id); x' --context a")),
            (&["helm", "list"], Some("helm list --kube-context a")),
            (&["sh", "-c", "id"], None),
            (&["kubectl", "get\nid"], None),
            (&[], None),
        ] {
            let command = Command(words.iter().map(ToString::to_string).collect());
            assert_eq!(command.line(&flags).as_deref(), expected);
        }
    }
}
