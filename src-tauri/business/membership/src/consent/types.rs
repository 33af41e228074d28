//! Reply types of consents.

use ledger::Subject;
use serde::Serialize;
use systems::shared::goods::LocalText;
use systems::shared::money::{Bps, Money};
use systems::view::Row;
use ts_rs::TS;
use workspace::signing::types::TimelineEntry;

/// A firm that has yet to agree to a correction.
#[derive(Clone, Debug, Serialize, TS)]
pub struct NeededConsent {
    /// Its did:key.
    pub party: String,
    /// Its name.
    pub name: LocalText,
    /// Our request that it has not answered.
    pub asked: Option<Subject>,
    /// Our request that it has declined.
    pub declined: Option<Subject>,
}

/// What has become of a request for consent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum VoidRequestStatus {
    Asked,
    Agreed,
    Declined,
    Withdrawn,
    Expired,
    Corrected,
}

/// A request for consent.
#[derive(Clone, Debug, Serialize, TS)]
pub struct VoidRequestPage {
    /// Whether we have asked.
    pub is_ours: bool,
    /// The other firm.
    pub other: LocalText,
    /// What has become of it.
    pub status: VoidRequestStatus,
    /// Last moment to answer it or to use the consent.
    pub until: String,
    /// The record with which the correction begins.
    pub record: String,
    /// The asker's reason, once it has arrived.
    pub reason: Option<String>,
    /// The note of the newest answer.
    pub answer: Option<String>,
    /// The records that would be void, each with its subject.
    pub records: Vec<(TimelineEntry, Row)>,
    /// How many more there are that this computer does not hold.
    pub unknown: u32,
    /// The penalties that would change today.
    pub penalties: Vec<PenaltyChange>,
}

/// What has accrued under a clause, with and without some records.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PenaltyChange {
    /// The contract's number.
    pub contract: String,
    /// The clause, from 1.
    pub clause: u32,
    /// Whether we are its debtor.
    pub we_owe: bool,
    /// The unmet share of the contract's value now.
    pub before: Bps,
    /// The same without the records.
    pub after: Bps,
    /// The contract's value, if we know its prices.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub value: Option<Money>,
}
