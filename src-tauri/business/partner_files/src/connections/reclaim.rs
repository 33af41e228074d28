//! Lets a restored firm *reclaim* its documents. The partner keeps the carbon copy of each topic's newest letter. Its
//! receipts show the restored firm which letters it has forgotten, and it returns their copies on request.
//!
//! Until a person has reviewed them, only recalls pass. Other letters would replace the copies at the partner, or enter
//! here a second time what they hold.

use super::channel::Channel;
use super::mailbag::{COPY_PREFIX, Letter, MAX_LETTERS, Mailbag, RECALL_PREFIX};
use super::{envelope, inbox, key_of, outbox};
use crate::carbon_copies::{self, CopiedRecord, returned};
use crate::packed;
use base::convert::parse_subject;
use base::error::Result;
use ledger::{DAY_MILLIS, Hash};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use workspace::backup::restores;
use workspace::backup::successor::is_only_validator;
use workspace::open_ledger::Workspace;

/// Local store namespace of the partners' sealed carbon copies, by topic.
pub(super) const KEPT_NAMESPACE: &str = "letters-carbon-copies";
/// Local store namespace of the hash of the details that our last carbon copy of each document has.
pub(super) const COPIED_NAMESPACE: &str = "letters-copied-details";
/// A partner that notices a loss later than this enters its documents by hand.
const KEPT_MILLIS: i64 = 90 * DAY_MILLIS;
/// Of one sealed copy. No further one is added to a mailbag that returns as much.
const MAX_COPY_BYTES: usize = 1 << 20;

/// How far a restored firm is with one partner.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Reclaim {
    /// The ids of the letters whose copies we ask for; none until we have read a mailbag.
    wanted: Option<BTreeSet<String>>,
    answered: BTreeSet<String>,
}

/// The sealed carbon copy for a letter about a document or recall.
pub(super) fn carbon_copy(workspace: &Workspace, channel: &Channel, topic: &str) -> Result<Option<String>> {
    // Other validators give back all that a restore loses.
    if !is_only_validator(workspace)? {
        return Ok(None);
    }
    let records = match topic.strip_prefix(RECALL_PREFIX) {
        Some(recall) => carbon_copies::of_recall(workspace, recall, channel.first_height)?,
        None => {
            let document = parse_subject(topic)?;
            let details = json!(carbon_copies::details_hash(workspace, &document)?);
            (workspace.local_store).put(COPIED_NAMESPACE, &key_of(&channel.partner, topic), &details)?;
            carbon_copies::of_document(workspace, &document, channel.first_height)?
        }
    };
    if records.is_empty() {
        return Ok(None);
    }
    let sealed = envelope::seal_to_self(&packed::pack(&records)?, &channel.keys()?)?;
    Ok(Some(sealed).filter(|sealed| sealed.len() <= MAX_COPY_BYTES))
}

/// Whether a document has details that its last carbon copy lacks.
pub(super) fn is_copy_outdated(workspace: &Workspace, channel: &Channel, document: &str) -> Result<bool> {
    if !is_only_validator(workspace)? || !channel.writers.is_partner_current() {
        return Ok(false);
    }
    let copied = (workspace.local_store).get_as(COPIED_NAMESPACE, &key_of(&channel.partner, document))?;
    Ok(copied != Some(carbon_copies::details_hash(workspace, &parse_subject(document)?)?))
}

/// The version and letter of a document's carbon copy alone.
pub(super) fn copy_letter(workspace: &Workspace, channel: &Channel, document: &str) -> Result<Option<(Hash, Letter)>> {
    let copy = carbon_copy(workspace, channel, document)?.filter(|_| channel.writers.is_partner_current());
    Ok(copy.map(|copy| {
        let version = Hash::of(copy.as_bytes());
        let letter = Letter {
            carbon_copy: Some(copy),
            copy_version: Some(version),
            ..Letter::empty(format!("{COPY_PREFIX}{document}"))
        };
        (version, letter)
    }))
}

/// Takes the carbon copies out of a partner's new letters, and keeps them.
pub(super) fn keep_copies(workspace: &Workspace, letters: &mut [(String, Letter)]) -> Result<()> {
    let mut copies = Vec::new();
    for (key, letter) in letters {
        let copy = letter.carbon_copy.take().filter(|copy| copy.len() <= MAX_COPY_BYTES);
        copies.extend(copy.map(|copy| (key.clone(), json!(copy))));
    }
    if copies.is_empty() {
        return Ok(());
    }
    Ok(workspace.local_store.put_all(KEPT_NAMESPACE, copies.into_iter())?)
}

pub(super) fn drop_old_copies(workspace: &Workspace) -> Result<()> {
    let before = workspace.clock.now().plus_millis(-KEPT_MILLIS);
    Ok(workspace.local_store.delete_older(KEPT_NAMESPACE, before)?)
}

