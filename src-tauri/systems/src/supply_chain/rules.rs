//! Stateful validation rules of supply-chain records.

mod corrections;

use super::records::{
    Confirmed, Corrected, CorrectionReason, Inspected, LotMade, LotOutput, LotUse, Processed, RecallEnded, Recalled,
    SerialMade, SeriesMade,
};
use super::state::{GoodsStatus, LotState, MAX_AWAITING, MAX_OPEN_RECALLS, NetMass, ProductState, SerialState};
use crate::shared::amendment::require_unchanged;
use crate::shared::check::{MAX_MILLIONTHS, MILLION};
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, owned_by, require};
use crate::shared::goods::{PartyRef, Quantity, Unit};
use crate::shared::reservation::rules::{bind, require_goods_within};
use crate::shared::reservation::{MAX_INPUTS, Reservation, ReservedSource};
use crate::shared::rules::rule;
use crate::shared::stock;
use crate::{Payload, RuleSet, State};
use ledger::{Subject, Time};

/// Series per lot, since each is part of every statement about it.
const MAX_SERIES: u32 = 500;

/// Validates a supply-chain record against the current state.
pub(crate) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    if matches!(
        payload,
        Payload::LotMade(_) | Payload::Processed(_) | Payload::SerialMade(_)
    ) {
        corrections::check_made_again(meta, payload, ctx)?;
    }
    match payload {
        Payload::StockAdjusted(record) => corrections::check_adjusted(meta, record, ctx),
        Payload::SupplyChainVoided(void) => corrections::check_void(meta, void, ctx),
        Payload::ProductAmended(record) => {
            let State::Product(product) = record.target_state(meta, ctx)? else {
                return Err(Violation::subject_type("details.number"));
            };
            // Prices on its listing are per unit.
            require_unchanged(product.listing.is_none() || product.unit == record.details.unit, "unit")
        }
        Payload::LotMade(record) => check_lot_made(record, ctx),
        Payload::SerialMade(record) => check_serial_made(meta, record, ctx),
        Payload::SeriesMade(record) => check_series_made(meta, record, ctx),
        Payload::Processed(record) => check_processed(meta, record, ctx),
        Payload::InputsReserved(record) => check_reserved(meta, record, ctx),
        Payload::EventCaptured(record) => super::captured::check(meta, record, ctx),
        Payload::Inspected(record) => check_inspected(meta, record, ctx),
        Payload::GoodsCorrected(record) => check_corrected(meta, record, ctx),
        Payload::Recalled(record) => check_recalled(meta, record, ctx),
        Payload::RecallEnded(record) => check_recall_ended(meta, record, ctx),
        Payload::GoodsConfirmed(record) => check_confirmed(meta, record, ctx),
        Payload::Published(record) => {
            require(owned_by(&record.about, meta.party), "shared.not-yours", "about")?;
            goods_status(&record.about, ctx, "about").map(|_| ())
        }
        _ => Ok(()),
    }
}

fn product_state<'a>(subject: &Subject, ctx: &Context<'a>, field: &str) -> Result<&'a ProductState> {
    match ctx.require_state(subject, field)? {
        State::Product(product) => Ok(product),
        _ => Err(Violation::subject_type(field)),
    }
}

fn lot_state<'a>(subject: &Subject, ctx: &Context<'a>, field: &str) -> Result<&'a LotState> {
    match ctx.require_state(subject, field)? {
        State::Lot(lot) => require(!lot.void, "supply-chain.never-made", field).map(|()| lot),
        _ => Err(Violation::subject_type(field)),
    }
}

/// Both units count the same thing: they are one unit, or both are of mass.
fn units_comparable(a: Unit, b: Unit) -> bool {
    a == b || (a.grams().is_some() && b.grams().is_some())
}

fn require_not_before(at: Time, made: Time, field: &str) -> Result<()> {
    if at >= made {
        Ok(())
    } else {
        Err(Violation::new("shared.before-made", field).with("made", made))
    }
}

