//! A shipment as freight: its forwarder, sealed numbers and free time, and what lists show of its containers.

pub mod calls;
pub mod chips;
pub mod delivery;
pub(crate) mod derive;
pub mod facts;
mod free_time;
pub(crate) mod numbers;
pub mod rows;

use base::error::Result;
use ledger::{Party, Subject};
use std::collections::BTreeMap;
use systems::logistics::view::ShipmentView;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, SubjectType};
use trade::packing::dangerous_goods;
use trade::shipments::packing_list;
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::PlanFields;
use workspace::query::timeline::DecodedRecord;
use workspace::reads::if_on_this_device;

/// The private fields of a shipment's plan, with the dangerous goods of its packing. Other subjects have none.
pub fn stated(
    pending: &PendingView<'_>,
    subject: &Subject,
    records: &[DecodedRecord],
) -> Result<BTreeMap<String, String>> {
    if !subject.is_a(SubjectType::Shipment) {
        return Ok(BTreeMap::new());
    }
    let fields = PlanFields::read(pending.workspace, records)?;
    let list = if_on_this_device(packing_list(pending.workspace, subject))?.unwrap_or_default();
    let dangerous = dangerous_goods::on_board(pending, &list, &fields)?;
    let mut stated = fields.all().clone();
    stated.insert("dangerous_goods".to_owned(), dangerous.join(dangerous_goods::SEPARATOR));
    stated.retain(|_, text| !text.is_empty());
    Ok(stated)
}

/// Whether a shipment's plan names this firm as its forwarder.
pub(crate) fn is_forwarder(shipment: &ShipmentView, firm: Party) -> bool {
    let plan = shipment.plan.as_ref();
    plan.is_some_and(|plan| plan.forwarder == Some(PartyRef::Party(firm)))
}
