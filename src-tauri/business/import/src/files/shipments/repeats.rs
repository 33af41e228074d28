//! Asks whether a new job that repeats another under a second number is left out, or updates that job. `repeated_jobs`
//! decides which jobs are the same. The original is a stored shipment or an earlier row of the sheet.

use crate::files::report::remark::Remark;
use crate::files::rows::parsed::ValidRow;
use base::error::Result;
use formats::answers::{Answers, Question, question_id};
use shipping::logistics::repeated_jobs;
use std::collections::BTreeMap;
use systems::Payload;
use workspace::open_ledger::Workspace;

const TOPIC: &str = "repeated-job";
const SKIP: &str = "skip";
const UPDATE: &str = "update";

fn stored_original(workspace: &Workspace, row: &ValidRow) -> Result<Option<String>> {
    let us = workspace.party();
    Ok(workspace
        .node
        .with_confirmed(|tables| repeated_jobs::find(tables, &row.payload, &us))?)
}

/// Asks what to do with a row that repeats the job `original`. Only a stored job can be updated.
fn ask(answers: &Answers, row: &ValidRow, original: &str, is_stored: bool) -> Option<String> {
    let choices = [UPDATE, SKIP, "import"];
    answers.ask(Question {
        topic: TOPIC,
        value: &row.id,
        column: original,
        row: Some(row.row),
        choices: if is_stored { &choices[..] } else { &choices[1..] },
        accepts_text: false,
        // Tomorrow's sheet has the row again.
        is_remembered: true,
    })
}

/// Gives a row the number of the stored job that the user says it updates, since a shipment cannot be renumbered.
pub(in crate::files) fn follow_renumbered(
    workspace: &Workspace,
    answers: &Answers,
    rows: &mut [ValidRow],
) -> Result<()> {
    for row in rows
        .iter_mut()
        .filter(|row| matches!(row.payload, Payload::ShipmentPlanned(_)))
    {
        if answers.answer_to(&question_id(TOPIC, &row.id)).as_deref() != Some(UPDATE) {
            continue;
        }
        // The row has ceased to match a stored job, so it keeps its own number.
        let Some(original) = stored_original(workspace, row)? else {
            row.warnings.push(Remark::new("number", &row.id, "import.job-differs"));
            continue;
        };
        // Asking again lists the answered question, so that the answer is remembered and can be changed.
        ask(answers, row, &original, true);
        for event in &mut row.progress.events {
            event.number = Some(original.clone());
        }
        if let Payload::ShipmentPlanned(plan) = &mut row.payload {
            plan.number.clone_from(&original);
        }
        row.id = original;
    }
    Ok(())
}

/// The numbers of the new jobs in earlier rows of the sheet, by [`repeated_jobs::job_key`].
#[derive(Default)]
pub(in crate::files) struct JobsAbove(BTreeMap<String, String>);

impl JobsAbove {
    /// The number of the job that a row repeats, and whether that job is stored (`true`) or an earlier row.
    fn original(&mut self, workspace: &Workspace, row: &ValidRow) -> Result<Option<(String, bool)>> {
        let Some(key) = repeated_jobs::job_key(&row.payload) else {
            return Ok(None);
        };
        let first = self.0.entry(key).or_insert_with(|| row.id.clone());
        let above = (*first != row.id).then(|| first.clone());
        let stored = stored_original(workspace, row)?;
        let is_stored = stored.is_some();
        Ok(stored.or(above).map(|number| (number, is_stored)))
    }

    /// Whether the user leaves this new row out. Without an answer it gets a warning.
    pub(in crate::files) fn leaves_out(
        &mut self,
        workspace: &Workspace,
        answers: &Answers,
        row: &mut ValidRow,
    ) -> Result<bool> {
        let Some((original, is_stored)) = self.original(workspace, row)? else {
            return Ok(false);
        };
        let answer = ask(answers, row, &original, is_stored);
        if answer.is_none() {
            row.warnings.push(Remark::new("", &original, "import.job-repeated"));
        }
        let is_left_out = answer.as_deref() == Some(SKIP);
        if is_left_out {
            answers.leave_out(row.row, TOPIC);
        }
        Ok(is_left_out)
    }
}
