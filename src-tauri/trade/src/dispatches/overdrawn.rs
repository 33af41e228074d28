//! Finds the packings that took more of a stock than was usable. What they hold instead is unknown.

use crate::returns::shipment::is_return_number;
use base::error::Result;
use goods::supply_chain::counts::{Stock, lot_state};
use goods::supply_chain::overdrawn::{self, Overdrawn};
use ledger::{Hash, Subject};
use std::collections::BTreeSet;
use systems::Payload;
use systems::logistics::records::Packed;
use systems::shared::goods::Unit;
use systems::shared::stock::uses;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::read_model;
use workspace::signing::correction::Step;

/// What one packing has taken too much of one stock.
#[derive(Clone)]
pub struct Overdraft {
    pub record: Hash,
    pub packed: Packed,
    pub stock: Stock,
    pub product: Subject,
    /// In millionths of `unit`.
    pub excess: i64,
    pub unit: Unit,
}

/// The packings of a lot for customers, in the ledger's order.
fn packings_of(workspace: &Workspace, lot: &Subject) -> Result<Vec<Hash>> {
    let model = read_model::current(workspace, &["lot", "shipment", "reservation"])?;
    let mut moves = model.stock_moves(lot, 0, u32::MAX)?.rows;
    moves.retain(|moved| moved.kind == "packed" && !is_return_number(&number_of(&moved.source)));
    let mut ordered = BTreeSet::new();
    for record in moves.iter().filter_map(|moved| moved.record) {
        let stored = workspace.node.record(&record)?;
        let position = stored.map_or((u64::MAX, 0), |stored| (stored.height, stored.index));
        ordered.insert((position, record));
    }
    Ok(ordered.into_iter().map(|(_, record)| record).collect())
}

/// The excess falls on the packings that reached the ledger last, as a rejection would.
fn of_stock(workspace: &Workspace, overdrawn: &Overdrawn) -> Result<Vec<Overdraft>> {
    let Overdrawn { stock, product, .. } = overdrawn;
    let unit = lot_state(workspace, &stock.lot)?.unit;
    let mut unexplained = overdrawn.excess;
    let mut found = Vec::new();
    for record in packings_of(workspace, &stock.lot)?.into_iter().rev() {
        if unexplained <= 0 {
            break;
        }
        let payload = Step::read(workspace, &record)?.payload;
        let taken: i64 = uses(&payload)
            .iter()
            .filter(|used| Stock::new(used.goods, used.received_in) == *stock)
            .map(|used| used.amount)
            .sum();
        if let Payload::Packed(packed) = payload
            && taken > 0
        {
            found.push(Overdraft {
                record,
                packed,
                stock: stock.clone(),
                product: product.clone(),
                excess: taken.min(unexplained),
                unit,
            });
            unexplained -= taken;
        }
    }
    Ok(found)
}

/// Those of each stock are newest first.
pub fn all(workspace: &Workspace) -> Result<Vec<Overdraft>> {
    let mut found = Vec::new();
    // A solo firm's one computer knows every receipt and packing.
    if workspace.is_alliance() {
        for stock in overdrawn::all(workspace)? {
            found.extend(of_stock(workspace, &stock)?);
        }
    }
    Ok(found)
}
