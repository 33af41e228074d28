//! Empties the amounts that the further rows of an invoice only repeat, so that all others can be added up. Two rows of
//! 500 may be an invoice of 500 with its total in each row, or one of 1000 with two equal lines. The other figures
//! decide where they can, and otherwise the user is asked. A "double" is a row that equals an earlier one in every
//! cell; an "unread" column is one that is mapped to no field.

use super::grouping::{is_one_invoice, position};
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use formats::answers::Question;
use formats::columns::{Columns, is_near, is_net_of};
use formats::decimal::Decimal;
use formats::table::Table;
use ledger::Hash;
use std::collections::{BTreeMap, BTreeSet};

/// In the order in which they are decided: each may rest on those before it.
const FIELDS: [&str; 8] = [
    "amount",
    "foreign_amount",
    "tax",
    "balance",
    "foreign_balance",
    "paid",
    "credited",
    "deposit",
];
const ONCE: &str = "once";
const SUM: &str = "sum";

/// How a figure counts that several rows of an invoice have.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Counted {
    /// It is that of the whole invoice.
    Once,
    PerRow,
}

impl Counted {
    const fn once_if(is_of_invoice: bool) -> Self {
        if is_of_invoice { Self::Once } else { Self::PerRow }
    }
}

struct Sheet<'a> {
    table: &'a Table,
    columns: &'a Columns<'a>,
    /// The unread columns of numbers.
    operands: Vec<&'a [Decimal]>,
    /// The columns that tell one row from another, which a counter of the rows or a status does not.
    distinguishing_columns: Vec<usize>,
    /// The fields that differ within some invoice, and so belong to its rows.
    row_level_fields: BTreeSet<&'static str>,
    /// A digest of the headers, so that a remembered answer applies only to lists with this layout.
    layout: String,
}

/// Leaves each repeated figure of a whole invoice in only one of its rows.
pub(super) fn count_once<'a>(table: &'a Table, columns: &'a Columns<'a>, groups: &mut [RowGroup<'_>]) {
    let is_split =
        |group: &RowGroup<'_>| group.rows.len() > 1 && group.rows[0].cell("date").is_some() && is_one_invoice(group);
    let split = Vec::from_iter(groups.iter_mut().filter(|group| is_split(group)));
    if split.is_empty() {
        return;
    }
    let counts_rows =
        |values: &[Decimal]| values.len() > 2 && values.windows(2).all(|pair| pair[1] - pair[0] == Decimal::from(1));
    let (counters, operands): (Vec<_>, Vec<_>) = columns
        .operands()
        .into_iter()
        .partition(|(_, values)| counts_rows(values));
    let ignored = Vec::from_iter(
        counters
            .iter()
            .map(|(column, _)| *column)
            .chain(columns.column_of("status")),
    );
    let headers = Hash::of(table.headers.join("\n").as_bytes()).to_string();
    let mut sheet = Sheet {
        table,
        columns,
        operands: operands.into_iter().map(|(_, values)| values).collect(),
        distinguishing_columns: (0..table.headers.len())
            .filter(|column| !ignored.contains(column))
            .collect(),
        row_level_fields: BTreeSet::new(),
        layout: headers.chars().rev().take(8).collect(),
    };
    for field in FIELDS {
        if split
            .iter()
            .any(|group| sheet.values(group, field).windows(2).any(|pair| pair[0] != pair[1]))
        {
            sheet.row_level_fields.insert(field);
        }
    }
    for group in split {
        sheet.empty_repeats(group);
    }
}

/// Whether every row has a due date of its own.
fn has_instalments(group: &RowGroup<'_>) -> bool {
    BTreeSet::from_iter(group.rows.iter().filter_map(|row| row.text("due_date"))).len() == group.rows.len()
}

