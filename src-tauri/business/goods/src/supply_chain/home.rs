//! Home page entries for goods that we made, carried or bought: recalls and expiring certificates.
//!
//! A node may hold goods that do not concern us, so only those that we made or handled get an entry. The `derive_*`
//! functions run for one subject when it changes, and [`add_entries`] runs whenever Home is read.

use super::lots::lot_records::{LotRecords, product_of};
use base::convert::parse_subject;
use base::error::Result;
use ledger::{DAY_MILLIS, Subject, Time};
use node::RowQuery;
use systems::shared::goods::PartyRef;
use systems::supply_chain::records::Hazard;
use systems::supply_chain::state::LotState;
use systems::supply_chain::view::RecallView;
use systems::{HasSubjectType, RowStatus, State, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::{names, recalls};
use workspace::read_model::roles::TRADED_PRODUCT;
use workspace::read_model::{self, Derivation, Role};

/// How long before its expiry a certificate is flagged, and how long after it unless the lot is in stock: 90 days.
const EXPIRY_WARNING_MILLIS: i64 = 90 * DAY_MILLIS;

/// The target of a role that is one plain list.
const NO_TARGET: &str = "";
/// Other firms' recalled products.
const RECALLED_PRODUCT: Role = Role::new("recalled-product", &[SubjectType::Product]);
/// The recalled lots that we have handled, by product.
const RECALLED_LOT: Role = Role::new("recalled-lot", &[SubjectType::Lot]);
/// The lots that we have handled and of which a recall cannot be ruled out.
const RECALL_UNKNOWN: Role = Role::new("recall-unknown", &[SubjectType::Lot]);

/// Adds what no single subject decides: other firms' recalled products that we have traded or handled, and the number of
/// lots and items of which a recall cannot be ruled out.
pub fn add_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let model = read_model::current(workspace, &[SubjectType::Product, SubjectType::Lot, SubjectType::Order])?;
    let count = |role: Role, target: &str| model.related(role.name, target, 0, 0).map(|page| page.total);
    for related in model.related(RECALLED_PRODUCT.name, NO_TARGET, 0, u32::MAX)?.rows {
        let product = &related.subject;
        if count(TRADED_PRODUCT, product.as_str())? > 0 || count(RECALLED_LOT, product.as_str())? > 0 {
            home.watch.push(HomeEntry {
                row: Some(names::row(workspace, product)?),
                ..recall_entry("recall", product, &recalls::direct_recalls(workspace, product)?)
            });
        }
    }
    // Only a light node has such items, and only those that it follows.
    let items = RowQuery {
        type_filter: vec![SubjectType::Item],
        chip: "recall-unknown".to_owned(),
        ..RowQuery::default()
    };
    let unknown = count(RECALL_UNKNOWN, NO_TARGET)? + workspace.node.rows(&items)?.total;
    if unknown > 0 {
        let values = [("count", unknown.to_string())];
        home.watch.push(home_entry("recall-unknown", None, None, &values));
    }
    Ok(())
}

/// Shows the recall of our product on Home. Another firm's is only listed, for [`add_entries`] to judge.
pub(crate) fn derive_product(derivation: &Derivation<'_>) -> Result<()> {
    let open_recalls = recalls::direct_recalls(derivation.workspace, derivation.subject)?;
    if open_recalls.is_empty() {
        return Ok(());
    }
    if derivation.is_ours() {
        derivation.add_news(
            HomeColumn::Watch,
            recall_entry("recall", derivation.subject, &open_recalls),
        );
    } else {
        derivation.relate(RECALLED_PRODUCT, NO_TARGET);
    }
    Ok(())
}

/// Derives the recalls of a lot and its items, and its expiring certificate. Without any, it reads no other subject.
pub(crate) fn derive_lot(
    derivation: &Derivation<'_>,
    lot: Option<&LotState>,
    records: Option<&LotRecords>,
) -> Result<()> {
    let Derivation {
        workspace,
        subject,
        row,
        ..
    } = *derivation;
    let product = lot.and_then(product_of);
    add_item_recalls(derivation, product)?;
    let expiry = lot
        .zip(records)
        .and_then(|(lot, records)| flagged_expiry(derivation, lot, records));
    let is_unknown = row.has_status(RowStatus::RecallUnknown);
    if !row.recalled && !is_unknown && expiry.is_none() {
        return Ok(());
    }
    let made_by = records
        .and_then(|records| records.maker.clone())
        .or_else(|| subject.owner().map(PartyRef::Party));
    if made_by != Some(PartyRef::Party(workspace.party())) && !is_handled(workspace, subject)? {
        return Ok(());
    }
    if let Some(until) = expiry {
        let entry = home_entry("certificate-expiring", None, Some(until.to_string()), &[]);
        derivation.add_task(HomeColumn::Watch, entry);
    }
    if is_unknown {
        derivation.relate(RECALL_UNKNOWN, NO_TARGET);
    }
    if row.recalled {
        if let Some(product) = product {
            derivation.relate(RECALLED_LOT, product.as_str());
        }
        if let Some(entry) = lot_recall(workspace, subject, product)? {
            derivation.add_news(HomeColumn::Watch, entry);
        }
    }
    Ok(())
}

