//! Rewrites a record of the source ledger for the target ledger, with the remaining quantities and our new party
//! identifier.

use super::source::{CreationRecord, SourceLedger};
use base::error::{ErrorCode, Result};
use ledger::{Party, Subject};
use systems::parties::records::{PartnerNamed, Visibility};
use systems::shared::amendment::Amendable as _;
use systems::shared::goods::{PartyRef, Place, Quantity};
use systems::shared::provenance::Provenance;
use systems::supply_chain::state::LotState;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::timeline;

/// Replaces the old party identifier in a text with the new one.
pub(super) fn replace_party(source: &SourceLedger, us: &Party, text: &str) -> String {
    text.replace(&source.party.to_string(), &us.to_string())
}

/// Maps one of our subjects to its identifier under the new party.
pub(super) fn map_subject(workspace: &Workspace, source: &SourceLedger, old: &Subject) -> Result<Subject> {
    let us = workspace.party();
    let mapped = match migrated_partner(workspace, source, old)? {
        Some(partner) => SubjectType::Partner.subject(&us, partner.number()).ok(),
        None => replace_party(source, &us, old.as_str()).parse().ok(),
    };
    mapped.ok_or_else(|| ErrorCode::BadSubject.at("subject").with("value", old))
}

/// A partner for the target ledger: sealed, unless its number is there in clear already.
fn migrated_partner(workspace: &Workspace, source: &SourceLedger, old: &Subject) -> Result<Option<PartnerNamed>> {
    let Some(mut partner) = source.partners.get(old).cloned() else {
        return Ok(None);
    };
    let clear = SubjectType::Partner.subject(&workspace.party(), &partner.number).ok();
    let clear = clear.map(|clear| workspace.node.pending_entry(&clear)).transpose()?;
    if clear.flatten().is_some() {
        partner.id = None;
    } else {
        partner.profile.visibility = Some(Visibility::Unlisted);
    }
    Ok(Some(partner))
}

/// A product as it was last amended, if it was.
fn current_details(source: &SourceLedger, original: &Payload) -> Result<Option<Payload>> {
    let subject = match original {
        Payload::ProductDefined(product) => SubjectType::Product.subject(&source.party, &product.number).ok(),
        _ => None,
    };
    let entry = subject
        .map(|subject| source.ledger.node.entry(&subject))
        .transpose()?
        .flatten();
    let version = entry.and_then(|entry| entry.state.version());
    let stored = version
        .map(|version| source.ledger.node.record(&version.record))
        .transpose()?;
    Ok(
        match stored
            .flatten()
            .map(|stored| timeline::decode(&source.ledger, stored))
            .transpose()?
            .map(|one| one.payload)
        {
            Some(Payload::ProductAmended(amendment)) => Some(Payload::ProductDefined(amendment.details)),
            _ => None,
        },
    )
}

/// The payload for the target ledger.
pub(super) fn migrated_payload(
    workspace: &Workspace,
    source: &SourceLedger,
    creation: &CreationRecord,
    provenance: Provenance,
) -> Result<Payload> {
    let mut payload = creation.payload.clone();
    let lot = |number: &str| {
        let subject = SubjectType::Lot.subject(&source.party, number).ok()?;
        Some((source.lots.get(&subject)?, *source.amounts.get(&subject)?))
    };
    if let Some(current) = current_details(source, &payload)? {
        payload = current;
    }
    match &mut payload {
        Payload::ProductDefined(product) => product.brought = Some(provenance),
        Payload::PartnerNamed(partner) => {
            let current = creation
                .created
                .first()
                .map(|old| migrated_partner(workspace, source, old));
            if let Some(current) = current.transpose()?.flatten() {
                *partner = current;
            }
            partner.brought = Some(provenance);
        }
        Payload::LotMade(lot_made) => {
            if let Some(PartyRef::Partner(maker)) = &mut lot_made.maker {
                *maker = map_subject(workspace, source, maker)?;
            }
            if let Some((_, amount)) = lot(&lot_made.number)
                && reduce_quantity(&mut lot_made.quantity, &mut lot_made.net_grams, amount, true)
            {
                lot_made.serials = None;
            }
            lot_made.brought = Some(provenance);
        }
        Payload::Processed(processed) => {
            processed.outputs.retain_mut(|output| {
                let Some((state, amount)) = lot(&output.number).filter(|(_, amount)| *amount > 0) else {
                    return false;
                };
                reduce_quantity(&mut output.quantity, &mut output.net_grams, amount, false);
                processed.at.time = state.at;
                apply_place_correction(&mut processed.place, state);
                true
            });
            processed.brought = Some(provenance);
        }
        _ => {}
    }
    let bad = |error: serde_json::Error| ErrorCode::BadRecord.with("what", error);
    let text = serde_json::to_string(&payload).map_err(bad)?;
    serde_json::from_str(&replace_party(source, &workspace.party(), &text)).map_err(bad)
}

/// Reduces a quantity to the migrated amount and scales its mass. Input mass is rounded up and output mass down, so the
/// mass balance holds. Returns false if nothing was reduced.
fn reduce_quantity(quantity: &mut Quantity, grams: &mut Option<i64>, amount: i64, round_up: bool) -> bool {
    let whole = quantity.millionths().unwrap_or_default();
    if whole == amount || whole == 0 {
        return false;
    }
    if let Some(grams) = grams {
        let more = if round_up { i128::from(whole) - 1 } else { 0 };
        let cut = (i128::from(*grams) * i128::from(amount) + more) / i128::from(whole);
        *grams = i64::try_from(cut).unwrap_or(i64::MAX).max(1);
    }
    *quantity = Quantity::from_millionths(amount, quantity.unit);
    true
}

/// Applies a later correction of the lot's place, if any.
fn apply_place_correction(place: &mut Place, state: &LotState) {
    let Some(known) = &state.place else { return };
    if (&place.name, &place.locode, &place.gln) != (&known.name, &known.locode, &known.gln) {
        *place = Place {
            name: known.name.clone(),
            country: None,
            locode: known.locode.clone(),
            gln: known.gln.clone(),
            point: None,
        };
    }
}
