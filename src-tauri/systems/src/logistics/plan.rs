//! Shipment plan features of rule set 2: cargo without lots, references, an ETA, amendments and cancellation.

use super::records::{MAX_PACKAGE_GRAMS, MAX_PACKAGES, ShipmentPlanned};
use super::state::{MAX_CONTENT_BYTES, ShipmentState, Stage};
use crate::shared::amendment::{Amendable, Amendment, Lifecycle, Version, require_unchanged};
use crate::shared::check;
use crate::shared::codes::ContainerNumber;
use crate::shared::context::{Context, RecordMeta, Result, Violation, require};
use crate::shared::goods::PartyRef;
use crate::shared::state_parts::StoredPlace;
use crate::{Payload, State};
use ledger::{Party, Subject};

/// Containers in addition to the first.
const MAX_MORE_CONTAINERS: usize = 19;

impl ShipmentPlanned {
    /// Whether it has a member that rule set 1 does not know.
    pub(crate) const fn needs_set_2(&self) -> bool {
        self.more_containers.is_some()
            || self.bill_of_lading.is_some()
            || self.reference.is_some()
            || self.carrier.is_some()
            || self.conveyance.is_some()
            || self.eta.is_some()
            || self.cargo.is_some()
            || self.forwarder.is_some()
    }

    /// All its container numbers.
    pub fn containers(&self) -> impl Iterator<Item = &String> {
        self.container.iter().chain(self.more_containers.iter().flatten())
    }

    /// The numbers and names under which the shipment is indexed for search.
    pub fn search_terms(&self) -> impl Iterator<Item = &String> {
        let references = [&self.bill_of_lading, &self.reference, &self.carrier, &self.conveyance];
        self.containers().chain(references.into_iter().flatten())
    }

    pub(super) fn validate_details(&self) -> Result<()> {
        if let Some(more) = &self.more_containers {
            check::list(more, 1, MAX_MORE_CONTAINERS, "more_containers")?;
            let good = |number: &String| ContainerNumber::parse(number).is_ok_and(|parsed| parsed.as_str() == number);
            require(more.iter().all(good), "logistics.container", "more_containers")?;
        }
        check::optional_text(self.bill_of_lading.as_ref(), 1, 60, "bill_of_lading")?;
        check::optional_text(self.reference.as_ref(), 1, 100, "reference")?;
        check::optional_text(self.carrier.as_ref(), 1, 100, "carrier")?;
        check::optional_text(self.conveyance.as_ref(), 1, 60, "conveyance")?;
        if let Some(forwarder) = &self.forwarder {
            check::party_ref(forwarder, "forwarder")?;
        }
        let Some(cargo) = &self.cargo else { return Ok(()) };
        check::text(&cargo.description, 1, 500, "cargo.description")?;
        check::range(cargo.packages.into(), 1, MAX_PACKAGES, "cargo.packages")?;
        let max_grams = MAX_PACKAGE_GRAMS * (MAX_MORE_CONTAINERS as i64 + 1);
        let weight = |grams| check::range(grams, 1, max_grams, "cargo.gross_grams");
        cargo.gross_grams.map_or(Ok(()), weight)
    }

    pub(super) fn cargo_packages(&self) -> u32 {
        self.cargo.as_ref().map_or(0, |cargo| cargo.packages)
    }
}

impl Amendable for ShipmentPlanned {
    const SUBJECT_TYPE: &'static str = "shipment";
    const INACTIVE: Lifecycle = Lifecycle::Cancelled;

    fn number(&self) -> &str {
        &self.number
    }

    fn codes(&self) -> Vec<Subject> {
        let containers = self
            .containers()
            .filter_map(|number| format!("container:{number}").parse().ok());
        let mut codes: Vec<Subject> = containers.chain(self.tracking_code().ok().flatten()).collect();
        codes.sort();
        codes.dedup();
        codes
    }
}

impl Amendment<ShipmentPlanned> {
    /// Like [`Self::following`], in a form that the shipment's forwarder can sign as well as its `planner`.
    #[must_use]
    pub fn of_shipment(planner: Option<Party>, version: Option<Version>, plan: ShipmentPlanned) -> Self {
        let has_other_author = matches!(&plan.forwarder, Some(PartyRef::Party(firm)) if Some(*firm) != planner);
        Self {
            owner: planner.filter(|_| has_other_author),
            ..Self::following(version, plan)
        }
    }
}

/// The plan that a record holds, if it holds one.
#[must_use]
pub const fn plan_of(payload: &Payload) -> Option<&ShipmentPlanned> {
    match payload {
        Payload::ShipmentPlanned(plan) => Some(plan),
        Payload::ShipmentAmended(amendment) => Some(&amendment.details),
        _ => None,
    }
}

/// Whether a record names a forwarder, or is written for one.
pub(crate) fn names_forwarder(payload: &Payload) -> bool {
    let names_owner = matches!(payload, Payload::ShipmentAmended(amendment) if amendment.owner.is_some());
    names_owner || plan_of(payload).is_some_and(|plan| plan.forwarder.is_some())
}

