//! Matches the lots of a *late* file, which arrives after our goods receipt, to the lots that the receipt has created.
//! The receipt stands: a late file creates no stock and changes no quantity. It only says which of the supplier's lots
//! each of ours contains, so that a recall finds them. If we booked 100 without a number and the file has 60 of A and
//! 40 of B, our lot may contain both. A *carton number* is the lot number printed on the goods.

use super::advice::Lot;
use super::intake::{Intake, entry};
use super::links::{LateLots, Link};
use super::types::{EntryKind, PartnerFileEntry, PartnerFileOutcome as Outcome};
use base::error::{ErrorCode, Result};
use goods::supply_chain::expiry;
use goods::supply_chain::foreign_keys::foreign_key;
use goods::supply_chain::links::product_of;
use goods::supply_chain::lot_identity::{carton_number, may_hold, renumber};
use goods::supply_chain::receiving::receipts;
use goods::supply_chain::suppliers::{Deliveries, same_numbered};
use ledger::Subject;
use node::number_key;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::Annotation;
use systems::shared::goods::{Quantity, Unit};
use systems::{Payload, State};
use trade::purchases::expected::{goods_of, is_received};
use trade::purchases::types::LotSource;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::records::details::{self, Details, Merge};

/// The lots of a late file, named by our products, kept to match them again when the receipt changes. They are stored
/// apart because inside a link they would be nested too deep.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Statement(Vec<Lot>);

impl Details for Statement {
    const NAME: &'static str = "exchange_late_lots";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    /// A file states all of its lots, so the version that is recorded last counts whole.
    const MERGE: Merge = Merge::Latest;
}

/// The lots of all late files of a link.
pub(super) fn stated_lots(workspace: &Workspace, link: &Link) -> Result<Vec<Lot>> {
    let mut lots = Vec::new();
    for key in link.with_further().filter_map(|one| one.late.statement.as_ref()) {
        let Statement(stated) = details::read(workspace, key)?.unwrap_or_default();
        lots.extend(stated);
    }
    Ok(lots)
}

/// What has changed since the lots were last matched.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    File,
    Receipt,
}

/// A lot of our receipt.
struct ReceivedLot {
    lot: Subject,
    product: Subject,
    /// `None` if the receipt gave the lot no number.
    number: Option<String>,
    quantity: Quantity,
    origin: Option<String>,
    /// It has no number, and more of its product was received than the files state.
    may_hold_others: bool,
}

impl ReceivedLot {
    fn bears_number_of(&self, their_lot: &Lot) -> bool {
        self.number.as_deref().map(number_key) == Some(number_key(&their_lot.carton_number()))
    }
}

/// Whether a lot was received without a number, in which case the receipt gives it the shipment's number.
pub(super) fn is_unnumbered(number: &str, shipment: &Subject) -> bool {
    number.is_empty() || number == number_of(shipment)
}

/// The lots that we have received of a linked shipment and its parts. `None` means that nothing is booked yet, so a
/// file may still create lots.
pub(super) fn received(workspace: &Workspace, shipment: &Subject, link: &Link) -> Result<Option<BTreeSet<Subject>>> {
    let mut lots = BTreeSet::new();
    let mut has_receipt = false;
    for part in link.parts.iter().chain([shipment]) {
        lots.extend(received_in(workspace, part)?);
        has_receipt |= is_received(workspace, part)?;
    }
    // A receipt without lots stands too: its goods were entered in another way, or none came.
    let is_booked = !lots.is_empty() || (has_receipt && link.lots.is_empty());
    Ok(is_booked.then_some(lots))
}

/// The sum of a product's quantities, in millionths of a unit.
pub(super) fn total(goods: &[(Subject, Quantity)], product: &Subject, unit: Unit) -> i64 {
    let same = goods.iter().filter(|(one, _)| one == product);
    same.fold(0, |sum, (_, quantity)| sum.saturating_add(quantity.millionths_in(unit)))
}

/// What `goods` have beyond `others`, by product.
pub(super) fn beyond(goods: &[(Subject, Quantity)], others: &[(Subject, Quantity)]) -> Vec<(Subject, Quantity)> {
    let units = BTreeMap::from_iter(goods.iter().map(|(product, quantity)| (product, quantity.unit)));
    let excess = units.into_iter().filter_map(|(product, unit)| {
        let amount = total(goods, product, unit).saturating_sub(total(others, product, unit));
        (amount > 0).then(|| (product.clone(), Quantity::from_millionths(amount, unit)))
    });
    excess.collect()
}

