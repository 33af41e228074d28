//! Previews the effects of signing a record (costs, proceeds and deadlines) from the current state and the private
//! fields we can read.

use super::marketplace::actions;
use super::pdf_data::read_private_field;
use super::{contracts, credit, customs};
use crate::api::{SigningEffect, View};
use crate::core::workspace::Workspace;
use crate::error::UserError;
use crate::features::detail;
use crate::records::compose::PrivateValues;
use ledger::{Hash, Party, Subject, Time};
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use systems::shared::money::{Money, Prices};
use systems::view::{InvoiceView, OrderView};
use systems::{Payload, State};

/// Collects each system's preview of a payload. `private` holds the fields that `us` is about to disclose.
pub(crate) fn preview_effects(
    workspace: &Workspace,
    us: &Party,
    payload: &Payload,
    private: Option<&PrivateValues>,
) -> Result<Vec<SigningEffect>, UserError> {
    let previews = [
        actions::preview_effects(workspace, us, payload, private)?,
        contracts::signing_effects(workspace, us, payload, private)?,
        credit::signing_effects(workspace, us, payload)?,
        customs::signing_effects(workspace, payload, private)?,
        past_delivery_warning(workspace, payload)?,
    ];
    Ok(previews.concat())
}

/// Warns of a delivery date in the past. It is allowed, because trades are often recorded afterwards.
fn past_delivery_warning(workspace: &Workspace, payload: &Payload) -> Result<Vec<SigningEffect>, UserError> {
    let by = match payload {
        Payload::Quoted(record) => Some(record.delivery.by),
        Payload::Ordered(record) => Some(record.delivery.by),
        Payload::OrderAccepted(record) => {
            load_order(workspace, &record.order)?.and_then(|order| Some(order.delivery?.by))
        }
        Payload::ContractOffered(record) => Some(record.by),
        Payload::ContractAccepted(record) => {
            let entry = workspace.node.pending_entry(&record.contract)?;
            match entry.as_ref().map(|entry| &*entry.state) {
                Some(State::Contract(contract)) => Some(contract.by),
                _ => None,
            }
        }
        _ => None,
    };
    let past = by.filter(|by| *by < workspace.clock.now());
    let warning = past.map(|by| effect_message("consequence.delivery-past", []).with_time("by", by));
    Ok(warning.into_iter().collect())
}

/// The prices among the private fields about to be signed.
pub(super) fn entered_prices(private: Option<&PrivateValues>) -> Option<Prices> {
    serde_json::from_value(private?.get("prices")?.clone()).ok()
}

/// Builds a preview message from its key and localised arguments.
pub(super) fn effect_message<const N: usize>(code: &str, values: [(&str, LocalText); N]) -> SigningEffect {
    SigningEffect {
        code: code.to_owned(),
        values: BTreeMap::new(),
        names: BTreeMap::from(values.map(|(name, value)| (name.to_owned(), value))),
    }
}

impl SigningEffect {
    /// Adds a time argument, unformatted: the UI shows it in the reader's time zone.
    pub(super) fn with_time(mut self, name: &str, moment: Time) -> Self {
        self.values.insert(name.to_owned(), moment.to_string());
        self
    }
}

/// Loads an order, including pending records.
pub(super) fn load_order(workspace: &Workspace, subject: &Subject) -> Result<Option<OrderView>, UserError> {
    Ok(match detail::view_with_pending(workspace, subject)? {
        Some(View::Order(order)) => Some(order),
        _ => None,
    })
}

/// The total of an order, which is also the value of its contract.
pub(super) fn prices_total(prices: Prices) -> Money {
    Money {
        amount: prices.total(),
        currency: prices.currency,
    }
}

/// The total of an order, if its prices are readable.
pub(super) fn order_total(workspace: &Workspace, order: &OrderView) -> Result<Option<Money>, UserError> {
    let record = order.prices.as_ref().and_then(|record| record.parse::<Hash>().ok());
    let Some(record) = record else { return Ok(None) };
    Ok(read_private_field::<Prices>(workspace, &record, "prices")?.map(prices_total))
}

/// Like [`order_total`], for an order given by subject.
pub(super) fn order_total_by_subject(workspace: &Workspace, subject: &Subject) -> Result<Option<Money>, UserError> {
    match load_order(workspace, subject)? {
        Some(order) => order_total(workspace, &order),
        None => Ok(None),
    }
}

/// The amount of an invoice, if it is readable.
pub(super) fn invoice_amount(workspace: &Workspace, invoice: &InvoiceView) -> Result<Option<Money>, UserError> {
    Ok(match invoice.record.parse::<Hash>() {
        Ok(record) => read_private_field(workspace, &record, "amount")?,
        Err(_) => None,
    })
}
