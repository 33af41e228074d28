//! Recognises what was undone: locally each record, and on every device the amendments that did it.

use base::error::Result;
use base::i18n::Language;
use ledger::{Hash, Record, Subject};
use serde_json::json;
use systems::Payload;
use systems::shared::amendment::Lifecycle;
use systems::shared::void::is_void;
use workspace::local::import_history::{UNDONE_NAMESPACE, is_undone};
use workspace::open_ledger::Workspace;
use workspace::query::voided;
use workspace::records::private::find_record;
use workspace::records::texts;

/// The reason of each step. Stored amendments are recognised by it, so it is not among the messages that may be reworded.
pub(crate) const fn reason(language: Language) -> &'static str {
    match language {
        Language::En => "Import undone",
        Language::Zh => "导入已撤销",
        Language::De => "Import rückgängig gemacht",
    }
}

/// The lifecycle that an amendment sets, if it undoes an import.
pub(crate) fn undoing(payload: &Payload) -> Option<Lifecycle> {
    let (stated, lifecycle) = match payload {
        Payload::ProductAmended(amendment) => (&amendment.reason, amendment.lifecycle),
        Payload::PartnerAmended(amendment) => (&amendment.reason, amendment.lifecycle),
        Payload::ShipmentAmended(amendment) => (&amendment.reason, amendment.lifecycle),
        _ => return None,
    };
    let reasons = [Language::En, Language::Zh, Language::De].map(reason);
    reasons.contains(&stated.as_deref()?).then_some(lifecycle)
}

/// Whether an amendment removes what an import created.
pub(crate) fn removes(payload: &Payload) -> bool {
    undoing(payload).is_some_and(|lifecycle| lifecycle != Lifecycle::Active)
}

/// Whether a product or shipment is out of use only because its import was undone.
pub(crate) fn is_removed(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    let version = workspace.pending().state(subject)?.and_then(|state| state.version());
    let record = version
        .map(|version| find_record(workspace, &version.record))
        .transpose()?;
    match record.flatten() {
        Some(record) => Ok(removes(&texts::opened_payload(workspace, &record)?)),
        None => Ok(false),
    }
}

/// Stores marks before their steps are submitted. One whose step never reaches the ledger means nothing.
pub(crate) fn save(workspace: &Workspace, marks: &[(Hash, Hash)]) -> Result<()> {
    let entries = marks.iter().map(|(record, last)| (record.to_string(), json!(last)));
    Ok(workspace.local_store.put_all(UNDONE_NAMESPACE, entries)?)
}

/// Whether a record is neither taken back nor takes another back.
pub(crate) fn stands(workspace: &Workspace, record: &Record) -> Result<bool> {
    Ok(!is_void(record) && voided::void_of(workspace, record)?.is_none() && !is_undone(workspace, &record.id())?)
}

/// Turns a creation into the `next` amendment of the subject that an undone import has left; false if it is none.
pub(crate) fn revive(mut next: Payload, created: &mut Payload) -> bool {
    match (&mut next, created.clone()) {
        (Payload::ProductAmended(next), Payload::ProductDefined(new)) => {
            (next.details, next.lifecycle) = (new, Lifecycle::Active)
        }
        (Payload::ShipmentAmended(next), Payload::ShipmentPlanned(new)) => {
            (next.details, next.lifecycle) = (new, Lifecycle::Active)
        }
        _ => return false,
    }
    *created = next;
    true
}
