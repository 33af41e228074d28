//! Builds the home page: actions required, answers awaited from others, and items to watch.

use super::{direct_exchange, sample};
use crate::App;
use crate::api::{Home, HomeEntry, KeyAuthority, View};
use crate::business::parties::{self, kit};
use crate::business::{self, HomeColumn};
use crate::core::drafts;
use crate::core::workspace::Workspace;
use crate::error::UserError;
use crate::query::names;
use crate::query::pending::PendingView;
use ledger::{Subject, Time};
use node::{RowPage, RowQuery};
use std::collections::BTreeMap;
use systems::parties::state::Mandate;
use systems::shared::goods::{LocalText, PartyRef};
use systems::view::{Row, ShipmentView, Stage};

/// Maximum rows examined per table, most recently changed first.
const MAX_ROWS: u32 = 200;
/// Maximum open subjects examined for pending answers.
const MAX_OPEN_SUBJECTS: u32 = 400;
/// How long after the last record a shortage found at delivery, which cannot be resolved, is shown: 30 days.
const SHORTAGE_VISIBLE_MILLIS: i64 = 30 * 24 * 60 * 60 * 1000;
/// Maximum drafts listed.
const MAX_DRAFTS: usize = 20;

pub(crate) fn entry(code: &str, row: Option<Row>, time: Option<String>, values: &[(&str, String)]) -> HomeEntry {
    HomeEntry {
        code: code.to_owned(),
        subject: row.as_ref().map(|row| row.subject.clone()),
        row,
        draft: None,
        time,
        values: values
            .iter()
            .map(|(name, value)| ((*name).to_owned(), value.clone()))
            .collect(),
        names: BTreeMap::new(),
    }
}

/// Like [`entry`], with the name of a party.
fn entry_with_party(code: &str, row: &Row, time: Option<String>, party: LocalText) -> HomeEntry {
    let mut line = entry(code, Some(row.clone()), time, &[]);
    line.names.insert("party".to_owned(), party);
    line
}

/// Builds the three columns of the home page.
pub(crate) fn home(app: &App) -> Result<Home, UserError> {
    let workspace = app.workspace()?;
    let mut home = Home {
        now: Vec::new(),
        waiting: Vec::new(),
        watch: Vec::new(),
        thread: tour_entry(&workspace)?,
    };
    let now = workspace.clock.now();
    add_shipments(&workspace, now, &mut home)?;
    add_answers(&workspace, MAX_OPEN_SUBJECTS, &mut home)?;
    crate::business::supply_chain::home::add_entries(&workspace, now, &mut home)?;
    home.watch
        .extend(business::marketplace::home_warnings(&workspace, now)?);
    add_expiring_keys(&workspace, now, &mut home)?;
    add_recovery_tasks(&workspace, &mut home)?;
    for draft in drafts::all(&workspace.local_store)?.into_iter().take(MAX_DRAFTS) {
        let mut line = entry("draft", None, Some(draft.changed), &[("kind", draft.kind)]);
        line.draft = Some(draft.id);
        home.now.push(line);
    }
    for (code, count) in direct_exchange::action_counts(&workspace)? {
        home.now.push(entry(code, None, None, &[("count", count.to_string())]));
    }
    let unsent = workspace.node.outbox()?;
    if let Some(oldest) = unsent.first() {
        let time = Some(oldest.claimed().to_string());
        home.now
            .push(entry("unsent", None, time, &[("count", unsent.len().to_string())]));
    }
    Ok(home)
}

/// Subject types on which one firm can await another's answer.
const ANSWERABLE_TYPES: [&str; 7] = [
    "order",
    "invoice",
    "contract",
    "filing",
    "inquiry",
    "guarantee",
    "finance",
];

/// Our open subjects of these types, most recently changed first. Filtered by party, since a full node holds every
/// firm's.
fn open_subjects(workspace: &Workspace, types: &[&str], limit: u32) -> Result<RowPage, UserError> {
    let query = RowQuery {
        type_filter: types.iter().map(|of| (*of).to_owned()).collect(),
        reader: Some(workspace.party()),
        open: true,
        sort: "at".to_owned(),
        descending: true,
        limit,
        now: workspace.clock.now().to_string(),
        ..RowQuery::default()
    };
    Ok(workspace.node.with_outbox(|tables| tables.rows(&query))?)
}

