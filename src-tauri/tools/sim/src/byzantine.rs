//! Simulates colluding Byzantine validators that equivocate, forge and replay messages.

use super::rng::SimRng;
use ledger::vote::{proposal_bytes, vote_bytes};
use ledger::{Hash, PublicKey, Record, SecretKey, SignedVote, VoteKind};
use node::sans_io::{DecidedBlock, Message, PeerMessage, Preproposal, ProposedHeader};
use serde_json::json;
use std::collections::BTreeMap;

/// Maximum number of observed messages stored for replay.
const MAX_REPLAY_MESSAGES: usize = 64;
/// More blocks than a validator remembers.
const FLOOD_BLOCKS: usize = 70;

/// Two conflicting blocks for one round.
type ConflictingBlocks = (Hash, Hash);

/// The shared state of all Byzantine validators.
#[derive(Default)]
pub struct Adversary {
    /// By height and round: the block for each half of the honest validators.
    conflicting_blocks: BTreeMap<(u64, u32), ConflictingBlocks>,
    /// The records of blocks that were proposed.
    bodies: BTreeMap<Hash, Vec<Hash>>,
    observed: Vec<Vec<u8>>,
    /// Number of false messages sent.
    pub false_messages: u64,
    /// Number of equivocating proposals.
    pub equivocations: u64,
}

/// One Byzantine validator and its view of the others.
pub struct ByzantineValidator<'a> {
    pub network: Hash,
    pub key: &'a SecretKey,
    /// Each other machine's index and the half it belongs to; `None` if it is Byzantine too.
    pub others: &'a [(usize, Option<u8>)],
    /// The keys of all Byzantine validators.
    pub colluders: &'a [&'a SecretKey],
    /// Vote keys of the honest validators, used for impersonation.
    pub victims: &'a [PublicKey],
    pub invalid_records: &'a [Record],
}

impl ByzantineValidator<'_> {
    /// Whether a Byzantine validator proposes in this round. Proposers rotate in key order.
    fn has_byzantine_proposer(&self, height: u64, round: u32) -> bool {
        let colluders = self.colluders.iter().map(|key| key.public());
        let mut keys: Vec<PublicKey> = colluders.chain(self.victims.iter().copied()).collect();
        keys.sort_unstable();
        let turn = (height + u64::from(round)) % keys.len().max(1) as u64;
        let proposer = usize::try_from(turn).ok().and_then(|turn| keys.get(turn));
        proposer.is_some_and(|proposer| !self.victims.contains(proposer))
    }
}

/// Outgoing messages, each with its recipient's index.
type OutgoingMessages = Vec<(usize, Vec<u8>)>;

fn signed_vote(key: &SecretKey, network: &Hash, kind: VoteKind, at: (u64, u32), block: Option<Hash>) -> PeerMessage {
    let bytes = vote_bytes(kind, network, at.0, at.1, block.as_ref());
    PeerMessage::Engine(Message::Vote(SignedVote {
        block,
        height: at.0,
        key: key.public(),
        kind,
        round: at.1,
        signature: key.sign(&bytes),
    }))
}

impl Adversary {
    /// Stores an observed message for replay.
    pub fn observe(&mut self, rng: &mut SimRng, bytes: &[u8]) {
        if self.observed.len() < MAX_REPLAY_MESSAGES {
            self.observed.push(bytes.to_vec());
        } else {
            let at = rng.below(MAX_REPLAY_MESSAGES);
            self.observed[at] = bytes.to_vec();
        }
    }

