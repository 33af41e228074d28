//! The warnings about serials that the owner of a lot publishes for buyers and customs (protocol section 34).

use crate::core::workspace::Workspace;
use crate::error::Result;
use crate::records::publications::{self, Publication};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Serials of a lot that a buyer should not accept as they are. A long list is split over several keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct SerialWarnings {
    /// Made, and found on more than one label.
    pub(crate) copied: BTreeSet<String>,
    /// Made, and destroyed since.
    pub(crate) destroyed: BTreeSet<String>,
    /// Found on a label, but never made.
    pub(crate) never_made: BTreeSet<String>,
}

impl Publication for SerialWarnings {
    const TOPIC: &'static str = "serial-warnings";
}

impl FromIterator<Self> for SerialWarnings {
    fn from_iter<I: IntoIterator<Item = Self>>(parts: I) -> Self {
        let mut all = Self::default();
        for part in parts {
            all.copied.extend(part.copied);
            all.destroyed.extend(part.destroyed);
            all.never_made.extend(part.never_made);
        }
        all
    }
}

/// All current warnings of a lot, or of an item that we know only from its disclosure.
pub(crate) fn read(workspace: &Workspace, lot: &Subject) -> Result<SerialWarnings> {
    let parts = publications::read::<SerialWarnings>(workspace, lot)?;
    Ok(parts.into_values().collect())
}
