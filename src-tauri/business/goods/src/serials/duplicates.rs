//! Finds serial numbers that two colleagues have issued without seeing each other's series. No rule of the ledger
//! compares the series of two lots, so Home warns instead.
//!
//! A series is the record that issues serial numbers: a range, or a list of which it holds only the hash (`root`).

use crate::supply_chain::{links, serial_numbers};
use base::convert::parse_subject;
use base::error::Result;
use base::logging::warn_on_error;
use ledger::{Subject, Time};
use serde_json::{Value, json};
use std::collections::HashSet;
use systems::State;
use systems::supply_chain::records::SerialSeries;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// The local store's namespace for the lots to compare, each with the time at which its series were found confirmed.
const NAMESPACE: &str = "serials-to-compare";
/// How long a lot is still compared after that, so that the lists of colleagues' series can arrive.
const ARRIVAL_MILLIS: i64 = 5 * 60 * 1000;

/// Notes a lot that is about to get a series, if the firm has other computers.
pub(super) fn watch(workspace: &Workspace, lot: &Subject) -> Result<()> {
    let firm = keys::party_state(workspace, &workspace.party())?;
    if firm.is_some_and(|firm| firm.keys.iter().any(keys::is_granted)) {
        workspace.local_store.put(NAMESPACE, lot.as_str(), &Value::Null)?;
    }
    Ok(())
}

/// A serial number of the first series that the other has too. Of a range it tries only the start: if two ranges
/// overlap, one holds the start of the other, so asking in both directions finds every overlap.
fn first_shared(
    workspace: &Workspace,
    (lot, series): (&Subject, &SerialSeries),
    (other_lot, other): (&Subject, &SerialSeries),
) -> Result<Option<String>> {
    let start = series.range.as_ref().map(|range| range.serial(0));
    let list = match &series.root {
        Some(root) => serial_numbers::list(workspace, lot, root)?,
        None => None,
    };
    let mut serials: HashSet<&str> = start.as_deref().into_iter().collect();
    if let Some(list) = &list {
        serials.extend(list.serials());
    }
    serial_numbers::first_in_series(workspace, other_lot, other.clone(), &serials)
}

/// A serial number of this lot that another series of the product has too, and the lot of that series.
fn find(workspace: &Workspace, product: &Subject, lot: &Subject) -> Result<Option<(String, Subject)>> {
    let mut all = Vec::new();
    for other in links::lots_of(workspace, product)? {
        let is_void = matches!(workspace.confirmed_state(&other)?.as_deref(), Some(State::Lot(state)) if state.void);
        if other.owner() == lot.owner() && !is_void {
            all.extend(
                serial_numbers::series(workspace, &other)?
                    .into_iter()
                    .map(|one| (other.clone(), one)),
            );
        }
    }
    for (_, ours) in all.iter().filter(|(of, _)| of == lot) {
        for (other, theirs) in all.iter().filter(|(_, one)| one.record != ours.record) {
            let ours = (lot, &ours.series);
            let theirs = (other, &theirs.series);
            for (first, second) in [(ours, theirs), (theirs, ours)] {
                if let Some(serial) = first_shared(workspace, first, second)? {
                    return Ok(Some((serial, other.clone())));
                }
            }
        }
    }
    Ok(None)
}

/// Adds the noted lots that have a duplicate, until one of the two series is withdrawn.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let store = &workspace.local_store;
    let now = workspace.clock.now();
    // `recorded` is `None` while a series of the lot may still reach the ledger: from the outbox, or after a rejection.
    // Once it has, the lot is compared for `ARRIVAL_MILLIS` more, and then forgotten.
    for (key, recorded, _) in store.list_as::<Option<Time>>(NAMESPACE)? {
        let lot = parse_subject(&key)?;
        let Some(product) = links::product_of(workspace, &lot)? else {
            continue;
        };
        if let Some((serial, other)) = find(workspace, &product, &lot)? {
            let values = [("serial", serial), ("other", names::row(workspace, &other)?.number)];
            let row = names::row(workspace, &lot)?;
            home.now.push(home_entry("serial-twice", Some(row), None, &values));
        } else if recorded.is_some_and(|since| since.plus_millis(ARRIVAL_MILLIS) < now) {
            warn_on_error("forget a compared lot", store.delete(NAMESPACE, &key));
        } else if recorded.is_none()
            && !workspace
                .node
                .outbox()?
                .iter()
                .any(|record| record.subjects().contains(&lot))
            && serial_numbers::rejected_series(workspace, &product)?.is_empty()
        {
            warn_on_error("note a recorded series", store.put(NAMESPACE, &key, &json!(now)));
        }
    }
    Ok(())
}
