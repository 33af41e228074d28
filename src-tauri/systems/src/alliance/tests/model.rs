//! Property test: for any sequence of operator votes, membership and validator sets match a simple reference model.

use crate::alliance::records::MemberVote;
use crate::alliance::state::{MemberStatus, decided_validator_set};
use crate::testing::{World, party, secret_key};
use crate::{Payload, State};
use ledger::{DAY_MILLIS, Hash, Party, Time, ValidatorSet};
use proptest::prelude::*;
use serde_json::json;
use std::collections::BTreeMap;

const OPERATORS: [&str; 4] = ["M", "C", "B", "D"];
const NON_OPERATORS: [&str; 2] = ["S", "T"];

#[derive(Clone, Debug)]
enum Action {
    VoteOnMember { who: usize, member: usize, wants: usize },
    Propose { who: usize, weight: u64 },
    VoteOnProposal { who: usize, which: usize, approve: bool },
    AdvanceTime { days: i64 },
    ActivateSet,
}

fn action_strategy() -> impl Strategy<Value = Action> {
    prop_oneof![
        4 => (0..4_usize, 0..2_usize, 0..3_usize).prop_map(|(who, target, wants)| Action::VoteOnMember { who, member: target, wants }),
        2 => (0..4_usize, 0..4_u64).prop_map(|(who, weight)| Action::Propose { who, weight }),
        6 => (0..4_usize, 0..3_usize, prop::bool::weighted(0.7))
            .prop_map(|(who, which, approve)| Action::VoteOnProposal { who, which, approve }),
        1 => (0..9_i64).prop_map(|days| Action::AdvanceTime { days }),
        1 => Just(Action::ActivateSet),
    ]
}

/// A proposal with each operator's latest vote.
struct Proposal {
    id: Hash,
    by: Party,
    until: Time,
    votes: BTreeMap<Party, bool>,
}

#[derive(Default)]
struct Model {
    members: BTreeMap<Party, (Option<MemberVote>, BTreeMap<Party, MemberVote>)>,
    proposals: Vec<Proposal>,
    decisions: usize,
}

impl Model {
    fn apply(&mut self, world: &World, now: Time) {
        let (record, payload, _) = world.history.last().unwrap();
        let set = &world.alliance.validators;
        let by = *record.party();
        match payload {
            Payload::MemberVoted(vote) => {
                let (status, votes) = self.members.entry(vote.party).or_default();
                votes.insert(by, vote.standing);
                let of = |wanted| weight_where(set, |one| votes.get(one) == Some(&wanted));
                let admitted = of(MemberVote::Admitted) * 3 > set.weight();
                let suspended = of(MemberVote::Suspended) * 3 > set.weight() * 2;
                let authority = of(MemberVote::Authority) * 3 > set.weight() * 2;
                let thresholds = [
                    (authority, MemberVote::Authority),
                    (admitted, MemberVote::Admitted),
                    (suspended, MemberVote::Suspended),
                ];
                for (reached, wanted) in thresholds {
                    if reached && *status != Some(wanted) {
                        *status = Some(wanted);
                        votes.clear();
                        break;
                    }
                }
            }
            Payload::ValidatorsProposed(_) => self.proposals.push(Proposal {
                id: record.id(),
                by,
                until: now.plus_millis(14 * DAY_MILLIS),
                votes: BTreeMap::from([(by, true)]),
            }),
            Payload::ValidatorsVoted(vote) => {
                let target = self
                    .proposals
                    .iter_mut()
                    .find(|one| one.id == vote.proposal && now <= one.until);
                target.unwrap().votes.insert(by, vote.approve);
            }
            _ => return,
        }
        self.proposals.retain(|one| now <= one.until);
        let of = |one: &Proposal, approve| weight_where(set, |operator| one.votes.get(operator) == Some(&approve));
        if self.proposals.iter().any(|one| of(one, true) * 3 > set.weight() * 2) {
            self.decisions += 1;
            self.proposals.clear();
        }
        self.proposals
            .retain(|one| of(one, false) * 3 < set.weight() && one.votes.get(&one.by) == Some(&true));
    }

    fn assert_matches(&self, world: &World, now: Time) {
        for (target, (status, _)) in &self.members {
            let Some(State::Member(member)) = world
                .entries
                .get(&ledger::Subject::member(target))
                .map(|one| &*one.state)
            else {
                panic!("no member {target}");
            };
            let expected = status.map_or(MemberStatus::Proposed, MemberStatus::from);
            assert_eq!(member.standing, expected);
        }
        let stored = match world.entries.get(&ledger::Subject::validators()).map(|one| &*one.state) {
            Some(State::Validators(validators)) => validators.proposals.clone(),
            _ => Vec::new(),
        };
        let open: Vec<Hash> = stored.iter().filter(|one| one.is_open(now)).map(|one| one.id).collect();
        let expected = self.proposals.iter().filter(|one| now <= one.until);
        assert_eq!(open, expected.map(|one| one.id).collect::<Vec<_>>());
    }
}

fn weight_where(set: &ValidatorSet, counts: impl Fn(&Party) -> bool) -> u64 {
    let those = set.validators().iter().filter(|one| counts(&one.party));
    those.map(|one| one.weight).sum()
}

fn perform_action(world: &mut World, action: &Action, ids: &[Hash]) -> bool {
    let (who, kind, body) = match action {
        Action::VoteOnMember {
            who,
            member: target,
            wants,
        } => {
            let status = ["admitted", "suspended", "authority"][*wants];
            let body = json!({"party": party(NON_OPERATORS[*target]), "standing": status, "reason": "r"});
            (*who, "alliance.member-voted", body)
        }
        Action::Propose { who, weight } => {
            let change = json!({"key": secret_key("VE").public(), "party": party("E"), "weight": weight});
            (
                *who,
                "alliance.validators-proposed",
                json!({"changes": [change], "reason": "r"}),
            )
        }
        Action::VoteOnProposal { who, which, approve } => {
            let Some(id) = ids.iter().rev().nth(*which) else {
                return false;
            };
            (
                *who,
                "alliance.validators-voted",
                json!({"proposal": id, "approve": approve}),
            )
        }
        Action::AdvanceTime { days } => return !world.run_directive("days-pass", &json!(days)),
        Action::ActivateSet => {
            if let Some(state) = world.entries.get(&ledger::Subject::validators())
                && let Some(set) = decided_validator_set(&state.state)
            {
                world.alliance.validators = set;
            }
            return false;
        }
    };
    world.submit("", OPERATORS[who], kind, body).is_ok()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 96, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn state_matches_reference_model(
        weights in prop::array::uniform4(1..5_u64),
        steps in prop::collection::vec(action_strategy(), 1..60),
    ) {
        let operators: Vec<(&str, u64)> = OPERATORS.into_iter().zip(weights).collect();
        let mut world = World::with_validators(&operators);
        let (mut model, mut ids) = (Model::default(), Vec::new());
        let mut set = None;
        for step in &steps {
            let decisions = model.decisions;
            if perform_action(&mut world, step, &ids) {
                model.apply(&world, world.time());
                let (record, payload, _) = world.history.last().unwrap();
                if matches!(payload, Payload::ValidatorsProposed(_)) {
                    ids.push(record.id());
                }
            }
            model.assert_matches(&world, world.time());
            let state = world.entries.get(&ledger::Subject::validators());
            let now = state.and_then(|entry| decided_validator_set(&entry.state));
            prop_assert_eq!(now != set, model.decisions > decisions);
            set = now;
        }
    }
}
