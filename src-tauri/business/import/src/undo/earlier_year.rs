//! Finds out whether undoing an import changes the books of an earlier year, so that the preview can say so.

use super::plan::Unit;
use base::error::Result;
use chrono::Datelike as _;
use systems::{HasSubjectType, SubjectType};
use trade::billing::entries::UNINVOICED;
use trade::payables::entry_place;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::read_model;
use workspace::records::private::find_record;

const BOOKED_TYPES: &[SubjectType] = &[SubjectType::Order, SubjectType::Invoice];

/// The first year before this one in which these units have invoices or sales.
pub(super) fn find(workspace: &Workspace, removed: &[&Unit]) -> Result<Option<i32>> {
    let mut years = Vec::new();
    let mut documents = Vec::new();
    for unit in removed {
        if BOOKED_TYPES.contains(&unit.subject.subject_type()) {
            documents.push(unit.subject.clone());
        }
        // A supplier's invoices are booked together, under the supplier or a purchase.
        if unit.invoices.is_empty() {
            continue;
        }
        for id in &unit.records {
            if let Some(record) = find_record(workspace, id)?
                && let Some(entry) = entry_place(workspace, &record)?
            {
                years.extend(entry.day.map(|day| day.year()));
            }
        }
    }
    if !documents.is_empty() {
        years.extend(read_model::current(workspace, BOOKED_TYPES)?.first_booked_year(&documents, UNINVOICED)?);
    }
    Ok(years
        .into_iter()
        .min()
        .filter(|year| *year < days::today(workspace).year()))
}