/// The lots of which a shipment's receipts have found something.
fn received_in(workspace: &Workspace, shipment: &Subject) -> Result<BTreeSet<Subject>> {
    let all = receipts::read(&workspace.pending(), shipment)?;
    let lines = all.into_iter().flat_map(|receipt| receipt.lines);
    let mut lots = BTreeSet::from_iter(lines.filter(|line| line.received.value > 0).map(|line| line.lot));
    // Receipts of earlier releases have no lines.
    let goods = goods_of(workspace, shipment)?.into_iter();
    lots.extend(
        goods
            .filter(|one| one.source == LotSource::Typed)
            .filter_map(|one| one.lot),
    );
    Ok(lots)
}

fn read_received_lots(workspace: &Workspace, shipment: &Subject, lots: BTreeSet<Subject>) -> Result<Vec<ReceivedLot>> {
    let pending = workspace.pending();
    let mut found = Vec::new();
    for lot in lots {
        if let Some(State::Lot(state)) = pending.state(&lot)?.as_deref()
            && !state.void
            && let Some(product) = product_of(workspace, &lot)?
        {
            found.push(ReceivedLot {
                number: Some(carton_number(&pending, &lot)?).filter(|number| !is_unnumbered(number, shipment)),
                quantity: Quantity::from_millionths(state.made, state.unit),
                origin: state.origin.clone(),
                may_hold_others: false,
                product,
                lot,
            });
        }
    }
    Ok(found)
}

/// The sender's lots that our lot may contain. `all` are our received lots of the product, and `sent` the sender's.
fn possible_contents<'a>(ours: &ReceivedLot, all: &[&ReceivedLot], sent: &[&'a Lot]) -> Vec<&'a Lot> {
    let unit = ours.quantity.unit;
    let sent_under = |number: &str| {
        let same = sent.iter().filter(|one| one.carton_number() == number);
        same.map(|one| i128::from(one.quantity.millionths_in(unit)))
            .sum::<i128>()
    };
    let received_of = |their_lot: &Lot| {
        let same = all.iter().filter(|one| one.bears_number_of(their_lot));
        same.map(|one| i128::from(one.quantity.millionths_in(unit)))
            .sum::<i128>()
    };
    let excess = |their_lot: &Lot| received_of(their_lot) - sent_under(&their_lot.carton_number());
    let namesake = sent.iter().find(|their_lot| ours.bears_number_of(their_lot));
    // If we received more under this number than was sent, the excess must come from lots of which we received less.
    let has_others = namesake.is_none_or(|their_lot| excess(their_lot) > 0);
    let is_inside = |their_lot: &&Lot| ours.bears_number_of(their_lot) || (has_others && excess(their_lot) < 0);
    sent.iter().copied().filter(is_inside).collect()
}

/// Notes the supplier's numbers of our lot, and tells a person what differs.
fn note_lot_numbers(
    intake: &mut Intake<'_>,
    ours: &ReceivedLot,
    inside: &[&Lot],
    numbers: &BTreeSet<String>,
) -> Result<()> {
    let workspace = intake.plan.after();
    let mut changes = vec![may_hold(workspace, &ours.lot, numbers.clone())?];
    let shown = carton_number(&workspace.pending(), &ours.lot)?;
    if numbers.len() > 1 {
        let stated = BTreeSet::from_iter(inside.iter().map(|their_lot| their_lot.carton_number()));
        let warning = ErrorCode::PartnerFileLotMixed.with("number", &shown);
        intake
            .report
            .warnings
            .push(warning.with("value", Vec::from_iter(stated).join(", ")));
    } else if let Some(number) = numbers.first()
        && ours.number.is_none()
        && intake.report.own_lot_numbers.is_none()
    {
        changes.extend(renumber(workspace, &ours.lot, number)?);
    }
    let mut origins = inside.iter().map(|their_lot| &their_lot.origin);
    if let Some(origin) = origins.find(|origin| !origin.is_empty() && Some(*origin) != ours.origin.as_ref()) {
        let warning = ErrorCode::PartnerFileLotOrigin.with("number", &shown);
        intake.report.warnings.push(warning.with("value", origin));
    }
    intake.plan.add(changes).map(drop)
}

