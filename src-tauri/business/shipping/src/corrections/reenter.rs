//! Enters again the part of a journey that was voided only because it stood in the way. For example, a wrong packing
//! can be voided only after its delivery, which is then signed again with the right number of packages. A *count* is
//! the receiver's count of packages, and a *recount* its correction.

use super::history::{History, corrected_shipments, journey_time, shipment_in, state_of, stop_of};
use super::take_back::require_unused;
use crate::receiving::recount::receipt_in;
use base::error::Result;
use formats::gazetteer::is_same_place;
use ledger::Subject;
use systems::logistics::state::ShipmentState;
use systems::view::Stage;
use systems::{KindId, Payload};
use workspace::open_ledger::Workspace;
use workspace::signing::plan::{Plan, Step};

/// The number of packages before and after a correction.
#[derive(Clone, Copy)]
struct PackageCounts {
    wrong: u32,
    right: u32,
}

/// Marks a movement as `reported` unless it is the next of the journey. The rules accept no other out of sequence.
pub(super) fn fit_into_journey(workspace: &Workspace, payload: &mut Payload) -> Result<()> {
    let (shipment, time, from, reported) = match payload {
        Payload::Departed(record) => (
            &record.shipment,
            record.at.time,
            Some(&record.place),
            &mut record.reported,
        ),
        Payload::Arrived(record) => (&record.shipment, record.at.time, None, &mut record.reported),
        _ => return Ok(()),
    };
    let history = History::load(workspace, shipment)?;
    let last_stop = history
        .journey()
        .into_iter()
        .rev()
        .find_map(|(_, payload)| stop_of(payload));
    // `from` is set for a departure, which must leave from the last stop. An arrival must follow a departure.
    let is_next = match (from, history.state.stage) {
        (Some(from), Stage::Packed | Stage::AtPlace) => last_stop.is_none_or(|stop| is_same_place(stop, from)),
        (from, stage) => from.is_none() && stage == Stage::UnderWay,
    };
    if !is_next || history.state.last > Some(time) {
        *reported = Some(true);
    }
    Ok(())
}

/// The shipment that a correction plans in place of the one that it cancels.
pub(super) fn successor(correction: &Plan) -> Option<Subject> {
    let mut steps = correction.added.iter();
    steps
        .find(|step| step.payload.kind_id() == KindId::ShipmentPlanned)
        .and_then(shipment_in)
}

/// Whether a shipment's voided records are entered again. They are if the correction is aimed at a count or at one of
/// the shipment's own records, or voids a packing.
fn keeps_journey(correction: &Plan, voided: &[Step]) -> bool {
    let is_target = |step: &Step| correction.target == Some(step.record.id());
    let mut counts = correction.voided.iter().filter(|step| receipt_in(step).is_some());
    counts.any(is_target)
        || voided
            .iter()
            .any(|step| is_target(step) || step.payload.kind_id() == KindId::Packed)
}

/// Enters the voided records again, oldest first, on their shipment or on the one that replaces it.
pub(super) fn journeys(correction: &mut Plan) -> Result<()> {
    let receipt = |steps: &[Step]| steps.iter().find_map(receipt_in).map(|(_, receipt)| receipt);
    let miscount = receipt(&correction.voided);
    let recount = receipt(&correction.added);
    for shipment in corrected_shipments(correction) {
        let of_shipment = correction
            .voided
            .iter()
            .filter(|step| shipment_in(step).as_ref() == Some(&shipment));
        let voided: Vec<Step> = of_shipment.cloned().collect();
        let onto = match state_of(correction.after(), &shipment)?.stage {
            Stage::Cancelled => successor(correction),
            _ => keeps_journey(correction, &voided).then(|| shipment.clone()),
        };
        let Some(onto) = onto else { continue };
        let before = History::load(correction.before(), &shipment)?;
        let packages = match miscount.as_ref().zip(recount.as_ref()) {
            Some((wrong, right)) => PackageCounts {
                wrong: wrong.counted,
                right: right.counted,
            },
            None => PackageCounts {
                wrong: before.state.packages,
                right: state_of(correction.after(), &onto)?.packages,
            },
        };
        // A count that is taken back without a recount takes along the records that bear its time.
        let dropped = miscount
            .as_ref()
            .filter(|_| recount.is_none())
            .map(|wrong| wrong.at.time);
        for step in voided.iter().rev() {
            let Some((record, payload)) = before.find(&step.record.id()) else {
                continue;
            };
            // A record without a time in the journey is copied only to a successor.
            let is_kept = journey_time(payload).map_or(onto != shipment, |time| Some(time) != dropped);
            if is_kept
                && correction.target != Some(record.id())
                && let Some(payload) = adapt(payload.clone(), &onto, &state_of(correction.after(), &onto)?, packages)
                && let Err(error) = correction.add(vec![(payload, step.private.clone())])
            {
                return Err(step.in_the_way(correction.after(), error)?);
            }
        }
        // If the consignee loses the goods by the correction, it must not have used them.
        if before.state.is_with_consignee() && !state_of(correction.after(), &shipment)?.is_with_consignee() {
            require_unused(correction.after(), &History::load(correction.after(), &shipment)?)?;
        }
    }
    resolve_replacement(correction)
}

/// Fits a voided record to the corrected shipment `onto`. None if the record makes no sense there.
fn adapt(mut payload: Payload, onto: &Subject, state: &ShipmentState, counts: PackageCounts) -> Option<Payload> {
    let PackageCounts { wrong, right } = counts;
    let (shipment, packages) = match &mut payload {
        // Without packages there is no journey.
        _ if state.packages == 0 => return None,
        Payload::Departed(record) => (&mut record.shipment, None),
        Payload::Arrived(record) => (&mut record.shipment, None),
        Payload::ExceptionRaised(record) => (&mut record.shipment, None),
        // Deliveries and handovers need goods that stand at a place.
        _ if state.stage == Stage::UnderWay => return None,
        Payload::Delivered(record) if state.stage == Stage::AtPlace => {
            (&mut record.shipment, Some(&mut record.packages))
        }
        Payload::CustodyStated(record) if record.to != state.holder => {
            record.from = state.holder.clone();
            (&mut record.shipment, Some(&mut record.packages))
        }
        Payload::HandoverOffered(record) => (&mut record.shipment, Some(&mut record.packages)),
        Payload::HandoverAccepted(record) => {
            let offered = state.offer.as_ref()?.packages;
            record.remark = (right < offered).then(|| format!("{right}/{offered}"));
            (&mut record.shipment, Some(&mut record.packages))
        }
        _ => return None,
    };
    *shipment = onto.clone();
    if let Some(packages) = packages {
        // A number that repeated the wrong count follows the right one, up to what is packed.
        *packages = state.packages.min(if *packages == wrong { right } else { *packages });
    }
    Some(payload)
}

/// Resolves the replacement of an exception if the original was resolved.
fn resolve_replacement(correction: &mut Plan) -> Result<()> {
    let raised = correction
        .added
        .iter()
        .find(|step| step.payload.kind_id() == KindId::ExceptionRaised);
    let again = correction.voided.iter().find_map(|step| match &step.payload {
        Payload::ExceptionResolved(resolved) if correction.target == Some(resolved.exception) => {
            let mut resolved = resolved.clone();
            resolved.exception = raised?.record.id();
            Some((Payload::ExceptionResolved(resolved), step.private.clone()))
        }
        _ => None,
    });
    correction.add(Vec::from_iter(again)).map(drop)
}
