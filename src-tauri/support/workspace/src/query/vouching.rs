//! Answers which operators vouch for a member.

use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::{Party, Subject};
use systems::alliance::vouching::VouchedRole;

/// The operators whose word for a member counts now, sorted. `None` while a light desktop waits for the answer, which
/// this requests.
pub fn vouchers(workspace: &Workspace, member: &Party, role: VouchedRole) -> Result<Option<Vec<Party>>> {
    let node = &workspace.node;
    if node.is_light()? {
        let subject = Subject::member(member);
        let synced = node.synced_height(&subject)?;
        if synced.is_none() {
            workspace.request_subjects(vec![subject.clone()])?;
        }
        // Validators withhold what does not exist, such as the membership of a founder that nobody has voted on.
        if synced.is_none_or(|height| height == 0) && !node.is_withheld(&subject)? {
            return Ok(None);
        }
    }
    Ok(Some(node.vouchers(member, role, workspace.height())?))
}
