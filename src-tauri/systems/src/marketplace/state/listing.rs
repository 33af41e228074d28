//! States and transitions of listings, certificates and reviews.
//!
//! ```text
//! product      ──listed──► on offer ──listing-ended──► ended ──listing-changed──► on offer
//!                recalled: propagated from the product; suspended until the recall ends
//! certificate  ──certified──► early ─time─► valid ─time─► expired; certificate-revoked at any time, propagated to goods and listings
//! goods receipt ──reviewed──► review ──review-answered──► answered, propagated to the listing
//! ```

use crate::Payload;
use crate::marketplace::records::{Certified, ClaimAbout, Page};
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::CertificateFacts;
use crate::shared::state_parts::insert_link;
use crate::shared::subject_state::SubjectState;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A listing: `listing:…`. The status of its claims changes with time, so views compute it instead of storing it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListingState {
    /// Claims in page order; at most 12.
    pub claims: Vec<ClaimRef>,
    /// The seller has ended the listing.
    pub ended: bool,
    /// The product and the evidence.
    pub links: Vec<Subject>,
    /// Country of origin.
    pub origin: String,
    /// The record that holds the page.
    pub page: Hash,
    /// Active recalls of the product.
    pub recalls: u32,
    /// Review counts for one to five stars.
    pub stars: [u64; 5],
    /// Search terms: brand and materials.
    pub words: Vec<String>,
}

/// A claim without its text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClaimRef {
    /// The topic.
    pub about: ClaimAbout,
    /// The supporting evidence.
    pub evidence: Option<Subject>,
}

/// The search terms that the state holds. The page's other words are read from its record.
fn search_terms(page: &Page) -> Vec<String> {
    let materials = page.materials.iter().flat_map(|material| material.name.texts());
    let mut terms: Vec<String> = Vec::new();
    for term in page.brand.as_deref().into_iter().chain(materials) {
        if terms.iter().all(|known| known != term) {
            terms.push(term.to_owned());
        }
    }
    terms
}

impl ListingState {
    fn from_page(meta: &RecordMeta<'_>, product: Subject, page: &Page) -> Self {
        let mut listing = Self {
            claims: Vec::new(),
            ended: false,
            links: vec![product],
            origin: page.origin.clone(),
            page: meta.id,
            recalls: 0,
            stars: [0; 5],
            words: search_terms(page),
        };
        listing.set_claims(page);
        listing
    }

    fn set_claims(&mut self, page: &Page) {
        let claims = page.claims.iter().map(|claim| ClaimRef {
            about: claim.about,
            evidence: claim.evidence.clone(),
        });
        self.claims = claims.collect();
        self.links.retain(|subject| type_of(subject) == "product");
        for evidence in self.claims.iter().filter_map(|claim| claim.evidence.clone()) {
            insert_link(&mut self.links, evidence);
        }
    }

    /// The product that is offered.
    #[must_use]
    pub fn offered_product(&self) -> Option<&Subject> {
        self.links.iter().find(|subject| type_of(subject) == "product")
    }

    /// Whether it can be ordered: neither ended nor recalled.
    #[must_use]
    pub const fn is_on_offer(&self) -> bool {
        !self.ended && self.recalls == 0
    }

    /// The average rating in tenths of a star, rounded down; 0 without reviews.
    #[must_use]
    pub fn rating(&self) -> u64 {
        let reviews: u64 = self.stars.iter().sum();
        let total_stars: u64 = self.stars.iter().zip(1_u64..).map(|(count, stars)| count * stars).sum();
        (total_stars * 10).checked_div(reviews).unwrap_or_default()
    }

    /// Search terms in addition to the product name: brand and materials.
    pub fn search_terms(&self) -> impl Iterator<Item = &str> {
        self.words.iter().map(String::as_str)
    }

    fn recall_delta(&self, about: &[Subject]) -> u32 {
        u32::from(self.offered_product().is_some_and(|product| about.contains(product)))
    }
}

