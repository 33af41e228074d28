//! Runs copies through the rules of an alliance, without a ledger.

use super::root_key::new_party;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use ledger::{Record, Subject, Time, Validator, ValidatorSet};
use node::{EntrySpool, SpooledRecord};
use std::collections::{BTreeMap, HashMap};
use systems::brought::{self, Prefix};
use systems::{Alliance, BlockContext, Context, Entry, Payload, RuleSet, ValidatedPayload};
use workspace::local::settings;
use workspace::open_ledger::Workspace;

/// An empty alliance that has admitted the firm.
pub(super) struct Rehearsal {
    alliance: Alliance,
    language: Language,
    time: Time,
    entries: EntrySpool,
    records: HashMap<Prefix, SpooledRecord>,
}

impl Rehearsal {
    pub(super) fn new(old: &Workspace, rules: RuleSet) -> Result<Self> {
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
                rules,
            },
            language: settings::language(&old.local_store)?,
            time: old.clock.now(),
            entries: EntrySpool::new()?,
            records: HashMap::new(),
        })
    }

    /// Checks the next record, and applies it even if it is refused, so that those after it are judged on their own.
    /// Returns why it is refused, if it is.
    pub(super) fn play(&mut self, record: &Record, spooled: &SpooledRecord) -> Result<Option<UserError>> {
        let payload = match ValidatedPayload::parse(record) {
            Ok(payload) => payload,
            Err(violation) => return Ok(Some(violation.into())),
        };
        let author = Subject::party(record.party());
        let mut entries = BTreeMap::new();
        for subject in record.subjects().iter().chain(record.reads()).chain([&author]) {
            if let Some(entry) = self.entries.get(subject)? {
                entries.insert(subject.clone(), entry);
            }
        }
        let mut records = Vec::new();
        for id in payload.records_to_read(record) {
            if let Some(earlier) = self.records.get(&brought::prefix(id)) {
                records.push(earlier.read()?);
            }
        }
        let height = self.records.len() as u64 + 1;
        let time = self.time;
        let alliance = &self.alliance;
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
            self.entries.put(subject, entry)?;
        }
        self.records.insert(brought::prefix(&record.id()), spooled.clone());
        Ok(verdict.err().map(|violation| {
            self.newer_rules_error(payload.payload())
                .unwrap_or_else(|| violation.into())
        }))
    }

    /// Names the kind of a refused record, if it needs a later rule set than the alliance has.
    fn newer_rules_error(&self, payload: &Payload) -> Option<UserError> {
        let current = self.alliance.rules;
        let needed = RuleSet::ALL
            .into_iter()
            .find(|set| set.check_payload(payload).is_ok())?;
        let kind = translate(self.language, &format!("kinds.{}", payload.kind_id().name()), &[]);
        let error = ErrorCode::MoveNewerRules
            .with("kind", kind)
            .with("needed", needed.number())
            .with("current", current.number());
        (needed > current).then_some(error)
    }
}
