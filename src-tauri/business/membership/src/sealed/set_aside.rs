//! Lets an erasure reach the copies that a rollback or a repair has set aside in the data folder. Such a copy may be
//! damaged or of a later version, so it is not edited: if it holds the person, all its private data is deleted.

use super::mentions::PersonalValues;
use super::types::FieldId;
use base::error::Result;
use node::{PrivateFields, SetAside};
use std::sync::Arc;
use workspace::open_ledger::Workspace;
use workspace::records::texts;

fn holds(workspace: &Workspace, copy: &SetAside, values: &PersonalValues, fields: &[FieldId]) -> Result<bool> {
    let store = Arc::new(copy.local_store()?);
    let private = PrivateFields::new(workspace.party(), Arc::clone(&store));
    for field in fields {
        let openings = private.stored_openings(&field.record)?;
        if openings.iter().any(|opening| opening.name == field.name) || texts::is_stored(&store, &field.name)? {
            return Ok(true);
        }
    }
    Ok(store.has_entry(|key, value| values.occur_in_entry(key, value))?)
}

/// The copies that hold one of these values or fields, or cannot be searched for them.
pub(super) fn holding(workspace: &Workspace, values: &PersonalValues, fields: &[FieldId]) -> Result<Vec<SetAside>> {
    let mut copies = SetAside::list(&workspace.path)?;
    copies.retain(|copy| !matches!(holds(workspace, copy, values, fields), Ok(false)));
    Ok(copies)
}
