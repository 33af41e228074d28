//! States and transitions of alliance members, the validator set and individual validators.

use super::records::{
    DoubleVoted, MAX_DIFFICULTY, MIN_DIFFICULTY, MemberVote, MemberVoted, ValidatorChange, ValidatorsProposed,
};
use super::vouching::Vouchers;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::subject_state::SubjectState;
use crate::{Payload, State};
use ledger::{DAY_MILLIS, DoubleVote, Hash, Party, Subject, Time, Validator, ValidatorSet, VoteKind};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// How long a proposal is open: 14 days, so that a firm closed for the Chinese New Year week can still vote.
pub(crate) const PROPOSAL_LIFETIME_MILLIS: i64 = 14 * DAY_MILLIS;
/// Maximum number of offences stored per validator. One is reason enough to remove it.
pub(crate) const MAX_OFFENCES: usize = 16;

/// A party's membership status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum MemberStatus {
    /// Voted on, and not decided.
    #[default]
    Proposed,
    /// It may submit records.
    Admitted,
    /// It may not submit records until admitted again.
    Suspended,
    /// It may submit records, and its decisions on goods at a border bind others.
    Authority,
}

impl MemberStatus {
    /// Whether its records may be included in blocks.
    #[must_use]
    pub const fn may_submit(self) -> bool {
        matches!(self, Self::Admitted | Self::Authority)
    }
}

impl From<MemberVote> for MemberStatus {
    fn from(vote: MemberVote) -> Self {
        match vote {
            MemberVote::Admitted => Self::Admitted,
            MemberVote::Suspended => Self::Suspended,
            MemberVote::Authority => Self::Authority,
        }
    }
}

/// A party that was voted on: `alliance:member/Z`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MemberState {
    /// Always empty.
    pub links: Vec<Subject>,
    /// Its membership status.
    pub standing: MemberStatus,
    /// Operators' votes for a different status, sorted by party; at most 100, the maximum size of a validator set.
    pub votes: Vec<Vote>,
    /// The operators that have vouched for it.
    #[serde(default, skip_serializing_if = "Vouchers::is_empty")]
    pub vouchers: Vouchers,
}

/// One operator's vote on a member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Vote {
    /// The operator.
    pub party: Party,
    /// The status voted for.
    pub standing: MemberVote,
}

/// The validator set and its open proposals: `alliance:validators`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ValidatorsState {
    /// Always empty.
    pub links: Vec<Subject>,
    /// Undecided proposals, oldest first, at most four. Some may have expired: see [`Proposal::is_open`].
    pub proposals: Vec<Proposal>,
    /// The most recently decided set; `None` while the genesis set applies.
    #[serde(deserialize_with = "Option::deserialize")]
    pub set: Option<ValidatorSet>,
    /// Present if, and only if, the network is open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stamps: Option<StampPolicy>,
}

/// What an open network charges for records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StampPolicy {
    /// The difficulty in force.
    pub difficulty: u32,
    /// Operators' votes, sorted by party; empty unless one of them is for another difficulty.
    pub votes: Vec<DifficultyVote>,
}

/// One operator's vote on the difficulty.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DifficultyVote {
    /// The difficulty voted for.
    pub difficulty: u32,
    /// The operator.
    pub party: Party,
}

/// A proposed change of the set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Proposal {
    /// The operator that made it.
    pub by: Party,
    /// The proposed changes.
    pub changes: Vec<ValidatorChange>,
    /// The record that made it.
    pub id: Hash,
    /// Operators against it, sorted.
    pub no: Vec<Party>,
    /// Last witnessed time at which it can be voted on.
    pub until: Time,
    /// Operators for it, sorted, including the proposer.
    pub yes: Vec<Party>,
}

/// A validator with proven double votes: `alliance:validator/Z`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ValidatorState {
    /// Always empty.
    pub links: Vec<Subject>,
    /// Its double votes in the order reported, at most 16.
    pub offences: Vec<Offence>,
}

/// One double vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Offence {
    /// Height voted on.
    pub height: u64,
    /// The kind of message signed twice.
    pub kind: OffenceKind,
    /// The record that holds the proof.
    pub record: Hash,
    /// Round voted in.
    pub round: u32,
}

