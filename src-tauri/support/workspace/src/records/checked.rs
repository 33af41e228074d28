//! Keeps what a dry run has composed, so that signing need not compose it again.

use super::compose::{Composer, SaltedFields, Signer, commit_private_fields};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Kind, Party, Record, RecordDraft, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use serde_json::value::RawValue;
use std::collections::BTreeMap;

/// A record without its times, nonce, salts and signature. If its subjects move on before it is signed, the rules
/// refuse it.
#[derive(Serialize, Deserialize)]
pub struct CheckedDraft {
    kind: Kind,
    party: Party,
    subjects: Vec<Subject>,
    reads: Vec<Subject>,
    seen: BTreeMap<Subject, u64>,
    refers: Vec<Hash>,
    body: Box<RawValue>,
    /// As they are committed to: in pieces, and with their readers.
    fields: Vec<(String, Value)>,
}

impl CheckedDraft {
    pub fn of(dry_run: &Record, salted: SaltedFields) -> Result<Self> {
        let body = RawValue::from_string(dry_run.body_json().to_owned());
        Ok(Self {
            kind: dry_run.kind().clone(),
            party: *dry_run.party(),
            subjects: dry_run.subjects().to_vec(),
            reads: dry_run.reads().to_vec(),
            seen: dry_run.seen().clone(),
            refers: dry_run.refers().to_vec(),
            body: body.map_err(|error| ErrorCode::BadRecord.with("what", error))?,
            fields: salted.into_iter().map(|(name, _, value)| (name, value)).collect(),
        })
    }

    pub fn sign(self, composer: &Composer<'_>, signer: &Signer<'_>, claimed: Time) -> Result<(Record, SaltedFields)> {
        let mut draft = RecordDraft {
            network: composer.network,
            kind: self.kind,
            party: self.party,
            subjects: self.subjects,
            reads: self.reads,
            seen: self.seen,
            refers: self.refers,
            claimed,
            until: composer.valid_until(claimed)?,
            nonce: node::random()?,
            body: Value::Null,
            commits: Vec::new(),
        };
        let salted = commit_private_fields(&mut draft, self.fields)?;
        let key = signer.key_for(&draft)?;
        let record = draft.sign_with_body(self.body.get(), key);
        Ok((
            record.map_err(|error| ErrorCode::BadRecord.with("what", error))?,
            salted,
        ))
    }
}
