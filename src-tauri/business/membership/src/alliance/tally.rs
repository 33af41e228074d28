//! Says where the votes on members and validators stand (their *tallies*), and which proposals have *lapsed*: they
//! expired, or another passed first. A lapsed proposal's changes are *outstanding* until they are made or proposed
//! again, and Home reminds its supporters of them.

use super::joining_types::DecisionKind;
use super::page::{party_name, validator_name};
use super::proposals::{ProposalHistory, TrackedProposal};
use super::readiness::readiness;
use super::tally_types::{ProposalResult, VoteOutcome, VoteResults, VoteTally};
use super::validators::{
    concentrates_weight, current_validators, endangers_quorum, member_vote_weight, quorum_weight, weight_of,
};
use crate::direct_exchange::parse_violation;
use base::convert::{any_language, saturating_u32};
use base::error::{ErrorCode, Result};
use ledger::{DAY_MILLIS, Hash, Party, Record, Subject, ValidatorSet};
use parking_lot::Mutex;
use serde_json::json;
use std::collections::BTreeMap;
use systems::alliance::records::{MemberVoted, ValidatorChange};
use systems::alliance::state::{MemberState, MemberStatus, is_operator};
use systems::shared::goods::LocalText;
use systems::{Payload, State};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::records::private::find_record;

/// How long a proposal is reported after its end: 30 days.
const REPORTED_MILLIS: i64 = 30 * DAY_MILLIS;
/// The local store's namespace for the lapsed proposals that were dismissed here, by RecordId.
const DISMISSED_NAMESPACE: &str = "dismissed-proposals";

/// The party's name, or else `fallback`, or else the end of its id.
pub(super) fn display_name(workspace: &Workspace, party: &Party, fallback: Option<&str>) -> Result<LocalText> {
    let id = party.to_string();
    let short = format!("…{}", id.get(id.len().saturating_sub(8)..).unwrap_or_default());
    party_name(workspace, party, Some(fallback.unwrap_or(&short)))
}

/// Changes of a set in one line, such as `+ Wien, − Graz`.
pub(super) fn describe_changes(
    workspace: &Workspace,
    set: &ValidatorSet,
    changes: &[ValidatorChange],
) -> Result<LocalText> {
    let mut parts = Vec::new();
    for change in changes {
        let known_as = set
            .get(&change.key)
            .map(|validator| validator_name(workspace, validator))
            .transpose()?;
        let known_as = known_as.as_ref().map(any_language).filter(|name| !name.is_empty());
        let proposed_as = change.seat.as_ref().map(|seat| seat.name.as_str());
        let name = display_name(workspace, &change.party, known_as.or(proposed_as))?;
        let name = any_language(&name);
        let is_new = set.get(&change.key).is_none();
        // Weight 0 removes a validator. A new one's weight is shown only if it is not the ordinary 1.
        parts.push(match (change.weight, is_new) {
            (0, _) => format!("− {name}"),
            (1, true) => format!("+ {name}"),
            (weight, true) => format!("+ {name} × {weight}"),
            (weight, false) => format!("{name} × {weight}"),
        });
    }
    Ok(LocalText::in_all_languages(&parts.join(", ")))
}

fn proposal_tally(workspace: &Workspace, proposal: &TrackedProposal) -> Result<VoteTally> {
    let is_open = proposal.outcome == VoteOutcome::Open;
    Ok(VoteTally {
        kind: DecisionKind::Proposal,
        name: describe_changes(workspace, &proposal.set, &proposal.body.changes)?,
        outcome: proposal.outcome,
        votes: is_open.then(|| saturating_u32(proposal.yes_weight)),
        needed: saturating_u32(quorum_weight(&proposal.set)),
        concentrates_weight: is_open && concentrates_weight(&proposal.set, &proposal.body.changes),
        endangers_quorum: is_open && endangers_quorum(workspace, &proposal.set, &proposal.body.changes),
    })
}

/// The names of the applicants that we have voted on since start-up. The deciding vote removes an application, and with
/// it the only other source of the name.
#[derive(Default)]
struct VotedNames(Mutex<BTreeMap<Party, String>>);

/// Keeps a firm's name for the tally of our vote on it.
pub(super) fn remember_name(workspace: &Workspace, party: Party, name: &LocalText) {
    let names = workspace.extension::<VotedNames>();
    names.0.lock().insert(party, any_language(name).to_owned());
}

/// The name under which a party has applied; it registers only after its admission.
fn applicant_name(workspace: &Workspace, party: &Party) -> Result<Option<String>> {
    let remembered = workspace.extension::<VotedNames>().0.lock().get(party).cloned();
    if remembered.is_some() {
        return Ok(remembered);
    }
    let Some(network) = workspace.network() else {
        return Ok(None);
    };
    let applicants = network.applications().pending()?.applicants;
    let applicant = applicants.iter().find(|applicant| applicant.party == *party);
    Ok(applicant.map(|applicant| any_language(&applicant.application.name).to_owned()))
}

