//! Saves the statutory units of products in the local store, so the user enters them only once.
//!
//! China's tariff fixes one or two units in which goods of a code are declared, such as pieces and kilograms, whatever
//! unit they are sold in.

use crate::messages::ceb::StatutoryUnits;
use crate::trade_documents::{DeclarationDocument, DeclaredLine, TradeDocuments};
use base::error::{Result, UserError};
use serde_json::json;
use workspace::open_ledger::Workspace;

pub(super) const STORE_NAMESPACE: &str = "customs-units";

/// Saves the units. A blank entry does not overwrite a saved one.
pub(super) fn save(workspace: &Workspace, units: &[StatutoryUnits]) -> Result<()> {
    let named = units.iter().filter(|units| !units.first.code.is_empty());
    Ok(workspace
        .local_store
        .put_all(STORE_NAMESPACE, named.map(|units| (units.key(), json!(units))))?)
}

/// The units that were saved for a line's product, tariff code and sales unit.
pub(crate) fn saved(workspace: &Workspace, line: &DeclaredLine) -> Result<Option<StatutoryUnits>> {
    Ok(workspace
        .local_store
        .get_as(STORE_NAMESPACE, &StatutoryUnits::blank(line).key())?)
}

/// Loads one entry per product of a declaration; blank if no units were saved.
pub(super) fn load(workspace: &Workspace, documents: &TradeDocuments) -> Result<Vec<StatutoryUnits>> {
    let mut found: Vec<StatutoryUnits> = Vec::new();
    for line in documents.declaration.iter().flat_map(|declared| &declared.lines) {
        let blank = StatutoryUnits::blank(line);
        if found.iter().all(|units| units.key() != blank.key()) {
            found.push(saved(workspace, line)?.unwrap_or(blank));
        }
    }
    Ok(found)
}

/// Sets each line's quantities in statutory units and returns the errors of lines that cannot be converted.
pub(super) fn fill_statutory_quantities(
    declared: &mut DeclarationDocument,
    units: &[StatutoryUnits],
) -> Vec<UserError> {
    let mut problems = Vec::new();
    for line in &mut declared.lines {
        let key = StatutoryUnits::blank(line).key();
        let Some(at) = units.iter().position(|units| units.key() == key) else {
            continue;
        };
        match units[at].measures(line, &format!("particulars.units.{at}")) {
            Ok(measures) => line.measures = measures,
            Err(error) => problems.push(error.into()),
        }
    }
    problems
}
