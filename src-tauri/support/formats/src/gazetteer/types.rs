//! Types of the place and tariff searches.

use serde::{Deserialize, Serialize};
use systems::shared::goods::{LocalText, Place, Point};
use ts_rs::TS;

/// A gazetteer search query.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct PlaceQuery {
    /// A name in any supported language, a UN/LOCODE or an IATA code, or a prefix of one.
    pub text: String,
    /// 1–100.
    pub limit: u32,
}

/// A place of the gazetteer.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PlaceMatch {
    /// The place as stored in a record.
    pub place: Place,
    /// Its name in UN/LOCODE, which distinguishes a port from its town.
    pub official_name: String,
    /// Its state or province.
    pub region: Option<String>,
}

/// The places to locate.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct PlaceList {
    /// Each gets one answer, in the same order.
    pub places: Vec<Place>,
}

/// The coordinates and time zone of a place, where known.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PlaceLocation {
    /// Its own coordinates, or else the gazetteer's.
    pub point: Option<Point>,
    /// IANA time zone; none if the candidate zones have different offsets.
    pub zone: Option<String>,
}

/// A heading or subheading of the HS nomenclature.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TariffLine {
    /// Four digits (a heading) or six.
    pub code: String,
    /// Its heading: the official English text, and our unofficial short names in Chinese and German.
    pub heading: LocalText,
    /// The text of the six-digit subheading, in English only where the heading is subdivided; null for a heading.
    pub subheading: Option<LocalText>,
    /// A short name of its chapter.
    pub chapter: LocalText,
    /// The trade term that matched; null if the code or the official text matched.
    pub word: Option<String>,
}
