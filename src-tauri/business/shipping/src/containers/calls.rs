//! The calls of `containers`.

use super::eta_slips;
use super::types::ShipmentProgress;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::{HasSubjectType, SubjectType};
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// The status, vessel, ETA, legs and history of each container of a shipment; null if it is cancelled.
    fn shipment_progress(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<Option<ShipmentProgress>> {
        let pending = workspace.pending();
        let Some(journey) = super::load(&pending, &shipment)? else {
            return match pending.state(&shipment)? {
                Some(_) if shipment.is_a(SubjectType::Shipment) => Ok(None),
                _ => Err(ErrorCode::UnknownSubject.at("shipment").with("value", &shipment)),
            };
        };
        Ok(Some(super::summarise(&journey.with_sources(workspace)?).of_boxes()))
    }

    /// End the alert about the slipped ETA of a shipment, until it slips further.
    fn eta_slip_settle(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// The first ETA was entered wrongly, so the next one counts as the first.
        is_mistake: bool,
    ) -> Result<SignResult> {
        eta_slips::settle(workspace, &shipment, is_mistake)
    }

    /// Take back `eta-slip-settle`.
    fn eta_slip_reopen(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// One of the `mistaken_etas` of its progress, which counts again. None: the slip alerts again.
        #[ts(optional)]
        day: Option<String>,
    ) -> Result<SignResult> {
        eta_slips::reopen(workspace, &shipment, day.as_deref())
    }
);
