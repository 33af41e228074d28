//! Builds the views of listings, certificates and reviews.

use super::claims::{ClaimView, evaluate_claims};
use super::compliance::{MissingInfo, missing_info};
use crate::marketplace::records::{ClaimAbout, Identifiers, Page};
use crate::marketplace::state::{CertificateState, ListingState, ReviewState, Validity};
use crate::shared::context::{CommittedRecord, Entry, Lookup};
use crate::shared::goods::{LocalText, Quantity, Unit};
use crate::shared::row::{Row, name_of};
use crate::shared::state_parts::{subject_number, subject_owner};
use crate::{Payload, State};
use crate::{RowStatus, ShownStatus};
use ledger::{Subject, Time};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use ts_rs::TS;

/// A listing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ListingView {
    pub subject: Subject,
    /// Number of the product.
    pub number: String,
    /// Product subject.
    pub product: Subject,
    /// Its name.
    pub name: LocalText,
    /// GTIN-14, if any.
    pub gtin: Option<String>,
    /// HS code, 6 digits.
    pub hs: Option<String>,
    /// Unit it is counted in.
    pub unit: Option<Unit>,
    /// Net mass of one unit in grams.
    pub net_grams: Option<i64>,
    /// The seller.
    pub seller: String,
    /// It can be ordered: neither ended nor recalled.
    pub on_offer: bool,
    /// The product is under recall.
    pub recalled: bool,
    /// The seller's page.
    pub page: Page,
    /// The current status of its claims, in page order.
    pub claims: Vec<ClaimView>,
    /// Identifiers for customs, with those that follow from the product.
    pub identifiers: Identifiers,
    /// Legally required information that the page lacks.
    pub missing: Vec<MissingInfo>,
    /// Review counts for one to five stars.
    #[ts(type = "Array<number>")]
    pub stars: [u64; 5],
    /// The newest reviews, newest first.
    pub reviews: Vec<ReviewView>,
}

/// A review.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ReviewView {
    pub subject: Subject,
    /// The buyer that wrote it.
    pub author: String,
    /// The listing it is about.
    pub listing: Subject,
    /// The order whose goods receipt it rests on.
    pub order: Subject,
    /// 1 (bad) to 5 (good).
    pub stars: u8,
    /// The text.
    pub text: LocalText,
    /// Witnessed time.
    pub at: String,
    /// The seller's reply.
    pub reply: Option<ReplyView>,
}

/// The seller's reply to a review.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ReplyView {
    /// The text.
    pub text: LocalText,
    /// Witnessed time.
    pub at: String,
}

/// A certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct CertificateView {
    pub subject: Subject,
    /// Its number.
    pub number: String,
    /// Standard or scheme.
    pub standard: String,
    /// The issuer.
    pub issuer: String,
    /// The party whose goods are certified.
    pub holder: String,
    /// Products and lots it covers.
    pub scope: Vec<Subject>,
    /// The claim topics it supports.
    pub about: Vec<ClaimAbout>,
    /// First moment of validity.
    pub valid_from: String,
    /// Last moment of validity.
    pub valid_until: String,
    /// Whether it can be relied on now.
    pub validity: Validity,
    /// The reason for revocation, if it was revoked.
    pub revoked: Option<String>,
    /// SHA-256 of the document.
    pub document: Option<String>,
}

