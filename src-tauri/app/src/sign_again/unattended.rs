//! Deals with the rejected records that need no decision at this computer: packings of goods that have left, and
//! copies of what a colleague has entered from the same source.

use super::{Replacing, copies, dispatched, original, shop_copies};
use base::error::Result;
use ledger::Hash;
use parking_lot::Mutex;
use workspace::open_ledger::Workspace;

/// The rejected records among which the last pass left nothing to do.
#[derive(Default)]
struct Examined(Mutex<Vec<Hash>>);

pub(crate) fn catch_up(workspace: &Workspace) -> Result<()> {
    if !workspace.is_alliance() || workspace.is_locked() || workspace.node.rejected_count()? == 0 {
        return Ok(());
    }
    let replacing = workspace.extension::<Replacing>();
    let Some(_guard) = replacing.0.try_lock() else {
        return Ok(());
    };
    let ids = Vec::from_iter(workspace.node.rejected_records()?.iter().map(|one| one.record.id()));
    let examined = workspace.extension::<Examined>();
    if *examined.0.lock() == ids {
        return Ok(());
    }
    let documents = copies::settle(workspace, &original::load_all(workspace)?);
    let shop_orders = shop_copies::settle(workspace, &original::load_all(workspace)?);
    let are_packings_done = dispatched::settle(workspace)?;
    if workspace.node.rejected_count()? as usize != ids.len() {
        workspace.listeners.emit_session_changed();
    }
    if shop_orders? && documents? && are_packings_done {
        *examined.0.lock() = ids;
    }
    Ok(())
}
