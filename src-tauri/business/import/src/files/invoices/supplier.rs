//! Reads an invoice of a list of suppliers' invoices. An invoice is entered on the purchase that its row names, or else
//! on the supplier's account; that subject is its "holder". One that covers several purchases has a "share" on each.

use super::instalments;
use super::invoice::{self, InvoiceRow, StoredInvoice};
use crate::files::documents::context::Context;
use crate::files::documents::{Build, Document};
use crate::files::firms::Firm;
use crate::files::orders::sides::OtherSide;
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use base::error::Result;
use chrono::NaiveDate;
use formats::cell_value::ImportValue;
use formats::spelling::spelling_key;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::SubjectType;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use trade::billing::entries::EntryKind;
use trade::payables;
use trade::payables::types::{Payable, SupplierInvoiceInput};
use trade::purchases::invoice_match;
use workspace::hooks::effects::load_order;
use workspace::query::names;

/// Ledgers of creditors often show debts as negative, so a list of mostly negative amounts is asked about.
pub(in crate::files) fn ask_about_signs(rows: &mut [RowParser<'_>]) {
    let is_filled = |field: &&str| rows.iter().any(|row| row.cell(field).is_some());
    let field = ["amount", "foreign_amount"]
        .into_iter()
        .find(is_filled)
        .unwrap_or("balance");
    let is_figure = |text: String| text.contains(|digit: char| ('1'..='9').contains(&digit));
    let stated = rows.iter().filter(|row| row.text(field).is_some_and(is_figure)).count();
    let negative = rows.iter().filter(|row| row.negative.contains(field)).count();
    if negative * 2 <= stated {
        return;
    }
    for row in rows {
        let answer = row.ask_of_column(field, "debt-sign", &["invoices", "credits"]);
        if answer.as_deref() == Some("invoices") {
            for signed in ["amount", "balance", "foreign_amount", "foreign_balance"] {
                if !row.negative.remove(signed) {
                    row.negative.insert(signed);
                }
            }
        }
    }
}

/// Refuses all but the last revision of an invoice: `INV-2-R2` supersedes `INV-2`. If the list lacks the plain number,
/// `-R2` and `-R3` may be different invoices, and both stay.
pub(in crate::files) fn refuse_superseded(rows: &mut [RowParser<'_>]) {
    let identify = |row: &RowParser<'_>| {
        let number = row.text("number").unwrap_or_default();
        let (stem, revision) = payables::split_revision(&number);
        let owner = ["supplier", "supplier_number", "order"].map(|field| row.text(field).unwrap_or_default());
        ((spelling_key(&owner.concat()), spelling_key(stem)), revision)
    };
    let mut revisions = BTreeMap::<(String, String), BTreeSet<u32>>::new();
    for (invoice, revision) in rows.iter().map(identify) {
        revisions.entry(invoice).or_default().insert(revision);
    }
    for row in rows {
        let (invoice, revision) = identify(row);
        if revisions
            .get(&invoice)
            .is_some_and(|all| all.contains(&1) && all.last() != Some(&revision))
        {
            let number = row.text("number").unwrap_or_default();
            row.add_error("number", &number, "import.invoice-superseded");
        }
    }
}

/// The error of a row that is neither new nor one of the `known` invoices with its number: a credit note that is
/// already deducted from an invoice, a number that the supplier has reused, or an invoice on another purchase.
fn clash(
    context: &Context<'_>,
    supplier: &Firm,
    known: &[Payable],
    purchase: Option<&Subject>,
    read: &InvoiceRow,
) -> Result<Option<&'static str>> {
    if known.is_empty() {
        if read.total >= 0 || supplier.new.is_some() {
            return Ok(None);
        }
        let number = spelling_key(&read.number);
        let entries = payables::entries(context.workspace, &names::subject_of(&supplier.who))?;
        let mut notes = entries
            .iter()
            .filter(|entry| entry.kind == EntryKind::CreditNote.name());
        let is_entered = notes.any(|note| spelling_key(&note.reference) == number);
        return Ok(is_entered.then_some("import.credit-entered"));
    }
    let mut days = known.iter().filter_map(|invoice| invoice.day.parse::<NaiveDate>().ok());
    if days.all(|day| (day - read.day).num_days().abs() > payables::SAME_SERIES_DAYS) {
        return Ok(Some("import.number-reused"));
    }
    let shares = Vec::from_iter(known.iter().flat_map(|invoice| &invoice.shares));
    let is_elsewhere = purchase.is_some_and(|purchase| shares.iter().all(|share| share.order != *purchase));
    Ok((is_elsewhere && !shares.is_empty()).then_some("import.invoice-elsewhere"))
}

