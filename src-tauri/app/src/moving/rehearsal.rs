//! Runs copies through the rules of an alliance, in memory.

use super::root_key::new_party;
use base::error::{Result, UserError};
use ledger::{Hash, Record, Subject, Time, Validator, ValidatorSet};
use std::collections::{BTreeMap, HashMap};
use systems::{Alliance, BlockContext, Context, Entry, RuleSet, ValidatedPayload};
use workspace::open_ledger::Workspace;

/// An empty alliance that has admitted the firm.
pub(super) struct Rehearsal {
    alliance: Alliance,
    time: Time,
    entries: HashMap<Subject, Entry>,
    records: HashMap<Hash, Record>,
}

impl Rehearsal {
    pub(super) fn new(old: &Workspace) -> Result<Self> {
        // An operator needs no admission.
        let party = new_party(old)?;
        let operator = Validator {
            key: *party.root_key(),
            party,
            weight: 1,
        };
        Ok(Self {
            alliance: Alliance {
                profile: ledger::validators::Profile::Alliance,
                validators: ValidatorSet::new(vec![operator]).map_err(UserError::bad_reply)?,
                rules: RuleSet::Three,
            },
            time: old.clock.now(),
            entries: HashMap::new(),
            records: HashMap::new(),
        })
    }

    /// Checks the next record, and applies it even if it is refused, so that those after it are judged on their own.
    pub(super) fn play(&mut self, record: &Record) -> Result<()> {
        let payload = ValidatedPayload::parse(record)?;
        let author = Subject::party(record.party());
        let named = record.subjects().iter().chain(record.reads()).chain([&author]);
        let entries: BTreeMap<Subject, Entry> = named
            .filter_map(|subject| Some((subject.clone(), self.entries.get(subject)?.clone())))
            .collect();
        let earlier = payload.records_to_read(record).iter();
        let records: Vec<Record> = earlier.filter_map(|id| self.records.get(id).cloned()).collect();
        let (height, time, alliance) = (self.records.len() as u64 + 1, self.time, &self.alliance);
        let context = Context {
            height,
            time,
            alliance,
            entries: &entries,
            records: &records,
            has_all_records: true,
        };
        let verdict = systems::check(record, &payload, &context);
        let at = BlockContext { height, time, alliance };
        for subject in record.subjects() {
            let entry = Entry::after(entries.get(subject), subject, record, &payload, &at);
            self.entries.insert(subject.clone(), entry);
        }
        self.records.insert(record.id(), record.clone());
        Ok(verdict?)
    }
}
