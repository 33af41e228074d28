//! Types of the sources that report the status of shipments unattended: the watched folder and carriers' endpoints.

use base::error::UserError;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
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
    /// `carrierBookingReference`.
    Booking,
    /// A shipment's containers; while it has none, its booking or else its bill of lading.
    Any,
}

/// The version of Track & Trace that is asked for. Answers are read in either.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub enum FeedVersion {
    /// 2.2.
    #[serde(rename = "2.2")]
    Two,
    /// 3.0.
    #[serde(rename = "3.0")]
    Three,
}

/// How tokens are fetched by OAuth client credentials, with the secrets `client_id` and `client_secret`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default, deny_unknown_fields)]
pub struct FeedOAuth {
    /// The URL that issues them.
    pub token_url: String,
    /// Scopes, separated by spaces; may be empty.
    pub scope: String,
    /// A header that repeats the client id in every request; may be empty.
    pub id_header: String,
    /// Send id and secret by HTTP Basic, and not in the form.
    pub basic: bool,
}

/// A carrier's DCSA Track & Trace endpoint.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct FeedSetting {
    /// Our name for it, which identifies it.
    pub name: String,
    /// Its URL; `/events` is appended if it is missing.
    pub url: String,
    /// It is asked only about shipments whose carrier contains this text, or one of several between `|`; if
    /// empty, about all open ones.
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
    /// None: 3.0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub version: Option<FeedVersion>,
    /// Up to five headers, each of which carries the secret of its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub secret_headers: Option<Vec<String>>,
    /// None if it takes fixed secrets.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub oauth: Option<FeedOAuth>,
    /// The most requests for events in any minute, 1–600; none: no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub per_minute: Option<u32>,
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
    /// How many of them were answered with HTTP 404.
    #[serde(default)]
    pub not_found: u32,
    /// How many numbers it has yet to ask for.
    #[serde(default)]
    pub waiting: u32,
    /// Seconds until it may go on.
    #[serde(default)]
    pub pause_seconds: u32,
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
    /// Its open questions, which the preview of an import asks.
    #[serde(default)]
    #[ts(as = "Option<u32>", optional)]
    pub questions: u32,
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
    /// Whether their rows, and polled events, wait until a person has confirmed their reading.
    #[serde(default)]
    #[ts(as = "Option<bool>", optional)]
    pub confirmed_only: bool,
    /// How many of their readings nobody has confirmed.
    #[serde(default)]
    #[ts(as = "Option<u32>", optional)]
    pub new_readings: u32,
    /// The endpoints, by name.
    pub endpoints: Vec<FeedEndpoint>,
    /// Settings for known carriers, after public clients. None was tried against its carrier.
    #[serde(default)]
    #[ts(type = "Record<string, FeedSetting>")]
    pub presets: BTreeMap<String, FeedSetting>,
}
