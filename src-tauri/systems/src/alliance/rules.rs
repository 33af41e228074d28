//! Validates governance records against the state, and checks that a record's author is an alliance member.

use super::records::{
    DifficultyVoted, DoubleVoted, MemberVoted, MemberVouched, ValidatorChange, ValidatorsProposed, ValidatorsVoted,
};
use super::state::{self, MAX_OFFENCES, MemberState, MemberStatus, ValidatorState, ValidatorsState, is_operator};
use super::vouching::VouchedRole;
use crate::shared::context::{BlockContext, Context, RecordMeta, Result, Rule, Violation, require};
use crate::shared::rules::rule;
use crate::{Payload, State};
use ledger::{Profile, Subject, ValidatorSet};

/// Maximum size of a proposed validator set. With 40 the set takes 6,000 of the state's 16,384 bytes; a proposal of 8
/// changes takes 1,400, plus 59 per voting operator, so 40 firms may have two such proposals open, and 14 firms four.
/// (40 validators, with 4 times 39 votes a block, is also the practical limit for committees of this kind.)
pub(crate) const MAX_VALIDATORS: usize = 40;
/// Maximum number of open proposals.
pub(crate) const MAX_OPEN_PROPOSALS: usize = 4;
/// Bytes that one operator's vote takes in the state of the set: a did:key, its quotation marks and a comma.
const VOTE_BYTES: usize = 59;
/// Bytes of one operator's vote on the difficulty.
const DIFFICULTY_VOTE_BYTES: usize = 85;
/// The last block in which a network can be made open: the one after its founder's registration.
const LAST_OPENING_HEIGHT: u64 = 2;

fn member_state<'a>(subject: &Subject, ctx: &Context<'a>) -> Option<&'a MemberState> {
    match ctx.state(subject) {
        Some(State::Member(member)) => Some(member),
        _ => None,
    }
}

fn validators_state<'a>(ctx: &Context<'a>) -> Option<&'a ValidatorsState> {
    match ctx.state(&Subject::validators()) {
        Some(State::Validators(validators)) => Some(validators),
        _ => None,
    }
}

/// Checks that the author is a member: `membership` is its `alliance:member/…`, `set` is `alliance:validators`. Every
/// party passes in a solo network whose validators were never voted on, and in an open one unless it is suspended.
pub(crate) fn require_membership(
    meta: &RecordMeta<'_>,
    membership: &Subject,
    set: &Subject,
    ctx: &Context<'_>,
) -> Result<()> {
    let governed = ctx.alliance.profile == Profile::Alliance || ctx.state(set).is_some();
    if !governed || is_operator(meta.party, &ctx.alliance.validators) {
        return Ok(());
    }
    match member_state(membership, ctx).map(|member| member.standing) {
        Some(current) if current.may_submit() => Ok(()),
        Some(MemberStatus::Suspended) => Err(Violation::new("alliance.suspended", "party")),
        _ if ctx.state(set).and_then(state::stamp_policy).is_some() => Ok(()),
        _ => Err(Violation::new("alliance.not-a-member", "party")),
    }
}

/// Validates a governance record against the current state.
pub(crate) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    match payload {
        Payload::MemberVoted(record) => check_member_vote(meta, record, ctx),
        Payload::MemberVouched(record) => check_vouching(meta, record, ctx),
        Payload::ValidatorsProposed(record) => check_proposal(meta, record, payload, ctx),
        Payload::ValidatorsVoted(record) => check_proposal_vote(meta, record, ctx),
        Payload::DoubleVoted(record) => check_double_vote(meta, record, ctx),
        Payload::DifficultyVoted(record) => check_difficulty_vote(meta, record, ctx),
        _ => Ok(()),
    }
}

fn require_operator(meta: &RecordMeta<'_>, ctx: &Context<'_>) -> Result<()> {
    require(
        is_operator(meta.party, &ctx.alliance.validators),
        "alliance.operator-only",
        "party",
    )
}

fn check_member_vote(meta: &RecordMeta<'_>, record: &MemberVoted, ctx: &Context<'_>) -> Result<()> {
    require_operator(meta, ctx)?;
    let member = member_state(&Subject::member(&record.party), ctx);
    let before = member.and_then(|member| member.vote_of(meta.party));
    let current = member.map_or(MemberStatus::Proposed, |member| member.standing);
    // An operator withdraws its earlier vote by voting for the current status.
    let wanted = before.map_or(current, MemberStatus::from);
    require(
        wanted != MemberStatus::from(record.standing),
        "alliance.vote-unchanged",
        "standing",
    )
}

