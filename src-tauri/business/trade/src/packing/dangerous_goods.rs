//! Which dangerous goods does a shipment hold?
//!
//! - Only what a firm has stated counts. No list of substances is consulted.
//! - A product is dangerous if it has a UN number or a hazard class.
//! - Cargo that is described instead of packed has the entries that the shipment's plan states.
//! - The review of a packing warns of each dangerous product, and of each product without a statement whose HS code
//!   usually means dangerous goods.

use crate::shipments::types::PackingList;
use base::error::{ErrorCode, Result};
use formats::dangerous_goods::{FIELDS, NOT_DANGEROUS, is_usually_dangerous, normalise};
use goods::supply_chain::links::product_of;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::{Payload, State};
use workspace::hooks::effects::effect_message;
use workspace::hooks::traits::{ReviewHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::query::amendment::private_fields;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::PlanFields;
use workspace::records::compose::PrivateValues;
use workspace::signing::types::{ReviewRecord, SigningEffect};

/// Between the entries in the plan's field `dangerous_goods`.
pub const SEPARATOR: &str = "; ";

/// What a firm has stated of a product.
enum Statement {
    Unknown,
    NotDangerous,
    /// The entry for a transport document: `UN 1263, PAINT, 3, PG II`. A question mark stands for a missing part.
    Dangerous(String),
}

fn statement(pending: &PendingView<'_>, product: &Subject) -> Result<Statement> {
    let Some(found) = pending.find(product)? else {
        return Ok(Statement::Unknown);
    };
    let stored = private_fields(pending.workspace, &found.records)?;
    let values = FIELDS.map(|field| stored.get(field).and_then(|value| value.as_str()));
    // A field may hold the marker `NOT_DANGEROUS` in place of a value. A UN number or class elsewhere overrules it.
    let [number, name, class, group] = values.map(|value| value.filter(|text| *text != NOT_DANGEROUS));
    if number.is_none() && class.is_none() {
        if values.contains(&Some(NOT_DANGEROUS)) {
            return Ok(Statement::NotDangerous);
        }
        return Ok(Statement::Unknown);
    }
    let number = number.unwrap_or("?");
    let name = name.unwrap_or("?");
    let class = class.unwrap_or("?");
    let group = group.map(|group| format!(", PG {group}")).unwrap_or_default();
    Ok(Statement::Dangerous(format!("UN {number}, {name}, {class}{group}")))
}

/// The transport document's entries for the dangerous products of a packing list, without repeats.
pub fn packed(pending: &PendingView<'_>, list: &PackingList) -> Result<Vec<String>> {
    let mut entries = BTreeSet::new();
    for line in &list.lines {
        if let Statement::Dangerous(entry) = statement(pending, &line.product)? {
            entries.insert(entry);
        }
    }
    Ok(Vec::from_iter(entries))
}

/// The entries for the [`packed`] products, and for the cargo that the shipment's plan only describes.
pub fn on_board(pending: &PendingView<'_>, list: &PackingList, fields: &PlanFields) -> Result<Vec<String>> {
    let mut entries = BTreeSet::from_iter(packed(pending, list)?);
    let described = fields.text("dangerous_goods").unwrap_or_default();
    entries.extend(described.split_terminator(SEPARATOR).map(str::to_owned));
    Ok(Vec::from_iter(entries))
}

/// The products that the records under review pack, or reserve for a packing.
fn products_being_packed(workspace: &Workspace, records: &[ReviewRecord]) -> Result<BTreeSet<Subject>> {
    let has_packing = records
        .iter()
        .any(|record| matches!(record.payload, Payload::Packed(_)));
    let mut products = BTreeSet::new();
    let mut lots = BTreeSet::new();
    for record in records {
        let packages = match &record.payload {
            Payload::Packed(packed) => &packed.packages,
            Payload::PackingReserved(reserved) => &reserved.packages,
            // The packing may make the lot that it takes.
            Payload::LotMade(lot) if has_packing => {
                products.insert(lot.product.clone());
                continue;
            }
            _ => continue,
        };
        let contents = packages.iter().flat_map(|package| &package.contents);
        lots.extend(contents.map(|content| &content.subject));
    }
    for lot in lots {
        products.extend(product_of(workspace, lot)?);
    }
    Ok(products)
}

fn warnings(workspace: &Workspace, records: &[ReviewRecord]) -> Result<Vec<SigningEffect>> {
    let products = products_being_packed(workspace, records)?;
    let pending = workspace.pending();
    let mut found = Vec::new();
    for product in &products {
        let state = pending.state(product)?;
        let is_suspect = matches!(state.as_deref(), Some(State::Product(state))
            if state.hs.as_deref().is_some_and(is_usually_dangerous));
        let effect = match statement(&pending, product)? {
            Statement::Dangerous(entry) => effect_message("consequence.dangerous-goods", []).with_value("entry", entry),
            Statement::Unknown if is_suspect => effect_message("consequence.maybe-dangerous", []),
            Statement::Unknown | Statement::NotDangerous => continue,
        };
        found.push(effect.with_value("number", number_of(product)));
    }
    Ok(found)
}

/// The hooks that normalise a product's dangerous-goods fields for signing, and warn in the review of a packing.
pub struct DangerousGoods;

impl SigningHooks for DangerousGoods {
    fn complete_private_fields(&self, _: &Workspace, payload: &Payload, private: &mut PrivateValues) -> Result<()> {
        if payload.product().is_none() {
            return Ok(());
        }
        for field in FIELDS {
            if let Some(value) = private.get_mut(field) {
                let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
                let refusal = || ErrorCode::DangerousGoodsValue.at(field).with("value", &text);
                *value = normalise(field, &text).ok_or_else(refusal)?.into();
            }
        }
        Ok(())
    }
}

impl ReviewHooks for DangerousGoods {
    fn review_warnings(&self, workspace: &Workspace, records: &[ReviewRecord]) -> Vec<SigningEffect> {
        let mut found = Vec::new();
        // A warning that cannot be computed is logged, and must not stop the review.
        let read = warnings(workspace, records).map(|effects| found = effects);
        base::logging::warn_on_error("look for dangerous goods", read);
        found
    }
}
