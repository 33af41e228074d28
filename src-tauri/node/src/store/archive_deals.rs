//! Finds the archived deals that the validators must have before they can judge a new record.

use super::archive::Archive;
use crate::error::Result;
use crate::store::{Sql, Store, from_sql_int};
use ledger::{Hash, Party, Record, Subject};
use std::collections::BTreeSet;
use systems::{HasSubjectType, KindId, Payload, State, SubjectType};

impl Archive {
    /// Of the deals that write a subject, or of all, those that are not wholly on the ledger.
    pub(crate) fn unbrought_deals(&self, store: &Store, subject: Option<&Subject>) -> Result<BTreeSet<u32>> {
        let deals = match subject {
            Some(subject) => self
                .connection
                .query_column("SELECT deal FROM deals WHERE subject = ?1", [subject.as_str()])?,
            None => self
                .connection
                .query_column("SELECT DISTINCT deal FROM records WHERE deal > 0", [])?,
        };
        let mut unbrought = BTreeSet::new();
        for deal in deals {
            if !self.missing_positions(store, deal, 1)?.is_empty() {
                unbrought.insert(deal);
            }
        }
        Ok(unbrought)
    }

    fn missing_positions(&self, store: &Store, deal: u32, limit: usize) -> Result<Vec<u64>> {
        let mut missing = Vec::new();
        if self.brought.borrow().contains(&deal) {
            return Ok(missing);
        }
        let sql = "SELECT number, id FROM records WHERE deal = ?1 ORDER BY number";
        for (position, id) in self
            .connection
            .query_all(sql, [deal], |row| Ok((row.get(0)?, Hash(row.get(1)?))))?
        {
            if missing.len() < limit && store.without_archive(|| store.record_number(&id))?.is_none() {
                missing.push(from_sql_int(position));
            }
        }
        if missing.is_empty() {
            self.brought.borrow_mut().insert(deal);
        }
        Ok(missing)
    }

    /// The first records of these deals that the ledger lacks.
    pub(crate) fn missing_records(&self, store: &Store, deals: &BTreeSet<u32>, limit: usize) -> Result<Vec<Record>> {
        let mut records = Vec::new();
        for deal in deals {
            if records.len() >= limit {
                break;
            }
            for position in self.missing_positions(store, *deal, limit - records.len())? {
                records.push(self.record(position)?);
            }
        }
        Ok(records)
    }

    /// The author of the copies, if there are any.
    pub(crate) fn firm(&self) -> Result<Option<Party>> {
        Ok(self.records(0, 1)?.pop().map(|first| *first.record.party()))
    }

    /// Whether the key that signed the copies is still the firm's root key.
    pub(crate) fn can_bring(&self, store: &Store) -> Result<bool> {
        let Some(party) = self.firm()? else { return Ok(true) };
        let firm = store.subject(&Subject::party(&party))?.map(|row| row.entry.state);
        Ok(!matches!(firm.as_deref(), Some(State::Party(firm)) if firm.root_key() != Some(party.root_key())))
    }

    /// The unbrought deals that a record builds on, or that the rules would refuse after it.
    pub(crate) fn deals_before(&self, store: &Store, record: &Record) -> Result<BTreeSet<u32>> {
        if record.kind().as_str() == KindId::RootReplaced.text() {
            return self.unbrought_deals(store, None);
        }
        let payload = Payload::parse(record.kind(), record.body_json()).ok();
        // Whoever gets a shared note must be able to read what it is about.
        let shared = payload.as_ref().and_then(Payload::annotation);
        let about = shared.filter(|note| note.shared_with.as_ref().is_some_and(|readers| !readers.is_empty()));
        let read = record.reads().iter().chain(about.map(|note| &note.about));
        let mut deals = BTreeSet::new();
        for subject in record
            .subjects()
            .iter()
            .chain(read.filter(|read| systems::brought::is_of_deal(read)))
        {
            if !subject.is_a(SubjectType::Product) || changes_unit(store, subject, payload.as_ref())? {
                deals.extend(self.unbrought_deals(store, Some(subject))?);
            }
        }
        Ok(deals)
    }
}

/// An order must have its products' units.
fn changes_unit(store: &Store, product: &Subject, payload: Option<&Payload>) -> Result<bool> {
    let Some(Payload::ProductAmended(amended)) = payload else {
        return Ok(false);
    };
    let state = store.subject(product)?.map(|row| row.entry.state);
    Ok(matches!(state.as_deref(), Some(State::Product(before)) if before.unit != amended.details.unit))
}
