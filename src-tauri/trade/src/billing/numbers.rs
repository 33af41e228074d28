//! Proposes the numbers of invoices and of replacements.

use super::roles::ISSUED;
use base::error::Result;
use ledger::Subject;
use workspace::open_ledger::Workspace;
use workspace::query::{days, names, numbering};

/// Code points of an invoice's number.
pub(super) const MAX_NUMBER: usize = 60;
/// Invoices read at once in the search for the last one.
const PAGE_SIZE: u32 = 200;

/// `INV-7` and 2 of `INV-7-R2`. A padded counter is a series of its own.
fn split_revision(number: &str) -> Option<(&str, u32)> {
    let (stem, counter) = numbering::split_counter(number);
    let revision = counter.parse::<u32>().ok().filter(|_| !counter.starts_with('0'));
    stem.strip_suffix("-R").zip(revision)
}

/// Whether a number has the form of a replacement's, and so continues no series.
pub(super) fn is_revision(number: &str) -> bool {
    split_revision(number).is_some()
}

/// The first free one of `NUMBER-R2`, `NUMBER-R3` and so on.
pub(super) fn revision_of(number: &str, is_taken: impl Fn(&str) -> Result<bool>) -> Result<String> {
    let (stem, mut revision) = split_revision(number).unwrap_or((number, 1));
    loop {
        revision += 1;
        let suffix = format!("-R{revision}");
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

/// Whether an invoice of ours has this number, even a void one.
pub(super) fn is_taken(workspace: &Workspace, number: &str) -> Result<bool> {
    let Ok(invoice) = Subject::owned("invoice", &workspace.party(), number) else {
        return Ok(false);
    };
    Ok(workspace
        .pending_state(&invoice)?
        .is_some_and(|state| !state.is_vacant()))
}

/// The number of the newest invoice that `is_ours` accepts.
fn last_issued(workspace: &Workspace, is_ours: &dyn Fn(&str) -> bool) -> Result<Option<String>> {
    let mut offset = 0;
    loop {
        let page = ISSUED.page(workspace, "", offset, PAGE_SIZE)?;
        let mut numbers = page.rows.iter().map(|row| names::number_of(&row.subject));
        let found = numbers.find(|number| is_ours(number));
        offset += PAGE_SIZE;
        if found.is_some() || offset >= page.total {
            return Ok(found);
        }
    }
}

/// Continues the firm's own series if its last invoice has one of this year, or one without a year.
pub(super) fn next_number(workspace: &Workspace) -> Result<String> {
    let others = numbering::other_letters(workspace)?;
    let is_ours = |number: &str| {
        let (stem, _) = numbering::split_counter(number);
        !others.iter().any(|letter| numbering::has_letter(stem, letter))
    };
    let issued = last_issued(workspace, &is_ours)?;
    let year = days::today(workspace).format("%Y").to_string();
    let is_current = |number: &&str| {
        let (stem, counter) = numbering::split_counter(number);
        !counter.is_empty() && (stem.contains(&year) || !stem.contains(|c: char| c.is_ascii_digit()))
    };
    let unconfirmed = numbering::unconfirmed_numbers(workspace, "invoice")?;
    let last = unconfirmed
        .iter()
        .rfind(|number| !is_revision(number) && is_ours(number))
        .or(issued.as_ref());
    match last.map(String::as_str).filter(is_current) {
        Some(last) => numbering::next_after(workspace, "invoice", last),
        None => numbering::next_number(workspace, "invoice", "INV"),
    }
}
