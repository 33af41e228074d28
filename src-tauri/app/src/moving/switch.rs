//! Prepares the folder's data for the alliance's ledger, and ends the move after the switch.

use super::archive;
use super::copies::Pair;
use super::plan::{self, Plan};
use super::request::{self, FORMER_KEY, NAMESPACE};
use super::root_key::new_party;
use base::error::{ErrorCode, Result};
use goods::passport::{published, website};
use goods::supply_chain::former_labels::FormerNames;
use ledger::{Hash, Record, Subject};
use membership::alliance::local_state;
use node::{Keystore, LocalStore, PrivateFields, RecordSpool};
use serde_json::json;
use std::sync::Arc;
use systems::parties::records::Updated;
use systems::parties::sealed::profile_of;
use systems::{Payload, State, brought};
use workspace::alias::{self, Alias};
use workspace::keys::VOTE_KEY;
use workspace::open_ledger::Workspace;
use workspace::records::compose::Signer;
use workspace::records::submit::{sign_all, signed_from_receipts, submit_with_timeout};
use workspace::records::{details, profiles};
use workspace::signing::{review, sign};

/// The namespaces about the old network and its peers. `openings` is written anew.
const OF_OLD_NETWORK: [&str; 10] = [
    NAMESPACE,
    local_state::NAMESPACE,
    "applicants",
    "colleague-invitations",
    "desks",
    "documents-desks",
    "mail",
    "openings",
    "openings-desktops",
    "openings-due",
];

/// Whether a namespace of the local store stays. Without its queues, the mailbox sends all fields and firm-wide data.
fn stays(namespace: &str) -> bool {
    match namespace.split_once(' ').unwrap_or((namespace, "")) {
        ("mail-topic", topic) => topic != request::TOPIC && !topic.contains(".firm-"),
        (name, _) => !name.starts_with("mail-") && !OF_OLD_NETWORK.contains(&name),
    }
}

/// Decides the move, unless the closed old ledger has grown since the plan.
pub(crate) fn stage_files(old: &Workspace, mut plan: Plan, network: Hash) -> Result<()> {
    let follows = plan.follows;
    let has_grown = plan::record_count(&old.node)? != plan.seen || !(follows || old.node.outbox()?.is_empty());
    if has_grown || !old.node.rejected_records()?.is_empty() {
        return Ok(());
    }
    let unsent = sign_unsent(old, &mut plan, network)?;
    let party = new_party(old)?;
    let archive = plan.archive.take().ok_or(ErrorCode::KeysPartyUnseen)?;
    let identity = old.identity();
    let signer = Signer::new(old, &identity);
    archive.write(&old.path.join(node::MOVING_DIR), (!follows).then_some(&signer))?;
    drop(signer);
    let vote = old
        .keys()
        .as_mut()
        .filter(|keys| keys.has(VOTE_KEY) && !follows)
        .map(|keys: &mut Keystore| keys.get_or_create(VOTE_KEY));
    let complete = |store: LocalStore| -> Result<()> {
        store.put(local_state::NAMESPACE, local_state::PARTY_KEY, &json!(party))?;
        store.put(
            alias::NAME,
            alias::NAME,
            &json!((party != old.party()).then(|| old.party())),
        )?;
        if let Some(vote) = vote {
            // A vote names its network, so this key cannot contradict itself in the new one.
            store.put(local_state::NAMESPACE, node::FRESH_VOTE_MARKER, &json!(vote?))?;
        }
        if !follows {
            store.put(NAMESPACE, FORMER_KEY, &json!(website::firm_name(old)))?;
        }
        published::mark_all_outdated(&store)?;
        store.use_storage_key(old.local_store.storage_key())?;
        let fields = PrivateFields::new(party, Arc::new(store));
        for page in plan.confirmed.chunks(1_000) {
            let openings = page.iter().map(|pair| plan.copies.openings(old, pair));
            fields.save_own(&party, openings.collect::<Result<Vec<_>>>()?.concat())?;
        }
        Ok(())
    };
    node::stage_move(
        &old.path,
        &unsent,
        (stays, |text: &str| plan.copies.rewrite(text)),
        complete,
    )
}

/// Signs a colleague's outbox for the new network. It is judged there like any work that was done offline.
fn sign_unsent(old: &Workspace, plan: &mut Plan, network: Hash) -> Result<Vec<Record>> {
    let spool = RecordSpool::new()?;
    let mut unsent = Vec::new();
    for record in old.node.outbox()? {
        if plan.copies.0.contains_key(&brought::prefix(&record.id())) {
            continue;
        }
        plan.copies.derive(old, &record, None)?;
        for copy in sign_all(old, &old.identity(), &[plan.copies.draft(old, &record, network)?])? {
            plan.copies.add(&record, &copy);
            plan.confirmed.push(Pair {
                original: record.id(),
                copy: spool.write(&copy)?,
                is_confirmed: false,
            });
            unsent.push(copy);
        }
    }
    Ok(unsent)
}

/// After the switch, restates the profile: that ordinary record ends the move, and all later work waits behind it.
pub(crate) fn conclude(workspace: &Workspace) -> Result<()> {
    let Some(former) = workspace.local_store.get_as::<String>(NAMESPACE, FORMER_KEY)? else {
        return Ok(());
    };
    let us = Subject::party(&workspace.party());
    if matches!(workspace.pending().state(&us)?.as_deref(), Some(State::Party(firm)) if firm.moving) {
        let mut versions = profiles::confirmed_versions(&workspace.node, &us)?;
        let records = versions.iter_mut().map(|(record, payload)| (&*record, payload));
        profiles::open_with(records, |record| profiles::held_openings(workspace, record))?;
        let profile = versions.last().and_then(|(_, payload)| profile_of(payload));
        let profile = profile.ok_or(ErrorCode::KeysPartyUnseen)?.clone();
        let records = sign::sign_payloads(workspace, &[Payload::Updated(Updated { profile })])?;
        signed_from_receipts(submit_with_timeout(workspace, records)?)?;
    }
    // The firm's domain goes on vouching for the passports that it has published.
    let mut names: FormerNames = details::read(workspace, &us)?.unwrap_or_default();
    if names.0.insert(former) {
        let mut changes = vec![details::change(workspace, &us, &names)?];
        if let Some(party) = alias::former_party(workspace)? {
            changes.push(details::change(workspace, &us, &Alias { party })?);
        }
        review::sign_changes(workspace, changes)?;
    }
    archive::send(workspace)?;
    if !plan::firm(workspace)?.moving {
        workspace.local_store.delete(NAMESPACE, FORMER_KEY)?;
    }
    Ok(())
}
