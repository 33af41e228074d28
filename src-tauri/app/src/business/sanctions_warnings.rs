//! Warns in a review that the other side of an order, shipment or loan resembles an entry of a sanctions list.

use super::effects::effect_message;
use super::system::SigningContext;
use crate::api::{SanctionsHit, SigningEffect};
use crate::error::Result;
use crate::query::names::subject_of;
use crate::query::sanctions::screen_subjects;
use ledger::Subject;
use systems::Payload;
use systems::credit::records::LoanStep;

/// Warnings in one review.
const MAX_WARNINGS: usize = 5;

/// A warning for each open hit. It never blocks signing.
pub(super) fn sanctions_warnings(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let subjects = match signing.payload {
        Payload::Ordered(record) => vec![Subject::party(&record.seller)],
        Payload::OrderEntered(record) => vec![subject_of(&record.buyer), subject_of(&record.seller)],
        Payload::QuotationIssued(record) => vec![subject_of(&record.buyer)],
        Payload::Quoted(record) => vec![record.order.clone()],
        Payload::OrderAccepted(record) => vec![record.order.clone()],
        Payload::OrderConfirmed(record) => vec![record.order.clone()],
        Payload::ShipmentPlanned(record) => vec![subject_of(&record.consignor), subject_of(&record.consignee)],
        Payload::FinanceOffered(record) => vec![record.finance.clone()],
        Payload::LoanProposed(record) => vec![subject_of(&record.lender), subject_of(&record.borrower)],
        Payload::LoanUpdated(record) if matches!(record.step, LoanStep::Accepted | LoanStep::PaidOut) => {
            vec![record.loan.clone()]
        }
        _ => return Ok(Vec::new()),
    };
    let warning = |hit: SanctionsHit| {
        effect_message("consequence.sanctions-hit", [])
            .with_value("screened", hit.name)
            .with_value("listed", hit.listed)
            .with_value("list", hit.list)
    };
    let hits = screen_subjects(signing.workspace, &subjects)?.open_hits();
    Ok(hits.into_iter().take(MAX_WARNINGS).map(warning).collect())
}
