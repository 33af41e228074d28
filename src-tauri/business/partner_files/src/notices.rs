//! Stores the sender's recalls as notices, which our firm then passes on as a recall of its own. A recall comes either
//! in a file of its own, which has no lots, or along with a shipment's lots. *Plain evidence* is a ledger export that
//! was not written for us, and gives a recall no number.

use super::intake::Intake;
use super::types::{EntryKind, PartnerFileEntry, PartnerFileOutcome as Outcome};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use goods::supply_chain::recalls::recall_types::RecallStatus;
use goods::supply_chain::recalls::supplier_notices::{StatedRecall, SupplierNotice};
use goods::supply_chain::recalls::supplier_recalls::deliveries_of;
use workspace::query::names::number_of;

/// Whether two statements describe the same recall. Plain evidence lacks the recall's id and number, so it matches an
/// advice by the reason and a common lot.
fn is_same(known: &StatedRecall, stated: &StatedRecall) -> bool {
    known.id == stated.id
        || (known.number.is_some() != stated.number.is_some()
            && known.status != RecallStatus::Withdrawn
            && known.terms.reason == stated.terms.reason
            && !known.lots.is_disjoint(&stated.lots))
}

/// Merges two statements of a recall. The result covers the goods of both, because a recall never gets narrower.
fn joined(known: &StatedRecall, stated: &StatedRecall, status: RecallStatus) -> StatedRecall {
    let items = stated.items.union(&known.items);
    let partial = items.filter(|one| !stated.covers_whole(&one.lot) && !known.covers_whole(&one.lot));
    let mut cartons = stated.cartons.clone();
    cartons.extend(known.cartons.iter().cloned());
    cartons.order_by(|one, other| one.lot.cmp(&other.lot));
    cartons.dedup_by(|one, other| one.lot == other.lot);
    StatedRecall {
        status,
        cartons,
        lots: stated.lots.union(&known.lots).cloned().collect(),
        items: partial.cloned().collect(),
        ..known.clone()
    }
}

/// Merges a stated recall into its known notice, stores the result and reports it.
fn store(intake: &mut Intake<'_>, mut recall: StatedRecall, known: Option<&SupplierNotice>) -> Result<()> {
    let file = intake.file;
    let number = recall
        .number
        .clone()
        .or(recall.lots.first().map(number_of))
        .unwrap_or_default();
    if let Some(known) = known {
        // A shipment's latest file may be older than the recall's own file. It is ignored unless it adds lots.
        if file.is_overtaken_by(known.as_of)
            && !file.advice.lots.is_empty()
            && recall.lots.is_subset(&known.recall.lots)
        {
            return Ok(());
        }
        if file.advice.lots.is_empty() {
            intake.require_newer(Some(known.as_of), &number)?;
        }
        // An older file may add goods, but the newer one decides the status.
        let status = if file.is_overtaken_by(known.as_of) {
            known.recall.status
        } else {
            recall.status
        };
        recall = joined(&known.recall, &recall, status);
    }
    let outcome = match known {
        Some(known) if known.recall == recall => Outcome::Same,
        _ if recall.status == RecallStatus::Withdrawn => Outcome::Cancelled,
        Some(_) => Outcome::Changed,
        None => Outcome::New,
    };
    super::serials::single_out(intake, &recall)?;
    let as_of = known.map_or(file.as_of, |known| known.as_of.max(file.as_of));
    let notice = SupplierNotice {
        supplier: intake.partner.clone(),
        as_of,
        recall,
    };
    let mut unknown = Vec::new();
    for lot in &notice.recall.lots {
        let ours = deliveries_of(intake.plan.after(), &notice, lot)?;
        if ours.same.is_empty() && ours.possible.is_empty() {
            unknown.push(number_of(lot));
        }
    }
    if !unknown.is_empty() && matches!(outcome, Outcome::New | Outcome::Changed) {
        intake
            .report
            .warnings
            .push(ErrorCode::PartnerFileLotsUnknown.with("value", unknown.join(", ")));
    }
    // A recall is reported only if we may have some of its lots.
    if unknown.len() < notice.recall.lots.len() {
        let entry = PartnerFileEntry {
            kind: EntryKind::Recall,
            id: notice.id(),
            number,
            outcome,
            goods: Vec::new(),
            advised: Vec::new(),
            total: None,
            versions: None,
        };
        intake.report.entries.insert(0, entry);
    }
    if outcome != Outcome::Same || known.is_some_and(|known| known.as_of < as_of) {
        intake.plan.add(vec![notice.change(intake.plan.after())?])?;
    }
    Ok(())
}

pub(super) fn import_notices(intake: &mut Intake<'_>) -> Result<()> {
    let file = intake.file;
    let mut known = SupplierNotice::all(intake.plan.after())?;
    known.retain(|notice| notice.supplier == intake.partner);
    // A recall may have come before the file of its goods.
    for SupplierNotice { recall, .. } in &known {
        if file.advice.lots.iter().any(|lot| recall.lots.contains(&lot.id)) {
            super::serials::single_out(intake, recall)?;
        }
    }
    for recall in &file.advice.recalls {
        let by_id = known.iter().find(|notice| notice.recall.id == recall.id);
        store(
            intake,
            recall.clone(),
            by_id.or_else(|| known.iter().find(|notice| is_same(&notice.recall, recall))),
        )?;
    }
    if !file.is_plain || !file.advice.recalls.is_empty() {
        return Ok(());
    }
    // Plain evidence shows every open recall of its goods. This file shows none, so the earlier ones were withdrawn.
    for notice in &known {
        let is_shown = notice
            .recall
            .lots
            .iter()
            .all(|lot| file.advice.lots.iter().any(|shown| shown.id == *lot));
        if is_shown && notice.recall.number.is_none() && notice.recall.status != RecallStatus::Withdrawn {
            let withdrawn = StatedRecall {
                status: RecallStatus::Withdrawn,
                ..notice.recall.clone()
            };
            store(intake, withdrawn, Some(notice))?;
        }
    }
    Ok(())
}
