//! The sealed log of a shipment: what is reported of each container and what no rule needs. Each firm keeps its own log
//! of *reports*, such as a carrier's "gate out at Hamburg", and the shipment's other parties read it. A *rollover* is a
//! container missing its vessel, and a *slip* an ETA moving to a later day.

use super::origin::Origin;
use super::signed_etas::SignedEta;
use super::times;
use super::types::{ShipmentStatus, StatusEvent};
use base::sort::IndirectSort;
use formats::gazetteer::is_same_place;
use formats::status_words::{PlaceRole, StatusKind};
use ledger::{Hash, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::ops::Not;
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{Mode, Place};
use workspace::records::details::{self, Details, Merge, MergeRules, parse_merged};
use workspace::records::shape::Shape;

/// A status of a container, or of the whole shipment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Report {
    #[serde(flatten)]
    pub status: ShipmentStatus,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub container: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub conveyance: Option<String>,
    /// Of a rollover: the vessel until then.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub former: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<Mode>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<PlaceRole>,
    /// When we learnt of it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub noted: Option<Time>,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub by_hand: bool,
    /// Its time was used to sign a departure or arrival that nobody reported.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub stands_in: bool,
    /// A movement that is signed once the shipment has packages.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub awaits_cargo: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub origin: Option<Box<Origin>>,
    /// The file or feed that it came from.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
}

/// What went to another shipment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SplitOff {
    pub number: String,
    pub containers: Vec<String>,
    /// The packages of the cargo before the split.
    pub packages_before: Option<u32>,
    /// The amendment, packing and details with which the old shipment was reduced.
    pub records: Vec<Hash>,
    /// The packings that were voided.
    pub packings: Vec<Hash>,
}

/// A slip of a container's ETA that a person has dealt with.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AcceptedSlip {
    pub container: Option<String>,
    /// The day of the first ETA.
    pub first: String,
    pub days: u32,
}

/// The statuses that one firm has recorded for a shipment. Concurrent versions merge list by list, as sets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct StatusLog {
    pub(crate) entries: Vec<Report>,
    /// Releases up to 0.5.0 stored some reports in this list and the next two. [`Self::joined`] empties them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    more_entries: Vec<Report>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    returns: Vec<Report>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    removed_returns: Vec<Report>,
    /// Wrong reports, which their source must not bring back.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) removed_entries: Vec<Report>,
    /// The container and time of each rollover that a person has dealt with.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) settled_rollovers: Vec<(Option<String>, Time)>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) accepted_slips: Vec<AcceptedSlip>,
    /// The days of ETAs that were entered wrongly, against which nothing slips.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) mistaken_etas: Vec<String>,
    /// The ETAs of the shipment that this one was split off.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) inherited_etas: Vec<SignedEta>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) split_into: Vec<SplitOff>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) split_from: Option<String>,
}

impl Details for StatusLog {
    const NAME: &'static str = "status_log";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Custom(&MergeRules {
        changes: Some(|workspace, shipment, value| {
            let mut log = parse_merged::<Self>(value)?.joined();
            // A report that both versions have moved out of a former list looks new, even if one has removed it.
            log.entries.retain(|report| !log.removed_entries.contains(report));
            let log = log.stored();
            Ok(vec![details::change(workspace, shipment, &log)?])
        }),
        ..MergeRules::of(Shape::Group(&[
            ("entries", Shape::Set),
            ("more_entries", Shape::Set),
            ("returns", Shape::Set),
            ("removed_returns", Shape::Set),
            ("removed_entries", Shape::Set),
            ("settled_rollovers", Shape::Set),
            ("accepted_slips", Shape::Set),
            ("mistaken_etas", Shape::Set),
            ("inherited_etas", Shape::Set),
            ("split_into", Shape::Set),
        ]))
    });
    const IS_SHARED: bool = true;
}

impl StatusLog {
    /// Gathers all reports in `entries` and `removed_entries`.
    pub(crate) fn joined(mut self) -> Self {
        self.entries.append(&mut self.more_entries);
        self.entries.append(&mut self.returns);
        self.removed_entries.append(&mut self.removed_returns);
        self
    }

    /// The form that is signed: what has happened, oldest first, and then the forecasts in the order in which they came.
    #[must_use]
    pub fn stored(self) -> Self {
        let mut log = self.joined();
        log.entries
            .order_by_key(|report| (!report.is_actual(), report.is_actual().then(|| report.time())));
        log
    }

    /// Takes out wrong reports for good.
    pub(crate) fn remove(&mut self, is_wrong: impl Fn(&Report) -> bool) {
        self.removed_entries
            .extend(self.entries.extract_if(.., |report| is_wrong(report)));
    }
}

impl Report {
    pub fn of(status: ShipmentStatus) -> Self {
        Self {
            status,
            container: None,
            conveyance: None,
            former: None,
            mode: None,
            role: None,
            noted: None,
            by_hand: false,
            stands_in: false,
            awaits_cargo: false,
            origin: None,
            source: None,
        }
    }

    pub fn of_event(event: &StatusEvent, status: ShipmentStatus, now: Time) -> Self {
        Self {
            container: event.container_number(),
            conveyance: event.conveyance.as_deref().and_then(|name| signable(name, 60)),
            mode: event.mode,
            role: event.role,
            noted: Some(now),
            origin: Origin::of(event, status.kind),
            ..Self::of(status)
        }
    }

