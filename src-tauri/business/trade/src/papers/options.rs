//! Lists the documents of an order, invoice or shipment, and what ours still lack.
//! A *gap* is something that a document should state and cannot, such as the buyer's address or a name in Latin
//! letters.

use super::agreement::is_only_chinese;
use super::build::{is_ours, order_kinds, require_known, shipment_kinds};
use super::consignment::order::OrderHistory;
use super::render::consignment::{Consignment, TradeLine};
use super::types::{PaperChoice, PaperOptions, PdfKind};
use super::{consignment, issued, language, letterhead};
use crate::billing::types::InvoiceSheet;
use crate::billing::{self, vat};
use crate::paper_gaps::{PaperGap, PaperGapCode as Gap};
use crate::shipments;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use systems::shared::goods::{LocalText, PartyRef};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;
use workspace::records::private::printed_note;

/// What a subject has by its type.
struct Found {
    papers: Vec<PaperChoice>,
    /// The terms and printed lines.
    trade: Consignment,
    gaps: Vec<PaperGap>,
}

fn choice(paper: PdfKind, number: Option<&String>) -> PaperChoice {
    let number = number.cloned();
    PaperChoice { paper, number }
}

fn gaps_at(subject: &Subject, checks: impl IntoIterator<Item = (Gap, bool)>) -> Vec<PaperGap> {
    let found = checks.into_iter().filter(|(_, is_missing)| *is_missing);
    let gap = |(code, _)| PaperGap {
        code,
        subject: subject.clone(),
    };
    found.map(gap).collect()
}

/// The present name counts, since the next revision prints it.
fn lacks_latin_name(line: &TradeLine) -> bool {
    is_only_chinese(line.present_name.as_ref().unwrap_or(&line.name))
}

/// Adds what our invoice, or those of a shipment, lack for VAT. Returns the notice if one must be an e-invoice.
fn add_vat_gaps(pending: &PendingView<'_>, subject: &Subject, gaps: &mut Vec<PaperGap>) -> Result<Option<LocalText>> {
    let invoices = match subject.subject_type() {
        SubjectType::Invoice => vec![subject.clone()],
        SubjectType::Shipment => billing::query::invoices_of_shipment(pending.workspace, subject)?,
        _ => Vec::new(),
    };
    let mut notice = None;
    for invoice in invoices {
        let sheet = billing::query::read_invoice(pending, &invoice)?;
        let billed = sheet.billed.clone().unwrap_or_default();
        // Nothing to check if it is cancelled, if we lack its amounts, or if it is an opening balance issued elsewhere.
        if sheet.cancelled || sheet.balance.is_none() || billed.opening {
            continue;
        }
        let sides = [
            PartyRef::Party(pending.workspace.party()),
            names::survivor(pending.workspace, &sheet.buyer)?,
        ];
        let [seller, buyer] = &sides;
        let seller = crate::orders::letterhead::letterhead(pending.workspace, seller, None)?;
        let buyer = crate::orders::letterhead::letterhead(pending.workspace, buyer, None)?;
        let days = consignment::supply_days(pending, &sheet)?;
        let record = sheet.record.parse::<Hash>().map_err(|_| ErrorCode::BadRecord)?;
        let note = printed_note(pending.workspace, &record)?;
        for gap in vat::gaps(&invoice, &billed, &sides, [&seller, &buyer], &days, note.as_deref()) {
            if gaps.iter().all(|known| known.code != gap.code) {
                gaps.push(gap);
            }
        }
        notice = notice.or_else(|| vat::national::e_invoice_notice(&seller, &buyer, &billed));
    }
    Ok(notice)
}

/// The documents of a subject.
pub fn options(workspace: &Workspace, subject: &Subject) -> Result<PaperOptions> {
    let pending = workspace.pending();
    require_known(&pending, subject)?;
    let mut shipment = None;
    let mut e_invoice = None;
    let Found {
        papers,
        trade,
        mut gaps,
    } = match subject.subject_type() {
        SubjectType::Order => of_order(&pending, subject)?,
        SubjectType::Invoice => {
            let sheet = billing::query::invoice_sheet(workspace, subject)?;
            shipment = shipment_of(&pending, &sheet)?;
            of_invoice(&pending, subject, &sheet)?
        }
        SubjectType::Shipment => of_shipment(workspace, subject)?,
        _ => return Err(ErrorCode::PaperOfAnother.at("subject")),
    };
    let ours = is_ours(workspace, &trade);
    // The shipment whose packing the documents show: the invoice's, or else the subject itself if it has packages.
    let packed = (trade.packing.totals.packages > 0).then(|| subject.to_string());
    match &trade.sides {
        Some([seller, buyer]) if ours && !papers.is_empty() => {
            let is_away = letterhead::read(workspace).is_err_and(|error| error.code == ErrorCode::DetailsNotHere);
            let own = [
                (Gap::OwnAddress, trade.seller.address.is_none()),
                (Gap::OwnName, is_only_chinese(&trade.seller.name)),
                (Gap::Letterhead, is_away),
            ];
            gaps.extend(gaps_at(&names::subject_of(seller), own));
            let theirs = [
                (Gap::BuyerAddress, trade.buyer.address.is_none()),
                (Gap::BuyerName, is_only_chinese(&trade.buyer.name)),
            ];
            gaps.extend(gaps_at(&names::subject_of(buyer), theirs));
            if vat::case::is_in_vat_area(&trade.seller.country) {
                e_invoice = add_vat_gaps(&pending, subject, &mut gaps)?;
            }
            if let Some(line) = trade.lines.iter().find(|line| lacks_latin_name(line)) {
                gaps.extend(gaps_at(&line.product, [(Gap::ProductName, true)]));
            }
        }
        // Only the seller is told what its documents lack.
        _ => gaps.clear(),
    }
    Ok(PaperOptions {
        language: language::proposed(workspace, &trade)?,
        papers,
        ours,
        shipment: shipment.or(packed).filter(|_| ours),
        gaps,
        e_invoice,
        issued: issued::list(workspace, subject)?,
    })
}

