//! Reads the statuses of a shipment that no rule needs, such as gate in or transloaded. They are shared sealed details.

use super::timeline::DecodedRecord;
use crate::api::ShipmentStatus;
use crate::core::workspace::Workspace;
use crate::error::Result;
use crate::records::details::{Details, DetailsReader, other_parties};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::Payload;
use systems::shared::annotation::Annotation;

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

/// The seals of the last departure that names any.
pub(crate) fn departure_seals(records: &[DecodedRecord]) -> &[String] {
    let sealed = records.iter().rev().find_map(|record| match &record.payload {
        Payload::Departed(departed) if !departed.seals.is_empty() => Some(&departed.seals[..]),
        _ => None,
    });
    sealed.unwrap_or_default()
}

/// Our statuses of a shipment and those that its other parties have shared, oldest first.
pub(crate) fn status_log(workspace: &Workspace, shipment: &Subject) -> Result<Vec<ShipmentStatus>> {
    let reader = DetailsReader::new(workspace)?;
    let mut entries = reader.read::<StatusLog>(shipment)?.unwrap_or_default().entries;
    for party in other_parties(workspace, shipment)? {
        // Theirs may still be on the way.
        let theirs = reader.read_of::<StatusLog>(&party, shipment).ok().flatten();
        entries.extend(theirs.unwrap_or_default().entries);
    }
    entries.sort_by_key(|entry| entry.at.time);
    entries.dedup();
    Ok(entries)
}
