//! Previews the effects of signing a customs record on the goods and the orders that wait for them.

use super::case::contradiction_warning;
use super::enclosed::omission_warning;
use base::error::Result;
use ledger::Subject;
use systems::customs::records::{CustomsDecided, Decision};
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SigningEffect;

/// The effects of signing one of our kinds.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    match signing.payload {
        Payload::CustomsDecided(record) => decision_effects(signing.workspace, record),
        other => {
            let mut effects = Vec::from_iter(contradiction_warning(signing.workspace, other, signing.private));
            effects.extend(omission_warning(signing.workspace, other)?);
            Ok(effects)
        }
    }
}

fn decision_effects(workspace: &Workspace, record: &CustomsDecided) -> Result<Vec<SigningEffect>> {
    let decision = match record.decision {
        Decision::Release => "consequence.goods-released",
        Decision::Refuse => "consequence.goods-refused",
        Decision::Inspect | Decision::Hold | Decision::Detain => "consequence.goods-held",
    };
    let mut lines = vec![effect_message(decision, [])];
    lines.extend(record.corrects.map(|_| effect_message("consequence.corrects-slip", [])));
    let subscribers = shipment_subscribers(workspace, &record.filing)?;
    let of = |wanted: SubjectType| subscribers.iter().filter(move |subject| subject.is_a(wanted));
    if record.decision.holds_goods() {
        let waiting = of(SubjectType::Order).count();
        if waiting > 0 {
            lines.push(effect_message("consequence.orders-wait", []).with_value("count", waiting));
        }
        return Ok(lines);
    }
    // This decision does not hold the goods, but another filing of the shipment still may.
    for filing in of(SubjectType::Filing).filter(|filing| **filing != record.filing) {
        let filing = workspace.pending().entry(filing)?;
        let facts = filing.as_ref().and_then(|entry| entry.state.filing());
        if facts.is_some_and(|facts| facts.held.is_some()) {
            lines.push(effect_message("consequence.goods-held-elsewhere", []));
            break;
        }
    }
    Ok(lines)
}

/// The subscribers of a filing's shipment: its orders and all its filings.
fn shipment_subscribers(workspace: &Workspace, filing: &Subject) -> Result<Vec<Subject>> {
    let filing = workspace.pending().entry(filing)?;
    let Some(shipment) = filing.and_then(|entry| Some(entry.state.filing()?.shipment.clone())) else {
        return Ok(Vec::new());
    };
    let shipment = workspace.pending().entry(&shipment)?;
    let facts = shipment.as_ref().and_then(|entry| entry.state.shipment());
    Ok(facts.map(|facts| facts.subscribers.to_vec()).unwrap_or_default())
}
