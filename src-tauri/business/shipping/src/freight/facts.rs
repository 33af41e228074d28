//! Turns a shipment's progress into the lines that the board, the map, the export and the customer's report show. A
//! *line* shows one container, or several alike. The *working status* tells where the cargo is by the carriers'
//! reports, which is finer than the ledger's stage. *Rolled* cargo has missed its vessel.

use super::free_time::{self, Terms};
use crate::containers::summarise;
use crate::containers::types::{CargoStatus, ContainerProgress, ShipmentProgress};
use crate::journey::Journey;
use crate::journey::log::is_same_conveyance;
use crate::working_status::{self, Consignment, is_awaited, rank};
use base::error::Result;
use base::sort::IndirectSort;
use formats::gazetteer::days::day_at;
use formats::status_words::StatusKind;
use ledger::Subject;
use systems::State;
use systems::logistics::plan::plan_of;
use systems::shared::goods::Mode;
use systems::shared::working_status::{Lateness, WorkingExceptions, WorkingStatus};
use systems::view::{Row, Stage};
use workspace::query::freight_types::{CargoLine, FreightFacts};
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::plan_fields::PlanFields;
use workspace::records::details::DetailsReader;

/// A shipment's facts with the progress that they come from. A cancelled one has neither lines nor containers.
#[derive(Clone, Debug, Default)]
pub struct Freight {
    pub facts: FreightFacts,
    pub progress: ShipmentProgress,
    /// None if the shipment is not held here.
    pub working: Option<WorkingStatus>,
    /// Our reports are still on their way from another device.
    pub is_log_missing: bool,
}

/// Appends the plan's separate voyage number to a vessel's name, unless the name already ends in one.
pub(crate) fn with_voyage(vessel: &str, fields: &PlanFields) -> String {
    let last = vessel.rsplit([' ', '/']).next().unwrap_or_default();
    let has_voyage = last.len() >= 3 && last.contains(char::is_numeric);
    let voyage = fields.text("voyage").filter(|_| !has_voyage);
    voyage.map_or_else(|| vessel.to_owned(), |voyage| format!("{vessel} {voyage}"))
}

/// A container's vessel, with the voyage number if that is known.
fn shown_conveyance(cargo: &ContainerProgress, fields: &PlanFields) -> Option<String> {
    let vessel = cargo.conveyance.as_ref()?;
    // The plan may name the vessel alone, and the carrier its voyage too.
    let mut reported = cargo.legs.iter().filter_map(|leg| leg.conveyance.as_ref());
    let adds_voyage = |name: &&String| {
        is_same_conveyance(name, vessel) && name.contains(char::is_numeric) && !vessel.contains(char::is_numeric)
    };
    let vessel = reported.rfind(adds_voyage).unwrap_or(vessel);
    // The plan's voyage number belongs to the first vessel, and not to one after a transshipment or rollover.
    let first = cargo.legs.first().and_then(|leg| leg.conveyance.as_ref());
    if cargo.rolled.is_none() && first.is_none_or(|first| is_same_conveyance(first, vessel)) {
        Some(with_voyage(vessel, fields))
    } else {
        Some(vessel.clone())
    }
}

/// One line for each container. If all have the same status and vessel, those that show the same values share a line.
fn lines(progress: &ShipmentProgress, fields: &PlanFields, consignment: &Consignment) -> Vec<CargoLine> {
    let line = |cargo: &ContainerProgress| CargoLine {
        containers: Vec::from_iter(cargo.container.clone()),
        status: (serde_json::json!(cargo.box_status()).as_str().map(str::to_owned))
            .filter(|_| !consignment.is_told_by_stage(cargo.box_status())),
        working: consignment.status_of(std::slice::from_ref(cargo)),
        conveyance: shown_conveyance(cargo, fields),
        eta: cargo.last_eta().cloned(),
        is_held: consignment.stage != Stage::Delivered && cargo.holds.iter().any(|hold| hold.kind == StatusKind::Held),
        is_held_by_carrier: cargo.holds.iter().any(|hold| hold.kind == StatusKind::CarrierHeld),
    };
    let mut sorted = Vec::from_iter(&progress.containers);
    // Among containers of the same rank, the rolled and the held come first.
    sorted.order_by_key(|cargo| (rank(cargo), cargo.rolled.is_none(), cargo.holds.is_empty()));
    let mut lines = Vec::from_iter(sorted.into_iter().map(line));
    let shown_values = |line: &CargoLine| {
        (
            line.eta.as_ref().map(|eta| eta.time),
            line.status.clone(),
            line.working.code.clone(),
            line.working.eta_slip.clone(),
            line.is_held,
            line.is_held_by_carrier,
        )
    };
    if !progress.is_mixed {
        lines.dedup_by(|next, first| {
            let is_alike = shown_values(next) == shown_values(first);
            if is_alike {
                first.containers.append(&mut next.containers);
                first.working.count += 1;
                first.working.total += 1;
            }
            is_alike
        });
    }
    lines
}

