//! Warns on Home of long stays at borders, and of deadlines that are about to be missed. It groups the relations that
//! `derive` has stored. A *run* is one trip of a train or vessel.

use super::derive::{LONG_STAY, MISSES_DEADLINE, Run};
use base::error::{Result, UserError};
use base::sort::IndirectSort;
use ledger::{Subject, Time};
use node::model::{ReadModel, Related};
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use systems::view::Row;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Adds the warnings of all open shipments, the earliest first. The read model must be current.
pub fn add_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let model = workspace.node.read_model();
    let mut entries = long_stays(model)?;
    entries.extend(deadlines_at_risk(model)?);
    entries.order_by(|a, b| a.time.cmp(&b.time));
    let rows = Vec::from_iter(entries.iter_mut().filter_map(|entry| entry.row.as_mut()));
    if !rows.is_empty() {
        workspace
            .node
            .with_outbox(|tables| names::refresh_rows(workspace, tables, rows))?;
    }
    home.watch.extend(entries);
    Ok(())
}

fn parse<T: DeserializeOwned>(text: &str) -> Result<T> {
    serde_json::from_str(text).map_err(UserError::bad_reply)
}

/// The entry's row is a placeholder, which [`add_entries`] fills in.
fn shipment_entry(code: &str, shipment: &Subject, millis: i64) -> HomeEntry {
    let time = Time::from_millis(millis).ok().map(|time| time.to_string());
    home_entry(code, Some(Row::from_subject(shipment)), time, &[])
}

/// Makes an entry lead to the board, filtered by a run.
fn lead_to_run(entry: &mut HomeEntry, (conveyance, day): Run) {
    entry.values.insert("conveyance".to_owned(), conveyance);
    entry.values.insert("run".to_owned(), day);
    entry.subject = None;
    entry.row = None;
}

/// The shipments that have stood at one station for too long.
struct Queue {
    longest: Related,
    place: LocalText,
    count: u32,
    /// The run of all, if they have the same.
    run: Option<Run>,
}

/// One entry for all that wait at a station. It opens their run, or else the shipment that has waited longest.
fn long_stays(model: ReadModel<'_>) -> Result<Vec<HomeEntry>> {
    let mut queues = BTreeMap::<String, Queue>::new();
    for (target, _) in model.lowest_ranks(LONG_STAY.name)? {
        let (station, place, run): (String, LocalText, Option<Run>) = parse(&target)?;
        let mut waiting = model.related(LONG_STAY.name, &target, 0, 1)?;
        let Some(first) = waiting.rows.pop() else { continue };
        let queue = queues.entry(station).or_insert_with(|| Queue {
            longest: first.clone(),
            place,
            count: 0,
            run: run.clone(),
        });
        queue.count += waiting.total;
        if queue.run != run {
            queue.run = None;
        }
        if first.rank < queue.longest.rank {
            queue.longest = first;
        }
    }
    let entries = queues.into_values().map(|queue| {
        let mut entry = shipment_entry("dwell", &queue.longest.subject, queue.longest.rank);
        entry.values.insert("count".to_owned(), queue.count.to_string());
        entry.names.insert("place".to_owned(), queue.place);
        if let Some(run) = queue.run.filter(|_| queue.count > 1) {
            lead_to_run(&mut entry, run);
        }
        entry
    });
    Ok(entries.collect())
}

/// One entry for each order or contract. It opens the shipment that arrives last.
fn deadlines_at_risk(model: ReadModel<'_>) -> Result<Vec<HomeEntry>> {
    let mut entries = Vec::new();
    for (order, _) in model.lowest_ranks(MISSES_DEADLINE.name)? {
        let Some(last) = model.related(MISSES_DEADLINE.name, &order, 0, 1)?.rows.pop() else {
            continue;
        };
        let (number, party, by): (String, LocalText, Time) = parse(&last.data.unwrap_or_default())?;
        let mut entry = shipment_entry("deadline-at-risk", &last.subject, by.millis());
        entry.values.insert("contract".to_owned(), number);
        entry.names.insert("party".to_owned(), party);
        entries.push(entry);
    }
    Ok(entries)
}