/// Builds the view of a listing at `time` from its state and its records, oldest first. As there may be a hundred
/// thousand reviews, the page record ([`ListingState::page`]) and the newest records suffice.
#[must_use]
pub fn listing_view(
    subject: &Subject,
    entry: &Entry,
    committed: &[CommittedRecord<'_>],
    time: Time,
    lookup: &Lookup<'_>,
) -> Option<ListingView> {
    let State::Listing(state) = entry.state.as_ref() else {
        return None;
    };
    let page = committed.iter().find_map(|committed| match committed.payload {
        Payload::Listed(record) if committed.record.id() == state.page => Some(&record.page),
        Payload::ListingChanged(record) if committed.record.id() == state.page => Some(&record.page),
        _ => None,
    })?;
    let product = state.offered_product()?;
    let found = lookup(product);
    let facts = found.as_deref().and_then(State::product);
    let gtin = facts.and_then(|facts| facts.gtin).map(str::to_owned);
    let own = &page.identifiers;
    Some(ListingView {
        subject: subject.clone(),
        number: subject_number(subject),
        product: product.clone(),
        name: facts.map(|facts| facts.name.clone()).unwrap_or_default(),
        hs: facts.and_then(|facts| facts.hs).map(str::to_owned),
        unit: facts.map(|facts| facts.unit),
        net_grams: facts.and_then(|facts| facts.net_grams),
        seller: subject_owner(subject),
        on_offer: state.is_on_offer(),
        recalled: state.recalls > 0,
        claims: evaluate_claims(subject, state, time, lookup),
        identifiers: Identifiers {
            merchant: own.merchant.clone().or_else(|| Some(subject_number(subject))),
            manufacturer: own.manufacturer.clone(),
            standard: own.standard.clone().or_else(|| gtin.clone()),
        },
        missing: missing_info(page, facts.as_ref()),
        stars: state.stars,
        reviews: review_views(committed),
        page: page.clone(),
        gtin,
    })
}

/// The reviews among records of a listing, or of one review, with their replies; newest first.
#[must_use]
pub fn review_views(committed: &[CommittedRecord<'_>]) -> Vec<ReviewView> {
    // Read backwards, a reply comes before the version that it answers, and the standing version before the others.
    let mut replies = BTreeMap::new();
    let mut seen = BTreeSet::new();
    let mut views = Vec::new();
    for committed in committed.iter().rev() {
        let at = || committed.time.to_string();
        match committed.payload {
            Payload::ReviewAnswered(record) => {
                let text = record.text.clone();
                replies.insert(record.review.clone(), ReplyView { text, at: at() });
            }
            Payload::Reviewed(record) => {
                let subject = record.subject(committed.record.party()).ok();
                let standing = subject.filter(|subject| seen.insert(subject.clone()));
                views.extend(standing.map(|subject| ReviewView {
                    author: committed.record.party().to_string(),
                    listing: record.listing.clone(),
                    order: record.order.clone(),
                    stars: record.stars,
                    text: record.text.clone(),
                    at: at(),
                    reply: replies.remove(&subject),
                    subject: subject.clone(),
                }));
            }
            _ => {}
        }
    }
    views
}

/// The view of a certificate at a time, from its state and its records, oldest first.
#[must_use]
pub fn certificate_view(
    subject: &Subject,
    entry: &Entry,
    committed: &[CommittedRecord<'_>],
    time: Time,
) -> Option<CertificateView> {
    let (State::Certificate(state), Payload::Certified(record)) = (entry.state.as_ref(), committed.first()?.payload)
    else {
        return None;
    };
    let revoked = committed.iter().find_map(|committed| match committed.payload {
        Payload::CertificateRevoked(record) => Some(record.reason.clone()),
        _ => None,
    });
    Some(CertificateView {
        subject: subject.clone(),
        number: subject_number(subject),
        standard: state.standard.clone(),
        issuer: subject_owner(subject),
        holder: record.holder.to_string(),
        scope: state.links.clone(),
        about: state.about.clone(),
        valid_from: state.valid_from.to_string(),
        valid_until: state.valid_until.to_string(),
        validity: state.validity(time),
        revoked,
        document: record.document.map(|document| document.to_string()),
    })
}

/// Name, code and unit of the product that a listing offers.
fn fill_product_columns(row: &mut Row, listing: &ListingState, lookup: &Lookup<'_>) {
    let product = listing.offered_product().and_then(lookup);
    if let Some(facts) = product.as_deref().and_then(State::product) {
        row.name = facts.name.clone();
        row.code = facts.gtin.map(str::to_owned);
        row.quantity = Some(Quantity::from_millionths(0, facts.unit));
    }
}

impl ListingState {
    /// Fills in the listing's row, with the country of origin and the status `on-offer`, `recalled` or `ended`.
    pub(crate) fn fill_row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        fill_product_columns(row, self, lookup);
        row.country = Some(self.origin.clone());
        row.recalled = self.recalls > 0;
        let status = match (row.recalled, self.ended) {
            (true, _) => RowStatus::Recalled,
            (false, true) => RowStatus::Ended,
            (false, false) => RowStatus::OnOffer,
        };
        row.set_status(status);
    }
}

impl CertificateState {
    /// Fills in the certificate's row, with its holder and expiry. The status is `revoked` or `ok`, since a stored row
    /// cannot depend on the time.
    pub(crate) fn fill_row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        // All covered goods have the same owner.
        let holder = self.links.first().and_then(Subject::owner);
        row.other = holder.map(|holder| name_of(&Subject::party(&holder), lookup));
        row.name = LocalText::in_all_languages(&self.standard);
        row.due = Some(self.valid_until.to_string());
        row.set_status(if self.revoked {
            RowStatus::Revoked
        } else {
            RowStatus::Ok
        });
    }
}

impl ReviewState {
    /// Fills in the review's row, with the product and the number of stars as status.
    pub(crate) fn fill_row(&self, row: &mut Row, lookup: &Lookup<'_>) {
        let listing = self.tells.first().and_then(lookup);
        if let Some(State::Listing(listing)) = listing.as_deref() {
            fill_product_columns(row, listing, lookup);
        }
        row.status = ShownStatus::stars(self.stars);
    }
}
