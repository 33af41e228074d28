//! The calls of `containers`.

use super::types::{ShipmentProgress, SplitInput, StatusEntry};
use super::{by_hand, eta_slips, split};
use base::convert::parse_subject;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::{Review, SignResult};

calls!(
    /// The status, vessel, ETA, legs and history of each container of a shipment; null if it is cancelled.
    fn shipment_progress(
        workspace: &Workspace,
        /// The shipment.
        shipment: String,
    ) -> Result<Option<ShipmentProgress>> {
        let Some(journey) = super::load(&workspace.pending(), &parse_subject(&shipment)?)? else {
            return Ok(None);
        };
        Ok(Some(super::summarise(&journey.with_sources(workspace)?).of_boxes()))
    }

    /// Review entering a status, vessel or ETA by hand, removing a wrong one, or both.
    fn review_status(
        workspace: &Workspace,
        /// The shipment.
        shipment: String,
        /// What to enter.
        #[ts(optional)]
        entry: Option<Box<StatusEntry>>,
        /// The id of a line of its history. No source brings it back.
        #[ts(optional)]
        removes: Option<String>,
    ) -> Result<Review> {
        by_hand::review(
            workspace,
            &parse_subject(&shipment)?,
            entry.as_deref(),
            removes.as_deref(),
        )
    }

    /// End the alert about the rolled containers of a shipment.
    fn rollovers_settle(
        workspace: &Workspace,
        /// The shipment.
        shipment: String,
    ) -> Result<SignResult> {
        by_hand::settle_rollovers(workspace, &parse_subject(&shipment)?)
    }

    /// End the alert about the slipped ETA of a shipment, until it slips further.
    fn eta_slip_settle(
        workspace: &Workspace,
        /// The shipment.
        shipment: String,
        /// The first ETA was entered wrongly, so the next one counts as the first.
        is_mistake: bool,
    ) -> Result<SignResult> {
        eta_slips::settle(workspace, &parse_subject(&shipment)?, is_mistake)
    }

    /// Take back `eta-slip-settle`.
    fn eta_slip_reopen(
        workspace: &Workspace,
        /// The shipment.
        shipment: String,
        /// One of the `mistaken_etas` of its progress, which counts again. None: the slip alerts again.
        #[ts(optional)]
        day: Option<String>,
    ) -> Result<SignResult> {
        eta_slips::reopen(workspace, &parse_subject(&shipment)?, day.as_deref())
    }

    /// Review moving containers or packages to a new shipment.
    fn review_split(
        workspace: &Workspace,
        /// The shipment.
        shipment: String,
        /// What goes.
        input: Box<SplitInput>,
    ) -> Result<Review> {
        split::review(workspace, &parse_subject(&shipment)?, &input)
    }

    /// Review taking back a split.
    fn review_split_undo(
        workspace: &Workspace,
        /// The shipment that was split off.
        shipment: String,
    ) -> Result<Review> {
        split::review_join(workspace, &parse_subject(&shipment)?)
    }
);
