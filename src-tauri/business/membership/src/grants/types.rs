//! Reply types of the grants that our firm gave and received.

use serde::{Deserialize, Serialize};
use systems::access::ReadingReason;
use systems::shared::goods::LocalText;
use systems::view::{GrantView, Row};
use ts_rs::TS;

/// Our firm's grants. Each list has those in force first, and then the newest first.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct GrantsPage {
    /// Whether grants can be given: this is an alliance.
    pub available: bool,
    /// What we share with other firms.
    pub given: Vec<GrantLine>,
    /// What other firms share with us.
    pub received: Vec<GrantLine>,
}

/// A grant with what a list shows of it.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct GrantLine {
    /// The grant, including our unconfirmed records.
    pub grant: GrantView,
    /// The granted subject's row; only its type and number if it is not held here.
    pub row: Row,
    /// The name of the other firm.
    pub other: LocalText,
    /// Its status.
    pub status: GrantStatus,
}

/// The status of a grant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum GrantStatus {
    /// We signed it, and the validators have not confirmed it.
    Starting,
    /// The reader can read.
    InForce,
    /// It is in force, but the validators have not served us the subject, or no longer do.
    NotServed,
    /// We signed its end, and the reader can read until the validators confirm that.
    Ending,
    /// It was ended or has expired; the reader's copy is no longer current.
    Ended,
}

/// Who reads a subject besides our firm and the validators' operators.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct SubjectReaders {
    /// Whether anybody reads it, because it is public.
    pub anybody: bool,
    /// The firms that read it for a reason of their own. Those that read it through business or a grant between other
    /// firms are not known to a member's desktop.
    pub firms: Vec<ReaderLine>,
}

/// A firm that reads a subject.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ReaderLine {
    /// Its did:key.
    pub party: String,
    /// Its name.
    pub name: LocalText,
    /// Why it reads.
    pub reason: ReadingReason,
}
