//! Keeps recalled goods, and all that is made from them, from being processed, packed or dispatched.
//!
//! Goods are recalled in three ways: by their owner's record on the ledger, by one of our recall *cases*, which may
//! also name other firms' goods, or by the *notice* of a supplier on another ledger. Only the first two refuse a record
//! here. [`recalled_at`] reports all three, so that callers can avoid the goods.

use super::recall_cases;
use super::recall_types::RecallStatus;
use crate::supply_chain::lot_identity::{carton_number, same_lots};
use crate::supply_chain::lots::lot_records::LotRecords;
use base::error::{ErrorCode, Result, UserError};
use ledger::{DAY_MILLIS, Record, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::{Package, Packed};
use systems::logistics::view::MovementKind;
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::shared::stock::uses;
use systems::supply_chain::records::Processed;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::query::recalls;
use workspace::query::view_types::View;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::subjects::parse_payload;

/// An event dated at least this long before a recall is allowed: it is history entered late, which the trace needs.
const HISTORY_MILLIS: i64 = DAY_MILLIS;

/// Whether a recall that began at `since` blocks an event of the time `at`.
fn applies(since: Time, at: Time) -> bool {
    at.plus_millis(HISTORY_MILLIS) > since
}

/// The goods that one of our recalls names.
fn named_goods(case: &recall_cases::Case) -> BTreeSet<Subject> {
    let subjects = case.details.scope.subjects.iter();
    subjects.filter_map(|subject| subject.parse().ok()).collect()
}

/// Sealed details about a shipment: whether it may carry recalled goods, for disposal or as a return.
#[derive(Serialize, Deserialize)]
pub struct CarriesRecalled(pub bool);

impl Details for CarriesRecalled {
    const NAME: &'static str = "carries_recalled";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// Lifts the block on a shipment's recalled goods for these changes alone. The goods have left already, and the recall
/// must learn where they went.
pub fn admitting(workspace: &Workspace, shipment: &Subject, mut changes: Vec<Change>) -> Result<Vec<Change>> {
    changes.insert(0, details::change(workspace, shipment, &CarriesRecalled(true))?);
    changes.push(details::change(workspace, shipment, &CarriesRecalled(false))?);
    Ok(changes)
}

/// Whether a record is the one with which [`admitting`] begins.
fn is_admission(record: &Record, shipment: &Subject) -> bool {
    record.commits().iter().any(|field| field.name == CarriesRecalled::NAME)
        && matches!(parse_payload(record), Some(Payload::SupplyChainAnnotated(note)) if note.about == *shipment)
}

/// The refusal of a record that would move recalled goods on. `earlier` are the records signed together with it.
pub(crate) fn find_blocked(workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
    match payload {
        Payload::Processed(step) => {
            let blocked = refused_at(workspace, step.inputs.iter().map(|input| &input.lot), step.at.time)?;
            let Some(row) = step.inputs.iter().position(|input| blocked.contains(&input.lot)) else {
                return Ok(None);
            };
            let number = carton_number(&workspace.pending(), &step.inputs[row].lot)?;
            let error = ErrorCode::RecallBlockedInput.at(&format!("inputs.{row}.lot"));
            Ok(Some(error.with("value", number)))
        }
        Payload::Packed(packed) => {
            // A packing after departure only records what has left, which the recall needs to know.
            let state = workspace.pending().state(&packed.shipment)?;
            if matches!(state.as_deref(), Some(State::Shipment(shipment)) if shipment.has_departed()) {
                return Ok(None);
            }
            if earlier.iter().any(|record| is_admission(record, &packed.shipment)) {
                return Ok(None);
            }
            blocked_cargo(workspace, &packed.shipment, &packed.packages, packed.at.time, earlier)
        }
        // What a carrier reports has happened already.
        Payload::Departed(departed) if departed.reported.is_none() => {
            let shipment = &departed.shipment;
            let state = workspace.pending().state(shipment)?;
            let facts = state.as_deref().and_then(State::shipment);
            // We can hold back only what we send ourselves.
            if facts.is_none_or(|facts| *facts.consignor != PartyRef::Party(workspace.party())) {
                return Ok(None);
            }
            // Only the first departure is refused: after it, the goods have left us anyway.
            match workspace.pending().view(shipment)? {
                Some(View::Shipment(view))
                    if view.movements.iter().all(|moved| moved.event != MovementKind::Departed) =>
                {
                    blocked_cargo(workspace, shipment, &view.packages, departed.at.time, earlier)
                }
                _ => Ok(None),
            }
        }
        _ => Ok(None),
    }
}

/// The goods among `goods` that we or a supplier have recalled, unless `at` is well before the recall. It reads all
/// recalls, so call it once for many goods.
pub fn recalled_at<'a>(
    workspace: &Workspace,
    goods: impl Iterator<Item = &'a Subject>,
    at: Time,
) -> Result<BTreeSet<Subject>> {
    let goods: BTreeSet<&Subject> = goods.collect();
    if goods.is_empty() {
        return Ok(BTreeSet::new());
    }
    let mut blocked = refused_at(workspace, goods.iter().copied(), at)?;
    let mut named = under_notice(workspace, at)?;
    named.extend(other_deliveries(workspace, at)?);
    blocked.extend(stemming_from(&workspace.pending(), goods, &named)?);
    Ok(blocked)
}

/// The goods among `goods` that may hold recalled goods, or are made from such. They are taken only if the user names
/// them.
pub fn suspected_at<'a>(
    workspace: &Workspace,
    goods: impl IntoIterator<Item = &'a Subject>,
    at: Time,
) -> Result<BTreeSet<Subject>> {
    let suspected = (workspace.systems.questions.suspected_lots)(workspace)?;
    let named = BTreeSet::from_iter(in_force(suspected, at));
    stemming_from(&workspace.pending(), goods, &named)
}

