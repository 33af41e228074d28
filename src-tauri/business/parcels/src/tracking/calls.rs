//! The calls of `tracking`. Carriers' sheets go through the import.

use super::by_hand::{self, ParcelEventLine};
use base::error::Result;
use ledger::{Subject, Time};
use trade::consumers::types::{ParcelProblem, ParcelStatus};
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The events of a parcel by time, with the carrier's places and words.
    fn parcel_events(
        workspace: &Workspace,
        /// The consumer's order.
        order: Subject,
        /// Begin with the reports of replaced tracking numbers, which give no status.
        #[ts(optional)]
        with_earlier: Option<bool>,
    ) -> Result<Vec<ParcelEventLine>> {
        by_hand::lines(workspace, &order, with_earlier == Some(true))
    }

    /// Sign a status for parcels. The reply lists those that were passed over.
    fn parcels_set_status(
        workspace: &Workspace,
        /// The orders.
        orders: Vec<Subject>,
        /// Their status.
        status: ParcelStatus,
        /// Since when; defaults to now. The time of a parcel's newest event counts if that is later.
        #[ts(optional)]
        day: Option<String>,
    ) -> Result<Vec<ParcelProblem>> {
        by_hand::set(workspace, &orders, status, day.as_deref())
    }

    /// Sign the removal of a wrong event, which no later file brings back.
    fn parcel_remove_event(
        workspace: &Workspace,
        /// The consumer's order.
        order: Subject,
        /// The time of the event.
        #[ts(type = "string")]
        at: Time,
        /// Its status as reported.
        reported: ParcelStatus,
    ) -> Result<Vec<ParcelProblem>> {
        by_hand::remove(workspace, order, at, reported)
    }
);
