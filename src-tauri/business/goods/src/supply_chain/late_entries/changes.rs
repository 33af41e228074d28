//! Finds how planned records change the stock moves, by deriving the moves with and without the plan.
//!
//! The result tells by how much the books change before each count. A move's `day` is when the goods moved, and
//! `signed` orders it within that day. Only a stock's opening move names a product.

use super::recount::is_count_move;
use crate::supply_chain::booking::entry_order;
use crate::supply_chain::lots::lot_records::LotRecords;
use crate::supply_chain::receiving::receipts;
use crate::supply_chain::stock_books::counts::Count;
use crate::supply_chain::stock_books::{packings, stock};
use crate::supply_chain::stocks::Stock;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use node::Participation;
use node::model::{StockMove, StockPlace};
use std::collections::{BTreeMap, BTreeSet};
use systems::supply_chain::records::{AdjustmentReason, made_goods};
use systems::view::Row;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, today};
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;
use workspace::reads::if_on_this_device;
use workspace::records::subjects::written_subjects;

/// A move that is added, or with the opposite sign one that is taken back.
pub(super) struct MoveChange {
    pub day: NaiveDate,
    /// Its place among the moves of its day; none if it was entered afterwards, and so may lie anywhere in that day.
    order: Option<Time>,
    pub millionths: i64,
}

impl MoveChange {
    /// A move without an `order` precedes every count of its day, so that the user is asked about it.
    pub(super) fn precedes(&self, count: &Count) -> bool {
        (self.day, self.order) < (count.day(), Some(entry_order(&count.at)))
    }
}

/// What happens to the usable quantity of a stock and its surplus lots, apart from counts.
#[derive(Default)]
pub(super) struct StockChanges {
    pub moves: Vec<MoveChange>,
    /// The stock's product, if the stock is new to the books.
    pub new_of: Option<Subject>,
}

impl StockChanges {
    /// What the changes add to the books at the time of a count.
    pub(super) fn before(&self, count: &Count) -> i64 {
        self.moves
            .iter()
            .filter(|moved| moved.precedes(count))
            .map(|moved| moved.millionths)
            .sum()
    }
}

/// The subjects whose moves a record may change.
pub(super) fn sources(workspace: &Workspace, payload: &Payload) -> Vec<Subject> {
    let us = workspace.party();
    let mut subjects = match payload.voided().unwrap_or(payload) {
        Payload::Packed(packed) => vec![packed.shipment.clone()],
        Payload::Delivered(delivered) => vec![delivered.shipment.clone()],
        Payload::SupplyChainAnnotated(annotation) => vec![annotation.about.clone()],
        Payload::StockAdjusted(entry) if entry.reason == AdjustmentReason::Scrap => {
            vec![entry.received_in.as_ref().unwrap_or(&entry.lot).clone()]
        }
        corrected @ (Payload::GoodsCorrected(_) | Payload::ShipmentCorrected(_)) => written_subjects(corrected, &us),
        other => made_goods(other, &us),
    };
    subjects.retain(|subject| matches!(subject.subject_type(), SubjectType::Lot | SubjectType::Shipment));
    subjects
}

fn moves_of(workspace: &Workspace, subjects: &BTreeSet<Subject>) -> Result<Vec<(Stock, StockMove)>> {
    let pending = workspace.pending();
    let mut all = Vec::new();
    for subject in subjects {
        let row = Row::from_subject(subject);
        let derivation = Derivation::new(&pending, subject, &row, Participation::None);
        match pending.state(subject)?.as_deref() {
            Some(State::Lot(lot)) if derivation.is_ours() => {
                stock::derive_lot(&derivation, lot, LotRecords::read(&pending, subject)?.as_ref())?;
            }
            Some(State::Shipment(_)) => packings::derive_shipment(&derivation)?,
            _ => {}
        }
        all.extend(Stock::derived_moves(&derivation));
    }
    Ok(all)
}

