//! The calls of `series`.

use super::types::{LastNumber, LastNumbers, NumberSeries, SeriesKind, SeriesSetting};
use super::{after_restore, settings};
use base::error::Result;
use base::replies::Done;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The pattern of a series and its next number. Asking reserves nothing.
    fn number_series(
        workspace: &Workspace,
        /// Which documents.
        series: SeriesKind,
        /// The document's date; none: today.
        #[ts(optional)]
        day: Option<String>,
        /// Answer as if this were saved.
        #[ts(optional)]
        setting: Option<SeriesSetting>,
    ) -> Result<NumberSeries> {
        settings::describe(workspace, series, day.as_deref(), setting.as_ref())
    }

    /// Set the pattern of a series for all of the firm's computers.
    fn number_series_save(
        workspace: &Workspace,
        /// Which documents.
        series: SeriesKind,
        /// A day of the period for which the counter is meant; none: today.
        #[ts(optional)]
        day: Option<String>,
        /// None: learn it from the last number again.
        #[ts(optional)]
        setting: Option<SeriesSetting>,
    ) -> Result<NumberSeries> {
        settings::save(workspace, series, day.as_deref(), setting.as_ref())?;
        settings::describe(workspace, series, day.as_deref(), None)
    }

    /// After a restore: how far each series has come by the backup. Null once the last numbers are confirmed.
    fn last_numbers(workspace: &Workspace) -> Result<Option<LastNumbers>> {
        after_restore::question(workspace)
    }

    /// After a restore: say which numbers were last sent out, so that each series goes on after them.
    fn last_numbers_confirm(
        workspace: &Workspace,
        /// A series that is left out has given none since the backup.
        numbers: Vec<LastNumber>,
    ) -> Result<Done> {
        after_restore::confirm(workspace, &numbers).map(|()| Done {})
    }
);
