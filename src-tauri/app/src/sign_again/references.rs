//! Remembers which record replaced which, and points references in bodies and private fields to the replacements.

use super::numbers::Numbers;
use super::original::Original;
use base::error::{Result, UserError};
use base::sort::IndirectSort;
use ledger::{Hash, Record, Time};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use workspace::open_ledger::Workspace;
use workspace::records::compose::SaltedFields;
use workspace::records::pieces;

/// Local store namespace: by a replaced record's id, that of its copy and when the work was first signed.
const NAMESPACE: &str = "signed-again";

/// The copies of replaced records. They are stored, because a record may come back later than one that it refers to.
#[derive(Clone, Default)]
pub(super) struct Successors {
    pub(super) numbers: Numbers,
    ids: BTreeMap<String, String>,
    first_signed: BTreeMap<Hash, Time>,
    replaced: BTreeMap<Hash, Hash>,
}

impl Successors {
    pub(super) fn load(workspace: &Workspace, rejected: &[Original]) -> Result<Self> {
        let mut successors = Self {
            numbers: Numbers::load(workspace, rejected)?,
            ..Self::default()
        };
        for (old, stored, _) in workspace.local_store.list(NAMESPACE)? {
            let (new, signed): (Hash, Time) = base::json::from_value(stored).map_err(UserError::bad_reply)?;
            successors
                .replaced
                .insert(new, base::json::from_value(json!(old)).map_err(UserError::bad_reply)?);
            successors.ids.insert(old, new.to_string());
            successors.first_signed.insert(new, signed);
        }
        // A crash may have come between saving an entry and replacing its record.
        for original in rejected {
            successors.ids.remove(&original.id().to_string());
        }
        Ok(successors)
    }

    pub(super) fn save<'a>(
        &self,
        workspace: &Workspace,
        copies: impl Iterator<Item = (&'a Record, Hash)>,
    ) -> Result<()> {
        let entries = copies.map(|(old, new)| (old.id().to_string(), json!([new, self.first_signed(old)])));
        Ok(workspace.local_store.put_all(NAMESPACE, entries)?)
    }

    pub(super) fn add(&mut self, old: Hash, new: Hash) {
        self.ids.insert(old.to_string(), new.to_string());
    }

    /// The records that this one is a copy of. A copy is itself rejected if one of them was confirmed first.
    pub(super) fn predecessors(&self, id: Hash) -> impl Iterator<Item = Hash> {
        std::iter::successors(self.replaced.get(&id), |id| self.replaced.get(*id)).copied()
    }

    /// The last copy of a record, or the record itself.
    pub(super) fn newest(&self, id: Hash) -> Hash {
        self.update(&id.to_string()).parse().unwrap_or(id)
    }

    /// When a record, or the first that it is a copy of, was signed.
    pub(super) fn first_signed(&self, record: &Record) -> Time {
        self.first_signed.get(&record.id()).copied().unwrap_or(record.claimed())
    }

    /// Replaces every string in a JSON text that is the id of a replaced record. The length stays the same.
    pub(super) fn update(&self, json: &str) -> String {
        let mut parts: Vec<&str> = json.split('"').collect();
        for part in &mut parts {
            while let Some(next) = self.ids.get(*part) {
                *part = next;
            }
        }
        parts.join("\"")
    }
}

/// Rewrites the JSON text of private fields. A reference may straddle two pieces of a large value.
pub(crate) fn update_fields(fields: &SaltedFields, update: impl Fn(&str) -> String) -> Result<SaltedFields> {
    let mut fields = fields.clone();
    fields.order_by_key(|(name, ..)| (pieces::field_of(name).to_owned(), name.len(), name.clone()));
    for field in fields.chunk_by_mut(|left, right| pieces::field_of(&left.0) == pieces::field_of(&right.0)) {
        let mut texts: Vec<&mut String> = Vec::new();
        for (name, _, value) in field {
            if !pieces::is_piece(name) {
                *value = serde_json::from_str(&update(&value.to_string())).map_err(UserError::bad_reply)?;
            } else if let Some(Value::String(text)) = value.get_mut("value") {
                texts.push(text);
            }
        }
        let whole = update(&texts.iter().map(|text| text.as_str()).collect::<String>());
        let mut rest = whole.chars();
        let last = texts.pop();
        for text in texts {
            *text = rest.by_ref().take(text.chars().count()).collect();
        }
        if let Some(last) = last {
            *last = rest.collect();
        }
    }
    Ok(fields)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_lead_to_the_last_copy_even_across_pieces() {
        let [first, second, third] = [1, 2, 3].map(|byte| Hash([byte; 32]));
        let mut successors = Successors::default();
        successors.add(first, second);
        successors.add(second, third);
        let list = |id: Hash| BTreeMap::from([("list".to_owned(), json!(vec![id; 10_000]))]);
        let split = pieces::split(&list(first)).unwrap().into_iter();
        let fields = split
            .map(|(name, value)| (name, first, json!({ "value": value })))
            .collect();
        let updated = update_fields(&fields, |json| successors.update(json))
            .unwrap()
            .into_iter();
        let updated = updated.map(|(name, _, mut value)| (name, value["value"].take()));
        assert!(pieces::join(updated.collect()) == list(third));
    }
}
