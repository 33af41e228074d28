//! A fast parser for the common form of a record: no escapes. Anything else falls back to serde,
//! which also reports the errors, so this module affects only speed.

use super::{WireProof, WireRecord};
use crate::canonical;
use crate::commitment::Commitment;
use crate::ids::Subject;
use std::collections::BTreeMap;
use std::str::FromStr;

struct Cursor<'a>(&'a str);

impl<'a> Cursor<'a> {
    fn skip(&mut self, text: &str) -> Option<()> {
        self.0 = self.0.strip_prefix(text)?;
        Some(())
    }

    fn read_value(&mut self) -> Option<&'a str> {
        let end = canonical::skip_value(self.0.as_bytes(), 0)?;
        let (value, rest) = self.0.split_at_checked(end)?;
        self.0 = rest;
        Some(value)
    }

    /// Reads a string that contains no escapes.
    fn read_string(&mut self) -> Option<&'a str> {
        let inside = self.0.strip_prefix('"')?;
        let plain = canonical::plain_prefix_len(inside.as_bytes());
        let mut further = inside.as_bytes().get(plain..)?.iter();
        let end = plain + further.position(|byte| matches!(byte, b'"' | b'\\'))?;
        let (text, rest) = inside.split_at_checked(end)?;
        self.0 = rest.strip_prefix('"')?;
        Some(text)
    }

    fn read_parsed<T: FromStr>(&mut self) -> Option<T> {
        self.read_string()?.parse().ok()
    }

    fn read_commitment(&mut self) -> Option<Commitment> {
        self.skip(r#"{"hash":"#)?;
        let hash = self.read_parsed()?;
        self.skip(r#","name":"#)?;
        let name = self.read_string()?.to_owned();
        self.skip("}").map(|()| Commitment { hash, name })
    }

    fn read_list<T>(&mut self, read: impl Fn(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        let mut list = Vec::new();
        self.skip("[")?;
        if self.skip("]").is_some() {
            return Some(list);
        }
        loop {
            list.push(read(self)?);
            if self.skip("]").is_some() {
                return Some(list);
            }
            self.skip(",")?;
        }
    }
}

/// Parses the members of a canonical record, if all are present and in the common form.
pub(super) fn parse_wire(text: &str) -> Option<WireRecord<'_>> {
    let mut cursor = Cursor(text);
    cursor.skip(r#"{"body":"#)?;
    let body = cursor.read_value()?;
    cursor.skip(r#","claimed":"#)?;
    let claimed = cursor.read_parsed()?;
    let commits = match cursor.skip(r#","commits":"#) {
        Some(()) => Some(cursor.read_list(Cursor::read_commitment)?),
        None => None,
    };
    cursor.skip(r#","kind":"#)?;
    let kind = cursor.read_parsed()?;
    cursor.skip(r#","network":"#)?;
    let network = cursor.read_parsed()?;
    cursor.skip(r#","nonce":"#)?;
    let nonce = crate::hash::decode_lower_hex(cursor.read_string()?)?;
    cursor.skip(r#","party":"#)?;
    let party = cursor.read_parsed()?;
    cursor.skip(r#","proof":"#)?;
    let proof = cursor.read_value()?;
    cursor.skip(r#","reads":"#)?;
    let reads = cursor.read_list(Cursor::read_parsed)?;
    cursor.skip(r#","refers":"#)?;
    let refers = cursor.read_list(Cursor::read_parsed)?;
    cursor.skip(r#","seen":"#)?;
    let seen = cursor.read_value()?;
    cursor.skip(r#","subjects":"#)?;
    let subjects = cursor.read_list(Cursor::read_parsed)?;
    cursor.skip(r#","until":"#)?;
    let until = cursor.read_parsed()?;
    (cursor.0 == "}").then_some(())?;
    Some(WireRecord {
        body,
        claimed,
        commits,
        kind,
        network,
        nonce,
        party,
        proof,
        reads,
        refers,
        seen: self::parse_seen_turns(seen, &subjects)?,
        subjects,
        until,
    })
}

/// Parses the `seen` turns. Their subjects are among the written ones and share their allocation.
fn parse_seen_turns(text: &str, subjects: &[Subject]) -> Option<BTreeMap<Subject, u64>> {
    let mut seen = BTreeMap::new();
    let mut cursor = Cursor(text);
    cursor.skip("{")?;
    while cursor.0 != "}" {
        if !seen.is_empty() {
            cursor.skip(",")?;
        }
        let name = cursor.read_string()?;
        // Use binary search: the count is checked later, and untrusted input may list thousands.
        let at = subjects.binary_search_by(|subject| subject.as_str().cmp(name)).ok()?;
        cursor.skip(":")?;
        seen.insert(subjects.get(at)?.clone(), cursor.read_value()?.parse().ok()?);
    }
    Some(seen)
}

/// Parses the members of a proof in the same way.
pub(super) fn parse_wire_proof(text: &str) -> Option<WireProof<'_>> {
    let mut cursor = Cursor(text);
    cursor.skip(r#"{"cryptosuite":"#)?;
    let cryptosuite = cursor.read_string()?;
    cursor.skip(r#","proofPurpose":"#)?;
    let proof_purpose = cursor.read_string()?;
    cursor.skip(r#","proofValue":"#)?;
    let proof_value = cursor.read_string()?;
    cursor.skip(r#","type":"#)?;
    let kind = cursor.read_string()?;
    cursor.skip(r#","verificationMethod":"#)?;
    let verification_method = cursor.read_string()?;
    (cursor.0 == "}").then_some(WireProof {
        cryptosuite,
        proof_purpose,
        proof_value,
        kind,
        verification_method,
    })
}
