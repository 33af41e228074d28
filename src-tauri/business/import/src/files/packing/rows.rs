//! Reads the rows of a packing list: each a product in a range of cartons, on a pallet and in a container. A carton's
//! mark is its number with an optional series, as in `A12`. A merged cell is one that spans several rows of the
//! spreadsheet, and a mixed carton holds the products of several rows.

use super::weights::{self, WEIGHT_FIELDS, Weight};
use crate::files::documents::context::Context;
use crate::files::field_values::{self, FieldValues, size_text};
use crate::files::products::catalog::Product;
use crate::files::rows::parser::RowParser;
use formats::carton_marks::{self, CartonMark};
use formats::cell_value::{self, ImportValue};
use formats::decimal::Decimal;
use formats::spelling::spelling_key;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use trade::packing::types::PackingRow;

/// The error of a merged figure that cannot be shared among its rows.
pub(in crate::files) const MERGED_FIGURE: &str = "import.merged-figure";

/// One product in a range of cartons.
pub(in crate::files) struct Line {
    /// Without its weights.
    packed: PackingRow,
    pub(in crate::files) product: Product,
    /// In all its cartons, if that is known.
    pub(in crate::files) quantity: Option<Quantity>,
    per_carton: Option<Quantity>,
    pub(in crate::files) cartons: u32,
    pub(in crate::files) shares_cartons_above: bool,
    /// Net and gross.
    pub(in crate::files) weights: [Weight; 2],
    /// The sheet numbers its cartons.
    is_numbered: bool,
    pallet: Option<WrittenPallet>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct WrittenPallet {
    series: String,
    number: Option<u32>,
}

/// What a row states of its cartons.
pub(in crate::files) struct CartonRange {
    first: Option<CartonMark>,
    last: Option<u32>,
    count: Option<u32>,
}

impl RowParser<'_> {
    fn parse_mark_range(&mut self, field: &str) -> Option<(CartonMark, Option<u32>)> {
        let text = self.given_text(field)?;
        let range = carton_marks::parse_range(&text);
        if range.is_none() {
            self.add_error(field, &text, "import.bad-range");
        }
        range
    }

    fn parse_single_mark(&mut self, field: &str) -> Option<CartonMark> {
        let text = self.given_text(field)?;
        let Some((mark, None)) = carton_marks::parse_range(&text) else {
            self.add_error(field, &text, "import.not-whole");
            return None;
        };
        Some(mark)
    }

    fn parse_carton_count(&mut self) -> Option<u32> {
        let text = self.given_text("cartons")?;
        let (number, _) = self.parse_amount("cartons", |unit| (!unit.contains(char::is_numeric)).then_some(1))?;
        let count = u32::try_from(number.digits)
            .ok()
            .filter(|count| number.scale == 0 && *count > 0);
        if count.is_none() {
            self.add_error("cartons", &text, "import.not-whole");
        }
        count
    }

    pub(in crate::files) fn parse_cartons(&mut self) -> CartonRange {
        let range = self.parse_mark_range("carton_numbers");
        let [from, to] = ["carton_from", "carton_to"].map(|field| self.parse_single_mark(field));
        if let Some((_, to)) = from.as_ref().zip(to.as_ref()).filter(|(from, to)| !from.leads_to(to)) {
            self.add_error("carton_to", &to.after(0), "import.bad-range");
        }
        // A count that is merged over several ranges is their sum.
        let is_sum = self.merges.contains_key("cartons")
            && (range.is_some() || to.is_some())
            && !["carton_numbers", "carton_to"]
                .iter()
                .any(|field| self.merges.contains_key(field));
        let count = self.parse_carton_count().filter(|_| !is_sum);
        // One number without a count is one carton.
        let single = range
            .as_ref()
            .filter(|_| count.is_none())
            .map(|(first, _)| first.number);
        let last = range
            .as_ref()
            .and_then(|(_, last)| *last)
            .or(to.map(|to| to.number))
            .or(single);
        let first = range.map(|(first, _)| first).or(from);
        let spanned = first
            .as_ref()
            .zip(last)
            .and_then(|(first, last)| last.checked_sub(first.number)?.checked_add(1));
        if let Some((count, _)) = count.zip(spanned).filter(|(count, spanned)| count != spanned) {
            self.add_error("cartons", &count.to_string(), "import.cartons-differ");
        }
        CartonRange {
            first,
            last,
            count: spanned.or(count),
        }
    }

