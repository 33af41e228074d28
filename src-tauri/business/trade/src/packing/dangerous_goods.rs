//! Which dangerous goods does a shipment hold?
//!
//! - Only what a firm has stated counts. No list of substances is consulted.
//! - A product is dangerous if it has a UN number or a hazard class.
//! - Cargo that is described instead of packed has the entries that the shipment's plan states.
//! - The review of a packing warns of each dangerous product, and of each product without a statement whose HS code
//!   usually means dangerous goods.

use crate::shipments::types::PackingList;
use base::error::{ErrorCode, Result};
use formats::dangerous_goods::{FIELDS, NOT_DANGEROUS, entry, is_usually_dangerous, normalise};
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
use workspace::query::timeline::DecodedRecord;
use workspace::records::compose::PrivateValues;
use workspace::records::private::readable_fields;
use workspace::signing::types::{ReviewRecord, SigningEffect};

/// Between the entries in the plan's field `dangerous_goods`.
pub const SEPARATOR: &str = "; ";

/// The entry of a product whose statement cannot be read here.
const UNREAD_ENTRY: &str = "UN ?, ?, ?";

/// What a firm has stated of a product.
#[derive(Clone)]
pub enum Statement {
    Unknown,
    /// There is a statement, but it has not reached this computer.
    Unread,
    NotDangerous,
    Dangerous {
        un_number: Option<String>,
        has_name_and_class: bool,
        /// For a transport document: `UN 1263, PAINT, 3, PG II`.
        entry: String,
    },
}

pub fn statement(pending: &PendingView<'_>, product: &Subject) -> Result<Statement> {
    let Some(found) = pending.find(product)? else {
        return Ok(Statement::Unknown);
    };
    let stored = private_fields(pending.workspace, &found.records)?;
    let values = FIELDS.map(|field| stored.get(field).and_then(|value| value.as_str()));
    if let Some(entry) = entry(values) {
        let [un_number, name, class, _] = values.map(|value| value.filter(|text| *text != NOT_DANGEROUS));
        return Ok(Statement::Dangerous {
            un_number: un_number.map(str::to_owned),
            has_name_and_class: name.is_some() && class.is_some(),
            entry,
        });
    }
    // Another firm's private fields are not meant for us.
    if product.owner() == Some(pending.workspace.party()) && lacks_newest_fields(pending.workspace, &found.records)? {
        return Ok(Statement::Unread);
    }
    if values.contains(&Some(NOT_DANGEROUS)) {
        return Ok(Statement::NotDangerous);
    }
    Ok(Statement::Unknown)
}

/// Whether the newest version that states anything of dangerous goods cannot be read here.
fn lacks_newest_fields(workspace: &Workspace, records: &[DecodedRecord]) -> Result<bool> {
    let versions = records.iter().rev().filter(|record| record.payload.product().is_some());
    for record in versions.map(|version| &version.stored.record) {
        let mut fields = record.commits().iter();
        if let Some(field) = fields.find(|field| FIELDS.contains(&field.name.as_str())) {
            return Ok(!readable_fields(workspace, &record.id())?.contains_key(&field.name));
        }
    }
    Ok(false)
}

/// Whether a product's HS code usually means dangerous goods.
pub fn is_suspect(pending: &PendingView<'_>, product: &Subject) -> Result<bool> {
    let state = pending.state(product)?;
    Ok(matches!(state.as_deref(), Some(State::Product(state)) if state.hs.as_deref().is_some_and(is_usually_dangerous)))
}

/// The transport document's entries for the dangerous products of a packing list, without repeats.
pub fn packed(pending: &PendingView<'_>, list: &PackingList) -> Result<Vec<String>> {
    let mut entries = BTreeSet::new();
    for line in &list.lines {
        entries.extend(match statement(pending, &line.product)? {
            Statement::Dangerous { entry, .. } => Some(entry),
            // An empty box on the paper would say that there are none.
            Statement::Unread => Some(UNREAD_ENTRY.to_owned()),
            Statement::Unknown | Statement::NotDangerous => None,
        });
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
        let effect = match statement(&pending, product)? {
            Statement::Dangerous { entry, .. } => {
                effect_message("consequence.dangerous-goods", []).with_value("entry", entry)
            }
            Statement::Unknown | Statement::Unread if is_suspect(&pending, product)? => {
                effect_message("consequence.maybe-dangerous", [])
            }
            Statement::Unknown | Statement::Unread | Statement::NotDangerous => continue,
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
