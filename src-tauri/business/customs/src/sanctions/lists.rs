//! Imports, replaces and removes sanctions lists.
//!
//! A list has entries, each with the publisher's reference, a main name and aliases. The catalogue describes all
//! imported lists. OFAC, the US sanctions office, publishes main names and aliases in two CSV files, which make one
//! list.

use super::query::{CATALOGUE_KEY, Catalogue, LISTS_NAMESPACE, ListEntry, catalogue, entries, entries_key};
use super::read::{self, ListFile};
use super::types::{SanctionsFormat, SanctionsList};
use base::convert::{decode_base64, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use chrono::NaiveDate;
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use workspace::open_ledger::Workspace;
use workspace::query::days;

const MAX_LISTS: usize = 20;
/// Names and aliases of all lists.
pub(super) const MAX_NAMES: usize = 300_000;
const MAX_NAME_CHARS: usize = 60;

/// Held while the catalogue is changed.
#[derive(Default)]
struct Changing(Mutex<()>);

pub(super) fn too_many_error() -> UserError {
    ErrorCode::SanctionsTooMany
        .with("lists", MAX_LISTS)
        .with("names", MAX_NAMES)
}

/// The publisher's name for its list, so that a newer file replaces it whatever it is called.
fn default_name(format: SanctionsFormat, file_name: &str) -> String {
    let stem = Path::new(file_name).file_stem().unwrap_or_default().to_string_lossy();
    match format {
        // OFAC's two lists share a format. The files of the consolidated one, such as `cons_prim.csv`, differ by name.
        SanctionsFormat::Ofac if stem.to_lowercase().starts_with("cons") => "OFAC Non-SDN".to_owned(),
        SanctionsFormat::Ofac => "OFAC SDN".to_owned(),
        SanctionsFormat::Un => "UN".to_owned(),
        SanctionsFormat::Eu => "EU".to_owned(),
        SanctionsFormat::Table => stem.into_owned(),
    }
}

/// Replaces each entry's aliases by the names in `aliases` that have its reference, and returns how many entries then
/// have an alias. `skip` is 1 if each of `aliases` begins with a main name, and otherwise 0.
fn set_aliases(listed: &mut [ListEntry], aliases: &[ListEntry], skip: usize) -> usize {
    let mut by_reference: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for alias in aliases {
        let names = alias.names.iter().skip(skip).cloned();
        by_reference.entry(&alias.reference).or_default().extend(names);
    }
    for entry in listed.iter_mut() {
        entry.names.truncate(1);
        let found = by_reference.remove(entry.reference.as_str());
        entry.names.extend(found.unwrap_or_default());
        read::tidy(entry);
    }
    listed.iter().filter(|entry| entry.names.len() > 1).count()
}

/// The day that the file states, else the one given, else today; never a later one.
fn day_of(workspace: &Workspace, file: &ListFile, given: Option<&str>) -> Result<NaiveDate> {
    let parse = |text: &str| {
        let day = text.parse::<NaiveDate>();
        day.map_err(|_| ErrorCode::ListDay.at("date").with("value", text))
    };
    let given = given.map(parse).transpose()?;
    let stated = file.date.as_deref().and_then(|text| parse(text).ok());
    let today = days::today(workspace);
    Ok(stated.or(given).unwrap_or(today).min(today))
}

/// Imports a file. It replaces the list with the same name, which stays as it is if the file is refused.
pub(crate) fn import(
    workspace: &Workspace,
    file_name: &str,
    content: &str,
    name: Option<&str>,
    date: Option<&str>,
) -> Result<SanctionsList> {
    let file = read::read(&decode_base64(content, "content")?)?;
    let mut date = day_of(workspace, &file, date)?.to_string();
    let name = name.map_or_else(|| default_name(file.format, file_name), str::to_owned);
    let name: String = name.trim().chars().take(MAX_NAME_CHARS).collect();
    let name = if name.is_empty() { date.clone() } else { name };
    let changing = workspace.extension::<Changing>();
    let _changing = changing.0.lock();
    let mut all = catalogue(workspace)?;
    let position = all.lists.iter().position(|list| list.name == name);
    let replaced = position.map(|position| all.lists.remove(position));
    let mut listed = file.entries;
    if file.is_aliases {
        // OFAC's file of aliases completes the stored list, which keeps its date.
        let aliases = listed;
        listed = entries(workspace, &name)?;
        // If no alias finds its entry, the main file has to be imported first.
        if set_aliases(&mut listed, &aliases, 0) == 0 {
            return Err(ErrorCode::SanctionsAliasesFirst.with("value", name));
        }
        date = replaced.as_ref().map_or(date, |replaced| replaced.date.clone());
    } else if file.format == SanctionsFormat::Ofac && listed.iter().all(|entry| entry.names.len() == 1) {
        // OFAC's main CSV file has no aliases, so the stored ones stay until their own file is imported again.
        set_aliases(&mut listed, &entries(workspace, &name)?, 1);
    }
    let aliases: usize = listed.iter().map(|entry| entry.names.len() - 1).sum();
    let list = SanctionsList {
        name: name.clone(),
        format: file.format,
        date,
        outdated: false,
        entries: saturating_u32(listed.len() as u64),
        aliases: saturating_u32(aliases as u64),
        // A file of aliases changes no entry, so there is no earlier number to compare with.
        entries_before: replaced.filter(|_| !file.is_aliases).map(|replaced| replaced.entries),
    };
    all.lists.push(list.clone());
    let names = all
        .lists
        .iter()
        .map(|list| list.entries as usize + list.aliases as usize);
    if all.lists.len() > MAX_LISTS || names.sum::<usize>() > MAX_NAMES {
        return Err(too_many_error());
    }
    save(workspace, all, &name, json!(listed))?;
    // Reading the catalogue works out `outdated`.
    let mut saved = catalogue(workspace)?.lists.into_iter();
    Ok(saved.find(|saved| saved.name == name).unwrap_or(list))
}

/// Removes a list. Its clearances stay, and apply if it is imported again.
pub(crate) fn remove(workspace: &Workspace, name: &str) -> Result<Vec<SanctionsList>> {
    let changing = workspace.extension::<Changing>();
    let _changing = changing.0.lock();
    let mut all = catalogue(workspace)?;
    let Some(position) = all.lists.iter().position(|list| list.name == name) else {
        return Err(ErrorCode::SanctionsUnknownList.at("list").with("value", name));
    };
    all.lists.remove(position);
    let left = all.lists.clone();
    save(workspace, all, name, Value::Null)?;
    Ok(left)
}

/// Stores the catalogue with the entries of one list, null if it is removed. The new revision makes cached screenings
/// stale.
fn save(workspace: &Workspace, mut all: Catalogue, name: &str, listed: Value) -> Result<()> {
    all.revision = hex::encode(node::random::<8>()?);
    all.lists.order_by(|one, other| one.name.cmp(&other.name));
    let changes = [(CATALOGUE_KEY.to_owned(), json!(all)), (entries_key(name), listed)];
    workspace.local_store.put_all(LISTS_NAMESPACE, changes.into_iter())?;
    workspace.listeners.emit_session_changed();
    Ok(())
}
