//! Reads protobuf messages with serde, as if they were JSON objects. Fields that are not in a table are skipped.

use serde::de::value::{BorrowedStrDeserializer, Error};
use serde::de::{DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor};
use serde::forward_to_deserialize_any;

/// A field of a message.
pub struct Field {
    pub number: u64,
    /// Its name in JSON.
    pub name: &'static str,
    pub kind: Kind,
}

/// How often a field may appear.
pub enum Kind {
    One(Type),
    List(Type),
    /// A map from texts.
    Map(Type),
    /// A message whose fields JSON has in the message around it.
    Inline(&'static [Field]),
}

/// What a field contains.
pub enum Type {
    Text,
    Number,
    Bool,
    /// A time in seconds since 1970, or none.
    Time,
    Quantity,
    Message(&'static [Field]),
}

const KEY: u64 = 1;
const VALUE: u64 = 2;
/// The field of a quantity with its text, and of a time with its seconds.
const CONTENTS: u64 = 1;

/// A value with its type, which serde can read.
#[derive(Clone, Copy)]
pub struct Typed<'m> {
    kind: &'static Type,
    value: Value<'m>,
}

impl<'m> Typed<'m> {
    /// Returns a message with these fields.
    pub fn message(kind: &'static Type, fields: &'m [u8]) -> Self {
        Self { kind, value: Value::Bytes(fields) }
    }
}

impl<'de> Deserializer<'de> for Typed<'de> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.kind {
            Type::Text => visit_text(self.value.bytes()?, visitor),
            Type::Number => visitor.visit_i64(self.value.number()?.cast_signed()),
            Type::Bool => visitor.visit_bool(self.value.number()? != 0),
            Type::Time => match find(CONTENTS, self.value.bytes()?)? {
                Some(seconds) => visitor.visit_i64(seconds.number()?.cast_signed()),
                None => visitor.visit_unit(),
            },
            Type::Quantity => {
                let text = find(CONTENTS, self.value.bytes()?)?.unwrap_or(Value::Bytes(&[]));
                visit_text(text.bytes()?, visitor)
            }
            Type::Message(fields) => {
                let values = Values(self.value.bytes()?);
                visitor.visit_map(Members { fields, values, around: None, next: None })
            }
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_some(self)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct newtype_struct
        seq tuple tuple_struct map struct enum identifier ignored_any
    }
}

/// Passes on a text. As in JSON, it is always valid UTF-8.
fn visit_text<'m, V: Visitor<'m>>(bytes: &'m [u8], visitor: V) -> Result<V::Value, Error> {
    match str::from_utf8(bytes) {
        Ok(text) => visitor.visit_borrowed_str(text),
        Err(_) => visitor.visit_string(String::from_utf8_lossy(bytes).into_owned()),
    }
}

/// The fields of a message, as the members of a JSON object.
struct Members<'m> {
    fields: &'static [Field],
    values: Values<'m>,
    /// What follows after the fields of an inline message.
    around: Option<(&'static [Field], Values<'m>)>,
    next: Option<(&'static Field, Value<'m>)>,
}

impl<'m> MapAccess<'m> for Members<'m> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'m>>(&mut self, seed: K) -> Result<Option<K::Value>, Error> {
        loop {
            let Some(value) = self.values.next() else {
                let Some(around) = self.around.take() else { return Ok(None) };
                (self.fields, self.values) = around;
                continue;
            };
            let (number, value) = value?;
            let Some(field) = self.fields.iter().find(|field| field.number == number) else { continue };
            match &field.kind {
                // JSON has no empty texts here.
                Kind::One(Type::Text) if matches!(value, Value::Bytes([])) => {}
                Kind::Inline(fields) => {
                    let inner = Values(value.bytes()?);
                    self.around = Some((self.fields, std::mem::replace(&mut self.values, inner)));
                    self.fields = fields;
                }
                _ => {
                    self.next = Some((field, value));
                    return seed.deserialize(BorrowedStrDeserializer::new(field.name)).map(Some);
                }
            }
        }
    }

    fn next_value_seed<V: DeserializeSeed<'m>>(&mut self, seed: V) -> Result<V::Value, Error> {
        let (field, value) = self.next.take().ok_or_else(damaged)?;
        match &field.kind {
            Kind::One(kind) => seed.deserialize(Typed { kind, value }),
            Kind::List(kind) | Kind::Map(kind) => {
                let is_map = matches!(field.kind, Kind::Map(_));
                let number = field.number;
                let next = Some(value);
                seed.deserialize(Elements { kind, is_map, number, next, values: &mut self.values })
            }
            Kind::Inline(_) => Err(damaged()),
        }
    }
}

/// The elements of a list or a map. They follow each other.
struct Elements<'a, 'm> {
    kind: &'static Type,
    is_map: bool,
    number: u64,
    next: Option<Value<'m>>,
    values: &'a mut Values<'m>,
}

