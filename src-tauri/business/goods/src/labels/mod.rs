//! What labels say: their addresses and codes, and the goods that these identify.

pub mod address;
pub mod codes;
mod deliveries;
pub mod mentions;
pub mod sscc;

use crate::supply_chain::former_labels;
use workspace::records::details::Declaration;

/// The types of sealed details and publications that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<address::BaseUrl>(),
    Declaration::of::<former_labels::FormerLabels>(),
    Declaration::of::<former_labels::FormerNames>(),
    crate::publications::declaration::<systems::projection::AttestedSeries>(),
    crate::publications::declaration::<former_labels::FormerRecall>(),
    Declaration::of::<sscc::IssuedSsccs>(),
];
