//! Says which dangerous goods a shipment holds, from what is stated of its products. No list of substances is consulted.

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
    /// As a transport document has it. A question mark stands for a part that is missing.
    Dangerous(String),
}

fn statement(pending: &PendingView<'_>, product: &Subject) -> Result<Statement> {
    let Some(found) = pending.find(product)? else {
        return Ok(Statement::Unknown);
    };
    let stored = private_fields(pending.workspace, &found.records)?;
    let values = FIELDS.map(|field| stored.get(field).and_then(|value| value.as_str()));
    let [number, name, class, group] = values.map(|value| value.filter(|text| *text != NOT_DANGEROUS));
    if number.is_none() && class.is_none() {
        let is_denied = values.contains(&Some(NOT_DANGEROUS));
        return Ok(if is_denied {
            Statement::NotDangerous
        } else {
            Statement::Unknown
        });
    }
    let [number, name, class] = [number, name, class].map(|part| part.unwrap_or("?"));
    let group = group.map(|group| format!(", PG {group}")).unwrap_or_default();
    Ok(Statement::Dangerous(format!("UN {number}, {name}, {class}{group}")))
}

/// Those of the packed products, without repeats.
pub fn packed(pending: &PendingView<'_>, list: &PackingList) -> Result<Vec<String>> {
    let mut entries = BTreeSet::new();
    for line in &list.lines {
        if let Statement::Dangerous(entry) = statement(pending, &line.product)? {
            entries.insert(entry);
        }
    }
    Ok(Vec::from_iter(entries))
}

/// The [`packed`] ones, and those that the plan states of described cargo.
pub fn on_board(pending: &PendingView<'_>, list: &PackingList, fields: &PlanFields) -> Result<Vec<String>> {
    let mut entries = BTreeSet::from_iter(packed(pending, list)?);
    let described = fields.text("dangerous_goods").unwrap_or_default();
    entries.extend(described.split_terminator(SEPARATOR).map(str::to_owned));
    Ok(Vec::from_iter(entries))
}

fn warnings(workspace: &Workspace, records: &[ReviewRecord]) -> Result<Vec<SigningEffect>> {
    let mut products = BTreeSet::new();
    let mut lots = BTreeSet::new();
    for record in records {
        let packages = match &record.payload {
            Payload::Packed(packed) => &packed.packages,
            Payload::PackingReserved(reserved) => &reserved.packages,
            // The packing may make the lot that it takes.
            Payload::LotMade(lot) if records.iter().any(|one| matches!(one.payload, Payload::Packed(_))) => {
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
    let pending = workspace.pending();
    let mut found = Vec::new();
    for product in &products {
        let state = workspace.pending().state(product)?;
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

/// The dangerous goods among a firm's products.
pub struct DangerousGoods;

impl SigningHooks for DangerousGoods {
    fn complete_private_fields(&self, _: &Workspace, payload: &Payload, private: &mut PrivateValues) -> Result<()> {
        for field in FIELDS.into_iter().filter(|_| payload.product().is_some()) {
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
        let read = warnings(workspace, records).map(|effects| found = effects);
        base::logging::warn_on_error("look for dangerous goods", read);
        found
    }
}
