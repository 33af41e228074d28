//! Previews the effects of signing a record about products, lots or items.

use crate::api::SigningEffect;
use crate::business::effects::effect_message;
use crate::business::system::SigningContext;
use crate::error::Result;
use systems::Payload;

/// The effects of signing one of our kinds.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    Ok(vec![match signing.payload {
        Payload::Recalled(recall) => {
            effect_message("consequence.recall-visible", []).with_value("count", recall.about.len())
        }
        Payload::Processed(_) => effect_message("consequence.inputs-used", []),
        _ => return Ok(Vec::new()),
    }])
}
