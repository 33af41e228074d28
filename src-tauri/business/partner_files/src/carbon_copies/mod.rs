//! A *carbon copy* holds our signed records behind a document, with their private fields. It goes with each letter,
//! sealed to ourselves, so that the partner can return what a restore has lost (decision 0102).

mod collect;
pub mod returned;

pub(crate) use collect::{details_hash, of_document, of_recall};

use ledger::Opening;
use serde::{Deserialize, Serialize};

/// A record in a carbon copy. Later releases read this form from what partners have kept.
#[derive(Serialize, Deserialize)]
pub(crate) struct CopiedRecord {
    text: String,
    /// Those of attached files are left out, like their content.
    openings: Vec<Opening>,
    height: u64,
    index: u32,
}
