//! The values that a business system and the general features pass to each other.

use crate::open_ledger::Workspace;
use crate::query::view_types::AwaitedAnswer;
use crate::reads::Lookups;
use crate::records::compose::PrivateValues;
use base::convert::parse_party;
use ledger::Party;
use systems::shared::goods::{LocalText, PartyRef};
use systems::{KindId, Payload};

/// The party that looks at a subject.
pub struct Viewer<'a> {
    pub workspace: &'a Workspace,
    pub us: Party,
    /// Whether it owns the subject.
    pub is_owner: bool,
    /// Keeps a failed read from silently taking an action away.
    pub lookups: &'a Lookups,
}

impl Viewer<'_> {
    /// The rule that blocks an action reserved to the owner, if any.
    pub fn non_owner_refusal(&self) -> Option<&'static str> {
        (!self.is_owner).then_some("shared.not-yours")
    }
}

/// A payload that is about to be signed.
#[derive(Clone, Copy)]
pub struct SigningContext<'a> {
    pub workspace: &'a Workspace,
    /// Its author.
    pub us: &'a Party,
    pub payload: &'a Payload,
    /// The private fields that it discloses.
    pub private: Option<&'a PrivateValues>,
}

/// A record kind that can be submitted next, with the rule that blocks it, if any.
pub type AvailableAction = (KindId, Option<&'static str>);

/// An answer that one party awaits from another. Home lists it under the actions required or awaited.
pub struct PendingAction {
    /// The record kind of the answer.
    pub kind: KindId,
    /// The party that must answer.
    pub by: PartyRef,
    /// The waiting party.
    pub to: PartyRef,
    /// The deadline, RFC 3339.
    pub until: Option<String>,
}

impl PendingAction {
    /// An answer awaited between two parties, named as views name them; `None` if a name is not a party's.
    pub fn between(kind: KindId, by: &str, to: &str, until: Option<&String>) -> Option<Self> {
        Some(Self {
            kind,
            by: parse_party(by)?,
            to: parse_party(to)?,
            until: until.cloned(),
        })
    }

    /// Converts it to the reply type of the detail page.
    pub fn into_reply(self) -> AwaitedAnswer {
        AwaitedAnswer {
            kind: self.kind.name().to_owned(),
            by: self.by,
            to: self.to,
            until: self.until,
        }
    }
}

/// A home page entry that is not an awaited answer.
pub struct HomeNote {
    /// Its message code, under `home.entries`.
    pub code: &'static str,
    /// The column it appears in.
    pub column: HomeColumn,
    /// The counterparty: `party` in the message.
    pub party: PartyRef,
    /// The message's other placeholder values.
    pub values: Vec<(&'static str, LocalText)>,
    /// The deadline, RFC 3339.
    pub until: Option<String>,
}

/// A column of Home.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
#[serde(rename_all = "kebab-case")]
pub enum HomeColumn {
    /// Action required from us.
    Now,
    /// Waiting for others.
    Waiting,
    /// To be watched.
    Watch,
}

impl HomeColumn {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Now => "now",
            Self::Waiting => "waiting",
            Self::Watch => "watch",
        }
    }
}
