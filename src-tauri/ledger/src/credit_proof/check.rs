//! The checks of a credit proof, in the order of section 38.

use super::{CreditProof, DOMAIN, ScoreRole};
use crate::anchor::Anchor;
use crate::block::Header;
use crate::ids::{Party, Time};
use crate::limits::CREDIT_PROOF_DRIFT_MILLIS;
use crate::set_change;

/// What a verifier requires of a proof. An optional member that is absent requires nothing.
#[derive(Clone, Copy, Debug)]
pub struct Expectation<'a> {
    /// The network, whose anchor the verifier has from elsewhere.
    pub anchor: &'a Anchor,
    /// Headers of that network that the verifier trusts. Without them it cannot tell that validators have retired.
    pub known: &'a [Header],
    /// The verifier's clock.
    pub now: Time,
    /// The verifier itself.
    pub verifier: &'a str,
    /// The firm.
    pub firm: Option<Party>,
    /// Which score.
    pub role: Option<ScoreRole>,
    /// The lowest threshold that is enough.
    pub at_least: Option<u16>,
    /// The purpose.
    pub purpose: Option<&'a str>,
    /// The challenge that the verifier gave.
    pub challenge: Option<&'a str>,
}

/// Why a proof does not hold: the first failed check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Refusal {
    /// The bytes are not a credit proof.
    Form,
    /// It is of another network.
    Network,
    /// Its block is not certified by the validators that follow from the genesis.
    Block,
    /// Its validators are not those that the verifier knows for that time.
    Retired,
    /// The statement is not signed by more than a third of the weight.
    Attestation,
    /// Verifier, purpose or challenge were changed.
    Binding,
    /// The range proof does not prove the threshold.
    Range,
    /// The signers have enough weight only with the firm's own validators.
    SelfAttested,
    /// It was made for another verifier.
    Verifier,
    /// It is about another firm.
    Firm,
    /// It is about another of the firm's scores.
    Role,
    /// It proves a lower threshold.
    Threshold,
    /// It was made for another purpose.
    Purpose,
    /// It was made for another challenge, or none.
    Challenge,
    /// Its block is later than the verifier's clock.
    Future,
    /// Its block is more than 30 days old.
    Expired,
}

impl Refusal {
    /// Its name in section 38.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::Form => "form",
            Self::Network => "network",
            Self::Block => "block",
            Self::Retired => "retired",
            Self::Attestation => "attestation",
            Self::Binding => "binding",
            Self::Range => "range",
            Self::SelfAttested => "self-attested",
            Self::Verifier => "verifier",
            Self::Firm => "firm",
            Self::Role => "role",
            Self::Threshold => "threshold",
            Self::Purpose => "purpose",
            Self::Challenge => "challenge",
            Self::Future => "future",
            Self::Expired => "expired",
        }
    }

    /// Whether the file is not as the network's validators and the firm made it, so that nothing in it may be shown.
    #[must_use]
    pub fn is_inauthentic(self) -> bool {
        self < Self::SelfAttested
    }
}

fn ensure(good: bool, refusal: Refusal) -> Result<(), Refusal> {
    if good { Ok(()) } else { Err(refusal) }
}

impl CreditProof {
    /// Checks that a parsed proof holds for this verifier.
    ///
    /// # Errors
    /// The first failed check.
    pub fn check(&self, expected: &Expectation<'_>) -> Result<(), Refusal> {
        self.authenticate(expected.anchor, expected.known)?;
        let binding = &self.binding;
        let statement = &self.statement;
        let head = &self.block.head;
        let set = self.block.validators(head.height);
        let signers = self.attestation.signatures.iter().filter_map(|one| set.get(&one.key));
        let others = signers.filter(|validator| validator.party != statement.firm);
        let weight: u64 = others.map(|validator| validator.weight).sum();
        ensure(set.includes_honest(weight), Refusal::SelfAttested)?;
        ensure(binding.verifier == expected.verifier, Refusal::Verifier)?;
        ensure(expected.firm.is_none_or(|firm| firm == statement.firm), Refusal::Firm)?;
        ensure(expected.role.is_none_or(|role| role == statement.role), Refusal::Role)?;
        let is_enough = expected.at_least.is_none_or(|least| least <= self.at_least);
        ensure(is_enough, Refusal::Threshold)?;
        let is_same = |wanted: Option<&str>, bound: &str| wanted.is_none_or(|wanted| wanted == bound);
        ensure(is_same(expected.purpose, &binding.purpose), Refusal::Purpose)?;
        ensure(is_same(expected.challenge, &binding.challenge), Refusal::Challenge)?;
        let latest = expected.now.plus_millis(CREDIT_PROOF_DRIFT_MILLIS);
        ensure(head.time <= latest, Refusal::Future)?;
        ensure(expected.now <= self.valid_until(), Refusal::Expired)
    }

    /// Checks only that the file is as validators of the network and the firm made it. It may still not hold.
    ///
    /// # Errors
    /// The first failed check.
    pub fn authenticate(&self, anchor: &Anchor, known: &[Header]) -> Result<(), Refusal> {
        let block = &self.block;
        let head = &self.block.head;
        let mut headers = block.sets.iter().map(|change| &change.header).chain([head]);
        let network = anchor.network();
        let is_of_network = block.genesis == *anchor.genesis() && headers.all(|header| header.network == network);
        ensure(is_of_network, Refusal::Network)?;
        let set = set_change::verify_chain(&block.genesis, &block.sets, head).map_err(|_| Refusal::Block)?;
        block.commit.verify(head, set).map_err(|_| Refusal::Block)?;
        ensure(known.iter().all(|header| self.follows(header)), Refusal::Retired)?;
        let statement = self.statement_hash().ok_or(Refusal::Form)?;
        let weight = self.attestation.weight_in(DOMAIN, head, set, &statement);
        let is_attested = weight.is_ok_and(|weight| set.includes_honest(weight));
        ensure(is_attested, Refusal::Attestation)?;
        ensure(self.binding.hash() == Ok(self.statement.binding), Refusal::Binding)?;
        let is_proved = self.claim().is_some_and(|claim| claim.is_proved_by(&self.range));
        ensure(is_proved, Refusal::Range)
    }

    /// Whether the block can be of the same chain as a trusted header. Retired validators can sign any height and
    /// time, but for a later time they would have to show the change that retired them.
    fn follows(&self, known: &Header) -> bool {
        let head = &self.block.head;
        match (head.height > known.height, head.time > known.time) {
            (false, false) => true,
            (true, true) => self.block.validators(known.height + 1).hash() == known.next_validators,
            _ => false,
        }
    }
}
