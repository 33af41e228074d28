//! Turns the rows of a packing sheet into numbered ranges of cartons.
//!
//! 250 pieces at 24 a carton become cartons 1–10 and a part-filled carton 11, the remainder. Rows with the same carton
//! numbers describe a mixed carton. Quantities are in millionths of the product's unit.

use super::checks::{check_mass, check_size, trimmed};
use super::types::PackingRow;
use crate::shipments::catalogue::Catalogue;
use crate::shipments::details::CartonDetails;
use crate::shipments::types::Container;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use formats::carton_marks::CartonMark;
use formats::decimal::Decimal;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::records::MAX_PACKED_PACKAGES;
use systems::shared::codes::ContainerNumber;
use systems::shared::goods::{Quantity, Unit};
use workspace::query::names::number_of;

const MILLION: i64 = 1_000_000;
const MAX_CARTON_NUMBER: u32 = 9_999_999;
/// Products in a mixed carton; the ledger allows a package 30 contents.
const MAX_MIXED: usize = 30;

/// A lot that a row names.
#[derive(Clone, Debug)]
pub(super) struct NamedLot {
    pub(super) row: usize,
    pub(super) number: String,
}

/// A range of equal cartons.
#[derive(Clone, Debug)]
pub(crate) struct Cartons {
    /// The first row that describes them.
    pub(super) row: usize,
    /// The quantity of each product in one carton.
    pub(super) contents: Vec<(Subject, Quantity)>,
    /// The lots that its rows name, by product.
    pub(super) lots: BTreeMap<Subject, NamedLot>,
    pub(super) details: CartonDetails,
    /// Whether it holds the remainder of its row.
    pub(super) is_remainder: bool,
}

impl Cartons {
    pub(super) fn count(&self) -> u32 {
        self.details.to - self.details.from + 1
    }
}

/// Converts an entered quantity to millionths. Zero is allowed, but a fraction of a piece, pair or set is not.
pub(super) fn amount(value: Decimal, unit: Unit, field: &str) -> Result<i64> {
    let step = step_of(unit);
    let is_valid = |amount: &i64| amount % step == 0 && Quantity::from_millionths(*amount, unit).millionths().is_some();
    let invalid = || ErrorCode::PackingQuantity.at(field).with("value", value);
    value.to_minor(6).filter(is_valid).ok_or_else(invalid)
}

/// The smallest amount of a unit, in millionths.
fn step_of(unit: Unit) -> i64 {
    match unit {
        Unit::H87 | Unit::PR | Unit::SET => MILLION,
        _ => 1,
    }
}

/// How a row's quantity is divided: `full` cartons of `each`, and one more if there is a `remainder`.
struct Division {
    full: u32,
    each: i64,
    remainder: i64,
}

/// Works out the cartons from any two of their number, the row's quantity and the quantity per carton.
fn divide(row: &PackingRow, count: Option<u32>, unit: Unit) -> Result<Division> {
    let positive = |value: Option<Decimal>, field: &str| match value.map(|value| amount(value, unit, field)) {
        Some(Ok(0)) => Err(ErrorCode::PackingQuantity.at(field).with("value", 0)),
        other => other.transpose(),
    };
    let quantity = positive(row.quantity, "quantity")?;
    let each = positive(row.per_carton, "per_carton")?;
    // One carton number alone names one carton.
    let is_single = row.from.is_some() && (quantity.is_none() || each.is_none());
    let count = count.or(is_single.then_some(1)).map(i64::from);
    let (quantity, each) = match (count, quantity, each) {
        (_, Some(quantity), Some(each)) => (quantity, each),
        (Some(count), None, Some(each)) => (count.saturating_mul(each), each),
        (Some(count), Some(quantity), None) if quantity % (count * step_of(unit)) == 0 => (quantity, quantity / count),
        (_, _, None) => return Err(ErrorCode::PackingMissing.at("per_carton")),
        (None, None, Some(_)) => return Err(ErrorCode::PackingMissing.at("quantity")),
    };
    amount(Decimal::from_minor(quantity, 6), unit, "quantity")?;
    let full = quantity / each;
    let remainder = quantity % each;
    let needed = full + i64::from(remainder > 0);
    if let Some(count) = count.filter(|count| *count != needed) {
        let error = ErrorCode::PackingMismatch.at("quantity");
        return Err(error.with("value", count).with("expected", needed));
    }
    let too_many = || (ErrorCode::PackingTooMany.at("quantity")).with("expected", MAX_PACKED_PACKAGES);
    let full = u32::try_from(full).ok().filter(|full| *full <= MAX_PACKED_PACKAGES);
    Ok(Division {
        full: full.ok_or_else(too_many)?,
        each,
        remainder,
    })
}

