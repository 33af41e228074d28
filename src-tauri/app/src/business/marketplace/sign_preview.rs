//! Previews the effects of placing or accepting an order and of acknowledging an invoice.

use crate::api::{SigningEffect, View};
use crate::business::effects::{
    effect_message, entered_prices, invoice_amount, load_order, order_total, order_total_by_subject, prices_total,
};
use crate::business::parse_party;
use crate::core::workspace::Workspace;
use crate::error::UserError;
use crate::features::detail;
use crate::pdf::values;
use crate::query::names;
use crate::records::compose::PrivateValues;
use ledger::{Party, Subject, Time};
use systems::Payload;
use systems::marketplace::records::{InvoiceAnswered, Ordered};
use systems::shared::goods::PartyRef;

pub(crate) fn preview_effects(
    workspace: &Workspace,
    us: &Party,
    payload: &Payload,
    private: Option<&PrivateValues>,
) -> Result<Vec<SigningEffect>, UserError> {
    match payload {
        Payload::Ordered(record) => preview_order(workspace, us, record, private),
        Payload::OrderAccepted(record) => preview_acceptance(workspace, &record.order),
        Payload::InvoiceAnswered(record) if record.owed => preview_invoice_acknowledgement(workspace, record),
        _ => Ok(Vec::new()),
    }
}

/// Uses the prices being entered, or else those of the accepted quotation.
fn preview_order(
    workspace: &Workspace,
    us: &Party,
    record: &Ordered,
    private: Option<&PrivateValues>,
) -> Result<Vec<SigningEffect>, UserError> {
    let amount = match (entered_prices(private), Subject::owned("order", us, &record.number)) {
        (Some(prices), _) => Some(prices_total(prices)),
        (None, Ok(subject)) => order_total_by_subject(workspace, &subject)?,
        _ => None,
    };
    let party = names::display_name(workspace, &PartyRef::Party(record.seller))?;
    let binds = amount.map(|amount| {
        let amount = values::money(&amount);
        effect_message("consequence.order-binds", [("party", party), ("amount", amount)])
    });
    Ok(binds.into_iter().collect())
}

fn preview_acceptance(workspace: &Workspace, subject: &Subject) -> Result<Vec<SigningEffect>, UserError> {
    let Some(order) = load_order(workspace, subject)? else {
        return Ok(Vec::new());
    };
    let delivers = order.delivery.as_ref().map(|delivery| {
        let place = values::place(&delivery.place);
        effect_message("consequence.order-delivers", [("place", place)]).with_time("by", delivery.by)
    });
    let party = names::display_name(workspace, &order.buyer)?;
    let earns = order_total(workspace, &order)?.map(|amount| {
        let amount = values::money(&amount);
        effect_message("consequence.order-earns", [("party", party), ("amount", amount)])
    });
    Ok(delivers.into_iter().chain(earns).collect())
}

fn preview_invoice_acknowledgement(
    workspace: &Workspace,
    record: &InvoiceAnswered,
) -> Result<Vec<SigningEffect>, UserError> {
    let Some(View::Invoice(invoice)) = detail::view_with_pending(workspace, &record.invoice)? else {
        return Ok(Vec::new());
    };
    let amount = invoice_amount(workspace, &invoice)?;
    let payee = parse_party(invoice.lender.as_ref().unwrap_or(&invoice.seller));
    let (Some(amount), Some(payee), Ok(by)) = (amount, payee, invoice.due.parse::<Time>()) else {
        return Ok(Vec::new());
    };
    let arguments = [
        ("party", names::display_name(workspace, &payee)?),
        ("amount", values::money(&amount)),
    ];
    Ok(vec![
        effect_message("consequence.invoice-owed", arguments).with_time("by", by),
    ])
}
