//! Makes an invoice: for what shipments carry of a customer's orders, or without an order. It chooses the orders,
//! decides the VAT treatment, calculates the amounts and proposes the due date, in that order. The result is a draft
//! for the form, with the problems that prevent signing, and the records that issue it. In a correction the *replaced*
//! invoice supplies what the input leaves out. An *opening* invoice was issued before the firm used Sealroad: it states
//! only an amount, and keeps its number when it is corrected.

mod amounts;
mod basis;
mod due;
mod edits;
mod selection;
mod taxation;
mod without_order;

use super::numbers;
use super::prepared::Prepared;
use super::replaced::Replaced;
use crate::billing::query::bank::{BANK_FIELD, bank_accounts, proposed_account};
use crate::billing::query::invoice::BILLED_FIELD;
use crate::billing::query::orderless::ShipmentInvoice;
use crate::billing::types::{Billed, BillingDraft, BillingInput, MAX_BILLED};
use crate::billing::{billed_fields, check_text, day_or_today, set_off, settlement};
use crate::orders::terms::check_address;
use crate::series;
use crate::series::types::SeriesKind;
use base::error::{ErrorCode, Result, UserError};
use basis::Basis;
use formats::currencies::money_text;
use ledger::Subject;
use serde_json::json;
use std::collections::BTreeSet;
use systems::marketplace::records::Invoiced;
use systems::shared::goods::PartyRef;
use systems::{Payload, SubjectType};
use taxation::{RateChange, Taxation};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::records::details::{self, Change};
use workspace::records::private::{PARTNER_NOTE, printed_note};

/// Why an invoice is made.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Occasion {
    /// The seller has entered it, and can answer questions.
    Entered,
    /// It follows a corrected packing, and changes nothing but its goods.
    Repacked,
}

/// The input of an invoice, with the context that every step of making it needs.
struct Request<'a> {
    workspace: &'a Workspace,
    pending: PendingView<'a>,
    about: &'a Subject,
    input: &'a BillingInput,
    replaced: Option<&'a Replaced>,
    occasion: Occasion,
    /// The shipment that is invoiced, if it has no order.
    orderless: Option<without_order::Shipment>,
}

