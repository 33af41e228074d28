//! Test support shared by the integration tests: a desktop, a peer client, a simulated alliance and
//! the fuzz targets.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

pub mod desktop;
pub mod fuzz_targets;
pub mod peer_client;
pub mod sim_alliance;
