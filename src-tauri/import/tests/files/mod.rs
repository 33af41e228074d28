//! Tests of imports.

mod cells;
mod changed_documents;
mod containers;
pub(crate) mod documents;
mod epcis;
mod existing;
mod file_types;
mod headers;
mod invoices;
mod long;
mod malformed;
mod namesakes;
mod orders;
mod packing_lists;
mod partner_lists;
mod places;
pub(crate) mod preview;
mod questions;
pub(crate) mod run;
mod shops;
mod status;
mod status_phrases;
mod stock;
mod undo;
mod unprintable;
mod values;
mod xlsx;
