//! Builds the PDFs of a trade (quotation, order confirmation, invoice, packing list) from its views and readable
//! private fields.

mod goods;

use crate::api::View;
use crate::business::pdf_data::{PdfData, ShownFields, letterhead, letterhead_at, subject_number};
use crate::core::convert::{parse_party, parse_subject};
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result};
use crate::pdf::{Deal, Invoice, Letterhead, OrderConfirmation, PackingList, PdfContent, Quotation, Transport};
use crate::query::timeline::{self, DecodedRecord};
use crate::query::views;
use crate::records::private::{PRINTED_NOTE_FIELDS, printed_note, read_private_field};
use ledger::{Hash, Time};
use std::sync::Arc;
use systems::contracts::records::{Condition, Side};
use systems::logistics::view::ShipmentView;
use systems::marketplace::records::Delivery;
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::{LocalText, Quantity};
use systems::shared::money::{Bps, Money, Prices};
use systems::view::{self, InvoiceView, OrderView};
use systems::{Entry, Payload, State};

/// The given private field names plus those of the printed note.
fn with_note_fields(fields: &[&'static str]) -> Vec<&'static str> {
    [fields, &PRINTED_NOTE_FIELDS].concat()
}

/// Builds the PDF content of the seller's latest quotation.
pub(crate) fn quotation_pdf(workspace: &Workspace, order: &OrderView) -> Result<PdfData> {
    let history = order_history(workspace, order)?;
    let quoted = history.iter().rev().find_map(|history| match &history.payload {
        Payload::Quoted(one) => Some((&history.stored, &one.lines, &one.delivery, one.periods, one.until)),
        Payload::QuotationIssued(one) => Some((&history.stored, &one.lines, &one.delivery, one.periods, one.until)),
        _ => None,
    });
    let (stored, lines, delivery, periods, until) = quoted.ok_or(ErrorCode::PaperTooEarly)?;
    let record = stored.record.id();
    let lines = lines.iter().map(|line| (line.product.as_str(), &line.quantity));
    let mut deal = build_deal(workspace, order, lines.collect(), delivery, Some(&record), stored.time)?;
    deal.periods = periods;
    deal.note = printed_note(workspace, &record)?;
    Ok(PdfData {
        content: PdfContent::Quotation(Quotation {
            deal,
            at: stored.time,
            until,
        }),
        record: Some(record),
        source_records: vec![(record, with_note_fields(&["prices"]))],
    })
}

/// The records that made an order binding.
struct Agreement {
    /// The id and time of the ordering record.
    ordered: (Hash, Time),
    /// When the other side signed it.
    accepted: Option<Time>,
    /// All records that make up the agreement, oldest first.
    records: Vec<Hash>,
    /// The record that contains the prices.
    prices: Option<Hash>,
    /// Witnessed time of the newest record. Documents show products and parties as of this time.
    issued: Time,
}

impl Agreement {
    /// Derives the agreement from an order's history.
    fn from_history(order: &OrderView, history: &[DecodedRecord]) -> Result<Self> {
        let prices: Option<Hash> = order.prices.as_ref().and_then(|record| record.parse().ok());
        let (mut ordered, mut accepted, mut records) = (None, None, Vec::new());
        let mut issued = Time::MIN;
        for history in history {
            let (record, time) = (history.stored.record.id(), history.stored.time);
            match &history.payload {
                Payload::Ordered(_) | Payload::OrderEntered(_) => ordered = Some((record, time)),
                Payload::OrderAccepted(_) | Payload::OrderConfirmed(_) => accepted = Some(time),
                Payload::ChangeAnswered(answer) if answer.agreed.is_some() => {}
                _ if prices == Some(record) => {}
                _ => continue,
            }
            records.push(record);
            issued = time;
        }
        Ok(Self {
            ordered: ordered.ok_or(ErrorCode::PaperTooEarly)?,
            accepted,
            records,
            prices,
            issued,
        })
    }

    /// The private fields of each record that the PDF shows.
    fn shown_fields(&self, with_note: bool) -> ShownFields {
        let shown = |record: &Hash| {
            let note = (with_note && self.ordered.0 == *record).then_some(PRINTED_NOTE_FIELDS);
            let prices = (self.prices == Some(*record)).then_some("prices");
            let fields: Vec<&'static str> = note.into_iter().flatten().chain(prices).collect();
            (*record, fields)
        };
        self.records.iter().map(shown).collect()
    }
}

fn order_history(workspace: &Workspace, order: &OrderView) -> Result<Vec<DecodedRecord>> {
    timeline::history(workspace, &parse_subject(&order.subject)?)
}

/// An order's agreed terms and history as of record `last`, so that a reprinted invoice is identical. Transport data
/// stays current, because the invoice travels with the goods.
fn order_as_of(workspace: &Workspace, order: OrderView, last: &Hash) -> Result<(OrderView, Vec<DecodedRecord>)> {
    let (subject, mut history) = (parse_subject(&order.subject)?, order_history(workspace, &order)?);
    let index = history.iter().position(|history| history.stored.record.id() == *last);
    history.truncate(index.ok_or(ErrorCode::PaperTooEarly)? + 1);
    let mut state: Option<State> = None;
    for history in &history {
        state = Some(history.state_after(workspace, &subject, state.as_ref())?);
    }
    let then = Entry {
        state: Arc::new(state.ok_or(ErrorCode::PaperTooEarly)?),
        ..workspace.node.entry(&subject)?.ok_or(ErrorCode::PaperTooEarly)?
    };
    let committed: Vec<_> = history.iter().map(DecodedRecord::as_committed).collect();
    let then = view::order_view(&subject, &then, &committed, workspace.clock.now()).ok_or(ErrorCode::PaperTooEarly)?;
    let order = OrderView {
        lines: then.lines,
        delivery: then.delivery,
        periods: then.periods,
        prices: then.prices,
        ..order
    };
    Ok((order, history))
}

/// The terms of an order, with all agreed changes.
fn agreed_deal(workspace: &Workspace, order: &OrderView, agreement: &Agreement) -> Result<Deal> {
    let delivery = order.delivery.as_ref().ok_or(ErrorCode::PaperTooEarly)?;
    let lines = order.lines.iter().map(|line| (line.product.as_str(), &line.ordered));
    build_deal(
        workspace,
        order,
        lines.collect(),
        delivery,
        agreement.prices.as_ref(),
        agreement.issued,
    )
}

/// The agreed terms and their source records, for PDFs of subjects that depend on the order.
pub(crate) fn agreed_deal_with_sources(workspace: &Workspace, order: &OrderView) -> Result<(Deal, ShownFields)> {
    let agreement = Agreement::from_history(order, &order_history(workspace, order)?)?;
    Ok((
        agreed_deal(workspace, order, &agreement)?,
        agreement.shown_fields(false),
    ))
}

fn build_deal(
    workspace: &Workspace,
    order: &OrderView,
    lines: Vec<(&str, &Quantity)>,
    delivery: &Delivery,
    priced: Option<&Hash>,
    issued: Time,
) -> Result<Deal> {
    let prices = priced.map(|record| read_private_field::<Prices>(workspace, record, "prices"));
    // Ignore prices whose count does not match the lines.
    let prices = prices.transpose()?.flatten();
    let prices = prices.filter(|prices| prices.lines.len() == lines.len());
    Ok(Deal {
        number: order.number.clone(),
        seller: letterhead_at(workspace, &order.seller, Some(issued))?,
        buyer: letterhead_at(workspace, &order.buyer, Some(issued))?,
        goods: goods::order_lines(workspace, order, &lines, issued)?,
        delivery: delivery.clone(),
        periods: order.periods,
        prices,
        note: None,
    })
}

/// Builds the PDF content of an order confirmation.
pub(crate) fn confirmation_pdf(workspace: &Workspace, order: &OrderView) -> Result<PdfData> {
    if order.stage != OrderStage::Agreed {
        return Err(ErrorCode::PaperTooEarly.into());
    }
    let agreement = Agreement::from_history(order, &order_history(workspace, order)?)?;
    let mut deal = agreed_deal(workspace, order, &agreement)?;
    deal.note = printed_note(workspace, &agreement.ordered.0)?;
    Ok(PdfData {
        source_records: agreement.shown_fields(true),
        content: PdfContent::OrderConfirmation(OrderConfirmation {
            deal,
            ordered: agreement.ordered.1,
            accepted: agreement.accepted,
        }),
        record: None,
    })
}

/// Builds the PDF content of a commercial invoice, with the details that both customs authorities require.
pub(crate) fn invoice_pdf(workspace: &Workspace, invoice: &InvoiceView) -> Result<PdfData> {
    let Some(View::Order(order)) = views::load_view(workspace, &parse_subject(&invoice.order)?)? else {
        return Err(ErrorCode::PaperTooEarly.into());
    };
    let (Ok(record), Ok(at), Ok(due)) = (
        invoice.record.parse::<Hash>(),
        invoice.made.parse::<Time>(),
        invoice.due.parse::<Time>(),
    ) else {
        return Err(ErrorCode::PaperTooEarly.into());
    };
    let (order, history) = order_as_of(workspace, order, &record)?;
    let agreement = Agreement {
        issued: at,
        ..Agreement::from_history(&order, &history)?
    };
    let mut source_records = agreement.shown_fields(false);
    let mut deal = agreed_deal(workspace, &order, &agreement)?;
    deal.note = printed_note(workspace, &record)?;
    let amount = invoice_amount(workspace, invoice, &record, &mut source_records)?;
    let deducted = match (&deal.prices, &amount) {
        (Some(prices), Some(invoiced)) => {
            contract_deductions(workspace, &order, prices, (invoiced, at), &mut source_records)?
        }
        _ => Vec::new(),
    };
    let payee = pledge_payee(workspace, invoice, &mut source_records)?;
    let shipment = only_shipment(workspace, &order)?;
    let packages = shipment.as_ref().map(|shipment| shipment.packages.as_slice());
    let packages = packages.filter(|packages| !packages.is_empty());
    let elsewhere = shipment.as_ref().filter(|shipment| shipment.consignee != order.buyer);
    let consignee = elsewhere.map(|shipment| letterhead_at(workspace, &shipment.consignee, Some(at)));
    Ok(PdfData {
        content: PdfContent::Invoice(Invoice {
            number: invoice.number.clone(),
            deal,
            at,
            due,
            amount,
            deductions: deducted,
            contract: order.contract.as_deref().map(subject_number).transpose()?,
            payee,
            consignee: consignee.transpose()?,
            transport: shipment
                .as_ref()
                .map(|shipment| transport_details(workspace, shipment))
                .transpose()?,
            packages: packages.and_then(|packages| u32::try_from(packages.len()).ok()),
            gross_grams: packages.and_then(|packages| packages.iter().map(|package| package.gross_grams).sum()),
            statement_of_origin: None,
        }),
        record: None,
        source_records,
    })
}

/// The invoice amount. A lender cannot read it on the invoice and takes it from the seller's financing request.
fn invoice_amount(
    workspace: &Workspace,
    invoice: &InvoiceView,
    record: &Hash,
    source_records: &mut ShownFields,
) -> Result<Option<Money>> {
    source_records.push((*record, with_note_fields(&["amount"])));
    let amount = read_private_field(workspace, record, "amount")?;
    let Some(finance) = invoice.pledged.as_ref().filter(|_| amount.is_none()) else {
        return Ok(amount);
    };
    let history = timeline::history(workspace, &parse_subject(finance)?)?;
    let Some(request_id) = history.first().map(|history| history.stored.record.id()) else {
        return Ok(None);
    };
    let forwarded = read_private_field(workspace, &request_id, "amount")?;
    // The invoice's evidence does not include the request, so none of its fields is opened.
    source_records.extend(forwarded.is_some().then(|| (request_id, Vec::new())));
    Ok(forwarded)
}

/// The amounts paid or owed under contract clauses, if they explain the difference between the order total and the
/// invoice amount.
fn contract_deductions(
    workspace: &Workspace,
    order: &OrderView,
    prices: &Prices,
    (invoiced, issued): (&Money, Time),
    source_records: &mut ShownFields,
) -> Result<Vec<(LocalText, i64)>> {
    let contract = order.contract.as_deref().map(parse_subject).transpose()?;
    let Some(contract) = contract else {
        return Ok(Vec::new());
    };
    let Some(View::Contract(view)) = views::load_view(workspace, &contract)? else {
        return Ok(Vec::new());
    };
    let history = timeline::history(workspace, &contract)?;
    // A deposit paid after the invoice may be the payment of that invoice.
    let came_later = |index: usize| {
        let of_clause = |one: &&DecodedRecord| matches!(&one.payload, Payload::ObligationMet(met) if usize::from(met.clause) == index);
        history
            .iter()
            .find(of_clause)
            .is_some_and(|one| one.stored.time > issued)
    };
    // The buyer's deposits and the seller's penalties.
    let met = view.clauses.into_iter().enumerate().filter(|(index, clause)| {
        let is_deposit = matches!(clause.clause.when, Condition::Due { .. });
        let counts = is_deposit == (clause.clause.debtor() == Side::Buyer) && !(is_deposit && came_later(*index));
        clause.met > Bps(0) && counts
    });
    let off: Vec<(LocalText, i64)> = met
        .map(|(_, clause)| (clause.title, clause.met.of(prices.total())))
        .collect();
    let sum: i64 = off.iter().map(|(_, amount)| amount).sum();
    if off.is_empty() || invoiced.currency != prices.currency || prices.total() - sum != invoiced.amount {
        return Ok(Vec::new());
    }
    let settlements = history
        .iter()
        .filter(|history| matches!(history.payload, Payload::ObligationMet(_)));
    source_records.extend(settlements.map(|history| (history.stored.record.id(), Vec::new())));
    Ok(off)
}

/// The lender holding the pledged invoice, which is paid instead of the seller until the invoice is settled.
fn pledge_payee(
    workspace: &Workspace,
    invoice: &InvoiceView,
    source_records: &mut ShownFields,
) -> Result<Option<Letterhead>> {
    let lender = invoice.lender.as_deref().and_then(parse_party);
    let Some(lender) = lender.filter(|_| invoice.standing != InvoiceStatus::Settled) else {
        return Ok(None);
    };
    let history = timeline::history(workspace, &parse_subject(&invoice.subject)?)?;
    let mut pledges = history.iter().rev();
    let pledge = pledges.find(|history| matches!(history.payload, Payload::FinanceAccepted(_)));
    source_records.extend(pledge.map(|history| (history.stored.record.id(), Vec::new())));
    letterhead(workspace, &lender).map(Some)
}

/// The order's shipment, if it has exactly one: an invoice does not record which of several it covers.
fn only_shipment(workspace: &Workspace, order: &OrderView) -> Result<Option<ShipmentView>> {
    let [only] = order.shipments.as_slice() else {
        return Ok(None);
    };
    Ok(match views::load_view(workspace, &parse_subject(&only.subject)?)? {
        Some(View::Shipment(shipment)) => Some(shipment),
        _ => None,
    })
}

fn transport_details(workspace: &Workspace, shipment: &ShipmentView) -> Result<Transport> {
    let (Some(first), Some(last)) = (shipment.legs.first(), shipment.legs.last()) else {
        return Err(ErrorCode::PaperTooEarly.into());
    };
    let history = timeline::history(workspace, &parse_subject(&shipment.subject)?)?;
    let sealed = history.iter().rev().find_map(|history| match &history.payload {
        Payload::Departed(departed) if !departed.seals.is_empty() => Some(departed.seals.clone()),
        _ => None,
    });
    let plan = shipment.plan.as_deref();
    let one_way = shipment.legs.iter().all(|leg| leg.mode == first.mode);
    Ok(Transport {
        number: shipment.number.clone(),
        from: first.from.clone(),
        to: last.to.clone(),
        mode: one_way.then_some(first.mode),
        document: plan
            .and_then(|plan| plan.bill_of_lading.clone())
            .or_else(|| shipment.tracking.clone()),
        container: match plan {
            Some(plan) => plan.containers().cloned().reduce(|all, next| format!("{all}, {next}")),
            None => shipment.container.clone(),
        },
        seals: sealed.unwrap_or_default(),
    })
}

/// Builds the PDF content of a packing list.
pub(crate) fn packing_list_pdf(workspace: &Workspace, shipment: &ShipmentView) -> Result<PdfData> {
    let mut packed = shipment.movements.iter().filter(|one| one.event == "packed");
    let packed = packed.next_back().ok_or(ErrorCode::PaperTooEarly)?.at.time;
    let (mut source_records, mut orders, mut invoices) = (Vec::new(), Vec::new(), Vec::new());
    for decoded in timeline::history(workspace, &parse_subject(&shipment.subject)?)? {
        match &decoded.payload {
            Payload::ShipmentPlanned(plan) => {
                for order in plan.orders.iter().flatten() {
                    if let Some(View::Order(order)) = views::load_view(workspace, order)? {
                        let alone = order.shipments.len() == 1;
                        let numbers = order.invoices.into_iter().map(|invoice| invoice.number);
                        invoices.extend(numbers.filter(|_| alone));
                        orders.push(order.number);
                    }
                }
            }
            Payload::ShipmentAmended(_) | Payload::Packed(_) | Payload::Departed(_) => {}
            _ => continue,
        }
        source_records.push((decoded.stored.record.id(), Vec::new()));
    }
    Ok(PdfData {
        content: PdfContent::PackingList(PackingList {
            consignor: letterhead(workspace, &shipment.consignor)?,
            consignee: letterhead(workspace, &shipment.consignee)?,
            transport: transport_details(workspace, shipment)?,
            orders,
            invoices,
            at: packed,
            packages: goods::package_lines(workspace, &shipment.packages)?,
        }),
        record: None,
        source_records,
    })
}
