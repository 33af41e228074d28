//! Gives each type of document its consignment, number and date, and says when it can be made.
//!
//! A consignment is the data that all types share: firms, goods, amounts and transport. `PaperTooEarly` means that the
//! subject has no such document in its present state.

use super::consignment::order::OrderHistory;
use super::render::consignment::Consignment;
use super::render::{ContractTerms, Marks, Printer, Stationery, TradeDocument, TradeKind, stored_days};
use super::types::{PaperChoice, PdfKind};
use super::{consignment, letterhead, letterhead_copy};
use crate::billing;
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::collections::BTreeMap;
use systems::contracts::view::ContractStage;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::view::Row;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::contract_order;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, today};
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{names, views};
use workspace::records::private::{PRINTED_NOTE_FIELDS, printed_note};

/// What a document says, apart from the letterhead and marks of whoever prints it. Issued documents store this.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Content {
    pub(super) kind: TradeKind,
    pub(super) number: String,
    #[serde(with = "stored_days")]
    pub(super) date: NaiveDate,
    pub(super) consignment: Consignment,
}

/// Fails for a subject that we do not read.
pub(super) fn require_known(pending: &PendingView<'_>, subject: &Subject) -> Result<()> {
    let unknown = || ErrorCode::UnknownSubject.at("subject").with("value", subject);
    pending.state(subject)?.map(drop).ok_or_else(unknown)
}

/// The trade document of this type about a subject, from the present data.
pub fn build(workspace: &Workspace, choice: &PaperChoice, subject: &Subject) -> Result<TradeDocument> {
    let builder = Builder::new(workspace);
    builder.document(builder.content(choice, subject)?)
}

/// Builds the documents of one request, reading each shipment and letterhead once.
pub(super) struct Builder<'a> {
    pub(super) pending: PendingView<'a>,
    shipments: RefCell<BTreeMap<Subject, Result<Consignment>>>,
    letterheads: RefCell<BTreeMap<Hash, Result<Option<Stationery>>>>,
}

impl<'a> Builder<'a> {
    pub(super) fn new(workspace: &'a Workspace) -> Self {
        Self {
            pending: workspace.pending(),
            shipments: RefCell::default(),
            letterheads: RefCell::default(),
        }
    }

    fn invoice_of(&self, shipment: &Subject, number: Option<&str>) -> Result<Subject> {
        let mut invoices = billing::query::invoices_of_shipment(self.pending.workspace, shipment)?.into_iter();
        let found = invoices.find(|invoice| number.is_none_or(|number| Row::from_subject(invoice).number == number));
        Ok(found.ok_or(ErrorCode::PaperTooEarly)?)
    }

    /// The subject and choice that a document is stored under, whichever page it is asked for on.
    pub(super) fn home(&self, choice: &PaperChoice, subject: &Subject) -> Result<(Subject, PaperChoice)> {
        require_known(&self.pending, subject)?;
        let mut home = subject.clone();
        let mut paper = choice.paper;
        let mut number = None;
        match (subject.subject_type(), paper) {
            (SubjectType::Shipment, PdfKind::Invoice) => home = self.invoice_of(subject, choice.number.as_deref())?,
            // An invoice may have several credit notes, which only their numbers tell apart.
            (SubjectType::Invoice, PdfKind::CreditNote) => {
                number = Some(match &choice.number {
                    Some(number) => number.clone(),
                    None => {
                        let (note, _) = billing::query::credit_note_sheet(self.pending.workspace, subject, None)?;
                        note.number
                    }
                });
            }
            // An order's current contract is the same document as the order's sales contract.
            (SubjectType::Contract, PdfKind::Contract | PdfKind::SalesContract) => {
                paper = PdfKind::SalesContract;
                if let Some(order) = contract_order(self.pending.workspace, subject)?
                    && OrderHistory::read(&self.pending, &order)?.view.contract.as_ref() == Some(subject)
                {
                    home = order;
                }
            }
            _ => {}
        }
        Ok((home, PaperChoice { paper, number }))
    }

    /// What the document says by the present data. Fails if the subject has no such document, or not yet.
    pub(super) fn content(&self, choice: &PaperChoice, subject: &Subject) -> Result<Content> {
        use super::types::PdfKind as Kind;
        let pending = &self.pending;
        let workspace = self.pending.workspace;
        let number = choice.number.as_deref();
        require_known(pending, subject)?;
        let mut content = match (subject.subject_type(), choice.paper) {
            (
                SubjectType::Order,
                kind @ (Kind::Quotation
                | Kind::ProForma
                | Kind::OrderConfirmation
                | Kind::SalesContract
                | Kind::PurchaseOrder),
            ) => of_order(pending, kind, subject)?,
            (SubjectType::Contract, Kind::Contract | Kind::SalesContract) => of_contract(pending, subject)?,
            (SubjectType::Invoice, Kind::Invoice) => of_invoice(pending, subject)?,
            (SubjectType::Invoice, Kind::CreditNote) => of_credit_note(pending, subject, number)?,
            (SubjectType::Shipment, Kind::Invoice) => of_invoice(pending, &self.invoice_of(subject, number)?)?,
            (
                SubjectType::Shipment,
                kind
                @ (Kind::PackingList | Kind::ShippingInstruction | Kind::OriginApplication | Kind::OriginStatement),
            ) => {
                let read = || consignment::of_shipment(workspace, subject);
                let consignment = self
                    .shipments
                    .borrow_mut()
                    .entry(subject.clone())
                    .or_insert_with(read)
                    .clone()?;
                if !shipment_kinds(workspace, &consignment).contains(&kind) {
                    return Err(ErrorCode::PaperTooEarly.into());
                }
                of_shipment(workspace, kind, consignment)
            }
            _ => return Err(ErrorCode::PaperOfAnother.at("subject")),
        };
        // A document carries our letterhead if we are the seller, or if it is one that the buyer signs too.
        if is_ours(workspace, &content.consignment)
            || matches!(content.kind, TradeKind::SalesContract(_) | TradeKind::PurchaseOrder)
        {
            let record = letterhead::newest(workspace)?;
            content.consignment.letterhead = record;
            content.consignment.lacks_fields |= self.stationery(record)?.is_none();
        }
        Ok(content)
    }

