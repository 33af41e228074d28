//! Reads an order with all its invoices in one pass over its records.

use super::forgone::forgone_parts;
use super::invoice::{AnnotatedPayments, annotated_payments, build_sheet};
use super::return_shipments::GoodsBack;
use super::view_and_records;
use crate::billing::entries::{Entry, EntryKind, of_transfer};
use crate::billing::types::{BilledPart, InvoiceSheet, OrderBalance};
use crate::orders::opening::OpeningQuantities;
use crate::orders::query::order_calculation;
use crate::pricing::{Calculation, Part};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::rc::Rc;
use systems::marketplace::view::OrderLineView;
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::reads::is_unreadable;
use workspace::records::subjects::{creating_record, parse_payload};

/// An order with its invoices.
pub struct OrderBook {
    pub subject: Subject,
    pub view: OrderView,
    /// Oldest first, without bank accounts.
    pub invoices: Vec<InvoiceSheet>,
    /// The goods that the customer has sent back, if any.
    pub(crate) back: Option<GoodsBack>,
    /// What final credit notes have taken back.
    pub(super) forgone: Vec<BilledPart>,
    pub(crate) opening: OpeningQuantities,
    /// What was invoiced before the order was imported, at its prices.
    pub(crate) invoiced_before: Option<BilledPart>,
}

/// Values what was invoiced before the order was imported; `None` if nothing was, or we do not read the prices.
fn invoiced_before(workspace: &Workspace, view: &OrderView, opening: &OpeningQuantities) -> Result<Option<BilledPart>> {
    if opening.lines.iter().all(|line| line.invoiced.value == 0) {
        return Ok(None);
    }
    let Some(whole) = order_calculation(workspace, view)? else {
        return Ok(None);
    };
    let is_whole = |line: &OrderLineView| Some(opening.invoiced(&line.product)) >= line.ordered.millionths();
    let calculation = whole.part(Part {
        quantities: &whole.spread(|product| opening.invoiced(product), &[]),
        // If no invoice is to follow, the earlier ones have billed all the fees.
        is_last: view.closed || view.lines.iter().all(is_whole),
        ..Part::default()
    })?;
    Ok(Some(BilledPart {
        calculation,
        ..BilledPart::default()
    }))
}

impl OrderBook {
    /// `None` if the subject is no order that we read.
    pub fn find(pending: &PendingView<'_>, order: &Subject) -> Result<Option<Self>> {
        let found = order_records(pending, order)?;
        found
            .map(|(view, records)| Self::build(pending, order, view, &records))
            .transpose()
    }

    /// The book of the order that is being derived. It is built once and shared by all systems.
    pub(crate) fn derived(
        derivation: &Derivation<'_>,
        view: &OrderView,
        records: &[DecodedRecord],
    ) -> Result<Rc<Self>> {
        derivation.read_once(|| Self::build(derivation.pending, derivation.subject, view.clone(), records).map(Rc::new))
    }

    pub(crate) fn build(
        pending: &PendingView<'_>,
        order: &Subject,
        view: OrderView,
        records: &[DecodedRecord],
    ) -> Result<Self> {
        let invoices = view
            .invoices
            .iter()
            .map(|invoice| build_sheet(pending, invoice, records));
        let opening = OpeningQuantities::of(pending.workspace, &view)?;
        let mut book = Self {
            invoiced_before: invoiced_before(pending.workspace, &view, &opening)?,
            opening,
            subject: order.clone(),
            invoices: invoices.collect::<Result<_>>()?,
            back: GoodsBack::find(pending, &view)?,
            forgone: Vec::new(),
            view,
        };
        book.forgone = forgone_parts(pending.workspace, &book, records)?;
        Ok(book)
    }

    pub fn read(pending: &PendingView<'_>, order: &Subject) -> Result<Self> {
        Self::find(pending, order)?.ok_or_else(|| ErrorCode::UnknownSubject.with("value", order))
    }

