//! Keeps a task at both firms while one holds a part of their business that the other has lost. That remains if no carbon
//! copy has come back, or a person has discarded it.

use super::channel::Channel;
use super::mailbag::{Gap, MAX_LETTERS};
use super::{entries_of, key_of, outbox};
use crate::links::{Links, Target};
use base::error::{Result, UserError};
use goods::supply_chain::foreign_keys::foreign_key;
use ledger::Subject;
use serde_json::json;
use std::collections::BTreeMap;
use workspace::open_ledger::Workspace;
use workspace::records::details;

/// Local store namespace of the [`Gap`] that the newest letter of a partner's topic has shown.
pub(super) const NAMESPACE: &str = "letters-gaps";

/// Our copy of a partner's document.
pub(super) fn copy_of(workspace: &Workspace, partner: &Subject, document: &str) -> Result<Option<Subject>> {
    let target = details::read::<Target>(workspace, &foreign_key(workspace, &key_of(partner, document))?)?;
    Ok(target.map(|target| target.0))
}

fn note(workspace: &Workspace, partner: &Subject, topic: &str, gap: &Gap) -> Result<()> {
    let (store, key) = (&workspace.local_store, key_of(partner, topic));
    if *gap != Gap::default() {
        store.put(NAMESPACE, &key, &json!(gap))?;
    } else if store.get(NAMESPACE, &key)?.is_some() {
        store.delete(NAMESPACE, &key)?;
    }
    Ok(())
}

/// Notes what is left once a letter has been entered.
pub(super) fn note_entered(workspace: &Workspace, partner: &Subject, topic: &str) -> Result<()> {
    let ours = copy_of(workspace, partner, topic)?;
    let links = ours.map(|ours| Links::read(workspace, &ours)).transpose()?;
    let gap = links.as_ref().and_then(|links| links.of(partner)).map(|link| Gap {
        documents: link.forgotten_invoices.clone(),
        is_receipt_lost: link.is_receipt_forgotten,
    });
    note(workspace, partner, topic, &gap.unwrap_or_default())
}

/// Notes that a letter answers the shipment that `error` names, which we have lost.
pub(super) fn note_lost_shipment(
    workspace: &Workspace,
    partner: &Subject,
    topic: &str,
    error: &UserError,
) -> Result<()> {
    let gap = Gap {
        documents: error.values.get("number").into_iter().cloned().collect(),
        is_receipt_lost: false,
    };
    note(workspace, partner, topic, &gap)
}

/// The partner then learns that its letter is ignored.
pub(super) fn note_ignored(workspace: &Workspace, partner: &Subject, topic: &str) -> Result<()> {
    note(workspace, partner, topic, &Gap::default())
}

/// For our mailbag, by the partner's topic.
pub(super) fn found(workspace: &Workspace, partner: &Subject) -> Result<BTreeMap<String, Gap>> {
    let all = entries_of::<Gap>(workspace, NAMESPACE, partner)?;
    Ok(all.into_iter().take(MAX_LETTERS).collect())
}

/// Those that either firm has found, by our document.
pub(super) fn by_document(workspace: &Workspace, channel: &Channel) -> Result<BTreeMap<Subject, Gap>> {
    let mut all = BTreeMap::<Subject, Gap>::new();
    let mut add = |ours: Option<Subject>, gap: &Gap| {
        if let Some(ours) = ours {
            let known = all.entry(ours).or_default();
            known.documents.extend(gap.documents.iter().cloned());
            known.is_receipt_lost |= gap.is_receipt_lost;
        }
    };
    for (topic, gap) in found(workspace, &channel.partner)? {
        add(copy_of(workspace, &channel.partner, &topic)?, &gap);
    }
    for (topic, gap) in &channel.incoming.gaps {
        let is_ours = outbox::sent(workspace, &channel.partner, topic)?.is_some();
        add(topic.parse().ok().filter(|_| is_ours), gap);
    }
    Ok(all)
}