/// Those of these goods that are recalled or suspected now.
pub(crate) fn blocked_now<'a>(
    workspace: &Workspace,
    goods: impl Iterator<Item = &'a Subject>,
) -> Result<BTreeSet<Subject>> {
    let goods: Vec<&Subject> = goods.collect();
    let now = workspace.clock.now();
    let mut blocked = recalled_at(workspace, goods.iter().copied(), now)?;
    blocked.extend(suspected_at(workspace, goods, now)?);
    Ok(blocked)
}

/// The goods whose recall applies to an event of this time.
fn in_force(mut recalled: Vec<(Subject, Time)>, at: Time) -> impl Iterator<Item = Subject> {
    recalled.retain(|(_, since)| applies(*since, at));
    recalled.into_iter().map(|(goods, _)| goods)
}

/// The goods of suppliers' notices.
fn under_notice(workspace: &Workspace, at: Time) -> Result<BTreeSet<Subject>> {
    let recalled = (workspace.systems.questions.recalled_by_suppliers)(workspace)?;
    Ok(BTreeSet::from_iter(in_force(recalled, at)))
}

/// The goods that suppliers' notices and our cases recall without a record on the ledger, each with the time.
pub(crate) fn recalled_off_ledger(workspace: &Workspace) -> Result<BTreeMap<Subject, Time>> {
    let mut recalled = BTreeMap::from_iter((workspace.systems.questions.recalled_by_suppliers)(workspace)?);
    let mut cases = recall_cases::all(workspace)?;
    cases.retain(|case| case.status() != RecallStatus::Withdrawn);
    for case in cases {
        let named = named_goods(&case);
        // The ledger marks only those of the named goods that we own.
        let mut unmarked = &same_lots(workspace, &named)? - &named;
        let is_foreign = |subject: &Subject| subject.owner() != Some(workspace.party());
        unmarked.extend(named.into_iter().filter(is_foreign));
        recalled.extend(unmarked.into_iter().map(|subject| (subject, case.since)));
    }
    Ok(recalled)
}

/// The further deliveries of the lots that our recalls name. The ledger may not mark them.
fn other_deliveries(workspace: &Workspace, at: Time) -> Result<BTreeSet<Subject>> {
    let mut cases = recall_cases::all(workspace)?;
    cases.retain(|case| case.status() != RecallStatus::Withdrawn && applies(case.since, at));
    let named: BTreeSet<Subject> = cases.iter().flat_map(named_goods).collect();
    if named.is_empty() {
        return Ok(named);
    }
    Ok(&same_lots(workspace, &named)? - &named)
}

/// Those of these goods that are among `named`, or made from them.
pub(crate) fn stemming_from<'a>(
    pending: &PendingView<'_>,
    goods: impl IntoIterator<Item = &'a Subject>,
    named: &BTreeSet<Subject>,
) -> Result<BTreeSet<Subject>> {
    let mut found = BTreeSet::new();
    for subject in goods {
        if !named.is_empty() && stems_from(pending, subject, named)? {
            found.insert(subject.clone());
        }
    }
    Ok(found)
}

/// Whether goods are among `named`, or made from them in any number of steps.
fn stems_from(pending: &PendingView<'_>, goods: &Subject, named: &BTreeSet<Subject>) -> Result<bool> {
    let mut open = vec![goods.clone()];
    let mut seen = BTreeSet::new();
    while let Some(next) = open.pop() {
        if named.contains(&next) {
            return Ok(true);
        }
        if matches!(
            next.subject_type(),
            SubjectType::Lot | SubjectType::Item | SubjectType::Reservation
        ) && seen.insert(next.clone())
        {
            open.extend(pending.state(&next)?.map(|state| state.links()).unwrap_or_default());
        }
    }
    Ok(false)
}

/// The goods that a record packs, processes or dispatches, and when.
pub fn taken_goods(signing: &SigningContext<'_>) -> Result<Option<(BTreeSet<Subject>, Time)>> {
    let workspace = signing.workspace;
    let taken: (BTreeSet<Subject>, Time) = match signing.payload {
        Payload::Packed(Packed { at, .. }) | Payload::Processed(Processed { at, .. }) => (
            uses(signing.payload).iter().map(|used| used.goods.clone()).collect(),
            at.time,
        ),
        Payload::Departed(departed) if departed.reported.is_none() => {
            let state = workspace.pending().state(&departed.shipment)?;
            (state.iter().flat_map(|state| state.links()).collect(), departed.at.time)
        }
        _ => return Ok(None),
    };
    Ok(Some(taken))
}

