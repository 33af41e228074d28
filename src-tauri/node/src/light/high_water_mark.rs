//! Rollback protection: the highest header ever trusted, stored in its own file so that an older copy of the ledger
//! cannot go back behind it.

use crate::error::{NodeError, Result};
use crate::folder::write_atomic;
use ledger::{Hash, Trusted};
use serde::{Deserialize, Serialize};
use std::path::{Path, PathBuf};

const MARK_FILE: &str = "head.json";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct StoredMark {
    block: Hash,
    height: u64,
}

/// The height and block below which no header is trusted any more.
#[derive(Debug)]
pub struct HighWaterMark {
    path: PathBuf,
    mark: Option<StoredMark>,
}

impl HighWaterMark {
    /// Reads the file; a missing file means no mark.
    ///
    /// # Errors
    /// If it cannot be read or parsed.
    pub fn open(folder: &Path) -> Result<Self> {
        let path = folder.join(MARK_FILE);
        let mark = match std::fs::read(&path) {
            Ok(bytes) => Some(serde_json::from_slice(&bytes).map_err(|error| NodeError::damaged(MARK_FILE, error))?),
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => None,
            Err(error) => return Err(NodeError::io_at("read", &path)(error)),
        };
        Ok(Self { path, mark })
    }

    /// Deletes the mark; after a fork it may be on the abandoned branch.
    ///
    /// # Errors
    /// The file cannot be removed.
    pub fn clear(folder: &Path) -> Result<()> {
        match std::fs::remove_file(folder.join(MARK_FILE)) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => Err(NodeError::io("remove the floor")(error)),
            _ => Ok(()),
        }
    }

    /// Whether `trusted` is above the mark or is the marked block itself.
    pub fn allows(&self, trusted: &Trusted) -> bool {
        let block = trusted.header().map(ledger::Header::id);
        self.mark.is_none_or(|mark| {
            trusted.height() > mark.height || trusted.height() == mark.height && block == Some(mark.block)
        })
    }

    /// Whether the mark is above `trusted`, which is then from an older copy.
    pub fn is_above(&self, trusted: &Trusted) -> bool {
        self.mark.is_some_and(|mark| mark.height > trusted.height())
    }

    /// Moves the mark to `trusted`.
    pub fn raise(&mut self, trusted: &Trusted) -> Result<()> {
        let Some(header) = trusted.header() else { return Ok(()) };
        let mark = StoredMark {
            block: header.id(),
            height: header.height,
        };
        // Serialising a hash and a number cannot fail.
        let text = serde_json::to_vec(&mark).unwrap_or_default();
        write_atomic(&self.path, &text)?;
        self.mark = Some(mark);
        Ok(())
    }
}