impl Sheet<'_> {
    /// The figures of the rows that fill a field.
    fn values(&self, group: &RowGroup<'_>, field: &str) -> Vec<Decimal> {
        let numbers = self.columns.numbers_of(field).unwrap_or_default();
        let filled = group.rows.iter().filter(|row| row.cell(field).is_some());
        let signed = |row: &RowParser<'_>| {
            let figure = numbers.get(position(self.table, row))?.abs();
            Some(if row.negative.contains(field) {
                Decimal::ZERO - figure
            } else {
                figure
            })
        };
        filled.filter_map(signed).collect()
    }

    fn sum(&self, group: &RowGroup<'_>, field: &str) -> Decimal {
        self.values(group, field).into_iter().sum::<Decimal>().abs()
    }

    /// The figure that several rows have, if none has another.
    fn repeated(&self, group: &RowGroup<'_>, field: &str) -> Option<Decimal> {
        let values = self.values(group, field);
        let second = *values.get(1)?;
        (second != Decimal::ZERO && values.iter().all(|value| *value == second)).then_some(second.abs())
    }

    /// Whether unread columns hold lines that come to this total, as amounts or as quantities and prices.
    fn has_lines(&self, group: &RowGroup<'_>, total: Decimal) -> bool {
        let rows = Vec::from_iter(group.rows.iter().map(|row| position(self.table, row)));
        let tax = self.repeated(group, "tax").unwrap_or_else(|| self.sum(group, "tax"));
        let come_to_total = |line: &dyn Fn(usize) -> Decimal| {
            let lines = || rows.iter().map(|row| line(*row)).filter(|line| *line != Decimal::ZERO);
            let sum = lines().sum::<Decimal>().abs();
            lines().count() > 1 && (is_net_of(sum, total) || is_near(sum + tax, total))
        };
        let pairs = || {
            self.operands
                .iter()
                .enumerate()
                .flat_map(|(at, a)| self.operands[..at].iter().map(move |b| (*a, *b)))
        };
        // Two lines of two pieces each have prices that add up to the amount of either.
        if pairs().any(|(a, b)| rows.iter().all(|row| is_net_of(a[*row].times(b[*row]), total))) {
            return false;
        }
        self.operands.iter().any(|lines| come_to_total(&|row| lines[row]))
            || pairs().any(|(a, b)| come_to_total(&|row| a[row].times(b[row])))
    }

    fn empty_repeats(&self, group: &mut RowGroup<'_>) {
        let total = self
            .repeated(group, "amount")
            .or_else(|| self.repeated(group, "balance"));
        let has_lines = total.is_some_and(|total| self.has_lines(group, total));
        let adds_doubles = if has_lines {
            Some(false)
        } else {
            self.settle_doubles(group)
        };
        let Some(adds_doubles) = adds_doubles else {
            return;
        };
        let mut decided = BTreeMap::new();
        for field in FIELDS {
            // A tax rate is the same on each line without being a repeated sum.
            let is_rate = field == "tax"
                && (group.rows[0].column(field).contains('%') || group.rows[0].shown_percent(field).is_some());
            let Some(value) = self.repeated(group, field).filter(|_| !is_rate) else {
                continue;
            };
            let proved = match field {
                // The lines are in unread columns, so the figure is the invoice's; only a tax may be per line.
                _ if has_lines => Some(Counted::once_if(
                    field != "tax" || !self.row_level_fields.contains(field),
                )),
                // The user has said that equal rows are added up.
                "amount" | "balance"
                    if adds_doubles
                        && decided.is_empty()
                        && self.values(group, "amount").windows(2).all(|pair| pair[0] == pair[1]) =>
                {
                    Some(Counted::PerRow)
                }
                _ => self.infer_counting(group, field, value, &decided),
            };
            let Some(counted) = proved.or_else(|| self.ask(group, field)) else {
                return;
            };
            decided.insert(field, counted);
            if counted == Counted::Once {
                let filled = group.rows.iter_mut().filter(|row| row.cell(field).is_some());
                filled.skip(1).for_each(|row| row.replace_cell(field, None));
            }
        }
    }

    /// `None` if the other figures do not show how a repeated one counts. The first arm that applies decides.
    fn infer_counting(
        &self,
        group: &RowGroup<'_>,
        field: &str,
        value: Decimal,
        decided: &BTreeMap<&str, Counted>,
    ) -> Option<Counted> {
        let amounts = self.values(group, "amount");
        let balances = self.values(group, "balance");
        let is_shared_out =
            balances.len() > 1 && !balances.contains(&Decimal::ZERO) && is_near(self.sum(group, "balance"), value);
        let settled = self.sum(group, "amount") - self.sum(group, "balance");
        let is_payment =
            matches!(field, "paid" | "credited" | "deposit") && !amounts.is_empty() && !balances.is_empty();
        // A row that does not repeat the number does not repeat the total either.
        let is_on_line = |row: &RowParser<'_>| row.cell("number").is_none() && row.cell(field).is_some();
        match field {
            // A figure of the whole invoice would be in its first row too.
            "paid" | "credited" if group.rows[0].cell(field).is_none() => Some(Counted::PerRow),
            // The open amounts of the instalments add up to this amount.
            "amount" if is_shared_out && has_instalments(group) => Some(Counted::Once),
            _ if group.rows.iter().any(is_on_line) && (field == "amount" || amounts.is_empty()) => {
                Some(Counted::PerRow)
            }
            // An open amount equals the sum of the rows.
            "amount" if balances.iter().any(|open| is_near(*open, self.sum(group, field))) => Some(Counted::PerRow),
            // Amount less balance is what was paid: either the figure once, or (next arm) the sum of the rows.
            _ if is_payment && is_near(settled, value) => Some(Counted::Once),
            _ if self.row_level_fields.contains(field) || (is_payment && is_near(settled, self.sum(group, field))) => {
                Some(Counted::PerRow)
            }
            // A tax or foreign amount counts as the amount does.
            "tax" | "foreign_amount" if !amounts.is_empty() => {
                Some(decided.get("amount").copied().unwrap_or(Counted::Once))
            }
            "tax" => Some(Counted::Once),
            "foreign_balance" => decided.get("balance").copied(),
            "balance" if amounts.is_empty() => None,
            // Added up, more would be open than was invoiced.
            "balance" if settled < Decimal::ZERO => Some(Counted::Once),
            "balance" if has_instalments(group) => (settled == Decimal::ZERO).then_some(Counted::PerRow),
            // No line can have more open than its own amount.
            "balance" if amounts.iter().any(|amount| amount.abs() < value) => Some(Counted::Once),
            "balance" if amounts.len() == 1 || settled == Decimal::ZERO => Some(Counted::once_if(amounts.len() == 1)),
            _ if is_payment => decided.get("balance").copied(),
            _ => None,
        }
    }

    /// Asks whether the column's repeated figure counts once; `None` until the user answers.
    fn ask(&self, group: &mut RowGroup<'_>, field: &str) -> Option<Counted> {
        let value = format!("{}/{}", group.first().column(field), self.layout);
        let question = Question {
            topic: "invoice-rows",
            value: &value,
            choices: &[ONCE, SUM],
            is_remembered: true,
            ..Question::default()
        };
        Some(Counted::once_if(group.first().ask_with(field, question)? == ONCE))
    }

    /// Asks about rows that are the same in every cell. Returns whether such rows are added up; none while they wait.
    fn settle_doubles(&self, group: &mut RowGroup<'_>) -> Option<bool> {
        let mut seen = BTreeSet::new();
        let mut adds_doubles = false;
        let mut is_open = false;
        for row in &mut group.rows {
            let cells = &self.table.rows[position(self.table, row)].1;
            let is_new = seen.insert(Vec::from_iter(
                self.distinguishing_columns.iter().map(|column| cells.text(*column)),
            ));
            if is_new || FIELDS.iter().all(|field| row.cell(field).is_none()) {
                continue;
            }
            let answer = row.answers.ask(Question {
                topic: "invoice-doubled",
                value: &group.id,
                row: Some(row.line),
                choices: &[ONCE, SUM],
                ..Question::default()
            });
            match answer.as_deref() {
                Some(ONCE) => FIELDS.into_iter().for_each(|field| row.replace_cell(field, None)),
                Some(_) => adds_doubles = true,
                None => is_open = true,
            }
        }
        if is_open {
            refuse_rows(group);
            return None;
        }
        Some(adds_doubles)
    }
}

/// Refuses rows that share a number and cannot be read as one invoice.
pub(super) fn refuse_rows(group: &mut RowGroup<'_>) {
    for row in &mut group.rows {
        row.add_error("number", &group.id, "import.invoice-twice");
    }
}
