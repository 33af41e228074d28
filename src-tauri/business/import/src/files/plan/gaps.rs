//! May a plan be signed although it leaves something open? An open question about a format blocks the whole file,
//! because many records cannot be completed by a second import. A refused row or an open question about a value holds
//! back only its own rows, unless the import is all or nothing.

use super::ImportPlan;
use base::error::{ErrorCode, Result};

/// An open question about a format or an unstated term.
#[derive(Clone)]
struct OpenFormat {
    field: String,
    /// The possible answers, separated by commas.
    choices: String,
}

/// What a plan leaves open.
#[derive(Clone, Default)]
pub(in crate::files) struct Gaps {
    /// The first such question of the plan.
    format: Option<OpenFormat>,
    /// A row is refused, or a question about a value is open.
    is_incomplete: bool,
}

impl Gaps {
    pub(in crate::files) fn of(plan: &ImportPlan) -> Self {
        let open = plan.questions.iter().find(|question| question.chosen.is_none());
        let format = open.map(|question| {
            let choices = question.readings.iter().map(|(choice, _)| choice.as_str());
            OpenFormat {
                field: question.field.clone(),
                choices: Vec::from_iter(choices).join(", "),
            }
        });
        let report = &plan.report;
        let has_open_value = report.questions.iter().any(|question| question.answer.is_none());
        Self {
            format,
            is_incomplete: has_open_value || !report.refused.is_empty(),
        }
    }

    /// Fails if no row of the file may be signed.
    pub(in crate::files) fn check(self, is_all_or_nothing: bool) -> Result<()> {
        match self.format {
            Some(OpenFormat { field, choices }) => {
                let error = ErrorCode::ImportFormatOpen.at(&format!("options.formats.{field}"));
                Err(error.with("value", field).with("expected", choices))
            }
            None if is_all_or_nothing && self.is_incomplete => Err(ErrorCode::ImportIncomplete.at("strict")),
            None => Ok(()),
        }
    }
}
