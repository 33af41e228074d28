//! Recognises and reads the consumer's order that is being derived.

use super::query::entry_of;
use super::read_found;
use super::types::{ConsumerOrder, ShopSale};
use base::error::Result;
use systems::shared::money::Money;
use systems::{HasSubjectType, SubjectType};
use workspace::query::list_types::TradeFacts;
use workspace::read_model::Derivation;

/// The target of `PARCEL_STAGE` for orders whose sale this device cannot read.
pub const UNREADABLE: &str = "unreadable";

/// Whether the subject is a consumer's order. One that cannot be read is left to the derivations that report that.
pub fn is_consumer_order(derivation: &Derivation<'_>) -> bool {
    derivation.subject.is_a(SubjectType::Order)
        && matches!(derivation.found(), Ok(Some(found)) if entry_of(found).is_some())
}

/// The consumer's order that is being derived, if it is one.
pub fn derived_order(derivation: &Derivation<'_>) -> Result<Option<ConsumerOrder>> {
    let Some(found) = derivation.found()? else {
        return Ok(None);
    };
    derivation.read_once(|| read_found(derivation.pending, derivation.subject, found))
}

pub(crate) fn facts_of(sale: &ShopSale) -> TradeFacts {
    TradeFacts {
        date: Some(sale.ordered_on.clone()),
        amount: Some(Money {
            amount: sale.amounts.total,
            currency: sale.currency.clone(),
        }),
        reference: Some(sale.number.clone()),
        ..TradeFacts::default()
    }
}
