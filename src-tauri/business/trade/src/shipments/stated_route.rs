//! Answers "What has somebody stated of a route?". The rules demand a mode of every leg and a place of every Incoterm,
//! so a record may hold a placeholder, which no page, paper or declaration takes for a fact.

use super::goods_issue::is_issue_number;
use super::return_numbers::is_return_number;
use super::steps::country_place;
use base::error::Result;
use formats::gazetteer::is_seaport;
use formats::incoterms::is_by_sea;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::Leg;
use systems::marketplace::records::Delivery;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{Mode, PartyRef, Place};
use systems::view::ShipmentView;
use workspace::query::names::{number_of, subject_of};
use workspace::query::parties::is_shop;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};

/// What a leg holds while its mode is unknown.
pub const PLACEHOLDER_MODE: Mode = Mode::Truck;
/// Begins the number of a shipment that a goods receipt has made.
pub(crate) const RECEIPT_PREFIX: &str = "IN-";

/// What a record holds for a place that nobody has named.
pub fn unknown_place() -> Place {
    country_place("")
}

pub fn is_unknown(place: &Place) -> bool {
    *place == unknown_place()
}

/// Whether a place is more than a country.
pub fn is_located(place: &Place) -> bool {
    let is_country = |country: &str| *place == country_place(country);
    !is_unknown(place) && !place.country.as_deref().is_some_and(is_country)
}

/// The mode that terms of delivery leave no doubt about. A maritime term alone does not do, since traders also write
/// `FOB Xi'an` for a train.
pub fn mode_by_terms(delivery: &Delivery) -> Option<Mode> {
    (is_by_sea(delivery.incoterm) && is_seaport(&delivery.place)).then_some(Mode::Vessel)
}

/// Sealed details of a goods receipt's shipment whose leg looks like a placeholder: the mode that the receipt stated.
#[derive(Serialize, Deserialize)]
pub(crate) struct StatedMode(pub(crate) Mode);

impl Details for StatedMode {
    const NAME: &'static str = "stated_mode";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// Sealed details of a shipment from a partner's file: whether the partner's own leg holds a placeholder.
#[derive(Serialize, Deserialize)]
pub struct AdvisedWithoutMode(pub bool);

impl Details for AdvisedWithoutMode {
    const NAME: &'static str = "advised_without_mode";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// Whether a goods receipt or a goods issue makes such a leg without being told its mode.
pub(crate) fn looks_like_placeholder(leg: &Leg) -> bool {
    let ends = [&leg.from, &leg.to];
    let is_inland_voyage = leg.mode == Mode::Vessel && !ends.into_iter().any(is_seaport);
    (leg.mode == PLACEHOLDER_MODE || is_inland_voyage) && !ends.into_iter().all(is_located)
}

fn is_receipt_number(number: &str) -> bool {
    let counted = number
        .strip_prefix(RECEIPT_PREFIX)
        .and_then(|rest| rest.rsplit_once('-'));
    counted.is_some_and(|(_, count)| count.parse::<u16>().is_ok())
}

/// The only leg of a route, unless somebody has given it a date.
fn bare_leg(legs: &[Leg]) -> Option<&Leg> {
    let [leg] = legs else { return None };
    leg.departs.or(leg.arrives).is_none().then_some(leg)
}

/// Whether a goods receipt, a goods issue or a return has planned this route without being told its mode. Number and
/// route suffice, so the recipient of a file can tell it too.
pub fn is_planned_without_mode(number: &str, legs: &[Leg]) -> bool {
    let books_stock = is_receipt_number(number) || is_issue_number(number);
    bare_leg(legs).is_some_and(|leg| is_return_number(number) || (books_stock && looks_like_placeholder(leg)))
}

/// Whether a shipment's mode is a placeholder: a goods receipt, a goods issue, a return or a parcel has planned its one
/// leg, here or at a partner, and nobody has since given that a date or another mode.
pub fn is_mode_unknown(
    pending: &PendingView<'_>,
    shipment: &Subject,
    consignee: &PartyRef,
    legs: &[Leg],
) -> Result<bool> {
    let Some(leg) = bare_leg(legs) else { return Ok(false) };
    let is_ours = is_shop(&subject_of(consignee)) || is_planned_without_mode(&number_of(shipment), legs);
    let advised = if_on_this_device(details::read::<AdvisedWithoutMode>(pending.workspace, shipment))?.flatten();
    if !advised.map_or(is_ours, |advised| advised.0) {
        return Ok(false);
    }
    let history = pending.history(shipment)?;
    let plans = history.iter().filter_map(|decoded| plan_of(&decoded.payload));
    let was_changed = plans
        .flat_map(|plan| &plan.legs)
        .any(|earlier| earlier.mode != leg.mode);
    let stated = if_on_this_device(details::read::<StatedMode>(pending.workspace, shipment))?.flatten();
    Ok(!was_changed && stated.is_none_or(|stated| stated.0 != leg.mode))
}

/// The mode of the main carriage, be it a placeholder. The lorry to the port gives no bill of lading.
pub(crate) fn main_mode(view: &ShipmentView) -> Option<Mode> {
    let mut modes = [Mode::Vessel, Mode::Air, Mode::Rail].into_iter();
    let main = modes.find(|mode| view.legs.iter().any(|leg| leg.mode == *mode));
    main.or_else(|| view.legs.first().map(|leg| leg.mode))
}

/// The mode of the main carriage, unless it is unknown.
pub fn stated_mode(pending: &PendingView<'_>, view: &ShipmentView) -> Result<Option<Mode>> {
    let is_unknown = is_mode_unknown(pending, &view.subject, &view.consignee, &view.legs)?;
    Ok(main_mode(view).filter(|_| !is_unknown))
}
