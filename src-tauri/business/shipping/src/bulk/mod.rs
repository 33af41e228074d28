//! Applies one action to many shipments: previewed and confirmed once, signed as ordinary records of each shipment. A
//! shipment that does not allow the action is *passed over* with a reason, and the others go ahead. A *fingerprint* of
//! the records ties the signing to the preview, so that nothing is signed that the user has not seen.

pub mod calls;
mod cargo_moves;
mod draft;
mod movements;
mod plan;
mod reports;
mod rolled_etas;
pub mod route;
mod shipment;
mod trains;
pub mod types;

use crate::outlook::contracts::contracts_at_risk;
use base::convert::{saturating_u32, short_hash};
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use cargo_moves::move_cargo;
use draft::draft;
use formats::status_words::StatusKind;
use ledger::{Record, Subject, Time};
use membership::sealed;
use node::Outcome;
use shipment::Shipment;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::shared::goods::{LocalText, Place};
use trains::trains;
use types::{BulkAction, BulkChange, BulkInput, BulkLine, BulkPreview, BulkResult, BulkValue};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::records::compose::{Composer, PrivateValues, SaltedFields};
use workspace::records::details::Change;
use workspace::records::private;
use workspace::records::submit::{sign_all, submit_with_timeout};
use workspace::records::texts;
use workspace::roles::guard::check_with_role;
use workspace::signing::types::RecordStatus;
use workspace::signing::{guards, sanctions};

/// The most shipments in one action. It is also the most unconfirmed records whose changes the lists show.
const MAX_SHIPMENTS: usize = 2_000;
const MAX_DELAY_DAYS: u32 = 365;

/// What an action does to one shipment.
#[derive(Default)]
struct Step {
    payloads: Vec<Payload>,
    /// The private fields of an amendment.
    private: PrivateValues,
    /// A new version of its log, which follows the payloads.
    log: Option<Change>,
    changes: Vec<BulkChange>,
    /// The new ETA, if it sets one.
    eta: Option<Time>,
}

impl Step {
    fn of(payload: Payload) -> Self {
        Self {
            payloads: vec![payload],
            ..Self::default()
        }
    }

    fn records(&self) -> impl Iterator<Item = (&Payload, &PrivateValues)> {
        let payloads = self.payloads.iter().map(|payload| (payload, &self.private));
        payloads.chain(self.log.iter().map(|change| (&change.0, &change.1)))
    }

    /// Adds a value to the preview, if it changes.
    fn show(&mut self, field: &str, before: Option<BulkValue>, after: Option<BulkValue>) {
        if before != after {
            let field = field.to_owned();
            self.changes.push(BulkChange { field, before, after });
        }
    }
}

fn time_at(time: Time, place: &Place) -> BulkValue {
    BulkValue::Time {
        time: time.to_string(),
        place: place.clone(),
    }
}

/// An action whose records are signed and checked, but not submitted.
struct Prepared {
    lines: Vec<BulkLine>,
    /// Each record with the index of its shipment in `lines`.
    records: Vec<(usize, (Record, SaltedFields))>,
    fingerprint: String,
}

fn pass_over(lines: &mut [BulkLine], index: usize, reason: UserError) {
    if let Some(line) = lines.get_mut(index) {
        line.changes.clear();
        line.contracts_at_risk.clear();
        line.passed_over.get_or_insert(reason);
    }
}

/// The subjects of a call, without repeats.
fn distinct_shipments(shipments: &[Subject]) -> Result<Vec<Subject>> {
    if shipments.is_empty() || shipments.len() > MAX_SHIPMENTS {
        let error = ErrorCode::BulkSize.at("shipments");
        return Err(error.with("expected", MAX_SHIPMENTS).with("value", shipments.len()));
    }
    let mut seen = BTreeSet::new();
    let distinct = shipments.iter().filter(|shipment| seen.insert(*shipment));
    Ok(distinct.cloned().collect())
}

fn check_action(action: &BulkAction) -> Result<()> {
    let (field, value, most) = match action {
        // A train also arrives at borders, and a vessel in ports, that no route names.
        BulkAction::Arrive(arrival) if arrival.place.is_none() && arrival.at_next_stop != Some(true) => {
            return Err(ErrorCode::StatusArrivalPlace.at("place"));
        }
        BulkAction::Delay(delay) => ("days", delay.days.unwrap_or(0) as usize, MAX_DELAY_DAYS as usize),
        BulkAction::Reroute { stops } => ("stops", stops.len(), route::MAX_STOPS),
        _ => return Ok(()),
    };
    if value <= most {
        Ok(())
    } else {
        Err(ErrorCode::BulkTooLarge.at(field).with("expected", most))
    }
}

