//! What a signature costs, brings and sets running, in money and days, said before it is given: of what stands, and of what is open to us.

use super::paper::confided;
use super::{contracts, credit, customs, orders};
use crate::call::{Consequence, View};
use crate::compose::Private;
use crate::detail;
use crate::error::UserError;
use crate::firm::Firm;
use ledger::{Hash, Party, Subject, Time};
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use systems::shared::money::{Money, Prices};
use systems::view::{InvoiceView, OrderView};
use systems::{Payload, State};

/// What each room says of its own records. `private` are the fields that `us` is about to confide.
pub(crate) fn follows(
    firm: &Firm,
    us: &Party,
    payload: &Payload,
    private: Option<&Private>,
) -> Result<Vec<Consequence>, UserError> {
    let rooms = [
        orders::follows(firm, us, payload, private)?,
        contracts::follows(firm, us, payload, private)?,
        credit::follows(firm, us, payload)?,
        customs::follows(firm, payload, private)?,
        overdue(firm, payload)?,
    ];
    Ok(rooms.concat())
}

/// A day of delivery that is past is allowed, as trade is often written down afterwards; but nobody is to agree to it unawares.
fn overdue(firm: &Firm, payload: &Payload) -> Result<Vec<Consequence>, UserError> {
    let by = match payload {
        Payload::Quoted(record) => Some(record.delivery.by),
        Payload::Ordered(record) => Some(record.delivery.by),
        Payload::OrderAccepted(record) => order(firm, &record.order)?.and_then(|order| Some(order.delivery?.by)),
        Payload::ContractOffered(record) => Some(record.by),
        Payload::ContractAccepted(record) => {
            let entry = firm.node.expected(&record.contract)?;
            match entry.as_ref().map(|entry| &*entry.state) {
                Some(State::Contract(contract)) => Some(contract.by),
                _ => None,
            }
        }
        _ => None,
    };
    let past = by.filter(|by| *by < firm.clock.now());
    let told = past.map(|by| line("consequence.delivery-past", []).at("by", by));
    Ok(told.into_iter().collect())
}

/// The prices that are about to be confided.
pub(super) fn typed(private: Option<&Private>) -> Option<Prices> {
    serde_json::from_value(private?.get("prices")?.clone()).ok()
}

/// A sentence with its values in every language.
pub(super) fn line<const N: usize>(code: &str, values: [(&str, LocalText); N]) -> Consequence {
    Consequence {
        code: code.to_owned(),
        values: BTreeMap::new(),
        names: BTreeMap::from(values.map(|(name, value)| (name.to_owned(), value))),
    }
}

impl Consequence {
    /// The same with a moment. It is passed as it is: the screen tells it by the reader's clock.
    pub(super) fn at(mut self, name: &str, moment: Time) -> Self {
        self.values.insert(name.to_owned(), moment.to_string());
        self
    }
}

/// An order, also one that is signed and not confirmed yet.
pub(super) fn order(firm: &Firm, subject: &Subject) -> Result<Option<OrderView>, UserError> {
    Ok(match detail::view_ahead(firm, subject)? {
        Some(View::Order(order)) => Some(order),
        _ => None,
    })
}

/// What is to be paid for all of an order: the value of its contract.
pub(super) fn total(prices: Prices) -> Money {
    Money {
        amount: prices.total(),
        currency: prices.currency,
    }
}

/// The same, where the prices are open to us.
pub(super) fn price(firm: &Firm, order: &OrderView) -> Result<Option<Money>, UserError> {
    let record = order.prices.as_ref().and_then(|record| record.parse::<Hash>().ok());
    let Some(record) = record else { return Ok(None) };
    Ok(confided::<Prices>(firm, &record, "prices")?.map(total))
}

/// The same, of an order that is only named.
pub(super) fn worth(firm: &Firm, subject: &Subject) -> Result<Option<Money>, UserError> {
    match order(firm, subject)? {
        Some(order) => price(firm, &order),
        None => Ok(None),
    }
}

/// What an invoice asks for, where that is open to us.
pub(super) fn billed(firm: &Firm, invoice: &InvoiceView) -> Result<Option<Money>, UserError> {
    Ok(match invoice.record.parse::<Hash>() {
        Ok(record) => confided(firm, &record, "amount")?,
        Err(_) => None,
    })
}
