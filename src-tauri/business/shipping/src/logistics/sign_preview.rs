//! Previews the effects of signing a record about a shipment.

use crate::outlook::sign_preview::eta_effects;
use base::error::Result;
use systems::Payload;
use systems::logistics::records::count_packages;
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::hooks::system::SigningContext;
use workspace::signing::types::SigningEffect;

/// The effects of signing one of our kinds.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    Ok(vec![match signing.payload {
        Payload::HandoverOffered(offer) => party_effect(signing.workspace, "consequence.awaits-acceptance", &offer.to)?,
        Payload::HandoverAccepted(_) => effect_message("consequence.holds-custody", []),
        Payload::Packed(packed) => {
            effect_message("consequence.amounts-taken", []).with_value("count", count_packages(&packed.packages))
        }
        _ => return eta_effects(signing),
    }])
}
