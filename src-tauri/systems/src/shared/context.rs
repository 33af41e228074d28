//! Inputs and outputs of validation: context, access sets and violations. They are plain data, never handles, so
//! validators and light nodes run the same rules.

use std::collections::BTreeMap;
use std::sync::Arc;

use ledger::{Commitment, Hash, Party, Profile, Record, Subject, Time, ValidatorSet};
use serde::Serialize;

use super::goods::PartyRef;
use crate::{RuleSet, State};

/// The result of a check.
pub type Result<T, E = Violation> = std::result::Result<T, E>;

/// A violated rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[error("{rule} at {field}")]
pub struct Violation {
    /// Code of the rule; [`crate::rules`] lists them all with reason and source.
    pub rule: &'static str,
    /// Path into the body (`packages.0.mark`), or a member of the record (`reads`); empty if no field is at fault.
    pub field: String,
    /// Arguments of the rule's message: `left`, `asked`, `unit` …
    pub values: BTreeMap<String, String>,
}

impl Violation {
    /// A violation of `rule` by `field`.
    pub fn new(rule: &'static str, field: impl Into<String>) -> Self {
        Self {
            rule,
            field: field.into(),
            values: BTreeMap::new(),
        }
    }

    /// `field` names a subject of the wrong type.
    pub(crate) fn subject_type(field: &str) -> Self {
        Self::new("shared.subject-type", field)
    }

    /// Adds a message argument.
    pub fn with(mut self, name: &str, value: impl ToString) -> Self {
        self.values.insert(name.to_owned(), value.to_string());
        self
    }

    /// Prefixes the field path with that of the enclosing object.
    pub(crate) fn with_prefix(mut self, prefix: &str) -> Self {
        self.field = if self.field.is_empty() {
            prefix.to_owned()
        } else {
            format!("{prefix}.{}", self.field)
        };
        self
    }
}

/// Fails with a violation unless `condition` is true.
pub(crate) fn require(condition: bool, rule: &'static str, field: &str) -> Result<()> {
    if condition {
        Ok(())
    } else {
        Err(Violation::new(rule, field))
    }
}

/// A rule with its code, rationale and source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Rule {
    /// The stable code, `system.name`.
    pub code: &'static str,
    /// The rationale.
    pub reason: &'static str,
    /// Standard, law, requirement (R-number) or protocol section.
    pub source: &'static str,
}

/// How a record writes a subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Access {
    /// The subject is a subscriber: it is notified of a record about another subject, and its own system decides the
    /// effect.
    Notify,
    /// Order does not matter, or the subject's own rules decide it, so no party can block another. Does not advance the
    /// turn. May create an unowned subject (`gs1:`, `container:`, `tracking:`, `alliance:`).
    Commuting,
    /// Like commuting, for a per-party subject that the first such record creates. For another party's subject, that
    /// party is read too.
    Upsert,
    /// Advances the subject's turn; the author must have seen the newest one.
    Exclusive,
    /// Creates the subject.
    Create,
}

/// One write of an access set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    /// The written subject.
    pub subject: Subject,
    /// The access mode.
    pub access: Access,
}

/// The subjects that a record writes and reads and the records it refers to. Each list is sorted and deduplicated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AccessSet {
    /// Written, 1–64.
    pub writes: Vec<Write>,
    /// Read, 0–64, none of them written.
    pub reads: Vec<Subject>,
    /// Records answered, accepted, corrected, 0–64.
    pub refers: Vec<Hash>,
}

impl AccessSet {
    /// The written subjects, sorted; the record's `subjects` must equal this.
    #[must_use]
    pub fn subjects(&self) -> Vec<Subject> {
        self.writes.iter().map(|write| write.subject.clone()).collect()
    }

    pub(crate) fn creates(&mut self, subject: Subject) {
        self.writes.push(Write {
            subject,
            access: Access::Create,
        });
    }