/// The number of cartons that a row states.
fn stated_count(row: &PackingRow, from: u32) -> Result<Option<u32>> {
    for (field, number) in [("from", row.from), ("to", row.to), ("cartons", row.cartons)] {
        if number.is_some_and(|number| !(1..=MAX_CARTON_NUMBER).contains(&number)) {
            return Err(ErrorCode::PackingCartonNumber.at(field));
        }
    }
    let Some(to) = row.to else { return Ok(row.cartons) };
    let count = 1 + to.checked_sub(from).ok_or(ErrorCode::PackingCartonNumber.at("to"))?;
    match row.cartons.filter(|cartons| *cartons != count) {
        Some(cartons) => Err((ErrorCode::PackingMismatch.at("cartons").with("value", cartons)).with("expected", count)),
        None => Ok(Some(count)),
    }
}

fn pro_rata(grams: i64, part: i64, whole: i64) -> i64 {
    let rounded = (i128::from(grams) * i128::from(part) + i128::from(whole) / 2) / i128::from(whole);
    i64::try_from(rounded).unwrap_or(grams).max(1)
}

/// Gives the full cartons of a row and its part-filled one the masses that add up to the row's totals.
fn apply_totals(row: &PackingRow, division: &Division, ranges: &mut [Cartons]) -> Result<()> {
    let full = i64::from(division.full);
    let is_split = ranges.len() > 1;
    for (field, total, each) in [
        ("net_grams", row.net_total_grams, row.net_grams),
        ("gross_grams", row.gross_total_grams, row.gross_grams),
    ] {
        // A total that contradicts the mass of each full carton is out of date, and is ignored.
        let is_current =
            |total: &i64| division.remainder > 0 || each.is_none_or(|each| each == pro_rata(*total, 1, full));
        let Some(total) = total.filter(is_current) else {
            continue;
        };
        // The full cartons weigh what the row states of each, if that leaves some for the last; else their share.
        let by_quantity = pro_rata(total, full * division.each, full * division.each + division.remainder);
        let in_full = each
            .map(|each| each * full)
            .filter(|grams| *grams < total)
            .unwrap_or(by_quantity);
        let parts = if is_split {
            [in_full, total.saturating_sub(in_full)]
        } else {
            [total, 0]
        };
        for (range, grams) in ranges.iter_mut().zip(parts) {
            let count = i64::from(range.count());
            let details = &mut range.details;
            let each = pro_rata(grams, 1, count);
            check_mass(Some(each.min(grams)), field)?;
            // The total is stored only if the rounded mass of each carton does not give it back.
            let exact = Some(grams).filter(|grams| *grams != each * count);
            if field == "net_grams" {
                details.net_grams = vec![(row.product.clone(), each)];
                details.net_total_grams = Vec::from_iter(exact.map(|grams| (row.product.clone(), grams)));
            } else {
                details.gross_grams = Some(each);
                details.gross_total_grams = exact;
            }
        }
    }
    Ok(())
}

/// Collects the cartons of a sheet, row by row.
pub(super) struct CartonReader<'a> {
    catalogue: &'a Catalogue,
    /// A container that only a row names is added to them.
    pub(super) containers: Vec<Container>,
    cartons: Vec<Cartons>,
    next_number: u32,
    total: u32,
}

