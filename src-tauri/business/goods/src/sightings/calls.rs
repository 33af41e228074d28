//! The calls of `sightings`.

use super::types::{SerialMark, SightingAct, SightingsPage};
use super::{label, warnings};
use base::error::Result;
use base::replies::Done;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The sightings of a lot's labels, its alarms and its warnings.
    fn sightings(
        workspace: &Workspace,
        /// A lot or product.
        subject: Subject,
    ) -> Result<SightingsPage> {
        warnings::page(workspace, &subject)
    }

    /// Record the scan of a label of ours, or report that of another member's to it.
    fn sighting_record(
        workspace: &Workspace,
        /// The scanned label.
        code: String,
        /// What was done with the unit. Destroying one of ours publishes a warning.
        act: SightingAct,
        /// Where it is, ISO 3166-1 alpha-2.
        country: Option<String>,
    ) -> Result<Done> {
        label::record(workspace, &code, act, country.as_deref())
    }

    /// Publish or withdraw warnings about serials of one of our lots, or dismiss their alarms.
    fn serials_mark(
        workspace: &Workspace,
        /// The lot.
        subject: Subject,
        /// Its serials.
        serials: Vec<String>,
        /// The decision.
        mark: SerialMark,
    ) -> Result<Done> {
        warnings::mark(workspace, &subject, &serials, mark)
    }
);
