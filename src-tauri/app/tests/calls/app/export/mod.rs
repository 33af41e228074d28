//! Tests of exported files.

mod credentials;
mod disclosures;
mod untp;
