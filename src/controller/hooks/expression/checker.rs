//! Checks the names, loops and types of an expression. The CEL crate has no type checker.
//!
//! Where only the object decides a type, the checker replaces the operator with a strict one of [`functions`].

use cel::common::ast::{
    CallExpr, ComprehensionExpr, EntryExpr, Expr, ListExpr, LiteralValue, MapExpr, SelectExpr,
    operators as op,
};
use cel::{Context, IdedExpr, Value};
use drainplan_model::cluster::quantity;

use super::functions;
use super::types::{self, BOOL, BYTES, DOUBLE, INT, NULL, STRING, TYPE, Type, UINT, list, map, optional};

/// The name of the object in an expression.
pub const VARIABLE: &str = "object";
/// How deep loops such as `all` and `exists` may be nested.
const MAX_LOOPS: usize = 2;
const TYPE_NAMES: [&str; 11] =
    ["bool", "bytes", "double", "int", "list", "map", "null_type", "optional_type", "string", "type", "uint"];
/// The prefixes of functions in admission policies. `sets.contains(a, b)` looks like a method of a variable.
const PREFIXES: [&str; 8] = ["cel", "format", "ip", "lists", "math", "optional", "sets", "strings"];

/// What is wrong with an expression.
pub struct Mistake {
    /// The ID of the wrong part.
    pub id: u64,
    pub why: String,
}

type Checked = Result<Type, Mistake>;

/// Checks a whole expression. `constants` evaluates the parts that need no object.
pub fn check(expression: &mut IdedExpr, constants: &Context<'static, 'static>) -> Result<(), Mistake> {
    let mut checker = Checker { constants, variables: vec![(VARIABLE.to_owned(), Type::Dyn)], loops: 0 };
    let why = match checker.check(expression)? {
        result if result.join(&BOOL).is_some() => return Ok(()),
        Type::Optional(_) => unwrap_it(expression, &BOOL),
        result => format!("the result has the type {result}, and must be true or false"),
    };
    Err(Mistake { id: expression.id, why })
}

struct Checker<'a> {
    constants: &'a Context<'static, 'static>,
    /// The innermost one is the last.
    variables: Vec<(String, Type)>,
    loops: usize,
}

