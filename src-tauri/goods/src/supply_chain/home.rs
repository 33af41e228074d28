//! Home page entries for goods that we made, carried or bought: recalls and expiring certificates.

use base::convert::parse_subject;
use base::error::Result;
use ledger::{Subject, Time};
use std::collections::BTreeSet;
use systems::shared::goods::PartyRef;
use systems::supply_chain::records::Hazard;
use systems::supply_chain::view::{InspectionView, RecallView};
use systems::view::Row;
use systems::{Payload, State};
use workspace::hooks::home_entries::{MAX_OPEN_SUBJECTS, MAX_ROWS, home_entry};
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::open_ledger::Workspace;
use workspace::query::rows::{self, open};
use workspace::query::view_types::View;
use workspace::query::{names, recalls, timeline, views};

/// How long before its expiry a certificate is flagged: 90 days.
const EXPIRY_WARNING_MILLIS: i64 = 90 * 24 * 60 * 60 * 1000;
/// Maximum recalled goods examined, newest first.
const MAX_RECALLED: u32 = 500;

/// Adds the entries about goods.
pub fn add_entries(workspace: &Workspace, now: Time, home: &mut Home) -> Result<()> {
    let lots = rows::newest_rows(workspace, &["lot"], "all", MAX_ROWS)?;
    add_recalls(workspace, &lots, home)?;
    add_unknown_recalls(workspace, home)?;
    for row in lots {
        let subject = parse_subject(&row.subject)?;
        let Some(View::Lot(lot)) = views::load_view(workspace, &subject)? else {
            continue;
        };
        let Some(until) = upcoming_expiry(&lot.inspections, now) else {
            continue;
        };
        if handled_goods(workspace, &subject)? {
            home.watch.push(home_entry(
                "certificate-expiring",
                Some(row),
                Some(until.to_string()),
                &[],
            ));
        }
    }
    Ok(())
}

/// Adds our recalled goods, and our lots made from recalled goods.
fn add_recalls(workspace: &Workspace, lots: &[Row], home: &mut Home) -> Result<()> {
    let direct = rows::newest_rows(workspace, &["product", "lot", "item"], "own-recall", MAX_RECALLED)?;
    let derived = rows::newest_rows(workspace, &["lot"], "inherited-recall", MAX_RECALLED)?;
    if direct.len().max(derived.len()) >= MAX_RECALLED as usize {
        home.watch.push(home_entry("more-recalls", None, None, &[]));
    }
    let mut shown = BTreeSet::new();
    for row in direct {
        let subject = parse_subject(&row.subject)?;
        if handled_goods(workspace, &subject)? || handled_product(workspace, &subject, lots)? {
            shown.insert(row.subject.clone());
            home.watch.push(recall_entry(
                "recall",
                row,
                &recalls::direct_recalls(workspace, &subject)?,
            ));
        }
    }
    for row in derived {
        let subject = parse_subject(&row.subject)?;
        if !handled_goods(workspace, &subject)? {
            continue;
        }
        let links = workspace
            .try_state(&subject)?
            .map(|state| state.links())
            .unwrap_or_default();
        let own_product =
            |source: &str| source.starts_with("product:") && links.iter().any(|link| link.as_str() == source);
        let mut inherited = recalls::inherited_recalls(workspace, &subject)?;
        // The entry of a recalled product covers all its lots.
        inherited.retain(|(source, _)| !(own_product(source) && shown.contains(source)));
        let (sources, found): (Vec<String>, Vec<RecallView>) = inherited.into_iter().unzip();
        let Some(source) = sources.first() else {
            let hidden = recalls::direct_recalls(workspace, &subject)?;
            home.watch
                .extend((!hidden.is_empty()).then(|| recall_entry("recall-hidden", row, &hidden)));
            continue;
        };
        let code = if own_product(source) {
            "recall"
        } else {
            "recall-inherited"
        };
        let mut line = recall_entry(code, row, &found);
        let source = names::row(workspace, &parse_subject(source)?)?;
        line.values.insert("source_number".to_owned(), source.number);
        line.names.insert("source".to_owned(), source.name);
        home.watch.push(line);
    }
    Ok(())
}

