//! Home page entries for shipments: custody offers, delays, shortages and exceptions.

use crate::freight::is_forwarder;
use crate::working_status::exceptions::{exception_place, is_overtaken};
use base::error::Result;
use ledger::{DAY_MILLIS, Time};
use systems::logistics::records::ExceptionCode;
use systems::shared::goods::PartyRef;
use systems::shared::working_status::Lateness;
use systems::view::{ShipmentView, Stage};
use workspace::hooks::home_entries::{entry_with_party, home_entry};
use workspace::hooks::home_types::HomeEntry;
use workspace::hooks::system::HomeColumn;
use workspace::query::names;
use workspace::query::pending::PendingSubject;
use workspace::read_model::Derivation;

/// How long after the last record a shortage found at delivery is shown, unless it is resolved: 30 days.
const SHORTAGE_VISIBLE_MILLIS: i64 = 30 * DAY_MILLIS;

/// Adds the tasks of a shipment that is open business of ours.
pub(super) fn add_tasks(
    derivation: &Derivation<'_>,
    view: &ShipmentView,
    found: &PendingSubject,
    lateness: Option<&Lateness>,
) -> Result<()> {
    let we = PartyRef::Party(derivation.workspace.party());
    let forwards = is_forwarder(view, derivation.workspace.party());
    // Problems and delays concern only the firms that have a part in the transport.
    if forwards || derivation.is_ours() || [&view.holder, &view.consignor, &view.consignee].contains(&&we) {
        add_problems(derivation, view, found);
        if let Some(entry) = lateness.map(delay_entry) {
            derivation.add_task(HomeColumn::Watch, entry);
        }
    }
    let Some(offer) = &view.offer else { return Ok(()) };
    let (column, code, other) = if offer.to == we {
        (HomeColumn::Now, "offer-to-accept", &offer.from)
    } else if offer.from == we {
        (HomeColumn::Waiting, "offer-unanswered", &offer.to)
    } else {
        return Ok(());
    };
    // An unconfirmed offer is answered on the direct exchange page.
    let mut unconfirmed = found.records.iter().skip(found.confirmed);
    if unconfirmed.all(|decoded| decoded.stored.record.id().to_string() != offer.record) {
        let time = offer.at.time.to_string();
        let other = names::display_name(derivation.workspace, other)?;
        derivation.add_task(column, entry_with_party(code, derivation.row, Some(time), other));
    }
    Ok(())
}

fn delay_entry(lateness: &Lateness) -> HomeEntry {
    let deadline = lateness.deadline.clone();
    if lateness.is_past {
        home_entry("late", None, Some(deadline), &[])
    } else {
        home_entry("will-be-late", None, lateness.eta.clone(), &[("due", deadline)])
    }
}

/// Adds missing packages, and the open exceptions that still matter.
fn add_problems(derivation: &Derivation<'_>, view: &ShipmentView, found: &PendingSubject) {
    let row = derivation.row;
    let delivered = view.stage == Stage::Delivered;
    let missing = i64::from(row.discrepancy.map_or(0, |found| found.missing));
    let is_recent = |at: Time| !derivation.is_past(at.plus_millis(SHORTAGE_VISIBLE_MILLIS));
    let is_shortage_listed = missing > 0
        && !crate::receiving::shortage::is_resolved(view, &found.records)
        && (!delivered || row.at.parse().is_ok_and(is_recent));
    if is_shortage_listed {
        let sent = row.quantity.as_ref().map_or(0, |packages| packages.value);
        let values = [("counted", (sent - missing).to_string()), ("sent", sent.to_string())];
        derivation.add_news(
            HomeColumn::Watch,
            home_entry("shortage", None, Some(row.at.clone()), &values),
        );
    }
    for exception in &view.exceptions {
        // A shortage is not listed twice, and an exception that later events have overtaken needs no attention.
        let is_repeat = is_shortage_listed && exception.code == ExceptionCode::Shortage;
        let place = exception_place(found, &exception.record);
        if !is_repeat && !is_overtaken(view, exception, place) {
            let code = serde_json::json!(exception.code)
                .as_str()
                .unwrap_or_default()
                .to_owned();
            let name = place.map(|place| place.name.clone()).unwrap_or_default();
            let mut values = vec![("exception", code), ("note", exception.note.clone()), ("place", name)];
            // A partner may have named the place in another script.
            values.extend(place.and_then(|place| Some(("locode", place.locode.clone()?))));
            let time = Some(exception.at.time.to_string());
            derivation.add_news(HomeColumn::Watch, home_entry("exception", None, time, &values));
        }
    }
}