fn check_lot_made(record: &LotMade, ctx: &Context<'_>) -> Result<()> {
    let product = product_state(&record.product, ctx, "product")?;
    require(
        units_comparable(record.quantity.unit, product.unit),
        "supply-chain.unit-differs",
        "quantity.unit",
    )
}

fn check_serial_made(meta: &RecordMeta<'_>, record: &SerialMade, ctx: &Context<'_>) -> Result<()> {
    let product = product_state(&record.product, ctx, "product")?;
    let gtin = record
        .gtin
        .as_ref()
        .map(|text| super::records::parse_gtin(text, "gtin"))
        .transpose()?;
    let same = gtin.as_ref().map(|gtin| gtin.as_str()) == product.gtin.as_deref();
    require(same, "supply-chain.gtin-differs", "gtin")?;
    require(owned_by(&record.lot, meta.party), "shared.not-yours", "lot")?;
    let lot = lot_state(&record.lot, ctx, "lot")?;
    require(
        lot.links.contains(&record.product),
        "supply-chain.product-differs",
        "product",
    )?;
    require(
        matches!(lot.unit, Unit::H87 | Unit::PR | Unit::SET),
        "supply-chain.piece-unit",
        "lot",
    )?;
    require(lot.left >= MILLION, "supply-chain.left", "lot").map_err(|violation| violation.with("left", 0))?;
    require_units(lot, 1, lot.units(), "lot")?;
    require_not_before(record.at.time, lot.at, "at")
}

/// Requires a unit for each serial number of a lot, and for `more`. Without series the other rules imply it, as
/// each item takes a unit, so rule set 1 is unchanged.
fn require_units(lot: &LotState, more: u32, units: Option<u64>, field: &str) -> Result<()> {
    let serials = lot.serials().saturating_add(more.into());
    match units {
        Some(units) if serials > units => {
            let violation = Violation::new("supply-chain.series-units", field);
            Err(violation.with("serials", serials).with("units", units))
        }
        _ => Ok(()),
    }
}

fn check_series_made(meta: &RecordMeta<'_>, record: &SeriesMade, ctx: &Context<'_>) -> Result<()> {
    require(owned_by(&record.lot, meta.party), "shared.not-yours", "lot")?;
    let lot = lot_state(&record.lot, ctx, "lot")?;
    let count = lot.series.as_ref().map_or(0, |series| series.count);
    require(count < MAX_SERIES, "supply-chain.series-full", "lot")
        .map_err(|violation| violation.with("most", MAX_SERIES))?;
    require_units(lot, record.series.count, lot.units(), "series.count")
}

/// The net mass of a lot, if one was declared.
pub(crate) fn net_mass(state: &State) -> Option<NetMass> {
    match state {
        State::Lot(lot) => lot.net,
        _ => None,
    }
}

/// The mass that a reservation states for its inputs. `net_of` returns a lot's net mass, which counts only for the
/// author's own stock: it cannot read that of a supplier's lot.
pub(crate) fn reserved_milligrams(inputs: &[LotUse], net_of: impl Fn(&Subject) -> Option<NetMass>) -> Option<i64> {
    let mut micrograms = 0_i128;
    for input in inputs {
        let needs_net = input.received_in.is_none() && input.quantity.unit.grams().is_none();
        let net = if needs_net { net_of(&input.lot) } else { None };
        micrograms = micrograms.checked_add(mass_micrograms(&input.quantity, net, true)?)?;
    }
    let milligrams = i64::try_from(micrograms.checked_add(999)? / 1000).ok();
    milligrams.filter(|milligrams| *milligrams <= MAX_MILLIONTHS)
}

/// Validates a part of a processing.
fn check_reserved(meta: &RecordMeta<'_>, record: &Reservation, ctx: &Context<'_>) -> Result<()> {
    for (i, input) in (usize::from(record.first)..).zip(&record.inputs) {
        check_input(meta, input, record.time, &record.sources, ctx)
            .map_err(|violation| violation.with_prefix(&format!("inputs.{i}")))?;
    }
    let milligrams = reserved_milligrams(&record.inputs, |lot| lot_state(lot, ctx, "").ok()?.net);
    require(record.milligrams == milligrams, "shared.reservation", "milligrams")
}

