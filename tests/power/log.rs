//! The format of a recording: every operation on a database file, in order, interleaved with the externally visible
//! events.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ledger::Hash;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// One recorded operation. Files are numbered on creation, so a deleted and recreated name is another file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Step {
    /// A new, empty file was created under this name.
    Create { file: usize, name: String },
    /// A name was unlinked.
    Remove { name: String },
    Write {
        file: usize,
        at: u64,
        #[serde(serialize_with = "as_text", deserialize_with = "as_bytes")]
        bytes: Vec<u8>,
    },
    /// The file was truncated, or extended with zeros.
    SetLength { file: usize, to: u64 },
    /// The file's writes are durable.
    Sync { file: usize },
    /// A sync failed: the OS has dropped the writes since the last one and does not retry them.
    SyncFailed { file: usize },
    /// The directory entries of the file's folder are durable.
    SyncNames { file: usize },
    /// An externally visible event, which must survive a power loss.
    External(ExternalEvent),
}

/// An externally visible event that must survive a power loss.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ExternalEvent {
    /// The ledgers exist; the durability tests cut power only after this.
    Founded,
    /// A record is confirmed in this block.
    Confirmed { record: Hash, height: u64, block: Hash },
    /// A value is saved in the local store.
    ValueSaved { key: String, value: u64 },
    /// A validator has stored a block with its certificate.
    BlockStored { by: usize, height: u64, block: Hash },
    /// A validator sent a message to the others.
    MessageSent {
        by: usize,
        #[serde(serialize_with = "as_text", deserialize_with = "as_bytes")]
        bytes: Vec<u8>,
    },
}

fn as_text<S: Serializer>(bytes: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&STANDARD.encode(bytes))
}

fn as_bytes<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<u8>, D::Error> {
    let text = String::deserialize(deserializer)?;
    STANDARD.decode(text).map_err(serde::de::Error::custom)
}
