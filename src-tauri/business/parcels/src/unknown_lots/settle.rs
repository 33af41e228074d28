//! Signs a person's answer about goods shipped with their lot unknown. Each shipment or order succeeds or fails alone.
//! The answer names the lots, says that the goods never left, or says whether the stock was entered without them.

use super::naming::{self, Naming};
use super::overdrawn;
use super::shelf::Shelf;
use super::types::{NamedLot, UnknownLotAnswer, UnknownLotsSettled};
use crate::after_sale::earlier_returns::{self, Restocking};
use crate::batch::unship;
use crate::selection::{CHUNK, Exclusive, Run, Signed, sign};
use crate::tracking;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::{HasSubjectType, SubjectType};
use trade::consumers::elsewhere::{self, Booked};
use trade::consumers::types::ConsumerOrder;
use trade::dispatches::overdrawn::Overdraft;
use trade::dispatches::unknown::{self, UnknownGoods};
use trade::{consumers, dispatches};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::records::compose::Composer;
use workspace::records::details::Change;
use workspace::signing::late_entry;
use workspace::signing::plan::Plan;

/// Shipments in one correction of later counts. Each step is checked on top of all before it.
const CORRECTION_SIZE: usize = 20;

/// A shipment or order with goods of unknown lot.
struct Entry {
    subject: Subject,
    /// Never empty.
    goods: Vec<UnknownGoods>,
}

fn goods_of(pending: &PendingView<'_>, subject: &Subject, products: Option<&[Subject]>) -> Result<Vec<UnknownGoods>> {
    let goods = if subject.is_a(SubjectType::Shipment) {
        unknown::of_shipment(pending, subject)?
    } else {
        let mut goods = unknown::of_order(pending, &consumers::require(pending, subject)?)?;
        goods.retain(|item| products.is_none_or(|products| products.contains(&item.product)));
        goods
    };
    if goods.is_empty() {
        return Err(ErrorCode::UnknownLotSettled.into());
    }
    Ok(goods)
}

/// The consumer's order of a parcel.
fn parcel_order(pending: &PendingView<'_>, Entry { subject, goods }: &Entry) -> Result<Option<ConsumerOrder>> {
    let order = goods
        .iter()
        .flat_map(|item| &item.orders)
        .find(|order| *order != subject);
    order.map_or(Ok(None), |order| consumers::read(pending, order))
}

/// Submits the records of each subject, and returns how many subjects succeeded. The run notes the failures.
fn submit(run: &mut Run<'_>, signed: Vec<(&Subject, Result<Signed>)>) -> Result<usize> {
    let named = signed
        .into_iter()
        .map(|(subject, signed)| (subject, number_of(subject), signed));
    Ok(run.submit_numbered(named.collect())?.len())
}

/// Books goods that left before a stock count. The count already reflects them, so the stock does not change. If the
/// batch fails, each shipment is tried alone.
fn sign_before_counts(run: &mut Run<'_>, namings: &[(&Subject, Vec<Change>)]) -> Result<usize> {
    let workspace = run.workspace;
    let in_count = late_entry::answer(workspace).or(Some(true));
    let signed = late_entry::answering(workspace, in_count, |workspace| {
        let mut steps = Plan::new(workspace);
        for change in namings.iter().flat_map(|(_, changes)| changes) {
            steps.add(vec![change.clone()])?;
        }
        steps.into_records()
    });
    if signed.is_err() && namings.len() > 1 {
        return namings.chunks(1).map(|single| sign_before_counts(run, single)).sum();
    }
    // The batch is one correction, submitted under its first subject: all succeed or none.
    let first = namings.first().map(|(subject, _)| (*subject, signed));
    Ok(submit(run, Vec::from_iter(first))? * namings.len())
}

/// Books the goods of an order together with the returns that the consumer has made since.
fn sign_with_returns(workspace: &Workspace, order: &Subject, naming: &Naming) -> Result<Signed> {
    let in_count = late_entry::answer(workspace).or(naming.is_counted_since.then_some(true));
    let attempt = |restocking: Restocking| {
        late_entry::answering(workspace, in_count, |workspace| {
            let mut steps = Plan::new(workspace);
            for change in &naming.changes {
                steps.add(vec![change.clone()])?;
            }
            earlier_returns::add(&mut steps, order, restocking)?;
            steps.into_records()
        })
    };
    if naming.is_counted_since {
        return attempt(Restocking::Stands);
    }
    // The rules refuse the void if the restocked goods were sold again.
    attempt(Restocking::Replaced).or_else(|_| attempt(Restocking::Stands))
}

