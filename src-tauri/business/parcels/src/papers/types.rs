//! The requests and replies of `papers`.

use crate::declare::types::ParcelCustomsEntry;
use base::replies::GeneratedFile;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use trade::consumers::types::ParcelProblem;
use ts_rs::TS;

/// A paper for a selection of parcels.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelPaper {
    /// The quantities of each product and lot.
    PickList,
    /// A packing slip for each parcel.
    Slips,
    /// CN22 or CN23, by value and weight, for each parcel that crosses a customs border.
    Customs,
    /// CN23 for every parcel, as parcel post requires.
    Cn23,
}

/// The papers of a selection.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct ParcelPapers {
    /// PDF files.
    pub files: Vec<GeneratedFile>,
    /// The orders that got a slip or form. Pass them to `parcels-print-saved` once the files are saved.
    #[ts(as = "Option<Vec<String>>", optional)]
    pub printed: Vec<Subject>,
    /// The orders that got no papers.
    pub problems: Vec<ParcelProblem>,
    /// What the papers lack, in the user's language.
    pub notes: Vec<String>,
    /// The entries that the customs forms lack; `parcels-customs-save` takes them.
    pub gaps: Vec<ParcelCustomsEntry>,
    /// The slips have no QR code, because the firm has not named its website.
    pub needs_website: bool,
    /// The slips whose QR code leads to a page that is not known to be online and current.
    pub missing_pages: u32,
}
