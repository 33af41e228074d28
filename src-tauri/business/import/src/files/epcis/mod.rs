//! Imports EPCIS documents.

pub(super) mod document;
