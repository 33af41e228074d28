//! Record bodies of the contracts system, and the closed grammar of clauses.
//!
//! A clause states who owes what on which condition. Its text in three languages and its amount are both derived from
//! its fields and the order's delivery terms; it has no free text that could contradict them. Amounts are shares of the
//! contract's value in basis points, so validators can check them without knowing a price.

mod amendments;
mod disputes;

pub use amendments::{AmendmentAnswered, AmendmentOffered, EarlierFacts, FactsStated};
pub use disputes::{
    ClaimReferred, DisputeAnswer, DisputeAnswered, DisputeStatement, EntryContested, Fault, MAX_CONTESTED_RECORDS,
    ThirdParty, ThirdPartyRole,
};

use crate::State;
use crate::rule_set::deserialize_later_member;
use crate::shared::context::{AccessSet, Lookup, Result, require};
use crate::shared::goods::{PartyRef, Place};
use crate::shared::money::Bps;
use crate::shared::order_parts::{Closing, check_length};
use crate::shared::order_terms::{Incoterm, Line};
use crate::shared::record_body::{RecordBody, own_subject};
use crate::shared::{check, money};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Maximum number of clauses in a contract.
pub(super) const MAX_CLAUSES: usize = 12;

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
    /// From rule set 2 on: the mediator or arbitrator.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(optional)]
    pub third_party: Option<ThirdParty>,
    /// From rule set 2 on, in the closing record of a large document. The composer sets it.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(skip)]
    pub parts: Option<Box<Closing>>,
}

impl RecordBody for ContractOffered {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        check::subject(&self.order, &["order"], "order")?;
        check_length(&self.lines, self.parts.as_deref(), "lines")?;
        money::check_line_shares(self.lines.iter().map(|line| line.share), "lines")?;
        check::place(&self.place, "place")?;
        check::list(&self.clauses, 1, MAX_CLAUSES, "clauses")?;
        check_terms(&self.clauses, self.dispute_days, &self.law, &self.forum)?;
        self.third_party.iter().try_for_each(|third| {
            third.validate()?;
            third.require_neutral([&self.buyer, &self.seller])
        })
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        let sides = [&self.buyer, &self.seller];
        require(sides.contains(&author), "contracts.stranger", "order")?;
        access.creates(own_subject("contract", author, &self.number)?);
        access.reads(&self.order);
        if let Some(third) = &self.third_party {
            access.reads(&Subject::party(&third.party));
        }
        Ok(())
    }

    fn readers(&self, author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        other_side(author, [self.buyer, self.seller])
    }
}

/// Checks what an offer and an amendment have in common.
fn check_terms(clauses: &[Clause], dispute_days: u8, law: &str, forum: &str) -> Result<()> {
    for (i, listed) in clauses.iter().enumerate() {
        check_clause(listed).map_err(|violation| violation.with_prefix(&format!("clauses.{i}")))?;
    }
    check::range(i64::from(dispute_days), 1, 60, "dispute_days")?;
    check::country(law, "law")?;
    check::text(forum, 1, 200, "forum")
}

fn check_clause(clause: &Clause) -> Result<()> {
    use Condition::{Due, Failed, Late, Rejected, Short, Uncertified, Unpaid};
    match &clause.when {
        Late { grace, .. } | Unpaid { grace } => check::range(i64::from(*grace), 0, 60, "when")?,
        Uncertified { standard, .. } => check::text(standard, 1, 100, "when.uncertified.standard")?,
        Short {} | Rejected {} | Failed { .. } | Due { .. } => {}
    }
    check_amount(&clause.owes).map_err(|violation| violation.with_prefix("owes"))?;
    let fits = match (&clause.when, &clause.owes) {
        (_, ClauseAmount::Once { .. }) => true,
        (when, ClauseAmount::PerDay { .. }) => matches!(when, Late { .. } | Unpaid { .. }),
        (when, ClauseAmount::InProportion { .. }) => matches!(when, Short {} | Rejected {}),
    };
    require(fits, "contracts.owes", "owes")
}

/// `contracts.accepted.1`: the other side accepts, and the contract becomes binding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ContractAccepted {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// Its order, which propagates events to it from now on.
    #[ts(type = "string")]
    pub order: Subject,
    /// From rule set 2 on, once shipping has begun: the record that states what has happened so far.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "deserialize_later_member"
    )]
    #[ts(optional, type = "string")]
    pub facts: Option<Hash>,
}

impl RecordBody for ContractAccepted {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)?;
        check::subject(&self.order, &["order"], "order")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        access.writes_commuting(&self.order);
        Ok(())
    }
}

/// `contracts.declined.1`: an offered contract is declined or withdrawn.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ContractDeclined {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
}

impl RecordBody for ContractDeclined {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        Ok(())
    }
}

/// `contracts.shown.1`: the seller presents the certificates that a clause requires.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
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

impl RecordBody for CertificateShown {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)?;
        check::list(&self.certificates, 1, 8, "certificates")?;
        check::sorted(&self.certificates, "certificates")?;
        let mut numbered = self.certificates.iter().enumerate();
        numbered.try_for_each(|(i, shown)| check::subject(shown, &["certificate"], &format!("certificates.{i}")))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        self.certificates.iter().for_each(|shown| access.reads(shown));
        Ok(())
    }
}

/// `contracts.claimed.1`: the creditor claims the amount accrued under a clause, and every validator recomputes it. It
/// replaces any earlier claim on the clause, and is due when the dispute period ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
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

impl RecordBody for ContractClaimed {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)?;
        money::check_share(self.share, 1, 10_000, "share")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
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

impl RecordBody for ClaimDisputed {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        access.refers.push(self.claim);
        Ok(())
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        let state = lookup(&self.contract);
        let facts = state.as_deref().and_then(State::contract);
        facts.map_or_else(Vec::new, |facts| other_side(author, [facts.buyer, facts.seller]))
    }

    fn propagates(&self) -> bool {
        true
    }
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

impl RecordBody for SettlementOffered {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)?;
        money::check_share(self.share, 0, 10_000, "share")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        access.refers.push(self.claim);
        Ok(())
    }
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

impl RecordBody for SettlementAccepted {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        access.refers.push(self.offer);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `contracts.met.1`: the creditor confirms that the amount due was paid, set off or waived. It ends an obligation or a
/// claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ObligationMet {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// Index of the clause, from 0.
    pub clause: u8,
}

impl RecordBody for ObligationMet {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

fn check_contract_subject(subject: &Subject) -> Result<()> {
    check::subject(subject, &["contract"], "contract")
}

/// The side that is not the author, which may read the private fields.
fn other_side(author: &Party, sides: [Party; 2]) -> Vec<PartyRef> {
    let other = sides.into_iter().filter(|side| side != author);
    other.map(PartyRef::Party).collect()
}

fn check_amount(owes: &ClauseAmount) -> Result<()> {
    match owes {
        ClauseAmount::Once { share } => money::check_share(*share, 1, 10_000, "share"),
        ClauseAmount::PerDay { share, cap } => {
            money::check_share(*cap, 1, 10_000, "cap")?;
            money::check_share(*share, 1, cap.0, "share")
        }
        ClauseAmount::InProportion { times, cap } => {
            money::check_share(*cap, 1, 10_000, "cap")?;
            money::check_share(*times, 1, 30_000, "times")
        }
    }
}
