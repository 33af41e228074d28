//! Tells whether a bought-in lot is still in transit. Such a lot is created as soon as the supplier's file arrives, so
//! that a recall by the supplier finds it.

use super::receipts::Receipts;
use crate::supply_chain::stocks::Stock;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::Annotation;
use systems::shared::goods::Unit;
use systems::shared::stock::uses;
use systems::view::Stage;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::reads::if_on_this_device;
use workspace::records::details::{Details, DetailsReader, Merge};
use workspace::signing::types::SigningEffect;

/// Details about a lot: our shipment that brings it.
#[derive(Serialize, Deserialize)]
pub struct ArrivesIn(pub Subject);

impl Details for ArrivesIn {
    const NAME: &'static str = "arrives_in";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// The shipment that brings a lot, until it is delivered or the lot is received.
pub fn awaited_in(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<Subject>> {
    let Some(ArrivesIn(shipment)) =
        if_on_this_device(DetailsReader::sharing(pending)?.read::<ArrivesIn>(lot))?.flatten()
    else {
        return Ok(None);
    };
    match pending.state(&shipment)?.as_deref() {
        Some(State::Shipment(state)) if !state.is_with_consignee() && state.stage != Stage::Cancelled => {}
        _ => return Ok(None),
    }
    // A goods receipt may precede the delivery on the ledger. One that this computer cannot read counts as none.
    let receipts = if_on_this_device(Receipts::read(pending, &shipment))?;
    let is_received = receipts.is_some_and(|receipts| receipts.names(&Stock::new(lot, None)));
    Ok((!is_received).then_some(shipment))
}

/// The millionths of each lot that the records of a shipment pack into it.
pub fn packed_lots(shipment: &Subject, records: &[DecodedRecord]) -> BTreeMap<Subject, (i64, Unit)> {
    let mut lots = BTreeMap::<Subject, (i64, Unit)>::new();
    for decoded in records {
        if let Payload::Packed(packed) = &decoded.payload
            && packed.shipment == *shipment
        {
            for content in packed.total_contents() {
                let (sum, _) = lots.entry(content.subject).or_insert((0, content.quantity.unit));
                *sum = sum.saturating_add(content.quantity.millionths().unwrap_or_default());
            }
        }
    }
    lots.retain(|goods, _| goods.is_a(SubjectType::Lot));
    lots
}

/// Warns of a record that uses lots in transit. It is not refused: goods may be sold afloat, or their receipt entered
/// late.
pub(crate) fn warnings(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let pending = signing.workspace.pending();
    let mut shipments = BTreeSet::new();
    let taken: BTreeSet<&Subject> = uses(signing.payload).iter().map(|used| used.goods).collect();
    for lot in taken.into_iter().filter(|goods| goods.is_a(SubjectType::Lot)) {
        shipments.extend(awaited_in(&pending, lot)?);
    }
    let warning =
        |shipment| effect_message("consequence.stock-under-way", []).with_value("number", number_of(shipment));
    Ok(shipments.iter().map(warning).collect())
}