fn member_tally(workspace: &Workspace, vote: &MemberVoted) -> Result<VoteTally> {
    let set = current_validators(&workspace.node)?;
    let member = match workspace.confirmed_state(&Subject::member(&vote.party))?.as_deref() {
        Some(State::Member(member)) => member.clone(),
        _ => MemberState::default(),
    };
    // A vote on a member never fails: it stays open until the member has the standing voted for.
    let is_open = member.standing != MemberStatus::from(vote.standing);
    let weight = weight_of(&set, |operator| member.vote_of(operator) == Some(vote.standing));
    let applied_as = applicant_name(workspace, &vote.party)?;
    Ok(VoteTally {
        kind: vote.standing.into(),
        name: display_name(workspace, &vote.party, applied_as.as_deref())?,
        outcome: if is_open {
            VoteOutcome::Open
        } else {
            VoteOutcome::Passed
        },
        votes: is_open.then(|| saturating_u32(weight)),
        needed: saturating_u32(member_vote_weight(&set, vote.standing)),
        endangers_quorum: false,
        concentrates_weight: false,
    })
}

fn is_recent(workspace: &Workspace, proposal: &TrackedProposal) -> bool {
    proposal.until.plus_millis(REPORTED_MILLIS) >= workspace.clock.now()
}

/// The outstanding changes of a proposal, unless it was dismissed here.
fn wanted_changes(
    workspace: &Workspace,
    history: &ProposalHistory,
    proposal: &TrackedProposal,
) -> Result<Vec<ValidatorChange>> {
    let dismissal = workspace
        .local_store
        .get(DISMISSED_NAMESPACE, &proposal.id.to_string())?;
    if dismissal.is_some() {
        return Ok(Vec::new());
    }
    Ok(history.outstanding(proposal))
}

/// Ends this computer's reminders of a lapsed proposal.
pub(super) fn dismiss_lapsed(workspace: &Workspace, id: &str) -> Result<()> {
    let history = ProposalHistory::read(workspace)?;
    let proposal = id.parse::<Hash>().ok().and_then(|id| history.find(&id));
    let Some(lapsed) = proposal.filter(|proposal| !history.outstanding(proposal).is_empty()) else {
        return Err(ErrorCode::ApplyGone.with("value", id));
    };
    workspace
        .local_store
        .put(DISMISSED_NAMESPACE, &lapsed.id.to_string(), &json!(true))?;
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// The open proposals and those that ended in the last 30 days, oldest first.
pub(super) fn proposal_results(workspace: &Workspace, history: &ProposalHistory) -> Result<Vec<ProposalResult>> {
    let mut results = Vec::new();
    for proposal in history.proposals.iter().filter(|one| is_recent(workspace, one)) {
        results.push(ProposalResult {
            id: proposal.id.to_string(),
            reason: proposal.body.reason.clone(),
            tally: proposal_tally(workspace, proposal)?,
            until: proposal.until.to_string(),
            outstanding: wanted_changes(workspace, history, proposal)?,
        });
    }
    Ok(results)
}

/// The tally to which a record belongs; `None` if it is no vote, or its proposal is not confirmed.
fn tally_of_record(workspace: &Workspace, history: &ProposalHistory, record: &Record) -> Result<Option<VoteTally>> {
    let proposal = match Payload::parse(record.kind(), record.body_json())? {
        Payload::MemberVoted(vote) => return member_tally(workspace, &vote).map(Some),
        Payload::ValidatorsProposed(_) => history.find(&record.id()),
        Payload::ValidatorsVoted(vote) => history.find(&vote.proposal),
        _ => None,
    };
    proposal.map(|proposal| proposal_tally(workspace, proposal)).transpose()
}

/// The tallies to which these records belong, and the proposals that have lapsed.
pub(super) fn vote_results(workspace: &Workspace, records: &[String]) -> Result<VoteResults> {
    let history = ProposalHistory::read(workspace)?;
    let rejected_records = workspace.node.rejected_records()?;
    let mut rejected = BTreeMap::new();
    let mut tallies = Vec::new();
    for id in records {
        let id: Hash = id
            .parse()
            .map_err(|_| ErrorCode::UnknownRecord.at("records").with("value", id))?;
        if let Some(record) = find_record(workspace, &id)? {
            tallies.extend(tally_of_record(workspace, &history, &record)?);
        } else if let Some(late) = rejected_records.iter().find(|one| one.record.id() == id) {
            rejected.insert(id.to_string(), parse_violation(&late.violation));
            tallies.extend(tally_of_record(workspace, &history, &late.record)?);
        }
    }
    let mut lapsed = proposal_results(workspace, &history)?;
    lapsed.retain(|result| !result.outstanding.is_empty());
    Ok(VoteResults {
        tallies,
        rejected,
        lapsed,
        readiness: readiness(workspace)?,
    })
}

/// Adds the lapsed proposals that we supported.
pub(super) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    if !workspace.is_alliance() || !is_operator(&workspace.party(), &current_validators(&workspace.node)?) {
        return Ok(());
    }
    let history = ProposalHistory::read(workspace)?;
    for proposal in history.proposals.iter().filter(|one| is_recent(workspace, one)) {
        let outstanding = wanted_changes(workspace, &history, proposal)?;
        if proposal.own_approval.is_some() && !outstanding.is_empty() {
            let mut entry = home_entry("decide-lapsed", None, Some(proposal.until.to_string()), &[]);
            let changes = describe_changes(workspace, &proposal.set, &outstanding)?;
            entry.names.insert("party".to_owned(), changes);
            home.now.push(entry);
        }
    }
    Ok(())
}
