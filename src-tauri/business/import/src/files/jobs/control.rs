//! Starts, watches and cancels a previewed import.

use super::run;
use crate::files::plan::gaps::Gaps;
use crate::files::source::ImportContent;
use crate::files::source::mappings::check_mapping;
use crate::files::types::{CorrectedCell, ImportProgress, JobState};
use crate::files::{plan, shops};
use base::error::{ErrorCode, Result};
use formats::table::{self, Mapping};
use std::sync::Arc;
use workspace::open_ledger::Workspace;

/// Starts a previewed import in the background.
pub(crate) fn start(
    workspace: &Arc<Workspace>,
    import: &str,
    mapping: Option<Mapping>,
    corrections: Vec<CorrectedCell>,
    is_all_or_nothing: bool,
) -> Result<ImportProgress> {
    let job = super::find(workspace, import)?;
    let mapping = mapping.map(table::normalize_mapping);
    // A shop's export has fields of its own, unless the user has mapped its columns as those of an ordinary sheet.
    let is_shop = job.file().shop.is_some() && mapping.as_ref().is_none_or(|mapping| mapping.columns.is_empty());
    if let (Some(mapping), ImportContent::Sheet(sheet, table)) = (&mapping, &job.file().content) {
        if is_shop {
            shops::check_mapping(mapping)?
        } else {
            check_mapping(*sheet, &table.headers, mapping)?
        }
    }
    if let ImportContent::Sheet(sheet, _) = &job.file().content {
        let is_known = |name: &str| {
            if is_shop {
                shops::fields().any(|field| field == name)
            } else {
                sheet.public_field(name).is_some()
            }
        };
        if let Some(cell) = corrections.iter().find(|cell| !is_known(&cell.field)) {
            return Err(ErrorCode::ImportNoSuchField.at("mended").with("value", &cell.field));
        }
    }
    crate::history::undo_job::require_idle(workspace)?;
    let mut file = job.file();
    let is_as_previewed = mapping.as_ref().is_none_or(|mapping| *mapping == file.mapping)
        && job.progress().state == JobState::Previewed
        && corrections == file.options.corrections.as_deref().unwrap_or_default();
    // The gaps that the preview found hold only for its mapping and corrections; otherwise the file is planned anew.
    let gaps = if is_as_previewed {
        job.gaps.clone()
    } else {
        if let Some(mapping) = &mapping {
            file.set_mapping(mapping.clone());
        }
        Gaps::of(&plan::plan_import(workspace, &file, &corrections, job.language)?)
    };
    let is_all_or_nothing = is_all_or_nothing || file.options.is_all_or_nothing;
    gaps.check(is_all_or_nothing)?;
    run::start(workspace, &job, import, mapping, corrections, is_all_or_nothing)?;
    Ok(job.progress())
}

/// The progress of an import.
pub(crate) fn progress(workspace: &Workspace, import: &str) -> Result<ImportProgress> {
    Ok(super::find(workspace, import)?.progress())
}

/// Cancels an import after the current batch and waits for it to stop.
pub(crate) fn cancel(workspace: &Workspace, import: &str) -> Result<ImportProgress> {
    let job = super::find(workspace, import)?;
    job.cancel();
    job.join();
    Ok(job.progress())
}
