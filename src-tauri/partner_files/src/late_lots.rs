//! Ties the sender's lots to those that our goods receipt has made before the file named them.
//!
//! The receipt stands: such a file makes no stock and changes no quantity. It only says whose lots ours hold.

use super::advice::Lot;
use super::intake::{Intake, entry};
use super::links::Link;
use super::types::{PartnerFileEntry, PartnerFileOutcome as Outcome};
use base::error::{ErrorCode, Result};
use goods::serials::query::product_of;
use goods::supply_chain::lot_identity::{carton_number, may_hold, renumber};
use goods::supply_chain::suppliers::Deliveries;
use goods::supply_chain::{expiry, receipts};
use ledger::Subject;
use node::number_key;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::State;
use systems::shared::goods::Quantity;
use trade::purchases::expected::goods_of;
use trade::purchases::types::LotSource;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;

/// What the last file of a shipment has added to our receipt.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct LateLots {
    /// The sender's lots of which we have made none.
    pub lots: Vec<Subject>,
    /// Ours, each with the supplier's numbers that it may hold, joined by commas.
    holds: Vec<(Subject, String)>,
}

impl LateLots {
    pub const fn is_empty(&self) -> bool {
        self.lots.is_empty()
    }
}

/// A lot of our receipt.
struct ReceivedLot {
    lot: Subject,
    product: Subject,
    /// None if the receipt gave it none.
    number: Option<String>,
    quantity: Quantity,
    origin: Option<String>,
}

impl ReceivedLot {
    fn bears_number_of(&self, theirs: &Lot) -> bool {
        self.number.as_deref().map(number_key) == Some(number_key(&theirs.carton_number()))
    }
}

/// A receipt without a lot number gives its lot that of the shipment.
pub(super) fn is_unnumbered(number: &str, shipment: &Subject) -> bool {
    number.is_empty() || number == number_of(shipment)
}

/// The lots of which a shipment's receipts have found something.
pub(super) fn received(workspace: &Workspace, shipment: &Subject) -> Result<BTreeSet<Subject>> {
    let all = receipts::read(&PendingView::new(workspace), shipment)?;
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

fn describe(workspace: &Workspace, shipment: &Subject, lots: BTreeSet<Subject>) -> Result<Vec<ReceivedLot>> {
    let pending = PendingView::new(workspace);
    let mut found = Vec::new();
    for lot in lots {
        if let Some(State::Lot(state)) = pending.signed_state(&lot)?.as_deref()
            && !state.void
            && let Some(product) = product_of(workspace, &lot)?
        {
            found.push(ReceivedLot {
                number: Some(carton_number(&pending, &lot)?).filter(|number| !is_unnumbered(number, shipment)),
                quantity: Quantity::from_millionths(state.made, state.unit),
                origin: state.origin.clone(),
                product,
                lot,
            });
        }
    }
    Ok(found)
}

/// Those of the sender's lots of one product that a lot of ours may hold. `all` are ours of that product.
fn contents<'a>(ours: &ReceivedLot, all: &[&ReceivedLot], sent: &[&'a Lot]) -> Vec<&'a Lot> {
    let unit = ours.quantity.unit;
    let sent_under = |number: &str| {
        let same = sent.iter().filter(|one| one.carton_number() == number);
        same.map(|one| i128::from(one.quantity.millionths_in(unit)))
            .sum::<i128>()
    };
    let received_of = |theirs: &Lot| {
        let same = all.iter().filter(|one| one.bears_number_of(theirs));
        same.map(|one| i128::from(one.quantity.millionths_in(unit)))
            .sum::<i128>()
    };
    let excess = |theirs: &Lot| received_of(theirs) - sent_under(&theirs.carton_number());
    let namesake = sent.iter().find(|theirs| ours.bears_number_of(theirs));
    // What its own number does not explain is of the lots that are short under theirs.
    let has_others = namesake.is_none_or(|theirs| excess(theirs) > 0);
    let is_inside = |theirs: &&Lot| ours.bears_number_of(theirs) || (has_others && excess(theirs) < 0);
    sent.iter().copied().filter(is_inside).collect()
}

