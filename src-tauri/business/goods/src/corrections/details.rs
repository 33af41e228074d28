//! Corrects the details of a lot, such as its quantity, origin and day, and takes such corrections back.
//!
//! A lot's *making* is the record that created it: `LotMade` or `Processed`. A lot is *dated* if somebody knows
//! when it was made; otherwise it has only the time at which it was *counted* into stock. `booked` is whichever of the
//! two it has.

use super::{add, later_counts};
use crate::history;
use crate::supply_chain::expiry;
use crate::supply_chain::lot_identity::{self, NewDelivery, carton_number, new_delivery, same_lots};
use crate::supply_chain::lots::correction::blank;
use crate::supply_chain::lots::lot_records::{LotRecords, product_of};
use crate::supply_chain::lots::making::country_of;
use crate::supply_chain::lots::stocktaking::{Stocktaking, dated};
use crate::supply_chain::stocks::{Stock, lot_state};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde::Deserialize;
use std::collections::BTreeSet;
use systems::shared::goods::{EventTime, PartyRef, Place, Quantity};
use systems::supply_chain::records::{Corrected, CorrectionReason, made_goods};
use systems::{KindId, Payload};
use ts_rs::TS;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::parse_day;
use workspace::query::names::number_of;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::{Correcting, Review};

/// What is true of a lot. What is left out or is the same stays.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LotDetails {
    /// The number on its cartons. The lot keeps its subject; requests may also name it by that of the new number.
    pub number: Option<String>,
    #[ts(optional, type = "string")]
    pub product: Option<Subject>,
    /// How much was made.
    pub quantity: Option<Quantity>,
    pub origin: Option<String>,
    /// The supplier, or our own party.
    pub maker: Option<PartyRef>,
    pub place: Option<Place>,
    /// When it was made.
    pub at: Option<EventTime>,
    /// When it entered the stock, if nobody knows when it was made.
    pub counted_at: Option<EventTime>,
    /// The expiry date, `2027-03-01`; empty for none.
    pub expires: Option<String>,
}

fn records_of(workspace: &Workspace, lot: &Subject) -> Result<LotRecords> {
    LotRecords::read(&workspace.pending(), lot)?.ok_or_else(|| ErrorCode::SharedVoidAuthor.into())
}

fn set<T: Clone>(target: &mut T, value: Option<&T>) {
    if let Some(value) = value {
        target.clone_from(value);
    }
}

/// Sets a quantity and scales its mass.
fn set_quantity(quantity: &mut Quantity, grams: &mut Option<i64>, new: Quantity) {
    let scaled = |grams: i64| {
        let product = i128::from(grams) * i128::from(new.millionths()?);
        i64::try_from(product.checked_div(quantity.millionths()?.into())?.max(1)).ok()
    };
    *grams = grams.filter(|_| new.unit == quantity.unit).and_then(scaled);
    *quantity = new;
}

/// The making of a lot as it stands after its corrections.
pub(super) fn current_making(workspace: &Workspace, lot: &Subject) -> Result<Payload> {
    let records = records_of(workspace, lot)?;
    let mut making = records.founding.payload;
    let lots = made_goods(&making, &workspace.party());
    match &mut making {
        Payload::LotMade(made) => {
            let state = lot_state(workspace, lot)?;
            let quantity = Quantity::from_millionths(state.made, state.unit);
            set_quantity(&mut made.quantity, &mut made.net_grams, quantity);
            made.at = records.recorded.at();
            made.counted = records.recorded.counted();
            made.place = records.recorded.place;
            made.maker = records.maker;
            made.origin = state.origin.unwrap_or_default();
        }
        Payload::Processed(step) => {
            for (output, lot) in step.outputs.iter_mut().zip(lots) {
                let state = lot_state(workspace, &lot)?;
                let quantity = Quantity::from_millionths(state.made, state.unit);
                set_quantity(&mut output.quantity, &mut output.net_grams, quantity);
            }
            step.outputs.retain(|output| output.quantity.value > 0);
            step.at = records.recorded.booked;
            set(&mut step.place, records.recorded.place.as_ref());
        }
        _ => {}
    }
    Ok(making)
}

