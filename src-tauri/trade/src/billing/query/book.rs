//! Reads an order with all its invoices in one pass over its records.

use super::invoice::{AnnotatedPayments, annotated_payments, build_sheet};
use super::view_and_records;
use crate::billing::types::{Billed, InvoiceSheet};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::{Party, Subject};
use node::RowQuery;
use systems::shared::goods::PartyRef;
use systems::view::{OrderView, Row};
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::names::resolve;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::reads::is_unreadable;
use workspace::records::subjects::{creating_record, parse_payload};

/// An order with its invoices.
pub struct OrderBook {
    pub subject: Subject,
    pub view: OrderView,
    /// Oldest first, without bank accounts.
    pub invoices: Vec<InvoiceSheet>,
}

impl OrderBook {
    /// `None` if the subject is no order that we read.
    pub fn find(pending: &PendingView<'_>, order: &Subject) -> Result<Option<Self>> {
        Self::find_if(pending, order, |_| true)
    }

    /// Like [`Self::find`], but reads no private field of an order that is not wanted.
    pub(crate) fn find_if(
        pending: &PendingView<'_>,
        order: &Subject,
        is_wanted: impl Fn(&OrderView) -> bool,
    ) -> Result<Option<Self>> {
        let Some((view, records)) = order_records(pending, order)?.filter(|(view, _)| is_wanted(view)) else {
            return Ok(None);
        };
        let invoices = view.invoices.iter().map(|one| build_sheet(pending, one, &records));
        Ok(Some(Self {
            subject: order.clone(),
            invoices: invoices.collect::<Result<_>>()?,
            view,
        }))
    }

    pub fn read(pending: &PendingView<'_>, order: &Subject) -> Result<Self> {
        Self::find(pending, order)?.ok_or_else(|| ErrorCode::UnknownSubject.with("value", order))
    }

    /// The invoices for a shipment's goods that are not wholly credited. One that names no shipment counts if the
    /// order has no other.
    pub(crate) fn invoices_of<'a>(&'a self, shipment: &'a str) -> impl Iterator<Item = &'a InvoiceSheet> {
        self.invoices.iter().filter(move |sheet| {
            let named = sheet.billed.as_ref().and_then(|billed| billed.shipment.as_deref());
            !sheet.cancelled && named.map_or(self.view.shipments.len() == 1, |named| named == shipment)
        })
    }
}

/// What an invoice bills, with the sign 1, and what its credit notes take back, with −1.
pub(crate) fn signed_parts(sheet: &InvoiceSheet) -> impl Iterator<Item = (i64, &Billed)> {
    let credited = sheet.credit_notes.iter().map(|note| (-1, &note.credited));
    sheet.billed.iter().map(|billed| (1, billed)).chain(credited)
}

/// The deposits that the seller has recorded in this currency.
pub(super) fn deposits_of(pending: &PendingView<'_>, order: &OrderView, currency: &str) -> Result<AnnotatedPayments> {
    match &order.seller {
        PartyRef::Party(seller) => annotated_payments(pending, seller, &parse_subject(&order.subject)?, currency),
        PartyRef::Partner(_) => Ok(AnnotatedPayments::default()),
    }
}

pub(super) fn order_records(
    pending: &PendingView<'_>,
    order: &Subject,
) -> Result<Option<(OrderView, Vec<DecodedRecord>)>> {
    Ok(match view_and_records(pending, order)? {
        Some((View::Order(view), records)) => Some((view, records)),
        _ => None,
    })
}

/// The rows of one type that a party has created, newest first, unconfirmed ones included.
pub(crate) fn rows_by(workspace: &Workspace, subject_type: &str, by: &Party) -> Result<Vec<Row>> {
    let query = RowQuery {
        type_filter: vec![subject_type.to_owned()],
        by: by.to_string(),
        reader: Some(workspace.party()),
        sort: "at".to_owned(),
        descending: true,
        limit: u32::MAX,
        ..RowQuery::default()
    };
    Ok(workspace.node.with_outbox(|tables| tables.rows(&query))?.rows)
}

/// An order's seller and buyer. If its state is damaged its first record tells, so that other customers are unaffected.
fn sides_of(pending: &PendingView<'_>, order: &Subject) -> Result<Option<(PartyRef, PartyRef)>> {
    let error = match pending.try_state(order) {
        Err(error) if is_unreadable(&error) => error,
        state => {
            return Ok(match state?.as_deref() {
                Some(State::Order(order)) => Some((order.seller.clone(), order.buyer.clone())),
                _ => None,
            });
        }
    };
    let Some(first) = creating_record(pending.workspace, order)? else {
        return Err(error);
    };
    let author = PartyRef::Party(*first.party());
    Ok(Some(match parse_payload(&first) {
        Some(Payload::OrderEntered(entered)) => (entered.seller, entered.buyer),
        Some(Payload::QuotationIssued(quotation)) => (author, quotation.buyer),
        Some(Payload::Ordered(ordered)) => (PartyRef::Party(ordered.seller), author),
        Some(Payload::Enquired(enquiry)) => (PartyRef::Party(enquiry.seller), author),
        _ => return Err(error),
    }))
}

/// The rows of all orders between a seller and a buyer, most recently changed first.
pub fn orders_between(pending: &PendingView<'_>, seller: &Party, buyer: &PartyRef) -> Result<Vec<Row>> {
    let (workspace, buyer) = (pending.workspace, resolve(pending.workspace, buyer)?);
    let mut rows = rows_by(workspace, "order", seller)?;
    if let PartyRef::Party(buyer) = &buyer
        && buyer != seller
    {
        rows.extend(rows_by(workspace, "order", buyer)?);
    }
    let (mut resolved, mut found) = (std::collections::BTreeMap::new(), Vec::new());
    for row in rows {
        let Some((sold_by, sold_to)) = sides_of(pending, &parse_subject(&row.subject)?)? else {
            continue;
        };
        // A partner can stand for a party, but not for another partner.
        if matches!(buyer, PartyRef::Party(_)) && !resolved.contains_key(&sold_to) {
            resolved.insert(sold_to.clone(), resolve(workspace, &sold_to)?);
        }
        if sold_by == PartyRef::Party(*seller) && *resolved.get(&sold_to).unwrap_or(&sold_to) == buyer {
            found.push(row);
        }
    }
    found.sort_by(|left, right| right.at.cmp(&left.at));
    Ok(found)
}
