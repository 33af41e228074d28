//! Previews the effects of signing a record about products, lots or items.

use crate::api::SigningEffect;
use crate::business::effects::effect_message;
use crate::business::system::Signing;
use crate::error::UserError;
use systems::Payload;

/// How a mistake in one of our kinds can be fixed after signing.
pub(super) const fn correction_hint(payload: &Payload) -> Option<&'static str> {
    match payload {
        Payload::LotMade(_) | Payload::SerialMade(_) | Payload::Processed(_) | Payload::Inspected(_) => {
            Some("consequence.permanent")
        }
        Payload::ProductDefined(_) | Payload::ProductAmended(_) => Some("consequence.editable"),
        Payload::Recalled(_) => Some("consequence.ended"),
        _ => None,
    }
}

/// The effects of signing one of our kinds.
pub(super) fn effects(signing: &Signing<'_>) -> Result<Vec<SigningEffect>, UserError> {
    Ok(vec![match signing.payload {
        Payload::Recalled(recall) => {
            effect_message("consequence.recall-visible", []).with_value("count", recall.about.len())
        }
        Payload::Processed(_) => effect_message("consequence.inputs-used", []),
        _ => return Ok(Vec::new()),
    }])
}
