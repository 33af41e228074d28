//! Reads a sales invoice that was issued before the firm used Sealroad. The reader of suppliers' invoices shares the
//! parsing and comparing, but builds other records.

use super::instalments::{self, Instalments};
use super::{amounts, grouping, repeats};
use crate::files::documents::Document;
use crate::files::documents::context::Context;
use crate::files::documents::document_firms::FirmCells;
use crate::files::field_values::{self, FieldValues};
use crate::files::firms::Firm;
use crate::files::orders::sides::OtherSide;
use crate::files::orders::{order, terms};
use crate::files::rows::group::RowGroup;
use crate::files::rows::money;
use crate::files::rows::order_status::Status;
use crate::files::rows::parser::RowParser;
use base::error::Result;
use chrono::{Days, NaiveDate};
use formats::answers::Question;
use formats::cell_value::{ImportValue, money_value};
use formats::columns::keywords::{self, AccountSide};
use formats::currencies::money_text;
use formats::spelling::spelling_key;
use formats::table::{Cell, TOTAL_LABELS};
use systems::SubjectType;
use systems::parties::records::Role;
use systems::shared::goods::PartyRef;
use trade::billing::opening::OpeningInvoice;
use trade::billing::query::read_invoice;
use trade::billing::types::InvoiceSheet;
use trade::orders::payment_terms::PaymentTerms;
use trade::orders::types::{CustomerTerms, PaymentTrigger};
use workspace::query::names;
use workspace::records::private::INTERNAL_NOTE;

/// Words of the column of types, as spelling keys.
const INVOICE_WORDS: &str = "invoice inv ci salesinvoice customerinvoice commercialinvoice taxinvoice debitnote rechnung \
    ausgangsrechnung handelsrechnung schlussrechnung teilrechnung re rg ar rv dr 发票 销售发票 商业发票 出口发票 蓝字发票 普通发票 \
    专用发票 增值税专用发票 增值税普通发票 应收单 标准应收单";

const SUPPLIER_INVOICE_WORDS: &str =
    "bill vendorbill purchaseinvoice supplierinvoice eingangsrechnung er kr 采购发票 进项发票 应付单 标准应付单";

/// The question about the invoices of a file that have no due date, and its answer for those due on their date.
const NO_DUE_DATE: &str = "no-due-date";
const DUE_AT_ONCE: &str = "at-once";

/// What its rows say of an invoice. Amounts are in minor units.
pub(in crate::files) struct InvoiceRow {
    pub(in crate::files) number: String,
    pub(in crate::files) day: NaiveDate,
    pub(in crate::files) due: NaiveDate,
    pub(in crate::files) currency: String,
    /// Negative for a credit note.
    pub(in crate::files) total: i64,
    pub(in crate::files) paid: i64,
    pub(in crate::files) paid_on: Option<NaiveDate>,
    pub(super) instalments: Instalments,
}

/// What a row is compared with.
pub(in crate::files) struct StoredInvoice {
    pub(in crate::files) day: String,
    pub(in crate::files) due: String,
    /// None if its amounts cannot be read here.
    pub(in crate::files) currency: Option<String>,
    pub(in crate::files) total: i64,
    /// With what is written off.
    pub(in crate::files) credited: i64,
    pub(in crate::files) open: i64,
}

/// Whether a row is the subtotal of a firm or currency: it has no date, and either no name or a label such as "Total".
fn is_subtotal(row: &RowParser<'_>, firm: &str) -> bool {
    let has_label = |field: &str| {
        let key = spelling_key(&row.text(field).unwrap_or_default());
        TOTAL_LABELS
            .split(' ')
            .any(|label| key.starts_with(label) || key.ends_with(label))
    };
    let is_dated = |field: &str| row.cell(field).is_some() && !has_label(field);
    let is_nameless = row.cell("number").is_none() && row.cell(firm).is_none();
    let is_labelled = has_label("number") || (row.cell("number").is_none() && (has_label(firm) || has_label("date")));
    !is_dated("date") && !is_dated("due_date") && (is_nameless || is_labelled)
}

