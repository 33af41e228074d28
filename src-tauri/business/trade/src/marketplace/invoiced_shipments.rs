//! Finds the shipments of an order that an invoice certainly does not bill.

use super::cargo::fill_packed_quantities;
use crate::billing::query::read_invoice;
use base::error::Result;
use ledger::Subject;
use systems::view::OrderView;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;

/// The shipments that the invoice does not name. Empty unless we can read its lines and the named shipments hold all
/// the billed goods, because otherwise any shipment may bring the rest.
pub fn others(pending: &PendingView<'_>, invoice: &Subject, order: &OrderView) -> Result<Vec<Subject>> {
    if order.shipments.len() < 2 {
        return Ok(Vec::new());
    }
    let sheet = if_on_this_device(read_invoice(pending, invoice))?;
    let part = sheet.and_then(|sheet| sheet.billed?.part_of(&order.subject));
    let Some(part) = part.filter(|part| !part.shipments.is_empty()) else {
        return Ok(Vec::new());
    };
    let mut order = order.clone();
    if if_on_this_device(fill_packed_quantities(pending.workspace, &mut order))?.is_none() {
        return Ok(Vec::new());
    }
    let (named, others): (Vec<_>, Vec<_>) = order
        .shipments
        .iter()
        .partition(|shipment| part.names(&shipment.subject));
    for (index, line) in order.lines.iter().enumerate() {
        let unit = line.ordered.unit;
        let priced = part.calculation.lines.iter();
        let billed = priced
            .filter(|priced| priced.product == line.product)
            .map(|priced| priced.quantity.millionths_in(unit))
            .fold(0, i64::saturating_add);
        let held = named
            .iter()
            .filter_map(|shipment| shipment.holds.get(index))
            .map(|quantity| quantity.millionths_in(unit))
            .fold(0, i64::saturating_add);
        if held < billed {
            return Ok(Vec::new());
        }
    }
    Ok(others.into_iter().map(|other| other.subject.clone()).collect())
}
