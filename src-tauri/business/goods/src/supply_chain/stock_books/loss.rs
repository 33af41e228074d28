//! Says whether the whole cargo of a shipment is lost. A partial loss is booked as a shortage in the goods receipt, or
//! by splitting the shipment.
//!
//! A loss is no stage of the shipment on the ledger, but a statement that its parties share. It counts only while the
//! shipment is under way, so a delivery or cancellation ends it.

use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::logistics::state::{ShipmentState, Stage};
use systems::shared::annotation::Annotation;
use systems::shared::corrections::Corrections;
use systems::shared::goods::{EventTime, PartyRef};
use systems::{Payload, State, access};
use ts_rs::TS;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::{self, day_of_event};
use workspace::query::names::number_of;
use workspace::query::parties::is_shop;
use workspace::query::pending::PendingView;
use workspace::reads::{Lookups, if_on_this_device};
use workspace::records::details::{self, Details, DetailsReader, Merge};
use workspace::signing::review::review_changes;
use workspace::signing::types::Review;

/// Details about a shipment. Any of its parties may write them, and the newest of all counts.
#[derive(Serialize, Deserialize)]
pub struct CargoLoss {
    /// Later than every statement that its author knew, whatever the clocks say.
    stated: Time,
    /// None once the cargo is found.
    lost: Option<EventTime>,
    reason: String,
}

impl Details for CargoLoss {
    const NAME: &'static str = "cargo_loss";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Latest;
    const IS_SHARED: bool = true;
}

/// The loss of a shipment's cargo.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LostCargo {
    /// `2027-03-15`.
    pub day: String,
    /// Empty for a parcel.
    pub reason: String,
}

/// Whether a shipment goes to a consumer. A parcel's tracking status says whether it is lost.
fn is_parcel(shipment: &ShipmentState) -> bool {
    matches!(&shipment.consignee, PartyRef::Partner(partner) if is_shop(partner))
}

fn has_ended(shipment: &ShipmentState) -> bool {
    shipment.is_with_consignee() || shipment.stage == Stage::Cancelled
}

/// Only cargo that is under way can be lost.
fn can_be_lost(shipment: &ShipmentState) -> bool {
    shipment.stage != Stage::Planned && !has_ended(shipment)
}

fn parties_of(pending: &PendingView<'_>, shipment: &Subject, state: &State) -> Result<BTreeSet<Party>> {
    Lookups::run(|lookups| {
        access::parties(shipment, state, &|subject: &Subject| {
            lookups.value(pending.workspace.confirmed_state(subject))
        })
    })
}

fn newest_statement(pending: &PendingView<'_>, shipment: &Subject, state: &State) -> Result<Option<CargoLoss>> {
    let reader = DetailsReader::sharing(pending)?;
    let mut statements = Vec::new();
    for author in &parties_of(pending, shipment, state)? {
        // What a firm shared before we became a party never reaches us.
        statements.extend(if_on_this_device(reader.read_of::<CargoLoss>(author, shipment))?.flatten());
    }
    Ok(statements.into_iter().max_by_key(|statement| statement.stated))
}

/// The day of the loss with its reason.
fn standing_loss(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<(NaiveDate, String)>> {
    let Some(state) = pending.state(shipment)? else {
        return Ok(None);
    };
    let State::Shipment(cargo) = &*state else {
        return Ok(None);
    };
    // A parcel may be lost even while it counts as planned: one whose lot is unknown travels without a packing.
    if is_parcel(cargo) && !has_ended(cargo) {
        let day = (pending.workspace.systems.questions.parcel_lost_on)(pending, shipment, &cargo.tells)?;
        return Ok(day.map(|day| (day, String::new())));
    }
    if !can_be_lost(cargo) {
        return Ok(None);
    }
    let statement = newest_statement(pending, shipment, &state)?;
    Ok(statement.and_then(|statement| Some((day_of_event(&statement.lost?), statement.reason))))
}

/// The day on which a shipment's cargo was lost; none once it is found or delivered. A derivation may ask.
pub fn lost_on(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<NaiveDate>> {
    Ok(standing_loss(pending, shipment)?.map(|(day, _)| day))
}

pub(crate) fn read(workspace: &Workspace, shipment: &Subject) -> Result<Option<LostCargo>> {
    let loss = standing_loss(&workspace.pending(), shipment)?;
    Ok(loss.map(|(day, reason)| LostCargo {
        day: day.to_string(),
        reason,
    }))
}

/// Refuses a day in the future or before the last packing, when the goods were not yet in transit.
fn check_day(pending: &PendingView<'_>, shipment: &Subject, day: NaiveDate) -> Result<()> {
    let records = pending.history(shipment)?;
    let corrections = Corrections::among(records.iter().map(|decoded| &decoded.payload));
    let mut is_possible = day <= days::today(pending.workspace);
    for decoded in &records {
        if let Payload::Packed(packed) = &decoded.payload {
            let (_, at) = corrections.place_and_time(&decoded.stored.record.id(), &packed.place, &packed.at);
            // The packing's local day may be ahead of our firm's, so the earlier of the two counts.
            is_possible &= day >= day_of_event(&at).min(days::day_of(at.time));
        }
    }
    if is_possible {
        Ok(())
    } else {
        Err(ErrorCode::CargoLossDay.at("day").with("value", day))
    }
}

/// Reviews the statement that the cargo was lost on `day` or, without a day, that it has been found.
pub(crate) fn review(
    workspace: &Workspace,
    shipment: &Subject,
    day: Option<NaiveDate>,
    reason: &str,
) -> Result<Review> {
    let pending = workspace.pending();
    let unknown = || ErrorCode::UnknownSubject.at("shipment").with("value", shipment);
    let state = pending.state(shipment)?.ok_or_else(unknown)?;
    let State::Shipment(cargo) = &*state else {
        return Err(unknown());
    };
    if !parties_of(&pending, shipment, &state)?.contains(&workspace.party()) {
        return Err(ErrorCode::CargoLossNotParty.into());
    }
    if is_parcel(cargo) {
        return Err(ErrorCode::CargoLossParcel.into());
    }
    if !can_be_lost(cargo) {
        return Err(ErrorCode::CargoLossNotUnderWay.into());
    }
    let known = newest_statement(&pending, shipment, &state)?;
    let effect = match day {
        Some(day) => {
            check_day(&pending, shipment, day)?;
            effect_message("consequence.cargo-lost", []).with_value("day", day)
        }
        None if known.as_ref().is_some_and(|known| known.lost.is_some()) => {
            effect_message("consequence.cargo-found", [])
        }
        None => return Err(ErrorCode::CargoLossNotLost.into()),
    };
    let now = workspace.clock.now();
    let statement = CargoLoss {
        stated: known.map_or(now, |known| now.max(known.stated.plus_millis(1))),
        lost: day.map(days::start_of).transpose()?,
        reason: reason.trim().to_owned(),
    };
    let mut review = review_changes(workspace, vec![details::change(workspace, shipment, &statement)?])?;
    review.warn([effect.with_value("number", number_of(shipment))]);
    Ok(review)
}