    pub const fn kind(&self) -> StatusKind {
        self.status.kind
    }

    pub const fn time(&self) -> Time {
        self.status.at.time
    }

    pub const fn place(&self) -> Option<&Place> {
        self.status.place.as_ref()
    }

    pub fn id(&self) -> String {
        Hash::of(json!([self.status, self.container]).to_string().as_bytes()).to_string()
    }

    pub const fn is_movement(&self) -> bool {
        matches!(
            self.kind(),
            StatusKind::Departed | StatusKind::Arrived | StatusKind::Delivered
        )
    }

    /// Whether it tells what has happened. A status of unknown kind that was dated in the future is a forecast too.
    pub fn is_actual(&self) -> bool {
        let is_ahead = self.kind() == StatusKind::Other && self.noted.is_some_and(|noted| noted < self.time());
        !self.kind().is_forecast() && !is_ahead
    }

    /// A report without a container number is about all containers.
    pub fn concerns(&self, container: Option<&String>) -> bool {
        self.container.is_none() || self.container.as_ref() == container
    }

    pub fn is_at(&self, place: Option<&Place>) -> bool {
        match (self.place(), place) {
            (Some(here), Some(there)) => is_same_place(here, there),
            (here, there) => here.is_none() && there.is_none(),
        }
    }

    /// The same kind at the same place.
    pub fn is_like(&self, other: &ShipmentStatus) -> bool {
        self.kind() == other.kind && self.is_at(other.place.as_ref())
    }

    /// Whether the two times agree, to the minute or, if one has no hour, to the day.
    pub fn is_then(&self, other: &ShipmentStatus) -> bool {
        times::agree(&self.status.at, &other.at, false) || times::agree(&other.at, &self.status.at, false)
    }

    /// Whether it says all that another says.
    pub fn covers(&self, other: &Self) -> bool {
        // At the same place and time, other words, another authority or another vessel are still news.
        let says_more = match other.kind() {
            StatusKind::Other => self.status.text != other.status.text,
            StatusKind::Held | StatusKind::Released => {
                self.kind() == other.kind() && !self.status.has_authority_of(&other.status)
            }
            StatusKind::Rolled | StatusKind::Booked => {
                other.conveyance.is_some() && !other.is_on(self.conveyance.as_ref())
            }
            _ => false,
        };
        self.concerns(other.container.as_ref())
            && !says_more
            && self.is_like(&other.status)
            && self.is_then(&other.status)
    }

    /// Whether it names this vessel.
    pub fn is_on(&self, conveyance: Option<&String>) -> bool {
        let names = self.conveyance.as_ref().zip(conveyance);
        names.is_some_and(|(own, other)| is_same_conveyance(own, other))
    }
}

impl StatusEvent {
    /// The numbers by which a source can name a shipment, the container's first.
    pub fn identifiers(&self) -> [&Option<String>; 6] {
        [
            &self.container,
            &self.bill_of_lading,
            &self.house_bill,
            &self.booking,
            &self.number,
            &self.reference,
        ]
    }

    /// The container number in the plan's spelling. None if the source's column holds another kind of number.
    pub(crate) fn container_number(&self) -> Option<String> {
        let number: String = self
            .container
            .as_ref()?
            .to_uppercase()
            .chars()
            .filter(char::is_ascii_alphanumeric)
            .collect();
        let (owner, serial) = number.split_at_checked(4)?;
        // ISO 6346: four letters that end in U, then seven characters for the serial number and check digit.
        let is_container =
            owner.bytes().all(|byte| byte.is_ascii_alphabetic()) && owner.ends_with('U') && serial.len() == 7;
        is_container.then_some(number)
    }
}

/// The first characters of a source's text that a record can hold.
pub(crate) fn signable(text: &str, most: usize) -> Option<String> {
    let allowed = |c: &char| !c.is_control() && ledger::canonical::to_bytes(c).is_ok();
    let text: String = text.trim().chars().filter(allowed).take(most).collect();
    (!text.is_empty()).then_some(text)
}

/// Sources punctuate a vessel and its voyage differently, and some leave out the voyage.
pub(crate) fn is_same_conveyance(left: &str, right: &str) -> bool {
    let name_and_voyage = |text: &str| {
        let text = text.to_uppercase();
        let (name, voyage) = text.split_at(text.find(|c: char| c.is_ascii_digit()).unwrap_or(text.len()));
        let words = name.split(|c: char| !c.is_alphanumeric());
        let name: String = words
            .filter(|word| !["M", "V", "MV", "MS", "VOY", "VOYAGE"].contains(word))
            .collect();
        let voyage: String = voyage
            .trim_start_matches('0')
            .chars()
            .filter(char::is_ascii_alphanumeric)
            .collect();
        (name, voyage)
    };
    let left = name_and_voyage(left);
    let right = name_and_voyage(right);
    // A voyage such as FE612W begins with up to two letters, which the split has left at the end of the name.
    let lacks_voyage = |(name, voyage): &(String, String), (full_name, full_voyage): &(String, String)| {
        let letters = full_name.strip_prefix(name.as_str());
        voyage.is_empty() && !full_voyage.is_empty() && letters.is_some_and(|letters| letters.len() <= 2)
    };
    left == right || lacks_voyage(&left, &right) || lacks_voyage(&right, &left)
}
