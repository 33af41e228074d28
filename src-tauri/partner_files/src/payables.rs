//! Keeps the list of suppliers' invoices, from their files or entered by us, and reminds of those to pay.

use super::entered_invoices::{self, EnteredInvoice, has_number, supplier_of};
use super::invoices::{key_of, newest_statement};
use super::links::Links;
use super::types::{StatedInvoice, SupplierInvoice, SupplierInvoiceInput, SupplierInvoicePage};
use base::convert::{check_limit, parse_subject, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use chrono::{Datelike as _, Days};
use formats::spelling::spelling_key;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::entitlement::PRICES_SCOPE;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use trade::billing::money_reminder;
use workspace::device;
use workspace::hooks::effects::load_order;
use workspace::hooks::system::{BusinessSystem, HomeColumn};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::read_model::{Derivation, Role};
use workspace::records::details::{self, Details, Merge};
use workspace::signing::correction::Correction;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// Purchases, once for each invoice, which is the data: under `ALL` the newest first, under `UNPAID` by due day.
const LISTED: Role = Role::new("supplier-invoice", &["order"]);
const ALL: &str = "all";
const UNPAID: &str = "unpaid";
/// Purchases by the spelling key of each invoice's number.
const NUMBERED: Role = Role::new("supplier-invoice-number", &["order"]);
/// How long before its due day an invoice requires action.
const NOTICE: Days = Days::new(7);

/// What was open when we marked an invoice as paid. It is unpaid again if the supplier asks for more.
#[derive(Serialize, Deserialize)]
pub(super) struct PaidMark {
    amount: i64,
}

impl Details for PaidMark {
    const NAME: &'static str = "supplier_invoice_paid";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// The invoices of suppliers without a key on this ledger.
pub struct Payables;

impl BusinessSystem for Payables {
    fn derived_types(&self) -> &'static [&'static str] {
        &["order"]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        if supplier_of(derivation.pending, derivation.subject)?.is_some() {
            for listed in of_purchase(derivation.pending, derivation.subject)? {
                if listed.order == derivation.subject.as_str() {
                    derive_invoice(derivation, &listed)?;
                }
            }
        }
        Ok(())
    }

    /// A void purchase frees its number, and the next to take that would get its invoices.
    fn complete_correction(&self, workspace: &Workspace, correction: &mut Correction) -> Result<()> {
        let steps = correction.added.iter();
        let voids = steps.filter(|step| matches!(step.payload.voided(), Some(Payload::OrderEntered(_))));
        let subjects = voids.flat_map(|step| step.record.subjects());
        for order in subjects.filter(|subject| subject.type_name() == "order") {
            let listed = Correction::before(|| of_purchase(&PendingView::new(workspace), order))?;
            if let Some(entered) = listed.iter().find(|listed| listed.is_entered) {
                return Err(naming(ErrorCode::SupplierInvoiceInTheWay.into(), entered));
            }
        }
        Ok(())
    }
}

fn naming(error: UserError, listed: &SupplierInvoice) -> UserError {
    error
        .with("value", &listed.invoice.number)
        .with("number", &listed.order_number)
}

fn derive_invoice(derivation: &Derivation<'_>, listed: &SupplierInvoice) -> Result<()> {
    let (invoice, data) = (&listed.invoice, Some(json!(listed).to_string()));
    let (day, due) = (
        days::parse_day(&invoice.day, "day")?,
        days::parse_day(&invoice.due, "due")?,
    );
    derivation.relate_ranked(LISTED, ALL, -i64::from(day.num_days_from_ce()), data.clone());
    derivation.relate(NUMBERED, &spelling_key(&invoice.number));
    if is_unsettled(listed) {
        derivation.relate_ranked(LISTED, UNPAID, due.num_days_from_ce().into(), data);
    }
    if !is_unpaid(listed) && !awaits_refund(listed) {
        return Ok(());
    }
    let open = Money {
        amount: invoice.open.saturating_abs(),
        currency: invoice.currency.clone(),
    };
    let time = days::end_of(due).ok().map(|time| time.to_string());
    let (code, column, time) = if awaits_refund(listed) {
        ("supplier-refund", HomeColumn::Waiting, None)
    } else if derivation.is_day_past(due) {
        ("supplier-invoice-overdue", HomeColumn::Now, time)
    } else if derivation.is_day_past(due.checked_sub_days(NOTICE).unwrap_or(due)) {
        ("supplier-invoice", HomeColumn::Now, time)
    } else {
        ("supplier-invoice", HomeColumn::Watch, time)
    };
    let mut entry = money_reminder(code, derivation.row, time, &open);
    entry.names.insert("party".to_owned(), listed.supplier.clone());
    entry.values.insert("invoice".to_owned(), invoice.number.clone());
    derivation.add_task(column, entry);
    Ok(())
}

const fn is_unpaid(listed: &SupplierInvoice) -> bool {
    listed.invoice.open > 0 && !listed.is_marked_paid
}

const fn awaits_refund(listed: &SupplierInvoice) -> bool {
    listed.is_entered && listed.invoice.open < 0 && !listed.is_marked_paid
}

/// Half an invoice looks like all of it if two computers have each entered that payment.
const fn is_unsettled(listed: &SupplierInvoice) -> bool {
    is_unpaid(listed) || awaits_refund(listed) || listed.has_conflict.is_some()
}

/// Whether the supplier has become a member and we read the invoice itself.
fn is_on_ledger(workspace: &Workspace, supplier: &PartyRef, invoice: &StatedInvoice) -> Result<bool> {
    if let PartyRef::Party(member) = names::resolve(workspace, supplier)?
        && let Ok(subject) = Subject::owned("invoice", &member, &invoice.number)
    {
        return Ok(workspace.try_state(&subject)?.is_some());
    }
    Ok(false)
}

/// A purchase's invoices, each as the newest file of any of its orders states it, or else as we entered it.
fn of_purchase(pending: &PendingView<'_>, purchase: &Subject) -> Result<Vec<SupplierInvoice>> {
    let (workspace, mut found) = (pending.workspace, Vec::new());
    // A warehouse's computer is not meant to know the amounts.
    if !device::may_read(workspace, PRICES_SCOPE)? {
        return Ok(found);
    }
    let mut entered = entered_invoices::read(workspace, purchase)?;
    for (id, link) in Links::read(workspace, purchase)?.by {
        let partner = parse_subject(&id)?;
        let supplier = PartyRef::Partner(partner.clone());
        for number in link.invoices.iter().map(|invoice| &invoice.number) {
            let newest = newest_statement(workspace, &partner, number)?;
            let (order, newest) = newest.unwrap_or_else(|| (purchase.clone(), link.clone()));
            if let Some(invoice) = newest.invoices.into_iter().find(|invoice| invoice.number == *number)
                && !is_on_ledger(workspace, &supplier, &invoice)?
            {
                let mark = details::read::<PaidMark>(workspace, &key_of(workspace, &partner, number)?)?;
                let paid = entered
                    .iter()
                    .find(|entry| (entry.is_paid || entry.balance().open <= 0) && has_number(&entry.invoice, number));
                let paid = mark.map(|mark| mark.amount).or(paid.map(|entry| entry.invoice.total));
                entered.retain(|entry| !has_number(&entry.invoice, number));
                found.push(SupplierInvoice {
                    order: order.to_string(),
                    order_number: names::number_of(&order),
                    partner: id.clone(),
                    supplier: names::display_name(workspace, &supplier)?,
                    is_marked_paid: paid.is_some_and(|paid| (1..=paid).contains(&invoice.open)),
                    is_entered: false,
                    has_conflict: None,
                    postings: BTreeMap::new(),
                    invoice,
                });
            }
        }
    }
    let Some(partner) = supplier_of(pending, purchase)? else {
        return Ok(found);
    };
    let supplier = PartyRef::Partner(partner.clone());
    for entry in entered {
        let invoice = entry.balance();
        if !is_on_ledger(workspace, &supplier, &invoice)? {
            found.push(SupplierInvoice {
                order: purchase.to_string(),
                order_number: names::number_of(purchase),
                partner: partner.to_string(),
                supplier: names::display_name(workspace, &supplier)?,
                is_marked_paid: entry.is_paid,
                is_entered: true,
                has_conflict: entry.has_conflict.then_some(true),
                postings: entry.postings.current(),
                invoice,
            });
        }
    }
    Ok(found)
}

/// A page of the read model's list, and the length of that list.
fn read_listed(workspace: &Workspace, target: &str, offset: u32, limit: u32) -> Result<(Vec<SupplierInvoice>, u32)> {
    let page = LISTED.page(workspace, target, offset, limit)?;
    let stored = page.rows.into_iter().map(|related| related.data.unwrap_or_default());
    let rows = stored.map(|data| serde_json::from_str(&data).map_err(UserError::bad_reply));
    Ok((rows.collect::<Result<_>>()?, page.total))
}

fn sum_open(rows: &[SupplierInvoice]) -> Vec<Money> {
    let mut open = BTreeMap::<String, i64>::new();
    for row in rows.iter().filter(|row| is_unpaid(row)) {
        let sum = open.entry(row.invoice.currency.clone()).or_default();
        *sum = sum.saturating_add(row.invoice.open);
    }
    Vec::from_iter(open.into_iter().map(|(currency, amount)| Money { amount, currency }))
}

pub(super) fn page(
    workspace: &Workspace,
    order: Option<&Subject>,
    (unpaid, text): (bool, &str),
    (offset, limit): (u32, u32),
) -> Result<SupplierInvoicePage> {
    let (limit, wanted) = (check_limit(limit, 500)?, spelling_key(text));
    let target = if unpaid { UNPAID } else { ALL };
    // The sum needs only the unpaid ones, which are few of all.
    if order.is_none() && wanted.is_empty() && !unpaid {
        let (rows, total) = read_listed(workspace, target, offset, limit)?;
        let open = sum_open(&read_listed(workspace, UNPAID, 0, u32::MAX)?.0);
        return Ok(SupplierInvoicePage { rows, total, open });
    }
    let mut rows = match order {
        Some(order) => of_purchase(&PendingView::new(workspace), order)?,
        None => read_listed(workspace, target, 0, u32::MAX)?.0,
    };
    let has_text = |text: &str| wanted.is_empty() || spelling_key(text).contains(&wanted);
    rows.retain(|row| is_unsettled(row) || !unpaid);
    rows.retain(|row| {
        has_text(&row.invoice.number) || has_text(&row.order_number) || row.supplier.texts().any(has_text)
    });
    Ok(SupplierInvoicePage {
        total: saturating_u32(rows.len() as u64),
        open: sum_open(&rows),
        rows: rows.into_iter().skip(offset as usize).take(limit as usize).collect(),
    })
}

pub(super) fn mark(workspace: &Workspace, order: &Subject, number: &str, is_paid: bool) -> Result<SignResult> {
    let found = of_purchase(&PendingView::new(workspace), order)?
        .into_iter()
        .find(|listed| listed.invoice.number == number);
    let listed = found.ok_or_else(|| ErrorCode::UnknownSubject.at("number").with("value", number))?;
    if listed.is_entered {
        return entered_invoices::edit(workspace, order, |entries| {
            let at = entered_invoices::position(entries, number)?;
            entries[at].is_paid = is_paid;
            Ok(())
        });
    }
    let key = key_of(workspace, &parse_subject(&listed.partner)?, number)?;
    let amount = if is_paid { listed.invoice.open } else { 0 };
    sign_changes(workspace, vec![details::change(workspace, &key, &PaidMark { amount })?])
}

/// Refuses a number that the purchase has, or, unless that is allowed, another purchase from its supplier.
fn check_new_number(
    workspace: &Workspace,
    order: &Subject,
    partner: &Subject,
    number: &str,
    allow_repeat: bool,
) -> Result<()> {
    let pending = PendingView::new(workspace);
    let find = |purchase: &Subject| -> Result<Option<SupplierInvoice>> {
        let mut all = of_purchase(&pending, purchase)?.into_iter();
        Ok(all.find(|listed| has_number(&listed.invoice, number)))
    };
    if let Some(known) = find(order)? {
        return Err(naming(ErrorCode::SupplierInvoiceTwice.at("number"), &known));
    }
    if allow_repeat {
        return Ok(());
    }
    let firm = |partner: Subject| names::resolve(workspace, &PartyRef::Partner(partner));
    for other in NUMBERED.subjects(workspace, &spelling_key(number))? {
        if let Some(known) = find(&other)?
            && firm(parse_subject(&known.partner)?)? == firm(partner.clone())?
        {
            return Err(naming(ErrorCode::SupplierInvoiceElsewhere.at("number"), &known));
        }
    }
    Ok(())
}

pub(super) fn save(
    workspace: &Workspace,
    order: &Subject,
    input: Option<SupplierInvoiceInput>,
    replaces: Option<&str>,
    allow_repeat: bool,
) -> Result<SignResult> {
    let no_purchase = || ErrorCode::SupplierInvoiceNoPurchase.at("order").with("value", order);
    let partner = supplier_of(&PendingView::new(workspace), order)?.ok_or_else(no_purchase)?;
    if input.is_some() && load_order(workspace, order)?.is_none_or(|view| view.void) {
        return Err(no_purchase());
    }
    let invoice = input.map(entered_invoices::checked).transpose()?;
    entered_invoices::edit(workspace, order, |entries| {
        let at = replaces
            .map(|number| entered_invoices::position(entries, number))
            .transpose()?;
        if let Some(invoice) = &invoice
            && replaces.is_none_or(|number| !has_number(invoice, number))
        {
            check_new_number(workspace, order, &partner, &invoice.number, allow_repeat)?;
        }
        match (at, invoice) {
            (Some(at), Some(invoice)) => entries[at].correct(invoice)?,
            (Some(at), None) => entries.remove(at).postings.check_empty()?,
            (None, Some(invoice)) => entries.push(EnteredInvoice::new(invoice)?),
            (None, None) => return Err(ErrorCode::SalesMissing.at("invoice")),
        }
        Ok(())
    })
}

/// The purchases with a supplier's invoice whose number contains the text, the closest match first.
pub fn purchases_by_invoice(workspace: &Workspace, text: &str, limit: usize) -> Result<Vec<Subject>> {
    let (wanted, mut numbers, mut found) = (spelling_key(text), NUMBERED.targets(workspace, "")?, Vec::new());
    numbers.retain(|(number, _)| !wanted.is_empty() && number.contains(&wanted));
    numbers.sort_by_key(|(number, _)| number.len());
    for (number, _) in numbers.iter().take(limit) {
        found.extend(NUMBERED.subjects(workspace, number)?);
    }
    Ok(found)
}
