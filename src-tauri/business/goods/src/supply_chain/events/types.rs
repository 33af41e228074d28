//! Reply types for what EPCIS events say about goods.

use ledger::Subject;
use serde::Serialize;
use std::collections::BTreeMap;
use systems::shared::goods::{EventTime, Quantity};
use systems::view::Row;
use ts_rs::TS;

/// The events and contents of a lot, unit or container.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct EpcPage {
    /// The subject, or the identifier in canonical form.
    pub id: String,
    /// The containers that it is in now, innermost first.
    pub inside: Vec<String>,
    /// What is in it now, depth first.
    pub contents: Vec<EpcContent>,
    /// There are more than 2,000 lines or 16 levels.
    pub contents_cut: bool,
    /// The newest 200 events that name it, or a container while it was inside.
    pub events: Vec<EpcEvent>,
    /// The number of such events.
    pub total: u32,
    /// The firms behind the places and destinations of `events`.
    pub names: BTreeMap<String, Row>,
}

/// A line of a container's contents.
#[derive(Clone, Debug, Serialize, TS)]
pub struct EpcContent {
    /// 0 for what is directly inside.
    pub depth: u32,
    /// The identifier of a container, a lot or a product.
    pub id: String,
    /// The lot, or else the product, if the ledger has it.
    pub goods: Option<Row>,
    /// How much, if the events say.
    pub quantity: Option<Quantity>,
    /// The first 20 serial numbers.
    pub serials: Vec<String>,
}

/// An event in a list.
#[derive(Clone, Debug, Serialize, TS)]
pub struct EpcEvent {
    /// Its subject.
    pub subject: Subject,
    /// Its EPCIS type.
    pub event_type: String,
    /// When.
    pub at: EventTime,
    /// The business step; empty if it has none.
    pub step: String,
    /// How much of the goods it involves.
    pub quantity: Option<Quantity>,
    /// The business location, or else the read point.
    pub place: Option<String>,
    /// The new owner, or else the possessor or place.
    pub destination: Option<String>,
    /// Its parent.
    pub container: Option<String>,
    /// An error declaration withdrew it.
    pub retracted: bool,
}

/// What the events of a file come to in products, lots and serial numbers.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct EventGoodsReport {
    /// New products.
    pub products: u32,
    /// New lots.
    pub lots: u32,
    /// New serial numbers.
    pub serials: u32,
    /// Lots that are corrected or voided.
    pub changed: u32,
    /// Products and lots that exist and stay as they are.
    pub matched: u32,
    /// Lines for which nothing can be created.
    pub skipped: u32,
    /// Containers whose contents the events state.
    pub containers: u32,
    /// The first 500 lines in each state.
    pub lines: Vec<EventGoodsLine>,
}

/// The outcome for a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum EventGoodsState {
    /// Nothing can be created; the reason says why.
    Skipped,
    /// It is created.
    New,
    /// Its quantity is corrected.
    Changed,
    /// It was declared never to have been made.
    Voided,
    /// It exists.
    Matched,
}

/// A product, a lot, or serial numbers that events name.
#[derive(Clone, Debug, Serialize, TS)]
pub struct EventGoodsLine {
    /// `product`, `lot` or `serials`.
    pub kind: String,
    /// The outcome.
    pub state: EventGoodsState,
    /// The article or lot number, or else the identifier.
    pub number: String,
    /// The product's name.
    pub product: String,
    /// Of a lot its quantity, of serial numbers their count.
    pub quantity: Option<Quantity>,
    /// The country of origin of a new lot.
    pub origin: Option<String>,
    /// The key in the option `defaults` that supplies what the events leave out: `origin.GTIN` or `lot.GTIN`.
    pub option: Option<String>,
    /// The message code of a remark.
    pub code: Option<String>,
    /// The remark, in the requested language.
    pub reason: Option<String>,
}
