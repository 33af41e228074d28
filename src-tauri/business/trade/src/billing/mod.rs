//! Makes invoices, credit notes, payments and bank accounts (protocol section 32).

mod accounts;
pub(crate) mod billed;
pub mod calls;
mod corrections;
mod credit_note;
mod derive;
pub mod earlier_years;
pub mod entries;
mod home;
mod invoice;
mod lines;
mod net_sales;
pub(crate) mod numbers;
pub mod opening;
mod payment;
pub mod query;
mod reductions;
mod repacked;
mod repeated;
mod replaced;
pub mod roles;
pub mod set_off;
pub mod supplier_payment;
pub mod types;
pub mod vat;

pub use corrections::InvoiceCorrections;
pub use derive::{Billing, money_reminder};
pub use home::add_home_entries;
pub use payment::payment_changes;

use crate::dispatches::goods_issue::{self, types::GoodsIssue};
use crate::pricing::PricedFee;
use accounts::review_account;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use chrono::NaiveDate;
use goods::supply_chain::receiving::suppliers::own_subject;
use invoice::Occasion;
use ledger::Subject;
use query::invoice::{AMOUNT_FIELD, MAX_BILLED, last_payment_day};
use replaced::Replaced;
use serde_json::json;
use systems::marketplace::records::PaymentConfirmed;
use systems::shared::goods::{EventTime, LocalText, Quantity, Unit};
use systems::{HasSubjectType, Payload, SubjectType};
use types::{Billed, BillingDraft, BillingInput, PaymentLine};
use workspace::hooks;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{Change, Declaration};
use workspace::signing::plan::Plan;
use workspace::signing::types::{Correcting, Review};

pub const DETAILS: &[Declaration] = &[Declaration::of::<query::orderless::ShipmentInvoice>()];

/// Lets a draft be calculated while its currency is asked for. Such a draft cannot be signed.
pub const DRAFT_CURRENCY: &str = "USD";

/// A document with the records that issue it.
type Prepared = (BillingDraft, Vec<Change>);

fn prepare(workspace: &Workspace, input: &BillingInput, corrects: Option<&Correcting>) -> Result<Prepared> {
    let about = parse_subject(&input.about)?;
    if about.is_a(SubjectType::Partner) && workspace.pending().state(&about)?.is_none() {
        return Err(ErrorCode::UnknownSubject.at("about").with("value", &about));
    }
    let replaced = corrects
        .map(|corrects| Replaced::read(workspace, corrects))
        .transpose()?;
    match &replaced {
        Some(note) if note.invoiced.is_none() => credit_note::prepare(workspace, &about, input, Some(note)),
        None if about.is_a(SubjectType::Invoice) => {
            set_off::require_confirmed(&workspace.pending(), &about)?;
            credit_note::prepare(workspace, &about, input, None)
        }
        Some(invoice) => {
            invoice.require_uncancelled(workspace)?;
            invoice::prepare(workspace, &about, input, Some(invoice), Occasion::Entered)
        }
        None => invoice::prepare(workspace, &about, input, None, Occasion::Entered),
    }
}

/// The records of a document. Its first problem is the error.
fn records_of((draft, changes): Prepared) -> Result<Vec<Change>> {
    draft.problems.into_iter().next().map_or(Ok(changes), Err)
}

/// The invoice or credit note that this input gives, with proposals for what it leaves out.
pub(crate) fn draft(
    workspace: &Workspace,
    input: &BillingInput,
    corrects: Option<&Correcting>,
) -> Result<BillingDraft> {
    let plan = Plan::replacing(workspace, corrects)?;
    Ok(prepare(plan.after(), input, corrects)?.0)
}

/// Reviews the records of an invoice that has no order, with those of its goods.
fn review_with_goods(
    mut steps: Plan,
    invoice: &Subject,
    changes: Vec<Change>,
    answer: Option<&GoodsIssue>,
) -> Result<Review> {
    for (payload, _) in &changes {
        hooks::check_before_review(steps.after(), payload)?;
    }
    steps.add(changes)?;
    let target = steps.voided.iter().find(|step| steps.target == Some(step.record.id()));
    if let Some(void) = target.and_then(Replaced::of) {
        goods_issue::carry_over(&mut steps, [&void.invoice, invoice])?;
    }
    let warnings = goods_issue::ask(&mut steps, invoice, answer)?;
    let mut review = steps.review()?;
    review.warn(warnings);
    Ok(review)
}

