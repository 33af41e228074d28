//! Takes back a version of a product, partner or shipment with an amendment.

use super::plan::{Plan, Step};
use crate::hooks::effects::effect_message;
use crate::hooks::traits::CorrectionHooks;
use crate::open_ledger::Workspace;
use crate::query::amendment::{initial_amendment, private_fields};
use crate::query::pending::PendingSubject;
use crate::query::timeline::DecodedRecord;
use crate::records::compose::PrivateValues;
use crate::records::details::Change;
use crate::records::merge::Merger;
use crate::records::shape::AMENDMENT;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Subject};
use serde_json::{Value, json};
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::shared::amendment::{Lifecycle, amended_subject};

/// Whether a payload creates or amends a product, partner or shipment.
pub fn is_version(payload: &Payload) -> bool {
    plan_of(payload).is_some() || payload.product().is_some() || payload.partner().is_some()
}

/// What taking back amendments comes to.
pub struct Restoration {
    /// None if nothing of them is left.
    pub change: Option<Change>,
    /// Whether a value that they set was changed again, and so stays.
    pub keeps_edits: bool,
}

/// The details, lifecycle and private fields after these records.
fn fields_after(workspace: &Workspace, records: &[DecodedRecord]) -> Result<Value> {
    let newest = records.iter().rposition(|decoded| is_version(&decoded.payload));
    let newest = newest.ok_or(ErrorCode::UnknownRecord)?;
    let body = records[newest].payload.body();
    let mut fields = body.get("details").unwrap_or(&body).clone();
    fields["lifecycle"] = body.get("lifecycle").cloned().unwrap_or(json!(Lifecycle::Active));
    fields["private"] = json!(private_fields(workspace, records)?);
    for decoded in &records[newest..] {
        if let Payload::ExceptionRaised(raised) = &decoded.payload
            && let Some(expected) = raised.expected
        {
            fields["eta"] = json!(expected);
        }
    }
    take(&mut fields, "brought");
    Ok(fields)
}

fn take(fields: &mut Value, name: &str) -> Value {
    fields
        .as_object_mut()
        .and_then(|all| all.remove(name))
        .unwrap_or_default()
}

pub fn next_amendment(found: &PendingSubject) -> Result<Payload> {
    initial_amendment(&found.entry.state, &found.records).ok_or_else(|| ErrorCode::SharedVoidKind.into())
}

pub fn load(workspace: &Workspace, subject: &Subject) -> Result<PendingSubject> {
    let found = workspace.pending().find(subject)?;
    found.ok_or_else(|| ErrorCode::UnknownSubject.with("value", subject))
}

/// Puts back the values that these amendments overwrote.
pub fn restore(
    workspace: &Workspace,
    found: &PendingSubject,
    amendments: &[Hash],
    reason: Option<&str>,
) -> Result<Restoration> {
    let current = fields_after(workspace, &found.records)?;
    let mut fields = current.clone();
    let mut merger = Merger::new(AMENDMENT);
    for (at, decoded) in found.records.iter().enumerate().skip(1).rev() {
        if amendments.contains(&decoded.stored.record.id()) {
            let [before, after] = [at, at + 1].map(|end| fields_after(workspace, &found.records[..end]));
            fields = merger.merge(&after?, &before?, &fields);
        }
    }
    let keeps_edits = !merger.conflicts.is_empty();
    if fields == current {
        return Ok(Restoration {
            change: None,
            keeps_edits,
        });
    }
    // A private field is removed by an empty text, since a version holds only those that it changes.
    let old = &current["private"];
    let new = take(&mut fields, "private");
    let names = [old, &new]
        .into_iter()
        .filter_map(Value::as_object)
        .flat_map(|all| all.keys());
    let changed = names.filter(|name| old[*name] != new[*name]);
    let private: PrivateValues = changed
        .map(|name| (name.clone(), new.get(name).cloned().unwrap_or(json!(""))))
        .collect();
    let mut next = json!(next_amendment(found)?);
    next["body"]["lifecycle"] = take(&mut fields, "lifecycle");
    next["body"]["details"] = fields;
    next["body"]["reason"] = json!(reason);
    let payload = base::json::from_value(next).map_err(UserError::bad_reply)?;
    Ok(Restoration {
        change: Some((payload, private)),
        keeps_edits,
    })
}

/// The amendment that archives a product or partner, or cancels a shipment.
pub fn retire(found: &PendingSubject, reason: Option<&str>) -> Result<Payload> {
    let mut payload = next_amendment(found)?;
    let reason = reason.map(str::to_owned);
    match &mut payload {
        Payload::ProductAmended(next) => (next.lifecycle, next.reason) = (Lifecycle::Archived, reason),
        Payload::PartnerAmended(next) => (next.lifecycle, next.reason) = (Lifecycle::Archived, reason),
        Payload::ShipmentAmended(next) => (next.lifecycle, next.reason) = (Lifecycle::Cancelled, reason),
        _ => {}
    }
    Ok(payload)
}

/// Takes back amendments and new partners. The reason of a correction is private, so the amendment states none.
pub struct Versions;

impl CorrectionHooks for Versions {
    fn take_back(&self, correction: &mut Plan, original: &Step) -> Result<bool> {
        if let (Payload::PartnerNamed(_), [partner]) = (&original.payload, original.record.subjects()) {
            let found = load(correction.after(), partner)?;
            if found
                .entry
                .state
                .version()
                .is_none_or(|version| version.lifecycle == Lifecycle::Active)
            {
                correction.add(vec![(retire(&found, None)?, PrivateValues::new())])?;
                correction.explain(effect_message("consequence.partner-archived", []));
            }
            return Ok(true);
        }
        let Some(subject) = amended_subject(&original.record) else {
            return Ok(false);
        };
        let found = load(correction.after(), subject)?;
        let restored = restore(correction.after(), &found, &[original.record.id()], None)?;
        match restored.change {
            Some(change) => {
                correction.add(vec![change])?;
                correction.explain(effect_message("consequence.version-restored", []));
            }
            None if restored.keeps_edits && correction.target == Some(original.record.id()) => {
                return Err(ErrorCode::VersionSuperseded.into());
            }
            None => {}
        }
        Ok(true)
    }
}
