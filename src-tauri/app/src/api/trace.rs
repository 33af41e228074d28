//! Reply types used by label scans and goods traces.

use serde::Serialize;
use systems::shared::goods::Quantity;
use ts_rs::TS;

/// A lot or piece of a known product that the ledger does not hold.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UnknownGoods {
    /// `lot` or `item`.
    pub r#type: String,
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
