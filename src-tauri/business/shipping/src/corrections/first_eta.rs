//! When a departure is taken back, also takes back the shipment's first ETA if the two were entered together. That ETA
//! was part of the same mistake, and later ETAs must not be measured against it.

use crate::journey::{EtaChange, Journey};
use base::error::Result;
use formats::gazetteer::days::day_at;
use formats::status_words::StatusKind;
use ledger::Time;
use systems::Payload;
use systems::logistics::records::ShipmentPlanned;
use systems::view::Stage;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change};
use workspace::signing::plan::Plan;

/// An amendment that removes the ETA, and a log that marks it as a mistake. None unless the shipment's only ETA was
/// signed at the time `signed`, which all records of one review share. An ETA that a carrier has reported stays.
pub(crate) fn withdrawal(workspace: &Workspace, journey: &Journey, signed: Time) -> Result<Option<(Payload, Change)>> {
    let Some((eta, leg)) = journey.plan.eta.zip(journey.plan.legs.last()) else {
        return Ok(None);
    };
    // The plan began without an ETA, and its only change since is this one.
    let is_first = journey.etas.first() == Some(&None) && journey.eta_changes == [EtaChange { eta, noted: signed }];
    if !is_first || journey.logged().any(|report| report.kind() == StatusKind::Eta) {
        return Ok(None);
    }
    let amendment = journey.amendment(ShipmentPlanned {
        eta: None,
        ..journey.plan.clone()
    });
    let mut log = journey.log.clone();
    log.mistaken_etas.push(day_at(eta, &leg.to).to_string());
    let log = details::change(workspace, &journey.subject, &log.stored())?;
    Ok(Some((amendment, log)))
}

/// Withdraws the ETA of each voided departure, unless the shipment still has a movement, such as a corrected one.
pub(super) fn follow_departures(correction: &mut Plan) -> Result<()> {
    let departures = Vec::from_iter(correction.voided.iter().filter_map(|step| match &step.payload {
        Payload::Departed(departed) => Some((departed.shipment.clone(), step.record.claimed())),
        _ => None,
    }));
    for (shipment, signed) in departures {
        let is_waiting = super::history::state_of(correction.after(), &shipment)?.stage == Stage::Packed;
        // The stage is `Packed` again if no movement is left. Only the planner withdraws the ETA.
        if is_waiting
            && shipment.owner() == Some(correction.after().party())
            && let Some((amendment, log)) = withdrawal(
                correction.after(),
                &Journey::load_for_change(correction.after(), &shipment)?,
                signed,
            )?
        {
            correction.add(vec![(amendment, PrivateValues::new()), log])?;
            correction.explain(effect_message("consequence.shipment-eta-removed", []));
        }
    }
    Ok(())
}
