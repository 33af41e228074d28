//! Answers what status a shipment shows, in every list, page, report and action.
//!
//! - The container that is furthest behind gives the status, with a count such as "2 of 3".
//! - The ledger's stage names the status where it says at least as much as the container's status.
//! - Customs holds and lateness are shown beside the status until the shipment is delivered.
//! - A shipment is late once its agreed date (or else its earliest ETA) has passed, or if an ETA is after that date.
//!
//! The *stage* is the ledger's coarse state of the whole shipment, such as "under way". A container's `CargoStatus`
//! comes from carriers' reports, is finer ("discharged"), and is ordered from booking to the return of the empty box.

pub(crate) mod exceptions;

use crate::containers::eta_slips;
use crate::containers::types::{CargoStatus, ContainerProgress};
use base::convert::saturating_u32;
use base::error::Result;
use formats::status_words::StatusKind;
use ledger::{Subject, Time};
use systems::logistics::records::ShipmentPlanned;
use systems::shared::goods::Mode;
use systems::shared::working_status::{Lateness, WorkingStatus};
use systems::view::Stage;
use trade::consumers;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;

pub(crate) const BACK_IN_TERMINAL: &str = "back-in-terminal";
pub(crate) const AT_PLACE: &str = "at-place";

/// What holds for all containers of a shipment.
pub(crate) struct Consignment {
    pub stage: Stage,
    /// The mode of the main carriage.
    pub mode: Mode,
    /// The agreed date of delivery.
    pub due: Option<Time>,
    /// Customs holds the goods of one of its filings.
    pub is_filing_held: bool,
    /// Its containers differ in status or vessel.
    pub is_mixed: bool,
    pub now: Time,
}

/// Whether a container can still be late. An agreed date or an ETA at the final destination applies until the
/// delivery; an ETA at the port applies only until the arrival there.
pub(crate) fn is_awaited(cargo: &ContainerProgress, has_agreed_date: bool) -> bool {
    cargo.status < CargoStatus::Arrived
        || (cargo.status < CargoStatus::Delivered && (has_agreed_date || cargo.final_eta.is_some()))
}

/// A sort key that puts the container that is furthest behind first. Statuses after the delivery count as delivered. Of
/// two that are equal so, one that has gone back (to the terminal, or empty after its delivery) comes first.
pub(crate) fn rank(cargo: &ContainerProgress) -> (CargoStatus, bool) {
    let has_gone_back = cargo.back_in_terminal.is_some() || cargo.status > CargoStatus::Delivered;
    (cargo.status.min(CargoStatus::Delivered), !has_gone_back)
}

/// The status of a single container, labelled with the translation key `group.code`.
fn named(group: &str, code: &str) -> WorkingStatus {
    WorkingStatus {
        code: code.to_owned(),
        label: format!("{group}.{code}"),
        count: 1,
        total: 1,
        ..WorkingStatus::default()
    }
}

impl Consignment {
    /// The status that these containers show together. Only a cancelled shipment has no containers.
    pub(crate) fn status_of(&self, containers: &[ContainerProgress]) -> WorkingStatus {
        // `last` is the container that is furthest behind.
        let Some(last) = containers.iter().min_by_key(|cargo| rank(cargo)) else {
            return named("states", "cancelled");
        };
        let alike = containers.iter().filter(|cargo| rank(cargo) == rank(last));
        let has_hold = |kind: StatusKind| {
            containers
                .iter()
                .flat_map(|cargo| &cargo.holds)
                .any(|hold| hold.kind == kind)
        };
        let is_open = self.stage != Stage::Delivered;
        WorkingStatus {
            count: saturating_u32(alike.count() as u64),
            total: saturating_u32(containers.len() as u64),
            is_held: is_open && (self.is_filing_held || has_hold(StatusKind::Held)),
            // Unlike a customs hold, the carrier's is not hidden by the stage.
            is_held_by_carrier: has_hold(StatusKind::CarrierHeld),
            lateness: self.lateness(containers).filter(|_| is_open),
            eta_slip: eta_slips::worst(containers.iter().filter_map(|cargo| cargo.eta_slip.clone())),
            ..self.name(last)
        }
    }

    /// Whether the stage says as much as a container's status. It tells a planned shipment from a packed one, and
    /// names the station at which a train stands.
    pub(crate) const fn is_told_by_stage(&self, status: CargoStatus) -> bool {
        match (self.stage, status) {
            // One stage cannot describe containers that differ.
            _ if self.is_mixed => false,
            (Stage::Planned | Stage::Packed, CargoStatus::Booked)
            | (Stage::UnderWay, CargoStatus::InTransit)
            | (Stage::Delivered, CargoStatus::Delivered) => true,
            (Stage::AtPlace, CargoStatus::AtTransshipment | CargoStatus::Arrived | CargoStatus::AtDestination) => {
                // By sea or air, "at a place" would hide whether that is a transshipment or the end of the voyage.
                !matches!(self.mode, Mode::Vessel | Mode::Air)
            }
            _ => false,
        }
    }

    /// The code and label of one container's status: the stage's where that says as much, and otherwise its own.
    fn name(&self, cargo: &ContainerProgress) -> WorkingStatus {
        if cargo.back_in_terminal.is_some() {
            return named("states", BACK_IN_TERMINAL);
        }
        let is_told_by_stage = self.is_told_by_stage(cargo.status);
        match self.stage {
            Stage::Planned if is_told_by_stage => named("states", "planned"),
            Stage::Packed if is_told_by_stage => named("states", "packed"),
            Stage::UnderWay if is_told_by_stage => WorkingStatus {
                // The code is that of the container's status; only the label is the stage's.
                code: "in-transit".to_owned(),
                ..named("states", "under-way")
            },
            Stage::AtPlace if is_told_by_stage => named("states", AT_PLACE),
            _ => named(
                "containers.status",
                serde_json::json!(cargo.status).as_str().unwrap_or_default(),
            ),
        }
    }

    /// `None` if no container is still awaited, no date is known, or the date can still be met.
    fn lateness(&self, containers: &[ContainerProgress]) -> Option<Lateness> {
        let awaited = Vec::from_iter(containers.iter().filter(|cargo| is_awaited(cargo, self.due.is_some())));
        if awaited.is_empty() {
            return None;
        }
        let etas = awaited.iter().filter_map(|cargo| cargo.last_eta()).map(|eta| eta.time);
        let latest = etas.clone().max();
        let deadline = self.due.or(etas.min())?;
        let is_past = deadline < self.now;
        // Only an agreed date can be missed in advance: a later ETA breaks no promise.
        let will_be_late = self.due.is_some() && latest > self.due;
        (is_past || will_be_late).then(|| Lateness {
            deadline: deadline.to_string(),
            is_past,
            eta: latest.map(|eta| eta.to_string()),
        })
    }
}

/// A parcel to a consumer has the status that its order shows. None for any other shipment.
pub(crate) fn of_parcel(
    pending: &PendingView<'_>,
    shipment: &Subject,
    plan: &ShipmentPlanned,
) -> Result<Option<WorkingStatus>> {
    let Some(order) = plan.orders.iter().flatten().next() else {
        return Ok(None);
    };
    if !consumers::is_shop_subject(pending, shipment)? {
        return Ok(None);
    }
    let order = if_on_this_device(consumers::read(pending, order))?.flatten();
    // The order's status describes only the shipment that it names, not another one planned for it.
    let own = order.filter(|order| order.shipment.as_ref() == Some(shipment));
    Ok(own.map(|order| named("states", order.stage.name())))
}
