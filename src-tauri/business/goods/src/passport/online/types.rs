//! Reply types of the firm's website.

use base::error::UserError;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Whether a page is online and current. A later state is worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PageState {
    /// It was read back from its public address, and nothing has changed since.
    Online,
    /// It lacks a change.
    Outdated,
    /// It was written for a manual upload, and not read back since.
    Unchecked,
    /// Its first upload is not complete.
    Waiting,
    /// It lacks a recall, or the end of one.
    LacksRecall,
    /// No such page is known, and none will be uploaded.
    NotPublished,
}

/// The state of one page.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct WebsitePage {
    /// A product, a lot or a consumer's order.
    pub subject: Subject,
    /// Its state.
    pub state: PageState,
}

/// How current the connected website is. What the parcels of one lot share counts as one page.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct WebsiteStatus {
    /// Its address; null if no computer of the firm has connected storage.
    pub base_url: Option<String>,
    /// Whether this computer uploads.
    pub is_uploader: bool,
    /// The signing key of the computer that uploads.
    pub uploader_key: Option<String>,
    /// Pages that are online and current.
    pub online: u32,
    /// Pages that are yet to be uploaded or deleted.
    pub waiting: u32,
    /// Those of them that lack a recall or its end.
    pub recalls_waiting: u32,
    /// Pages that stay as they are, because they show a recall that the ledger lacks; absent if none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub kept: Option<u32>,
    /// Goods whose pages are yet to be looked for, after a recall or a restore; absent if none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub searching: Option<u32>,
    /// The files that remain of the pages which this computer is uploading now.
    pub files_left: u32,
    /// Why an upload has failed. It is tried again.
    pub error: Option<UserError>,
    /// The product, lot or order, if the error concerns only its page.
    pub error_subject: Option<Subject>,
}

/// How many of the pages that a recall affects were read back with it.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct RecallPages {
    /// Passports.
    pub passports: u32,
    /// Those that carry it.
    pub passports_online: u32,
    /// Lots on parcel pages. All parcels of a lot show the recall at once.
    pub parcel_lots: u32,
    /// Those that carry it.
    pub parcel_lots_online: u32,
}