/// Checks the reservations of a processing, and returns the mass in them in micrograms: 0 if there are none.
fn reserved_mass(meta: &RecordMeta<'_>, record: &Processed, ctx: &Context<'_>) -> Result<Option<i128>> {
    let reservations = record.reservations.as_deref().unwrap_or_default();
    let states = bind(meta, reservations, (None, record.at.time), ctx)?;
    require_goods_within(states.iter().flat_map(|state| state.goods()), MAX_INPUTS, "inputs")?;
    let masses = states.iter().map(|state| state.milligrams);
    Ok(masses.map(|mass| Some(i128::from(mass?) * 1000)).sum())
}

fn check_processed(meta: &RecordMeta<'_>, record: &Processed, ctx: &Context<'_>) -> Result<()> {
    let mut mass_in = reserved_mass(meta, record, ctx)?;
    for (i, input) in record.inputs.iter().enumerate() {
        let lot = check_input(meta, input, record.at.time, &[], ctx)
            .map_err(|violation| violation.with_prefix(&format!("inputs.{i}")))?;
        mass_in = mass_in
            .zip(mass_micrograms(&input.quantity, lot.net, true))
            .and_then(|(sum, more)| sum.checked_add(more));
    }
    let mut mass_out = Some(0_i128);
    for (i, output) in record.outputs.iter().enumerate() {
        let net = check_output(output, ctx).map_err(|violation| violation.with_prefix(&format!("outputs.{i}")))?;
        mass_out = mass_out
            .zip(mass_micrograms(&output.quantity, net, false))
            .and_then(|(sum, more)| sum.checked_add(more));
    }
    match (mass_in, mass_out) {
        (Some(mass_in), Some(mass_out)) if mass_out > mass_in && record.difference.is_none() => {
            let grams = |micrograms: i128| micrograms / i128::from(MILLION);
            let violation = Violation::new("supply-chain.mass", "difference");
            Err(violation
                .with("in_grams", grams(mass_in))
                .with("out_grams", grams(mass_out)))
        }
        _ => Ok(()),
    }
}

fn require_received(meta: &RecordMeta<'_>, shipment: &Subject, ctx: &Context<'_>) -> Result<()> {
    let facts = ctx.require_state(shipment, "received_in")?.shipment();
    let is_received =
        facts.is_some_and(|facts| facts.with_consignee && *facts.consignee == PartyRef::Party(*meta.party));
    require(is_received, "supply-chain.not-received", "received_in")
}

/// Checks that an input exists, is owned or was received by the author, and is available in that quantity.
fn check_input<'a>(
    meta: &RecordMeta<'_>,
    input: &LotUse,
    at: Time,
    sources: &[ReservedSource],
    ctx: &Context<'a>,
) -> Result<&'a LotState> {
    let lot = lot_state(&input.lot, ctx, "lot")?;
    require(
        input.quantity.unit == lot.unit,
        "supply-chain.unit-differs",
        "quantity.unit",
    )?;
    require_not_before(at, lot.at, "lot")?;
    let requested = input.quantity.millionths().unwrap_or(i64::MAX);
    let left = match &input.received_in {
        None => {
            require(owned_by(&input.lot, meta.party), "shared.not-yours", "lot")?;
            lot.left
        }
        Some(shipment) => {
            require_received(meta, shipment, ctx)?;
            stock::left(meta.party, shipment, &input.lot, sources, ctx)?
        }
    };
    if requested <= left {
        return Ok(lot);
    }
    let violation = Violation::new("supply-chain.left", "quantity");
    Err(violation
        .with("left", Quantity::from_millionths(left, lot.unit))
        .with("asked", &input.quantity))
}

