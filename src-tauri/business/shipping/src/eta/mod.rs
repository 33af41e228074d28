//! What lies ahead of a shipment: when it will arrive, whether it stands too long at a border, which contracts a delay
//! puts at risk, and where risk passes.

mod borders;
pub mod calls;
pub(crate) mod contracts;
pub(crate) mod derive;
mod dwell;
mod estimate;
mod history;
pub mod home;
mod journey;
mod risk;
#[cfg(test)]
mod tests;
pub(crate) mod types;

pub(crate) use contracts::contracts_at_risk;

use crate::tracking::positions::Positions;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use history::{History, OBSERVED};
use journey::Journey;
use types::ShipmentOutlook;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model;

const HOUR_MILLIS: i64 = 3_600_000;

/// The outlook of a shipment, unconfirmed records included.
pub(crate) fn outlook(workspace: &Workspace, shipment: &str) -> Result<ShipmentOutlook> {
    let pending = PendingView::new(workspace);
    let subject = parse_subject(shipment)?;
    let Some((view, records)) = journey::load(&pending, &subject)? else {
        return Err(ErrorCode::UnknownSubject.at("shipment").with("value", shipment));
    };
    let mut outlook = ShipmentOutlook {
        estimate: None,
        dwell: None,
        contracts: Vec::new(),
        risk: risk::transfers(&pending, &subject, &view, &records)?,
    };
    if let Some(journey) = Journey::new(&view, &records).filter(|journey| journey.arrived.is_none()) {
        let mut history = History::stored(read_model::current(workspace, OBSERVED.types)?);
        let situation = journey.situation();
        let now = workspace.clock.now();
        outlook.estimate = estimate::estimate(&situation, &mut history, now)?;
        let position = Positions::new(&pending)?.of(&subject)?;
        outlook.dwell = dwell::dwell_alert(&journey.at_position(position), &mut history, now)?;
        let arrival = situation.cautious_arrival(outlook.estimate.as_ref(), now);
        outlook.contracts = contracts_at_risk(&pending, &subject, arrival)?;
    }
    Ok(outlook)
}
