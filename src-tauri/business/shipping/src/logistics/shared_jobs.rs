//! Decides whether a forwarder's job is a shipment that a customer has already booked with it.

use super::twin_jobs;
use crate::freight::is_forwarder;
use crate::journey::log::is_same_conveyance;
use base::error::Result;
use formats::gazetteer::is_same_place;
use ledger::Subject;
use node::number_key;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeSet;
use systems::SubjectType;
use systems::logistics::records::ShipmentPlanned;
use systems::shared::goods::Place;
use systems::view::{ShipmentView, Stage};
use workspace::hooks::home_entries::{entry_with_party, home_entry};
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::plan_fields::{JOB_NUMBER, PlanFields};
use workspace::read_model::{Derivation, Role};

/// The shipments that we forward, by the [`number_key`] of our own number for each.
const NUMBERED: Role = Role::new("forwarded-job", &[SubjectType::Shipment]);
/// Those without one that are not delivered, under the empty target. The data is the [`Job`].
const UNNUMBERED: Role = Role::new("forwarded-without-job", &[SubjectType::Shipment]);

/// What tells one transport from another. Numbers are in the form of [`number_key`].
#[derive(Serialize, Deserialize)]
pub struct Job {
    number: String,
    reference: Option<String>,
    containers: BTreeSet<String>,
    bill_of_lading: Option<String>,
    conveyance: Option<String>,
    /// Without the origin.
    stops: Vec<Place>,
    packages: Option<u32>,
    is_lcl: bool,
}

/// How much speaks for two jobs being one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Likeness {
    Certain,
    Doubtful,
}

impl Job {
    pub fn of(plan: &ShipmentPlanned, is_lcl: bool) -> Self {
        Self {
            number: number_key(&plan.number),
            reference: plan.reference.as_deref().map(number_key),
            containers: plan.containers().cloned().collect(),
            bill_of_lading: plan.bill_of_lading.as_deref().map(number_key),
            conveyance: plan.conveyance.clone(),
            stops: plan.legs.iter().map(|leg| leg.to.clone()).collect(),
            packages: plan.cargo.as_ref().map(|cargo| cargo.packages),
            is_lcl,
        }
    }

    /// None if this job of ours is not the `shared` shipment. Groupage shares container, vessel and master B/L, and a
    /// container is used again, so no one number decides.
    pub(super) fn likeness(&self, shared: &Self) -> Option<Likeness> {
        // Each is none unless both state it.
        let same_bill = self.bill_of_lading.as_ref().zip(shared.bill_of_lading.as_ref());
        let same_bill = same_bill.map(|(ours, theirs)| ours == theirs);
        let same_count = self.packages.zip(shared.packages).map(|(ours, theirs)| ours == theirs);
        let same_vessel = self.conveyance.as_ref().zip(shared.conveyance.as_ref());
        let same_vessel = same_vessel.map(|(ours, theirs)| is_same_conveyance(ours, theirs));
        let have_containers = !self.containers.is_empty() && !shared.containers.is_empty();
        let same_container = have_containers.then(|| !self.containers.is_disjoint(&shared.containers));
        let is_named = self.reference.is_some()
            && (self.reference == shared.reference || self.reference.as_ref() == Some(&shared.number));
        let is_groupage = self.is_lcl || shared.is_lcl;
        let mut stops = self.stops.iter();
        let shares_stop = stops.any(|ours| shared.stops.iter().any(|theirs| is_same_place(ours, theirs)));
        if !shares_stop && same_bill != Some(true) {
            return None;
        }
        if !is_named && (same_bill == Some(false) || (is_groupage && same_count == Some(false))) {
            return None;
        }
        let is_whole_load = same_container == Some(true) && same_vessel == Some(true) && !is_groupage;
        let has_proof = is_named || same_bill == Some(true) || is_whole_load;
        if has_proof && ![same_bill, same_count, same_container].contains(&Some(false)) {
            return Some(Likeness::Certain);
        }
        let has_hint = same_container.or(same_count) == Some(true);
        (has_proof || has_hint).then_some(Likeness::Doubtful)
    }
}

/// Whether a shipment that we forward awaits a number of ours.
pub(super) fn is_unnumbered(view: &ShipmentView, fields: &PlanFields) -> bool {
    fields.text(JOB_NUMBER).is_none() && !matches!(view.stage, Stage::Delivered | Stage::Cancelled)
}

/// Lists a shipment that we forward, with its booking request or its twin as a task.
pub(super) fn derive(derivation: &Derivation<'_>, view: &ShipmentView, fields: &PlanFields) -> Result<()> {
    let workspace = derivation.workspace;
    let Some(plan) = view.plan.as_deref().filter(|_| is_forwarder(view, workspace.party())) else {
        return Ok(());
    };
    if let Some(number) = fields.text(JOB_NUMBER) {
        derivation.relate(NUMBERED, &number_key(&number));
    }
    if !is_unnumbered(view, fields) {
        return Ok(());
    }
    let job = Job::of(plan, fields.is_lcl());
    derivation.relate_ranked(UNNUMBERED, "", 0, Some(json!(job).to_string()));
    let is_booked = plan.carrier.is_some() || plan.bill_of_lading.is_some() || fields.text("booking").is_some();
    if let Some(twins) = twin_jobs::find(derivation.pending, derivation.subject)? {
        let values = [("job", names::number_of(&twins.job))];
        derivation.add_task(HomeColumn::Now, home_entry("twin-job", None, None, &values));
    } else if !is_booked && matches!(view.stage, Stage::Planned | Stage::Packed) {
        let shipper = names::display_name(workspace, &view.consignor)?;
        let entry = entry_with_party("booking-request", derivation.row, None, shipper);
        derivation.add_task(HomeColumn::Now, entry);
    }
    Ok(())
}

/// The shipments that we forward, read once for all rows of a job sheet.
pub struct SharedJobs {
    numbers: BTreeSet<String>,
    unnumbered: Vec<(Subject, Job)>,
}

impl SharedJobs {
    pub fn read(workspace: &Workspace) -> Result<Self> {
        let mut unnumbered = Vec::new();
        for row in UNNUMBERED.page(workspace, "", 0, u32::MAX)?.rows {
            let job = row.data.and_then(|data| serde_json::from_str(&data).ok());
            unnumbered.extend(job.map(|job| (row.subject, job)));
        }
        let numbers = NUMBERED.targets(workspace, "")?.into_iter();
        Ok(Self {
            numbers: numbers.map(|(number, _)| number).collect(),
            unnumbered,
        })
    }

    /// The shipment that has this number of ours.
    pub fn numbered(&self, workspace: &Workspace, number: &str) -> Result<Option<Subject>> {
        let key = number_key(number);
        if self.numbers.contains(&key) {
            return NUMBERED.first(workspace, &key);
        }
        Ok(None)
    }

    /// The shipments that a new job may be, the likeliest first. Of two that are certain, neither is.
    pub fn like(&self, job: &Job) -> Vec<(Likeness, &Subject)> {
        let all = self.unnumbered.iter();
        let mut found = Vec::from_iter(all.filter_map(|(subject, shared)| Some((job.likeness(shared)?, subject))));
        found.sort_unstable();
        if found.get(1).is_some_and(|(second, _)| *second == Likeness::Certain) {
            found
                .iter_mut()
                .for_each(|(likeness, _)| *likeness = Likeness::Doubtful);
        }
        found
    }
}
