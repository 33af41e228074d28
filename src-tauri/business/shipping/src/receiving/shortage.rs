//! Says whether missing packages are still an open matter. The count of a delivery stays as it was.

use systems::Payload;
use systems::logistics::records::ExceptionCode;
use systems::view::ShipmentView;
use workspace::query::timeline::DecodedRecord;

/// Whether a shortage was resolved after the delivery, and none is open.
pub(crate) fn is_resolved(view: &ShipmentView, records: &[DecodedRecord]) -> bool {
    let is_shortage = |one: &&DecodedRecord| matches!(&one.payload, Payload::ExceptionRaised(raised) if raised.code == ExceptionCode::Shortage);
    let shortages = Vec::from_iter(records.iter().filter(is_shortage).map(|one| one.stored.record.id()));
    let mut later = records
        .iter()
        .skip_while(|one| !matches!(one.payload, Payload::Delivered(_)));
    view.exceptions.iter().all(|open| open.code != ExceptionCode::Shortage)
        && later
            .any(|one| matches!(&one.payload, Payload::ExceptionResolved(end) if shortages.contains(&end.exception)))
}
