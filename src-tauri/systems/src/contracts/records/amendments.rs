//! Record bodies that amend a contract, or tell it what happened before it was concluded.

use super::{Clause, MAX_CLAUSES, ThirdParty, check_contract_subject, check_terms, other_side};
use crate::State;
use crate::shared::check::{self, MAX_MILLIONTHS};
use crate::shared::context::{AccessSet, Lookup, Result};
use crate::shared::goods::PartyRef;
use crate::shared::money::{self, Bps};
use crate::shared::record_body::RecordBody;
use ledger::{Hash, Party, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// `contracts.amendment-offered.1`: a side offers other terms. It replaces any open offer. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct AmendmentOffered {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// Indices of the clauses that end; sorted. What has accrued under them stays.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ended: Vec<u8>,
    /// Clauses that are added. They count what happens from the amendment on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub clauses: Vec<Clause>,
    /// Days in which a claim can be disputed, 1–60.
    pub dispute_days: u8,
    /// Law that applies, ISO 3166-1 alpha-2.
    pub law: String,
    /// The court or arbitration body for disputes, 1–200 code points.
    pub forum: String,
    /// The mediator or arbitrator from now on, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub third_party: Option<ThirdParty>,
}

impl AmendmentOffered {
    /// SHA-256 of its canonical form.
    pub(crate) fn digest(&self) -> Hash {
        // Its texts were validated with the body, so it has a canonical form.
        Hash::of(&ledger::canonical::to_bytes(self).unwrap_or_default())
    }
}

impl RecordBody for AmendmentOffered {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)?;
        check::list(&self.ended, 0, MAX_CLAUSES, "ended")?;
        check::sorted(&self.ended, "ended")?;
        check::list(&self.clauses, 0, MAX_CLAUSES, "clauses")?;
        check_terms(&self.clauses, self.dispute_days, &self.law, &self.forum)?;
        self.third_party.iter().try_for_each(ThirdParty::validate)
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        if let Some(third) = &self.third_party {
            access.reads_party(&PartyRef::Party(third.party), author);
        }
        Ok(())
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        let state = lookup(&self.contract);
        let facts = state.as_deref().and_then(State::contract);
        facts.map_or_else(Vec::new, |facts| other_side(author, [facts.buyer, facts.seller]))
    }
}

/// `contracts.amendment-answered.1`: the other side accepts an amendment, or either side drops it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct AmendmentAnswered {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// The record that offered it.
    #[ts(type = "string")]
    pub offer: Hash,
    /// The body of that record, if it is accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub agreed: Option<AmendmentOffered>,
}

impl RecordBody for AmendmentAnswered {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)?;
        let agreed = self.agreed.iter().try_for_each(RecordBody::validate);
        agreed.map_err(|violation| violation.with_prefix("agreed"))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        access.refers.push(self.offer);
        Ok(())
    }
}

/// What a contract would know had it been concluded with its order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EarlierFacts {
    /// The number of the order's records that they cover.
    pub records: u32,
    /// Holds, invoices and shipments in the packed form of protocol section 22.
    pub packed: String,
    /// Quantities received for each line, in millionths; empty if the lines are in parts.
    pub received: Vec<i64>,
    /// Quantities rejected, likewise.
    pub rejected: Vec<i64>,
    /// If the lines are in parts: the missing and the rejected share of the value.
    pub defects: [Bps; 2],
    /// If the lines are in parts: whether everything has been received.
    pub complete: bool,
}

/// `contracts.facts-stated.1`: the side that offers a contract after shipping has begun states what has happened so
/// far. The acceptance names this record, so both sides sign it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FactsStated {
    /// The contract.
    #[ts(type = "string")]
    pub contract: Subject,
    /// Its order.
    #[ts(type = "string")]
    pub order: Subject,
    /// The facts. The review derives them from the order's records.
    #[serde(default)]
    #[ts(skip)]
    pub earlier: Box<EarlierFacts>,
}

impl RecordBody for FactsStated {
    fn validate(&self) -> Result<()> {
        check_contract_subject(&self.contract)?;
        check::subject(&self.order, &["order"], "order")?;
        let earlier = &self.earlier;
        let mut amounts = earlier.received.iter().chain(&earlier.rejected);
        amounts.try_for_each(|amount| check::range(*amount, 0, MAX_MILLIONTHS, "earlier"))?;
        let mut shares = earlier.defects.iter();
        shares.try_for_each(|share| money::check_share(*share, 0, 10_000, "earlier"))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.contract);
        access.writes_commuting(&self.order);
        Ok(())
    }
}
