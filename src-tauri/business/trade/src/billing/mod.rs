//! Reads invoices and credit notes, and makes payments and bank accounts (protocol section 32).

pub(crate) mod bank_accounts;
pub(crate) mod billed;
pub mod entries;
pub mod opening;
pub(crate) mod payment;
pub mod query;
pub(crate) mod reminder;
pub mod roles;
pub mod set_off;
pub mod types;
pub mod vat;
pub mod vat_treatment;

pub use payment::payment_changes;
pub use reminder::money_reminder;

use crate::pricing::PricedFee;
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use chrono::NaiveDate;
use ledger::Subject;
use query::invoice::{AMOUNT_FIELD, last_payment_day};
use serde_json::json;
use systems::Payload;
use systems::marketplace::records::PaymentConfirmed;
use systems::shared::goods::{EventTime, LocalText};
use types::{Billed, MAX_BILLED, PaymentLine};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{Change, Declaration};

pub const DETAILS: &[Declaration] = &[Declaration::of::<query::orderless::ShipmentInvoice>()];

/// A fee's wording, or else the name of its kind.
pub(crate) fn fee_name(fee: &PricedFee) -> LocalText {
    let key = format!("sales.fee.{}", json!(fee.kind).as_str().unwrap_or_default());
    let name_in = |language| fee.text.clone().or_else(|| Some(translate(language, &key, &[])));
    LocalText {
        en: name_in(Language::En),
        zh: name_in(Language::Zh),
        de: name_in(Language::De),
    }
}

/// Checks an amount that may be zero.
pub fn check_amount(amount: Option<i64>, field: &str) -> Result<Option<i64>> {
    match amount {
        Some(amount) if !(0..=MAX_BILLED).contains(&amount) => Err(ErrorCode::BillingAmount.at(field)),
        _ => Ok(amount),
    }
}

/// Trims a line of text and checks its length.
pub fn check_text(text: &str, least: usize, most: usize, field: &str) -> Result<String> {
    let text = text.trim();
    if !(least..=most).contains(&text.chars().count()) || text.contains(char::is_control) {
        return Err(ErrorCode::BillingText.at(field).with("least", least).with("most", most));
    }
    Ok(text.to_owned())
}

/// The day that was entered, or else today.
pub(crate) fn day_or_today(workspace: &Workspace, day: Option<&str>) -> Result<NaiveDate> {
    day.map_or_else(|| Ok(days::today(workspace)), |day| days::parse_day(day, "day"))
}

fn amount_field(amount: i64, currency: &str) -> PrivateValues {
    [(
        AMOUNT_FIELD.to_owned(),
        json!({ "amount": amount, "currency": currency }),
    )]
    .into()
}

/// The private fields of an invoice or credit note.
pub(crate) fn billed_fields(name: &str, billed: &Billed) -> PrivateValues {
    let mut fields = amount_field(billed.payable(), &billed.currency);
    fields.insert(name.to_owned(), json!(billed));
    fields
}

/// The time to state in the confirmation of `amount`, received on `day` after the earlier `payments`.
///
/// A confirmation that settles the invoice (`is_whole`) bears the day on which the last money arrived, because
/// contracts and credit scores read that time as the day of payment.
pub fn confirmation_time(payments: &[PaymentLine], day: NaiveDate, amount: i64, is_whole: bool) -> Result<EventTime> {
    if !is_whole {
        return days::start_of(day);
    }
    let paid_on = last_payment_day(payments).max((amount > 0).then_some(day));
    days::start_of(paid_on.unwrap_or(day))
}

/// The record that closes an invoice of which nothing is left to pay after these payments.
pub fn settlement(workspace: &Workspace, invoice: &Subject, payments: &[PaymentLine]) -> Result<Change> {
    let confirmed = PaymentConfirmed {
        invoice: invoice.clone(),
        payment: None,
        whole: true,
        at: confirmation_time(payments, days::today(workspace), 0, true)?,
    };
    Ok((Payload::PaymentConfirmed(confirmed), PrivateValues::new()))
}