/// A new invoice. One that is stored is never changed, since payments may have been entered since.
pub(in crate::files) fn read(context: &mut Context<'_>, group: &mut RowGroup<'_>) -> Result<Option<Document>> {
    let Some(is_credit) = read_kind(context, group, OtherSide::Customer) else {
        return Ok(None);
    };
    let stored = stored_invoice(context, &group.id)?;
    let buyer = stored.as_ref().map(|stored| &stored.buyer);
    let Some(customer) = read_firm(context, group.first(), OtherSide::Customer, buyer)? else {
        return Ok(None);
    };
    let balance = stored.as_ref().and_then(|stored| stored.balance.as_ref());
    let currency = balance.map(|balance| balance.currency.as_str());
    let Some(read) = read_figures(context, group, &customer, currency, is_credit)? else {
        return Ok(None);
    };
    let row = group.first();
    let Some(sheet) = &stored else {
        if skips_empty(context, row, &read) {
            return Ok(None);
        }
        return Ok(Some(new_document(context, row, read, customer)));
    };
    let mut differences = Vec::new();
    if names::resolve(context.workspace, &sheet.buyer)? != names::resolve(context.workspace, &customer.who)? {
        let both = [&sheet.buyer, &customer.who].map(|who| context.firms.labels(std::slice::from_ref(who)));
        differences.push(context.difference(row.line, &read.number, "customer", both));
    }
    let mut known = StoredInvoice {
        day: sheet.day.clone(),
        due: sheet.due.clone(),
        currency: currency.map(str::to_owned),
        total: balance.map_or(0, |balance| balance.total),
        credited: balance.map_or(0, |balance| balance.credited + balance.written_off),
        open: balance.map_or(0, |balance| balance.open),
    };
    // An earlier import may have entered later instalments apart; the row is compared with their sum.
    for number in read.instalments.numbers(&read.number) {
        if let Some(part) = stored_invoice(context, &number)?.and_then(|part| part.balance) {
            known.total += part.total;
            known.credited += part.credited + part.written_off;
            known.open += part.open;
        }
    }
    Ok(compare(context, group, &known, &read, differences))
}

/// Whether the row is a credit note; none if it is left out or refused.
pub(in crate::files) fn read_kind(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    side: OtherSide,
) -> Option<bool> {
    if group.rows.iter().all(|row| is_subtotal(row, side.field())) {
        for row in &group.rows {
            row.answers.leave_out(row.line, "total");
            context.note("import.total-rows", row.line.to_string());
        }
        return None;
    }
    let (status, dissenting) = Status::read(group);
    if !grouping::is_one_invoice(group) || !dissenting.is_empty() {
        repeats::refuse_rows(group);
        return None;
    }
    let kind = document_kind(group.first(), side);
    // Invoices share the status words of orders: `Order` stands for any document that is in force.
    if status != Status::Order || kind == DocumentKind::Other {
        status.leave_out(group);
        context.note("import.no-invoices", group.id.clone());
        return None;
    }
    for row in &group.rows[1..] {
        row.answers.leave_out(row.line, "part");
    }
    if group.rows.len() > 1 {
        context.note("import.invoice-rows-joined", group.id.clone());
    }
    Some(kind == DocumentKind::CreditNote || reduces_debt(group.first()))
}

/// Ledgers write amounts without a sign, and beside them the side of the account. `平` marks one that is settled.
fn reduces_debt(row: &mut RowParser<'_>) -> bool {
    let text = row.text("debit_credit").unwrap_or_default();
    if let Some(side) = AccountSide::parse(row.sheet, &text) {
        return side == AccountSide::Reducing;
    }
    let is_unknown = text != "平" && row.given_text("debit_credit").is_some();
    if !is_unknown {
        return false;
    }
    let answer = row.ask("debit_credit", "document-type", &text, &["invoice", "credit"]);
    answer.as_deref() == Some("credit")
}

/// Leaves out a new row without an amount, and says whether it did.
pub(in crate::files) fn skips_empty(context: &mut Context<'_>, row: &RowParser<'_>, read: &InvoiceRow) -> bool {
    if read.total == 0 {
        row.answers.leave_out(row.line, "settled");
        context.note("import.no-invoices", read.number.clone());
    }
    read.total == 0
}

#[derive(PartialEq, Eq)]
enum DocumentKind {
    Invoice,
    CreditNote,
    Other,
}

/// Reads the column of document types, and asks about an unknown word.
fn document_kind(row: &mut RowParser<'_>, side: OtherSide) -> DocumentKind {
    let is_invoice = |text: &str| match side {
        OtherSide::Customer => money::is_among(INVOICE_WORDS, text),
        // A debit note is a charge if the supplier wrote it, and a credit if we did.
        OtherSide::Supplier => {
            money::is_among(SUPPLIER_INVOICE_WORDS, text)
                || (money::is_among(INVOICE_WORDS, text) && !money::is_among("debitnote dr", text))
        }
    };
    let answer = match row.given_text("document_type") {
        Some(text) if keywords::is_word(row.sheet, "credit-note", &text) => return DocumentKind::CreditNote,
        Some(text) if !is_invoice(&text) => {
            row.ask("document_type", "document-type", &text, &["invoice", "credit", "other"])
        }
        _ => None,
    };
    match answer.as_deref() {
        Some("credit") => DocumentKind::CreditNote,
        Some("other") => DocumentKind::Other,
        _ => DocumentKind::Invoice,
    }
}

