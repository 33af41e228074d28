//! Answers what we owe. A single item is calculated from its records; lists and sums come from the read model.
//! An *item* is what money is recorded on: an invoice, a purchase's deposit, or a supplier's account. A *holder* is the
//! purchase, member's invoice or supplier that it belongs to. A *line* is our payment or credit note on an item.

use super::balance::Invoice;
use super::bookings::BookingKind;
use super::derive::{
    CREDIT_WITH, ENTRIES, INCOMPLETE_PURCHASE, INVOICE, LINES, LISTED, MEMBERS, NUMBERED, PAYABLE, PAYABLE_TO,
    WITHOUT_MEMBERS, list_name,
};
use super::reader::{Reader, supplier_of};
use super::reconcile::current;
use super::types::{Payable, PayableBook, PayableFilter, PayablePage, PlacedLine, SupplierAdvance, SupplierEntry};
use crate::billing::query::firm::firm_of;
use crate::billing::types::PayableItem;
use base::convert::{parse_subject, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use formats::spelling::spelling_key;
use ledger::Subject;
use node::model::{ReadModel, Related};
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use systems::shared::money::Money;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{names, parties};
use workspace::read_model::Role;

impl Payable {
    /// A payment can still be recorded after the supplier has booked it, or the invoice was marked as paid.
    pub fn payable_item(&self) -> PayableItem {
        PayableItem {
            subject: self.id.clone(),
            number: self.number.clone(),
            due: Some(self.due.clone()),
            currency: self.currency.clone(),
            open: self.open.max(0),
            most: (self.open + self.unrecorded + self.marked).max(0),
            reports: Vec::new(),
        }
    }

    /// A conflict counts as unsettled: if two computers each record the same half payment, the invoice only looks paid.
    pub(super) const fn is_unsettled(&self) -> bool {
        self.open != 0 || self.has_conflict
    }

    pub(super) fn search_text(&self) -> String {
        let mut texts = vec![spelling_key(&self.number)];
        texts.extend(self.shares.iter().map(|share| spelling_key(&share.number)));
        texts.extend(self.supplier_name.texts().map(spelling_key));
        texts.dedup();
        texts.join(" ")
    }
}

impl SupplierAdvance {
    pub fn payable_item(&self) -> PayableItem {
        PayableItem {
            subject: self.id.clone(),
            number: self.number.clone(),
            due: None,
            currency: self.currency.clone(),
            open: self.open,
            most: self.most,
            reports: Vec::new(),
        }
    }
}

/// An invoice, the deposit of a purchase, or a supplier's money on account.
pub struct Item {
    pub supplier: Subject,
    pub invoice: Option<Payable>,
    pub advances: Vec<SupplierAdvance>,
    /// What only the supplier has booked as refunded. It counts already, and can still be recorded.
    pub unrecorded_refunds: i64,
}

impl Item {
    /// `None` for money on account.
    pub fn payable_item(&self) -> Option<PayableItem> {
        let deposit = self.advances.first().filter(|advance| !advance.number.is_empty());
        let invoice = self.invoice.as_ref().map(Payable::payable_item);
        invoice.or_else(|| deposit.map(SupplierAdvance::payable_item))
    }

    /// What can be moved or refunded.
    pub fn free_in(&self, currency: &str) -> i64 {
        let invoice = self.invoice.as_ref().filter(|invoice| invoice.currency == currency);
        let advances = self.advances.iter().filter(|advance| advance.currency == currency);
        advances.map(|advance| advance.free).sum::<i64>() + invoice.map_or(0, |invoice| (-invoice.open).max(0))
    }
}

/// What the name of an item stands for.
pub(super) struct Located<'a> {
    pub reader: Reader<'a>,
    pub holder: Subject,
    pub invoice: Option<Invoice>,
}

/// Resolves the name of an item: a subject, or an invoice's id, which has holder, currency and number on three lines.
pub(super) fn locate<'a>(workspace: &'a Workspace, item: &str) -> Result<Located<'a>> {
    let mut parts = item.splitn(3, '\n');
    let holder = parse_subject(parts.next().unwrap_or_default())?;
    let mut reader = Reader::open(&workspace.pending(), &holder)?;
    // A member's invoice may be named by its subject alone, which contains its number.
    let own_number = holder.is_a(SubjectType::Invoice).then(|| names::number_of(&holder));
    let mut invoice = None;
    if let Some(number) = parts.nth(1).map(str::to_owned).or(own_number) {
        invoice = reader
            .connected(&holder, &number)?
            .into_iter()
            .find(|known| known.id() == item && known.is_listed());
        // The item is named by a subject, or its invoice has a different holder by now: go by the number alone.
        if invoice.is_none() {
            let gone = || ErrorCode::SupplierInvoiceGone.with("value", &number);
            invoice = Some(reader.invoice(&holder, &number)?.ok_or_else(gone)?);
        }
    }
    Ok(Located {
        reader,
        holder,
        invoice,
    })
}

