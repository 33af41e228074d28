//! Decides which of a shipment's unresolved exceptions events have overtaken, for its page, the board, Home and reports.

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

/// Whether events have ended an exception that nobody has resolved. A delay ends with the next movement. A hold may be
/// announced for a place ahead, or keep a part of the goods, so it ends only when all of them have left its place.
pub(crate) fn is_overtaken(view: &ShipmentView, exception: &ExceptionView, place: Option<&Place>) -> bool {
    let mut later = view.movements.iter().filter(|one| one.at.time > exception.at.time);
    let is_whole = exception.packages.is_empty()
        && view
            .plan
            .iter()
            .all(|plan| plan.more_containers.as_ref().is_none_or(Vec::is_empty));
    match exception.code {
        code if code.outlasts_delivery() => false,
        _ if view.stage == Stage::Delivered => true,
        ExceptionCode::Delay => later.any(|one| one.event != MovementKind::Packed),
        _ => {
            is_whole
                && later.any(|one| {
                    one.event == MovementKind::Departed && place.is_some_and(|at| is_same_place(at, &one.place))
                })
        }
    }
}

/// None while no exception is overtaken, so that the row's own count holds.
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
    let held_filings = view.filings.iter().filter(|one| is_under_way && one.held.is_some());
    let mut open = saturating_u32(held_filings.count() as u64);
    let mut overtaken = Vec::new();
    for exception in &view.exceptions {
        let is_over = is_overtaken(&view, exception, exception_place(found, &exception.record));
        if is_over {
            overtaken.push(exception.record.clone());
        }
        open += u32::from(!is_over || (is_under_way && exception.code == ExceptionCode::Held));
    }
    Ok((!overtaken.is_empty()).then_some(WorkingExceptions { open, overtaken }))
}
