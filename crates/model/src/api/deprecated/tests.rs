use serde_json::{Value, json};

use super::schema::{BOTH_AFTER_DRAIN, BOTH_TIMEOUTS, RENAMED};
use crate::api::DrainPlanSpec;

fn read(mut spec: Value) -> Result<DrainPlanSpec, String> {
    spec["nodes"] = json!({"names": ["a"]});
    serde_json::from_value(spec).map_err(|error| error.to_string())
}

/// Returns a spec with one field.
fn with(path: &str, value: &str) -> Value {
    path.rsplit('.').fold(json!(value), |inner, name| json!({name: inner}))
}

#[test]
fn the_program_reads_each_old_value_as_the_schema_says() {
    for renamed in RENAMED {
        for (old, new) in renamed.values {
            assert_eq!(read(with(renamed.old, old)).unwrap(), read(with(renamed.new, new)).unwrap());
        }
    }
}

#[test]
fn old_names_are_read_as_the_present_ones() {
    let after = json!({"then": "KeepCordoned", "awaitVolumesDetached": false});
    let old = read(json!({"handOff": after, "timeouts": {"node": "1m", "handOff": "2h"}}));
    let new = read(json!({"afterDrain": after, "timeouts": {"node": "1m", "maintenance": "2h"}}));
    assert_eq!(old.unwrap(), new.unwrap());
}

#[test]
fn both_names_of_a_field_are_refused() {
    let after = json!({"then": "Uncordon"});
    assert_eq!(read(json!({"handOff": after, "afterDrain": after})).unwrap_err(), BOTH_AFTER_DRAIN);
    assert_eq!(read(json!({"timeouts": {"handOff": "1h", "maintenance": "1h"}})).unwrap_err(), BOTH_TIMEOUTS);
}

#[test]
fn values_belong_to_their_own_field() {
    assert!(read(with("afterDrain.waitFor", "Rebooted")).is_err());
    assert!(read(with("handOff.until", "Reboot")).is_err());
}
