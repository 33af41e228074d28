//! Lets a row of a forwarder's job sheet update the shipment that the customer has booked (a *shared* shipment),
//! instead of creating a duplicate. A row that only resembles a booking waits until the user says whether they are the
//! same.

use crate::files::report::remark::Remark;
use crate::files::rows::parsed::ValidRow;
use base::error::Result;
use formats::answers::{Answers, Question};
use ledger::Subject;
use shipping::logistics::shared_jobs::{Job, Likeness, SharedJobs};
use std::collections::BTreeSet;
use systems::logistics::records::{Cargo, ShipmentPlanned};
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::plan_fields::JOB_NUMBER;
use workspace::query::shipments::shipment_view;
use workspace::signing::versions;

const TOPIC: &str = "shared-job";
const SAME: &str = "same";
const OTHER: &str = "other";

/// Whether a job states other packages or another weight than its booking.
fn contradicts(job: &Cargo, booked: &Cargo) -> bool {
    let weights = job.gross_grams.zip(booked.gross_grams);
    job.packages != booked.packages || weights.is_some_and(|(ours, theirs)| ours != theirs)
}

/// Finds the shared shipments of the rows of one section.
pub(in crate::files) struct Finder<'a> {
    workspace: &'a Workspace,
    jobs: &'a SharedJobs,
    answers: &'a Answers,
    /// The shipments that earlier rows have matched.
    taken: BTreeSet<Subject>,
}

impl<'a> Finder<'a> {
    pub(in crate::files) const fn new(workspace: &'a Workspace, jobs: &'a SharedJobs, answers: &'a Answers) -> Self {
        Self {
            workspace,
            jobs,
            answers,
            taken: BTreeSet::new(),
        }
    }

    fn is_own_job(&self, number: &str) -> Result<bool> {
        let own = SubjectType::Shipment.subject(&self.workspace.party(), number).ok();
        let state = own.map_or(Ok(None), |own| self.workspace.pending().state(&own))?;
        Ok(matches!(state.as_deref(), Some(State::Shipment(_))))
    }

    /// Whether a person says that the row is this shipment; none without an answer.
    fn ask(&self, row: &ValidRow, shared: &Subject) -> Result<Option<bool>> {
        let stored = names::row(self.workspace, shared)?;
        let shipper = stored
            .transport
            .map(|transport| transport.consignor)
            .unwrap_or_default();
        let shown = format!("{} ({})", stored.number, base::convert::any_language(&shipper));
        let answer = self.answers.ask(Question {
            topic: TOPIC,
            value: &format!("{} = {shown}", row.id),
            column: &shown,
            row: Some(row.row),
            choices: &[SAME, OTHER],
            accepts_text: false,
            // Tomorrow's sheet has the row again.
            is_remembered: true,
        });
        Ok(answer.map(|answer| answer == SAME))
    }

    /// Points a row at its shared shipment, if it has one. Returns a remark if the row must wait for the user's answer.
    pub(in crate::files) fn follow(&mut self, row: &mut ValidRow) -> Result<Option<Remark>> {
        let Payload::ShipmentPlanned(plan) = &row.payload else {
            return Ok(None);
        };
        if let Some(shared) = self.jobs.numbered(self.workspace, &plan.number)? {
            return self.redirect(row, shared).map(|()| None);
        }
        let is_lcl = row.private.get("load").is_some_and(|load| load == "LCL");
        let mut candidates = self.jobs.like(&Job::of(plan, is_lcl));
        candidates.retain(|(_, shared)| !self.taken.contains(*shared));
        // A job that is already stored as our own shipment is merged on the shipment's page, with its statuses.
        if candidates.is_empty() || self.is_own_job(&plan.number)? {
            return Ok(None);
        }
        for (likeness, shared) in candidates {
            let is_same = match likeness {
                Likeness::Certain => Some(true),
                Likeness::Doubtful => self.ask(row, shared)?,
            };
            match is_same {
                Some(true) => return self.redirect(row, shared.clone()).map(|()| None),
                Some(false) => {}
                None => return Ok(Some(Remark::new("", &names::number_of(shared), "import.job-shared"))),
            }
        }
        Ok(None)
    }

    /// Turns a row into an update of the shared shipment. Parties, cargo and the agreed date stay as the customer has
    /// stated them.
    fn redirect(&mut self, row: &mut ValidRow, shared: Subject) -> Result<()> {
        let next = versions::next_amendment(&versions::load(self.workspace, &shared)?)?;
        let (Payload::ShipmentPlanned(plan), Payload::ShipmentAmended(next)) = (&mut row.payload, next) else {
            return Ok(());
        };
        let stored = next.details;
        let view = shipment_view(&self.workspace.pending(), &shared)?;
        if let Some((ours, booked)) = plan.cargo.as_ref().zip(view.plan.and_then(|plan| plan.cargo).as_ref())
            && contradicts(ours, booked)
        {
            row.warnings.push(Remark::new("", &stored.number, "import.job-cargo"));
        }
        row.private.insert(JOB_NUMBER.to_owned(), plan.number.clone().into());
        row.private
            // These describe the cargo, which stays the customer's.
            .retain(|field, _| !matches!(field.as_str(), "goods" | "weight"));
        *plan = ShipmentPlanned {
            number: stored.number,
            consignor: stored.consignor,
            consignee: stored.consignee,
            reference: stored.reference,
            due: stored.due,
            cargo: stored.cargo,
            orders: stored.orders,
            forwarder: stored.forwarder,
            ..plan.clone()
        };
        // The booking's consignor and consignee apply, so the row's own create no partners and raise no warnings.
        row.partners.clear();
        row.warnings.retain(|warning| !warning.field.starts_with("consign"));
        // The customer planned it, so it cannot end by a status in our sheet.
        row.progress.is_cancelled = false;
        for event in &mut row.progress.events {
            event.number = Some(shared.to_string());
        }
        self.taken.insert(shared.clone());
        row.progress.shared = Some(shared);
        Ok(())
    }
}
