//! Background thread of an alliance member: registers the firm once it is admitted, reports double votes, tracks the
//! validator set and refreshes offline evidence.

use super::{disclosed_goods, firm_sync, offline_evidence};
use crate::concurrent_edits;
use crate::sign_again::unattended;
use base::background::BackgroundTask;
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use goods::sightings;
use ledger::{DoubleVote, Subject};
use membership::alliance::connect::NodeOptions;
use membership::alliance::local_state::{NAMESPACE, PROFILE_KEY};
use membership::alliance::readiness::ReadinessLog;
use membership::alliance::{application, tickets, validator_watch, validators};
use membership::colleagues::invitations;
use membership::sealed;
use recall::cases::mail;
use std::sync::Weak;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::Duration;
use systems::Payload;
use systems::alliance::records::DoubleVoted;
use systems::parties::records::{Profile, Registered};
use workspace::device;
use workspace::open_ledger::Workspace;
use workspace::signing::sign;

/// Interval between ticks.
const TICK_INTERVAL: Duration = Duration::from_millis(250);
/// Ticks (two seconds) that each validator waits per predecessor in the set, so that only one of them reports a double
/// vote.
const REPORT_STAGGER_TICKS: usize = 8;
/// Ticks (five seconds) between refreshes of the offline evidence.
const EVIDENCE_REFRESH_TICKS: usize = 20;
/// Maximum number of double votes queued for reporting.
const MAX_QUEUED_OFFENCES: usize = 64;

/// Starts the thread.
pub(crate) fn start(workspace: Weak<Workspace>, node_options: NodeOptions) -> Result<BackgroundTask> {
    let disclosures = disclosed_goods::start(Weak::clone(&workspace))?;
    let firm_data = firm_sync::start(Weak::clone(&workspace))?;
    BackgroundTask::spawn("alliance", move |shutdown| {
        run(&workspace, node_options, shutdown);
        disclosures.stop();
        firm_data.stop();
    })
}

fn run(workspace: &Weak<Workspace>, node_options: NodeOptions, shutdown: &Receiver<()>) {
    let mut registered = false;
    let mut refresh_failed = false;
    let mut last_news = None;
    let mut sharing_failed = false;
    let mut offences: Vec<(DoubleVote, usize)> = Vec::new();
    let mut ticks = 0_usize;
    let mut last_exchange = 0;
    let mut evidence_height = None;
    let mut reachable = None;
    let mut readiness_log = ReadinessLog::default();
    while shutdown.recv_timeout(TICK_INTERVAL) == Err(RecvTimeoutError::Timeout) {
        let Some(workspace) = workspace.upgrade() else { return };
        if !registered {
            // A failure is retried on a later tick.
            registered = register_if_admitted(&workspace).unwrap_or(false);
        }
        let indexed_height = workspace.node.views_progress().0;
        if ticks.is_multiple_of(EVIDENCE_REFRESH_TICKS) && evidence_height != Some(indexed_height) {
            // A failure is retried on a later tick.
            evidence_height = offline_evidence::refresh(&workspace).is_ok().then_some(indexed_height);
        }
        if ticks.is_multiple_of(REPORT_STAGGER_TICKS) {
            warn_on_error("renew the device certificate", device::renew_certificate(&workspace));
            // A failure is retried on a later tick.
            let refreshed = validator_watch::refresh_validators(&workspace, node_options);
            let refreshed = refreshed.and(application::advance(&workspace, node_options));
            let refreshed = refreshed.and(invitations::admit(&workspace));
            let refreshed = refreshed.and(tickets::link_confirmed(&workspace));
            let refreshed = refreshed.and(readiness_log.update(&workspace));
            // A lasting failure is logged once.
            if !std::mem::replace(&mut refresh_failed, refreshed.is_err()) {
                warn_on_error("follow validator changes", refreshed);
            }
            // Without a quorum, or during a long search for a stamp, no new block triggers a UI update.
            let unstamped = workspace.network().map(node::Network::stamp_backlog);
            let outbox = unstamped.zip(workspace.node.metrics().outbox_len);
            let now = validators::reachable_validators(&workspace).ok().zip(outbox);
            if std::mem::replace(&mut reachable, now) != now {
                workspace.listeners.emit_session_changed();
            }
        }
        let news = (indexed_height, workspace.network().map(node::Network::exchange_version));
        if ticks.is_multiple_of(REPORT_STAGGER_TICKS) || last_news != Some(news) {
            last_news = Some(news);
            let caught_up = sealed::catch_up(&workspace).and(mail::catch_up(&workspace));
            let caught_up = caught_up.and(follow_buyers_recalls(&workspace));
            let caught_up = caught_up.and(concurrent_edits::catch_up(&workspace));
            let caught_up = caught_up.and(unattended::catch_up(&workspace));
            let caught_up = caught_up.and(partner_files::members::catch_up(&workspace));
            let caught_up = caught_up.and(super::restored_main::report(&workspace));
            if !std::mem::replace(&mut sharing_failed, caught_up.is_err()) {
                warn_on_error("exchange profiles, erasures, recalls and edits", caught_up);
            }
        }
        ticks = ticks.wrapping_add(1);
        if let Some(network) = workspace.network() {
            if network.exchange_version() != last_exchange {
                last_exchange = network.exchange_version();
                warn_on_error("take in sightings", sightings::members::take_in(&workspace));
                workspace.listeners.emit_session_changed();
            }
            let delay = report_delay_ticks(&workspace).unwrap_or_default();
            offences.extend(network.take_offences().into_iter().map(|proof| (proof, delay)));
            offences.truncate(MAX_QUEUED_OFFENCES);
        }
        offences.retain_mut(|(proof, ticks)| match ticks.checked_sub(1) {
            Some(left) => {
                *ticks = left;
                true
            }
            None => !report_double_vote(&workspace, proof).unwrap_or(false),
        });
    }
}

