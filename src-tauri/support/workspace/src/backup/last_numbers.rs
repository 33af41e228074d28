//! The register of the series whose numbers leave the firm. After a restore, a person says how far each had come.
//!
//! A series that is not listed here takes the restore's letters instead (`numbering::unasked_stem`).

use super::restores;
use super::types::{LastNumber, LastNumbers, SeriesProgress};
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};

/// The series that a business system gives numbers from.
pub trait NumberedSeries: Sync {
    /// Whether it has the series of this name.
    fn has_series(&self, name: &str) -> bool;

    /// How far those have come that a person is asked about.
    fn progress(&self, workspace: &Workspace) -> Result<Vec<SeriesProgress>>;

    /// Requires that a number fits its series.
    fn check_last(&self, workspace: &Workspace, series: &str, number: &str) -> Result<()>;

    /// Lets a series go on after a checked number; with `None`, after the last one that the backup has.
    fn go_on_after(&self, workspace: &Workspace, series: &str, number: Option<&str>) -> Result<()>;
}

/// What the backup knows of each series; `None` unless the question is open.
pub(super) fn question(workspace: &Workspace) -> Result<Option<LastNumbers>> {
    let Some(restore) = workspace.local_store.open_restore()? else {
        return Ok(None);
    };
    let mut series = Vec::new();
    for system in workspace.systems.numbers {
        series.extend(system.progress(workspace)?);
    }
    let since = restore.backup.to_string();
    Ok(Some(LastNumbers { since, series }))
}

/// Lets each series go on after these numbers, and ends the question.
pub(super) fn confirm(workspace: &Workspace, numbers: &[LastNumber]) -> Result<()> {
    let mut answers = Vec::new();
    for LastNumber { series, number } in numbers {
        let mut systems = workspace.systems.numbers.iter();
        let Some(system) = systems.find(|system| system.has_series(series)) else {
            let known = question(workspace)?.into_iter().flat_map(|question| question.series);
            let known = Vec::from_iter(known.map(|progress| progress.series)).join(", ");
            let error = ErrorCode::UnknownChoice.at("numbers");
            return Err(error.with("value", series).with("expected", known));
        };
        let number = Some(number.trim()).filter(|number| !number.is_empty());
        number.map_or(Ok(()), |number| system.check_last(workspace, series, number))?;
        answers.push((system, series, number));
    }
    // Its letters would otherwise be learnt as part of a pattern.
    restores::register(workspace)?;
    for (system, series, number) in answers {
        system.go_on_after(workspace, series, number)?;
    }
    workspace.local_store.close_restore()?;
    workspace.listeners.emit_session_changed();
    Ok(())
}