/// The holder itself or, of a supplier, all subjects by which we know it.
pub(super) fn with_aliases(workspace: &Workspace, holder: &Subject) -> Result<Vec<Subject>> {
    match firm_of(holder) {
        Ok(firm) => parties::aliases(workspace, &firm),
        Err(_) => Ok(vec![holder.clone()]),
    }
}

/// The figures of one item. Call [`current`] first; once is enough for all the items of a payment.
pub fn item(workspace: &Workspace, item: &str) -> Result<Item> {
    let Located {
        mut reader,
        holder,
        invoice,
    } = locate(workspace, item)?;
    let mut found = Item {
        supplier: names::subject_of(&reader.supplier),
        invoice: None,
        advances: Vec::new(),
        unrecorded_refunds: 0,
    };
    if let Some(invoice) = invoice {
        let balance = reader.balance(&invoice)?;
        found.unrecorded_refunds = BookingKind::Refund.sum(&balance.adopted);
        found.invoice = Some(balance.payable);
    } else {
        for alias in with_aliases(workspace, &holder)? {
            for deposit in reader.deposits(&alias)?.iter() {
                found.unrecorded_refunds += BookingKind::Refund.sum(&deposit.adopted);
                found.advances.push(deposit.advance.clone());
            }
        }
    }
    Ok(found)
}

/// Like [`book`], but usable in a derivation. It leaves out the other subjects by which we know a supplier.
pub fn book_in(pending: &PendingView<'_>, holder: &Subject) -> Result<Option<PayableBook>> {
    let Some(mut reader) = Reader::find(pending, holder)? else {
        return Ok(None);
    };
    let mut book = PayableBook {
        supplier: names::subject_of(&reader.supplier).to_string(),
        invoices: Vec::new(),
        settlement: None,
        advances: reader
            .deposits(holder)?
            .iter()
            .map(|deposit| deposit.advance.clone())
            .collect(),
    };
    for invoice in reader.invoices(holder)?.iter() {
        book.invoices.push(reader.balance(invoice)?.payable);
    }
    Ok(Some(book))
}

/// `None` if the subject is no purchase, supplier or invoice to us, or this computer is not meant to know amounts.
pub fn book(workspace: &Workspace, holder: &Subject) -> Result<Option<PayableBook>> {
    let pending = workspace.pending();
    if supplier_of(&pending, holder)?.is_none() {
        return Ok(None);
    }
    current(workspace)?;
    let mut books = Vec::new();
    for alias in with_aliases(workspace, holder)? {
        books.extend(book_in(&pending, &alias)?);
    }
    Ok(books.into_iter().reduce(|mut all, book| {
        all.invoices.extend(book.invoices);
        all.advances.extend(book.advances);
        all
    }))
}

/// What is open of a member's invoice by our books; `None` unless it is to us and all its amounts are here.
pub fn owed_on(pending: &PendingView<'_>, invoice: &Subject) -> Result<Option<i64>> {
    if invoice.owner() == Some(pending.workspace.party()) {
        return Ok(None);
    }
    let book = workspace::reads::if_on_this_device(book_in(pending, invoice))?
        .flatten()
        .unwrap_or_default();
    let mut invoices = book.invoices.iter();
    let standing = invoices.find(|payable| !payable.is_incomplete && !payable.is_cancelled);
    Ok(standing.map(|payable| payable.open))
}

fn parse<T: DeserializeOwned>(rows: Vec<Related>) -> Result<Vec<T>> {
    let stored = rows.into_iter().map(|related| related.data.unwrap_or_default());
    stored
        .map(|data| serde_json::from_str(&data).map_err(UserError::bad_reply))
        .collect()
}

fn read_all<T: DeserializeOwned>(model: ReadModel<'_>, role: Role, target: &str) -> Result<Vec<T>> {
    parse(model.related(role.name, target, 0, u32::MAX)?.rows)
}

fn resolved(workspace: &Workspace, supplier: &Subject) -> Result<Subject> {
    Ok(names::subject_of(&names::resolve(workspace, &firm_of(supplier)?)?))
}

/// The data of [`LISTED`].
#[derive(serde::Deserialize)]
struct Listed {
    id: String,
    text: String,
    currency: String,
    open: i64,
}

pub(super) fn sum_by_currency(amounts: impl IntoIterator<Item = (String, i64)>) -> Vec<Money> {
    let mut sums = BTreeMap::<String, i64>::new();
    for (currency, amount) in amounts {
        let sum = sums.entry(currency).or_default();
        *sum = sum.saturating_add(amount);
    }
    sums.retain(|_, sum| *sum != 0);
    Vec::from_iter(sums.into_iter().map(|(currency, amount)| Money { amount, currency }))
}

