//! Tests against the third-party data in `SEALROAD_CORPUS`.

mod codes;
mod epcis;
mod trust;