fn check_vouching(meta: &RecordMeta<'_>, record: &MemberVouched, ctx: &Context<'_>) -> Result<()> {
    require_operator(meta, ctx)?;
    require(record.party != *meta.party, "alliance.vouch-self", "party")?;
    let member = member_state(&Subject::member(&record.party), ctx);
    let vouches = |role| member.is_some_and(|member| member.vouchers.of(role).contains(meta.party));
    let is_change =
        record.trader != vouches(VouchedRole::Trader) || record.inspector != vouches(VouchedRole::Inspector);
    require(is_change, "alliance.vouch-unchanged", "")
}

fn check_proposal(
    meta: &RecordMeta<'_>,
    record: &ValidatorsProposed,
    payload: &Payload,
    ctx: &Context<'_>,
) -> Result<()> {
    require_operator(meta, ctx)?;
    let in_force = &ctx.alliance.validators;
    let known = validators_state(ctx);
    for (i, change) in record.changes.iter().enumerate() {
        check_change(in_force, change, known.is_none())
            .map_err(|violation| violation.with_prefix(&format!("changes.{i}")))?;
    }
    let size = state::apply_changes(in_force, &record.changes).len();
    if !(1..=MAX_VALIDATORS).contains(&size) {
        return Err(Violation::new("alliance.set-size", "changes").with("most", MAX_VALIDATORS));
    }
    let empty = ValidatorsState::default();
    let before = known.unwrap_or(&empty);
    require(!before.is_pending(in_force), "alliance.change-pending", "")?;
    let mut open = before.proposals.iter().filter(|one| one.is_open(ctx.time));
    require(open.all(|one| one.by != *meta.party), "alliance.proposal-open", "")?;
    let after = before.next_state(meta, payload, &block_context(ctx));
    let fits =
        after.proposals.len() <= MAX_OPEN_PROPOSALS && worst_case_bytes(after, in_force) <= ledger::limits::STATE_BYTES;
    require(fits, "alliance.proposals-full", "")
}

/// Checks that the change has an effect and does not move a key to another party. The `first` proposal on a ledger may
/// only add an endpoint; membership is enforced from then on.
fn check_change(set: &ValidatorSet, change: &ValidatorChange, first: bool) -> Result<()> {
    match set.get(&change.key) {
        None => require(change.weight > 0, "alliance.validator-unknown", "key"),
        Some(current) => {
            require(current.party == change.party, "alliance.validator-party", "party")?;
            let is_change = current.weight != change.weight || (first && change.seat.is_some());
            require(is_change, "alliance.change-nothing", "weight")
        }
    }
}

const fn block_context<'a>(ctx: &Context<'a>) -> BlockContext<'a> {
    BlockContext {
        height: ctx.height,
        time: ctx.time,
        alliance: ctx.alliance,
    }
}

/// The size of the state once every operator has voted on every proposal.
fn worst_case_bytes(state: ValidatorsState, set: &ValidatorSet) -> usize {
    let mut operators: Vec<_> = set.validators().iter().map(|validator| validator.party).collect();
    operators.sort_unstable();
    operators.dedup();
    let voted = |yes: usize, no: usize| operators.len().saturating_sub(yes + no);
    let missing: usize = state
        .proposals
        .iter()
        .map(|one| voted(one.yes.len(), one.no.len()))
        .sum();
    let on_difficulty = state.stamps.as_ref().map_or(0, |policy| voted(policy.votes.len(), 0));
    State::Validators(state).to_canonical().len() + missing * VOTE_BYTES + on_difficulty * DIFFICULTY_VOTE_BYTES
}

/// Those who joined an alliance, or filled a ledger of their own, did so on other terms: it never becomes open.
fn check_difficulty_vote(meta: &RecordMeta<'_>, record: &DifficultyVoted, ctx: &Context<'_>) -> Result<()> {
    require_operator(meta, ctx)?;
    let known = validators_state(ctx);
    if let Some(policy) = known.and_then(|validators| validators.stamps.as_ref()) {
        // A vote for the difficulty in force opposes the others' votes, or withdraws the operator's own.
        let is_moot = policy.votes.is_empty() && policy.difficulty == record.difficulty;
        let is_change = !is_moot && policy.vote_of(meta.party) != Some(record.difficulty);
        return require(is_change, "alliance.vote-unchanged", "difficulty");
    }
    let is_founding = known.is_none() && ctx.alliance.profile == Profile::Solo && ctx.height <= LAST_OPENING_HEIGHT;
    require(is_founding, "alliance.not-open", "")
}

