//! Obtains evidence for an audience from the validators, and keeps a copy without private fields for use offline.

use super::recalls;
use crate::open_ledger::Workspace;
use crate::records::private;
use base::error::{ErrorCode, Result, UserError};
use ledger::disclosure::{Audience, Disclosure};
use ledger::{Opening, Subject};
use node::NodeError;
use serde_json::json;
use systems::projection::{AttestedFacts, NoticeKind};
use systems::{HasSubjectType, SubjectType};

/// The local store's namespace for the disclosures that are kept: those made for us, and those in our passports.
const OURS: &str = "disclosures";
/// That for the disclosures made for others.
const OTHERS: &str = "disclosures-for-others";
/// How many of the latter are kept, newest first.
const MAX_FOR_OTHERS: u32 = 256;

fn store_key(workspace: &Workspace, subject: &Subject, audience: &Audience) -> (&'static str, String) {
    let us = workspace.party();
    let has_passport =
        subject.owner() == Some(us) && matches!(subject.subject_type(), SubjectType::Product | SubjectType::Lot);
    let is_ours = *audience == Audience::Party(us) || (*audience == Audience::Public && has_passport);
    (if is_ours { OURS } else { OTHERS }, format!("{subject} {audience}"))
}

/// Asks the validators for a disclosure, which the node verifies, and stores it.
pub fn fetch(workspace: &Workspace, subject: &Subject, audience: &Audience) -> Result<Disclosure, NodeError> {
    let bytes = workspace.node.disclosure(subject, audience, Vec::new())?;
    let file = Disclosure::parse(&bytes).map_err(|_| NodeError::NotAttested)?;
    // A solo ledger attests by itself.
    if workspace.is_alliance() {
        let store = &workspace.local_store;
        let (space, key) = store_key(workspace, subject, audience);
        store.put(space, &key, &json!(String::from_utf8_lossy(&bytes)))?;
        if space == OTHERS {
            let keys = store.newest_keys(space, u32::MAX)?.into_iter();
            store.delete_all(space, keys.skip(MAX_FOR_OTHERS as usize))?;
        }
    }
    Ok(file)
}

/// The disclosure that was last fetched, however old.
pub fn stored(workspace: &Workspace, subject: &Subject, audience: &Audience) -> Result<Option<Disclosure>> {
    let (space, key) = store_key(workspace, subject, audience);
    let text = workspace.local_store.get(space, &key)?;
    let bytes = text.as_ref().and_then(|text| text.as_str()).map(str::as_bytes);
    // It may be damaged, or restored from the backup of another ledger.
    let trust = ledger::Trust::Expect(workspace.node.anchor());
    let bytes = bytes.filter(|bytes| ledger::verify(bytes, &trust, None).verdict() == ledger::Verdict::Accepted);
    Ok(bytes.and_then(|bytes| Disclosure::parse(bytes).ok()))
}

/// Deletes a stored disclosure that is known to be out of date.
pub fn discard(workspace: &Workspace, subject: &Subject, audience: &Audience) -> Result<()> {
    let (space, key) = store_key(workspace, subject, audience);
    Ok(workspace.local_store.delete(space, &key)?)
}

/// Evidence for an audience, with those of `openings` that it may read. If the validators cannot attest now, a stored
/// file serves, unless it lacks something that is known here.
pub fn build(
    workspace: &Workspace,
    subject: &Subject,
    audience: &Audience,
    mut openings: Vec<Opening>,
) -> Result<Vec<u8>> {
    let mut file = match fetch(workspace, subject, audience) {
        Ok(file) => file,
        Err(error @ (NodeError::Unreachable | NodeError::NotAttested)) => match stored(workspace, subject, audience)? {
            Some(file) if is_current(workspace, &file)? => file,
            _ if workspace.is_locked() => return Err(ErrorCode::Locked.into()),
            _ if matches!(error, NodeError::NotAttested) => return Err(error.into()),
            _ => {
                return Err(UserError {
                    retry: true,
                    ..ErrorCode::ExportUnreachable.into()
                });
            }
        },
        Err(error) => return Err(error.into()),
    };
    openings.retain(|opening| !private::is_internal(opening));
    file.openings = workspace.node.openings_for(&file, &openings);
    file.to_bytes().map_err(UserError::bad_reply)
}

/// Whether a disclosure reflects all the records and recalls that are known here.
fn is_current(workspace: &Workspace, file: &Disclosure) -> Result<bool> {
    let Ok(facts) = AttestedFacts::of(&file.statement) else {
        return Ok(false);
    };
    let goods = facts.goods.iter().map(|goods| &goods.subject);
    let shipments = facts.shipments.iter().map(|shipment| &shipment.subject);
    let deals = facts.deals.iter().map(|deal| &deal.subject);
    let shown: Vec<Subject> = goods.chain(shipments).chain(deals).cloned().collect();
    for subject in &shown {
        let entry = workspace.node.entry(subject)?;
        if entry.is_some_and(|entry| entry.changed > file.head.height) {
            return Ok(false);
        }
    }
    // A hidden recall has no id and only a day, so recalls are also counted.
    let known = recalls::collect_recalls(workspace, &shown)?;
    let stated = facts.notices.iter().filter(|notice| notice.kind == NoticeKind::Recall);
    let as_of = file.head.time.to_string();
    Ok(known.len() <= stated.count() && known.iter().all(|recall| recall.since <= as_of))
}
