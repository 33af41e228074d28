//! Takes back the correction of a movement, such as one with which a status sheet overwrote its time. The original
//! values are signed again as a further correction, or as a new movement if it was said not to have occurred.

use base::error::{ErrorCode, Result};
use ledger::Hash;
use systems::Payload;
use systems::logistics::records::{Corrected, CorrectionReason};
use systems::shared::corrections::Corrections;
use workspace::records::compose::PrivateValues;
use workspace::signing::plan::{Plan, Step};

/// States the movement again as it was before the correction `id`.
pub(super) fn take_back(correction: &mut Plan, id: &Hash, wrong: &Corrected) -> Result<()> {
    let history = correction.after().pending().history(&wrong.shipment)?;
    // The movement is not in the history, so there is nothing to restore.
    if history.iter().all(|decoded| decoded.stored.record.id() != wrong.record) {
        return Ok(());
    }
    let earlier = history.iter().take_while(|decoded| decoded.stored.record.id() != *id);
    let signed = Step::read(correction.after(), &wrong.record)?.payload;
    let before = Corrections::among(earlier.map(|decoded| &decoded.payload)).apply(&wrong.record, &signed);
    // `None` means that the movement was already corrected as not having occurred.
    let before = before.ok_or(ErrorCode::SharedVoidKind)?.into_owned();
    let (place, at) = match &before {
        Payload::Packed(body) => (&body.place, &body.at),
        Payload::Departed(body) => (&body.place, &body.at),
        Payload::Arrived(body) => (&body.place, &body.at),
        Payload::Delivered(body) => (&body.place, &body.at),
        _ => return Err(ErrorCode::SharedVoidKind.into()),
    };
    let payload = if wrong.reason == CorrectionReason::DidNotOccur {
        before.clone()
    } else {
        Payload::ShipmentCorrected(Corrected {
            place: wrong.place.as_ref().map(|_| place.clone()),
            at: wrong.at.as_ref().map(|_| at.clone()),
            ..wrong.clone()
        })
    };
    correction.add(vec![(payload, PrivateValues::new())]).map(drop)
}
