//! Types of the sources that report the status of shipments unattended: the watched folder and carriers' endpoints.

use base::error::UserError;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The number by which an endpoint is asked about a shipment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum FeedKey {
    /// `equipmentReference`.
    #[default]
    Container,
    /// `transportDocumentReference`.
    BillOfLading,
}

/// A carrier's DCSA Track & Trace 3.0 endpoint.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FeedSetting {
    /// Our name for it, which identifies it.
    pub name: String,
    /// Its URL; `/events` is appended if it is missing.
    pub url: String,
    /// It is asked only about shipments whose carrier contains this text; if empty, about all open ones.
    #[serde(default)]
    pub carrier: String,
    /// The number that it is asked for.
    #[serde(default)]
    pub key: FeedKey,
    /// The header that carries the token; empty for `Authorization: Bearer`.
    #[serde(default)]
    pub header: String,
    /// Minutes between two polls, 15–1,440.
    pub minutes: u32,
}

/// The outcome of reading a file or polling an endpoint.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct FeedRun {
    /// When.
    pub at: String,
    /// Events that were signed.
    pub new: u32,
    /// Events that were known.
    pub repeats: u32,
    /// Conflicts and unmatched events, which wait for a person.
    pub problems: u32,
    /// What went wrong; the counts are of what was read nevertheless.
    pub failed: Option<UserError>,
}

/// An endpoint and its last poll.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct FeedEndpoint {
    /// Its settings.
    pub setting: FeedSetting,
    /// Whether a token is saved.
    pub has_token: bool,
    /// How many numbers the last poll asked for.
    pub asked: u32,
    /// The last poll.
    pub last: Option<FeedRun>,
}

/// A file of the watched folder.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct FeedFile {
    /// Its name.
    pub name: String,
    /// What came of it.
    pub run: FeedRun,
}

/// The watched folder and the endpoints.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct FeedsPage {
    /// The watched folder; null if there is none.
    pub folder: Option<String>,
    /// Why it cannot be listed.
    pub folder_failed: Option<UserError>,
    /// Up to 20 of its files: those that could not be read, then the newest.
    pub files: Vec<FeedFile>,
    /// The endpoints, by name.
    pub endpoints: Vec<FeedEndpoint>,
}