/// The kinds of message that a validator may sign only once per round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum OffenceKind {
    /// The second vote of a round; a quorum of them certifies a block.
    Precommit,
    /// The first vote of a round.
    Prevote,
    /// The block of a round, from its proposer.
    Proposal,
}

impl From<&DoubleVote> for OffenceKind {
    fn from(proof: &DoubleVote) -> Self {
        match proof {
            DoubleVote::Votes { first, .. } if first.kind == VoteKind::Precommit => Self::Precommit,
            DoubleVote::Votes { .. } => Self::Prevote,
            DoubleVote::Proposals { .. } => Self::Proposal,
        }
    }
}

/// Whether `party` runs a validator of the set.
#[must_use]
pub fn is_operator(party: &Party, set: &ValidatorSet) -> bool {
    set.validators().iter().any(|validator| validator.party == *party)
}

/// Total weight of the validators whose party satisfies `include`.
fn weight_where(set: &ValidatorSet, include: impl Fn(&Party) -> bool) -> u64 {
    let included = set.validators().iter().filter(|validator| include(&validator.party));
    included.map(|validator| validator.weight).sum()
}

/// More than a third: at least one honest operator, as long as less than a third is faulty.
const fn more_than_a_third(part: u64, total: u64) -> bool {
    part.saturating_mul(3) > total
}

/// More than two thirds: a quorum.
const fn more_than_two_thirds(part: u64, total: u64) -> bool {
    part.saturating_mul(3) > total.saturating_mul(2)
}

/// The validators after applying `changes` to a set; not yet sorted or checked for size.
pub(crate) fn apply_changes(set: &ValidatorSet, changes: &[ValidatorChange]) -> Vec<Validator> {
    let untouched = |validator: &&Validator| changes.iter().all(|change| change.key != validator.key);
    let unchanged = set.validators().iter().filter(untouched).cloned();
    let new = changes
        .iter()
        .filter(|change| change.weight > 0)
        .map(|change| Validator {
            key: change.key,
            party: change.party,
            weight: change.weight,
        });
    unchanged.chain(new).collect()
}

fn insert_sorted(list: &mut Vec<Party>, party: &Party) {
    if let Err(place) = list.binary_search(party) {
        list.insert(place, *party);
    }
}

impl MemberState {
    /// The latest vote of `party`, if it still counts.
    #[must_use]
    pub fn vote_of(&self, party: &Party) -> Option<MemberVote> {
        let vote = self.votes.iter().find(|vote| vote.party == *party);
        vote.map(|vote| vote.standing)
    }

    /// The state after a record; unrelated records change nothing.
    pub(crate) fn next_state(&self, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        match payload {
            Payload::MemberVoted(record) => self.with_vote(meta, record, at),
            Payload::MemberVouched(record) => {
                let mut next = self.clone();
                next.vouchers.record(meta.party, record, &at.alliance.validators);
                next
            }
            _ => self.clone(),
        }
    }

    /// The state after one more vote. A vote for the current status withdraws the operator's earlier vote.
    fn with_vote(&self, meta: &RecordMeta<'_>, record: &MemberVoted, at: &BlockContext<'_>) -> Self {
        let set = &at.alliance.validators;
        let mut next = self.clone();
        next.votes
            .retain(|vote| vote.party != *meta.party && is_operator(&vote.party, set));
        if MemberStatus::from(record.standing) != self.standing {
            next.votes.push(Vote {
                party: *meta.party,
                standing: record.standing,
            });
            next.votes.sort_by_key(|vote| vote.party);
        }
        let weight_for = |wanted| weight_where(set, |party| next.vote_of(party) == Some(wanted));
        let total = set.weight();
        if more_than_two_thirds(weight_for(MemberVote::Authority), total) {
            next.decide(MemberStatus::Authority);
        } else if more_than_a_third(weight_for(MemberVote::Admitted), total) {
            next.decide(MemberStatus::Admitted);
        } else if more_than_two_thirds(weight_for(MemberVote::Suspended), total) {
            next.decide(MemberStatus::Suspended);
        }
        next
    }

