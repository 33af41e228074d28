//! A one-pass canonical JSON serializer for common values. Every state that a block changes goes through it;
//! serialising, sorting and checking separately costs a quarter of the time of a record that touches five systems.
//! Unusual or non-canonical values fall back to the slow path, against which the tests compare this one.

use super::{check_characters, compare_keys, plain_prefix_len};
use crate::limits::{MAX_INTEGER, STATE_BYTES};
use serde::Serialize;
use serde::ser::{self, Impossible};
use std::cell::Cell;
use std::fmt::{Display, Error, Write};
use std::ops::Range;

type WriteResult<T = ()> = Result<T, Error>;

thread_local! {
    /// A reusable output buffer, to avoid allocations.
    static SCRATCH: Cell<String> = const { Cell::new(String::new()) };
}

/// Returns the canonical form, nested at most `max_depth` levels; `None` means use the slow path.
pub(super) fn write<T: Serialize>(value: &T, max_depth: usize) -> Option<String> {
    let mut writer = Writer {
        out: SCRATCH.take(),
        members: Vec::with_capacity(32),
        remaining_depth: max_depth,
    };
    value.serialize(&mut writer).ok()?;
    let written = writer.out.clone();
    writer.out.clear();
    writer.out.shrink_to(2 * STATE_BYTES);
    SCRATCH.set(writer.out);
    Some(written)
}

struct Writer {
    out: String,
    /// The members of all open objects, the innermost last.
    members: Vec<MemberSpan>,
    /// Nesting levels that can still be opened.
    remaining_depth: usize,
}

/// A member's position in the output.
struct MemberSpan {
    /// Its key, without the quotes.
    key: Range<usize>,
    /// After its value and the comma that follows.
    end: usize,
}

impl Writer {
    fn put(&mut self, text: &str) -> WriteResult {
        self.out.write_str(text)
    }

    /// Validates, escapes and closes the string that begins at `start`.
    fn end_string(&mut self, start: usize) -> WriteResult {
        let text = &self.out[start..];
        let rest = &text.as_bytes()[plain_prefix_len(text.as_bytes())..];
        let escaped = |byte: &u8| matches!(byte, b'"' | b'\\');
        if rest.iter().any(|byte| !matches!(byte, b' '..=b'~') || escaped(byte)) {
            check_characters(text, 0).map_err(|_| Error)?;
            if rest.iter().any(escaped) {
                let text = self.out.split_off(start);
                self.put(&text.replace('\\', "\\\\").replace('"', "\\\""))?;
            }
        }
        self.put("\"")
    }

    /// Opens an object or an array.
    fn open(&mut self, bracket: char) -> WriteResult<Compound<'_>> {
        self.remaining_depth = self.remaining_depth.checked_sub(1).ok_or(Error)?;
        self.out.push(bracket);
        Ok(Compound {
            first: self.members.len(),
            writer: self,
        })
    }

    /// Registers the output from `start` on as a key.
    fn end_key(&mut self, start: usize) -> WriteResult {
        if self.out.as_bytes().get(start) != Some(&b'"') {
            return Err(Error);
        }
        let key = start + 1..self.out.len() - 1;
        self.members.push(MemberSpan { key, end: 0 });
        self.put(":")
    }

    /// Writes a struct field's name as a key; such names need no validation.
    fn write_field_name(&mut self, name: &'static str) {
        self.out.push('"');
        let key = self.out.len()..self.out.len() + name.len();
        self.members.push(MemberSpan { key, end: 0 });
        self.out.push_str(name);
        self.out.push_str("\":");
    }

    fn end_member(&mut self) -> WriteResult {
        self.out.push(',');
        self.members.last_mut().ok_or(Error)?.end = self.out.len();
        Ok(())
    }

    /// Closes the object whose members begin at index `first`, and sorts them.
    fn end_object(&mut self, first: usize) -> WriteResult {
        let out = &mut self.out;
        let members = &mut self.members[first..];
        let order = |one: &MemberSpan, other: &MemberSpan| compare_keys(&out[one.key.clone()], &out[other.key.clone()]);
        let ascend = |members: &[MemberSpan]| members.is_sorted_by(|one, next| order(one, next).is_lt());
        if !ascend(members) {
            let unsorted = members[0].key.start - 1..out.len();
            members.sort_by(order);
            if !ascend(members) {
                return Err(Error);
            }
            for member in members {
                out.extend_from_within(member.key.start - 1..member.end);
            }
            out.drain(unsorted);
        }
        self.members.truncate(first);
        self.close("}")
    }

    fn close(&mut self, bracket: &str) -> WriteResult {
        if self.out.ends_with(',') {
            self.out.pop();
        }
        self.remaining_depth += 1;
        self.put(bracket)
    }
}

