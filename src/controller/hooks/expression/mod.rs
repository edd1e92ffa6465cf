//! The CEL expression of a check. No message of this folder has a value of an object.
//!
//! [`checker`] refuses what the API server refuses in an admission policy, with the signatures in [`types`]. [`functions`] and
//! [`time`] add to the CEL crate. `docs/reference/drainplan.md#expressions` lists the differences that remain. [`fields`] refuses the fields that
//! the kind lacks, and those that are [`hidden`].

mod checker;
mod fields;
mod functions;
mod hidden;
mod time;
mod types;

use std::collections::HashMap;
use std::sync::Arc;

use cel::{Context, DeclarationError, Env, ExecutionError, IdedExpr, Program, Value};
use checker::{Mistake, VARIABLE};

use super::schema::Schema;

/// An expression that is ready to be evaluated.
pub struct Expression {
    env: Arc<Env>,
    parsed: Program,
    checked: IdedExpr,
    source: String,
}

impl Expression {
    /// Parses an expression, and checks its names, loops and types. The error has the position.
    pub fn compile(source: &str) -> Result<Self, String> {
        let env = Arc::new(environment().map_err(|error| error.to_string())?);
        let program = env.compile(source).map_err(|errors| match errors.errors.first() {
            Some(first) => wrong(first.pos, first.msg.split(" expecting {").next().unwrap_or_default()),
            None => wrong((1, 1), "it cannot be read"),
        })?;
        // Only the crate has this name for the macro. An environment without macros shows it as a call.
        if let Some(offset) = source.find("existsOne")
            && Env::default().compile(source).is_ok_and(|plain| plain.references().has_function("existsOne"))
        {
            return Err(wrong(position(source, offset), "write exists_one, with one variable"));
        }
        let mut checked = program.expression().clone();
        checker::check(&mut checked, &Context::with_env(Arc::clone(&env)))
            .map_err(|mistake| located(&mistake, &program, source))?;
        Ok(Self { env, parsed: program, checked, source: source.to_owned() })
    }

    /// Checks that the kind has each field of the expression, and that none is hidden. The error has the position.
    pub fn check_fields(&self, schema: &Schema) -> Result<(), String> {
        fields::check(self.parsed.expression(), schema)
            .map_err(|mistake| located(&mistake, &self.parsed, &self.source))
    }

    /// Returns whether the expression is true for an object, or why nobody can say.
    pub fn holds_for(&self, mut object: serde_json::Value) -> Result<bool, String> {
        hidden::remove(VARIABLE, &mut object);
        let mut context = Context::with_env(Arc::clone(&self.env));
        context.add_variable_from_value(VARIABLE, value_of(object));
        let mismatch = functions::add_comparisons(&mut context).map_err(|error| error.to_string())?;
        let result = context.resolve(&self.checked);
        if let Some((a, b)) = mismatch.get() {
            return Err(format!("cannot compare {a} with {b}"));
        }
        match result {
            Ok(Value::Bool(holds)) => Ok(holds),
            Ok(_) => Err("the result is neither true nor false".to_owned()),
            // A key may have been computed from a value.
            Err(ExecutionError::NoSuchKey(key)) if self.names(&key) => {
                Err(format!("the field {key} is missing"))
            }
            Err(ExecutionError::NoSuchKey(_)) => Err("a field is missing".to_owned()),
            Err(ExecutionError::IndexOutOfBounds(_)) => Err("a list is too short".to_owned()),
            Err(ExecutionError::FunctionError { function, .. }) => {
                Err(format!("a value does not fit {function}"))
            }
            Err(ExecutionError::NoSuchOverload(error)) => Err(error.to_string()),
            Err(_) => Err("a value does not fit its operator or function".to_owned()),
        }
    }

    /// Whether the text of the expression has this name of a field.
    fn names(&self, field: &str) -> bool {
        let has = |before, after| self.source.contains(&format!("{before}{field}{after}"));
        let is_selected = |rest: &str| !rest.starts_with(|next: char| next.is_alphanumeric() || next == '_');
        self.source.split(&format!(".{field}")).skip(1).any(is_selected)
            || has("['", "']")
            || has("[\"", "\"]")
    }
}

fn environment() -> Result<Env, DeclarationError> {
    let mut env = Env::stdlib();
    env.add_extension(cel::extensions::strings)?;
    env.add_extension(functions::extension)?;
    env.add_extension(time::extension)?;
    Ok(env)
}

/// Returns the message for a mistake, with its position.
fn located(mistake: &Mistake, program: &Program, source: &str) -> String {
    let offset = program.source_info().offset_for(mistake.id).map_or(0, |(start, _)| start as usize);
    wrong(position(source, offset), &mistake.why)
}

/// Returns the line and the column of a byte, counted from 1.
fn position(source: &str, offset: usize) -> (usize, usize) {
    let before = source.get(..offset).unwrap_or_default();
    let line = before.rsplit('\n').next().unwrap_or_default();
    (before.matches('\n').count() + 1, line.chars().count() + 1)
}

fn wrong((line, column): (impl std::fmt::Display, impl std::fmt::Display), why: &str) -> String {
    format!("the expression is wrong at line {line}, column {column}: {why}")
}

