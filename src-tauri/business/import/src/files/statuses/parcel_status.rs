//! Hands the parcels' rows of a status sheet to `parcels::tracking`, and reports on them.

use super::cross_checks::check_histories;
use super::parcel_rows::ParcelRow;
use super::rows::Draft;
use crate::files::report::notes::import_note;
use crate::files::report::remark::{QUESTION_OPEN, Remark, row_problem};
use crate::files::report::tally::{self, Outcomes};
use crate::files::rows::parser::RowParser;
use crate::files::types::{ImportReport, RowProblem};
use base::convert::saturating_u32;
use base::error::Result;
use base::i18n::{Language, translate};
use formats::answers::{Answers, UNCONFIRMED};
use formats::gazetteer;
use formats::table::join_names;
use ledger::Subject;
use parcels::batch::missing_numbers::{self, Reported};
use parcels::tracking::{self, ParcelIntake, ParcelReport, status_name};
use shipping::tracking::types::StatusReport;
use std::collections::BTreeMap;
use trade::consumers::types::ParcelStatus;
use workspace::open_ledger::Workspace;

/// The most orders that a note names.
const MAX_NAMED: usize = 10;

/// The rows of a sheet that are about parcels. None is stored as an open problem, because erasing a consumer's data
/// would not reach it there.
#[derive(Default)]
pub struct SheetParcels {
    reports: Vec<ParcelReport>,
    /// Rows that tell no status.
    idle: Vec<u32>,
    /// Each with its row and number.
    refused: Vec<(u32, String, Remark)>,
    /// By order: its number and an open question.
    unclear: BTreeMap<Subject, (String, Remark)>,
    /// The tracking numbers that the sheet adds to orders.
    numbers: Reported,
    /// The first row of each order in `numbers`.
    number_rows: BTreeMap<Subject, u32>,
}

impl SheetParcels {
    pub(crate) const fn is_empty(&self) -> bool {
        self.reports.is_empty() && self.idle.is_empty() && self.refused.is_empty()
    }

    /// Sorts a row into the reports, the rows without a status or the refused ones.
    pub(in crate::files) fn add(&mut self, parcel: &ParcelRow, draft: &Draft, mut parser: RowParser<'_>) {
        let row = draft.row;
        let number = draft.parcel_number().to_owned();
        let place = draft.place.text.clone();
        let holds = parser.answers.holds(row);
        // New numbers are taken even if the row's status is unclear, but not while a reading awaits confirmation.
        if let Some((order, numbers)) = &draft.new_numbers
            && holds.iter().all(|hold| hold.0 != UNCONFIRMED)
        {
            self.numbers.entry(order.clone()).or_default().insert(numbers.clone());
            self.number_rows.entry(order.clone()).or_insert(row);
        }
        let (order, status) = match parcel.clone() {
            ParcelRow::Status(order, status) => (order, status),
            ParcelRow::Adverse(order) => (order, ParcelStatus::Notice),
            ParcelRow::Unclear(order, remark) => {
                self.unclear.insert(order, (number.clone(), remark.clone()));
                return self.refused.push((row, number, remark));
            }
            ParcelRow::Idle => return self.idle.push(row),
            ParcelRow::Refused(remark) => return self.refused.push((row, number, remark)),
        };
        let needs_attention = matches!(parcel, ParcelRow::Adverse(_));
        // A last-mile place lies in the country of destination, and a lookup might find a namesake elsewhere.
        let is_last_mile = (ParcelStatus::WithLastMile..=ParcelStatus::Delivered).contains(&status);
        let country = if place.is_empty() || is_last_mile {
            None
        } else {
            gazetteer::country_of(&parser.conventions.place_by_name(&place)).map(str::to_owned)
        };
        let time = parser.parse_event_time(draft).unwrap_or_default();
        let text = draft.text.text.clone();
        let [errors, warnings, _] = parser.into_remarks();
        match errors.into_iter().chain(warnings).next() {
            // The row waits for an answer, so its parcel's delivery must wait too.
            Some(remark) if !holds.is_empty() => {
                self.unclear.insert(order, (number.clone(), remark.clone()));
                self.refused.push((row, number, remark));
            }
            // A harmless notice is not worth an error.
            Some(_) if status == ParcelStatus::Notice && !needs_attention => self.idle.push(row),
            // The usual message says that the field was left out, but here the row is refused.
            Some(remark) if remark.code == "import.not-a-date" => self.refused.push((
                row,
                number,
                Remark {
                    code: "import.bad-date",
                    ..remark
                },
            )),
            Some(remark) => self.refused.push((row, number, remark)),
            None => self.reports.push(ParcelReport {
                row,
                order,
                status,
                needs_attention,
                time,
                country,
                place,
                text,
                reading: draft.reading.clone(),
                overruled: Vec::new(),
            }),
        }
    }

