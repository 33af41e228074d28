//! Stores goods receipts, and calculates how much of a stock cannot be used because it was missing or rejected.
//!
//! The ledger's balance includes those goods, so it is only an upper bound. Receipts are sealed details of the
//! shipment, which the buyer can write even before delivery, whoever owns the shipment. Amounts are millionths of the
//! lot's unit.

use super::inbound::ArrivesIn;
use super::rejected;
use crate::history;
use crate::supply_chain::stocks::{Stock, lot_state};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Record, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::goods::{EventTime, Quantity, Unit};
use systems::shared::stock::received;
use systems::supply_chain::records::AdjustmentReason;
use systems::{KindId, Payload};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change, Details, DetailsReader, Merge};
use workspace::records::private::read_private_field;

/// What arrived of one stock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiptLine {
    pub lot: Subject,
    /// The shipment, if the lot was packed in it; none for a bought-in lot of ours.
    pub received_in: Option<Subject>,
    /// Rejected goods included.
    pub received: Quantity,
    pub rejected: Quantity,
}

impl ReceiptLine {
    pub fn stock(&self) -> Stock {
        Stock::new(&self.lot, self.received_in.as_ref())
    }
}

/// What one shipment brought for one purchase. A stock without a line keeps the ledger's quantity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receipt {
    pub order: Subject,
    /// When the goods arrived.
    pub at: EventTime,
    pub lines: Vec<ReceiptLine>,
}

/// Each record replaces only the receipt of its own order, so two clerks do not overwrite each other.
#[derive(Serialize, Deserialize)]
pub(crate) struct StoredReceipt {
    receipt: Receipt,
    /// When its first version was entered, which places it among the moves of its day.
    entered: Time,
    /// The counts that were entered before the receipt. A shortage that they have booked is not deducted again.
    earlier_counts: BTreeSet<Hash>,
}

impl Details for StoredReceipt {
    const NAME: &'static str = "receipt_lines";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// Details about a lot of ours: the shipment whose receipt names it. It leads from the lot to its receipt where no
/// supplier's file has announced that shipment ([`ArrivesIn`]).
#[derive(Serialize, Deserialize)]
pub(crate) struct ReceivedWith(Subject);

impl Details for ReceivedWith {
    const NAME: &'static str = "received_with";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// Every standing version of our details about a subject, oldest first.
pub fn versions<T: Details>(pending: &PendingView<'_>, about: &Subject) -> Result<Vec<T>> {
    let workspace = pending.workspace;
    let notes = notes_subject(&workspace.party(), about, false);
    let has_field = |record: &Record| record.commits().iter().any(|field| field.name == T::NAME);
    let mut found = Vec::new();
    for decoded in history::standing(pending, &notes, &[KindId::SupplyChainAnnotated])? {
        let record = &decoded.stored.record;
        if has_field(record) {
            found.push(read_private_field(workspace, &record.id(), T::NAME)?.ok_or(ErrorCode::DetailsNotHere)?);
        }
    }
    Ok(found)
}

/// The newest receipt of each purchase order in one shipment, without those that were taken back.
#[derive(Default)]
pub(crate) struct Receipts(BTreeMap<Subject, StoredReceipt>);

/// What all receipts say of one stock.
pub(crate) struct Finding {
    pub at: EventTime,
    /// When the first receipt was typed in, whereas `at` is when it says that the goods arrived.
    pub entered: Time,
    pub missing: i64,
    /// Also what has been sent back or scrapped since.
    pub rejected: i64,
}

impl Receipts {
    pub(crate) fn read(pending: &PendingView<'_>, shipment: &Subject) -> Result<Self> {
        let mut newest = BTreeMap::new();
        for stored in versions::<StoredReceipt>(pending, shipment)? {
            newest.insert(stored.receipt.order.clone(), stored);
        }
        newest.retain(|_, stored| !stored.receipt.lines.is_empty());
        Ok(Self(newest))
    }

