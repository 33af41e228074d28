//! Says what a correction does to shipments and to the stock of their goods.

use super::history::{History, corrected_shipments, journey_time, shipment_in, state_of};
use super::reenter::successor;
use super::take_back::goods_receipts;
use base::error::Result;
use base::i18n::{Language, translate};
use formats::decimal::Decimal;
use formats::gazetteer::is_same_place;
use goods::serials::shipped::are_packed;
use goods::serials::shipped_query::ShippedSerials;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::records::{cited_by, place_of_movement};
use systems::shared::goods::{LocalText, Unit};
use systems::view::Stage;
use systems::{HasSubjectType, KindId, Payload, SubjectType};
use trade::packing::is_made_for;
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::names::shown_number;
use workspace::records::details;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// The most lots that one sentence names, and the most shipments that get their own sentences.
const MAX_NAMED: usize = 8;

/// A lot or item, with a change of its stock in millionths of the unit. It is positive if goods come back.
type Amount = (Subject, (i64, Unit));

pub(super) fn effects(correction: &Plan) -> Result<Vec<SigningEffect>> {
    let shipments = corrected_shipments(correction);
    let mut effects = Vec::new();
    if shipments.is_empty() {
        return Ok(effects);
    }
    for shipment in shipments.iter().take(MAX_NAMED) {
        let found = shipment_effects(correction, shipment)?.into_iter();
        effects.extend(found.map(|effect| effect.with_value("number", number_of(shipment))));
    }
    let (back, taken): (Vec<Amount>, Vec<Amount>) = stock_changes(correction).partition(|(_, (amount, _))| *amount > 0);
    // Lots that were created for the packing, and recalled goods, get a sentence of their own when they come back.
    let mut made = back.clone();
    made.retain(|(lot, _)| shipments.iter().any(|shipment| is_made_for(lot, shipment)));
    let recalled = correction.after().node.with_outbox(|tables| {
        let mut recalled = Vec::new();
        for amount @ (goods, _) in &back {
            if tables.row(goods)?.is_some_and(|row| row.recalled) {
                recalled.push(amount.clone());
            }
        }
        Ok(recalled)
    })?;
    for (code, amounts) in [
        ("consequence.unpacked", back),
        ("consequence.packed-more", taken),
        ("consequence.unpacked-made", made),
        ("consequence.unpacked-recalled", recalled),
    ] {
        if !amounts.is_empty() {
            effects.push(effect_message(code, [("goods", listed(correction.after(), &amounts)?)]));
        }
    }
    Ok(effects)
}

fn shipment_effects(correction: &Plan, shipment: &Subject) -> Result<Vec<SigningEffect>> {
    let before = state_of(correction.before(), shipment)?;
    let workspace = correction.after();
    let after = state_of(workspace, shipment)?;
    let sentence = |code: &str| effect_message(code, []);
    let mut effects = Vec::new();
    match (after.stage, successor(correction)) {
        (Stage::Cancelled, Some(next)) => {
            return Ok(vec![
                sentence("consequence.shipment-moved").with_value("next", number_of(&next)),
            ]);
        }
        (Stage::Cancelled, None) => return Ok(vec![sentence("consequence.shipment-cancelled")]),
        (stage, _) if stage == before.stage => {}
        (Stage::UnderWay, _) => effects.push(sentence("consequence.shipment-under-way")),
        (Stage::AtPlace, _) => effects.push(sentence("consequence.shipment-at-place")),
        _ => effects.push(sentence("consequence.shipment-not-departed")),
    }
    if after.holder != before.holder {
        effects.push(party_effect(workspace, "consequence.shipment-held-by", &after.holder)?);
    }
    if after.packages != before.packages {
        let changed = sentence("consequence.shipment-packages");
        effects.push(
            changed
                .with_value("before", before.packages)
                .with_value("after", after.packages),
        );
    }
    if after.tells.iter().any(|told| told.is_a(SubjectType::Order)) {
        effects.extend(lost_arrival(correction, shipment)?);
    }
    let packs = |step: &Step| step.payload.kind_id() == KindId::Packed && shipment_in(step).as_ref() == Some(shipment);
    // Serial numbers and goods receipts stay when a packing is voided, and may disagree with the new one.
    if correction.voided.iter().any(packs) {
        let serials: ShippedSerials = details::read(workspace, shipment)?.unwrap_or_default();
        if !serials.lots.is_empty() && !are_packed(workspace, shipment, &serials)? {
            effects.push(sentence("consequence.shipment-serials"));
        }
        if !goods_receipts(workspace, &after.tells, shipment)?.is_empty() {
            effects.push(sentence("consequence.shipment-counted"));
        }
    }
    Ok(effects)
}