/// Reviews the records of an invoice or credit note.
pub(crate) fn review(
    workspace: &Workspace,
    input: &BillingInput,
    corrects: Option<&Correcting>,
    goods: Option<&GoodsIssue>,
) -> Result<Review> {
    let plan = Plan::replacing(workspace, corrects)?;
    let prepared = prepare(plan.after(), input, corrects)?;
    let warnings = prepared.0.vat.as_ref().map(vat::warnings).unwrap_or_default();
    let is_unshipped = prepared.0.billed.shipment.is_none() && !prepared.0.billed.lines.is_empty();
    let changes = records_of(prepared)?;
    let mut review = match changes.first() {
        Some((Payload::Invoiced(record), _)) if record.order.is_none() && is_unshipped => {
            let invoice = own_subject(workspace, SubjectType::Invoice, &record.number)?;
            review_with_goods(plan, &invoice, changes, goods)?
        }
        _ => plan.review_with(changes)?,
    };
    let mut records = review.records.iter_mut();
    if let Some(invoice) = records.find(|record| matches!(record.payload, Payload::Invoiced(_))) {
        invoice.consequences.extend(warnings);
    }
    Ok(review)
}

/// A fee's wording, or else the name of its kind.
pub(crate) fn fee_name(fee: &PricedFee) -> LocalText {
    let key = format!("sales.fee.{}", json!(fee.kind).as_str().unwrap_or_default());
    let [en, zh, de] = [Language::En, Language::Zh, Language::De]
        .map(|language| fee.text.clone().or_else(|| Some(translate(language, &key, &[]))));
    LocalText { en, zh, de }
}

fn quantity_text(millionths: i64, unit: Unit) -> String {
    let quantity = Quantity::from_millionths(millionths, unit);
    decimal_text(quantity.value, quantity.scale)
}

fn decimal_text(value: i64, scale: u8) -> String {
    let digits = format!("{:0>width$}", value.max(0), width = usize::from(scale) + 1);
    match digits.split_at(digits.len() - usize::from(scale)) {
        (whole, "") => whole.to_owned(),
        (whole, part) => format!("{whole}.{part}"),
    }
}

/// Checks an amount that may be zero.
pub fn check_amount(amount: Option<i64>, field: &str) -> Result<Option<i64>> {
    match amount {
        Some(amount) if !(0..=MAX_BILLED).contains(&amount) => Err(ErrorCode::BillingAmount.at(field)),
        _ => Ok(amount),
    }
}

/// Trims a line of text and checks its length.
pub fn check_text(text: &str, least: usize, most: usize, field: &str) -> Result<String> {
    let text = text.trim();
    if !(least..=most).contains(&text.chars().count()) || text.contains(char::is_control) {
        return Err(ErrorCode::BillingText.at(field).with("least", least).with("most", most));
    }
    Ok(text.to_owned())
}

/// The day that was entered, or else today.
fn day_or_today(workspace: &Workspace, day: Option<&str>) -> Result<NaiveDate> {
    day.map_or_else(|| Ok(days::today(workspace)), |day| days::parse_day(day, "day"))
}

/// An error about the line at this position of a draft.
fn line_error(code: ErrorCode, at: usize, most: i64, unit: Unit) -> UserError {
    code.at(&format!("lines.{at}"))
        .with("expected", quantity_text(most, unit))
}

fn amount_field(amount: i64, currency: &str) -> PrivateValues {
    [(
        AMOUNT_FIELD.to_owned(),
        json!({ "amount": amount, "currency": currency }),
    )]
    .into()
}

/// The private fields of an invoice or credit note.
fn billed_fields(name: &str, billed: &Billed) -> PrivateValues {
    let mut fields = amount_field(billed.payable(), &billed.currency);
    fields.insert(name.to_owned(), json!(billed));
    fields
}

/// The time that a confirmation of `amount` states, after these payments. Contracts and credit scores read it, so one that
/// settles the invoice bears the day on which the account shows it as paid: that of its last money.
pub fn confirmation_time(payments: &[PaymentLine], day: NaiveDate, amount: i64, is_whole: bool) -> Result<EventTime> {
    let paid_on = last_payment_day(payments).max((amount > 0).then_some(day));
    days::start_of(paid_on.filter(|_| is_whole).unwrap_or(day))
}

/// The record that closes an invoice of which nothing is left to pay after these payments.
pub fn settlement(workspace: &Workspace, invoice: &Subject, payments: &[PaymentLine]) -> Result<Change> {
    let confirmed = PaymentConfirmed {
        invoice: invoice.clone(),
        payment: None,
        whole: true,
        at: confirmation_time(payments, days::today(workspace), 0, true)?,
    };
    Ok((Payload::PaymentConfirmed(confirmed), PrivateValues::new()))
}
