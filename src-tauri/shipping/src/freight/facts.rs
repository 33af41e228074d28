//! Turns a shipment's progress into the lines that the board, the map, the export and the customer's report show.

use super::free_time::{self, Terms};
use crate::containers::summarise;
use crate::containers::types::{CargoStatus, ContainerProgress, ShipmentProgress};
use crate::tracking::journey::Journey;
use crate::tracking::log::is_same_conveyance;
use base::convert::parse_subject;
use base::error::Result;
use formats::gazetteer::days::day_at;
use formats::status_words::StatusKind;
use ledger::Subject;
use systems::State;
use systems::logistics::plan::plan_of;
use systems::shared::goods::Mode;
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use systems::view::{Row, Stage};
use workspace::query::freight_types::{CargoLine, FreightFacts};
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::plan_fields::PlanFields;
use workspace::reads::or_mark_row;
use workspace::records::details::DetailsReader;

/// A shipment's facts with the progress that they come from. A cancelled one has neither lines nor containers.
#[derive(Clone, Debug, Default)]
pub struct Freight {
    pub facts: FreightFacts,
    pub progress: ShipmentProgress,
}

/// A voyage that was entered apart belongs to a vessel that names none.
pub(crate) fn with_voyage(vessel: &str, fields: &PlanFields) -> String {
    let last = vessel.rsplit([' ', '/']).next().unwrap_or_default();
    let has_voyage = last.len() >= 3 && last.contains(char::is_numeric);
    let voyage = fields.text("voyage").filter(|_| !has_voyage);
    voyage.map_or_else(|| vessel.to_owned(), |voyage| format!("{vessel} {voyage}"))
}

/// The stage tells a planned shipment from a packed one, and names the station at which a train stands.
const fn is_told_by(stage: Stage, status: CargoStatus, mode: Mode) -> bool {
    match (stage, status) {
        (Stage::Planned | Stage::Packed, CargoStatus::Booked)
        | (Stage::UnderWay, CargoStatus::InTransit)
        | (Stage::Delivered, CargoStatus::Delivered) => true,
        (Stage::AtPlace, CargoStatus::AtTransshipment | CargoStatus::Arrived | CargoStatus::AtDestination) => {
            !matches!(mode, Mode::Vessel | Mode::Air)
        }
        _ => false,
    }
}

/// An agreed date holds until the delivery, and an ETA until the cargo is where it was expected.
pub(crate) fn is_awaited(cargo: &ContainerProgress, has_agreed_date: bool) -> bool {
    cargo.status < CargoStatus::Arrived
        || (cargo.status < CargoStatus::Delivered && (has_agreed_date || cargo.final_eta.is_some()))
}

fn lines(progress: &ShipmentProgress, fields: &PlanFields, stage: Stage, mode: Mode) -> Vec<CargoLine> {
    let line = |cargo: &ContainerProgress| CargoLine {
        containers: Vec::from_iter(cargo.container.clone()),
        status: (serde_json::json!(cargo.status).as_str().map(str::to_owned))
            .filter(|_| progress.is_mixed || !is_told_by(stage, cargo.status, mode)),
        conveyance: cargo.conveyance.as_ref().map(|vessel| {
            // The plan may name the vessel alone, and the carrier its voyage too.
            let mut reported = cargo.legs.iter().filter_map(|leg| leg.conveyance.as_ref());
            let adds_voyage = |name: &&String| {
                is_same_conveyance(name, vessel)
                    && name.contains(char::is_numeric)
                    && !vessel.contains(char::is_numeric)
            };
            let vessel = reported.rfind(adds_voyage).unwrap_or(vessel);
            let is_first = cargo.legs.first().is_none_or(|leg| {
                leg.conveyance
                    .as_ref()
                    .is_none_or(|first| is_same_conveyance(first, vessel))
            });
            if is_first && cargo.rolled.is_none() {
                with_voyage(vessel, fields)
            } else {
                vessel.clone()
            }
        }),
        eta: cargo.final_eta.clone().or_else(|| cargo.eta.clone()),
        is_held: stage != Stage::Delivered && cargo.holds.iter().any(|hold| hold.kind == StatusKind::Held),
        is_held_by_carrier: cargo.holds.iter().any(|hold| hold.kind == StatusKind::CarrierHeld),
    };
    let mut sorted = Vec::from_iter(&progress.containers);
    sorted.sort_by_key(|cargo| (cargo.status, cargo.rolled.is_none(), cargo.holds.is_empty()));
    let mut lines = Vec::from_iter(sorted.into_iter().map(line));
    let rest = |line: &CargoLine| {
        (
            line.eta.as_ref().map(|eta| eta.time),
            line.is_held,
            line.is_held_by_carrier,
        )
    };
    if !progress.is_mixed {
        lines.dedup_by(|next, first| {
            let is_alike = rest(next) == rest(first);
            first
                .containers
                .extend(next.containers.iter().filter(|_| is_alike).cloned());
            is_alike
        });
    }
    lines
}

