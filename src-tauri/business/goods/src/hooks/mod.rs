//! Gives the workspace the rows, actions, checks and reviews of products, lots and items.

mod actions;
mod derive;
mod sign_preview;

use crate::supply_chain::lots::lot_records::LotRecords;
use crate::supply_chain::products::barcodes;
use crate::supply_chain::recalls::{blocking, guard};
use crate::supply_chain::receiving::{inbound, rejected};
use crate::supply_chain::{expiry, lots, serial_numbers};
use base::error::{Result, UserError};
use ledger::Record;
use systems::view::Row;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::system::{AvailableAction, SigningContext, Viewer};
use workspace::hooks::traits::{DerivationHooks, PageHooks, ReviewHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::signing::guards::{GuardedRecords, Refusal};
use workspace::signing::types::SigningEffect;

/// The supply chain system.
pub struct SupplyChain;

impl DerivationHooks for SupplyChain {
    fn derived_types(&self) -> &'static [SubjectType] {
        derive::TYPES
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        derive::derive(derivation)
    }
}

impl PageHooks for SupplyChain {
    fn list_facts(&self, pending: &PendingView<'_>, row: &Row) -> Result<Option<TradeFacts>> {
        if !row.is_a(SubjectType::Lot) {
            return Ok(None);
        }
        let lot = &row.subject;
        Ok(Some(TradeFacts {
            under_way: inbound::awaited_in(pending, lot)?.map(|_| true),
            expires: expiry::of(pending, lot)?.map(|day| day.to_string()),
            stocktaking: lots::stocktaking::Stocktaking::of(pending, lot)?.day.then_some(true),
            ..derive::lot_facts(LotRecords::read(pending, lot)?.as_ref())
        }))
    }

    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        actions::available_actions(view, viewer)
    }
}

impl SigningHooks for SupplyChain {
    /// A lot that states no time is booked as counted at the time of signing.
    fn complete_payload(&self, workspace: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
        if let Payload::LotMade(lot) = payload
            && lot.booked().is_none()
        {
            lot.counted = Some(lots::making::now(workspace)?);
        }
        Ok(None)
    }

    /// The first refusal that the ledger's rules would not make: a used serial number, a taken barcode, or goods that
    /// are withheld after a rejection or blocked.
    fn check(&self, workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
        // The rules refuse a second item with a serial number, but do not look into series.
        if let Payload::SerialMade(item) = payload
            && let Err(error) =
                serial_numbers::require_unused(workspace, &item.product, &[item.serial.as_str()].into(), false)
        {
            return Ok(Some(error));
        }
        if let Some(refusal) = barcodes::find_taken(workspace, payload, earlier)? {
            return Ok(Some(refusal));
        }
        if let Some(refusal) = rejected::find_withheld(workspace, payload, earlier)? {
            return Ok(Some(refusal));
        }
        blocking::find_blocked(workspace, payload, earlier)
    }

    fn guard(&self, guarded: &GuardedRecords<'_>) -> Result<Vec<Refusal>> {
        guard::refusals(guarded)
    }
}

impl ReviewHooks for SupplyChain {
    /// The message key that tells the signer how the record can be changed later, if at all.
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::LotMade(_) | Payload::SerialMade(_) | Payload::Processed(_) | Payload::Inspected(_) => {
                Some("consequence.permanent")
            }
            Payload::ProductDefined(_) | Payload::ProductAmended(_) => Some("consequence.editable"),
            Payload::Recalled(_) => Some("consequence.ended"),
            _ => None,
        }
    }

    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let mut warnings = inbound::warnings(signing)?;
        warnings.extend(lots::origin::warnings(signing)?);
        Ok(warnings)
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }
}
