//! Answers what buyers think of a listing, for its page and for the market's list, order and filter.
//!
//! Fake orders and firms cost next to nothing. So only each buyer's latest review counts, and the buyers for whom an
//! operator vouches are averaged apart from the others.
//!
//! An operator is a firm that runs a validator. It vouches for a buyer by signing that it knows the firm.

use base::error::{Result, UserError};
use ledger::{Party, Subject, ValidatorSet};
use serde::Serialize;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use systems::alliance::state::is_operator;
use systems::alliance::vouching::VouchedRole;
use systems::marketplace::state::ListingState;
use systems::{KindId, Payload, SubjectType};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::searches;
use workspace::query::{timeline, vouching};
use workspace::read_model::{Derivation, Role};

/// Listings with reviews, under their own name and under [`ALL_LISTINGS`]. The data are each buyer's latest stars.
const REVIEWED: Role = Role::new("reviewed", &[SubjectType::Listing]);
const ALL_LISTINGS: &str = "";

/// The stars of some buyers, one review each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
pub struct StarAverage {
    /// In tenths of a star, rounded down; 0 without buyers.
    pub rating: u32,
    /// The number of buyers.
    pub buyers: u32,
}

/// A listing's stars, from the latest confirmed review of each buyer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
pub struct BuyerRatings {
    /// Operators, and buyers that an operator other than the seller vouches for as traders.
    pub vouched: StarAverage,
    /// All other buyers.
    pub others: StarAverage,
    /// This computer has yet to learn who vouches for some of `others`.
    pub is_provisional: bool,
}

impl StarAverage {
    fn of(stars: &[u8]) -> Self {
        let buyers = u32::try_from(stars.len()).unwrap_or(u32::MAX);
        let total: u32 = stars.iter().copied().map(u32::from).sum();
        let rating = (total * 10).checked_div(buyers).unwrap_or_default();
        Self { rating, buyers }
    }
}

impl BuyerRatings {
    /// Whether the listing passes a filter for at least this many stars. Only vouched buyers count.
    pub fn reaches(&self, stars: u8) -> bool {
        self.vouched.rating >= u32::from(stars) * 10
    }

    /// Other buyers only decide between listings that the vouched ones rate alike.
    pub fn sort_key(&self) -> impl Ord + use<> {
        (self.vouched, self.others)
    }
}

/// Stores each buyer's latest stars in the read model. Who is vouched for is looked up only when they are read.
pub(super) fn derive(derivation: &Derivation<'_>, listing: &ListingState) -> Result<()> {
    if listing.stars.iter().all(|reviews| *reviews == 0) {
        return Ok(());
    }
    let mut latest = BTreeMap::new();
    for stored in searches::of_kinds(derivation.workspace, derivation.subject, &[KindId::Reviewed])? {
        let decoded = timeline::decode(derivation.workspace, stored)?;
        if let Payload::Reviewed(review) = &decoded.payload {
            latest.insert(*decoded.stored.record.party(), review.stars);
        }
    }
    let data = serde_json::json!(Vec::from_iter(latest)).to_string();
    for target in [derivation.subject.as_str(), ALL_LISTINGS] {
        derivation.add_relation(REVIEWED, target, 0, data.clone());
    }
    Ok(())
}

/// A buyer's second review of a purchase replaces its first, so it states the stars to take off the listing's count.
pub(super) fn name_replaced(workspace: &Workspace, payload: &mut Payload) -> Result<()> {
    if let Payload::Reviewed(review) = payload {
        review.replaces = match workspace
            .pending()
            .state(&review.subject(&workspace.party())?)?
            .as_deref()
        {
            Some(systems::State::Review(former)) => Some(former.stars),
            _ => None,
        };
    }
    Ok(())
}

/// Reads ratings, and asks only once who stands behind a buyer.
pub struct RatingReader<'a> {
    workspace: &'a Workspace,
    operators: ValidatorSet,
    /// `None` while a light desktop waits for the answer.
    vouchers: BTreeMap<Party, Option<Vec<Party>>>,
}

impl<'a> RatingReader<'a> {
    pub fn new(workspace: &'a Workspace) -> Result<Self> {
        Ok(Self {
            workspace,
            operators: workspace.node.validators_of(workspace.height())?,
            vouchers: BTreeMap::new(),
        })
    }

    /// `None` if it has no review.
    pub fn of_listing(&mut self, listing: &Subject) -> Result<Option<BuyerRatings>> {
        Ok(self.read(listing.as_str())?.pop().map(|(_, ratings)| ratings))
    }

    /// Of all listings that have a review.
    pub fn of_all(&mut self) -> Result<Vec<(Subject, BuyerRatings)>> {
        self.read(ALL_LISTINGS)
    }

    fn read(&mut self, target: &str) -> Result<Vec<(Subject, BuyerRatings)>> {
        let mut found = Vec::new();
        for related in REVIEWED.page(self.workspace, target, 0, u32::MAX)?.rows {
            let latest = serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
            let ratings = self.average(related.subject.owner(), latest)?;
            found.push((related.subject, ratings));
        }
        Ok(found)
    }

    fn average(&mut self, seller: Option<Party>, latest: Vec<(Party, u8)>) -> Result<BuyerRatings> {
        let mut vouched = Vec::new();
        let mut others = Vec::new();
        let mut is_provisional = false;
        for (buyer, stars) in latest {
            let is_vouched = self.is_vouched(buyer, seller)?;
            is_provisional |= is_vouched.is_none();
            if is_vouched == Some(true) {
                vouched.push(stars);
            } else {
                others.push(stars);
            }
        }
        Ok(BuyerRatings {
            vouched: StarAverage::of(&vouched),
            others: StarAverage::of(&others),
            is_provisional,
        })
    }

    /// Whether the buyer is an operator, or someone other than the seller vouches for it. `None` while that is unknown.
    fn is_vouched(&mut self, buyer: Party, seller: Option<Party>) -> Result<Option<bool>> {
        if is_operator(&buyer, &self.operators) {
            return Ok(Some(true));
        }
        let vouchers = match self.vouchers.entry(buyer) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(vouching::vouchers(self.workspace, &buyer, VouchedRole::Trader)?),
        };
        let is_outsider = |voucher: &Party| Some(*voucher) != seller;
        Ok(vouchers.as_ref().map(|vouchers| vouchers.iter().any(is_outsider)))
    }
}
