//! Builds the amendments of a bulk action: new details, another route, cancellation. An *amendment* is a new version of
//! a shipment's plan. `Step::show` lists a changed field in the preview.

use super::shipment::Shipment;
use super::types::{BulkEdit, BulkValue, FreightEdit, StopChange};
use super::{Step, route, time_at};
use base::error::{ErrorCode, Result};
use formats::freight_words::MAX_FREE_DAYS;
use formats::values::Decimal;
use ledger::{DAY_MILLIS, Party, Time};
use systems::logistics::records::{Leg, ShipmentPlanned};
use systems::logistics::view::Stage;
use systems::shared::amendment::{Amendment, Lifecycle};
use systems::shared::goods::Place;
use systems::shared::money::{Money, minor_digits};
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::amendment::initial_amendment;
use workspace::query::plan_fields::PlanFields;

/// Builds an amendment, which only the planner or the forwarder may sign. `change` edits it and fills the preview.
fn amend(
    shipment: &Shipment,
    us: &Party,
    change: impl FnOnce(&mut Amendment<ShipmentPlanned>, &mut Step),
) -> Result<Step> {
    let is_forwarder = matches!(&*shipment.entry.state, State::Shipment(state) if state.is_forwarded_by(us));
    let may_amend = is_forwarder || shipment.subject.owner() == Some(*us);
    let next = initial_amendment(&shipment.entry.state, &shipment.records);
    let (true, Some(Payload::ShipmentAmended(mut amendment))) = (may_amend, next) else {
        return Err(ErrorCode::BulkNotOurs.into());
    };
    let mut step = Step::default();
    change(&mut amendment, &mut step);
    step.payloads.push(Payload::ShipmentAmended(amendment));
    Ok(step)
}

fn set_time(step: &mut Step, field: &str, old: &mut Option<Time>, new: Option<Time>, place: &Place) {
    if let Some(new) = new {
        let before = old.replace(new).map(|before| time_at(before, place));
        step.show(field, before, Some(time_at(new, place)));
    }
}

pub(super) fn edit(shipment: &Shipment, us: &Party, edit: &BulkEdit) -> Result<Step> {
    let departed = shipment.last_departure().map(|movement| movement.at.time);
    let departure = departed.or(edit.departs).or(shipment.leg.departs);
    // A day without a time is stored as its last moment, so the comparison allows a day.
    if let Some((eta, departure)) = edit.eta.zip(departure)
        && eta.plus_millis(DAY_MILLIS) < departure
    {
        return Err(ErrorCode::BulkEtaEarly.into());
    }
    amend(shipment, us, |amendment, step| {
        let plan = &mut amendment.details;
        for (field, old, new) in [
            ("conveyance", &mut plan.conveyance, &edit.conveyance),
            ("carrier", &mut plan.carrier, &edit.carrier),
            ("bill_of_lading", &mut plan.bill_of_lading, &edit.bill_of_lading),
            ("reference", &mut plan.reference, &edit.reference),
        ] {
            if let Some(new) = new {
                let before = old.replace(new.clone()).map(BulkValue::Text);
                step.show(field, before, Some(BulkValue::Text(new.clone())));
            }
        }
        // The planned departure is that of the next leg, and cannot change while the cargo is on it.
        let next = plan.legs.get_mut(shipment.legs_done);
        if let Some(leg) = next.filter(|_| shipment.view.stage != Stage::UnderWay) {
            set_time(step, "departs", &mut leg.departs, edit.departs, &leg.from);
        }
        // A shipment that has arrived takes no new ETA.
        let eta = edit.eta.filter(|_| !shipment.is_at_destination());
        step.eta = eta;
        set_time(step, "eta", &mut plan.eta, eta, &shipment.destination);
        set_time(step, "due", &mut plan.due, edit.due, &shipment.destination);
    })
}

/// Adds the sealed values that differ from the stored ones.
pub(super) fn edit_freight(
    workspace: &Workspace,
    shipment: &Shipment,
    edit: &FreightEdit,
    step: &mut Step,
) -> Result<()> {
    let rate = |rate: &Money| {
        let digits = rate.amount;
        let scale = minor_digits(&rate.currency);
        format!("{} {}", rate.currency, Decimal { digits, scale }.to_text())
    };
    let mut values = vec![
        ("master_bill", edit.master_bill.clone()),
        ("booking", edit.booking.clone()),
        (
            "load",
            edit.is_lcl.map(|is_lcl| if is_lcl { "LCL" } else { "FCL" }.to_owned()),
        ),
        ("last_free_day", edit.last_free_day.map(|time| time.to_string())),
        ("demurrage_rate", edit.demurrage_rate.as_ref().map(rate)),
        ("detention_rate", edit.detention_rate.as_ref().map(rate)),
    ];
    for (field, days) in [
        ("free_days", edit.free_days),
        ("detention_days", edit.detention_days),
        ("combined_days", edit.combined_days),
    ] {
        if days > Some(MAX_FREE_DAYS.into()) {
            return Err(ErrorCode::BulkTooLarge.at(field).with("expected", MAX_FREE_DAYS));
        }
        values.push((field, days.map(|days| days.to_string())));
    }
    let stored = PlanFields::read(workspace, &shipment.records)?;
    let shown = |text: String| match text.parse() {
        Ok(time) => time_at(time, &shipment.destination),
        Err(_) => BulkValue::Text(text),
    };
    for (field, new) in values {
        if let Some(new) = new.filter(|new| stored.text(field).as_ref() != Some(new)) {
            step.show(field, stored.text(field).map(shown), Some(shown(new.clone())));
            step.private.insert(field.to_owned(), new.into());
        }
    }
    Ok(())
}

fn places_of(legs: &[Leg]) -> Option<BulkValue> {
    let places = [&legs.first()?.from].into_iter().chain(legs.iter().map(|leg| &leg.to));
    Some(BulkValue::Places(places.cloned().collect()))
}

pub(super) fn reroute(shipment: &Shipment, us: &Party, stops: &[StopChange]) -> Result<Step> {
    amend(shipment, us, |amendment, step| {
        let legs = &mut amendment.details.legs;
        route::change_stops(legs, shipment.legs_done, stops);
        step.show("route", places_of(&shipment.view.legs), places_of(legs));
    })
}

fn show_stage(step: &mut Step, before: Stage, after: Stage) {
    step.show("stage", Some(BulkValue::Stage(before)), Some(BulkValue::Stage(after)));
}

pub(super) fn cancel(shipment: &Shipment, us: &Party, reason: Option<String>) -> Result<Step> {
    amend(shipment, us, |amendment, step| {
        amendment.lifecycle = Lifecycle::Cancelled;
        amendment.reason = reason;
        show_stage(step, shipment.view.stage, Stage::Cancelled);
    })
}

/// Undoes a cancellation. A plan that describes its cargo counts as packed. Other shipments show no change.
pub(super) fn restore(shipment: &Shipment, us: &Party) -> Result<Step> {
    amend(shipment, us, |amendment, step| {
        if std::mem::take(&mut amendment.lifecycle) == Lifecycle::Cancelled {
            let has_cargo = amendment.details.cargo.is_some();
            let stage = if has_cargo { Stage::Packed } else { Stage::Planned };
            show_stage(step, Stage::Cancelled, stage);
        }
    })
}