/// An object or array that is being written.
struct Compound<'a> {
    writer: &'a mut Writer,
    /// Index of its first member.
    first: usize,
}

/// Generates serializer methods that delegate to another or that fail.
macro_rules! methods {
    ($($name:ident($type:ty))+ => $other:ident) => {
        $(fn $name(self, value: $type) -> WriteResult { self.$other(value.try_into().map_err(|_| Error)?) })+
    };
    ($($name:ident($($type:ty),+) -> $gives:ty;)+) => {
        $(fn $name(self, $(_: $type),+) -> WriteResult<$gives> { Err(Error) })+
    };
}

impl<'a> ser::Serializer for &'a mut Writer {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Compound<'a>;
    type SerializeTuple = Compound<'a>;
    type SerializeMap = Compound<'a>;
    type SerializeStruct = Compound<'a>;
    type SerializeStructVariant = Compound<'a>;
    type SerializeTupleStruct = Impossible<(), Error>;
    type SerializeTupleVariant = Impossible<(), Error>;

    methods!(serialize_i8(i8) serialize_i16(i16) serialize_i32(i32) => serialize_i64);
    methods!(serialize_u8(u8) serialize_u16(u16) serialize_u32(u32) serialize_u64(u64) => serialize_i64);
    methods! {
        serialize_f32(f32) -> ();
        serialize_f64(f64) -> ();
        serialize_char(char) -> ();
        serialize_bytes(&[u8]) -> ();
        serialize_unit_struct(&'static str) -> ();
        serialize_tuple_struct(&'static str, usize) -> Impossible<(), Error>;
        serialize_tuple_variant(&'static str, u32, &'static str, usize) -> Impossible<(), Error>;
    }

    fn serialize_bool(self, value: bool) -> WriteResult {
        self.put(if value { "true" } else { "false" })
    }

    fn serialize_i64(self, value: i64) -> WriteResult {
        if value.unsigned_abs() > MAX_INTEGER {
            return Err(Error);
        }
        self.put(itoa::Buffer::new().format(value))
    }

    fn serialize_str(self, text: &str) -> WriteResult {
        self.out.push('"');
        self.out.push_str(text);
        self.end_string(self.out.len() - text.len())
    }

    fn collect_str<T: Display + ?Sized>(self, text: &T) -> WriteResult {
        self.out.push('"');
        let start = self.out.len();
        write!(self.out, "{text}")?;
        self.end_string(start)
    }

    fn serialize_unit(self) -> WriteResult {
        self.put("null")
    }

    fn serialize_none(self) -> WriteResult {
        self.put("null")
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> WriteResult {
        value.serialize(self)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &'static str, value: &T) -> WriteResult {
        value.serialize(self)
    }

    fn serialize_unit_variant(self, _: &'static str, _: u32, variant: &'static str) -> WriteResult {
        self.serialize_str(variant)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        value: &T,
    ) -> WriteResult {
        self.collect_map([(variant, value)])
    }

    fn serialize_seq(self, _: Option<usize>) -> WriteResult<Compound<'a>> {
        self.open('[')
    }

    fn serialize_tuple(self, _: usize) -> WriteResult<Compound<'a>> {
        self.open('[')
    }

    fn serialize_map(self, _: Option<usize>) -> WriteResult<Compound<'a>> {
        self.open('{')
    }

    fn serialize_struct(self, name: &'static str, _: usize) -> WriteResult<Compound<'a>> {
        // serde_json marks raw JSON values with such a name.
        if name.starts_with('$') {
            Err(Error)
        } else {
            self.open('{')
        }
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> WriteResult<Compound<'a>> {
        self.open('{')?.writer.serialize_str(variant)?;
        self.put(":")?;
        self.open('{')
    }
}

impl ser::SerializeSeq for Compound<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> WriteResult {
        value.serialize(&mut *self.writer)?;
        self.writer.put(",")
    }

