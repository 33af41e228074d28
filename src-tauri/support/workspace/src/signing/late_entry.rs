//! Carries one question through a call: did a later stock count already include what is being entered?
//!
//! Any use case can move stock, and the answer decides which lots it may take. So the question is no member of each
//! call: whoever meets such a count notes it here, the review reports it, and the caller repeats the call with `in_count`.

use super::types::SigningEffect;
use crate::context::CONTEXT;
use crate::hooks::effects::effect_message;
use base::error::Result;
use serde::Serialize;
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

pub(crate) struct Question {
    answer: Option<bool>,
    counts: Vec<LaterCount>,
}

/// Runs a call with the caller's answer. A refusal that an answer might lift lists the counts in `later_counts`, as JSON.
pub fn answering<T>(answer: Option<bool>, call: impl FnOnce() -> Result<T>) -> Result<T> {
    struct Restore(Option<Question>);
    impl Drop for Restore {
        fn drop(&mut self) {
            CONTEXT.with(|context| context.count_question.replace(self.0.take()));
        }
    }
    let counts = Vec::new();
    let _outer = Restore(CONTEXT.with(|context| context.count_question.replace(Some(Question { answer, counts }))));
    call().map_err(|error| match unanswered() {
        Some(counts) => error.with("later_counts", serde_json::json!(counts)),
        None => error,
    })
}

/// Whether there is a caller to ask. Background work has none.
pub fn can_ask() -> bool {
    CONTEXT.with(|context| context.count_question.borrow().is_some())
}

/// Whether the later counts included the entry, if the caller has said.
pub fn answer() -> Option<bool> {
    CONTEXT.with(|context| context.count_question.borrow().as_ref()?.answer)
}

/// Notes a count to ask about, unless the caller has answered.
pub fn ask(count: LaterCount) {
    CONTEXT.with(|context| {
        if let Some(Question { answer: None, counts }) = &mut *context.count_question.borrow_mut()
            && !counts.contains(&count)
        {
            counts.push(count);
        }
    });
}

/// The counts that have been noted in this call, if any.
pub fn unanswered() -> Option<Vec<LaterCount>> {
    let counts = CONTEXT.with(|context| Some(context.count_question.borrow().as_ref()?.counts.clone()));
    counts.filter(|counts| !counts.is_empty())
}