/// Checks an output's unit against its product and returns its net mass, as stated or else from the product.
fn check_output(output: &LotOutput, ctx: &Context<'_>) -> Result<Option<NetMass>> {
    let product = product_state(&output.product, ctx, "product")?;
    require(
        units_comparable(output.quantity.unit, product.unit),
        "supply-chain.unit-differs",
        "quantity.unit",
    )?;
    let stated = output
        .net_grams
        .zip(output.quantity.millionths())
        .map(|(grams, of)| NetMass { grams, of });
    Ok(stated.or(product.net_grams.map(|grams| NetMass { grams, of: MILLION })))
}

/// Mass in micrograms; `None` if unknown. Inputs round up and outputs down, so rounding never fails a balance.
fn mass_micrograms(quantity: &Quantity, net: Option<NetMass>, up: bool) -> Option<i128> {
    let amount = i128::from(quantity.millionths()?);
    if let Some(grams) = quantity.unit.grams() {
        return amount.checked_mul(i128::from(grams));
    }
    let net = net?;
    let product = amount
        .checked_mul(i128::from(net.grams))?
        .checked_mul(i128::from(MILLION))?;
    let of = i128::from(net.of);
    let rounding = if up { of.checked_sub(1)? } else { 0 };
    product.checked_add(rounding)?.checked_div(of)
}

/// Looks up the status of a product, lot or item, and when it was made.
fn goods_status<'a>(subject: &Subject, ctx: &Context<'a>, field: &str) -> Result<(&'a GoodsStatus, Option<Time>)> {
    match ctx.require_state(subject, field)? {
        State::Product(product) => Ok((&product.standing, None)),
        State::Lot(lot) => require(!lot.void, "supply-chain.never-made", field).map(|()| (&lot.standing, Some(lot.at))),
        State::Serial(serial) => {
            require(!serial.void, "supply-chain.never-made", field).map(|()| (&serial.standing, Some(serial.at)))
        }
        _ => Err(Violation::subject_type(field)),
    }
}

fn check_inspected(meta: &RecordMeta<'_>, record: &Inspected, ctx: &Context<'_>) -> Result<()> {
    let (status, made) = goods_status(&record.about, ctx, "about")?;
    if let Some(made) = made {
        require_not_before(record.at.time, made, "at")?;
    }
    match &record.inspector {
        Some(inspector) if *inspector != PartyRef::Party(*meta.party) => {
            require(
                owned_by(&record.about, meta.party),
                "supply-chain.inspector-on-behalf",
                "inspector",
            )?;
            require(
                status.awaiting.len() < MAX_AWAITING,
                "supply-chain.statements-full",
                "inspector",
            )
        }
        _ => Ok(()),
    }
}

fn check_corrected(meta: &RecordMeta<'_>, record: &Corrected, ctx: &Context<'_>) -> Result<()> {
    let undone = record.reason == CorrectionReason::DidNotOccur;
    require(record.has_values() != undone, "supply-chain.correction-empty", "reason")?;
    let (status, _) = goods_status(&record.about, ctx, "about")?;
    let takes_source = matches!(ctx.state(&record.about), Some(State::Lot(lot))
        if lot.founded == record.record && (record.maker.is_none() || !lot.has_inputs()));
    require(
        takes_source || !record.has_source(),
        "supply-chain.correct-source",
        "maker",
    )?;
    let may_be_counted = matches!(ctx.state(&record.about), Some(State::Lot(lot))
        if lot.founded == record.record && !lot.has_inputs());
    require(
        may_be_counted || record.counted.is_none(),
        "supply-chain.made-or-counted",
        "counted",
    )?;
    corrections::check_maker(record, ctx)?;
    let others = status.awaiting.iter().filter(|open| open.record != record.record);
    require(
        record.maker.is_none() || others.count() < MAX_AWAITING,
        "supply-chain.statements-full",
        "maker",
    )?;
    if let Some(known) = status
        .inspections
        .last
        .iter()
        .find(|known| known.record == record.record)
    {
        require(known.party == *meta.party, "supply-chain.correct-not-yours", "record")?;
        return require(record.quantity.is_none(), "supply-chain.correct-quantity", "quantity");
    }
    let founded = match ctx.require_state(&record.about, "about")? {
        State::Lot(lot) if lot.series.as_ref().is_some_and(|all| all.can_withdraw(&record.record)) => {
            require(undone, "supply-chain.series-fixed", "reason")?;
            record.record
        }
        State::Lot(lot) => lot.founded,
        State::Serial(serial) => serial.founded,
        _ => return Err(Violation::subject_type("about")),
    };
    require(founded == record.record, "supply-chain.correct-unknown", "record")?;
    require(
        owned_by(&record.about, meta.party),
        "supply-chain.correct-not-yours",
        "record",
    )?;
    match ctx.require_state(&record.about, "about")? {
        State::Lot(lot) if lot.founded == founded => check_lot_correction(lot, record, undone),
        State::Serial(serial) => check_serial_correction(serial, record, undone),
        _ => Ok(()),
    }
}

