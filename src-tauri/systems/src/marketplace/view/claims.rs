//! Evaluates a listing's claims against their evidence at a given time. The status is never stored, so it changes as
//! soon as a certificate expires or is revoked.

use crate::State;
use crate::marketplace::records::ClaimAbout;
use crate::marketplace::state::{CertificateState, ClaimRef, ListingState, Validity};
use crate::shared::context::Lookup;
use crate::shared::facts::GoodsFacts;
use crate::shared::goods::Outcome;
use crate::shared::state_parts::{Inspection, subject_owner};
use ledger::{Subject, Time};
use serde::Serialize;
use std::collections::BTreeMap;
use ts_rs::TS;

/// How well a claim is supported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ClaimStatus {
    /// Supported by a party other than the seller.
    Backed,
    /// Self-declared: supported only by records of the seller or the goods' maker.
    OwnWord,
    /// No evidence was given.
    Unbacked,
    /// The evidence concerns other goods or another topic.
    NotCovered,
    /// The certificate is not valid yet.
    Early,
    /// The certificate has expired.
    Expired,
    /// The certificate was revoked.
    Revoked,
    /// The evidence contradicts the claim.
    Contradicted,
}

/// The evaluation of one claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ClaimView {
    /// Its status.
    pub standing: ClaimStatus,
    /// The did:keys of the supporting certifier, maker or inspectors.
    pub by: Vec<String>,
    /// The did:keys of the parties that contradict it.
    pub against: Vec<String>,
    /// Standard of the certificate.
    pub standard: Option<String>,
    /// Last moment at which the certificate is valid.
    pub until: Option<String>,
    /// The evidence covers only these lots; none: all of the product.
    pub lots: Vec<Subject>,
}

impl ClaimView {
    fn with_status(status: ClaimStatus) -> Self {
        Self {
            standing: status,
            by: Vec::new(),
            against: Vec::new(),
            standard: None,
            until: None,
            lots: Vec::new(),
        }
    }

    fn supported_by(status: ClaimStatus, by: Vec<String>) -> Self {
        Self {
            by,
            ..Self::with_status(status)
        }
    }
}

/// Evaluates a listing's claims at `time`, in page order.
#[must_use]
pub fn evaluate_claims(subject: &Subject, listing: &ListingState, time: Time, lookup: &Lookup<'_>) -> Vec<ClaimView> {
    let view = |claim: &ClaimRef| evaluate_claim(subject, listing, claim, time, lookup);
    listing.claims.iter().map(view).collect()
}

fn evaluate_claim(
    subject: &Subject,
    listing: &ListingState,
    claim: &ClaimRef,
    time: Time,
    lookup: &Lookup<'_>,
) -> ClaimView {
    let Some(evidence) = &claim.evidence else {
        return ClaimView::with_status(ClaimStatus::Unbacked);
    };
    match lookup(evidence).as_deref() {
        Some(State::Certificate(certificate)) => {
            let validity = certificate.validity(time);
            let lots = covered_lots(listing, certificate, lookup);
            evaluate_certificate(claim, certificate, validity, lots, subject_owner(evidence))
        }
        Some(state) => evaluate_lot(
            listing,
            claim,
            state.goods(),
            [subject_owner(subject), subject_owner(evidence)],
            evidence,
        ),
        None => ClaimView::with_status(ClaimStatus::NotCovered),
    }
}

/// A claim with evidence, and the period in which that supports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimBacking {
    /// The topic.
    pub about: ClaimAbout,
    pub evidence: Subject,
    /// The period in which the evidence supports the claim, barring later records; none if it never does.
    pub times: Option<(Time, Time)>,
}

/// Precomputes when each claim is supported, so that a search need not evaluate every listing.
#[must_use]
pub fn claim_backings(subject: &Subject, listing: &ListingState, lookup: &Lookup<'_>) -> Vec<ClaimBacking> {
    let backing = |claim: &ClaimRef| {
        let evidence = claim.evidence.clone()?;
        let times = match lookup(&evidence).as_deref() {
            Some(State::Certificate(certificate)) => (certificate.valid_from, certificate.valid_until),
            _ => (Time::MIN, Time::MIN.plus_millis(i64::MAX)),
        };
        let backed = evaluate_claim(subject, listing, claim, times.0, lookup).standing == ClaimStatus::Backed;
        Some(ClaimBacking {
            about: claim.about,
            evidence,
            times: backed.then_some(times),
        })
    };
    listing.claims.iter().filter_map(backing).collect()
}

