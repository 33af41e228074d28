//! Handles the `places` and `locate` calls, which search the gazetteer.

use super::{entry_of, search::search, zones};
use crate::error::UserError;
use crate::features::search::check_limit;
use chrono::Utc;
use chrono_tz::Tz;
use serde::{Deserialize, Serialize};
use systems::shared::goods::{Place, Point};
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

pub(crate) fn places(query: &PlaceQuery) -> Result<Vec<PlaceMatch>, UserError> {
    let limit = check_limit(query.limit, 100)? as usize;
    let found = search(&query.text).into_iter().take(limit).map(|entry| PlaceMatch {
        place: entry.place(),
        official_name: entry.official_name.to_owned(),
        region: entry.region_name().map(str::to_owned),
    });
    Ok(found.collect())
}

fn unambiguous_zone(place: &Place) -> Option<String> {
    let (zones, now) = (zones(place), Utc::now());
    let clock = |zone: &Tz| now.with_timezone(zone).naive_local();
    let first = zones.first()?;
    let agree = zones.iter().all(|zone| clock(zone) == clock(first));
    agree.then(|| first.name().to_owned())
}

pub(crate) fn locate(list: &PlaceList) -> Vec<PlaceLocation> {
    let locate = |place: &Place| PlaceLocation {
        point: place.point.or_else(|| entry_of(place)?.point),
        zone: unambiguous_zone(place),
    };
    list.places.iter().map(locate).collect()
}