impl Checker<'_> {
    fn check(&mut self, part: &mut IdedExpr) -> Checked {
        let id = part.id;
        let wrong = |why| Err(Mistake { id, why });
        match &mut part.expr {
            Expr::Literal(literal) => Ok(match literal {
                LiteralValue::Boolean(_) => BOOL,
                LiteralValue::Bytes(_) => BYTES,
                LiteralValue::Double(_) => DOUBLE,
                LiteralValue::Int(_) => INT,
                LiteralValue::Null => NULL,
                LiteralValue::String(_) => STRING,
                LiteralValue::UInt(_) => UINT,
            }),
            Expr::Ident(name) => match self.variable(name) {
                Some(known) => Ok(known.clone()),
                None if TYPE_NAMES.contains(&name.as_str()) => Ok(TYPE),
                None => {
                    wrong(format!("{name} is unknown; paths begin with {VARIABLE}, and a text needs quotes"))
                }
            },
            Expr::Select(select) => {
                let operand = self.check(&mut select.operand)?;
                let field = field_of(id, &operand)?;
                let is_test = select.test;
                if operand.is_optional() {
                    part.expr = optional_select(id, std::mem::take(select));
                }
                Ok(match operand {
                    _ if is_test => BOOL,
                    Type::Optional(_) => optional(field),
                    _ => field,
                })
            }
            Expr::Call(call) => self.check_call(id, call),
            Expr::Comprehension(_) if self.loops >= MAX_LOOPS => {
                wrong(format!("loops may be nested at most {MAX_LOOPS} deep"))
            }
            Expr::Comprehension(each) => self.check_loop(each),
            Expr::List(items) => self.check_list(items),
            Expr::Map(entries) => self.check_map(entries),
            Expr::Struct(value) => wrong(format!("there is no type {}", value.type_name)),
            Expr::Unspecified => wrong("it cannot be read".to_owned()),
        }
    }

    fn variable(&self, name: &str) -> Option<&Type> {
        self.variables.iter().rev().find(|(known, _)| known == name).map(|(_, found)| found)
    }

    fn check_loop(&mut self, each: &mut ComprehensionExpr) -> Checked {
        let id = each.iter_range.id;
        let item = match self.check(&mut each.iter_range)? {
            Type::List(item) | Type::Map(item, _) => *item,
            Type::Dyn | Type::Open => Type::Dyn,
            Type::Optional(_) => {
                return Err(Mistake { id, why: unwrap_it(&each.iter_range, &list(Type::Open)) });
            }
            other => return Err(Mistake { id, why: format!("a loop needs a list or a map, not {other}") }),
        };
        let start = self.check(&mut each.accu_init)?;
        let outside = self.variables.len();
        self.variables.extend([(each.accu_var.clone(), start), (each.iter_var.clone(), item)]);
        self.loops += 1;
        self.check(&mut each.loop_cond)?;
        // The step of `map` and `filter` tells what their list contains.
        let step = self.check(&mut each.loop_step)?;
        self.variables.push((each.accu_var.clone(), step));
        let result = self.check(&mut each.result);
        self.loops -= 1;
        self.variables.truncate(outside);
        result
    }

    fn check_list(&mut self, items: &mut ListExpr) -> Checked {
        let mut all = Type::Open;
        for (index, item) in items.elements.iter_mut().enumerate() {
            all = self.check_item(item, items.optional_indices.contains(&index), &all)?;
        }
        Ok(list(all))
    }

    fn check_map(&mut self, entries: &mut MapExpr) -> Checked {
        let mut keys = Type::Open;
        let mut values = Type::Open;
        for entry in &mut entries.entries {
            if let EntryExpr::MapEntry(entry) = &mut entry.expr {
                keys = self.check_item(&mut entry.key, false, &keys)?;
                values = self.check_item(&mut entry.value, entry.optional, &values)?;
            }
        }
        Ok(map(keys, values))
    }

    /// Checks an item of a literal, which may have a `?` in front. Returns the type of all items so far.
    fn check_item(&mut self, item: &mut IdedExpr, has_mark: bool, before: &Type) -> Checked {
        let id = item.id;
        let own = match self.check(item)? {
            Type::Optional(value) if has_mark => *value,
            _ if has_mark => return Err(Mistake { id, why: "only an optional may follow ?".to_owned() }),
            own => own,
        };
        if before.is_same(&own)
            && let Some(joined) = before.join(&own)
        {
            return Ok(joined);
        }
        let help =
            if [before, &own].contains(&&Type::Dyn) { "; convert the field, as in string(x)" } else { "" };
        Err(Mistake { id, why: format!("all items need the same type, but {own} follows {before}{help}") })
    }

    fn check_call(&mut self, id: u64, call: &mut CallExpr) -> Checked {
        if let Some(IdedExpr { expr: Expr::Ident(prefix), .. }) = call.target.as_deref()
            && PREFIXES.contains(&prefix.as_str())
            && self.variable(prefix).is_none()
        {
            call.func_name = format!("{prefix}.{}", call.func_name);
            call.target = None;
        }
        let name = call.func_name.clone();
        let signatures = if call.target.is_some() { types::method(&name) } else { types::function(&name) };
        if signatures.is_empty() && name != op::OPT_SELECT {
            return Err(Mistake { id, why: no_function(call) });
        }
        let mut arguments = Vec::new();
        for argument in call.target.as_deref_mut().into_iter().chain(&mut call.args) {
            arguments.push(match &mut argument.expr {
                // The values for a format may have different types.
                Expr::List(values) if name == "format" => {
                    values.elements.iter_mut().try_for_each(|value| self.check(value).map(drop))?;
                    list(Type::Dyn)
                }
                _ => self.check(argument)?,
            });
        }
        let (result, strict) = match (name.as_str(), arguments.as_slice()) {
            (op::OPT_SELECT, [operand, _]) => {
                (Some(optional(field_of(id, operand)?)), Some(functions::LOOK_UP))
            }
            (op::INDEX | op::OPT_INDEX, [Type::Optional(operand), key]) => {
                let item = types::result_of(&signatures, &[(**operand).clone(), key.clone()]);
                (item.map(optional), Some(functions::LOOK_UP))
            }
            (op::OPT_INDEX, _) => {
                (types::result_of(&signatures, &arguments).map(optional), Some(functions::LOOK_UP))
            }
            (op::ADD, [_, Type::Dyn]) => (types::result_of(&signatures, &arguments), Some(functions::ADD)),
            _ => (types::result_of(&signatures, &arguments), functions::strict_comparison(&name)),
        };
        let result = result.ok_or_else(|| Mistake { id, why: misfit(call, &arguments) })?;
        if orders_a_quantity(call) {
            let why = "strings are ordered by their characters, so '32' is less than '4': write int(FIELD) < 4 for a field with a \
                       whole number. Checks cannot order quantities with a unit";
            return Err(Mistake { id, why: why.to_owned() });
        }
        self.check_constant(call).map_err(|why| Mistake { id, why: why.to_owned() })?;
        if let Some(strict) = strict {
            strict.clone_into(&mut call.func_name);
        }
        Ok(result)
    }

    /// Tries a text that a function will parse.
    fn check_constant(&self, call: &CallExpr) -> Result<(), &'static str> {
        let Some(text @ IdedExpr { expr: Expr::Literal(LiteralValue::String(_)), .. }) = call.args.last()
        else {
            return Ok(());
        };
        let (why, arguments) = match call.func_name.as_str() {
            "duration" => ("a duration looks like '1h30m' or '90s'", 1),
            "timestamp" => ("a timestamp looks like '2026-01-31T22:00:00Z'", 1),
            "bool" | "double" | "int" | "uint" => ("the text cannot be converted to this type", 1),
            "matches" => ("the regular expression cannot be read", 2),
            _ => return Ok(()),
        };
        let alone =
            CallExpr { func_name: call.func_name.clone(), target: None, args: vec![text.clone(); arguments] };
        Value::resolve_val(&IdedExpr { id: 0, expr: Expr::Call(alone) }, self.constants)
            .map(drop)
            .map_err(|_| why)
    }
}

