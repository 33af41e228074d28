//! Checks the canonical form of a record and parses it in one pass, if all but its body is ASCII without escapes.
//! Anything else falls back to [`canonical::check`] and serde, which also report the errors. This module must accept
//! nothing that they refuse.

use super::{WireProof, WireRecord};
use crate::canonical;
use crate::commitment::Commitment;
use crate::ids::Subject;
use crate::limits;
use std::collections::BTreeMap;
use std::str::FromStr;

struct Cursor<'a>(&'a str);

impl<'a> Cursor<'a> {
    fn skip(&mut self, text: &str) -> Option<()> {
        self.0 = self.0.strip_prefix(text)?;
        Some(())
    }

    /// Reads a canonical value that may be nested as deep as a member of the record.
    fn read_value(&mut self) -> Option<&'a str> {
        let end = canonical::check_first_value(self.0, limits::DEPTH - 1).ok()?;
        let (value, rest) = self.0.split_at_checked(end)?;
        self.0 = rest;
        Some(value)
    }

    /// Reads a string of printable ASCII without escapes, which is always canonical.
    fn read_string(&mut self) -> Option<&'a str> {
        let inside = self.0.strip_prefix('"')?;
        let plain = canonical::plain_prefix_len(inside.as_bytes());
        let mut further = inside.as_bytes().get(plain..)?.iter();
        let end = plain + further.position(|byte| matches!(byte, b'"' | b'\\' | 0x00..=0x1F | 0x7F..))?;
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

    fn read_seen_turns(&mut self) -> Option<BTreeMap<Subject, u64>> {
        let mut seen = BTreeMap::<Subject, u64>::new();
        self.skip("{")?;
        while self.skip("}").is_none() {
            if !seen.is_empty() {
                self.skip(",")?;
            }
            let subject: Subject = self.read_parsed()?;
            // For ASCII, the order of bytes is the canonical one.
            if seen.last_key_value().is_some_and(|(previous, _)| *previous >= subject) {
                return None;
            }
            self.skip(":")?;
            seen.insert(subject, self.read_value()?.parse().ok()?);
        }
        Some(seen)
    }

    fn read_proof(&mut self) -> Option<WireProof<'a>> {
        self.skip(r#"{"cryptosuite":"#)?;
        let cryptosuite = self.read_string()?;
        self.skip(r#","proofPurpose":"#)?;
        let proof_purpose = self.read_string()?;
        self.skip(r#","proofValue":"#)?;
        let proof_value = self.read_string()?;
        self.skip(r#","type":"#)?;
        let kind = self.read_string()?;
        self.skip(r#","verificationMethod":"#)?;
        let verification_method = self.read_string()?;
        self.skip("}")?;
        Some(WireProof {
            cryptosuite,
            proof_purpose,
            proof_value,
            kind,
            verification_method,
        })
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

/// Parses the members of a record and of its proof, if the text is canonical and in the common form.
pub(super) fn parse_wire(text: &str) -> Option<(WireRecord<'_>, WireProof<'_>)> {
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
    let from_proof = cursor.0;
    let proof_members = cursor.read_proof()?;
    let proof = from_proof.get(..from_proof.len() - cursor.0.len())?;
    cursor.skip(r#","reads":"#)?;
    let reads = cursor.read_list(Cursor::read_parsed)?;
    cursor.skip(r#","refers":"#)?;
    let refers = cursor.read_list(Cursor::read_parsed)?;
    cursor.skip(r#","seen":"#)?;
    let seen = cursor.read_seen_turns()?;
    cursor.skip(r#","subjects":"#)?;
    let subjects = cursor.read_list(Cursor::read_parsed)?;
    cursor.skip(r#","until":"#)?;
    let until = cursor.read_parsed()?;
    (cursor.0 == "}").then_some(())?;
    let record = WireRecord {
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
        seen,
        subjects,
        until,
    };
    Some((record, proof_members))
}

#[cfg(test)]
mod tests;
