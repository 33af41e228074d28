//! Lists the shipments that a carrier has news about, with the numbers under which it knows them.

use super::documents::{is_same_document, is_same_series, listed};
use crate::containers::types::ShipmentProgress;
use crate::journey::route::{port_of_discharge, port_of_loading};
use crate::journey::types::StatusEvent;
use base::error::{Result, UserError};
use ledger::{DAY_MILLIS, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::SubjectType;
use systems::shared::goods::{Mode, Place};
use systems::view::{ShipmentView, Stage};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::plan_fields::PlanFields;
use workspace::read_model::{self, Derivation, Role};

/// Lists shipments under their carrier's name in lower case, which may be empty. The data is the `CarriedShipment`.
const CARRIED_BY: Role = Role::new("carried-by", &[SubjectType::Shipment]);
/// How long after a delivery the return of an empty container is awaited; a shipper's own never comes back.
const RETURN_MILLIS: i64 = 60 * DAY_MILLIS;

/// A shipment that a carrier can be asked about.
#[derive(Default, Serialize, Deserialize)]
pub struct CarriedShipment {
    #[serde(skip)]
    pub number: String,
    #[serde(skip)]
    pub subject: String,
    /// The containers that have not been returned empty yet.
    pub containers: Vec<String>,
    /// The master bill, or else the only one.
    pub bill_of_lading: Option<String>,
    /// The planned departure or the first movement.
    pub start: Option<Time>,
    #[serde(default)]
    pub booking: Option<String>,
    #[serde(default)]
    pub returned: Vec<String>,
    pub entered: Option<Time>,
    /// The ETA, or else the agreed date.
    pub eta: Option<Time>,
    /// The first place of the route and the port of loading.
    pub origins: Vec<Place>,
    /// The port of discharge and the last place.
    pub destinations: Vec<Place>,
}

/// The numbers in a field for a B/L or booking.
pub fn document_numbers(field: Option<&String>) -> Vec<String> {
    match listed(field) {
        several if several.len() > 1 => several,
        _ => Vec::from_iter(field.cloned()),
    }
}

impl CarriedShipment {
    /// Whether an event's B/L or booking is like ours; none if there is nothing to compare.
    fn compare_documents(&self, event: &StatusEvent, is_like: fn(&str, &str) -> bool) -> Option<bool> {
        let pairs = [
            (&event.bill_of_lading, &self.bill_of_lading),
            (&event.booking, &self.booking),
        ];
        let outcomes = pairs.into_iter().filter_map(|(theirs, ours)| {
            let theirs = theirs.as_ref()?;
            let ours = ours.as_ref()?;
            Some(theirs.eq_ignore_ascii_case(ours) || listed(Some(ours)).iter().any(|own| is_like(theirs, own)))
        });
        outcomes.max()
    }

    /// Whether an event names one of our documents, with or without the carrier's code.
    pub fn is_named_by(&self, event: &StatusEvent) -> Option<bool> {
        self.compare_documents(event, is_same_document)
    }

    /// Whether the event names a different number of the same series as ours. A number of another series contradicts
    /// nothing, since it may be the master of our house bill.
    pub fn is_contradicted_by(&self, event: &StatusEvent) -> bool {
        self.is_named_by(event) == Some(false) && self.compare_documents(event, is_same_series) == Some(true)
    }
}

/// Indexes a shipment under its carrier while news is expected: until the delivery, or the return of its empties.
pub(crate) fn derive(
    derivation: &Derivation<'_>,
    view: &ShipmentView,
    fields: &PlanFields,
    progress: Option<&ShipmentProgress>,
) {
    let plan = view.plan.as_deref();
    let more = plan.into_iter().flat_map(|plan| plan.more_containers.iter().flatten());
    let mut containers = Vec::from_iter(view.container.iter().chain(more).cloned());
    let moves = || view.movements.iter().map(|moved| moved.at.time);
    // Only full containers by sea go back to the carrier; with groupage (LCL) the container is not ours to return.
    let has_empties =
        !containers.is_empty() && !fields.is_lcl() && view.legs.iter().any(|leg| leg.mode == Mode::Vessel);
    let is_recent = |last: Time| !derivation.is_past(last.plus_millis(RETURN_MILLIS));
    let is_awaited = match view.stage {
        Stage::Delivered => has_empties && derivation.is_ours() && moves().max().is_some_and(is_recent),
        _ => derivation.is_open() && !derivation.is_dormant(),
    };
    let bill_of_lading = fields.text("master_bill").or_else(|| plan?.bill_of_lading.clone());
    let booking = fields.text("booking");
    // A carrier can be asked only by container, B/L or booking number.
    if !is_awaited || (containers.is_empty() && bill_of_lading.is_none() && booking.is_none()) {
        return;
    }
    let all = progress.into_iter().flat_map(|progress| &progress.containers);
    let returned = all.filter(|container| container.empty_returned.is_some());
    let returned: Vec<String> = returned.filter_map(|container| container.container.clone()).collect();
    containers.retain(|container| !returned.contains(container));
    // All containers are back, so nothing more will be reported.
    if containers.is_empty() && !returned.is_empty() {
        return;
    }
    let origins = [view.legs.first().map(|leg| &leg.from), port_of_loading(&view.legs)];
    let destinations = [port_of_discharge(&view.legs), view.legs.last().map(|leg| &leg.to)];
    let shipment = CarriedShipment {
        number: String::new(),
        subject: String::new(),
        containers,
        bill_of_lading,
        start: moves().chain(view.legs.iter().find_map(|leg| leg.departs)).min(),
        booking,
        returned,
        entered: view.custody.first().map(|link| link.at.time),
        eta: plan.and_then(|plan| plan.eta.or(plan.due)),
        origins: origins.into_iter().flatten().cloned().collect(),
        destinations: destinations.into_iter().flatten().cloned().collect(),
    };
    let carrier = plan.and_then(|plan| plan.carrier.as_deref()).unwrap_or_default();
    derivation.relate_ranked(
        CARRIED_BY,
        &carrier.to_lowercase(),
        0,
        Some(json!(shipment).to_string()),
    );
}

/// Whether the carrier's name contains `text`, or has a word that begins with one of its `|`-separated spellings.
/// Spellings include short codes, which must not match inside a word: `MSK` does not name `Omsk`.
fn is_named(carrier: &str, text: &str) -> bool {
    let begins_word = |name: &str| {
        let mut found = carrier.match_indices(name);
        !name.is_empty() && found.any(|(at, _)| !carrier[..at].ends_with(|c: char| c.is_ascii_alphabetic()))
    };
    carrier.contains(text) || text.split('|').map(str::trim).any(begins_word)
}

/// The shipments whose carrier's name contains a text, or one of several between `|`, ignoring case.
pub fn by_carrier(workspace: &Workspace, text: &str) -> Result<Vec<CarriedShipment>> {
    let model = read_model::current(workspace, CARRIED_BY.types)?;
    let text = text.to_lowercase();
    let carriers = model.targets(CARRIED_BY.name, "")?;
    let mut shipments = Vec::new();
    for (carrier, _) in carriers.iter().filter(|(carrier, _)| is_named(carrier, &text)) {
        for related in model.related(CARRIED_BY.name, carrier, 0, u32::MAX)?.rows {
            shipments.push(CarriedShipment {
                number: names::number_of(&related.subject),
                subject: related.subject.to_string(),
                ..serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?
            });
        }
    }
    Ok(shipments)
}