impl Freight {
    pub fn read(pending: &PendingView<'_>, shipment: &Subject) -> Result<Self> {
        let Some(found) = pending.find(shipment)? else {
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
        Ok(Self::with_journey(pending, shipment, found, fields)?.0)
    }

    /// Like [`Self::of`], with the journey that it has loaded.
    pub(crate) fn with_journey(
        pending: &PendingView<'_>,
        shipment: &Subject,
        found: &PendingSubject,
        fields: &PlanFields,
    ) -> Result<(Self, Option<Journey>)> {
        let plan = found.records.iter().rev().find_map(|record| plan_of(&record.payload));
        let main = plan.and_then(|plan| crate::journey::route::main_carriage(&plan.legs).last());
        let (State::Shipment(state), Some((plan, main))) = (&*found.entry.state, plan.zip(main)) else {
            return Ok((Self::default(), None));
        };
        let journey = Journey::of(pending, &DetailsReader::sharing(pending)?, shipment, found)?;
        let journey = journey.map(|journey| journey.with_loss(pending)).transpose()?;
        let progress = journey.as_ref().map(summarise).unwrap_or_default();
        let terms = Terms::read(fields, &main.to);
        let consignment = Consignment {
            stage: state.stage,
            mode: main.mode,
            due: state.due,
            is_filing_held: state.filings().any(|(_, hold)| hold.is_some()),
            is_mixed: progress.is_mixed,
            now: pending.workspace.clock.now(),
        };
        let today = day_at(consignment.now, &main.to);
        let has_free_time = |cargo: &&ContainerProgress| {
            let is_agreed = terms != Terms::default() || cargo.last_free_day.is_some();
            let is_by_sea = main.mode == Mode::Vessel;
            let is_numbered = cargo.container.is_some();
            // A container by sea always has free time; sea cargo without a number, or a container by another mode, only
            // if it is agreed.
            let applies = (is_by_sea && is_numbered) || (is_agreed && (is_by_sea || is_numbered));
            // The consolidator answers for the free time of a shared (LCL) container.
            !fields.is_lcl() && cargo.status != CargoStatus::Lost && applies
        };
        let counted = progress.containers.iter().filter(has_free_time);
        let mut facts = FreightFacts {
            master_bill: fields.text("master_bill"),
            booking: fields.text("booking"),
            customer: fields.text("customer"),
            load: fields.text("load"),
            lines: lines(&progress, fields, &consignment),
            free_time: counted
                .filter_map(|cargo| free_time::of_container(cargo, &terms, &main.to, today))
                .collect(),
        };
        let parcel = working_status::of_parcel(pending, shipment, plan)?;
        let parcel = parcel.filter(|_| progress.status != CargoStatus::Lost);
        // Exports print the lines, and the statuses of freight have no word for a returned parcel.
        let returned = parcel.as_ref().filter(|status| status.code == "returned");
        if let Some((line, parcel)) = facts.lines.first_mut().zip(returned) {
            line.working.clone_from(parcel);
        }
        let mut working = parcel.unwrap_or_else(|| consignment.status_of(&progress.containers));
        working.exceptions = working_status::exceptions::read(pending, shipment, found)?;
        let freight = Self {
            working: Some(working),
            is_log_missing: journey.as_ref().is_some_and(|journey| journey.is_log_missing),
            facts,
            progress,
        };
        Ok((freight, journey))
    }

    pub fn lateness(&self) -> Option<&Lateness> {
        self.working.as_ref()?.lateness.as_ref()
    }

    pub(crate) fn exceptions(&self) -> Option<&WorkingExceptions> {
        self.working.as_ref()?.exceptions.as_ref()
    }

    /// Whether nothing is awaited any more, because some or all of the cargo was returned or lost.
    pub fn is_called_off(&self) -> bool {
        let mut containers = self.progress.containers.iter();
        self.progress.status >= CargoStatus::Delivered && containers.any(|cargo| cargo.status > CargoStatus::Delivered)
    }

    /// Whether the containers have come so far that an open row cannot be late, though no delivery is signed.
    pub fn ends_delay_of(&self, row: &Row) -> bool {
        let containers = &self.progress.containers;
        !row.has_status(Stage::Delivered)
            && (row.due.is_some() || row.expected.is_some())
            && !containers.is_empty()
            && containers.iter().all(|cargo| !is_awaited(cargo, row.due.is_some()))
    }

    /// Of the containers of a line, the one that moved last, since a job has arrived when its last container has.
    pub fn cargo_of(&self, line: &CargoLine) -> Option<&ContainerProgress> {
        let is_of_line = |cargo: &&ContainerProgress| match &cargo.container {
            Some(number) => line.containers.contains(number),
            None => line.containers.is_empty(),
        };
        let of_line = self.progress.containers.iter().rev().filter(is_of_line);
        of_line.max_by_key(|cargo| cargo.at.as_ref().map(|at| at.time))
    }
}
