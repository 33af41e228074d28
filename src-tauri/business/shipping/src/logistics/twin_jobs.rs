//! Finds and merges *twins*: a job that we have entered as forwarder, and the shipment that our customer has booked
//! with us for the same transport. A shared shipment that has our job number is no twin, since it is that job.
//! `shared_jobs` decides whether two are alike.

use super::shared_jobs::{Job, is_unnumbered};
use crate::containers::events::as_events;
use crate::freight::is_forwarder;
use crate::tracking;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde::Serialize;
use std::collections::BTreeSet;
use systems::logistics::plan::plan_of;
use systems::logistics::records::ShipmentPlanned;
use systems::shared::amendment::Amendable as _;
use systems::view::{ShipmentView, Stage};
use systems::{HasSubjectType, Payload, SubjectType};
use ts_rs::TS;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::amendment::private_fields;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::{JOB_NUMBER, PlanFields};
use workspace::query::shipments::shipment_view;
use workspace::signing::plan::Plan;
use workspace::signing::types::SigningEffect;
use workspace::signing::{review, versions};

/// Two shipments that seem to be one transport.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TwinJobs {
    /// The one that we have entered, and that nobody else sees.
    pub job: Subject,
    /// The one that our customer has booked with us.
    pub shared: Subject,
}

/// A shipment that can be one of two twins.
struct Candidate {
    is_shared: bool,
    plan: ShipmentPlanned,
    job: Job,
}

/// Whether a shipment is a job that we have entered for other firms' cargo: it has no packed goods, orders or
/// forwarder, as a shipment of our own goods would.
fn is_own_job(workspace: &Workspace, view: &ShipmentView) -> bool {
    let us = workspace.party();
    let plan = view.plan.as_deref();
    view.owner == us.to_string()
        && view.stage != Stage::Cancelled
        && view.packages.is_empty()
        && plan.is_none_or(|plan| plan.orders.is_none() && plan.forwarder.is_none())
}

