//! Asks about unread columns of numbers in a firm's own layout that seem to belong to the orders' totals, such as
//! freight under an unknown header.

use super::head::Status;
use super::sheet::{Export, OrderRows};
use crate::files::report::labels::AMOUNT_TOPIC;
use formats::answers::{Question, question_id};
use formats::columns::{Columns, is_near, is_net_of};
use formats::decimal::Decimal;
use formats::fields::SheetKind;
use formats::table::Mapping;

const CHOICES: [&str; 11] = [
    "ignore",
    "total",
    "amount",
    "freight",
    "line_freight",
    "order_discount",
    "discount",
    "total_tax",
    "tax",
    "charges",
    "line_charges",
];

/// What the columns that are read say of an order.
struct OrderSum {
    first_row: u32,
    /// The indices of its rows in the table.
    positions: Vec<usize>,
    goods: Decimal,
    /// Goods, freight, tax and charges, less discounts.
    parts: Decimal,
    total: Option<Decimal>,
}

impl OrderSum {
    /// Amounts are read in hundredths, since they are only compared with each other.
    fn of(order: &OrderRows<'_>) -> Option<Self> {
        let lines = order.lines(Status::Paid, "EUR");
        let goods: i64 = lines.iter().map(|line| line.amount).sum::<Option<i64>>()?;
        let all = &order.export.table.rows;
        Some(Self {
            first_row: order.first_row,
            positions: order
                .rows
                .iter()
                .filter_map(|row| all.binary_search_by_key(&row.0, |other| other.0).ok())
                .collect(),
            goods: Decimal::from_minor(goods, 2),
            parts: Decimal::from_minor(order.sum_of_parts(&lines, "EUR"), 2),
            total: order.once("total", "EUR").map(|total| Decimal::from_minor(total, 2)),
        })
    }

    /// A column's two possible figures for this order: one that its rows repeat, and the sum of its rows.
    fn figures(&self, column: &[Decimal]) -> [Decimal; 2] {
        let own = || self.positions.iter().map(|at| column[*at].abs());
        [
            own().find(|figure| *figure != Decimal::ZERO).unwrap_or_default(),
            own().fold(Decimal::ZERO, |sum, figure| sum + figure),
        ]
    }

    /// Whether the column, alone or with another, fills the gap between the parts and the total.
    fn is_explained_by(&self, column: &[Decimal], others: &[&[Decimal]]) -> bool {
        let gap = self.total.unwrap_or(self.parts) - self.parts;
        self.figures(column)
            .into_iter()
            .filter(|own| *own != Decimal::ZERO)
            .any(|own| {
                let mut seconds = others
                    .iter()
                    .flat_map(|other| self.figures(other))
                    .chain([Decimal::ZERO]);
                seconds.any(|second| is_near(own + second, gap) || is_near(own - second, gap))
            })
    }

    /// Whether the column lies between half and twice the sum of the parts.
    fn may_be_total(&self, column: &[Decimal]) -> bool {
        self.figures(column)
            .into_iter()
            .any(|own| own + own > self.parts && own < self.parts + self.parts)
    }

    /// Whether the column only restates the parts or the goods, with or without VAT.
    fn is_repeated_by(&self, column: &[Decimal]) -> bool {
        self.figures(column)
            .into_iter()
            .any(|own| is_net_of(own, self.parts) || is_net_of(own, self.goods))
    }
}

/// The first rows of the orders that must wait for the meaning of a column. Where totals are stated, these are the
/// orders whose gap it fills. Otherwise it may be the total, and they are the orders whose parts differ from it.
fn doubtful_orders(orders: &[OrderSum], column: &[Decimal], others: &[&[Decimal]]) -> Vec<u32> {
    if orders.iter().all(|order| order.total.is_none()) {
        let fitting = orders.iter().filter(|order| order.may_be_total(column)).count();
        // In more than three of four orders.
        let is_mostly_total = fitting * 4 > orders.len() * 3;
        if !is_mostly_total {
            return Vec::new();
        }
        return orders
            .iter()
            .filter(|order| !order.is_repeated_by(column))
            .map(|order| order.first_row)
            .collect();
    }
    let mut open: Vec<&OrderSum> = orders.iter().collect();
    open.retain(|order| order.figures(column)[0] != Decimal::ZERO);
    let filled = open.len();
    open.retain(|order| {
        order.total.is_some_and(|total| !is_near(total, order.parts)) && order.is_explained_by(column, others)
    });
    // A few matches are chance.
    if open.len() * 2 <= filled {
        return Vec::new();
    }
    open.iter().map(|order| order.first_row).collect()
}

impl Export<'_> {
    fn is_undecided(&self, column: usize) -> bool {
        self.field_of(column).is_none() && self.answers.chosen_meaning(&self.table.headers[column]).is_none()
    }

    pub(super) fn ask_about_amounts(&self, column: usize, row: Option<u32>) -> Option<String> {
        self.answers.require(Question {
            topic: AMOUNT_TOPIC,
            value: &self.question_value(column),
            column: &self.table.headers[column],
            row,
            choices: &CHOICES,
            is_remembered: true,
            ..Question::default()
        })
    }

    /// Applies earlier answers, and then asks about each remaining column of numbers for the orders that it may change.
    pub(super) fn check_unread_amounts(&mut self) {
        let mut unread = Vec::new();
        for column in 0..self.table.headers.len() {
            if !self.is_undecided(column) {
                continue;
            }
            let answer = self
                .answers
                .answer_to(&question_id(AMOUNT_TOPIC, &self.question_value(column)));
            if answer.is_none_or(|answer| answer.is_empty()) {
                unread.push(column);
            } else if let Some(field) = self.ask_about_amounts(column, None) {
                self.assign(column, &field);
            }
        }
        // Marking the settled columns as mapped leaves the unread columns of numbers as the `operands`.
        let mut mapping = Mapping::default();
        let settled = self
            .table
            .headers
            .iter()
            .enumerate()
            .filter(|(column, _)| !unread.contains(column));
        mapping
            .columns
            .extend(settled.map(|(_, header)| (header.clone(), String::new())));
        let columns = Columns::new(SheetKind::Orders, self.table, &mapping);
        let operands = columns.operands();
        if operands.is_empty() {
            return;
        }
        let orders: Vec<OrderSum> = self.orders(None).iter().filter_map(OrderSum::of).collect();
        for (column, figures) in &operands {
            let others = operands.iter().filter(|other| other.0 != *column);
            let others: Vec<&[Decimal]> = others.map(|other| other.1).collect();
            for row in doubtful_orders(&orders, figures, &others) {
                self.ask_about_amounts(*column, Some(row));
            }
        }
    }
}
