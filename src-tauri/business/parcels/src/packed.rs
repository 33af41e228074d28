//! Reads what was packed for an order, and what its packer must know.

use base::error::Result;
use goods::supply_chain::products::articles::shipped_product;
use ledger::Subject;
use systems::logistics::records::Packed;
use systems::shared::goods::Quantity;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::consumers::types::{Consumer, ConsumerOrder};
use workspace::query::pending::PendingView;

/// What a parcel holds of one lot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParcelContent {
    pub product: Subject,
    pub lot: Subject,
    pub quantity: Quantity,
    /// The shipment that brought the lot, if it is another firm's.
    pub received_in: Option<Subject>,
}

/// Characters of a buyer's note that packer and carrier are shown. The order's page has all.
const MAX_NOTE: usize = 500;

pub(crate) fn short_note(person: &Consumer) -> String {
    let note = &person.note;
    let mut shown: String = note.chars().take(MAX_NOTE).collect();
    if shown.len() < note.len() {
        shown.push('…');
    }
    shown
}

/// What the packer must know of an order: its shipping method and the buyer's note.
pub(crate) fn instructions(order: &ConsumerOrder) -> Option<String> {
    let person = order.consumer.as_ref()?;
    let shown = short_note(person);
    let mut parts = Vec::from_iter(person.shipping_method.clone());
    parts.extend((!shown.is_empty()).then_some(shown));
    (!parts.is_empty()).then(|| parts.join(" · "))
}

/// The packings of an order's parcel, oldest first.
pub(crate) fn packings(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Vec<Packed>> {
    let Some(shipment) = &order.shipment else {
        return Ok(Vec::new());
    };
    let records = pending.find(shipment)?.into_iter().flat_map(|found| found.records);
    let packings = records.filter_map(|decoded| match decoded.payload {
        Payload::Packed(packed) if packed.shipment == *shipment => Some(packed),
        _ => None,
    });
    Ok(packings.collect())
}

/// What was packed for an order; nothing before it is shipped.
pub fn contents(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Vec<ParcelContent>> {
    contents_of(pending, &packings(pending, order)?)
}

pub(crate) fn contents_of(pending: &PendingView<'_>, packings: &[Packed]) -> Result<Vec<ParcelContent>> {
    let mut contents = Vec::new();
    for packed in packings {
        for content in packed.total_contents() {
            let state = pending.state(&content.subject)?;
            let product = state
                .iter()
                .flat_map(|state| state.links())
                .find(|link| link.is_a(SubjectType::Product));
            // Goods that link to no product stand for themselves.
            let product = product.unwrap_or_else(|| content.subject.clone());
            contents.push(ParcelContent {
                product: shipped_product(pending, &packed.shipment, &content, &product)?,
                lot: content.subject,
                quantity: content.quantity,
                received_in: content.received_in,
            });
        }
    }
    Ok(contents)
}