/// The advised numbers and quantities of the lots inside ours, if their total differs from what we have received.
fn advised_otherwise(ours: &ReceivedLot, inside: &[&Lot]) -> Vec<(String, Quantity)> {
    let amount = |quantity: &Quantity| i128::from(quantity.millionths_in(ours.quantity.unit));
    if inside.iter().map(|their_lot| amount(&their_lot.quantity)).sum::<i128>() == amount(&ours.quantity) {
        return Vec::new();
    }
    inside
        .iter()
        .map(|their_lot| (their_lot.carton_number(), their_lot.quantity.clone()))
        .collect()
}

/// Gives our lot the numbers, expiry date and serial numbers of the sender's lots `inside` it. Returns the lot numbers
/// that it may contain, joined by commas.
fn adopt(
    intake: &mut Intake<'_>,
    ours: &ReceivedLot,
    inside: &[&Lot],
    before: &LateLots,
    cause: Cause,
) -> Result<String> {
    let steps = intake.plan.added.len();
    let mut numbers = BTreeSet::from_iter(inside.iter().map(|their_lot| their_lot.carton_number()));
    if !inside.iter().any(|their_lot| ours.bears_number_of(their_lot)) {
        numbers.extend(ours.number.clone());
    }
    // Part of the lot is in no file, so no list of numbers would be complete.
    if ours.may_hold_others {
        numbers.clear();
    }
    let holds = Vec::from_iter(numbers.iter().map(String::as_str)).join(", ");
    // A match that is unchanged is neither signed nor reported again.
    let is_new = !before.holds.contains(&(ours.lot.clone(), holds.clone()));
    if is_new {
        note_lot_numbers(intake, ours, inside, &numbers)?;
    }
    let days = inside
        .iter()
        .map(|their_lot| their_lot.expiry())
        .collect::<Result<Vec<_>>>()?;
    let earliest = days.into_iter().flatten().min();
    let known = expiry::of(&intake.plan.after().pending(), &ours.lot)?;
    // A changed receipt only fills in a missing date, so that a date which a person typed after the file stays.
    let may_date = cause == Cause::File || (is_new && known.is_none());
    if may_date && earliest.is_some() && known.is_none_or(|known| earliest < Some(known)) {
        intake.plan.add(vec![expiry::change(&ours.lot, earliest)])?;
    }
    let outcome = if intake.plan.added.len() > steps {
        Outcome::Changed
    } else {
        Outcome::Same
    };
    intake.report.entries.push(PartnerFileEntry {
        number: carton_number(&intake.plan.after().pending(), &ours.lot)?,
        goods: vec![(number_of(&ours.product), ours.quantity.clone())],
        advised: advised_otherwise(ours, inside),
        ..entry(EntryKind::Lot, &ours.lot, outcome)
    });
    // Only a lot that is exactly one of the sender's takes over its link and serial numbers.
    if let ([their_lot], 1) = (inside, numbers.len()) {
        let mut link = intake.stored_link(&ours.lot)?;
        link.number.clone_from(&their_lot.number);
        if !intake.file.is_plain {
            link.serials.clone_from(&their_lot.serials);
            link.omitted_serials = their_lot.omitted_serials;
        }
        intake.save_link(&ours.lot, &their_lot.id, link, None)?;
    }
    Ok(holds)
}

/// Records which of our lots holds what the sender's `shipment` brought of its lot `their_lot`. `None` removes the entry.
pub(super) fn set_delivery(
    intake: &mut Intake<'_>,
    their_lot: &Subject,
    shipment: &Subject,
    ours: Option<&Subject>,
) -> Result<()> {
    let (key, mut deliveries) = Deliveries::read(intake.plan.after(), &intake.partner, their_lot)?;
    // Unlike `deliveries`, the stored value includes void lots, whose subjects may be reused for other goods.
    let Deliveries(stored) = details::read(intake.plan.after(), &key)?.unwrap_or_default();
    if stored.get(shipment.as_str()) == ours {
        return Ok(());
    }
    deliveries.0.remove(shipment.as_str());
    if let Some(ours) = ours {
        deliveries.0.insert(shipment.to_string(), ours.clone());
    }
    intake.store(&key, &deliveries)
}

