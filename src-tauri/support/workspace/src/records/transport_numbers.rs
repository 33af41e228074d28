//! Keeps the openings that reach us although we are not among their readers: transport numbers and earlier amounts for
//! a linked partner, and sealed texts.

use crate::open_ledger::Workspace;
use crate::query::plan_fields::FREIGHT_FIELDS;
use base::error::Result;
use ledger::{Hash, Opening};
use serde_json::json;
use std::collections::BTreeMap;

/// The private fields of a plan that a waybill shows to shipper and consignee.
pub const FIELDS: [&str; 4] = ["booking", "container_type", "seal", "voyage"];
/// Local store namespace of their openings, by record.
const NAMESPACE: &str = "transport-numbers";
/// Records that are read at a time.
const PAGE_SIZE: u32 = 500;

fn stored(workspace: &Workspace, record: &Hash) -> Result<Vec<Opening>> {
    Ok(workspace
        .local_store
        .get_as(NAMESPACE, &record.to_string())?
        .unwrap_or_default())
}

/// Stores those of these openings that are transport numbers.
pub fn keep(workspace: &Workspace, mut openings: Vec<Opening>) -> Result<()> {
    openings.retain(|one| FREIGHT_FIELDS.contains(&one.name.as_str()));
    keep_any(workspace, openings)
}

/// Stores openings unchecked, since their records may come later.
pub fn keep_any(workspace: &Workspace, openings: Vec<Opening>) -> Result<()> {
    let mut changed: BTreeMap<Hash, Vec<Opening>> = BTreeMap::new();
    for opening in openings {
        let held = stored(workspace, &opening.record)?;
        if !held.contains(&opening) {
            changed.entry(opening.record).or_insert(held).push(opening);
        }
    }
    let entries = changed.iter().map(|(record, held)| (record.to_string(), json!(held)));
    Ok(workspace.local_store.put_all(NAMESPACE, entries)?)
}

/// What `select` returns for the stored openings. It reads all of them.
pub fn find<T>(workspace: &Workspace, select: impl Fn(&Opening) -> Option<T>) -> Result<Vec<T>> {
    let mut found = Vec::new();
    let mut after = String::new();
    loop {
        let page: Vec<(String, Vec<Opening>)> = workspace.local_store.page_as(NAMESPACE, &after, PAGE_SIZE)?;
        let Some((last, _)) = page.last() else { return Ok(found) };
        after.clone_from(last);
        found.extend(page.iter().flat_map(|(_, openings)| openings).filter_map(&select));
    }
}

/// Destroys the openings of these fields, each given by its record and name.
pub fn erase(workspace: &Workspace, fields: &[(Hash, &str)]) -> Result<()> {
    for (record, name) in fields {
        let mut held = stored(workspace, record)?;
        if held.iter().any(|opening| opening.name == *name) {
            held.retain(|opening| opening.name != *name);
            workspace
                .local_store
                .put(NAMESPACE, &record.to_string(), &json!(held))?;
        }
    }
    Ok(())
}

/// Those to which the record commits.
pub(super) fn verified(workspace: &Workspace, record: &Hash) -> Result<Vec<Opening>> {
    let mut openings = stored(workspace, record)?;
    if !openings.is_empty() {
        let record = workspace.node.known_record(record)?;
        let commitments = record.as_ref().map_or(&[][..], |record| record.commits());
        openings.retain(|opening| commitments.iter().any(|commitment| opening.opens(commitment)));
    }
    Ok(openings)
}
