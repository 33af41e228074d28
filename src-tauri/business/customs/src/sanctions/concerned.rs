//! Which firms does a record concern, and does it decide on business with them?
//!
//! Records that begin or advance a deal are screened. Those that cancel or refuse one are not, so that a firm can
//! always back out. Of the screened ones, a *report* only says what has happened, and is never stopped.

use super::named_firms::NamedFirms;
use base::error::Result;
use ledger::Subject;
use serde_json::Value;
use systems::credit::records::LoanStep;
use systems::logistics::plan::plan_of;
use systems::logistics::records::ShipmentPlanned;
use systems::marketplace::records::Change;
use systems::shared::amendment::Lifecycle;
use systems::shared::goods::PartyRef;
use systems::view::Stage;
use systems::{Payload, State};
use trade::billing::query::invoice::{AMOUNT_FIELD, TRANSFER_FIELD};
use workspace::query::names::subject_of;
use workspace::query::pending::PendingView;
use workspace::records::compose::PrivateValues;

/// The firms and documents to screen for a record that promises or moves goods or money. `None` for any other record,
/// such as one that ends a deal, which is not screened.
fn subjects_to_screen(payload: &Payload, private: Option<&PrivateValues>) -> Option<Vec<Subject>> {
    let is_transfer = private.is_some_and(|fields| fields.contains_key(TRANSFER_FIELD));
    let after_change = |order: &Subject, change: &Change| match change {
        Change::Cancel {} | Change::Close {} => None,
        Change::Partner(partner) => Some(vec![partner.clone()]),
        _ => Some(vec![order.clone()]),
    };
    Some(match payload {
        Payload::Ordered(record) => vec![Subject::party(&record.seller)],
        Payload::OrderEntered(record) => vec![subject_of(&record.buyer), subject_of(&record.seller)],
        Payload::QuotationIssued(record) => vec![subject_of(&record.buyer)],
        Payload::Quoted(record) => vec![record.order.clone()],
        Payload::OrderAccepted(record) => vec![record.order.clone()],
        Payload::OrderConfirmed(record) => vec![record.order.clone()],
        Payload::ChangeOffered(record) => after_change(&record.order, &record.change)?,
        Payload::ChangeAnswered(record) => after_change(&record.order, record.agreed.as_ref()?)?,
        Payload::ReturnClosed(record) => vec![record.order.clone()],
        Payload::Invoiced(record) => record
            .buyer
            .iter()
            .map(subject_of)
            .chain(record.orders().cloned())
            .collect(),
        // Accepting an invoice promises payment; disputing it does not.
        Payload::InvoiceAnswered(record) if record.owed => vec![record.invoice.clone()],
        Payload::InvoicePaid(record) => vec![record.invoice.clone()],
        Payload::PaymentConfirmed(record) => vec![record.invoice.clone()],
        Payload::Credited(record) => vec![record.invoice.clone()],
        // A deposit or refund.
        Payload::MarketplaceAnnotated(record) if is_transfer => vec![record.about.clone()],
        // A payment to a supplier. An annotation that holds none gives `None`.
        Payload::MarketplaceAnnotated(_) => vec![trade::payables::paid_holder(private?)?],
        Payload::ContractOffered(record) => vec![record.order.clone()],
        Payload::ContractAccepted(record) => vec![record.contract.clone()],
        // Empty but not `None`: `add_concerned` takes the firms from the plan, unless the shipment is being ended.
        Payload::ShipmentPlanned(_) => Vec::new(),
        Payload::ShipmentAmended(record) if record.lifecycle == Lifecycle::Active => Vec::new(),
        Payload::Packed(record) => vec![record.shipment.clone()],
        Payload::Departed(record) => vec![record.shipment.clone()],
        Payload::Delivered(record) => vec![record.shipment.clone()],
        Payload::HandoverOffered(record) => vec![record.shipment.clone(), subject_of(&record.to)],
        Payload::HandoverAccepted(record) => vec![record.shipment.clone()],
        Payload::CustodyStated(record) => vec![record.shipment.clone(), subject_of(&record.to)],
        Payload::FilingMade(record) => vec![record.shipment.clone()],
        Payload::FilingAmended(record) => vec![record.filing.clone()],
        Payload::GuaranteeOffered(record) => vec![Subject::party(&record.debtor), Subject::party(&record.creditor)],
        Payload::GuaranteeAccepted(record) => vec![record.guarantee.clone()],
        Payload::GuaranteePayment(record) => vec![record.guarantee.clone()],
        Payload::FinanceAsked(record) => (record.lenders.iter().map(Subject::party))
            .chain([record.invoice.clone()])
            .collect(),
        Payload::FinanceOffered(record) => vec![record.finance.clone()],
        Payload::FinanceAccepted(record) => vec![record.finance.clone()],
        Payload::FinanceDrawn(record) => vec![record.finance.clone()],
        Payload::FinanceRepaid(record) => vec![record.finance.clone()],
        Payload::LoanProposed(record) => vec![subject_of(&record.lender), subject_of(&record.borrower)],
        Payload::LoanUpdated(record) => match record.step {
            LoanStep::Accepted
            | LoanStep::PaidOut
            | LoanStep::Received
            | LoanStep::RepaymentReported
            | LoanStep::RepaymentConfirmed => vec![record.loan.clone()],
            _ => return None,
        },
        _ => return None,
    })
}

