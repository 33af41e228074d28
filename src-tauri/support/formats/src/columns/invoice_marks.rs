//! Finds the invoices that an unread column of words, flags or dates may mark as credits or as paid.

use super::Columns;
use super::keywords::{self, AccountSide};
use crate::decimal::Decimal;
use crate::{currencies, vocabulary};

impl Columns<'_> {
    pub(super) fn marked_invoices(&self, column: usize) -> Option<Vec<usize>> {
        if self.is_unrelated(column) {
            return None;
        }
        self.in_other_currency(column)
            .or_else(|| self.marked_as_credits(column))
            .or_else(|| self.marked_as_paid(column))
    }

    /// Whether the header or the cells of a column say in words that invoices are paid or credited.
    pub(crate) fn says_settled(&self, column: usize) -> bool {
        self.kind.has_invoices()
            && (self.is_named(column, "payment")
                || self.rows().any(|row| self.is_word("paid", self.text(row, column)))
                || self.marked_as_credits(column).is_some())
    }

    /// Beside amounts in two currencies, the column of currencies that is read may be that of the books.
    fn in_other_currency(&self, column: usize) -> Option<Vec<usize>> {
        if !self.has_any(&["foreign_amount", "foreign_balance"])
            || !self.holds_only(column, |cell| currencies::parse(&cell.text).is_some())
        {
            return None;
        }
        let read = self.texts_of("currency");
        self.rows_where(|row| {
            currencies::parse(self.text(row, column)).is_some_and(|own| Some(own) != currencies::parse(read[row]))
        })
    }

    /// An amount with a minus sign needs no mark.
    fn marked_as_credits(&self, column: usize) -> Option<Vec<usize>> {
        if self.has_any(&["debit_credit", "document_type"]) {
            return None;
        }
        let amounts = self.numbers_of("amount").or_else(|| self.numbers_of("balance"))?;
        let side = |row: usize| AccountSide::parse(self.kind, self.text(row, column));
        // Dashes alone stand for empty cells.
        let holds_sides = self
            .rows()
            .all(|row| self.text(row, column).is_empty() || side(row).is_some())
            && self
                .rows()
                .any(|row| side(row).is_some() && !["-", "1"].contains(&self.text(row, column)));
        let heads_credits = self.is_named(column, "return") && self.holds_flags(column);
        self.rows_where(|row| {
            let text = self.text(row, column);
            // `CN` is China too.
            let is_credit = (holds_sides && side(row) == Some(AccountSide::Reducing))
                || (text != "CN" && self.is_word("credit-note", text))
                || (heads_credits && keywords::is_yes(text));
            is_credit && amounts[row] > Decimal::ZERO
        })
    }

    fn marked_as_paid(&self, column: usize) -> Option<Vec<usize>> {
        if self.has_any(&["balance", "foreign_balance", "paid", "paid_on"]) {
            return None;
        }
        let statuses = self.texts_of("status");
        if statuses.iter().any(|status| self.is_word("paid", status)) {
            return None;
        }
        let is_filled = |row: usize| !vocabulary::is_placeholder(self.text(row, column));
        let marked = if self.holds_flags(column) {
            self.rows_where(|row| keywords::is_yes(self.text(row, column)))?
        } else if self.holds_dates(column) {
            // Some customers pay in advance, but a date that is never after the invoice's is that of its order.
            let issued = self.column_of("date")?;
            let may_follow = |row: usize| {
                self.days_between(row, issued, column)
                    .iter()
                    .max()
                    .is_none_or(|days| *days > 0)
            };
            let dated = self.rows_where(is_filled)?;
            Some(dated).filter(|rows| self.is_named(column, "payment") || rows.iter().copied().any(may_follow))?
        } else {
            return self.rows_where(|row| self.is_word("paid", self.text(row, column)));
        };
        // A list of nothing but paid invoices is unlikely.
        let numbers = self.texts_of("number");
        let spares_some = self
            .rows()
            .any(|row| !numbers[row].is_empty() && marked.binary_search(&row).is_err());
        (spares_some || self.is_named(column, "payment")).then_some(marked)
    }

    /// Whether every cell says yes or no, and one at least in a word, a tick or a one.
    pub(super) fn holds_flags(&self, column: usize) -> bool {
        let is_flag = |text: &str| keywords::is_yes(text) || self.is_word("no", text);
        let texts = || self.rows().map(|row| self.text(row, column));
        texts().all(|text| text == "0" || vocabulary::is_placeholder(text) || is_flag(text)) && texts().any(is_flag)
    }
}