/// Ticks to wait before reporting a double vote, by our position in the validator set.
fn report_delay_ticks(workspace: &Workspace) -> Result<usize> {
    let party = workspace.party();
    let set = validators::current_validators(&workspace.node)?;
    let validators = set.validators();
    let position = validators.iter().position(|validator| validator.party == party);
    Ok(position.unwrap_or(validators.len()) * REPORT_STAGGER_TICKS)
}

/// Registers the firm with the profile given when it joined, as soon as it is admitted. Returns true once it is
/// registered.
fn register_if_admitted(workspace: &Workspace) -> Result<bool> {
    let Some(profile) = workspace.local_store.get(NAMESPACE, PROFILE_KEY)? else {
        return Ok(true);
    };
    let party = workspace.party();
    if workspace.node.entry(&Subject::party(&party))?.is_some() {
        workspace.local_store.delete(NAMESPACE, PROFILE_KEY)?;
        workspace.listeners.emit_session_changed();
        return Ok(true);
    }
    // Blocks that are still being synced may contain our registration.
    if !validators::is_synced(workspace)? {
        return Ok(false);
    }
    let profile: Profile = base::json::from_value(profile).map_err(UserError::bad_reply)?;
    submit_once(workspace, Payload::Registered(Registered { profile }))?;
    // Done only once the record is confirmed.
    Ok(false)
}

/// Reports a double vote. Returns true once it is recorded or can no longer be recorded.
fn report_double_vote(workspace: &Workspace, proof: &DoubleVote) -> Result<bool> {
    let listed = workspace.node.entry(&Subject::validator(proof.key()))?.is_some();
    match submit_once(workspace, Payload::DoubleVoted(DoubleVoted { proof: proof.clone() })) {
        Err(error)
            if error.code == ErrorCode::AllianceOffenceKnown || error.code == ErrorCode::AllianceOffencesFull =>
        {
            Ok(true)
        }
        Err(error) if error.code == ErrorCode::AllianceNotAValidator && !listed => Ok(true),
        other => other.map(|()| false),
    }
}

/// Submits the payload unless a record of the same kind is already pending.
fn submit_once(workspace: &Workspace, payload: Payload) -> Result<()> {
    let kind = payload.kind();
    let is_pending = workspace.node.outbox()?.iter().any(|record| *record.kind() == kind);
    if is_pending {
        return Ok(());
    }
    sign::submit_if_valid(workspace, payload)
}

fn follow_buyers_recalls(workspace: &Workspace) -> Result<()> {
    if membership::parties::mandates::require_root(workspace).is_err() {
        return Ok(());
    }
    recall::cases::responsible_buyers::catch_up(workspace)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::app::{App, Options};
    use crate::testing::{call_ok, test_profile};
    use ledger::{Hash, SecretKey, SignedVote, VoteKind};
    use membership::alliance::setup;
    use node::{DataFolder, KeyLock, Keystore};
    use serde_json::json;
    use test_support::{TempFolder, wait_until};
    use workspace::keys;

    fn signed_vote(key: &SecretKey, network: &Hash, block: u8) -> SignedVote {
        let mut vote = SignedVote {
            block: Some(Hash([block; 32])),
            height: 1,
            key: key.public(),
            kind: VoteKind::Prevote,
            round: 0,
            signature: [0; 64],
        };
        vote.signature = key.sign(&vote.signed_bytes(network));
        vote
    }

    #[test]
    fn validator_registers_itself_and_reports_double_vote_once() {
        let folder = TempFolder::new("background");
        let lock = KeyLock::Passphrase("correct horse".to_owned());
        let data_folder = DataFolder::open(&folder.0).unwrap();
        let descriptor = setup::create_validator(&data_folder, &lock, "Alone", "127.0.0.1:1").unwrap();
        let invitation = setup::create_network("Alone", vec![descriptor]).unwrap();
        let local_store = node::LocalStore::open(&data_folder).unwrap();
        let profile = serde_json::from_value(test_profile()).unwrap();
        setup::join(
            &data_folder,
            &local_store,
            &lock,
            &invitation,
            setup::JoinAs::New(&profile),
        )
        .unwrap();
        let keys = Keystore::open(&data_folder, &lock).unwrap();
        let network = invitation.genesis.network();
        let key = keys.get(keys::VOTE_KEY).unwrap();
        let proof = DoubleVote::of_votes(signed_vote(key, &network, 1), signed_vote(key, &network, 2));
        drop((data_folder, local_store, keys));
        let node_options = NodeOptions {
            port: Some(0),
            ..Default::default()
        };
        let app = App::open_with(
            Options {
                data: Some(folder.0.clone()),
            },
            node_options,
        )
        .unwrap();
        call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }));
        let workspace = app.workspace().unwrap();
        let party = Subject::party(&workspace.party());
        wait_until("it registers by itself", || {
            workspace.node.entry(&party).unwrap().is_some()
        });
        wait_until("the double vote is recorded", || {
            report_double_vote(&workspace, &proof).unwrap()
        });
        let page = call_ok(&app, json!({ "call": "network" }));
        let offences = page["validators"][0]["offences"].as_array().unwrap();
        assert_eq!((offences.len(), &offences[0]["kind"]), (1, &json!("prevote")));
    }
}
