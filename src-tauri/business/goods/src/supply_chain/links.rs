//! Follows the links between products, lots and items.
//!
//! A lot links to its product, and an item (one unit with a serial number) to both. An item's subject is
//! `item:OWNER:PRODUCT.SERIAL`.

use base::error::Result;
use formats::gs1::label::escape;
use ledger::Subject;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;

fn link(workspace: &Workspace, goods: &Subject, wanted: SubjectType) -> Result<Option<Subject>> {
    Ok(match workspace.pending().state(goods)?.as_deref() {
        Some(State::Lot(lot)) => lot.links.iter().find(|link| link.is_a(wanted)).cloned(),
        Some(State::Serial(item)) => item.links.iter().find(|link| link.is_a(wanted)).cloned(),
        _ => None,
    })
}

/// The product of a lot or item.
pub fn product_of(workspace: &Workspace, goods: &Subject) -> Result<Option<Subject>> {
    link(workspace, goods, SubjectType::Product)
}

/// The lots of a product that we know.
pub fn lots_of(workspace: &Workspace, product: &Subject) -> Result<Vec<Subject>> {
    let mut lots = workspace.node.derived_from(product)?;
    let pending = workspace.node.pending_entries()?.into_iter();
    let pending = pending.filter(|(_, entry)| matches!(&*entry.state, State::Lot(lot) if lot.links.contains(product)));
    lots.extend(pending.map(|(lot, _)| lot));
    lots.retain(|lot| lot.is_a(SubjectType::Lot));
    lots.sort();
    lots.dedup();
    Ok(lots)
}

/// The part of a subject after its owner, percent-encoded.
pub fn local_part(subject: &Subject) -> &str {
    subject.as_str().rsplit(':').next().unwrap_or_default()
}

/// The subject of the single item with this serial number, whether or not that item exists.
pub fn item_subject(lot: &Subject, product: &Subject, serial: &str) -> Option<Subject> {
    let text = format!("item:{}:{}.{}", lot.owner()?, local_part(product), escape(serial));
    text.parse().ok()
}

/// The lot and serial number of an item.
pub fn unit_of(workspace: &Workspace, item: &Subject) -> Result<Option<(Subject, String)>> {
    let product = product_of(workspace, item)?;
    // Both parts may contain dots, so the last dot divides them only if the product is unknown.
    let serial = match &product {
        Some(product) => local_part(item).strip_prefix(&format!("{}.", local_part(product))),
        None => local_part(item).rsplit('.').next(),
    };
    Ok(link(workspace, item, SubjectType::Lot)?.zip(serial.map(ledger::ids::decode)))
}
