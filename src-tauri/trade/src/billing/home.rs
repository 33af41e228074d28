//! Says on Home which overdue invoices lack an amount. That depends on this device's key, so it is no stored task.

use super::roles::OVERDUE_UNREAD;
use base::error::Result;
use systems::shared::entitlement::PRICES_SCOPE;
use workspace::device;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;

pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    // A warehouse's computer is not meant to know the amounts.
    if device::may_read(workspace, PRICES_SCOPE)? {
        for invoice in OVERDUE_UNREAD.subjects(workspace, "")? {
            let row = names::row(workspace, &invoice)?;
            home.watch.push(home_entry("unreadable", Some(row), None, &[]));
        }
    }
    Ok(())
}