    fn decide(&mut self, status: MemberStatus) {
        self.standing = status;
        self.votes.clear();
    }
}

impl StampPolicy {
    /// The latest vote of `party`, if it still counts.
    #[must_use]
    pub fn vote_of(&self, party: &Party) -> Option<u32> {
        let vote = self.votes.iter().find(|vote| vote.party == *party);
        vote.map(|vote| vote.difficulty)
    }

    /// After one more vote. The difficulty moves as far as a quorum wants it to, so the votes need not be equal.
    fn with_vote(mut self, party: &Party, difficulty: u32, set: &ValidatorSet) -> Self {
        self.votes
            .retain(|vote| vote.party != *party && is_operator(&vote.party, set));
        self.votes.push(DifficultyVote {
            difficulty,
            party: *party,
        });
        self.votes.sort_by_key(|vote| vote.party);
        let has_quorum = |least: u32, most: u32| {
            let agrees = |party: &Party| self.vote_of(party).is_some_and(|vote| (least..=most).contains(&vote));
            more_than_two_thirds(weight_where(set, agrees), set.weight())
        };
        let raised = (self.difficulty + 1..=MAX_DIFFICULTY)
            .rev()
            .find(|to| has_quorum(*to, MAX_DIFFICULTY));
        let lowered = (MIN_DIFFICULTY..self.difficulty).find(|to| has_quorum(MIN_DIFFICULTY, *to));
        let decided = raised.or(lowered);
        if decided.is_some() || self.votes.iter().all(|vote| vote.difficulty == self.difficulty) {
            self.difficulty = decided.unwrap_or(self.difficulty);
            self.votes.clear();
        }
        self
    }
}

impl ValidatorChange {
    /// The change as stored in the state, without the endpoint, on which no rule depends.
    fn without_endpoint(&self) -> Self {
        Self {
            seat: None,
            ..self.clone()
        }
    }
}

impl Proposal {
    fn from_record(meta: &RecordMeta<'_>, record: &ValidatorsProposed, at: &BlockContext<'_>) -> Self {
        Self {
            by: *meta.party,
            changes: record.changes.iter().map(ValidatorChange::without_endpoint).collect(),
            id: meta.id,
            no: Vec::new(),
            until: at.time.plus_millis(PROPOSAL_LIFETIME_MILLIS),
            yes: vec![*meta.party],
        }
    }

    /// Whether it can still be voted on at this witnessed time.
    #[must_use]
    pub fn is_open(&self, time: Time) -> bool {
        time <= self.until
    }

    /// The latest vote of `party`.
    #[must_use]
    pub fn vote_of(&self, party: &Party) -> Option<bool> {
        let yes = self.yes.binary_search(party);
        let no = self.no.binary_search(party);
        yes.map(|_| true).or(no.map(|_| false)).ok()
    }

    fn record_vote(&mut self, party: &Party, approve: bool) {
        self.yes.retain(|one| one != party);
        self.no.retain(|one| one != party);
        insert_sorted(if approve { &mut self.yes } else { &mut self.no }, party);
    }

    /// Weight of those for it and of those against it.
    #[must_use]
    pub fn tally(&self, set: &ValidatorSet) -> (u64, u64) {
        let of = |list: &[Party]| weight_where(set, |party| list.binary_search(party).is_ok());
        (of(&self.yes), of(&self.no))
    }

    fn passes(&self, set: &ValidatorSet) -> bool {
        more_than_two_thirds(self.tally(set).0, set.weight())
    }

    /// Whether it was withdrawn, or can no longer reach a quorum.
    fn fails(&self, set: &ValidatorSet) -> bool {
        let rest = set.weight().saturating_sub(self.tally(set).1);
        self.vote_of(&self.by) == Some(false) || !more_than_two_thirds(rest, set.weight())
    }
}

impl ValidatorsState {
    /// The proposal of this record, if it can still be voted on.
    #[must_use]
    pub fn open_proposal(&self, id: &Hash, time: Time) -> Option<&Proposal> {
        self.proposals.iter().find(|one| one.id == *id && one.is_open(time))
    }

    /// Whether a set was decided on that is not in force yet.
    #[must_use]
    pub fn is_pending(&self, in_force: &ValidatorSet) -> bool {
        self.set.as_ref().is_some_and(|set| set != in_force)
    }