impl<'m> Elements<'_, 'm> {
    fn next(&mut self) -> Result<Option<Value<'m>>, Error> {
        if let Some(first) = self.next.take() {
            return Ok(Some(first));
        }
        let mut rest = Values(self.values.0);
        match rest.next().transpose()? {
            Some((number, value)) if number == self.number => {
                *self.values = rest;
                Ok(Some(value))
            }
            _ => Ok(None),
        }
    }
}

impl<'de> Deserializer<'de> for Elements<'_, 'de> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.is_map {
            visitor.visit_map(Entries { elements: self, value: None })
        } else {
            visitor.visit_seq(self)
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_some(self)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct newtype_struct
        seq tuple tuple_struct map struct enum identifier ignored_any
    }
}

impl<'m> SeqAccess<'m> for Elements<'_, 'm> {
    type Error = Error;

    fn next_element_seed<T: DeserializeSeed<'m>>(&mut self, seed: T) -> Result<Option<T::Value>, Error> {
        let kind = self.kind;
        self.next()?.map(|value| seed.deserialize(Typed { kind, value })).transpose()
    }
}

/// The entries of a map.
struct Entries<'a, 'm> {
    elements: Elements<'a, 'm>,
    value: Option<Value<'m>>,
}

impl<'m> MapAccess<'m> for Entries<'_, 'm> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'m>>(&mut self, seed: K) -> Result<Option<K::Value>, Error> {
        let Some(entry) = self.elements.next()? else { return Ok(None) };
        let part = |number| Ok::<_, Error>(find(number, entry.bytes()?)?.unwrap_or(Value::Bytes(&[])));
        self.value = Some(part(VALUE)?);
        seed.deserialize(Typed { kind: &Type::Text, value: part(KEY)? }).map(Some)
    }

    fn next_value_seed<V: DeserializeSeed<'m>>(&mut self, seed: V) -> Result<V::Value, Error> {
        let value = self.value.take().ok_or_else(damaged)?;
        seed.deserialize(Typed { kind: self.elements.kind, value })
    }
}

/// Returns the error for bytes that are no message of the expected type.
pub fn damaged() -> Error {
    Error::custom("the API server sent a damaged protobuf message")
}

/// Returns the value of a field that appears once.
fn find(number: u64, message: &[u8]) -> Result<Option<Value<'_>>, Error> {
    let found = Values(message).find(|value| !matches!(value, Ok((other, _)) if *other != number));
    Ok(found.transpose()?.map(|(_, value)| value))
}

/// Returns the text or the message in a field that must be there.
pub fn part(number: u64, message: &[u8]) -> Result<&[u8], Error> {
    find(number, message)?.ok_or_else(damaged)?.bytes()
}

/// The value of a field.
#[derive(Clone, Copy)]
enum Value<'m> {
    Number(u64),
    /// A text or a message.
    Bytes(&'m [u8]),
}

impl<'m> Value<'m> {
    fn bytes(self) -> Result<&'m [u8], Error> {
        if let Self::Bytes(bytes) = self { Ok(bytes) } else { Err(damaged()) }
    }

    fn number(self) -> Result<u64, Error> {
        if let Self::Number(number) = self { Ok(number) } else { Err(damaged()) }
    }
}

/// The fields of a message with their numbers.
struct Values<'m>(&'m [u8]);

impl<'m> Iterator for Values<'m> {
    type Item = Result<(u64, Value<'m>), Error>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.0.is_empty() {
            return None;
        }
        let value = self.read();
        if value.is_none() {
            self.0 = &[];
        }
        Some(value.ok_or_else(damaged))
    }
}

impl<'m> Values<'m> {
    /// Reads the next field. Returns `None` if it is incomplete.
    fn read(&mut self) -> Option<(u64, Value<'m>)> {
        let tag = self.varint()?;
        // The last three bits tell the encoding.
        let value = match tag & 7 {
            0 => Value::Number(self.varint()?),
            1 => Value::Bytes(self.take(8)?),
            2 => {
                let length = self.varint()?;
                Value::Bytes(self.take(usize::try_from(length).ok()?)?)
            }
            5 => Value::Bytes(self.take(4)?),
            _ => return None,
        };
        Some((tag >> 3, value))
    }

    /// Reads a number with seven bits in each byte, the lowest first.
    fn varint(&mut self) -> Option<u64> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let (byte, rest) = self.0.split_first()?;
            self.0 = rest;
            number |= u64::from(byte & 0x7f) << shift;
            if byte & 0x80 == 0 {
                return Some(number);
            }
        }
        None
    }

    fn take(&mut self, length: usize) -> Option<&'m [u8]> {
        let (taken, rest) = self.0.split_at_checked(length)?;
        self.0 = rest;
        Some(taken)
    }
}
