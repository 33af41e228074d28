//! Search filters for listings.

use crate::marketplace::records::ClaimAbout;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Criteria that listings must meet in addition to the search text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize, TS)]
#[serde(default, deny_unknown_fields)]
pub struct OfferFilter {
    /// Country of origin, ISO 3166-1 alpha-2.
    #[ts(optional)]
    pub origin: Option<String>,
    /// Chapter of the Harmonized System, 2 digits.
    #[ts(optional)]
    pub chapter: Option<String>,
    /// The seller's country, ISO 3166-1 alpha-2.
    #[ts(optional)]
    pub seat: Option<String>,
    /// A claim on this topic is supported by a third party at query time.
    #[ts(optional)]
    pub backed: Option<ClaimAbout>,
    /// A claim on this topic cites a certificate or inspection by an inspector that an operator vouches for.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub certified: Option<ClaimAbout>,
    /// Minimum average rating, 1–5.
    #[ts(optional)]
    pub stars: Option<u8>,
}
