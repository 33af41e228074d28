//! Numbers the shipment of a return after its order. The returns of `SO-7` are `SO-7-R1`, `SO-7-R2` and so on.

use base::error::Result;
use goods::supply_chain::foreign_keys::own_subject;
use ledger::Subject;
use systems::SubjectType;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;

/// Code points of an order's number that its return shipments repeat.
const STEM_CHARS: usize = 54;

/// The shipments that are numbered as returns of an order, and the next one. Two computers choose the same, so only one
/// of them books a return that both have entered.
pub fn numbered_after(workspace: &Workspace, order: &Subject) -> Result<(Vec<Subject>, Subject)> {
    let stem: String = number_of(order).chars().take(STEM_CHARS).collect();
    let mut used = Vec::new();
    loop {
        let shipment = own_subject(workspace, SubjectType::Shipment, &format!("{stem}-R{}", used.len() + 1))?;
        if workspace.pending().state(&shipment)?.is_none() {
            return Ok((used, shipment));
        }
        used.push(shipment);
    }
}

/// Whether [`numbered_after`] gives such a number.
pub fn is_return_number(number: &str) -> bool {
    number
        .rsplit_once("-R")
        .is_some_and(|(_, count)| count.parse::<u8>().is_ok())
}