impl Freight {
    pub fn read(pending: &PendingView<'_>, shipment: &Subject) -> Result<Self> {
        let Some(found) = pending.find_with_outbox(shipment)? else {
            return Ok(Self::default());
        };
        Self::of(
            pending,
            shipment,
            &found,
            &PlanFields::read(pending.workspace, &found.records)?,
        )
    }

    /// Like [`Self::read`], for a caller that has the records.
    pub fn of(
        pending: &PendingView<'_>,
        shipment: &Subject,
        found: &PendingSubject,
        fields: &PlanFields,
    ) -> Result<Self> {
        let plan = found.records.iter().rev().find_map(|record| plan_of(&record.payload));
        let main = plan.and_then(|plan| super::main_carriage(&plan.legs).last());
        let (State::Shipment(state), Some(main)) = (&*found.entry.state, main) else {
            return Ok(Self::default());
        };
        let journey = Journey::of(pending, &DetailsReader::sharing(pending)?, shipment, found)?;
        let progress = journey.as_ref().map(summarise).unwrap_or_default();
        let terms = Terms::read(fields, &main.to);
        let today = day_at(pending.workspace.clock.now(), &main.to);
        // The consolidator answers for a shared container.
        let has_free_time = |cargo: &&ContainerProgress| {
            let is_agreed = terms != Terms::default() || cargo.last_free_day.is_some();
            let (is_by_sea, is_numbered) = (main.mode == Mode::Vessel, cargo.container.is_some());
            !fields.is_lcl()
                && if is_agreed {
                    is_by_sea || is_numbered
                } else {
                    is_by_sea && is_numbered
                }
        };
        let counted = progress.containers.iter().filter(has_free_time);
        let facts = FreightFacts {
            master_bill: fields.text("master_bill"),
            booking: fields.text("booking"),
            customer: fields.text("customer"),
            load: fields.text("load"),
            lines: lines(&progress, fields, state.stage, main.mode),
            free_time: counted
                .filter_map(|cargo| free_time::of_container(cargo, &terms, &main.to, today))
                .collect(),
        };
        Ok(Self { facts, progress })
    }

    /// That of a shipment's row, which it moves to where the cargo was last reported. A row that cannot be read is marked.
    pub fn of_row(pending: &PendingView<'_>, row: &mut Row) -> Result<Option<Self>> {
        if row.transport.is_none() {
            return Ok(None);
        }
        let freight = or_mark_row(Self::read(pending, &parse_subject(&row.subject)?).map(Some), row)?;
        let travelling = freight.as_ref().filter(|_| row.status != "delivered");
        if let Some(place) = travelling.and_then(|freight| freight.progress.place.as_ref()) {
            row.place = Some(localised_name(&StoredPlace::from_place(place)));
        }
        if freight.as_ref().is_some_and(|freight| freight.ends_delay_of(row)) {
            (row.due, row.expected) = (None, None);
        }
        Ok(freight)
    }

    /// Whether the containers have come so far that an open row cannot be late, though no delivery is signed.
    pub fn ends_delay_of(&self, row: &Row) -> bool {
        let containers = &self.progress.containers;
        row.status != "delivered"
            && (row.due.is_some() || row.expected.is_some())
            && !containers.is_empty()
            && containers.iter().all(|cargo| !is_awaited(cargo, row.due.is_some()))
    }

    /// The progress of the first container of a line.
    pub fn cargo_of(&self, line: &CargoLine) -> Option<&ContainerProgress> {
        let mut all = self.progress.containers.iter();
        all.find(|cargo| cargo.container.as_ref() == line.containers.first())
    }
}