impl SubjectState for ListingState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::Listed(record) if type_of(subject) == "listing" => {
                Some(Self::from_page(meta, record.product.clone(), &record.page))
            }
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        match payload {
            Payload::ListingChanged(record) => {
                next.ended = false;
                next.origin.clone_from(&record.page.origin);
                next.page = meta.id;
                next.words = search_terms(&record.page);
                next.set_claims(&record.page);
            }
            Payload::ListingEnded(_) => next.ended = true,
            Payload::Recalled(record) => next.recalls = next.recalls.saturating_add(next.recall_delta(&record.about)),
            Payload::RecallEnded(record) => {
                next.recalls = next.recalls.saturating_sub(next.recall_delta(&record.about))
            }
            Payload::Reviewed(record) => {
                let index = usize::from(record.stars).wrapping_sub(1);
                if let Some(count) = next.stars.get_mut(index) {
                    *count = count.saturating_add(1);
                }
                let former = record.replaces.map(|stars| usize::from(stars).wrapping_sub(1));
                if let Some(count) = former.and_then(|index| next.stars.get_mut(index)) {
                    *count = count.saturating_sub(1);
                }
            }
            _ => {}
        }
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

/// A third-party certificate for goods: `certificate:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CertificateState {
    /// The claim topics it supports.
    pub about: Vec<ClaimAbout>,
    /// The products and lots it covers, which are notified of a revocation.
    pub links: Vec<Subject>,
    /// The issuer has revoked it.
    pub revoked: bool,
    /// Standard or scheme.
    pub standard: String,
    /// First moment of validity.
    pub valid_from: Time,
    /// Last moment of validity.
    pub valid_until: Time,
}

/// Whether a certificate can be relied on at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Validity {
    /// Not valid yet.
    Early,
    /// Valid.
    Valid,
    /// Past its validity.
    Expired,
    /// Revoked by its issuer.
    Revoked,
}

impl CertificateState {
    fn from_record(record: &Certified) -> Self {
        Self {
            about: record.about.clone().unwrap_or_default(),
            links: record.scope.clone(),
            revoked: false,
            standard: record.standard.clone(),
            valid_from: record.valid_from,
            valid_until: record.valid_until,
        }
    }

    /// Whether it can be relied on at this time.
    #[must_use]
    pub fn validity(&self, time: Time) -> Validity {
        match time {
            _ if self.revoked => Validity::Revoked,
            _ if time < self.valid_from => Validity::Early,
            _ if time > self.valid_until => Validity::Expired,
            _ => Validity::Valid,
        }
    }
}

impl SubjectState for CertificateState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::Certified(record) if type_of(subject) == "certificate" => Some(Self::from_record(record)),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        Self {
            revoked: self.revoked || matches!(payload, Payload::CertificateRevoked(_)),
            ..self.clone()
        }
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        &self.links
    }

    fn certificate(&self) -> Option<CertificateFacts<'_>> {
        Some(CertificateFacts {
            standard: &self.standard,
            scope: &self.links,
            valid_from: self.valid_from,
            valid_until: self.valid_until,
            revoked: self.revoked,
        })
    }
}

/// A buyer's review: `review:…`. It is a separate subject because a bounded state cannot list all reviewers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReviewState {
    /// The seller has replied.
    pub answered: bool,
    /// The order, whose goods receipt proves that the author has the goods.
    pub links: Vec<Subject>,
    /// 1 (bad) to 5 (good).
    pub stars: u8,
    /// The listing, which is notified of the reply. It is not a link, or evidence for one review would include all
    /// others.
    pub tells: Vec<Subject>,
}

impl SubjectState for ReviewState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::Reviewed(record) if type_of(subject) == "review" => Some(Self {
                answered: false,
                links: vec![record.order.clone()],
                stars: record.stars,
                tells: vec![record.listing.clone()],
            }),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        match payload {
            // The seller may reply to the new words.
            Payload::Reviewed(record) => Self {
                answered: false,
                stars: record.stars,
                ..self.clone()
            },
            _ => Self {
                answered: self.answered || matches!(payload, Payload::ReviewAnswered(_)),
                ..self.clone()
            },
        }
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn subscribers(&self) -> &[Subject] {
        &self.tells
    }
}
