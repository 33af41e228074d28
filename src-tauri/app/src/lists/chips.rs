//! Tells a filter chip that no row has from a mistyped one, whose empty list would pass for an answer.

use base::error::{ErrorCode, Result};
use node::RowPage;
use shipping::freight::chips::ALERT_CHIPS;
use std::collections::BTreeSet;
use systems::{Status as _, is_status_name};
use trade::consumers::types::ParcelStage;
use trade::orders::roles::{BUSINESS, CHIPS, CONSUMER};
use workspace::query::list_types::{ListQuery, Table};

/// The chips that a page counts only while a row has them.
fn occasional_chips(table: Table) -> Vec<&'static str> {
    match table {
        Table::Orders => [&CHIPS[..], &[BUSINESS, CONSUMER]].concat(),
        Table::Shipments => ALERT_CHIPS.to_vec(),
        _ => Vec::new(),
    }
}

/// Refuses a chip that is neither a filter of the list nor a status.
pub(super) fn check(list: &ListQuery, page: &RowPage) -> Result<()> {
    let chip = list.chip.as_str();
    let mut filters = BTreeSet::from_iter(page.chips.keys().map(String::as_str));
    filters.extend(occasional_chips(list.table));
    if chip.is_empty() || filters.contains(chip) || is_status_name(chip) || ParcelStage::has_name(chip) {
        return Ok(());
    }
    Err(ErrorCode::ListUnknownChip
        .at("chip")
        .with("value", chip)
        .with("expected", Vec::from_iter(filters).join(", ")))
}