impl<'a> CartonReader<'a> {
    pub(super) fn new(catalogue: &'a Catalogue, containers: Vec<Container>) -> Self {
        Self {
            catalogue,
            containers,
            cartons: Vec::new(),
            next_number: 1,
            total: 0,
        }
    }

    /// Adds a row. The field of an error is relative to the row.
    pub(super) fn add(&mut self, index: usize, row: &PackingRow) -> Result<()> {
        let unknown = || (ErrorCode::PackingProduct.at("product")).with("value", number_of(&row.product));
        let unit = self.catalogue.article(&row.product).ok_or_else(unknown)?.unit;
        if row.quantity == Some(Decimal::ZERO) {
            return Ok(());
        }
        check_mass(row.net_grams, "net_grams")?;
        check_mass(row.gross_grams, "gross_grams")?;
        check_size(row.size, "size")?;
        let from = row.from.unwrap_or(self.next_number);
        let count = stated_count(row, from)?;
        // A row that repeats the carton numbers of the row above adds its product to those cartons.
        let shares = |last: &&Cartons| row.from == Some(last.details.from) && count.is_none_or(|n| n == last.count());
        let shared = self.cartons.last().filter(shares).map(Cartons::count);
        let division = divide(row, shared.or(count), unit)?;
        let lot = trimmed(row.lot.as_ref()).map(|number| NamedLot { row: index, number });
        let parse = |text: String| CartonMark::parse(&text).ok_or(ErrorCode::PackingCartonNumber.at("from"));
        let mark = trimmed(row.mark.as_ref()).map(parse).transpose()?;
        let full = Cartons {
            row: index,
            contents: vec![(row.product.clone(), Quantity::from_millionths(division.each, unit))],
            lots: BTreeMap::from_iter(lot.map(|lot| (row.product.clone(), lot))),
            details: CartonDetails {
                from,
                to: from + division.full - 1,
                net_grams: Vec::from_iter(row.net_grams.map(|grams| (row.product.clone(), grams))),
                gross_grams: row.gross_grams,
                size: row.size,
                pallet: row.pallet,
                orders: Vec::from_iter(trimmed(row.order.as_ref()).map(|order| (row.product.clone(), order))),
                container: row.container.as_deref().map(|name| self.container(name)).transpose()?,
                ..CartonDetails::default()
            },
            is_remainder: false,
        };
        let rest = (division.remainder > 0).then(|| self.remainder_of(&full, &division));
        let mut ranges: Vec<Cartons> = (division.full > 0).then_some(full).into_iter().chain(rest).collect();
        for range in &mut ranges {
            let first = range.details.from;
            let written = mark.as_ref().map(|mark| mark.after(first - from));
            // A mark is stored only if it differs from the carton's number.
            range.details.mark = written.filter(|written| *written != first.to_string());
        }
        apply_totals(row, &division, &mut ranges)?;
        match (shared, ranges.len()) {
            (None, _) => ranges.into_iter().try_for_each(|range| self.push(range)),
            (Some(_), 1) => self.mix(ranges.remove(0)),
            // A product that is added to mixed cartons must fill all of them alike.
            (Some(_), _) => Err(ErrorCode::PackingMixed.at("quantity").with("expected", MAX_MIXED)),
        }
    }

    /// The part-filled carton after a range: it weighs as much less as the goods that it lacks.
    fn remainder_of(&self, full: &Cartons, division: &Division) -> Cartons {
        let part = division.remainder;
        let whole = division.each;
        let mut rest = full.clone();
        rest.details.from = full.details.to + 1;
        rest.details.to = rest.details.from;
        rest.is_remainder = true;
        for (_, quantity) in &mut rest.contents {
            *quantity = Quantity::from_millionths(part, quantity.unit);
        }
        for (_, grams) in &mut rest.details.net_grams {
            *grams = pro_rata(*grams, part, whole);
        }
        let lacking = self.net_grams(full).zip(self.net_grams(&rest));
        rest.details.gross_grams = full.details.gross_grams.map(|gross| match lacking {
            Some((full, rest)) => (gross - (full - rest)).max(1),
            None => pro_rata(gross, part, whole),
        });
        rest
    }

