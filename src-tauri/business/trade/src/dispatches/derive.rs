//! Lists the shipments that we send in the read model, with what has left in them without a lot.

use super::{unknown, unpacked};
use crate::packing::roles::{ANYBODY, SHIPPED_TO};
use crate::shipments::goods_issue::is_issue_number;
use base::error::Result;
use goods::supply_chain::inventory::without_lot::INVOICED;
use systems::shared::goods::PartyRef;
use systems::{State, SubjectType};
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::{DerivationHooks, ReviewHooks};
use workspace::query::names::{number_of, subject_of};
use workspace::read_model::Derivation;
use workspace::signing::types::SigningEffect;

/// Packing's part of the read model.
pub struct Packings;

impl DerivationHooks for Packings {
    fn derived_types(&self) -> &'static [SubjectType] {
        SHIPPED_TO.types
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        if !derivation.is_ours() || derivation.row.is_out_of_use() {
            return Ok(());
        }
        let state = derivation.pending.state(derivation.subject)?;
        if let Some(shipment) = state.as_deref().and_then(State::shipment)
            && *shipment.consignor == PartyRef::Party(derivation.workspace.party())
        {
            derivation.relate(SHIPPED_TO, subject_of(shipment.consignee).as_str());
            derivation.relate(SHIPPED_TO, ANYBODY);
            // A goods issue books goods that are sold already, so its shipment needs no invoice of its own.
            if is_issue_number(&number_of(derivation.subject)) {
                derivation.relate(INVOICED, derivation.subject.as_str());
            }
            unknown::derive_shipment(derivation)?;
        }
        Ok(())
    }
}

impl ReviewHooks for Packings {
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        unpacked::warnings(signing)
    }
}
