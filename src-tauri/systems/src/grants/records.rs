//! Record bodies that give and end grants, and the subject that holds them.

use crate::shared::check;
use crate::shared::context::{AccessSet, Result, owned_by, require, type_of};
use crate::shared::record_body::RecordBody;
use ledger::{Party, Subject, SubjectParts, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The types of subject that can be granted. The others are public, or hold nothing of use to a third firm.
const GRANTABLE_TYPES: [&str; 13] = [
    "product",
    "lot",
    "item",
    "event",
    "shipment",
    "order",
    "invoice",
    "contract",
    "filing",
    "credit",
    "guarantee",
    "finance",
    "loan",
];

/// Whether subjects of this one's type can be granted.
#[must_use]
pub fn is_grantable(subject: &Subject) -> bool {
    GRANTABLE_TYPES.contains(&type_of(subject))
}

/// The subject that holds all grants of `owner` to `reader`: `grant:OWNER:Z`, where Z is the reader's did:key after
/// `did:key:`.
#[must_use]
#[expect(clippy::expect_used, reason = "two keys have a fixed length, and a test builds one")]
pub fn grant_subject(owner: &Party, reader: &Party) -> Subject {
    Subject::owned("grant", owner, &reader.root_key().multibase()).expect("two keys fit in a subject")
}

/// The reader in a [`grant_subject`]; `None` for any other subject.
#[must_use]
pub fn grant_reader(subject: &Subject) -> Option<Party> {
    match subject.parts() {
        SubjectParts::Owned {
            type_name: "grant",
            local,
            ..
        } => format!("did:key:{local}").parse().ok(),
        _ => None,
    }
}

/// `grants.given.1`: the author lets a firm read a subject. It replaces an earlier grant of the same subject to that
/// firm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct GrantGiven {
    /// The subject that may be read.
    #[ts(type = "string")]
    pub subject: Subject,
    /// The firm that may read it.
    #[ts(type = "string")]
    pub reader: Party,
    /// Last moment to read it; without one, the grant lasts until it is ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub until: Option<Time>,
}

impl RecordBody for GrantGiven {
    fn validate(&self) -> Result<()> {
        check::subject(&self.subject, &GRANTABLE_TYPES, "subject")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        require(self.reader != *author, "grants.own", "reader")?;
        let is_foreign_file = type_of(&self.subject) == "credit" && !owned_by(&self.subject, author);
        require(!is_foreign_file, "shared.not-yours", "subject")?;
        access.upserts(grant_subject(author, &self.reader));
        access.reads(&Subject::party(&self.reader));
        Ok(())
    }
}

/// `grants.ended.1`: the author ends its grant of a subject to a firm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct GrantEnded {
    /// The granted subject.
    #[ts(type = "string")]
    pub subject: Subject,
    /// The firm that could read it.
    #[ts(type = "string")]
    pub reader: Party,
}

impl RecordBody for GrantEnded {
    fn validate(&self) -> Result<()> {
        check::subject(&self.subject, &GRANTABLE_TYPES, "subject")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        // Advances no turn, so that a grant that another clerk gave meanwhile cannot make the end stale.
        access.upserts(grant_subject(author, &self.reader));
        Ok(())
    }
}
