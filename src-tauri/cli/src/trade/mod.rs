//! The commands for the marketplace, contracts, shipments and credit.

pub(super) mod contract;
pub(super) mod credit;
pub(super) mod credit_proof;
pub(super) mod market;
pub(super) mod partners;
pub(super) mod shipments;
pub(super) mod show;
