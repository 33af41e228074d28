//! To what an order binds, and the word that an invoice is owed.

use crate::call::{Consequence, View};
use crate::compose::Private;
use crate::error::UserError;
use crate::firm::Firm;
use crate::papers::values;
use crate::rooms::follows::{billed, line, order, price, total, typed, worth};
use crate::rooms::who;
use crate::{detail, names};
use ledger::{Party, Subject, Time};
use systems::Payload;
use systems::marketplace::records::{InvoiceAnswered, Ordered};
use systems::shared::goods::Who;

pub(crate) fn follows(
    firm: &Firm,
    us: &Party,
    payload: &Payload,
    private: Option<&Private>,
) -> Result<Vec<Consequence>, UserError> {
    match payload {
        Payload::Ordered(record) => ordered(firm, us, record, private),
        Payload::OrderAccepted(record) => accepted(firm, &record.order),
        Payload::InvoiceAnswered(record) if record.owed => owed(firm, record),
        _ => Ok(Vec::new()),
    }
}

/// The prices are our own, or those of the quotation that is taken.
fn ordered(
    firm: &Firm,
    us: &Party,
    record: &Ordered,
    private: Option<&Private>,
) -> Result<Vec<Consequence>, UserError> {
    let amount = match (typed(private), Subject::owned("order", us, &record.number)) {
        (Some(prices), _) => Some(total(prices)),
        (None, Ok(subject)) => worth(firm, &subject)?,
        _ => None,
    };
    let party = names::who(firm, &Who::Party(record.seller))?;
    let binds = amount.map(|amount| {
        let amount = values::money(&amount);
        line("consequence.order-binds", [("party", party), ("amount", amount)])
    });
    Ok(binds.into_iter().collect())
}

fn accepted(firm: &Firm, subject: &Subject) -> Result<Vec<Consequence>, UserError> {
    let Some(order) = order(firm, subject)? else {
        return Ok(Vec::new());
    };
    let delivers = order.delivery.as_ref().map(|delivery| {
        let place = values::place(&delivery.place);
        line("consequence.order-delivers", [("place", place)]).at("by", delivery.by)
    });
    let party = names::who(firm, &order.buyer)?;
    let earns = price(firm, &order)?.map(|amount| {
        let amount = values::money(&amount);
        line("consequence.order-earns", [("party", party), ("amount", amount)])
    });
    Ok(delivers.into_iter().chain(earns).collect())
}

fn owed(firm: &Firm, record: &InvoiceAnswered) -> Result<Vec<Consequence>, UserError> {
    let Some(View::Invoice(invoice)) = detail::view_ahead(firm, &record.invoice)? else {
        return Ok(Vec::new());
    };
    let amount = billed(firm, &invoice)?;
    let payee = who(invoice.lender.as_ref().unwrap_or(&invoice.seller));
    let (Some(amount), Some(payee), Ok(by)) = (amount, payee, invoice.due.parse::<Time>()) else {
        return Ok(Vec::new());
    };
    let owed = [("party", names::who(firm, &payee)?), ("amount", values::money(&amount))];
    Ok(vec![line("consequence.invoice-owed", owed).at("by", by)])
}
