//! Tells the shipments that an invoice bills from the others of its order.

use super::cargo::fill_packed_quantities;
use crate::billing::query::read_invoice;
use base::error::Result;
use ledger::Subject;
use systems::view::OrderView;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;

/// None unless we read the invoice's lines and the shipments that it names hold them all: any other may bring the rest.
pub fn others(pending: &PendingView<'_>, invoice: &Subject, order: &OrderView) -> Result<Vec<Subject>> {
    if order.shipments.len() < 2 {
        return Ok(Vec::new());
    }
    let sheet = if_here(read_invoice(pending, invoice))?;
    let part = sheet.and_then(|sheet| sheet.billed?.part_of(&order.subject));
    let Some(part) = part.filter(|part| !part.shipments.is_empty()) else {
        return Ok(Vec::new());
    };
    let mut order = order.clone();
    if if_here(fill_packed_quantities(pending.workspace, &mut order))?.is_none() {
        return Ok(Vec::new());
    }
    let (named, others): (Vec<_>, Vec<_>) = order.shipments.iter().partition(|one| part.names(&one.subject));
    for (index, line) in order.lines.iter().enumerate() {
        let unit = line.ordered.unit;
        let billed = part.calculation.lines.iter().filter(|one| one.product == line.product);
        let billed = billed
            .map(|one| one.quantity.millionths_in(unit))
            .fold(0, i64::saturating_add);
        let held = named.iter().filter_map(|one| one.holds.get(index));
        if held.map(|one| one.millionths_in(unit)).fold(0, i64::saturating_add) < billed {
            return Ok(Vec::new());
        }
    }
    Ok(others.into_iter().map(|one| one.subject.clone()).collect())
}
