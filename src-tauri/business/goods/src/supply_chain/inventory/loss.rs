//! Says whether the whole cargo of a shipment is lost. A part is a receipt's shortage, or a shipment that is split off.

use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use systems::logistics::state::{ShipmentState, Stage};
use systems::shared::annotation::Annotation;
use systems::shared::goods::{EventTime, PartyRef};
use systems::{Payload, State, access};
use workspace::query::days::day_of_event;
use workspace::query::parties::is_shop;
use workspace::query::pending::PendingView;
use workspace::reads::{Lookups, if_here};
use workspace::records::details::{Details, DetailsReader, Merge};

/// Details about a shipment. Any of its parties may write them, and the newest of all counts.
#[derive(Serialize, Deserialize)]
pub struct CargoLoss {
    /// Later than every statement that its author knew, whatever the clocks say.
    pub stated: Time,
    /// None once the cargo is found.
    pub lost: Option<EventTime>,
    pub reason: String,
}

impl Details for CargoLoss {
    const NAME: &'static str = "cargo_loss";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Latest;
    const IS_SHARED: bool = true;
}

/// Whether it goes to a consumer. Its status then says whether it is lost.
pub fn is_parcel(shipment: &ShipmentState) -> bool {
    matches!(&shipment.consignee, PartyRef::Partner(partner) if is_shop(partner))
}

/// The newest statement of the shipment's parties.
pub fn newest_statement(pending: &PendingView<'_>, shipment: &Subject, state: &State) -> Result<Option<CargoLoss>> {
    let authors = Lookups::run(|lookups| {
        access::parties(shipment, state, &|subject: &Subject| {
            lookups.value(pending.workspace.confirmed_state(subject))
        })
    })?;
    let reader = DetailsReader::sharing(pending)?;
    let mut statements = Vec::new();
    for author in &authors {
        // What a firm shared before we became a party never reaches us.
        statements.extend(if_here(reader.read_of::<CargoLoss>(author, shipment))?.flatten());
    }
    Ok(statements.into_iter().max_by_key(|statement| statement.stated))
}

/// The day on which a shipment's cargo was lost; none once it is found or delivered. A derivation may ask.
pub fn lost_on(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<NaiveDate>> {
    let Some(state) = pending.state_with_outbox(shipment)? else {
        return Ok(None);
    };
    let State::Shipment(cargo) = &*state else {
        return Ok(None);
    };
    if cargo.is_with_consignee() || cargo.stage == Stage::Cancelled {
        return Ok(None);
    }
    if is_parcel(cargo) {
        return (pending.workspace.systems.questions.parcel_lost_on)(pending, shipment, &cargo.tells);
    }
    if cargo.stage == Stage::Planned {
        return Ok(None);
    }
    let lost = newest_statement(pending, shipment, &state)?.and_then(|statement| statement.lost);
    Ok(lost.as_ref().map(day_of_event))
}