/// For our mailbag: the copies that the partner asks for, by the id of their letter. `None` says that we have none.
pub(super) fn copies_to_return(workspace: &Workspace, channel: &Channel) -> Result<BTreeMap<String, Option<String>>> {
    let mut copies = BTreeMap::new();
    if channel.incoming.wanted.is_empty() {
        return Ok(copies);
    }
    let topics = inbox::topics_by_id(workspace, &channel.partner)?;
    let mut size = 0;
    for id in &channel.incoming.wanted {
        let key = topics.get(id).map(|topic| key_of(&channel.partner, topic));
        let copy = key.map(|key| workspace.local_store.get_as::<String>(KEPT_NAMESPACE, &key));
        let copy = copy.transpose()?.flatten();
        size += copy.as_ref().map_or(0, String::len);
        copies.insert(id.clone(), copy);
        if size >= MAX_COPY_BYTES {
            break;
        }
    }
    Ok(copies)
}

/// Begins to reclaim, after this computer has gone back in time. Its unsent letters may have been replaced long ago.
pub(super) fn begin(workspace: &Workspace, channel: &mut Channel) -> Result<()> {
    outbox::discard_unsent(workspace, &channel.partner)?;
    channel.reclaim = is_only_validator(workspace)?.then(Reclaim::default);
    channel.incoming.etag = None;
    channel.incoming.hash = None;
    Ok(())
}

/// Asks a partner again after its own restore, which may have brought back copies that it lacked when we last asked.
pub(super) fn resume(workspace: &Workspace, channel: &mut Channel) -> Result<()> {
    if is_only_validator(workspace)? && !restores::lost_periods(workspace)?.is_empty() {
        channel.reclaim = Some(Reclaim::default());
    }
    Ok(())
}

/// For our mailbag.
pub(super) fn wanted(channel: &Channel) -> BTreeSet<String> {
    let wanted = channel
        .reclaim
        .iter()
        .flat_map(|reclaim| reclaim.wanted.iter().flatten());
    wanted.cloned().collect()
}

/// Whether the partner may have documents that have yet to come back.
pub(super) fn awaits_copies(channel: &Channel) -> bool {
    let awaits = |reclaim: &Reclaim| reclaim.wanted.as_ref().is_none_or(|wanted| !wanted.is_empty());
    channel.reclaim.as_ref().is_some_and(awaits)
}

/// Whether only recalls may be written and entered.
pub(super) fn holds_letters(workspace: &Workspace, channel: &Channel) -> Result<bool> {
    Ok(awaits_copies(channel) || !returned::unreviewed(workspace)?.is_empty())
}

/// Notes what the partner's mailbag asks for, takes what it returns, and finds what else we have forgotten.
pub(super) fn follow(workspace: &Workspace, channel: &mut Channel, bag: &Mailbag) -> Result<()> {
    if channel.incoming.wanted != bag.wanted {
        channel.incoming.wanted.clone_from(&bag.wanted);
        channel.outgoing.posted = None;
    }
    let asked = wanted(channel);
    let keys = channel.keys()?;
    let Some(reclaim) = &mut channel.reclaim else {
        return Ok(());
    };
    let answers = Vec::from_iter(bag.returned.iter().filter(|(id, _)| asked.contains(*id)));
    let mut records = Vec::<CopiedRecord>::new();
    for sealed in answers.iter().filter_map(|(_, sealed)| sealed.as_ref()) {
        // What we have not sealed ourselves counts as no copy.
        if let Some(frame) = envelope::open_from_self(sealed, &keys) {
            records.extend(packed::unpack::<Vec<CopiedRecord>>(&frame)?);
        }
    }
    returned::keep(workspace, records)?;
    reclaim.answered.extend(answers.into_iter().map(|(id, _)| id.clone()));

    let known = outbox::sent_ids(workspace, &channel.partner)?;
    // Releases up to 0.5.0 name no writer, and keep no copies.
    let held = bag.receipts.keys().filter(|_| bag.writer.is_some());
    let forgotten = held.filter(|id| !known.contains(*id) && !reclaim.answered.contains(*id));
    let forgotten = BTreeSet::from_iter(forgotten.take(MAX_LETTERS).cloned());
    // A mailbag from before the partner knew of the restore may lack the receipts for the last letters.
    let is_done = forgotten.is_empty() && (bag.writer.is_none() || channel.writers.is_followed());
    if forgotten != asked {
        channel.outgoing.posted = None;
        channel.active = workspace.clock.now();
    }
    reclaim.wanted = Some(forgotten);
    if is_done {
        channel.reclaim = None;
    }
    Ok(())
}
