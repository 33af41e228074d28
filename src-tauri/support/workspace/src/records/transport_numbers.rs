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
