//! Local housekeeping after signing. Its failure must not look like that of the signing, so it is repeated instead.

use crate::open_ledger::Workspace;
use base::error::Result;
use base::logging::warn_on_error;
use parking_lot::Mutex;

type Step = Box<dyn Fn(&Workspace) -> Result<()> + Send>;

/// The steps that found the disk full, oldest first.
#[derive(Default)]
struct Unfinished(Mutex<Vec<Step>>);

/// Runs a step that may safely be repeated, and keeps it for [`retry`] if it fails for a passing reason.
pub fn run(workspace: &Workspace, operation: &'static str, step: impl Fn(&Workspace) -> Result<()> + Send + 'static) {
    let outcome = step(workspace);
    if outcome.as_ref().is_err_and(|error| error.retry) {
        workspace.extension::<Unfinished>().0.lock().push(Box::new(step));
    }
    warn_on_error(operation, outcome);
}

/// Repeats the unfinished steps.
pub fn retry(workspace: &Workspace) {
    let unfinished = workspace.extension::<Unfinished>();
    unfinished
        .0
        .lock()
        .retain(|step| step(workspace).is_err_and(|error| error.retry));
}
