//! The CEL expression of a check. No message of this file has a value of an object.

use std::collections::HashMap;
use std::sync::Arc;

use cel::common::ast::{CallExpr, EntryExpr, Expr};
use cel::{Context, Env, ExecutionError, IdedExpr, Program, Value};

/// The name of the object in an expression.
const VARIABLE: &str = "object";
/// How deep loops such as `all` and `exists` may be nested.
const MAX_LOOPS: usize = 2;

/// An expression that is ready to be evaluated.
pub struct Expression {
    env: Arc<Env>,
    program: Program,
    source: String,
}

impl Expression {
    /// Parses an expression, and checks its names and loops. The error has the position.
    pub fn compile(source: &str) -> Result<Self, String> {
        let mut env = Env::stdlib();
        env.add_extension(cel::extensions::strings).map_err(|error| error.to_string())?;
        let program = env.compile(source).map_err(|errors| match errors.errors.first() {
            Some(first) => wrong(first.pos, first.msg.split(" expecting {").next().unwrap_or_default()),
            None => wrong((1, 1), "it cannot be read"),
        })?;
        let compiled = Self { env: Arc::new(env), program, source: source.to_owned() };
        compiled.check(compiled.program.expression(), &[VARIABLE], 0)?;
        Ok(compiled)
    }

    /// Checks a part of the expression, which is inside so many loops.
    fn check(&self, part: &IdedExpr, variables: &[&str], loops: usize) -> Result<(), String> {
        let at = |why: String| Err(wrong(self.position(part), &why));
        let mut inner: Vec<&IdedExpr> = Vec::new();
        match &part.expr {
            Expr::Ident(name)
                if !variables.contains(&name.as_str()) && self.is_undeclared(part.expr.clone()) =>
            {
                return at(format!(
                    "{name} is unknown; paths begin with {VARIABLE}, and a text needs quotes"
                ));
            }
            Expr::Comprehension(_) if loops >= MAX_LOOPS => {
                return at(format!("loops may be nested at most {MAX_LOOPS} deep"));
            }
            Expr::Comprehension(each) => {
                let own = [&each.iter_var, &each.accu_var].into_iter().chain(&each.iter_var2);
                let inside: Vec<&str> = variables.iter().copied().chain(own.map(String::as_str)).collect();
                for part in [&each.loop_cond, &each.loop_step, &each.result] {
                    self.check(part, &inside, loops + 1)?;
                }
                inner.extend([&each.iter_range, &each.accu_init]);
            }
            Expr::Call(call) => {
                // `optional.of(x)` looks like a method of a variable.
                let is_prefix =
                    |target: &&IdedExpr| matches!(&target.expr, Expr::Ident(name) if name == "optional");
                let target = call.target.as_deref().filter(|target| !is_prefix(target));
                if target.is_some() == call.target.is_some() && self.is_unknown_function(call) {
                    return at(format!("there is no function {}", call.func_name));
                }
                inner.extend(target.into_iter().chain(&call.args));
            }
            Expr::Select(select) => inner.push(&select.operand),
            Expr::List(list) => inner.extend(&list.elements),
            Expr::Map(map) => {
                for entry in &map.entries {
                    if let EntryExpr::MapEntry(entry) = &entry.expr {
                        inner.extend([&entry.key, &entry.value]);
                    }
                }
            }
            Expr::Struct(value) => return at(format!("there is no type {}", value.type_name)),
            Expr::Ident(_) | Expr::Literal(_) | Expr::Unspecified => {}
        }
        inner.into_iter().try_for_each(|part| self.check(part, variables, loops))
    }

    /// Calls a function without its arguments: one that exists only misses them. Operators have no such names.
    fn is_unknown_function(&self, call: &CallExpr) -> bool {
        let empty_list =
            || Box::new(IdedExpr { id: 0, expr: Expr::List(cel::common::ast::ListExpr::default()) });
        let target = call.target.as_ref().map(|_| empty_list());
        call.func_name.starts_with(|first: char| first.is_ascii_alphabetic())
            && self.is_undeclared(Expr::Call(CallExpr {
                func_name: call.func_name.clone(),
                target,
                args: Vec::new(),
            }))
    }

    fn is_undeclared(&self, expr: Expr) -> bool {
        let result = Context::with_env(Arc::clone(&self.env)).resolve(&IdedExpr { id: 0, expr });
        matches!(result, Err(ExecutionError::UndeclaredReference(_)))
    }

    /// Returns the line and the column of a part, counted from 1.
    fn position(&self, part: &IdedExpr) -> (usize, usize) {
        let offset = self.program.source_info().offset_for(part.id).map_or(0, |(start, _)| start as usize);
        let before = self.source.get(..offset).unwrap_or_default();
        let line = before.rsplit('\n').next().unwrap_or_default();
        (before.matches('\n').count() + 1, line.chars().count() + 1)
    }

    /// Returns whether the expression is true for an object, or why nobody can say.
    pub fn holds_for(&self, object: serde_json::Value) -> Result<bool, String> {
        let mut context = Context::with_env(Arc::clone(&self.env));
        context.add_variable_from_value(VARIABLE, value_of(object));
        match self.program.execute(&context) {
            Ok(Value::Bool(holds)) => Ok(holds),
            Ok(_) => Err("the result is neither true nor false".to_owned()),
            // A key may have been computed from a value.
            Err(ExecutionError::NoSuchKey(key)) if self.names(&key) => {
                Err(format!("the field {key} is missing"))
            }
            Err(ExecutionError::NoSuchKey(_)) => Err("a field is missing".to_owned()),
            Err(ExecutionError::IndexOutOfBounds(_)) => Err("a list is too short".to_owned()),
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
        ] {
            let error = evaluate(source).unwrap_err();
            assert!(!error.contains("hunter") && !error.contains('3'), "{source}: {error}");
        }
    }
}
