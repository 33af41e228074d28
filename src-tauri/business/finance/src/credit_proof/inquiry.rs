//! Answers a credit inquiry with a proof that is bound to it, and checks such an answer.

use super::check::check_here;
use super::prove;
use super::types::{CreditProofCheck, CreditProofTerms};
use crate::credit::proof_field;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use ledger::credit_proof::ScoreRole;
use systems::Payload;
use systems::credit::records::CreditAnswered;
use workspace::open_ledger::Workspace;
use workspace::records::private::readable_fields;
use workspace::records::subjects::{creating_record, parse_payload};
use workspace::signing::review::review_changes;
use workspace::signing::types::Review;

/// An inquiry has a request, an answer and a receipt.
const MAX_RECORDS: u32 = 3;

/// What an inquiry requires of a proof. Its RecordId is the challenge, which nobody knew before it was made.
fn terms_of(workspace: &Workspace, inquiry: &Subject) -> Result<CreditProofTerms> {
    let record = creating_record(workspace, inquiry)?.filter(|_| !systems::is_sink(inquiry));
    match record.as_ref().map(|record| (record, parse_payload(record))) {
        Some((record, Some(Payload::CreditInquired(asked)))) => Ok(CreditProofTerms {
            verifier: Some(record.party().to_string()),
            purpose: Some(asked.purpose),
            challenge: Some(record.id().to_string()),
            firm: Some(asked.about.to_string()),
            ..CreditProofTerms::default()
        }),
        _ => Err(ErrorCode::UnknownSubject.at("inquiry").with("value", inquiry)),
    }
}

/// Makes the proof and prepares the answer that carries it for signing.
pub(crate) fn review_answer(
    workspace: &Workspace,
    inquiry: Subject,
    at_least: u32,
    role: Option<ScoreRole>,
) -> Result<Review> {
    let mut terms = terms_of(workspace, &inquiry)?;
    if terms.firm != Some(workspace.party().to_string()) {
        return Err(UserError::relayed("credit.not-asked"));
    }
    terms.at_least = Some(at_least);
    terms.role = role;
    let (bytes, checked) = prove(workspace, &terms)?;
    // An inquiry is answered only once, so a proof that would fail its check is not sent.
    if let Some(refusal) = checked.refusal {
        return Err(UserError::relayed(&format!("proof.refusal.{refusal}")));
    }
    // Consent would disclose the whole report, which the proof replaces.
    let answer = CreditAnswered {
        inquiry,
        consent: false,
        as_of: None,
        proved: Some(true),
    };
    review_changes(
        workspace,
        vec![(Payload::CreditAnswered(answer), proof_field::write(&bytes))],
    )
}

/// Checks the proof that answers an inquiry. `None` if there is none that we can read, or it has not arrived.
pub(crate) fn check_answer(workspace: &Workspace, inquiry: &Subject) -> Result<Option<CreditProofCheck>> {
    let terms = terms_of(workspace, inquiry)?;
    for stored in workspace.node.history(inquiry, 0, MAX_RECORDS)? {
        if matches!(parse_payload(&stored.record), Some(Payload::CreditAnswered(_)))
            && let Some(bytes) = proof_field::read(&readable_fields(workspace, &stored.record.id())?)
        {
            return check_here(workspace, &bytes, &terms).map(Some);
        }
    }
    Ok(None)
}
