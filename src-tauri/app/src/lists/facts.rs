//! Reads what a list shows beside a table's row: its date, amounts, delay and references.

use systems::view::Row;
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;

/// The facts of a row, from its records and checked private fields. What this device cannot read is marked, so that one
/// row does not fail the list.
pub(super) fn read(pending: &PendingView<'_>, row: &Row) -> TradeFacts {
    let mut systems = pending.workspace.systems.pages.iter();
    match systems.find_map(|system| system.list_facts(pending, row).transpose()) {
        Some(Ok(facts)) => facts,
        failed => TradeFacts {
            unreadable: failed.and_then(Result::err),
            ..TradeFacts::default()
        },
    }
}