/// Books the goods on the named lots. Those that a later count or return has touched need a correction, which is
/// checked against the ledger as it stands, so they follow the plain ones.
fn name_lots(run: &mut Run<'_>, shelf: &mut Shelf, entries: &[Entry]) -> Result<usize> {
    let workspace = run.workspace;
    let pending = workspace.pending();
    let mut composer = Composer::new(workspace);
    let mut signed = Vec::new();
    let mut counted = Vec::new();
    let mut returned = Vec::new();
    for Entry { subject, goods } in entries {
        match naming::name(&pending, shelf, goods) {
            Ok(naming) if naming.has_returns => returned.push((subject, naming)),
            Ok(naming) if naming.is_counted_since => counted.push((subject, naming.changes)),
            naming => signed.push((
                subject,
                naming.and_then(|naming| sign(workspace, &mut composer, &naming.changes)),
            )),
        }
    }
    let mut settled = submit(run, signed)?;
    for namings in counted.chunks(CORRECTION_SIZE) {
        settled += sign_before_counts(run, namings)?;
    }
    for (order, naming) in returned {
        settled += submit(run, vec![(order, sign_with_returns(workspace, order, &naming))])?;
    }
    follow_tracking(run, entries)?;
    Ok(settled)
}

/// Replaces overdrawing packings one by one: an older packing fits its stock only after the newer ones have moved away.
fn replace_packings(run: &mut Run<'_>, shelf: &mut Shelf, overdrafts: &[Overdraft]) -> Result<usize> {
    let mut replaced = BTreeSet::new();
    let mut settled = 0;
    for overdraft in overdrafts.iter().filter(|overdraft| replaced.insert(overdraft.record)) {
        let signed = overdrawn::replace(run.workspace, shelf, overdraft, overdrafts);
        settled += submit(run, vec![(&overdraft.packed.shipment, signed)])?;
    }
    Ok(settled)
}

/// Signs the movements that carriers have already reported. They had to wait, since an unpacked shipment cannot depart.
fn follow_tracking(run: &mut Run<'_>, entries: &[Entry]) -> Result<()> {
    let pending = run.workspace.pending();
    let mut composer = Composer::new(run.workspace);
    let mut signed = Vec::new();
    for entry in entries {
        if let Some(order) = parcel_order(&pending, entry)? {
            signed.push((
                &entry.subject,
                tracking::sign_movements(&pending, &mut composer, &order),
            ));
        }
    }
    submit(run, signed).map(drop)
}

/// Makes the goods of an order ours to ship again.
fn reopen(pending: &PendingView<'_>, Entry { subject, goods }: &Entry) -> Result<Vec<Change>> {
    let order = consumers::require(pending, subject)?;
    let is_meant = |product: &Subject| goods.iter().any(|item| item.product == *product);
    let mut sale = order.sale.clone();
    let mut products = sale.lines.iter().filter_map(|line| line.product.as_ref());
    // An order cannot be reopened once a part of it is booked on a lot.
    if sale.is_shipped_elsewhere && products.any(is_meant) {
        if !elsewhere::read(pending, subject)?.shipments.is_empty() {
            return Err(ErrorCode::ConsumerShipped.with("number", &sale.number));
        }
        sale.is_shipped_elsewhere = false;
    }
    let is_open = order.shipment.is_none() && !sale.is_shipped_elsewhere;
    // Lines whose goods the shop had reported as sent ahead get their product back, so that they are shipped.
    if is_open {
        for line in &mut sale.lines {
            if let Some(product) = order.sale.product_ahead(line).filter(|product| is_meant(product)) {
                line.product = Some(product.clone());
            }
        }
    }
    sale.sent_ahead
        .get_or_insert_default()
        .retain(|ahead| !is_meant(&ahead.product));
    consumers::update(pending, &order, &sale, None)
}