/// Adds the number of our lots and items of which a recall cannot be ruled out.
fn add_unknown_recalls(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let mut count = 0_u32;
    for row in rows::newest_rows(workspace, &["lot", "item"], "recall-unknown", MAX_RECALLED)? {
        count += u32::from(handled_goods(workspace, &parse_subject(&row.subject)?)?);
    }
    let values = [("count", count.to_string())];
    home.watch
        .extend((count > 0).then(|| home_entry("recall-unknown", None, None, &values)));
    Ok(())
}

fn recall_entry(code: &str, row: Row, recalls: &[RecallView]) -> HomeEntry {
    let since = recalls.iter().map(|recall| recall.since.clone()).max();
    let mut line = home_entry(code, Some(row), since, &[]);
    if recalls.iter().any(|recall| recall.hazard == Hazard::Serious) {
        line.values.insert("hazard".to_owned(), "serious".to_owned());
    }
    line
}

/// Whether we made the goods or were involved in shipping them. Needed because a full node holds every firm's goods.
fn handled_goods(workspace: &Workspace, goods: &Subject) -> Result<bool> {
    let us = workspace.party();
    if goods.owner() == Some(us) {
        return Ok(true);
    }
    if workspace.node.disclosed_goods(goods)?.is_some() {
        for derived in workspace.node.derived_from(goods)? {
            let is_item = derived.as_str().starts_with("item:");
            if is_involved_in(workspace, &derived)? || (is_item && handled_goods(workspace, &derived)?) {
                return Ok(true);
            }
        }
        return Ok(false);
    }
    let mut shipments = BTreeSet::new();
    for decoded in timeline::history(workspace, goods)? {
        match &decoded.payload {
            Payload::LotMade(made) if made.maker == Some(PartyRef::Party(us)) => return Ok(true),
            Payload::Packed(packed) => {
                shipments.insert(packed.shipment.clone());
            }
            // A lot is not notified of the shipments of items serialised from it.
            Payload::SerialMade(_) => {
                for piece in decoded.stored.record.subjects() {
                    if let Some(State::Serial(piece)) = workspace.try_state(piece)?.as_deref() {
                        shipments.extend(piece.shipment().cloned());
                    }
                }
            }
            _ => {}
        }
    }
    for shipment in &shipments {
        if is_involved_in(workspace, shipment)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether we planned, send, hold or receive a shipment, or bought or sold what it carries.
fn is_involved_in(workspace: &Workspace, shipment: &Subject) -> Result<bool> {
    let us = workspace.party();
    if shipment.owner() == Some(us) {
        return Ok(true);
    }
    let state = workspace.try_state(shipment)?;
    let Some(shipment) = state.as_deref().and_then(State::shipment) else {
        return Ok(false);
    };
    if [shipment.consignor, shipment.holder, shipment.consignee].contains(&&PartyRef::Party(us)) {
        return Ok(true);
    }
    for subscriber in shipment.subscribers {
        let state = workspace.try_state(subscriber)?;
        let order = state.as_deref().and_then(State::order);
        if order.is_some_and(|order| order.counterparty(&us).is_some()) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether a product is on one of our orders, or we handled one of these lots of it.
fn handled_product(workspace: &Workspace, product: &Subject, lots: &[Row]) -> Result<bool> {
    if !product.as_str().starts_with("product:") {
        return Ok(false);
    }
    for row in open(workspace, &["order"], MAX_OPEN_SUBJECTS)?.rows {
        let state = workspace.try_state(&parse_subject(&row.subject)?)?;
        let order = state.as_deref().and_then(State::order);
        if order.is_some_and(|order| order.lines.iter().any(|line| line.product == *product)) {
            return Ok(true);
        }
    }
    for row in lots {
        let lot = parse_subject(&row.subject)?;
        let is_of_it = workspace
            .try_state(&lot)?
            .is_some_and(|state| state.links().contains(product));
        if is_of_it && handled_goods(workspace, &lot)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The expiry of the newest certificate, if it is past or within 90 days.
fn upcoming_expiry(inspections: &[InspectionView], now: Time) -> Option<Time> {
    let newest = inspections
        .iter()
        .find_map(|inspection| inspection.certificate.as_ref())?;
    (newest.valid_until <= now.plus_millis(EXPIRY_WARNING_MILLIS)).then_some(newest.valid_until)
}
