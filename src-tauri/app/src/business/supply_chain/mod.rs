//! Supply chain use cases: products, lots, items and their recalls.

pub(crate) mod epcis;
pub(crate) mod home;
#[cfg(test)]
pub(crate) mod tests;
