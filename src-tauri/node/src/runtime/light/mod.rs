//! Light-node sync on top of the driver: the requesting side and the serving side.

pub mod client;
mod offer_progress;
mod quorum_height;
pub mod server;
pub mod sync;