    pub(super) fn net_grams(&self, cartons: &Cartons) -> Option<i64> {
        cartons.contents.iter().try_fold(0_i64, |sum, (product, quantity)| {
            let entered = cartons.details.net_grams.iter().find(|(of, _)| of == product);
            let grams = entered.map(|(_, grams)| *grams);
            sum.checked_add(grams.or_else(|| self.catalogue.net_grams(product, quantity))?)
        })
    }

    fn push(&mut self, range: Cartons) -> Result<()> {
        if self.total + range.count() > MAX_PACKED_PACKAGES {
            return Err((ErrorCode::PackingTooMany.at("quantity")).with("expected", MAX_PACKED_PACKAGES));
        }
        self.total += range.count();
        self.next_number = self.next_number.max(range.details.to + 1);
        self.cartons.push(range);
        Ok(())
    }

    /// Puts a further product into the last cartons.
    fn mix(&mut self, more: Cartons) -> Result<()> {
        let Some(last) = self.cartons.last_mut() else {
            return Ok(());
        };
        let is_repeated = |(known, _): &(Subject, Quantity)| more.contents.iter().any(|(other, _)| other == known);
        if last.contents.len() >= MAX_MIXED || last.contents.iter().any(is_repeated) {
            return Err(ErrorCode::PackingMixed.at("product").with("expected", MAX_MIXED));
        }
        last.contents.extend(more.contents);
        last.lots.extend(more.lots);
        let details = &mut last.details;
        let more = more.details;
        details.orders.extend(more.orders);
        details.net_grams.extend(more.net_grams);
        details.net_total_grams.extend(more.net_total_grams);
        if details.gross_grams.is_none() {
            details.gross_grams = more.gross_grams;
            details.gross_total_grams = more.gross_total_grams;
        }
        details.size = details.size.or(more.size);
        details.pallet = details.pallet.or(more.pallet);
        details.container = details.container.or(more.container);
        Ok(())
    }

    /// The position, from 1, of the container that a row names by position or number. An unknown number goes to the
    /// first container without one, or else to a new container.
    fn container(&mut self, name: &str) -> Result<u32> {
        let is_listed = |position: &u32| (1..=self.containers.len()).contains(&(*position as usize));
        if let Some(position) = name.trim().parse().ok().filter(is_listed) {
            return Ok(position);
        }
        let unknown = |_| ErrorCode::PackingContainer.at("container").with("value", name);
        let number = Some(ContainerNumber::parse(name).map_err(unknown)?.as_str().to_owned());
        let find = |wanted: &Option<String>| self.containers.iter().position(|known| known.number == *wanted);
        let at = find(&number).or_else(|| find(&None)).unwrap_or(self.containers.len());
        if at == self.containers.len() {
            self.containers.push(Container::default());
        }
        self.containers[at].number = number;
        Ok(u32::try_from(at + 1).unwrap_or(u32::MAX))
    }

    /// The cartons in the order of their numbers. Ranges that overlap an earlier one are left out.
    pub(super) fn finish(&mut self, problems: &mut Vec<UserError>) -> Vec<Cartons> {
        let mut cartons = std::mem::take(&mut self.cartons);
        cartons.order_by_key(|range| range.details.from);
        let mut last = 0;
        cartons.retain(|range| {
            let field = |name: &str| format!("rows.{}.{name}", range.row);
            if range.details.from <= last {
                problems.push((ErrorCode::PackingCartonTwice.at(&field("from"))).with("value", range.details.from));
                return false;
            }
            last = range.details.to;
            let masses = self.net_grams(range).zip(range.details.gross_grams);
            if let Some((net, _)) = masses.filter(|(net, gross)| gross < net) {
                let error = ErrorCode::PackingGross.at(&field("gross_grams"));
                problems.push(error.with("expected", Decimal::from_minor(net, 3)));
            }
            true
        });
        cartons
    }
}
