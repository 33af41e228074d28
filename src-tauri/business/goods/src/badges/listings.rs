//! The badges that a listing's claims cite, and the search for listings that have a trusted one.
//!
//! A *claim* is a seller's statement, such as "organic", and may cite a certificate or lot as evidence. A *badge* shows
//! a certificate or inspection, and is *trusted* if it is in force and an operator vouches for its issuer.

use super::standing::issuer;
use super::types::{Badge, BadgeKind, BadgeReport, IssuerStanding};
use base::convert::parse_subject;
use base::error::Result;
use ledger::{Party, Subject};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use systems::marketplace::records::ClaimAbout;
use systems::marketplace::view::{ClaimStatus, evaluate_claims};
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::reads::Lookups;

/// The badges of each claim, in the claims' order, and the trusted ones among them for the listing as a whole.
pub(super) fn report(workspace: &Workspace, subject: &Subject) -> Result<BadgeReport> {
    let mut report = BadgeReport {
        badges: Vec::new(),
        claims: Vec::new(),
    };
    let pending = workspace.pending();
    let state = pending.state(subject)?;
    let Some(State::Listing(listing)) = state.as_deref() else {
        return Ok(report);
    };
    let views = Lookups::run(|lookups| {
        let lookup = |other: &Subject| lookups.value(pending.state(other));
        evaluate_claims(subject, listing, workspace.clock.now(), &lookup)
    })?;
    for (claim, view) in listing.claims.iter().zip(views) {
        let mut badges = match &claim.evidence {
            Some(evidence) => cited(workspace, evidence, claim.about)?,
            None => Vec::new(),
        };
        for badge in &mut badges {
            // Evidence for other goods or another topic earns this listing nothing.
            badge.trusted &= view.standing == ClaimStatus::Backed;
            if badge.trusted && !report.badges.contains(badge) {
                report.badges.push(badge.clone());
            }
        }
        report.claims.push(badges);
    }
    Ok(report)
}

/// The badges behind a claim's evidence: a certificate, or for a claim of quality the inspections of a lot. A lot cited
/// for its origin earns no badge, since the origin is only its maker's word.
fn cited(workspace: &Workspace, evidence: &Subject, topic: ClaimAbout) -> Result<Vec<Badge>> {
    if evidence.is_a(SubjectType::Certificate) {
        return super::of(workspace, evidence);
    }
    if topic != ClaimAbout::Quality {
        return Ok(Vec::new());
    }
    let mut badges = super::of(workspace, evidence)?;
    badges.retain(|badge| {
        badge.kind == BadgeKind::Inspection && badge.goods.iter().any(|goods| goods.subject == *evidence)
    });
    Ok(badges)
}

/// The listings with a claim on this topic that cites a trusted badge.
pub fn certified(workspace: &Workspace, topic: ClaimAbout) -> Result<Vec<String>> {
    let now = workspace.clock.now().to_string();
    let backed = workspace.node.with_outbox(|tables| tables.backed_offers(topic, &now))?;
    let mut standings: BTreeMap<(Party, Party), IssuerStanding> = BTreeMap::new();
    let mut found = Vec::new();
    for (listing, evidence) in backed {
        let evidence = parse_subject(&evidence)?;
        let Some((signer, seller)) = evidence.owner().zip(parse_subject(&listing)?.owner()) else {
            continue;
        };
        // The index has checked a certificate's goods, topic and period, so none is read again.
        let is_trusted = if evidence.is_a(SubjectType::Certificate) {
            let standing = match standings.entry((signer, seller)) {
                Entry::Occupied(known) => *known.get(),
                Entry::Vacant(new) => *new.insert(issuer(workspace, &signer, &[seller])?.standing),
            };
            standing == IssuerStanding::Vouched
        } else {
            cited(workspace, &evidence, topic)?.iter().any(|badge| badge.trusted)
        };
        if is_trusted {
            found.push(listing);
        }
    }
    Ok(found)
}
