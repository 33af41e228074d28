//! Record bodies of disputes: a claim before a third party, or a contested entry of a credit file.

use super::{check_contract_subject, other_side};
use crate::State;
use crate::credit::records::credit_file;
use crate::shared::context::{AccessSet, Lookup, Result, require};
use crate::shared::goods::PartyRef;
use crate::shared::money::Bps;
use crate::shared::record_body::{RecordBody, own_subject};
use crate::shared::{check, money};
use ledger::{DAY_MILLIS, Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Maximum records that a contest names.
pub const MAX_CONTESTED_RECORDS: usize = 200;

/// What a third party may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ThirdPartyRole {
    /// It proposes a settlement, which both sides must accept.
    Mediator,
    /// Its award binds both sides.
    Arbitrator,
}

/// The mediator or arbitrator that a contract names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ThirdParty {
    /// Days from a referral in which it may decide, 7–180.
    pub days: u8,
    /// A registered firm that is neither side.
    #[ts(type = "string")]
    pub party: Party,
    /// What it may do.
    pub role: ThirdPartyRole,
}

impl ThirdParty {
    pub(super) fn validate(&self) -> Result<()> {
        check::range(i64::from(self.days), 7, 180, "third_party.days")
    }

    pub(crate) fn require_neutral(&self, sides: [&Party; 2]) -> Result<()> {
        let is_neutral = !sides.contains(&&self.party);
        require(is_neutral, "contracts.third-party-side", "third_party.party")
    }

    /// The last moment to decide on a referral made at `now`.
    #[must_use]
    pub fn deadline(&self, now: Time) -> Time {
        now.plus_millis(i64::from(self.days) * DAY_MILLIS)
    }
}

/// `contracts.referred.1`: a side refers a disputed claim to the contract's third party. Subject
/// `dispute:<us>:<number>`. Private: `statement`, `enclosed`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ClaimReferred {
    /// Our own number, 1–60 code points.
    pub number: String,
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// The claim.
    #[ts(type = "string")]
    pub claim: Hash,
    /// The other side.
    #[ts(type = "string")]
    pub against: Party,
    /// The third party, as the contract names it.
    pub third_party: ThirdParty,
}

impl RecordBody for ClaimReferred {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        check_contract_subject(&self.contract)?;
        self.third_party.validate()
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("dispute", author, &self.number)?);
        access.writes_commuting(&self.contract);
        for party in [self.against, self.third_party.party] {
            access.reads_party(&PartyRef::Party(party), author);
        }
        access.refers.push(self.claim);
        Ok(())
    }

    fn readers(&self, author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        other_side(author, [self.against, self.third_party.party])
    }
}

/// What an entry of a credit file holds against its firm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "CreditFault")]
pub enum Fault {
    /// Goods came late.
    Late,
    /// A payment came late.
    PaidLate,
    /// An invoice or an award is overdue.
    Overdue,
    /// The two sides disagree.
    Disputed,
}

/// `contracts.contested.1`: a firm contests an entry of its own credit file. Subject `dispute:<us>:<number>`. Private:
/// `statement`, `enclosed`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct EntryContested {
    /// Our own number, 1–60 code points.
    pub number: String,
    /// The order of the entry.
    #[ts(type = "string")]
    pub about: Subject,
    /// Its other side.
    #[ts(type = "string")]
    pub against: Party,
    /// What the entry says.
    pub fault: Fault,
    /// The records behind the entry; sorted, 1–200.
    #[ts(type = "Array<string>")]
    pub records: Vec<Hash>,
    /// The order's contract, if its arbitrator is to rule.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub contract: Option<Subject>,
    /// That arbitrator, as the contract names it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub third_party: Option<ThirdParty>,
}

