//! Turns a packing that lost its goods to a colleague's into a dispatch, which every computer of the firm reads.

use super::original::{Original, load_all};
use base::error::{Result, UserError};
use goods::supply_chain::articles::shipped_product;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::records::{Packed, ShipmentPlanned};
use systems::logistics::state::Stage;
use systems::shared::corrections::creates;
use systems::shared::goods::PartyRef;
use systems::{Payload, State};
use trade::consumers::{self, EVENTS_FIELD, PLACES_FIELD};
use trade::dispatches::{self, Dispatch};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::records::{parts, private};
use workspace::signing::review::sign_changes;

/// The rules that say that the goods are not there.
const STOCK_RULES: [&str; 3] = ["logistics.left", "logistics.item-packed", "logistics.never-made"];
/// Shipments of one pass, so that closing the ledger does not wait.
const PASS_SIZE: usize = 50;
/// Characters of a parcel's number that begin that of a second one.
const STEM_CHARS: usize = 50;

/// The shipment that a record plans, packs or moves.
fn shipment_of(original: &Original) -> Option<&Subject> {
    match &original.payload {
        Payload::ShipmentPlanned(_) => original.creates.first(),
        Payload::Packed(body) => Some(&body.shipment),
        Payload::PackingReserved(body) => body.shipment.as_ref(),
        Payload::Departed(body) => Some(&body.shipment),
        Payload::Arrived(body) => Some(&body.shipment),
        Payload::Delivered(body) => Some(&body.shipment),
        Payload::CustodyStated(body) => Some(&body.shipment),
        _ => None,
    }
}

const fn is_packing(original: &Original) -> bool {
    matches!(original.payload, Payload::Packed(_) | Payload::PackingReserved(_))
}

/// The rejected records of one shipment.
struct Rejected<'a> {
    shipment: &'a Subject,
    records: Vec<&'a Original>,
}

/// What is signed in place of rejected records.
#[derive(Default)]
struct Replacement<'a> {
    changes: Vec<Change>,
    replaced: Vec<&'a Original>,
}

impl<'a> Rejected<'a> {
    fn lacks_stock(&self) -> bool {
        self.records
            .iter()
            .any(|one| STOCK_RULES.iter().any(|rule| one.rejected.violates(rule)))
    }

    /// Whether a packing builds on other rejected work, such as a new lot or the void that begins a correction.
    fn needs_others(&self) -> bool {
        let mut needs = self
            .records
            .iter()
            .filter(|one| is_packing(one))
            .flat_map(|one| &one.needs);
        needs.any(|id| self.records.iter().all(|own| own.id() != *id))
    }

    fn plan(&self) -> Option<(&'a Original, &'a ShipmentPlanned)> {
        self.records.iter().find_map(|one| match &one.payload {
            Payload::ShipmentPlanned(plan) => Some((*one, plan)),
            _ => None,
        })
    }