    /// Our letterhead as of this record; `None` if that has not reached this device.
    fn stationery(&self, letterhead: Option<Hash>) -> Result<Option<Stationery>> {
        let Some(record) = letterhead else {
            return Ok(Some(Stationery::default()));
        };
        let read = || letterhead::stationery_of(self.pending.workspace, &record);
        self.letterheads.borrow_mut().entry(record).or_insert_with(read).clone()
    }

    /// The document as our firm prints it, without marks.
    pub(super) fn document(&self, content: Content) -> Result<TradeDocument> {
        let workspace = self.pending.workspace;
        let Content {
            kind,
            number,
            date,
            consignment,
        } = content;
        let stationery = match self.stationery(consignment.letterhead)? {
            Some(whole) => whole,
            // That letterhead has not reached this device, so a copy stands in.
            None => letterhead_copy::stationery(workspace, consignment.letterhead)?,
        };
        let printer = match &consignment.sides {
            _ if is_ours(workspace, &consignment) => Printer::Seller(stationery),
            // The sides are the seller and the buyer.
            Some([_, PartyRef::Party(buyer)]) if *buyer == workspace.party() => Printer::Buyer(stationery),
            _ => Printer::Other(names::party_name(workspace, &workspace.party())?),
        };
        Ok(TradeDocument {
            kind,
            number,
            date,
            consignment,
            printer,
            marks: Marks::default(),
        })
    }
}

/// Whether we are the seller.
pub(super) fn is_ours(workspace: &Workspace, consignment: &Consignment) -> bool {
    matches!(&consignment.sides, Some([PartyRef::Party(seller), _]) if *seller == workspace.party())
}

/// The documents that an order has at its stage.
pub(super) fn order_kinds(order: &OrderHistory) -> Vec<PdfKind> {
    let stage = order.view.stage;
    let is_open = matches!(stage, OrderStage::Quoted | OrderStage::Ordered | OrderStage::Agreed);
    // A supplier without a key cannot read the order on the ledger, so it gets a purchase order.
    let buys_from_partner = matches!(
        (&order.view.seller, &order.view.buyer),
        (PartyRef::Partner(_), PartyRef::Party(_))
    );
    let kinds = [
        (PdfKind::PurchaseOrder, stage == OrderStage::Agreed && buys_from_partner),
        (PdfKind::Quotation, order.is_quoted()),
        (PdfKind::ProForma, is_open && order.view.prices.is_some()),
        (PdfKind::OrderConfirmation, stage == OrderStage::Agreed),
        (PdfKind::SalesContract, is_open && stage != OrderStage::Quoted),
    ];
    kinds
        .into_iter()
        .filter(|(_, has)| *has)
        .map(|(kind, _)| kind)
        .collect()
}

/// The documents of a shipment beside its invoices. Only the seller can speak for the origin.
pub(super) fn shipment_kinds(workspace: &Workspace, consignment: &Consignment) -> Vec<PdfKind> {
    let has_origin = is_ours(workspace, consignment) && !consignment.origins().is_empty();
    let kinds = [
        (PdfKind::PackingList, consignment.packing.totals.packages > 0),
        (PdfKind::ShippingInstruction, true),
        (PdfKind::OriginApplication, has_origin),
        (PdfKind::OriginStatement, has_origin),
    ];
    kinds
        .into_iter()
        .filter(|(_, has)| *has)
        .map(|(kind, _)| kind)
        .collect()
}

