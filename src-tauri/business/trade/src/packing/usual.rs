//! The usual packing of a product: imported or remembered from its first packing, and edited on the product.
//!
//! It is the quantity, masses and size of one carton, and prefills the rows of the next packing. A remembered or edited
//! one goes before the one that an import stated.

use super::checks::{Packing, check_mass, check_size};
use super::rows::amount;
use super::stated;
use crate::shipments::types::{PackingList, UsualPacking};
use base::error::{ErrorCode, Result};
use formats::decimal::Decimal;
use ledger::Subject;
use std::collections::BTreeSet;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change, DetailsReader};
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// The most products remembered with one packing, to stay within the records of a review. The next packing adds more.
const MAX_REMEMBERED: usize = 200;

/// Whether a list has a carton of a product that is packed as usual.
fn has_carton(list: &PackingList, product: &Subject, usual: &UsualPacking) -> bool {
    list.ranges.iter().any(|range| {
        let [content] = range.contents.as_slice() else {
            return false;
        };
        list.lines[content.line].product == *product
            && content.per_carton.millionths() == usual.per_carton.millionths()
            && usual.net_grams == content.net_grams
            && (usual.gross_grams, usual.size) == (range.each.gross_grams, range.size)
    })
}

/// The net mass of the first unmixed carton of a product that holds the usual quantity.
fn net_grams(list: &PackingList, product: &Subject, usual: &UsualPacking) -> Option<i64> {
    let unmixed = list.ranges.iter().filter(|range| range.contents.len() == 1);
    unmixed
        .flat_map(|range| &range.contents)
        .find(|content| {
            list.lines[content.line].product == *product
                && content.per_carton.millionths() == usual.per_carton.millionths()
        })?
        .net_grams
}

/// Whether a correction has changed all cartons of a product that were packed as usual.
fn is_corrected(before: &PackingList, after: &PackingList, product: &Subject, mut usual: UsualPacking) -> bool {
    // A list may show a net mass that the usual packing does not state, which must not count as a difference.
    usual.net_grams = usual.net_grams.or(net_grams(before, product, &usual));
    has_carton(before, product, &usual) && !has_carton(after, product, &usual)
}

/// The records that remember the first full, unmixed carton of each product whose usual packing is unknown or corrected.
pub(super) fn remember(
    workspace: &Workspace,
    packing: &Packing,
    corrected: Option<&PackingList>,
) -> Result<Vec<Change>> {
    let pending = workspace.pending();
    let reader = DetailsReader::new(workspace)?;
    let mut seen = BTreeSet::new();
    let mut changes = Vec::new();
    for range in packing.cartons.iter().filter(|range| !range.is_remainder) {
        let [(product, each)] = range.contents.as_slice() else {
            continue;
        };
        if changes.len() >= MAX_REMEMBERED || !seen.insert(product) {
            continue;
        }
        let is_complete = |usual: UsualPacking| usual.gross_grams.is_some() && usual.size.is_some();
        let is_new = match reader.read::<UsualPacking>(product) {
            // A complete imported packing stays in force, so that the next import can change it.
            Ok(None) => !stated::carton(&pending, product)?.is_some_and(is_complete),
            // A single carton with another quantity may be part-filled.
            Ok(Some(usual)) if range.count() == 1 && each.millionths() != usual.per_carton.millionths() => false,
            // Only a correction changes it: a shipment that is packed differently may be an exception.
            Ok(Some(usual)) => corrected.is_some_and(|before| is_corrected(before, &packing.list, product, usual)),
            // A usual packing that has not reached this device is not overwritten.
            Err(_) => false,
        };
        if is_new {
            let usual = UsualPacking {
                per_carton: each.clone(),
                net_grams: range.details.net_grams.first().map(|(_, grams)| *grams),
                gross_grams: range.details.gross_grams,
                size: range.details.size,
            };
            changes.push(details::change(workspace, product, &usual)?);
        }
    }
    Ok(changes)
}

/// The usual packing of a product, if we have one.
pub fn usual(workspace: &Workspace, product: &Subject) -> Result<Option<UsualPacking>> {
    match details::read(workspace, product)? {
        None => stated::carton(&workspace.pending(), product),
        usual => Ok(usual),
    }
}

/// Replaces the usual packing of a product.
pub(crate) fn set_usual(workspace: &Workspace, product: &Subject, usual: &UsualPacking) -> Result<SignResult> {
    let state = workspace.pending().state(product)?;
    let unit = state.and_then(|state| Some(state.product()?.unit));
    let unit = unit.ok_or_else(|| ErrorCode::UnknownSubject.at("product").with("value", product))?;
    let each = usual.per_carton.millionths().filter(|_| usual.per_carton.unit == unit);
    if amount(Decimal::from_minor(each.unwrap_or(0), 6), unit, "per_carton")? == 0 {
        return Err((ErrorCode::PackingQuantity.at("per_carton")).with("value", &usual.per_carton));
    }
    check_mass(usual.net_grams, "net_grams")?;
    check_mass(usual.gross_grams, "gross_grams")?;
    check_size(usual.size, "size")?;
    if let Some(net) = usual.net_grams
        && usual.gross_grams.is_some_and(|gross| gross < net)
    {
        return Err((ErrorCode::PackingGross.at("gross_grams")).with("expected", Decimal::from_minor(net, 3)));
    }
    sign_changes(workspace, vec![details::change(workspace, product, usual)?])
}
