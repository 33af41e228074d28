//! Decides from the sightings of one unit whether its label has been copied.
//!
//! A sighting is a scan, sale or destruction of the unit, or a claim: a buyer enters the code hidden on its label. One
//! real unit cannot be claimed twice, sold after its destruction, or be in two distant countries at once.

use super::types::{SerialAlarm, SightingAct as Act};
use base::sort::IndirectSort;
use formats::gazetteer::territory::least_distance_km;
use ledger::{DAY_MILLIS, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

pub const HOUR_MILLIS: i64 = 3_600_000;
/// Faster than an airliner with a tailwind.
const MAX_KM_PER_HOUR: i64 = 1_200;
/// How many clashes between the same two countries raise an alarm. A traveller's phone may keep its old time zone for a
/// while, which explains a clash on the way out and another on the way back.
const MIN_OCCASIONS: usize = 4;
/// Clashes within this time are one occasion.
const OCCASION_MILLIS: i64 = DAY_MILLIS;

/// Who reports a sighting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Source {
    /// Anybody, on the served page. The country is that of the phone's time zone.
    Page,
    Member,
    Own,
}

/// One use of a label. It says nothing of who used it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sighting {
    pub act: Act,
    /// It happened between these times. Neither comes from the clock of whoever scanned.
    pub from: Time,
    pub until: Time,
    pub country: Option<String>,
    pub source: Source,
}

impl Sighting {
    /// Whether no stranger can have made it up: we recorded it, or it required the unit's hidden code.
    pub(super) fn is_trusted(&self) -> bool {
        self.source == Source::Own || self.act == Act::Claim
    }
}

/// The alarms that the sightings of a unit raise, in whatever order they are given.
pub fn alarms(is_made: bool, sightings: &[Sighting]) -> BTreeSet<SerialAlarm> {
    if !is_made {
        return sightings.first().map(|_| SerialAlarm::NeverMade).into_iter().collect();
    }
    let of = |act: Act| sightings.iter().filter(move |one| one.act == act);
    let destroyed = of(Act::Destruction).map(|one| one.until).min();
    let mut sales = of(Act::Sale).chain(of(Act::Claim));
    let mut raised = BTreeSet::new();
    if of(Act::Claim).count() > 1 {
        raised.insert(SerialAlarm::SecondClaim);
    }
    if has_impossible_travel(sightings) {
        raised.insert(SerialAlarm::ImpossibleTravel);
    }
    if destroyed.is_some_and(|destroyed| sales.any(|sale| sale.from > destroyed)) {
        raised.insert(SerialAlarm::SaleAfterDestruction);
    }
    raised
}

/// Whether no aircraft could have carried one unit between two sightings.
fn is_clash(one: &Sighting, other: &Sighting) -> bool {
    let (Some(here), Some(there)) = (&one.country, &other.country) else {
        return false;
    };
    // The times are ranges, so the unit gets the longest journey time that they allow.
    let longest = (one.until.millis() - other.from.millis()).max(other.until.millis() - one.from.millis());
    here != there
        && longest < OCCASION_MILLIS
        && longest * MAX_KM_PER_HOUR < least_distance_km(here, there) * HOUR_MILLIS
}

/// One clash between firms is enough. With phones it takes three countries at once, or several occasions.
fn has_impossible_travel(sightings: &[Sighting]) -> bool {
    let mut sorted: Vec<&Sighting> = sightings.iter().collect();
    sorted.order_by_key(|one| one.until);
    let mut occasions: BTreeMap<_, Vec<Time>> = BTreeMap::new();
    for (at, later) in sorted.iter().enumerate() {
        let clashing: Vec<_> = sorted[..at].iter().filter(|earlier| is_clash(earlier, later)).collect();
        for earlier in &clashing {
            let a = &earlier.country;
            let b = &later.country;
            let times = occasions.entry((a.min(b), a.max(b))).or_default();
            // A clash is a new occasion only if both its sightings are well after the last one.
            if (times.last()).is_none_or(|last| earlier.until > last.plus_millis(OCCASION_MILLIS)) {
                times.push(later.until);
            }
            let has_third = clashing.iter().any(|third| is_clash(earlier, third));
            let is_between_firms = earlier.source != Source::Page && later.source != Source::Page;
            if is_between_firms || has_third || times.len() >= MIN_OCCASIONS {
                return true;
            }
        }
    }
    false
}
