//! Imports EPCIS documents.

pub mod capture;
pub(super) mod document;
