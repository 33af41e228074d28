//! Writes units of the firm's data as the bodies of mails, and reads them back (`docs/protocol.md`, section 24).

use base::convert::{decode_base64, encode_base64};
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use flate2::Compression;
use flate2::read::{ZlibDecoder, ZlibEncoder};
use ledger::{Hash, PublicKey};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::io::Read as _;

/// Compressed bytes in one mail, whose body holds 64 KiB.
pub(super) const PART_BYTES: usize = 45_000;
/// Bytes of a batch as JSON.
const MAX_BYTES: u64 = 256 << 20;

/// The version of a unit. The greater one wins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Version {
    /// Milliseconds; later than the version that it replaced, whatever the clock said.
    pub time: i64,
    /// Of the value; `None` if the unit was deleted.
    pub hash: Option<Hash>,
    /// The signing key of the computer that wrote it, where lost changes are reported.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<PublicKey>,
    /// The time of the last version from another computer that this one knew.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seen: Option<i64>,
}

/// Units by key.
pub type Batch = BTreeMap<String, (Version, Value)>;

/// The body of one mail.
#[derive(Serialize, Deserialize)]
pub struct Part {
    pub(super) batch: Hash,
    index: usize,
    count: usize,
    data: String,
}

pub fn to_parts(batch: &Batch) -> Result<Vec<Part>> {
    let (json, mut packed) = (serde_json::to_vec(batch).map_err(UserError::bad_reply)?, Vec::new());
    let read = ZlibEncoder::new(json.as_slice(), Compression::fast()).read_to_end(&mut packed);
    read.map_err(|error| ErrorCode::ProgramFault.with("what", error))?;
    let (batch, count) = (Hash(node::random()?), packed.len().div_ceil(PART_BYTES));
    let parts = packed.chunks(PART_BYTES).enumerate().map(|(index, data)| Part {
        batch,
        index,
        count,
        data: encode_base64(data),
    });
    Ok(parts.collect())
}

/// `None` while parts are missing, or if they are malformed.
pub fn from_parts(mut parts: Vec<Part>) -> Option<Batch> {
    if parts.first()?.count != parts.len() {
        return None;
    }
    parts.order_by_key(|part| part.index);
    let (mut packed, mut json) = (Vec::new(), Vec::new());
    for part in parts {
        packed.extend(decode_base64(&part.data, "data").ok()?);
    }
    ZlibDecoder::new(packed.as_slice())
        .take(MAX_BYTES)
        .read_to_end(&mut json)
        .ok()?;
    serde_json::from_slice(&json).ok()
}
