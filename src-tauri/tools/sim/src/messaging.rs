//! Routes messages between simulated validators, passing those of Byzantine ones through the adversary.

use super::byzantine::{Adversary, ByzantineValidator};
use super::machine::Machine;
use super::plan::Scenario;
use super::rng::SimRng;
use super::world::{SimAbort, World};
use ledger::{PublicKey, SecretKey};
use node::sans_io::{Message, PeerMessage, Recipient};
use std::sync::Arc;

/// The name under which a message is counted in the traffic statistics.
const fn traffic_name(peer_message: &PeerMessage) -> &'static str {
    match peer_message {
        PeerMessage::Engine(Message::Vote(_)) => "votes",
        PeerMessage::Engine(Message::Proposal(_)) => "proposals",
        PeerMessage::Engine(_) => "proofs",
        PeerMessage::Body { .. } => "bodies",
        PeerMessage::Preproposal(_) => "plans",
        PeerMessage::Records(_) => "records",
        PeerMessage::GetRecords(_) | PeerMessage::GetBlocks(_) => "wants",
        PeerMessage::Block(_) => "blocks",
        PeerMessage::Height(_) => "heights",
    }
}

impl World {
    pub(super) fn send_message(
        &mut self,
        at: usize,
        to: Recipient,
        peer_message: &PeerMessage,
    ) -> Result<(), SimAbort> {
        if let PeerMessage::Engine(Message::Proposal(one)) = peer_message
            && one.header.height > self.invariants.height()
        {
            self.proposed.entry(one.header.height).or_insert(self.now);
        }
        let to: Vec<usize> = match to {
            Recipient::All => (0..self.machines.len()).filter(|to| *to != at).collect(),
            Recipient::One(name) => self
                .machines
                .iter()
                .position(|machine| machine.name == name)
                .into_iter()
                .collect(),
        };
        if self.machines[at].honest {
            if let PeerMessage::Engine(message) = peer_message {
                let own = self.machines[at].vote.public();
                self.invariants.check_signed_once(&own, message)?;
            }
            let bytes: Arc<[u8]> = peer_message.to_bytes().into();
            for to in to {
                self.count_traffic(traffic_name(peer_message), bytes.len());
                self.queue.transmit(&mut self.rng, self.now, at, to, &bytes);
            }
            return Ok(());
        }
        let too_many = self.plan.too_many;
        let double = self.plan.scenario == Scenario::DoubleVoter;
        // Seeing both versions lets honest validators detect the equivocation. With one too many faulty, each half sees
        // only one and the chain forks.
        let both = !too_many;
        let sent = self.with_adversary(at, |adversary, byzantine, rng| {
            if double {
                adversary.equivocate(byzantine, rng, &to, peer_message, both)
            } else {
                adversary.corrupt(byzantine, rng, &to, peer_message, too_many)
            }
        });
        self.send_raw(at, sent);
        Ok(())
    }

    pub(super) fn send_raw(&mut self, from: usize, sent: Vec<(usize, Vec<u8>)>) {
        for (to, bytes) in sent {
            self.queue.transmit(&mut self.rng, self.now, from, to, &bytes.into());
        }
    }

    pub(super) fn with_adversary<T>(
        &mut self,
        at: usize,
        act: impl FnOnce(&mut Adversary, &ByzantineValidator<'_>, &mut SimRng) -> T,
    ) -> T {
        let mut honest = 0;
        let others = self
            .machines
            .iter()
            .enumerate()
            .filter(|(other, _)| *other != at)
            .map(|(other, machine)| {
                honest += u8::from(machine.honest);
                (other, machine.honest.then_some(honest % 2))
            });
        let others: Vec<(usize, Option<u8>)> = others.collect();
        let (adversary, victims): (Vec<&Machine>, Vec<&Machine>) =
            self.machines.iter().partition(|machine| !machine.honest);
        let colluders: Vec<&SecretKey> = adversary.iter().map(|machine| &*machine.vote).collect();
        let victims: Vec<PublicKey> = victims.iter().map(|machine| machine.vote.public()).collect();
        let byzantine = ByzantineValidator {
            network: self.network,
            key: &self.machines[at].vote,
            others: &others,
            colluders: &colluders,
            victims: &victims,
            invalid_records: &self.workload.invalid_records,
        };
        act(&mut self.adversary, &byzantine, &mut self.rng)
    }
}
