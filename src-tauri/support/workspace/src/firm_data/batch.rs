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
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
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
    /// For each other computer, the time of its last version on which this one builds. Release 0.2 has only `seen`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ancestors: Vec<(PublicKey, i64)>,
}

impl Version {
    /// The version that a computer writes in place of this one.
    pub(super) fn next(&self, time: i64, hash: Option<Hash>, by: Option<PublicKey>) -> Self {
        let mut next = Self {
            time: time.max(self.time.saturating_add(1)),
            hash,
            by,
            ..self.clone()
        };
        if self.by != by {
            next.seen = Some(self.time);
            next.ancestors.retain(|(writer, _)| Some(*writer) != self.by);
            next.ancestors.extend(self.by.map(|writer| (writer, self.time)));
        }
        next
    }

    /// Whether this version was made from another computer's, directly or through further ones.
    pub(super) fn builds_on(&self, earlier: &Self) -> bool {
        if self.ancestors.is_empty() {
            return self.seen >= Some(earlier.time);
        }
        self.ancestors
            .iter()
            .any(|(writer, time)| Some(*writer) == earlier.by && *time >= earlier.time)
    }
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
    let json = serde_json::to_vec(batch).map_err(UserError::bad_reply)?;
    let mut packed = Vec::new();
    let read = ZlibEncoder::new(json.as_slice(), Compression::fast()).read_to_end(&mut packed);
    read.map_err(|error| ErrorCode::ProgramFault.with("what", error))?;
    let batch = Hash(node::random()?);
    let count = packed.len().div_ceil(PART_BYTES);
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
    let mut packed = Vec::new();
    let mut json = Vec::new();
    for part in parts {
        packed.extend(decode_base64(&part.data, "data").ok()?);
    }
    ZlibDecoder::new(packed.as_slice())
        .take(MAX_BYTES)
        .read_to_end(&mut json)
        .ok()?;
    serde_json::from_slice(&json).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::SecretKey;

    #[test]
    fn two_colleagues_in_turn_do_not_hide_that_a_third_was_unseen() {
        let computer = |seed: u8| Some(SecretKey::from_seed(&[seed; 32]).public());
        let common = Version::default().next(1, None, computer(1));
        let offline = common.next(2, None, computer(1));
        let newest = common.next(3, None, computer(2)).next(4, None, computer(3));
        assert!(newest.builds_on(&common));
        assert!(!newest.builds_on(&offline));
    }
}
