//! Checks a light node's ledger: headers are certified, records are included in their blocks, and subjects match their
//! records.

use super::{Checker, LEDGER_FILE};
use crate::error::{NodeError, Result};
use ledger::history::Frontier;
use ledger::{Hash, Header, InclusionProof, Record, Subject, Trusted, ValidatorSet};

impl Checker {
    /// Checks a light node's headers, records and subjects. Returns the newest trusted header, if any.
    pub(super) fn check_light(&mut self) -> Result<Option<Header>> {
        let trusted = self.store.trusted_state()?;
        if trusted.as_ref().map(Trusted::genesis) != Some(&self.genesis) {
            self.report_ledger("what is trusted is of another network");
        }
        let newest = trusted.and_then(|trusted| trusted.header().cloned());
        let height = newest.as_ref().map_or(0, |header| header.height);
        if !self.store.scan_heights_are_valid(height)? {
            self.report_ledger("how far blocks were looked through, and offers named, is not known");
        }
        if !self.store.light_meta_is_intact()? {
            self.report_ledger("a note of what validators withhold is damaged");
        }
        for height in self.store.header_heights()? {
            let description = match self.is_header_valid(height) {
                Ok(true) => continue,
                Ok(false) => "the header is not the one that was certified".to_owned(),
                Err(error) => error.to_string(),
            };
            self.report_block(height, description);
        }
        for number in self.store.positioned_numbers()? {
            if let Err(error) = self.check_inclusion(number) {
                self.report_ledger(error.to_string());
            }
        }
        // A damaged record would also be reported for every subject it wrote.
        if self.faults.is_empty() {
            for subject in self.store.followed_subjects()? {
                if let Err(error) = self.check_followed_subject(&subject, height) {
                    self.report_ledger(error.to_string());
                }
            }
        }
        Ok(newest)
    }

    /// Whether a stored header is consistent. Directly trusted headers have a certificate and stored validator sets;
    /// the others were proved by later headers.
    fn is_header_valid(&self, height: u64) -> Result<bool> {
        let Some((row, block)) = self.store.read_block_row(height)?.zip(self.store.block(height)?) else {
            return Ok(false);
        };
        let header = &block.header;
        if (row.height, row.id, row.time, row.first, row.count) != (header.height, header.id(), header.time, 0, 0) {
            return Ok(false);
        }
        let Some(certificate) = &block.certificate else {
            return Ok(true);
        };
        let set = self.validators_at(height)?;
        let next = self.validators_at(height + 1)?;
        Ok(certificate.verify(header, &set).is_ok() && next.hash() == header.next_validators)
    }

    fn validators_at(&self, height: u64) -> Result<ValidatorSet> {
        let set = self.store.validators_at(height)?;
        Ok(set.unwrap_or_else(|| self.genesis.validators().clone()))
    }

    fn check_inclusion(&mut self, number: u64) -> Result<()> {
        let unplaced = || NodeError::damaged(LEDGER_FILE, format!("record number {number} is in no block"));
        let place = self.store.record_position(number)?.ok_or_else(unplaced)?;
        let at = (place.height, u32::try_from(place.index).unwrap_or(u32::MAX));
        let mut found = Err("it is missing".to_owned());
        let read = self.store.for_each_line(number, 1, |_, line| {
            found = Record::parse(line).map_err(|error| error.to_string());
        });
        let record = match read.map_err(|error| error.to_string()).and(found) {
            Ok(record) => record,
            Err(description) => {
                self.report_unparsable(at, number, &description);
                return Ok(());
            }
        };
        self.fields.check(&record, true);
        // An unreadable header was already reported.
        let block = self.store.block(place.height).ok().flatten();
        let is_included = block.is_some_and(|block| {
            let proof = InclusionProof {
                index: place.index,
                count: block.header.records_count,
                path: place.path,
            };
            proof.verify(&record.leaf(), &block.header.records_root)
        });
        let wrong = [
            (!is_included, "it is not at that position"),
            (record.verify_signature().is_err(), "its signature does not verify"),
            (
                !self.store.is_indexed(&record.id(), number)?,
                "it is not found by its id",
            ),
        ];
        for (_, description) in wrong.into_iter().filter(|(wrong, _)| *wrong) {
            self.report_record(at, Some(record.id()), description);
        }
        Ok(())
    }

    fn check_followed_subject(&mut self, subject: &Subject, newest: u64) -> Result<()> {
        if self.store.synced_height(subject)? > Some(newest) {
            let description = format!("how far subject {subject} was asked about is not known");
            self.report_ledger(description);
        }
        let certified = self.store.followed_value(subject)?;
        let Some(row) = self.store.subject(subject)? else {
            if certified.is_some() {
                self.report_ledger(format!("subject {subject} is missing"));
            }
            return Ok(()); // the subject has no records
        };
        let mut tree = Frontier::default();
        let mut changed = None;
        for number in self.store.contiguous_record_numbers(row.number)? {
            // A missing record shows up as a tree mismatch.
            if let Ok(stored) = self.store.stored_record(number) {
                tree.push(&stored.record.id());
                changed = Some(stored.height);
            }
        }
        let state = self.store.state_bytes(subject)?.unwrap_or_default();
        let wrong = [
            (
                certified != Some(row.index_value(Hash::of(&state)).hash()),
                "is not what the validators certified",
            ),
            (
                tree != row.frontier || tree.count() != row.entry.count || changed != Some(row.entry.changed),
                "is not what its records make of it",
            ),
            (
                self.store.subject_name(subject)?.as_deref() != Some(subject.as_str()),
                "is stored under another name",
            ),
        ];
        for (_, description) in wrong.into_iter().filter(|(wrong, _)| *wrong) {
            self.report_fault(LEDGER_FILE, changed, None, format!("subject {subject} {description}"));
        }
        Ok(())
    }
}