/// The records for one shipment; the error says why it is passed over.
fn step(pending: &PendingView<'_>, shipment: &Shipment, action: &BulkAction) -> Result<Step> {
    let workspace = pending.workspace;
    let may_be_closed = match action {
        BulkAction::Restore {} => true,
        // Detention runs on after the delivery, so the freight terms stay editable.
        BulkAction::Edit(edit) => edit.freight.is_some() && shipment.view.stage == systems::view::Stage::Delivered,
        _ => false,
    };
    if !may_be_closed {
        shipment.require_open()?;
    }
    let us = workspace.party();
    let mut step = match action {
        BulkAction::Depart(movement) => move_cargo(workspace, shipment, StatusKind::Departed, movement)?,
        BulkAction::Arrive(movement) => move_cargo(workspace, shipment, StatusKind::Arrived, movement)?,
        BulkAction::Deliver { at } => movements::deliver(pending, shipment, at)?,
        BulkAction::Delay(delay) => rolled_etas::delay(workspace, shipment, delay)?,
        BulkAction::EndDelay { note } => movements::end_delay(shipment, note),
        // The latest movement is either only in the log, or else on the ledger.
        BulkAction::Undo { note } => match reports::undo(workspace, shipment)? {
            Some(step) => step,
            None => movements::undo(workspace, shipment, note)?,
        },
        BulkAction::Edit(edit) => {
            let mut step = rolled_etas::edit(workspace, shipment, edit)?;
            if let Some(freight) = &edit.freight {
                plan::edit_freight(workspace, shipment, freight, &mut step)?;
            }
            step
        }
        BulkAction::Reroute { stops } => plan::reroute(shipment, &us, stops)?,
        BulkAction::Cancel { reason } => plan::cancel(shipment, &us, reason.clone())?,
        BulkAction::Restore {} => plan::restore(shipment, &us)?,
    };
    for payload in &mut step.payloads {
        if let Payload::ShipmentCorrected(corrected) = payload {
            crate::corrections::cited::complete_correction(workspace, corrected, &BTreeSet::new())?;
        }
    }
    if let Some(eta) = step.eta {
        rolled_etas::align_etas(workspace, shipment, eta, &mut step)?;
    }
    if step.changes.is_empty() {
        Err(ErrorCode::BulkUnchanged.into())
    } else {
        Ok(step)
    }
}

/// Drafts each shipment's records, signs them all, and checks them against the rules, our role and the guards. If one
/// record fails, all of its shipment's are dropped.
fn prepare(workspace: &Workspace, input: &BulkInput) -> Result<Prepared> {
    let subjects = distinct_shipments(&input.shipments)?;
    check_action(&input.action)?;
    let identity = workspace.identity();
    let pending = workspace.pending();
    let mut found = Shipment::load_all(&pending, &subjects)?;
    let mut composer = Composer::new(workspace);
    let mut consignees = BTreeMap::new();
    let mut lines = Vec::new();
    let mut drafts = Vec::new();
    // For each draft, the index of its line.
    let mut line_indexes = Vec::new();
    // The input of the fingerprint: each shipment's version and new records, and then which are passed over.
    let mut fingerprinted = Vec::new();
    for (index, subject) in subjects.iter().enumerate() {
        let mut line = BulkLine {
            shipment: subject.clone(),
            number: systems::view::Row::from_subject(subject).number,
            container: None,
            consignee: LocalText::default(),
            changes: Vec::new(),
            contracts_at_risk: Vec::new(),
            passed_over: None,
        };
        let Some(shipment) = found.remove(subject) else {
            line.passed_over = Some(ErrorCode::UnknownSubject.with("value", &line.number));
            lines.push(line);
            continue;
        };
        line.container.clone_from(&shipment.view.container);
        line.consignee = match consignees.entry(shipment.view.consignee.clone()) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(names::display_name(workspace, &shipment.view.consignee)?),
        }
        .clone();
        let drafted = step(&pending, &shipment, &input.action).and_then(|step| {
            let now = workspace.clock.now();
            let draft = |(payload, private): (&Payload, &PrivateValues)| {
                composer.draft_with_private(&identity.party, payload, private, now)
            };
            let own = step.records().map(draft).collect::<Result<Vec<_>>>()?;
            Ok((own, step))
        });
        match drafted {
            Ok((own, step)) => {
                let text = serde_json::to_vec(&(shipment.entry.count, Vec::from_iter(step.records())));
                fingerprinted.extend(text.map_err(UserError::bad_reply)?);
                line_indexes.extend(own.iter().map(|_| index));
                drafts.extend(own);
                line.changes = step.changes;
                if let Some(eta) = step.eta {
                    line.contracts_at_risk = contracts_at_risk(&pending, subject, eta)?;
                }
            }
            Err(reason) => line.passed_over = Some(reason),
        }
        lines.push(line);
    }
    let (drafts, salted): (Vec<_>, Vec<_>) = drafts.into_iter().unzip();
    let records = sign_all(workspace, &identity, &drafts)?;
    for (index, outcome) in line_indexes.iter().zip(check_with_role(workspace, &records)?) {
        if let Err(violation) = outcome {
            pass_over(&mut lines, *index, violation.into());
        }
    }
    for (at, refusal) in guards::refusals(workspace, &records, &salted)? {
        // The preview shows the sanctions hits, and the user decides on them for the whole action.
        if refusal.code != ErrorCode::SanctionsOpenHit {
            pass_over(&mut lines, line_indexes[at], refusal);
        }
    }
    fingerprinted.extend(lines.iter().map(|line| u8::from(line.passed_over.is_some())));
    let is_valid = |(index, _): &(usize, _)| lines.get(*index).is_some_and(|line| line.passed_over.is_none());
    Ok(Prepared {
        records: line_indexes
            .into_iter()
            .zip(records.into_iter().zip(salted))
            .filter(is_valid)
            .collect(),
        lines,
        fingerprint: short_hash(&fingerprinted),
    })
}