fn stored_invoice(context: &Context<'_>, number: &str) -> Result<Option<InvoiceSheet>> {
    let workspace = context.workspace;
    let Ok(subject) = SubjectType::Invoice.subject(&workspace.party(), number) else {
        return Ok(None);
    };
    if workspace
        .pending()
        .state(&subject)?
        .is_none_or(|state| state.is_vacant())
    {
        return Ok(None);
    }
    read_invoice(&workspace.pending(), &subject).map(Some)
}

pub(in crate::files) fn read_firm(
    context: &mut Context<'_>,
    row: &mut RowParser<'_>,
    side: OtherSide,
    stored: Option<&PartyRef>,
) -> Result<Option<Firm>> {
    let (role, number_field, country_field) = match side {
        OtherSide::Customer => (Role::Buyer, "customer_number", "customer_country"),
        OtherSide::Supplier => (Role::Manufacturer, "supplier_number", "supplier_country"),
    };
    let cells = FirmCells {
        field: side.field(),
        role,
        number: row.given_code(number_field),
        country: row.parse_country(country_field).unwrap_or_default(),
        address: None,
        is_seat: true,
        stored,
    };
    if cells.number.is_none() && row.require(side.field()).is_none() {
        return Ok(None);
    }
    context.firm(row, &cells)
}

/// None if the row has an error. `known_currency` is that of the stored invoice.
pub(in crate::files) fn read_figures(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    firm: &Firm,
    known_currency: Option<&str>,
    is_credit: bool,
) -> Result<Option<InvoiceRow>> {
    let usual = match firm.new {
        None => trade::orders::query::customer_terms(context.workspace, &firm.who)?,
        Some(_) => None,
    };
    let usual = usual.unwrap_or_default();
    let fields = amounts::currency_fields(group);
    let currency = order::choose_currency(context, group, fields, firm, known_currency, &usual);
    let row = group.first();
    let number = row.require("number").and_then(|_| row.parse_code("number"));
    let dates = read_dates(context, row, &usual);
    let amounts = amounts::read(context, group, &currency, is_credit);
    let Some(((number, (day, due)), amounts)) = number.zip(dates).zip(amounts) else {
        return Ok(None);
    };
    // Nothing can be late of a credit note or of what was paid on the day, and a stored invoice keeps its due date.
    let is_owed = amounts.paid < amounts.total || (amounts.paid > 0 && amounts.paid_on > Some(day));
    let can_be_late = known_currency.is_none() && amounts.total > 0 && is_owed;
    let due = due.or_else(|| {
        if can_be_late {
            ask_for_due_day(group.first(), day)
        } else {
            Some(day)
        }
    });
    let Some(due) = due else { return Ok(None) };
    let instalments = Instalments::read(group, due, &amounts);
    let due = instalments.first_open().unwrap_or(due);
    Ok((!group.has_errors()).then_some(InvoiceRow {
        number,
        day,
        due,
        currency,
        total: amounts.total,
        paid: amounts.paid,
        paid_on: amounts.paid_on.filter(|_| amounts.paid > 0),
        instalments,
    }))
}

/// The invoice date and the due date. A missing due date follows from the row's payment terms, else from the partner's
/// usual terms, and is otherwise unknown.
fn read_dates(
    context: &mut Context<'_>,
    row: &mut RowParser<'_>,
    usual: &CustomerTerms,
) -> Option<(NaiveDate, Option<NaiveDate>)> {
    let due = row.parse_day("due_date");
    let text = row.require("date")?;
    let (day, _) = row.parse_written_day("date")?;
    if day > context.today {
        row.add_error("date", &text, "import.invoice-ahead");
    }
    if row.given_text("due_date").is_none() {
        if let Some(text) = terms::payment_text(row) {
            let due_day = |text: &str| {
                let dated = || formats::text_table::day(text)?.parse().ok();
                PaymentTerms::parse(text)
                    .and_then(|terms| terms.due_day(day))
                    .or_else(dated)
            };
            let due = row.parse_or_ask("payment_terms", "invoice-terms", &text, due_day)?;
            return Some((day, Some(due)));
        }
        let number = row.text("number").unwrap_or_default();
        if let Some(due) = usual_due_day(usual, day) {
            context.note("import.due-as-usual", number);
            return Some((day, Some(due)));
        }
    }
    Some((day, due))
}

/// Asks once for a file on which terms its invoices without a due date are due. Until then the row waits.
fn ask_for_due_day(row: &mut RowParser<'_>, invoiced: NaiveDate) -> Option<NaiveDate> {
    let question = Question {
        topic: NO_DUE_DATE,
        value: "all",
        choices: &[DUE_AT_ONCE],
        accepts_text: true,
        ..Question::default()
    };
    let answer = row.ask_with("due_date", question)?;
    if answer == DUE_AT_ONCE {
        return Some(invoiced);
    }
    let due = PaymentTerms::parse(&answer).and_then(|terms| terms.due_day(invoiced));
    if due.is_none() {
        row.answers.reject(question.topic, question.value);
        row.ask_with("due_date", question);
    }
    due
}

