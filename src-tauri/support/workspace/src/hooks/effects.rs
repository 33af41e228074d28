//! Builds the messages of a sign preview, and reads the private amounts that they mention.

use crate::open_ledger::Workspace;
use crate::query::names;
use crate::query::view_types::View;
use crate::records::compose::PrivateValues;
use crate::records::private::read_private_field;
use crate::signing::types::SigningEffect;
use base::error::Result;
use ledger::{Hash, Subject, Time};
use std::collections::BTreeMap;
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::{Money, Prices};
use systems::view::{InvoiceView, OrderView};

/// The prices among the private fields about to be signed.
pub fn entered_prices(private: Option<&PrivateValues>) -> Option<Prices> {
    base::json::from_value(private?.get("prices")?.clone()).ok()
}

/// Builds a preview message from its key and localised arguments.
pub fn effect_message<const N: usize>(code: &str, values: [(&str, LocalText); N]) -> SigningEffect {
    SigningEffect {
        code: code.to_owned(),
        values: BTreeMap::new(),
        names: BTreeMap::from(values.map(|(name, value)| (name.to_owned(), value))),
    }
}

/// A message about a party, which is named in `party`.
pub fn party_effect(workspace: &Workspace, code: &str, who: &PartyRef) -> Result<SigningEffect> {
    Ok(effect_message(code, [("party", names::display_name(workspace, who)?)]))
}

/// Warns of a delivery date in the past. It is allowed, because trades are often recorded afterwards.
pub fn past_delivery_warning(workspace: &Workspace, by: Time) -> Option<SigningEffect> {
    (by < workspace.clock.now()).then(|| effect_message("consequence.delivery-past", []).with_value("by", by))
}

impl SigningEffect {
    /// Adds an argument that is the same in all languages.
    pub fn with_value(mut self, name: &str, value: impl ToString) -> Self {
        self.values.insert(name.to_owned(), value.to_string());
        self
    }
}

/// Loads an order, including pending records.
pub fn load_order(workspace: &Workspace, subject: &Subject) -> Result<Option<OrderView>> {
    Ok(match workspace.pending().view(subject)? {
        Some(View::Order(order)) => Some(order),
        _ => None,
    })
}

/// The total of an order, which is also the value of its contract.
pub fn prices_total(prices: Prices) -> Money {
    Money {
        amount: prices.total(),
        currency: prices.currency,
    }
}

/// The total of an order, if its prices are readable.
pub fn order_total(workspace: &Workspace, order: &OrderView) -> Result<Option<Money>> {
    let record = order.prices.as_ref().and_then(|record| record.parse::<Hash>().ok());
    let Some(record) = record else { return Ok(None) };
    Ok(read_private_field::<Prices>(workspace, &record, "prices")?.map(prices_total))
}

/// Like [`order_total`], for an order given by subject.
pub fn order_total_by_subject(workspace: &Workspace, subject: &Subject) -> Result<Option<Money>> {
    load_order(workspace, subject)?.map_or(Ok(None), |order| order_total(workspace, &order))
}

/// The amount of an invoice, if it is readable.
pub fn invoice_amount(workspace: &Workspace, invoice: &InvoiceView) -> Result<Option<Money>> {
    Ok(match invoice.record.parse::<Hash>() {
        Ok(record) => read_private_field(workspace, &record, "amount")?,
        Err(_) => None,
    })
}

/// The order that a contract belongs to.
pub fn contract_order(workspace: &Workspace, contract: &Subject) -> Result<Option<Subject>> {
    let state = workspace.pending().state(contract)?;
    Ok(state.and_then(|state| Some(state.contract()?.order.clone())))
}