/// Undoes a dispatch whose goods never left. This is refused once the carrier has reported the parcel.
fn take_back(workspace: &Workspace, entry: &Entry) -> Result<Signed> {
    let pending = workspace.pending();
    let subject = &entry.subject;
    if let Some(order) = parcel_order(&pending, entry)? {
        if order.shipment.as_ref() == Some(subject) && unship::has_left(&pending, &order)? {
            return Err(ErrorCode::UnknownLotTracked.into());
        }
        return unship::void(workspace, subject, Vec::new());
    }
    let changes = if subject.is_a(SubjectType::Order) {
        reopen(&pending, entry)?
    } else {
        vec![trade::shipments::dispatch::change(workspace, subject, None)?]
    };
    sign(workspace, &mut Composer::new(workspace), &changes)
}

fn take_all_back(run: &mut Run<'_>, entries: &[Entry]) -> Result<usize> {
    let workspace = run.workspace;
    let signed = entries
        .iter()
        .map(|entry| (&entry.subject, take_back(workspace, entry)));
    let settled = submit(run, signed.collect())?;
    let orders = entries
        .iter()
        .flat_map(|entry| &entry.goods)
        .flat_map(|item| item.orders.clone());
    consumers::align(workspace, &Vec::from_iter(BTreeSet::from_iter(orders)))?;
    Ok(settled)
}

/// Notes whether the stock was entered without these goods. This applies only to orders that were shipped elsewhere.
fn mark_deducted(run: &mut Run<'_>, entries: &[Entry], is_deducted: bool) -> Result<usize> {
    let mut composer = Composer::new(run.workspace);
    let mut signed = Vec::new();
    for Entry { subject, goods } in entries {
        if !subject.is_a(SubjectType::Order) {
            signed.push((
                subject,
                Err(ErrorCode::UnknownLotOpen.with("value", number_of(subject))),
            ));
            continue;
        }
        let deducted = goods.iter().map(|item| (item.product.clone(), is_deducted)).collect();
        let change = Booked {
            deducted,
            ..Booked::default()
        }
        .change(subject);
        signed.push((subject, sign(run.workspace, &mut composer, &[change])));
    }
    submit(run, signed)
}

pub(super) fn settle(
    workspace: &Workspace,
    subjects: &[Subject],
    answer: UnknownLotAnswer,
    lots: &[NamedLot],
    products: Option<&[Subject]>,
) -> Result<UnknownLotsSettled> {
    let exclusive = workspace.extension::<Exclusive>();
    let _held = exclusive.0.lock();
    let mut run = Run::new(workspace)?;
    let pending = workspace.pending();
    let mut entries = Vec::<Entry>::new();
    let mut unread = Vec::new();
    // A shipment that took more than its lot held has a packing already. Naming lots replaces that packing.
    let mut overdrafts = dispatches::overdrawn::all(workspace)?;
    overdrafts.retain(|overdraft| answer == UnknownLotAnswer::Named && subjects.contains(&overdraft.packed.shipment));
    let overdrawing = BTreeSet::from_iter(overdrafts.iter().map(|overdraft| &overdraft.packed.shipment));
    for subject in &BTreeSet::from_iter(subjects) - &overdrawing {
        match goods_of(&pending, subject, products) {
            Ok(goods) => entries.push(Entry {
                subject: subject.clone(),
                goods,
            }),
            Err(error) => unread.push((subject, Err(error))),
        }
    }
    submit(&mut run, unread)?;
    // What left first takes from the named lots first.
    entries.order_by_key(|entry| entry.goods.first().map(|item| item.at));
    let mut shelf = Shelf::default();
    if answer == UnknownLotAnswer::Named {
        let shipped = entries.iter().flat_map(|entry| &entry.goods).map(|item| &item.product);
        for product in shipped.chain(lots.iter().map(|named| &named.product)) {
            shelf.add_product(&pending, product, lots)?;
        }
    }
    let mut settled = replace_packings(&mut run, &mut shelf, &overdrafts)?;
    for entries in entries.chunks(CHUNK) {
        settled += match answer {
            UnknownLotAnswer::Named => name_lots(&mut run, &mut shelf, entries)?,
            UnknownLotAnswer::Stayed => take_all_back(&mut run, entries)?,
            UnknownLotAnswer::Deducted | UnknownLotAnswer::NotDeducted => {
                let is_deducted = answer == UnknownLotAnswer::Deducted;
                mark_deducted(&mut run, entries, is_deducted)?
            }
        };
    }
    workspace.node.wait_for_views();
    Ok(UnknownLotsSettled {
        settled: saturating_u32(settled as u64),
        problems: run.problems,
    })
}