    fn parse_pallet(&mut self) -> Option<WrittenPallet> {
        let text = self.given_text("pallet")?;
        if text.len() == 1 && !text.contains(char::is_numeric) {
            return Some(WrittenPallet {
                series: spelling_key(&text),
                number: None,
            });
        }
        let mark = self.parse_single_mark("pallet")?;
        Some(WrittenPallet {
            series: mark.series(),
            number: Some(mark.number),
        })
    }

    fn continues_merge(&self, field: &str) -> bool {
        self.merges.get(field).is_some_and(|merge| merge.top != self.line)
    }

    /// The quantity of the row and the quantity per carton. If either cell is merged over several rows, it is their
    /// sum, and the other cell is used alone. Where that is not possible, the row gets an error.
    fn parse_contents(&mut self, product: &Product, has_count: bool) -> [Option<Quantity>; 2] {
        let [quantity, each] = ["quantity", "per_carton"].map(|field| self.parse_quantity(field, product.unit));
        let is_merged = |field: &str| self.merges.contains_key(field);
        let is_mixed = ["cartons", "carton_numbers", "carton_from"].into_iter().any(is_merged);
        let field = match (is_merged("quantity"), is_merged("per_carton") && is_mixed) {
            (false, false) => return [quantity, each],
            (true, false) if each.is_some() && has_count => return [None, each],
            (false, true) if quantity.is_some() => return [quantity, None],
            (true, _) => "quantity",
            (false, true) => "per_carton",
        };
        self.add_error(field, &self.text(field).unwrap_or_default(), MERGED_FIGURE);
        [quantity, each]
    }
}

/// A row that leaves the carton columns empty, or has them merged, adds its product to the cartons of the line `above`.
/// A container or pallet applies down to the next one. Cartons without numbers begin at `next`.
fn read_line(context: &mut Context<'_>, row: &mut RowParser<'_>, above: Option<&Line>, next: u32) -> Option<Line> {
    let product = context.product(row);
    let CartonRange {
        first,
        last: to,
        count: cartons,
    } = row.parse_cartons();
    let product = product?;
    let [quantity, per_carton] = row.parse_contents(&product, cartons.is_some());
    let exact = |quantity: &Quantity| Decimal::from_minor(quantity.value, quantity.scale.into());
    let container = row.parse_containers().into_iter().next();
    let mut packed = PackingRow {
        from: Some(first.as_ref().map_or(next, |first| first.number)),
        to,
        cartons,
        mark: first
            .as_ref()
            .filter(|first| !first.series().is_empty())
            .map(|first| first.after(0)),
        quantity: quantity.as_ref().map(exact),
        per_carton: per_carton.as_ref().map(exact),
        size: row.parse_size(),
        lot: row.given_code("lot"),
        container: container.or_else(|| above?.packed.container.clone()),
        ..PackingRow::of(product.subject.clone())
    };
    let above_in_container = above.filter(|above| above.packed.container == packed.container);
    let pallet = row.parse_pallet().or_else(|| above_in_container?.pallet.clone());
    let above_on_pallet = above_in_container.filter(|above| above.pallet == pallet);
    let [all, each] = [&quantity, &per_carton].map(|amount| Some(amount.as_ref()?.millionths_in(product.unit)));
    // The cartons that the quantity fills, rounded up.
    let needed = all
        .zip(each)
        .and_then(|(all, each)| u32::try_from(all.checked_add(each - 1)?.checked_div(each)?).ok());
    let above_in_cartons = above_on_pallet.filter(|above| match (&first, cartons) {
        (Some(_), _) => (above.packed.from, &above.packed.mark) == (packed.from, &packed.mark),
        (None, Some(_)) => row.continues_merge("cartons"),
        // With neither marks nor a count, a row joins numbered cartons, or counted ones if it cannot tell its own.
        (None, None) => above.is_numbered || (needed.is_none() && above.packed.cartons.is_some()),
    });
    match (above_in_cartons, &first) {
        (Some(Line { packed: above, .. }), None) => {
            packed.from = above.from;
            packed.to = above.to;
            packed.cartons = above.cartons;
            packed.mark.clone_from(&above.mark);
            context.note("import.cartons-shared", row.line.to_string());
        }
        (None, None) if row.continues_merge("cartons") => {
            row.add_error("cartons", &row.text("cartons").unwrap_or_default(), MERGED_FIGURE);
        }
        (None, None) if cartons.or(needed).or(to).is_none() => row.add_error("cartons", "", "import.missing"),
        _ => {}
    }
    let up_to = || to?.checked_sub(packed.from?)?.checked_add(1);
    let cartons = packed.cartons.or(needed).or_else(up_to).unwrap_or(1).max(1);
    let in_all = |each: i64| Quantity::from_millionths(each.saturating_mul(cartons.into()), product.unit);
    let mut line = Line {
        quantity: quantity.or(each.map(in_all)),
        shares_cartons_above: above_in_cartons.is_some(),
        is_numbered: first.is_some() || above_in_cartons.is_some_and(|above| above.is_numbered),
        weights: Default::default(),
        packed,
        product,
        per_carton,
        cartons,
        pallet,
    };
    line.weights = WEIGHT_FIELDS.map(|fields| weights::read(context, row, fields, &line));
    Some(line)
}

