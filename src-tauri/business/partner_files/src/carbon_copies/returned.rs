//! Lists the records of a returned carbon copy that our ledger lacks among the rejected ones, until a person has reviewed
//! them. They are then signed again like any other.

use super::CopiedRecord;
use base::error::{Result, UserError};
use ledger::{Hash, Record, Subject};
use node::RejectedRecord;
use serde_json::Value;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use systems::brought::Prefix;
use workspace::open_ledger::Workspace;
use workspace::records::compose::SaltedFields;
use workspace::records::private;
use workspace::records::subjects::{first_id, main_subject};

/// Local store namespace of the ids of the returned records that nobody has reviewed.
const UNREVIEWED_NAMESPACE: &str = "returned-records";
/// A block has fewer records than 2 to this power.
const INDEX_BITS: u32 = 24;

/// Tells the records that we hold, also as copies under other ids.
struct Held<'a> {
    workspace: &'a Workspace,
    unconfirmed: BTreeSet<Prefix>,
    by_subject: BTreeMap<Subject, BTreeSet<Prefix>>,
}

impl<'a> Held<'a> {
    fn new(workspace: &'a Workspace) -> Result<Self> {
        let mut records = workspace.node.outbox()?;
        records.extend(workspace.node.rejected_records()?.into_iter().map(|one| one.record));
        Ok(Self {
            workspace,
            unconfirmed: records.iter().map(first_id).collect(),
            by_subject: BTreeMap::new(),
        })
    }

    /// Returns whether the record was new.
    fn insert(&mut self, record: &Record) -> Result<bool> {
        let node = &self.workspace.node;
        if node.record_position(&record.id())?.is_some() {
            return Ok(false);
        }
        let confirmed = match self.by_subject.entry(main_subject(record)?) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let history = node.history(new.key(), 0, u32::MAX)?;
                new.insert(history.iter().map(|stored| first_id(&stored.record)).collect())
            }
        };
        Ok(!confirmed.contains(&first_id(record)) && self.unconfirmed.insert(first_id(record)))
    }
}

/// Keeps the records that the ledger lacks. A field that has been erased meanwhile stays so, and one without its value
/// counts as erased.
pub(crate) fn keep(workspace: &Workspace, copied: Vec<CopiedRecord>) -> Result<()> {
    let erased = membership::sealed::erased_fields(workspace)?;
    let mut held = Held::new(workspace)?;
    let mut listed = Vec::new();
    let mut fields = Vec::<SaltedFields>::new();
    for mut one in copied {
        let record = Record::parse(one.text.as_bytes()).map_err(UserError::bad_reply)?;
        let is_ours = *record.party() == workspace.party() && record.network() == workspace.node.network();
        if !is_ours || !held.insert(&record)? {
            continue;
        }
        (one.openings).retain(|opening| !erased.contains(&(record.id(), opening.name.clone())));
        for field in record.commits() {
            if !one.openings.iter().any(|opening| opening.opens(field)) {
                workspace.private.erase(&record.id(), &field.name)?;
            }
        }
        let salted = one.openings.into_iter();
        fields.push(
            salted
                .map(|opening| (opening.name, opening.salt, opening.value))
                .collect(),
        );
        let place = one.height << INDEX_BITS | u64::from(one.index);
        listed.push((record, i64::try_from(place).unwrap_or(i64::MAX)));
    }
    if listed.is_empty() {
        return Ok(());
    }
    let records = Vec::from_iter(listed.iter().map(|(record, _)| record.clone()));
    private::store_openings(workspace, &records, fields)?;
    let ids = records.iter().map(|record| (record.id().to_string(), Value::Null));
    workspace.local_store.put_all(UNREVIEWED_NAMESPACE, ids)?;
    workspace.node.list_as_returned(listed)?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// The returned records that await their review, in signing order.
pub fn unreviewed(workspace: &Workspace) -> Result<Vec<RejectedRecord>> {
    let keys = workspace.local_store.newest_keys(UNREVIEWED_NAMESPACE, u32::MAX)?;
    if keys.is_empty() {
        return Ok(Vec::new());
    }
    let ids: BTreeSet<Hash> = keys.iter().filter_map(|key| key.parse().ok()).collect();
    let mut rejected = workspace.node.rejected_records()?;
    rejected.retain(|one| ids.contains(&one.record.id()));
    Ok(rejected)
}

/// Ends the review of these records. Those that could not be signed stay among the rejected ones.
pub fn note_reviewed(workspace: &Workspace, ids: &[String]) -> Result<()> {
    (workspace.local_store).delete_all(UNREVIEWED_NAMESPACE, ids.iter().cloned())?;
    workspace.listeners.emit_session_changed();
    Ok(())
}
