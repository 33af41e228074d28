//! Collects the past values of the fields of a product, shipment or partner, and whether each came from a file or a
//! manual edit.
//!
//! An import needs both, so that an old sheet neither overwrites a correction nor brings back an earlier value.

use crate::files::field_values::{self, FieldValues};
use crate::files::source::source_file;
use crate::history::marks;
use base::error::Result;
use formats::cell_value::ImportValue;
use shipping::journey::route::main_carriage;
use std::collections::BTreeSet;
use systems::Payload;
use systems::logistics::plan::plan_of;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingSubject;
use workspace::records::compose::PrivateValues;
use workspace::records::private;

/// The public values, and the dates at the ports, which are parts of the fields `departs` and `eta`.
pub(super) fn compared_values(payload: &Payload) -> FieldValues {
    let mut values = field_values::public_values(payload);
    if let Some(plan) = plan_of(payload) {
        let legs = main_carriage(&plan.legs);
        let departs = legs
            .first()
            .and_then(|leg| field_values::time_value(leg.departs?, Some(&leg.from)));
        let arrives = legs
            .last()
            .and_then(|leg| field_values::time_value(leg.arrives?, Some(&leg.to)));
        values.extend(field_values::collect(vec![
            ("departs/port", departs),
            ("eta/port", arrives),
        ]));
    }
    values
}

/// The field of a key of [`compared_values`].
pub(super) fn field_of(key: &str) -> &str {
    key.strip_suffix("/port").unwrap_or(key)
}

/// The public details of a subject at one time.
struct Version {
    values: FieldValues,
    /// No file is known as its source.
    is_by_hand: bool,
}

/// All versions of a subject, the oldest first.
#[derive(Default)]
pub(in crate::files) struct FieldHistory {
    public: Vec<Version>,
    private: Vec<FieldValues>,
    /// The latest value of each private field.
    pub(in crate::files) current_private: PrivateValues,
}

impl FieldHistory {
    /// Loads the history. `current` holds the present details, including an ETA that an exception may have set.
    pub(in crate::files) fn load(workspace: &Workspace, found: &PendingSubject, current: &Payload) -> Result<Self> {
        let mut history = Self::load_private(workspace, found)?;
        history.load_public(workspace, found, current)?;
        Ok(history)
    }

    /// Loads the private fields alone, which is enough to tell that a row changes nothing.
    pub(in crate::files) fn load_private(workspace: &Workspace, found: &PendingSubject) -> Result<Self> {
        let mut history = Self::default();
        for record in &found.records {
            if plan_of(&record.payload).is_some() || record.payload.product().is_some() {
                let fields = private::readable_fields(workspace, &record.stored.record.id())?;
                if marks::undoing(&record.payload).is_some() {
                    // Forget the values of the undone import, so that importing them again is no conflict.
                    let undone = field_values::private_values(&history.current_private);
                    for version in &mut history.private {
                        version.retain(|name, value| !fields.contains_key(name) || undone.get(name) != Some(&*value));
                    }
                }
                history.private.push(field_values::private_values(&fields));
                history.current_private.extend(fields);
            }
        }
        Ok(history)
    }

    /// Adds the public fields to a history from [`Self::load_private`].
    pub(in crate::files) fn load_public(
        &mut self,
        workspace: &Workspace,
        found: &PendingSubject,
        current: &Payload,
    ) -> Result<()> {
        for record in &found.records {
            let payload = &record.payload;
            // A subject that is imported again after its removal starts without a past.
            if marks::removes(payload) {
                self.public.clear();
            } else if marks::undoing(payload).is_some() {
                self.forget_undone(&compared_values(payload));
            } else if plan_of(payload).is_some() || payload.product().is_some() || payload.partner().is_some() {
                let is_by_hand = source_file(workspace, Some(record))?.is_none();
                let values = compared_values(payload);
                self.public.push(Version { values, is_by_hand });
            }
        }
        self.public.push(Version {
            // Whatever differs from the last version came from no file, so it is protected like a manual edit.
            values: compared_values(current),
            is_by_hand: true,
        });
        Ok(())
    }

    /// Gives the newest versions the `restored` values, so that those of an undone import make no conflict.
    fn forget_undone(&mut self, restored: &FieldValues) {
        let undone = self.public.last().map(|last| last.values.clone()).unwrap_or_default();
        for field in undone.keys().chain(restored.keys()) {
            let versions = self.public.iter_mut().rev().map(|version| &mut version.values);
            for values in versions.take_while(|values| values.get(field) == undone.get(field)) {
                values.remove(field);
                values.extend(restored.get(field).map(|value| (field.clone(), value.clone())));
            }
        }
    }

    /// The fields whose last change did not come from a file.
    pub(in crate::files) fn edited_by_hand(&self) -> BTreeSet<&str> {
        let mut edited = BTreeSet::new();
        for (before, after) in self.public.iter().zip(self.public.iter().skip(1)) {
            let fields = before.values.keys().chain(after.values.keys());
            for field in fields.filter(|field| before.values.get(*field) != after.values.get(*field)) {
                if after.is_by_hand {
                    edited.insert(field.as_str());
                } else {
                    edited.remove(field.as_str());
                }
            }
        }
        edited.into_iter().map(field_of).collect()
    }

    /// Whether a public field has had this value.
    pub(in crate::files) fn had_value(&self, field: &str, value: &ImportValue) -> bool {
        self.public.iter().any(|Version { values, .. }| {
            // The first release stored an ETA as the agreed date.
            let earlier = values.get(field).or(values.get("due").filter(|_| field == "eta"));
            match (earlier, value) {
                (Some(ImportValue::Place(a)), ImportValue::Place(b)) => field_values::same_place(a, b),
                _ => earlier == Some(value),
            }
        })
    }

    /// Whether a private field has had this value.
    pub(in crate::files) fn had_private_value(&self, field: &str, value: &ImportValue) -> bool {
        self.private.iter().any(|version| version.get(field) == Some(value))
    }
}
