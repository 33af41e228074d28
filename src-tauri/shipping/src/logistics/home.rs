//! Home page entries for shipments: custody offers, delays, shortages and exceptions.

use base::convert::parse_subject;
use base::error::Result;
use ledger::Time;
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::records::ExceptionCode;
use systems::shared::goods::PartyRef;
use systems::view::{Row, ShipmentView, Stage};
use workspace::hooks::home_entries::{MAX_ROWS, entry_with_party, home_entry, open_rows};
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;

/// How long after the last record a shortage found at delivery, which cannot be resolved, is shown: 30 days.
const SHORTAGE_VISIBLE_MILLIS: i64 = 30 * 24 * 60 * 60 * 1000;

pub fn add_entries(workspace: &Workspace, now: Time, home: &mut Home) -> Result<()> {
    let we = PartyRef::Party(workspace.party());
    let pending = PendingView::new(workspace);
    for row in open_rows(workspace, &["shipment"], MAX_ROWS, home)? {
        let Some(View::Shipment(view)) = pending.view_with_outbox(&parse_subject(&row.subject)?)? else {
            continue;
        };
        // An unconfirmed offer is answered on the direct exchange page.
        let outbox = pending.outbox()?;
        let confirmed = |id: &str| outbox.iter().all(|record| record.id().to_string() != id);
        if let Some(offer) = view.offer.as_ref().filter(|offer| confirmed(&offer.record)) {
            let time = Some(offer.at.time.to_string());
            if offer.to == we {
                let from = names::display_name(workspace, &offer.from)?;
                home.now.push(entry_with_party("offer-to-accept", &row, time, from));
            } else if offer.from == we {
                let to = names::display_name(workspace, &offer.to)?;
                home.waiting.push(entry_with_party("offer-unanswered", &row, time, to));
            }
        }
        let is_involved = [&view.holder, &view.consignor, &view.consignee].contains(&&we);
        if !is_involved && view.owner != workspace.party().to_string() {
            continue;
        }
        home.watch.extend(shipment_problems(&pending, &row, &view, now)?);
        if view.stage == Stage::Delivered {
            continue;
        }
        let due = view.due.as_deref().and_then(|due| due.parse::<Time>().ok());
        let expected = view
            .expected
            .as_deref()
            .and_then(|expected| expected.parse::<Time>().ok());
        match due {
            Some(due) if due < now => home
                .watch
                .push(home_entry("late", Some(row.clone()), view.due.clone(), &[])),
            Some(due) if expected.is_some_and(|expected| expected > due) => {
                home.watch.push(home_entry(
                    "will-be-late",
                    Some(row.clone()),
                    view.expected.clone(),
                    &[("due", due.to_string())],
                ));
            }
            // Without an agreed date, the ETA is the deadline.
            None if expected.is_some_and(|expected| expected < now) && row.expected.is_some() => {
                home.watch
                    .push(home_entry("late", Some(row.clone()), view.expected.clone(), &[]));
            }
            _ => {}
        }
    }
    Ok(())
}

/// The name of the place of each exception, by its record.
fn exception_places(pending: &PendingView<'_>, view: &ShipmentView) -> Result<BTreeMap<String, String>> {
    let mut places = BTreeMap::new();
    if !view.exceptions.is_empty() {
        let found = pending.find_with_outbox(&parse_subject(&view.subject)?)?;
        for decoded in found.map(|found| found.records).unwrap_or_default() {
            if let Payload::ExceptionRaised(raised) = decoded.payload {
                places.insert(decoded.stored.record.id().to_string(), raised.place.name);
            }
        }
    }
    Ok(places)
}

/// Missing packages, and the open exceptions that still matter.
fn shipment_problems(pending: &PendingView<'_>, row: &Row, view: &ShipmentView, now: Time) -> Result<Vec<HomeEntry>> {
    let mut places = exception_places(pending, view)?;
    let delivered = view.stage == Stage::Delivered;
    let mut found = Vec::new();
    let missing = i64::from(row.discrepancy.map_or(0, |found| found.missing));
    if missing > 0 && (!delivered || row.at >= now.plus_millis(-SHORTAGE_VISIBLE_MILLIS).to_string()) {
        let sent = row.quantity.as_ref().map_or(0, |packages| packages.value);
        let values = [("counted", (sent - missing).to_string()), ("sent", sent.to_string())];
        found.push(home_entry("shortage", Some(row.clone()), Some(row.at.clone()), &values));
    }
    let is_shortage_listed = !found.is_empty();
    for exception in &view.exceptions {
        let is_repeat = is_shortage_listed && exception.code == ExceptionCode::Shortage;
        if !is_repeat && (!delivered || exception.code.outlasts_delivery()) {
            let code = serde_json::json!(exception.code)
                .as_str()
                .unwrap_or_default()
                .to_owned();
            let place = places.remove(&exception.record).unwrap_or_default();
            let values = [("exception", code), ("note", exception.note.clone()), ("place", place)];
            let time = Some(exception.at.time.to_string());
            found.push(home_entry("exception", Some(row.clone()), time, &values));
        }
    }
    Ok(found)
}
