//! Puts filings into the read model.
//!
//! Time alone changes only the points of a hold and what has expired: a request stays open past its deadline, and
//! waiting times are not stored.

use super::trade_documents::declaration_document;
use super::{actions, certificate_files, concerns, earlier, holds, list, outdated, precedents, receipts};
use crate::worklist::{closed, numbers};
use base::error::{Result, UserError};
use node::model::Related;
use serde::de::DeserializeOwned;
use workspace::query::view_types::View;
use workspace::read_model::{Derivation, Role};

pub(crate) const TYPES: &[&str] = &["filing"];
/// The filings on which we must decide, under the empty target.
pub(super) const AWAITING_US: Role = Role::new("awaiting-authority", TYPES);
/// Our filings by MRN.
pub(super) const DECLARED_MRN: Role = Role::new("declared-mrn", TYPES);

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Some(View::Filing(view)) = derivation.view()? else {
        return Ok(());
    };
    let is_assigned = view.declaration.authority == Some(derivation.workspace.party());
    if is_assigned && actions::is_open_case(view) {
        derivation.relate(AWAITING_US, "");
    }
    let is_reopened = concerns::derive(derivation, view)?;
    certificate_files::derive_reminder(derivation, view)?;
    holds::derive(derivation, view);
    derivation.or_mark(receipts::derive(derivation, view))?;
    let declared = declaration_document(derivation.workspace, view)?;
    list::derive(derivation, view, &declared)?;
    earlier::derive(derivation, view, &declared)?;
    if is_assigned && !actions::is_open_case(view) && !is_reopened {
        closed::derive(derivation, view, &declared)?;
    }
    if derivation.is_ours() {
        if let Some(mrn) = numbers::recorded_mrn(derivation.pending, view)? {
            derivation.relate(DECLARED_MRN, &mrn);
        }
        precedents::derive(derivation, view)?;
        outdated::derive(derivation, view)?;
    }
    Ok(())
}

/// The JSON that was stored with a relation.
pub(crate) fn data_of<T: DeserializeOwned>(related: &Related) -> Result<T> {
    serde_json::from_str(related.data.as_deref().unwrap_or_default()).map_err(UserError::bad_reply)
}
