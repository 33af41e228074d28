//! The packing data that a member gives its forwarder, which can read neither the lots nor the products of a shipment.

use super::amendment::planner_of;
use super::pending::PendingView;
use super::timeline::DecodedRecord;
use crate::reads::if_on_this_device;
use crate::records::details::{Details, DetailsReader, Merge};
use base::error::Result;
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::logistics::plan::plan_of;
use systems::logistics::records::{Cargo, Package};
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::supply_chain::records::Hazard;
use systems::view::ShipmentView;
use systems::{Payload, State, SubjectType};

/// Local store namespace and key of the mark that the firm has named a forwarder in its alliance.
pub const IN_USE: (&str, &str) = ("desk", "has-forwarder");

/// Details about a shipment. They say what a partner file says to a forwarder on another ledger.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Booking {
    /// Another forwarder cannot read these details, and so needs new ones.
    pub forwarder: Option<Party>,
    pub cargo: Option<Cargo>,
    /// By the names of a plan's private fields.
    pub fields: BTreeMap<String, String>,
    /// The gravest recall of any of its goods.
    pub recalled: Option<Hazard>,
}

impl Details for Booking {
    const NAME: &'static str = "booking_data";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Latest;
    const IS_SHARED: bool = true;
}

impl Booking {
    /// None unless we forward the shipment of these records for other firms. It is empty until it has reached us.
    pub fn for_us(pending: &PendingView<'_>, records: &[DecodedRecord]) -> Result<Option<Self>> {
        let us = PartyRef::Party(pending.workspace.party());
        let newest = records.iter().rev().find_map(|record| plan_of(&record.payload));
        let Some((plan, planner)) = newest.zip(planner_of(records)) else {
            return Ok(None);
        };
        let is_our_trade = [&plan.consignor, &plan.consignee, &PartyRef::Party(planner)].contains(&&us);
        if plan.forwarder != Some(us) || is_our_trade {
            return Ok(None);
        }
        let Ok(shipment) = SubjectType::Shipment.subject(&planner, &plan.number) else {
            return Ok(None);
        };
        let stated = if_on_this_device(DetailsReader::sharing(pending)?.read_of(&planner, &shipment))?;
        Ok(Some(stated.flatten().unwrap_or_default()))
    }

    /// The recall that a member has stated of a shipment that we forward for it.
    pub fn recall_stated_to_us(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Hazard>> {
        let us = pending.workspace.party();
        let state = pending.state(shipment)?;
        let is_forwarded = matches!(state.as_deref(), Some(State::Shipment(state)) if state.is_forwarded_by(&us));
        let Some(planner) = shipment.owner().filter(|_| is_forwarded) else {
            return Ok(None);
        };
        let booking = DetailsReader::sharing(pending)?.read_of::<Self>(&planner, shipment)?;
        Ok(booking.and_then(|booking| booking.recalled))
    }

    /// Shows packed lots as described cargo.
    pub(super) fn replace_packages(self, view: &mut ShipmentView) {
        let packed: u32 = std::mem::take(&mut view.packages).iter().map(Package::count).sum();
        let Some(plan) = &mut view.plan else { return };
        let described = plan.cargo.take();
        let counted = (packed > 0).then(|| Cargo {
            description: String::new(),
            packages: packed.saturating_add(described.as_ref().map_or(0, |cargo| cargo.packages)),
            gross_grams: None,
        });
        plan.cargo = self.cargo.or(counted).or(described);
    }
}
