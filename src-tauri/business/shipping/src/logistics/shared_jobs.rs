//! Is a job that we enter as forwarder the same transport as a shipment that a customer has already booked with us?
//!
//! Groupage shares container, vessel and master B/L, and containers are used again, so no single number decides.
//!
//! - The two differ if they share neither a stop nor a B/L.
//! - They also differ if their B/Ls differ, or the packages of groupage, unless the job's reference names the shipment.
//! - That reference, the same B/L, or the same full container on the same vessel proves a match. The match is certain
//!   unless B/L, packages or containers contradict it.
//! - A common container alone, or the same number of packages where one names no container, is a doubtful match.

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
/// The open shipments that we forward and have not numbered yet, all under the empty target. The data is the [`Job`].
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

/// How sure it is that two jobs are one transport. The surer sorts first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Likeness {
    Certain,
    Doubtful,
}

/// How a value compares between two jobs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Comparison {
    Same,
    Different,
    /// At least one job lacks the value.
    Unknown,
}

fn compare<T>(ours: Option<T>, theirs: Option<T>, is_same: impl FnOnce(T, T) -> bool) -> Comparison {
    let (Some(ours), Some(theirs)) = (ours, theirs) else {
        return Comparison::Unknown;
    };
    if is_same(ours, theirs) {
        Comparison::Same
    } else {
        Comparison::Different
    }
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

    fn stated_containers(&self) -> Option<&BTreeSet<String>> {
        (!self.containers.is_empty()).then_some(&self.containers)
    }

    /// Compares this job of ours with a customer's `shared` shipment. None if they are different transports.
    pub(super) fn likeness(&self, shared: &Self) -> Option<Likeness> {
        use Comparison::{Different, Same, Unknown};
        let bill = compare(
            self.bill_of_lading.as_ref(),
            shared.bill_of_lading.as_ref(),
            |ours, theirs| ours == theirs,
        );
        let packages = compare(self.packages, shared.packages, |ours, theirs| ours == theirs);
        let vessel = compare(
            self.conveyance.as_deref(),
            shared.conveyance.as_deref(),
            is_same_conveyance,
        );
        let container = compare(self.stated_containers(), shared.stated_containers(), |ours, theirs| {
            !ours.is_disjoint(theirs)
        });
        let is_referenced = self.reference.is_some()
            && (self.reference == shared.reference || self.reference.as_ref() == Some(&shared.number));
        let is_groupage = self.is_lcl || shared.is_lcl;
        let mut stops = self.stops.iter();
        let shares_stop = stops.any(|ours| shared.stops.iter().any(|theirs| is_same_place(ours, theirs)));
        if !shares_stop && bill != Same {
            return None;
        }
        let is_other_consignment = bill == Different || (is_groupage && packages == Different);
        if is_other_consignment && !is_referenced {
            return None;
        }
        let is_whole_load = container == Same && vessel == Same && !is_groupage;
        let has_proof = is_referenced || bill == Same || is_whole_load;
        let is_contradicted = [bill, packages, container].contains(&Different);
        if has_proof && !is_contradicted {
            return Some(Likeness::Certain);
        }
        let has_hint = container == Same || (container == Unknown && packages == Same);
        (has_proof || has_hint).then_some(Likeness::Doubtful)
    }
}

/// Whether a shipment that we forward awaits a number of ours.
pub(super) fn is_unnumbered(view: &ShipmentView, fields: &PlanFields) -> bool {
    fields.text(JOB_NUMBER).is_none() && !matches!(view.stage, Stage::Delivered | Stage::Cancelled)
}

/// Adds a shipment that we forward to the read model. Until it has our job number, Home asks us to merge it with a
/// matching job of ours, or else to book it with a carrier.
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

    /// The shipments that a new job may be, the likeliest first. A job cannot be two shipments, so if two matches are
    /// certain, all count as doubtful.
    pub fn like(&self, job: &Job) -> Vec<(Likeness, &Subject)> {
        let all = self.unnumbered.iter();
        let mut found = Vec::from_iter(all.filter_map(|(subject, shared)| Some((job.likeness(shared)?, subject))));
        found.sort_unstable();
        let is_ambiguous = matches!(found.get(1), Some((Likeness::Certain, _)));
        if is_ambiguous {
            for (likeness, _) in &mut found {
                *likeness = Likeness::Doubtful;
            }
        }
        found
    }
}
