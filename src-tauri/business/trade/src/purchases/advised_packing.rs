//! What a supplier's file says of a shipment's packing, which a customs declaration needs.

use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::Quantity;

/// The kind of the packages and the masses of the lots.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AdvisedPacking {
    /// If all packages are of one kind.
    pub kind: Option<String>,
    pub masses: Vec<AdvisedMass>,
}

/// What a shipment carries of a lot.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdvisedMass {
    pub lot: Subject,
    pub quantity: Quantity,
    pub net_grams: Option<i64>,
    pub gross_grams: Option<i64>,
}
