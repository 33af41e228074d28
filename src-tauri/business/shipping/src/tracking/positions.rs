//! Finds shipments that a transloading, hold or other status shows beyond their last movement. States and tables know
//! only movements, and no arrival is invented for such a place.

use crate::journey::log::Report;
use crate::journey::query::{open_hold, read_logs};
use base::error::Result;
use base::sort::IndirectSort;
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind;
use ledger::{Subject, Time};
use systems::State;
use systems::shared::goods::Place;
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use systems::view::{Row, Stage};
use workspace::query::pending::PendingView;
use workspace::reads::{Lookups, if_on_this_device, or_mark_row_unreadable};
use workspace::records::details::DetailsReader;

/// Where a shipment was last reported, if that is not where it last moved.
pub struct Position {
    pub place: Place,
    /// The first report from there.
    pub since: Time,
}

/// One reader serves many shipments.
pub struct Positions<'a> {
    pending: &'a PendingView<'a>,
    details: DetailsReader<'a>,
}

impl<'a> Positions<'a> {
    pub fn new(pending: &'a PendingView<'a>) -> Result<Self> {
        let details = DetailsReader::new(pending.workspace)?;
        Ok(Self { pending, details })
    }

    /// `None` also while the status log has not arrived from another device.
    pub fn of(&self, shipment: &Subject) -> Result<Option<Position>> {
        Lookups::run(|lookups| self.find(shipment, lookups))
    }

    fn find(&self, shipment: &Subject, lookups: &Lookups) -> Option<Position> {
        let pending = self.pending;
        let entry = lookups.value(self.pending.entry(shipment))?;
        let State::Shipment(state) = &*entry.state else {
            return None;
        };
        if !matches!(state.stage, Stage::AtPlace | Stage::UnderWay) {
            return None;
        }
        // Each firm with a stake in the shipment may keep a status log for it.
        let mut others = systems::access::parties(shipment, &entry.state, &|other: &Subject| {
            lookups.value(pending.state(other))
        });
        others.remove(&pending.workspace.party());
        let reports = lookups.value(if_on_this_device(read_logs(
            &self.details,
            shipment,
            others.into_iter().collect(),
        )))?;
        // An empty container or a missed vessel does not show where the goods are.
        let is_laden = |report: &Report| {
            !matches!(
                report.kind(),
                StatusKind::EmptyPickedUp | StatusKind::EmptyReturned | StatusKind::Rolled
            )
        };
        let located = reports
            .into_iter()
            .filter(|report| report.is_actual() && !report.is_movement() && is_laden(report));
        let mut statuses = Vec::from_iter(located.map(|report| report.status));
        if !state.exceptions.is_empty() {
            let records = lookups.value(pending.find(shipment))?.records;
            let is_open = |id| state.exceptions.iter().any(|open| open.record == id);
            statuses.extend(records.iter().filter_map(|record| open_hold(record, is_open)));
        }
        // Only what happened after the last movement can show a further place.
        statuses.retain(|status| Some(status.at.time) > state.last);
        statuses.order_by_key(|status| status.at.time);
        let mut placed = statuses
            .iter()
            .filter_map(|one| Some((one.place.as_ref()?, one.at.time)));
        let (place, _) = placed.clone().next_back()?;
        let (_, since) = placed.find(|(other, _)| is_same_place(other, place))?;
        // The state keeps less of a place than a report does; its name and code are what is compared.
        let last = state.place.as_ref().map(|last| Place {
            name: last.name.clone(),
            locode: last.locode.clone(),
            ..place.clone()
        });
        let place = place.clone();
        (!last.is_some_and(|last| is_same_place(&last, &place))).then_some(Position { place, since })
    }

    /// Like [`Self::of`], and puts the place into the row. A row whose reports cannot be read is marked.
    pub fn update(&self, row: &mut Row) -> Result<Option<Position>> {
        if !is_travelling(row) {
            return Ok(None);
        }
        let position = or_mark_row_unreadable(self.of(&row.subject), row)?;
        if let Some(position) = &position {
            row.place = Some(localised_name(&StoredPlace::from_place(&position.place)));
        }
        Ok(position)
    }
}

fn is_travelling(row: &Row) -> bool {
    row.transport.is_some() && (row.has_status(Stage::AtPlace) || row.has_status(Stage::UnderWay))
}
