//! Turns a rejected packing into a dispatch, which every computer of the firm reads.

use super::numbers::Numbers;
use super::original::{Original, load_all};
use super::replan::{Replan, second_number};
use super::{Options, sign_round};
use base::error::{Result, UserError};
use goods::supply_chain::products::articles::shipped_product;
use ledger::{Hash, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::plan::plan_of;
use systems::logistics::records::{Package, Packed, ShipmentPlanned};
use systems::logistics::state::{ShipmentState, Stage};
use systems::sealed_texts::TEXTS_FIELD;
use systems::shared::corrections::creates;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, State, SubjectType};
use trade::consumers::{self, EVENTS_FIELD, PLACES_FIELD};
use trade::shipments::dispatch::Dispatch;
use trade::shipments::goods_issue::is_issue_number;
use trade::shipments::return_numbers::is_return_number;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::records::{parts, private};
use workspace::signing::review::sign_changes;

/// These say that the user has withdrawn a record, or that this key may sign nothing in its place.
const FINAL_RULES: [&str; 2] = ["exchange.yielded", "shared.mandate"];
/// Shipments of one pass, so that closing the ledger does not wait.
const PASS_SIZE: usize = 50;
/// How long a new plan that is rejected too is replaced. This computer may not have known all that stands in its way.
const RETRY_MILLIS: i64 = 60_000;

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
    /// Those of all subjects.
    originals: &'a [Original],
    numbers: &'a Numbers,
}

/// What is signed in place of rejected records.
#[derive(Default)]
struct Replacement<'a> {
    changes: Vec<Change>,
    replaced: Vec<&'a Original>,
    replan: Option<Replan<'a>>,
}

impl<'a> Rejected<'a> {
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

    /// Whether the void of the packing that these records correct was rejected too.
    fn replaces_standing(&self) -> bool {
        let mut voids = self.originals.iter().filter_map(|one| one.payload.void());
        voids.any(|void| matches!(&*void.original, Payload::Packed(packed) if packed.shipment == *self.shipment))
    }

    /// A rejected lot comes first, since its number may be that of another product's lot on the ledger.
    fn product_of(&self, pending: &PendingView<'_>, goods: &Subject) -> Result<Option<Subject>> {
        let maker = self.originals.iter().find(|one| one.creates.contains(goods));
        let product = match maker.map(|one| &one.payload) {
            Some(Payload::LotMade(made)) => Some(made.product.clone()),
            Some(Payload::Processed(step)) => {
                let output = step.outputs.iter().find(|output| output.number == number_of(goods));
                output.map(|output| output.product.clone())
            }
            _ => {
                let links = pending.state(goods)?.map(|state| state.links());
                return Ok(links.into_iter().flatten().find(|link| link.is_a(SubjectType::Product)));
            }
        };
        let Some(product) = product else { return Ok(None) };
        Ok(pending.state(&product)?.map(|_| product))
    }

    /// The product of each lot; `None` if the ledger lacks one.
    fn products(&self, pending: &PendingView<'_>, packages: &[Package]) -> Result<Option<BTreeMap<Subject, Subject>>> {
        let mut products = BTreeMap::new();
        for content in packages.iter().flat_map(|package| &package.contents) {
            let Some(product) = self.product_of(pending, &content.subject)? else {
                return Ok(None);
            };
            let shipped_as = shipped_product(pending, self.shipment, content, &product)?;
            products.insert(content.subject.clone(), shipped_as);
        }
        Ok(Some(products))
    }

