//! Builds the [`Consignment`] of an order, an invoice or a shipment from the ledger and the private fields that we read.

mod goods;
mod invoice;
mod order;
mod shipment;

pub(crate) use crate::pdf::trade::Consignment;
pub(crate) use invoice::{of_credit_note, of_invoice};
pub(crate) use order::{OrderHistory, of_order, terms_of};
pub(crate) use shipment::{of_invoiced_goods, of_shipment};

use super::pending::PendingView;
use super::{amendment, names};
use crate::api::View;
use crate::core::workspace::Workspace;
use crate::error::Result;
use crate::pdf::Letterhead;
use ledger::Time;
use systems::shared::goods::PartyRef;
use systems::view::PartyView;

/// A firm's letterhead as of the time a document was issued, or as it is now. An address that was added since is shown.
pub(crate) fn letterhead(workspace: &Workspace, who: &PartyRef, issued: Option<Time>) -> Result<Letterhead> {
    let subject = names::subject_of(who);
    let profile = |view: Option<View>| match view {
        Some(View::Party(PartyView { profile, .. }) | View::Partner(PartyView { profile, .. })) => Some(profile),
        _ => None,
    };
    let Some(current) = profile(PendingView::new(workspace).view_with_outbox(&subject)?) else {
        return Ok(Letterhead {
            name: names::display_name(workspace, who)?,
            ..Letterhead::default()
        });
    };
    let then = issued.map(|_| amendment::view_at(workspace, &subject, issued));
    let then = profile(then.transpose()?.flatten()).unwrap_or_else(|| current.clone());
    Ok(Letterhead {
        name: then.name,
        address: then.address.or(current.address),
        country: then.country,
        identifiers: then.identifiers,
    })
}