/// The making of a lot with these details applied. The origin of a processed lot is left out, since only a correction
/// can state it.
fn replaced_making(workspace: &Workspace, lot: &Subject, details: &LotDetails) -> Result<Payload> {
    let mut making = current_making(workspace, lot)?;
    let (number, product, quantity, grams) = match &mut making {
        Payload::LotMade(made) => {
            set(&mut made.origin, details.origin.as_ref());
            made.place = details.place.clone().or(made.place.take());
            if details.at.is_some() {
                made.at.clone_from(&details.at);
                made.counted = None;
            }
            let maker = details.maker.clone().or(made.maker.take());
            // A lot that we made ourselves names no maker.
            made.maker = maker.filter(|maker| *maker != PartyRef::Party(workspace.party()));
            (
                &mut made.number,
                &mut made.product,
                &mut made.quantity,
                &mut made.net_grams,
            )
        }
        Payload::Processed(step) => {
            set(&mut step.place, details.place.as_ref());
            set(&mut step.at, details.at.as_ref());
            let output = step.outputs.iter_mut().find(|output| output.number == number_of(lot));
            // The lot is not among the outputs that still have a quantity, so there is nothing to enter again.
            let output = output.ok_or(ErrorCode::SharedVoidAgain)?;
            (
                &mut output.number,
                &mut output.product,
                &mut output.quantity,
                &mut output.net_grams,
            )
        }
        _ => return Err(ErrorCode::BadRecord.into()),
    };
    set(number, details.number.as_ref());
    set(product, details.product.as_ref());
    if let Some(new) = &details.quantity {
        set_quantity(quantity, grams, new.clone());
    }
    Ok(making)
}

/// The correction that gives a lot these details; none if it has them.
fn difference(
    workspace: &Workspace,
    lot: &Subject,
    details: LotDetails,
    reason: Option<&str>,
) -> Result<Option<Corrected>> {
    let state = lot_state(workspace, lot)?;
    let records = records_of(workspace, lot)?;
    let maker = records.maker.clone().unwrap_or(PartyRef::Party(workspace.party()));
    let mut corrected = Corrected {
        quantity: details
            .quantity
            .filter(|quantity| quantity.millionths() != Some(state.made)),
        place: details
            .place
            .filter(|place| Some(place) != records.recorded.place.as_ref()),
        origin: details.origin.filter(|origin| Some(origin) != state.origin.as_ref()),
        maker: details.maker.filter(|named| *named != maker),
        ..blank(lot, state.founded, reason)
    };
    if let Some(booked) = details.at.as_ref().or(details.counted_at.as_ref()) {
        let is_dated = details.at.is_some();
        // The same time is news too if it turns a time of counting into a time of making.
        let is_new = *booked != records.recorded.booked || (is_dated && !records.recorded.is_dated);
        if is_new {
            corrected = dated(workspace, corrected, booked.clone(), is_dated);
        }
    }
    // A supplier that has confirmed another origin is asked again, by naming it as the maker once more.
    let awaits_confirmation = state.standing.awaiting.iter().any(|open| open.record == state.founded);
    if corrected.origin.is_some() && !awaits_confirmation {
        corrected.maker = corrected.maker.or(records.maker);
    }
    Ok(corrected.has_values().then_some(corrected))
}

fn add_correction(correction: &mut Plan, corrected: Corrected) -> Result<()> {
    let stock = Stock::new(&corrected.about, None);
    let Some(quantity) = &corrected.quantity else {
        return add(correction, Payload::GoodsCorrected(corrected));
    };
    // Later counts are voided here and entered again at the end. An increase goes before the voids and a decrease after
    // them, so that no step finds too little stock.
    if quantity.millionths() > Some(lot_state(correction.after(), &stock.lot)?.made) {
        add(correction, Payload::GoodsCorrected(corrected))?;
        return later_counts::set_aside(correction, &stock, None);
    }
    later_counts::set_aside(correction, &stock, None)?;
    add(correction, Payload::GoodsCorrected(corrected))
}

/// Adds the step that gives a lot this time of making, or else this time of arrival, unless it has it.
pub fn redate_lot(correction: &mut Plan, lot: &Subject, made: Option<EventTime>, arrived: EventTime) -> Result<()> {
    let details = LotDetails {
        at: made,
        counted_at: Some(arrived),
        ..LotDetails::default()
    };
    difference(correction.after(), lot, details, None)?
        .map_or(Ok(()), |corrected| add_correction(correction, corrected))
}

