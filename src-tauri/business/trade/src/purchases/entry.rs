//! Stores a goods receipt as it was entered, in sealed details. Its correction and its void read this; stock does not.
//!
//! *Sealed details* are encrypted notes on a subject, here the shipment, that validators do not read.

use super::purchase::{Amounts, Article};
use base::error::Result;
use goods::supply_chain::lot_identity::all_numbers;
use goods::supply_chain::receiving::receipts::versions;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::Annotation;
use systems::shared::goods::{EventTime, Quantity};
use systems::{Payload, State};
use workspace::query::pending::PendingView;
use workspace::records::details::{Details, DetailsReader, Merge};

/// What arrived under one carton number, in the ordered unit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Line {
    /// As the purchase names it.
    pub product: Subject,
    pub lot: Option<Subject>,
    pub number: String,
    pub received: Quantity,
    pub rejected: Quantity,
}

impl Line {
    pub fn new(article: &Article, lot: Option<&Subject>, number: &str, amounts: Amounts) -> Self {
        Self {
            product: article.product.clone(),
            lot: lot.cloned(),
            number: number.to_owned(),
            received: article.quantity(amounts.received),
            rejected: article.quantity(amounts.rejected),
        }
    }

    pub fn amounts(&self) -> Amounts {
        Amounts::of(&self.received, &self.rejected, self.received.unit)
    }
}

/// The sum of a product's lines.
pub(super) fn total(lines: &[Line], article: &Article) -> Amounts {
    let own = lines.iter().filter(|line| line.product == article.product);
    Amounts::sum(own.map(Line::amounts))
}

/// The line that has booked a lot, or the void lot that it replaces. A correction may have changed the lot's product.
pub(super) fn line_of<'a>(pending: &PendingView<'_>, lines: &'a [Line], lot: &Subject) -> Result<Option<&'a Line>> {
    if let Some(line) = lines.iter().find(|line| line.lot.as_ref() == Some(lot)) {
        return Ok(Some(line));
    }
    let numbers = all_numbers(pending, lot)?;
    // `lot` replaces a line's void lot if it has, or once had, the line's number. A line without a number fits any.
    for line in lines {
        if let Some(booked) = &line.lot
            && (line.number.is_empty() || line.number == numbers.number || numbers.former.contains(&line.number))
            && matches!(pending.state(booked)?.as_deref(), Some(State::Lot(state)) if state.void)
        {
            return Ok(Some(line));
        }
    }
    Ok(None)
}

/// The lines of all standing entries of a shipment.
pub(super) fn all_lines(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<Line>> {
    let entries = versions::<Entry>(pending, shipment)?.into_iter();
    let newest = BTreeMap::from_iter(entries.map(|entry| (entry.order, entry.lines)));
    Ok(newest.into_values().flatten().collect())
}

/// One purchase's receipt of a shipment, stored on the shipment. Each record replaces only the entry of its own order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Entry {
    pub order: Subject,
    pub lines: Vec<Line>,
    /// When the goods arrived; `None` if there is no receipt.
    pub at: Option<EventTime>,
    /// The country of origin of the lots that the receipt makes.
    pub origin: Option<String>,
    /// When those lots were manufactured, if that was stated.
    pub made: Option<EventTime>,
    /// The products for which it makes no lots.
    pub untracked: BTreeSet<Subject>,
    /// The shipment was planned for this receipt, so a void may take it back too.
    pub has_made_shipment: bool,
    /// The time of the arrival and the delivery that were signed with it.
    pub delivered: Option<Time>,
    pub note: Option<String>,
    /// The rejected goods were damaged after the risk had passed to us.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_transit_damage: bool,
}

impl Details for Entry {
    const NAME: &'static str = "receipt_entry";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Nothing is merged: purchases may share a shipment, so readers take the newest version of each order.
    const MERGE: Merge = Merge::EveryVersion;
}

impl Entry {
    pub fn empty(order: &Subject) -> Self {
        Self {
            order: order.clone(),
            lines: Vec::new(),
            at: None,
            origin: None,
            made: None,
            untracked: BTreeSet::new(),
            has_made_shipment: false,
            delivered: None,
            note: None,
            is_transit_damage: false,
        }
    }

    /// What the order counts of a product. A seller has performed once the risk has passed, so later damage blocks the
    /// goods in our stock but leaves them accepted (CISG articles 66 and 67).
    pub fn on_order(&self, article: &Article) -> Amounts {
        let found = total(&self.lines, article);
        if self.is_transit_damage {
            Amounts::all_accepted(found.received)
        } else {
            found
        }
    }

    /// All entries of an order on a shipment, the oldest first. A void adds an empty entry.
    pub fn versions(pending: &PendingView<'_>, order: &Subject, shipment: &Subject) -> Result<Vec<Self>> {
        let mut all = versions::<Self>(pending, shipment)?;
        all.retain(|entry| entry.order == *order);
        Ok(all)
    }
}

/// What release 0.2.0 has stored in place of entries, by order.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct FormerEntries(Vec<(Subject, FormerEntry)>);

#[derive(Serialize, Deserialize)]
pub(super) struct FormerEntry {
    pub origin: String,
    pub at: EventTime,
    pub lots: Vec<FormerLot>,
}

/// A lot of a [`FormerEntry`]. It holds only the accepted goods.
#[derive(Serialize, Deserialize)]
pub(super) struct FormerLot {
    pub product: Subject,
    pub lot: Subject,
}

impl Details for FormerEntries {
    const NAME: &'static str = "receipt_lots";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Each version lists all orders, so the latest replaces the others.
    const MERGE: Merge = Merge::Latest;
}

impl FormerEntry {
    pub fn read(pending: &PendingView<'_>, order: &Subject, shipment: &Subject) -> Result<Option<Self>> {
        let all: FormerEntries = DetailsReader::sharing(pending)?.read(shipment)?.unwrap_or_default();
        Ok(all.0.into_iter().find(|(of, _)| of == order).map(|(_, entry)| entry))
    }
}
