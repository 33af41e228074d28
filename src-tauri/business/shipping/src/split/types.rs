//! The input of a split.

use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// What goes to a new shipment.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields = nullable)]
pub struct SplitInput {
    /// Its number; none for the old one with `-2`.
    pub number: Option<String>,
    /// Empty for a part of a shipment with at most one container.
    pub containers: Vec<String>,
    /// How many packages of the cargo.
    pub packages: Option<u32>,
    /// Their gross mass; none for their share.
    pub gross_grams: Option<i64>,
    /// Their volume; none for their share.
    pub litres: Option<i64>,
    /// The first and last numbers of packed cartons; none for those in the containers.
    pub cartons: Option<Vec<(u32, u32)>>,
    /// The part was not loaded, so it takes no movements along.
    pub stays_behind: Option<bool>,
}