/// Adds the steps that give a lot this quantity and origin, unless it has them.
pub fn restate_lot(
    correction: &mut Plan,
    lot: &Subject,
    quantity: Option<Quantity>,
    origin: Option<String>,
) -> Result<()> {
    let details = LotDetails {
        quantity,
        origin,
        ..LotDetails::default()
    };
    difference(correction.after(), lot, details, None)?
        .map_or(Ok(()), |corrected| add_correction(correction, corrected))
}

/// Voids the making of a lot and enters it with these details. Returns the lot that takes its place.
fn replace(
    workspace: &Workspace,
    lot: &Subject,
    details: &mut LotDetails,
    reason: Option<String>,
) -> Result<(Plan, Subject)> {
    let state = lot_state(workspace, lot)?;
    let carton = carton_number(&workspace.pending(), lot)?;
    let number = details.number.take().unwrap_or_else(|| carton.clone());
    let product = details.product.as_ref().or(product_of(&state));
    let product = product.ok_or(ErrorCode::BadRecord)?;
    // In an alliance, a subject keeps its product.
    let needs_subject = number != carton || (workspace.is_alliance() && Some(product) != product_of(&state));
    let successor = if needs_subject {
        new_delivery(workspace, product, &number, &mut BTreeSet::new())?
    } else {
        NewDelivery {
            lot: lot.clone(),
            number: number_of(lot),
            changes: Vec::new(),
        }
    };
    let stored = LotDetails {
        number: Some(successor.number),
        ..details.clone()
    };
    let mut making = replaced_making(workspace, lot, &stored)?;
    // The origin is corrected afterwards, so that the successor's evidence shows that too.
    if let Payload::LotMade(made) = &mut making
        && let Payload::LotMade(first) = records_of(workspace, lot)?.founding.payload
    {
        details.origin = Some(std::mem::replace(&mut made.origin, first.origin));
    }
    let record = state.founded.to_string();
    let mut correction = Plan::replacing(workspace, Some(&Correcting { record, reason }))?;
    add(&mut correction, making)?;
    correction.add(successor.changes)?;
    Ok((correction, successor.lot))
}

/// Publishes another number, and says which other deliveries the lot joins or leaves.
fn renumber(correction: &mut Plan, lot: &Subject, number: &str) -> Result<()> {
    let workspace = correction.after();
    let changes = lot_identity::renumber(workspace, lot, number)?;
    if changes.is_empty() {
        return Ok(());
    }
    let old = carton_number(&workspace.pending(), lot)?;
    let before = same_lots(workspace, [lot])?;
    correction.add(changes)?;
    let after = same_lots(correction.after(), [lot])?;
    for (code, applies) in [
        ("consequence.lot-renumbered", true),
        ("consequence.lot-joined", !after.is_subset(&before)),
        ("consequence.lot-parted", !before.is_subset(&after)),
    ] {
        if applies {
            let effect = effect_message(code, []).with_value("old", &old);
            correction.explain(effect.with_value("new", number.trim()));
        }
    }
    Ok(())
}

fn set_expiry(correction: &mut Plan, lot: &Subject, typed: &str) -> Result<()> {
    let day = (!typed.is_empty()).then(|| parse_day(typed, "expires")).transpose()?;
    let pending = correction.after().pending();
    if !correction.is_replaced && expiry::of(&pending, lot)? == day {
        return Ok(());
    }
    let effect = match day {
        Some(day) => effect_message("consequence.lot-expiry-set", []).with_value("day", day),
        None => effect_message("consequence.lot-expiry-removed", []),
    };
    correction.explain(effect.with_value("lot", carton_number(&pending, lot)?));
    correction.add(vec![expiry::change(lot, day)]).map(drop)
}

/// Reviews the correction of a lot: in place if the rules allow that, or else as a replacement.
pub(crate) fn review(
    workspace: &Workspace,
    lot: &Subject,
    mut details: LotDetails,
    reason: Option<String>,
) -> Result<Review> {
    let state = lot_state(workspace, lot)?;
    let is_other_product = details
        .product
        .as_ref()
        .is_some_and(|product| Some(product) != product_of(&state));
    // The rules allow no correction in place to another unit, or to a larger output of a processing.
    let quantity_needs_new_lot = details
        .quantity
        .as_ref()
        .is_some_and(|new| new.unit != state.unit || (state.processed && new.millionths() > Some(state.made)));
    let is_replaced = is_other_product || quantity_needs_new_lot;
    // The day and place count as those of a stocktaking only until the true ones are given.
    let mut mark = Stocktaking::of(&workspace.pending(), lot)?;
    mark.day = details.at.is_none() && (mark.day || details.counted_at.is_some());
    mark.place &= details.place.is_none();
    let (mut correction, lot) = if is_replaced {
        replace(workspace, lot, &mut details, reason)?
    } else {
        (Plan::with_reason(workspace, reason.as_deref())?, lot.clone())
    };
    if let Some(corrected) = difference(correction.after(), &lot, details.clone(), correction.reason())? {
        add_correction(&mut correction, corrected)?;
    }
    if let Some(number) = &details.number {
        renumber(&mut correction, &lot, number)?;
    }
    if let Some(day) = &details.expires {
        set_expiry(&mut correction, &lot, day)?;
    }
    correction.add(Vec::from_iter(mark.change(correction.after(), &lot)?))?;
    if correction.added.is_empty() {
        return Err(ErrorCode::StockUnchanged.into());
    }
    correction.review()
}

