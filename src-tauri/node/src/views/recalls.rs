//! Propagates recalls to everything made of or packed with the recalled goods, and to the product and listing of a
//! recalled lot.
//!
//! A row is recalled if one of its sources' rows is. When that changes for a row, its dependants are written again.

use super::writer::note_rewritten;
use crate::error::Result;
use crate::store::Sql;
use ledger::Subject;
use rusqlite::Connection;
use std::collections::HashMap;
use systems::view::Row;
use systems::{HasSubjectType, State, SubjectType};

/// The column `recall` of a row that depends on goods without a current disclosure.
pub const UNKNOWN: &str = "unknown";

fn links_of_type<'a>(links: &'a [Subject], prefix: &'a str) -> impl Iterator<Item = &'a Subject> {
    links.iter().filter(move |link| link.as_str().starts_with(prefix))
}

fn query_subjects(views: &Connection, sql: &str, of: &Subject) -> Result<Vec<Subject>> {
    let found: Vec<String> = views.query_column(sql, [of.as_str()])?;
    Ok(found.iter().filter_map(|subject| subject.parse().ok()).collect())
}

/// Notes that `derived` is made of, or holds, `source`.
pub fn insert_link(views: &Connection, derived: &Subject, source: &Subject) -> Result<()> {
    let sql = "INSERT OR IGNORE INTO sources(derived, source) VALUES(?1, ?2)";
    let pair = [derived.as_str(), source.as_str()];
    if views.execute_cached(sql, pair)? > 0 && !source.is_a(SubjectType::Product) {
        note_changed(views, source)?;
    }
    Ok(())
}

/// Removes the sources of a shipment that are not among its sorted `contents`, and returns them.
pub fn retain_sources(views: &Connection, shipment: &Subject, contents: &[Subject]) -> Result<Vec<Subject>> {
    let mut gone = query_subjects(views, "SELECT source FROM sources WHERE derived = ?1", shipment)?;
    gone.retain(|source| contents.binary_search(source).is_err());
    for source in &gone {
        let sql = "DELETE FROM sources WHERE derived = ?1 AND source = ?2";
        views.execute_cached(sql, [shipment.as_str(), source.as_str()])?;
        note_changed(views, source)?;
    }
    Ok(gone)
}

/// Tells the read model that the links of a lot, or of an item and so of its lot, have changed.
fn note_changed(views: &Connection, goods: &Subject) -> Result<()> {
    let sql = "SELECT id FROM rows WHERE subject = ?1
               UNION ALL SELECT id FROM sources CROSS JOIN rows ON subject = source WHERE derived = ?2";
    let item = goods.is_a(SubjectType::Item).then_some(goods.as_str());
    let ids: Vec<i64> = views.query_column(sql, [Some(goods.as_str()), item])?;
    ids.into_iter().try_for_each(|id| note_rewritten(views, id))
}

/// Notes the sources of a new lot or item. An item reaches its product through its lot; a voided one has no source.
pub fn link_sources(views: &Connection, subject: &Subject, state: &State) -> Result<()> {
    let sources: Vec<&Subject> = match state {
        State::Lot(lot) => links_of_type(&lot.links, "lot:")
            .chain(links_of_type(&lot.links, "product:"))
            .collect(),
        State::Serial(item) if item.void => {
            note_changed(views, subject)?;
            views.execute_cached("DELETE FROM sources WHERE derived = ?1", [subject.as_str()])?;
            Vec::new()
        }
        State::Serial(item) => links_of_type(&item.links, "lot:").collect(),
        _ => Vec::new(),
    };
    sources
        .into_iter()
        .try_for_each(|source| insert_link(views, subject, source))
}

/// Whether the sources of goods may differ from those with which they were first made.
pub fn has_new_sources(state: &State) -> bool {
    matches!(state, State::Lot(lot) if lot.undone || lot.remade || lot.found_with.is_some())
        || matches!(state, State::Serial(item) if item.remade && !item.void)
}

/// Makes the lots and the product among `links` the only sources of goods. Returns the products whose rows are then out
/// of date.
pub fn replace_sources(views: &Connection, goods: &Subject, state: &State, links: &[Subject]) -> Result<Vec<Subject>> {
    let product = links_of_type(links, "product:")
        .next()
        .filter(|_| goods.is_a(SubjectType::Lot));
    let sources = Vec::from_iter(
        links_of_type(links, "lot:")
            .filter(|_| !state.is_vacant())
            .chain(product),
    );
    let mut stale = Vec::new();
    for former in query_subjects(views, "SELECT source FROM sources WHERE derived = ?1", goods)? {
        if sources.contains(&&former) {
            continue;
        }
        views.execute_cached(
            "DELETE FROM sources WHERE derived = ?1 AND source = ?2",
            [goods.as_str(), former.as_str()],
        )?;
        note_changed(views, &former)?;
        if let Some(product) = product.filter(|_| former.is_a(SubjectType::Product)) {
            let sql = "UPDATE OR REPLACE recalled SET product = ?1 WHERE product = ?2 AND lot = ?3";
            views.execute_cached(sql, [product, &former, goods].map(Subject::as_str))?;
            stale.extend([former, product.clone()]);
        }
    }
    sources
        .into_iter()
        .try_for_each(|source| insert_link(views, goods, source))?;
    Ok(stale)
}

