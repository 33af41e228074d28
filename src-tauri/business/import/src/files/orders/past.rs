//! Reads how much of a new order was delivered and invoiced before the import. This "past" comes from columns of
//! delivered, open and invoiced quantities, or else from the status and the shipping date. It is signed with the order
//! as its opening quantities.

use super::lines::Line;
use crate::files::documents::context::Context;
use crate::files::rows::group::RowGroup;
use crate::files::rows::order_status::{is_finished, is_partly_finished};
use crate::files::rows::parser::RowParser;
use chrono::NaiveDate;
use formats::answers::Question;
use formats::cell_value::{ImportValue, quantity_value};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::Quantity;
use trade::orders::opening::{OpeningLine, OpeningQuantities};

/// The past of an order. Quantities are in millionths.
#[derive(Default)]
pub(super) struct Past {
    rows: BTreeMap<u32, RowPast>,
}

struct RowPast {
    product: Subject,
    ordered: Quantity,
    delivered: i64,
    /// None if the file has no such column.
    invoiced: Option<i64>,
    day: Option<NaiveDate>,
    /// Nothing more of it will be shipped.
    is_finished: bool,
}

/// The row's own cell, or else `first`, the cell in the order's first row, if this row merely continues the order.
fn inherited(row: &RowParser<'_>, first: Option<&String>, field: &str) -> Option<String> {
    // A row that repeats the firm but leaves the status empty may be an open line, so it inherits nothing.
    let has_head = row.cell("customer").is_some() || row.cell("supplier").is_some();
    row.given_text(field).or_else(|| first.filter(|_| !has_head).cloned())
}

fn read_figure(row: &mut RowParser<'_>, field: &'static str, line: &Line) -> Option<i64> {
    let text = row.given_text(field)?;
    let amount = row.parse_balance(field, line.agreed.quantity.unit)?;
    if amount < 0 {
        row.add_error(field, &text, "import.bad-number");
    }
    Some(amount)
}

impl RowPast {
    fn read(row: &mut RowParser<'_>, line: &Line, status: Option<&str>, day: Option<NaiveDate>) -> Self {
        let ordered = line.agreed.quantity.millionths_in(line.agreed.quantity.unit);
        let open = read_figure(row, "open_quantity", line);
        let stated = read_figure(row, "delivered_quantity", line).or(open.map(|open| (ordered - open).max(0)));
        let partly = status.filter(|status| is_partly_finished(status));
        let has_figures = !row.column("delivered_quantity").is_empty() || !row.column("open_quantity").is_empty();
        // "Partly delivered" does not say how much, so it needs a column of quantities.
        if let Some(status) = partly.filter(|_| !has_figures) {
            row.add_error("status", status, "import.part-unknown");
        }
        let says_finished = status.is_some_and(is_finished);
        // Without a stated quantity, a finished status or a shipping date means that the whole line was delivered.
        let has_left = says_finished || (day.is_some() && partly.is_none());
        let delivered = stated.unwrap_or(if has_left { ordered } else { 0 });
        let has_invoiced = !row.column("invoiced_quantity").is_empty();
        Self {
            product: line.product.subject.clone(),
            ordered: line.agreed.quantity.clone(),
            delivered,
            invoiced: has_invoiced.then(|| read_figure(row, "invoiced_quantity", line).unwrap_or(0)),
            day: day.filter(|_| delivered > 0),
            is_finished: says_finished || delivered >= ordered || open == Some(0),
        }
    }

    fn quantity(&self, millionths: i64) -> Quantity {
        Quantity::from_millionths(millionths, self.ordered.unit)
    }
}

/// Whether the file shows any progress, without reading its figures.
fn shows_progress(group: &RowGroup<'_>) -> bool {
    group.rows.iter().any(|row| {
        let has_figure = |text: String| text.contains(|digit| matches!(digit, '1'..='9'));
        row.given_text("status").is_some_and(|status| is_finished(&status))
            || ["delivered_quantity", "shipped_on"]
                .iter()
                .filter_map(|field| row.text(field))
                .any(has_figure)
    })
}

