//! Tells the rows that state a total from rows of data.

use super::Cell;
use crate::decimal::Decimal;
use crate::spelling::{spelling_key, tokenize};
use crate::values::{self, DecimalMark};
use crate::{currencies, vocabulary};

/// Labels that start a totals row, in lower case and without spaces.
pub const TOTAL_LABELS: &str = "total totals subtotal grandtotal sum summe gesamt gesamtsumme zwischensumme insgesamt \
    合计 总计 小计 共计 合計 總計 小計";
/// Labels that count only beside a figure; the subtotals of spreadsheet programs are among them.
const WEAK_LABELS: &str = "ttl ergebnis teilergebnis endsumme endbetrag ubertrag carriedforward broughtforward \
    汇总 累计 总金额 总数量 总额 总数 总和";
/// What may stand beside a label.
const QUALIFIERS: &str = "for of amount value quantity qty weight net gross order invoice page container pallet customer \
    fur betrag wert menge gewicht netto brutto auftrag auftrags rechnung rechnungs seite palette kunde \
    金额 数量 重量 订单 本页 本单 本柜 客户 总 exw fca fob cfr cif dap ddp usd eur cny rmb gbp";
/// A longer text is no label.
const MAX_LABEL_BYTES: usize = 120;

fn is_amount(cell: &Cell) -> bool {
    let starts_with_digit = |text: &str| {
        let digits = text.trim_start_matches(|c: char| !c.is_alphanumeric());
        digits.starts_with(|c: char| c.is_ascii_digit()) && text.chars().filter(|c| c.is_alphabetic()).count() <= 7
    };
    cell.is_numeric
        || starts_with_digit(&cell.text)
        || (cell.text.ends_with(|c: char| c.is_ascii_digit()) && starts_with_digit(currencies::split(&cell.text).1))
}

/// A label alone, or in two languages.
fn is_plain_label(cell: &Cell) -> bool {
    let key = spelling_key(&cell.text);
    let labels = || TOTAL_LABELS.split(' ');
    let mut rest = labels().filter_map(|label| key.strip_prefix(label));
    rest.any(|rest| rest.is_empty() || labels().any(|label| label == rest))
}

/// Whether `rest` consists of labels, qualifiers and `names`, with a label among them or before.
fn spells_label(rest: &str, names: &[String], has_label: bool, depth: u8) -> bool {
    if rest.is_empty() || depth == 0 {
        return rest.is_empty() && has_label;
    }
    let follows = |word: &str, has_label: bool| {
        let rest = rest.strip_prefix(word).filter(|_| !word.is_empty());
        rest.is_some_and(|rest| spells_label(rest, names, has_label, depth - 1))
    };
    let mut labels = TOTAL_LABELS.split(' ').chain(WEAK_LABELS.split(' '));
    labels.any(|label| follows(label, true))
        || QUALIFIERS.split(' ').any(|word| follows(word, has_label))
        || (names.iter().filter(|name| rest.starts_with(name.as_str())))
            .max_by_key(|name| name.len())
            .is_some_and(|name| follows(name, has_label))
}

/// Follows the rows of a table from the top.
#[derive(Default)]
pub(super) struct TotalRows {
    /// The last text and the sum so far of each column.
    columns: Vec<(String, Decimal)>,
    /// The filled cells of the fullest row.
    width: usize,
    rows: usize,
}

fn number(cell: &Cell) -> Option<Decimal> {
    let figure = if cell.is_numeric {
        values::split_unit(&cell.text).0
    } else {
        &cell.text
    };
    let read = |mark| values::parse_decimal(figure, mark);
    let number = read(DecimalMark::Dot).or_else(|| read(DecimalMark::Comma))?;
    Some(Decimal::from_minor(number.digits, number.scale.into()))
}

impl TotalRows {
    /// A product named `Total` has a number and a unit, and a shipment of `Total` has places.
    pub(super) fn is_total(&self, cells: &[Cell]) -> bool {
        let filled: Vec<&Cell> = cells.iter().filter(|cell| !cell.text.is_empty()).collect();
        let texts: Vec<&Cell> = filled.iter().copied().filter(|cell| !is_amount(cell)).take(3).collect();
        let is_plain = match texts[..] {
            [label] => is_plain_label(label),
            // `Total, 500, PCS`
            [label, _] => filled[0] == label && filled.len() > 2 && is_plain_label(label),
            _ => false,
        };
        is_plain || (filled.len() < self.width && (self.has_label(&filled) || self.is_bare_sum(cells)))
    }

    /// `Total SO-1`, `Weber 汇总` or `Gesamtbetrag`, followed by nothing but figures and their units.
    fn has_label(&self, filled: &[&Cell]) -> bool {
        let Some(first) = filled.iter().skip(1).position(|cell| is_amount(cell)) else {
            return false;
        };
        let (label, figures) = filled.split_at(first + 1);
        let is_figure = |cell: &&Cell| {
            is_amount(cell)
                || currencies::parse(&cell.text).is_some()
                || vocabulary::parse_unit(&cell.text).is_some()
                || vocabulary::parse_package_type(&cell.text).is_some()
        };
        if label.len() > 2 || !figures.iter().all(is_figure) {
            return false;
        }
        let label: String = label.iter().flat_map(|cell| tokenize(&cell.text)).collect();
        let mut words = TOTAL_LABELS.split(' ').chain(WEAK_LABELS.split(' '));
        let names = || {
            self.columns
                .iter()
                .map(|(text, _)| spelling_key(text))
                .collect::<Vec<_>>()
        };
        label.len() <= MAX_LABEL_BYTES
            && words.any(|word| label.contains(word))
            && spells_label(&label, &names(), false, 5)
    }

    /// A row without a label is a total only if its figures prove it.
    fn is_bare_sum(&self, cells: &[Cell]) -> bool {
        let is_sum = |(column, cell): (usize, &Cell)| {
            let sum = self.columns.get(column).filter(|_| column > 0);
            cell.text.is_empty() || sum.is_some_and(|(_, sum)| number(cell) == Some(*sum))
        };
        self.rows > 1 && cells.iter().enumerate().all(is_sum)
    }

    pub(super) fn add_data(&mut self, cells: Vec<Cell>) {
        self.columns
            .resize(self.columns.len().max(cells.len()), Default::default());
        self.width = self
            .width
            .max(cells.iter().filter(|cell| !cell.text.is_empty()).count());
        self.rows += 1;
        for (column, cell) in self
            .columns
            .iter_mut()
            .zip(cells)
            .filter(|(_, cell)| !cell.text.is_empty())
        {
            if cell.text.starts_with(|c: char| c.is_ascii_digit()) {
                column.1 = column.1 + number(&cell).unwrap_or_default();
            }
            column.0 = cell.text;
        }
    }
}
