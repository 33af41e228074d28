//! Reads typed values from JSON values.
//!
//! `serde_json::from_value` compiles each struct's reader twice, for objects and for arrays, along with its own code
//! around them. Here that code exists once for all of the thousand structs; everything else is left to `serde_json`.

use crate::error::{ErrorCode, UserError};
use ledger::Subject;
use serde::de::value::StrDeserializer;
use serde::de::{self, DeserializeOwned, DeserializeSeed, Error as _, Expected, Unexpected, Visitor};
use serde_json::{Error, Map, Result, Value, map};
use systems::member_path;

/// Like `serde_json::from_value`, but an error begins with the path of its member. Of a map or an enum, that is the
/// path of the whole.
pub fn from_value<T: DeserializeOwned>(value: Value) -> Result<T> {
    T::deserialize(Reader(value))
}

/// The error for a request that [`from_value`] could not read.
#[must_use]
pub fn bad_call(error: Error) -> UserError {
    let field = member_path::of(&error);
    let fault = match error.to_string().split_once(NOT_A_SUBJECT) {
        Some((_, text)) => ErrorCode::BadSubject.with("value", text),
        None => ErrorCode::BadCall.with("what", error),
    };
    UserError { field, ..fault }
}

/// Precedes a malformed subject in an error, which is only text. Users type and paste subjects, so these have a message
/// of their own.
const NOT_A_SUBJECT: &str = "not a subject: ";

struct Reader(Value);

impl Reader {
    fn into_members(self, fields: &[&str], expected: &dyn Expected) -> Result<Members> {
        let object: Map<String, Value> = match self.0 {
            Value::Object(object) => object,
            Value::Array(items) if items.len() > fields.len() => {
                return Err(Error::invalid_length(items.len(), expected));
            }
            Value::Array(items) => fields.iter().map(|name| (*name).to_owned()).zip(items).collect(),
            other => return Err(wrong_type(&other, expected)),
        };
        Ok(Members {
            rest: object.into_iter(),
            current: Default::default(),
        })
    }

    fn into_items(self, expected: &dyn Expected) -> Result<Items> {
        let Value::Array(items) = self.0 else {
            return Err(wrong_type(&self.0, expected));
        };
        Ok(Items(items.into_iter().enumerate()))
    }
}

fn wrong_type(value: &Value, expected: &dyn Expected) -> Error {
    let found = match value {
        Value::Null => Unexpected::Unit,
        Value::Bool(flag) => Unexpected::Bool(*flag),
        Value::Number(number) => match number.as_i64() {
            Some(integer) => Unexpected::Signed(integer),
            None => number.as_f64().map_or(Unexpected::Other("number"), Unexpected::Float),
        },
        Value::String(text) => Unexpected::Str(text),
        Value::Array(_) => Unexpected::Seq,
        Value::Object(_) => Unexpected::Map,
    };
    Error::invalid_type(found, expected)
}

/// Puts the text into an error that came of reading it as a subject.
fn name_bad_subject(error: Error, text: &str) -> Error {
    match text.parse::<Subject>() {
        Err(fault) if fault.to_string() == error.to_string() => Error::custom(format!("{NOT_A_SUBJECT}{text}")),
        _ => error,
    }
}

macro_rules! forward_to_value {
    ($($method:ident($($name:ident: $Type:ty),*))+) => {$(
        fn $method<V: Visitor<'de>>(self, $($name: $Type,)* visitor: V) -> Result<V::Value> {
            self.0.$method($($name,)* visitor)
        }
    )+};
}

impl<'de> de::Deserializer<'de> for Reader {
    type Error = Error;

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value> {
        let members = self.into_members(fields, &visitor)?;
        match visitor.visit_map(members) {
            Err(error) => Err(member_path::of_struct(error)),
            read => read,
        }
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        let items = self.into_items(&visitor)?;
        visitor.visit_seq(items)
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        let Value::String(text) = self.0 else {
            return self.0.deserialize_str(visitor);
        };
        visitor.visit_str(&text).map_err(|error| name_bad_subject(error, &text))
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value> {
        if self.0.is_null() {
            visitor.visit_none()
        } else {
            visitor.visit_some(self)
        }
    }

    forward_to_value! {
        deserialize_any() deserialize_ignored_any() deserialize_identifier() deserialize_unit() deserialize_bool()
        deserialize_i8() deserialize_i16() deserialize_i32() deserialize_i64() deserialize_i128()
        deserialize_u8() deserialize_u16() deserialize_u32() deserialize_u64() deserialize_u128()
        deserialize_f32() deserialize_f64()
        deserialize_char() deserialize_string() deserialize_bytes() deserialize_byte_buf()
        deserialize_map()
        deserialize_tuple(length: usize)
        deserialize_unit_struct(name: &'static str)
        deserialize_newtype_struct(name: &'static str)
        deserialize_tuple_struct(name: &'static str, length: usize)
        deserialize_enum(name: &'static str, variants: &'static [&'static str])
    }
}

struct Items(std::iter::Enumerate<std::vec::IntoIter<Value>>);

impl<'de> de::SeqAccess<'de> for Items {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>> {
        let Some((index, item)) = self.0.next() else {
            return Ok(None);
        };
        match seed.deserialize(Reader(item)) {
            Ok(value) => Ok(Some(value)),
            Err(error) => Err(member_path::within(&index, &error)),
        }
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.0.len())
    }
}

struct Members {
    rest: map::IntoIter,
    current: (String, Value),
}

impl Members {
    fn next_name(&mut self) -> Option<&str> {
        self.current = self.rest.next()?;
        Some(&self.current.0)
    }
}

impl<'de> de::MapAccess<'de> for Members {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>> {
        let Some(name) = self.next_name() else {
            return Ok(None);
        };
        seed.deserialize(StrDeserializer::new(name)).map(Some)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value> {
        // `map_err` would be compiled again for each type.
        match seed.deserialize(Reader(self.current.1.take())) {
            Err(error) => Err(member_path::within(&self.current.0, &error)),
            read => read,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;
    use serde_json::json;
    use std::collections::BTreeMap;

    #[derive(Debug, Default, Deserialize, PartialEq)]
    #[serde(default, deny_unknown_fields)]
    struct Order {
        first: Option<Line>,
        lines: Vec<Line>,
        by_number: BTreeMap<u32, Line>,
        range: (i64, i64),
    }

    #[derive(Debug, Deserialize, PartialEq)]
    struct Line {
        sku: String,
        count: u32,
    }

    #[test]
    fn values_and_causes_of_errors_equal_those_of_serde_json() {
        let line = json!({ "sku": "A", "count": 2, "ignored": [] });
        let values = json!([
            null, true, -3, 1.5, "text", {}, line, [line, line], { "7": line }, ["A", 2], [1, 2],
            { "sku": "A" }, { "sku": "A", "count": -1 },
        ]);
        let mut accepted = 0;
        for value in values.as_array().unwrap() {
            for name in ["lines", "first", "by_number", "range", "unknown"] {
                let order = json!({ name: value });
                let ours = super::from_value::<Order>(order.clone());
                let theirs = serde_json::from_value::<Order>(order.clone());
                accepted += usize::from(ours.is_ok());
                if value.is_array() {
                    // Of several faults in a struct that is written as an array, either may be named.
                    assert_eq!(ours.ok(), theirs.ok(), "{order}");
                } else {
                    let cause = |error: serde_json::Error| error.to_string().rsplit("`: ").next().map(str::to_owned);
                    assert_eq!(ours.map_err(cause), theirs.map_err(cause), "{order}");
                }
            }
        }
        assert_eq!(accepted, 7);
    }
}
