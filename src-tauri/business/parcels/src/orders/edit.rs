//! Corrects an order's address and lines, and marks orders by hand.
//! The *sale* is the sealed copy of what the shop sold. Each change is made there, and `sign_aligned` makes the
//! ledger's order follow. *Shipped elsewhere* means shipped outside this application.

use super::types::{ParcelEdit, ParcelLineEdit, ParcelMark, ParcelSheet, ParcelsMarked};
use base::convert::any_language;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Subject};
use serde_json::json;
use std::collections::BTreeSet;
use systems::SubjectType;
use trade::checks::check_text;
use trade::consumers::types::{Consumer, ConsumerOrder, ShopLine, ShopSale};
use trade::consumers::{self, elsewhere};
use trade::dispatches::unknown::{self, UnknownLotCause};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;

/// Orders whose records are submitted together.
const BATCH_ORDERS: usize = 200;

/// A hash of what an edit can change, by which a colleague's edit in the meantime is noticed.
pub(super) fn version_of(order: &ConsumerOrder) -> String {
    let editable = json!([order.sale, order.consumer, order.conflicts]).to_string();
    Hash::of(editable.as_bytes()).to_string()
}

/// All that the order's page shows.
pub(super) fn sheet(workspace: &Workspace, order: &Subject) -> Result<ParcelSheet> {
    let pending = workspace.pending();
    let order = consumers::require(&pending, order)?;
    let products = BTreeSet::from_iter(order.sale.lines.iter().filter_map(|line| line.product.as_ref()));
    let products = products
        .into_iter()
        .map(|product| names::row(workspace, product))
        .collect::<Result<_>>()?;
    let later_shipments = order.parcels.iter().skip(1).map(|parcel| parcel.shipment.clone());
    let shipments = later_shipments.chain(elsewhere::read(&pending, &order.order)?.shipments.into_keys());
    let is_unpacked = order.parcels.iter().any(|parcel| parcel.is_lot_unknown);
    let unknown = unknown::of_order(&pending, &order)?;
    Ok(ParcelSheet {
        counts: Some(order.line_counts()),
        is_lot_unknown: Some(is_unpacked || unknown.iter().any(|goods| goods.cause == UnknownLotCause::Elsewhere)),
        shipments: Some(
            shipments
                .map(|shipment| (shipment.clone(), names::number_of(&shipment)))
                .collect(),
        ),
        refund: super::refunds::question(&pending, &order)?,
        products,
        version: version_of(&order),
        order,
    })
}

fn shipped_error(order: &ConsumerOrder) -> UserError {
    ErrorCode::ConsumerShipped.with("number", &order.sale.number)
}