impl Request<'_> {
    /// What the replaced invoice bills, unless the input asks for new proposals.
    fn carried_over(&self) -> Option<&Billed> {
        self.replaced?.carried_over(self.input)
    }

    fn number(&self, day: chrono::NaiveDate) -> Result<String> {
        match (&self.input.number, self.replaced) {
            (Some(number), _) => check_text(number, 1, numbers::MAX_NUMBER, "number"),
            (None, Some(replaced)) if replaced.is_opening() => Ok(replaced.number.clone()),
            (None, Some(replaced)) => numbers::revision_of(self.workspace, replaced, |number| {
                numbers::is_taken(self.workspace, number)
            }),
            (None, None) => series::next_number(self.workspace, SeriesKind::Invoice, day),
        }
    }

    /// The bank account: as entered; that of the replaced invoice if we still have it and the currency stays; or else
    /// the proposed one.
    fn bank(&self, draft: &BillingDraft) -> Result<Option<String>> {
        if self.input.bank.is_some() {
            return Ok(self.input.bank.clone());
        }
        let currency = &draft.billed.currency;
        if let Some(former) = self.replaced.and_then(|replaced| replaced.bank.as_ref())
            && self.carried_over().is_some_and(|kept| kept.currency == *currency)
            && bank_accounts(self.workspace)?
                .iter()
                .any(|account| account.id == *former)
        {
            return Ok(Some(former.clone()));
        }
        proposed_account(&self.pending, &draft.target.subject, currency)
    }

    fn note(&self) -> Result<Option<String>> {
        let note = match (&self.input.note, self.replaced) {
            (None, Some(replaced)) => printed_note(self.workspace, &replaced.record)?,
            (note, _) => note.clone(),
        };
        let note = note.map(|note| note.trim().to_owned());
        Ok(note.filter(|note| !note.is_empty()))
    }

    fn add_heading(&self, day: chrono::NaiveDate, draft: &mut BillingDraft) -> Result<()> {
        draft.number = self.number(day)?;
        draft.bank = self.bank(draft)?;
        draft.note = self.note()?;
        if numbers::is_taken(self.workspace, &draft.number)? {
            let problem = ErrorCode::BillingNumberTaken.at("number").with("value", &draft.number);
            draft.problems.push(problem);
        }
        Ok(())
    }

    /// Adds the printed texts. Each comes from the input, or else from the replaced invoice, or else from the orders.
    fn add_texts(&self, orders: &[Basis], billed: &mut Billed) -> Result<()> {
        let input = self.input;
        let former = self.replaced.and_then(|replaced| replaced.billed.as_ref());
        let terms = || orders.iter().map(|basis| &basis.terms);
        let credits: BTreeSet<&str> = terms().filter_map(|terms| terms.letter_of_credit.as_deref()).collect();
        let credit = former
            .and_then(|former| former.letter_of_credit.clone())
            .or_else(|| Some(Vec::from_iter(credits).join(", ")));
        billed.letter_of_credit = entered_or(input.letter_of_credit.as_deref(), credit, "letter_of_credit")?;
        let consignee = former
            .and_then(|former| former.consignee.clone())
            .or_else(|| terms().find_map(|terms| terms.consignee.clone()));
        billed.consignee = entered_or(input.consignee.as_deref(), consignee, "consignee")?;
        billed.notify = match &input.notify {
            Some(notify) if notify.name.trim().is_empty() && notify.address.trim().is_empty() => None,
            Some(notify) => check_address(Some(notify), "notify").map(|()| Some(notify.clone()))?,
            None => former
                .and_then(|former| former.notify.clone())
                .or_else(|| terms().find_map(|terms| terms.notify.clone())),
        };
        let reason = self.carried_over().map(|kept| kept.reason.clone());
        billed.reason = entered_or(input.reason.as_deref(), reason, "reason")?.unwrap_or_default();
        billed.replaces = self
            .replaced
            .filter(|replaced| !replaced.is_opening())
            .map(|replaced| replaced.number.clone());
        Ok(())
    }
}

/// The entered text, or the `kept` one if none was entered. An empty entry removes the text.
fn entered_or(entered: Option<&str>, kept: Option<String>, field: &str) -> Result<Option<String>> {
    let entered = entered.map(|text| check_text(text, 0, 200, field)).transpose()?;
    Ok(entered.or(kept).filter(|text| !text.is_empty()))
}

/// The first fault in the sums: nothing is billed, the total is too high, or more is deducted than is billed or held.
/// The amount of an opening invoice is checked in `without_order`.
fn problem_of_sums(draft: &BillingDraft) -> Option<UserError> {
    let billed = &draft.billed;
    // Before the reduction, which is a negative adjustment.
    let gross = draft.total - draft.billed.adjustment;
    let too_much = |field: &str, most: i64| {
        ErrorCode::BillingSetOffTooMuch
            .at(field)
            .with("expected", money_text(most, &billed.currency))
    };
    let most_deposit = draft.available.min(draft.total);
    if billed.opening {
        None
    } else if gross == 0 && billed.lines.is_empty() {
        Some(ErrorCode::BillingEmpty.into())
    } else if gross > MAX_BILLED {
        Some(ErrorCode::BillingAmount.at("total"))
    } else if draft.total < 0 {
        Some(too_much("reduction", gross))
    } else {
        (billed.deposit > most_deposit).then(|| too_much("deposit", most_deposit))
    }
}

