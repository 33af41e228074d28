//! Previews the effects of signing a record about a shipment.

use crate::api::SigningEffect;
use crate::business::effects::{effect_message, party_effect};
use crate::business::system::Signing;
use crate::error::UserError;
use systems::Payload;

/// How a mistake in one of our kinds can be fixed after signing.
pub(super) const fn correction_hint(payload: &Payload) -> Option<&'static str> {
    match payload {
        Payload::Packed(_) | Payload::Departed(_) | Payload::Arrived(_) | Payload::Delivered(_) => {
            Some("consequence.permanent")
        }
        Payload::ShipmentPlanned(_) | Payload::ShipmentAmended(_) => Some("consequence.editable"),
        Payload::HandoverOffered(_) | Payload::ExceptionRaised(_) => Some("consequence.ended"),
        _ => None,
    }
}

/// The effects of signing one of our kinds.
pub(super) fn effects(signing: &Signing<'_>) -> Result<Vec<SigningEffect>, UserError> {
    Ok(vec![match signing.payload {
        Payload::HandoverOffered(offer) => party_effect(signing.workspace, "consequence.awaits-acceptance", &offer.to)?,
        Payload::HandoverAccepted(_) => effect_message("consequence.holds-custody", []),
        Payload::Packed(packed) => {
            effect_message("consequence.amounts-taken", []).with_value("count", packed.packages.len())
        }
        _ => return Ok(Vec::new()),
    }])
}
