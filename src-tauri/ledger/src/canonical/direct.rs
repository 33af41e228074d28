//! Writes the usual values in canonical form in one pass. Every state that a block changes is written so; writing it as JSON, sorting that and
//! checking it was a quarter of what a record costs that moves five rooms. Whatever is unusual, or has no canonical form, is left to the general
//! way, with which the tests compare this one.

use super::{check_characters, compare_keys, plain};
use crate::limits::{MAX_INTEGER, STATE_BYTES};
use serde::Serialize;
use serde::ser::{self, Impossible};
use std::cell::Cell;
use std::fmt::{Display, Error, Write};
use std::ops::Range;

type Done<T = ()> = Result<T, Error>;

thread_local! {
    /// Where values are written: it is large enough, and at hand.
    static SCRATCH: Cell<String> = const { Cell::new(String::new()) };
}

/// The canonical form, nested at most so deep.
pub(super) fn write<T: Serialize>(value: &T, max_depth: usize) -> Option<String> {
    let mut writer = Writer {
        out: SCRATCH.take(),
        members: Vec::with_capacity(32),
        deeper: max_depth,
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
    /// The members of all objects that are open, the innermost last.
    members: Vec<Member>,
    /// Levels that can still be opened.
    deeper: usize,
}

/// Where a member stands in what is written.
struct Member {
    /// Its key, without the quotes.
    key: Range<usize>,
    /// After its value and the comma that follows.
    end: usize,
}

impl Writer {
    fn put(&mut self, text: &str) -> Done {
        self.out.write_str(text)
    }

    /// Ends a string whose characters stand from `start` on.
    fn end_string(&mut self, start: usize) -> Done {
        let text = &self.out[start..];
        let rest = &text.as_bytes()[plain(text.as_bytes())..];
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
    fn open(&mut self, bracket: char) -> Done<Open<'_>> {
        self.deeper = self.deeper.checked_sub(1).ok_or(Error)?;
        self.out.push(bracket);
        Ok(Open {
            first: self.members.len(),
            writer: self,
        })
    }

    /// What stands from `start` on is a key.
    fn end_key(&mut self, start: usize) -> Done {
        if self.out.as_bytes().get(start) != Some(&b'"') {
            return Err(Error);
        }
        let key = start + 1..self.out.len() - 1;
        self.members.push(Member { key, end: 0 });
        self.put(":")
    }

    /// A key that is the name of a field in our sources, and needs no look.
    fn name(&mut self, name: &'static str) {
        self.out.push('"');
        let key = self.out.len()..self.out.len() + name.len();
        self.members.push(Member { key, end: 0 });
        self.out.push_str(name);
        self.out.push_str("\":");
    }

    fn end_member(&mut self) -> Done {
        self.out.push(',');
        self.members.last_mut().ok_or(Error)?.end = self.out.len();
        Ok(())
    }

    /// Closes the object whose members begin with the `first`, and puts them in order.
    fn end_object(&mut self, first: usize) -> Done {
        let (out, members) = (&mut self.out, &mut self.members[first..]);
        let order = |one: &Member, other: &Member| compare_keys(&out[one.key.clone()], &out[other.key.clone()]);
        let ascend = |members: &[Member]| members.is_sorted_by(|one, next| order(one, next).is_lt());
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

    fn close(&mut self, bracket: &str) -> Done {
        if self.out.ends_with(',') {
            self.out.pop();
        }
        self.deeper += 1;
        self.put(bracket)
    }
}

/// An object or array that is being written.
struct Open<'a> {
    writer: &'a mut Writer,
    /// Place of its first member.
    first: usize,
}

/// Methods of a serializer that hand on to another, and those that give up.
macro_rules! methods {
    ($($name:ident($type:ty))+ => $other:ident) => {
        $(fn $name(self, value: $type) -> Done { self.$other(value.try_into().map_err(|_| Error)?) })+
    };
    ($($name:ident($($type:ty),+) -> $gives:ty;)+) => {
        $(fn $name(self, $(_: $type),+) -> Done<$gives> { Err(Error) })+
    };
}

impl<'a> ser::Serializer for &'a mut Writer {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Open<'a>;
    type SerializeTuple = Open<'a>;
    type SerializeMap = Open<'a>;
    type SerializeStruct = Open<'a>;
    type SerializeStructVariant = Open<'a>;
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

    fn serialize_bool(self, value: bool) -> Done {
        self.put(if value { "true" } else { "false" })
    }

    fn serialize_i64(self, value: i64) -> Done {
        if value.unsigned_abs() > MAX_INTEGER {
            return Err(Error);
        }
        self.put(itoa::Buffer::new().format(value))
    }

    fn serialize_str(self, text: &str) -> Done {
        self.out.push('"');
        self.out.push_str(text);
        self.end_string(self.out.len() - text.len())
    }

    fn collect_str<T: Display + ?Sized>(self, text: &T) -> Done {
        self.out.push('"');
        let start = self.out.len();
        write!(self.out, "{text}")?;
        self.end_string(start)
    }

    fn serialize_unit(self) -> Done {
        self.put("null")
    }

    fn serialize_none(self) -> Done {
        self.put("null")
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Done {
        value.serialize(self)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &'static str, value: &T) -> Done {
        value.serialize(self)
    }

    fn serialize_unit_variant(self, _: &'static str, _: u32, variant: &'static str) -> Done {
        self.serialize_str(variant)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        value: &T,
    ) -> Done {
        self.collect_map([(variant, value)])
    }

    fn serialize_seq(self, _: Option<usize>) -> Done<Open<'a>> {
        self.open('[')
    }

    fn serialize_tuple(self, _: usize) -> Done<Open<'a>> {
        self.open('[')
    }

    fn serialize_map(self, _: Option<usize>) -> Done<Open<'a>> {
        self.open('{')
    }

    fn serialize_struct(self, name: &'static str, _: usize) -> Done<Open<'a>> {
        // By such a name serde_json marks text that is JSON already.
        if name.starts_with('$') {
            Err(Error)
        } else {
            self.open('{')
        }
    }

    fn serialize_struct_variant(self, _: &'static str, _: u32, variant: &'static str, _: usize) -> Done<Open<'a>> {
        self.open('{')?.writer.serialize_str(variant)?;
        self.put(":")?;
        self.open('{')
    }
}

