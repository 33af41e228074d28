//! Decides which differences between a row and its stored subject are applied, and which are conflicts.
//!
//! Example: a user corrects an ETA by hand. Importing the old sheet again keeps the correction. If the sheet's ETA has
//! been edited too, that is a conflict, and the user chooses.

use super::amend;
use super::history::{FieldHistory, compared_values};
use super::last_cells::LastCells;
use crate::files::field_values::{self, FieldValues};
use crate::files::rows::parsed::ValidRow;
use crate::files::types::{ImportChange, ImportOptions};
use formats::cell_value::ImportValue;
use systems::Payload;
use systems::parties::records::PartnerNamed;
use systems::shared::amendment::Amendable as _;

/// What a row is compared with.
pub(super) struct Comparison<'a> {
    pub(super) history: &'a FieldHistory,
    pub(super) last: &'a LastCells,
    /// The row as the sheet has it now.
    pub(super) cells: &'a FieldValues,
    pub(super) options: &'a ImportOptions,
    pub(super) is_delivered: bool,
}

impl ImportOptions {
    /// Whether the user chose the file's value for a cell that would conflict.
    pub(in crate::files) fn takes_cell(&self, row: u32, field: &str, is_edited: bool) -> bool {
        let takes_all_edits = self.overwrite_all == Some(true);
        let mut chosen_cells = self.overwrite.iter().flatten();
        (takes_all_edits && is_edited) || chosen_cells.any(|cell| cell.0 == row && cell.1 == field)
    }
}

impl Comparison<'_> {
    /// Applies a row to `amendment`, which holds the stored details, and returns the differences. A field that was
    /// corrected by hand, or would revert to an earlier value, is protected, as is all of a delivered shipment. It
    /// changes only if the user chose the file's value, and is a conflict only if its cell was edited.
    pub(super) fn apply(&self, amendment: &mut Payload, row: &mut ValidRow) -> Vec<ImportChange> {
        let history = self.history;
        let mut wanted = amendment.clone();
        let public = amend::apply(row, &mut wanted, &[]);
        let mut changes = Vec::new();
        let by_hand = history.edited_by_hand();
        let old = compared_values(amendment);
        let new = compared_values(&wanted);
        for field in &public {
            let reverts = |value: &ImportValue| old.get(*field) != Some(value) && history.had_value(field, value);
            // A colleague's import looks like a manual edit in the history, so the last imported cell decides.
            let is_corrected = by_hand.contains(field) && !self.last.agrees(field, &old);
            let is_protected = is_corrected || new.get(*field).is_some_and(reverts);
            changes.push(self.change(row, field, [&old, &new], is_protected));
        }
        let stored = &history.current_private;
        let old = field_values::private_values(stored);
        let new = field_values::private_values(&row.private);
        for (field, value) in &row.private {
            if stored.get(field) != Some(value) && !public.contains(&field.as_str()) {
                let reverts = new
                    .get(field)
                    .is_some_and(|value| history.had_private_value(field, value));
                changes.push(self.change(row, field, [&old, &new], reverts));
            }
        }
        let protected = changes.iter().filter(|change| !change.applied);
        let protected: Vec<&str> = protected.map(|change| change.field.as_str()).collect();
        amend::apply(row, amendment, &protected);
        row.private.retain(|name, _| !protected.contains(&name.as_str()));
        changes
    }

    /// The outcome for one differing field. A protected one that the user chose is both a conflict and applied.
    fn change(&self, row: &ValidRow, field: &str, [old, new]: [&FieldValues; 2], is_protected: bool) -> ImportChange {
        let is_protected = is_protected || self.is_delivered;
        let is_edited = !self.last.agrees(field, self.cells);
        let is_chosen = self.options.takes_cell(row.row, field, is_edited);
        ImportChange {
            field: field.to_owned(),
            old: old.get(field).cloned(),
            new: new
                .get(field)
                .cloned()
                .map(|value| with_partner_name(value, &row.partners)),
            conflict: is_protected && (is_edited || is_chosen),
            applied: !is_protected || is_chosen,
        }
    }
}

/// Fills in a partner's name from the row, since a partner that loses a conflict is never created.
fn with_partner_name(mut value: ImportValue, partners: &[PartnerNamed]) -> ImportValue {
    if let ImportValue::Firm { subject, name, country } = &mut value
        && let Some(partner) = partners.iter().find(|partner| subject.ends_with(partner.number()))
    {
        name.clone_from(&partner.profile.name);
        country.clone_from(&partner.profile.country);
    }
    value
}
