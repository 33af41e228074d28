//! The ledger state of one owner's grants to one reader.

use super::records::{grant_reader, grant_subject};
use crate::shared::context::{BlockContext, Lookup, RecordMeta};
use crate::shared::subject_state::SubjectState;
use crate::{Payload, State};
use ledger::bytes::{from_base64, to_base64};
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Maximum grants in force from one owner to one reader; packed, they take 14,668 of a state's 16,384 bytes.
pub const MAX_GRANTS: usize = 500;
/// Bytes of a subject's mark.
const MARK_BYTES: usize = 16;
/// Bytes of a packed grant: its mark, then six bytes of milliseconds.
const GRANT_BYTES: usize = MARK_BYTES + 6;

/// The beginning of a subject's index key.
type Mark = [u8; MARK_BYTES];

fn mark_of(subject: &Subject) -> Mark {
    subject.index_key().0.first_chunk().copied().unwrap_or_default()
}

/// The grants of one owner to one reader: `grant:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GrantState {
    /// The grants that were in force at its last record.
    grants: PackedGrants,
    /// The reader's party. The granted subjects are not linked, or evidence of the grants would include them.
    pub links: Vec<Subject>,
    pub reader: Party,
}

/// Each granted subject's mark with the grant's last moment, stored as base64 (protocol section 26).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
struct PackedGrants(BTreeMap<Mark, Option<Time>>);

impl From<PackedGrants> for String {
    fn from(grants: PackedGrants) -> Self {
        let mut bytes = Vec::with_capacity(grants.0.len() * GRANT_BYTES);
        for (mark, until) in grants.0 {
            let [_, _, millis @ ..] = until.map_or(0, Time::millis).to_be_bytes();
            bytes.extend(mark);
            bytes.extend(millis);
        }
        to_base64(&bytes)
    }
}

impl TryFrom<String> for PackedGrants {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let bytes = from_base64(&text).ok_or("grants are not base64")?;
        let (grants, rest) = bytes.as_chunks::<GRANT_BYTES>();
        let unpack =
            |&[mark @ .., a, b, c, d, e, f]: &[u8; GRANT_BYTES]| match i64::from_be_bytes([0, 0, a, b, c, d, e, f]) {
                0 => Some((mark, None)),
                millis => Time::from_millis(millis).ok().map(|until| (mark, Some(until))),
            };
        let grants: Option<BTreeMap<Mark, Option<Time>>> = grants.iter().map(unpack).collect();
        grants
            .filter(|_| rest.is_empty())
            .map(Self)
            .ok_or("a grant is malformed")
    }
}

/// Whether a grant with this last moment is in force.
pub(super) fn is_in_force(until: Option<Time>, now: Time) -> bool {
    until.is_none_or(|until| now <= until)
}

impl GrantState {
    /// The last moment of the grant of this subject, if it has one.
    #[must_use]
    pub fn expiry(&self, subject: &Subject) -> Option<Time> {
        self.grants.0.get(&mark_of(subject)).copied().flatten()
    }

    /// Whether a grant of this subject is in force.
    #[must_use]
    pub fn covers(&self, subject: &Subject, now: Time) -> bool {
        let until = self.grants.0.get(&mark_of(subject));
        until.is_some_and(|until| is_in_force(*until, now))
    }

    /// The number of grants in force.
    #[must_use]
    pub fn count(&self, now: Time) -> usize {
        self.grants.0.values().filter(|until| is_in_force(**until, now)).count()
    }
}

/// Whether a grant of `subject` by `owner` to `reader` is in force. The caller must know that `owner` is a party to the
/// subject.
#[must_use]
pub fn is_granted(owner: &Party, reader: &Party, subject: &Subject, now: Time, lookup: &Lookup<'_>) -> bool {
    let state = lookup(&grant_subject(owner, reader));
    matches!(state.as_deref(), Some(State::Grant(grants)) if grants.covers(subject, now))
}

impl SubjectState for GrantState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
        if !matches!(payload, Payload::GrantGiven(_)) {
            return None;
        }
        let reader = grant_reader(subject)?;
        let empty = Self {
            grants: PackedGrants::default(),
            links: vec![Subject::party(&reader)],
            reader,
        };
        Some(empty.apply(subject, meta, payload, at))
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::GrantGiven(record) => next.grants.0.insert(mark_of(&record.subject), record.until),
            Payload::GrantEnded(record) => next.grants.0.remove(&mark_of(&record.subject)),
            _ => return next,
        };
        next.grants.0.retain(|_, until| is_in_force(*until, at.time));
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}
