//! The calls of `series`.

use super::settings;
use super::types::{NumberSeries, SeriesKind, SeriesSetting};
use base::error::Result;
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
);
