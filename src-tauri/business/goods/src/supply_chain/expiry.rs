//! The last day on which the goods of a lot may be used. It is a publication, so buyers and passports read it too.
//!
//! Only a lot's owner can publish. For another firm's lot without a date, we keep the date on its cartons privately.

use super::foreign_keys::foreign_key;
use super::lot_identity::carton_number;
use super::stocks::Stock;
use crate::publications::{self, Publication};
use base::convert::parse_subject;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::shared::annotation::Annotation;
use systems::supply_chain::state::LotState;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::days::parse_day;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::read_model::{self, Derivation, Role};
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change, Details, DetailsReader, Merge, MergeRules};
use workspace::records::shape::Shape;
use workspace::signing::types::SigningEffect;

/// Lists, under the empty target, each lot or shipment that brought us stock of an expired lot, with that lot as data.
const EXPIRED: Role = Role::new("expired-lot", &[SubjectType::Lot, SubjectType::Shipment]);

/// The published expiry date of a lot.
#[derive(Serialize, Deserialize)]
pub struct Expiry {
    /// `YYYY-MM-DD`.
    pub day: String,
}

impl Publication for Expiry {
    const TOPIC: &'static str = "expiry";
    // Colleagues' concurrent dates are not combined: one wins, and the notice of the conflict shows just the day.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        readable: |_, value| value["day"].clone(),
        ..MergeRules::of(Shape::Atomic)
    });
}

/// The record that gives one of our lots its expiry date, or with `None` removes it.
pub fn change(lot: &Subject, day: Option<NaiveDate>) -> Change {
    let expiry = day.map(|day| Expiry { day: day.to_string() });
    publications::change(lot, "", expiry.as_ref())
}

/// The date that we have read on the cartons of another firm's lot. It counts while that firm publishes none.
#[derive(Serialize, Deserialize)]
pub(crate) struct CartonExpiry {
    /// Names the lot in the notice of a conflict.
    lot: Option<Subject>,
    day: Option<String>,
}

impl Details for CartonExpiry {
    const NAME: &'static str = "carton_expiry";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Of concurrent edits, one wins as a whole.
    const MERGE: Merge = Merge::Fields(&Shape::Atomic);
}

fn carton_key(workspace: &Workspace, lot: &Subject) -> Result<Subject> {
    foreign_key(workspace, &format!("expiry {lot}"))
}

/// The record that gives a received lot the date on its cartons; none if another firm has published its own.
pub fn from_cartons(pending: &PendingView<'_>, lot: &Subject, day: Option<NaiveDate>) -> Result<Option<Change>> {
    let workspace = pending.workspace;
    if lot.owner() == Some(workspace.party()) {
        return Ok(Some(change(lot, day)));
    }
    if published(pending, lot)?.is_some() {
        return Ok(None);
    }
    let noted = CartonExpiry {
        lot: Some(lot.clone()),
        day: day.map(|day| day.to_string()),
    };
    details::change(workspace, &carton_key(workspace, lot)?, &noted).map(Some)
}

fn published_or_noted(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<NaiveDate>> {
    let day = published(pending, lot)?;
    if day.is_some() || lot.owner() == Some(pending.workspace.party()) {
        return Ok(day);
    }
    let reader = DetailsReader::sharing(pending)?;
    let noted = carton_key(pending.workspace, lot).and_then(|key| reader.read::<CartonExpiry>(&key));
    Ok(if_on_this_device(noted)?
        .flatten()
        .and_then(|noted| noted.day?.parse().ok()))
}

/// The record that gives a lot the typed date; `None` if that is its date already. An empty text removes the date.
pub fn restate(workspace: &Workspace, lot: &Subject, typed: &str, field: &str) -> Result<Option<Change>> {
    let typed = Some(typed.trim()).filter(|text| !text.is_empty());
    let day = typed.map(|text| parse_day(text, field)).transpose()?;
    Ok((published(&workspace.pending(), lot)? != day).then(|| change(lot, day)))
}

/// The expiry date of a lot, with unconfirmed records applied. A surplus lot without a date of its own takes the date
/// of the lot with which it was found.
pub fn of(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<NaiveDate>> {
    if !lot.is_a(SubjectType::Lot) {
        return Ok(None);
    }
    if let Some(day) = published_or_noted(pending, lot)? {
        return Ok(Some(day));
    }
    match pending.state(lot)?.as_deref() {
        Some(State::Lot(LotState {
            found_with: Some(other),
            ..
        })) => published_or_noted(pending, other),
        _ => Ok(None),
    }
}

fn published(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<NaiveDate>> {
    let expiry = publications::of_lot::<Expiry>(pending, lot)?;
    Ok(expiry.and_then(|expiry| expiry.day.parse().ok()))
}

/// A sentence about a lot that expired on this day.
pub fn effect(pending: &PendingView<'_>, code: &str, lot: &Subject, day: NaiveDate) -> Result<SigningEffect> {
    Ok(effect_message(code, [])
        .with_value("lot", carton_number(pending, lot)?)
        .with_value("date", day))
}

/// Notes the expired lots among the stocks that a subject has opened.
pub(crate) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let pending = derivation.pending;
    let moves = Stock::derived_moves(derivation).into_iter();
    // Only a stock's first move names a product.
    for (opening, _) in moves.filter(|(_, moved)| moved.product.is_some()) {
        // A lot's state tells nothing of a delivery's balance, which `add_home_entries` checks instead.
        let is_spent = opening.received_in.is_none()
            && matches!(pending.state(&opening.lot)?.as_deref(), Some(State::Lot(lot)) if lot.left == 0);
        if !is_spent && of(pending, &opening.lot)?.is_some_and(|day| derivation.is_day_past(day)) {
            derivation.relate_ranked(EXPIRED, "", 0, Some(opening.lot.to_string()));
        }
    }
    Ok(())
}

/// Lists the expired lots of which something is on hand.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let model = read_model::current(workspace, EXPIRED.types)?;
    let pending = workspace.pending();
    let related = model.related(EXPIRED.name, "", 0, u32::MAX)?.rows;
    for lot in BTreeSet::from_iter(related.into_iter().filter_map(|related| related.data)) {
        let lot = parse_subject(&lot)?;
        let stocks = model.stock_balances(&lot, false)?;
        if stocks.iter().any(|stock| stock.millionths > 0)
            && let Some(day) = of(&pending, &lot)?
        {
            let row = names::row(workspace, &lot)?;
            let values = [("date", day.to_string())];
            home.watch.push(home_entry("stock-expired", Some(row), None, &values));
        }
    }
    Ok(())
}
