//! Holds outbox records back from the validators until their private fields are stored (`docs/protocol.md`, section
//! 24), and an amendment until the one before it is confirmed.

use crate::error::Result;
use ledger::{Hash, Record, Subject};
use std::collections::BTreeSet;
use systems::shared::amendment::amended_subject;

/// Decides which records may not be submitted yet.
pub trait SubmissionGate: Send + Sync {
    /// Whether this record has a private field that is not stored yet.
    fn holds(&self, record: &Record) -> Result<bool>;
}

/// The outbox records that the gate holds or that are `waiting`, and those that depend on them.
pub fn held_records(gate: &dyn SubmissionGate, outbox: &[Record], waiting: &BTreeSet<Hash>) -> BTreeSet<Hash> {
    let mut held = BTreeSet::new();
    let mut written: BTreeSet<&Subject> = BTreeSet::new();
    let mut amended = BTreeSet::new();
    for record in outbox {
        // If a colleague's amendment took the revision of our first, validators would accept our second on top of it.
        // Brought ones have no rival, and must keep their order.
        let follows_amendment = !systems::brought::is_brought(record)
            && amended_subject(record).is_some_and(|subject| !amended.insert(subject));
        let depends = !held.is_empty() && {
            let author = Subject::party(record.party());
            let mut named = record.subjects().iter().chain(record.reads()).chain([&author]);
            named.any(|subject| written.contains(subject)) || record.refers().iter().any(|id| held.contains(id))
        };
        // After a read error the record waits for the next attempt.
        if depends || follows_amendment || waiting.contains(&record.id()) || gate.holds(record).unwrap_or(true) {
            held.insert(record.id());
            written.extend(record.subjects().iter().filter(|subject| !systems::is_sink(subject)));
        }
    }
    held
}

/// The `ready` records that change nothing which an earlier, held one reads. Among the work that goes back to a restored
/// main computer, a revocation would otherwise overtake the records of its key.
pub fn without_overtaking(outbox: &[Record], ready: &[Record]) -> Vec<Record> {
    let ready: BTreeSet<Hash> = ready.iter().map(Record::id).collect();
    let mut read = BTreeSet::new();
    let mut sent = Vec::new();
    for record in outbox {
        if !ready.contains(&record.id()) {
            read.extend(record.reads().iter().cloned().chain([Subject::party(record.party())]));
        } else if record.subjects().iter().any(|subject| read.contains(subject)) {
            break;
        } else {
            sent.push(record.clone());
        }
    }
    sent
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{Party, RecordDraft, SecretKey, Time};

    struct HoldOne(Hash);

    impl SubmissionGate for HoldOne {
        fn holds(&self, record: &Record) -> Result<bool> {
            Ok(record.id() == self.0)
        }
    }

    fn record(nonce: u8, writes: &[&str], reads: &[&str]) -> Record {
        let key = SecretKey::from_seed(&[7; 32]);
        let party = Party::of(key.public());
        let subjects = |types: &[&str]| -> Vec<Subject> {
            types
                .iter()
                .map(|name| Subject::owned(name, &party, "1").unwrap())
                .collect()
        };
        let draft = RecordDraft {
            network: Hash::of(b"network"),
            kind: "test.sample.1".parse().unwrap(),
            party,
            subjects: subjects(writes),
            reads: subjects(reads),
            seen: std::collections::BTreeMap::new(),
            refers: Vec::new(),
            claimed: Time::MIN,
            until: Time::MIN.plus_millis(1_000),
            nonce: [nonce; 16],
            body: serde_json::json!({}),
            commits: Vec::new(),
        };
        draft.sign(&key).unwrap()
    }

    #[test]
    fn change_of_what_a_held_record_reads_waits() {
        let outbox = [
            record(1, &["lot"], &["product"]),
            record(2, &["order"], &[]),
            record(3, &["product"], &[]),
        ];
        assert_eq!(without_overtaking(&outbox, &outbox[1..]), outbox[1..2]);
    }

    #[test]
    fn dependent_records_wait_and_others_do_not() {
        let outbox = [
            record(1, &["order"], &[]),
            record(2, &["credit", "invoice"], &["order"]),
            record(3, &["finance"], &["invoice"]),
            record(4, &["guarantee"], &["finance"]),
            record(5, &["credit", "lot"], &[]),
        ];
        let held = held_records(&HoldOne(outbox[1].id()), &outbox, &BTreeSet::new());
        let waits = outbox.map(|record| held.contains(&record.id()));
        assert_eq!(waits, [false, true, true, true, false]);
    }
}
