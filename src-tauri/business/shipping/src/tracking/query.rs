//! Reads the statuses of a shipment that no rule needs, such as gate in or transloaded. They are shared sealed details.

use super::log::{Report, StatusLog};
use super::types::ShipmentStatus;
use base::error::Result;
use base::sort::IndirectSort;
use formats::status_words::StatusKind;
use ledger::{Hash, Party, Subject};
use systems::Payload;
use systems::logistics::records::ExceptionCode;
use workspace::query::timeline::DecodedRecord;
use workspace::reads::if_here;
use workspace::records::details::DetailsReader;

/// Our log of a shipment merged with those of `others`, oldest first.
pub(super) fn read_logs(reader: &DetailsReader<'_>, shipment: &Subject, others: Vec<Party>) -> Result<Vec<Report>> {
    let mut reports = reader.read::<StatusLog>(shipment)?.unwrap_or_default().joined().entries;
    reports.extend(shared_reports(reader, shipment, others)?);
    reports.order_by_key(Report::time);
    Ok(reports)
}

pub(super) fn shared_reports(
    reader: &DetailsReader<'_>,
    shipment: &Subject,
    others: impl IntoIterator<Item = Party>,
) -> Result<Vec<Report>> {
    let mut reports = Vec::new();
    for party in others {
        // Theirs may still be on the way.
        let theirs = if_here(reader.read_of::<StatusLog>(&party, shipment))?.flatten();
        reports.extend(theirs.unwrap_or_default().joined().entries);
    }
    Ok(reports)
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