    fn lines<'a>(&'a self, stock: &'a Stock) -> impl Iterator<Item = (&'a StoredReceipt, &'a ReceiptLine)> {
        self.0
            .values()
            .flat_map(|stored| stored.receipt.lines.iter().map(move |line| (stored, line)))
            .filter(|(_, line)| line.lot == stock.lot && line.received_in == stock.received_in)
    }

    /// Whether any receipt has a line for the stock.
    pub(crate) fn names(&self, stock: &Stock) -> bool {
        self.lines(stock).next().is_some()
    }

    /// What the receipts say of a stock, given the quantity that was `sent`. `None` if no receipt names the stock.
    pub(crate) fn finding(
        &self,
        pending: &PendingView<'_>,
        stock: &Stock,
        sent: i64,
        unit: Unit,
    ) -> Result<Option<Finding>> {
        let Some((first, _)) = self.lines(stock).min_by_key(|(stored, _)| stored.entered) else {
            return Ok(None);
        };
        let mut missing = sent;
        let mut rejected = 0_i64;
        for (_, line) in self.lines(stock) {
            missing = missing.saturating_sub(line.received.millionths_in(unit));
            rejected = rejected.saturating_add(line.rejected.millionths_in(unit));
        }
        // A count before the receipt has already booked the shortage, which must not be deducted twice.
        if !first.earlier_counts.is_empty() {
            for (record, entry) in stock.entries(pending)? {
                if first.earlier_counts.contains(&record) {
                    missing = missing.saturating_sub(entry.taken());
                }
            }
        }
        Ok(Some(Finding {
            at: first.receipt.at.clone(),
            entered: first.entered,
            // A receipt only reduces a stock: it cannot add to what the ledger says was sent.
            missing: missing.max(0),
            rejected,
        }))
    }
}

/// The receipts of a shipment, one for each purchase.
pub fn read(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<Receipt>> {
    let Receipts(by_order) = Receipts::read(pending, shipment)?;
    Ok(by_order.into_values().map(|stored| stored.receipt).collect())
}

/// The records that replace what a shipment brought for `receipt.order`. A receipt without lines takes that back.
pub fn change(workspace: &Workspace, shipment: &Subject, receipt: &Receipt) -> Result<Vec<Change>> {
    let pending = workspace.pending();
    let known = Receipts::read(&pending, shipment)?;
    let before = known.0.get(&receipt.order);
    let mut stored = StoredReceipt {
        receipt: receipt.clone(),
        entered: before.map_or_else(|| workspace.clock.now(), |before| before.entered),
        earlier_counts: before.map(|before| before.earlier_counts.clone()).unwrap_or_default(),
    };
    let mut changes = Vec::new();
    let stocks: BTreeSet<Stock> = receipt.lines.iter().map(ReceiptLine::stock).collect();
    // Only a stock's first receipt notes its counts: a later count already knew of the receipt.
    for stock in stocks.iter().filter(|stock| !known.names(stock)) {
        let mut counts = stock.entries(&pending)?;
        counts.retain(|(_, entry)| entry.reason == AdjustmentReason::Count);
        stored
            .earlier_counts
            .extend(counts.into_iter().map(|(record, _)| record));
        if delivery_of(&pending, stock)?.as_ref() != Some(shipment) {
            changes.push(details::change(workspace, &stock.lot, &ReceivedWith(shipment.clone()))?);
        }
    }
    changes.push(details::change(workspace, shipment, &stored)?);
    Ok(changes)
}

/// The lots of which something arrived, if these are the private fields of a [`change`].
pub fn received_lots(private: &PrivateValues) -> Vec<Subject> {
    let value = private.get(StoredReceipt::NAME).cloned();
    let stored = value.and_then(|value| base::json::from_value::<StoredReceipt>(value).ok());
    let lines = stored.into_iter().flat_map(|stored| stored.receipt.lines);
    lines
        .filter(|line| line.received.value > 0)
        .map(|line| line.lot)
        .collect()
}

/// The shipment that brings a stock, or has brought it. None for what we have made, or entered without a shipment.
pub fn delivery_of(pending: &PendingView<'_>, stock: &Stock) -> Result<Option<Subject>> {
    if stock.received_in.is_some() {
        return Ok(stock.received_in.clone());
    }
    let reader = DetailsReader::sharing(pending)?;
    // The receipt must still name the lot, because other goods may have reused the number of a void lot.
    if let Some(ReceivedWith(shipment)) = reader.read(&stock.lot)?
        && Receipts::read(pending, &shipment)?.names(stock)
    {
        return Ok(Some(shipment));
    }
    Ok(reader
        .read::<ArrivesIn>(&stock.lot)?
        .map(|ArrivesIn(shipment)| shipment))
}

/// The part of the ledger's balance that cannot be used.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Withheld {
    /// It never arrived.
    pub missing: i64,
    /// It was rejected, and is not yet sent back or scrapped.
    pub rejected: i64,
}

impl Withheld {
    pub const fn total(self) -> i64 {
        self.missing.saturating_add(self.rejected)
    }
}

/// The millionths with which the ledger opened a stock: what was made of our own lot, or packed for us of a member's.
/// `None` if the shipment's records show no packing of it.
fn sent(pending: &PendingView<'_>, stock: &Stock) -> Result<Option<(i64, Unit)>> {
    let Some(shipment) = &stock.received_in else {
        return lot_state(pending.workspace, &stock.lot).map(|lot| Some((lot.made, lot.unit)));
    };
    let records = pending.find(shipment)?.map(|found| found.records);
    Ok(super::inbound::packed_lots(shipment, &records.unwrap_or_default()).remove(&stock.lot))
}

/// The missing and rejected goods of a stock. It does not use the read model, so it sees a planned correction's steps.
pub fn withheld(pending: &PendingView<'_>, stock: &Stock) -> Result<Withheld> {
    Ok(outcome(pending, stock)?.unwrap_or_default())
}

/// Like [`withheld`], but none for a stock that no receipt names.
pub fn outcome(pending: &PendingView<'_>, stock: &Stock) -> Result<Option<Withheld>> {
    let Some(shipment) = delivery_of(pending, stock)? else {
        return Ok(None);
    };
    let receipts = Receipts::read(pending, &shipment)?;
    if receipts.names(stock)
        && let Some((sent, unit)) = sent(pending, stock)?
        && let Some(finding) = receipts.finding(pending, stock, sent, unit)?
    {
        let gone = rejected::departures(pending, &shipment, stock, finding.rejected)?;
        return Ok(Some(Withheld {
            missing: finding.missing,
            rejected: finding.rejected - gone.iter().map(|departure| departure.millionths).sum::<i64>(),
        }));
    }
    Ok(None)
}

/// The ledger's balance of a stock.
pub fn ledger_balance(pending: &PendingView<'_>, stock: &Stock) -> Result<i64> {
    let workspace = pending.workspace;
    let Some(shipment) = &stock.received_in else {
        return Ok(lot_state(workspace, &stock.lot)?.left);
    };
    let held = Lookups::run(|lookups| {
        let lookup = |subject: &Subject| lookups.value(pending.state(subject));
        received(&workspace.party(), shipment, &stock.lot, &lookup)
    })?;
    let (left, _) = held.ok_or_else(|| ErrorCode::StockNotHeld.with("value", number_of(&stock.lot)))?;
    Ok(left)
}

/// What can be taken from a stock. It is negative if more has been taken than the receipts accept.
pub fn usable(pending: &PendingView<'_>, stock: &Stock) -> Result<i64> {
    Ok(ledger_balance(pending, stock)?.saturating_sub(withheld(pending, stock)?.total()))
}
