//! What the values of enums mean, for `kubectl explain`.

use schemars::Schema;
use schemars::transform::transform_subschemas;
use serde_json::Value;

/// Lists the documented values of an enum in the description of each field that has its type.
///
/// The list has the form of Kubernetes' own types (kube-openapi: `pkg/generators/enum.go`). Without it kube drops the
/// descriptions of the values, and those of optional fields too.
pub fn describe(schema: &mut Schema) {
    let values = schema.get("oneOf").or_else(|| schema.pointer("/anyOf/0/oneOf"));
    let Some((names, lines)) = values.and_then(Value::as_array).and_then(|values| documented(values)) else {
        transform_subschemas(&mut describe, schema);
        return;
    };
    let meaning = schema.get("description").and_then(Value::as_str).unwrap_or_default();
    let description = format!("{meaning}\n\nPossible enum values:\n{}", lines.join("\n"));
    *schema = schemars::json_schema!({"description": description, "type": "string", "enum": names});
}

/// Returns the names of enum values, and a line of description for each; `None` for any other list of schemas.
fn documented(values: &[Value]) -> Option<(Vec<&str>, Vec<String>)> {
    let documented = values.iter().map(|value| {
        let name = value["const"].as_str()?;
        let meaning = value["description"].as_str()?;
        Some((name, format!(" - `{name}`: {}", meaning.replace('\n', " "))))
    });
    documented.collect()
}

#[cfg(test)]
mod tests {
    use schemars::{JsonSchema, schema_for};
    use serde_json::json;

    #[derive(JsonSchema)]
    #[schemars(inline, transform = super::describe)]
    #[allow(dead_code, reason = "only the schema is used")]
    struct Plan {
        /// What to do at the end.
        then: Option<Then>,
    }

    /// What a plan can do.
    #[derive(JsonSchema)]
    #[schemars(inline)]
    #[allow(dead_code, reason = "only the schema is used")]
    enum Then {
        /// Wait for
        /// somebody.
        Wait,
        /// Go on.
        Proceed,
    }

    #[test]
    fn an_optional_field_has_its_own_description_and_those_of_the_values() {
        let description = "What to do at the end.\n\nPossible enum values:\n - `Wait`: Wait for somebody.\n - `Proceed`: Go on.";
        let then = json!({"description": description, "type": "string", "enum": ["Wait", "Proceed"]});
        assert_eq!(schema_for!(Plan).pointer("/properties/then"), Some(&then));
    }
}