/// One line for each row, unless one gets an error.
pub(in crate::files) fn read_lines(context: &mut Context<'_>, rows: &mut [RowParser<'_>]) -> Vec<Line> {
    let mut lines = Vec::new();
    let mut next = 1_u32;
    for row in rows {
        if let Some(line) = read_line(context, row, lines.last(), next) {
            next = next.max(line.packed.from.unwrap_or(next).saturating_add(line.cartons));
            lines.push(line);
        }
    }
    number_pallets(context, &mut lines);
    lines
}

/// Keeps the written pallet numbers if each pallet has a number of its own. Otherwise, as with letters or with numbers
/// that restart in each container, numbers all pallets from 1.
fn number_pallets(context: &mut Context<'_>, lines: &mut [Line]) {
    let key = |line: &Line| Some((line.packed.container.clone(), line.pallet.clone()?));
    let written: BTreeSet<_> = lines.iter().filter_map(key).collect();
    let numbers: BTreeSet<u32> = written.iter().filter_map(|(_, pallet)| pallet.number).collect();
    let mut given = BTreeMap::new();
    for line in lines {
        let Some(key) = key(line) else { continue };
        let (_, pallet) = &key;
        let written_number = pallet.number;
        let next = u32::try_from(given.len() + 1).ok();
        line.packed.pallet = if numbers.len() == written.len() {
            written_number
        } else {
            *given.entry(key).or_insert(next)
        };
    }
    if !given.is_empty() {
        context.note("import.pallets-numbered", format!("1–{}", given.len()));
    }
}

impl Line {
    /// Whether its last carton is part-filled.
    pub(in crate::files) fn has_remainder(&self) -> bool {
        let rest = || {
            self.quantity
                .as_ref()?
                .millionths()?
                .checked_rem(self.per_carton.as_ref()?.millionths()?)
        };
        rest().is_some_and(|rest| rest > 0)
    }

    /// The row to pack, with its preview.
    pub(in crate::files) fn finish(self) -> (PackingRow, FieldValues) {
        let has_remainder = self.has_remainder();
        let [net, gross] = self.weights;
        let packed = self.packed;
        let number = |number: Option<u32>| number.map(|number| ImportValue::Text(number.to_string()));
        let values = field_values::collect(vec![
            (
                "carton_from",
                packed.mark.clone().map(ImportValue::Text).or(number(packed.from)),
            ),
            ("carton_to", number(packed.to)),
            (
                "cartons",
                number(Some(self.cartons).filter(|_| !self.shares_cartons_above)),
            ),
            ("product", Some(ImportValue::Text(self.product.label))),
            ("per_carton", self.per_carton.as_ref().map(cell_value::quantity_value)),
            ("quantity", self.quantity.as_ref().map(cell_value::quantity_value)),
            ("net_each", field_values::mass_value(net.each)),
            ("gross_each", field_values::mass_value(gross.each)),
            ("net_total", field_values::mass_value(net.total)),
            ("gross_total", field_values::mass_value(gross.total)),
            ("size", packed.size.map(size_text).map(ImportValue::Text)),
            ("lot", packed.lot.clone().map(ImportValue::Text)),
            ("pallet", number(packed.pallet)),
            ("container", packed.container.clone().map(ImportValue::Text)),
        ]);
        let packed = PackingRow {
            // Beside a total, a carton's weight is needed only to tell the full cartons from a part-filled one.
            net_grams: net.each.filter(|_| has_remainder || net.total.is_none()),
            gross_grams: gross.each.filter(|_| has_remainder || gross.total.is_none()),
            net_total_grams: net.total,
            gross_total_grams: gross.total,
            ..packed
        };
        (packed, values)
    }
}