/// Like [`open_subjects`], and adds an entry with the number of rows beyond the limit.
fn open_rows(workspace: &Workspace, types: &[&str], limit: u32, home: &mut Home) -> Result<Vec<Row>, UserError> {
    let page = open_subjects(workspace, types, limit)?;
    if page.total > limit {
        let count = (page.total - limit).to_string();
        home.watch.push(entry("further", None, None, &[("count", count)]));
    }
    Ok(page.rows)
}

/// Adds the answers that we owe or await, and the systems' other notes, for at most `limit` open subjects.
pub(crate) fn add_answers(workspace: &Workspace, limit: u32, home: &mut Home) -> Result<(), UserError> {
    let party = workspace.party();
    let us = PartyRef::Party(party);
    let pending = PendingView::new(workspace);
    let mut subjects = Vec::new();
    for row in open_rows(workspace, &ANSWERABLE_TYPES, limit, home)? {
        let view = pending.view(&names::parse_subject(&row.subject)?)?;
        subjects.extend(view.map(|view| (row, view)));
    }
    for (row, view) in subjects {
        for owed in business::pending_actions(&view) {
            let (code, other, column) = match (owed.by == us, owed.to == us) {
                (true, _) => ("answer-owed", &owed.to, &mut home.now),
                (_, true) => ("answer-awaited", &owed.by, &mut home.waiting),
                // We are involved, but the answer is owed between other parties.
                _ => continue,
            };
            let mut line = entry_with_party(code, &row, owed.until, names::display_name(workspace, other)?);
            line.values.insert("kind".to_owned(), owed.kind.to_owned());
            column.push(line);
        }
        for note in business::home_notes(&view, &party) {
            let mut line = entry_with_party(
                note.code,
                &row,
                note.until,
                names::display_name(workspace, &note.party)?,
            );
            let values = note.values.into_iter().map(|(name, text)| (name.to_owned(), text));
            line.names.extend(values);
            match note.column {
                HomeColumn::Now => home.now.push(line),
                HomeColumn::Waiting => home.waiting.push(line),
                HomeColumn::Watch => home.watch.push(line),
            }
        }
    }
    Ok(())
}

fn add_shipments(workspace: &Workspace, now: Time, home: &mut Home) -> Result<(), UserError> {
    let we = PartyRef::Party(workspace.party());
    let pending = PendingView::new(workspace);
    for row in open_rows(workspace, &["shipment"], MAX_ROWS, home)? {
        let Some(View::Shipment(view)) = pending.view_with_outbox(&names::parse_subject(&row.subject)?)? else {
            continue;
        };
        // An unconfirmed offer is answered on the direct exchange page.
        let confirmed = |id: &str| {
            pending
                .outbox()
                .is_ok_and(|outbox| outbox.iter().all(|record| record.id().to_string() != id))
        };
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
        home.watch.extend(shipment_problems(&row, &view, now));
        if view.stage == Stage::Delivered {
            continue;
        }
        let due = view.due.as_deref().and_then(|due| due.parse::<Time>().ok());
        let expected = view
            .expected
            .as_deref()
            .and_then(|expected| expected.parse::<Time>().ok());
        match due {
            Some(due) if due < now => home.watch.push(entry("late", Some(row.clone()), view.due.clone(), &[])),
            Some(due) if expected.is_some_and(|expected| expected > due) => {
                home.watch.push(entry(
                    "will-be-late",
                    Some(row.clone()),
                    view.expected.clone(),
                    &[("due", due.to_string())],
                ));
            }
            // Without an agreed date, the ETA is the deadline.
            None if expected.is_some_and(|expected| expected < now) && row.expected.is_some() => {
                home.watch
                    .push(entry("late", Some(row.clone()), view.expected.clone(), &[]));
            }
            _ => {}
        }
    }
    Ok(())
}