impl RecordBody for EntryContested {
    fn validate(&self) -> Result<()> {
        check::text(&self.number, 1, 60, "number")?;
        check::subject(&self.about, &["order"], "about")?;
        check::list(&self.records, 1, MAX_CONTESTED_RECORDS, "records")?;
        check::sorted(&self.records, "records")?;
        let is_paired = self.contract.is_some() == self.third_party.is_some();
        require(is_paired, "contracts.third-party", "third_party")?;
        self.contract.iter().try_for_each(check_contract_subject)?;
        self.third_party.iter().try_for_each(ThirdParty::validate)
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(own_subject("dispute", author, &self.number)?);
        access.upserts(credit_file(author));
        access.reads(&self.about);
        self.contract.iter().for_each(|contract| access.reads(contract));
        for party in self.readers(author, &|_| None) {
            access.reads_party(&party, author);
        }
        Ok(())
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        let third = self.third_party.map(|third| third.party);
        third.into_iter().chain([self.against]).map(PartyRef::Party).collect()
    }
}

/// `contracts.statement.1`: a side or the third party writes to the others. Private: `statement`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct DisputeStatement {
    /// The dispute.
    #[ts(type = "string")]
    pub dispute: Subject,
}

impl RecordBody for DisputeStatement {
    fn validate(&self) -> Result<()> {
        check::subject(&self.dispute, &["dispute"], "dispute")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.dispute);
        Ok(())
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        participants(&self.dispute, lookup)
    }
}

/// An answer to a dispute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum DisputeAnswer {
    /// The mediator proposes a share. The sides accept it by a settlement.
    Propose,
    /// The arbitrator awards a share, which settles the claim.
    Award,
    /// The arbitrator strikes the entry.
    Uphold,
    /// The arbitrator lets the entry stand.
    Dismiss,
    /// The other side agrees that the entry is struck.
    Concede,
    /// The third party will not decide.
    Decline,
    /// A firm withdraws its contest, or a side ends a mediation.
    Withdraw,
}

/// `contracts.dispute-answered.1`: a proposal, or the end of a dispute. Private: `statement`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct DisputeAnswered {
    /// The dispute.
    #[ts(type = "string")]
    pub dispute: Subject,
    /// The answer.
    pub answer: DisputeAnswer,
    /// The contract, if the dispute is about a claim.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub contract: Option<Subject>,
    /// That claim.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub claim: Option<Hash>,
    /// Of a proposal or an award: the share of the contract's value; 0 rejects the claim.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub share: Option<Bps>,
}

impl DisputeAnswered {
    /// The claim and the share, if it is an award.
    #[must_use]
    pub fn award(&self) -> Option<(Hash, Bps)> {
        let award = self.claim.zip(self.share);
        award.filter(|_| self.answer == DisputeAnswer::Award)
    }
}

impl RecordBody for DisputeAnswered {
    fn validate(&self) -> Result<()> {
        check::subject(&self.dispute, &["dispute"], "dispute")?;
        self.contract.iter().try_for_each(check_contract_subject)?;
        let has_share = matches!(self.answer, DisputeAnswer::Propose | DisputeAnswer::Award);
        require(has_share == self.share.is_some(), "contracts.answer", "share")?;
        money::check_share(self.share.unwrap_or_default(), 0, 10_000, "share")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.dispute);
        match &self.contract {
            // A guarantor reads the contract, and need not know what a mediator proposes.
            Some(contract) if self.answer == DisputeAnswer::Propose => access.reads(contract),
            Some(contract) => access.writes_commuting(contract),
            None => {}
        }
        Ok(())
    }

    /// An award reaches both credit files, and the end of a contest that of its firm.
    fn propagates(&self) -> bool {
        self.answer == DisputeAnswer::Award || self.contract.is_none()
    }

    fn readers(&self, _author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        participants(&self.dispute, lookup)
    }
}

fn participants(dispute: &Subject, lookup: &Lookup<'_>) -> Vec<PartyRef> {
    match lookup(dispute).as_deref() {
        Some(State::Dispute(state)) => state.participants().map(PartyRef::Party).collect(),
        _ => Vec::new(),
    }
}
