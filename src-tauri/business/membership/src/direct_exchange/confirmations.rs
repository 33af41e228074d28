//! Builds the confirmations of records that another firm entered on our behalf, naming us either as a member or as one
//! of its partners.

use base::error::Result;
use ledger::Hash;
use node::AwaitedConfirmation;
use std::collections::BTreeMap;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType, logistics, marketplace, supply_chain};
use workspace::open_ledger::Workspace;

/// The confirming payload for each outbox record that awaits our confirmation.
pub(crate) fn pending_confirmations(workspace: &Workspace) -> Result<BTreeMap<Hash, Payload>> {
    let us = workspace.party();
    let awaited = workspace.node.awaited_confirmations()?.into_iter();
    let ours = awaited.filter(|(_, awaited)| awaited.party == us);
    let confirmed = ours.map(|(record, awaited)| (record, confirmation_payload(record, awaited)));
    Ok(confirmed.collect())
}

fn confirmation_payload(record: Hash, awaited: AwaitedConfirmation) -> Payload {
    let AwaitedConfirmation { about, who, .. } = awaited;
    let partner = match who {
        PartyRef::Party(_) => None,
        PartyRef::Partner(partner) => Some(partner),
    };
    let is_shipment = about.is_a(SubjectType::Shipment);
    let is_order = about.is_a(SubjectType::Order);
    // An order's confirmation must name a partner. Whatever fits neither it nor a shipment's is confirmed as goods.
    match partner {
        partner if is_shipment => Payload::ShipmentConfirmed(logistics::records::Confirmed {
            shipment: about,
            record,
            partner,
        }),
        Some(partner) if is_order => Payload::OrderConfirmed(marketplace::records::Confirmed {
            order: about,
            record,
            partner,
        }),
        partner => Payload::GoodsConfirmed(supply_chain::records::Confirmed { about, record, partner }),
    }
}