/// Whether `<` or one of its relatives has a string such as '4' or '8Gi' on one side.
fn orders_a_quantity(call: &CallExpr) -> bool {
    let is_quantity = |part: &IdedExpr| match &part.expr {
        Expr::Literal(LiteralValue::String(text)) => quantity(text).is_some(),
        _ => false,
    };
    [op::LESS, op::LESS_EQUALS, op::GREATER, op::GREATER_EQUALS].contains(&call.func_name.as_str())
        && call.args.iter().any(is_quantity)
}

/// Returns the type of the fields of a value, or of an optional's value.
fn field_of(id: u64, operand: &Type) -> Checked {
    match operand {
        Type::Dyn | Type::Open => Ok(Type::Dyn),
        Type::Map(_, value) => Ok((**value).clone()),
        Type::Optional(value) => field_of(id, value),
        other => Err(Mistake { id, why: format!("a value of the type {other} has no fields") }),
    }
}

/// Returns `x.field` or `has(x.field)` for an optional `x`, with the strict look-up.
fn optional_select(id: u64, select: SelectExpr) -> Expr {
    let field = IdedExpr { id, expr: Expr::Literal(LiteralValue::String(select.field.into())) };
    let args = vec![*select.operand, field];
    let found = Expr::Call(CallExpr { func_name: functions::LOOK_UP.to_owned(), target: None, args });
    if !select.test {
        return found;
    }
    let target = Some(Box::new(IdedExpr { id, expr: found }));
    Expr::Call(CallExpr { func_name: "hasValue".to_owned(), target, args: Vec::new() })
}

fn no_function(call: &CallExpr) -> String {
    let name = &call.func_name;
    match name.as_str() {
        op::ALL | op::EXISTS | op::EXISTS_ONE => {
            format!("in a check {name} takes one variable and a condition, as in list.{name}(x, x > 0)")
        }
        _ if call.target.is_none() && !types::method(name).is_empty() => {
            format!("write x.{name}(…), not {name}(x)")
        }
        _ if call.target.is_some() && !types::function(name).is_empty() => {
            format!("write {name}(x), not x.{name}()")
        }
        _ => format!(
            "there is no function {name} in checks; docs/reference/drainplan.md#expressions lists the functions"
        ),
    }
}