impl Past {
    /// Empty unless the order `is_ours_alone`: if the other firm is a member of the network, it keeps the order too.
    pub(super) fn read(
        context: &mut Context<'_>,
        group: &mut RowGroup<'_>,
        lines: &[Line],
        is_ours_alone: bool,
    ) -> Self {
        if !is_ours_alone {
            if shows_progress(group) {
                context.note("import.finished-orders", group.id.clone());
            }
            return Self::default();
        }
        let first_status = group.first().given_text("status");
        let first_day = group.first().attempt(|row| row.parse_day("shipped_on"));
        let lines = BTreeMap::from_iter(lines.iter().map(|line| (line.row, line)));
        let mut past = Self::default();
        for row in &mut group.rows {
            let Some(line) = lines.get(&row.line) else { continue };
            let status = row
                .given_text("line_status")
                .or_else(|| inherited(row, first_status.as_ref(), "status"));
            let day = row
                .parse_day("shipped_on")
                // Only a row that does not repeat the order's number inherits the first row's day.
                .or(first_day.filter(|_| row.cell("number").is_none()));
            // A day that is still to come is a plan.
            let day = day.filter(|day| *day <= context.today);
            past.rows
                .insert(row.line, RowPast::read(row, line, status.as_deref(), day));
        }
        past
    }

    /// Asks once whether delivered goods are invoiced, unless a column tells.
    pub(super) fn ask_about_invoices(&mut self, row: &mut RowParser<'_>) {
        if self
            .rows
            .values()
            .all(|past| past.invoiced.is_some() || past.delivered == 0)
        {
            return;
        }
        let question = Question {
            topic: "delivered-invoiced",
            value: "all",
            choices: &["yes", "no"],
            ..Question::default()
        };
        if row.ask_with("invoiced_quantity", question).as_deref() == Some("yes") {
            for past in self.rows.values_mut() {
                past.invoiced = Some(past.delivered);
            }
        }
    }

    /// Whether nothing more will be shipped.
    pub(super) fn is_finished(&self) -> bool {
        !self.rows.is_empty() && self.rows.values().all(|past| past.is_finished)
    }

    pub(super) fn last_day(&self) -> Option<NaiveDate> {
        self.rows.values().filter_map(|past| past.day).max()
    }

    /// What the preview shows of a row.
    pub(super) fn values(&self, row: u32) -> Vec<(&'static str, Option<ImportValue>)> {
        let Some(past) = self.rows.get(&row) else {
            return Vec::new();
        };
        let shown = |amount: i64| (amount > 0).then(|| quantity_value(&past.quantity(amount)));
        vec![
            ("delivered_quantity", shown(past.delivered)),
            ("invoiced_quantity", past.invoiced.and_then(shown)),
            ("shipped_on", past.day.map(|day| ImportValue::Day(day.to_string()))),
        ]
    }

    /// The sums by product; none if the order has no past.
    pub(super) fn quantities(&self) -> Option<OpeningQuantities> {
        let mut by_product = BTreeMap::<&Subject, Vec<&RowPast>>::new();
        for past in self.rows.values() {
            by_product.entry(&past.product).or_default().push(past);
        }
        let mut lines = Vec::new();
        for (product, rows) in by_product {
            let first = rows.first()?;
            let delivered = rows.iter().map(|past| past.delivered).fold(0, i64::saturating_add);
            let invoiced = rows
                .iter()
                .filter_map(|past| past.invoiced)
                .fold(0, i64::saturating_add);
            lines.push(OpeningLine {
                product: product.clone(),
                delivered: first.quantity(delivered),
                invoiced: first.quantity(invoiced),
                day: rows.iter().filter_map(|past| past.day).max().map(|day| day.to_string()),
            });
        }
        let has_any = lines
            .iter()
            .any(|line| line.delivered.value > 0 || line.invoiced.value > 0);
        (has_any || self.is_finished()).then_some(OpeningQuantities { lines })
    }
}
