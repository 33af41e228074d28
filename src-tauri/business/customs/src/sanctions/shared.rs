//! Shares the sanctions lists between a firm's computers.
//!
//! The local store has one catalogue for all lists. For sharing, each list becomes a unit of its own,
//! `[catalogue line, entries]`, so that lists imported on different computers add up instead of replacing each other.

use super::query::{CATALOGUE_KEY, Catalogue, LISTS_NAMESPACE, entries_key};
use base::error::{ErrorCode, Result, UserError};
use ledger::Hash;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use workspace::firm_data::{EVERYONE, Entries, Layout, Shared};

pub(crate) const LISTS: Shared = Shared::new(LISTS_NAMESPACE, EVERYONE)
    .reporting_overwrites()
    .with_layout(Layout { to_units, to_stored });

/// Splits the store into one unit for each list, with the time stored for its entries. A list with another number of
/// entries than the catalogue states is refused, so that the damage does not reach other computers.
fn to_units(mut stored: Entries) -> Result<Entries> {
    let (catalogue, _) = stored.remove(CATALOGUE_KEY).unwrap_or_default();
    let catalogue: Option<Catalogue> = base::json::from_value(catalogue).map_err(UserError::bad_reply)?;
    let mut units = Entries::new();
    for mut list in catalogue.unwrap_or_default().lists {
        let (entries, time) = stored.remove(&entries_key(&list.name)).unwrap_or_default();
        if entries.as_array().map(Vec::len) != Some(list.entries as usize) {
            return Err(ErrorCode::SanctionsDamaged.with("value", &list.name));
        }
        // `outdated` depends on today's date, and must not make the list look changed.
        list.outdated = false;
        units.insert(list.name.clone(), (Value::Array(vec![json!(list), entries]), time));
    }
    Ok(units)
}

/// Rebuilds the store from the units. The new revision makes cached screenings stale.
fn to_stored(units: &Entries) -> Result<BTreeMap<String, Value>> {
    let mut catalogue = Catalogue::default();
    let mut stored = BTreeMap::new();
    for (name, (unit, _)) in units {
        catalogue
            .lists
            .push(base::json::from_value(unit[0].clone()).map_err(UserError::bad_reply)?);
        stored.insert(entries_key(name), unit[1].clone());
    }
    catalogue.revision = Hash(node::random()?).to_string();
    stored.insert(CATALOGUE_KEY.to_owned(), json!(catalogue));
    Ok(stored)
}
