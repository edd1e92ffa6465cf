//! Finds the fields in an expression that the kind lacks, or that are hidden. Behind `?` or `has`, such a field would always be absent.
//!
//! Each part of an expression is followed to the places in the object that its value can come from.

use cel::IdedExpr;
use cel::common::ast::{CallExpr, ComprehensionExpr, EntryExpr, Expr, LiteralValue, operators as op};
use drainplan_model::api::visible_line;

use super::checker::{Mistake, VARIABLE};
use super::hidden;
use crate::controller::hooks::schema::{ANY, Node, Schema};

/// A place in the object.
#[derive(Clone, Copy)]
struct Place<'a> {
    node: &'a Node,
    /// The name of its field. An item has the name of its list.
    name: &'a str,
    /// How many lists and maps the expression has put around the value.
    wrappers: usize,
}

/// The places that a value can come from. A constant or a computed value has none.
type Places<'a> = Vec<Place<'a>>;
type Followed<'a> = Result<Places<'a>, Mistake>;

/// Checks the fields of an expression as it was parsed.
pub fn check(expression: &IdedExpr, schema: &Schema) -> Result<(), Mistake> {
    let object = Place { node: schema.root(), name: VARIABLE, wrappers: 0 };
    Follower { schema, variables: vec![(VARIABLE, vec![object])] }.follow(expression).map(drop)
}

struct Follower<'a> {
    schema: &'a Schema,
    /// The innermost one is the last.
    variables: Vec<(&'a str, Places<'a>)>,
}