/// The day on which an invoice is due by the partner's terms: that of their last part, advances aside. `None` if a part
/// counts from another event than the invoice, such as the departure.
fn usual_due_day(usual: &CustomerTerms, invoiced: NaiveDate) -> Option<NaiveDate> {
    let Some(schedule) = &usual.schedule else {
        return PaymentTerms::parse(usual.payment_text.as_deref()?)?.due_day(invoiced);
    };
    let mut days = 0;
    for part in schedule.iter().filter(|part| !part.due.is_advance()) {
        if part.due != PaymentTrigger::Net {
            return None;
        }
        days = days.max(part.days);
    }
    invoiced.checked_add_days(Days::new(days.into()))
}

/// Compares rows with their stored invoice. A different amount is reported together with the given `differences`.
/// A different date or open amount only gets a warning.
pub(in crate::files) fn compare(
    context: &Context<'_>,
    group: &mut RowGroup<'_>,
    stored: &StoredInvoice,
    new: &InvoiceRow,
    mut differences: Vec<String>,
) -> Option<Document> {
    let currency = stored.currency.as_deref();
    // A list may give an invoice's total before or after credits, and of a credit note only what is left.
    let totals = [stored.total, stored.total - stored.credited];
    let is_same = totals.contains(&new.total) || (new.total < 0 && new.total == stored.open);
    if currency != Some(new.currency.as_str()) || !is_same {
        let old = currency.map_or("?".to_owned(), |currency| money_text(stored.total, currency));
        let both = [old, money_text(new.total, &new.currency)];
        differences.push(context.difference(group.first().line, &new.number, "amount", both));
    }
    if !differences.is_empty() {
        context.report_differences(group.first(), &new.number, differences);
        return None;
    }
    let mut kept = Vec::new();
    for (field, old, day) in [("date", &stored.day, new.day), ("due_date", &stored.due, new.due)] {
        if *old != day.to_string() && group.first().given_text(field).is_some() {
            kept.push((field, old.clone()));
        }
    }
    if stored.open != new.total - new.paid {
        // The warning shows this cell, which the list may lack or have for one line only.
        if group.rows.len() > 1 || group.first().cell("balance").is_none() {
            let open = Cell::from_text(&money_text(new.total - new.paid, &new.currency));
            group.first().cells.insert("balance", open);
        }
        kept.push(("balance", money_text(stored.open, &new.currency)));
    }
    Document::keeping(group, kept)
}

impl InvoiceRow {
    /// What the preview shows.
    pub(in crate::files) fn values(&self, side: OtherSide, firm: &Firm) -> FieldValues {
        let money = |amount: i64| Some(money_value(amount, &self.currency));
        field_values::collect(vec![
            ("number", Some(ImportValue::Text(self.number.clone()))),
            (side.field(), Some(firm.value())),
            ("date", Some(ImportValue::Day(self.day.to_string()))),
            ("due_date", Some(ImportValue::Day(self.due.to_string()))),
            ("currency", Some(ImportValue::Text(self.currency.clone()))),
            ("amount", money(self.total)),
            ("paid", money(self.paid)),
            ("paid_on", self.paid_on.map(|day| ImportValue::Day(day.to_string()))),
            ("balance", money(self.total - self.paid)),
        ])
    }
}

fn new_document(context: &mut Context<'_>, row: &mut RowParser<'_>, read: InvoiceRow, customer: Firm) -> Document {
    let values = read.values(OtherSide::Customer, &customer);
    let remarks = row.text("remarks");
    if read.paid > 0 && read.paid_on.is_none() {
        context.note("import.payment-undated", read.number.clone());
    }
    let entries = instalments::entries(context, row, read, true).into_iter();
    let invoices = Vec::from_iter(entries.map(|entry| OpeningInvoice {
        number: entry.number,
        customer: customer.who.clone(),
        day: entry.day,
        due: entry.due,
        currency: entry.currency,
        total: entry.total,
        paid: entry.paid,
        paid_on: entry.paid_on,
        note: None,
    }));
    Document {
        values: vec![values],
        partner: customer.new,
        completion: customer.completion,
        build: Some(Box::new(move |workspace| {
            let mut changes = Vec::new();
            for invoice in &invoices {
                changes.extend(invoice.changes(&workspace.party())?);
            }
            if let (Some((_, private)), Some(remarks)) = (changes.first_mut(), &remarks) {
                private.insert(INTERNAL_NOTE.to_owned(), remarks.as_str().into());
            }
            Ok(changes)
        })),
        ..Document::default()
    }
}
