//! The entries of Home that are no stored tasks, because they depend on this device's key or on several subjects.

use crate::billing::entries::ON_ACCOUNT;
use crate::billing::query::firm::firm_of;
use crate::billing::roles::OVERDUE_UNREAD;
use crate::payables::PAID_ON_ACCOUNT;
use base::error::Result;
use ledger::Subject;
use print::values;
use std::collections::BTreeMap;
use systems::SubjectType;
use systems::shared::entitlement::PRICES_SCOPE;
use systems::shared::money::Money;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::{device, read_model};

pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    // These entries report missing or wrong amounts, which a warehouse's computer is not meant to know.
    if device::may_read(workspace, PRICES_SCOPE)? {
        for invoice in OVERDUE_UNREAD.subjects(workspace, "")? {
            let row = names::row(workspace, &invoice)?;
            home.watch.push(home_entry("unreadable", Some(row), None, &[]));
        }
        for account in [ON_ACCOUNT, PAID_ON_ACCOUNT] {
            warn_of_overdrawn_accounts(workspace, account, home)?;
        }
        crate::repeated::add_home_entries(workspace, home)?;
    }
    Ok(())
}

/// Warns of each firm of whose money on account more was used than there was, as when two clerks allocate the same
/// money. Merged partners share one account.
fn warn_of_overdrawn_accounts(workspace: &Workspace, account: &str, home: &mut Home) -> Result<()> {
    let mut sums = BTreeMap::<(Subject, String), i64>::new();
    for total in read_model::current(workspace, &[SubjectType::Partner, SubjectType::Party])?.account_totals(account)? {
        let customer = names::subject_of(&names::resolve(workspace, &firm_of(&total.party)?)?);
        *sums.entry((customer, total.currency)).or_default() += total.amount;
    }
    // Money on account is booked as negative, so a positive sum is overdrawn.
    for ((customer, currency), amount) in sums.into_iter().filter(|(_, amount)| *amount > 0) {
        let mut entry = home_entry("money-used-twice", Some(names::row(workspace, &customer)?), None, &[]);
        entry
            .names
            .insert("amount".to_owned(), values::money(&Money { amount, currency }));
        home.now.push(entry);
    }
    Ok(())
}
