//! The interface between a business system and the general features.

use crate::firm_data::Shared;
use crate::open_ledger::Workspace;
use crate::query::list_types::TradeFacts;
use crate::query::pending::PendingView;
use crate::query::view_types::{AwaitedAnswer, View};
use crate::read_model::Derivation;
use crate::reads::Lookups;
use crate::records::compose::PrivateValues;
use crate::records::details::Declaration;
use crate::signing::correction::{Correction, Step};
use crate::signing::types::{ReviewRecord, SigningEffect};
use base::convert::parse_party;
use base::error::{Result, UserError};
use ledger::{Hash, Party, Record, Subject, Time};
use systems::marketplace::records::Delivery;
use systems::shared::goods::{LocalText, PartyRef};
use systems::view::{OrderView, Row};
use systems::{KindId, Payload};

/// The hooks of a business system into the general pages and the signing flow. Every method is called on every system,
/// so each handles its own views and payloads only; the defaults add nothing.
#[expect(unused_variables, reason = "the defaults name their parameters for the reader")]
pub trait BusinessSystem: Sync {
    /// Runs once when a ledger has been opened.
    fn on_open(&self, workspace: &Workspace) {}

    /// The types of sealed details and publications, in a list for each capability.
    fn details(&self) -> &'static [&'static [Declaration]] {
        &[]
    }

    /// The types of the subjects for which [`Self::derive`] is called.
    fn derived_types(&self) -> &'static [&'static str] {
        &[]
    }

    /// Adds a subject's relations, tasks, facts, money entries and stock moves to the read model.
    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        Ok(())
    }

    /// Whether another firm's subject only repeats one of ours, so that nothing is derived from it.
    fn hides(&self, workspace: &Workspace, subject: &Subject) -> Result<bool> {
        Ok(false)
    }

    /// A text that changes with the code behind any derivation. Only `app` sees all of that.
    fn code_version(&self) -> &'static str {
        ""
    }

    /// The number that people know a lot by, which may differ from the one in its subject.
    fn carton_number(&self, pending: &PendingView<'_>, lot: &Subject) -> Result<Option<String>> {
        Ok(None)
    }

    /// What a list shows beside a row of one of this system's types.
    fn list_facts(&self, pending: &PendingView<'_>, row: &Row) -> Result<Option<TradeFacts>> {
        Ok(None)
    }

    /// The latest ETA of a shipment's containers. A derivation may ask.
    fn last_container_eta(&self, pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Time>> {
        Ok(None)
    }

    /// Whether only some of a shipment's containers are delivered on these terms. A derivation may ask.
    fn awaits_container(&self, pending: &PendingView<'_>, shipment: &Subject, delivery: &Delivery) -> Result<bool> {
        Ok(false)
    }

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

    /// Adds the defaults of private fields that the user has left out.
    fn complete_private_fields(
        &self,
        workspace: &Workspace,
        payload: &Payload,
        private: &mut PrivateValues,
    ) -> Result<()> {
        Ok(())
    }

    /// Refuses to review a payload that the rules allow but that would do harm here.
    fn check_before_review(&self, workspace: &Workspace, payload: &Payload) -> Result<()> {
        Ok(())
    }

    /// Finds a problem that the rules cannot see. `earlier` are the records signed together with this one.
    fn check(&self, workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
        Ok(None)
    }

    /// The goods that suppliers have recalled and that nobody here has released, each with the time of the recall.
    fn recalled_by_suppliers(&self, workspace: &Workspace) -> Result<Vec<(Subject, Time)>> {
        Ok(Vec::new())
    }

    /// Whether another firm's shipment may repeat goods that we have booked, so that only its receipt adds stock.
    fn may_repeat_receipt(&self, workspace: &Workspace, shipment: &Subject) -> Result<bool> {
        Ok(false)
    }

    /// The lots that may hold recalled goods and about which nobody has decided, each with the time of the recall.
    fn suspected_lots(&self, workspace: &Workspace) -> Result<Vec<(Subject, Time)>> {
        Ok(Vec::new())
    }

    /// The shipments of an order that are known to carry none of an invoice's goods.
    fn shipments_outside_invoice(
        &self,
        pending: &PendingView<'_>,
        invoice: &Subject,
        order: &OrderView,
    ) -> Result<Vec<String>> {
        Ok(Vec::new())
    }

    /// The text and time of a receipt by which an authority outside the ledger holds the goods of a filing.
    fn hold_by_receipt(&self, workspace: &Workspace, filing: &Subject) -> Result<Option<(String, Time)>> {
        Ok(None)
    }

    /// The problem, if a payload binds its author to a private amount that cannot be read here.
    fn unread_amount(&self, workspace: &Workspace, payload: &Payload) -> Result<Option<UserError>> {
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

    /// Warnings that a review shows before the effects of any system.
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        Ok(Vec::new())
    }

    /// The open sanctions hits of a batch that has a preview of its own, as a review warns of them.
    fn sanctions_hits(
        &self,
        workspace: &Workspace,
        changes: &[(Payload, PrivateValues)],
    ) -> Result<Vec<SigningEffect>> {
        Ok(Vec::new())
    }

    /// Warnings about all records of a review. Queries see the state after a correction, and before any other review.
    fn review_warnings(&self, workspace: &Workspace, records: &[ReviewRecord]) -> Vec<SigningEffect> {
        Vec::new()
    }

    /// Takes back what rests on `original`, newest first, or fails with what stands in the way.
    fn before_void(&self, workspace: &Workspace, correction: &mut Correction, original: &Step) -> Result<()> {
        Ok(())
    }

    /// Adds the steps that take back `original` and returns true, if one plain void does not do it.
    fn take_back(&self, workspace: &Workspace, correction: &mut Correction, original: &Step) -> Result<bool> {
        Ok(false)
    }

    /// Whether [`Self::complete_correction`] must also follow this payload when it is signed on its own.
    fn has_further_steps(&self, workspace: &Workspace, payload: &Payload) -> Result<bool> {
        Ok(false)
    }

    /// Adds the last steps of a correction: what was taken back only because it stood in the way is entered again.
    fn complete_correction(&self, workspace: &Workspace, correction: &mut Correction) -> Result<()> {
        Ok(())
    }

    /// Takes back what stands in the way of the next steps of a correction.
    fn before_steps(&self, workspace: &Workspace, correction: &mut Correction, payloads: &[Payload]) -> Result<()> {
        Ok(())
    }

    /// Runs once every system has completed a correction about which the user can be asked, or has been.
    fn close_correction(&self, workspace: &Workspace, correction: &mut Correction) -> Result<()> {
        Ok(())
    }

    /// Looks at a review that is no correction. If its records are valid, queries see the state after them.
    fn inspect_review(&self, workspace: &Workspace, payloads: &[Payload], is_valid: bool) -> Result<()> {
        Ok(())
    }

    /// What follows from all steps of a correction.
    fn explain_correction(&self, workspace: &Workspace, correction: &Correction) -> Result<Vec<SigningEffect>> {
        Ok(Vec::new())
    }

    /// Runs when records have been signed and stored, so it cannot fail them.
    fn on_signed(&self, workspace: &Workspace, records: &[Record]) {}

    /// The namespaces of the local store that an erasure must search for a person.
    fn personal_namespaces(&self) -> Vec<&'static str> {
        Vec::new()
    }

    /// The namespaces of the local store that all computers of the firm share.
    fn shared_namespaces(&self) -> Vec<Shared> {
        Vec::new()
    }

    /// Business for which a partner's name and address are still needed: each kind with a number.
    fn unfinished_with(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(&'static str, String)>> {
        Ok(Vec::new())
    }

    /// The private fields beside a partner's profile that are erased with it, by record and name.
    fn personal_fields(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(Hash, &'static str)>> {
        Ok(Vec::new())
    }
}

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
