//! Copies a record to another network, and points its references to the copies of earlier records.

use super::renaming::Renaming;
use crate::sign_again::references::update_fields;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Commitment, Hash, Opening, Record, RecordDraft};
use node::SpooledRecord;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;
use std::collections::HashMap;
use systems::brought::{self, Prefix};
use workspace::open_ledger::Workspace;
use workspace::records::compose::{SaltedFields, record_openings};

const HASH_DIGITS: usize = 64;

/// A record of the old ledger with its copy.
pub(crate) struct Pair {
    pub(super) original: Hash,
    pub(super) copy: SpooledRecord,
    /// Whether the alliance has the copy, or the archive that this computer has received.
    pub(super) is_confirmed: bool,
}

/// The new ids of records and the new hashes of commitments, by the old ones; and the new party, if it changes.
#[derive(Default)]
pub(crate) struct Copies(pub(crate) HashMap<Prefix, Hash>, pub(super) Option<Renaming>);

impl Copies {
    pub(crate) fn add(&mut self, original: &Record, copy: &Record) {
        self.0.insert(brought::prefix(&original.id()), copy.id());
        let changed = original
            .commits()
            .iter()
            .zip(copy.commits())
            .filter(|(old, new)| old.hash != new.hash);
        self.0
            .extend(changed.map(|(old, new)| (brought::prefix(&old.hash), new.hash)));
    }

    /// Replaces the hashes and the party in a text, also inside subjects and keys. The length stays the same.
    pub(crate) fn rewrite(&self, text: &str) -> String {
        let is_separator = |letter: char| !letter.is_ascii_hexdigit();
        let mut rewritten = String::with_capacity(text.len());
        for part in text.split_inclusive(is_separator) {
            let digits = part.trim_end_matches(is_separator);
            let old = (digits.len() == HASH_DIGITS)
                .then(|| digits.parse::<Hash>().ok())
                .flatten();
            match old.and_then(|old| self.0.get(&brought::prefix(&old))) {
                Some(new) => rewritten.extend([new.to_string().as_str(), &part[HASH_DIGITS..]]),
                None => match self.1.as_ref().and_then(|renaming| renaming.marks.get(digits)) {
                    Some(mark) => rewritten.extend([mark.as_str(), &part[digits.len()..]]),
                    None => rewritten.push_str(part),
                },
            }
        }
        match &self.1 {
            Some(renaming) => rewritten.replace(&renaming.former, &renaming.party),
            None => rewritten,
        }
    }

    pub(super) fn rewritten<T: DeserializeOwned>(&self, value: impl Serialize) -> Result<T> {
        serde_json::from_str(&self.rewrite(&json!(value).to_string())).map_err(UserError::bad_reply)
    }

    /// The same record in a network, with its commitments as they are.
    pub(crate) fn envelope(&self, record: &Record, network: Hash) -> Result<RecordDraft> {
        Ok(RecordDraft {
            network,
            kind: record.kind().clone(),
            party: self.rewritten(record.party())?,
            subjects: self.rewritten(record.subjects())?,
            reads: self.rewritten(record.reads())?,
            seen: self.rewritten(record.seen())?,
            refers: self.rewritten(record.refers())?,
            claimed: record.claimed(),
            until: record.until(),
            nonce: *record.nonce(),
            body: serde_json::from_str(&self.rewrite(record.body_json())).map_err(UserError::bad_reply)?,
            commits: record.commits().to_vec(),
        })
    }

    /// The salts stay, because other fields quote them, as an invoice does that of its bank account.
    fn fields(&self, openings: Vec<Opening>) -> Result<SaltedFields> {
        let fields: SaltedFields = openings
            .into_iter()
            .map(|opening| (opening.name, opening.salt, opening.value))
            .collect();
        update_fields(&fields, |text| self.rewrite(text))
    }

    /// Like [`Self::envelope`], committing to the rewritten private fields. An erased field keeps its commitment.
    pub(crate) fn draft(&self, old: &Workspace, record: &Record, network: Hash) -> Result<RecordDraft> {
        let mut draft = self.envelope(record, network)?;
        let openings = old.private.stored_openings(&record.id())?;
        openings
            .iter()
            .try_for_each(|opening| require_committed(opening, record))?;
        let mut fields = self.fields(openings)?;
        if self.1.is_some() {
            // An attachment names its readers. Its opening is rewritten with the local store.
            for node::Attachment { opening, .. } in old.attached_to(&record.id())? {
                fields.push((opening.name, opening.salt, self.rewritten(opening.value)?));
            }
        }
        for commitment in &mut draft.commits {
            if let Some((name, salt, value)) = fields.iter().find(|(name, ..)| *name == commitment.name) {
                *commitment = Commitment::to(name, value, salt).map_err(UserError::bad_reply)?;
            }
        }
        Ok(draft)
    }

    /// The openings of a copy's private fields.
    pub(crate) fn openings(&self, old: &Workspace, pair: &Pair) -> Result<Vec<Opening>> {
        let stored = old.private.stored_openings(&pair.original)?;
        if stored.is_empty() {
            return Ok(stored);
        }
        let copy = pair.copy.read()?;
        let openings = record_openings(copy.id(), self.fields(stored)?);
        openings
            .iter()
            .try_for_each(|opening| require_committed(opening, &copy))?;
        Ok(openings)
    }
}

fn require_committed(opening: &Opening, record: &Record) -> Result<()> {
    if record.commits().iter().any(|commitment| opening.opens(commitment)) {
        Ok(())
    } else {
        Err(ErrorCode::MoveField.with("value", &opening.name))
    }
}
