//! Previews the effects of signing a change of profile, partners or keys.

use base::error::Result;
use formats::vat;
use systems::Payload;
use systems::parties::records::Visibility;
use systems::parties::sealed::profile_of;
use systems::shared::entitlement::{PRICES_SCOPE, may_read};
use systems::shared::goods::PartyRef;
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::hooks::system::SigningContext;
use workspace::query::names;
use workspace::signing::types::SigningEffect;

pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    Ok(vec![match signing.payload {
        Payload::MandateGranted(grant) => {
            let reads = if may_read(&grant.kinds, PRICES_SCOPE) {
                "consequence.reads-prices"
            } else {
                "consequence.reads-no-prices"
            };
            let effect = |code| effect_message(code, []).with_value("label", &grant.label);
            return Ok(vec![effect("consequence.may-speak"), effect(reads)]);
        }
        Payload::PartnerLinked(linked) => party_effect(
            signing.workspace,
            "consequence.may-confirm",
            &PartyRef::Party(linked.party),
        )?,
        Payload::PartnerMerged(merged) => {
            let duplicate = names::row(signing.workspace, &merged.partner)?;
            let survivor = names::row(signing.workspace, &merged.into)?;
            effect_message(
                "consequence.partner-merged",
                [("duplicate", duplicate.name), ("party", survivor.name)],
            )
        }
        Payload::MandateRevoked(_) => effect_message("consequence.key-ends", []),
        Payload::RootReplaced(_) => effect_message("consequence.root-changes", []),
        Payload::RecoveryNamed(_) => effect_message("consequence.kit-changes", []),
        other => return Ok(vat_warnings(other).chain(profile_effects(other)).collect()),
    }])
}

/// A VAT number that fails an unofficial check digit may still be right, so it gets only a warning.
fn vat_warnings(payload: &Payload) -> impl Iterator<Item = SigningEffect> {
    let identifiers = profile_of(payload).into_iter().flat_map(|profile| &profile.identifiers);
    let doubtful = identifiers.filter(|identifier| vat::is_doubtful(identifier));
    doubtful.map(|identifier| effect_message("consequence.vat-doubtful", []).with_value("number", &identifier.value))
}

/// Says who will read a profile.
fn profile_effects(payload: &Payload) -> Vec<SigningEffect> {
    let visibility = profile_of(payload).and_then(|profile| profile.visibility);
    // A payload without a partner changes our own firm's profile.
    let code = match (payload.partner(), visibility) {
        (Some(_), Some(Visibility::Unlisted)) => "consequence.partner-sealed",
        (None, Some(Visibility::Unlisted)) => "consequence.unlisted",
        (None, Some(Visibility::Listed)) => "consequence.listed",
        _ => return Vec::new(),
    };
    vec![effect_message(code, [])]
}
