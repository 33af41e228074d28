//! Decides whether what a plan leaves open keeps the whole file from being signed.

use super::ImportPlan;
use base::error::{ErrorCode, Result};

/// What a plan leaves open.
#[derive(Clone, Default)]
pub(in crate::files) struct Gaps {
    /// The field and the choices of the first open question about a format or an unstated term.
    format: Option<(String, String)>,
    /// A row is refused, or a question about a value is open.
    is_incomplete: bool,
}

impl Gaps {
    pub(in crate::files) fn of(plan: &ImportPlan) -> Self {
        let open = plan.questions.iter().find(|question| question.chosen.is_none());
        let format = open.map(|question| {
            let choices = question.readings.iter().map(|(choice, _)| choice.as_str());
            (question.field.clone(), Vec::from_iter(choices).join(", "))
        });
        let report = &plan.report;
        let has_open_value = report.questions.iter().any(|question| question.answer.is_none());
        Self {
            format,
            is_incomplete: has_open_value || !report.refused.is_empty(),
        }
    }

    /// A format holds every row, because many records can be completed only once. Other gaps hold just their own rows.
    pub(in crate::files) fn check(self, is_all_or_nothing: bool) -> Result<()> {
        match self.format {
            Some((field, choices)) => {
                let error = ErrorCode::ImportFormatOpen.at(&format!("options.formats.{field}"));
                Err(error.with("value", field).with("expected", choices))
            }
            None if is_all_or_nothing && self.is_incomplete => Err(ErrorCode::ImportIncomplete.at("strict")),
            None => Ok(()),
        }
    }
}