    /// Turns an honest message into two conflicting ones. With `both`, honest validators sometimes receive both.
    /// Without it each half sees only its own version, and the validator equivocates only in rounds with a Byzantine
    /// proposer.
    pub fn equivocate(
        &mut self,
        validator: &ByzantineValidator<'_>,
        rng: &mut SimRng,
        to: &[usize],
        message: &PeerMessage,
        both: bool,
    ) -> OutgoingMessages {
        let split_only = !both;
        let both = both && rng.one_in(2);
        if let PeerMessage::Body { block, leaves: ids, .. } = message {
            self.bodies.insert(*block, ids.clone());
        }
        match message {
            PeerMessage::Engine(Message::Proposal(one)) if one.proposal.proof_round.is_none() => {
                let mut other = one.clone();
                other.header.time = one.header.time.plus_millis(1);
                let block = other.header.id();
                let height = other.header.height;
                let round = other.proposal.round;
                let bytes = proposal_bytes(&validator.network, height, round, &block, None);
                other.proposal.block = block;
                other.proposal.signature = validator.key.sign(&bytes);
                self.conflicting_blocks
                    .insert((height, round), (one.proposal.block, block));
                self.equivocations += 1;
                let ids = self.bodies.get(&one.proposal.block).cloned().unwrap_or_default();
                let body = PeerMessage::Body {
                    height,
                    block,
                    leaves: ids,
                }
                .to_bytes();
                let other = PeerMessage::Engine(Message::Proposal(other)).to_bytes();
                let mut sent = OutgoingMessages::new();
                for (at, half) in validator.others.iter().filter(|(at, _)| to.contains(at)) {
                    let second = *half == Some(1);
                    if second || both {
                        sent.push((*at, body.clone()));
                        sent.push((*at, other.clone()));
                    }
                    if !second || both {
                        sent.push((*at, message.to_bytes()));
                    }
                }
                sent.extend(self.colluding_votes(validator, (height, round), both));
                sent
            }
            PeerMessage::Engine(Message::Vote(vote))
                if split_only && validator.has_byzantine_proposer(vote.height, vote.round) =>
            {
                Vec::new()
            }
            PeerMessage::Engine(Message::Vote(vote))
                if self.conflicting_blocks.contains_key(&(vote.height, vote.round)) =>
            {
                Vec::new()
            }
            PeerMessage::Engine(Message::Vote(_)) if split_only => {
                to.iter().map(|at| (*at, message.to_bytes())).collect()
            }
            PeerMessage::Engine(Message::Vote(vote)) => {
                let mut sent: OutgoingMessages = to.iter().map(|at| (*at, message.to_bytes())).collect();
                let block = match vote.block {
                    Some(_) if rng.one_in(2) => None,
                    _ => Some(Hash::of(&rng.next_u64().to_be_bytes())),
                };
                let step = (vote.height, vote.round);
                let second = signed_vote(validator.key, &validator.network, vote.kind, step, block).to_bytes();
                sent.extend(to.iter().filter(|_| rng.one_in(2)).map(|at| (*at, second.clone())));
                self.false_messages += 1;
                sent
            }
            other => to.iter().map(|at| (*at, other.to_bytes())).collect(),
        }
    }

    /// All Byzantine validators vote for both blocks, each block to one half.
    fn colluding_votes(&mut self, validator: &ByzantineValidator<'_>, at: (u64, u32), both: bool) -> OutgoingMessages {
        let Some((one, other)) = self.conflicting_blocks.get(&at).copied() else {
            return Vec::new();
        };
        let mut sent = OutgoingMessages::new();
        for (to, half) in validator.others {
            let Some(half) = half else { continue };
            let blocks = if *half == 0 { [one, other] } else { [other, one] };
            for key in validator.colluders {
                for kind in [VoteKind::Prevote, VoteKind::Precommit] {
                    for block in blocks.iter().take(1 + usize::from(both)) {
                        sent.push((
                            *to,
                            signed_vote(key, &validator.network, kind, at, Some(*block)).to_bytes(),
                        ));
                    }
                }
            }
        }
        self.false_messages += 1;
        sent
    }

    /// Randomly corrupts outgoing messages and adds unsolicited ones.
    pub fn corrupt(
        &mut self,
        validator: &ByzantineValidator<'_>,
        rng: &mut SimRng,
        to: &[usize],
        message: &PeerMessage,
        always: bool,
    ) -> OutgoingMessages {
        if let PeerMessage::Body { block, leaves, .. } = message {
            self.bodies.insert(*block, leaves.clone());
        }
        if let Some(sent) = self.propose_invalid_block(validator, rng, message) {
            return sent;
        }
        let mut sent = OutgoingMessages::new();
        for at in to {
            if always || rng.one_in(3) {
                self.false_messages += 1;
                sent.extend(
                    self.corrupted_message(validator, rng, message)
                        .map(|forgery| (*at, forgery)),
                );
            } else {
                sent.push((*at, message.to_bytes()));
            }
            if rng.one_in(4) {
                self.false_messages += 1;
                sent.push((*at, self.unsolicited_message(validator, rng, message)));
            }
        }
        sent
    }