/// Our own lots that the receipts of these shipments name.
fn received_lots(workspace: &Workspace, subjects: &BTreeSet<Subject>) -> Result<Vec<Subject>> {
    let pending = workspace.pending();
    let mut lots = Vec::new();
    for shipment in subjects.iter().filter(|subject| subject.is_a(SubjectType::Shipment)) {
        for receipt in if_on_this_device(receipts::read(&pending, shipment))?.unwrap_or_default() {
            let own_lines = receipt.lines.into_iter().filter(|line| line.received_in.is_none());
            lots.extend(own_lines.map(|line| line.lot));
        }
    }
    Ok(lots)
}

/// The changes from the `old` moves to the `new` ones, by stock. Only moves of goods on hand count, and no counts.
fn compare(
    pending: &PendingView<'_>,
    mut old: Vec<(Stock, StockMove)>,
    mut new: Vec<(Stock, StockMove)>,
) -> Result<BTreeMap<Stock, StockChanges>> {
    let mut changes = BTreeMap::<Stock, StockChanges>::new();
    let opened = new
        .iter()
        .filter_map(|(stock, moved)| Some((stock.clone(), moved.product.clone()?)));
    // A stock is new if the plan opens it and it had no move before; the loop over `old` removes the others.
    let mut new_stock_products: BTreeMap<Stock, Subject> = opened.collect();
    for moves in [&mut old, &mut new] {
        moves.retain(|(_, moved)| moved.place == StockPlace::OnHand && !is_count_move(&moved.kind));
    }
    let identity = |(stock, moved): &(Stock, StockMove)| {
        (
            stock.clone(),
            moved.kind.clone(),
            moved.day,
            moved.record,
            moved.millionths,
        )
    };
    let old_moves = BTreeSet::from_iter(old.iter().map(identity));
    let new_moves = BTreeSet::from_iter(new.iter().map(identity));
    let mut freed_orders = BTreeMap::new();
    let mut add = |stock: &Stock, moved: &StockMove, order, millionths, new_of: Option<Subject>| -> Result<()> {
        let entry = changes.entry(stock.clone().counted_with(pending)?).or_default();
        entry.moves.push(MoveChange {
            day: moved.day,
            order,
            millionths,
        });
        entry.new_of = entry.new_of.take().or(new_of);
        Ok(())
    };
    for entry @ (stock, moved) in &old {
        new_stock_products.remove(stock);
        if !new_moves.contains(&identity(entry)) {
            let order = (day_of(moved.signed) <= moved.day).then_some(moved.signed);
            // A replacement of the same day takes the place of its original, whichever lots it names.
            freed_orders.insert((moved.kind.clone(), moved.day), order);
            add(stock, moved, order, -moved.millionths, None)?;
        }
    }
    let today = today(pending.workspace);
    for (stock, moved) in new.iter().filter(|entry| !old_moves.contains(&identity(entry))) {
        let order = match freed_orders.get(&(moved.kind.clone(), moved.day)) {
            Some(order) => *order,
            None if moved.day < today => None,
            // The findings of a corrected receipt keep the place of its first version.
            None if matches!(&*moved.kind, "missing" | "rejected") => Some(moved.signed),
            // What happens today follows the counts that are entered already.
            None => continue,
        };
        add(stock, moved, order, moved.millionths, new_stock_products.remove(stock))?;
    }
    Ok(changes)
}

/// The changes that the planned records make to the moves of these subjects.
pub(super) fn planned(workspace: &Workspace, mut subjects: BTreeSet<Subject>) -> Result<BTreeMap<Stock, StockChanges>> {
    subjects.extend(received_lots(&workspace.without_plan(), &subjects)?);
    subjects.extend(received_lots(workspace, &subjects)?);
    let before = moves_of(&workspace.without_plan(), &subjects)?;
    compare(&workspace.pending(), before, moves_of(workspace, &subjects)?)
}
