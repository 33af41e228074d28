//! Forwards the prices and payments of goods with their declaration, as an enclosed invoice would (Implementing
//! Regulation (EU) 2015/2447, Article 145), so that the authority can detect undervaluation. The field is derived and
//! cannot be edited.
//!
//! A record holds only a salted hash of a private field. An *opening* is the value with its salt, so customs can check
//! a forwarded price against the signed order or invoice.

use super::filings::shipment_orders;
use base::error::Result;
use ledger::{Hash, Subject};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::view::{FilingView, OrderView};
use trade::billing::query::invoice::{AMOUNT_FIELD, BILLED_FIELD, forwarded_billed};
use trade::billing::types::Billed;
use trade::orders::query::TERMS_FIELD;
use trade::orders::types::OrderTerms;
use trade::papers::consignment::values::invoices_of;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::records::pieces::field_of;
use workspace::records::private::{self, ENCLOSED_FIELD, read_private_field};
use workspace::signing::types::SigningEffect;

/// Eight of a record's 32 private fields, which leaves the others to the declaration and its attachments.
const MAX_BYTES: usize = 470_000;

/// What goes with a declaration.
#[derive(Default)]
struct Enclosure {
    openings: Vec<Value>,
    bytes: usize,
    /// The numbers of the orders and invoices that customs need and do not get.
    left_out: BTreeSet<String>,
}

impl Enclosure {
    /// Adds all openings of the document with this number, or none if they do not fit: a part would give wrong values.
    fn add(&mut self, openings: Vec<Value>, number: &str) {
        // A large field is stored as JSON text, and so escaped once more.
        let bytes: usize = openings
            .iter()
            .map(|one| json!(one.to_string()).to_string().len())
            .sum();
        if self.bytes + bytes > MAX_BYTES {
            self.left_out.insert(number.to_owned());
        } else {
            self.bytes += bytes;
            self.openings.extend(openings);
        }
    }

    fn add_prices(&mut self, workspace: &Workspace, order: &OrderView) -> Result<()> {
        let Some(record) = order.prices.as_deref().and_then(parse_record_id) else {
            return Ok(());
        };
        let terms: Option<OrderTerms> = read_private_field(workspace, &record, TERMS_FIELD)?;
        let pricing = terms.and_then(|terms| terms.pricing);
        let mut fields = vec!["prices"];
        // With VAT or free goods, the prices alone do not give the customs value.
        if pricing.is_some_and(|pricing| pricing.vat.is_some() || pricing.lines.iter().any(|line| line.free)) {
            fields.push(TERMS_FIELD);
        }
        self.add(openings_of(workspace, &record, &fields)?, &order.number);
        Ok(())
    }

    fn add_payments(&mut self, workspace: &Workspace, order: &OrderView) -> Result<()> {
        let payments = order.invoices.iter().flat_map(|invoice| &invoice.payments);
        let mut openings = Vec::new();
        for record in payments.filter_map(|payment| parse_record_id(payment.record.as_deref()?)) {
            openings.extend(openings_of(workspace, &record, &[AMOUNT_FIELD])?);
        }
        self.add(openings, &order.number);
        Ok(())
    }

    /// Adds the invoices if they depart from the orders' prices. One that also bills other orders stays private.
    fn add_invoices(&mut self, workspace: &Workspace, shipment: &Subject, orders: &[OrderView]) -> Result<()> {
        let invoices = if_on_this_device(invoices_of(&workspace.pending(), shipment))?.unwrap_or_default();
        let mut billed = invoices.iter().filter_map(|invoice| invoice.billed.as_ref());
        let departs = billed.any(|billed| billed.adjustment != 0 || billed.parts.iter().any(|part| part.repriced));
        // Customs learn from the order whether an invoice is void, so an invoice without an order must be attached.
        if !departs && invoices.iter().all(|invoice| invoice.order.is_some()) {
            return Ok(());
        }
        for invoice in &invoices {
            let is_shipped = |billed: &Subject| orders.iter().any(|order| order.subject == *billed);
            let is_of_shipment = invoice.order.is_some() && invoice.orders().all(is_shipped);
            let Some(record) = parse_record_id(&invoice.record).filter(|_| is_of_shipment) else {
                self.left_out.insert(invoice.number.clone());
                continue;
            };
            let openings = openings_of(workspace, &record, &[AMOUNT_FIELD, BILLED_FIELD])?;
            // An invoice's openings are enclosed as JSON text, unlike those of prices and payments.
            let texts = openings.iter().map(|opening| Value::String(opening.to_string()));
            self.add(texts.collect(), &invoice.number);
        }
        Ok(())
    }
}

/// Parses a record id as it appears in a view.
pub(crate) fn parse_record_id(record: &str) -> Option<Hash> {
    record.parse().ok()
}

/// The openings of these fields of a record, with the pieces of large ones.
fn openings_of(workspace: &Workspace, record: &Hash, fields: &[&str]) -> Result<Vec<Value>> {
    let mut openings = private::readable_openings(workspace, record)?;
    openings.retain(|opening| fields.contains(&field_of(&opening.name)));
    Ok(openings.iter().map(|opening| json!(opening)).collect())
}

/// Empty unless the payload is a declaration to an authority, and the prices are disclosed to the declarant.
fn enclosure(workspace: &Workspace, payload: &Payload) -> Result<Enclosure> {
    let mut enclosure = Enclosure::default();
    let shipment = match payload {
        Payload::FilingMade(record) if record.declaration.authority.is_some() => Some(record.shipment.clone()),
        Payload::FilingAmended(record) if record.declaration.authority.is_some() => {
            let entry = workspace.pending().entry(&record.filing)?;
            entry.and_then(|entry| Some(entry.state.filing()?.shipment.clone()))
        }
        _ => None,
    };
    let Some(shipment) = shipment else {
        return Ok(enclosure);
    };
    let orders = shipment_orders(&workspace.pending(), &shipment)?;
    for order in &orders {
        enclosure.add_prices(workspace, order)?;
    }
    for order in &orders {
        enclosure.add_payments(workspace, order)?;
    }
    enclosure.add_invoices(workspace, &shipment, &orders)?;
    Ok(enclosure)
}

/// Names the documents that the declarant has to attach.
pub(super) fn omission_warning(workspace: &Workspace, payload: &Payload) -> Result<Option<SigningEffect>> {
    let numbers = Vec::from_iter(enclosure(workspace, payload)?.left_out).join(", ");
    Ok((!numbers.is_empty()).then(|| effect_message("consequence.not-enclosed", []).with_value("numbers", numbers)))
}

/// Derives the private field of a declaration.
pub(crate) fn derived_private_fields(workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
    let openings = enclosure(workspace, payload)?.openings;
    if openings.is_empty() {
        return Ok(PrivateValues::new());
    }
    Ok(PrivateValues::from([(ENCLOSED_FIELD.to_owned(), json!(openings))]))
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
            let enclosed: Option<Self> = read_private_field(workspace, &record, ENCLOSED_FIELD)?;
            all.0.extend(enclosed.unwrap_or_default().0);
        }
        Ok(all)
    }

    /// The billed goods of the enclosed invoices of these orders, except invoices that are void or that we can read
    /// directly.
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