/// Reads a supplier's invoice. An invoice that is already stored, from whichever source, is only compared.
pub(in crate::files) fn read(context: &mut Context<'_>, group: &mut RowGroup<'_>) -> Result<Option<Document>> {
    let Some(is_credit) = invoice::read_kind(context, group, OtherSide::Supplier) else {
        return Ok(None);
    };
    let Some(supplier) = invoice::read_firm(context, group.first(), OtherSide::Supplier, None)? else {
        return Ok(None);
    };
    if supplier.who == PartyRef::Party(context.workspace.party()) {
        let name = group.first().text("supplier").unwrap_or_default();
        group.first().add_error("supplier", &name, "import.supplier-is-us");
        return Ok(None);
    }
    let account = names::subject_of(&supplier.who);
    let purchase = find_purchase(context, group.first(), &supplier)?;
    let mut known = Vec::new();
    if supplier.new.is_none() {
        known = payables::find(context.workspace, &account, &group.id)?;
    }
    let currency = known.first().map(|known| known.currency.as_str());
    let Some(read) = invoice::read_figures(context, group, &supplier, currency, is_credit)? else {
        return Ok(None);
    };
    if let Some(code) = clash(context, &supplier, &known, purchase.as_ref(), &read)? {
        group.first().add_error("number", &read.number, code);
        return Ok(None);
    }
    if !known.is_empty() {
        for number in read.instalments.numbers(&read.number) {
            known.extend(payables::find(context.workspace, &account, &number)?);
        }
    }
    if let Some(stored) = stored_invoice(known, purchase.as_ref(), &read) {
        return Ok(invoice::compare(context, group, &stored, &read, Vec::new()));
    }
    if invoice::skips_empty(context, group.first(), &read) {
        return Ok(None);
    }
    // A credit note goes on the supplier's account, whichever purchase it names.
    let purchase = purchase.filter(|_| read.total > 0);
    let holder = purchase.clone().unwrap_or_else(|| account.clone());
    // One invoice may have a row for each of its purchases, but not two on one holder, nor one on the account as well.
    let holders = context
        .supplier_invoices
        .entry((account.clone(), spelling_key(&read.number)))
        .or_default();
    if !holders.insert(holder.clone()) || (holders.len() > 1 && holders.contains(&account)) {
        group.first().add_error("number", &read.number, "import.invoice-twice");
        return Ok(None);
    }
    let mut values = read.values(OtherSide::Supplier, &supplier);
    if let Some(purchase) = &purchase {
        values.insert("order".to_owned(), ImportValue::Text(names::number_of(purchase)));
    } else if group.first().given_text("order").is_some() {
        context.note("import.without-purchase", read.number.clone());
    }
    let mut entries = Vec::new();
    for part in instalments::entries(context, group.first(), read, purchase.is_none()) {
        entries.push(entry(context, group.first(), &part, purchase.as_ref())?);
    }
    Ok(Some(Document {
        values: vec![values],
        partner: supplier.new,
        completion: supplier.completion,
        build: Some(build(holder, entries)),
        ..Document::default()
    }))
}

/// An invoice, with the day and amount of its payment.
type Entry = (SupplierInvoiceInput, Option<(String, i64)>);

