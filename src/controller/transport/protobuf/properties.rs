//! Properties of the decoder, on random pods with all fields of its table.

use drainplan_model::cluster::{ObjectKind, WireObject};
use proptest::prelude::*;
use proptest::strategy::BoxedStrategy;
use serde_json::{Map, Value, json};

use super::fields::POD;
use super::message::{Field, Kind, Type, Typed};

/// A value as JSON, and the same in protobuf: with the encoding for its tag, and the bytes after that.
type Both = (Value, u64, Vec<u8>);

/// Fields as a JSON object, and the same in protobuf.
type Members = (Value, Vec<u8>);

fn varint(mut number: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number >= 0x80 {
        bytes.push(number.to_le_bytes()[0] | 0x80);
        number >>= 7;
    }
    bytes.push(number.to_le_bytes()[0]);
    bytes
}

fn sized(json: Value, bytes: &[u8]) -> Both {
    (json, 2, [&varint(bytes.len() as u64), bytes].concat())
}

fn tagged(number: u64, (_, encoding, bytes): &Both) -> Vec<u8> {
    [varint(number << 3 | encoding), bytes.clone()].concat()
}

fn text(text: &str) -> Both {
    sized(json!(text), text.as_bytes())
}

fn values(kind: &'static Type) -> BoxedStrategy<Both> {
    match kind {
        Type::Text => "\\PC{1,6}".prop_map(|value| text(&value)).boxed(),
        Type::Number => (0_u64..70_000).prop_map(|number| (json!(number), 0, varint(number))).boxed(),
        Type::Bool => any::<bool>().prop_map(|value| (json!(value), 0, vec![u8::from(value)])).boxed(),
        Type::Time => (1_u32..)
            .prop_map(|second| {
                let time = jiff::Timestamp::from_second(second.into()).unwrap();
                sized(json!(time.to_string()), &tagged(1, &(Value::Null, 0, varint(second.into()))))
            })
            .boxed(),
        Type::Quantity => {
            "[0-9]{1,4}(m|Mi|)".prop_map(|amount| sized(json!(amount), &tagged(1, &text(&amount)))).boxed()
        }
        Type::Message(fields) => messages(fields),
    }
}

/// Returns messages with some of these fields, and with a field that the table does not have after each.
fn messages(fields: &'static [Field]) -> BoxedStrategy<Both> {
    let all: Vec<_> = fields.iter().map(|field| proptest::option::weighted(0.7, members(field))).collect();
    let join = |(all, unknown): (Vec<Option<Members>>, Vec<u8>)| {
        let mut json = Map::new();
        let mut bytes = Vec::new();
        for (members, encoded) in all.into_iter().flatten() {
            json.extend(members.as_object().unwrap().clone());
            bytes.extend(encoded.into_iter().chain(tagged(999, &sized(Value::Null, &unknown))));
        }
        sized(json.into(), &bytes)
    };
    (all, proptest::collection::vec(any::<u8>(), 0..4)).prop_map(join).boxed()
}

/// Returns a field as members of a JSON object, and as bytes.
fn members(field: &'static Field) -> BoxedStrategy<Members> {
    let Field { number, name, kind } = field;
    match kind {
        Kind::One(kind) => {
            values(kind).prop_map(move |value| (json!({*name: value.0}), tagged(*number, &value))).boxed()
        }
        Kind::Inline(fields) => {
            messages(fields).prop_map(|value| (value.0.clone(), tagged(*number, &value))).boxed()
        }
        Kind::List(kind) => proptest::collection::vec(values(kind), 1..3)
            .prop_map(move |all| {
                let json: Value = all.iter().map(|value| value.0.clone()).collect();
                (json!({*name: json}), all.iter().flat_map(|value| tagged(*number, value)).collect())
            })
            .boxed(),
        Kind::Map(kind) => proptest::collection::btree_map("[a-z/.]{1,5}", values(kind), 1..3)
            .prop_map(move |all| {
                let json: Map<String, Value> =
                    all.iter().map(|(key, value)| (key.clone(), value.0.clone())).collect();
                let entry = |(key, value): (&String, _)| {
                    sized(Value::Null, &[tagged(1, &text(key)), tagged(2, value)].concat())
                };
                (json!({*name: json}), all.iter().flat_map(|pair| tagged(*number, &entry(pair))).collect())
            })
            .boxed(),
    }
}

/// Returns pods as JSON, and as the fields of a message.
fn pods() -> impl Strategy<Value = (Value, Vec<u8>)> {
    values(POD).prop_map(|(json, _, bytes)| {
        let length = bytes.iter().position(|byte| byte & 0x80 == 0).unwrap();
        (json, bytes[length + 1..].to_vec())
    })
}

fn decode(bytes: &[u8]) -> WireObject {
    WireObject::read_pod(Typed::message(POD, bytes))
}

proptest! {
    #[test]
    fn a_pod_is_the_same_as_from_json((json, bytes) in pods()) {
        let decoded = decode(&bytes);
        let expected = WireObject::decode(ObjectKind::Pod, &json.to_string());
        prop_assert_eq!(decoded.decode_error(), None);
        prop_assert_eq!(format!("{decoded:?}"), format!("{expected:?}"));
    }

    /// Lengths in a message are claims. Nothing may be allocated for them.
    #[test]
    fn damaged_messages_cause_no_panic_and_no_growth(
        (_, mut bytes) in pods(),
        damages in proptest::collection::vec((any::<prop::sample::Index>(), any::<u64>(), 0_u32..64), 1..4),
    ) {
        for (place, number, shift) in damages {
            let at = place.index(bytes.len().max(1));
            bytes.splice(at..bytes.len().min(at + 1), varint(number >> shift));
        }
        let size = format!("{:?}", decode(&bytes)).len();
        prop_assert!(size <= 4000 + 200 * bytes.len());
    }
}
