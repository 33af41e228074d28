//! Builds the [`Consignment`] of an order, an invoice or a shipment from the ledger and the private fields that we read.

pub mod carried;
mod goods;
mod invoice;
pub(crate) mod order;
mod shipment;
pub mod values;

pub(super) use invoice::{of_credit_note, of_invoice, supply_days, terms_of_invoice};
pub(crate) use order::of_order;
pub use shipment::of_shipment;

use super::render::consignment::Consignment;
use crate::orders::letterhead::letterhead;
use base::convert::parse_subject;
use base::error::Result;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Names firms and products as they are now.
pub(super) fn use_present_names(workspace: &Workspace, trade: &mut Consignment) -> Result<()> {
    if let Some([seller, buyer]) = &trade.sides {
        trade.seller = letterhead(workspace, seller, None)?;
        trade.buyer = letterhead(workspace, &names::survivor(workspace, buyer)?, None)?;
    }
    if let Some(consignee) = &trade.consignee_id {
        trade.consignee = Some(letterhead(workspace, &names::survivor(workspace, consignee)?, None)?);
    }
    for line in &mut trade.lines {
        if let Some(name) = line.present_name.take() {
            line.name = name;
        }
    }
    Ok(())
}

/// The owner-assigned number of a subject.
pub fn subject_number(subject: &str) -> Result<String> {
    Ok(systems::view::Row::from_subject(&parse_subject(subject)?).number)
}