/// The records that issue the invoice. An invoice that leaves nothing to pay is settled at once.
fn changes(request: &Request<'_>, draft: &BillingDraft, record: Invoiced) -> Result<Vec<Change>> {
    let workspace = request.workspace;
    // A replacement takes over the set-offs of its original, like its other payments.
    let set_offs = if request.input.set_off == Some(true) && request.replaced.is_none() {
        set_off::with_invoice(&request.pending, &record, &draft.billed)?
    } else {
        Vec::new()
    };
    let mut fields = billed_fields(BILLED_FIELD, &draft.billed);
    fields.extend(draft.bank.as_ref().map(|id| (BANK_FIELD.to_owned(), json!(id))));
    fields.extend(draft.note.as_ref().map(|note| (PARTNER_NOTE.to_owned(), json!(note))));
    let invoice = SubjectType::Invoice.subject(&workspace.party(), &record.number).ok();
    let mut changes = vec![(Payload::Invoiced(record), fields)];
    changes.extend(set_offs);
    // No order links such a shipment to its invoice, so a note on the shipment does.
    if let Some(shipment) = request.orderless.as_ref().filter(|_| draft.orders.is_empty()) {
        changes.push(details::change(
            workspace,
            &shipment.subject,
            &ShipmentInvoice(draft.number.clone()),
        )?);
    }
    if let Some(invoice) = invoice.filter(|_| draft.billed.payable() <= 0) {
        changes.push(settlement(workspace, &invoice, &[])?);
    }
    Ok(changes)
}

/// The invoice for an order, a shipment or a customer.
pub(super) fn prepare(
    workspace: &Workspace,
    about: &Subject,
    input: &BillingInput,
    replaced: Option<&Replaced>,
    occasion: Occasion,
) -> Result<Prepared> {
    let request = Request {
        workspace,
        pending: workspace.pending(),
        about,
        input,
        replaced,
        occasion,
        orderless: without_order::Shipment::find(workspace, about, replaced)?,
    };
    let (buyer, mut orders) = selection::choose(&request)?;
    let target = orders
        .first()
        .map_or_else(|| names::subject_of(&buyer), |first| first.book.subject.clone());
    let mut draft = BillingDraft::new(names::row(workspace, &target)?, names::display_name(workspace, &buyer)?);
    selection::list_choices(&request, &orders, &mut draft)?;
    let taxation = Taxation::decide(&request, &orders, &buyer)?;
    let rates = taxation.as_ref().map_or(RateChange::Keep, |taxation| taxation.change);
    if orders.is_empty() {
        without_order::bill(&request, &buyer, rates, &mut draft)?;
    } else {
        orders = amounts::bill(&request, orders, rates, &mut draft)?;
    }
    let former_day = replaced.and_then(|replaced| Some(replaced.billed.as_ref()?.day.as_str()));
    let day = day_or_today(workspace, input.day.as_deref().or(former_day))?;
    draft.billed.day = day.to_string();
    draft.total = draft.billed.total();
    request.add_texts(&orders, &mut draft.billed)?;
    if let Some(taxation) = taxation {
        taxation.add_to(&request, &orders, &mut draft)?;
    }
    let problem = problem_of_sums(&draft);
    draft.problems.extend(problem);
    let terms = due::terms(&request, &orders, &buyer, day)?;
    let due = input.due.as_deref().map(|due| days::parse_day(due, "due"));
    let due = due.transpose()?.unwrap_or(terms.proposed);
    if due < terms.earliest {
        draft
            .problems
            .push(ErrorCode::BillingEarlyDay.at("due").with("expected", terms.earliest));
    }
    draft.due = Some(due.to_string());
    draft.departure = terms.departure;
    // Terms in words that give no date must not be replaced by a guess.
    if let Some(text) = terms.undated.filter(|_| input.due.is_none()) {
        draft.due = None;
        let problem = ErrorCode::BillingDueNeeded.at("due").with("value", text);
        draft.problems.push(problem);
    }
    request.add_heading(day, &mut draft)?;
    let mut subjects = orders.into_iter().map(|basis| basis.book.subject);
    let order = subjects.next();
    let more = subjects.collect::<BTreeSet<Subject>>();
    // The record names the buyer only if the order's subject does not already.
    let implied = order.as_ref().and_then(Subject::owner).map(PartyRef::Party);
    let record = Invoiced {
        number: draft.number.clone(),
        order,
        more_orders: (!more.is_empty()).then(|| Vec::from_iter(more)),
        opening: draft.billed.opening.then_some(true),
        buyer: (implied.as_ref() != Some(&buyer)).then_some(buyer),
        due: days::end_of(due)?,
        after_departure: terms.after_departure,
        payment_period: terms.period,
    };
    let changes = changes(&request, &draft, record)?;
    Ok((draft, changes))
}
