//! Use cases of each business system: available actions, awaited answers, home page notes and system-specific calls.

pub mod alliance;
pub(crate) mod contracts;
pub mod credit;
pub(crate) mod customs;
mod effects;
pub(crate) mod logistics;
pub(crate) mod marketplace;
pub mod parties;
pub(crate) mod pdf_data;
pub(crate) mod supply_chain;
mod unread_amount;

pub(crate) use effects::preview_effects;
pub(crate) use unread_amount::unread_amount_error;

use crate::api::{AwaitedAnswer, View};
use crate::core::workspace::Workspace;
use crate::error::UserError;
use crate::records::compose::PrivateValues;
use ledger::Party;
use systems::Payload;
use systems::shared::goods::{LocalText, PartyRef};

/// Private fields that are derived rather than entered by the user.
pub(crate) fn derived_private_fields(workspace: &Workspace, payload: &Payload) -> Result<PrivateValues, UserError> {
    let mut fields = credit::derived_private_fields(workspace, payload)?;
    fields.extend(customs::derived_private_fields(workspace, payload)?);
    Ok(fields)
}

/// Parses a did:key from a view.
fn parse_party(party: &str) -> Option<PartyRef> {
    party.parse().ok().map(PartyRef::Party)
}

/// A record kind that can be submitted next, with the rule that blocks it, if any.
pub(crate) type AvailableAction = (&'static str, Option<&'static str>);

/// An answer that one party awaits from another. Home lists it under the actions required or awaited.
pub(crate) struct PendingAction {
    /// The record kind of the answer.
    pub(crate) kind: &'static str,
    /// The party that must answer.
    pub(crate) by: PartyRef,
    /// The waiting party.
    pub(crate) to: PartyRef,
    /// The deadline, RFC 3339.
    pub(crate) until: Option<String>,
}

impl PendingAction {
    /// Converts it to the reply type of the detail page.
    pub(crate) fn into_reply(self) -> AwaitedAnswer {
        AwaitedAnswer {
            kind: self.kind.to_owned(),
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

/// The actions available to our party on a subject of these systems.
pub(crate) fn actions(view: &View, us: &Party) -> Vec<AvailableAction> {
    match view {
        View::Certificate(view) => marketplace::certificate_actions(view, us),
        View::Review(view) => marketplace::review_actions(view, us),
        View::Order(view) => [
            marketplace::actions::order_actions(view, us),
            contracts::order_actions(view, us),
        ]
        .concat(),
        View::Invoice(view) => [
            marketplace::actions::invoice_actions(view, us),
            credit::invoice_actions(view, us),
        ]
        .concat(),
        View::Contract(view) => [
            contracts::contract_actions(view, us),
            credit::contract_actions(view, us),
        ]
        .concat(),
        View::Filing(view) => customs::filing_actions(view, us),
        View::Inquiry(view) => credit::inquiry_actions(view, us),
        View::Guarantee(view) => credit::guarantee_actions(view, us),
        View::Finance(view) => credit::finance_actions(view, us),
        View::Credit(view) => credit::file_actions(view, us),
        _ => Vec::new(),
    }
}

/// The answers awaited on a subject of these systems.
pub(crate) fn pending_actions(view: &View) -> Vec<PendingAction> {
    match view {
        View::Order(view) => marketplace::actions::order_pending_actions(view),
        View::Invoice(view) => marketplace::actions::invoice_pending_actions(view),
        View::Contract(view) => contracts::pending_actions(view),
        View::Filing(view) => customs::pending_actions(view),
        View::Inquiry(view) => credit::inquiry_pending_actions(view),
        View::Guarantee(view) => credit::guarantee_pending_actions(view),
        View::Finance(view) => credit::finance_pending_actions(view),
        _ => Vec::new(),
    }
}

/// Our party's other home page entries for a subject of these systems.
pub(crate) fn home_notes(view: &View, us: &Party) -> Vec<HomeNote> {
    match view {
        View::Contract(view) => contracts::home_notes(view, us),
        View::Inquiry(view) => credit::inquiry_notes(view, us),
        View::Guarantee(view) => credit::guarantee_notes(view, us),
        View::Finance(view) => credit::finance_notes(view, us),
        _ => Vec::new(),
    }
}
