//! The ledger state of a contract, with its clauses and claims.

mod dispute;

pub use dispute::{DisputeState, Referral};

use super::evaluate::{Outcome, clause_outcome};
use super::holds::Hold;
use super::invoices::Invoice;
use super::observations::{FailedInspection, Goods, TrackedShipment};
use super::records::{
    Clause, ClauseAmount, Condition, ContractClaimed, ContractOffered, DisputeAnswered, Side, ThirdParty,
};
use crate::Payload;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::ContractFacts;
use crate::shared::money::Bps;
use crate::shared::order_terms::Incoterm;
use crate::shared::state_parts::{StoredPlace, insert_link};
use crate::shared::subject_state::SubjectState;
use ledger::{DAY_MILLIS, Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};

/// The lifecycle stage of a contract.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stage {
    /// One side has offered it.
    Offered,
    /// Both are bound.
    Binding,
    /// It was declined or withdrawn before acceptance.
    Declined,
}

/// A contract: `contract:…`. The events it tracks are described in [`observations`](super::observations).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, remote = "Self")]
pub struct ContractState {
    /// The amendment on offer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amendment: Option<OpenAmendment>,
    pub buyer: Party,
    /// The delivery deadline.
    pub by: Time,
    /// From rule set 5 on: the witnessed time at which both sides closed the order; no delay accrues after it. It takes
    /// the bytes that are reserved for `ended` and `left`, so a cancellation clears it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closed: Option<Time>,
    /// Whether there were more holds than it stores individually.
    #[serde(skip)]
    pub condensed: bool,
    /// Days in which a claim can be disputed.
    pub dispute_days: u8,
    /// Witnessed time at which the order was cancelled; nothing accrues after it.
    pub ended: Option<Time>,
    /// Goods that failed an inspection; at most 5 of each inspector that a clause names.
    pub failed: Vec<FailedInspection>,
    /// Ordered and received quantities.
    pub goods: Goods,
    /// Customs holds, sorted by start; at most 24.
    pub holds: Vec<Hold>,
    /// The delivery terms.
    pub incoterm: Incoterm,
    /// Invoices, sorted by fingerprint; at most 100 open ones.
    pub invoices: Vec<Invoice>,
    /// The side that cancelled the order unilaterally; `None` if both agreed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub left: Option<Side>,
    /// The order, which subscribes to claims, and both parties.
    pub links: Vec<Subject>,
    /// The place of delivery.
    pub place: StoredPlace,
    pub seller: Party,
    /// Shipments, sorted by fingerprint; at most 102.
    pub shipments: Vec<TrackedShipment>,
    /// Its lifecycle stage.
    pub stage: Stage,
    /// The clauses, 1–12.
    pub terms: Vec<Term>,
    /// The mediator or arbitrator.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub third_party: Option<ThirdParty>,
}

/// An amendment on offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenAmendment {
    /// The offering side.
    pub by: Side,
    /// RecordId.
    pub record: Hash,
    /// SHA-256 of its body.
    pub terms: Hash,
}

/// The start of a clause that an amendment added.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Added {
    /// Witnessed time of the amendment.
    pub at: Time,
    /// What its condition counted then.
    pub count: u32,
}

/// A clause with its claim and fulfilment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// Its start, if an amendment added it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub added: Option<Added>,
    /// The current claim on it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claim: Option<Claim>,
    pub clause: Clause,
    /// The part of `met` that guarantors have paid; absent until one has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guaranteed: Option<Bps>,
    /// If an amendment ended it: what had accrued by then.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<Bps>,
    /// The amount met so far.
    pub met: Bps,
    /// The record that presented the required certificates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shown: Option<Hash>,
}

impl Term {
    pub(super) fn new(clause: &Clause) -> Self {
        Self {
            added: None,
            claim: None,
            clause: clause.clone(),
            guaranteed: None,
            limit: None,
            met: Bps(0),
            shown: None,
        }
    }
}

/// A claim. Its current value is derived from the state, see [`claims`](super::claims).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Claim {
    /// The time for which it was evaluated.
    pub as_of: Time,
    /// The amount already due before this claim; only the excess can be disputed.
    pub before: Bps,
    /// The debtor has disputed it.
    pub disputed: bool,
    /// Its value by all reports when it could last be disputed. Any excess counts as disputed.
    pub granted: Bps,
    /// A settlement on offer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub offer: Option<SettlementProposal>,
    /// The record that claims.
    pub record: Hash,
    /// The deadline of the third party to which it was referred.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub referred: Option<Time>,
    /// The amount of the accepted settlement or of the award.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settled: Option<Bps>,
    /// The amount claimed.
    pub share: Bps,
    /// Last witnessed time to dispute it.
    pub until: Time,
    /// Its value by independent reports when it could last be disputed.
    pub worth: Bps,
}

impl Claim {
    /// Whether it is before the third party, and so can be neither replaced nor referred again.
    #[must_use]
    pub fn is_referred(&self, now: Time) -> bool {
        self.settled.is_none() && self.referred.is_some_and(|until| now <= until)
    }
}