fn check_lot_correction(lot: &LotState, record: &Corrected, undone: bool) -> Result<()> {
    let consumed = lot.made - lot.left;
    require(!undone || lot.is_untouched(), "supply-chain.correct-used", "reason")?;
    let Some(quantity) = &record.quantity else {
        return Ok(());
    };
    require(quantity.unit == lot.unit, "supply-chain.unit-differs", "quantity.unit")?;
    let made = quantity.millionths().unwrap_or_default();
    require(
        made - lot.missing <= MAX_MILLIONTHS,
        "shared.quantity-range",
        "quantity",
    )?;
    if made < consumed {
        let consumed = Quantity::from_millionths(consumed, lot.unit);
        return Err(Violation::new("supply-chain.correct-left", "quantity").with("gone", consumed));
    }
    let units = lot.units().map(|_| (made / MILLION).unsigned_abs());
    require_units(lot, 0, units, "quantity")?;
    require(
        !lot.processed || made <= lot.made,
        "supply-chain.correct-upwards",
        "quantity",
    )
}

fn check_serial_correction(serial: &SerialState, record: &Corrected, undone: bool) -> Result<()> {
    require(record.quantity.is_none(), "supply-chain.correct-quantity", "quantity")?;
    require(
        !undone || serial.shipment().is_none(),
        "supply-chain.correct-used",
        "reason",
    )
}

fn check_recalled(meta: &RecordMeta<'_>, record: &Recalled, ctx: &Context<'_>) -> Result<()> {
    for (i, goods) in record.about.iter().enumerate() {
        let field = format!("about.{i}");
        require(owned_by(goods, meta.party), "shared.not-yours", &field)?;
        let (status, _) = goods_status(goods, ctx, &field)?;
        require(
            status.recalls.len() < MAX_OPEN_RECALLS,
            "supply-chain.recalls-full",
            &field,
        )?;
    }
    Ok(())
}

fn check_recall_ended(meta: &RecordMeta<'_>, record: &RecallEnded, ctx: &Context<'_>) -> Result<()> {
    for (i, goods) in record.about.iter().enumerate() {
        let field = format!("about.{i}");
        require(owned_by(goods, meta.party), "shared.not-yours", &field)?;
        // Voiding ends no recall, so its owner must still be able to.
        let status = match ctx.state(goods).filter(|_| ctx.alliance.rules >= RuleSet::Three) {
            Some(State::Lot(lot)) => &lot.standing,
            Some(State::Serial(item)) => &item.standing,
            _ => goods_status(goods, ctx, &field)?.0,
        };
        let open = status.recalls.iter().any(|open| open.record == record.recall);
        require(open, "supply-chain.recall-unknown", &field)?;
    }
    Ok(())
}

fn check_confirmed(meta: &RecordMeta<'_>, record: &Confirmed, ctx: &Context<'_>) -> Result<()> {
    let (status, _) = goods_status(&record.about, ctx, "about")?;
    let open = status.awaiting.iter().find(|open| open.record == record.record);
    let open = open.ok_or_else(|| Violation::new("supply-chain.confirm-unknown", "record"))?;
    require(
        ctx.is_same_party(meta.party, &open.who),
        "supply-chain.confirm-not-you",
        "record",
    )
}

