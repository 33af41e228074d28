//! Indexes the parties to each open transaction.

use crate::error::Result;
use crate::store::{Sql, hash_prefix};
use ledger::{Hash, Party, Subject};
use rusqlite::Connection;
use std::collections::BTreeSet;
use systems::contracts::view::{ContractStage, DisputeStage};
use systems::credit::state::{FinanceStage, GuaranteeStage, InquiryStage, LoanStage};
use systems::customs::state::FilingStatus;
use systems::marketplace::records::OpinionStance;
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::PartyRef;
use systems::view::{Row, Stage};
use systems::{HasSubjectType, RowStatus, State, SubjectType};

/// The column `party` for a did:key.
pub fn party_column(did: &str) -> i64 {
    hash_prefix(&Hash::of(did.as_bytes()))
}

/// Whether no party can act on a row any more.
fn is_closed(row: &Row) -> bool {
    match row.subject_type() {
        SubjectType::Order => row.has_status(OrderStage::Declined),
        SubjectType::Contract => row.has_status(ContractStage::Declined),
        SubjectType::Guarantee => row.has_any_status(&[GuaranteeStage::Declined, GuaranteeStage::Released]),
        SubjectType::Invoice => row.has_status(InvoiceStatus::Settled),
        SubjectType::Filing => row.has_status(FilingStatus::Declared),
        SubjectType::Inquiry => {
            row.has_any_status(&[InquiryStage::Refused, InquiryStage::Read, InquiryStage::ProofRead])
        }
        SubjectType::Finance => row.has_any_status(&[FinanceStage::Repaid, FinanceStage::Ended]),
        SubjectType::Loan => row.has_any_status(&[LoanStage::Repaid, LoanStage::Settled, LoanStage::Cancelled]),
        SubjectType::Tender => row.has_status(RowStatus::Closed),
        SubjectType::Opinion => !row.has_status(OpinionStance::Flag),
        SubjectType::Dispute => !row.has_any_status(&[DisputeStage::Referred, DisputeStage::Contested]),
        SubjectType::Shipment if row.has_status(Stage::Delivered) => row.exceptions == 0 && row.discrepancy.is_none(),
        SubjectType::Shipment => row.has_status(RowStatus::Cancelled),
        _ => false,
    }
}

/// Stores the parties to a row, unless it is closed.
pub fn save(views: &Connection, id: i64, is_new: bool, row: &Row, parties: &BTreeSet<Party>) -> Result<()> {
    let stored: Vec<i64> = if is_new || parties.is_empty() {
        Vec::new()
    } else {
        views.query_column("SELECT party FROM parts WHERE id = ?1", [id])?
    };
    let open = parties.iter().filter(|_| !is_closed(row));
    let open = Vec::from_iter(open.map(|party| party_column(&party.to_string())));
    for party in stored.iter().filter(|party| !open.contains(party)) {
        views.execute_cached("DELETE FROM parts WHERE party = ?1 AND id = ?2", [*party, id])?;
    }
    for party in open.iter().filter(|party| !stored.contains(party)) {
        views.execute_cached("INSERT OR IGNORE INTO parts(party, id) VALUES(?1, ?2)", [*party, id])?;
    }
    Ok(())
}

/// The parties to a subject on which firms wait for each other. Links omit an invoice's payer and lender and a
/// shipment's forwarder, so these are added.
pub fn of(subject: &Subject, state: &State) -> BTreeSet<Party> {
    let more = match state {
        State::Invoice(invoice) => {
            let payer = match &invoice.payer {
                PartyRef::Party(party) => Some(*party),
                PartyRef::Partner(_) => None,
            };
            [payer, invoice.pledged.as_ref().map(|pledge| pledge.lender)]
        }
        State::Shipment(shipment) => match shipment.forwarder {
            Some(PartyRef::Party(forwarder)) => [Some(forwarder), None],
            _ => [None; 2],
        },
        State::Order(_)
        | State::Contract(_)
        | State::Dispute(_)
        | State::Filing(_)
        | State::Inquiry(_)
        | State::Guarantee(_)
        | State::Finance(_)
        | State::Loan(_)
        | State::Grant(_)
        | State::Consent(_)
        | State::Opinion(_)
        | State::Tender(_) => [None; 2],
        _ => return BTreeSet::new(),
    };
    let links = state.links();
    let named = links.iter().filter(|link| link.is_a(SubjectType::Party));
    let named = named.filter_map(Subject::owner).chain(subject.owner());
    named.chain(more.into_iter().flatten()).collect()
}
