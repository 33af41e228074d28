//! Finds the packings that took more of a stock than was usable. The lot of the excess goods is unknown. This happens
//! in an alliance, for example when we pack received goods that are then counted as missing or rejected. A stock is one
//! lot, either our own or as received in one shipment.

use crate::shipments::return_numbers::is_return_number;
use base::error::Result;
use goods::supply_chain::stock_books::overdrawn::{self, Overdrawn};
use goods::supply_chain::stocks::{Stock, lot_state};
use ledger::{Hash, Record, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::Packed;
use systems::shared::goods::Unit;
use systems::shared::stock::{counting_stock, uses};
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::voided::void_of;
use workspace::records::subjects::parse_payload;
use workspace::signing::plan::Step;

/// The amount by which one packing has overdrawn one stock.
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

/// The packing behind a record of ours: the record itself, or the packing that used its reservation. `None` if void.
fn packing_of(pending: &PendingView<'_>, record: &Record) -> Result<Option<Hash>> {
    let mut packing = None;
    match parse_payload(record).filter(|_| *record.party() == pending.workspace.party()) {
        Some(Payload::Packed(_)) => packing = Some(record.clone()),
        Some(Payload::PackingReserved(_)) => {
            for reservation in record
                .subjects()
                .iter()
                .filter(|subject| subject.is_a(SubjectType::Reservation))
            {
                for decoded in pending.history(reservation)? {
                    if matches!(decoded.payload, Payload::Packed(_)) {
                        packing = Some(decoded.stored.record);
                    }
                }
            }
        }
        _ => {}
    }
    let Some(packing) = packing else { return Ok(None) };
    Ok(void_of(pending.workspace, &packing)?.is_none().then(|| packing.id()))
}

/// The newest packings in a subject's history that together took at least the excess, apart from returns. The `excess`
/// of each result is all that the packing took of the stock; [`of_stock`] reduces it.
fn last_packings(workspace: &Workspace, subject: &Subject, overdrawn: &Overdrawn) -> Result<Vec<Overdraft>> {
    let Overdrawn { stock, product, .. } = overdrawn;
    let unit = lot_state(workspace, &stock.lot)?.unit;
    let pending = workspace.pending();
    let mut records = pending.outbox_of(subject)?.to_vec();
    let mut unread = workspace.node.entry(subject)?.map_or(0, |entry| entry.count);
    let mut seen = BTreeSet::new();
    let mut unexplained = overdrawn.excess;
    let mut found = Vec::new();
    // From the end, since a lot may be in thousands of parcels.
    while unexplained > 0 {
        if records.is_empty() && unread > 0 {
            unread -= 1;
            let earlier = workspace.node.history(subject, unread, 1)?;
            records.extend(earlier.into_iter().map(|stored| stored.record));
        }
        let Some(newest) = records.pop() else { break };
        let Some(record) = packing_of(&pending, &newest)?.filter(|packing| seen.insert(*packing)) else {
            continue;
        };
        let payload = Step::read(workspace, &record)?.payload;
        let taken: i64 = uses(&payload)
            .iter()
            .filter(|used| Stock::new(used.goods, used.received_in) == *stock)
            .map(|used| used.amount)
            .sum();
        if let Payload::Packed(packed) = payload
            && taken > 0
            && !is_return_number(&number_of(&packed.shipment))
        {
            found.push(Overdraft {
                record,
                packed,
                stock: stock.clone(),
                product: product.clone(),
                excess: taken,
                unit,
            });
            unexplained -= taken;
        }
    }
    Ok(found)
}

/// The excess falls on the packings that reached the ledger last, as a rejection would.
fn of_stock(workspace: &Workspace, overdrawn: &Overdrawn) -> Result<Vec<Overdraft>> {
    let Stock { lot, received_in } = &overdrawn.stock;
    let us = workspace.party();
    let subjects = match received_in {
        // What takes received goods writes one of their stocks, or their shipment where stocks are not in force.
        Some(shipment) => vec![
            shipment.clone(),
            counting_stock(&us, shipment, lot, false)?,
            counting_stock(&us, shipment, lot, true)?,
        ],
        None => vec![lot.clone()],
    };
    let mut ordered = BTreeMap::new();
    for subject in &subjects {
        for packing in last_packings(workspace, subject, overdrawn)? {
            let stored = workspace.node.record(&packing.record)?;
            let position = stored.map_or((u64::MAX, 0), |stored| (stored.height, stored.index));
            ordered.insert((position, packing.record), packing);
        }
    }
    let mut unexplained = overdrawn.excess;
    let mut found = Vec::new();
    for mut packing in ordered.into_values().rev() {
        packing.excess = packing.excess.min(unexplained);
        unexplained -= packing.excess;
        if packing.excess > 0 {
            found.push(packing);
        }
    }
    Ok(found)
}

/// The overdrafts of all stocks, newest first within each stock.
pub fn all(workspace: &Workspace) -> Result<Vec<Overdraft>> {
    let mut found = Vec::new();
    // A solo firm's one computer knows every receipt and packing, so it cannot overdraw a stock.
    if workspace.is_alliance() {
        for stock in overdrawn::all(workspace)? {
            found.extend(of_stock(workspace, &stock)?);
        }
    }
    Ok(found)
}
