//! Stateful validation of listings, certificates and reviews.

use crate::marketplace::records::{Page, ReviewAnswered, Reviewed};
use crate::marketplace::state::ListingState;
use crate::shared::context::{Context, RecordMeta, Result, Rule, Violation, owned_by, require};
use crate::shared::rules::rule;
use crate::{Payload, State};
use ledger::Subject;

pub(super) fn check(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    match payload {
        Payload::Listed(record) => {
            let recalled = ctx.require_state(&record.product, "product")?.product();
            let recalled = recalled.is_some_and(|facts| facts.recalled);
            require(!recalled, "marketplace.recalled", "product")?;
            check_gross_mass(&record.page, &record.product, ctx)
        }
        Payload::ListingChanged(record) => match listing_state(&record.listing, ctx)?.offered_product() {
            Some(product) => check_gross_mass(&record.page, product, ctx),
            None => Ok(()),
        },
        Payload::ListingEnded(record) => {
            let ended = listing_state(&record.listing, ctx)?.ended;
            require(!ended, "marketplace.already-ended", "listing")
        }
        Payload::CertificateRevoked(record) => {
            let facts = ctx.require_state(&record.certificate, "certificate")?.certificate();
            let active = facts.is_some_and(|facts| !facts.revoked);
            require(active, "marketplace.already-ended", "certificate")
        }
        Payload::Reviewed(record) => check_reviewed(meta, record, ctx),
        Payload::ReviewAnswered(record) => check_review_answered(meta, record, ctx),
        _ => Ok(()),
    }
}

pub(super) fn listing_state<'a>(subject: &Subject, ctx: &Context<'a>) -> Result<&'a ListingState> {
    match ctx.require_state(subject, "listing")? {
        State::Listing(listing) => Ok(listing),
        _ => Err(Violation::subject_type("listing")),
    }
}

/// The gross mass must not be less than the product's net mass.
fn check_gross_mass(page: &Page, product: &Subject, ctx: &Context<'_>) -> Result<()> {
    let facts = ctx.require_state(product, "product")?.product();
    let net = facts.and_then(|facts| facts.unit.grams().or(facts.net_grams));
    match (page.gross_grams, net) {
        (Some(gross), Some(net)) if gross < net => {
            Err(Violation::new("marketplace.gross-mass", "page.gross_grams").with("net", net))
        }
        _ => Ok(()),
    }
}

/// The author must have bought and received the goods from the seller itself. An order entered by the buyer alone does
/// not count, or a competitor could fake a review.
fn check_reviewed(meta: &RecordMeta<'_>, record: &Reviewed, ctx: &Context<'_>) -> Result<()> {
    if let Some(stars) = record.replaces {
        let former = ctx.require_state(&record.subject(meta.party)?, "replaces")?;
        let is_current = matches!(former, State::Review(review) if review.stars == stars);
        require(is_current, "shared.stale", "replaces")?;
    }
    let product = listing_state(&record.listing, ctx)?.offered_product();
    let seller = record.listing.owner();
    let order = ctx.require_state(&record.order, "order")?.order();
    let purchase = order.zip(seller).filter(|_| product.is_some());
    let bought = purchase.is_some_and(|(order, seller)| order.proves_purchase(meta.party, &seller, product));
    require(bought, "marketplace.review-bought", "order")
}

fn check_review_answered(meta: &RecordMeta<'_>, record: &ReviewAnswered, ctx: &Context<'_>) -> Result<()> {
    let State::Review(review) = ctx.require_state(&record.review, "review")? else {
        return Err(Violation::subject_type("review"));
    };
    let owns_listing = review.tells.iter().any(|listing| owned_by(listing, meta.party));
    require(owns_listing && !review.answered, "marketplace.review-reply", "review")
}

/// The catalogue of rules for listings, certificates and reviews.
pub(super) const RULES: &[Rule] = &[
    rule!(
        "marketplace.materials",
        "The shares of the materials cannot exceed the whole mass.",
        "Regulation (EU) No 1007/2011, Article 9"
    ),
    rule!(
        "marketplace.gross-mass",
        "The gross mass cannot be less than the net mass.",
        "Delegated Regulation (EU) 2015/2446, Annex B, gross and net mass"
    ),
    rule!(
        "marketplace.recalled",
        "Goods cannot be listed while they are under recall.",
        "Regulation (EU) 2023/988, Article 5: only safe products are made available"
    ),
    rule!(
        "marketplace.already-ended",
        "It has already ended.",
        "ISO/IEC 17065:2012, 7.11"
    ),
    rule!(
        "marketplace.certificate-own",
        "A certificate comes from a third party; a party cannot certify its own goods.",
        "certification by a third party; ISO/IEC 17000:2020, third-party conformity assessment"
    ),
    rule!(
        "marketplace.certificate-scope",
        "A certificate covers only its holder's goods.",
        "issuer, scope, validity, revocation; ISO/IEC 17065:2012, 7.7"
    ),
    rule!(
        "marketplace.certificate-dates",
        "A certificate ends after it begins.",
        "ISO/IEC 17065:2012, 7.7"
    ),
    rule!(
        "marketplace.review-bought",
        "Only a buyer that has recorded receipt of this seller's goods can review them.",
        "Directive (EU) 2019/2161, Article 3: reviews by consumers who have used or purchased the product"
    ),
    rule!(
        "marketplace.review-reply",
        "The seller of the goods replies to a review, once.",
        "what customers say is answered"
    ),
];