/// Adds the firms that are screened before a record is signed.
pub fn add_concerned(
    firms: &mut NamedFirms,
    pending: &PendingView<'_>,
    payload: &Payload,
    private: Option<&PrivateValues>,
) -> Result<()> {
    let Some(subjects) = subjects_to_screen(payload, private) else {
        return Ok(());
    };
    if let Some(fields) = private {
        firms.add_private_fields(fields);
    }
    if let Some(plan) = plan_of(payload) {
        firms.add_plan(pending, plan)?;
    }
    // An invoice also prints the firms of its orders' shipments.
    if let Payload::Invoiced(record) = payload {
        record
            .orders()
            .try_for_each(|order| firms.add_invoiced(pending, order))?;
    }
    subjects.iter().try_for_each(|subject| firms.add(pending, subject))
}

/// Whether we pay a customer's money back. Money that is moved in our books, or that the bank took back, is no refund.
fn is_refund(private: &PrivateValues) -> bool {
    let amount = private.get(AMOUNT_FIELD).and_then(|money| money["amount"].as_i64());
    let is_not_sent = |transfer: &Value| transfer["moved"] == Value::Bool(true) || transfer["returned"].is_string();
    amount.is_some_and(|amount| amount < 0) && !private.get(TRANSFER_FIELD).is_some_and(is_not_sent)
}

/// Whether a record only says what has happened to us or to goods that have left.
pub(super) fn is_report(pending: &PendingView<'_>, payload: &Payload, private: &PrivateValues) -> Result<bool> {
    Ok(match payload {
        Payload::Delivered(_) | Payload::FinanceRepaid(_) => true,
        Payload::Departed(_) => payload.is_reported(),
        Payload::CustodyStated(record) => record.to == PartyRef::Party(pending.workspace.party()),
        Payload::Packed(record) => {
            let state = pending.state(&record.shipment)?;
            matches!(state.as_deref(), Some(State::Shipment(shipment)) if shipment.has_departed())
        }
        Payload::PaymentConfirmed(_) => !is_refund(private),
        Payload::MarketplaceAnnotated(_) => private.contains_key(TRANSFER_FIELD) && !is_refund(private),
        Payload::LoanUpdated(record) => matches!(record.step, LoanStep::Received | LoanStep::RepaymentConfirmed),
        _ => false,
    })
}

/// The firms that a shipment names already, if its new plan sends the same goods between the same firms and places.
/// Such an amendment follows the journey, as a new ETA does, and decides only on the firms that it adds.
pub(super) fn known_on_same_journey(
    pending: &PendingView<'_>,
    shipment: &Subject,
    new: &ShipmentPlanned,
) -> Result<NamedFirms> {
    let mut known = NamedFirms::default();
    let Some(found) = pending.find(shipment)? else {
        return Ok(known);
    };
    let is_cancelled = matches!(&*found.entry.state, State::Shipment(state) if state.stage == Stage::Cancelled);
    let is_same_journey = |old: &&ShipmentPlanned| {
        old.consignor == new.consignor
            && old.consignee == new.consignee
            && old.cargo == new.cargo
            && old.orders == new.orders
            && old.legs.last().map(|leg| &leg.to) == new.legs.last().map(|leg| &leg.to)
    };
    let current = found.records.iter().rev().find_map(|record| plan_of(&record.payload));
    if let Some(old) = current.filter(is_same_journey).filter(|_| !is_cancelled) {
        known.add(pending, shipment)?;
        known.add_plan(pending, old)?;
    }
    Ok(known)
}
