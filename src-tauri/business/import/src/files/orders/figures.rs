//! Reads the figures of a pasted line as those of a file's row. What an import would refuse or ask about is `None`.

use crate::files::rows::conventions::Conventions;
use crate::files::rows::money::{ONE, comes_to};
use crate::files::rows::parser::RowParser;
use formats::fields::{Header, SheetKind};
use formats::table::{Cell, Mapping};
use formats::units::Measure;
use std::collections::BTreeMap;
use systems::shared::goods::{Quantity, Unit};
use trade::pricing::SellingUnitKind;

/// Numbers are in millionths.
pub(crate) struct LineFigures {
    /// In the product's unit.
    pub(crate) quantity: Option<i64>,
    pub(crate) price: Option<i64>,
    /// How many of the product's unit the price is for, as a fraction.
    pub(crate) basis: Option<(i128, i128)>,
    pub(crate) amount: Option<i64>,
    pub(crate) package: Option<Package>,
}

/// The package in which a line is counted or priced.
#[derive(Clone, Copy)]
pub(crate) enum Package {
    Known {
        kind: SellingUnitKind,
        content: i64,
    },
    /// What it holds is not known, so only a count and a price that are stated for it can be used.
    Open {
        kind: SellingUnitKind,
        count: Option<i64>,
        price: Option<i64>,
    },
}

pub(crate) struct FigureReader {
    conventions: Conventions,
    mapping: Mapping,
}

impl FigureReader {
    /// Takes the header of each field that has one.
    pub(crate) fn new(headers: BTreeMap<&'static str, Header>) -> Self {
        Self {
            conventions: Conventions::of_headers(headers),
            mapping: Mapping::default(),
        }
    }

    pub(crate) fn read(
        &self,
        cells: &[(&'static str, String)],
        unit: Unit,
        usual_carton: impl FnOnce() -> Option<Measure>,
    ) -> LineFigures {
        let mut row = RowParser::new(SheetKind::Orders, 0, &self.conventions, &self.mapping);
        for (field, text) in cells {
            row.put_cell(SheetKind::Orders.public_field(field), Cell::from_text(text));
        }
        if row.counts_usual_cartons() {
            row.usual_carton = usual_carton();
        }
        let quantity = row.parse_quantity(row.quantity_field(), unit);
        let price = row.parse_money("price", "", 6).map(|(price, _)| price);
        let amount = row.parse_money("amount", "", 6).map(|(amount, _)| amount);
        // A line of a price list has no quantity.
        let priced = quantity.clone().unwrap_or_else(|| Quantity::from_millionths(ONE, unit));
        let basis = price.and_then(|price| row.order_price_basis("price", price, &priced, ""));
        let package = match row.selling_unit(basis, unit) {
            Some(sold) => Some(Package::Known {
                kind: sold.kind,
                content: sold.size(),
            }),
            None => open_package(&mut row, price, amount),
        };
        LineFigures {
            quantity: quantity.as_ref().and_then(Quantity::millionths),
            price,
            basis: basis.map(|basis| basis.units),
            amount,
            package,
        }
    }
}

/// The package of unknown content in which the line is counted or priced.
fn open_package(row: &mut RowParser<'_>, price: Option<i64>, amount: Option<i64>) -> Option<Package> {
    let field = row.quantity_field();
    let per = row.stated_per("price");
    let counted = row
        .counted_unit()
        .filter(|unit| unit.is_package() && row.cell(field).is_some());
    let package = counted.or(per.and_then(|per| per.unit))?;
    let is_package = |word: &str| (word.is_empty() || Measure::parse(word) == Some(package)).then_some(1);
    let count =
        counted.and_then(|_| crate::files::rows::selling_unit::millionths(row.parse_amount(field, is_package)?.0));
    // A price is that of one package if it says so. If it names no unit, it is for what the quantity column counts, or
    // else count times price must give the amount.
    let is_its_price = match per {
        Some(per) => per.quantity == 1 && per.unit == Some(package),
        None => field == "quantity" || comes_to(count, price, amount),
    };
    Some(Package::Open {
        kind: SellingUnitKind::of(package)?,
        count,
        price: price.filter(|_| is_its_price),
    })
}
