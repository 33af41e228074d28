//! Builds the records of an invoice that was issued before the firm used Sealroad.

use super::query::invoice::{BILLED_FIELD, TRANSFER_FIELD};
use super::types::{BankTransfer, Billed, MAX_BILLED};
use super::{amount_field, billed_fields, check_text};
use crate::checks::check_currency;
use base::error::{ErrorCode, Result, UserError};
use chrono::NaiveDate;
use ledger::Party;
use serde_json::json;
use systems::marketplace::records::{Invoiced, PaymentConfirmed};
use systems::shared::goods::PartyRef;
use systems::{Payload, SubjectType};
use workspace::query::days;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::records::private::PARTNER_NOTE;

/// An invoice with its real dates and without an order. Amounts are in minor units.
#[derive(Clone, Debug)]
pub struct OpeningInvoice {
    pub number: String,
    pub customer: PartyRef,
    pub day: NaiveDate,
    pub due: NaiveDate,
    pub currency: String,
    /// Negative for a credit note that is still owed to the customer.
    pub total: i64,
    /// What was paid before, which may exceed the total.
    pub paid: i64,
    /// A payment of unknown day is booked on the invoice's, and says nothing about punctuality.
    pub paid_on: Option<NaiveDate>,
    /// A note that the customer may read.
    pub note: Option<String>,
}

impl OpeningInvoice {
    fn check(&self) -> Result<()> {
        check_currency(&self.currency)?;
        if self.total == 0 || !(-MAX_BILLED..=MAX_BILLED).contains(&self.total) {
            return Err(ErrorCode::BillingAmount.at("total"));
        }
        if !(0..=MAX_BILLED).contains(&self.paid) || (self.total < 0 && self.paid > 0) {
            return Err(ErrorCode::BillingAmount.at("paid"));
        }
        if self.due < self.day {
            Err(ErrorCode::BillingEarlyDay.at("due").with("expected", self.day))
        } else {
            Ok(())
        }
    }

    /// Its records. It reads nothing, so an earlier record of the same batch may create the customer.
    pub fn changes(&self, us: &Party) -> Result<Vec<Change>> {
        self.check()?;
        let number = check_text(&self.number, 1, 60, "number")?;
        let invoice = SubjectType::Invoice.subject(us, &number);
        let invoice = invoice.map_err(|_| UserError::relayed("shared.subject-long").at("number"))?;
        let billed = Billed {
            day: self.day.to_string(),
            currency: self.currency.clone(),
            adjustment: self.total,
            opening: true,
            ..Billed::default()
        };
        let mut fields = billed_fields(BILLED_FIELD, &billed);
        fields.extend(self.note.iter().map(|note| (PARTNER_NOTE.to_owned(), json!(note))));
        let record = Invoiced {
            number,
            order: None,
            more_orders: None,
            opening: Some(true),
            buyer: Some(self.customer.clone()),
            due: days::end_of(self.due)?,
            after_departure: None,
            payment_period: None,
        };
        let mut changes = vec![(Payload::Invoiced(record), fields)];
        // The ledger holds an old credit note as an invoice with a negative total. Nobody owes us anything on it, so it
        // is settled at once.
        if self.paid > 0 || self.total < 0 {
            let day = self.paid_on.map_or(self.day, |paid_on| paid_on.max(self.day));
            let confirmed = PaymentConfirmed {
                invoice,
                payment: None,
                whole: self.paid >= self.total,
                at: days::start_of(day)?,
            };
            // A credit note is settled without any money.
            let mut fields = PrivateValues::new();
            if self.paid > 0 {
                let transfer = BankTransfer {
                    day: day.to_string(),
                    ..BankTransfer::default()
                };
                fields = amount_field(self.paid, &self.currency);
                fields.insert(TRANSFER_FIELD.to_owned(), json!(transfer));
            }
            changes.push((Payload::PaymentConfirmed(confirmed), fields));
        }
        Ok(changes)
    }
}
