//! Lets a request name a renumbered lot as `lot:PARTY:NEW`, the subject that earlier releases gave it.

use crate::lifecycle::app::App;
use base::error::Result;
use goods::supply_chain::lot_identity::LotIndex;
use ledger::{Party, Subject};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use systems::supply_chain::records::made_goods;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::query::names::number_of;

fn visit_lots(value: &mut Value, visit: &mut impl FnMut(&mut String)) {
    match value {
        Value::String(text) if text.is_a(SubjectType::Lot) => visit(text),
        Value::Array(items) => items.iter_mut().for_each(|item| visit_lots(item, visit)),
        Value::Object(members) => members.values_mut().for_each(|member| visit_lots(member, visit)),
        _ => {}
    }
}

/// The lots that the records of a request make. Its later records mean these.
fn made_in(request: &Value, us: &Party) -> BTreeSet<Subject> {
    let values = request.get("payloads").and_then(Value::as_array).into_iter().flatten();
    let payloads = values.filter_map(|value| workspace::call::read::<Payload>(value.clone()).ok());
    payloads.flat_map(|payload| made_goods(&payload, us)).collect()
}

/// Replaces each subject that no lot of ours has with that of the lot which bears its number.
pub(crate) fn resolve(app: &App, request: &mut Value) -> Result<()> {
    let mut named = BTreeSet::<Subject>::new();
    visit_lots(request, &mut |text: &mut String| {
        named.extend(text.parse::<Subject>().ok())
    });
    if named.is_empty() {
        return Ok(());
    }
    // The call itself reports a ledger or lot that it cannot read.
    let Ok(workspace) = app.workspace() else { return Ok(()) };
    let us = workspace.party();
    let pending = workspace.pending();
    named.retain(|lot| {
        lot.owner() == Some(us)
            && matches!(workspace.node.entry(lot), Ok(None))
            && matches!(pending.state(lot), Ok(None))
    });
    if named.is_empty() {
        return Ok(());
    }
    let mut bearers = BTreeMap::new();
    for unknown in named.difference(&made_in(request, &us)) {
        let lots = LotIndex::open(&workspace)?.own_lots(&number_of(unknown), None)?;
        if let Some(lot) = lots.first() {
            bearers.insert(unknown.to_string(), lot.to_string());
        }
    }
    visit_lots(request, &mut |text: &mut String| {
        if let Some(lot) = bearers.get(text.as_str()) {
            text.clone_from(lot);
        }
    });
    Ok(())
}
