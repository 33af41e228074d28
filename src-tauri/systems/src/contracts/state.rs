//! The ledger state of a contract, with its clauses and claims.

use super::holds::Hold;
use super::invoices::Invoice;
use super::observations::{FailedInspection, Goods, TrackedShipment};
use super::records::{Clause, ContractOffered, Side};
use crate::marketplace::records::Incoterm;
use crate::shared::money::Bps;
use crate::shared::state_parts::{StoredPlace, insert_link};
use ledger::{Hash, Party, Subject, Time};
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
    /// The buyer.
    pub buyer: Party,
    /// The delivery deadline.
    pub by: Time,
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
    /// The seller.
    pub seller: Party,
    /// Shipments, sorted by fingerprint; at most 12.
    pub shipments: Vec<TrackedShipment>,
    /// Its lifecycle stage.
    pub stage: Stage,
    /// The clauses, 1–12.
    pub terms: Vec<Term>,
}

/// A clause with its claim and fulfilment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// The current claim on it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claim: Option<Claim>,
    /// The clause.
    pub clause: Clause,
    /// The amount met so far.
    pub met: Bps,
    /// The record that presented the required certificates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shown: Option<Hash>,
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
    /// The amount of the accepted settlement.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settled: Option<Bps>,
    /// The amount claimed.
    pub share: Bps,
    /// Last witnessed time to dispute it.
    pub until: Time,
    /// Its value by independent reports when it could last be disputed.
    pub worth: Bps,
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
        let term = |clause: &Clause| Term {
            claim: None,
            clause: clause.clone(),
            met: Bps(0),
            shown: None,
        };
        Self {
            buyer: record.buyer,
            by: record.by,
            condensed: false,
            dispute_days: record.dispute_days,
            ended: None,
            failed: Vec::new(),
            goods: Goods::from_lines(&record.lines),
            holds: Vec::new(),
            incoterm: record.incoterm,
            invoices: Vec::new(),
            left: None,
            links,
            place: StoredPlace::from_place(&record.place),
            seller: record.seller,
            shipments: Vec::new(),
            stage: Stage::Offered,
            terms: record.clauses.iter().map(term).collect(),
        }
    }

    /// Its order; links are sorted, and orders sort before parties.
    #[must_use]
    pub fn order(&self) -> Option<&Subject> {
        self.links.first()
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
    pub fn side(&self, party: &Party) -> Option<Side> {
        [Side::Buyer, Side::Seller]
            .into_iter()
            .find(|side| self.party(*side) == party)
    }
}
