//! Previews the effects of signing a record about listings, certificates, orders or invoices.
//!
//! An effect is a sentence that the review shows before signing, such as what an order binds the buyer to pay.

use super::unread_amount::prices_record;
use base::convert::parse_party;
use base::error::Result;
use ledger::{Party, Record, Subject, Time};
use print::values;
use systems::Payload;
use systems::marketplace::records::{Change, InvoiceAnswered, Invoiced, Ordered, ReturnClosed};
use systems::shared::goods::PartyRef;
use workspace::hooks::effects::{
    effect_message, entered_prices, invoice_amount, load_order, order_total, order_total_by_subject,
    past_delivery_warning, prices_total,
};
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::view_types::View;
use workspace::records::compose::PrivateValues;
use workspace::records::private::find_record;
use workspace::records::subjects::creating_record;
use workspace::signing::types::SigningEffect;

/// The record that holds the private amount to which the signer of this payload agrees, such as an accepted quotation.
pub(super) fn agreed_amount(workspace: &Workspace, payload: &Payload) -> Result<Option<Record>> {
    Ok(match payload {
        Payload::Ordered(record) => record.quotation.map_or(Ok(None), |id| find_record(workspace, &id))?,
        Payload::OrderAccepted(record) => prices_record(workspace, &record.order)?,
        Payload::OrderConfirmed(record) => prices_record(workspace, &record.order)?,
        Payload::ChangeAnswered(record) if matches!(record.agreed, Some(Change::Lines(_))) => {
            find_record(workspace, &record.offer)?
        }
        Payload::InvoiceAnswered(record) if record.owed => creating_record(workspace, &record.invoice)?,
        _ => None,
    })
}

/// What the review says about signing a marketplace record.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let SigningContext {
        workspace,
        us,
        payload,
        private,
    } = *signing;
    match payload {
        Payload::CertificateRevoked(_) => Ok(vec![effect_message("consequence.backing-ends", [])]),
        Payload::Quoted(record) => Ok(Vec::from_iter(past_delivery_warning(workspace, record.delivery.by))),
        Payload::QuotationIssued(record) => Ok(Vec::from_iter(past_delivery_warning(workspace, record.delivery.by))),
        Payload::Ordered(record) => preview_order(workspace, us, record, private),
        Payload::OrderAccepted(record) => preview_acceptance(workspace, &record.order),
        Payload::Invoiced(record) => {
            let mut effects = preview_further_invoice(workspace, record)?;
            effects.extend(fapiao_notice(workspace, record)?);
            Ok(effects)
        }
        Payload::InvoiceAnswered(record) if record.owed => preview_invoice_acknowledgement(workspace, record),
        Payload::ReturnClosed(record) if record.refund.0 > 0 => preview_refund(workspace, us, record),
        _ => Ok(Vec::new()),
    }
}

/// Says what an order binds the buyer to pay: by the prices being entered, or else by the accepted quotation.
fn preview_order(
    workspace: &Workspace,
    us: &Party,
    record: &Ordered,
    private: Option<&PrivateValues>,
) -> Result<Vec<SigningEffect>> {
    let amount = match (entered_prices(private), record.subject(us)) {
        (Some(prices), _) => Some(prices_total(prices)),
        (None, Ok(subject)) => order_total_by_subject(workspace, &subject)?,
        _ => None,
    };
    let party = names::display_name(workspace, &PartyRef::Party(record.seller))?;
    let binds = amount.map(|amount| {
        let amount = values::money(&amount);
        effect_message("consequence.order-binds", [("party", party), ("amount", amount)])
    });
    let late = past_delivery_warning(workspace, record.delivery.by);
    Ok(binds.into_iter().chain(late).collect())
}

/// Tells the seller where and by when it must deliver, what it earns, and whether that day has passed.
fn preview_acceptance(workspace: &Workspace, subject: &Subject) -> Result<Vec<SigningEffect>> {
    let Some(order) = load_order(workspace, subject)? else {
        return Ok(Vec::new());
    };
    let delivers = order.delivery.as_ref().map(|delivery| {
        let place = values::place(&delivery.place);
        effect_message("consequence.order-delivers", [("place", place)]).with_value("by", delivery.by)
    });
    let party = names::display_name(workspace, &order.buyer)?;
    let earns = order_total(workspace, &order)?.map(|amount| {
        let amount = values::money(&amount);
        effect_message("consequence.order-earns", [("party", party), ("amount", amount)])
    });
    let late = order
        .delivery
        .and_then(|delivery| past_delivery_warning(workspace, delivery.by));
    Ok(delivers.into_iter().chain(earns).chain(late).collect())
}

/// Names the order's earlier invoices, so that nothing is invoiced twice unnoticed.
fn preview_further_invoice(workspace: &Workspace, record: &Invoiced) -> Result<Vec<SigningEffect>> {
    let mut numbers = Vec::new();
    for order in record.orders() {
        for earlier in load_order(workspace, order)?
            .into_iter()
            .flat_map(|order| order.invoices)
        {
            if !numbers.contains(&earlier.number) {
                numbers.push(earlier.number);
            }
        }
    }
    if numbers.is_empty() {
        return Ok(Vec::new());
    }
    let effect = effect_message("consequence.invoiced-before", []).with_value("numbers", numbers.join(", "));
    Ok(vec![effect])
}

/// Within China only a fapiao from the tax authority's system counts as a tax invoice.
fn fapiao_notice(workspace: &Workspace, record: &Invoiced) -> Result<Option<SigningEffect>> {
    // An invoice that names no buyer is for the firm that placed its order.
    let orderer = record.order.as_ref().and_then(Subject::owner).map(PartyRef::Party);
    // An opening invoice was issued before the firm used this ledger, so the notice would come too late.
    let Some(buyer) = record.buyer.clone().or(orderer).filter(|_| record.opening.is_none()) else {
        return Ok(None);
    };
    for side in [PartyRef::Party(workspace.party()), buyer] {
        if names::row(workspace, &names::subject_of(&side))?.country.as_deref() != Some("CN") {
            return Ok(None);
        }
    }
    Ok(Some(effect_message("consequence.fapiao", [])))
}

/// Tells the buyer what it admits to owe, by when and to whom: the lender if the invoice has one, or else the seller.
fn preview_invoice_acknowledgement(workspace: &Workspace, record: &InvoiceAnswered) -> Result<Vec<SigningEffect>> {
    let Some(View::Invoice(invoice)) = workspace.pending().view(&record.invoice)? else {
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
        effect_message("consequence.invoice-owed", arguments).with_value("by", by),
    ])
}

/// Tells the seller what a refund does not do: restock goods without a return shipment, or credit an invoice.
fn preview_refund(workspace: &Workspace, us: &Party, record: &ReturnClosed) -> Result<Vec<SigningEffect>> {
    let Some(order) = load_order(workspace, &record.order)?.filter(|order| order.seller == PartyRef::Party(*us)) else {
        return Ok(Vec::new());
    };
    let mut effects = Vec::new();
    if record.shipment.is_none() {
        effects.push(effect_message("consequence.return-stock", []));
    }
    if !order.invoices.is_empty() {
        effects.push(effect_message("consequence.return-credit", []));
    }
    Ok(effects)
}