/// Says why no signature takes these arguments.
fn misfit(call: &CallExpr, arguments: &[Type]) -> String {
    let name = call.func_name.as_str();
    let parts = call.target.as_deref().into_iter().chain(&call.args);
    let wants_optional = ["hasValue", "or", "orValue", "value"].contains(&name);
    if wants_optional && !arguments.first().is_some_and(Type::is_optional) {
        return format!("{name} needs an optional: write ? before the field, as in {VARIABLE}.status.?phase");
    }
    if let Some((part, _)) = parts.zip(arguments).find(|(_, own)| own.is_optional())
        && !wants_optional
        && !arguments.iter().all(|own| own.is_optional() && arguments.len() > 1)
    {
        let other = arguments.iter().rfind(|own| !own.is_optional());
        let wanted = match (name, other) {
            (op::LOGICAL_AND | op::LOGICAL_OR | op::LOGICAL_NOT, _) => BOOL,
            (op::IN, Some(other)) if arguments.last().is_some_and(Type::is_optional) => list(other.clone()),
            (op::IN, Some(Type::List(item) | Type::Map(item, _))) => (**item).clone(),
            (op::CONDITIONAL, _) if arguments.first().is_some_and(Type::is_optional) => BOOL,
            (_, other) => other.cloned().unwrap_or(Type::Dyn),
        };
        return unwrap_it(part, &wanted);
    }
    let listed = arguments.iter().map(Type::to_string).collect::<Vec<_>>();
    match (name, listed.as_slice()) {
        (op::CONDITIONAL, [condition, yes, no]) => {
            format!("?: needs a bool and two values of the same type, not {condition}, {yes} and {no}")
        }
        _ if functions::strict_comparison(name).is_some() => {
            format!("cannot compare {}", listed.join(" with "))
        }
        _ => format!("{} does not take ({})", name.replace('_', ""), listed.join(", ")),
    }
}

/// Says how to get the value of an optional, where a value of the type `wanted` is needed.
fn unwrap_it(part: &IdedExpr, wanted: &Type) -> String {
    let call = match wanted {
        Type::List(_) => "orValue([])",
        Type::Map(..) => "orValue({})",
        _ if *wanted == NULL => "hasValue()",
        _ if *wanted == BOOL => "orValue(false)",
        _ if *wanted == STRING => "orValue('')",
        _ if [INT, UINT, DOUBLE].contains(wanted) => "orValue(0)",
        _ => "orValue(DEFAULT)",
    };
    match path(part) {
        Some(path) => format!("{path} is an optional, not its value: write {path}.{call}"),
        None => format!("an optional is not its value: add .{call}"),
    }
}

/// Returns the text of a path, such as `object.metadata.?labels['team']`.
fn path(part: &IdedExpr) -> Option<String> {
    match &part.expr {
        Expr::Ident(name) => Some(name.clone()),
        Expr::Select(select) => Some(format!("{}.{}", path(&select.operand)?, select.field)),
        Expr::Call(CallExpr { func_name, args, .. })
            if [op::INDEX, functions::LOOK_UP].contains(&func_name.as_str()) =>
        {
            let [operand, IdedExpr { expr: Expr::Literal(key), .. }] = args.as_slice() else { return None };
            let operand = path(operand)?;
            let mark = if func_name == op::INDEX { "" } else { "?" };
            let is_name = |key: &str| {
                key.starts_with(char::is_alphabetic) && key.chars().all(|c| c.is_ascii_alphanumeric())
            };
            match key {
                LiteralValue::String(key) if is_name(key.inner()) => {
                    Some(format!("{operand}.{mark}{}", key.inner()))
                }
                LiteralValue::String(key) => {
                    Some(format!("{operand}[{mark}'{}']", key.inner().escape_default()))
                }
                LiteralValue::Int(index) => Some(format!("{operand}[{mark}{}]", index.inner())),
                _ => None,
            }
        }
        _ => None,
    }
}
