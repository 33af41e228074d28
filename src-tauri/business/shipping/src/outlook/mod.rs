//! What lies ahead of a shipment: whether it stands too long at a border, which contracts its ETA puts at risk, and
//! where risk passes.

mod borders;
pub mod calls;
pub(crate) mod contracts;
pub(crate) mod derive;
mod dwell;
pub mod home;
mod journey;
mod risk;
pub(crate) mod sign_preview;
pub(crate) mod types;

use base::error::{ErrorCode, Result};
use contracts::contracts_at_risk;
use journey::Journey;
use ledger::Subject;
use types::ShipmentOutlook;
use workspace::open_ledger::Workspace;

/// The outlook of a shipment, unconfirmed records included.
fn outlook(workspace: &Workspace, subject: &Subject) -> Result<ShipmentOutlook> {
    let pending = workspace.pending();
    let Some((view, records)) = journey::load(&pending, subject)? else {
        return Err(ErrorCode::UnknownSubject.at("shipment").with("value", subject));
    };
    let mut outlook = ShipmentOutlook {
        dwell: None,
        contracts: Vec::new(),
        risk: risk::transfers(&pending, subject, &view, &records)?,
    };
    if let Some(journey) = Journey::unfinished(&view, &records) {
        let now = workspace.clock.now();
        let stay = dwell::long_stay(&pending, subject, &journey, |time| time < now)?;
        outlook.dwell = stay.map(|stay| stay.into_alert(now));
        // What has not arrived cannot arrive in the past, whatever its plan says.
        let arrival = journey.planned_arrival.unwrap_or(now).max(now);
        outlook.contracts = contracts_at_risk(&pending, subject, arrival)?;
    }
    Ok(outlook)
}
