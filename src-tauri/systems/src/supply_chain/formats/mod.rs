//! Readers and writers of external supply-chain document formats.

pub mod epcis;