/// All values that a record states, in the form of a correction.
fn stated_values(workspace: &Workspace, mut values: Corrected, payload: Payload) -> Corrected {
    match payload {
        Payload::LotMade(made) => {
            values.quantity = Some(made.quantity);
            values.origin = Some(made.origin);
            values.maker = made.maker.or(Some(PartyRef::Party(workspace.party())));
            values.counted = made.counted;
            values.place = made.place;
            values.at = made.at;
        }
        Payload::Processed(step) => {
            let number = number_of(&values.about);
            let output = step.outputs.into_iter().find(|output| output.number == number);
            values.quantity = output.map(|output| output.quantity);
            values.origin = country_of(&step.place);
            values.place = Some(step.place);
            values.at = Some(step.at);
        }
        Payload::SerialMade(made) => {
            values.place = Some(made.place);
            values.at = Some(made.at);
        }
        Payload::Inspected(inspection) => {
            values.place = inspection.place;
            values.at = Some(inspection.at);
        }
        _ => {
            values.place = None;
            values.at = None;
        }
    }
    values
}

/// Restores the values that a correction replaced, or enters again what it withdrew.
pub(super) fn take_back(correction: &mut Plan, original: &Step, wrong: &Corrected) -> Result<()> {
    let corrected = Step::read(correction.after(), &wrong.record)?;
    if workspace::query::voided::void_of(correction.after(), &corrected.record)?.is_some() {
        return Err(ErrorCode::StockSuperseded.into());
    }
    if wrong.reason == CorrectionReason::DidNotOccur {
        correction.take_back(&wrong.record)?;
        return correction.add(vec![(corrected.payload, corrected.private)]).map(drop);
    }
    let empty = blank(&wrong.about, wrong.record, correction.reason());
    let mut values = stated_values(correction.after(), empty, corrected.payload);
    let is_dated = values.at.is_some();
    let booked = values.at.take().or(values.counted.take());
    // The loop takes the record's own values through its corrections, oldest first; see `restore`.
    let mut time = booked.map(|booked| (booked, is_dated));
    let mut is_later = false;
    for decoded in history::standing(&correction.after().pending(), &wrong.about, &[KindId::GoodsCorrected])? {
        let is_wrong = decoded.stored.record.id() == original.record.id();
        if let Payload::GoodsCorrected(next) = decoded.payload
            && next.record == wrong.record
        {
            restore(&mut values.quantity, next.quantity, is_wrong, is_later);
            restore(&mut values.place, next.place, is_wrong, is_later);
            let is_dated = next.at.is_some();
            let stated = next.at.or(next.counted).map(|booked| (booked, is_dated));
            restore(&mut time, stated, is_wrong, is_later);
            restore(&mut values.origin, next.origin, is_wrong, is_later);
            restore(&mut values.maker, next.maker, is_wrong, is_later);
        }
        is_later |= is_wrong;
    }
    if let Some((booked, is_dated)) = time {
        values = dated(correction.after(), values, booked, is_dated);
    }
    if values.has_values() {
        add_correction(correction, values)
    } else {
        Err(ErrorCode::StockSuperseded.into())
    }
}

/// Updates the value to restore with what one correction has `stated`. Corrections before the wrong one supply the
/// value. Nothing is restored if the wrong correction left the value alone, or if a later one has changed it.
fn restore<T>(value: &mut Option<T>, stated: Option<T>, is_wrong: bool, is_later: bool) {
    match stated {
        None if is_wrong => *value = None,
        Some(_) if is_later => *value = None,
        Some(_) if !is_wrong => *value = stated,
        _ => {}
    }
}
