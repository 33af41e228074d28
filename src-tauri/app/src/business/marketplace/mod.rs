//! Lists the available actions on listings, certificates and reviews, and the marketplace warnings for Home. Actions a
//! firm can never take are omitted.

pub(crate) mod actions;
pub(crate) mod cargo;
pub(crate) mod pdf;
pub(crate) mod pictures;
pub(crate) mod sign_preview;
#[cfg(test)]
pub(crate) mod tests;

use super::AvailableAction;
use crate::api::HomeEntry;
use crate::core::workspace::Workspace;
use crate::error::UserError;
use crate::features::home;
use crate::query::names;
use crate::query::timeline::{self, DecodedRecord};
use ledger::{Party, Subject, Time};
use node::RowQuery;
use systems::marketplace::state::ListingState;
use systems::marketplace::view::{ClaimStatus, claims};
use systems::shared::goods::PartyRef;
use systems::supply_chain::view::ProductView;
use systems::view::{CertificateView, ListingView, ReviewView, Row};
use systems::{Entry, State};

/// Maximum number of rows scanned, newest first.
const MAX_ROWS_SCANNED: u32 = 200;
/// Maximum number of a listing's newest records that are read: it may have a hundred thousand reviews.
const MAX_LISTING_RECORDS: u32 = 500;
/// A certificate is flagged for 90 days before and after it expires.
const EXPIRY_WARNING_MILLIS: i64 = 90 * 24 * 60 * 60 * 1000;

/// The actions available to `us` on a listing.
pub(crate) fn listing_actions(workspace: &Workspace, view: &ListingView, us: &Party) -> Vec<AvailableAction> {
    if view.seller == us.to_string() {
        let ended = !view.on_offer && !view.recalled;
        return vec![
            ("marketplace.listing-changed", None),
            (
                "marketplace.listing-ended",
                ended.then_some("marketplace.already-ended"),
            ),
        ];
    }
    let mut actions = Vec::new();
    if view.on_offer {
        actions.extend([("marketplace.ordered", None), ("marketplace.enquired", None)]);
    }
    if has_received_product(workspace, view, us).unwrap_or_default() {
        actions.push(("marketplace.reviewed", None));
    }
    actions.push(("marketplace.certified", None));
    actions
}

/// Whether `us` has confirmed receipt of the listed product.
fn has_received_product(workspace: &Workspace, view: &ListingView, us: &Party) -> Result<bool, UserError> {
    for row in newest_created_by(workspace, "order", us)? {
        let entry = workspace.node.entry(&names::parse_subject(&row.subject)?)?;
        let received = entry
            .as_ref()
            .and_then(|entry| entry.state.order())
            .is_some_and(|order| {
                let mut lines = order.lines.iter().zip(order.received_amounts);
                *order.buyer == PartyRef::Party(*us)
                    && lines.any(|(line, received)| *received > 0 && line.product.as_str() == view.product)
            });
        if received {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The subjects of one type that a party created, newest first.
fn newest_created_by(workspace: &Workspace, subject_type: &str, by: &Party) -> Result<Vec<Row>, UserError> {
    let query = RowQuery {
        type_filter: vec![subject_type.to_owned()],
        by: by.to_string(),
        sort: "at".to_owned(),
        descending: true,
        limit: MAX_ROWS_SCANNED,
        ..RowQuery::default()
    };
    Ok(workspace.node.rows(&query)?.rows)
}

/// The actions available to `us` on a certificate.
pub(crate) fn certificate_actions(view: &CertificateView, us: &Party) -> Vec<AvailableAction> {
    let revoked = view.revoked.as_ref().map(|_| "marketplace.already-ended");
    match view.issuer == us.to_string() {
        true => vec![("marketplace.certificate-revoked", revoked)],
        false => Vec::new(),
    }
}

/// The actions available to `us` on a review.
pub(crate) fn review_actions(view: &ReviewView, us: &Party) -> Vec<AvailableAction> {
    let seller = view.listing.parse::<Subject>().ok().and_then(|listing| listing.owner());
    match seller == Some(*us) {
        true => vec![(
            "marketplace.review-answered",
            view.reply.as_ref().map(|_| "marketplace.review-reply"),
        )],
        false => Vec::new(),
    }
}

/// The marketplace action on a product: its owner may list it, others may certify it.
pub(crate) fn product_action(view: &ProductView, ours: bool) -> Option<AvailableAction> {
    match (ours, &view.listing) {
        (true, None) => Some(("marketplace.listed", None)),
        (true, Some(_)) => None,
        (false, _) => Some(("marketplace.certified", None)),
    }
}

/// The record with a listing's page and the listing's newest records, oldest first.
pub(crate) fn listing_history(
    workspace: &Workspace,
    subject: &Subject,
    entry: &Entry,
    listing: &ListingState,
) -> Result<Vec<DecodedRecord>, UserError> {
    let first = entry.count.saturating_sub(u64::from(MAX_LISTING_RECORDS));
    let newest = workspace.node.history(subject, first, MAX_LISTING_RECORDS)?;
    let page = match newest.iter().any(|stored| stored.record.id() == listing.page) {
        true => None,
        false => workspace.node.record(&listing.page)?,
    };
    page.into_iter().chain(newest).map(timeline::decode).collect()
}

/// Home entries for certificates of our goods that expire soon or just expired, and for our listings with claims that
/// their evidence no longer supports.
pub(crate) fn home_warnings(workspace: &Workspace, now: Time) -> Result<Vec<HomeEntry>, UserError> {
    let us = workspace.identity().party;
    let [from, to] = [-EXPIRY_WARNING_MILLIS, EXPIRY_WARNING_MILLIS].map(|millis| now.plus_millis(millis).to_string());
    let mut found = Vec::new();
    let covering = RowQuery {
        type_filter: vec!["certificate".to_owned()],
        text: us.to_string(),
        // Certificates that will have expired by then, latest first.
        chip: "expired".to_owned(),
        now: to.clone(),
        sort: "due".to_owned(),
        descending: true,
        limit: MAX_ROWS_SCANNED,
        ..RowQuery::default()
    };
    for row in workspace.node.rows(&covering)?.rows {
        let ends = row.due.clone().filter(|due| (&from..=&to).contains(&due));
        // Skip certificates we issued: the issuer does not own the goods.
        if ends.is_some() && names::parse_subject(&row.subject)?.owner() != Some(us) {
            found.push(home::entry("cover-ending", Some(row), ends, &[]));
        }
    }
    let lookup = |subject: &Subject| workspace.state(subject);
    for row in newest_created_by(workspace, "listing", &us)? {
        let subject = names::parse_subject(&row.subject)?;
        let state = lookup(&subject);
        let Some(State::Listing(listing)) = state.as_deref() else {
            continue;
        };
        let claims = claims(&subject, listing, now, &lookup);
        let lost = claims.iter().filter(|claim| is_unsupported(claim.standing)).count();
        if lost > 0 && listing.is_on_offer() {
            found.push(home::entry(
                "claims-lost",
                Some(row),
                None,
                &[("count", lost.to_string())],
            ));
        }
    }
    Ok(found)
}

/// Whether the claim's evidence has lapsed or contradicts it.
const fn is_unsupported(claim_status: ClaimStatus) -> bool {
    matches!(
        claim_status,
        ClaimStatus::Expired | ClaimStatus::Revoked | ClaimStatus::Contradicted
    )
}
