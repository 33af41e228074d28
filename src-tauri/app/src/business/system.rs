//! The interface between a business system and the general features.

use super::pdf_data::PdfData;
use crate::api::{AwaitedAnswer, PdfKind, SigningEffect, View};
use crate::core::convert::parse_party;
use crate::core::reads::Lookups;
use crate::core::workspace::Workspace;
use crate::error::{Result, UserError};
use crate::records::compose::PrivateValues;
use ledger::{Party, Record};
use systems::shared::goods::{LocalText, PartyRef};
use systems::{KindId, Payload};

/// The hooks of a business system into the general pages and the signing flow. Every method is called on every system,
/// so each handles its own views and payloads only; the defaults add nothing.
#[expect(unused_variables, reason = "the defaults name their parameters for the reader")]
pub(super) trait BusinessSystem {
    /// Runs once when a ledger has been opened.
    fn on_open(&self, workspace: &Workspace) {}

    /// Adds to the view of a detail page what its own records do not tell.
    fn complete_view(&self, workspace: &Workspace, view: &mut View) -> Result<()> {
        Ok(())
    }

    /// The actions that the state allows; the rules decide when the form is validated.
    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        Vec::new()
    }

    /// The answers awaited on a subject.
    fn pending_actions(&self, view: &View) -> Vec<PendingAction> {
        Vec::new()
    }

    /// Our party's other home page entries for an open subject.
    fn home_notes(&self, view: &View, us: &Party) -> Vec<HomeNote> {
        Vec::new()
    }

    /// Fills in the members of a payload that are derived, and returns a record that must follow it.
    fn complete_payload(&self, workspace: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
        Ok(None)
    }

    /// Private fields that are derived rather than entered by the user.
    fn derived_private_fields(&self, workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
        Ok(PrivateValues::new())
    }

    /// Refuses to review a payload that the rules allow but that would do harm here.
    fn check_before_review(&self, workspace: &Workspace, payload: &Payload) -> Result<()> {
        Ok(())
    }

    /// Finds a problem that the rules cannot see. `earlier` are the records signed together with this one.
    fn check(&self, workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
        Ok(None)
    }

    /// The record with the private amount that a payload binds its author to.
    fn agreed_amount(&self, workspace: &Workspace, payload: &Payload) -> Result<Option<Record>> {
        Ok(None)
    }

    /// The message key that explains how a mistake can be fixed after signing; `None` if the record is final.
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        None
    }

    /// The effects of signing: costs, proceeds and deadlines.
    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        Ok(Vec::new())
    }

    /// The content of this kind of PDF for this view.
    fn pdf(&self, workspace: &Workspace, kind: PdfKind, view: &View) -> Option<Result<PdfData>> {
        None
    }
}

/// The party that looks at a subject.
pub(crate) struct Viewer<'a> {
    pub(crate) workspace: &'a Workspace,
    pub(crate) us: Party,
    /// Whether it owns the subject.
    pub(crate) is_owner: bool,
    /// Keeps a failed read from silently taking an action away.
    pub(crate) lookups: &'a Lookups,
}

impl Viewer<'_> {
    /// The rule that blocks an action reserved to the owner, if any.
    pub(crate) fn non_owner_refusal(&self) -> Option<&'static str> {
        (!self.is_owner).then_some("shared.not-yours")
    }
}

/// A payload that is about to be signed.
#[derive(Clone, Copy)]
pub(super) struct SigningContext<'a> {
    pub(super) workspace: &'a Workspace,
    /// Its author.
    pub(super) us: &'a Party,
    pub(super) payload: &'a Payload,
    /// The private fields that it discloses.
    pub(super) private: Option<&'a PrivateValues>,
}

/// A record kind that can be submitted next, with the rule that blocks it, if any.
pub(crate) type AvailableAction = (KindId, Option<&'static str>);

/// An answer that one party awaits from another. Home lists it under the actions required or awaited.
pub(crate) struct PendingAction {
    /// The record kind of the answer.
    pub(crate) kind: KindId,
    /// The party that must answer.
    pub(crate) by: PartyRef,
    /// The waiting party.
    pub(crate) to: PartyRef,
    /// The deadline, RFC 3339.
    pub(crate) until: Option<String>,
}

impl PendingAction {
    /// An answer awaited between two parties, named as views name them; `None` if a name is not a party's.
    pub(super) fn between(kind: KindId, by: &str, to: &str, until: Option<&String>) -> Option<Self> {
        Some(Self {
            kind,
            by: parse_party(by)?,
            to: parse_party(to)?,
            until: until.cloned(),
        })
    }

    /// Converts it to the reply type of the detail page.
    pub(crate) fn into_reply(self) -> AwaitedAnswer {
        AwaitedAnswer {
            kind: self.kind.name().to_owned(),
            by: self.by,
            to: self.to,
            until: self.until,
        }
    }
}

/// A home page entry that is not an awaited answer.
pub(crate) struct HomeNote {
    /// Its message code, under `home.entries`.
    pub(crate) code: &'static str,
    /// The column it appears in.
    pub(crate) column: HomeColumn,
    /// The counterparty: `party` in the message.
    pub(crate) party: PartyRef,
    /// The message's other placeholder values.
    pub(crate) values: Vec<(&'static str, LocalText)>,
    /// The deadline, RFC 3339.
    pub(crate) until: Option<String>,
}

/// A column of Home.
pub(crate) enum HomeColumn {
    /// Action required from us.
    Now,
    /// Waiting for others.
    Waiting,
    /// To be watched.
    Watch,
}