    fn end(self) -> WriteResult {
        self.writer.close("]")
    }
}

impl ser::SerializeTuple for Compound<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> WriteResult {
        ser::SerializeSeq::serialize_element(self, value)
    }

    fn end(self) -> WriteResult {
        self.writer.close("]")
    }
}

impl ser::SerializeMap for Compound<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> WriteResult {
        let start = self.writer.out.len();
        key.serialize(&mut *self.writer)?;
        self.writer.end_key(start)
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> WriteResult {
        value.serialize(&mut *self.writer)?;
        self.writer.end_member()
    }

    fn end(self) -> WriteResult {
        self.writer.end_object(self.first)
    }
}

impl ser::SerializeStruct for Compound<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> WriteResult {
        self.writer.write_field_name(key);
        ser::SerializeMap::serialize_value(self, value)
    }

    fn end(self) -> WriteResult {
        self.writer.end_object(self.first)
    }
}

impl ser::SerializeStructVariant for Compound<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> WriteResult {
        ser::SerializeStruct::serialize_field(self, key, value)
    }

    fn end(self) -> WriteResult {
        self.writer.end_object(self.first)?;
        self.writer.close("}")
    }
}

#[cfg(test)]
mod tests {
    use super::write;
    use crate::canonical::to_bytes_slow;
    use proptest::prelude::*;
    use serde::Serialize;
    use std::collections::BTreeMap;

    /// Covers every shape of our types, with unsorted members.
    #[derive(Clone, Debug, Serialize)]
    enum Shape {
        Unit,
        Number(i64),
        Text(Option<String>),
        List(Vec<(bool, Shape)>),
        Map(BTreeMap<String, Shape>),
        Named { z: Box<Shape>, a: u8 },
        Empty {},
    }

    const TEXT_PATTERN: &str = "[ab\"\\\\,é被～\u{20000}]{0,3}|[a-z]{0,20}[\n\u{7f}\u{301}\u{200b}\"a-z]?";

    fn shape_strategy() -> impl Strategy<Value = Shape> {
        let leaf = prop_oneof![
            Just(Shape::Unit),
            Just(Shape::Empty {}),
            prop_oneof![-9_i64..9, (1_i64 << 53) - 3..=1 << 53, -(1_i64 << 53)..3 - (1 << 53)].prop_map(Shape::Number),
            prop::option::of(TEXT_PATTERN).prop_map(Shape::Text),
        ];
        leaf.prop_recursive(3, 16, 4, |inner| {
            prop_oneof![
                prop::collection::vec((any::<bool>(), inner.clone()), 0..3).prop_map(Shape::List),
                prop::collection::btree_map(TEXT_PATTERN, inner.clone(), 0..5).prop_map(Shape::Map),
                (inner.prop_map(Box::new), any::<u8>()).prop_map(|(z, a)| Shape::Named { z, a }),
            ]
        })
    }

    fn case_count() -> u32 {
        #[expect(clippy::disallowed_methods, reason = "only a test reads the environment")]
        let is_long_run = std::env::var("SEALROAD_LONG").is_ok_and(|value| value == "1");
        if is_long_run { 20_000 } else { 1_000 }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(case_count()))]
        #[test]
        fn agrees_with_slow_path(shape in shape_strategy(), depth in 0_usize..12) {
            prop_assert_eq!(write(&shape, depth).map(String::into_bytes), to_bytes_slow(&shape, depth).ok());
        }
    }

    #[test]
    fn unusual_values_fall_back_to_slow_path() {
        #[derive(Serialize)]
        #[serde(tag = "a")]
        struct DuplicateKey {
            a: u8,
        }
        let raw = serde_json::value::to_raw_value(&1).unwrap();
        let written = [
            write(&DuplicateKey { a: 1 }, 9),
            write(&raw, 9),
            write(&1.0, 9),
            write(&BTreeMap::from([(1, 1)]), 9),
        ];
        assert_eq!(written, [None, None, None, None]);
    }
}
