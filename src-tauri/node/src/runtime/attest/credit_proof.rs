//! Credit proofs: validators commit to a firm's score, and the firm proves a threshold from that (protocol section 38).

use super::message::{Question, ScoreQuestion};
use crate::error::{NodeError, Result};
use crate::runtime::credit_reports::CreditStatement;
use crate::runtime::node::Node;
use ledger::credit_proof::{
    AttestedScore, Binding, Blinding, CreditProof, ProveError, ProvedBlock, ScoreCommitment, ScoreRole, ScoreStatement,
};
use ledger::{Header, Party, Subject};
use rand::SeedableRng;
use rand::rngs::StdRng;
use systems::alliance::state::MemberStatus;
use systems::contracts::records::Side;
use systems::credit::score::AsOf;
use systems::{RuleSet, State};

/// How many of the newest changes of the validator set a proof is compared with.
const MAX_KNOWN_CHANGES: u32 = 100;

fn malformed(error: impl ToString) -> NodeError {
    NodeError::Unknown(error.to_string())
}

impl Node {
    /// Proves that a score of our firm is at least `at_least`. If it is lower, the inner error is that score. The proof
    /// is self-attested if other operators have no more than a third of the weight.
    ///
    /// # Errors
    /// As [`Node::attest`]. Validators refuse a device that may not read the firm's credit, and a suspended firm.
    pub fn prove_credit(
        &self,
        (firm, role): (Party, ScoreRole),
        at_least: u16,
        binding: &Binding,
    ) -> Result<Result<CreditProof, u16>> {
        let blinding = Blinding(crate::random()?);
        let attested = self.attest(&Question::Score(ScoreQuestion {
            binding: binding.hash().map_err(malformed)?,
            blinding: blinding.clone(),
            firm,
            role,
        }))?;
        let statement = serde_json::from_slice::<ScoreStatement>(&attested.statement).ok();
        let statement = statement.filter(|statement| (statement.firm, statement.role) == (firm, role));
        let statement = statement.ok_or(NodeError::NotAttested)?;
        let mut random = StdRng::from_seed(crate::random()?);
        // The signatures name the block but do not cover what proves it, so a signer may have sent a bad file.
        for file in &attested.files {
            let Ok(block) = serde_json::from_slice::<ProvedBlock>(file) else {
                continue;
            };
            let score = AttestedScore {
                attestation: attested.attestation.clone(),
                block,
                statement: statement.clone(),
            };
            match CreditProof::prove(score, binding.clone(), &blinding, at_least, &mut random) {
                Ok(proof) if self.is_sound(&proof) => return Ok(Ok(proof)),
                Err(ProveError::BelowThreshold { score }) => return Ok(Err(score)),
                Ok(_) | Err(ProveError::OtherStatement) => {}
            }
        }
        Err(NodeError::NotAttested)
    }

    /// Whether a verifier will read the proof's bytes and find them authentic.
    fn is_sound(&self, proof: &CreditProof) -> bool {
        let read = proof.to_bytes().ok().and_then(|bytes| CreditProof::parse(&bytes).ok());
        read.is_some_and(|read| read.authenticate(&self.anchor(), &[]).is_ok())
    }

    /// The headers held here that show which validators are in force: those that changed the set, and the newest.
    pub fn headers_naming_validators(&self) -> Result<Vec<Header>> {
        self.read(|store| {
            let mut known = Vec::from_iter(store.newest_certified()?);
            for first in store.newest_set_heights(MAX_KNOWN_CHANGES)? {
                // A light node that began at a checkpoint lacks the change before it.
                known.extend(store.certified_header(first.saturating_sub(1))?);
            }
            Ok(known.into_iter().map(|certified| certified.header).collect())
        })
    }

    /// The canonical bytes of the statement at a block. `None` for a firm that is not registered or is suspended, since
    /// the proof would not show that.
    pub(super) fn answer_score(&self, header: &Header, question: &ScoreQuestion) -> Result<Option<Vec<u8>>> {
        let firm = question.firm;
        let party = self.entry(&Subject::party(&firm))?;
        let member = self.entry(&Subject::member(&firm))?;
        let Some(State::Party(party)) = party.as_ref().map(|entry| &*entry.state) else {
            return Ok(None);
        };
        let member = member.as_ref().map(|entry| &*entry.state);
        let is_suspended = matches!(member, Some(State::Member(member)) if member.standing == MemberStatus::Suspended);
        if is_suspended || self.rule_status().current < RuleSet::Two {
            return Ok(None);
        }
        let height = header.height;
        let time = header.time;
        let report = self.credit_statement(firm, AsOf { height, time })?;
        let CreditStatement::Report(report) = serde_json::from_slice(&report).map_err(malformed)?;
        let score = match (question.role, report.overall) {
            (ScoreRole::Seller, _) | (ScoreRole::Overall, Side::Seller) => report.merchant.score,
            (ScoreRole::Buyer, _) | (ScoreRole::Overall, Side::Buyer) => report.buyer.score,
        };
        let statement = ScoreStatement {
            binding: question.binding,
            commitment: ScoreCommitment::new(u16::try_from(score.score).map_err(malformed)?, &question.blinding),
            firm,
            model: score.model,
            name: serde_json::from_value(serde_json::json!(party.name)).map_err(malformed)?,
            role: question.role,
        };
        ledger::canonical::to_bytes(&statement).map(Some).map_err(malformed)
    }

    /// What proves a block from the genesis, which a light node may not hold.
    pub(super) fn proved_block(&self, head: ledger::light::Certified) -> Result<Vec<u8>> {
        let block = ProvedBlock {
            sets: self.read(|store| store.set_changes(0, head.header.height, u32::MAX))?,
            commit: head.commit,
            genesis: self.genesis().clone(),
            head: head.header,
        };
        serde_json::to_vec(&block).map_err(malformed)
    }
}
