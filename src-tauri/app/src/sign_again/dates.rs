//! Keeps the dates of a copy where the rules allow it, and otherwise moves them as little as possible.

use super::original::Original;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::Payload;
use trade::marketplace::dates::{invoices_are_dated, payment_period};
use trade::sales::query::TERMS_FIELD;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::records::compose::{Composer, SaltedFields};

/// The time that a copy is given to reach a validator.
const SENDING_MILLIS: i64 = 60 * 60 * 1000;

/// Returns the new day if a date has to move. `entered` are the orders that rejected records enter for partners.
pub(super) fn adjust(
    workspace: &Workspace,
    composer: &Composer<'_>,
    entered: &BTreeSet<&Subject>,
    original: &Original,
    payload: &mut Payload,
) -> Result<Option<NaiveDate>> {
    let record = original.record();
    let now = workspace.clock.now();
    let is_ordered = record.subjects().iter().any(|subject| entered.contains(subject));
    match (payload, invoices_are_dated(workspace)) {
        (Payload::Invoiced(invoice), true) => {
            // It may have been signed before the switch of rules.
            let period = payment_period(invoice, record.claimed(), |order| composer.state(order))?;
            invoice.payment_period = invoice.payment_period.or(period);
            Ok(None)
        }
        (Payload::Invoiced(invoice), false) => {
            let period = payment_period(invoice, now, |order| composer.state(order))?;
            period.map_or(Ok(None), |period| postpone(&mut invoice.due, period.end()))
        }
        (Payload::QuotationIssued(quotation), false) if is_ordered => postpone(&mut quotation.until, now),
        (Payload::Quoted(quotation), false) if is_ordered => postpone(&mut quotation.until, now),
        _ => Ok(None),
    }
}

/// Gives the copy of a quotation or order the date of its original.
pub(super) fn keep_order_date(original: &Original, fields: &mut SaltedFields) {
    if !matches!(
        original.payload,
        Payload::Quoted(_) | Payload::QuotationIssued(_) | Payload::Ordered(_) | Payload::OrderEntered(_)
    ) {
        return;
    }
    let terms = fields.iter_mut().find(|(name, ..)| name == TERMS_FIELD);
    if let Some(Value::Object(terms)) = terms.and_then(|(.., field)| field.get_mut("value")) {
        terms.entry("ordered").or_insert(json!(original.record().claimed()));
    }
}

fn postpone(deadline: &mut Time, earliest: Time) -> Result<Option<NaiveDate>> {
    if *deadline > earliest {
        return Ok(None);
    }
    let day = days::day_of(earliest.plus_millis(SENDING_MILLIS));
    *deadline = days::end_of(day)?;
    Ok(Some(day))
}