/// What an action would do to each shipment. Nothing is stored.
pub(crate) fn preview(workspace: &Workspace, input: &BulkInput) -> Result<BulkPreview> {
    let prepared = prepare(workspace, input)?;
    let (records, salted): (Vec<Record>, Vec<_>) = prepared.records.into_iter().map(|(_, signed)| signed).unzip();
    let sanctions = sanctions::warnings(workspace, &records, &salted)?;
    let payloads = records.iter().map(|record| texts::opened_payload(workspace, record));
    let payloads = payloads.collect::<Result<Vec<_>>>()?;
    Ok(BulkPreview {
        lines: prepared.lines,
        fingerprint: prepared.fingerprint,
        concerns: goods::concerns::review::of_payloads(workspace, &payloads),
        sanctions,
    })
}

/// Signs the action for the shipments that allow it. With the fingerprint of a preview, it signs only what that showed.
pub(crate) fn sign(
    workspace: &Workspace,
    input: &BulkInput,
    previewed: Option<&str>,
    despite_sanctions: bool,
) -> Result<BulkResult> {
    let mut prepared = prepare(workspace, input)?;
    if previewed.is_some_and(|previewed| previewed != prepared.fingerprint) {
        return Err(ErrorCode::BulkStale.into());
    }
    let (line_indexes, (records, salted)): (Vec<usize>, (Vec<Record>, Vec<_>)) = prepared.records.into_iter().unzip();
    let overruled = if despite_sanctions {
        sanctions::warnings(workspace, &records, &salted)?
    } else {
        Vec::new()
    };
    // The private values are stored first, so that no submitted record is without them.
    private::store_openings(workspace, &records, salted)?;
    let receipts = if records.is_empty() {
        Vec::new()
    } else {
        submit_with_timeout(&sanctions::despite(workspace, &overruled), records.clone())?
    };
    private::discard_refused(workspace, &receipts)?;
    let mut signed = Vec::with_capacity(receipts.len());
    for (index, receipt) in line_indexes.into_iter().zip(receipts) {
        match receipt.outcome {
            Outcome::Confirmed { .. } => signed.push((receipt.id.to_string(), RecordStatus::Confirmed)),
            Outcome::Signed => signed.push((receipt.id.to_string(), RecordStatus::Signed)),
            Outcome::Refused(violation) => pass_over(&mut prepared.lines, index, violation.into()),
        }
    }
    warn_on_error("share profiles", sealed::on_signed(workspace, &records));
    workspace.node.wait_for_views();
    let total = prepared.lines.len();
    prepared.lines.retain(|line| line.passed_over.is_some());
    Ok(BulkResult {
        changed: saturating_u32((total - prepared.lines.len()) as u64),
        records: signed,
        passed_over: prepared.lines,
    })
}
