//! Tests of exported files.

pub(crate) mod credentials;
pub(crate) mod disclosures;
