//! Record bodies of the contracts system, and the closed grammar of clauses.
//!
//! A clause states who owes what on which condition. Its text in three languages and its amount are both derived from
//! its fields and the order's delivery terms; it has no free text that could contradict them. Amounts are shares of the
//! contract's value in basis points, so validators can check them without knowing a price.

use crate::marketplace::records::{Incoterm, Line};
use crate::shared::goods::Place;
use crate::shared::money::Bps;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// One of the two contracting parties.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Side {
    /// The buyer.
    Buyer,
    /// The seller.
    Seller,
}

/// The condition that triggers a clause. It determines the debtor: the seller for goods, the buyer for money.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Condition {
    /// Not all goods are at the place of delivery by the deadline. Measured in started days after the days of grace.
    Late {
        /// Days of grace, 0–60.
        grace: u8,
        /// Whether customs holds that are not the seller's fault are excluded from the delay.
        held_apart: bool,
    },
    /// An invoice of the order is not paid when it is due. Measured in started days after the days of grace.
    Unpaid {
        /// Days of grace, 0–60.
        grace: u8,
    },
    /// Fewer goods came than were ordered, by the buyer's goods receipts, once each shipment has one. Measured in basis points of what was ordered.
    Short {},
    /// The buyer rejected goods in its goods receipts. Measured in basis points of what was ordered.
    Rejected {},
    /// The goods failed an inspection for this contract. Triggers once.
    Failed {
        /// The inspector whose result counts.
        #[ts(type = "string")]
        inspector: Party,
    },
    /// Certificates of this standard that cover all products of the order were not presented by the deadline. Triggers
    /// once.
    Uncertified {
        /// Standard or scheme, 1–100 code points.
        standard: String,
        /// The required issuer; if absent, any party but the seller.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[ts(optional, type = "string")]
        issuer: Option<Party>,
        /// The deadline for presenting them.
        #[ts(type = "string")]
        by: Time,
    },
    /// An unconditional obligation, such as a deposit, that the creditor confirms as met or waived.
    Due {
        /// The side that owes it.
        debtor: Side,
        /// The deadline for meeting it.
        #[ts(type = "string")]
        by: Time,
    },
}

/// How the amount owed is calculated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum ClauseAmount {
    /// A fixed amount.
    Once {
        /// Of the contract's value.
        share: Bps,
    },
    /// An amount for each started day, up to a cap.
    PerDay {
        /// Of the contract's value, a day.
        share: Bps,
        /// Of the contract's value, in all.
        cap: Bps,
    },
    /// In proportion to what is missing or was rejected, up to a cap.
    InProportion {
        /// Multiplier on the value of these goods: 10,000 is 100 %; at most 30,000.
        times: Bps,
        /// Of the contract's value, in all.
        cap: Bps,
    },
}

/// One clause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Clause {
    /// The condition.
    pub when: Condition,
    /// The amount owed.
    pub owes: ClauseAmount,
}

impl Clause {
    /// The side that owes; the other side is the creditor.
    #[must_use]
    pub const fn debtor(&self) -> Side {
        match self.when {
            Condition::Unpaid { .. } => Side::Buyer,
            Condition::Due { debtor, .. } => debtor,
            _ => Side::Seller,
        }
    }
}

/// `contracts.offered.1`: one side of an order offers the other a contract on it. Subject `contract:<us>:<number>`. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ContractOffered")]
pub struct ContractOffered {
    /// Our own number, 1–60 code points.
    pub number: String,
    /// The order. The following fields copy its terms, so that the contract can be evaluated on its own.
    #[ts(type = "string")]
    pub order: Subject,
    /// The buyer.
    #[ts(type = "string")]
    pub buyer: Party,
    /// The seller.
    #[ts(type = "string")]
    pub seller: Party,
    /// The order lines.
    pub lines: Vec<Line>,
    /// The delivery terms.
    pub incoterm: Incoterm,
    /// The place of delivery.
    pub place: Place,
    /// The delivery deadline.
    #[ts(type = "string")]
    pub by: Time,
    /// 1–12.
    pub clauses: Vec<Clause>,
    /// Days in which a claim can be disputed, 1–60.
    pub dispute_days: u8,
    /// Law that applies, ISO 3166-1 alpha-2.
    pub law: String,
    /// The court or arbitration body for disputes, 1–200 code points.
    pub forum: String,
}

/// `contracts.accepted.1`: the other side accepts, and the contract becomes binding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ContractAccepted")]
pub struct ContractAccepted {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// Its order, which propagates events to it from now on.
    #[ts(type = "string")]
    pub order: Subject,
}

/// `contracts.declined.1`: an offered contract is declined or withdrawn.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ContractDeclined")]
pub struct ContractDeclined {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
}

/// `contracts.shown.1`: the seller presents the certificates that a clause requires.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "CertificateShown")]
pub struct CertificateShown {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// Index of the clause, from 0.
    pub clause: u8,
    /// Certificates that together cover all products of the order; sorted, 1–8.
    #[ts(type = "Array<string>")]
    pub certificates: Vec<Subject>,
}

/// `contracts.claimed.1`: the creditor claims the amount accrued under a clause, and every validator recomputes it. It
/// replaces any earlier claim on the clause, and is due when the dispute period ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ContractClaimed")]
pub struct ContractClaimed {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// Index of the clause, from 0.
    pub clause: u8,
    /// The time of evaluation; not later than the block.
    #[ts(type = "string")]
    pub as_of: Time,
    /// Share of the contract's value: the amount by all reports, or the amount without the debtor's unconfirmed
    /// reports. The latter is disputed from the start.
    pub share: Bps,
}

/// Why a claim is disputed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DisputeReason {
    /// The underlying facts or dates are wrong.
    Facts,
    /// The event was beyond the debtor's control.
    Beyond,
    /// The creditor caused it.
    Creditor,
    /// Another reason, given in the private note.
    Other,
}

/// `contracts.disputed.1`: the debtor disputes a claim in time. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ClaimDisputed")]
pub struct ClaimDisputed {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// The claim.
    #[ts(type = "string")]
    pub claim: Hash,
    /// Why.
    pub reason: DisputeReason,
}

/// `contracts.settlement-offered.1`: either side offers to end a claim, disputed or not, with another amount.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SettlementOffered {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// The claim.
    #[ts(type = "string")]
    pub claim: Hash,
    /// Share of the contract's value; 0 waives the claim.
    pub share: Bps,
}

/// `contracts.settlement-accepted.1`: the other side agrees; the claim is for that amount and no longer disputed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SettlementAccepted {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// The record that offered it.
    #[ts(type = "string")]
    pub offer: Hash,
}

/// `contracts.met.1`: the creditor confirms that the amount due was paid, set off or waived. It ends an obligation or a
/// claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ObligationMet")]
pub struct ObligationMet {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// Index of the clause, from 0.
    pub clause: u8,
}