/// An invoice that was written before the packing belongs to its order's only shipment.
fn shipment_of(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<Option<String>> {
    let named = sheet.billed.as_ref().and_then(|billed| billed.shipment.clone());
    let Some(order) = sheet.order.as_ref().filter(|_| named.is_none() && !sheet.cancelled) else {
        return Ok(named);
    };
    let order = OrderHistory::find(pending, order)?;
    Ok(order.and_then(|order| match order.view.shipments.as_slice() {
        [only] => Some(only.subject.to_string()),
        _ => None,
    }))
}

fn of_order(pending: &PendingView<'_>, subject: &Subject) -> Result<Found> {
    let order = OrderHistory::read(pending, subject)?;
    let kinds = order_kinds(&order);
    let lacks_bank =
        kinds.contains(&PdfKind::ProForma) && billing::query::bank_of_order(pending.workspace, subject)?.is_none();
    Ok(Found {
        papers: kinds.into_iter().map(|kind| choice(kind, None)).collect(),
        trade: consignment::of_order(pending, &order, None)?,
        gaps: gaps_at(subject, [(Gap::Bank, lacks_bank)]),
    })
}

fn of_invoice(pending: &PendingView<'_>, subject: &Subject, sheet: &InvoiceSheet) -> Result<Found> {
    let notes = sheet.credit_notes.iter();
    let notes = notes.map(|note| choice(PdfKind::CreditNote, Some(&note.number)));
    let mut trade = consignment::terms_of_invoice(pending, sheet)?;
    if let Some(printed) = if_on_this_device(consignment::of_invoice(pending, sheet))? {
        trade.lines = printed.lines;
    }
    // A pledged invoice is paid to the lender, and a cancelled one not at all.
    let lacks_bank = sheet.bank.is_none() && sheet.lender.is_none() && !sheet.cancelled;
    Ok(Found {
        papers: std::iter::once(choice(PdfKind::Invoice, None)).chain(notes).collect(),
        trade,
        gaps: gaps_at(subject, [(Gap::Bank, lacks_bank)]),
    })
}

fn of_shipment(workspace: &Workspace, subject: &Subject) -> Result<Found> {
    let trade = consignment::of_shipment(workspace, subject)?;
    let invoices = trade.invoices.iter();
    let invoices = invoices.map(|(number, _)| choice(PdfKind::Invoice, Some(number)));
    let others = shipment_kinds(workspace, &trade).into_iter();
    let papers = invoices.chain(others.map(|kind| choice(kind, None))).collect();
    let lacks_bank = match shipments::orders_of(workspace, subject)?.first() {
        Some(order) => billing::query::bank_of_order(workspace, order)?.is_none(),
        None => false,
    };
    let totals = trade.packing.totals;
    let has_goods = !trade.lines.is_empty();
    // Customs want an invoice for samples and replacements too.
    let needs_invoice = !trade.orders.is_empty() || trade.seller.country != trade.buyer.country;
    let checks = [
        (Gap::Invoice, trade.invoices.is_empty() && needs_invoice),
        (Gap::InvoiceDiffers, trade.differs_from_invoices),
        (Gap::Bank, lacks_bank),
        (
            Gap::TransportDocument,
            trade.transport.iter().any(|transport| transport.document.is_none()),
        ),
        (Gap::Weights, totals.net_grams.is_none() || totals.gross_grams.is_none()),
        (Gap::Marks, trade.packing.marks.is_none()),
        (Gap::Origin, trade.origins().is_empty()),
    ];
    let mut gaps = gaps_at(subject, checks.into_iter().filter(|_| has_goods));
    if let Some(line) = trade.lines.iter().find(|line| line.tariff.is_none()) {
        gaps.extend(gaps_at(&line.product, [(Gap::Tariff, true)]));
    }
    Ok(Found { papers, trade, gaps })
}