/// The product's lots that a certificate covers: empty if it covers the whole product, `None` if it concerns other
/// goods.
fn covered_lots(listing: &ListingState, certificate: &CertificateState, lookup: &Lookup<'_>) -> Option<Vec<Subject>> {
    let product = listing.offered_product()?;
    if certificate.links.contains(product) {
        return Some(Vec::new());
    }
    let of_product = |lot: &&Subject| match lookup(lot).as_deref().and_then(State::goods) {
        Some(GoodsFacts::Lot { product: known, .. }) => known == Some(product),
        _ => false,
    };
    let lots: Vec<Subject> = certificate.links.iter().filter(of_product).cloned().collect();
    (!lots.is_empty()).then_some(lots)
}

fn evaluate_certificate(
    claim: &ClaimRef,
    certificate: &CertificateState,
    validity: Validity,
    lots: Option<Vec<Subject>>,
    issuer: String,
) -> ClaimView {
    let status = match validity {
        _ if lots.is_none() || !certificate.about.contains(&claim.about) => ClaimStatus::NotCovered,
        Validity::Early => ClaimStatus::Early,
        Validity::Valid => ClaimStatus::Backed,
        Validity::Expired => ClaimStatus::Expired,
        Validity::Revoked => ClaimStatus::Revoked,
    };
    ClaimView {
        standard: Some(certificate.standard.clone()),
        until: Some(certificate.valid_until.to_string()),
        lots: lots.unwrap_or_default(),
        ..ClaimView::supported_by(status, vec![issuer])
    }
}

/// Evaluates an origin or quality claim against a lot.
fn evaluate_lot(
    listing: &ListingState,
    claim: &ClaimRef,
    facts: Option<GoodsFacts<'_>>,
    [seller, maker]: [String; 2],
    lot: &Subject,
) -> ClaimView {
    let not_covered = ClaimView::with_status(ClaimStatus::NotCovered);
    let Some(GoodsFacts::Lot {
        product,
        origin,
        inspections,
        void: false,
        ..
    }) = facts
    else {
        return not_covered;
    };
    if product != listing.offered_product() {
        return not_covered;
    }
    let view = match (claim.about, origin) {
        (ClaimAbout::Origin, Some(origin)) if origin != listing.origin => ClaimView {
            against: vec![maker],
            ..ClaimView::with_status(ClaimStatus::Contradicted)
        },
        (ClaimAbout::Origin, Some(_)) if maker == seller => ClaimView::supported_by(ClaimStatus::OwnWord, vec![maker]),
        (ClaimAbout::Origin, Some(_)) => ClaimView::supported_by(ClaimStatus::Backed, vec![maker]),
        (ClaimAbout::Quality, _) => evaluate_inspections(inspections, &[seller, maker]),
        _ => return not_covered,
    };
    ClaimView {
        lots: vec![lot.clone()],
        ..view
    }
}

/// Each inspector's newest result counts. Both supporters and objectors are listed, so that neither hides the other.
fn evaluate_inspections(inspections: &[Inspection], interested: &[String]) -> ClaimView {
    let newest: BTreeMap<String, Outcome> = inspections
        .iter()
        .map(|inspection| (inspection.party.to_string(), inspection.outcome))
        .collect();
    let who = |outcome: Outcome, own: bool| -> Vec<String> {
        let results = newest
            .iter()
            .filter(|(party, results)| **results == outcome && interested.contains(party) == own);
        results.map(|(party, _)| party.clone()).collect()
    };
    let passed = who(Outcome::Passed, false);
    let own = who(Outcome::Passed, true);
    let against = who(Outcome::Failed, false);
    let (status, by) = match (passed.is_empty(), against.is_empty(), own.is_empty()) {
        (false, _, _) => (ClaimStatus::Backed, passed),
        (true, false, _) => (ClaimStatus::Contradicted, own),
        (true, true, false) => (ClaimStatus::OwnWord, own),
        (true, true, true) => (ClaimStatus::NotCovered, own),
    };
    ClaimView {
        against,
        ..ClaimView::supported_by(status, by)
    }
}
