//! Trains and keeps the model that orders this computer's worklist.
//!
//! The model learns from declarations with a known outcome which ones are likely to be wrong.

use super::cases;
use crate::cases::closed::CLOSED;
use crate::risk;
use crate::risk::model::Model;
use crate::risk::table::{Column, Declarations};
use crate::risk::train::TrainOptions;
use crate::risk::types::RiskModelSummary;
use base::convert::decode_base64;
use base::error::{Result, UserError};
use base::replies::Done;
use parking_lot::Mutex;
use serde_json::json;
use std::sync::Arc;
use workspace::open_ledger::Workspace;

const NAMESPACE: &str = "risk-model";
const KEY: &str = "model";
/// The header under which the outcomes of our own cases are trained.
const OUTCOME: &str = "case-outcome";

/// Caches the stored model, which may have megabytes.
#[derive(Default)]
struct ModelCache {
    model: Mutex<Option<Arc<Model>>>,
}

pub(super) fn load(workspace: &Workspace) -> Result<Option<Arc<Model>>> {
    let cache = workspace.extension::<ModelCache>();
    let mut model = cache.model.lock();
    if model.is_none() {
        let stored = workspace
            .local_store
            .get(NAMESPACE, KEY)?
            .map(base::json::from_value::<Model>);
        *model = stored.transpose().map_err(UserError::bad_reply)?.map(Arc::new);
    }
    Ok(model.clone())
}

/// What the model in use was trained on.
pub(crate) fn summary(workspace: &Workspace) -> Result<Option<RiskModelSummary>> {
    Ok(load(workspace)?.map(|model| model.summary.clone()))
}

/// The lines of our decided cases, oldest decision first, with their outcomes.
fn closed_cases(workspace: &Workspace) -> Result<Declarations> {
    let mut all = cases::load(workspace, CLOSED.subjects(workspace, "")?)?;
    all.sort_by_cached_key(|case| case.shown.decisions.last().map(|last| last.at.clone()));
    let outcome = Column {
        name: OUTCOME.to_owned(),
        field: None,
    };
    let mut table = Declarations::default();
    table.columns.push(outcome);
    for case in all {
        let Some(offence) = case.offence else { continue };
        let first = table.rows.len();
        table.append(&case.lines);
        for (_, cells) in &mut table.rows[first..] {
            // The outcome is the first column.
            cells[0] = u8::from(offence).to_string();
        }
    }
    Ok(table)
}

/// Trains on a labelled table, or without one on our closed cases, and uses the result. A model's file is used as it is.
pub(crate) fn train(workspace: &Workspace, file: Option<&str>, label: Option<String>) -> Result<RiskModelSummary> {
    let options = |label| TrainOptions {
        label,
        ..TrainOptions::default()
    };
    let model = match file.map(|file| decode_base64(file, "file")).transpose()? {
        // A model's file is JSON.
        Some(bytes) if bytes.starts_with(b"{") => Model::parse(&bytes)?,
        Some(bytes) => risk::train(&Declarations::read(&bytes)?, &options(label))?,
        None => risk::train(&closed_cases(workspace)?, &options(Some(OUTCOME.to_owned())))?,
    };
    let summary = model.summary.clone();
    let cache = workspace.extension::<ModelCache>();
    let mut cached = cache.model.lock();
    workspace.local_store.put(NAMESPACE, KEY, &json!(model))?;
    *cached = Some(Arc::new(model));
    Ok(summary)
}

/// Stops using the model.
pub(crate) fn remove(workspace: &Workspace) -> Result<Done> {
    let cache = workspace.extension::<ModelCache>();
    let mut cached = cache.model.lock();
    workspace.local_store.delete(NAMESPACE, KEY)?;
    *cached = None;
    Ok(Done {})
}