/// Shows the recalls of those items of a lot that we have handled.
fn add_item_recalls(derivation: &Derivation<'_>, product: Option<&Subject>) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    let candidates = match product {
        Some(product) => workspace.node.recalled_items(product, subject)?,
        // The index is by product, which a disclosure may withhold.
        None => workspace.node.derived_from(subject)?,
    };
    for item in candidates.iter().filter(|goods| goods.is_a(SubjectType::Item)) {
        let open_recalls = recalls::direct_recalls(workspace, item)?;
        if !open_recalls.is_empty() && is_handled(workspace, item)? {
            derivation.add_news(HomeColumn::Watch, recall_entry("recall", item, &open_recalls));
        }
    }
    Ok(())
}

/// The expiry of the lot's newest certificate, while Home flags it: from [`EXPIRY_WARNING_MILLIS`] before it until as
/// long after it, or for as long as our lot is in stock. Without that end, used-up lots would stay for ever.
fn flagged_expiry(derivation: &Derivation<'_>, lot: &LotState, records: &LotRecords) -> Option<Time> {
    let until = records.certified_until().filter(|_| !lot.void)?;
    let is_in_stock = derivation.is_ours() && lot.left > 0;
    if !derivation.is_past(until.plus_millis(-EXPIRY_WARNING_MILLIS - 1)) {
        return None;
    }
    let is_flagged = is_in_stock || !derivation.is_past(until.plus_millis(EXPIRY_WARNING_MILLIS));
    is_flagged.then_some(until)
}

/// The entry of a lot that is recalled, or made from recalled goods.
fn lot_recall(workspace: &Workspace, lot: &Subject, product: Option<&Subject>) -> Result<Option<HomeEntry>> {
    let direct = recalls::direct_recalls(workspace, lot)?;
    // A disclosure also lists inherited recalls, so it must name the lot itself.
    let is_named = match workspace.node.disclosed_goods(lot)? {
        Some(goods) => goods.recalls().any(|recall| recall.names.contains(lot)),
        None => !direct.is_empty(),
    };
    if is_named {
        return Ok(Some(recall_entry("recall", lot, &direct)));
    }
    let mut inherited = recalls::inherited_recalls(workspace, lot)?;
    // The entry of a recalled product covers all its lots. A withheld product has none.
    if let Some(product) = product
        && !recalls::direct_recalls(workspace, product)?.is_empty()
    {
        inherited.retain(|(source, _)| source.as_str() != product.as_str());
    }
    let (sources, source_recalls): (Vec<_>, Vec<RecallView>) = inherited.into_iter().unzip();
    // A recall that neither names the lot nor has a visible source comes from goods that are withheld from us.
    let Some(source) = sources.first() else {
        return Ok((!direct.is_empty()).then(|| recall_entry("recall-hidden", lot, &direct)));
    };
    let source = parse_subject(source)?;
    let code = if product == Some(&source) {
        "recall"
    } else {
        "recall-inherited"
    };
    let mut entry = recall_entry(code, lot, &source_recalls);
    let source = names::row(workspace, &source)?;
    entry.values.insert("source_number".to_owned(), source.number);
    entry.names.insert("source".to_owned(), source.name);
    Ok(Some(entry))
}

fn recall_entry(code: &str, goods: &Subject, recalls: &[RecallView]) -> HomeEntry {
    let newest = recalls.iter().max_by_key(|recall| &recall.since);
    let record = newest.map(|recall| ("recall_record", recall.record.clone()));
    let mut entry = home_entry(code, None, newest.map(|recall| recall.since.clone()), record.as_slice());
    entry.subject = Some(goods.clone());
    if recalls.iter().any(|recall| recall.hazard == Hazard::Serious) {
        entry.values.insert("hazard".to_owned(), "serious".to_owned());
    }
    entry
}

/// Whether we own, have used or were involved in shipping a lot or item. A full node holds every firm's goods.
fn is_handled(workspace: &Workspace, goods: &Subject) -> Result<bool> {
    if goods.owner() == Some(workspace.party()) {
        return Ok(true);
    }
    let mut dependents = workspace.node.derived_from(goods)?;
    dependents.extend(workspace.node.shipments_of_items(goods)?);
    for dependent in &dependents {
        if dependent.owner() == Some(workspace.party())
            || (dependent.is_a(SubjectType::Shipment) && is_involved_in(workspace, dependent)?)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether we send, hold or receive a shipment, or bought or sold what it carries.
fn is_involved_in(workspace: &Workspace, shipment: &Subject) -> Result<bool> {
    let us = workspace.party();
    let state = workspace.confirmed_state(shipment)?;
    let Some(shipment) = state.as_deref().and_then(State::shipment) else {
        return Ok(false);
    };
    if [shipment.consignor, shipment.holder, shipment.consignee].contains(&&PartyRef::Party(us)) {
        return Ok(true);
    }
    // Subscribers are the subjects that follow the shipment, such as the orders that it fulfils.
    for subscriber in shipment.subscribers {
        let state = workspace.confirmed_state(subscriber)?;
        let order = state.as_deref().and_then(State::order);
        if order.is_some_and(|order| order.counterparty(&us).is_some()) {
            return Ok(true);
        }
    }
    Ok(false)
}
