//! Puts on Home the returns that were booked without knowing of a colleague's work on the same order.
//!
//! Nothing is dropped unasked: only a person knows whether two equal refunds were paid once or twice.

use super::returns::{as_sent, booked};
use super::types::ParcelReturn;
use base::error::Result;
use ledger::{Hash, Subject};
use std::collections::BTreeSet;
use systems::Payload;
use trade::consumers::derive::{derived_order, is_consumer_order};
use trade::consumers::types::ConsumerOrder;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;
use workspace::records::private::find_record;
use workspace::records::subjects::parse_payload;

/// The shipments out of which a return has taken goods.
fn sources(pending: &PendingView<'_>, entry: &ParcelReturn) -> Result<BTreeSet<Subject>> {
    let mut shipments = BTreeSet::new();
    for id in &entry.records {
        let record = find_record(pending.workspace, id)?;
        if let Some(Payload::Packed(packed)) = record.as_ref().and_then(parse_payload) {
            shipments.extend(packed.total_contents().filter_map(|content| content.received_in));
        }
    }
    Ok(shipments)
}

/// Whether returned goods are still in the shipment by which they left, as a colleague has named their lot meanwhile.
fn lacks_goods(pending: &PendingView<'_>, order: &ConsumerOrder, entry: &ParcelReturn) -> Result<bool> {
    let taken_from = sources(pending, entry)?;
    for returned in &entry.lines {
        let sent = as_sent(pending, order, returned.line)?;
        if sent.shipment.is_some_and(|shipment| !taken_from.contains(&shipment)) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether two returns have the same position in the order's list, so that neither author knew of the other's return.
fn were_made_apart(returns: &[(Hash, ParcelReturn)]) -> bool {
    let mut seen = BTreeSet::new();
    returns
        .iter()
        .filter_map(|(_, entry)| entry.position)
        .any(|position| !seen.insert(position))
}

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    // This is checked only on an alliance ledger, which several computers write to.
    if !derivation.workspace.is_alliance() || !is_consumer_order(derivation) {
        return Ok(());
    }
    let Some(order) = derived_order(derivation)? else {
        return Ok(());
    };
    if order.paid_sale().refunded_here == 0 && order.histories.iter().all(|line| line.returned == 0) {
        return Ok(());
    }
    let returns = booked(derivation.pending, &order.order)?;
    if were_made_apart(&returns) {
        derivation.add_task(HomeColumn::Now, home_entry("parcel-returned-twice", None, None, &[]));
        return Ok(());
    }
    for (_, entry) in &returns {
        if lacks_goods(derivation.pending, &order, entry)? {
            derivation.add_task(HomeColumn::Now, home_entry("parcel-return-incomplete", None, None, &[]));
            break;
        }
    }
    Ok(())
}