/// Those of these goods that are recalled on the ledger or by us, unless `at` is well before their recall.
pub(super) fn refused_at<'a>(
    workspace: &Workspace,
    goods: impl Iterator<Item = &'a Subject>,
    at: Time,
) -> Result<BTreeSet<Subject>> {
    let goods: BTreeSet<&Subject> = goods.collect();
    if goods.is_empty() {
        return Ok(BTreeSet::new());
    }
    let recalled = workspace.node.with_outbox(|tables| {
        let mut recalled = Vec::new();
        for subject in goods.iter().copied() {
            if tables.row(subject)?.is_some_and(|row| row.recalled) {
                recalled.push(subject);
            }
        }
        Ok(recalled)
    })?;
    let mut blocked = BTreeSet::new();
    for subject in recalled {
        let inherited = recalls::inherited_recalls(workspace, subject)?.into_iter();
        let all = inherited
            .map(|(_, recall)| recall)
            .chain(recalls::direct_recalls(workspace, subject)?);
        let since = all.filter_map(|recall| recall.since.parse::<Time>().ok()).min();
        // The earliest recall decides. One whose time cannot be read is taken to begin now.
        if applies(since.unwrap_or_else(|| workspace.clock.now()), at) {
            blocked.insert(subject.clone());
        }
    }
    // Only their owner can recall goods on the ledger, so our recall of a supplier's goods is read from our cases.
    for case in recall_cases::all(workspace)? {
        let mut named = named_goods(&case);
        named.retain(|subject| subject.owner() != Some(workspace.party()));
        if named.is_empty() || case.status() == RecallStatus::Withdrawn || !applies(case.since, at) {
            continue;
        }
        for subject in goods.iter().copied() {
            let links = workspace
                .confirmed_state(subject)?
                .map(|state| state.links())
                .unwrap_or_default();
            // The links of goods are what they directly come from, such as their product, lot or inputs.
            if named.contains(subject) || links.iter().any(|link| named.contains(link)) {
                blocked.insert(subject.clone());
            }
        }
    }
    Ok(blocked)
}

/// The refusal of recalled cargo. It may travel if the shipment is marked [`CarriesRecalled`], or goes back to a
/// source.
fn blocked_cargo(
    workspace: &Workspace,
    shipment: &Subject,
    packages: &[Package],
    at: Time,
    earlier: &[Record],
) -> Result<Option<UserError>> {
    let contents = || packages.iter().flat_map(|package| &package.contents);
    let blocked = refused_at(workspace, contents().map(|content| &content.subject), at)?;
    if blocked.is_empty() || details::read(workspace, shipment)?.is_some_and(|allowed: CarriesRecalled| allowed.0) {
        return Ok(None);
    }
    let consignee = consignee_of(workspace, shipment, earlier)?
        .map(|who| names::resolve(workspace, &who))
        .transpose()?;
    for content in contents().filter(|content| blocked.contains(&content.subject)) {
        let sources = sources_of(workspace, &content.subject, content.received_in.as_ref())?.into_iter();
        let sources = sources.map(|source| names::resolve(workspace, &source).map(Some));
        if !sources.collect::<Result<Vec<_>>>()?.contains(&consignee) {
            let error =
                ErrorCode::RecallBlockedCargo.with("value", carton_number(&workspace.pending(), &content.subject)?);
            return Ok(Some(error.with("shipment", number_of(shipment))));
        }
    }
    Ok(None)
}

/// The consignee of a shipment, which one of the `earlier` records of the same signing may only be planning.
fn consignee_of(workspace: &Workspace, shipment: &Subject, earlier: &[Record]) -> Result<Option<PartyRef>> {
    if let Some(state) = workspace.pending().state(shipment)? {
        return Ok(state.shipment().map(|facts| facts.consignee.clone()));
    }
    let mut records = earlier.iter().filter(|record| record.subjects().contains(shipment));
    Ok(records.find_map(|record| match parse_payload(record)? {
        Payload::ShipmentPlanned(plan) => Some(plan.consignee),
        _ => None,
    }))
}

/// The firms to which goods may go back: ours, their owner and maker, and the one that sent them to us.
fn sources_of(workspace: &Workspace, goods: &Subject, received_in: Option<&Subject>) -> Result<Vec<PartyRef>> {
    let firms = goods.owner().into_iter().chain([workspace.party()]);
    let mut sources: Vec<PartyRef> = firms.map(PartyRef::Party).collect();
    sources.extend(LotRecords::read(&workspace.pending(), goods)?.and_then(|records| records.maker));
    if let Some(shipment) = received_in
        && let Some(state) = workspace.pending().state(shipment)?
    {
        sources.extend(state.shipment().map(|facts| facts.consignor.clone()));
    }
    Ok(sources)
}
