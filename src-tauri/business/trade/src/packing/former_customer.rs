//! Adds a task to Home for each shipment that is still addressed to the former customer of its order.
//!
//! Changing an order's customer leaves its shipments as they are, so the user has to correct each one's consignee.

use base::error::Result;
use systems::marketplace::records::Change;
use systems::view::{OrderView, Stage};
use systems::{Payload, State};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::query::names;
use workspace::query::timeline::DecodedRecord;
use workspace::read_model::Derivation;

fn changes_customer(record: &DecodedRecord) -> bool {
    matches!(&record.payload, Payload::ChangeAnswered(answer) if matches!(answer.agreed, Some(Change::Partner(_))))
}

pub(crate) fn remind(derivation: &Derivation<'_>, order: &OrderView, records: &[DecodedRecord]) -> Result<()> {
    // The goods may have gone to that firm on purpose, so the reminder ends once the order is dormant.
    if !records.iter().any(changes_customer) || derivation.is_dormant() {
        return Ok(());
    }
    let customer = names::resolve(derivation.workspace, &order.buyer)?;
    for tracked in &order.shipments {
        let subject = &tracked.subject;
        if let Some(State::Shipment(shipment)) = derivation.pending.state(subject)?.as_deref()
            && shipment.stage != Stage::Cancelled
            && names::resolve(derivation.workspace, &shipment.consignee)? != customer
        {
            let mut entry = home_entry(
                "former-customer",
                None,
                None,
                &[("shipment", names::number_of(subject))],
            );
            entry.subject = Some(tracked.subject.clone());
            derivation.add_task(HomeColumn::Now, entry);
        }
    }
    Ok(())
}