/// Converts JSON as Kubernetes does: whole numbers are `int`. The crate would make `uint` of them.
fn value_of(json: serde_json::Value) -> Value {
    match json {
        serde_json::Value::Null => Value::Null,
        serde_json::Value::Bool(value) => Value::Bool(value),
        serde_json::Value::Number(number) => {
            number.as_i64().map_or_else(|| Value::Float(number.as_f64().unwrap_or(f64::NAN)), Value::Int)
        }
        serde_json::Value::String(text) => text.into(),
        serde_json::Value::Array(items) => items.into_iter().map(value_of).collect::<Vec<_>>().into(),
        serde_json::Value::Object(fields) => {
            fields.into_iter().map(|(name, value)| (name, value_of(value))).collect::<HashMap<_, _>>().into()
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn evaluate(source: &str) -> Result<bool, String> {
        let object = json!({"spec": {"replicas": 3, "password": "hunter2", "ratio": 0.5},
            "status": {"ready": 2, "conditions": [{"type": "Ready", "status": "True"}]}});
        Expression::compile(source)?.holds_for(object)
    }

    #[test]
    fn evaluates_what_kubernetes_users_write() {
        for source in [
            "object.status.ready == object.spec.replicas - 1",
            "object.spec.ratio < 1 && object.spec.replicas > 2.5",
            "object.status.conditions.exists(c, c.type == 'Ready' && c.status.lowerAscii() == 'true')",
            "!has(object.status.error) && object.?status.?phase.orValue('none') == 'none'",
            "object.status.?phase == optional.none() && optional.of(1).hasValue()",
            "object.spec.password.matches('^[a-z]+[0-9]$') && type(object.spec.replicas) == int",
            "[1, 2].all(a, [1, 2].map(b, b * a).size() == 2) && size({'a': 1}) == 1 && 'a' in ['a']",
        ] {
            assert_eq!(evaluate(source), Ok(true), "{source}");
        }
        assert_eq!(evaluate("object.status.ready == object.spec.replicas"), Ok(false));
    }

    /// An end-to-end case compares the same table with the API server.
    #[test]
    fn judges_each_expression_of_the_table() {
        let table: serde_json::Value =
            serde_saphyr::from_str(include_str!("../../../../e2e/cases/checks/expressions.yaml")).unwrap();
        let rows = |group: &str| table[group].as_array().unwrap().iter();
        let judge = |source: &serde_json::Value| {
            Expression::compile(source.as_str().unwrap())
                .map(|compiled| compiled.holds_for(table["object"].clone()))
        };
        let mut wrong = Vec::new();
        for (group, expected) in [("passes", true), ("fails", false)] {
            let results = rows(group).map(|source| (source, judge(source)));
            wrong.extend(results.filter(|(_, result)| *result != Ok(Ok(expected))));
        }
        for group in ["invalid", "errors"] {
            for row in rows(group) {
                match (group, judge(&row[0])) {
                    ("invalid", Err(why)) | ("errors", Ok(Err(why)))
                        if why.contains(row[1].as_str().unwrap()) => {}
                    (_, result) => wrong.push((row, result)),
                }
            }
        }
        let wrong: Vec<String> = wrong.iter().map(|(row, result)| format!("{row}: {result:?}")).collect();
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn a_field_alone_is_an_expression() {
        let expression = Expression::compile("object.ready").unwrap();
        for ready in [true, false] {
            assert_eq!(expression.holds_for(json!({"ready": ready})), Ok(ready));
        }
        assert!(expression.holds_for(json!({"ready": "true"})).is_err());
    }

    #[test]
    fn says_where_an_expression_is_wrong() {
        for (source, expected) in [
            ("object.status.ready = 2", "line 1, column 21: "),
            ("object.a &&\n  status.ready", "line 2, column 3: status is unknown; paths begin with object"),
            ("'é' == 'é' && x", "line 1, column 15: x is unknown"),
            ("object.a.begins('x')", "there is no function begins"),
            ("false && now() > 1", "there is no function now"),
            ("[1].all(a, a > 0) && a > 0", "column 22: a is unknown"),
            ("[1].all(a, [1].all(b, [1].all(c, true)))", "loops may be nested at most 2 deep"),
            ("[?object.a].size() == 1", "only an optional may follow ?"),
            ("object.a == (", "line 1, column 14: "),
        ] {
            let error = Expression::compile(source).err().unwrap();
            assert!(error.contains(expected) && error.len() < 160, "{source}: {error}");
        }
    }

    #[test]
    fn names_a_missing_field_and_no_value() {
        assert_eq!(evaluate("object.status.phase == 'Ready'").unwrap_err(), "the field phase is missing");
        for source in [
            "object.spec.password",
            "{'a': true}[object.spec.password]",
            "int(object.spec.password) > 0",
            "object.spec.password > 1",
            "object.spec.password + 1 == 2",
            "''.matches(object.spec.password + '(')",
            "[true][object.spec.replicas]",
            "object.spec.replicas / 0 == 1",
            "object.spec.password != object.spec.replicas",
            "timestamp(object.spec.password) > timestamp('2026-01-01T00:00:00Z')",
            "[object.spec.password].sum() > 0",
        ] {
            let error = evaluate(source).unwrap_err();
            assert!(!error.contains("hunter") && !error.contains('3'), "{source}: {error}");
        }
    }
}