    /// Words that are not understood may tell of a return, so their parcel's delivery waits with them.
    pub(in crate::files) fn hold_deliveries(&mut self) {
        self.reports.retain(|report| {
            if report.status == ParcelStatus::Delivered
                && let Some((number, remark)) = self.unclear.get(&report.order)
            {
                self.refused.push((report.row, number.clone(), remark.clone()));
                return false;
            }
            true
        });
    }

    /// Rows that contradict their parcel's history wait for an answer.
    pub(super) fn hold_conflicts(&mut self, workspace: &Workspace, answers: &Answers) -> Result<()> {
        let waiting = check_histories(workspace, answers, &mut self.reports)?;
        self.reports.retain(|report| !waiting.contains_key(&report.row));
        for (row, (number, remark)) in waiting {
            self.refused.push((row, number, remark));
        }
        Ok(())
    }

    /// Previews or signs them, and adds the new and the repeated ones to the counts.
    pub(crate) fn take_in(
        &self,
        workspace: &Workspace,
        source: &str,
        signs: bool,
        counts: &mut StatusReport,
    ) -> Result<ParcelIntake> {
        if self.reports.is_empty() && self.numbers.is_empty() {
            return Ok(ParcelIntake::default());
        }
        let (numbered, problems) = missing_numbers::complete(workspace, &self.numbers, signs)?;
        let mut intake = tracking::take_in(workspace, source, &self.reports, signs)?;
        intake.numbered = numbered.len();
        intake
            .new
            .extend(numbered.iter().filter_map(|order| self.number_rows.get(order)));
        for problem in problems {
            let row = self.number_rows.get(&problem.order);
            intake
                .unnumbered
                .extend(row.map(|row| (*row, (problem.number, problem.reason))));
        }
        counts.new += saturating_u32(intake.new.len() as u64);
        counts.repeats += saturating_u32(
            self.reports
                .len()
                .saturating_sub(intake.new.len() + intake.refused.len()) as u64,
        );
        Ok(intake)
    }

    /// Whether rows were refused for another reason than an open question.
    pub(in crate::files) fn has_errors(&self) -> bool {
        self.refused.iter().any(|(.., remark)| remark.code != QUESTION_OPEN)
    }

    pub(in crate::files) fn report(
        &self,
        intake: ParcelIntake,
        language: Language,
        report: &mut ImportReport,
    ) -> Outcomes {
        report.refused.extend(
            self.refused
                .iter()
                .map(|(row, number, remark)| row_problem(*row, number, remark, language)),
        );
        let problem = |code: &str, row, id, reason| RowProblem {
            row,
            id,
            reason,
            field: String::new(),
            value: String::new(),
            code: code.to_owned(),
        };
        for (row, (id, reason)) in intake.refused {
            let reason = translate(language, "import.parcel-refused", &[("value", &reason)]);
            report.refused.push(problem("import.parcel-refused", row, id, reason));
        }
        for (row, (id, reason)) in intake.unnumbered {
            let reason = translate(language, "import.parcel-unnumbered", &[("value", &reason)]);
            report
                .doubtful
                .push(problem("import.parcel-unnumbered", row, id, reason));
        }
        let counts = intake.statuses.iter().map(|(status, count)| {
            let name = translate(language, &format!("parcels.status.{}", status_name(*status)), &[]);
            format!("{name} {count}")
        });
        let more = (intake.unshipped.len() > MAX_NAMED).then(|| format!("… ({})", intake.unshipped.len()));
        let unshipped = intake.unshipped.into_iter().take(MAX_NAMED).chain(more);
        let notes = [
            ("import.parcel-statuses", Vec::from_iter(counts).join(" · ")),
            ("import.parcel-unshipped", join_names(unshipped)),
            ("import.parcel-numbered", intake.numbered.to_string()),
        ];
        let notes = notes.iter().filter(|(_, value)| !matches!(value.as_str(), "" | "0"));
        report
            .notes
            .extend(notes.map(|(code, value)| import_note(code, value, language)));
        let mut outcomes = Outcomes::from_iter(self.idle.iter().map(|row| (*row, "no-status")));
        outcomes.extend(self.reports.iter().map(|known| (known.row, tally::UNCHANGED)));
        outcomes.extend(intake.new.iter().map(|row| (*row, tally::IMPORTED)));
        outcomes
    }
}
