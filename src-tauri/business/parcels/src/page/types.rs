//! Request and reply types of the consumer's page.

use crate::after_sale::types::ParcelReturnRequest;
use base::replies::GeneratedFile;
use goods::passport::types::PassportContact;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::view::Row;
use ts_rs::TS;

/// The page of one order, for the clerk.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelPageStatus {
    /// Its address; null until the firm has named its website.
    pub url: Option<String>,
    /// Whether this computer writes static pages, and this one is missing or out of date.
    pub is_outdated: bool,
    /// What it cannot show.
    pub gaps: ParcelPageGaps,
    /// The titles of the sale's lines.
    pub titles: Vec<String>,
    /// All return requests, the oldest first. Each replaces an open one before it.
    pub requests: Vec<ParcelReturnRequest>,
    /// Whether the last of them is still open.
    pub is_request_open: bool,
}

/// What pages should show and cannot.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct ParcelPageGaps {
    /// Our products that go to the EU without a responsible person: subject and article number.
    pub products: Vec<(Subject, String)>,
    /// The article numbers of such products of other firms, which only they can complete.
    pub foreign_products: Vec<String>,
    /// The responsible person that was saved last.
    pub proposal: PassportContact,
    /// The names of the shops without a contact or a return address.
    pub shops: Vec<String>,
}

/// The static pages of this computer.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelSiteStatus {
    /// The address of the firm's website.
    pub base_url: Option<String>,
    /// The folder that was written last; null for an archive.
    pub folder: Option<String>,
    /// Whether `passport serve` is said to answer at that address.
    pub is_served: bool,
}

/// The codes that this computer has printed and whose pages are not known to be online.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct PrintedCodes {
    /// The products and lots of labels.
    pub labels: Vec<Row>,
    /// The orders of packing slips.
    pub slips: Vec<Subject>,
}

/// Static pages that were written.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ParcelSite {
    /// Where they must be uploaded.
    pub base_url: String,
    /// The number of parcels' pages.
    pub pages: u32,
    /// The number of lots whose origin and recalls were renewed, for all their parcels.
    pub lots: u32,
    /// What these pages cannot show.
    pub gaps: ParcelPageGaps,
    /// The numbers of the lots whose parts were not written, because they show a recall that the ledger lacks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub kept: Option<Vec<String>>,
    /// Present if the website did not answer when it was asked for such recalls after a restore.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_unchecked: Option<bool>,
    /// The archive, if no folder was given.
    #[serde(skip_deserializing)]
    pub archive: Option<GeneratedFile>,
}
