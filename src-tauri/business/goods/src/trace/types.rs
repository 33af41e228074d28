//! Reply types of goods traces and label scans.

use ledger::Subject;
use serde::Serialize;
use systems::SubjectType;
use systems::shared::goods::{LocalText, Quantity};
use systems::view::Row;
use ts_rs::TS;

/// A lot or piece of a known product that the ledger does not hold.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UnknownGoods {
    /// `lot` or `item`.
    pub r#type: SubjectType,
    /// The lot or serial number on the label.
    pub number: String,
    /// The article number of the product.
    pub product: String,
}

/// An input shared by several lots; the records do not give the split.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SharedInput {
    /// The whole amount.
    pub quantity: Quantity,
    /// How many lots share it.
    pub lots: u32,
}

/// The graph of the origins and destinations of goods.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Trace {
    /// The subjects, including the traced one.
    pub nodes: Vec<TraceNode>,
    /// From input to output.
    pub edges: Vec<TraceEdge>,
    /// Nodes were left out because there are more than 1,000.
    pub cut: bool,
}

/// A node.
#[derive(Clone, Debug, Serialize, TS)]
#[ts(optional_fields)]
pub struct TraceNode {
    /// Its table row.
    pub row: Row,
    /// Distance from the traced subject: negative towards the raw material, positive towards the buyer.
    pub step: i32,
    /// The maker of goods if it is known, their seller if the maker is withheld, or the consignee of a shipment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub firm: Option<TraceFirm>,
    /// The consignor of a shipment.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sender: Option<TraceFirm>,
    /// Where goods were made, or where a shipment goes; ISO 3166-1 alpha-2.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The day on which goods were made, or on which a shipment left or is to leave: `2026-11-03`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
}

/// A firm in a trace.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TraceFirm {
    /// The did:key of a party, or the subject of a partner.
    pub id: String,
    /// Its name.
    pub name: LocalText,
}

/// An edge.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TraceEdge {
    /// Subject.
    pub from: Subject,
    /// Subject.
    pub to: Subject,
    /// The quantity over all records; null if the input is shared, or if only EPCIS events give the edge.
    pub quantity: Option<systems::shared::goods::Quantity>,
    /// The input of a processing step with several output lots.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub shared: Option<SharedInput>,
    /// The first record that establishes this edge.
    pub record: String,
}
