//! Finds the figures that a record has overwritten, by replaying its subject.

use crate::open_ledger::Workspace;
use crate::records::subjects::main_subject;
use base::error::{ErrorCode, Result};
use ledger::Record;
use systems::State;
use systems::shared::overwritten;
use systems::shared::void::Void;

/// The void of a record, with the figures that it must state.
pub fn void_with_figures(workspace: &Workspace, record: &Record) -> Result<Void> {
    let mut void = Void::of(record)?;
    if !matches!(record.kind().system(), "contracts" | "credit") {
        return Ok(void);
    }
    let subject = main_subject(record)?;
    let mut before = None::<State>;
    for decoded in workspace.pending().signed_history(&subject)? {
        let after = decoded.state_after(workspace, &subject, before.as_ref())?;
        if decoded.stored.record.id() == record.id() {
            let figures = before.and_then(|before| before.figures(&void.original));
            if let Some((before, after)) = figures.zip(after.figures(&void.original)) {
                void.overwritten = overwritten::between(&before, &after);
            }
            return Ok(void);
        }
        before = Some(after);
    }
    Err(ErrorCode::UnknownRecord.at("record").with("value", record.id()))
}
