//! Fills in the transport details that were empty when a document was issued, to see whether anything else differs.

use crate::packing::types::PackingList;
use crate::papers::render::consignment::Consignment;

fn fill<T: Clone>(issued: &mut Option<T>, present: Option<&T>) {
    if issued.is_none() {
        *issued = present.cloned();
    }
}

pub(super) fn fill_in(issued: &mut Consignment, present: &Consignment) {
    let before = issued.transport.iter_mut().chain(&mut issued.more_transports);
    for (then, now) in before.zip(present.transport.iter().chain(&present.more_transports)) {
        // The date of supply follows the departure.
        if then.departure.is_none() && now.departure.is_some() {
            issued.supply.clone_from(&present.supply);
        }
        fill(&mut then.departure, now.departure.as_ref());
        fill(&mut then.carrier, now.carrier.as_ref());
        fill(&mut then.conveyance, now.conveyance.as_ref());
        fill(&mut then.document, now.document.as_ref());
        // A seal that stood alone may now stand with its container.
        let is_kept = |seal: &String| {
            let mut containers = present.packing.containers.iter();
            now.seals.contains(seal) || containers.any(|container| container.seal.as_ref() == Some(seal))
        };
        if then.seals.iter().all(is_kept) {
            then.seals.clone_from(&now.seals);
        }
    }
    fill_containers(&mut issued.packing, &present.packing);
}

fn fill_containers(issued: &mut PackingList, present: &PackingList) {
    if issued.containers.is_empty() {
        issued.containers.clone_from(&present.containers);
    }
    for (then, now) in issued.containers.iter_mut().zip(&present.containers) {
        fill(&mut then.number, now.number.as_ref());
        fill(&mut then.kind, now.kind.as_ref());
        fill(&mut then.seal, now.seal.as_ref());
    }
    for (then, now) in issued.ranges.iter_mut().zip(&present.ranges) {
        then.container = then.container.or(now.container);
    }
    for (then, now) in issued.pallets.iter_mut().zip(&present.pallets) {
        then.container = then.container.or(now.container);
    }
}
