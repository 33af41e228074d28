//! Lets rejected goods leave only as a return or as scrap, and missing goods not at all.
//!
//! The ledger books their packing or scrapping like any other. A sealed note says that the goods were the rejected
//! ones. The note counts only while that packing or scrapping stands, so voiding it blocks the goods again.
//!
//! For example, of 100 sent, 5 are missing and 10 rejected. The ledger's balance is 100, but an ordinary packing may
//! take 85, and a return with a note for the rejected goods 10 more. Amounts are millionths of the lot's unit.

use super::receipts;
use crate::supply_chain::booking::entry_order;
use crate::supply_chain::lot_identity::carton_number;
use crate::supply_chain::stocks::{Stock, lot_state};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Record, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::shared::annotation::Annotation;
use systems::shared::corrections::Corrections;
use systems::shared::goods::{EventTime, Quantity};
use systems::shared::stock::uses;
use systems::supply_chain::records::AdjustmentReason;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::parts;
use workspace::records::subjects::parse_payload;

/// How rejected goods leave. Neither way names a record, since a correction enters that again under another id.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Disposal {
    /// In this shipment.
    Return(Subject),
    /// By the scrap entry with this time.
    Scrap(Time),
}

/// Details about the shipment that brought the goods. Every version counts.
#[derive(Serialize, Deserialize)]
pub(crate) struct DisposalNote {
    lot: Subject,
    disposal: Disposal,
    millionths: i64,
}

