//! A firm's credit report: its score and statistics in both roles, as of one block.

use super::score::{AsOf, CreditFacts, Model, Profile, Score, TradeGraph, overall_side, score};
use crate::contracts::records::Side;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Maximum records cited per reason on screen and in an attested report.
pub const MAX_CITED_RECORDS: usize = 500;

/// A firm's credit report, the private field `report` of an answer to an inquiry. The same records always give the same
/// report.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct CreditReport {
    /// did:key of the firm.
    pub party: String,
    /// The block height it is calculated at.
    #[ts(type = "number")]
    pub height: u64,
    /// The witnessed time of that block.
    pub time: String,
    /// Its delivery record as a seller.
    pub merchant: CreditRole,
    /// Its payment record as a buyer.
    pub buyer: CreditRole,
    /// The role whose score is used where a single number is needed.
    pub overall: Side,
}

/// A firm's credit rating in one role.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct CreditRole {
    /// The score; each reason lists the first records behind it.
    pub score: Score,
    /// Statistics of the credit file.
    pub facts: CreditFacts,
}

impl CreditReport {
    /// Scores a firm in both roles. The report names no other firm and no subject.
    #[must_use]
    pub fn new(profile: &Profile, graph: &TradeGraph<'_>, as_of: AsOf, model: Model) -> Self {
        let role = |side| CreditRole {
            score: score(profile, side, graph, as_of, model),
            facts: profile.facts(side, as_of.time, model),
        };
        let merchant = role(Side::Seller);
        let buyer = role(Side::Buyer);
        Self {
            party: profile.party().to_string(),
            height: as_of.height,
            time: as_of.time.to_string(),
            overall: overall_side(&merchant.score, &buyer.score),
            merchant,
            buyer,
        }
    }

    /// The report as it is displayed: see [`Score::reworded`].
    #[must_use]
    pub fn reworded(mut self) -> Self {
        self.merchant.score = self.merchant.score.reworded();
        self.buyer.score = self.buyer.score.reworded();
        self
    }

    /// The report with at most `limit` records cited per reason.
    #[must_use]
    pub fn citing_at_most(mut self, limit: usize) -> Self {
        for role in [&mut self.merchant, &mut self.buyer] {
            for part in &mut role.score.parts {
                part.records.truncate(limit);
            }
        }
        self
    }
}
