//! Previews the effects of signing a change of profile, partners or keys.

use crate::api::SigningEffect;
use crate::business::effects::{effect_message, party_effect};
use crate::business::system::SigningContext;
use crate::error::Result;
use systems::Payload;
use systems::shared::goods::PartyRef;

/// The effects of signing one of our kinds.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    Ok(vec![match signing.payload {
        Payload::MandateGranted(grant) => effect_message("consequence.may-speak", []).with_value("label", &grant.label),
        Payload::PartnerLinked(linked) => party_effect(
            signing.workspace,
            "consequence.may-confirm",
            &PartyRef::Party(linked.party),
        )?,
        Payload::MandateRevoked(_) => effect_message("consequence.key-ends", []),
        Payload::RootReplaced(_) => effect_message("consequence.root-changes", []),
        Payload::RecoveryNamed(_) => effect_message("consequence.kit-changes", []),
        _ => return Ok(Vec::new()),
    }])
}
