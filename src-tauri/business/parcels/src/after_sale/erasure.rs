//! Erases what orders hold about their consumers. Goods, amounts, countries and statuses stay. Personal data lies in
//! sealed fields beside the records, so it can be erased while the ledger stays intact.

use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use goods::passport::website;
use ledger::{Record, Subject};
use membership::sealed::{self, types::FieldId};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::notes_subject;
use systems::{HasSubjectType, SubjectType};
use trade::consumers::{CONSUMER_FIELD, PERSONAL_FIELDS, is_shop_subject};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::{Derivation, Role};
use workspace::records::pieces::field_of;
use workspace::records::texts::has_texts;

/// Erased orders to which a computer added personal data before it heard of the erasure. The target is always empty.
const ERASED_TOO_EARLY: Role = Role::new("parcel-erased-too-early", &[SubjectType::Order]);
/// Notes, the reasons of corrections, and the addresses on issued documents.
const TEXT_FIELDS: [&str; 3] = ["text", "note", "paper_persons"];

/// All records about an order, its shipments and invoices, void and rejected ones included.
fn records_of(
    pending: &PendingView<'_>,
    order: &Subject,
    rejected: &BTreeMap<Subject, Vec<Record>>,
) -> Result<Vec<Record>> {
    let history = |subject: &Subject| -> Result<Vec<Record>> {
        let signed = pending
            .signed_history(subject)?
            .into_iter()
            .map(|decoded| decoded.stored.record);
        Ok(signed
            .chain(rejected.get(subject).into_iter().flatten().cloned())
            .collect())
    };
    let mut records = history(order)?;
    let named = records.iter().flat_map(Record::subjects);
    let papers: BTreeSet<Subject> = named
        .filter(|subject| matches!(subject.subject_type(), SubjectType::Shipment | SubjectType::Invoice))
        .cloned()
        .collect();
    for subject in &papers {
        records.extend(history(subject)?);
    }
    for subject in papers.iter().chain([order]) {
        for is_shared in [false, true] {
            records.extend(history(&notes_subject(&pending.workspace.party(), subject, is_shared))?);
        }
    }
    Ok(records)
}

/// The fields of our own records that may hold personal data and are not erased yet.
fn personal_fields(workspace: &Workspace, records: &[Record]) -> Result<BTreeSet<FieldId>> {
    let us = workspace.party();
    let mut fields = BTreeSet::new();
    for record in records.iter().filter(|record| *record.party() == us) {
        let names = || record.commits().iter().map(|field| field.name.as_str());
        // A note is erased whole, since its other fields are its attachments.
        let is_note = names().any(|name| name == "text");
        for name in names() {
            let mut personal = PERSONAL_FIELDS.iter().chain(&TEXT_FIELDS);
            let is_personal = is_note || personal.any(|field| *field == field_of(name));
            if is_personal && !workspace.private.is_erased(&record.id(), name)? {
                fields.insert(FieldId {
                    name: name.to_owned(),
                    record: record.id(),
                });
            }
        }
    }
    Ok(fields)
}

/// Returns how many of the orders had anything to erase.
pub(super) fn erase(workspace: &Workspace, orders: Vec<Subject>) -> Result<u32> {
    // Two devices that import the same export leave one rejected copy of each order.
    let mut rejected = BTreeMap::<Subject, Vec<Record>>::new();
    for one in workspace.node.rejected_records()? {
        for subject in one.record.subjects() {
            rejected.entry(subject.clone()).or_default().push(one.record.clone());
        }
    }
    let pending = workspace.pending();
    let mut found = Vec::new();
    for order in orders {
        let records = records_of(&pending, &order, &rejected)?;
        let fields = Vec::from_iter(personal_fields(workspace, &records)?);
        if !fields.is_empty() {
            found.push(sealed::ConsumerOrder {
                order,
                fields,
                with_texts: records.into_iter().filter(has_texts).collect(),
            });
        }
    }
    let count = saturating_u32(found.len() as u64);
    sealed::erase_from_orders(workspace, found)?;
    Ok(count)
}

pub(super) fn erase_chosen(workspace: &Workspace, orders: Vec<Subject>) -> Result<u32> {
    let pending = workspace.pending();
    for order in &orders {
        if !order.is_a(SubjectType::Order) || !is_shop_subject(&pending, order)? {
            return Err(ErrorCode::AfterSaleOrder.at("orders").with("value", order));
        }
    }
    let orders = Vec::from_iter(BTreeSet::from_iter(orders));
    stop_keeping(workspace, &orders)?;
    erase(workspace, orders)
}

/// Lists an order under [`ERASED_TOO_EARLY`] if its consumer is erased but another personal field is not.
pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let pending = derivation.pending;
    let private = &derivation.pending.workspace.private;
    let Ok(Some(found)) = derivation.found() else {
        return Ok(());
    };
    let has = |record: &Record, name: &str| record.commits().iter().any(|field| field.name == name);
    let mut records = found.records.iter().map(|decoded| &decoded.stored.record);
    let Some(entered) = records.rfind(|record| has(record, CONSUMER_FIELD)) else {
        return Ok(());
    };
    if !private.is_erased(&entered.id(), CONSUMER_FIELD)? {
        return Ok(());
    }
    for record in records_of(pending, derivation.subject, &BTreeMap::new())? {
        for name in PERSONAL_FIELDS {
            if has(&record, name) && !private.is_erased(&record.id(), name)? {
                derivation.relate_ranked(ERASED_TOO_EARLY, "", 0, None);
                return Ok(());
            }
        }
    }
    Ok(())
}

/// Erases what has reached an order after its erasure.
pub(super) fn erase_latecomers(workspace: &Workspace) -> Result<()> {
    let orders = ERASED_TOO_EARLY.subjects(workspace, "")?;
    if !orders.is_empty() {
        erase(workspace, orders)?;
    }
    Ok(())
}

/// The namespace of the orders whose pages outlast their consumers' data.
pub(crate) const KEPT: &str = "website-kept-parcels";

/// Keeps the pages of orders whose retention period ends. They name nobody, and their slips must still show a recall.
pub(crate) fn keep(workspace: &Workspace, orders: &[Subject]) -> Result<()> {
    if website::connected(workspace)?.is_none() {
        return Ok(());
    }
    let entries = orders.iter().map(|order| (order.to_string(), json!(true)));
    Ok(workspace.local_store.put_all(KEPT, entries)?)
}

/// An erasure on request also deletes a page that was kept.
pub(crate) fn stop_keeping(workspace: &Workspace, orders: &[Subject]) -> Result<()> {
    Ok(workspace
        .local_store
        .delete_all(KEPT, orders.iter().map(Subject::to_string))?)
}