/// A settlement on offer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SettlementProposal {
    /// The offering side.
    pub by: Side,
    /// RecordId.
    pub record: Hash,
    /// The amount offered.
    pub share: Bps,
}

impl ContractState {
    /// The initial state of an offered contract.
    pub(super) fn from_offer(record: &ContractOffered) -> Self {
        let mut links = vec![record.order.clone()];
        for side in [&record.buyer, &record.seller] {
            insert_link(&mut links, Subject::party(side));
        }
        Self {
            amendment: None,
            buyer: record.buyer,
            by: record.by,
            closed: None,
            condensed: false,
            dispute_days: record.dispute_days,
            ended: None,
            failed: Vec::new(),
            goods: Goods::from_offer(record),
            holds: Vec::new(),
            incoterm: record.incoterm,
            invoices: Vec::new(),
            left: None,
            links,
            place: StoredPlace::from_place(&record.place),
            seller: record.seller,
            shipments: Vec::new(),
            stage: Stage::Offered,
            terms: record.clauses.iter().map(Term::new).collect(),
            third_party: record.third_party,
        }
    }

    /// Its order; links are sorted, and orders sort before parties.
    #[must_use]
    pub fn order(&self) -> Option<&Subject> {
        self.links.first()
    }

    /// Whether it names a third party, or has a claim that was referred to one.
    #[must_use]
    pub fn may_have_disputes(&self) -> bool {
        let mut claims = self.terms.iter().filter_map(|term| term.claim.as_ref());
        self.third_party.is_some() || claims.any(|claim| claim.referred.is_some())
    }

    /// The party on this side.
    #[must_use]
    pub const fn party(&self, side: Side) -> &Party {
        match side {
            Side::Buyer => &self.buyer,
            Side::Seller => &self.seller,
        }
    }

    /// The side of a party, if it is a party to the contract.
    #[must_use]
    pub fn side_of(&self, party: &Party) -> Option<Side> {
        [Side::Buyer, Side::Seller]
            .into_iter()
            .find(|side| self.party(*side) == party)
    }
}

impl ContractState {
    fn term_mut(&mut self, clause: u8) -> Option<&mut Term> {
        self.terms.get_mut(usize::from(clause))
    }

    fn claim_mut(&mut self, found: impl Fn(&Claim) -> bool) -> Option<&mut Claim> {
        let mut claims = self.terms.iter_mut().filter_map(|term| term.claim.as_mut());
        claims.find(|claim| found(claim))
    }

    /// The end of the dispute period for a claim made now.
    fn dispute_deadline(&self, now: Time) -> Time {
        now.plus_millis(i64::from(self.dispute_days) * DAY_MILLIS)
    }

    /// Re-evaluates claims that can still be disputed. If the uncontested value rises, the dispute period restarts;
    /// otherwise a creditor could hide a claim behind a goods receipt until the period ends.
    fn reevaluate_claims(&mut self, now: Time) {
        let until = self.dispute_deadline(now);
        let values: Vec<_> = self.terms.iter().map(|term| self.reevaluate_claim(term, now)).collect();
        for (term, values) in self.terms.iter_mut().zip(values) {
            let Some((claim, [independent, all])) = term.claim.as_mut().zip(values) else {
                continue;
            };
            if all > claim.granted.max(claim.before) {
                claim.until = until;
            }
            if now <= claim.until {
                (claim.worth, claim.granted) = (independent, all);
            }
        }
    }

    /// The total that has become due on a clause, including the part already met.
    fn total_due(&self, clause: u8, now: Time) -> Option<Bps> {
        let due = self.contract()?.due(clause, now)?;
        Some(Bps(due.met.0 + due.share.0))
    }

    /// Applies a claim. An earlier dispute carries over, so daily new claims cannot clear it. So does the amount
    /// already due, so claiming the rest does not forfeit it.
    fn apply_claim(&mut self, meta: &RecordMeta<'_>, record: &ContractClaimed, now: Time) {
        let until = self.dispute_deadline(now);
        let before = self.total_due(record.clause, now).unwrap_or_default();
        if let Some(term) = self.term_mut(record.clause) {
            term.claim = Some(Claim {
                as_of: record.as_of,
                before: before.min(record.share),
                disputed: term.claim.as_ref().is_some_and(|before| before.disputed),
                granted: record.share,
                offer: None,
                record: meta.id,
                referred: None,
                settled: None,
                share: record.share,
                until,
                worth: record.share,
            });
        }
        self.reevaluate_claims(now);
    }

    fn apply_settlement(&mut self, offer: &Hash) {
        let on_offer = |claim: &Claim| claim.offer.as_ref().is_some_and(|open| open.record == *offer);
        if let Some(claim) = self.claim_mut(on_offer) {
            claim.settled = claim.offer.take().map(|offer| offer.share);
            claim.disputed = false;
        }
    }

    /// Ends a referral. An award settles the claim.
    fn apply_ruling(&mut self, record: &DisputeAnswered) {
        let Some(claim) = self.claim_mut(|claim| Some(claim.record) == record.claim) else {
            return;
        };
        claim.referred = None;
        if let Some((_, share)) = record.award() {
            (claim.settled, claim.disputed, claim.offer) = (Some(share), false, None);
        }
    }