/// None unless the shipment is a job of ours, or a customer's shipment that still awaits our job number.
fn candidate(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Candidate>> {
    let workspace = pending.workspace;
    let view = shipment_view(pending, shipment)?;
    let is_shared = is_forwarder(&view, workspace.party());
    if !is_shared && !is_own_job(workspace, &view) {
        return Ok(None);
    }
    let records = pending.history(shipment)?;
    let fields = PlanFields::read(workspace, &records)?;
    let stored = records.iter().rev().find_map(|record| plan_of(&record.payload));
    let plan = view.plan.as_deref().or(stored);
    Ok(plan
        .filter(|_| !is_shared || is_unnumbered(&view, &fields))
        .map(|plan| Candidate {
            is_shared,
            job: Job::of(plan, fields.is_lcl()),
            plan: plan.clone(),
        }))
}

/// The likeliest twin among the shipments that share a container, B/L, reference or number with `known`.
fn twin_of(pending: &PendingView<'_>, known: &Candidate) -> Result<Option<Subject>> {
    let workspace = pending.workspace;
    let us = workspace.party();
    let plan = &known.plan;
    // Read, so that a derivation is repeated when another shipment names the container.
    for code in plan.codes() {
        workspace.pending().state(&code)?;
    }
    let numbers = plan.containers().chain(&plan.bill_of_lading);
    let mut others = BTreeSet::new();
    for number in numbers.chain(&plan.reference).chain([&plan.number]) {
        let rows = workspace
            .node
            .with_confirmed(|tables| tables.shipments_numbered(number, &us))?;
        others.extend(rows.into_iter().map(|(_, row)| row.subject));
    }
    let mut found = Vec::new();
    for subject in others {
        let state = workspace.pending().state(&subject)?;
        let is_shared = matches!(state.as_deref(), Some(systems::State::Shipment(state)) if state.is_forwarded_by(&us));
        // Twins are always one of each kind.
        if is_shared != known.is_shared
            && let Some(other) = candidate(pending, &subject)?
        {
            let (job, shared) = if is_shared { (known, &other) } else { (&other, known) };
            found.extend(job.job.likeness(&shared.job).map(|likeness| (likeness, subject)));
        }
    }
    Ok(found.into_iter().min().map(|(_, subject)| subject))
}

/// The twins of which this shipment is one.
pub fn find(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<TwinJobs>> {
    if !shipment.is_a(SubjectType::Shipment) {
        return Ok(None);
    }
    let Some(known) = candidate(pending, shipment)? else {
        return Ok(None);
    };
    Ok(twin_of(pending, &known)?.map(|other| {
        let (job, shared) = if known.is_shared {
            (other, shipment.clone())
        } else {
            (shipment.clone(), other)
        };
        TwinJobs { job, shared }
    }))
}

/// Warns of a typed job that would be a twin.
pub(super) fn warning(signing: &SigningContext<'_>) -> Result<Option<SigningEffect>> {
    let plan = match signing.payload {
        Payload::ShipmentPlanned(plan) if plan.orders.is_none() && plan.forwarder.is_none() => plan,
        _ => return Ok(None),
    };
    let load = signing.private.and_then(|fields| fields.get("load"));
    let typed = Candidate {
        is_shared: false,
        job: Job::of(plan, load.is_some_and(|load| load == "LCL")),
        plan: plan.clone(),
    };
    let twin = twin_of(&signing.workspace.pending(), &typed)?;
    Ok(twin.map(|shared| effect_message("consequence.job-shared", []).with_value("number", number_of(&shared))))
}

/// Gives `shared` what `job` says of how the goods travel.
fn take_carriage(shared: &mut ShipmentPlanned, job: ShipmentPlanned) {
    if job.container.is_some() {
        shared.container = job.container;
        shared.more_containers = job.more_containers;
    }
    shared.bill_of_lading = job.bill_of_lading.or(shared.bill_of_lading.take());
    shared.carrier = job.carrier.or(shared.carrier.take());
    shared.conveyance = job.conveyance.or(shared.conveyance.take());
    shared.tracking = job.tracking.or(shared.tracking.take());
    shared.eta = job.eta.or(shared.eta);
}

/// Moves a job's number, details and statuses to the shared shipment, and takes the job back. The job goes last, so
/// that nothing is lost if a step fails.
pub(crate) fn merge(workspace: &Workspace, job: &Subject, shared: &Subject) -> Result<()> {
    let pending = workspace.pending();
    let number = number_of(job);
    let ours = versions::load(workspace, job)?;
    let theirs = versions::load(workspace, shared)?;
    let own_number = PlanFields::read(workspace, &theirs.records)?.text(JOB_NUMBER);
    // The shared shipment may have this job's number already, from a merge that failed halfway.
    let can_merge = is_own_job(workspace, &shipment_view(&pending, job)?)
        && is_forwarder(&shipment_view(&pending, shared)?, workspace.party())
        && own_number.is_none_or(|own| own == number);
    let job_version = versions::next_amendment(&ours)?;
    let shared_version = versions::next_amendment(&theirs)?;
    let (true, Payload::ShipmentAmended(twin), Payload::ShipmentAmended(mut next)) =
        (can_merge, job_version, shared_version)
    else {
        return Err(ErrorCode::JobsCannotMerge.with("value", &number));
    };
    let mut events = as_events(&pending, job)?;
    let first = ours.records.first().ok_or(ErrorCode::BadRecord)?.stored.record.id();
    // Tried first, since a job with a customs filing cannot be taken back.
    Plan::new(workspace).take_back(&first)?;
    take_carriage(&mut next.details, twin.details);
    let mut private = private_fields(workspace, &ours.records)?;
    private.insert(JOB_NUMBER.to_owned(), number.clone().into());
    review::sign_changes(workspace, vec![(Payload::ShipmentAmended(next), private)])?;
    for event in &mut events {
        event.number = Some(shared.to_string());
    }
    tracking::apply(workspace, &number, &events, false)?;
    let mut removal = Plan::new(workspace);
    removal.take_back(&first)?;
    removal.sign().map(drop)
}
