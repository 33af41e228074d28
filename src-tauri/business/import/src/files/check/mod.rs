//! Composes the records of imported rows once, including private fields, and checks them against the
//! rules and the guards. Nothing is signed or stored.
//!
//! A row is *refused* if one of them stops it, and *ready* otherwise. *Doubtful* lists warnings, which stop nothing. A
//! large file is checked in *sections* of rows.

pub(super) mod ready;

use super::report::remark::row_problem;
use super::rows::parsed::ValidRow;
use super::rows::parser;
use super::types::RowProblem;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{self, Language};
use ledger::{Party, PublicKey, Record, RecordDraft};
use parking_lot::Mutex;
use ready::{DraftedRow, ReadyRow, ReadyRows};
use shipping::logistics::busy_containers;
use std::collections::BTreeMap;
use systems::Payload;
use systems::parties::records::PartnerNamed;
use workspace::open_ledger::Workspace;
use workspace::records::checked::CheckedDraft;
use workspace::records::compose::{Composer, PrivateValues, SaltedFields, Signer};
use workspace::records::subjects::created_subjects;
use workspace::roles::guard::check_with_role;
use workspace::signing::guards;

/// The rule that a colleague signs only what their mandate allows.
const OUTSIDE_MANDATE: &str = "shared.mandate";
/// The rule that a subject cannot be created twice.
pub(super) const ALREADY_EXISTS: &str = "shared.already-exists";
/// Records of partners that are kept for later sections.
const MAX_KEPT_PARTNERS: usize = 20_000;

/// The outcome of a check.
#[derive(Default)]
pub(super) struct CheckedRows {
    pub(super) ready: Vec<ReadyRow>,
    /// The drafts of the ready rows.
    pub(super) packed: ReadyRows,
    /// The partners that the ready rows need and the ledger does not hold, by number.
    pub(super) partners: BTreeMap<String, PartnerNamed>,
    pub(super) refused: Vec<RowProblem>,
    pub(super) doubtful: Vec<RowProblem>,
}

/// A record of a dry run, with its private fields.
type DryRecord = (Record, SaltedFields);

/// Checks the sections of one file.
pub(super) struct Checker<'a> {
    workspace: &'a Workspace,
    party: Party,
    key: PublicKey,
    language: Language,
    /// By number, the record that creates a partner; none if it exists.
    partners: Mutex<BTreeMap<String, Option<DryRecord>>>,
}

impl<'a> Checker<'a> {
    pub(super) fn new(workspace: &'a Workspace, language: Language) -> Result<Self> {
        let identity = workspace.identity();
        // A missing key is an error of the import, not of its rows.
        let key = Signer::new(workspace, &identity).key()?.public();
        Ok(Self {
            workspace,
            party: identity.party,
            key,
            language,
            partners: Mutex::default(),
        })
    }

    /// Checks each row on the state that the rows before it would leave.
    pub(super) fn check(&self, valid: Vec<ValidRow>) -> Result<CheckedRows> {
        let workspace = self.workspace;
        let language = self.language;
        let mut checked = CheckedRows::default();
        let mut composer = Composer::new(workspace);
        let mut partners = BTreeMap::new();
        for partner in valid.iter().flat_map(|row| &row.partners) {
            if !partners.contains_key(&partner.number) {
                partners.insert(partner.number.clone(), self.partner_record(&mut composer, partner)?);
            }
        }
        // New partners go first, since the rows refer to them.
        let (mut records, mut fields): (Vec<Record>, Vec<SaltedFields>) = partners.values().flatten().cloned().unzip();
        let partner_count = records.len();
        let mut checkable = Vec::with_capacity(valid.len());
        let problem =
            |row: &ValidRow, error: UserError| violation_problem((row.row, &row.id, &row.payload), &error, language);
        composer.preload(&self.party, valid.iter().map(|row| &row.payload))?;
        for row in valid {
            let draft = composer.draft_with_private(&self.party, &row.payload, &row.private, workspace.clock.now());
            let warnings = row.warnings.iter();
            let warnings = warnings.map(|warning| row_problem(row.row, &row.id, warning, language));
            checked.doubtful.extend(warnings);
            match draft.and_then(|(draft, salted)| Ok((self.record_of(draft)?, salted))) {
                Ok((record, salted)) => {
                    checkable.push(row);
                    fields.push(salted);
                    records.push(record);
                }
                Err(error) => checked.refused.push(problem(&row, error)),
            }
        }
        let mut outcomes = check_with_role(workspace, &records)?.into_iter();
        let mut refusals = guards::refusals(workspace, &records, &fields)?;
        let new_partners = partners.iter().filter(|(_, record)| record.is_some());
        let mut unauthorised = BTreeMap::new();
        let mut drafted = Vec::new();
        for ((number, _), outcome) in new_partners.zip(outcomes.by_ref().take(partner_count)) {
            match outcome {
                // A colleague who may not create partners loses only the rows that need one. Any other fault ends the
                // import.
                Err(violation) if violation.rule == OUTSIDE_MANDATE => unauthorised.extend([(number, violation)]),
                other => other?,
            }
        }
        for ((at, row), outcome) in (partner_count..).zip(checkable).zip(outcomes) {
            let of_partner = row
                .partners
                .iter()
                .find_map(|partner| unauthorised.get(&partner.number).cloned());
            let violation = of_partner.or(outcome.err());
            if let Some(error) = violation.map(UserError::from).or_else(|| refusals.remove(&at)) {
                checked.refused.push(problem(&row, error));
                continue;
            }
            for partner in row.partners {
                if partners.get(&partner.number).is_some_and(Option::is_some) {
                    checked.partners.entry(partner.number.clone()).or_insert(partner);
                }
            }
            drafted.push(DraftedRow {
                row: row.row,
                id: row.id.clone(),
                draft: CheckedDraft::of(&records[at], std::mem::take(&mut fields[at]))?,
            });
            checked.ready.push(ReadyRow {
                row: row.row,
                id: row.id,
                payload: row.payload,
                private: row.private,
            });
        }
        checked.doubtful.extend(self.shipment_warnings(&checked.ready)?);
        checked.packed = ReadyRows::pack(drafted)?;
        Ok(checked)
    }

