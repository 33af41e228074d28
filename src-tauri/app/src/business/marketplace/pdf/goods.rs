//! Builds the goods lines of trade PDFs: name, tariff code, mass and origin.

use super::super::cargo::resolve_contents;
use crate::api::View;
use crate::business::pdf_data::subject_number;
use crate::core::convert::parse_subject;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result};
use crate::pdf::{Goods, Package, PackedGoods};
use crate::query::views;
use ledger::Time;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records;
use systems::shared::goods::Quantity;
use systems::supply_chain::view::ProductView;
use systems::view::OrderView;

const MILLION: i128 = 1_000_000;

fn product_at(workspace: &Workspace, subject: &str, issued: Option<Time>) -> Result<Option<ProductView>> {
    Ok(
        match crate::query::amendment::view_at(workspace, &parse_subject(subject)?, issued)? {
            Some(View::Product(product)) => Some(product),
            _ => None,
        },
    )
}

/// Net mass of a quantity in grams, from its mass unit or the product's unit weight.
fn net_grams(product: &ProductView, quantity: &Quantity) -> Option<i64> {
    let each = quantity.unit.grams().or(product.net_grams)?;
    let grams = i128::from(quantity.millionths()?) * i128::from(each) / MILLION;
    i64::try_from(grams).ok()
}

/// The countries of origin of an order's packed goods, by product.
fn packed_origins(workspace: &Workspace, order: &OrderView) -> Result<BTreeMap<String, BTreeSet<String>>> {
    let mut origins: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for order_shipment in &order.shipments {
        if let Some(View::Shipment(shipment)) = views::load_view(workspace, &parse_subject(&order_shipment.subject)?)? {
            for (_, kind) in resolve_contents(workspace, &shipment.packages)? {
                if let (Some(product), Some(origin)) = (kind.product, kind.origin) {
                    origins.entry(product.to_string()).or_default().insert(origin);
                }
            }
        }
    }
    Ok(origins)
}

/// The origin on the seller's listing, used before anything is packed.
fn listed_origin(workspace: &Workspace, product: &ProductView) -> Result<Option<String>> {
    let Some(listing) = &product.listing else {
        return Ok(None);
    };
    Ok(match views::load_view(workspace, &parse_subject(listing)?)? {
        Some(View::Listing(listing)) => Some(listing.page.origin),
        _ => None,
    })
}

/// Builds the goods lines of an order.
pub(super) fn order_lines(
    workspace: &Workspace,
    order: &OrderView,
    lines: &[(&str, &Quantity)],
    issued: Time,
) -> Result<Vec<Goods>> {
    let origins = packed_origins(workspace, order)?;
    let mut goods = Vec::with_capacity(lines.len());
    for (subject, quantity) in lines {
        let Some(product) = product_at(workspace, subject, Some(issued))? else {
            return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject));
        };
        let origin = match origins.get(*subject) {
            // Goods of mixed origin get no single origin.
            Some(origins) => origins.iter().next().filter(|_| origins.len() == 1).cloned(),
            None => listed_origin(workspace, &product)?,
        };
        goods.push(Goods {
            net_grams: net_grams(&product, quantity),
            name: product.name,
            number: product.number,
            hs: product.hs,
            origin,
            quantity: (*quantity).clone(),
        });
    }
    Ok(goods)
}

/// Merges a serialised item into the line of its product, so that a carton is not listed item by item.
fn merge_item(line: &mut PackedGoods, piece: PackedGoods) {
    let unit = line.quantity.unit;
    let both = [&line.quantity, &piece.quantity].map(|quantity| quantity.millionths_in(unit));
    line.quantity = Quantity::from_millionths(both.iter().sum(), unit);
    line.net_grams = line.net_grams.zip(piece.net_grams).map(|(one, other)| one + other);
    line.numbers.extend(piece.numbers);
}

/// Builds the contents of each package.
pub(super) fn package_lines(workspace: &Workspace, packages: &[records::Package]) -> Result<Vec<Package>> {
    let mut known: BTreeMap<String, Option<ProductView>> = BTreeMap::new();
    let mut list = Vec::with_capacity(packages.len());
    for package in packages {
        let mut goods: Vec<PackedGoods> = Vec::with_capacity(package.contents.len());
        let mut pieces_of = String::new();
        for (content, kind) in resolve_contents(workspace, std::slice::from_ref(package))? {
            let product_subject = kind.product.map(|product| product.to_string()).unwrap_or_default();
            if !product_subject.is_empty() && !known.contains_key(&product_subject) {
                known.insert(product_subject.clone(), product_at(workspace, &product_subject, None)?);
            }
            let product = known.get(&product_subject).and_then(Option::as_ref);
            let marked = subject_number(content.subject.as_str())?;
            // An item's number starts with its product's number.
            let serial = product.and_then(|product| marked.strip_prefix(product.number.as_str())?.strip_prefix('.'));
            let packed = PackedGoods {
                name: product.map(|product| product.name.clone()).unwrap_or_default(),
                number: product.map(|product| product.number.clone()),
                numbers: vec![serial.unwrap_or(&marked).to_owned()],
                is_lot: content.subject.as_str().starts_with("lot:"),
                hs: product.and_then(|product| product.hs.clone()),
                quantity: content.quantity.clone(),
                net_grams: product.and_then(|product| net_grams(product, &content.quantity)),
            };
            let is_piece = product.is_some() && content.subject.as_str().starts_with("item:");
            match goods.last_mut().filter(|_| is_piece && pieces_of == product_subject) {
                Some(line) => merge_item(line, packed),
                None => goods.push(packed),
            }
            pieces_of = if is_piece { product_subject } else { String::new() };
        }
        list.push(Package {
            mark: package.mark.clone(),
            kind: package.kind.clone(),
            gross_grams: package.gross_grams,
            contents: goods,
        });
    }
    Ok(list)
}
