//! The S3-compatible storage that holds the firm's website and its letters, and the public address at which it is read.

pub mod access;
mod bucket;
pub mod calls;
pub mod client;
pub mod connection;
pub mod errors;
mod keys;
pub mod letters;
mod probe;
pub mod public_site;
pub mod types;

use std::time::Duration;

/// Maximum size of a file that is read back.
const MAX_FILE_BYTES: usize = 64 * 1024 * 1024;

/// The pause before a request is tried again that follows `last`: one second at first, then twice as long.
pub fn next_pause(last: Duration, longest: Duration) -> Duration {
    (last * 2).clamp(Duration::from_secs(1), longest)
}
