//! Checks whether a key has a mandate to sign for a party (section 3 of `docs/protocol.md`).

use serde::Deserialize;
use serde_json::Value;

use crate::ids::{Kind, Party, Time};
use crate::keys::PublicKey;

/// What the keys in a table of mandates leave out.
pub const KEY_PREFIX: &str = "did:key:";

/// The mandate members of one entry of `keys` in a party's state; other members are ignored.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Entry {
    /// The key that may sign.
    pub key: PublicKey,
    /// `*`, `logistics.*` or `logistics.departed`.
    pub kinds: Vec<String>,
    /// Height of the block that granted the mandate; it is valid from the next.
    pub from: u64,
    /// Last header time at which it is valid; `None` means no expiry.
    #[serde(deserialize_with = "Option::deserialize")]
    pub until: Option<Time>,
    /// Height of the block that revoked it, the last in which it is valid.
    #[serde(deserialize_with = "Option::deserialize")]
    pub revoked: Option<u64>,
}

impl Entry {
    /// The entry that a row of a table stands for, if it is well-formed.
    fn from_row(row: &Value, scopes: &Value) -> Option<Self> {
        let [key, scope, from, revoked, until, ..] = row.as_array()?.as_slice() else {
            return None;
        };
        let scope = scopes.get(usize::deserialize(scope).ok()?)?;
        let until = Option::<i64>::deserialize(until).ok()?;
        Some(Self {
            key: format!("{KEY_PREFIX}{}", key.as_str()?).parse().ok()?,
            kinds: Vec::deserialize(scope.get("kinds")?).ok()?,
            from: from.as_u64()?,
            until: until.map(Time::from_millis).transpose().ok()?,
            revoked: Option::deserialize(revoked).ok()?,
        })
    }

    /// Whether this entry lets `key` sign a record of `kind` for `party` in the block of `height` and `time`.
    #[must_use]
    pub fn holds(&self, key: &PublicKey, party: &Party, kind: &Kind, height: u64, time: Time) -> bool {
        self.key == *key
            && (self.from < height || (self.from == height && self.key == *party.root_key()))
            && self.revoked.is_none_or(|revoked| height <= revoked)
            && self.until.is_none_or(|until| time <= until)
            && self.kinds.iter().any(|pattern| kind.matches(pattern))
    }
}

/// Whether `keys` in `party_state` lets `key` sign a record of `kind` in the block of `height` and `time`. An entry
/// without the five well-typed members grants nothing and does not affect the others.
#[must_use]
pub fn holds(party_state: &Value, key: &PublicKey, party: &Party, kind: &Kind, height: u64, time: Time) -> bool {
    let keys = &party_state["keys"];
    let authorises = |entry: Entry| entry.holds(key, party, kind, height, time);
    if let Some(rows) = keys["rows"].as_array() {
        // Parsing a key checks its point, which is too slow for every row.
        let signer = key.to_string();
        let of_signer = rows
            .iter()
            .filter(|row| row[0].as_str() == signer.strip_prefix(KEY_PREFIX));
        return of_signer
            .filter_map(|row| Entry::from_row(row, &keys["scopes"]))
            .any(authorises);
    }
    let entries = keys.as_array().into_iter().flatten();
    entries
        .filter_map(|entry| Entry::deserialize(entry).ok())
        .any(authorises)
}
