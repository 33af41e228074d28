//! Deducts the payments and credits that a ledger lists in rows of their own under an invoice's number. For example,
//! the rows `INV-1, 3 May, 1000` and `INV-1, 20 May, -400` become one invoice of 1000 with 400 paid on 20 May. A
//! payment that cannot be moved to the field `paid` counts as a negative line.

use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use base::sort::IndirectSort;
use formats::columns::keywords::{AccountSide, is_word};

/// Whether the cell holds a number other than zero.
fn has_figure(row: &RowParser<'_>, field: &str) -> bool {
    row.text(field)
        .is_some_and(|text| text.contains(|digit| matches!(digit, '1'..='9')))
}

/// Whether the list has a column of amounts, but this row has a figure only under paid or credited.
fn only_deducts(row: &RowParser<'_>) -> bool {
    !row.column("amount").is_empty()
        && !has_figure(row, "amount")
        && (has_figure(row, "paid") || has_figure(row, "credited"))
}

/// Whether the row's account side or document type says that it reduces the debt.
fn is_marked(row: &RowParser<'_>) -> bool {
    let side = row
        .text("debit_credit")
        .and_then(|text| AccountSide::parse(row.sheet, &text));
    side == Some(AccountSide::Reducing)
        || row
            .text("document_type")
            .is_some_and(|text| is_word(row.sheet, "credit-note", &text))
}

fn is_negative(row: &RowParser<'_>) -> bool {
    row.negative.contains(if row.cell("amount").is_some() {
        "amount"
    } else {
        "balance"
    })
}

/// Sorts an invoice's payment and credit rows after its lines, and rewrites their cells as deductions from it.
pub(super) fn deduct(group: &mut RowGroup<'_>) {
    let is_invoice =
        |row: &RowParser<'_>| row.cell("date").is_some() && !is_marked(row) && !only_deducts(row) && !is_negative(row);
    let Some(head) = group.rows.iter().find(|row| is_invoice(row)) else {
        return;
    };
    // On the invoice's own day, a negative amount is a rebate among its lines, and a row without one a free line.
    let day = head.text("date");
    let repeated = ["paid", "credited"].map(|field| head.text(field));
    let is_payment = |row: &RowParser<'_>| {
        let has_own_day = row.cell("date").is_some() && row.text("date") != day;
        let has_own_figure = only_deducts(row) && ["paid", "credited"].map(|field| row.text(field)) != repeated;
        is_marked(row) || has_own_figure || (has_own_day && is_negative(row))
    };
    // An amount can move to `paid` only if the list has no such column, no tax or foreign amount goes with it, and
    // its header does not scale it (as "in thousands" does).
    let can_move_to_paid = head.cell("amount").is_some()
        && ["paid", "tax", "foreign_amount"]
            .iter()
            .all(|field| head.column(field).is_empty())
        && head
            .conventions
            .header("amount")
            .is_none_or(|header| header.multiple == 1);
    group.rows.order_by_key(is_payment);
    let charges = group.rows.partition_point(|row| !is_payment(row));
    let (lines, payments) = group.rows.split_at_mut(charges);
    let mut has_deductions = false;
    for row in payments {
        if can_move_to_paid && has_figure(row, "amount") && !needs_its_column(row) {
            move_to_paid(row);
        }
        if only_deducts(row) {
            has_deductions = true;
            row.replace_cell("amount", None);
            row.replace_cell("balance", None);
        } else {
            row.negative
                .extend(["amount", "paid", "balance", "foreign_amount", "foreign_balance"]);
        }
        if row.cell("paid").is_some()
            && row.cell("paid_on").is_none()
            && let Some(day) = row.attempt(|row| row.parse_day("date"))
        {
            row.replace_cell("paid_on", Some(&day.to_string()));
        }
        // The rows of one invoice must agree in date and type, so the payment gives up its own.
        for field in ["date", "due_date", "document_type", "debit_credit"] {
            row.replace_cell(field, None);
        }
    }
    // An open amount that equals the line's amount dates from before the payments, so it is dropped. Any other stays,
    // and has to agree with the payments.
    for row in lines {
        if has_deductions && row.text("balance") == row.text("amount") {
            row.replace_cell("balance", None);
        }
    }
}

/// Whether the amount is ambiguous, like `1.250`. Only the other cells of its column tell the decimal mark.
fn needs_its_column(row: &RowParser<'_>) -> bool {
    let text = row
        .cell("amount")
        .filter(|cell| !cell.is_numeric)
        .map_or("", |cell| cell.text.as_str());
    text.contains(['.', ',']) && formats::values::decimal_mark_of(text).is_none()
}

fn move_to_paid(row: &mut RowParser<'_>) {
    if let Some(amount) = row.cells.remove("amount") {
        row.cells.insert("paid", amount);
    }
    if let Some(currency) = row.currencies.remove("amount") {
        row.currencies.insert("paid", currency);
    }
}
