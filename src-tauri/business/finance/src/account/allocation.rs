//! Divides a receipt's money, bank charges and exchange difference among its parts, so that they add up exactly.
//! An *allocation* is what one invoice or order (its `item`) gets, and a *part* is the record that books it. An item
//! expects `open` and takes up to `most`; only an invoice has a due date. *Moved* money comes from `source`, not the
//! bank.

use super::parts::Part;
use super::types::{Allocation, CashReceiptDraft};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use formats::currencies::money_text;
use systems::shared::money::Money;
use trade::billing::query::firm::firm_of;
use trade::billing::types::{BankTransfer, ForeignAmount, PayableItem, PaymentLine};
use trade::pricing::arithmetic::pro_rata;

impl Allocation {
    /// The amount that the item gets if there is enough money: as entered, or else all that is open.
    pub(super) fn wanted(&self) -> i64 {
        self.input.amount.unwrap_or(self.item.open)
    }

    fn writes_off_rest(&self) -> bool {
        self.input.write_off == Some(true)
    }

    /// The buyer's payment report that this allocation confirms: the chosen one, or else the nearest in amount.
    /// An empty choice means that it confirms none.
    fn confirmed_report(&self) -> Option<String> {
        let reports = self.item.reported_transfers().filter(|_| self.amount > 0);
        let nearest = reports.min_by_key(|report| report.amount.abs_diff(self.amount));
        let chosen = self
            .input
            .confirms
            .clone()
            .or(nearest.map(|report| report.record.clone()));
        chosen.filter(|record| !record.is_empty())
    }
}

impl CashReceiptDraft {
    /// What the payer sent: the charges that banks kept count as paid.
    fn gross(&self) -> i64 {
        self.amount + self.charges
    }

    /// The money in the currency of the allocations.
    fn value(&self) -> i64 {
        self.worth.as_ref().map_or(self.gross(), |worth| worth.amount)
    }

    pub(super) fn allocated_currency(&self) -> &str {
        self.allocations
            .first()
            .map_or(&self.currency, |first| &first.item.currency)
    }

    fn allocated(&self) -> i64 {
        self.allocations.iter().map(|allocation| allocation.amount).sum()
    }

    /// Calculates the amounts that were not entered: first what is due, then what orders take beyond that. `worth` is
    /// the money's value in the items' currency. With an exchange difference, each item gets all that it wants.
    pub(super) fn allocate(&mut self, worth: Option<i64>) {
        let wanted: i64 = self.allocations.iter().map(Allocation::wanted).sum();
        let currency = self.allocated_currency().to_owned();
        self.worth = (currency != self.currency).then(|| Money {
            amount: worth.unwrap_or_default(),
            currency,
        });
        self.exchange_difference &= wanted > 0;
        for allocation in &mut self.allocations {
            allocation.amount = allocation.input.amount.unwrap_or_default();
        }
        let mut unallocated = if self.exchange_difference { wanted } else { self.value() } - self.allocated();
        let limits: [fn(&PayableItem) -> i64; 2] = [|item| item.open, |item| item.most];
        for limit in limits {
            for allocation in self
                .allocations
                .iter_mut()
                .filter(|allocation| allocation.input.amount.is_none())
            {
                let more = (limit(&allocation.item) - allocation.amount).min(unallocated).max(0);
                allocation.amount += more;
                unallocated -= more;
            }
        }
        // A buyer reports bank transfers, so moved money confirms no report.
        if self.source.is_none() {
            for allocation in &mut self.allocations {
                allocation.confirms = allocation.confirmed_report();
            }
        }
        if self.exchange_difference {
            self.difference = wanted - self.value();
        } else if unallocated > 0 {
            self.rest = self.gross() - pro_rata(self.gross(), self.allocated(), self.value());
        }
        self.find_problems(unallocated);
    }

