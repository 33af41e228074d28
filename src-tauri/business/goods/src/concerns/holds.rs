//! Finds what stops a shipment: the decisions of customs, and reported holds.
//!
//! A hold has three sources: a decision that customs have signed, an *exception* (an incident reported on the
//! shipment), and the receipt with which customs have answered a *filing* (a declaration).

use super::findings::{Findings, concern};
use super::types::{Concern, ConcernKind};
use base::error::Result;
use ledger::{Hash, Record, Subject};
use std::collections::BTreeMap;
use systems::Payload;
use systems::customs::records::Decision;
use systems::logistics::records::ExceptionCode;
use systems::logistics::state::{ShipmentState, Stage};
use systems::shared::goods::LocalText;
use workspace::query::pending::PendingView;
use workspace::records::private::find_record;
use workspace::records::texts;

const KINDS: [ConcernKind; 3] = [ConcernKind::Seizure, ConcernKind::Refusal, ConcernKind::Hold];

/// Adds the customs decisions in force, the holds that were reported, and those that a filing's receipt states.
pub(super) fn check_shipment(
    pending: &PendingView<'_>,
    shipment: &ShipmentState,
    findings: &mut Findings,
) -> Result<()> {
    findings.checked.extend(KINDS);
    add_records(pending, shipment.held.iter().flatten(), findings)?;
    // Few carriers report the end of a hold, which the delivery implies.
    if shipment.stage != Stage::Delivered {
        check_exceptions(pending, shipment, findings)?;
    }
    for (filing, _) in shipment.filings() {
        if let Some((text, since)) = (pending.workspace.systems.questions.hold_by_receipt)(pending.workspace, filing)? {
            findings.add(Concern {
                what: LocalText::in_all_languages(&text),
                since: Some(since.to_string()),
                ..concern(pending, ConcernKind::Hold, filing, None)?
            });
        }
    }
    Ok(())
}

/// Adds the holds among the shipment's unresolved exceptions.
pub(super) fn check_exceptions(
    pending: &PendingView<'_>,
    shipment: &ShipmentState,
    findings: &mut Findings,
) -> Result<()> {
    add_records(pending, shipment.exceptions.iter().map(|open| &open.record), findings)
}

fn add_records<'a>(
    pending: &PendingView<'_>,
    ids: impl Iterator<Item = &'a Hash>,
    findings: &mut Findings,
) -> Result<()> {
    for id in ids {
        match find_record(pending.workspace, id)? {
            Some(record) => add_record(pending, &record, findings)?,
            // We do not hold the record, so it could be any of the three.
            None => findings.unknown.extend(KINDS),
        }
    }
    Ok(())
}

/// Finds the decisions in force from the history of an order or filing, for a reader who cannot see the shipment. Each
/// filing's last decision counts, unless the filing was withdrawn or an appeal against the decision was upheld.
pub(super) fn check_history(pending: &PendingView<'_>, subject: &Subject, findings: &mut Findings) -> Result<()> {
    let mut in_force: BTreeMap<Subject, Record> = BTreeMap::new();
    for decoded in pending.history(subject)? {
        match &decoded.payload {
            Payload::CustomsDecided(decided) => {
                in_force.insert(decided.filing.clone(), decoded.stored.record.clone());
            }
            Payload::FilingWithdrawn(withdrawn) => {
                in_force.remove(&withdrawn.filing);
            }
            Payload::AppealAnswered(answer) if answer.upheld => {
                in_force.retain(|_, record| record.id() != answer.decision);
            }
            _ => {}
        }
    }
    for record in in_force.values() {
        add_record(pending, record, findings)?;
    }
    Ok(())
}

/// Adds the concern that a record raises. A release raises none, nor does an exception other than a hold.
fn add_record(pending: &PendingView<'_>, record: &Record, findings: &mut Findings) -> Result<()> {
    let author = Some(*record.party());
    match &texts::opened_payload(pending.workspace, record)? {
        Payload::CustomsDecided(decided) => {
            let kind = match decided.decision {
                Decision::Inspect | Decision::Hold => ConcernKind::Hold,
                Decision::Detain => ConcernKind::Seizure,
                Decision::Refuse => ConcernKind::Refusal,
                Decision::Release => return Ok(()),
            };
            findings.add(Concern {
                what: decided.reason.clone(),
                since: Some(decided.at.time.to_string()),
                ..concern(pending, kind, &decided.filing, author)?
            });
        }
        Payload::ExceptionRaised(raised) if raised.code == ExceptionCode::Held => findings.add(Concern {
            what: LocalText::in_all_languages(&raised.note),
            since: Some(raised.at.time.to_string()),
            ..concern(pending, ConcernKind::Hold, &raised.shipment, author)?
        }),
        _ => {}
    }
    Ok(())
}