    /// As proposer, may send everyone the same invalid block, its records, and the votes of all Byzantine validators.
    fn propose_invalid_block(
        &mut self,
        validator: &ByzantineValidator<'_>,
        rng: &mut SimRng,
        message: &PeerMessage,
    ) -> Option<OutgoingMessages> {
        let PeerMessage::Engine(Message::Proposal(one)) = message else {
            return None;
        };
        if one.proposal.proof_round.is_some() || !rng.one_in(2) {
            return None;
        }
        let leaves = self.bodies.get(&one.proposal.block).cloned()?;
        if rng.one_in(3) {
            return Some(self.propose_future_block(validator, one, leaves));
        }
        let mut forgery = one.clone();
        let unknown = Hash::of(&rng.next_u64().to_be_bytes());
        let header = &mut forgery.header;
        match rng.below(6) {
            0 | 1 => header.index_root = unknown,
            2 => header.history_root = unknown,
            3 => header.next_validators = unknown,
            4 => header.previous = unknown,
            _ => header.rules = unknown,
        }
        let height = header.height;
        let round = forgery.proposal.round;
        let block = header.id();
        forgery.proposal.block = block;
        forgery.proposal.signature =
            validator
                .key
                .sign(&proposal_bytes(&validator.network, height, round, &block, None));
        let body = PeerMessage::Body { height, block, leaves }.to_bytes();
        let proposal = PeerMessage::Engine(Message::Proposal(forgery)).to_bytes();
        let mut sent: OutgoingMessages = validator.others.iter().map(|(at, _)| (*at, body.clone())).collect();
        sent.extend(validator.others.iter().map(|(at, _)| (*at, proposal.clone())));
        self.conflicting_blocks.insert((height, round), (block, block));
        sent.extend(self.colluding_votes(validator, (height, round), false));
        Some(sent)
    }

    /// Proposes a block from the future, first claiming prevotes that do not exist: a validator that believed the claim
    /// would skip the time check.
    fn propose_future_block(
        &mut self,
        validator: &ByzantineValidator<'_>,
        one: &ProposedHeader,
        leaves: Vec<Hash>,
    ) -> OutgoingMessages {
        const HOUR_MILLIS: i64 = 3_600_000;
        let mut header = one.header.clone();
        header.time = header.time.plus_millis(HOUR_MILLIS);
        let height = header.height;
        let round = one.proposal.round;
        let block = header.id();
        let validators = u32::try_from(validator.colluders.len() + validator.victims.len()).unwrap_or(u32::MAX);
        let propose = |round, proof_round| {
            let bytes = proposal_bytes(&validator.network, height, round, &block, proof_round);
            let mut forgery = one.clone();
            forgery.header = header.clone();
            (
                forgery.proposal.block,
                forgery.proposal.round,
                forgery.proposal.proof_round,
            ) = (block, round, proof_round);
            forgery.proposal.signature = validator.key.sign(&bytes);
            PeerMessage::Engine(Message::Proposal(Box::new(forgery))).to_bytes()
        };
        let message = [
            PeerMessage::Body { height, block, leaves }.to_bytes(),
            // It proposes again after all the others have.
            propose(round + validators, Some(round)),
            propose(round, None),
        ];
        let to_all = |bytes: Vec<u8>| validator.others.iter().map(move |(at, _)| (*at, bytes.clone()));
        let mut sent: OutgoingMessages = message.into_iter().flat_map(to_all).collect();
        self.conflicting_blocks.insert((height, round), (block, block));
        sent.extend(self.colluding_votes(validator, (height, round), false));
        sent
    }

