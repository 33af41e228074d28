//! What has become of each proposed change of validators. The state keeps only open proposals, so this replays the
//! records through the rules' own transition. A proposal has *lapsed* if it expired, or was superseded because another
//! one passed first.

use super::tally_types::VoteOutcome;
use base::error::Result;
use ledger::{Hash, Party, Subject, Time, ValidatorSet};
use systems::alliance::records::{ValidatorChange, ValidatorsProposed};
use systems::alliance::state::ValidatorsState;
use systems::alliance::view::ProposalView;
use systems::{Alliance, BlockContext, Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::timeline::{self, DecodedRecord};

/// A confirmed proposal.
pub(super) struct TrackedProposal {
    pub(super) id: Hash,
    by: Party,
    pub(super) body: ValidatorsProposed,
    /// The validators that vote on it.
    pub(super) set: ValidatorSet,
    pub(super) outcome: VoteOutcome,
    /// The weight for it while it was last open.
    pub(super) yes_weight: u64,
    /// When it ended; while it is open, when it expires.
    pub(super) until: Time,
    /// The record with which our firm supports it.
    pub(super) own_approval: Option<Hash>,
}

/// All confirmed proposals.
pub(super) struct ProposalHistory {
    /// Oldest first.
    pub(super) proposals: Vec<TrackedProposal>,
    /// The set decided last. Every vote is counted by it, since no proposal is open until it is in force. A light node
    /// has no other source for the sets before its checkpoint.
    set: ValidatorSet,
}

impl ProposalHistory {
    pub(super) fn read(workspace: &Workspace) -> Result<Self> {
        let subject = Subject::validators();
        let genesis = workspace.node.genesis();
        let mut history = Self {
            proposals: Vec::new(),
            set: genesis.validators().clone(),
        };
        let mut state: Option<State> = None;
        for decoded in timeline::signed_history(workspace, &subject)? {
            let stored = &decoded.stored;
            let alliance = Alliance {
                profile: genesis.profile(),
                validators: history.set.clone(),
                rules: workspace.node.rule_set_at(stored.height)?,
            };
            let block = BlockContext {
                height: stored.height,
                time: stored.time,
                alliance: &alliance,
            };
            let after = systems::apply(state.as_ref(), &subject, &stored.record, &decoded.payload, &block);
            if let State::Validators(after) = &after {
                history.expire(stored.time);
                history.note(&decoded, after, &workspace.party());
            }
            state = Some(after);
        }
        history.expire(workspace.clock.now());
        // The first proposal on a ledger may merely publish an address.
        history.proposals.retain(|proposal| {
            let mut changes = proposal.body.changes.iter();
            changes.any(|change| has_effect(change, &proposal.set))
        });
        Ok(history)
    }

    pub(super) fn find(&self, id: &Hash) -> Option<&TrackedProposal> {
        self.proposals.iter().find(|proposal| proposal.id == *id)
    }

    /// Adds the candidates' names and addresses, which the state does not keep.
    pub(super) fn with_candidates(&self, mut views: Vec<ProposalView>) -> Vec<ProposalView> {
        for view in &mut views {
            if let Some(proposal) = view.id.parse::<Hash>().ok().and_then(|id| self.find(&id)) {
                view.changes.clone_from(&proposal.body.changes);
            }
        }
        views
    }

    /// The changes of a lapsed proposal that have been neither made nor proposed again.
    pub(super) fn outstanding(&self, proposal: &TrackedProposal) -> Vec<ValidatorChange> {
        if !matches!(proposal.outcome, VoteOutcome::Expired | VoteOutcome::Superseded) {
            return Vec::new();
        }
        let later = self.proposals.iter().skip_while(|one| one.id != proposal.id).skip(1);
        // A later proposal that ended first, such as a withdrawn duplicate, has not replaced this one.
        let successors = later.filter(|one| one.until >= proposal.until);
        let taken_up: Vec<_> = successors
            .flat_map(|one| &one.body.changes)
            .map(|change| change.key)
            .collect();
        let mut changes = proposal.body.changes.clone();
        changes.retain(|change| has_effect(change, &self.set) && !taken_up.contains(&change.key));
        changes
    }

    fn open_proposals(&mut self) -> impl Iterator<Item = &mut TrackedProposal> {
        self.proposals.iter_mut().filter(|one| one.outcome == VoteOutcome::Open)
    }

    fn expire(&mut self, time: Time) {
        for proposal in self.open_proposals().filter(|one| one.until < time) {
            proposal.outcome = VoteOutcome::Expired;
        }
    }

    /// Updates the proposals from a record and the state `after` it. A proposal that has left the state was decided by
    /// this record, or else superseded by the proposal that was.
    fn note(&mut self, decoded: &DecodedRecord, after: &ValidatorsState, own_party: &Party) {
        let record = &decoded.stored.record;
        // Making a proposal counts as the proposer's vote for it.
        let (target, approves) = match &decoded.payload {
            Payload::ValidatorsProposed(body) => {
                self.proposals.push(TrackedProposal {
                    id: record.id(),
                    by: *record.party(),
                    body: body.clone(),
                    set: self.set.clone(),
                    outcome: VoteOutcome::Open,
                    yes_weight: 0,
                    until: decoded.stored.time,
                    own_approval: None,
                });
                (record.id(), true)
            }
            Payload::ValidatorsVoted(vote) => (vote.proposal, vote.approve),
            _ => return,
        };
        for proposal in self.open_proposals() {
            if proposal.id == target && record.party() == own_party {
                proposal.own_approval = approves.then(|| record.id());
            }
            if let Some(open) = after.proposals.iter().find(|open| open.id == proposal.id) {
                proposal.yes_weight = open.tally(&proposal.set).0;
                proposal.until = open.until;
                continue;
            }
            proposal.until = decoded.stored.time;
            proposal.outcome = if proposal.id != target {
                VoteOutcome::Superseded
            } else if approves {
                VoteOutcome::Passed
            } else if *record.party() == proposal.by {
                VoteOutcome::Withdrawn
            } else {
                VoteOutcome::Rejected
            };
        }
        if let Some(decided) = &after.set {
            self.set = decided.clone();
        }
    }
}

/// Whether the change alters a weight. A key outside the set has weight 0.
fn has_effect(change: &ValidatorChange, set: &ValidatorSet) -> bool {
    set.get(&change.key).map_or(0, |validator| validator.weight) != change.weight
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{SecretKey, Validator};

    #[test]
    fn expired_proposal_is_outstanding_until_it_is_proposed_again() {
        let key = SecretKey::from_seed(&[1; 32]).public();
        let party = Party::of(key);
        let set = ValidatorSet::new(vec![Validator { key, party, weight: 1 }]).unwrap();
        let changes = vec![ValidatorChange {
            key,
            party,
            weight: 2,
            seat: None,
        }];
        let deadline: Time = "2027-03-15T00:00:00.000Z".parse().unwrap();
        let proposal = |number: u8, outcome, until| TrackedProposal {
            id: Hash([number; 32]),
            by: party,
            body: ValidatorsProposed {
                changes: changes.clone(),
                reason: "larger share".to_owned(),
            },
            set: set.clone(),
            outcome,
            yes_weight: 0,
            until,
            own_approval: None,
        };
        let mut history = ProposalHistory {
            proposals: vec![
                proposal(1, VoteOutcome::Open, deadline),
                proposal(2, VoteOutcome::Withdrawn, deadline.plus_millis(-1)),
            ],
            set: set.clone(),
        };
        history.expire(deadline);
        assert_eq!(history.proposals[0].outcome, VoteOutcome::Open);
        history.expire(deadline.plus_millis(1));
        assert_eq!(history.proposals[0].outcome, VoteOutcome::Expired);
        assert_eq!(history.outstanding(&history.proposals[0]), changes);
        assert!(history.outstanding(&history.proposals[1]).is_empty());
        history
            .proposals
            .push(proposal(3, VoteOutcome::Open, deadline.plus_millis(9)));
        assert!(history.outstanding(&history.proposals[0]).is_empty());
    }
}
