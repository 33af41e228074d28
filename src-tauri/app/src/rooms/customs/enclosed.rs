//! What goods were sold for and what was paid goes with their declaration, as the invoice does on paper (Implementing Regulation (EU)
//! 2015/2447, Article 145): else the authority could not see that too little is declared. Nobody types it, and nobody can change it.

use super::papers::{id, orders};
use crate::compose::Private;
use crate::error::UserError;
use crate::firm::Firm;
use crate::private::{self, ENCLOSED};
use crate::rooms::paper::confided;
use ledger::Hash;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::json;
use std::collections::BTreeMap;
use systems::Payload;
use systems::view::FilingView;

/// Openings in one field, most: so many have room in it.
const MOST: usize = 48;

/// The private field of a declaration to an authority; none where the prices are not open to who declares.
pub(crate) fn made(firm: &Firm, payload: &Payload) -> Result<Private, UserError> {
    let shipment = match payload {
        Payload::FilingMade(record) if record.declaration.authority.is_some() => Some(record.shipment.clone()),
        Payload::FilingAmended(record) if record.declaration.authority.is_some() => {
            let entry = firm.node.expected(&record.filing)?;
            entry.and_then(|entry| Some(entry.state.filing()?.shipment.clone()))
        }
        _ => None,
    };
    let orders = shipment
        .map(|shipment| orders(firm, &shipment))
        .transpose()?
        .unwrap_or_default();
    let payments = orders
        .iter()
        .flat_map(|order| &order.invoices)
        .flat_map(|invoice| &invoice.payments);
    let records = orders
        .iter()
        .map(|order| &order.prices)
        .chain(payments.map(|payment| &payment.record));
    let mut openings = Vec::new();
    for record in records.filter_map(|record| id(record.as_deref()?)).take(MOST) {
        let own = private::openings(firm, &record)?.into_iter();
        openings.extend(own.filter(|opening| matches!(opening.name.as_str(), "prices" | "amount")));
    }
    Ok(Private::from_iter(
        (!openings.is_empty()).then(|| (ENCLOSED.to_owned(), json!(openings))),
    ))
}

/// Private fields of other records that came with a declaration.
#[derive(Default, Deserialize)]
pub(super) struct Enclosed(BTreeMap<Hash, Private>);

impl Enclosed {
    /// With all versions of a filing: what was shown once is not taken back by an amendment.
    pub(super) fn with(firm: &Firm, filing: &FilingView) -> Result<Self, UserError> {
        let mut all = Self::default();
        for record in filing.versions.iter().filter_map(|version| id(&version.record)) {
            all.0
                .extend(confided::<Self>(firm, &record, ENCLOSED)?.unwrap_or_default().0);
        }
        Ok(all)
    }

    /// A private field that came so, or was confided to us.
    pub(super) fn read<T: DeserializeOwned>(
        &self,
        firm: &Firm,
        record: &Hash,
        name: &str,
    ) -> Result<Option<T>, UserError> {
        match self.0.get(record).and_then(|fields| fields.get(name)) {
            Some(value) => Ok(T::deserialize(value).ok()),
            None => confided(firm, record, name),
        }
    }
}
