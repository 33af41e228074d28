//! Validates a packing as it is entered, because validators cannot read its sealed details.
//!
//! The form is a sheet whose rows each describe a range of like cartons, such as "1–10, 24 kettles each". Problems are
//! collected with their field (`rows.3.pallet`), so that the form shows all at once. Only an oversized sheet fails
//! whole.

use super::numbering::number_through;
use super::rows::{CartonReader, Cartons};
use super::stated;
use super::target::Target;
use super::types::{PackingInput, PackingRow};
use crate::shipments::build_list;
use crate::shipments::details::{MAX_CONTAINERS, MAX_PALLETS, PackingDetails, is_mass, is_size};
use crate::shipments::types::{Container, Dimensions, PackingList};
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::{Content, Package};
use systems::shared::codes::ContainerNumber;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;

/// Rows of one sheet.
pub(super) const MAX_ROWS: usize = 2_000;
/// Characters of the shipping marks.
const MAX_MARKS: usize = 1_000;
/// Characters of a container's type or seal.
const MAX_LABEL: usize = 60;

/// The code for a carton in UN/ECE Recommendation 21.
const CARTON: &str = "CT";

/// A packing sheet as it was read: the cartons of its valid rows, and the problems of everything else.
pub(super) struct Packing {
    pub(super) cartons: Vec<Cartons>,
    pub(super) details: PackingDetails,
    /// Its packing list, with products in place of lots.
    pub(super) list: PackingList,
    pub(super) problems: Vec<UserError>,
}

pub(super) fn check_mass(grams: Option<i64>, field: &str) -> Result<()> {
    let is_valid = grams.is_none_or(is_mass);
    is_valid.then_some(()).ok_or_else(|| ErrorCode::PackingMass.at(field))
}

pub(super) fn check_size(size: Option<Dimensions>, field: &str) -> Result<()> {
    let is_valid = size.is_none_or(is_size);
    is_valid.then_some(()).ok_or_else(|| ErrorCode::PackingSize.at(field))
}

/// A text without surrounding space; none if it is blank.
pub(super) fn trimmed(text: Option<&String>) -> Option<String> {
    let text = text.map(|text| text.trim()).filter(|text| !text.is_empty());
    text.map(str::to_owned)
}

fn short_text(text: Option<&String>, most: usize, field: &str, problems: &mut Vec<UserError>) -> Option<String> {
    let text = trimmed(text)?.replace('\t', " ");
    if text.chars().count() > most {
        problems.push(ErrorCode::PackingTextLong.at(field).with("expected", most));
    }
    // Each line must be fit for a signed record, which allows no control characters.
    if let Some(error) = text.lines().find_map(|line| ledger::canonical::to_bytes(&line).err()) {
        problems.push(ErrorCode::BadText.at(field).with("what", error));
    }
    Some(text)
}

/// Normalises the containers. A number that is invalid or repeated is a problem, and is left out.
fn read_containers(entered: &[Container], problems: &mut Vec<UserError>) -> Vec<Container> {
    let mut seen = BTreeSet::new();
    let read = |(at, container): (usize, &Container)| {
        let field = |name: &str| format!("containers.{at}.{name}");
        let number = trimmed(container.number.as_ref()).and_then(|text| {
            let parsed = ContainerNumber::parse(&text).ok();
            let number = parsed.map(|number| number.as_str().to_owned());
            let number = number.filter(|number| seen.insert(number.clone()));
            if number.is_none() {
                problems.push((ErrorCode::PackingContainerNumber.at(&field("number"))).with("value", text));
            }
            number
        });
        Container {
            number,
            kind: short_text(container.kind.as_ref(), MAX_LABEL, &field("kind"), problems),
            seal: short_text(container.seal.as_ref(), MAX_LABEL, &field("seal"), problems),
        }
    };
    entered.iter().enumerate().map(read).collect()
}

/// The products that may be packed: those of the orders and, unless the orders change, those that are packed already.
/// `None` means that a shipment without orders may hold any product.
fn allowed_products(target: &Target) -> Option<BTreeSet<&Subject>> {
    if target.orders.is_empty() {
        return None;
    }
    let ordered = target.orders.iter().flat_map(|order| &order.lines);
    let mut allowed: BTreeSet<&Subject> = ordered.map(|line| &line.product).collect();
    if !target.is_moved {
        let contents = target.packages().iter().flat_map(|package| &package.contents);
        allowed.extend(contents.map(|content| target.catalogue.product_of(&content.subject)));
    }
    Some(allowed)
}

/// An order that a row names must be one of the shipment's, and must include the row's product.
fn check_order(target: &Target, row: &PackingRow) -> Result<()> {
    let Some(number) = trimmed(row.order.as_ref()) else {
        return Ok(());
    };
    let named = target.orders.iter().filter(|order| order.number == number);
    if named
        .flat_map(|order| &order.lines)
        .any(|line| line.product == row.product)
    {
        Ok(())
    } else {
        Err(ErrorCode::PackingOrder.at("order").with("value", number))
    }
}

