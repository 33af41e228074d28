//! Open networks, to which anybody may write records that carry a proof of work (a *stamp*): founding one, the
//! difficulty of its stamps, and the progress of stamping.

use super::page::party_name;
use super::types::{DifficultyVoteLine, StampStatus, StampingProgress};
use super::validators::current_validators;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::Payload;
use systems::alliance::records::{DEFAULT_DIFFICULTY, DifficultyVoted};
use systems::alliance::stamp_policy;
use systems::alliance::state::{StampPolicy, is_operator};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;

/// The validated record that opens a new network to anybody; `None` unless `open` is set.
pub fn opening_payload(open: Option<bool>, difficulty: Option<u32>) -> Result<Option<Payload>> {
    match (open.unwrap_or(false), difficulty) {
        (false, None) => Ok(None),
        (false, Some(_)) => Err(ErrorCode::AllianceNotOpen.at("difficulty")),
        (true, difficulty) => {
            let difficulty = difficulty.unwrap_or(DEFAULT_DIFFICULTY);
            let payload = Payload::DifficultyVoted(DifficultyVoted { difficulty });
            Ok(Some(Payload::parse(&payload.kind(), &payload.body().to_string())?))
        }
    }
}

/// The stamp policy; `None` unless the ledger shows that the network is open.
pub fn policy(workspace: &Workspace) -> Result<Option<StampPolicy>> {
    let entry = workspace.node.entry(&Subject::validators())?;
    Ok(entry.and_then(|entry| stamp_policy(&entry.state).cloned()))
}

/// How long this machine takes on average to stamp an ordinary record, in milliseconds.
pub(super) fn millis_per_record(difficulty: u32) -> u32 {
    let millis = node::stamping_time(difficulty, 0).as_millis().max(1);
    u32::try_from(millis).unwrap_or(u32::MAX)
}

/// The difficulty and the votes on it.
pub(super) fn status(workspace: &Workspace) -> Result<Option<StampStatus>> {
    let Some(policy) = policy(workspace)? else {
        return Ok(None);
    };
    let mut votes = Vec::new();
    for vote in &policy.votes {
        votes.push(DifficultyVoteLine {
            party: vote.party.to_string(),
            name: party_name(workspace, &vote.party, None)?,
            difficulty: vote.difficulty,
        });
    }
    Ok(Some(StampStatus {
        difficulty: policy.difficulty,
        millis: millis_per_record(policy.difficulty),
        votes,
    }))
}

/// What is left to stamp; `None` if nothing is.
pub fn progress(workspace: &Workspace) -> Result<Option<StampingProgress>> {
    let backlog = workspace.network().map(node::Network::stamp_backlog);
    let Some(backlog) = backlog.filter(|backlog| backlog.records > 0) else {
        return Ok(None);
    };
    Ok(policy(workspace)?.map(|policy| StampingProgress {
        records: saturating_u32(backlog.records as u64),
        seconds: saturating_u32(node::stamping_time(policy.difficulty, backlog.bytes as u64).as_secs() + 1),
    }))
}

/// Asks an operator for its vote while others want another difficulty.
pub(super) fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let us = workspace.party();
    let is_asked = policy(workspace)?.is_some_and(|policy| !policy.votes.is_empty() && policy.vote_of(&us).is_none());
    if is_asked && is_operator(&us, &current_validators(&workspace.node)?) {
        home.now.push(home_entry("decide-difficulty", None, None, &[]));
    }
    Ok(())
}
