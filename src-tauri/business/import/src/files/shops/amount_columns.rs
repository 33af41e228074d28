//! Checks against the rows whether a column of amounts is for one unit, a line or a whole order. In a firm's own
//! layout, a header such as `Amount` may mean any of them.

use super::sheet::{Export, OrderRows, SheetRow};
use crate::files::report::labels::AMOUNT_TOPIC;
use formats::answers::{Question, question_id};
use formats::shop_headers::price_field;
use std::collections::{BTreeMap, BTreeSet};

const TOPIC: &str = "shop-price";
/// If the rows of an order differ in one of these, its column may hold the share of each line.
const ORDER_FIELDS: [&str; 4] = ["total", "freight", "total_tax", "order_discount"];

/// The positive number in a cell, in hundredths. The currency is arbitrary, since figures are only compared.
fn figure(order: &OrderRows<'_>, row: &SheetRow, field: &str) -> Option<i64> {
    let cell = order.export.cell(row, field)?;
    order.money(row.0, field, &cell, 1, "EUR").filter(|amount| *amount > 0)
}

/// For each order that states the field on several rows, whether they differ.
fn differences(orders: &[OrderRows<'_>], field: &str) -> Vec<bool> {
    let of_order = |order: &OrderRows<'_>| {
        let amounts: Vec<i64> = order.rows.iter().filter_map(|row| figure(order, row, field)).collect();
        (amounts.len() > 1).then(|| BTreeSet::from_iter(amounts).len() > 1)
    };
    orders.iter().filter_map(of_order).collect()
}

/// Whether a column holds unit prices (`price`) or line amounts (`amount`). Across lines of one article in different
/// quantities, a price stays the same and an amount grows with the quantity. None if the votes are tied.
fn shown_by_quantities(orders: &[OrderRows<'_>], field: &str) -> Option<&'static str> {
    let mut firsts = BTreeMap::new();
    let mut votes_for_price = 0_i64;
    for order in orders {
        for row in &order.rows {
            let (Some(amount), Some(quantity)) = (figure(order, row, field), figure(order, row, "quantity")) else {
                continue;
            };
            let article = ["product", "name"].map(|field| order.export.text(row, field));
            let (first_amount, first_quantity) = *firsts.entry(article).or_insert((amount, quantity));
            if quantity != first_quantity {
                votes_for_price += i64::from(amount == first_amount);
                votes_for_price -=
                    i64::from(amount.saturating_mul(first_quantity) == first_amount.saturating_mul(quantity));
            }
        }
    }
    (votes_for_price != 0).then_some(if votes_for_price > 0 { "price" } else { "amount" })
}

impl Export<'_> {
    /// Reads the column that the user has named as the price.
    pub(super) fn assign_price(&mut self, column: usize) {
        match price_field(&self.table.headers[column]) {
            Some(field) => self.assign(column, field),
            None => self.ask_about_price(column),
        }
    }

    pub(super) fn question_value(&self, column: usize) -> String {
        format!("{}/{}", self.platform, self.table.headers[column])
    }

    fn ask_about_price(&mut self, column: usize) {
        let answer = self.answers.require(Question {
            topic: TOPIC,
            value: &self.question_value(column),
            column: &self.table.headers[column],
            choices: &["price", "amount", "total"],
            is_remembered: true,
            ..Question::default()
        });
        if let Some(field) = answer {
            self.assign(column, &field);
        }
    }

    /// The column of a field, unless a person has given it that meaning.
    fn proposed_column(&self, field: &str) -> Option<usize> {
        let column = *self.columns(field).first()?;
        self.answers
            .chosen_meaning(&self.table.headers[column])
            .is_none()
            .then_some(column)
    }

    /// Asks about each proposed column of amounts that the rows contradict. An answered question is asked again, so
    /// that its answer applies.
    pub(super) fn check_amounts(&mut self) {
        let orders = self.orders(None);
        let mut shares = Vec::new();
        for whole in ORDER_FIELDS {
            let is_answered = self.proposed_column(whole).is_some_and(|column| {
                self.answers
                    .has_answer(&question_id(AMOUNT_TOPIC, &self.question_value(column)))
            });
            if is_answered || differences(&orders, whole).contains(&true) {
                shares.extend(self.proposed_column(whole));
            }
        }
        let field = if self.has("amount") { "amount" } else { "price" };
        let within_orders = differences(&orders, "amount");
        // A "line amount" that is the same on all rows of every order is probably the order's total.
        let may_be_total = !within_orders.is_empty() && !within_orders.contains(&true);
        let is_doubtful = shown_by_quantities(&orders, field).map_or(may_be_total, |shown| shown != field);
        drop(orders);
        if let Some(column) = self.proposed_column(field)
            && (is_doubtful
                || self
                    .answers
                    .has_answer(&question_id(TOPIC, &self.question_value(column))))
        {
            self.ask_about_price(column);
        }
        for column in shares {
            if let Some(field) = self.ask_about_amounts(column, None) {
                self.assign(column, &field);
            }
        }
    }
}
