//! Builds Home's reminders of an amount of money.

use print::values;
use systems::shared::money::Money;
use systems::view::Row;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::home_types::HomeEntry;

/// An entry of Home that names a row's other party and an amount.
pub fn money_reminder(code: &str, row: &Row, time: Option<String>, amount: &Money) -> HomeEntry {
    let mut entry = entry_with_party(code, row, time, row.other.clone().unwrap_or_default());
    entry.names.insert("amount".to_owned(), values::money(amount));
    entry
}