    pub(crate) fn writes_exclusive(&mut self, subject: &Subject) {
        self.writes.push(Write {
            subject: subject.clone(),
            access: Access::Exclusive,
        });
    }

    pub(crate) fn writes_commuting(&mut self, subject: &Subject) {
        self.writes.push(Write {
            subject: subject.clone(),
            access: Access::Commuting,
        });
    }

    pub(crate) fn upserts(&mut self, subject: Subject) {
        self.writes.push(Write {
            subject,
            access: Access::Upsert,
        });
    }

    /// Adds the subscribers as writes; see
    /// [`transitive_subscribers`](crate::shared::propagation::transitive_subscribers).
    ///
    /// # Errors
    /// `shared.subjects-many`.
    pub(crate) fn with_subscribers(mut self, subscribers: impl Iterator<Item = Subject>) -> Result<Self> {
        let access = Access::Notify;
        self.writes.extend(subscribers.map(|subject| Write { subject, access }));
        self.normalise()
    }

    pub(crate) fn reads(&mut self, subject: &Subject) {
        self.reads.push(subject.clone());
    }

    /// Reads the subject of a referenced party or partner, which must exist. The author's own is always in the context.
    pub(crate) fn reads_party(&mut self, who: &PartyRef, author: &Party) {
        match who {
            PartyRef::Party(party) if party == author => {}
            PartyRef::Party(party) => self.reads.push(Subject::party(party)),
            PartyRef::Partner(partner) => self.reads.push(partner.clone()),
        }
    }

    /// Sorts and deduplicates the lists. Of two access modes for one subject the stronger wins.
    ///
    /// # Errors
    /// `shared.subjects-many` above 64 subjects (protocol section 3).
    pub(crate) fn normalise(mut self) -> Result<Self> {
        self.writes
            .sort_by(|a, b| a.subject.cmp(&b.subject).then(b.access.cmp(&a.access)));
        self.writes.dedup_by(|next, previous| next.subject == previous.subject);
        self.reads.sort();
        self.reads.dedup();
        if !self.reads.is_empty() {
            let writes = &self.writes;
            self.reads
                .retain(|read| writes.binary_search_by(|write| write.subject.cmp(read)).is_err());
        }
        self.refers.sort();
        self.refers.dedup();
        let max = ledger::limits::SUBJECTS;
        if self.writes.len() > max || self.reads.len() > ledger::limits::READS {
            return Err(Violation::new("shared.subjects-many", "").with("most", max));
        }
        Ok(self)
    }
}

/// A subject's current state with its counters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The state that rules and third parties read.
    pub state: Arc<State>,
    /// How many records have written it, ≥ 1.
    pub count: u64,
    /// The number of exclusive writes, not counting its creation.
    pub turn: u64,
    /// Height of its last change.
    pub changed: u64,
}

impl Entry {
    /// A subject's entry after one more record, which is not checked.
    #[must_use]
    pub fn after(
        before: Option<&Self>,
        subject: &Subject,
        record: &Record,
        payload: &crate::ValidatedPayload,
        at: &BlockContext<'_>,
    ) -> Self {
        let state = crate::apply(
            before.map(|entry| &*entry.state),
            subject,
            record,
            payload.payload(),
            at,
        );
        let mut turns = record.subjects().iter().zip(payload.advances_turns());
        Self {
            state: Arc::new(state),
            count: before.map_or(0, |entry| entry.count) + 1,
            turn: before.map_or(0, |entry| entry.turn) + u64::from(turns.any(|turn| turn == (subject, true))),
            changed: at.height,
        }
    }
}

/// The network's governance at a height, as fixed by the headers rather than by any subject.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alliance {
    /// The profile from the genesis document.
    pub profile: Profile,
    /// The validators in force at the block's height.
    pub validators: ValidatorSet,
    /// The rule set that the block's header names.
    pub rules: RuleSet,
}

