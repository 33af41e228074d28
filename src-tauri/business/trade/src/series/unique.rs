//! Checks on signing that a credit note's number is still free. The validators do not check these numbers, and two open
//! reviews may have proposed the same one.

use super::UsedNumbers;
use super::revision::is_revision;
use super::types::SeriesKind;
use base::error::{ErrorCode, Result, UserError};
use systems::Payload;
use systems::marketplace::records::Credited;
use workspace::open_ledger::Workspace;
use workspace::query::timeline::DecodedRecord;

/// Returns the refusal if another credit note has the number; `None` if it is free.
pub(super) fn check(workspace: &Workspace, note: &Credited) -> Result<Option<UserError>> {
    // A corrected invoice carries its credit notes over as revisions.
    if is_revision(&note.number) {
        return Ok(None);
    }
    let used = UsedNumbers::read(workspace, SeriesKind::CreditNote)?;
    let is_same = |decoded: &DecodedRecord| matches!(&decoded.payload, Payload::Credited(other) if other.number.eq_ignore_ascii_case(&note.number));
    // The holders include void notes, so each invoice's standing records decide.
    for invoice in used.holders(SeriesKind::CreditNote, &note.number)? {
        let found = workspace.pending().find(&invoice)?;
        if found.is_some_and(|found| found.records.iter().any(is_same)) {
            let problem = ErrorCode::BillingNumberTaken.at("number").with("value", &note.number);
            return Ok(Some(problem));
        }
    }
    Ok(None)
}
