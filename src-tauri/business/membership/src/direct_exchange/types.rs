//! Reply types of the direct exchange calls.

use base::error::UserError;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::goods::LocalText;
use systems::view::Row;
use ts_rs::TS;
use workspace::attachments::types::DocumentLine;

/// The direct exchange page: contacts, pending records, conflicts and rejected records.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DirectExchangeOverview {
    /// The `host:port` at which peers reach us; null if we are not listening.
    pub listening: Option<String>,
    /// Our contact card, as text to copy or show as a QR code; null unless the ledger is an alliance.
    pub card: Option<String>,
    /// The contacts, sorted by name.
    pub desks: Vec<ContactLine>,
    /// Unconfirmed records, ours and peers', oldest first.
    pub waiting: Vec<PendingRecordLine>,
    /// Conflicts between our records and peers', for the user to resolve.
    pub choices: Vec<ConflictLine>,
    /// Our rejected or withdrawn records, until the user dismisses them.
    pub aside: Vec<RejectedRecordLine>,
    /// The newest attached documents, newest first.
    pub documents: Vec<DocumentLine>,
    /// If pages were asked for: how many records all pages hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub totals: Option<ExchangeTotals>,
}

/// A page of 50 records of each list, counted from 0. A number beyond the end gives the last page.
#[derive(Clone, Copy, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ExchangePages {
    /// Of our own pending records. Those of peers may need an answer, and are on every page.
    pub waiting: u32,
    /// Of the rejected records.
    pub aside: u32,
    /// Of the documents, which are listed newest first; by default the first.
    #[ts(optional)]
    pub documents: Option<u32>,
}

/// The lengths of the paged lists.
#[derive(Clone, Copy, Debug, Serialize, TS)]
pub struct ExchangeTotals {
    /// Our own pending records.
    pub waiting: u32,
    /// Rejected records.
    pub aside: u32,
    /// Documents.
    pub documents: u32,
}

/// A contact: another firm's desktop.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ContactLine {
    /// did:key of its node key.
    pub node: String,
    /// did:key of its firm.
    pub party: String,
    /// Its firm's registered name, or else the name on its card.
    pub name: LocalText,
    /// Its addresses; empty if it only connects to us.
    pub addresses: Vec<String>,
    /// Seconds since the last contact; null if there was none since startup.
    pub heard: Option<u32>,
    /// Error code of the last connection attempt (`net.unreachable` …); null if it succeeded.
    pub failed: Option<String>,
    /// Whether its card has a key that documents can be encrypted to.
    pub reads: bool,
}

/// The status of a pending record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ExchangeStatus {
    /// Signed; no peer is known to hold it.
    Signed,
    /// The desktop of another firm that it concerns has validated and stored it.
    Shared,
    /// Both sides have signed and hold each other's record. Not final until confirmed.
    Agreed,
}

/// A record that is not confirmed yet.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PendingRecordLine {
    /// RecordId.
    pub id: String,
    /// Its payload.
    pub payload: Payload,
    /// did:key of its author.
    pub party: String,
    /// The author's name.
    pub name: LocalText,
    /// Whether we are the author.
    pub mine: bool,
    /// The author's clock.
    pub claimed: String,
    /// Its status.
    pub progress: ExchangeStatus,
    /// Names of the other firms that hold it.
    pub held_by: Vec<LocalText>,
    /// It is an offer to us, or was entered on our behalf, and waits for our answer.
    pub to_answer: bool,
    /// The payload that confirms it, if it was entered on our behalf; null otherwise.
    pub to_confirm: Option<Payload>,
    /// Table row of its main subject.
    pub subject: Row,
    /// Why a peer refused it.
    pub not_kept: Option<UserError>,
    /// Its attached documents, as far as they are disclosed to us.
    pub documents: Vec<DocumentLine>,
    /// Its private fields, as far as they are disclosed to us.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[ts(type = "Record<string, unknown>")]
    pub private: BTreeMap<String, Value>,
}

/// Two conflicting records.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ConflictLine {
    /// Our pending record.
    pub ours: PendingRecordLine,
    /// The record received from the peer.
    pub theirs: PendingRecordLine,
}

/// A record that was signed here and rejected.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RejectedRecordLine {
    /// RecordId.
    pub id: String,
    /// Its payload.
    pub payload: Payload,
    /// Table row of its main subject.
    pub subject: Row,
    /// The rule it violates.
    pub why: UserError,
    /// When it was rejected.
    pub at: String,
    /// The newest confirmed record on that subject, which may have superseded it; null if there is none.
    pub instead: Option<String>,
    /// Its private fields, to prefill the form when it is submitted again.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[ts(type = "Record<string, unknown>")]
    pub private: BTreeMap<String, Value>,
}
