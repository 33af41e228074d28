//! Determines a record's effects by comparing its subjects before and after.

use app::{ErrorCode, Result};
use ledger::{Hash, Record, Subject, Time};
use node::Node;
use serde::Serialize;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use systems::contracts::evaluate::clause_outcome;
use systems::contracts::records::Side;
use systems::credit::score::{Model, Profile};
use systems::{CommittedRecord, Payload, State};

/// A subject that a record changed.
#[derive(Clone, Debug, Serialize)]
pub(super) struct ChangedSubject {
    pub(super) subject: Subject,
    #[serde(rename = "type")]
    pub(super) of: String,
    /// The earlier values of the changed members; null for a new subject.
    before: Value,
    after: Value,
}

/// Takes snapshots of subjects. Credit files are read incrementally.
pub(super) struct Snapshots<'a> {
    node: &'a Node,
    files: BTreeMap<Subject, (Profile, u64)>,
}

fn parse_payload(record: &Record) -> Option<Payload> {
    Payload::parse(record.kind(), record.body_json()).ok()
}

impl<'a> Snapshots<'a> {
    pub(super) const fn new(node: &'a Node) -> Self {
        let files = BTreeMap::new();
        Self { node, files }
    }

    /// Snapshots of subjects as of a time; null for one that does not exist yet.
    pub(super) fn take_all(&mut self, subjects: &[Subject], time: Time) -> Result<Vec<Value>> {
        subjects.iter().map(|subject| self.take_one(subject, time)).collect()
    }

    /// A subject's state plus derived values: a contract's clause results, or a credit file's facts.
    fn take_one(&mut self, subject: &Subject, time: Time) -> Result<Value> {
        let Some(entry) = self.node.entry(subject)? else {
            return Ok(Value::Null);
        };
        let mut seen = json!(*entry.state);
        let (name, derived) = match entry.state.as_ref() {
            State::Contract(contract) => {
                let owed = contract
                    .terms
                    .iter()
                    .map(|term| clause_outcome(term, contract, time).share.0);
                ("owed", json!(owed.collect::<Vec<_>>()))
            }
            State::Credit(_) => ("facts", self.credit_facts(subject, time)?),
            _ => return Ok(seen),
        };
        if let Value::Object(members) = &mut seen {
            members.insert(name.to_owned(), derived);
        }
        Ok(seen)
    }

    /// A party's credit facts as a seller and as a buyer.
    pub(super) fn credit_facts(&mut self, credit: &Subject, time: Time) -> Result<Value> {
        let node = self.node;
        let Some(party) = credit.owner() else {
            return Ok(Value::Null);
        };
        let new = || (Profile::new(party), 0);
        let (profile, read) = self.files.entry(credit.clone()).or_insert_with(new);
        let find = |id: &Hash| parse_payload(&node.record(id).ok()??.record);
        for stored in node.history(credit, *read, u32::MAX)? {
            if let Some(payload) = parse_payload(&stored.record) {
                let committed = CommittedRecord {
                    record: &stored.record,
                    payload: &payload,
                    height: stored.height,
                    time: stored.time,
                };
                profile
                    .add(&committed, find)
                    .map_err(|missing| ErrorCode::BadRecord.with("what", missing))?;
            }
            *read += 1;
        }
        let [seller, buyer] = [Side::Seller, Side::Buyer].map(|side| profile.facts(side, time, Model::Three));
        Ok(json!({ "seller": seller, "buyer": buyer }))
    }
}

/// The subjects whose snapshots differ, each with the differences.
pub(super) fn compare_snapshots(subjects: &[Subject], before: Vec<Value>, after: Vec<Value>) -> Vec<ChangedSubject> {
    let pairs = before.into_iter().zip(after);
    let moved = subjects
        .iter()
        .zip(pairs)
        .filter(|(_, (before, after))| before != after);
    let moved = moved.map(|(subject, (before, after))| {
        let (before, after) = differing_members(before, after);
        ChangedSubject {
            subject: subject.clone(),
            of: subject.as_str().split(':').next().unwrap_or_default().to_owned(),
            before,
            after,
        }
    });
    moved.collect()
}

/// The members that differ between the two values.
fn differing_members(before: Value, after: Value) -> (Value, Value) {
    let (Value::Object(before), Value::Object(after)) = (&before, &after) else {
        return (before, after);
    };
    let differing = |one: &Map<String, Value>, other: &Map<String, Value>| {
        let members = one.iter().filter(|(name, value)| other.get(*name) != Some(*value));
        Value::Object(members.map(|(name, value)| (name.clone(), value.clone())).collect())
    };
    (differing(before, after), differing(after, before))
}