/// The catalogue of supply-chain rules.
pub const RULES: &[Rule] = &[
    rule!(
        "supply-chain.gtin",
        "The check digit of a GTIN must be right, or the label is another's.",
        "GS1 General Specifications, check digit"
    ),
    rule!(
        "supply-chain.tariff",
        "A national tariff number extends the six digits of the Harmonized System.",
        "HS Convention, Article 3"
    ),
    rule!(
        "supply-chain.hs",
        "Six digits are the part of the tariff all countries share.",
        "WCO Harmonized System, HS 2022"
    ),
    rule!(
        "supply-chain.made-or-counted",
        "A lot enters the books once: when it was made or, if it has no inputs and nobody knows that, when it was counted.",
        "protocol section 20"
    ),
    rule!(
        "supply-chain.mass-twice",
        "Where the quantity is a mass, a second one could only contradict it.",
        "UN/ECE Recommendation 20 (KGM, GRM, TNE)"
    ),
    rule!(
        "supply-chain.serial-characters",
        "A serial number under a GTIN must be printable as a barcode.",
        "GS1 General Specifications, AI (21) and AI encodable character set 82"
    ),
    rule!(
        "supply-chain.gtin-differs",
        "An item's GTIN is that of its product.",
        "GS1 General Specifications, GTIN with serial number"
    ),
    rule!(
        "supply-chain.product-differs",
        "An item has the same product as its lot.",
        "one product identity"
    ),
    rule!(
        "supply-chain.piece-unit",
        "Only goods in a countable unit can be serialised.",
        "UN/ECE Recommendation 20 (H87, PR, SET)"
    ),
    rule!(
        "supply-chain.unit-differs",
        "Quantities in different units cannot be added or subtracted.",
        "UN/ECE Recommendation 20; docs/papers.md"
    ),
    rule!(
        "supply-chain.input-twice",
        "One line for each input, so that amounts can be read at a glance.",
        "EPCIS 2.0, TransformationEvent"
    ),
    rule!(
        "supply-chain.output-twice",
        "Each output is its own lot.",
        "EPCIS 2.0, TransformationEvent"
    ),
    rule!(
        "supply-chain.own-input",
        "A lot cannot be made of itself.",
        "EPCIS 2.0, TransformationEvent"
    ),
    rule!(
        "supply-chain.left",
        "No more can be taken from a lot than is left of it, nor from a shipment than came with it.",
        "quantities in both directions; mass balance, ISO 22095:2020"
    ),
    rule!(
        "supply-chain.not-received",
        "Another owner's goods can be used only after their delivery to the author.",
        "transfers not held show a counterfeit"
    ),
    rule!(
        "supply-chain.mass",
        "Output mass may exceed input mass only with an explanation.",
        "ISO 22095:2020, mass balance; docs/papers.md"
    ),
    rule!(
        "supply-chain.event-hash",
        "An event is named by its hash, and so is the same event everywhere.",
        "CBV 2.0, event hash ID; RFC 6920"
    ),
    rule!(
        "supply-chain.event-size",
        "A stored event has at most 30,000 bytes.",
        "protocol section 1, 65,536 bytes of a record"
    ),
    rule!(
        "supply-chain.event-form",
        "The stored text is one valid event, as JSON without white space.",
        "EPCIS 2.0, event types, and its JSON schema"
    ),
    rule!(
        "supply-chain.event-differs",
        "Hash, type, time and goods must match the stored event.",
        "CBV 2.0, event hash ID"
    ),
    rule!(
        "supply-chain.never-made",
        "Voided goods take no further records.",
        "CBV 2.0, error reason did_not_occur"
    ),
    rule!(
        "supply-chain.condition-missing",
        "A conditional outcome names its conditions.",
        "ISO/IEC 17020:2012, 7.4"
    ),
    rule!(
        "supply-chain.certificate-dates",
        "A certificate ends after it begins.",
        "ISO/IEC 17065:2012, 7.7"
    ),
    rule!(
        "supply-chain.inspector-on-behalf",
        "Only the owner may enter a result for an inspector without a key; any party may record its own inspection.",
        "who speaks is who signs"
    ),
    rule!(
        "supply-chain.statements-full",
        "At most eight records entered on behalf of others await confirmation.",
        "protocol section 7, 16 KiB"
    ),
    rule!(
        "supply-chain.correction-empty",
        "A correction either gives new values or voids the record.",
        "CBV 2.0, error reasons"
    ),
    rule!(
        "supply-chain.correct-unknown",
        "Only records that the state still holds can be corrected: the production and the latest inspections.",
        "EPCIS 2.0, ErrorDeclaration"
    ),
    rule!(
        "supply-chain.correct-not-yours",
        "Only a record's author can correct it.",
        "EPCIS 2.0, ErrorDeclaration"
    ),
    rule!(
        "supply-chain.correct-quantity",
        "Only the production record of a lot has a quantity to correct.",
        "EPCIS 2.0, ErrorDeclaration"
    ),
    rule!(
        "supply-chain.correct-left",
        "More has already been taken than would have been made.",
        "ISO 22095:2020, mass balance"
    ),
    rule!(
        "supply-chain.correct-upwards",
        "A processing output was checked against its inputs, so a correction may only reduce it.",
        "ISO 22095:2020, mass balance"
    ),
    rule!(
        "supply-chain.correct-used",
        "Goods that were used or packed cannot be voided.",
        "CBV 2.0, error reason did_not_occur"
    ),
    rule!(
        "supply-chain.correct-source",
        "Only the making of a lot has an origin, and only one without inputs has another maker.",
        "EPCIS 2.0, ErrorDeclaration"
    ),
    rule!(
        "supply-chain.maker-confirmed",
        "A maker that has confirmed a lot is not replaced without its consent.",
        "protocol section 43"
    ),
    rule!(
        "supply-chain.count-stale",
        "A count applies to the stock that its author saw, or its difference could be booked twice.",
        "protocol section 43"
    ),
    rule!(
        "supply-chain.surplus",
        "A surplus of processed or received goods is a new lot, since no input or delivery accounts for it.",
        "ISO 22095:2020, mass balance"
    ),
    rule!(
        "supply-chain.sources-kept",
        "Goods that are made again under their number stay within reach of the recalls of their sources.",
        "protocol section 43"
    ),
    rule!(
        "supply-chain.published-form",
        "A published value is canonical JSON of at most six levels.",
        "protocol section 34"
    ),
    rule!(
        "supply-chain.published-size",
        "A published value is part of every statement about its goods, so it is small.",
        "protocol section 34"
    ),
    rule!(
        "supply-chain.series-form",
        "A series is either a range or the root of a list.",
        "protocol section 35"
    ),
    rule!(
        "supply-chain.series-units",
        "A counted lot has no more serial numbers than units.",
        "protocol section 35"
    ),
    rule!(
        "supply-chain.series-full",
        "A lot has at most 500 series, as each is part of its statements.",
        "protocol section 35"
    ),
    rule!(
        "supply-chain.series-fixed",
        "A series has no quantity, place or time to correct; it can only be withdrawn.",
        "protocol section 35"
    ),
    rule!(
        "supply-chain.recalls-full",
        "At most sixteen recalls are open.",
        "protocol section 7, 16 KiB"
    ),
    rule!(
        "supply-chain.recall-unknown",
        "Only an open recall can be ended.",
        "Regulation (EU) 2023/988, Article 35; docs/papers.md"
    ),
    rule!(
        "supply-chain.confirm-unknown",
        "Only an unconfirmed record entered on behalf of another party can be confirmed.",
        "docs/papers.md"
    ),
    rule!(
        "supply-chain.confirm-not-you",
        "Only the party it was entered for can confirm it.",
        "docs/papers.md"
    ),
];
