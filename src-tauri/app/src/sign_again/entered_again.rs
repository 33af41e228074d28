//! Finds the returned records that a person seems to have entered again by hand before the partner answered. No rule
//! refuses a second order under another number, or a second part payment.

use super::original::Original;
use super::plan::Problems;
use base::error::{ErrorCode, Result};
use ledger::Record;
use node::RejectedRecord;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::KindId;
use systems::brought::prefix;
use workspace::backup::restores;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::private::values_of;
use workspace::records::subjects::{first_id, topic};

/// The private field of an invoice, credit note or payment.
pub(super) const AMOUNT_FIELD: &str = "amount";
/// The members of a body that say with whom and about what. Numbers and dates may differ.
const COMPARED_MEMBERS: [&str; 6] = ["buyer", "seller", "order", "invoice", "shipment", "lines"];

/// What two entries of one order, receipt or amount have in common; `None` for other records.
fn likeness(workspace: &Workspace, record: &Record) -> Result<Option<String>> {
    let kind = record.kind().as_str();
    let has_amount = record.commits().iter().any(|field| field.name == AMOUNT_FIELD);
    if !has_amount && ![KindId::OrderEntered.text(), KindId::GoodsReceived.text()].contains(&kind) {
        return Ok(None);
    }
    let body: Value = serde_json::from_str(record.body_json()).unwrap_or_default();
    let fields = values_of(&workspace.private.openings(&record.id())?, |_| None);
    let members = COMPARED_MEMBERS.map(|name| &body[name]);
    Ok(Some(json!([kind, members, fields.get(AMOUNT_FIELD)]).to_string()))
}

/// The numbers of the documents of what was entered since the last restore, by its [`likeness`].
fn entered_since_restore(workspace: &Workspace) -> Result<BTreeMap<String, Vec<String>>> {
    let mut entered = BTreeMap::<String, Vec<String>>::new();
    let Some(restored) = restores::lost_periods(workspace)?.last().map(|period| period.until) else {
        return Ok(entered);
    };
    let (since, _) = (workspace.node).records_between(Some(restored), None, None, 0, u32::MAX)?;
    for record in since.iter().map(|stored| &stored.record) {
        let is_returned = record.claimed() < restored || first_id(record) != prefix(&record.id());
        if !is_returned && let Some(likeness) = likeness(workspace, record)? {
            entered
                .entry(likeness)
                .or_default()
                .push(names::number_of(&topic(record)?));
        }
    }
    Ok(entered)
}

/// Each new entry holds back one returned record.
pub(super) fn problems(workspace: &Workspace, originals: &[Original]) -> Result<Problems> {
    let mut problems = Problems::new();
    let is_returned = |original: &&Original| original.rejected.violates(RejectedRecord::RETURNED);
    let returned = Vec::from_iter(originals.iter().filter(is_returned));
    if returned.is_empty() {
        return Ok(problems);
    }
    let mut entered = entered_since_restore(workspace)?;
    for original in returned {
        let likeness = likeness(workspace, original.record())?;
        if let Some(number) = likeness.and_then(|likeness| entered.get_mut(&likeness)?.pop()) {
            problems.insert(original.id(), ErrorCode::RejectedEnteredAgain.with("value", number));
        }
    }
    Ok(problems)
}
