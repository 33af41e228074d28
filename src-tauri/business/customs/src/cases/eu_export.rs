//! Exports a declaration to the EU as its data elements.

use super::filings::find_filing;
use super::import_form::filed_elements;
use crate::data_sets::elements::numbered;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use workspace::open_ledger::Workspace;

/// The data elements of a declaration to the EU as a file with its name; docs/customs.md describes them.
pub fn eu_data_elements(workspace: &Workspace, filing: &Subject) -> Result<(String, Vec<u8>)> {
    let view = find_filing(workspace, filing)?;
    let declaration = numbered(&filed_elements(workspace, &view)?);
    let bad = |error: serde_json::Error| ErrorCode::BadReply.with("what", error);
    let content = serde_json::to_vec_pretty(&declaration).map_err(bad)?;
    Ok((format!("{}.json", view.number), content))
}
