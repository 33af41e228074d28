//! Makes trade documents as PDF or XLSX, one at a time or as the whole set of a shipment.

mod agreement;
pub mod build;
pub mod calls;
pub mod consignment;
pub mod issued;
pub mod language;
pub mod letterhead;
mod letterhead_copy;
pub mod options;
pub mod render;
pub mod report_data;
pub mod set;
pub mod types;

pub use build::build;

use workspace::records::details::Declaration;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[Declaration::of::<types::LetterheadSettings>()];
