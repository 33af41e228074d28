//! Salted commitments to private fields, and their opening (section 11 of `docs/protocol.md`).

use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

use crate::canonical::{self, CanonicalError};
use crate::hash::Hash;
use crate::limits::{COMMITMENT_NAME, OPENING_DEPTH};

/// A record's commitment to one private field: its name and salted hash.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "BTreeMap<String, String>")]
pub struct Commitment {
    /// SHA-256 over domain, salt, name and value.
    pub hash: Hash,
    /// 1–60 of `[a-z0-9_.-]`.
    pub name: String,
}

/// By default serde also reads a struct from an array of its values, which other implementations reject.
impl TryFrom<BTreeMap<String, String>> for Commitment {
    type Error = String;

    fn try_from(mut members: BTreeMap<String, String>) -> Result<Self, String> {
        let mut take = |name: &str| members.remove(name).ok_or_else(|| format!("missing field `{name}`"));
        let hash = take("hash")?;
        let name = take("name")?;
        match members.into_keys().next() {
            Some(unknown) => Err(format!("unknown field `{unknown}`")),
            None => hash
                .parse()
                .map(|hash| Self { hash, name })
                .map_err(|_| "bad hash".to_owned()),
        }
    }
}

/// What a commitment hashes.
#[derive(Serialize)]
struct Committed<'a> {
    name: &'a str,
    value: &'a Value,
}

impl Commitment {
    /// The commitment to `value` under `name` with 32 random bytes of salt, drawn by the caller and used once.
    ///
    /// # Errors
    /// If the value has no canonical form or is deeper than 8 levels.
    pub fn to(name: &str, value: &Value, salt: &Hash) -> Result<Self, CanonicalError> {
        canonical::to_bytes_within(value, OPENING_DEPTH)?;
        let content = canonical::to_bytes(&Committed { name, value })?;
        let hash = Hash::of_parts(&[b"sealroad-commitment.1", &[0], salt.as_bytes(), &[0], &content]);
        Ok(Self {
            hash,
            name: name.to_owned(),
        })
    }

    /// Whether the name is 1–60 of `[a-z0-9_.-]`.
    #[must_use]
    pub fn name_is_good(&self) -> bool {
        let allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"_.-".contains(&byte);
        (1..=COMMITMENT_NAME).contains(&self.name.len()) && self.name.bytes().all(allowed)
    }
}

/// A private field revealed to one verifier: name, value and salt, and the record that committed to it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Opening {
    /// The commitment's name.
    pub name: String,
    /// RecordId of the record that carries the commitment.
    pub record: Hash,
    /// The 32 bytes of salt.
    pub salt: Hash,
    /// The private value, at most 8 levels deep.
    pub value: Value,
}

impl Opening {
    /// Whether this opens `commitment`.
    #[must_use]
    pub fn opens(&self, commitment: &Commitment) -> bool {
        self.name == commitment.name
            && Commitment::to(&self.name, &self.value, &self.salt).is_ok_and(|computed| computed == *commitment)
    }
}
