//! Keeps the dates of an original in its copy.

use super::original::Original;
use base::error::Result;
use serde_json::{Value, json};
use systems::Payload;
use trade::marketplace::dates::payment_period;
use trade::orders::query::TERMS_FIELD;
use workspace::records::compose::{Composer, SaltedFields};

/// Counts an invoice's payment period from its first signing, if a rule set of that time left it unstated.
pub(super) fn keep_invoice_date(composer: &Composer<'_>, original: &Original, payload: &mut Payload) -> Result<()> {
    if let Payload::Invoiced(invoice) = payload {
        let period = payment_period(invoice, original.record().claimed(), |order| composer.state(order))?;
        invoice.payment_period = invoice.payment_period.or(period);
    }
    Ok(())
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
