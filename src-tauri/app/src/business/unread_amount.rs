//! Stops a user from agreeing to a private amount that this desktop cannot read. No rule can do so, because validators
//! see only its commitment.

use super::credit::report::creating_record;
use super::effects::load_order;
use super::pdf_data::read_private_field;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, UserError};
use crate::query::names;
use crate::records::private;
use ledger::{Hash, Record, Subject};
use systems::Payload;
use systems::marketplace::records::Change;
use systems::shared::goods::PartyRef;
use systems::shared::money::{Money, Prices};

/// The id of the record that contains an order's prices.
fn prices_record_id(workspace: &Workspace, subject: &Subject) -> Result<Option<Hash>, UserError> {
    Ok(load_order(workspace, subject)?.and_then(|order| order.prices?.parse().ok()))
}

/// The record with the amount that a payload binds its author to.
fn binding_amount_record(workspace: &Workspace, payload: &Payload) -> Result<Option<Record>, UserError> {
    let record = match payload {
        Payload::Ordered(record) => record.quotation,
        Payload::OrderAccepted(record) => prices_record_id(workspace, &record.order)?,
        Payload::OrderConfirmed(record) => prices_record_id(workspace, &record.order)?,
        Payload::ChangeAnswered(record) if matches!(record.agreed, Some(Change::Lines(_))) => Some(record.offer),
        Payload::ContractOffered(record) => prices_record_id(workspace, &record.order)?,
        Payload::ContractAccepted(record) => {
            let contract = workspace.node.pending_entry(&record.contract)?;
            let subject = contract.and_then(|entry| Some(entry.state.contract()?.order.clone()));
            subject
                .map(|subject| prices_record_id(workspace, &subject))
                .transpose()?
                .flatten()
        }
        Payload::InvoiceAnswered(record) if record.owed => return creating_record(workspace, &record.invoice),
        Payload::FinanceOffered(record) => return creating_record(workspace, &record.finance),
        Payload::FinanceAccepted(record) => return creating_record(workspace, &record.invoice),
        _ => None,
    };
    Ok(record.and_then(|id| private::find_record(workspace, &id)))
}

/// Returns an error if our record would bind us to an amount that we cannot read yet.
pub(crate) fn unread_amount_error(workspace: &Workspace, ours: &Record) -> Result<Option<UserError>, UserError> {
    // The rules reject an unparsable body.
    let Ok(payload) = Payload::parse(ours.kind(), ours.body_json()) else {
        return Ok(None);
    };
    let Some(theirs) = binding_amount_record(workspace, &payload)? else {
        return Ok(None);
    };
    let commits = |name: &str| theirs.commits().iter().any(|one| one.name == name);
    let code = if commits("prices") && read_private_field::<Prices>(workspace, &theirs.id(), "prices")?.is_none() {
        ErrorCode::PriceNotReceived
    } else if commits("amount") && read_private_field::<Money>(workspace, &theirs.id(), "amount")?.is_none() {
        ErrorCode::AmountNotReceived
    } else {
        return Ok(None);
    };
    let sender = names::display_name(workspace, &PartyRef::Party(*theirs.party()))?;
    Ok(Some(UserError {
        retry: true,
        ..UserError::new(code).with("party", names::any_language(&sender))
    }))
}
