//! Reads the statuses of a shipment that no rule needs, such as gate in or transloaded. They are shared sealed details.

use super::pending::PendingView;
use super::timeline::DecodedRecord;
use crate::api::{ShipmentStatus, StatusKind};
use crate::core::convert::parse_subject;
use crate::core::workspace::Workspace;
use crate::error::Result;
use crate::records::details::{Details, DetailsReader, other_parties};
use ledger::{Hash, Party, Subject};
use serde::{Deserialize, Serialize};
use systems::logistics::records::ExceptionCode;
use systems::shared::annotation::Annotation;
use systems::shared::goods::Place;
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use systems::view::Row;
use systems::{Payload, State};

/// The statuses that one firm has recorded for a shipment.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct StatusLog {
    /// Oldest first.
    pub(crate) entries: Vec<ShipmentStatus>,
}

impl Details for StatusLog {
    const NAME: &'static str = "status_log";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const IS_SHARED: bool = true;
}

/// Our statuses of a shipment and those that its other parties have shared, oldest first.
pub(crate) fn status_log(workspace: &Workspace, shipment: &Subject) -> Result<Vec<ShipmentStatus>> {
    read_logs(
        &DetailsReader::new(workspace)?,
        shipment,
        other_parties(workspace, shipment)?,
    )
}

fn read_logs(reader: &DetailsReader<'_>, shipment: &Subject, others: Vec<Party>) -> Result<Vec<ShipmentStatus>> {
    let mut entries = reader.read::<StatusLog>(shipment)?.unwrap_or_default().entries;
    for party in others {
        // Theirs may still be on the way.
        let theirs = reader.read_of::<StatusLog>(&party, shipment).ok().flatten();
        entries.extend(theirs.unwrap_or_default().entries);
    }
    entries.sort_by_key(|entry| entry.at.time);
    entries.dedup();
    Ok(entries)
}

/// The hold that a record reports, if it is still open.
pub(crate) fn open_hold(record: &DecodedRecord, is_open: impl Fn(Hash) -> bool) -> Option<ShipmentStatus> {
    let Payload::ExceptionRaised(raised) = &record.payload else {
        return None;
    };
    (raised.code == ExceptionCode::Held && is_open(record.stored.record.id())).then(|| ShipmentStatus {
        kind: StatusKind::Held,
        place: Some(raised.place.clone()),
        at: raised.at.clone(),
        text: None,
    })
}

/// Moves the rows of travelling shipments to where they were last reported. The tables know only movements.
pub(crate) fn show_reported_places(pending: &PendingView<'_>, rows: &mut [Row]) -> Result<()> {
    let is_travelling = |row: &Row| row.transport.is_some() && matches!(row.status.as_str(), "at-place" | "under-way");
    if !rows.iter().any(is_travelling) {
        return Ok(());
    }
    let reader = DetailsReader::new(pending.workspace)?;
    for row in rows.iter_mut().filter(|row| is_travelling(row)) {
        // A log that is still on its way must not fail the list.
        if let Ok(Some(place)) = reported_place(pending, &reader, row) {
            row.place = Some(localised_name(&StoredPlace::from_place(&place)));
        }
    }
    Ok(())
}

/// The place of the newest status or open hold, if that is later than the last movement.
fn reported_place(pending: &PendingView<'_>, reader: &DetailsReader<'_>, row: &Row) -> Result<Option<Place>> {
    let subject = parse_subject(&row.subject)?;
    let entry = pending.entry(&subject)?;
    let Some(state @ State::Shipment(shipment)) = entry.as_ref().map(|entry| &*entry.state) else {
        return Ok(None);
    };
    let mut others = systems::access::parties(&subject, state, &|other: &Subject| pending.state(other));
    others.remove(&pending.workspace.party());
    let mut statuses = read_logs(reader, &subject, others.into_iter().collect())?;
    if row.transport.as_ref().is_some_and(|transport| transport.held)
        && let Some(found) = pending.find_with_outbox(&subject)?
    {
        let is_open = |id| shipment.exceptions.iter().any(|open| open.record == id);
        statuses.extend(found.records.iter().filter_map(|record| open_hold(record, is_open)));
    }
    statuses.retain(|status| status.place.is_some() && Some(status.at.time) > shipment.last);
    let newest = statuses.into_iter().max_by_key(|status| status.at.time);
    Ok(newest.and_then(|status| status.place))
}
