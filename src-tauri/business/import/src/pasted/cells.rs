//! Writes a pasted row as the cells of an imported order. Mails put currencies and fillers around their numbers.

use super::Row;
use super::figure::{Figure, plain_text};
use super::headers::is_price_unit;
use crate::files::orders::adjustments::chinese_discount;
use crate::files::orders::figures::FigureReader;
use formats::decimal::Decimal;
use formats::fields::Header;
use formats::table::Symbol;
use formats::units::Per;
use formats::values::DecimalMark;
use std::collections::BTreeMap;
use trade::orders::types::LineColumn;

const FIGURES: [(&str, LineColumn); 5] = [
    ("quantity", LineColumn::Quantity),
    ("cartons", LineColumn::Cartons),
    ("per_carton", LineColumn::PerCarton),
    ("price", LineColumn::Price),
    ("amount", LineColumn::Amount),
];

pub(super) fn figure_reader(roles: &[LineColumn], headers: &[Header]) -> FigureReader {
    let mut by_field = BTreeMap::new();
    for (field, role) in FIGURES {
        let column = roles.iter().position(|other| *other == role);
        if let Some(mut header) = column.and_then(|column| headers.get(column)).cloned() {
            // In `Price (kg)`, the unit is what the price is for.
            if role == LineColumn::Price && header.unit.is_some() {
                let unit = header.unit.take();
                header.per = header.per.or(Some(Per { quantity: 1, unit }));
            }
            by_field.insert(field, header);
        }
    }
    FigureReader::new(by_field)
}

/// A figure as unambiguous text with its unit, such as `3.85/pc`; none if its value is ambiguous.
fn cell_text(figure: &Figure, role: LineColumn, mark: Option<DecimalMark>, counts_items: bool) -> Option<String> {
    let is_money = matches!(role, LineColumn::Price | LineColumn::Amount);
    let number = plain_text(figure.value(mark, counts_items && !is_money)?);
    Some(match (role, &figure.unit_word) {
        (LineColumn::Amount, _) | (_, None) => number,
        (LineColumn::Price, Some(word)) => format!("{number}/{word}"),
        (LineColumn::PerCarton, _) if figure.unit.is_none() => number,
        (_, Some(word)) => format!("{number} {word}"),
    })
}

impl Row<'_> {
    pub(super) fn header(&self, role: LineColumn) -> Option<&Header> {
        self.headers.get(self.roles.iter().position(|other| *other == role)?)
    }

    /// Its cell in a column that says what the price is for.
    pub(super) fn price_unit(&self) -> &str {
        let mut columns = self.headers.iter().zip(self.cells).zip(self.roles);
        let found = columns.find(|((header, _), role)| **role == LineColumn::Ignored && is_price_unit(&header.text));
        found.map_or("", |((_, cell), _)| cell.text.as_str())
    }

    /// The row's cells by the fields of an order. A figure under a header that is not understood is written with that
    /// header and a question mark, so that it cannot be read as a number.
    pub(super) fn order_cells(&self, mark: Option<DecimalMark>, counts_items: bool) -> Vec<(&'static str, String)> {
        let mut cells = vec![
            ("unit", self.text(LineColumn::Unit).to_owned()),
            ("price_unit", self.price_unit().to_owned()),
        ];
        for (field, role) in FIGURES {
            let written = self.text(role);
            // The header's multiple must not be applied to a figure that its format has multiplied already.
            let is_multiplied = self
                .all(role)
                .any(|cell| matches!(cell.symbol, Some(Symbol::Multiple(_))));
            let is_unclear = |header: &Header| !header.unknown.is_empty() || (is_multiplied && header.multiple > 1);
            let text = match self.header(role) {
                Some(header) if is_unclear(header) && !written.is_empty() => {
                    Some(format!("{}: {written} ?", header.text))
                }
                _ => self
                    .figure(role)
                    .and_then(|figure| cell_text(&figure, role, mark, counts_items)),
            };
            cells.push((field, text.unwrap_or_else(|| written.to_owned())));
        }
        cells
    }

    /// Its discount, as a percentage wherever the cell or header says that it is one.
    pub(super) fn discount(&self) -> Option<String> {
        let cell = self.all(LineColumn::Discount).next()?;
        if let Some(off) = chinese_discount(&cell.text) {
            return Some(format!("{}%", Decimal::from_minor(off, 6)));
        }
        let header = self.header(LineColumn::Discount).map_or("", |header| &header.text);
        let number = Decimal::parse(&cell.text.replace(',', ".").replace('%', "")).ok();
        // Under a header with `%`, a number below 1 may be a fraction, and stays as written.
        let percent = number.filter(|number| cell.text.contains('%') || (header.contains('%') && *number >= 1.into()));
        Some(match percent {
            // Chinese discounts often state the share that is paid: 90% then means 10% off.
            Some(percent) if header.contains('扣') && percent > 50.into() => format!("{percent}% ?"),
            Some(percent) => format!("{percent}%"),
            None => cell.text.clone(),
        })
    }
}
