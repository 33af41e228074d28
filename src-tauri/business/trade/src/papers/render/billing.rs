//! Lays out the documents that state prices: quotation, pro forma invoice, order confirmation, invoice and credit note.
//! A *fact* is a labelled box, and `add_boxes(4, …)` sets them four to a row. Strings such as `"due"` name messages.

use super::TradeKind;
use super::boxes::Form;
use crate::billing::vat_treatment::VatTreatment;
use chrono::NaiveDate;
use ledger::Time;
use print::page::{Align, Cell, Style};

/// The terms of delivery and payment of a quotation or order, and until when it is open.
pub(super) fn add_order_terms(form: &mut Form<'_>, until: Option<Time>) {
    let words = form.words;
    let trade = form.trade;
    let day = |time: Option<Time>| time.map(|time| words.day_of(time)).unwrap_or_default();
    let return_days = (trade.return_days > 0).then(|| trade.return_days.to_string());
    let facts = [
        form.incoterm_fact(),
        form.fact("deliver-by", day(trade.delivery.as_ref().map(|delivery| delivery.by))),
        form.fact("valid-until", day(until)),
        form.origin_fact(),
        form.fact("withdrawal-days", return_days.unwrap_or_default()),
    ];
    form.add_boxes(4, facts);
    form.add_boxes(1, [form.payment_fact()]);
}

/// A quotation, an order confirmation or, with the account to pay into, a pro forma invoice.
pub(super) fn offer(form: &mut Form<'_>, until: Option<Time>, with_bank: bool) {
    let numbers = form.heading_facts("document-number").into_iter();
    form.add_boxes(4, numbers.chain(form.order_facts()));
    form.add_parties();
    add_order_terms(form, until);
    form.add_prices(false, "to-pay");
    form.add_boxes(1, [form.note_fact()]);
    let beside = match form.document.kind {
        _ if with_bank => form.bank_fact(),
        TradeKind::OrderConfirmation => form.signature("buyer-confirms", &form.trade.buyer, None),
        TradeKind::PurchaseOrder => form.signature("seller-confirms", &form.trade.seller, None),
        _ => form.fact("acceptance", form.words.stacked("quotation-holds")),
    };
    form.close(beside);
}

/// Adds the date of supply and the VAT statement. An exemption that needs the buyer's VAT number is not claimed without
/// it.
fn add_supply(form: &mut Form<'_>) {
    let trade = form.trade;
    let words = form.words;
    let Some(supply) = &trade.supply else { return };
    let days = supply.days.iter().filter_map(|day| day.parse::<NaiveDate>().ok());
    let days = Vec::from_iter(days.map(|day| words.day(day)));
    let treatment = supply.treatment;
    let is_stated = if treatment == VatTreatment::Taxed {
        let mut charges = trade.charges.iter();
        charges.any(|charges| !charges.added_taxes.is_empty() || !charges.included_taxes.is_empty())
    } else {
        !treatment.lacks_buyer_number(&trade.seller, &trade.buyer)
    };
    let wording = is_stated.then(|| words.stacked(&format!("vat-treatment.{}", treatment.code())));
    let lines = Vec::from_iter(wording.into_iter().chain(supply.note.clone()));
    let facts = [
        form.fact("supply-day", days.join("\n")),
        form.fact("vat-statement", lines.join("\n")),
    ];
    form.add_boxes(4, facts);
}

/// A commercial invoice, with what customs on both sides and a bank look for.
pub(super) fn invoice(form: &mut Form<'_>, due: NaiveDate) {
    let is_cancelled = form.trade.is_cancelled;
    let notes = form.trade.credit_notes.join(", ");
    let notice = |code| form.words.join("\n", |f| f.translate(code, &[("notes", &notes)]));
    // An invoice that credit notes take back in full says so as a heading; a partial credit gets only a notice.
    if is_cancelled && !form.trade.is_void {
        let notice = Cell::new(Style::Heading, notice("cancelled-by"));
        form.sheet.add_text(notice.aligned(Align::Centre));
    } else if !notes.is_empty() {
        let notice = notice("reduced-by");
        form.add_notice(notice);
    }
    if form.trade.is_incomplete {
        let notice = form.words.join("\n", |f| f.translate("amounts-missing", &[]));
        form.add_notice(notice);
    }
    let if_payable = |cell: Cell| if is_cancelled { Cell::default() } else { cell };
    let numbers = form.heading_facts("invoice-number").into_iter();
    form.add_boxes(4, numbers.chain(form.order_facts()));
    form.add_parties();
    let terms = [
        form.incoterm_fact(),
        form.origin_fact(),
        if_payable(form.fact("due", form.words.day(due))),
    ];
    let trade = form.trade;
    if trade.more_transports.is_empty() {
        form.add_boxes(4, form.transport_facts().into_iter().chain(terms));
    } else {
        for transport in trade.transport.iter().chain(&trade.more_transports) {
            let number = form.fact("shipment", transport.number.as_str());
            form.add_boxes(5, std::iter::once(number).chain(form.facts_of(transport)));
        }
        form.add_boxes(4, terms);
    }
    form.add_boxes(
        3,
        [
            form.marks_fact(),
            form.container_fact(),
            if_payable(form.payment_fact()),
        ],
    );
    form.add_prices(true, "to-pay");
    // Payments move to a replacement, while its amount due is that before any payment.
    if let Some(replaced) = trade.replaces.as_deref().filter(|_| !is_cancelled && !trade.is_void) {
        let values = [("number", replaced)];
        form.add_notice(form.words.join("\n", |f| f.translate("replaces-payments", &values)));
    }
    add_supply(form);
    // The shipment's packages and weights would be wrong on an invoice for only a part of it.
    if form.trade.is_whole_shipment() {
        form.add_boxes(4, form.package_facts());
    }
    form.add_boxes(1, [form.note_fact()]);
    form.close(if_payable(form.bank_fact()));
}

pub(super) fn credit_note(form: &mut Form<'_>) {
    let numbers = form.heading_facts("document-number").into_iter();
    form.add_boxes(4, numbers.chain([form.invoice_fact()]).chain(form.order_facts()));
    let trade = form.trade;
    form.add_boxes(
        2,
        [form.party("seller", &trade.seller), form.party("buyer", &trade.buyer)],
    );
    let reason = trade.charges.as_ref().map(|charges| charges.reason.as_str());
    form.add_boxes(1, [form.fact("credit-reason", reason.unwrap_or_default())]);
    form.add_prices(false, "credited");
    add_supply(form);
    form.close(form.fact("note", form.words.stacked("credit-statement")));
}
