//! Types of scanned labels, their sightings, and warnings about serials.

use crate::serials::types::LotWarnings;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The answer to a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LabelState {
    /// The lot or unit was made, and nothing is known against it.
    Genuine,
    /// Its serial is on more than one label.
    Copied,
    /// It or one of its inputs is recalled.
    Recalled,
    /// Its maker has destroyed it.
    Destroyed,
    /// It was never made, or is not known here.
    Unknown,
}

/// What is known of the label of a lot or unit.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LabelAnswer {
    /// The answer.
    pub state: LabelState,
    /// What else is true of it: a recalled unit may be destroyed or copied too.
    pub also: Vec<LabelState>,
    /// The serial on it.
    pub serial: Option<String>,
    /// Whether the goods are ours; null if not even their product is known.
    pub is_own: Option<bool>,
    /// Whether it is unknown only because the maker's list of serials is not here.
    pub is_undecided: bool,
    /// Set if that list is here, but cannot be read until the keys are unlocked.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub needs_unlock: Option<bool>,
    /// The open alarms of a unit of ours.
    pub alarms: Vec<SerialAlarm>,
    /// When a unit of ours was first sold or claimed.
    pub sold: Option<String>,
}

/// What was done with a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SightingAct {
    /// It was looked at.
    Scan,
    /// The unit was sold to a consumer.
    Sale,
    /// The unit was destroyed.
    Destruction,
    /// Its hidden code was entered for the first time, or by someone who had only just uncovered it.
    Claim,
}

/// Why a serial may have been copied, the strongest reason first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SerialAlarm {
    /// Two buyers have uncovered its hidden code.
    SecondClaim,
    /// It was sold after it was destroyed.
    SaleAfterDestruction,
    /// It was in two countries at nearly the same time.
    ImpossibleTravel,
    /// It is on a label but was never made.
    NeverMade,
}

/// A sighting as the lot's page shows it.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SightingLine {
    /// What was done.
    pub act: SightingAct,
    /// When we learnt of it.
    pub at: String,
    /// Where, if known.
    pub country: Option<String>,
    /// Whether it is from the served page.
    pub by_phone: bool,
}

/// A serial with open alarms.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SuspectSerial {
    /// The serial.
    pub serial: String,
    /// Its alarms.
    pub alarms: Vec<SerialAlarm>,
    /// Whether the served page already answers it as copied.
    pub is_proved: bool,
    /// Its newest sightings, newest first.
    pub sightings: Vec<SightingLine>,
}

/// The sightings and warnings of a lot. Of another firm's there are only warnings.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SightingsPage {
    /// Whether it is ours and has serials.
    pub can_mark: bool,
    /// The number of sightings by country, most first; an unknown country is empty.
    pub countries: Vec<(String, u32)>,
    /// The serials that await a decision, the strongest alarm first.
    pub suspects: Vec<SuspectSerial>,
    /// What is published.
    pub warnings: LotWarnings,
}

/// A decision about serials of one of our lots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SerialMark {
    /// Publish them as copied, or as never made if they were not.
    Copied,
    /// Publish them as destroyed.
    Destroyed,
    /// Close their alarms without a warning.
    Dismissed,
    /// Withdraw their warnings and close their alarms.
    Withdrawn,
}
