//! Compresses JSON that repeats itself, such as the data sheets of many lots.

use base::error::{ErrorCode, Result, UserError};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::io::Read as _;

/// Bounds the memory that a partner's few bytes can ask for.
pub(crate) const MAX_JSON_BYTES: usize = 64 << 20;

/// A Zstandard frame of the value's JSON. The same value gives the same bytes.
pub(crate) fn pack(value: &impl Serialize) -> Result<Vec<u8>> {
    let json = serde_json::to_vec(value).map_err(UserError::bad_reply)?;
    zstd::bulk::compress(&json, zstd::DEFAULT_COMPRESSION_LEVEL).map_err(UserError::bad_reply)
}

pub(crate) fn unpack<T: DeserializeOwned>(frame: &[u8]) -> Result<T> {
    let mut json = Vec::new();
    zstd::Decoder::new(frame)
        .and_then(|decoder| decoder.take(MAX_JSON_BYTES as u64).read_to_end(&mut json))
        .map_err(|error| ErrorCode::PartnerFileUnreadable.with("what", error))?;
    serde_json::from_slice(&json).map_err(crate::file::unreadable)
}
