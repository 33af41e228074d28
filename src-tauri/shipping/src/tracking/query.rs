//! Reads the statuses of a shipment that no rule needs, such as gate in or transloaded. They are shared sealed details.

use super::types::ShipmentStatus;
use base::error::Result;
use formats::status_words::StatusKind;
use ledger::{Hash, Party, Subject};
use serde::{Deserialize, Serialize};
use systems::Payload;
use systems::logistics::records::ExceptionCode;
use systems::shared::annotation::Annotation;
use workspace::open_ledger::Workspace;
use workspace::query::timeline::DecodedRecord;
use workspace::reads::if_here;
use workspace::records::details::{Details, DetailsReader, other_parties};

/// The statuses that one firm has recorded for a shipment.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct StatusLog {
    /// Oldest first.
    pub entries: Vec<ShipmentStatus>,
}

impl Details for StatusLog {
    const NAME: &'static str = "status_log";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const IS_SHARED: bool = true;
}

/// Our statuses of a shipment and those that its other parties have shared, oldest first.
pub fn status_log(workspace: &Workspace, shipment: &Subject) -> Result<Vec<ShipmentStatus>> {
    read_logs(
        &DetailsReader::new(workspace)?,
        shipment,
        other_parties(workspace, shipment)?,
    )
}

/// Our log of a shipment merged with those of `others`.
pub(super) fn read_logs(
    reader: &DetailsReader<'_>,
    shipment: &Subject,
    others: Vec<Party>,
) -> Result<Vec<ShipmentStatus>> {
    let mut entries = reader.read::<StatusLog>(shipment)?.unwrap_or_default().entries;
    for party in others {
        // Theirs may still be on the way.
        let theirs = if_here(reader.read_of::<StatusLog>(&party, shipment))?.flatten();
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
