//! Asks whether a new job that repeats another under a second number is left out.

use crate::files::rows::{Remark, ValidRow};
use base::error::Result;
use formats::answers::{Answers, Question};
use shipping::logistics::repeated_jobs;
use std::collections::BTreeMap;
use workspace::open_ledger::Workspace;

const SKIP: &str = "skip";

/// The numbers of the new jobs above, by [`repeated_jobs::job_key`].
#[derive(Default)]
pub(in crate::files) struct JobsAbove(BTreeMap<String, String>);

impl JobsAbove {
    /// The number of the stored job, or of the one above, that a row repeats.
    fn original(&mut self, workspace: &Workspace, row: &ValidRow) -> Result<Option<String>> {
        let Some(key) = repeated_jobs::job_key(&row.payload) else {
            return Ok(None);
        };
        let first = self.0.entry(key).or_insert_with(|| row.id.clone());
        let above = (*first != row.id).then(|| first.clone());
        let us = workspace.party();
        let stored = workspace
            .node
            .with_confirmed(|tables| repeated_jobs::find(tables, &row.payload, &us))?;
        Ok(stored.or(above))
    }

    /// Whether the user leaves this new row out. Without an answer it gets a warning, so that scripts still import it.
    pub(in crate::files) fn leaves_out(
        &mut self,
        workspace: &Workspace,
        answers: &Answers,
        row: &mut ValidRow,
    ) -> Result<bool> {
        let Some(original) = self.original(workspace, row)? else {
            return Ok(false);
        };
        let answer = answers.ask(Question {
            topic: "repeated-job",
            value: &row.id,
            column: &original,
            row: Some(row.row),
            choices: &[SKIP, "import"],
            accepts_text: false,
            // Tomorrow's sheet has the row again.
            is_remembered: true,
        });
        if answer.is_none() {
            row.warnings.push(Remark::new("", &original, "import.job-repeated"));
        }
        let is_left_out = answer.as_deref() == Some(SKIP);
        if is_left_out {
            answers.leave_out(row.row, "repeated-job");
        }
        Ok(is_left_out)
    }
}