fn check_proposal_vote(meta: &RecordMeta<'_>, record: &ValidatorsVoted, ctx: &Context<'_>) -> Result<()> {
    require_operator(meta, ctx)?;
    let proposal = validators_state(ctx)
        .and_then(|validators| validators.open_proposal(&record.proposal, ctx.time))
        .ok_or_else(|| Violation::new("alliance.proposal-unknown", "proposal"))?;
    let is_change = proposal.vote_of(meta.party) != Some(record.approve);
    require(is_change, "alliance.vote-unchanged", "approve")
}

fn check_double_vote(meta: &RecordMeta<'_>, record: &DoubleVoted, ctx: &Context<'_>) -> Result<()> {
    let proof = &record.proof;
    require(proof.verify(&meta.network).is_ok(), "alliance.proof", "proof")?;
    let listed = match ctx.state(&Subject::validator(proof.key())) {
        Some(State::Validator(validator)) => Some(validator),
        _ => None,
    };
    // Keys are free: accepting a double vote of any key would let an attacker fill the ledger with invented offenders.
    let known = listed.is_some() || ctx.alliance.validators.get(proof.key()).is_some();
    require(known, "alliance.not-a-validator", "proof")?;
    let empty = ValidatorState::default();
    let listed = listed.unwrap_or(&empty);
    require(!listed.has_offence(record), "alliance.offence-known", "proof")?;
    require(listed.offences.len() < MAX_OFFENCES, "alliance.offences-full", "proof")
}

/// The rules of the alliance system.
pub const RULES: &[Rule] = &[
    rule!(
        "alliance.not-a-member",
        "On a shared ledger, the operators decide who may submit records.",
        "protocol section 13; docs/papers.md"
    ),
    rule!(
        "alliance.suspended",
        "More than two thirds of the validators' weight have suspended the party.",
        "protocol section 13; docs/papers.md"
    ),
    rule!(
        "alliance.not-open",
        "Only an open network has stamps, and a network is made open at its founding or never.",
        "protocol section 42; docs/papers.md"
    ),
    rule!(
        "alliance.operator-only",
        "Only the operator of an active validator is responsible for the ledger and may vote.",
        "protocol section 13"
    ),
    rule!(
        "alliance.vote-unchanged",
        "An operator's latest vote counts; repeating it changes nothing.",
        "protocol section 13"
    ),
    rule!(
        "alliance.vouch-self",
        "An operator gains nothing from its own word.",
        "protocol section 13"
    ),
    rule!(
        "alliance.vouch-unchanged",
        "An operator's latest statement on a member counts; repeating it changes nothing.",
        "protocol section 13"
    ),
    rule!(
        "alliance.validator-unknown",
        "Only a validator of the set can leave it.",
        "protocol sections 6 and 13"
    ),
    rule!(
        "alliance.validator-party",
        "A vote key stays with the party that runs it; another party brings a key of its own.",
        "protocol section 6, validator set"
    ),
    rule!(
        "alliance.change-nothing",
        "The validator has that weight already.",
        "protocol section 13"
    ),
    rule!(
        "alliance.set-size",
        "No block is committed without a validator; the votes of more than 40 do not fit in the state.",
        "protocol sections 6, 7 (16 KiB) and 13"
    ),
    rule!(
        "alliance.change-pending",
        "A decided set is not active yet, and votes are counted by the active weights.",
        "protocol section 6, change of the set"
    ),
    rule!(
        "alliance.proposal-open",
        "An operator has one open proposal at a time, so that it cannot use up all slots.",
        "protocol section 13"
    ),
    rule!(
        "alliance.proposals-full",
        "At most four proposals are open, and fewer if all their votes would not fit in the state.",
        "protocol section 7 (16 KiB)"
    ),
    rule!(
        "alliance.proposal-unknown",
        "The proposal does not exist, was decided, or expired after 14 days.",
        "protocol section 13"
    ),
    rule!(
        "alliance.proof",
        "Both votes must be signed by the key, for this network, one height and one round, and differ.",
        "protocol section 6, double vote"
    ),
    rule!(
        "alliance.not-a-validator",
        "The key is in no active set and has no earlier offence; keys cost nothing, so unknown keys are not listed.",
        "protocol section 13"
    ),
    rule!(
        "alliance.offence-known",
        "This double vote is on the ledger already.",
        "protocol section 13"
    ),
    rule!(
        "alliance.offences-full",
        "Sixteen double votes are stored per validator; the first is reason enough to remove it.",
        "protocol section 7 (16 KiB)"
    ),
];
