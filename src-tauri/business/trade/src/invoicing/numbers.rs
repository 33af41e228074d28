//! Proposes the numbers of replacements and credit notes.

use super::replaced::Replaced;
use crate::billing::check_text;
use crate::billing::types::{BillingDraft, BillingInput, InvoiceSheet};
use crate::series::revision::split_revision;
use crate::series::types::SeriesKind;
use crate::series::{self, UsedNumbers};
use base::error::{ErrorCode, Result};
use systems::SubjectType;
use workspace::backup::restores;
use workspace::open_ledger::Workspace;
use workspace::query::days;

/// Code points of an invoice's number.
pub(super) const MAX_NUMBER: usize = 60;
const MAX_CREDIT_NUMBER: usize = 70;

/// The first free one of `NUMBER-R2`, `NUMBER-R3` and so on. A restore may have lost a revision that was sent, so a
/// document from before it gets its letters too: `NUMBER-RKQZ-R2`.
pub(super) fn revision_of(
    workspace: &Workspace,
    replaced: &Replaced,
    is_taken: impl Fn(&str) -> Result<bool>,
) -> Result<String> {
    let (stem, mut revision) = split_revision(&replaced.number).unwrap_or((&replaced.number, 1));
    let issued = workspace.node.record(&replaced.record)?.map(|stored| stored.time);
    let letters = issued.map(|time| restores::letters_since(workspace, time));
    let letters = letters.transpose()?.flatten().map(|letters| format!("-{letters}"));
    loop {
        revision += 1;
        let suffix = format!("{}-R{revision}", letters.as_deref().unwrap_or_default());
        let next: String = stem
            .chars()
            .take(MAX_NUMBER - suffix.len())
            .chain(suffix.chars())
            .collect();
        if !is_taken(&next)? {
            return Ok(next);
        }
    }
}

/// Whether an invoice of ours, even a void one, has this number in upper or lower case.
pub(super) fn is_taken(workspace: &Workspace, number: &str) -> Result<bool> {
    let mut invoices = UsedNumbers::read(workspace, SeriesKind::Invoice)?.holders(SeriesKind::Invoice, number)?;
    // The read model lacks what a correction has only planned, so the states decide.
    invoices.extend(SubjectType::Invoice.subject(&workspace.party(), number).ok());
    let pending = workspace.pending();
    for invoice in &invoices {
        if pending.state(invoice)?.is_some_and(|state| !state.is_vacant()) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Gives the dated draft of a credit note its number, which no other credit note may have.
pub(super) fn number_credit_note(
    workspace: &Workspace,
    sheet: &InvoiceSheet,
    input: &BillingInput,
    replaced: Option<&Replaced>,
    draft: &mut BillingDraft,
) -> Result<()> {
    let used = UsedNumbers::read(workspace, SeriesKind::CreditNote)?;
    let is_used = |number: &str| -> Result<bool> { Ok(!used.holders(SeriesKind::CreditNote, number)?.is_empty()) };
    draft.number = match (input.number.as_deref(), replaced) {
        (Some(number), _) => check_text(number, 1, MAX_CREDIT_NUMBER, "number")?,
        (None, Some(replaced)) => revision_of(workspace, replaced, is_used)?,
        (None, None) => series::next_among(&used, days::parse_day(&draft.billed.day, "day")?, &sheet.number)?,
    };
    if is_used(&draft.number)? {
        let problem = ErrorCode::BillingNumberTaken.at("number").with("value", &draft.number);
        draft.problems.push(problem);
    }
    Ok(())
}