/// A quotation or order confirmation reproduces a record, so it names firms and products as at that time. An order's
/// other documents use the present names and bank account.
fn of_order(pending: &PendingView<'_>, kind: PdfKind, subject: &Subject) -> Result<Content> {
    let mut order = OrderHistory::read(pending, subject)?;
    if !order_kinds(&order).contains(&kind) {
        return Err(ErrorCode::PaperTooEarly.into());
    }
    if let (PdfKind::SalesContract, Some(contract)) = (kind, &order.view.contract) {
        return of_contract(pending, contract);
    }
    if kind == PdfKind::Quotation {
        order = order.into_quoted(pending)?;
    }
    let issued = order.issued();
    let until = order.view.until.as_ref().and_then(|until| until.parse().ok());
    let (kind, is_record) = match kind {
        PdfKind::Quotation => (TradeKind::Quotation { until }, true),
        PdfKind::OrderConfirmation => (TradeKind::OrderConfirmation, true),
        PdfKind::PurchaseOrder => (TradeKind::PurchaseOrder, false),
        PdfKind::SalesContract => (TradeKind::SalesContract(None), false),
        _ => {
            // A pro forma invoice shows the quotation's expiry only until the goods are ordered.
            let until = until.filter(|_| order.view.stage == OrderStage::Quoted);
            (TradeKind::ProForma { until }, false)
        }
    };
    let mut consignment = consignment::of_order(pending, &order, issued.filter(|_| is_record))?;
    if !is_record {
        consignment.bank = billing::query::bank_of_order(pending.workspace, subject)?;
    }
    Ok(Content {
        kind,
        date: order.dated(pending)?.map_or_else(|| today(pending.workspace), day_of),
        number: order.view.number,
        consignment,
    })
}

fn of_contract(pending: &PendingView<'_>, subject: &Subject) -> Result<Content> {
    let found = pending.find(subject)?.ok_or(ErrorCode::PaperTooEarly)?;
    let Some(View::Contract(view)) = views::build_view(pending, subject, &found.entry, &found.records)? else {
        return Err(ErrorCode::PaperTooEarly.into());
    };
    let last = |is_wanted: fn(&Payload) -> bool| found.records.iter().rfind(|record| is_wanted(&record.payload));
    let offer = last(|payload| matches!(payload, Payload::ContractOffered(_))).ok_or(ErrorCode::PaperTooEarly)?;
    let acceptance = last(|payload| matches!(payload, Payload::ContractAccepted(_)));
    let order_subject = &view.order;
    let order = OrderHistory::read(pending, order_subject)?;
    let mut consignment = consignment::of_order(pending, &order, order.issued())?;
    consignment.is_void |= matches!(view.stage, ContractStage::Declined | ContractStage::Cancelled);
    let offer_id = offer.stored.record.id();
    let notes = [consignment.note.take(), printed_note(pending.workspace, &offer_id)?];
    consignment.note = notes
        .into_iter()
        .flatten()
        .reduce(|one, other| format!("{one}\n{other}"));
    consignment.bank = billing::query::bank_of_order(pending.workspace, order_subject)?;
    consignment.sources.push((offer_id, PRINTED_NOTE_FIELDS.to_vec()));
    let third_party = match view.third_party {
        Some(third) => Some((third, names::party_name(pending.workspace, &third.party)?)),
        None => None,
    };
    let mut amendments = Vec::new();
    for record in &found.records {
        if let Payload::AmendmentAnswered(answer) = &record.payload {
            amendments.extend(answer.agreed.clone().map(|terms| (record.stored.time, terms)));
        }
    }
    Ok(Content {
        kind: TradeKind::SalesContract(Some(ContractTerms {
            is_concluded: acceptance.is_some(),
            clauses: view.clauses.into_iter().map(|clause| clause.text).collect(),
            dispute_days: view.dispute_days,
            law: view.law,
            forum: view.forum,
            third_party,
            amendments,
        })),
        number: view.number,
        date: day_of(acceptance.unwrap_or(offer).stored.time),
        consignment,
    })
}

fn of_invoice(pending: &PendingView<'_>, subject: &Subject) -> Result<Content> {
    let sheet = billing::query::invoice_sheet(pending.workspace, subject)?;
    Ok(Content {
        kind: TradeKind::Invoice {
            due: sheet.due.parse().unwrap_or_default(),
        },
        date: sheet.day.parse().unwrap_or_default(),
        consignment: consignment::of_invoice(pending, &sheet)?,
        number: sheet.number,
    })
}

fn of_credit_note(pending: &PendingView<'_>, invoice: &Subject, number: Option<&str>) -> Result<Content> {
    let (note, invoice) = billing::query::credit_note_sheet(pending.workspace, invoice, number)?;
    Ok(Content {
        kind: TradeKind::CreditNote,
        date: note.credited.day.parse().unwrap_or_default(),
        consignment: consignment::of_credit_note(pending, &note, &invoice)?,
        number: note.number,
    })
}

/// `kind` is one of [`shipment_kinds`].
fn of_shipment(workspace: &Workspace, kind: PdfKind, consignment: Consignment) -> Content {
    let transport = consignment.transport.as_ref();
    let (kind, date) = match kind {
        PdfKind::PackingList => (TradeKind::PackingList, transport.and_then(|transport| transport.packed)),
        PdfKind::OriginApplication => (TradeKind::OriginApplication, None),
        PdfKind::OriginStatement => (TradeKind::OriginStatement, None),
        _ => (TradeKind::ShippingInstruction, None),
    };
    Content {
        kind,
        number: transport.map(|transport| transport.number.clone()).unwrap_or_default(),
        date: date.unwrap_or_else(|| today(workspace)),
        consignment,
    }
}