    /// Front-runs another's proposal with a wrong body, sometimes adding bodies of many blocks that were never
    /// proposed.
    pub fn front_run(
        &mut self,
        validator: &ByzantineValidator<'_>,
        rng: &mut SimRng,
        message: &PeerMessage,
    ) -> OutgoingMessages {
        let (height, block) = match message {
            PeerMessage::Engine(Message::Proposal(message)) => (message.header.height, message.proposal.block),
            PeerMessage::Body { height, block, .. } => (*height, *block),
            _ => return Vec::new(),
        };
        let ids = match rng.below(3) {
            0 => Vec::new(),
            1 => validator.invalid_records.iter().map(Record::id).collect(),
            _ => vec![Hash::of(&rng.next_u64().to_be_bytes()); 3],
        };
        self.false_messages += 1;
        let body = PeerMessage::Body {
            height,
            block,
            leaves: ids,
        }
        .to_bytes();
        let mut sent: OutgoingMessages = validator.others.iter().map(|(at, _)| (*at, body.clone())).collect();
        if rng.one_in(16) {
            let unproposed = (0..FLOOD_BLOCKS).map(|_| PeerMessage::Body {
                height,
                block: Hash::of(&rng.next_u64().to_be_bytes()),
                leaves: Vec::new(),
            });
            let unproposed = unproposed.map(|message| message.to_bytes());
            sent.extend(unproposed.flat_map(|body| validator.others.iter().map(move |(at, _)| (*at, body.clone()))));
        }
        sent
    }

    /// A corrupted version of a message, or `None` to drop it.
    fn corrupted_message(
        &self,
        validator: &ByzantineValidator<'_>,
        rng: &mut SimRng,
        message: &PeerMessage,
    ) -> Option<Vec<u8>> {
        let number = rng.next_u64();
        let unknown = Hash::of(&number.to_be_bytes());
        let altered = match message {
            _ if rng.one_in(4) => return None,
            _ if rng.one_in(8) => {
                let mut bytes = message.to_bytes();
                let at = rng.below(bytes.len());
                bytes[at] ^= 1 << rng.below(8);
                bytes.truncate(if rng.one_in(2) {
                    rng.below(bytes.len())
                } else {
                    bytes.len()
                });
                return Some(bytes);
            }
            PeerMessage::Engine(Message::Proposal(message)) => {
                let mut forgery = message.clone();
                match number % 4 {
                    0 => forgery.header.index_root = unknown,
                    1 => forgery.header.time = forgery.header.time.plus_millis(3_600_000),
                    2 => forgery.header.next_validators = unknown,
                    _ => forgery.header.records_root = unknown,
                }
                let block = forgery.header.id();
                let round = forgery.proposal.round;
                let proof = forgery.proposal.proof_round;
                forgery.proposal.block = block;
                let bytes = proposal_bytes(&validator.network, forgery.header.height, round, &block, proof);
                forgery.proposal.signature = validator.key.sign(&bytes);
                PeerMessage::Engine(Message::Proposal(forgery))
            }
            PeerMessage::Engine(Message::Vote(vote)) => signed_vote(
                validator.key,
                &validator.network,
                vote.kind,
                (vote.height, vote.round),
                Some(unknown),
            ),
            PeerMessage::Body {
                height,
                block,
                leaves: ids,
            } => {
                let mut ids = ids.clone();
                ids.reverse();
                ids.push(unknown);
                PeerMessage::Body {
                    height: *height,
                    block: *block,
                    leaves: ids,
                }
            }
            // Announces other records or another time than the block will have.
            PeerMessage::Preproposal(plan) => PeerMessage::Preproposal(Preproposal {
                height: plan.height + number % 3,
                time: plan.time.plus_millis(i64::from(rng.one_in(2))),
                leaves: plan.leaves.iter().rev().copied().collect(),
            }),
            PeerMessage::Records(_) => PeerMessage::Records(validator.invalid_records.to_vec()),
            PeerMessage::GetRecords(_) => PeerMessage::GetRecords(vec![unknown; 8]),
            PeerMessage::GetBlocks(_) => PeerMessage::GetBlocks(number % 8),
            PeerMessage::Block(decided) => PeerMessage::Block(Box::new(forged_block(decided, rng, validator))),
            PeerMessage::Height(height) => {
                PeerMessage::Height(if rng.one_in(2) { u64::MAX } else { height + number % 9 })
            }
            PeerMessage::Engine(_) => return None,
        };
        Some(altered.to_bytes())
    }