    fn dispatch(&self, pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Dispatch>> {
        let records = Vec::from_iter(self.records.iter().map(|one| one.record().clone()));
        let mut packings = Vec::<Packed>::new();
        for original in &self.records {
            if let Payload::Packed(packed) = parts::join(pending.workspace, original.payload.clone(), &records)? {
                packings.push(packed);
            }
        }
        let packages = Vec::from_iter(packings.iter().flat_map(|packed| packed.packages.clone()));
        let Some(products) = self.products(pending, &packages)? else {
            return Ok(None);
        };
        let Some(last) = packings.pop().filter(|_| !packages.is_empty()) else {
            return Ok(None);
        };
        Ok(Some(Dispatch {
            packings_before: trade::shipments::dispatch::packings(pending, shipment)?,
            packages,
            products,
            place: last.place,
            at: last.at,
            movements: Vec::new(),
        }))
    }

    /// Whether these packings are the same work as the dispatch, entered on another computer.
    fn is_repeated(&self, pending: &PendingView<'_>, dispatch: &Dispatch, packings: &[Packed]) -> Result<bool> {
        // Two shipments may carry equal goods, but only two imports of one file give them the same time.
        if self.plan().is_some() && packings.iter().all(|packed| packed.at.time != dispatch.at.time) {
            return Ok(false);
        }
        let packages = Vec::from_iter(packings.iter().flat_map(|packed| packed.packages.clone()));
        let products = self.products(pending, &packages)?.unwrap_or_default();
        let standing = Dispatch {
            packages,
            products,
            ..dispatch.clone()
        };
        Ok(standing.goods() == dispatch.goods())
    }

    /// A shipment in place of this one, unless its plan waits for a rejected order or customer.
    fn replan(&self, pending: &PendingView<'_>, is_taken: bool) -> Result<Replacement<'a>> {
        let found = match (self.plan(), self.records.first()) {
            (Some((first, _)), _) if !first.needs.is_empty() || self.numbers.orphan_error(first).is_some() => None,
            (Some((first, _)), _) => {
                Some(first).zip(plan_of(&self.numbers.payload(pending.workspace, first.record())?).cloned())
            }
            (None, Some(&first)) if shipment_of(first) == Some(self.shipment) => {
                let history = pending.signed_history(self.shipment)?;
                let plan = history.iter().rev().find_map(|decoded| plan_of(&decoded.payload));
                Some(first).zip(plan.cloned())
            }
            (None, _) => None,
        };
        let Some((first, mut plan)) = found else {
            return Ok(Replacement::default());
        };
        // Two computers give a return or a goods issue the same number on purpose.
        let is_shared_number = is_return_number(&plan.number) || is_issue_number(&plan.number);
        if plan.consignor != PartyRef::Party(pending.workspace.party()) || is_shared_number {
            return Ok(Replacement::default());
        }
        let signed = first.record().claimed();
        if self
            .records
            .iter()
            .any(|one| is_packing(one) && one.rejected.at.plus_millis(RETRY_MILLIS) < signed)
        {
            return Ok(Replacement::default());
        }
        if is_taken {
            plan.number = second_number(&plan.number, first);
        }
        let replan = Some(Replan {
            former: self.shipment,
            first,
            plan,
        });
        Ok(Replacement {
            replan,
            ..Replacement::default()
        })
    }

    /// A movement with private fields or files stays rejected, to be signed again once the lot is named.
    fn for_firm(&self, pending: &PendingView<'_>, state: &ShipmentState) -> Result<Replacement<'a>> {
        let Some(mut dispatch) = self.dispatch(pending, self.shipment)? else {
            return Ok(Replacement::default());
        };
        let rivals = trade::shipments::dispatch::packings_with_marks(pending, self.shipment, &dispatch.packages)?;
        let has_same_customer = self.plan().is_none_or(|(_, plan)| plan.consignee == state.consignee);
        if self.replaces_standing() || (has_same_customer && self.is_repeated(pending, &dispatch, &rivals)?) {
            return Ok(Replacement::default());
        }
        let has_room = match state.stage {
            Stage::Planned | Stage::Packed => rivals.is_empty(),
            Stage::UnderWay | Stage::AtPlace => state.packages == 0,
            _ => false,
        };
        if self.plan().is_some() || !has_room {
            return self.replan(pending, true);
        }
        let (mut replaced, movements): (Vec<&Original>, Vec<_>) =
            self.records.iter().copied().partition(|one| is_packing(one));
        let has_no_fields = |one: &&Original| one.record().commits().iter().all(|field| field.name == TEXTS_FIELD);
        for movement in movements.into_iter().take_while(has_no_fields) {
            dispatch
                .movements
                .push(self.numbers.payload(pending.workspace, movement.record())?);
            replaced.push(movement);
        }
        let changes = vec![trade::shipments::dispatch::change(
            pending.workspace,
            self.shipment,
            Some(dispatch),
        )?];
        Ok(Replacement {
            changes,
            replaced,
            replan: None,
        })
    }

    /// The carrier's statuses move to the order. They give the movements again once the parcel is packed.
    fn for_parcel(&self, pending: &PendingView<'_>, order: &Subject, is_empty: bool) -> Result<Vec<Change>> {
        let workspace = pending.workspace;
        let mut changes = Vec::new();
        let mut unpacked = is_empty.then(|| self.shipment.clone());
        if let Some((original, plan)) = self.plan() {
            // A colleague has shipped the same order.
            let number = second_number(&plan.number, original);
            let second = SubjectType::Shipment
                .subject(&workspace.party(), &number)
                .map_err(UserError::bad_reply)?;
            if pending.state(&second)?.is_none() {
                let plan = ShipmentPlanned { number, ..plan.clone() };
                changes.push((Payload::ShipmentPlanned(plan), PrivateValues::new()));
            }
            unpacked = Some(second);
        }
        // A lot that was made for the parcel may have lost its number to another product's.
        if let Some(shipment) = unpacked.filter(|_| !self.needs_others())
            && let Some(dispatch) = self.dispatch(pending, &shipment)?
        {
            changes.push(trade::shipments::dispatch::change(
                workspace,
                &shipment,
                Some(dispatch),
            )?);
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
        let found = workspace.confirmed_state(self.shipment)?;
        let Some(State::Shipment(state)) = found.as_deref() else {
            let is_awaited = self
                .plan()
                .is_none_or(|(plan, _)| plan.rejected.violates("shared.already-exists"));
            return (!is_awaited).then(|| self.replan(pending, false)).transpose();
        };
        if state.consignor != PartyRef::Party(workspace.party()) && self.plan().is_none() {
            return Ok(Some(Replacement::default()));
        }
        if !consumers::is_shop_subject(pending, self.shipment)? {
            // Its departure may be yet to be rejected.
            let is_complete = pending.outbox_of(self.shipment)?.is_empty();
            return is_complete.then(|| self.for_firm(pending, state)).transpose();
        }
        if state.stage == Stage::Cancelled && self.plan().is_none() {
            return Ok(Some(Replacement::default()));
        }
        if state.packages > 0 && self.plan().is_none() && self.needs_others() {
            return Ok(Some(Replacement::default()));
        }
        // Goods that were sent elsewhere name no order. Without their packing, their lot is unknown again.
        let changes = match state.tells.iter().find(|one| one.is_a(SubjectType::Order)) {
            Some(order) => self.for_parcel(pending, order, state.packages == 0)?,
            None => Vec::new(),
        };
        Ok(Some(Replacement {
            changes,
            replaced: self.records.clone(),
            replan: None,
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

/// The records that have merely expired, or build on such. *Sign again* restores them with their lots.
fn restorable(workspace: &Workspace, originals: &[Original]) -> Result<BTreeSet<Hash>> {
    let now = workspace.clock.now();
    let mut expired = BTreeSet::<Hash>::new();
    for original in originals {
        if original.record().until() < now || original.needs.iter().any(|id| expired.contains(id)) {
            expired.insert(original.id());
        }
    }
    if originals
        .iter()
        .any(|one| is_packing(one) && expired.contains(&one.id()))
    {
        let options = Options {
            dry_run: true,
            ..Options::default()
        };
        let mut lines = sign_round(workspace, None, options)?;
        lines.retain(|line| {
            line.problem
                .as_ref()
                .is_some_and(|problem| !problem.code.starts_with("rejected."))
        });
        let refused = BTreeSet::from_iter(lines.into_iter().map(|line| line.id));
        expired.retain(|id| !refused.contains(&id.to_string()));
    }
    Ok(expired)
}

/// Returns false while something is left for a later pass.
pub(super) fn settle(workspace: &Workspace) -> Result<bool> {
    // The outbox first, or a record that leaves it in between would be nowhere.
    let pending = workspace.pending();
    pending.outbox()?;
    let originals = load_all(workspace)?;
    let numbers = Numbers::load(workspace, &originals)?;
    let restorable = restorable(workspace, &originals)?;
    let mut by_shipment = BTreeMap::<&Subject, Vec<&Original>>::new();
    for original in &originals {
        if let Some(shipment) = shipment_of(original).and_then(|named| numbers.current(named, original.record())) {
            by_shipment.entry(shipment).or_default().push(original);
        }
    }
    by_shipment.retain(|_, records| records.iter().any(|one| matches!(one.payload, Payload::Packed(_))));
    let mut replacements = Vec::new();
    let mut replans = Vec::new();
    let mut is_done = true;
    for (shipment, records) in by_shipment {
        let is_final = |one: &&Original| is_packing(one) && FINAL_RULES.iter().any(|rule| one.rejected.violates(rule));
        if records.iter().any(is_final) || records.iter().all(|one| restorable.contains(&one.id())) {
            continue;
        }
        let rejected = Rejected {
            shipment,
            records,
            originals: &originals,
            numbers: &numbers,
        };
        match rejected.replacement(&pending)? {
            Some(Replacement {
                replan: Some(replan), ..
            }) => replans.push(replan),
            Some(replacement) if replacement.replaced.is_empty() => {}
            Some(replacement) => replacements.push(replacement),
            None => is_done = false,
        }
        if replacements.len() == PASS_SIZE {
            is_done = false;
            break;
        }
    }
    let outcomes = replans.iter().map(|replan| replan.sign(workspace, &originals));
    let planned = Vec::from_iter(outcomes.filter(|outcome| !matches!(outcome, Ok(false))).take(PASS_SIZE));
    if replace(workspace, &replacements).is_err() {
        // One that is refused must not hold back the others.
        let outcomes = Vec::from_iter(replacements.chunks(1).map(|one| replace(workspace, one)));
        outcomes.into_iter().collect::<Result<()>>()?;
    }
    Ok(planned.into_iter().collect::<Result<Vec<_>>>()?.is_empty() && is_done)
}
