//! Warns a seller, before it signs a listing, of each claim that buyers would see as unsupported by its evidence.

use base::error::Result;
use ledger::{Hash, Subject};
use systems::marketplace::state::{ClaimRef, ListingState};
use systems::marketplace::view::{ClaimStatus, evaluate_claims};
use systems::{Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::query::names::number_of;
use workspace::reads::Lookups;
use workspace::signing::types::SigningEffect;

pub(super) fn warnings(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    // A listing has the owner and the number of its product.
    let (subject, page) = match signing.payload {
        Payload::Listed(record) => (&record.product, &record.page),
        Payload::ListingChanged(record) => (&record.listing, &record.page),
        _ => return Ok(Vec::new()),
    };
    let Ok(product) = SubjectType::Product.subject(signing.us, &number_of(subject)) else {
        return Ok(Vec::new());
    };
    let claims = page.claims.iter().map(|claim| ClaimRef {
        about: claim.about,
        evidence: claim.evidence.clone(),
    });
    // The listing as it will be. The hash, counts and words are placeholders.
    let planned = ListingState {
        claims: claims.collect(),
        ended: false,
        links: vec![product],
        origin: page.origin.clone(),
        page: Hash([0; 32]),
        recalls: 0,
        stars: [0; 5],
        words: Vec::new(),
    };
    let pending = signing.workspace.pending();
    let views = Lookups::run(|lookups| {
        let lookup = |other: &Subject| lookups.value(pending.state(other));
        evaluate_claims(subject, &planned, signing.workspace.clock.now(), &lookup)
    })?;
    let mut effects = Vec::new();
    for (claim, view) in page.claims.iter().zip(views) {
        let code = match view.standing {
            // Only evidence that fails is worth a warning. Giving none, or one's own word, is the seller's choice.
            ClaimStatus::Backed | ClaimStatus::OwnWord | ClaimStatus::Unbacked => continue,
            ClaimStatus::NotCovered | ClaimStatus::Contradicted => "consequence.evidence-mismatch",
            ClaimStatus::Early | ClaimStatus::Expired | ClaimStatus::Revoked => "consequence.evidence-invalid",
        };
        effects.push(effect_message(code, [("claim", claim.text.clone())]));
    }
    Ok(effects)
}
