//! Decides which actions a shipment's page offers. The *holder* has custody of the goods, and passes it on by an
//! *offer* that the next holder accepts. While an offer is open, the goods can be neither packed nor moved. The *owner*
//! is the firm that planned the shipment.

use crate::freight::is_forwarder;
use ledger::Party;
use systems::KindId;
use systems::logistics::view::{ShipmentView, Stage};
use systems::shared::goods::PartyRef;
use workspace::hooks::system::AvailableAction;

/// Each action on a shipment, with the code of the reason why `us` cannot take it, or `None` if we can.
pub(crate) fn shipment_actions(shipment: &ShipmentView, us: Party, owner: bool) -> Vec<AvailableAction> {
    let we = PartyRef::Party(us);
    // A partner has no key to sign with, so the owner acts for it.
    let holds = shipment.holder == we || (owner && matches!(shipment.holder, PartyRef::Partner(_)));
    let not_holder = if holds { None } else { Some("logistics.custody") };
    let wrong_stage = |allowed: &[Stage]| {
        if allowed.contains(&shipment.stage) {
            None
        } else {
            Some("logistics.stage")
        }
    };
    let offer_open = shipment.offer.as_ref().map(|_| "logistics.offer-open");
    let cannot_handle = |allowed: &[Stage]| not_holder.or(wrong_stage(allowed)).or(offer_open);
    let forwards = is_forwarder(shipment, us);
    // The forwarder reports movements without holding the goods.
    let cannot_report = |allowed: &[Stage]| not_holder.filter(|_| !forwards).or(wrong_stage(allowed)).or(offer_open);
    let resting = [Stage::Packed, Stage::AtPlace];
    let cannot_accept = match &shipment.offer {
        None => Some("logistics.offer-gone"),
        Some(offer) if offer.to == we => None,
        Some(_) => Some("logistics.offer-not-to-you"),
    };
    // The holder may withdraw an offer, and the firm that could accept it may decline it.
    let cannot_end_offer = if shipment.offer.is_some() && holds {
        None
    } else {
        cannot_accept
    };
    let is_involved = [&shipment.holder, &shipment.consignor, &shipment.consignee].contains(&&we) || owner || forwards;
    let not_involved = if is_involved { None } else { Some("logistics.stranger") };
    let cannot_resolve = if shipment.exceptions.is_empty() {
        Some("logistics.exception-unknown")
    } else {
        not_involved
    };
    // Only a void leaves a shipment on its way without anything in it. Its owner or consignor may then pack it again.
    let is_emptied = matches!(shipment.stage, Stage::UnderWay | Stage::AtPlace)
        && (owner || shipment.consignor == we)
        && shipment.packages.is_empty()
        && shipment.plan.as_ref().is_none_or(|plan| plan.cargo.is_none());
    // A firm corrects only the movements that it has signed.
    let has_moved_it = shipment.movements.iter().any(|moved| moved.author == us.to_string());
    vec![
        (
            KindId::Packed,
            cannot_handle(&[Stage::Planned, Stage::Packed]).filter(|_| !is_emptied),
        ),
        (KindId::Departed, cannot_report(&resting)),
        (KindId::Arrived, cannot_report(&[Stage::UnderWay])),
        (KindId::HandoverOffered, cannot_handle(&resting)),
        (KindId::HandoverAccepted, cannot_accept),
        (KindId::HandoverEnded, cannot_end_offer),
        (
            KindId::CustodyStated,
            if owner {
                wrong_stage(&resting).or(offer_open)
            } else {
                Some("logistics.custody-statement")
            },
        ),
        (KindId::Delivered, cannot_report(&[Stage::AtPlace])),
        (KindId::ExceptionRaised, not_involved),
        (KindId::ExceptionResolved, cannot_resolve),
        (
            KindId::ShipmentCorrected,
            (!has_moved_it).then_some("logistics.correct-not-yours"),
        ),
    ]
}