impl Details for DisposalNote {
    const NAME: &'static str = "rejected_disposal";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// The record that must precede the packing or scrap of rejected goods from a delivery.
pub fn change(
    workspace: &Workspace,
    delivery: &Subject,
    lot: &Subject,
    disposal: Disposal,
    millionths: i64,
) -> Result<Change> {
    let note = DisposalNote {
        lot: lot.clone(),
        disposal,
        millionths,
    };
    details::change(workspace, delivery, &note)
}

/// The millionths of a stock's lot that each disposal has taken as rejected.
pub fn noted(pending: &PendingView<'_>, delivery: &Subject, stock: &Stock) -> Result<BTreeMap<Disposal, i64>> {
    let mut notes = receipts::versions::<DisposalNote>(pending, delivery)?;
    notes.retain(|note| note.lot == stock.lot);
    Ok(notes.into_iter().map(|note| (note.disposal, note.millionths)).collect())
}

/// The records that copy the disposal notes of one of our lots to the lot that replaces it.
pub(crate) fn pass_on(
    workspace: &Workspace,
    delivery: &Subject,
    lot: &Subject,
    successor: &Subject,
) -> Result<Vec<Change>> {
    let notes = noted(&workspace.pending(), delivery, &Stock::new(lot, None))?;
    notes
        .into_iter()
        .map(|(disposal, millionths)| change(workspace, delivery, successor, disposal, millionths))
        .collect()
}

/// Rejected goods that have left.
pub(crate) struct Departure {
    pub at: EventTime,
    /// The place of the packing or scrap among the moves of its day.
    pub signed: Time,
    pub millionths: i64,
}

fn taken_from(stock: &Stock, payload: &Payload) -> i64 {
    let all = uses(payload).into_iter();
    all.filter(|used| *used.goods == stock.lot && used.received_in == stock.received_in.as_ref())
        .fold(0, |sum, used| sum.saturating_add(used.amount))
}

/// What the standing records of a disposal take from a stock.
fn booked(pending: &PendingView<'_>, stock: &Stock, disposal: &Disposal) -> Result<Vec<Departure>> {
    let mut found = Vec::new();
    match disposal {
        Disposal::Scrap(time) => {
            for (_, entry) in stock.entries(pending)? {
                if entry.reason == AdjustmentReason::Scrap && entry.at.time == *time {
                    found.push(Departure {
                        millionths: entry.taken(),
                        signed: entry_order(&entry.at),
                        at: entry.at,
                    });
                }
            }
        }
        Disposal::Return(shipment) => {
            let records = pending.find(shipment)?.map(|found| found.records).unwrap_or_default();
            let corrections = Corrections::among(records.iter().map(|decoded| &decoded.payload));
            for decoded in &records {
                if let Payload::Packed(packed) = &decoded.payload {
                    let record = &decoded.stored.record;
                    found.push(Departure {
                        at: corrections.place_and_time(&record.id(), &packed.place, &packed.at).1,
                        signed: record.claimed(),
                        millionths: taken_from(stock, &decoded.payload),
                    });
                }
            }
        }
    }
    Ok(found)
}

/// How the rejected goods of a stock have left, up to `rejected` in all.
pub(crate) fn departures(
    pending: &PendingView<'_>,
    delivery: &Subject,
    stock: &Stock,
    mut rejected: i64,
) -> Result<Vec<Departure>> {
    let mut found = Vec::new();
    if rejected == 0 {
        return Ok(found);
    }
    for (disposal, mut stated) in noted(pending, delivery, stock)? {
        for departure in booked(pending, stock, &disposal)? {
            // The same packing may also take good stock, and a corrected receipt may reject less than the note says.
            let millionths = departure.millionths.min(stated).min(rejected);
            if millionths > 0 {
                stated -= millionths;
                rejected -= millionths;
                found.push(Departure {
                    millionths,
                    ..departure
                });
            }
        }
    }
    Ok(found)
}

/// How much of the rejected goods a disposal may still take: what its note states, less what it has already taken.
fn allowance(pending: &PendingView<'_>, stock: &Stock, disposal: Option<&Disposal>) -> Result<i64> {
    let Some((delivery, disposal)) = receipts::delivery_of(pending, stock)?.zip(disposal) else {
        return Ok(0);
    };
    let Some(stated) = noted(pending, &delivery, stock)?.remove(disposal) else {
        return Ok(0);
    };
    let departures = booked(pending, stock, disposal)?;
    let taken: i64 = departures.iter().map(|departure| departure.millionths).sum();
    Ok((stated - taken).max(0))
}

/// What the `earlier` records of the same review take from a stock. A reservation counts with the record that closes
/// it.
fn taken_earlier(workspace: &Workspace, stock: &Stock, earlier: &[Record]) -> Result<i64> {
    let mut sum = 0_i64;
    for payload in earlier.iter().filter_map(parse_payload) {
        match payload {
            Payload::PackingReserved(_) | Payload::InputsReserved(_) => {}
            Payload::Packed(_) | Payload::Processed(_) => {
                sum = sum.saturating_add(taken_from(stock, &parts::join(workspace, payload, earlier)?));
            }
            _ => sum = sum.saturating_add(taken_from(stock, &payload)),
        }
    }
    Ok(sum)
}

/// The refusal of a record that takes missing or rejected goods. `earlier` are the records signed together with it.
pub(crate) fn find_withheld(workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
    let disposal = match payload {
        Payload::Packed(packed) => Some(Disposal::Return(packed.shipment.clone())),
        Payload::StockAdjusted(entry) if entry.reason == AdjustmentReason::Scrap => {
            Some(Disposal::Scrap(entry.at.time))
        }
        // Processing is checked too, but is no way for rejected goods to leave.
        Payload::Processed(_) => None,
        _ => return Ok(None),
    };
    let mut wanted = BTreeMap::<Stock, i64>::new();
    for used in uses(payload).iter().filter(|used| used.goods.is_a(SubjectType::Lot)) {
        let sum = wanted.entry(Stock::new(used.goods, used.received_in)).or_default();
        *sum = sum.saturating_add(used.amount);
    }
    let pending = workspace.pending();
    for (stock, amount) in wanted {
        // A colleague whose key covers only logistics cannot read the receipts, and must still be able to pack.
        let Some(withheld) = if_on_this_device(receipts::withheld(&pending, &stock))?.filter(|found| found.total() > 0)
        else {
            continue;
        };
        let allowed = allowance(&pending, &stock, disposal.as_ref())?.min(withheld.rejected);
        let balance = receipts::ledger_balance(&pending, &stock)? - taken_earlier(workspace, &stock, earlier)?;
        let usable = (balance - withheld.total()).max(0) + allowed;
        if amount > usable {
            let unit = lot_state(workspace, &stock.lot)?.unit;
            let error = ErrorCode::StockWithheld.with("value", carton_number(&pending, &stock.lot)?);
            return Ok(Some(error.with("left", Quantity::from_millionths(usable, unit))));
        }
    }
    Ok(None)
}