/// Keeps the file's lots, and notes as late those that `link` does not have as advised.
pub(super) fn keep_statement(intake: &mut Intake<'_>, link: &mut Link, shipment: &Subject) -> Result<()> {
    link.late.lots.clear();
    link.late.statement = None;
    let mut stated = Vec::new();
    for lot in &intake.bought {
        if !link.lots.contains(&lot.id) {
            link.late.lots.push(lot.id.clone());
        }
        stated.push(Lot {
            product: intake.product(&lot.product)?,
            ..lot.clone()
        });
    }
    if link.late.is_empty() {
        return Ok(());
    }
    let statement = Statement(stated);
    let key = foreign_key(intake.plan.after(), &format!("lots {} {shipment}", intake.partner))?;
    if details::read::<Statement>(intake.plan.after(), &key)?.as_ref() != Some(&statement) {
        intake.store(&key, &statement)?;
    }
    link.late.statement = Some(key);
    Ok(())
}

/// Of our lots that may hold the sender's, the one with the same number, or else one with none. Tying another would
/// draw all deliveries of its number into a recall, so the recall asks a person instead.
fn certain_holder<'a>(their_lot: &Lot, holders: &[&'a ReceivedLot]) -> Option<&'a Subject> {
    let namesake = holders.iter().find(|holder| holder.bears_number_of(their_lot));
    let certain = namesake.or_else(|| holders.iter().find(|holder| holder.number.is_none()));
    certain.map(|holder| &holder.lot)
}

/// Ties the late lots of `link` to those that we have received with our shipment and its parts.
pub(super) fn match_lots(intake: &mut Intake<'_>, shipment: &Subject, link: &mut Link, cause: Cause) -> Result<()> {
    if link.with_further().all(|one| one.late.is_empty()) {
        link.late = LateLots::default();
        return Ok(());
    }
    let workspace = intake.plan.after();
    let stated = stated_lots(workspace, link)?;
    let mut received = Vec::new();
    let mut goods = Vec::new();
    for part in std::iter::once(shipment).chain(&link.parts) {
        received.extend(read_received_lots(workspace, part, received_in(workspace, part)?)?);
        goods.extend(goods_of(workspace, part)?);
    }
    let before = link.late.clone();
    link.late.holds.clear();
    link.late.absent.clear();
    link.late.surplus = beyond(
        &Vec::from_iter(goods.iter().map(|one| (one.our_product.clone(), one.sent.clone()))),
        &Vec::from_iter(stated.iter().map(|lot| (lot.product.clone(), lot.quantity.clone()))),
    );
    for ours in received.iter_mut().filter(|ours| ours.number.is_none()) {
        ours.may_hold_others = link.late.surplus.iter().any(|(product, _)| *product == ours.product);
    }
    let mut holders = Vec::new();
    for ours in &received {
        let all = Vec::from_iter(received.iter().filter(|one| one.product == ours.product));
        let sent = Vec::from_iter(stated.iter().filter(|lot| lot.product == ours.product));
        let inside = possible_contents(ours, &all, &sent);
        if inside.iter().any(|their_lot| link.is_late(their_lot)) {
            let holds = adopt(intake, ours, &inside, &before, cause)?;
            link.late.holds.push((ours.lot.clone(), holds));
        }
        holders.extend(inside.into_iter().map(|their_lot| (&their_lot.id, ours)));
    }
    for their_lot in &stated {
        if !link.is_late(their_lot) {
            continue;
        }
        let holding = holders.iter().filter(|(id, _)| **id == their_lot.id);
        let ours = Vec::from_iter(holding.map(|(_, ours)| *ours));
        set_delivery(
            intake,
            &their_lot.id,
            &their_lot.shipment,
            certain_holder(their_lot, &ours),
        )?;
        let lacks_lots = goods
            .iter()
            .any(|one| one.lot.is_none() && one.our_product == their_lot.product);
        // The lot has arrived if one of ours holds it, or if the receipt made no lot and a person entered it by hand.
        if !ours.is_empty()
            || (lacks_lots && same_numbered(intake.plan.after(), &intake.partner, &their_lot.id)?.is_some())
        {
            continue;
        }
        if !before.absent.contains(&their_lot.id) {
            let warning = ErrorCode::PartnerFileLotNotReceived.with("number", their_lot.carton_number());
            intake
                .report
                .warnings
                .push(warning.with("value", number_of(&their_lot.product)));
        }
        link.late.absent.push(their_lot.id.clone());
    }
    Ok(())
}
