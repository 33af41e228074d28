//! Keeps a barcode to one product. Labels and passports are addressed by GTIN and lot number, so with a shared GTIN a
//! recalled lot's label could open another product's page.

use base::error::{ErrorCode, Result, UserError};
use ledger::{Record, Subject};
use systems::shared::amendment::Lifecycle;
use systems::shared::codes::Gtin;
use systems::supply_chain::records::ProductDefined;
use systems::{KindId, Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::records::subjects::parse_payload;

fn gtin_of(product: &ProductDefined) -> Option<Gtin> {
    Gtin::parse(product.gtin.as_deref()?).ok()
}

/// Our active products that have a GTIN. An archived one may hand it on to its successor.
fn holders(workspace: &Workspace, gtin: &Gtin) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    let Ok(code) = format!("gs1:01/{}", gtin.as_str()).parse::<Subject>() else {
        return Ok(found);
    };
    if let Some(State::Code(state)) = workspace.pending().state(&code)?.as_deref() {
        let claimants = state.claims.iter().map(|claim| &claim.subject);
        for product in claimants.filter(|product| product.owner() == Some(workspace.party())) {
            let version = workspace.pending().state(product)?.and_then(|state| state.version());
            if version.is_none_or(|version| version.lifecycle == Lifecycle::Active) {
                found.push(product.clone());
            }
        }
    }
    Ok(found)
}

/// Whether several of our products have a GTIN, as two computers or an earlier release may have left them.
pub(crate) fn is_shared(workspace: &Workspace, gtin: &str) -> Result<bool> {
    Gtin::parse(gtin).map_or(Ok(false), |gtin| Ok(holders(workspace, &gtin)?.len() > 1))
}

/// The number of another of our products that already has the GTIN which `product` is to get.
pub fn other_holder(workspace: &Workspace, product: &ProductDefined) -> Result<Option<String>> {
    let Some(gtin) = gtin_of(product) else {
        return Ok(None);
    };
    let numbers = Vec::from_iter(holders(workspace, &gtin)?.iter().map(number_of));
    // Products that already share a GTIN must remain editable.
    if numbers.contains(&product.number) {
        return Ok(None);
    }
    Ok(numbers.into_iter().next())
}

/// The problem, if a payload gives a product the GTIN of a stored one or of one among the `earlier` records.
pub(crate) fn find_taken(workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
    let is_archived = matches!(payload, Payload::ProductAmended(next) if next.lifecycle != Lifecycle::Active);
    let Some(product) = payload
        .product()
        .filter(|product| product.gtin.is_some() && !is_archived)
    else {
        return Ok(None);
    };
    let mut holder = other_holder(workspace, product)?;
    let kinds = [KindId::ProductDefined, KindId::ProductAmended].map(KindId::text);
    let products = earlier.iter().filter(|record| kinds.contains(&record.kind().as_str()));
    for earlier in products.filter_map(parse_payload) {
        let Some(other) = earlier.product().filter(|other| other.number != product.number) else {
            continue;
        };
        // An earlier record of the same review may take the GTIN, or free it.
        if gtin_of(other) == gtin_of(product) {
            holder = Some(other.number.clone());
        } else if holder.as_ref() == Some(&other.number) {
            holder = None;
        }
    }
    let taken = |holder| ErrorCode::ProductGtinTaken.at("gtin").with("product", holder);
    Ok(holder.map(|holder| taken(holder).with("value", product.gtin.as_deref().unwrap_or_default())))
}