/// Warns if a void leaves an order without the arrival of its goods. An order keeps only the first report at its place.
/// Our later reports are entered again, but another firm's counts only if the void cites it. A carrier cannot read the
/// order, so any place may be the place of delivery.
fn lost_arrival(correction: &Plan, shipment: &Subject) -> Result<Option<SigningEffect>> {
    let history = History::load(correction.after(), shipment)?;
    let mut voided = correction
        .voided
        .iter()
        .filter(|step| shipment_in(step).as_ref() == Some(shipment));
    Ok(voided.find_map(|step| {
        let place = place_of_movement(&step.payload)?;
        let is_there = |payload: &Payload| place_of_movement(payload).is_some_and(|other| is_same_place(other, place));
        let reports = Vec::from_iter(history.records.iter().filter(|(_, payload)| is_there(payload)));
        // The remaining reports there are all other firms' and no earlier, so the order had kept none of them.
        let are_displaced = reports.iter().all(|(record, payload)| {
            *record.party() != correction.after().party() && journey_time(payload) >= journey_time(&step.payload)
        });
        let (next, _) = reports.first()?;
        let mut cites = correction
            .added
            .iter()
            .filter_map(|added| cited_by(&added.payload))
            .flatten();
        (are_displaced && cites.all(|cited| cited.record != next.id()))
            .then(|| effect_message("consequence.shipment-arrival-lost", []).with_value("place", &place.name))
    }))
}

/// What the void packings give back, less what the new ones take.
fn stock_changes(correction: &Plan) -> impl Iterator<Item = Amount> {
    let mut sums: BTreeMap<Subject, (i64, Unit)> = BTreeMap::new();
    for (steps, sign) in [(&correction.voided, 1), (&correction.added, -1)] {
        for step in steps {
            let Payload::Packed(packed) = &step.payload else {
                continue;
            };
            for content in packed.total_contents() {
                let (sum, unit) = sums.entry(content.subject).or_insert((0, content.quantity.unit));
                *sum = sum.saturating_add(sign * content.quantity.millionths_in(*unit));
            }
        }
    }
    sums.into_iter().filter(|(_, (sum, _))| *sum != 0)
}

/// Lists amounts in each language, such as "L-1 (2.5 kg), L-2 (40 kg), +3".
fn listed(workspace: &Workspace, amounts: &[Amount]) -> Result<LocalText> {
    let pending = workspace.pending();
    let numbers = amounts
        .iter()
        .take(MAX_NAMED)
        .map(|(goods, _)| shown_number(&pending, goods));
    let numbers = numbers.collect::<Result<Vec<_>>>()?;
    let text = |language: Language| {
        let named = numbers.iter().zip(amounts).map(|(number, (_, (amount, unit)))| {
            let separator = if language == Language::De { "," } else { "." };
            let amount = Decimal::from_minor(amount.abs(), 6).to_string().replace('.', separator);
            format!(
                "{number} ({amount} {})",
                translate(language, &format!("units.{unit:?}"), &[])
            )
        });
        let more = (amounts.len() > MAX_NAMED).then(|| format!("+{}", amounts.len() - MAX_NAMED));
        Some(Vec::from_iter(named.chain(more)).join(", "))
    };
    Ok(LocalText {
        en: text(Language::En),
        zh: text(Language::Zh),
        de: text(Language::De),
    })
}