/// Notes the supplier's numbers of our lot, and tells a person what differs.
fn identify(intake: &mut Intake<'_>, ours: &ReceivedLot, inside: &[&Lot], numbers: &BTreeSet<String>) -> Result<()> {
    let workspace = intake.workspace;
    let mut changes = vec![may_hold(workspace, &ours.lot, numbers.clone())?];
    let shown = carton_number(&PendingView::new(workspace), &ours.lot)?;
    if numbers.len() > 1 {
        let stated = BTreeSet::from_iter(inside.iter().map(|theirs| theirs.carton_number()));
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
    let mut origins = inside.iter().map(|theirs| &theirs.origin);
    if let Some(origin) = origins.find(|origin| !origin.is_empty() && Some(*origin) != ours.origin.as_ref()) {
        let warning = ErrorCode::PartnerFileLotOrigin.with("number", &shown);
        intake.report.warnings.push(warning.with("value", origin));
    }
    intake.plan.add(workspace, changes).map(drop)
}

/// Returns the supplier's numbers that our lot may hold.
fn adopt(intake: &mut Intake<'_>, ours: &ReceivedLot, inside: &[&Lot], before: &LateLots) -> Result<String> {
    let workspace = intake.workspace;
    let steps = intake.plan.added.len();
    let mut numbers = BTreeSet::from_iter(inside.iter().map(|theirs| theirs.carton_number()));
    if !inside.iter().any(|theirs| ours.bears_number_of(theirs)) {
        numbers.extend(ours.number.clone());
    }
    let holds = Vec::from_iter(numbers.iter().map(String::as_str)).join(", ");
    if !before.holds.contains(&(ours.lot.clone(), holds.clone())) {
        identify(intake, ours, inside, &numbers)?;
    }
    let days = inside
        .iter()
        .map(|theirs| theirs.expiry())
        .collect::<Result<Vec<_>>>()?;
    let earliest = days.into_iter().flatten().min();
    let known = expiry::of(&PendingView::new(workspace), &ours.lot)?;
    if earliest.is_some() && known.is_none_or(|known| earliest < Some(known)) {
        intake.plan.add(workspace, vec![expiry::change(&ours.lot, earliest)])?;
    }
    let outcome = if intake.plan.added.len() > steps {
        Outcome::Changed
    } else {
        Outcome::Same
    };
    intake.report.entries.push(PartnerFileEntry {
        number: carton_number(&PendingView::new(workspace), &ours.lot)?,
        goods: vec![(number_of(&ours.product), ours.quantity.clone())],
        ..entry("lot", &ours.lot, outcome)
    });
    if let ([theirs], 1) = (inside, numbers.len()) {
        let mut link = intake.link(&ours.lot)?;
        link.number.clone_from(&theirs.number);
        if !intake.file.is_plain {
            link.serials.clone_from(&theirs.serials);
        }
        intake.save_link(&ours.lot, &theirs.id, link, None)?;
    }
    Ok(holds)
}

/// Sets our lot of what the sender's shipment brought of one of its lots.
pub(super) fn set_delivery(
    intake: &mut Intake<'_>,
    theirs: &Subject,
    shipment: &Subject,
    ours: Option<&Subject>,
) -> Result<()> {
    let (key, mut deliveries) = Deliveries::read(intake.workspace, &intake.partner, theirs)?;
    if deliveries.0.remove(shipment.as_str()).as_ref() == ours {
        return Ok(());
    }
    deliveries
        .0
        .extend(ours.map(|ours| (shipment.to_string(), ours.clone())));
    intake.store(&key, &deliveries)
}

/// Ties the file's lots that `link` does not have as advised to the `received` lots of our shipment.
pub(super) fn take(
    intake: &mut Intake<'_>,
    shipment: &Subject,
    received: BTreeSet<Subject>,
    link: &mut Link,
) -> Result<()> {
    let file = intake.file;
    let mut stated = Vec::new();
    for lot in &file.advice.lots {
        stated.push((intake.product(&lot.product)?, lot));
    }
    let received = describe(intake.workspace, shipment, received)?;
    let before = std::mem::take(&mut link.late);
    let mut holders = Vec::new();
    for ours in &received {
        let all = Vec::from_iter(received.iter().filter(|one| one.product == ours.product));
        let sent = stated.iter().filter(|(product, _)| *product == ours.product);
        let inside = contents(ours, &all, &Vec::from_iter(sent.map(|(_, lot)| *lot)));
        if inside.iter().any(|theirs| !link.lots.contains(&theirs.id)) {
            link.late
                .holds
                .push((ours.lot.clone(), adopt(intake, ours, &inside, &before)?));
        }
        holders.extend(inside.into_iter().map(|theirs| (&theirs.id, ours)));
    }
    stated.retain(|(_, theirs)| !link.lots.contains(&theirs.id));
    for (product, theirs) in stated {
        let ours = Vec::from_iter(
            holders
                .iter()
                .filter(|(id, _)| **id == theirs.id)
                .map(|(_, ours)| *ours),
        );
        // A lot with another number would draw all deliveries of that number into a recall, so the recall asks.
        let namesake = ours.iter().find(|one| one.bears_number_of(theirs));
        let certain = namesake.or_else(|| ours.iter().find(|one| one.number.is_none()));
        set_delivery(intake, &theirs.id, &theirs.shipment, certain.map(|one| &one.lot))?;
        if ours.is_empty() && !before.lots.contains(&theirs.id) {
            let warning = ErrorCode::PartnerFileLotNotReceived.with("number", theirs.carton_number());
            intake.report.warnings.push(warning.with("value", number_of(&product)));
        }
        link.late.lots.push(theirs.id.clone());
    }
    Ok(())
}