    /// The state after a proposal or a vote. Expired proposals are dropped. A proposal with a quorum becomes the set,
    /// and all others are dropped because they refer to the old set.
    pub(crate) fn next_state(&self, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        next.proposals.retain(|proposal| proposal.is_open(at.time));
        match payload {
            Payload::ValidatorsProposed(record) => next.proposals.push(Proposal::from_record(meta, record, at)),
            Payload::ValidatorsVoted(record) => {
                let target = next.proposals.iter_mut().filter(|one| one.id == record.proposal);
                target.for_each(|proposal| proposal.record_vote(meta.party, record.approve));
            }
            Payload::DifficultyVoted(record) => {
                let difficulty = record.difficulty;
                next.stamps = Some(match next.stamps.take() {
                    Some(policy) => policy.with_vote(meta.party, difficulty, &at.alliance.validators),
                    None => StampPolicy {
                        difficulty,
                        votes: Vec::new(),
                    },
                });
                return next;
            }
            _ => return self.clone(),
        }
        let in_force = &at.alliance.validators;
        let passed = next.proposals.iter().find(|proposal| proposal.passes(in_force));
        match passed.and_then(|proposal| ValidatorSet::new(apply_changes(in_force, &proposal.changes)).ok()) {
            Some(set) => {
                next.set = Some(set);
                next.proposals.clear();
            }
            None => next.proposals.retain(|proposal| !proposal.fails(in_force)),
        }
        next
    }
}

impl ValidatorState {
    /// Whether this double vote is listed.
    pub(crate) fn has_offence(&self, record: &DoubleVoted) -> bool {
        let proof = &record.proof;
        let shown = (proof.height(), proof.round(), OffenceKind::from(proof));
        let same = |one: &Offence| (one.height, one.round, one.kind) == shown;
        self.offences.iter().any(same)
    }

    /// The state after a record; unrelated records change nothing.
    pub(crate) fn next_state(&self, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        match payload {
            Payload::DoubleVoted(record) => self.with_offence(meta, record),
            _ => self.clone(),
        }
    }

    /// With one more offence.
    fn with_offence(&self, meta: &RecordMeta<'_>, record: &DoubleVoted) -> Self {
        let mut next = self.clone();
        if next.offences.len() < MAX_OFFENCES && !next.has_offence(record) {
            next.offences.push(Offence {
                height: record.proof.height(),
                kind: OffenceKind::from(&record.proof),
                record: meta.id,
                round: record.proof.round(),
            });
        }
        next
    }
}

/// The decided validator set from the state of `alliance:validators`; the header after the deciding block names it as
/// `next_validators`. `None` while the genesis set applies.
#[must_use]
pub fn decided_validator_set(state: &State) -> Option<ValidatorSet> {
    match state {
        State::Validators(validators) => validators.set.clone(),
        _ => None,
    }
}

/// The stamp policy from the state of `alliance:validators`; `None` unless the network is open.
#[must_use]
pub fn stamp_policy(state: &State) -> Option<&StampPolicy> {
    match state {
        State::Validators(validators) => validators.stamps.as_ref(),
        _ => None,
    }
}

/// Implements `SubjectState` for a subject that the first record about it creates.
macro_rules! impl_subject_state {
    ($state:ty, $first:pat, $($more:tt)*) => {
        impl SubjectState for $state {
            fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
                let creates = type_of(subject) == "alliance" && matches!(payload, $first);
                creates.then(|| Self::default().next_state(meta, payload, at))
            }

            fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
                self.next_state(meta, payload, at)
            }

            fn links(&self) -> &[Subject] {
                &self.links
            }

            $($more)*
        }
    };
}

impl_subject_state!(
    MemberState,
    Payload::MemberVoted(_) | Payload::MemberVouched(_),
    fn is_authority(&self) -> bool {
        self.standing == MemberStatus::Authority
    }
);

impl_subject_state!(
    ValidatorsState,
    Payload::ValidatorsProposed(_) | Payload::DifficultyVoted(_),
);

impl_subject_state!(ValidatorState, Payload::DoubleVoted(_),);