pub fn page(workspace: &Workspace, filter: PayableFilter<'_>, offset: u32, limit: u32) -> Result<PayablePage> {
    let model = current(workspace)?;
    let supplier = filter
        .supplier
        .map(|supplier| resolved(workspace, supplier))
        .transpose()?;
    let channel = if filter.without_members { WITHOUT_MEMBERS } else { "" };
    let scope = supplier.as_ref().map_or(channel, Subject::as_str);
    let list = list_name(scope, filter.unpaid);
    let wanted = spelling_key(filter.text);
    let mut open = Vec::new();
    let mut listed: Vec<Listed>;
    let total;
    // Without a search text, the read model pages and sums. A search has to read and filter the whole list.
    if wanted.is_empty() {
        let page = model.related(LISTED.name, &list, offset, limit)?;
        total = page.total;
        listed = parse(page.rows)?;
        let mut sums = model.account_totals(PAYABLE)?;
        sums.retain(|sum| supplier.as_ref().is_none_or(|supplier| *supplier == sum.party));
        open.extend(sums.into_iter().map(|sum| (sum.currency, sum.amount)));
        // The account's totals include members' invoices, so those are subtracted.
        if scope == WITHOUT_MEMBERS {
            let left_out: Vec<Listed> = read_all(model, LISTED, &list_name(MEMBERS, true))?;
            open.extend(left_out.into_iter().map(|row| (row.currency, -row.open.max(0))));
        }
    } else {
        listed = read_all(model, LISTED, &list)?;
        listed.retain(|row| row.text.contains(&wanted));
        total = saturating_u32(listed.len() as u64);
        open.extend(listed.iter().map(|row| (row.currency.clone(), row.open.max(0))));
        listed = listed.into_iter().skip(offset as usize).take(limit as usize).collect();
    }
    let mut rows = Vec::new();
    for row in listed {
        rows.extend(read_all::<Payable>(model, INVOICE, &row.id)?);
    }
    let incomplete = model.targets(INCOMPLETE_PURCHASE.name, "")?;
    Ok(PayablePage {
        is_incomplete: incomplete.iter().any(|(firm, _)| supplier.is_none() || firm == scope),
        rows,
        total,
        open: sum_by_currency(open),
    })
}

/// A supplier's open invoices by due day, and then the purchases that take a deposit.
pub fn open_items(workspace: &Workspace, supplier: &Subject) -> Result<Vec<PayableItem>> {
    read_all(current(workspace)?, PAYABLE_TO, resolved(workspace, supplier)?.as_str())
}

/// A supplier's invoices and credit notes in our favour, the oldest first, each with that amount as `open`.
pub fn credits(workspace: &Workspace, supplier: &Subject) -> Result<Vec<PayableItem>> {
    read_all(
        current(workspace)?,
        CREDIT_WITH,
        resolved(workspace, supplier)?.as_str(),
    )
}

/// A page of our lines, the newest first, and the number of all.
pub fn lines(
    workspace: &Workspace,
    supplier: Option<&Subject>,
    offset: u32,
    limit: u32,
) -> Result<(Vec<PlacedLine>, u32)> {
    let supplier = supplier.map(|supplier| resolved(workspace, supplier)).transpose()?;
    let page = current(workspace)?.related(LINES.name, supplier.as_ref().map_or("", Subject::as_str), offset, limit)?;
    Ok((parse(page.rows)?, page.total))
}

/// The lines of one payment.
pub fn parts_of(workspace: &Workspace, payment: &str) -> Result<Vec<PlacedLine>> {
    let mut parts: Vec<PlacedLine> = read_all(current(workspace)?, LINES, payment)?;
    parts.retain(|part| part.line.payment() == payment);
    Ok(parts)
}

/// All entries of a supplier's account, by item.
pub fn entries(workspace: &Workspace, supplier: &Subject) -> Result<Vec<SupplierEntry>> {
    let items: Vec<Vec<SupplierEntry>> =
        read_all(current(workspace)?, ENTRIES, resolved(workspace, supplier)?.as_str())?;
    let mut entries = Vec::from_iter(items.into_iter().flatten());
    entries.order_by(|one, other| one.number.cmp(&other.number));
    Ok(entries)
}

/// A supplier's invoices with this number, however it is spelt.
pub fn find(workspace: &Workspace, supplier: &Subject, number: &str) -> Result<Vec<Payable>> {
    let model = current(workspace)?;
    let supplier = resolved(workspace, supplier)?;
    let mut found = Vec::new();
    for row in model.related(NUMBERED.name, &spelling_key(number), 0, u32::MAX)?.rows {
        found.extend(read_all::<Payable>(model, INVOICE, &row.data.unwrap_or_default())?);
    }
    found.retain(|payable| payable.supplier == supplier.as_str());
    Ok(found)
}

/// The purchases or suppliers with an invoice whose number contains the text, the closest match first.
pub fn purchases_by_invoice(workspace: &Workspace, text: &str, limit: usize) -> Result<Vec<Subject>> {
    let wanted = spelling_key(text);
    let mut numbers = NUMBERED.targets(workspace, "")?;
    numbers.retain(|(number, _)| !wanted.is_empty() && number.contains(&wanted));
    numbers.order_by_key(|(number, _)| number.len());
    let mut found = Vec::new();
    for (number, _) in numbers.iter().take(limit) {
        found.extend(NUMBERED.subjects(workspace, number)?);
    }
    // The search index has members' invoices.
    found.retain(|subject| !subject.is_a(SubjectType::Invoice));
    Ok(found)
}