    /// Warns of each container that another shipment is using.
    fn shipment_warnings(&self, rows: &[ReadyRow]) -> Result<Vec<RowProblem>> {
        let now = self.workspace.clock.now();
        let mut warnings = Vec::new();
        self.workspace.node.with_confirmed(|tables| {
            for row in rows {
                for (container, number) in busy_containers::named_by(tables, &row.payload, &self.party, now)? {
                    let values = [("value", container.as_str()), ("number", &number)];
                    warnings.push(RowProblem {
                        row: row.row,
                        id: row.id.clone(),
                        field: "container".to_owned(),
                        code: "import.container-elsewhere".to_owned(),
                        reason: i18n::translate(self.language, "import.container-elsewhere", &values),
                        value: container,
                    });
                }
            }
            Ok(())
        })?;
        Ok(warnings)
    }

    fn record_of(&self, draft: RecordDraft) -> Result<Record> {
        let record = draft.for_dry_run(self.key);
        record.map_err(|error| ErrorCode::BadRecord.with("what", error))
    }

    /// The record that creates a partner; `None` if it exists.
    fn partner_record(&self, composer: &mut Composer<'_>, partner: &PartnerNamed) -> Result<Option<DryRecord>> {
        if let Some(known) = self.partners.lock().get(&partner.number) {
            return Ok(known.clone());
        }
        let payload = Payload::PartnerNamed(partner.clone());
        let party = &self.party;
        let stored = match created_subjects(&payload, party).first() {
            Some(subject) => composer.entry(subject)?,
            None => None,
        };
        let record = match stored {
            Some(_) => None,
            None => {
                let now = self.workspace.clock.now();
                let (draft, salted) = composer.draft_with_private(party, &payload, &PrivateValues::new(), now)?;
                Some((self.record_of(draft)?, salted))
            }
        };
        let mut known = self.partners.lock();
        if known.len() < MAX_KEPT_PARTNERS {
            known.insert(partner.number.clone(), record.clone());
        }
        Ok(record)
    }
}

/// Converts a rule violation of a row, given by number, id and payload, to a report entry.
pub(super) fn violation_problem(
    (row, id, payload): (u32, &str, &Payload),
    error: &UserError,
    language: Language,
) -> RowProblem {
    // An error without a field, such as a duplicate, refers to the row's number.
    let is_about_field = error.code != ErrorCode::SanctionsOpenHit;
    let path = error.field.as_deref().filter(|_| is_about_field).unwrap_or("number");
    let value = error.values.get("value").cloned();
    let field = match payload {
        Payload::EventCaptured(_) => path.to_owned(),
        _ => parser::field_of(path.strip_prefix("details.").unwrap_or(path), |_| false),
    };
    RowProblem {
        row,
        id: id.to_owned(),
        field,
        value: value.or_else(|| value_at(payload, path)).unwrap_or_default(),
        code: error.code.clone(),
        reason: i18n::format_message(language, &error.code, &error.values),
    }
}

/// The payload's value at a path such as `legs.0.from.name`, as cell text.
fn value_at(payload: &Payload, path: &str) -> Option<String> {
    let payload = serde_json::to_value(payload).ok()?;
    let value = payload.pointer(&format!("/body/{}", path.replace('.', "/")))?;
    Some(value.as_str().map_or_else(|| value.to_string(), str::to_owned))
}
