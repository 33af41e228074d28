//! Reads the filings that name us as their authority, the open ones with their findings.

use super::case::filing_case;
use super::filings::{closed_filings, undecided_filings};
use super::trade_documents::declaration_document;
use super::types::CustomsCase;
use crate::trade_documents::DeclarationDocument;
use base::error::Result;
use formats::decimal::Decimal;
use systems::customs::records::Decision;
use systems::customs::view::FilingView;
use workspace::open_ledger::Workspace;

/// Far above any limit for low values. A dearer consignment is no part of a split one.
const MAX_SPLIT_EUROS: u32 = 1_000;

/// A filing that we decide on.
pub(crate) struct AssignedFiling {
    pub(crate) view: FilingView,
    pub(crate) declared: DeclarationDocument,
    /// Whether it awaits a decision, or the answer to an appeal.
    pub(crate) is_open: bool,
    /// Its findings, if they were asked for.
    pub(crate) case: Option<CustomsCase>,
}

/// All open filings, and at most `closed` of the newest others. `is_checked` takes a filing and whether it is open.
pub(crate) fn assigned_filings(
    workspace: &Workspace,
    closed: usize,
    is_checked: impl Fn(&FilingView, bool) -> bool,
) -> Result<Vec<AssignedFiling>> {
    let us = workspace.party();
    let mut all = undecided_filings(workspace, &us)?;
    let open = all.len();
    // Newest first, as the comparison with earlier declarations expects.
    all.reverse();
    all.extend(closed_filings(workspace, &us, closed)?);
    let was_held = |view: &&FilingView| view.decisions.iter().any(|one| one.decision != Decision::Release);
    let held: Vec<FilingView> = all.iter().filter(was_held).cloned().collect();
    let mut found = Vec::new();
    for (at, view) in all.iter().enumerate() {
        let declared = declaration_document(workspace, view)?;
        let euros = declared.goods.and_then(|goods| declared.in_euros(goods));
        let is_small = euros.is_some_and(|euros| euros <= Decimal::from(MAX_SPLIT_EUROS));
        let case = is_checked(view, at < open)
            .then(|| filing_case(workspace, view, if is_small { &all } else { &held }, false));
        found.push(AssignedFiling {
            view: view.clone(),
            declared,
            is_open: at < open,
            case: case.transpose()?,
        });
    }
    Ok(found)
}