impl<'a> Follower<'a> {
    fn follow(&mut self, part: &'a IdedExpr) -> Followed<'a> {
        match &part.expr {
            Expr::Ident(name) => {
                let variable = self.variables.iter().rfind(|(known, _)| known == name);
                Ok(variable.map_or_default(|(_, places)| places.clone()))
            }
            Expr::Select(select) => {
                let operand = self.follow(&select.operand)?;
                let field = self.field(part.id, &operand, &select.field)?;
                Ok(if select.test { Vec::new() } else { field })
            }
            Expr::Call(call) => self.follow_call(part.id, call),
            Expr::Comprehension(each) => self.follow_loop(each),
            Expr::List(items) => self.wrap(items.elements.iter()),
            Expr::Map(map) => self.wrap(
                map.entries
                    .iter()
                    .filter_map(|entry| match &entry.expr {
                        EntryExpr::MapEntry(entry) => Some([&entry.key, &entry.value]),
                        EntryExpr::StructField(_) => None,
                    })
                    .flatten(),
            ),
            Expr::Literal(_) | Expr::Struct(_) | Expr::Unspecified => Ok(Vec::new()),
        }
    }

    fn follow_call(&mut self, id: u64, call: &'a CallExpr) -> Followed<'a> {
        let parts = call.target.as_deref().into_iter().chain(&call.args);
        let arguments: Vec<Places<'a>> = parts.map(|part| self.follow(part)).collect::<Result<_, _>>()?;
        let text = |index: usize| match &call.args.get(index)?.expr {
            Expr::Literal(LiteralValue::String(text)) => Some(text.inner()),
            _ => None,
        };
        match (call.func_name.as_str(), arguments.as_slice()) {
            (op::OPT_SELECT | op::INDEX | op::OPT_INDEX, [operand, _]) => match text(1) {
                Some(field) => self.field(id, operand, field),
                None => Ok(self.items(operand)),
            },
            (op::IN, [_, all]) => {
                let objects: Places<'a> = all
                    .iter()
                    .filter(|place| place.wrappers == 0 && place.node.has_keys())
                    .copied()
                    .collect();
                text(0).map(|field| self.field(id, &objects, field)).transpose()?;
                Ok(Vec::new())
            }
            // The way to read a field that only some versions of a kind have.
            ("dyn", [value]) => Ok(value.iter().map(|place| Place { node: &ANY, ..*place }).collect()),
            (op::CONDITIONAL, [_, values @ ..])
            | (op::ADD | "of" | "ofNonZeroValue" | "or" | "orValue" | "value", values) => {
                Ok(distinct(values.concat()))
            }
            _ => Ok(Vec::new()),
        }
    }

    fn follow_loop(&mut self, each: &'a ComprehensionExpr) -> Followed<'a> {
        let range = self.follow(&each.iter_range)?;
        let start = self.follow(&each.accu_init)?;
        let outside = self.variables.len();
        let item = self.items(&range);
        self.variables.extend([(each.accu_var.as_str(), start), (each.iter_var.as_str(), item)]);
        // The step of `map` and `filter` tells what their list contains.
        let step = self.follow(&each.loop_step)?;
        self.variables.truncate(outside);
        self.variables.push((&each.accu_var, step));
        let result = self.follow(&each.result);
        self.variables.truncate(outside);
        result
    }

    /// Follows the parts of a list or a map that the expression builds.
    fn wrap(&mut self, parts: impl Iterator<Item = &'a IdedExpr>) -> Followed<'a> {
        let parts: Vec<Places<'a>> = parts.map(|part| self.follow(part)).collect::<Result<_, _>>()?;
        let wrapped = |place: Place<'a>| Place { wrappers: place.wrappers + 1, ..place };
        Ok(distinct(parts.into_iter().flatten().map(wrapped)))
    }

    fn items(&self, of: &[Place<'a>]) -> Places<'a> {
        distinct(of.iter().map(|place| match place.wrappers.checked_sub(1) {
            Some(wrappers) => Place { wrappers, ..*place },
            None => Place { node: self.schema.item(place.node), ..*place },
        }))
    }

    /// Returns the places of a field. One of the places of its operand must have it.
    fn field(&self, id: u64, of: &[Place<'a>], name: &'a str) -> Followed<'a> {
        let shown = visible_line(name);
        if of.iter().any(|place| place.wrappers == 0 && hidden::is_hidden(place.name, name)) {
            let why = format!(
                "a check may not read {shown}: env, command, args and the last-applied annotation often have passwords"
            );
            return Err(Mistake { id, why });
        }
        let found = distinct(of.iter().filter_map(|place| match place.wrappers.checked_sub(1) {
            Some(wrappers) => Some(Place { wrappers, ..*place }),
            None => Some(Place { node: self.schema.field(place.node, name)?, name, wrappers: 0 }),
        }));
        match of.first() {
            Some(place) if found.is_empty() => {
                let (kind, parent) = (&self.schema.kind, visible_line(place.name));
                let why = format!(
                    "the kind {kind} has no field {shown} in {parent}; kubectl explain lists its fields"
                );
                Err(Mistake { id, why })
            }
            _ => Ok(found),
        }
    }
}

/// Keeps each place once. Otherwise each `.map(x, x + x)` would double their number.
fn distinct<'a>(places: impl IntoIterator<Item = Place<'a>>) -> Places<'a> {
    let mut kept = Places::new();
    for new in places {
        let is_same = |old: &Place<'_>| {
            std::ptr::eq(old.node, new.node) && (old.name, old.wrappers) == (new.name, new.wrappers)
        };
        if !kept.iter().any(is_same) {
            kept.push(new);
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use kube::core::GroupVersionKind;
    use serde_json::json;

    use super::super::Expression;
    use super::*;

    /// A kind with references, a list, a map, unknown fields, and a part that contains itself.
    const DOCUMENT: &str = r"
components:
  schemas:
    Store:
      type: object
      x-kubernetes-group-version-kind: [{group: example.com, version: v1, kind: Store}]
      properties:
        metadata: {allOf: [{$ref: '#/components/schemas/Meta'}]}
        spec:
          type: object
          properties:
            containers: {type: array, items: {$ref: '#/components/schemas/Container'}}
            pools: {type: object, additionalProperties: {type: object, properties: {size: {type: integer}}}}
            raw: {type: object}
            open:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              properties: {known: {type: object, properties: {size: {type: integer}}}}
            parent: {$ref: '#/components/schemas/Store'}
        status:
          type: object
          properties:
            ready: {type: integer}
            conditions: {type: array, items: {type: object, properties: {type: {type: string}}}}
    Meta:
      type: object
      properties:
        labels: {type: object, additionalProperties: {type: string}}
        annotations: {type: object, additionalProperties: true}
    Container:
      type: object
      properties: {name: {type: string}, env: {type: array}, command: {type: array}, args: {type: array}}
";

    fn mistake(source: &str) -> Option<String> {
        let document: serde_json::Value = serde_saphyr::from_str(DOCUMENT).unwrap();
        let kind = GroupVersionKind::gvk("example.com", "v1", "Store");
        let schema = Schema::from_document(document.to_string().as_bytes(), &kind).unwrap();
        Expression::compile(source).unwrap().check_fields(&schema).err()
    }

    #[test]
    fn a_misspelt_field_is_a_mistake_wherever_it_stands() {
        for (source, right) in [
            ("object.TYPO.ready == 1", "status"),
            ("object.?status.?TYPO.orValue(0) == 0", "ready"),
            ("object.?status.TYPO.orValue(0) == 0", "ready"),
            ("!has(object.status.TYPO)", "ready"),
            ("!('TYPO' in object.status)", "ready"),
            ("!object.status[?'TYPO'].hasValue()", "ready"),
            ("object['status']['TYPO'] == 1", "ready"),
            ("!has(object.metadata.TYPO)", "labels"),
            ("!has(object.spec.parent.spec.parent.TYPO)", "status"),
            ("!has(object.spec.containers[0].TYPO)", "name"),
            ("!has(object.spec.pools.any.TYPO)", "size"),
            ("!has(object.spec.open.known.TYPO)", "size"),
            ("object.spec.pools.all(name, !has(object.spec.pools[name].TYPO))", "size"),
            ("object.?status.?conditions.orValue([]).all(c, !has(c.TYPO))", "type"),
            ("object.status.conditions.filter(c, true).exists_one(c, !has(c.TYPO))", "type"),
            ("object.status.conditions.map(c, [c]).all(l, !has(l[0].TYPO))", "type"),
            ("(object.spec.containers + object.spec.containers).all(c, !has(c.TYPO))", "name"),
            ("!has((true ? object.status : object.status).TYPO)", "ready"),
            ("!has(object.?status.orValue({}).TYPO)", "ready"),
            ("object.?status.optMap(s, !has(s.TYPO)).orValue(true)", "ready"),
            ("!object.?status.optFlatMap(s, s.?conditions).value().exists(c, has(c.TYPO))", "type"),
            ("!has({'a': object.status}.a.TYPO)", "ready"),
        ] {
            let said = mistake(source).unwrap_or_default();
            assert!(said.contains("the kind Store has no field TYPO in "), "{source}: {said}");
            assert_eq!(mistake(&source.replace("TYPO", right)), None, "{source}");
        }
        let said = mistake("true &&\n  has(object.status.redy)").unwrap();
        assert!(said.contains("line 2") && said.contains("no field redy in status;"), "{said}");
    }

    #[test]
    fn a_field_is_allowed_where_the_schema_has_no_answer() {
        let doubled = format!("[object.status]{}.size() > 0", ".map(x, x + x)".repeat(60));
        for source in [
            "has(object.metadata.labels.any) && 'any' in object.metadata.labels",
            "has(object.metadata.annotations.any.thing)",
            "has(object.spec.raw.any.thing) && object.spec.open.any.all(x, x.thing)",
            "has(dyn(object.status).newer.thing)",
            "[object.spec, object.status].exists(part, has(part.ready))",
            "'Ready' in object.status.conditions.map(c, c.type)",
            "[{'a': 1}].all(object, object.a == 1)",
            &doubled,
        ] {
            assert_eq!(mistake(source), None, "{source}");
        }
    }

    #[test]
    fn a_hidden_field_is_a_mistake_and_a_label_with_its_name_is_not() {
        for source in [
            "object.spec.containers[0].env[0].value.startsWith('h')",
            "object.spec.containers.all(c, !has(c.command))",
            "object.spec.containers.all(c, c[?'args'].orValue([]).size() == 0)",
            "has(object.spec.open.template.spec.containers[0].env)",
            "has(dyn(object.spec.containers[0]).env)",
            "'kubectl.kubernetes.io/last-applied-configuration' in object.metadata.annotations",
        ] {
            let said = mistake(source).unwrap_or_default();
            assert!(said.contains("a check may not read "), "{source}: {said}");
        }
        assert_eq!(
            mistake("object.metadata.labels.env == object.spec.raw.selector.matchLabels['env']"),
            None
        );
    }

    /// A computed key, and a comparison of whole objects, name no field.
    #[test]
    fn no_expression_sees_a_hidden_field() {
        let probe = json!({"exec": {"command": ["hunter2"]}});
        let container =
            json!({"name": "a", "env": [{"value": "hunter2"}], "args": ["hunter2"], "probe": probe});
        let annotations = json!({"kubectl.kubernetes.io/last-applied-configuration": "hunter2"});
        let template = json!({"metadata": {"labels": {"env": "prod"}, "annotations": annotations}, "containers": [container]});
        for source in [
            "object.template.containers[0].all(key, key in ['name', 'probe'])",
            "object.template.containers[0].probe.exec.size() == 0",
            "object.template.metadata.annotations.size() == 0",
            "object.template.metadata.labels.env == 'prod'",
        ] {
            let holds = Expression::compile(source).unwrap().holds_for(json!({"template": template}));
            assert_eq!(holds, Ok(true), "{source}");
        }
    }
}
