//! Forwards the prices and payments of goods with their declaration, as an enclosed invoice would (Implementing
//! Regulation (EU) 2015/2447, Article 145), so that the authority can detect undervaluation. The field is derived and
//! cannot be edited.

use super::trade_documents::{parse_record_id, shipment_orders};
use base::error::Result;
use ledger::{Hash, Opening, Subject};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::Payload;
use systems::view::{FilingView, OrderView};
use trade::billing::query::invoice::{AMOUNT_FIELD, BILLED_FIELD, forwarded_billed};
use trade::billing::types::Billed;
use trade::papers::consignment::values::invoices_of;
use trade::sales::query::TERMS_FIELD;
use trade::sales::types::OrderTerms;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;
use workspace::records::compose::PrivateValues;
use workspace::records::private::{self, ENCLOSED_FIELD, read_private_field};

/// Maximum openings that fit in one field.
const MAX_OPENINGS: usize = 48;
/// Bytes of the enclosed invoices, which leave the rest of the field to the prices.
const MAX_INVOICE_BYTES: usize = 32 * 1024;

/// Whether an order's terms state VAT or free goods, without which its prices do not give the customs value.
fn changes_values(opening: &Opening) -> bool {
    let terms = opening.value.get("value").filter(|_| opening.name == TERMS_FIELD);
    let pricing = terms.and_then(|terms| OrderTerms::deserialize(terms).ok()?.pricing);
    pricing.is_some_and(|pricing| pricing.vat.is_some() || pricing.lines.iter().any(|line| line.free))
}

/// The shipment's invoices, if they depart from the prices of its orders. One that also bills other orders stays private.
fn invoice_openings(workspace: &Workspace, shipment: &Subject, orders: &[OrderView]) -> Result<Vec<Value>> {
    let mut invoices = if_here(invoices_of(&PendingView::new(workspace), shipment))?.unwrap_or_default();
    invoices.retain(|invoice| {
        let mut billed_orders = invoice.more_orders.iter().chain([&invoice.order]);
        billed_orders.all(|billed| orders.iter().any(|order| order.subject == *billed))
    });
    let mut billed = invoices.iter().filter_map(|invoice| invoice.billed.as_ref());
    if !billed.any(|billed| billed.adjustment != 0 || billed.parts.iter().any(|part| part.repriced)) {
        return Ok(Vec::new());
    }
    let mut texts = Vec::new();
    for record in invoices.iter().filter_map(|invoice| parse_record_id(&invoice.record)) {
        let mut openings = private::readable_openings(workspace, &record)?;
        openings.retain(|opening| opening.name == AMOUNT_FIELD || opening.name == BILLED_FIELD);
        texts.extend(openings.iter().map(|opening| json!(opening).to_string()));
    }
    if texts.iter().map(String::len).sum::<usize>() > MAX_INVOICE_BYTES {
        return Ok(Vec::new());
    }
    Ok(texts.into_iter().map(Value::String).collect())
}

/// Derives the private field of a declaration to an authority; empty if the prices are not disclosed to the declarant.
pub(crate) fn derived_private_fields(workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
    let shipment = match payload {
        Payload::FilingMade(record) if record.declaration.authority.is_some() => Some(record.shipment.clone()),
        Payload::FilingAmended(record) if record.declaration.authority.is_some() => {
            let entry = workspace.node.pending_entry(&record.filing)?;
            entry.and_then(|entry| Some(entry.state.filing()?.shipment.clone()))
        }
        _ => None,
    };
    let Some(shipment) = shipment else {
        return Ok(PrivateValues::new());
    };
    let orders = shipment_orders(&PendingView::new(workspace), &shipment)?;
    let payments = orders
        .iter()
        .flat_map(|order| &order.invoices)
        .flat_map(|invoice| &invoice.payments);
    let records = orders
        .iter()
        .map(|order| &order.prices)
        .chain(payments.map(|payment| &payment.record));
    let mut openings = Vec::new();
    for record in records
        .filter_map(|record| parse_record_id(record.as_deref()?))
        .take(MAX_OPENINGS)
    {
        let own = private::readable_openings(workspace, &record)?.into_iter();
        openings.extend(
            own.filter(|opening| matches!(opening.name.as_str(), "prices" | "amount") || changes_values(opening)),
        );
    }
    let mut openings = Vec::from_iter(openings.iter().map(|opening| json!(opening)));
    openings.extend(invoice_openings(workspace, &shipment, &orders)?);
    Ok(PrivateValues::from_iter(
        (!openings.is_empty()).then(|| (ENCLOSED_FIELD.to_owned(), json!(openings))),
    ))
}

/// Private fields of other records that came with a declaration.
#[derive(Default, Deserialize)]
pub(crate) struct EnclosedFields(BTreeMap<Hash, PrivateValues>);

impl EnclosedFields {
    /// Loads them from all versions of a filing, since an amendment does not revoke a disclosure.
    pub(super) fn for_filing(workspace: &Workspace, filing: &FilingView) -> Result<Self> {
        let mut all = Self::default();
        for record in filing
            .versions
            .iter()
            .filter_map(|version| parse_record_id(&version.record))
        {
            // An invoice that an amendment leaves out was credited, which customs cannot read.
            all.0.retain(|_, fields| !fields.contains_key(BILLED_FIELD));
            all.0.extend(
                read_private_field::<Self>(workspace, &record, ENCLOSED_FIELD)?
                    .unwrap_or_default()
                    .0,
            );
        }
        Ok(all)
    }

    /// What the standing invoices of these orders bill, as far as we know that only from the declaration.
    pub(super) fn invoices(&self, workspace: &Workspace, orders: &[OrderView]) -> Result<Vec<Billed>> {
        let mut found = Vec::new();
        for (record, fields) in self.0.iter().filter(|(_, fields)| fields.contains_key(BILLED_FIELD)) {
            let mut invoices = orders.iter().flat_map(|order| &order.invoices);
            let stands = invoices.any(|invoice| !invoice.void && parse_record_id(&invoice.record) == Some(*record));
            if stands && read_private_field::<Value>(workspace, record, BILLED_FIELD)?.is_none() {
                found.extend(forwarded_billed(fields.clone()));
            }
        }
        Ok(found)
    }

    /// Reads a private field that was forwarded this way or disclosed to us directly.
    pub(crate) fn read<T: DeserializeOwned>(
        &self,
        workspace: &Workspace,
        record: &Hash,
        name: &str,
    ) -> Result<Option<T>> {
        match self.0.get(record).and_then(|fields| fields.get(name)) {
            Some(value) => Ok(T::deserialize(value).ok()),
            None => read_private_field(workspace, record, name),
        }
    }
}
