//! The available actions on shipments.

use crate::freight::is_forwarder;
use ledger::Party;
use systems::KindId;
use systems::logistics::view::{ShipmentView, Stage};
use systems::shared::goods::PartyRef;
use workspace::hooks::system::AvailableAction;

/// The actions available to `us`, who may be the owner, on a shipment.
pub(crate) fn shipment_actions(shipment: &ShipmentView, us: Party, owner: bool) -> Vec<AvailableAction> {
    let we = PartyRef::Party(us);
    let holds = shipment.holder == we || (owner && matches!(shipment.holder, PartyRef::Partner(_)));
    let custody = if holds { None } else { Some("logistics.custody") };
    let stage = |allowed: &[Stage]| {
        if allowed.contains(&shipment.stage) {
            None
        } else {
            Some("logistics.stage")
        }
    };
    let closed = shipment.offer.as_ref().map(|_| "logistics.offer-open");
    let moves = |allowed: &[Stage]| custody.or(stage(allowed)).or(closed);
    let forwards = is_forwarder(shipment, us);
    let reports = |allowed: &[Stage]| custody.filter(|_| !forwards).or(stage(allowed)).or(closed);
    let resting = [Stage::Packed, Stage::AtPlace];
    let offered = match &shipment.offer {
        None => Some("logistics.offer-gone"),
        Some(offer) if offer.to == we => None,
        Some(_) => Some("logistics.offer-not-to-you"),
    };
    let may_end = if shipment.offer.is_some() && holds {
        None
    } else {
        offered
    };
    let is_involved = [&shipment.holder, &shipment.consignor, &shipment.consignee].contains(&&we) || owner || forwards;
    let not_involved = if is_involved { None } else { Some("logistics.stranger") };
    let open = if shipment.exceptions.is_empty() {
        Some("logistics.exception-unknown")
    } else {
        not_involved
    };
    // Only a void leaves a shipment on its way without anything in it.
    let is_emptied = matches!(shipment.stage, Stage::UnderWay | Stage::AtPlace)
        && (owner || shipment.consignor == we)
        && shipment.packages.is_empty()
        && shipment.plan.as_ref().is_none_or(|plan| plan.cargo.is_none());
    let has_moved_it = shipment.movements.iter().any(|one| one.author == us.to_string());
    vec![
        (
            KindId::Packed,
            moves(&[Stage::Planned, Stage::Packed]).filter(|_| !is_emptied),
        ),
        (KindId::Departed, reports(&resting)),
        (KindId::Arrived, reports(&[Stage::UnderWay])),
        (KindId::HandoverOffered, moves(&resting)),
        (KindId::HandoverAccepted, offered),
        (KindId::HandoverEnded, may_end),
        (
            KindId::CustodyStated,
            if owner {
                stage(&resting).or(closed)
            } else {
                Some("logistics.custody-statement")
            },
        ),
        (KindId::Delivered, reports(&[Stage::AtPlace])),
        (KindId::ExceptionRaised, not_involved),
        (KindId::ExceptionResolved, open),
        (
            KindId::ShipmentCorrected,
            (!has_moved_it).then_some("logistics.correct-not-yours"),
        ),
    ]
}
