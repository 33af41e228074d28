//! Refuses a second inquiry about a firm while our first is open. The rule reads that firm's credit file, which a light
//! desktop does not hold, so the record would wait in the outbox until it expires.

use super::derive::OPEN_INQUIRY;
use base::error::{Result, UserError};
use systems::credit::records::CreditInquired;
use workspace::open_ledger::Workspace;

pub(super) fn find_conflict(workspace: &Workspace, asked: &CreditInquired) -> Result<Option<UserError>> {
    let open = OPEN_INQUIRY.first(workspace, &asked.about.to_string())?;
    Ok(open.map(|_| UserError::relayed("credit.asked").at("about")))
}
