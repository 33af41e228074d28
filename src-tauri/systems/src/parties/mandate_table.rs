//! Writes a party's mandates as a list while that fits its state, and as a table after that (protocol section 3).
//!
//! Only rule set 4 lets a list outgrow the state, so the form needs no gate, and earlier verifiers read the states of
//! all other firms.

use super::records::Holder;
use super::state::Mandate;
use ledger::Time;
use ledger::mandate::KEY_PREFIX;
use serde::de::value::{MapAccessDeserializer, SeqAccessDeserializer};
use serde::de::{Error, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// Bytes for the mandates in either form. The profile needs another 2,600 of the state's 16,384.
pub(super) const MAX_BYTES: usize = 13_500;
/// A row without its label, even after a renewal and a theft: a key of 48 characters, a scope of 2 digits, two heights
/// of 12, two times of 15, and punctuation.
pub(super) const ROW_BYTES: usize = 117;
/// A scope without its kinds.
const SCOPE_BYTES: usize = 31;
/// A table without rows and scopes.
const EMPTY_TABLE_BYTES: usize = 23;

/// What the mandates of one role have in common.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Scope {
    holder: Option<Holder>,
    kinds: Vec<String>,
}

/// Key, position of the scope, `from`, `revoked`, `until`, `suspected_since` and label.
type Row = (String, usize, u64, Option<u64>, Option<i64>, Option<i64>, String);

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Table {
    rows: Vec<Row>,
    scopes: Vec<Scope>,
}

/// The position of a mandate's scope, which is added if it is new.
fn intern_scope(scopes: &mut Vec<Scope>, mandate: &Mandate) -> usize {
    let is_same = |scope: &Scope| scope.holder == mandate.holder && scope.kinds == mandate.kinds;
    if let Some(position) = scopes.iter().position(is_same) {
        return position;
    }
    scopes.push(Scope {
        holder: mandate.holder,
        kinds: mandate.kinds.clone(),
    });
    scopes.len() - 1
}

impl Table {
    fn of(mandates: &[Mandate]) -> Self {
        let mut rows = Vec::new();
        let mut scopes = Vec::new();
        for mandate in mandates {
            rows.push((
                mandate.key.to_string().trim_start_matches(KEY_PREFIX).to_owned(),
                intern_scope(&mut scopes, mandate),
                mandate.from,
                mandate.revoked,
                mandate.until.map(Time::millis),
                mandate.suspected_since.map(Time::millis),
                mandate.label.clone(),
            ));
        }
        Self { rows, scopes }
    }

    fn into_mandates(self) -> Option<Vec<Mandate>> {
        let mut mandates = Vec::new();
        for (key, position, from, revoked, until, suspected_since, label) in self.rows {
            let scope = self.scopes.get(position)?;
            mandates.push(Mandate {
                from,
                holder: scope.holder,
                key: format!("{KEY_PREFIX}{key}").parse().ok()?,
                kinds: scope.kinds.clone(),
                label,
                revoked,
                suspected_since: suspected_since.map(Time::from_millis).transpose().ok()?,
                until: until.map(Time::from_millis).transpose().ok()?,
            });
        }
        Some(mandates)
    }
}

fn kinds_bytes(kinds: &[String]) -> usize {
    kinds.iter().map(|kind| kind.len() + 3).sum()
}

/// An upper bound on the bytes of the list, which no renewal or revocation changes.
pub(super) fn list_bytes<'a>(mandates: impl Iterator<Item = &'a Mandate>) -> usize {
    mandates
        .map(|mandate| 310 + kinds_bytes(&mandate.kinds) + 2 * mandate.label.len())
        .sum()
}

/// Likewise for the table.
pub(super) fn table_bytes<'a>(mandates: impl Iterator<Item = &'a Mandate>) -> usize {
    let mut bytes = EMPTY_TABLE_BYTES;
    let mut scopes = Vec::new();
    for mandate in mandates {
        intern_scope(&mut scopes, mandate);
        let escapes = mandate.label.matches(['"', '\\']).count();
        bytes += ROW_BYTES + mandate.label.len() + escapes;
    }
    for scope in &scopes {
        bytes += SCOPE_BYTES + kinds_bytes(&scope.kinds);
    }
    bytes
}

pub(super) fn serialize<S: Serializer>(mandates: &[Mandate], to: S) -> Result<S::Ok, S::Error> {
    if list_bytes(mandates.iter()) <= MAX_BYTES {
        mandates.serialize(to)
    } else {
        Table::of(mandates).serialize(to)
    }
}

pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<Mandate>, D::Error> {
    from.deserialize_any(ListOrTable)
}

struct ListOrTable;

impl<'de> Visitor<'de> for ListOrTable {
    type Value = Vec<Mandate>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a list or table of mandates")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
        Vec::deserialize(SeqAccessDeserializer::new(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, members: A) -> Result<Self::Value, A::Error> {
        let table = Table::deserialize(MapAccessDeserializer::new(members))?;
        table
            .into_mandates()
            .ok_or_else(|| A::Error::custom("malformed row of mandates"))
    }
}
