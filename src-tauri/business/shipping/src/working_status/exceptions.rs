//! Answers which unresolved exceptions of a shipment are overtaken, that is, ended by later events.
//!
//! - The delivery overtakes every exception, except those whose code outlasts a delivery.
//! - The next movement overtakes a delay.
//! - Any other exception, such as a hold, may be announced for a place ahead or keep only a part of the goods. It is
//!   overtaken only when all the goods have left its place.
//!
//! An exception is a reported incident. It stays open on the ledger until someone signs its resolution, so without
//! these rules last week's delay would still be shown as a problem after the goods have moved on.

use base::convert::saturating_u32;
use base::error::Result;
use formats::gazetteer::is_same_place;
use ledger::Subject;
use systems::logistics::records::ExceptionCode;
use systems::logistics::view::ExceptionView;
use systems::logistics::view::MovementKind;
use systems::shared::goods::Place;
use systems::shared::working_status::WorkingExceptions;
use systems::view::{ShipmentView, Stage};
use systems::{Payload, State};
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::view_types::View;
use workspace::query::views::build_view;

/// The place of the exception that a record has raised.
pub(crate) fn exception_place<'a>(found: &'a PendingSubject, record: &str) -> Option<&'a Place> {
    found.records.iter().find_map(|decoded| match &decoded.payload {
        Payload::ExceptionRaised(raised) if decoded.stored.record.id().to_string() == record => Some(&raised.place),
        _ => None,
    })
}

/// Applies the rules above to an exception that was raised at `place`.
pub(crate) fn is_overtaken(view: &ShipmentView, exception: &ExceptionView, place: Option<&Place>) -> bool {
    if exception.code.outlasts_delivery() {
        return false;
    }
    if view.stage == Stage::Delivered {
        return true;
    }
    let mut later = view.movements.iter().filter(|moved| moved.at.time > exception.at.time);
    if exception.code == ExceptionCode::Delay {
        // Packing is listed among the movements, but takes the goods nowhere.
        return later.any(|moved| moved.event != MovementKind::Packed);
    }
    // A departure proves that all the goods have left only if they travel as one unit.
    let further_containers = view.plan.as_ref().and_then(|plan| plan.more_containers.as_ref());
    let is_one_unit = exception.packages.is_empty() && further_containers.is_none_or(Vec::is_empty);
    let Some(place) = place else { return false };
    is_one_unit && later.any(|moved| moved.event == MovementKind::Departed && is_same_place(place, &moved.place))
}

/// The overtaken exceptions, and the number of open exceptions and held customs filings. `None` if no exception is
/// overtaken, since the count in the shipment's row is then right.
pub(crate) fn read(
    pending: &PendingView<'_>,
    shipment: &Subject,
    found: &PendingSubject,
) -> Result<Option<WorkingExceptions>> {
    if !matches!(&*found.entry.state, State::Shipment(state) if !state.exceptions.is_empty()) {
        return Ok(None);
    }
    let Some(View::Shipment(view)) = build_view(pending, shipment, &found.entry, &found.records)? else {
        return Ok(None);
    };
    let is_under_way = view.stage != Stage::Delivered;
    // A filing is a customs declaration. Its hold counts like an exception, until the delivery ends it.
    let held_filings = view.filings.iter().filter(|one| is_under_way && one.held.is_some());
    let mut open = saturating_u32(held_filings.count() as u64);
    let mut overtaken = Vec::new();
    for exception in &view.exceptions {
        let is_over = is_overtaken(&view, exception, exception_place(found, &exception.record));
        if is_over {
            overtaken.push(exception.record.clone());
        }
        // A departure only suggests that a hold is over, so an overtaken hold counts as open until the delivery.
        if !is_over || (is_under_way && exception.code == ExceptionCode::Held) {
            open += 1;
        }
    }
    Ok((!overtaken.is_empty()).then_some(WorkingExceptions { open, overtaken }))
}