/// Notes the goods of a closed reservation as sources of its shipment or outputs, and returns these.
pub fn link_reserved<'a>(views: &Connection, state: &'a State) -> Result<&'a [Subject]> {
    let State::Reservation(reservation) = state else {
        return Ok(&[]);
    };
    if reservation.closed.is_none() {
        return Ok(&[]);
    }
    for target in &reservation.targets {
        reservation
            .goods()
            .try_for_each(|goods| insert_link(views, target, goods))?;
    }
    Ok(&reservation.targets)
}

/// Adds recalls inherited from other rows to a row; returns its value for the `recall` column.
pub fn inherit_recalls(views: &Connection, subject: &Subject, state: &State, row: &mut Row) -> Result<&'static str> {
    let (own, product) = match state {
        State::Lot(lot) => (!lot.standing.recalls.is_empty(), None),
        State::Serial(item) => (!item.standing.recalls.is_empty(), None),
        State::Shipment(_) => (false, None),
        State::Product(_) => (row.recalled, Some(subject)),
        State::Listing(listing) => (row.recalled, listing.offered_product()),
        _ => return Ok(""),
    };
    if own {
        return Ok("own");
    }
    if let Some(product) = product {
        let sql = "SELECT count(DISTINCT lot) FROM recalled WHERE product = ?1";
        let lots: u32 = views.query_value(sql, [product.as_str()])?;
        row.recalled_lots = (lots > 0).then_some(lots);
        return Ok(if lots > 0 { "lots" } else { "" });
    }
    let sql = "SELECT min(recall) FROM sources CROSS JOIN rows ON subject = source
               WHERE derived = ?1 AND recall IN ('inherited', 'own', 'unknown')";
    let gravest: Option<String> = views.query_value(sql, [subject.as_str()])?;
    if row.recalled || gravest.as_deref().is_some_and(|recall| recall != UNKNOWN) {
        row.inherit_recall();
        return Ok("inherited");
    }
    if gravest.is_some() {
        row.mark_recall_unknown();
        return Ok(UNKNOWN);
    }
    Ok("")
}

/// The subjects that are made of, or hold, `source`.
pub fn derived_from(views: &Connection, source: &Subject) -> Result<Vec<Subject>> {
    query_subjects(views, "SELECT derived FROM sources WHERE source = ?1", source)
}

/// The shipments that hold items of a lot.
pub fn shipments_of_items(views: &Connection, lot: &Subject) -> Result<Vec<Subject>> {
    let sql = "SELECT DISTINCT packed.derived FROM sources AS items CROSS JOIN sources AS packed
               ON packed.source = items.derived WHERE items.source = ?1 AND items.derived BETWEEN 'item:' AND 'item;'";
    query_subjects(views, sql, lot)
}

/// The items that a shipment holds, each with its lot.
pub fn lots_of_items(views: &Connection, shipment: &Subject) -> Result<HashMap<String, String>> {
    let sql = "SELECT packed.source, lots.source FROM sources AS packed CROSS JOIN sources AS lots
               ON lots.derived = packed.source WHERE packed.derived = ?1 AND packed.source BETWEEN 'item:' AND 'item;'";
    let pairs = views.query_all(sql, [shipment.as_str()], |row| Ok((row.get(0)?, row.get(1)?)))?;
    Ok(pairs.into_iter().collect())
}

/// How many items of a lot are not void.
pub fn count_items(views: &Connection, lot: &Subject) -> Result<i64> {
    let sql = "SELECT count(*) FROM sources WHERE source = ?1 AND derived BETWEEN 'item:' AND 'item;'";
    Ok(views.query_value(sql, [lot.as_str()])?)
}

/// The subjects whose rows must be written again, now that the column `recall` of this one has changed.
pub fn dependants(views: &Connection, subject: &Subject, state: &State, recall: &str) -> Result<Vec<Subject>> {
    let mut found = derived_from(views, subject)?;
    let (links, lot, counts) = match state {
        State::Lot(lot) => (&lot.links, Some(subject), !matches!(recall, "" | UNKNOWN)),
        State::Serial(item) => (&item.links, links_of_type(&item.links, "lot:").next(), recall == "own"),
        _ => return Ok(found),
    };
    let (Some(product), Some(lot)) = (links_of_type(links, "product:").next(), lot) else {
        return Ok(found);
    };
    let sql = if counts {
        "INSERT OR IGNORE INTO recalled(product, lot, goods) VALUES(?1, ?2, ?3)"
    } else {
        "DELETE FROM recalled WHERE product = ?1 AND lot = ?2 AND goods = ?3"
    };
    if views.execute_cached(sql, [product, lot, subject].map(Subject::as_str))? > 0 {
        note_changed(views, lot)?;
        found.push(product.clone());
        // A listing has the owner and number of its product.
        let listing = product.as_str().replacen("product:", "listing:", 1);
        found.extend(listing.parse::<Subject>().ok());
    }
    Ok(found)
}

/// The items of a lot that a recall names.
pub fn recalled_items(views: &Connection, product: &Subject, lot: &Subject) -> Result<Vec<Subject>> {
    let sql = "SELECT goods FROM recalled WHERE product = ?1 AND lot = ?2 AND goods <> lot ORDER BY goods";
    let found: Vec<String> = views.query_column(sql, [product.as_str(), lot.as_str()])?;
    Ok(found.iter().filter_map(|item| item.parse().ok()).collect())
}

/// A product's recalled lots and individually recalled items.
pub fn recalled_goods(views: &Connection, product: &Subject) -> Result<Vec<Subject>> {
    query_subjects(views, "SELECT goods FROM recalled WHERE product = ?1", product)
}