impl ser::SerializeSeq for Open<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        value.serialize(&mut *self.writer)?;
        self.writer.put(",")
    }

    fn end(self) -> Done {
        self.writer.close("]")
    }
}

impl ser::SerializeTuple for Open<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        ser::SerializeSeq::serialize_element(self, value)
    }

    fn end(self) -> Done {
        self.writer.close("]")
    }
}

impl ser::SerializeMap for Open<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Done {
        let start = self.writer.out.len();
        key.serialize(&mut *self.writer)?;
        self.writer.end_key(start)
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        value.serialize(&mut *self.writer)?;
        self.writer.end_member()
    }

    fn end(self) -> Done {
        self.writer.end_object(self.first)
    }
}

impl ser::SerializeStruct for Open<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> Done {
        self.writer.name(key);
        ser::SerializeMap::serialize_value(self, value)
    }

    fn end(self) -> Done {
        self.writer.end_object(self.first)
    }
}

impl ser::SerializeStructVariant for Open<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> Done {
        ser::SerializeStruct::serialize_field(self, key, value)
    }

    fn end(self) -> Done {
        self.writer.end_object(self.first)?;
        self.writer.close("}")
    }
}

#[cfg(test)]
mod tests {
    use super::write;
    use crate::canonical::general;
    use proptest::prelude::*;
    use serde::Serialize;
    use std::collections::BTreeMap;

    /// All shapes that our types have, their members out of order.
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

    const TEXT: &str = "[ab\"\\\\,é被～\u{20000}]{0,3}|[a-z]{0,20}[\n\u{7f}\u{301}\u{200b}\"a-z]?";

    fn shapes() -> impl Strategy<Value = Shape> {
        let leaf = prop_oneof![
            Just(Shape::Unit),
            Just(Shape::Empty {}),
            prop_oneof![-9_i64..9, (1_i64 << 53) - 3..=1 << 53, -(1_i64 << 53)..3 - (1 << 53)].prop_map(Shape::Number),
            prop::option::of(TEXT).prop_map(Shape::Text),
        ];
        leaf.prop_recursive(3, 16, 4, |inner| {
            prop_oneof![
                prop::collection::vec((any::<bool>(), inner.clone()), 0..3).prop_map(Shape::List),
                prop::collection::btree_map(TEXT, inner.clone(), 0..5).prop_map(Shape::Map),
                (inner.prop_map(Box::new), any::<u8>()).prop_map(|(z, a)| Shape::Named { z, a }),
            ]
        })
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(20_000))]
        #[test]
        fn writes_and_refuses_what_the_general_way_does(shape in shapes(), depth in 0_usize..12) {
            prop_assert_eq!(write(&shape, depth).map(String::into_bytes), general(&shape, depth).ok());
        }
    }

    #[test]
    fn what_is_unusual_is_left_to_the_general_way() {
        #[derive(Serialize)]
        #[serde(tag = "a")]
        struct Twice {
            a: u8,
        }
        let raw = serde_json::value::to_raw_value(&1).unwrap();
        let written = [
            write(&Twice { a: 1 }, 9),
            write(&raw, 9),
            write(&1.0, 9),
            write(&BTreeMap::from([(1, 1)]), 9),
        ];
        assert_eq!(written, [None, None, None, None]);
    }
}
