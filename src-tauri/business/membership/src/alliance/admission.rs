//! Answers applicants and pending votes in one step, as a validator's operator. *Yes* votes for the members and for the
//! validators that they offer to run, and *member only* leaves the validators out. *No* votes against proposed changes
//! of validators; an applicant is declined without a record. To *vouch* is to state that a firm is a trader or
//! inspector.

use super::decisions::{self, Decision};
use super::joining_types::{DecisionAnswer, DecisionKind};
use super::validators::validator_change;
use super::{tally, tickets};
use base::error::{ErrorCode, Result, UserError};
use base::i18n;
use base::sort::IndirectSort;
use ledger::Subject;
use node::{Network, ValidatorDescriptor};
use systems::alliance::records::{MemberVote, MemberVoted, MemberVouched, ValidatorsProposed, ValidatorsVoted};
use systems::alliance::vouching::{VouchedRole, Vouchers};
use systems::{Payload, State};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::records::submit::{signed_from_receipts, submit_with_timeout};
use workspace::signing::sign;
use workspace::signing::types::SignResult;

/// The roles in which we vouch for the firms that we vote to admit.
#[derive(Clone, Copy)]
pub(crate) struct Vouching {
    pub(crate) trader: bool,
    pub(crate) inspector: bool,
}

/// Gives one answer to these pending decisions. Nothing is signed unless all of it can be.
pub(crate) fn decide(
    workspace: &Workspace,
    ids: &[String],
    answer: DecisionAnswer,
    vouching: Vouching,
) -> Result<SignResult> {
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    let network = workspace.network().ok_or(ErrorCode::NotInAnAlliance)?;
    let mut chosen = decisions::pending(workspace)?;
    chosen.retain(|decision| ids.contains(&decision.line.id));
    if let Some(id) = ids.iter().find(|id| chosen.iter().all(|one| one.line.id != **id)) {
        return Err(ErrorCode::ApplyGone.with("value", id));
    }
    for decision in &chosen {
        if let Some((party, _)) = decision.member_vote {
            tally::remember_name(workspace, party, &decision.line.name);
        }
    }
    let mut payloads = match answer {
        DecisionAnswer::No => votes_on_proposals(&chosen, false),
        DecisionAnswer::Yes => votes_for(workspace, network, &chosen, true)?,
        DecisionAnswer::MemberOnly => votes_for(workspace, network, &chosen, false)?,
    };
    let statements = vouch_for_admitted(workspace, &payloads, vouching)?;
    payloads.extend(statements);
    let mut signed = SignResult { records: Vec::new() };
    if !payloads.is_empty() {
        let records = sign::sign_payloads(workspace, &payloads)?;
        if let Some(problem) = sign::find_problems(workspace, &records)?.into_iter().next() {
            return Err(problem);
        }
        signed = signed_from_receipts(submit_with_timeout(workspace, records)?)?;
    } else if answer != DecisionAnswer::No {
        return Err(UserError::relayed("alliance.vote-unchanged"));
    }
    if answer == DecisionAnswer::No {
        let declined: Vec<String> = chosen.into_iter().flat_map(|decision| decision.codes).collect();
        if !declined.is_empty() {
            network.applications().review(&declined)?;
        }
    } else {
        // An applicant that came with our invitation for one of our partners is confirmed as that partner.
        for (partner, party) in chosen.iter().filter_map(|decision| decision.invited.as_ref()) {
            tickets::confirm(workspace, partner, *party)?;
        }
    }
    workspace.listeners.emit_session_changed();
    Ok(signed)
}

/// The records by which we vouch for the firms that these votes admit. They add roles and never withdraw one.
fn vouch_for_admitted(workspace: &Workspace, votes: &[Payload], vouching: Vouching) -> Result<Vec<Payload>> {
    let us = workspace.party();
    let mut statements = Vec::new();
    for vote in votes {
        let party = match vote {
            Payload::MemberVoted(vote) if vote.standing == MemberVote::Admitted => vote.party,
            _ => continue,
        };
        let vouchers = match workspace.pending().state(&Subject::member(&party))?.as_deref() {
            Some(State::Member(member)) => member.vouchers.clone(),
            _ => Vouchers::default(),
        };
        let before = MemberVouched {
            party,
            trader: vouchers.of(VouchedRole::Trader).contains(&us),
            inspector: vouchers.of(VouchedRole::Inspector).contains(&us),
        };
        let after = MemberVouched {
            party,
            trader: before.trader || vouching.trader,
            inspector: before.inspector || vouching.inspector,
        };
        if after != before {
            statements.push(Payload::MemberVouched(after));
        }
    }
    Ok(statements)
}

fn votes_on_proposals(chosen: &[Decision], approve: bool) -> Vec<Payload> {
    let proposals = chosen.iter().filter_map(|decision| decision.proposal);
    let vote = |proposal| Payload::ValidatorsVoted(ValidatorsVoted { proposal, approve });
    proposals.map(vote).collect()
}

/// Our votes for the members. `with_validators` also approves the open proposals, and makes one new proposal for all
/// candidates that have none.
fn votes_for(
    workspace: &Workspace,
    network: &Network,
    chosen: &[Decision],
    with_validators: bool,
) -> Result<Vec<Payload>> {
    // A colleague's device is not voted in. It needs a mandate, whose scope this call cannot choose.
    if chosen.iter().any(|decision| decision.line.kind == DecisionKind::Device) {
        return Err(ErrorCode::ApplyNeedsScope.into());
    }
    // A reason is public, so it never names an applicant, who may want to stay unlisted.
    let reason = i18n::translate(settings::language(&workspace.local_store)?, "joining.reason", &[]);
    let mut votes: Vec<_> = chosen.iter().filter_map(|decision| decision.member_vote).collect();
    votes.sort_unstable();
    votes.dedup();
    let mut payloads = Vec::new();
    for (party, standing) in votes {
        let reason = reason.clone();
        payloads.push(Payload::MemberVoted(MemberVoted {
            party,
            standing,
            reason,
        }));
    }
    if !with_validators {
        return Ok(payloads);
    }
    for candidate in chosen.iter().flat_map(|decision| &decision.candidates) {
        ensure_reachable(network, candidate)?;
    }
    payloads.extend(votes_on_proposals(chosen, true));
    let offers = chosen.iter().filter(|decision| decision.proposal.is_none());
    let candidates = offers.flat_map(|decision| &decision.candidates);
    let mut changes: Vec<_> = candidates.map(|candidate| validator_change(candidate, 1)).collect();
    changes.order_by_key(|change| change.key);
    if !changes.is_empty() {
        payloads.push(Payload::ValidatorsProposed(ValidatorsProposed { changes, reason }));
    }
    Ok(payloads)
}

/// Refuses an unreachable candidate, which could halt a small network: there every block needs the new validator, even
/// the block that would vote it out again.
fn ensure_reachable(network: &Network, candidate: &ValidatorDescriptor) -> Result<()> {
    if network.applications().can_reach(candidate) {
        return Ok(());
    }
    let address = candidate.addresses.first().map(ToString::to_string).unwrap_or_default();
    let mut error = ErrorCode::ApplyUnreachable.with("address", address);
    error.retry = true;
    Err(error.with("name", &candidate.name))
}
