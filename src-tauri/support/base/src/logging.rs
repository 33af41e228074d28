//! Logs operations by name and error code only: an error's values may hold secrets or private data.

use crate::error::{Result, UserError};
use std::time::Instant;

/// Runs `work` and logs its start and outcome.
pub fn run_logged<T>(operation: &'static str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    tracing::info!(operation, "started");
    let started = Instant::now();
    let outcome = work();
    let elapsed = started.elapsed();
    match &outcome {
        Ok(_) => tracing::info!(operation, ?elapsed, "finished"),
        Err(error) => tracing::warn!(operation, ?elapsed, code = error.code, "failed"),
    }
    outcome
}

/// Logs an error that the caller can carry on without.
pub fn warn_on_error<T>(operation: &'static str, outcome: Result<T, impl Into<UserError>>) {
    if let Err(error) = outcome {
        let code = error.into().code;
        tracing::warn!(operation, code, "failed");
    }
}
