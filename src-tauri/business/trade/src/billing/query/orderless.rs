//! Links a shipment without an order to its invoices. No record of the ledger names both.

use super::read_invoice;
use crate::billing::types::InvoiceSheet;
use crate::shipments::goods_issue::IssuedFor;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::annotation::{Annotation, notes_subject};
use systems::{Payload, SubjectType};
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;
use workspace::records::details::{Details, DetailsReader, Merge};
use workspace::records::private::read_private_field;

/// The number of an invoice of ours for the shipment.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct ShipmentInvoice(pub String);

impl Details for ShipmentInvoice {
    const NAME: &'static str = "shipment_invoice";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    // A shipment may have several invoices, so no version replaces another.
    const MERGE: Merge = Merge::EveryVersion;
}

/// Our invoices for a shipment without an order, oldest first. Cancelled ones are left out.
pub(crate) fn invoices(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<InvoiceSheet>> {
    let workspace = pending.workspace;
    let us = workspace.party();
    let mut found = Vec::<InvoiceSheet>::new();
    for decoded in pending.history(&notes_subject(&us, shipment, false))? {
        let record = &decoded.stored.record;
        if record.commits().iter().any(|field| field.name == ShipmentInvoice::NAME)
            && let Some(number) = read_private_field::<String>(workspace, &record.id(), ShipmentInvoice::NAME)?
            && found.iter().all(|known| known.number != number)
            && let Ok(invoice) = SubjectType::Invoice.subject(&us, &number)
            && pending.state(&invoice)?.is_some()
        {
            found.push(read_invoice(pending, &invoice)?);
        }
    }
    // The link holds only a number, which a colleague's invoice for another shipment may have taken first.
    found.retain(|sheet| {
        let billed = sheet.billed.as_ref();
        billed.is_none_or(|billed| billed.shipment.as_deref() == Some(shipment.as_str()))
    });
    // A shipment that was booked for an existing invoice names that invoice itself.
    if let Some(IssuedFor(invoice)) = if_on_this_device(DetailsReader::sharing(pending)?.read(shipment))?.flatten() {
        found.insert(0, read_invoice(pending, &invoice)?);
    }
    found.retain(|sheet| !sheet.cancelled);
    Ok(found)
}