    /// An unsolicited invalid message.
    fn unsolicited_message(&self, validator: &ByzantineValidator<'_>, rng: &mut SimRng, near: &PeerMessage) -> Vec<u8> {
        let (height, round) = match near {
            PeerMessage::Engine(message) => (message.height(), 0),
            PeerMessage::Body { height, .. }
            | PeerMessage::Preproposal(Preproposal { height, .. })
            | PeerMessage::GetBlocks(height) => ((*height).max(1), 0),
            PeerMessage::Height(height) => (height.saturating_add(1), 0),
            _ => (1, 0),
        };
        let unknown = Hash::of(&rng.next_u64().to_be_bytes());
        let victim = validator.victims.get(rng.below(validator.victims.len())).copied();
        let other_network = Hash::of(b"another network");
        let message = match rng.below(9) {
            0 => return (0..rng.below(200)).map(|_| rng.next_u64().to_be_bytes()[0]).collect(),
            1 => {
                return self
                    .observed
                    .get(rng.below(self.observed.len()))
                    .cloned()
                    .unwrap_or_default();
            }
            2 => PeerMessage::Height(u64::MAX),
            3 => PeerMessage::Records(validator.invalid_records.to_vec()),
            // Under another validator's key, with its own signature.
            4 => match signed_vote(
                validator.key,
                &validator.network,
                VoteKind::Precommit,
                (height, round),
                Some(unknown),
            ) {
                PeerMessage::Engine(Message::Vote(vote)) => PeerMessage::Engine(Message::Vote(SignedVote {
                    key: victim.unwrap_or(vote.key),
                    ..vote
                })),
                other => other,
            },
            // Signed for another network.
            5 => signed_vote(
                validator.key,
                &other_network,
                VoteKind::Prevote,
                (height, round),
                Some(unknown),
            ),
            // For a far-future height and round.
            6 => signed_vote(
                validator.key,
                &validator.network,
                VoteKind::Prevote,
                (height + 1_000_000, 1_000_000),
                None,
            ),
            7 => signed_vote(
                validator.key,
                &validator.network,
                VoteKind::Precommit,
                (height, 999_999),
                None,
            ),
            _ => return single_signer_certificate(validator, height, unknown, victim),
        };
        message.to_bytes()
    }
}

/// A prevote certificate whose signatures are all by one key.
fn single_signer_certificate(
    validator: &ByzantineValidator<'_>,
    height: u64,
    block: Hash,
    victim: Option<PublicKey>,
) -> Vec<u8> {
    let bytes = vote_bytes(VoteKind::Prevote, &validator.network, height, 0, Some(&block));
    let own = validator.key.public();
    let signature = hex::encode(validator.key.sign(&bytes));
    let keys = [own, own, victim.unwrap_or(own)];
    let signatures: Vec<_> = keys
        .iter()
        .map(|key| json!({"key": key, "signature": signature}))
        .collect();
    let polka = json!({"polka": {"height": height, "round": 0, "block": block, "signatures": signatures}});
    let mut message = vec![1];
    message.extend(polka.to_string().into_bytes());
    message
}

/// A tampered copy of a decided block.
fn forged_block(decided: &DecidedBlock, rng: &mut SimRng, validator: &ByzantineValidator<'_>) -> DecidedBlock {
    let mut forgery = decided.clone();
    let signatures = &mut forgery.certificate.signatures;
    match rng.below(8) {
        0 => drop(forgery.records.pop()),
        1 => forgery.records.extend(validator.invalid_records.first().cloned()),
        2 => forgery.records.reverse(),
        3 => drop(signatures.pop()),
        4 => {
            let own = signatures.first().cloned();
            signatures.clear();
            signatures.extend(own.iter().cloned());
            signatures.extend(own.iter().cloned());
            signatures.extend(own);
        }
        5 => forgery.header.index_root = Hash::of(&rng.next_u64().to_be_bytes()),
        6 => forgery.certificate.round += 1,
        _ => {
            forgery.header.height += 1;
            forgery.certificate.height += 1;
            forgery.certificate.block = forgery.header.id();
        }
    }
    forgery
}