    /// Marks the amount due as met, or the whole claim if nothing is due yet. A fully met claim ends, and so does its
    /// dispute; otherwise the creditor could later make the rest due with no chance of dispute.
    fn apply_obligation_met(&mut self, clause: u8, now: Time) {
        let worth = self
            .terms
            .get(usize::from(clause))
            .and_then(|term| self.claim_value(term));
        let worth = worth.map(|worth| worth.share);
        let Some(met) = self.met_if_confirmed(clause, now) else {
            return;
        };
        let Some(term) = self.term_mut(clause) else { return };
        term.met = met;
        if let Some(claim) = term.claim.as_mut().filter(|_| worth <= Some(met)) {
            (claim.disputed, claim.share, claim.worth) = (false, met, met);
            claim.referred = None;
        }
    }

    /// The total met on a clause if the creditor confirms it at this time.
    #[must_use]
    pub fn met_if_confirmed(&self, clause: u8, now: Time) -> Option<Bps> {
        let term = self.terms.get(usize::from(clause))?;
        let worth = || self.claim_value(term).map(|worth| worth.share);
        Some(match (&term.clause.when, &term.clause.owes) {
            (Condition::Due { .. }, ClauseAmount::Once { share }) => *share,
            _ => self.total_due(clause, now).or_else(worth).unwrap_or(term.met),
        })
    }
}

impl SubjectState for ContractState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::ContractOffered(record) if type_of(subject) == "contract" => Some(Self::from_offer(record)),
            _ => None,
        }
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        next.apply_in_place(subject, meta, payload, at);
        next
    }

    fn apply_in_place(&mut self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) {
        match payload {
            Payload::ContractAccepted(_) => self.stage = Stage::Binding,
            Payload::ContractDeclined(_) => self.stage = Stage::Declined,
            Payload::CertificateShown(record) => {
                if let Some(term) = self.term_mut(record.clause) {
                    term.shown = Some(meta.id);
                }
            }
            Payload::ContractClaimed(record) => self.apply_claim(meta, record, at.time),
            Payload::ClaimDisputed(record) => {
                if let Some(claim) = self.claim_mut(|claim| claim.record == record.claim) {
                    claim.disputed = true;
                }
            }
            Payload::SettlementOffered(record) => {
                let by = self.side_of(meta.party);
                let claim = self.claim_mut(|claim| claim.record == record.claim);
                if let Some((claim, by)) = claim.zip(by) {
                    let (record, share) = (meta.id, record.share);
                    claim.offer = Some(SettlementProposal { by, record, share });
                }
            }
            Payload::SettlementAccepted(record) => self.apply_settlement(&record.offer),
            Payload::ObligationMet(record) => self.apply_obligation_met(record.clause, at.time),
            Payload::GuaranteePayment(payment) => self.count_guarantee_payment(payment, u32::saturating_add),
            Payload::ClaimReferred(record) => {
                if let Some(claim) = self.claim_mut(|claim| claim.record == record.claim) {
                    claim.referred = Some(record.third_party.deadline(at.time));
                }
            }
            Payload::DisputeAnswered(record) => self.apply_ruling(record),
            Payload::AmendmentOffered(offer) => {
                let record = meta.id;
                let terms = offer.digest();
                self.amendment = self.side_of(meta.party).map(|by| OpenAmendment { by, record, terms });
            }
            Payload::AmendmentAnswered(record) => match &record.agreed {
                Some(agreed) => *self = self.amended(agreed, at.time),
                None => self.amendment = None,
            },
            Payload::FactsStated(record) => {
                if let Some(informed) = self.with_facts(&record.earlier) {
                    *self = informed;
                }
            }
            _ => {
                self.observe(meta, payload, at.time, at.alliance.rules);
                self.reevaluate_claims(at.time);
            }
        }
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        match self.stage {
            Stage::Binding => self.order().map(std::slice::from_ref).unwrap_or_default(),
            Stage::Offered | Stage::Declined => &[],
        }
    }

    /// The total accrued under its clauses, in basis points of its value.
    fn summary(&self, now: Time) -> Option<(&'static str, i64)> {
        let outcomes = self.terms.iter().map(|term| clause_outcome(term, self, now));
        let add = |(owed, grows): (i64, bool), one: Outcome| (owed + i64::from(one.share.0), grows || one.grows);
        let summary = match outcomes.fold((0, false), add) {
            (0, _) => ("nothing-owed", 0),
            (owed, true) => ("owed-growing", owed),
            (owed, false) => ("owed", owed),
        };
        (self.stage == Stage::Binding).then_some(summary)
    }

    fn contract(&self) -> Option<ContractFacts<'_>> {
        Some(ContractFacts {
            order: self.order()?,
            buyer: self.buyer,
            seller: self.seller,
            binding: self.stage == Stage::Binding,
            lines: self.goods.parts.as_ref().map(|parts| &parts.lines),
            due: self.terms.iter().map(|term| self.amounts_due(term)).collect(),
        })
    }
}