/// Everything that rules may read: the subjects written, those read, and those that authorise the author
/// ([`authority_subjects`](crate::authority_subjects)).
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// Height of the block that will contain the record.
    pub height: u64,
    /// Witnessed time of that block.
    pub time: Time,
    /// The network's governance.
    pub alliance: &'a Alliance,
    /// The subjects that exist.
    pub entries: &'a BTreeMap<Subject, Entry>,
    /// Those of [`records_to_read`](crate::ValidatedPayload::records_to_read) that precede this one on the ledger,
    /// and the newest record of each of its [`continued_subjects`](crate::brought::continued_subjects).
    pub records: &'a [Record],
    /// Whether this node holds every record. One that does not leaves a missing one to the validators.
    pub has_all_records: bool,
}

impl<'a> Context<'a> {
    /// A record that this one refers to; none if only the validators can tell.
    pub(crate) fn require_record(&self, id: &Hash, field: &str) -> Result<Option<&'a Record>> {
        let found = self.records.iter().find(|record| record.id() == *id);
        require(found.is_some() || !self.has_all_records, "shared.no-such-record", field).map(|()| found)
    }

    /// The state of a subject, if there is one.
    pub(crate) fn state(&self, subject: &Subject) -> Option<&'a State> {
        self.entries.get(subject).map(|entry| entry.state.as_ref())
    }

    /// Like [`Context::state`], but the subject must exist.
    pub(crate) fn require_state(&self, subject: &Subject, field: &str) -> Result<&'a State> {
        self.state(subject)
            .ok_or_else(|| Violation::new("shared.no-such-subject", field).with("subject", subject))
    }

    /// Whether `who` is `author`, directly or as a linked partner.
    pub(crate) fn is_same_party(&self, author: &Party, who: &PartyRef) -> bool {
        match who {
            PartyRef::Party(party) => party == author,
            PartyRef::Partner(partner) => self.state(partner).and_then(State::linked_party) == Some(*author),
        }
    }
}

/// The block in which a record is applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BlockContext<'a> {
    pub height: u64,
    /// Witnessed time of its block.
    pub time: Time,
    /// The network's governance.
    pub alliance: &'a Alliance,
}

/// A committed record as views read it.
#[derive(Clone, Copy, Debug)]
pub struct CommittedRecord<'a> {
    pub record: &'a Record,
    /// Its body.
    pub payload: &'a crate::Payload,
    /// Height of its block.
    pub height: u64,
    /// Witnessed time of its block.
    pub time: Time,
}

/// A callback with which views read other subjects' states.
pub type Lookup<'a> = dyn Fn(&Subject) -> Option<Arc<State>> + 'a;

/// The metadata of a signed record that the systems need in addition to its body.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RecordMeta<'a> {
    /// Its commitments to private fields.
    pub(crate) commits: &'a [Commitment],
    /// RecordId.
    pub(crate) id: Hash,
    /// The author.
    pub(crate) party: &'a Party,
    /// The signing key.
    pub(crate) key: &'a ledger::PublicKey,
    /// The network id.
    pub(crate) network: Hash,
}

impl<'a> RecordMeta<'a> {
    pub(crate) fn from_record(record: &'a Record) -> Self {
        Self {
            commits: record.commits(),
            id: record.id(),
            party: record.party(),
            key: record.key(),
            network: record.network(),
        }
    }

    /// The commitment to the private field of this name, if there is one.
    pub(crate) fn commitment(&self, name: &str) -> Option<Hash> {
        let found = self.commits.iter().find(|commitment| commitment.name == name);
        found.map(|commitment| commitment.hash)
    }
}

/// The subject's type, such as `lot` in `lot:did:key:…:L-1`, or the scheme of a public code.
#[must_use]
pub fn type_of(subject: &Subject) -> &str {
    subject.type_name()
}

/// Whether this party owns `subject`.
pub(crate) fn owned_by(subject: &Subject, party: &Party) -> bool {
    subject.owner() == Some(*party)
}
