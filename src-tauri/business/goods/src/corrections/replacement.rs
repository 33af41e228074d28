//! Replaces a lot or item that is in use. The packings, processings and scraps that took from it are voided, and then
//! entered again for its *successor*, the lot or item that takes its place.

use super::details::current_making;
use super::{add, goods_of};
use crate::data_sheets::publication::{self, UnitFiles};
use crate::data_sheets::travel;
use crate::history;
use crate::passport::witnesses::Witnesses;
use crate::publications::Publication as _;
use crate::supply_chain::lot_identity::{self, LotNumber, all_numbers, carton_number};
use crate::supply_chain::lots::correction::blank;
use crate::supply_chain::products::articles::units_fit;
use crate::supply_chain::receiving::{receipts, rejected};
use crate::supply_chain::stocks::{Stock, lot_state};
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use systems::shared::reservation::expand;
use systems::shared::stock::uses;
use systems::supply_chain::records::{AdjustmentReason, Corrected, Recalled};
use systems::{HasSubjectType, KindId, Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::{recalls, voided};
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// The most records that one replacement enters again.
const MAX_DEPENDENTS: usize = 50;

/// The new subject of each lot or item that has changed its number.
pub(super) type Successors = BTreeMap<Subject, Subject>;

/// The record that made the goods which the user replaces; `None` if the correction replaces no goods.
fn replaced(correction: &Plan) -> Result<Option<Step>> {
    let Some(id) = correction.target else { return Ok(None) };
    if !correction.is_replaced {
        return Ok(None);
    }
    let target = Step::read(correction.after(), &id)?;
    if goods_of(&target).is_empty() {
        return Ok(None);
    }
    Ok(Some(target))
}

/// Voids the records that took from goods, so that their making can be voided. Without a successor only stock
/// adjustments are voided, and any other use refuses the correction, since a packing holds other goods too.
pub(super) fn clear_the_way(correction: &mut Plan, goods: &Subject) -> Result<()> {
    let replaced = replaced(correction)?;
    let number = carton_number(&correction.after().pending(), goods)?;
    let state = correction.after().pending().state(goods)?;
    let is_surplus = matches!(state.as_deref(), Some(State::Lot(lot)) if lot.found_with.is_some());
    // A surplus lot holds what a count found beyond the books, so that count is what must be corrected.
    if is_surplus && replaced.as_ref().is_some_and(|step| goods_of(step).contains(goods)) {
        return Err(ErrorCode::StockSurplusLot.with("value", number));
    }
    let mut dependents = correction.after().pending().history(goods)?;
    dependents.retain(|decoded| match &decoded.payload {
        Payload::SerialMade(item) => item.lot == *goods,
        payload @ (Payload::Packed(_) | Payload::Processed(_) | Payload::StockAdjusted(_)) => {
            uses(payload).iter().any(|taken| taken.goods == goods)
        }
        _ => false,
    });
    if replaced.is_some() && !dependents.is_empty() && dependents.len() + correction.voided.len() > MAX_DEPENDENTS {
        return Err(ErrorCode::StockManyUses
            .with("value", number)
            .with("most", MAX_DEPENDENTS));
    }
    for decoded in dependents.iter().rev() {
        let record = &decoded.stored.record;
        let goes_along = !is_surplus && (replaced.is_some() || matches!(decoded.payload, Payload::StockAdjusted(_)));
        if goes_along {
            correction.take_back(&record.id())?;
        } else if voided::void_of(correction.after(), record)?.is_none() {
            let error = ErrorCode::StockInUse.with("value", number);
            return Err(Step::read(correction.after(), &record.id())?.in_the_way(correction.after(), error)?);
        }
    }
    let withdrawal = lot_identity::withdraw(correction.after(), goods)?;
    correction.add(Vec::from_iter(withdrawal)).map(drop)
}

/// Replaces each former subject by its successor, at any depth.
fn swap(value: &mut Value, successors: &Successors) {
    match value {
        Value::String(text) => {
            if let Some((_, new)) = successors.iter().find(|(old, _)| old.as_str() == text.as_str()) {
                *text = new.to_string();
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| swap(item, successors)),
        Value::Object(members) => members.values_mut().for_each(|member| swap(member, successors)),
        _ => {}
    }
}

/// A copy that names the successors.
fn swapped<T: Serialize + DeserializeOwned>(original: &T, successors: &Successors) -> Result<T> {
    let mut value = serde_json::to_value(original).map_err(UserError::bad_reply)?;
    swap(&mut value, successors);
    base::json::from_value(value).map_err(UserError::bad_reply)
}

fn enter_again(correction: &mut Plan, step: &Step, successors: &Successors) -> Result<()> {
    // A processing is entered with its corrections applied, since they name the void record.
    let payload = match (&step.payload, goods_of(step).first()) {
        (Payload::Processed(_), Some(output)) => current_making(correction.before(), output)?,
        (payload, _) => payload.clone(),
    };
    match correction.add(vec![swapped(&(payload, step.private.clone()), successors)?]) {
        Ok(_) => Ok(()),
        Err(error) => Err(step.in_the_way(correction.after(), error)?),
    }
}

/// Lets the goods receipts of a lot name its successor, so that missing and rejected goods stay unusable.
fn keep_receipts(correction: &mut Plan, former: &Subject, lot: &Subject) -> Result<()> {
    let stock = Stock::new(former, None);
    let Some(shipment) = receipts::delivery_of(&correction.before().pending(), &stock)? else {
        return Ok(());
    };
    let unit = lot_state(correction.before(), former)?.unit;
    if !units_fit(unit, lot_state(correction.after(), lot)?.unit) {
        return check_nothing_withheld(correction.before(), former);
    }
    if former == lot {
        return Ok(());
    }
    for mut receipt in receipts::read(&correction.after().pending(), &shipment)? {
        if let Some(line) = receipt.lines.iter_mut().find(|line| line.stock() == stock) {
            line.lot.clone_from(lot);
            correction.add(receipts::change(correction.after(), &shipment, &receipt)?)?;
        }
    }
    correction
        .add(rejected::pass_on(correction.after(), &shipment, former, lot)?)
        .map(drop)
}

/// A receipt cannot say what is missing or rejected of a lot that counts in another unit.
fn check_nothing_withheld(workspace: &Workspace, lot: &Subject) -> Result<()> {
    let pending = workspace.pending();
    let withheld = receipts::withheld(&pending, &Stock::new(lot, None))?.total();
    if withheld == 0 {
        return Ok(());
    }
    let state = lot_state(workspace, lot)?;
    let usable = Quantity::from_millionths((state.left - withheld).max(0), state.unit);
    Err(ErrorCode::StockWithheld
        .with("value", carton_number(&pending, lot)?)
        .with("left", usable))
}

/// Enters again what rested on replaced goods, apart from counts, and returns the new numbers.
pub(super) fn complete(correction: &mut Plan) -> Result<Successors> {
    let Some(target) = replaced(correction)? else {
        return Ok(Successors::new());
    };
    let old = goods_of(&target);
    let mut made_newest_first = correction.added.iter().rev().map(goods_of);
    let new = made_newest_first.find(|goods| !goods.is_empty()).unwrap_or_default();
    // Goods that keep their subject need no successor. The others are paired in the order of the record.
    let gone = old.iter().filter(|goods| !new.contains(goods));
    let come = new.iter().filter(|goods| !old.contains(goods));
    let successors: Successors = gone.cloned().zip(come.cloned()).collect();
    for lot in old.iter().filter(|goods| goods.is_a(SubjectType::Lot)) {
        keep_receipts(correction, lot, successors.get(lot).unwrap_or(lot))?;
    }
    let voided = correction.voided.clone();
    let mut entered = 0_u32;
    // The uses were voided newest first, so this enters them oldest first. Counts are left to `later_counts`.
    for step in voided.iter().rev() {
        let is_use = match &step.payload {
            Payload::StockAdjusted(entry) => entry.reason == AdjustmentReason::Scrap,
            payload => matches!(
                payload,
                Payload::Packed(_) | Payload::Processed(_) | Payload::SerialMade(_)
            ),
        };
        if is_use && step.record.id() != target.record.id() {
            enter_again(correction, step, &successors)?;
            entered += 1;
        }
        if is_use || step.record.id() == target.record.id() {
            for lot in goods_of(step).iter().filter(|goods| goods.is_a(SubjectType::Lot)) {
                keep_numbers(correction, lot, successors.get(lot).unwrap_or(lot))?;
            }
        }
        if matches!(step.payload, Payload::Processed(_)) {
            for lot in goods_of(step) {
                keep_origin(correction, &lot, successors.get(&lot).unwrap_or(&lot))?;
            }
        }
    }
    if entered > 0 {
        correction.explain(effect_message("consequence.stock-entered-again", []).with_value("n", entered));
    }
    for (former, successor) in &successors {
        move_descriptions(correction, former, &successors)?;
        correction.explain(replacement_effect(correction.after(), former, successor)?);
    }
    for successor in &new {
        // Goods whose number is gone may be in any of the new lots.
        let is_source = |goods: &&Subject| *goods == successor || !new.contains(goods) || !old.contains(successor);
        let sources = Vec::from_iter(old.iter().filter(is_source).cloned());
        keep_recalls(correction, &sources, successor)?;
    }
    Ok(successors)
}

fn replacement_effect(workspace: &Workspace, former: &Subject, successor: &Subject) -> Result<SigningEffect> {
    let pending = workspace.pending();
    let code = if former.is_a(SubjectType::Lot) {
        "consequence.lot-replaced"
    } else {
        "consequence.stock-renumbered"
    };
    Ok(effect_message(code, [])
        .with_value("old", carton_number(&pending, former)?)
        .with_value("new", carton_number(&pending, successor)?))
}

/// Publishes the numbers of a void lot on the one that is made in its place.
fn keep_numbers(correction: &mut Plan, former: &Subject, lot: &Subject) -> Result<()> {
    let mut numbers = all_numbers(&correction.before().pending(), former)?;
    if former != lot {
        numbers.change_to(&carton_number(&correction.after().pending(), lot)?);
    }
    let publication = lot_identity::publish(correction.after(), lot, &numbers)?;
    correction.add(Vec::from_iter(publication)).map(drop)
}

/// Gives the successor of a processed lot the former origin, which only a correction can state.
fn keep_origin(correction: &mut Plan, former: &Subject, lot: &Subject) -> Result<()> {
    let origin = lot_state(correction.before(), former)?.origin;
    let state = lot_state(correction.after(), lot)?;
    if origin.is_none() || state.origin.is_some() || state.void {
        return Ok(());
    }
    add(
        correction,
        Payload::GoodsCorrected(Corrected {
            origin,
            ..blank(lot, state.founded, None)
        }),
    )
}

/// Moves our inspections, series, publications and data sheet to the successor.
fn move_descriptions(correction: &mut Plan, former: &Subject, successors: &Successors) -> Result<()> {
    let kinds = [
        KindId::Inspected,
        KindId::SeriesMade,
        KindId::Published,
        KindId::GoodsCorrected,
    ];
    // Topics that the successor already has from this correction, which the old values must not overwrite.
    let mut restated = BTreeSet::from([LotNumber::TOPIC.to_owned()]);
    restated.extend(correction.added.iter().filter_map(|step| match &step.payload {
        Payload::Published(new) if successors.get(former) == Some(&new.about) => Some(new.topic.clone()),
        _ => None,
    }));
    let records = history::standing(&correction.after().pending(), former, &kinds)?;
    for decoded in workspace::query::corrected::apply(correction.after(), records)? {
        let step = Step {
            payload: decoded.payload,
            ..Step::read(correction.after(), &decoded.stored.record.id())?
        };
        match &step.payload {
            // We cannot sign another firm's record again.
            _ if *step.record.party() != correction.after().party() => {}
            // A contract would count the same failure twice.
            Payload::Inspected(inspection) if inspection.contract.is_some() => {}
            // Corrections are already applied to the records above.
            Payload::GoodsCorrected(_) => {}
            Payload::Published(published) if restated.contains(&published.topic) => {}
            // These are bound to the lot's number, and are published again for the new one.
            Payload::Published(published)
                if published.topic.starts_with(Witnesses::TOPIC) || published.topic == UnitFiles::TOPIC => {}
            // The root of a list is bound to the lot's number.
            Payload::SeriesMade(made) if made.series.root.is_some() => {
                let error = ErrorCode::StockInUse.with("value", number_of(former));
                return Err(step.in_the_way(correction.after(), error)?);
            }
            _ => enter_again(correction, &step, successors)?,
        }
    }
    if let Some(successor) = successors.get(former)
        && successor.is_a(SubjectType::Lot)
    {
        let workspace = correction.after();
        let sheet = travel::copy((workspace, former), (workspace, successor))?;
        correction.add(sheet)?;
        correction.add(publication::changes(correction.after(), successor)?)?;
    }
    Ok(())
}

/// Recalls a successor for each recall of the former goods that would no longer reach it.
fn keep_recalls(correction: &mut Plan, former: &[Subject], successor: &Subject) -> Result<()> {
    let before = recalls::collect_recalls(correction.before(), former)?;
    let workspace = correction.after();
    let Some(state) = workspace.pending().state(successor)?.filter(|_| !before.is_empty()) else {
        return Ok(());
    };
    let mut sources = expand(&state, |part| workspace.pending().state(part))?.links;
    sources.retain(|source| matches!(source.subject_type(), SubjectType::Lot | SubjectType::Product));
    let mut kept = recalls::collect_recalls(workspace, &sources)?;
    kept.extend(recalls::direct_recalls(workspace, successor)?);
    let kept: BTreeSet<String> = kept.iter().map(recalls::identity).collect();
    for recall in before
        .into_iter()
        .filter(|recall| !kept.contains(&recalls::identity(recall)))
    {
        // The recall's case would lose track of the customers to whom the former goods were shipped.
        let is_packing = |step: &Step| matches!(step.payload, Payload::Packed(_));
        if correction.voided.iter().any(is_packing) {
            return Err(ErrorCode::StockRecalled.into());
        }
        let again = Recalled {
            about: vec![successor.clone()],
            hazard: recall.hazard,
            reason: recall.reason,
            instruction: recall.instruction,
            remedies: None,
            contact: None,
        };
        add(correction, Payload::Recalled(again))?;
        let number = carton_number(&correction.after().pending(), successor)?;
        correction.explain(effect_message("consequence.stock-recall-kept", []).with_value("lot", number));
    }
    Ok(())
}
