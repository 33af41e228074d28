//! Recognises what was undone. This computer marks each undone record. Other computers recognise the undoing
//! amendments by their reason.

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

/// The reason that undoing states. Stored amendments are recognised by it, so it must never be reworded or moved to
/// the translations.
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

/// Whether an amendment removes what an import created. One that leaves its subject active only restores old values.
pub(crate) fn removes(payload: &Payload) -> bool {
    undoing(payload).is_some_and(|lifecycle| lifecycle != Lifecycle::Active)
}

/// Whether a product or shipment is out of use only because its import was undone.
pub(crate) fn is_removed(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    let Some(version) = workspace.pending().state(subject)?.and_then(|state| state.version()) else {
        return Ok(false);
    };
    let Some(record) = find_record(workspace, &version.record)? else {
        return Ok(false);
    };
    Ok(removes(&texts::opened_payload(workspace, &record)?))
}

/// Marks records as undone, each paired with the last record that undoes it. Marks are saved before submitting, and
/// count only if that last record reaches the ledger.
pub(crate) fn save(workspace: &Workspace, marks: &[(Hash, Hash)]) -> Result<()> {
    let entries = marks.iter().map(|(record, last)| (record.to_string(), json!(last)));
    Ok(workspace.local_store.put_all(UNDONE_NAMESPACE, entries)?)
}

/// Whether a record is in force: it is no void, has not been voided and has not been undone.
pub(crate) fn stands(workspace: &Workspace, record: &Record) -> Result<bool> {
    Ok(!is_void(record) && voided::void_of(workspace, record)?.is_none() && !is_undone(workspace, &record.id())?)
}

/// Turns `created` into the amendment `next`, which brings back a product or shipment that an undone import has
/// removed. Returns false for any other payload.
pub(crate) fn revive(mut next: Payload, created: &mut Payload) -> bool {
    match (&mut next, created.clone()) {
        (Payload::ProductAmended(next), Payload::ProductDefined(new)) => {
            next.details = new;
            next.lifecycle = Lifecycle::Active;
        }
        (Payload::ShipmentAmended(next), Payload::ShipmentPlanned(new)) => {
            next.details = new;
            next.lifecycle = Lifecycle::Active;
        }
        _ => return false,
    }
    *created = next;
    true
}
