//! Shares the shipments and filings behind an invoice with its lenders, by grants that expire.

use super::query::visibility::{Sharing, open_lenders};
use base::error::{ErrorCode, Result};
use ledger::{Party, Subject, Time};
use systems::credit::records::{FinanceRequested, credit_file};
use systems::grants::records::GrantGiven;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::signing::review::review;
use workspace::signing::types::Review;

/// How long a grant outlasts the invoice's due day, or today if that has passed.
const GRANT_DAYS: u64 = 30;

fn grant(subject: Subject, reader: Party, until: Time) -> Payload {
    let until = Some(until);
    Payload::GrantGiven(GrantGiven { subject, reader, until })
}

/// The grants that the lenders need to read the invoice's shipments and filings. A grant that already lasts long enough
/// is not repeated.
fn missing_grants(pending: &PendingView<'_>, invoice: &Subject, lenders: &[Party]) -> Result<Vec<Payload>> {
    let state = pending.state(invoice)?;
    let Some(facts) = state.as_deref().and_then(State::invoice) else {
        return Ok(Vec::new());
    };
    let from = days::day_of(facts.due).max(days::today(pending.workspace));
    let until = days::end_of(from + chrono::Days::new(GRANT_DAYS))?;
    let mut sharing = Sharing::read(pending, invoice)?;
    let mut grants = Vec::new();
    for lender in lenders {
        for (subject, can_grant) in sharing.hidden_from(lender, until)? {
            if can_grant {
                grants.push(grant(subject, *lender, until));
            }
        }
    }
    Ok(grants)
}

/// Reviews a request for finance together with its grants (read permissions). With `score_until`, the lenders may also
/// read our credit file until then.
pub(super) fn review_request(
    workspace: &Workspace,
    request: &FinanceRequested,
    score_until: Option<Time>,
) -> Result<Review> {
    let mut payloads = vec![Payload::FinanceAsked(request.clone())];
    if let Some(until) = score_until {
        let file = credit_file(&workspace.party());
        payloads.extend(request.lenders.iter().map(|lender| grant(file.clone(), *lender, until)));
    }
    payloads.extend(missing_grants(
        &workspace.pending(),
        &request.invoice,
        &request.lenders,
    )?);
    review(workspace, &payloads, Vec::new(), &[])
}

/// Reviews the grants that the lenders of an open request or financing lack.
pub(super) fn review_grants(workspace: &Workspace, finance: &Subject) -> Result<Review> {
    let pending = workspace.pending();
    let Some(View::Finance(view)) = pending.view(finance)? else {
        return Err(ErrorCode::UnknownSubject.at("finance").with("value", finance));
    };
    let grants = missing_grants(&pending, &view.invoice, &open_lenders(&view))?;
    if grants.is_empty() {
        return Err(ErrorCode::LendingNothingToShare.at("finance"));
    }
    review(workspace, &grants, Vec::new(), &[])
}
