//! Previews the effects of signing a record about products, lots or items.

use crate::api::SigningEffect;
use crate::business::effects::effect_message;
use crate::business::system::SigningContext;
use crate::error::Result;
use crate::query::former_labels;
use systems::Payload;
use systems::shared::context::type_of;

/// Lot numbers that a warning names.
const MAX_NAMED_LOTS: usize = 20;

/// The effects of signing one of our kinds.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    Ok(vec![match signing.payload {
        Payload::Recalled(recall) => {
            let mut left = Vec::new();
            for product in recall.about.iter().filter(|goods| type_of(goods) == "product") {
                left.extend(former_labels::lots_left_behind(signing.workspace, product)?);
            }
            if left.len() > MAX_NAMED_LOTS {
                left.truncate(MAX_NAMED_LOTS);
                left.push("…".to_owned());
            }
            let mut effects =
                vec![effect_message("consequence.recall-visible", []).with_value("count", recall.about.len())];
            if !left.is_empty() {
                effects.push(effect_message("consequence.recall-old-ledger", []).with_value("lots", left.join(", ")));
            }
            return Ok(effects);
        }
        Payload::Processed(_) => effect_message("consequence.inputs-used", []),
        _ => return Ok(Vec::new()),
    }])
}