    /// The invoices for a shipment's goods that are not wholly credited. One that names no shipment counts if the
    /// order has no other.
    pub(crate) fn invoices_of<'a>(&'a self, shipment: &'a Subject) -> impl Iterator<Item = &'a InvoiceSheet> {
        self.invoices.iter().filter(move |sheet| {
            let part = sheet.billed.as_ref().and_then(|billed| billed.part_of(&self.subject));
            let named = part.filter(|part| !part.shipments.is_empty());
            !sheet.cancelled && named.map_or(self.view.shipments.len() == 1, |part| part.names(shipment))
        })
    }

    pub(crate) fn has_invoice_for(&self, shipment: &Subject) -> bool {
        self.invoices_of(shipment).next().is_some()
    }

    /// All that no further invoice may bill: [`Self::parts`], what final credit notes have taken back, and what was
    /// invoiced before the order was imported.
    pub(crate) fn settled_parts(&self) -> Vec<(i64, BilledPart)> {
        let mut parts = self.parts();
        for part in self.forgone.iter().chain(&self.invoiced_before) {
            parts.push((1, part.clone()));
        }
        parts
    }

    /// The [`signed_parts`] of all its invoices.
    pub fn parts(&self) -> Vec<(i64, BilledPart)> {
        self.invoices
            .iter()
            .flat_map(|sheet| signed_parts(sheet, &self.subject))
            .collect()
    }
}

/// What an invoice bills of an order, with the sign 1, and what its credit notes take back, with −1.
pub fn signed_parts<'a>(sheet: &'a InvoiceSheet, order: &'a Subject) -> impl Iterator<Item = (i64, BilledPart)> + 'a {
    signed_parts_named(sheet, order.as_str())
}

/// [`signed_parts`] for an order's subject as text, which is empty if the invoice has no order.
pub(crate) fn signed_parts_named<'a>(
    sheet: &'a InvoiceSheet,
    order: &'a str,
) -> impl Iterator<Item = (i64, BilledPart)> + 'a {
    let credited = sheet.credit_notes.iter().map(|note| (-1, &note.credited));
    let documents = sheet.billed.iter().map(|billed| (1, billed)).chain(credited);
    documents.filter_map(move |(sign, billed)| Some((sign, billed.part_named(order)?)))
}

pub(crate) fn calculations(parts: &[(i64, BilledPart)]) -> Vec<(i64, &Calculation)> {
    parts.iter().map(|(sign, part)| (*sign, &part.calculation)).collect()
}

/// The deposits that the seller has recorded in this currency.
pub(super) fn deposits_of(pending: &PendingView<'_>, order: &OrderView, currency: &str) -> Result<AnnotatedPayments> {
    match &order.seller {
        PartyRef::Party(seller) => annotated_payments(pending, seller, &order.subject, currency),
        // A seller without a key signs no records.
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

/// An order's seller and buyer. If its state is damaged its first record tells, so that other customers are unaffected.
pub(crate) fn sides_of(pending: &PendingView<'_>, order: &Subject) -> Result<Option<(PartyRef, PartyRef)>> {
    let error = match pending.state(order) {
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

/// The deposits of an order and their use by its invoices.
pub(crate) fn of_deposits(balance: &OrderBalance, book: &OrderBook) -> Vec<Entry> {
    let mut entries = Vec::new();
    for line in &balance.deposits {
        entries.extend(of_transfer(EntryKind::Deposit, line));
    }
    let recorded: i64 = entries.iter().filter_map(|entry| entry.amount).sum();
    // The rest was settled under the order's contract.
    entries.push(EntryKind::Deposit.summary(Some(-balance.deposit_received - recorded)));
    for sheet in &book.invoices {
        let credited = sheet.credit_notes.iter().map(|note| (-1, &note.record, &note.credited));
        let invoiced = sheet.billed.iter().map(|billed| (1, &sheet.record, billed));
        for (sign, record, billed) in invoiced.chain(credited) {
            let used = billed.part_of(&book.subject).map_or(0, |part| part.deposit);
            entries.push(EntryKind::DepositUse.entry(record, &billed.day, sign * used));
        }
    }
    if balance.is_incomplete.is_some() {
        entries.push(EntryKind::Deposit.summary(None));
    }
    entries
}