fn build(holder: Subject, entries: Vec<Entry>) -> Build {
    Box::new(move |workspace| {
        let mut changes = Vec::new();
        for (input, paid) in &entries {
            changes.extend(payables::invoice_changes(
                workspace,
                &holder,
                input.clone(),
                paid.clone(),
            )?);
        }
        Ok(changes)
    })
}

/// The invoice and its payment. A payment that is undated, or dated before the invoice, takes the invoice's day.
fn entry(
    context: &mut Context<'_>,
    row: &mut RowParser<'_>,
    read: &InvoiceRow,
    purchase: Option<&Subject>,
) -> Result<Entry> {
    let total = Money {
        amount: read.total,
        currency: read.currency.clone(),
    };
    let mut deposit = 0;
    if let Some(purchase) = purchase {
        let (invoiced, deducted) = context
            .purchases
            .entry((purchase.clone(), read.currency.clone()))
            .or_default();
        // What the list calls paid includes a deposit that we have recorded.
        let free = payables::item(context.workspace, purchase.as_str())?.free_in(&read.currency);
        deposit = (free - *deducted).min(read.paid).max(0);
        *deducted += deposit;
        *invoiced = invoiced.saturating_add(read.total);
        let all = Money {
            amount: *invoiced,
            currency: read.currency.clone(),
        };
        let found = invoice_match::compare(context.workspace, purchase, Some(all), None)?;
        if found.is_some_and(|found| !found.differences.is_empty()) {
            row.warn("order", &names::number_of(purchase), "import.above-purchase");
        }
    }
    let input = SupplierInvoiceInput {
        number: read.number.clone(),
        day: read.day.to_string(),
        due: read.due.to_string(),
        total,
        deposit: purchase.map(|_| deposit),
    };
    let paid_on = read.paid_on.map_or(read.day, |day| day.max(read.day));
    let payment = (read.paid > deposit).then(|| (paid_on.to_string(), read.paid - deposit));
    Ok((input, payment))
}

/// Our stored purchase from this supplier that the row names. `None` too if the supplier is a member of the network,
/// since a member enters its invoices on a purchase itself.
fn find_purchase(context: &Context<'_>, row: &RowParser<'_>, supplier: &Firm) -> Result<Option<Subject>> {
    let workspace = context.workspace;
    let number = row.given_text("order").filter(|_| supplier.new.is_none());
    let Some(order) = number.and_then(|number| SubjectType::Order.subject(&workspace.party(), &number).ok()) else {
        return Ok(None);
    };
    if workspace.pending().state(&order)?.is_none_or(|state| state.is_vacant()) {
        return Ok(None);
    }
    let Some(view) = load_order(workspace, &order)?.filter(|view| matches!(view.seller, PartyRef::Partner(_))) else {
        return Ok(None);
    };
    let is_theirs = names::resolve(workspace, &view.seller)? == names::resolve(workspace, &supplier.who)?;
    Ok(is_theirs.then_some(order))
}

/// What we have under the row's number: its share on the row's purchase, or else all of it.
fn stored_invoice(mut known: Vec<Payable>, purchase: Option<&Subject>, read: &InvoiceRow) -> Option<StoredInvoice> {
    let is_share = |invoice: &Payable| purchase.is_some_and(|purchase| invoice.subject == purchase.as_str());
    let whole: i64 = known.iter().map(|invoice| invoice.total).sum();
    if whole != read.total && known.iter().any(is_share) {
        known.retain(is_share);
    }
    let first = known.first()?;
    Some(StoredInvoice {
        day: first.day.clone(),
        due: first.due.clone(),
        currency: Some(first.currency.clone()),
        total: known.iter().map(|invoice| invoice.total).sum(),
        credited: known.iter().map(|invoice| invoice.credited).sum(),
        open: known.iter().map(|invoice| invoice.open).sum(),
    })
}
