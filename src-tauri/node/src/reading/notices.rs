//! The member `reading` of a page: what the validator withholds, and which of the reader's records it refused
//! (protocol section 15). None of it can be proved.

use crate::error::{NodeError, Result};
use ledger::light::page::{Page, SUBJECTS};
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Maximum refused records in a page.
pub const MAX_REFUSED: usize = 64;

/// What a validator takes the requester for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Standing {
    /// It has no certificate that counts.
    #[default]
    Stranger,
    /// The device of a party that is not admitted, or is suspended.
    Party,
    /// The device of a member.
    Member,
}

/// A requested subject that does not exist or may not be read whole.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WithheldSubject {
    pub subject: Subject,
    /// Its subscribers, if the reader's records may have to notify it.
    pub subscribers: Option<Vec<Subject>>,
}

impl WithheldSubject {
    /// Whether it has no more subscribers than a record can name.
    #[must_use]
    pub fn is_within_limits(&self) -> bool {
        self.subscribers
            .as_ref()
            .is_none_or(|all| all.len() <= ledger::limits::SUBJECTS)
    }
}

/// A record of the reader that the validator could not include.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefusedRecord {
    /// The member at fault; may be empty.
    pub field: String,
    /// The RecordId.
    pub id: Hash,
    /// The violated rule, or `node.refused` if it would tell about a subject that the reader may not read.
    pub rule: String,
    /// The arguments of the rule's message.
    pub values: BTreeMap<String, String>,
}

/// The notices that come with a page from rule set 2 on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadingNotices {
    /// The reader's recently refused records.
    pub refused: Vec<RefusedRecord>,
    /// What the validator takes the requester for.
    pub standing: Standing,
    /// The requested subjects that are not served.
    pub withheld: Vec<WithheldSubject>,
}

impl ReadingNotices {
    /// Reads the notices in a page; `None` if it has none.
    ///
    /// # Errors
    /// If they are malformed or exceed a limit.
    pub fn parse(page: &[u8]) -> Result<Option<Self>, serde_json::Error> {
        #[derive(Deserialize)]
        struct Member {
            reading: Option<ReadingNotices>,
        }
        let fits = |notices: &Self| {
            let mut withheld = notices.withheld.iter();
            notices.refused.len() <= MAX_REFUSED
                && withheld.len() <= SUBJECTS
                && withheld.all(WithheldSubject::is_within_limits)
        };
        match serde_json::from_slice::<Member>(page)?.reading {
            Some(notices) if !fits(&notices) => Err(serde::de::Error::custom("more than a page may hold")),
            notices => Ok(notices),
        }
    }
}

/// A page as one reader gets it.
#[derive(Clone, Debug)]
pub struct ReaderPage {
    /// The proved part.
    pub page: Page,
    /// The notices; `None` under rule set 1 and for a validator.
    pub reading: Option<ReadingNotices>,
}

impl ReaderPage {
    /// Serialises the page with its notices as a further member.
    ///
    /// # Errors
    /// If a record or state is not JSON, which stored ones always are.
    pub fn to_bytes(&self) -> Result<Vec<u8>> {
        let failed = |error: &dyn std::fmt::Display| NodeError::Unknown(error.to_string());
        let mut bytes = self.page.to_bytes().map_err(|error| failed(&error))?;
        if let Some(notices) = &self.reading {
            bytes.pop();
            bytes.extend_from_slice(br#","reading":"#);
            serde_json::to_writer(&mut bytes, notices).map_err(|error| failed(&error))?;
            bytes.push(b'}');
        }
        Ok(bytes)
    }
}
