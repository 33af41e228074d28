//! Reads the due dates of an invoice's rows. An invoice has only one, so a later instalment can become an entry of its own.

use super::amounts::Amounts;
use super::invoice::InvoiceRow;
use crate::files::documents::context::Context;
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use chrono::NaiveDate;
use std::collections::{BTreeMap, BTreeSet};
use trade::payables::instalment_number;

const TOPIC: &str = "instalments";
/// One answer holds for all invoices.
const VALUE: &str = "all";

#[derive(Default)]
pub(in crate::files) struct Instalments {
    /// All due dates, including those of settled rows.
    days: BTreeSet<NaiveDate>,
    /// The open amount by due date, in minor units.
    open: BTreeMap<NaiveDate, i128>,
}

impl Instalments {
    /// `first` is the due date of the first row. A row without one belongs to the row above.
    pub(super) fn read(group: &mut RowGroup<'_>, first: NaiveDate, amounts: &Amounts) -> Self {
        let further = group.rows[1..].iter_mut().map(|row| row.parse_day("due_date"));
        let mut found = Self::default();
        let mut current = first;
        for (index, stated) in [Some(first)].into_iter().chain(further).enumerate() {
            current = stated.unwrap_or(current);
            found.days.insert(current);
            // An open row without a date of its own adds only to an instalment that is open itself.
            if !amounts.settled_rows[index] && (stated.is_some() || found.open.contains_key(&current)) {
                *found.open.entry(current).or_default() += amounts.open_rows[index];
            }
        }
        found
    }

    pub(super) fn first_open(&self) -> Option<NaiveDate> {
        self.open.keys().next().copied()
    }

    /// The numbers under which an earlier import may have entered the later instalments.
    pub(super) fn numbers(&self, invoice: &str) -> Vec<String> {
        self.days.iter().map(|due| instalment_number(invoice, *due)).collect()
    }
}

/// A new invoice as one entry or, if the user wants that, as one for each open instalment. An invoice on a purchase
/// may not be divided, since it has a single share of that purchase and of its deposit.
pub(super) fn entries(
    context: &mut Context<'_>,
    row: &mut RowParser<'_>,
    mut whole: InvoiceRow,
    may_divide: bool,
) -> Vec<InvoiceRow> {
    let open = std::mem::take(&mut whole.instalments).open;
    if open.len() < 2 {
        return vec![whole];
    }
    // Separate entries must each be a debt, and together be exactly what is open.
    let adds_up =
        open.values().all(|amount| *amount > 0) && open.values().sum::<i128>() == i128::from(whole.total - whole.paid);
    let is_apart =
        may_divide && adds_up && row.ask("due_date", TOPIC, VALUE, &["apart", "whole"]).as_deref() == Some("apart");
    if !is_apart {
        context.note("import.first-due-date", whole.number.clone());
        return vec![whole];
    }
    // The first instalment keeps the invoice's number and what was paid.
    let mut all = Vec::new();
    for (due, amount) in open.into_iter().skip(1) {
        let Ok(total) = i64::try_from(amount) else { continue };
        let number = instalment_number(&whole.number, due);
        context.note("import.instalments-apart", number.clone());
        whole.total -= total;
        all.push(InvoiceRow {
            number,
            day: whole.day,
            due,
            currency: whole.currency.clone(),
            total,
            paid: 0,
            paid_on: None,
            instalments: Instalments::default(),
        });
    }
    all.insert(0, whole);
    all
}
