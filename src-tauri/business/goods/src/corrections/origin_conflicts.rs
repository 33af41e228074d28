//! Lists on Home our lots whose origin contradicts their product, and corrects or keeps them together.
//!
//! A product has a *usual* country of origin, and perhaps others that the user has *confirmed*. A lot from any further
//! country is a conflict.

use super::restate_lot;
use crate::supply_chain::lots::lot_records::product_of;
use crate::supply_chain::lots::origin;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use formats::table::join_names;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::SubjectType;
use systems::supply_chain::state::LotState;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::read_model::{Derivation, Role};
use workspace::reads::if_on_this_device;
use workspace::signing::plan::Plan;
use workspace::signing::review::review_changes;
use workspace::signing::types::Review;

/// Indexes our lots under `product\norigin`. Conflicts are found by comparing the two indexes, so a change to a product
/// makes none of its lots stale.
const LOT_ORIGIN: Role = Role::new("lot-origin", &[SubjectType::Lot]);
/// Indexes our products under `product\nusual origin`, with a further line for each other confirmed origin.
const PRODUCT_ORIGINS: Role = Role::new("product-origins", &[SubjectType::Product]);
/// The most records in one review. Home then lists the remaining lots.
const MAX_RECORDS: usize = 500;

/// The lots of one product with one origin.
struct Conflict {
    product: Subject,
    of_lots: String,
    of_product: String,
    lots: u32,
}

fn target(product: &Subject, origin: &str) -> String {
    format!("{product}\n{origin}")
}

pub(crate) fn derive_lot(derivation: &Derivation<'_>, lot: &LotState) {
    if let Some((product, origin)) = product_of(lot).zip(lot.origin.as_ref())
        && !lot.void
    {
        derivation.relate_ranked(LOT_ORIGIN, &target(product, origin), 0, None);
    }
}

pub(crate) fn derive_product(derivation: &Derivation<'_>) -> Result<()> {
    let product = derivation.subject;
    if derivation.is_ours()
        && let Some(usual) = if_on_this_device(origin::of_product(derivation.pending, product))?.flatten()
    {
        let mut all = vec![usual];
        all.extend(origin::other_origins(derivation.workspace, product)?);
        derivation.relate_ranked(PRODUCT_ORIGINS, &target(product, &all.join("\n")), 0, None);
    }
    Ok(())
}

fn conflicts(workspace: &Workspace) -> Result<Vec<Conflict>> {
    let products = PRODUCT_ORIGINS.targets(workspace, "")?;
    let products = BTreeMap::from_iter(products.iter().filter_map(|(target, _)| target.split_once('\n')));
    let mut found = Vec::new();
    if products.is_empty() {
        return Ok(found);
    }
    for (target, lots) in LOT_ORIGIN.targets(workspace, "")? {
        if let Some((product, of_lots)) = target.split_once('\n')
            && let Some(accepted) = products.get(product)
            && accepted.lines().all(|country| country != of_lots)
        {
            found.push(Conflict {
                product: parse_subject(product)?,
                of_lots: of_lots.to_owned(),
                of_product: accepted.lines().next().unwrap_or_default().to_owned(),
                lots,
            });
        }
    }
    Ok(found)
}

/// Adds one entry for all lots whose origin contradicts their product.
pub fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let conflicts = conflicts(workspace)?;
    if !conflicts.is_empty() {
        let lots: u32 = conflicts.iter().map(|conflict| conflict.lots).sum();
        let describe = |one: &Conflict| format!("{} ({} ≠ {})", number_of(&one.product), one.of_lots, one.of_product);
        let values = [
            ("lots", lots.to_string()),
            ("products", join_names(conflicts.iter().map(describe))),
        ];
        home.watch.push(home_entry("origins-differ", None, None, &values));
    }
    Ok(())
}

fn review_corrections(workspace: &Workspace, conflicts: &[Conflict]) -> Result<Review> {
    let mut steps = Plan::new(workspace);
    for conflict in conflicts {
        let room = MAX_RECORDS.saturating_sub(steps.added.len());
        if room == 0 {
            break;
        }
        let lots = LOT_ORIGIN.subjects(steps.after(), &target(&conflict.product, &conflict.of_lots))?;
        for lot in lots.iter().take(room) {
            restate_lot(&mut steps, lot, None, Some(conflict.of_product.clone()))?;
        }
    }
    steps.review()
}

fn review_confirmations(workspace: &Workspace, conflicts: Vec<Conflict>) -> Result<Review> {
    let mut by_product = BTreeMap::<Subject, BTreeSet<String>>::new();
    for conflict in conflicts {
        by_product.entry(conflict.product).or_default().insert(conflict.of_lots);
    }
    let mut changes = Vec::new();
    for (product, countries) in by_product.iter().take(MAX_RECORDS) {
        changes.push(origin::confirm(workspace, product, countries)?);
    }
    review_changes(workspace, changes)
}

/// Reviews giving the lots the origins of their products if `product_holds`, or else confirming their own.
pub(crate) fn review(workspace: &Workspace, product_holds: bool) -> Result<Review> {
    let conflicts = conflicts(workspace)?;
    if conflicts.is_empty() {
        Err(ErrorCode::StockUnchanged.into())
    } else if product_holds {
        review_corrections(workspace, &conflicts)
    } else {
        review_confirmations(workspace, conflicts)
    }
}