/// A stated count of pallets (0 means none is stated) must match the pallets that rows name, and may not exceed the
/// number of cartons, since no pallet is empty.
fn check_pallets(input: &PackingInput, cartons: &[Cartons], problems: &mut Vec<UserError>) {
    let count = input.pallets.map_or(0, |pallets| pallets.count);
    if let Some(pallets) = input.pallets {
        problems.extend(check_mass(pallets.tare_grams, "pallets.tare_grams").err());
        problems.extend(check_size(pallets.size, "pallets.size").err());
    }
    let named: BTreeSet<u32> = cartons.iter().filter_map(|range| range.details.pallet).collect();
    for range in cartons {
        if (range.details.pallet).is_some_and(|pallet| !(1..=MAX_PALLETS).contains(&pallet)) {
            let field = format!("rows.{}.pallet", range.row);
            problems.push(ErrorCode::PackingPallet.at(&field).with("expected", MAX_PALLETS));
        }
    }
    let most = cartons.iter().map(Cartons::count).sum::<u32>().min(MAX_PALLETS);
    if !named.is_empty() && count > 0 && count as usize != named.len() {
        problems.push((ErrorCode::PackingPalletCount.at("pallets.count")).with("expected", named.len()));
    } else if count > most && most > 0 {
        problems.push(ErrorCode::PackingPallet.at("pallets.count").with("expected", most));
    }
}

/// The error for the first pallet whose cartons are in different containers.
fn split_pallet(list: &PackingList) -> Option<UserError> {
    let mut container_of = BTreeMap::new();
    for range in &list.ranges {
        let Some(pallet) = range.pallet else { continue };
        let first_container = *container_of.entry(pallet).or_insert(range.container);
        if first_container != range.container {
            return Some(ErrorCode::PackingPalletSplit.at("pallets.count").with("value", pallet));
        }
    }
    None
}

/// The entry of `count` cartons from number `from` on.
pub(super) fn package(from: u32, count: u32, contents: Vec<Content>) -> Package {
    Package {
        mark: from.to_string(),
        kind: CARTON.to_owned(),
        contents,
        // The mass goes into the sealed details, so that it can be corrected after weighing.
        gross_grams: None,
        count: (count > 1).then_some(count),
    }
}

fn without_lots(range: &Cartons) -> Package {
    let contents = range.contents.iter().map(|(product, quantity)| Content {
        subject: product.clone(),
        quantity: quantity.clone(),
        received_in: None,
    });
    package(range.details.from, range.count(), contents.collect())
}

/// Resolves and validates the packing of an input. The catalogue must know the products of its rows.
pub(super) fn read_packing(pending: &PendingView<'_>, target: &Target, input: &PackingInput) -> Result<Packing> {
    for (field, count, most) in [
        ("rows", input.rows.len(), MAX_ROWS),
        ("containers", input.containers.len(), MAX_CONTAINERS),
    ] {
        if count > most {
            return Err(ErrorCode::PackingListLong.at(field).with("expected", most));
        }
    }
    let mut problems = Vec::new();
    let mut reader = CartonReader::new(&target.catalogue, read_containers(&input.containers, &mut problems));
    let allowed = allowed_products(target);
    for (index, row) in number_through(&input.rows).iter().enumerate() {
        let added = if allowed.as_ref().is_none_or(|all| all.contains(&row.product)) {
            check_order(target, row).and_then(|()| reader.add(index, row))
        } else {
            Err((ErrorCode::PackingProduct.at("product")).with("value", number_of(&row.product)))
        };
        if let Err(error) = added {
            let field = format!("rows.{index}.{}", error.field.as_deref().unwrap_or("product"));
            problems.push(error.at(&field));
        }
    }
    let mut cartons = reader.finish(&mut problems);
    // A missing gross mass comes from the products' data, unless that would be less than the carton's net mass.
    for range in cartons.iter_mut().filter(|range| range.details.gross_grams.is_none()) {
        let is_plausible = |gross: &i64| reader.net_grams(range).is_none_or(|net| net <= *gross);
        let gross = stated::gross_grams(pending, range)?.filter(is_plausible);
        range.details.gross_grams = gross;
    }
    // Rows may have named further containers.
    if reader.containers.len() > MAX_CONTAINERS {
        return Err((ErrorCode::PackingListLong.at("containers")).with("expected", MAX_CONTAINERS));
    }
    check_pallets(input, &cartons, &mut problems);
    let mut pallets = input.pallets.unwrap_or_default();
    let highest = cartons.iter().filter_map(|range| range.details.pallet).max();
    pallets.count = highest.unwrap_or(pallets.count).min(MAX_PALLETS);
    let marks = short_text(input.marks.as_ref(), MAX_MARKS, "marks", &mut problems).unwrap_or_default();
    let details = PackingDetails {
        cartons: cartons.iter().map(|range| range.details.clone()).collect(),
        pallets: Some(pallets).filter(|pallets| pallets.count > 0),
        containers: reader.containers,
        marks: marks.lines().map(str::to_owned).collect(),
    };
    let packages: Vec<Package> = cartons.iter().map(without_lots).collect();
    let list = build_list(&packages, &details, &target.catalogue, target.cargo());
    problems.extend(split_pallet(&list));
    Ok(Packing {
        cartons,
        details,
        list,
        problems,
    })
}
