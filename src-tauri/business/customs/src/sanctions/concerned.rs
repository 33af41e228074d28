//! Warns in a review that a firm named on the document resembles an entry of a sanctions list.
//!
//! Such a resemblance is a hit, and is open until a user clears it as false. Records that begin or advance a deal are
//! screened. Those that cancel or refuse one are not, so that a firm can always back out.

use super::named_firms::NamedFirms;
use super::query::screen_firms;
use super::types::{SanctionsHit, SanctionsScreening};
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::Payload;
use systems::credit::records::LoanStep;
use systems::logistics::plan::plan_of;
use systems::marketplace::records::Change;
use systems::shared::amendment::Lifecycle;
use trade::billing::query::invoice::TRANSFER_FIELD;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::names::subject_of;
use workspace::query::pending::PendingView;
use workspace::records::compose::PrivateValues;
use workspace::signing::sanctions;
use workspace::signing::types::SigningEffect;

/// The firms and documents to screen for a record that promises or moves goods or money. `None` for any other record,
/// such as one that ends a deal, which is not screened.
fn subjects_to_screen(payload: &Payload, private: Option<&PrivateValues>) -> Option<Vec<Subject>> {
    let is_transfer = private.is_some_and(|fields| fields.contains_key(TRANSFER_FIELD));
    let continues = |change: &Change| !matches!(change, Change::Cancel {});
    Some(match payload {
        Payload::Ordered(record) => vec![Subject::party(&record.seller)],
        Payload::OrderEntered(record) => vec![subject_of(&record.buyer), subject_of(&record.seller)],
        Payload::QuotationIssued(record) => vec![subject_of(&record.buyer)],
        Payload::Quoted(record) => vec![record.order.clone()],
        Payload::OrderAccepted(record) => vec![record.order.clone()],
        Payload::OrderConfirmed(record) => vec![record.order.clone()],
        Payload::ChangeOffered(record) if continues(&record.change) => vec![record.order.clone()],
        Payload::ChangeAnswered(record) if record.agreed.as_ref().is_some_and(continues) => vec![record.order.clone()],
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

/// A warning for each name with an open hit.
pub(crate) fn sanctions_warnings(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    if subjects_to_screen(signing.payload, signing.private).is_none() {
        return Ok(Vec::new());
    }
    let screening = screen_firms(signing.workspace, |firms, pending| {
        add_concerned(firms, pending, signing.payload, signing.private)
    })?;
    Ok(open_hit_warnings(screening))
}

/// Like [`sanctions_warnings`], for all records of a batch together.
pub fn batch_warnings(workspace: &Workspace, changes: &[(Payload, PrivateValues)]) -> Result<Vec<SigningEffect>> {
    let screening = screen_firms(workspace, |firms, pending| {
        changes
            .iter()
            .try_for_each(|(payload, private)| add_concerned(firms, pending, payload, Some(private)))
    })?;
    Ok(open_hit_warnings(screening))
}

/// Like [`sanctions_warnings`], for one firm.
pub fn firm_warnings(workspace: &Workspace, firm: &Subject) -> Result<Vec<SigningEffect>> {
    screen_firms(workspace, |firms, pending| firms.add(pending, firm)).map(open_hit_warnings)
}

/// One warning for each name, with its closest open hit.
fn open_hit_warnings(screening: SanctionsScreening) -> Vec<SigningEffect> {
    let warning = |hit: SanctionsHit| {
        effect_message(sanctions::HIT, [])
            .with_value("screened", hit.name)
            .with_value("listed", hit.listed)
            .with_value("list", hit.list)
    };
    let mut hits = screening.open_hits();
    let mut seen = BTreeSet::new();
    hits.retain(|hit| seen.insert(hit.name.clone()));
    hits.into_iter().map(warning).collect()
}