/// Whether an order that was shipped elsewhere has taken goods from a lot.
fn is_booked_elsewhere(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<bool> {
    Ok(order.sale.is_shipped_elsewhere && !elsewhere::read(pending, &order.order)?.shipments.is_empty())
}

fn checked_address(mut person: Consumer) -> Result<Consumer> {
    person.street.retain(|line| !line.trim().is_empty());
    let fields = [
        ("name", &mut person.name),
        ("company", &mut person.company),
        ("postcode", &mut person.postcode),
        ("town", &mut person.town),
        ("region", &mut person.region),
        ("email", &mut person.email),
        ("phone", &mut person.phone),
    ];
    for (field, text) in fields
        .into_iter()
        .chain(person.street.iter_mut().map(|line| ("street", line)))
    {
        *text = text.trim().to_owned();
        check_text(Some(text.as_str()).filter(|text| !text.is_empty()), 200, field)?;
    }
    Ok(person)
}

/// Applies an edit to a line, counted from 1. The number after the last line adds one, and an edit without a product or
/// quantity leaves the line out of the parcel.
fn edit_line(workspace: &Workspace, sale: &mut ShopSale, edit: &ParcelLineEdit) -> Result<()> {
    if edit.line as usize == sale.lines.len() + 1 {
        sale.lines.push(ShopLine {
            is_added: Some(true),
            ..ShopLine::default()
        });
    }
    let no_line = ErrorCode::BadLimit
        .at("line")
        .with("value", edit.line)
        .with("expected", sale.lines.len() + 1);
    let line = sale
        .lines
        .get_mut((edit.line as usize).wrapping_sub(1))
        .ok_or(no_line)?;
    let Some(text) = edit.product.as_ref().filter(|_| edit.quantity > 0) else {
        line.product = None;
        return Ok(());
    };
    let unknown = || ErrorCode::UnknownSubject.at("product").with("value", text);
    let product = text
        .parse::<Subject>()
        .or_else(|_| SubjectType::Product.subject(&workspace.party(), text))
        .map_err(|_| unknown())?;
    workspace
        .pending()
        .state(&product)?
        .filter(|state| state.product().is_some())
        .ok_or_else(unknown)?;
    if line.product.as_ref() != Some(&product) {
        // The packing slip must name what is in the parcel.
        let row = names::row(workspace, &product)?;
        any_language(&row.name).clone_into(&mut line.title);
        line.sku = row.number;
        line.product = Some(product);
    }
    line.quantity = edit.quantity;
    Ok(())
}

pub(super) fn edit(workspace: &Workspace, order: &Subject, edit: ParcelEdit) -> Result<ParcelSheet> {
    let pending = workspace.pending();
    let known = consumers::require(&pending, order)?;
    if edit.version.is_some_and(|seen| seen != version_of(&known)) {
        return Err(ErrorCode::ConsumerChanged.into());
    }
    if edit.consumer.is_some() && known.consumer.is_none() {
        return Err(ErrorCode::ConsumerErased.into());
    }
    let mut sale = known.sale.clone();
    if let Some(country) = edit.country {
        sale.country = country.trim().to_uppercase();
    }
    for line in edit.lines.iter().flatten() {
        edit_line(workspace, &mut sale, line)?;
    }
    sale.lines
        // A line added by hand disappears with its product. The shop's own lines stay, since they carry its amounts.
        .retain(|line| line.is_added.is_none() || line.product.is_some());
    // Lines and country are fixed once goods are booked out of stock. The address can still be corrected.
    if sale != known.sale && (known.shipment.is_some() || is_booked_elsewhere(&pending, &known)?) {
        return Err(shipped_error(&known));
    }
    let mut person = edit.consumer.map(checked_address).transpose()?;
    if let Some((new, old)) = person.as_mut().zip(known.consumer.as_ref()) {
        new.shipping_method.clone_from(&old.shipping_method);
        // A newly typed address supersedes a change of address that the shop has reported.
        let is_same = new.address_in(&sale.country) == old.address_in(&known.sale.country);
        new.new_address = old.new_address.clone().filter(|_| is_same);
    }
    // Saving an edit also settles the order's conflicts with what the shop has reported.
    let mut changes = Vec::from_iter(consumers::settle(&known));
    changes.extend(consumers::update(&pending, &known, &sale, person.as_ref())?);
    if let Some(recipient) = person.as_ref().or(known.consumer.as_ref()) {
        let further = consumers::readdress_further(&pending, &known, recipient, &sale.country)?;
        changes.extend(further);
    }
    consumers::sign_aligned(workspace, vec![(order.clone(), changes)])?;
    sheet(workspace, order)
}

/// Marks each order. Payment can always be marked. A shipped order cannot be cancelled or called shipped elsewhere, and
/// one that was shipped elsewhere cannot be reopened once its goods were taken from a lot.
pub(super) fn mark(workspace: &Workspace, mut orders: Vec<Subject>, mark: ParcelMark) -> Result<ParcelsMarked> {
    orders.sort();
    orders.dedup();
    let mut marked = ParcelsMarked::default();
    for batch in orders.chunks(BATCH_ORDERS) {
        let pending = workspace.pending();
        let mut updates = Vec::new();
        for order in batch {
            let known = consumers::require(&pending, order)?;
            let mut sale = known.sale.clone();
            match mark {
                ParcelMark::Paid | ParcelMark::Unpaid => sale.is_paid = mark == ParcelMark::Paid,
                ParcelMark::Reopened if is_booked_elsewhere(&pending, &known)? => {
                    marked.refused.push(shipped_error(&known))
                }
                ParcelMark::Reopened => {
                    sale.is_cancelled = false;
                    sale.is_shipped_elsewhere = false;
                    sale.is_on_hold = None;
                }
                _ if known.shipment.is_some() => marked.refused.push(shipped_error(&known)),
                ParcelMark::Cancelled => sale.is_cancelled = true,
                ParcelMark::ShippedElsewhere => sale.is_shipped_elsewhere = true,
            }
            if sale != known.sale {
                updates.push((order.clone(), consumers::update(&pending, &known, &sale, None)?));
                marked.changed += 1;
            }
        }
        consumers::sign_aligned(workspace, updates)?;
    }
    Ok(marked)
}
