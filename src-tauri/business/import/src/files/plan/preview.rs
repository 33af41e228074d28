//! Builds the preview of an import plan's rows from the payloads that will be signed.

use crate::files::changes::existing::ExistingRow;
use crate::files::check::ready::ReadyRow;
use crate::files::field_values;
use crate::files::products::prices;
use crate::files::types::{ImportRow, ImportValues, MAX_PREVIEW_ROWS, RowState};
use base::error::Result;
use base::sort::IndirectSort;
use formats::cell_value::ImportValue;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::amendment::Amendable as _;
use systems::shared::goods::LocalText;
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;

/// Sorts the rows of a section that are not refused into new, changed and unchanged.
pub(super) fn add_rows(all: &mut ImportValues, ready: &[ReadyRow], existing: Vec<ExistingRow>) {
    let stored: BTreeSet<u32> = existing.iter().map(|row| row.row).collect();
    for row in ready.iter().filter(|row| !stored.contains(&row.row)) {
        all.new += 1;
        if all.new <= MAX_PREVIEW_ROWS {
            let mut values = field_values::private_values(&row.private);
            values.extend(field_values::public_values(&row.payload));
            all.rows.push(ImportRow {
                row: row.row,
                id: row.id.clone(),
                state: RowState::New,
                values,
                changes: Vec::new(),
            });
        }
    }
    let ready: BTreeSet<u32> = ready.iter().map(|row| row.row).collect();
    for row in existing {
        let has_change = row.changes.iter().any(|change| change.applied);
        // A price is signed with its price list, so a row that changes one need not be among the ready rows.
        let is_accepted = ready.contains(&row.row) || row.changes.iter().any(|change| change.field == prices::FIELD);
        let (state, count) = if !has_change {
            (RowState::Unchanged, &mut all.unchanged)
        } else if is_accepted {
            (RowState::Changed, &mut all.changed)
        } else {
            // The rules reject the change, and the report gives the reason.
            continue;
        };
        *count += 1;
        let has_conflict = row.changes.iter().any(|change| change.conflict);
        all.conflicts += u32::from(has_conflict);
        // Conflicts have a limit of their own, so that other rows do not crowd them out of the preview.
        if *count <= MAX_PREVIEW_ROWS || (has_conflict && all.conflicts <= MAX_PREVIEW_ROWS) {
            all.rows.push(ImportRow {
                row: row.row,
                id: row.id,
                state,
                values: BTreeMap::new(),
                changes: row.changes,
            });
        }
    }
}

/// Puts the new rows first, and adds the firms. `partners` are those that the import creates.
pub(super) fn finish(workspace: &Workspace, all: &mut ImportValues, partners: &[Payload]) -> Result<()> {
    all.rows.order_by_key(|row| row.state != RowState::New);
    fill_party_names(workspace, partners, &mut all.rows)?;
    let partners = partners.iter().filter_map(Payload::partner);
    all.partners = partners
        .map(|partner| (partner.profile.name.clone(), partner.profile.country.clone()))
        .collect();
    Ok(())
}

/// Gives each firm its name and country: as stored, or as this import will store them.
fn fill_party_names(workspace: &Workspace, partners: &[Payload], rows: &mut [ImportRow]) -> Result<()> {
    let party = workspace.party();
    let mut known: BTreeMap<String, (LocalText, String)> = BTreeMap::new();
    for partner in partners.iter().filter_map(Payload::partner) {
        if let Ok(subject) = SubjectType::Partner.subject(&party, partner.number()) {
            known.insert(
                subject.to_string(),
                (partner.profile.name.clone(), partner.profile.country.clone()),
            );
        }
    }
    for row in rows {
        let changed = row
            .changes
            .iter_mut()
            .flat_map(|change| [&mut change.old, &mut change.new]);
        for value in row.values.values_mut().chain(changed.flatten()) {
            let ImportValue::Firm { subject, name, country } = value else {
                continue;
            };
            if !known.contains_key(subject.as_str()) {
                known.insert(subject.clone(), stored_profile(workspace, subject)?);
            }
            if let Some((known_name, known_country)) = known.get(subject.as_str())
                && known_name.texts().next().is_some()
            {
                name.clone_from(known_name);
                country.clone_from(known_country);
            }
        }
    }
    Ok(())
}

/// The name and country of a firm; empty if it is not stored.
pub(super) fn stored_profile(workspace: &Workspace, subject: &str) -> Result<(LocalText, String)> {
    let subject = subject.parse::<Subject>().ok();
    let state = subject.map(|subject| workspace.pending().state(&subject)).transpose()?;
    Ok(match state.flatten().as_deref() {
        Some(State::Party(party)) => (party.name.clone(), party.country.clone()),
        Some(State::Partner(partner)) => (partner.name.clone(), partner.country.clone()),
        _ => Default::default(),
    })
}
