//! Tells whether a colleague has entered the file from which a rejected record came. Two computers may import the same
//! file while offline. The ledger rejects the second import, and nothing is lost if the first covers it.

use super::links::Links;
use base::error::Result;
use ledger::{Hash, Subject};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details::Details as _;
use workspace::records::private::read_private_field;

/// What a rejected record says about the file behind a subject.
pub struct FileCopy {
    /// The subject was made from the file.
    pub is_source: bool,
    /// The ledger has the subject from the same file or a later one.
    pub is_known: bool,
}

impl FileCopy {
    /// `None` if the record links nothing to a file.
    pub fn of(workspace: &Workspace, record: &Hash, about: &Subject) -> Result<Option<Self>> {
        let Some(ours) = read_private_field::<Links>(workspace, record, Links::NAME)? else {
            return Ok(None);
        };
        let known = if_on_this_device(Links::read(workspace, about))?.unwrap_or_default();
        Ok(Some(Self {
            is_source: ours.by.values().any(|link| link.is_source),
            is_known: ours.by.values().all(|link| {
                let mut others = known.by.values();
                others.any(|other| other.theirs == link.theirs && other.as_of >= link.as_of)
            }),
        }))
    }
}