pub(super) fn check(meta: &RecordMeta<'_>, record: &Amendment<ShipmentPlanned>, ctx: &Context<'_>) -> Result<()> {
    let State::Shipment(state) = record.target_state(meta, ctx)? else {
        return Err(Violation::subject_type("details.number"));
    };
    require(!state.is_void(), "logistics.plan-void", "details.number")?;
    let plan = &record.details;
    if record.owner.is_some_and(|owner| owner != *meta.party) {
        check_by_forwarder(meta, record, state)?;
    }
    if plan.forwarder != state.forwarder {
        let named = ShipmentState {
            forwarder: plan.forwarder.clone(),
            ..ShipmentState::clone(state)
        };
        let fits = named.content_bytes(std::iter::empty()) <= MAX_CONTENT_BYTES;
        require(fits, "logistics.shipment-full", "details.forwarder")?;
    }
    let orders = state.tells.iter().skip(state.held.len());
    require_unchanged(orders.eq(plan.orders.iter().flatten()), "orders")?;
    // Orders, filings and the delivery were checked against these parties.
    if !state.tells.is_empty() || state.is_with_consignee() {
        require_unchanged(plan.consignor == state.consignor, "consignor")?;
        require_unchanged(plan.consignee == state.consignee, "consignee")?;
    }
    if plan.consignee != state.consignee {
        super::rules::require_unreceived(state, ctx)?;
    }
    let packages = state.packages_with(plan);
    check::range(packages.into(), 0, MAX_PACKAGES, "details.cargo.packages")?;
    require_unchanged(packages > 0 || !state.has_departed(), "cargo")?;
    require_unchanged(packages == state.packages || !state.is_with_consignee(), "cargo")?;
    let in_own_custody = super::rules::has_custody(meta, &record.subject(meta.party)?, state) && state.offer.is_none();
    let unused = state.tells.is_empty() && state.contents().next().or(state.newest_reservation()).is_none();
    let may_cancel = in_own_custody && unused && !state.has_departed() && !state.received;
    require(
        record.lifecycle == Lifecycle::Active || may_cancel,
        "logistics.cancel",
        "lifecycle",
    )
}

/// A forwarder states how the goods travel. Whose they are, how many and by when they are due is for the planner to say.
fn check_by_forwarder(meta: &RecordMeta<'_>, record: &Amendment<ShipmentPlanned>, state: &ShipmentState) -> Result<()> {
    require(state.is_forwarded_by(meta.party), "logistics.forwarder", "owner")?;
    let plan = &record.details;
    let is_active = record.lifecycle == Lifecycle::Active && state.stage != Stage::Cancelled;
    let kept = [
        ("lifecycle", is_active),
        ("details.consignor", plan.consignor == state.consignor),
        ("details.consignee", plan.consignee == state.consignee),
        ("details.forwarder", plan.forwarder == state.forwarder),
        ("details.due", plan.due == state.due),
        ("details.cargo", state.packages_with(plan) == state.packages),
    ];
    kept.into_iter()
        .try_for_each(|(field, is_kept)| require(is_kept, "logistics.forwarder", field))
}

impl ShipmentState {
    /// Whether its plan names this firm as the forwarder.
    #[must_use]
    pub fn is_forwarded_by(&self, party: &Party) -> bool {
        self.forwarder == Some(PartyRef::Party(*party))
    }

    /// Whether it is under way, at a place on its route or delivered.
    #[must_use]
    pub fn has_departed(&self) -> bool {
        matches!(self.stage, Stage::UnderWay | Stage::AtPlace | Stage::Delivered)
    }

    /// The number of packed packages plus those of this plan's cargo.
    fn packages_with(&self, plan: &ShipmentPlanned) -> u32 {
        let packed = self.packages.saturating_sub(self.cargo.unwrap_or(0));
        packed.saturating_add(plan.cargo_packages())
    }

    /// Applies the cargo and the ETA of a plan. Described cargo is ready to depart.
    pub(super) fn apply_cargo_and_eta(&mut self, plan: &ShipmentPlanned) {
        self.packages = self.packages_with(plan);
        self.cargo = plan.cargo.as_ref().map(|cargo| cargo.packages);
        self.expected = plan.eta;
        if !self.has_departed() {
            self.stage = if self.packages > 0 {
                Stage::Packed
            } else {
                Stage::Planned
            };
        }
    }

    pub(super) fn amend(&mut self, meta: &RecordMeta<'_>, record: &Amendment<ShipmentPlanned>) {
        let plan = &record.details;
        self.consignee = plan.consignee.clone();
        self.consignor = plan.consignor.clone();
        self.container.clone_from(&plan.container);
        self.tracking.clone_from(&plan.tracking);
        self.due = plan.due;
        self.forwarder.clone_from(&plan.forwarder);
        if let (Some(first), Some(last)) = (plan.legs.first(), plan.legs.last()) {
            (self.origin, self.destination) = (StoredPlace::from_place(&first.from), StoredPlace::from_place(&last.to));
        }
        self.apply_cargo_and_eta(plan);
        if record.lifecycle == Lifecycle::Cancelled {
            self.stage = Stage::Cancelled;
        }
        self.version = Some(record.version(meta));
    }
}
