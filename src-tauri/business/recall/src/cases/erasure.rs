//! Tells the erasure of a partner's personal data which open recalls still have to reach that partner.

use super::{mail, page};
use base::error::Result;
use goods::supply_chain::recalls::recall_cases;
use goods::supply_chain::recalls::recall_types::RecallStatus;
use ledger::Subject;
use workspace::hooks::traits::StorageHooks;
use workspace::open_ledger::Workspace;

pub struct OpenRecalls;

impl StorageHooks for OpenRecalls {
    fn unfinished_with(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(&'static str, String)>> {
        let notices = mail::notices(workspace)?;
        let mut open = Vec::new();
        for case in recall_cases::all(workspace)? {
            if case.status() == RecallStatus::Open
                && page::customers_of(workspace, &case, &notices)?.contains(&partner.to_string())
            {
                open.push(("recall", case.details.number));
            }
        }
        Ok(open)
    }
}
