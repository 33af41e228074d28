//! Repairs the open ledger from the UI, as `sealroad repair` does from the CLI.

use super::session::{initial_stage, saturating_u32};
use crate::api::{Fault, RepairResult};
use crate::business::alliance;
use crate::error::{ErrorCode, UserError};
use crate::features::import;
use crate::{App, Stage};
use node::{Invitation, RepairReport};
use serde_json::json;
use std::sync::PoisonError;

/// Name of the progress event.
const PROGRESS_EVENT: &str = "repair";

/// Closes the ledger, repairs it and reopens it. Other calls block meanwhile.
pub(crate) fn repair(app: &App) -> Result<RepairResult, UserError> {
    while_closed(app, || run_repair(app))
}

/// Restarts from the newly stored invitation after the network has forked.
pub(crate) fn restart_after_fork(app: &App) -> Result<(), UserError> {
    let party = alliance::stored_party(&app.local_store)?;
    while_closed(app, || {
        node::reset_after_fork(&app.folder, party.as_ref())?;
        Ok(())
    })
}

fn while_closed<T>(app: &App, work: impl FnOnce() -> Result<T, UserError>) -> Result<T, UserError> {
    let result = {
        let mut stage = app.stage.write().unwrap_or_else(PoisonError::into_inner);
        if let Stage::Ready(workspace) = &*stage {
            if workspace.is_sample() {
                return Err(UserError::new(ErrorCode::RepairSample));
            }
            import::stop_all(workspace);
            workspace.close();
        }
        // Not every OS can replace files that are still open.
        drop(std::mem::replace(&mut *stage, Stage::FirstRun));
        let result = work();
        *stage = match initial_stage(&app.folder, &app.local_store, &app.listeners, app.node_options) {
            Ok(opened) => opened,
            Err(error) => Stage::Damaged(error),
        };
        result
    };
    app.listeners.emit(&json!({ "event": "session" }));
    result
}

fn run_repair(app: &App) -> Result<RepairResult, UserError> {
    let is_alliance = Invitation::load(app.folder.path())?.is_some();
    let light = is_alliance && !alliance::is_full_node(&app.folder, &app.local_store)?;
    let report = node::repair(&app.folder, light, &mut |height, of| {
        let (height, of) = (saturating_u32(height), saturating_u32(of));
        app.listeners
            .emit(&json!({ "event": PROGRESS_EVENT, "height": height, "of": of }));
    })?;
    Ok(to_reply(&report))
}

fn to_reply(report: &RepairReport) -> RepairResult {
    let remaining = report.after.faults.iter().map(|fault| Fault {
        file: fault.file.to_owned(),
        height: fault.height.map(saturating_u32),
        record: fault.record.map(|record| record.to_string()),
        what: fault.description.clone(),
    });
    RepairResult {
        clean: report.after.clean,
        height: saturating_u32(report.after.height),
        found: saturating_u32(report.before.len() as u64),
        left: remaining.collect(),
        given: saturating_u32(report.blocks_by_peer.values().sum()),
        begun_again: report.light_reset,
        votes_anew: report.votes_reset,
        lost: saturating_u32(report.lost_records),
        unmended: report.failure.map(|why| {
            let height = why.height().map(|height| height.to_string()).unwrap_or_default();
            UserError::relayed(why.code()).with("height", height)
        }),
        aside: report.quarantine.as_ref().map(|folder| folder.display().to_string()),
    }
}
