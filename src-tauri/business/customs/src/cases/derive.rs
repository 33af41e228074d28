//! Puts filings into the read model.
//!
//! Only two derived facts change as time passes: the risk points of a hold, and whether goods or certificates have
//! expired. A request stays open past its deadline, and waiting times are not stored.

use super::filings::{AWAITING_US, DECLARED_MRN};
use super::trade_documents::declaration_document;
use super::{
    actions, certificate_files, closed, concerns, earlier, holds, list, numbers, outdated, precedents, receipts,
};
use base::error::Result;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Some(View::Filing(view)) = derivation.view()? else {
        return Ok(());
    };
    // We are the authority to which the declaration is addressed.
    let is_assigned = view.declaration.authority == Some(derivation.workspace.party());
    if is_assigned && actions::is_open_case(view) {
        derivation.relate(AWAITING_US, "");
    }
    // A new concern, such as a recall, puts a released case back on the worklist and keeps it out of the closed ones.
    let is_reopened = concerns::derive(derivation, view)?;
    certificate_files::derive_reminder(derivation, view)?;
    holds::derive(derivation, view);
    derivation.or_mark_unreadable(receipts::derive(derivation, view))?;
    let declared = declaration_document(derivation.workspace, view)?;
    list::derive(derivation, view, &declared)?;
    earlier::derive(derivation, view, &declared)?;
    if is_assigned && !actions::is_open_case(view) && !is_reopened {
        closed::derive(derivation, view, &declared)?;
    }
    // We are the declarant. The MRN is the reference number that customs gave the declaration.
    if derivation.is_ours() {
        if let Some(mrn) = numbers::recorded_mrn(derivation.pending, view)? {
            derivation.relate(DECLARED_MRN, &mrn);
        }
        precedents::derive(derivation, view)?;
        outdated::derive(derivation, view)?;
    }
    Ok(())
}
