//! Light-node sync on top of the driver: the requesting side and the serving side.

pub mod client;
mod hints;
mod listing;
mod offer_progress;
mod quorum_height;
mod restricted;
pub mod server;
pub mod sync;