    /// `None` if the ledger does not know one of its lots.
    fn dispatch(&self, pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Dispatch>> {
        let records = Vec::from_iter(self.records.iter().map(|one| one.record().clone()));
        let mut packings = Vec::<Packed>::new();
        for original in &self.records {
            if let Payload::Packed(packed) = parts::join(pending.workspace, original.payload.clone(), &records)? {
                packings.push(packed);
            }
        }
        let packages = Vec::from_iter(packings.iter().flat_map(|packed| packed.packages.clone()));
        let mut products = BTreeMap::new();
        for content in packages.iter().flat_map(|package| &package.contents) {
            let links = pending.try_state(&content.subject)?.map(|state| state.links());
            let Some(product) = links.iter().flatten().find(|link| link.type_name() == "product") else {
                return Ok(None);
            };
            products.insert(
                content.subject.clone(),
                shipped_product(pending, self.shipment, content, product)?,
            );
        }
        let Some(last) = packings.pop().filter(|_| !packages.is_empty()) else {
            return Ok(None);
        };
        Ok(Some(Dispatch {
            packings_before: dispatches::packings(pending, shipment)?,
            packages,
            products,
            place: last.place,
            at: last.at,
            movements: Vec::new(),
        }))
    }

    /// A movement with private fields or files stays rejected, to be signed again once the lot is named.
    fn for_firm(&self, pending: &PendingView<'_>) -> Result<Replacement<'a>> {
        let Some(mut dispatch) = self.dispatch(pending, self.shipment)? else {
            return Ok(Replacement::default());
        };
        let (mut replaced, movements): (Vec<&Original>, Vec<_>) =
            self.records.iter().copied().partition(|one| is_packing(one));
        for movement in movements
            .into_iter()
            .take_while(|one| one.record().commits().is_empty())
        {
            dispatch.movements.push(movement.payload.clone());
            replaced.push(movement);
        }
        let changes = vec![dispatches::change(pending.workspace, self.shipment, Some(dispatch))?];
        Ok(Replacement { changes, replaced })
    }

    /// The carrier's statuses move to the order. They give the movements again once the parcel is packed.
    fn for_parcel(&self, pending: &PendingView<'_>, order: &Subject, is_empty: bool) -> Result<Vec<Change>> {
        let workspace = pending.workspace;
        let mut changes = Vec::new();
        let mut unpacked = is_empty.then(|| self.shipment.clone());
        if let Some((original, plan)) = self.plan() {
            // A colleague has shipped the same order. The number follows from the record, so it is planned once.
            let stem = String::from_iter(plan.number.chars().take(STEM_CHARS));
            let mark = String::from_iter(original.id().to_string().chars().take(4));
            let number = format!("{stem}-{}", mark.to_uppercase());
            let second = Subject::owned("shipment", &workspace.party(), &number).map_err(UserError::bad_reply)?;
            if pending.signed_state(&second)?.is_none() {
                let plan = ShipmentPlanned { number, ..plan.clone() };
                changes.push((Payload::ShipmentPlanned(plan), PrivateValues::new()));
            }
            unpacked = Some(second);
        }
        // A lot that was made for the parcel may have lost its number to another product's.
        if let Some(shipment) = unpacked.filter(|_| !self.needs_others())
            && let Some(dispatch) = self.dispatch(pending, &shipment)?
        {
            changes.push(dispatches::change(workspace, &shipment, Some(dispatch))?);
        }
        for original in &self.records {
            let mut statuses = private::readable_fields(workspace, &original.id())?;
            statuses.retain(|name, _| name == EVENTS_FIELD || name == PLACES_FIELD);
            if !statuses.is_empty() {
                changes.push(consumers::annotate(order, statuses));
            }
        }
        Ok(changes)
    }

    /// `None` while the shipment is not confirmed here.
    fn replacement(&self, pending: &PendingView<'_>) -> Result<Option<Replacement<'a>>> {
        let workspace = pending.workspace;
        // A packing that a colleague's has overtaken may be rejected before its own plan is.
        if pending
            .outbox_of(self.shipment)?
            .iter()
            .any(|record| creates(record, self.shipment))
        {
            return Ok(None);
        }
        let found = workspace.try_state(self.shipment)?;
        let Some(State::Shipment(state)) = found.as_deref() else {
            let is_awaited = self
                .plan()
                .is_none_or(|(plan, _)| plan.rejected.violates("shared.already-exists"));
            return Ok((!is_awaited).then(Replacement::default));
        };
        let is_ours = state.consignor == PartyRef::Party(workspace.party());
        if !is_ours || (state.stage == Stage::Cancelled && self.plan().is_none()) {
            return Ok(Some(Replacement::default()));
        }
        if !consumers::is_shop_subject(pending, self.shipment)? {
            if self.plan().is_none() && self.lacks_stock() {
                return self.for_firm(pending).map(Some);
            }
            return Ok(Some(Replacement::default()));
        }
        if state.packages > 0 && self.plan().is_none() && self.needs_others() {
            return Ok(Some(Replacement::default()));
        }
        // Goods that were sent elsewhere name no order. Without their packing, their lot is unknown again.
        let changes = match state.tells.iter().find(|one| one.type_name() == "order") {
            Some(order) => self.for_parcel(pending, order, state.packages == 0)?,
            None => Vec::new(),
        };
        Ok(Some(Replacement {
            changes,
            replaced: self.records.clone(),
        }))
    }
}

/// The packings go first: without them, a pass after a crash leaves the stored dispatch alone.
fn replace(workspace: &Workspace, all: &[Replacement<'_>]) -> Result<()> {
    let changes = Vec::from_iter(all.iter().flat_map(|one| one.changes.clone()));
    if !changes.is_empty() {
        sign_changes(workspace, changes)?;
    }
    all.iter()
        .flat_map(|one| &one.replaced)
        .try_for_each(|original| original.discard(workspace))
}

/// Returns false while something is left for a later pass.
pub(super) fn settle(workspace: &Workspace) -> Result<bool> {
    // The outbox first, or a record that leaves it in between would be nowhere.
    let pending = PendingView::new(workspace);
    pending.outbox()?;
    let originals = load_all(workspace)?;
    let mut by_shipment = BTreeMap::<&Subject, Vec<&Original>>::new();
    for original in &originals {
        if let Some(shipment) = shipment_of(original) {
            by_shipment.entry(shipment).or_default().push(original);
        }
    }
    by_shipment.retain(|_, records| records.iter().any(|one| matches!(one.payload, Payload::Packed(_))));
    let mut replacements = Vec::new();
    let mut is_done = true;
    for (shipment, records) in by_shipment {
        match (Rejected { shipment, records }).replacement(&pending)? {
            Some(replacement) if replacement.replaced.is_empty() => {}
            Some(replacement) => replacements.push(replacement),
            None => is_done = false,
        }
        if replacements.len() == PASS_SIZE {
            is_done = false;
            break;
        }
    }
    if replace(workspace, &replacements).is_err() {
        // One that is refused must not hold back the others.
        let outcomes = Vec::from_iter(replacements.chunks(1).map(|one| replace(workspace, one)));
        outcomes.into_iter().collect::<Result<()>>()?;
    }
    Ok(is_done)
}
