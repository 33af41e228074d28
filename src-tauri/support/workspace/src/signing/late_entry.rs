//! Carries one question through a call: did a later stock count already include what is being entered?
//!
//! Any use case can move stock, and the answer decides which lots it may take. So the workspace that a call is given
//! carries it: whoever meets such a count notes it there, the review reports it, and the caller repeats the call with
//! `in_count`.

use super::types::SigningEffect;
use crate::hooks::effects::effect_message;
use crate::open_ledger::Workspace;
use base::error::Result;
use parking_lot::Mutex;
use serde::Serialize;
use std::sync::Arc;
use systems::shared::goods::Quantity;
use ts_rs::TS;

/// A stock count that follows the date of an entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct LaterCount {
    /// The number of the lot.
    pub lot: String,
    /// The day of the count.
    pub day: String,
    /// What was counted.
    pub counted: Quantity,
    /// What the books had then.
    pub booked: Quantity,
}

impl LaterCount {
    /// A sentence about this count.
    pub fn effect(&self, code: &str) -> SigningEffect {
        effect_message(code, [])
            .with_value("lot", &self.lot)
            .with_value("date", &self.day)
    }
}

/// The caller's answer, or the counts to ask about.
pub(crate) struct CountQuestion {
    answer: Option<bool>,
    counts: Mutex<Vec<LaterCount>>,
}

/// Runs a use case on a workspace that carries the caller's answer. A refusal that an answer might lift lists the counts
/// in `later_counts`, as JSON.
pub fn answering<T>(
    workspace: &Workspace,
    answer: Option<bool>,
    use_case: impl FnOnce(&Workspace) -> Result<T>,
) -> Result<T> {
    let counts = Mutex::default();
    let mut workspace = workspace.clone();
    workspace.carried.count_question = Some(Arc::new(CountQuestion { answer, counts }));
    use_case(&workspace).map_err(|error| match unanswered(&workspace) {
        Some(counts) => error.with_data("later_counts", &serde_json::json!(counts)),
        None => error,
    })
}

/// Whether there is a caller to ask. Background work has none.
pub fn can_ask(workspace: &Workspace) -> bool {
    workspace.carried.count_question.is_some()
}

/// Whether the later counts included the entry, if the caller has said.
pub fn answer(workspace: &Workspace) -> Option<bool> {
    workspace.carried.count_question.as_ref()?.answer
}

/// Notes a count to ask about, unless the caller has answered.
pub fn ask(workspace: &Workspace, count: LaterCount) {
    if let Some(CountQuestion { answer: None, counts }) = workspace.carried.count_question.as_deref() {
        let mut counts = counts.lock();
        if !counts.contains(&count) {
            counts.push(count);
        }
    }
}

/// The counts that have been noted in this call, if any.
pub fn unanswered(workspace: &Workspace) -> Option<Vec<LaterCount>> {
    let counts = workspace.carried.count_question.as_ref()?.counts.lock().clone();
    (!counts.is_empty()).then_some(counts)
}