    /// `unallocated` is negative if the allocations take more than there is.
    fn find_problems(&mut self, unallocated: i64) {
        let currency = self.allocated_currency().to_owned();
        for (at, Allocation { item, amount, .. }) in self.allocations.iter().enumerate() {
            let problem = |code: ErrorCode| code.at(&format!("allocations.{at}")).with("value", &item.number);
            if item.currency != currency {
                self.problems
                    .push(problem(ErrorCode::AccountCurrencies).with("expected", &currency));
            } else if *amount > item.most {
                self.problems
                    .push(problem(ErrorCode::AccountItemTooMuch).with("expected", money_text(item.most, &currency)));
            }
        }
        // A receipt without money is allowed only to close an invoice: by waiving its rest, or because nothing is open.
        let only_closes = |allocation: &Allocation| {
            allocation.item.due.is_some() && (allocation.writes_off_rest() || allocation.item.open == 0)
        };
        if self.gross() == 0 && (self.allocated() > 0 || !self.allocations.iter().any(only_closes)) {
            self.problems.push(ErrorCode::BillingAmount.at("amount"));
        } else if self.gross() > 0 && self.value() == 0 {
            self.problems
                .push(ErrorCode::AccountRateMissing.at("worth").with("expected", &currency));
        } else if unallocated < 0 {
            self.problems
                .push(ErrorCode::AccountOverallocated.with("value", money_text(-unallocated, &currency)));
        } else if self.source.as_ref() == Some(&self.customer) && self.allocated() == 0 {
            // The money would move from the customer's account to the same account.
            self.problems.push(ErrorCode::AccountNothingChosen.into());
        }
    }

    /// The day by which this much of the moved money had passed the bank, if that was before the move.
    fn received_by(&self, used: i64) -> Option<String> {
        let mut sum = 0;
        let (day, _) = self.funds.iter().find(|(_, amount)| {
            sum += amount;
            sum >= used.max(1)
        })?;
        (*day < self.day).then(|| day.clone())
    }

    fn part(&self, receipt: &str, subject: &str, gross: i64, charges: i64) -> Result<Part> {
        let transfer = BankTransfer {
            day: self.day.clone(),
            charges,
            reference: self.reference.clone(),
            receipt: Some(receipt.to_owned()),
            moved: self.source.as_ref().map(|_| true),
            returned: self.returned.clone(),
            ..BankTransfer::default()
        };
        Ok(Part {
            subject: subject.to_owned(),
            customer: firm_of(&parse_subject(&self.customer)?)?,
            currency: self.currency.clone(),
            line: PaymentLine {
                record: String::new(),
                amount: gross - charges,
                transfer,
                confirmed: true,
            },
            waives: 0,
            shortfall: 0,
            confirms: None,
        })
    }

    /// The parts of a draft without problems. Moved money leaves its source right after each part that it pays, so
    /// none is lost if the validators refuse one.
    pub(super) fn parts(&self, receipt: &str) -> Result<Vec<Part>> {
        let withdrawal = |gross: i64| {
            self.source
                .as_ref()
                .map(|source| self.part(receipt, source, -gross, 0))
                .transpose()
        };
        let last_paid = self.allocations.iter().rposition(|allocation| allocation.amount > 0);
        let mut parts = Vec::new();
        let mut value_used = 0;
        let mut gross_used = 0;
        let mut charges_left = self.charges;
        for (at, allocation) in self.allocations.iter().enumerate() {
            // The last paid item takes the remaining value, and so any exchange gain.
            let value = if self.exchange_difference && Some(at) == last_paid {
                self.value() - value_used
            } else {
                allocation.amount.min(self.value() - value_used)
            };
            value_used += value;
            // Converting the running total keeps rounding errors from adding up. The first parts bear the charges.
            let gross = pro_rata(self.gross(), value_used, self.value()) - gross_used;
            let charges = charges_left.min(gross);
            gross_used += gross;
            charges_left -= charges;
            let mut part = self.part(
                receipt,
                &allocation.item.subject,
                allocation.amount,
                pro_rata(charges, value, gross),
            )?;
            part.currency.clone_from(&allocation.item.currency);
            part.waives = if allocation.writes_off_rest() { i64::MAX } else { 0 };
            part.shortfall = allocation.item.open - allocation.amount;
            part.confirms = allocation.confirms.as_ref().and_then(|record| record.parse().ok());
            part.line.transfer.received = self.received_by(gross_used);
            part.line.transfer.difference = (allocation.amount != value).then_some(allocation.amount - value);
            part.line.transfer.foreign = self.worth.as_ref().map(|_| ForeignAmount {
                amount: gross - charges,
                charges,
                currency: self.currency.clone(),
            });
            parts.push(part);
            parts.extend(withdrawal(gross)?);
        }
        // The rest goes on account, unless it is already there.
        if self.rest > 0 && self.source.as_ref() != Some(&self.customer) {
            let mut rest = self.part(receipt, &self.customer, self.rest, charges_left)?;
            rest.line.transfer.received = self.received_by(self.gross());
            parts.push(rest);
            parts.extend(withdrawal(self.rest)?);
        }
        if let Some(day) = &self.returned {
            let mut reversal = self.part(receipt, &self.customer, -self.rest, -charges_left)?;
            reversal.line.transfer.day.clone_from(day);
            parts.push(reversal);
        }
        Ok(parts)
    }
}
