//! Record bodies for exceptions, corrections and confirmations.

use super::{CitedMovement, CorrectionReason, Restored, check_event, check_shipment, validate_cited};
use crate::rule_set::deserialize_later_member;
use crate::shared::check;
use crate::shared::context::{AccessSet, Result};
use crate::shared::goods::{EventTime, Place};
use crate::shared::record_body::RecordBody;
use crate::shared::void::Void;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The kind of exception (based on the reason codes of DCSA Track & Trace 3.0 and UN/EDIFACT 9013).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ExceptionCode {
    /// Later than planned.
    Delay,
    /// Goods or packages damaged.
    Damage,
    /// Packages are missing.
    Shortage,
    /// A seal is broken or differs.
    Seal,
    /// Too warm or too cold.
    Temperature,
    /// Stopped by an authority.
    Held,
    /// Anything else, described in the note.
    Other,
}

/// `logistics.exception-raised.1`: something went wrong in transit. Commuting: the holder, consignor or consignee may
/// raise it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ExceptionRaised {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The kind of exception.
    pub code: ExceptionCode,
    /// Which packages, by mark; empty means all or not known.
    pub packages: Vec<String>,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// Description, 1–1,000 code points.
    pub note: String,
    /// New expected arrival (DCSA event classifier EST).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub expected: Option<Time>,
}

impl RecordBody for ExceptionRaised {
    fn validate(&self) -> Result<()> {
        check_event(&self.shipment, &self.place, &self.at)?;
        check::list(&self.packages, 0, 200, "packages")?;
        for (i, mark) in self.packages.iter().enumerate() {
            check::text(mark, 1, 40, &format!("packages.{i}"))?;
        }
        check::text(&self.note, 1, 1000, "note")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.shipment);
        Ok(())
    }

    fn event_time(&self) -> Option<&EventTime> {
        Some(&self.at)
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `logistics.exception-resolved.1`: closes an open exception.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ExceptionResolved {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The exception.
    #[ts(type = "string")]
    pub exception: Hash,
    /// How it was resolved, 1–1,000 code points.
    pub note: String,
}

impl RecordBody for ExceptionResolved {
    fn validate(&self) -> Result<()> {
        check_shipment(&self.shipment)?;
        check::text(&self.note, 1, 1000, "note")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.shipment);
        access.refers.push(self.exception);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }

    fn adjust_void_access(&self, void: &Void, author: &Party, access: &mut AccessSet) -> Result<()> {
        Restored::of(void).declare_reads(author, access);
        access.refers.push(self.exception);
        Ok(())
    }
}

/// `logistics.corrected.1`: our own earlier record was wrong. Both stay visible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ShipmentCorrected", optional_fields)]
pub struct Corrected {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The record that was wrong.
    #[ts(type = "string")]
    pub record: Hash,
    /// Why.
    pub reason: CorrectionReason,
    /// The corrected place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<Place>,
    /// The corrected time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<EventTime>,
    /// Explanation, 1–1,000 code points.
    pub note: String,
    /// From rule set 4 on: the corrected movement, and those that may count in its place.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(skip)]
    pub cites: Option<Vec<CitedMovement>>,
}

impl RecordBody for Corrected {
    fn validate(&self) -> Result<()> {
        validate_cited(self.cites.as_deref())?;
        check_shipment(&self.shipment)?;
        if let Some(place) = &self.place {
            check::place(place, "place")?;
        }
        if let Some(at) = &self.at {
            check::event_time(at, "at")?;
        }
        check::text(&self.note, 1, 1000, "note")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        // Only undoing a movement affects what may follow. Other corrections commute, so a former holder does not block
        // the current one.
        if self.reason == CorrectionReason::DidNotOccur {
            access.writes_exclusive(&self.shipment);
        } else {
            access.writes_commuting(&self.shipment);
        }
        access.refers.push(self.record);
        access
            .refers
            .extend(self.cites.iter().flatten().map(|cited| cited.record));
        Ok(())
    }

    fn reads_records(&self) -> bool {
        self.cites.is_some()
    }

    fn event_time(&self) -> Option<&EventTime> {
        self.at.as_ref()
    }

    fn propagates(&self) -> bool {
        true
    }
}

/// `logistics.confirmed.1`: a party confirms a record that was entered on its behalf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ShipmentConfirmed")]
pub struct Confirmed {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The record entered on our behalf.
    #[ts(type = "string")]
    pub record: Hash,
    /// The partner entry that represents the author, if the record does not name the author's did:key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub partner: Option<Subject>,
}

impl RecordBody for Confirmed {
    fn validate(&self) -> Result<()> {
        check_shipment(&self.shipment)?;
        self.partner
            .as_ref()
            .map_or(Ok(()), |partner| check::subject(partner, &["partner"], "partner"))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&self.shipment);
        if let Some(partner) = &self.partner {
            access.reads(partner);
        }
        access.refers.push(self.record);
        Ok(())
    }
}