/// Missing packages, and the open exceptions that still matter.
fn shipment_problems(row: &Row, view: &ShipmentView, now: Time) -> Vec<HomeEntry> {
    let delivered = view.stage == Stage::Delivered;
    let mut found = Vec::new();
    let missing = i64::from(row.discrepancy.map_or(0, |found| found.missing));
    if missing > 0 && (!delivered || row.at >= now.plus_millis(-SHORTAGE_VISIBLE_MILLIS).to_string()) {
        let sent = row.quantity.as_ref().map_or(0, |packages| packages.value);
        let values = [("counted", (sent - missing).to_string()), ("sent", sent.to_string())];
        found.push(entry("shortage", Some(row.clone()), Some(row.at.clone()), &values));
    }
    for exception in &view.exceptions {
        if !delivered || exception.code.outlasts_delivery() {
            let code = serde_json::json!(exception.code)
                .as_str()
                .unwrap_or_default()
                .to_owned();
            let values = [("exception", code), ("note", exception.note.clone())];
            let time = Some(exception.at.time.to_string());
            found.push(entry("exception", Some(row.clone()), time, &values));
        }
    }
    found
}

/// Warns of mandates that expire soon or just expired. This is no lockout, since the grantor can renew them.
fn add_expiring_keys(workspace: &Workspace, now: Time, home: &mut Home) -> Result<(), UserError> {
    let Some(state) = parties::party_state(workspace, &workspace.identity().party)? else {
        return Ok(());
    };
    let days = i64::from(parties::EXPIRY_WARNING_DAYS) * 24 * 60 * 60 * 1000;
    let ended = |mandate: &&Mandate| {
        let ended = mandate
            .until
            .is_some_and(|until| until < now && now.plus_millis(-days) <= until);
        let renews = |other: &Mandate| other.key == mandate.key && other.is_active(now);
        ended && mandate.revoked.is_none() && !state.keys.iter().any(renews)
    };
    let ending = state
        .expiring(now, parties::EXPIRY_WARNING_DAYS)
        .into_iter()
        .map(|mandate| ("key-expiring", mandate));
    let ended = state.keys.iter().filter(ended).map(|mandate| ("key-expired", mandate));
    for (code, mandate) in ending.chain(ended) {
        let values = [("label", mandate.label.clone()), ("key", mandate.key.to_string())];
        let until = mandate.until.map(|until| until.to_string());
        home.watch.push(entry(code, None, until, &values));
    }
    Ok(())
}

/// Warns if the local key has no mandate, and reminds the root key's holder of open recovery kit tasks.
fn add_recovery_tasks(workspace: &Workspace, home: &mut Home) -> Result<(), UserError> {
    let identity = workspace.identity();
    if let Some(own) = parties::own_key(workspace)?.filter(|_| !workspace.is_sample()) {
        let code = match own.standing {
            KeyAuthority::Waiting => Some("key-waiting"),
            KeyAuthority::Ended => Some("key-ended"),
            KeyAuthority::Root | KeyAuthority::Granted => None,
        };
        home.now.extend(code.map(|code| entry(code, None, None, &[])));
    }
    let Some(state) = parties::party_state(workspace, &identity.party)?.filter(|_| !workspace.is_sample()) else {
        return Ok(());
    };
    if state.root_key() != workspace.public_key(&identity.key).as_ref() {
        return Ok(());
    }
    let kits = kit::load_all(workspace)?;
    if kit::sheet_is_on_disk(&state, &kits) {
        home.now.push(entry("kit-file", None, None, &[]));
    }
    match state.kit_key() {
        None => home.watch.push(entry("kit-missing", None, None, &[])),
        Some(key) if !kit::is_tested(&kits, key) => home.watch.push(entry("kit-untried", None, None, &[])),
        Some(_) => {}
    }
    Ok(())
}

fn tour_entry(workspace: &Workspace) -> Result<Option<HomeEntry>, UserError> {
    let Some(next) = sample::next_step(workspace)? else {
        return Ok(None);
    };
    let row = names::row(workspace, &next.from)?;
    let party = names::row(workspace, &Subject::party(&next.party))?;
    let mut line = entry_with_party(next.code, &row, None, party.name);
    line.values = BTreeMap::from([
        ("shoes".to_owned(), next.party.to_string()),
        ("place".to_owned(), next.position.to_string()),
        ("of".to_owned(), next.total.to_string()),
        ("kind".to_owned(), next.payload.kind().without_form().to_owned()),
        ("body".to_owned(), next.payload.body().to_string()),
    ]);
    if !next.private.is_empty() {
        line.values
            .insert("private".to_owned(), serde_json::json!(next.private).to_string());
    }
    Ok(Some(line))
}
