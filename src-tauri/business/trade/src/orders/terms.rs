//! Validates the terms of orders and customers, which are private, so that validators cannot check them.

use super::payment_terms::schedule::{MAX_INSTALMENTS, MAX_PAYMENT_DAYS, is_valid_schedule};
use super::types::{CustomerTerms, Instalment, NamedAddress, OrderTerms};
use crate::checks::{check_currency, check_text, out_of_bounds};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change};

/// Delivery addresses of a customer, and its notify parties.
pub(crate) const MAX_ADDRESSES: usize = 20;
const MAX_PAYMENT_TEXT: usize = 2_000;
const LANGUAGES: [&str; 3] = ["en", "zh", "de"];

/// The record that replaces our terms for a party or partner.
pub fn terms_change(workspace: &Workspace, customer: &Subject, terms: &CustomerTerms) -> Result<Change> {
    if let Some(currency) = &terms.currency {
        check_currency(currency)?;
    }
    check_schedule(terms.schedule.as_deref())?;
    check_text(terms.payment_text.as_deref(), MAX_PAYMENT_TEXT, "payment_text")?;
    check_language(terms.language.as_deref())?;
    check_text(terms.place.as_ref().map(|place| place.name.as_str()), 100, "place")?;
    check_text(terms.tax_number.as_deref(), 60, "tax_number")?;
    check_text(terms.price_list.as_deref(), 60, "price_list")?;
    check_text(terms.bank_account.as_deref(), 100, "bank_account")?;
    for (field, addresses) in [("ship_to", &terms.ship_to), ("notify", &terms.notify)] {
        let addresses = addresses.as_deref().unwrap_or_default();
        if addresses.len() > MAX_ADDRESSES {
            return Err(out_of_bounds("shared.list-length", field, 0, MAX_ADDRESSES));
        }
        for (index, address) in addresses.iter().enumerate() {
            check_address(Some(address), &format!("{field}.{index}"))?;
        }
    }
    details::change(workspace, customer, terms)
}

pub(crate) fn check_order_terms(terms: &OrderTerms) -> Result<()> {
    check_schedule(terms.schedule.as_deref())?;
    check_text(terms.payment_text.as_deref(), MAX_PAYMENT_TEXT, "payment_text")?;
    check_language(terms.language.as_deref())?;
    check_text(terms.reference.as_deref(), 60, "reference")?;
    check_text(terms.bank_account.as_deref(), 100, "bank_account")?;
    check_text(terms.letter_of_credit.as_deref(), 60, "letter_of_credit")?;
    check_text(terms.consignee.as_deref(), 200, "consignee")?;
    check_address(terms.ship_to.as_ref(), "ship_to")?;
    check_address(terms.notify.as_ref(), "notify")
}

fn check_schedule(schedule: Option<&[Instalment]>) -> Result<()> {
    if schedule.is_none_or(is_valid_schedule) {
        return Ok(());
    }
    let error = ErrorCode::SalesSchedule.at("schedule");
    Err(error.with("most", MAX_INSTALMENTS).with("days", MAX_PAYMENT_DAYS))
}

fn check_language(language: Option<&str>) -> Result<()> {
    let Some(language) = language else { return Ok(()) };
    // `en+zh` asks for bilingual documents.
    if language.splitn(2, '+').all(|tag| LANGUAGES.contains(&tag)) {
        return Ok(());
    }
    let error = ErrorCode::UnknownChoice.at("language").with("value", language);
    Err(error.with("expected", "en, zh, de, en+zh"))
}

pub(crate) fn check_address(address: Option<&NamedAddress>, field: &str) -> Result<()> {
    let Some(address) = address else { return Ok(()) };
    check_text(Some(&address.name), 200, &format!("{field}.name"))?;
    check_text(Some(&address.address), 300, &format!("{field}.address"))
}
