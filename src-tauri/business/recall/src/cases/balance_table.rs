//! Lays out, for the report, where the recalled goods are.

use crate::impact::types::RecallBalance;
use base::i18n::{Language, translate};
use print::format::LocaleFormat;
use print::page::{Cell, Section, Style, right_column};
use systems::shared::goods::Quantity;

/// The key of a heading, and its figure.
type Column = (&'static str, fn(&RecallBalance) -> &Quantity);

const COLUMNS: [Column; 10] = [
    ("recall.balance.total", |row| &row.total),
    ("recall.balance.on-hand", |row| &row.on_hand),
    ("recall.balance.blocked", |row| &row.blocked),
    ("recall.balance.awaiting-delivery", |row| &row.awaiting_delivery),
    ("recall.balance.in-transit", |row| &row.in_transit),
    ("recall.balance.with-customers", |row| &row.with_customers),
    ("recall.balance.processed", |row| &row.processed),
    ("recall.balance.sent-back", |row| &row.sent_back),
    ("recall.balance.written-off", |row| &row.written_off),
    ("recall.balance.not-received", |row| &row.not_received),
];

/// A row for each lot number. Columns without any goods are left out.
pub(super) fn table(f: &LocaleFormat, language: Language, balances: &[RecallBalance]) -> Section {
    let mut shown = COLUMNS.to_vec();
    shown.retain(|(_, figure)| balances.iter().any(|row| figure(row).value != 0));
    let mut columns = vec![f.left_column(1.5, "recall.lots")];
    columns.extend(
        shown
            .iter()
            .map(|(key, _)| (right_column(1.0), translate(language, key, &[]))),
    );
    let cells = |row: &RecallBalance| -> Vec<Cell> {
        let name =
            Cell::new(Style::Strong, row.goods.number.as_str()).with_line(Style::Compact, row.goods.article.as_str());
        let figures = shown.iter().map(|(_, figure)| f.quantity(figure(row)));
        std::iter::once(name).chain(figures).collect()
    };
    Section::grid(columns, balances.iter().map(cells).collect())
}
