//! Screens the parties of a case against the imported sanctions lists.

use super::cases::Case;
use super::types::{OfficerCase, RiskSource};
use super::wording::reason;
use crate::risk::table::Field;
use crate::sanctions::query::{screen_names, screen_subjects};
use base::error::Result;
use formats::spelling::spelling_key;
use std::collections::BTreeSet;
use workspace::open_ledger::Workspace;

/// An open hit ranks second only to a recall, since releasing a sanctioned firm's goods may itself be an offence.
const POINTS: u32 = 100;

/// Notes the parties that resemble a listed name, and gives a reason for the closest hit that is not cleared.
pub(super) fn screen(workspace: &Workspace, case: &mut Case) -> Result<()> {
    // A declaration may name other firms than its shipment does.
    let of_shipment = match &case.shown.row {
        Some(row) => screen_subjects(workspace, std::slice::from_ref(&row.subject))?.hits,
        None => Vec::new(),
    };
    let mut names: Vec<&str> = Vec::new();
    for field in [Field::Declarant, Field::Importer, Field::Exporter] {
        names.extend((0..case.lines.rows.len()).filter_map(|row| case.lines.text(row, field)));
    }
    names.extend(of_shipment.iter().map(|hit| hit.name.as_str()));
    let mut seen = BTreeSet::new();
    names.retain(|name| seen.insert(spelling_key(name)));
    let screening = screen_names(workspace, &names)?;
    let listed: BTreeSet<String> = screening.hits.iter().map(|hit| hit.name.clone()).collect();
    case.shown.sanctions_names = listed.into_iter().collect();
    if let Some(hit) = screening.open_hits().first() {
        let values = [("name", &hit.name), ("entry", &hit.entry), ("list", &hit.list)];
        let values = values.map(|(key, text)| (key, text.as_str()));
        let found = reason(RiskSource::Sanctions, POINTS, "risk.reasons.sanctions", &values);
        case.shown.reasons.push(found);
    }
    Ok(())
}

/// Whether a screened case has a hit that is not cleared.
pub(super) fn has_open_hit(case: &OfficerCase) -> bool {
    case.reasons.iter().any(|reason| reason.source == RiskSource::Sanctions)
}
