//! Derives the money side of invoices, orders and customers' accounts for the read model: the figures in lists, the
//! entries on a customer's account, and the reminders on Home. A *relation* files the subject under a role of
//! `billing::roles`, sorted by a *rank*. Amounts are private, so this device may lack one: the subject is then
//! *incomplete*, and gets no reminder that would state a wrong sum. A *pledged* invoice is payable to a lender, and a
//! *dormant* order has been finished for half a year.

use super::{repacked, repeated};
use crate::billing::entries::{self, DEPOSITS, Entry, EntryKind, ON_ACCOUNT, RECEIVABLE, UNINVOICED};
use crate::billing::query::book::{OrderBook, of_deposits};
use crate::billing::query::invoice::{account_payments, build_sheet, read_invoice};
use crate::billing::query::known_accounts;
use crate::billing::query::order::order_balance;
use crate::billing::query::returned::order_returns;
use crate::billing::reminder::money_reminder;
use crate::billing::roles::{
    IN_CREDIT, INCOMPLETE_SALE, INVOICE_CHIP, INVOICED_TO, MONEY_HOLDERS, OVERDUE_FROM, OVERDUE_UNREAD, PAID_BY,
    PAYABLE_BY, PLEDGED_AGAINST, RECEIPT_FROM, RECEIPT_PART, RECEIVED_FROM, REPLACES, SOLD_IN, UNREAD_INVOICE,
};
use crate::billing::types::{InvoiceBalance, InvoiceSheet, OrderBalance, PayableItem, PaymentLine};
use crate::consumers::derive::is_consumer_order;
use crate::dispatches::unpacked;
use crate::orders::rest::Outstanding;
use crate::packing::former_customer;
use crate::sales::derive::sides;
use crate::sales::facts;
use base::error::{ErrorCode, Result};
use chrono::{Datelike as _, NaiveDate};
use ledger::{Subject, Time};
use node::model::MoneyEntry;
use serde_json::json;
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::view::{InvoiceView, Row};
use systems::{HasSubjectType, RowStatus, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::HomeEntry;
use workspace::hooks::system::HomeColumn;
use workspace::hooks::traits::{DerivationHooks, PageHooks};
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{days, names};
use workspace::read_model::Derivation;

/// The bits of a rank that hold a time in milliseconds, and those above them that hold a day.
const TIME_BITS: u32 = 42;
const DAY_BITS: u32 = 20;
/// Puts a rank before all that [`newest_first`] gives.
const OPEN_FIRST: i64 = -(1 << (TIME_BITS + DAY_BITS));
/// For how long after a pledged invoice is paid Home looks for the same money on the customer's account.
const FORWARDED_DAYS: chrono::Days = chrono::Days::new(90);

/// Invoices, payments and customers' accounts.
pub struct Billing;

impl DerivationHooks for Billing {
    fn derived_types(&self) -> &'static [SubjectType] {
        MONEY_HOLDERS
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        match derivation.subject.subject_type() {
            // The shop has collected the money.
            SubjectType::Order if is_consumer_order(derivation) => Ok(()),
            SubjectType::Order => derive_order(derivation),
            SubjectType::Invoice => list_invoice(derivation),
            _ => derive_money_on_account(derivation),
        }
    }
}

impl PageHooks for Billing {
    fn list_facts(&self, pending: &PendingView<'_>, row: &Row) -> Result<Option<TradeFacts>> {
        if !row.is_a(SubjectType::Invoice) {
            return Ok(None);
        }
        facts_of(pending, &read_invoice(pending, &row.subject)?).map(Some)
    }
}

fn money(amount: i64, currency: &str) -> Money {
    Money {
        amount,
        currency: currency.to_owned(),
    }
}

fn facts_of(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<TradeFacts> {
    let workspace = pending.workspace;
    // A buyer counts its own payments, confirmed or not.
    let owed = crate::payables::owed_on(pending, &sheet.subject)?;
    let shipment = sheet
        .billed
        .as_ref()
        .and_then(|billed| billed.shipment.as_ref()?.parse().ok());
    let shipment = shipment.map(|shipment| names::row(workspace, &shipment)).transpose()?;
    let balance = sheet.balance.as_ref();
    let complete_balance = balance.filter(|_| sheet.is_incomplete.is_none());
    let orders = sheet.orders().map(|order| Ok(names::row(workspace, order)?.number));
    let orders = orders.collect::<Result<Vec<String>>>()?;
    let is_paid_unconfirmed =
        owed.is_some_and(|owed| owed <= 0) && complete_balance.is_some_and(|balance| balance.open > 0);
    Ok(TradeFacts {
        amount: balance.map(|balance| money(balance.total, &balance.currency)),
        unreadable: sheet.is_incomplete.map(|_| ErrorCode::DetailsNotHere.into()),
        balance: complete_balance.map(|balance| money(owed.unwrap_or(balance.open), &balance.currency)),
        days_late: complete_balance
            .map(|balance| balance.days_late)
            .filter(|days| *days > 0 && !is_paid_unconfirmed),
        order: (!orders.is_empty()).then(|| orders.join(", ")),
        container: shipment.as_ref().and_then(|shipment| shipment.code.clone()),
        bill_of_lading: shipment.and_then(|shipment| shipment.bill_of_lading),
        date: Some(sheet.day.clone()),
        is_part_paid: sheet.is_part_paid.filter(|_| !is_paid_unconfirmed),
        ..TradeFacts::default()
    })
}

fn millis_of(time: &str) -> i64 {
    time.parse().map_or(0, Time::millis)
}

/// The rank that sorts by a business date, and within it by the time of entry.
fn newest_first(day: &str, millis: i64) -> i64 {
    let day = day
        .parse()
        .map_or(0, |day: NaiveDate| i64::from(day.num_days_from_ce()));
    -((day.clamp(0, (1 << DAY_BITS) - 1) << TIME_BITS) + millis.clamp(0, (1 << TIME_BITS) - 1))
}

/// An order or invoice of ours that is being derived.
struct Sale<'a> {
    derivation: &'a Derivation<'a>,
    buyer: Subject,
}

impl Sale<'_> {
    fn post(&self, account: &'static str, currency: &str, due: Option<NaiveDate>, entries: &[Entry]) {
        for entry in entries.iter().filter(|entry| entry.amount != Some(0)) {
            self.derivation.add_money(MoneyEntry {
                record: entry.record,
                party: self.buyer.clone(),
                account,
                kind: entry.kind.name(),
                day: entry.day.unwrap_or_else(|| days::day_of_text(&self.derivation.row.at)),
                due,
                currency: currency.to_owned(),
                amount: entry.amount,
            });
        }
    }

    /// Lists the confirmed payments, each given with its currency, under the customer and under their bank receipt.
    fn relate_receipts<'l>(&self, lines: impl Iterator<Item = (&'l str, &'l PaymentLine)>) {
        let derivation = self.derivation;
        let buyer = self.buyer.as_str();
        for (position, (currency, line)) in (0_i64..).zip(lines.filter(|(_, line)| line.confirmed)) {
            let transfer = &line.transfer;
            let day = line.transfer.day.parse::<NaiveDate>().unwrap_or_default();
            let rank = newest_first(&transfer.day, millis_of(&derivation.row.at) + position);
            derivation.relate_ranked(RECEIVED_FROM, buyer, rank, Some(position.to_string()));
            let is_new_money = line.amount > 0 && transfer.is_new_money();
            if is_new_money {
                if crate::repeated::note_receipt(derivation, buyer, currency, line).is_err() {
                    derivation.mark_unreadable();
                }
                derivation.relate_ranked(
                    RECEIPT_FROM,
                    buyer,
                    day.num_days_from_ce().into(),
                    Some(json!([currency, line]).to_string()),
                );
            }
            let Some(receipt) = &transfer.receipt else { continue };
            derivation.relate_ranked(RECEIPT_PART, receipt, 0, Some(line.record.clone()));
        }
    }

    fn offer_for_payment(&self, item: Option<PayableItem>) {
        if let Some(item) = item.filter(|item| item.most > 0) {
            self.derivation
                .relate_ranked(PAYABLE_BY, self.buyer.as_str(), 0, Some(json!(item).to_string()));
        }
    }

    /// Validators see no amounts, so only this task on Home shows that two clerks have used the same money.
    fn warn_of_excess(&self, code: &str, excess: i64, currency: &str) {
        if excess > 0 {
            self.derivation
                .add_task(HomeColumn::Now, self.reminder(code, None, &money(excess, currency)));
        }
    }

    fn reminder(&self, code: &str, time: Option<String>, amount: &Money) -> HomeEntry {
        money_reminder(code, self.derivation.row, time, amount)
    }

    fn add_invoice(&self, view: &InvoiceView, sheet: &InvoiceSheet) {
        let derivation = self.derivation;
        let buyer = self.buyer.as_str();
        let balance = sheet.balance.as_ref();
        let is_closed = balance.is_some_and(|balance| balance.open == 0);
        let rank = newest_first(&sheet.day, millis_of(&sheet.made)) + if is_closed { 0 } else { OPEN_FIRST };
        derivation.relate_ranked(INVOICED_TO, buyer, rank, None);
        crate::billing::vat::memory::remember(derivation, sheet);
        let currency = balance.map_or("", |balance| balance.currency.as_str());
        self.post(RECEIVABLE, currency, Some(sheet.late_after), &sheet.entries);
        self.relate_receipts(sheet.payments.iter().map(|line| (currency, line)));
        self.offer_for_payment(PayableItem::of_invoice(sheet));
        if sheet.is_incomplete.is_some() {
            derivation.relate_ranked(UNREAD_INVOICE, "", 0, None);
        } else if let Some(balance) = balance {
            self.warn_of_excess("invoice-overpaid", balance.paid - balance.amount.max(0), currency);
            if sheet.standing == InvoiceStatus::Settled {
                // The ledger calls it settled, yet its payments do not cover it.
                self.warn_of_excess("money-used-twice", balance.open, currency);
            }
        }
        if sheet.is_incomplete.is_some() && view.overdue {
            derivation.relate_ranked(OVERDUE_UNREAD, "", millis_of(&view.due), None);
        }
        let Some(balance) = balance else { return };
        if sheet.order.is_none() && !sheet.void {
            derivation.relate_ranked(SOLD_IN, &format!("{buyer}\n{currency}"), 0, None);
        }
        if sheet.standing == InvoiceStatus::Disputed && balance.open > 0 {
            let entry = self.reminder("invoice-disputed", None, &money(balance.open, currency));
            // A credit note has answered the dispute, and the buyer is asked to accept the rest.
            let column = if balance.credited > 0 {
                HomeColumn::Waiting
            } else {
                HomeColumn::Now
            };
            derivation.add_task(column, entry);
        }
        if sheet.lender.is_some() && balance.open > 0 {
            derivation.relate(PLEDGED_AGAINST, buyer);
        }
        if balance.open < 0 {
            derivation.relate_ranked(IN_CREDIT, buyer, -balance.open, Some(currency.to_owned()));
        }
        self.note_punctuality(view, sheet, balance);
    }

    /// Files how late an invoice was paid, or reminds of it if it is overdue.
    fn note_punctuality(&self, view: &InvoiceView, sheet: &InvoiceSheet, balance: &InvoiceBalance) {
        let derivation = self.derivation;
        let buyer = self.buyer.as_str();
        if balance.paid_on.is_some() {
            // An imported payment whose day is unknown bears that of its invoice.
            let is_opening = sheet.billed.as_ref().is_some_and(|billed| billed.opening);
            if !is_opening || sheet.payments.iter().any(|line| line.transfer.day != sheet.day) {
                derivation.relate_ranked(PAID_BY, buyer, balance.days_late.into(), None);
            }
        } else if balance.days_late > 0 {
            derivation.relate_ranked(OVERDUE_FROM, buyer, sheet.late_after.num_days_from_ce().into(), None);
            if sheet.is_incomplete.is_none() {
                let open = money(balance.open, &balance.currency);
                // Goods that left later than planned move the due date, and the reminder counts from the later day.
                let is_moved = sheet.late_after > days::day_of_text(&view.due);
                let moved_due = if is_moved {
                    days::end_of(sheet.late_after).ok()
                } else {
                    None
                };
                let since = moved_due.map_or_else(|| view.due.clone(), |time| time.to_string());
                let entry = self.reminder("invoice-overdue", Some(since), &open);
                derivation.add_task(HomeColumn::Now, entry.with_cost(&open));
            }
        }
    }

    /// Warns if a payment of a pledged invoice is also still on the customer's account. Money that we have passed on to
    /// the lender counts on the invoice, so it would count twice.
    fn warn_of_forwarded(&self, sheet: &InvoiceSheet) -> Result<()> {
        let Some(balance) = sheet
            .balance
            .as_ref()
            .filter(|sums| sheet.lender.is_some() && sums.paid > 0)
        else {
            return Ok(());
        };
        // Old invoices must not depend on each new entry on the account.
        let paid_on = balance.paid_on.as_ref().and_then(|day| day.parse::<NaiveDate>().ok());
        let last_day = paid_on.and_then(|day| day.checked_add_days(FORWARDED_DAYS));
        if last_day.is_some_and(|day| self.derivation.is_day_past(day)) {
            return Ok(());
        }
        let (mut lines, _) = account_payments(self.derivation.pending, &self.buyer)?;
        lines.retain(|(currency, line)| *currency == balance.currency && line.transfer.day >= sheet.day);
        let on_account: i64 = lines.iter().map(|(_, line)| line.gross()).sum();
        let confirmed = sheet
            .payments
            .iter()
            .filter(|line| line.confirmed)
            .map(PaymentLine::gross);
        let is_on_account =
            |amount: &i64| *amount <= on_account && lines.iter().any(|(_, line)| line.gross() == *amount);
        // The money may be on the account as one payment, as all payments together, or as the invoice's amount.
        if let Some(amount) = confirmed.chain([balance.paid, balance.amount]).find(is_on_account) {
            self.warn_of_excess("pledged-paid-twice", amount, &balance.currency);
        }
        Ok(())
    }

    /// Returns whether all amounts of the order and its invoices are here.
    fn add_order(&self) -> Result<bool> {
        let derivation = self.derivation;
        let (Some(found), Some(View::Order(view))) = (derivation.found()?, derivation.view()?) else {
            return Ok(false);
        };
        let book = OrderBook::derived(derivation, view, &found.records)?;
        derivation.or_mark_unreadable(unpacked::derive_order(derivation, &book))?;
        let balance = order_balance(derivation.pending, &book)?;
        let left = Outstanding::of_sale(derivation.workspace, derivation.row, view, balance.as_ref());
        if let Some(left) = derivation.or_mark_unreadable(left)? {
            left.derive(derivation, view);
        }
        repacked::remind(derivation, &book)?;
        former_customer::remind(derivation, view, &found.records)?;
        repeated::remind(derivation, &book)?;
        remind_of_credit(derivation, &book)?;
        let invoiced = book
            .invoices
            .iter()
            .filter_map(|sheet| Some(&sheet.balance.as_ref()?.currency));
        for currency in invoiced.chain(balance.as_ref().map(|balance| &balance.currency)) {
            derivation.relate_ranked(SOLD_IN, &format!("{}\n{currency}", self.buyer), 0, None);
        }
        let Some(balance) = balance else {
            // An order without prices has no balance. One with prices lacks it because we cannot read them.
            return Ok(view.prices.is_none() && book.invoices.iter().all(|sheet| sheet.is_incomplete.is_none()));
        };
        self.post(DEPOSITS, &balance.currency, None, &of_deposits(&balance, &book));
        self.relate_receipts(balance.deposits.iter().map(|line| (balance.currency.as_str(), line)));
        self.offer_for_payment(Some(PayableItem::of_order(view, &balance)));
        // Only an order that has become binding can have something to invoice.
        if matches!(view.stage, OrderStage::Agreed | OrderStage::Cancelled) {
            let left = EntryKind::Order.summary(Some(balance.uninvoiced));
            self.post(UNINVOICED, &balance.currency, None, &[left]);
            self.remind_of_deposit(&book, &balance)?;
        }
        let held = balance.deposit_received - balance.deposit_used;
        if balance.is_incomplete.is_none() {
            self.warn_of_excess("money-used-twice", -held, &balance.currency);
        }
        // The deposit of an ended order may be forfeited, so the reminder ends once the order is dormant.
        if (view.stage == OrderStage::Cancelled || view.closed)
            && held > 0
            && balance.is_incomplete.is_none()
            && !derivation.is_dormant()
        {
            let entry = self.reminder(
                "deposit-held",
                Some(derivation.row.at.clone()),
                &money(held, &balance.currency),
            );
            derivation.add_task(HomeColumn::Now, entry);
        }
        Ok(balance.is_incomplete.is_none())
    }

    /// Waits for the agreed deposit of an order in force. Once all its invoices are settled, none is asked for.
    fn remind_of_deposit(&self, book: &OrderBook, balance: &OrderBalance) -> Result<()> {
        let row = self.derivation.row;
        let is_in_force = row.has_status(OrderStage::Agreed) || row.has_status(RowStatus::Delivered);
        let is_settled = |sheet: &InvoiceSheet| sheet.standing == InvoiceStatus::Settled;
        let is_paid = !book.invoices.is_empty() && book.invoices.iter().all(is_settled);
        if !is_in_force || is_paid {
            return Ok(());
        }
        if balance.is_incomplete.is_some() {
            self.derivation.mark_unreadable();
        } else if balance.deposit_open > 0 {
            let ordered = facts::read(self.derivation.pending, &book.subject, self.derivation.row)?.date;
            let since = ordered.and_then(|day| day.parse().ok()).map(days::end_of).transpose()?;
            let entry = self.reminder(
                "deposit-awaited",
                since.map(|time| time.to_string()),
                &money(balance.deposit_open, &balance.currency),
            );
            self.derivation.add_task(HomeColumn::Waiting, entry);
        }
        Ok(())
    }
}

fn remind_of_credit(derivation: &Derivation<'_>, book: &OrderBook) -> Result<()> {
    let is_due = order_returns(derivation.pending, book)?.is_some_and(|returns| !returns.to_credit.is_empty());
    // The seller may owe nothing for the returned goods, so the reminder ends once the order is dormant.
    if is_due && !derivation.is_dormant() {
        derivation.add_task(HomeColumn::Now, home_entry("return-to-credit", None, None, &[]));
    }
    Ok(())
}

/// An invoice whose balance cannot be read is late by its signed due date.
fn list_invoice(derivation: &Derivation<'_>) -> Result<()> {
    let is_in_time = derivation
        .or_mark_unreadable(derive_invoice(derivation))?
        .unwrap_or(false);
    if derivation.is_late_by_row() && !is_in_time {
        derivation.relate_ranked(INVOICE_CHIP, "late", 0, None);
    }
    Ok(())
}

/// Returns whether the invoice is known not to be overdue. That can hold after its signed due date: the goods may have
/// left later than planned, or we have paid it as the buyer.
fn derive_invoice(derivation: &Derivation<'_>) -> Result<bool> {
    let (Some(found), Some(View::Invoice(view))) = (derivation.found()?, derivation.view()?) else {
        return Ok(false);
    };
    if view.standing != InvoiceStatus::Settled {
        derivation.expire_after_each([&view.due]);
    }
    let sheet = build_sheet(derivation.pending, view, &found.records);
    if derivation.is_ours() {
        let sale = Sale {
            derivation,
            buyer: names::subject_of(&view.buyer),
        };
        match &sheet {
            Ok(sheet) => {
                sale.add_invoice(view, sheet);
                derivation.or_mark_unreadable(sale.warn_of_forwarded(sheet))?;
            }
            Err(_) => {
                // An entry without an amount marks the customer's account as incomplete.
                sale.post(RECEIVABLE, "", None, &[EntryKind::Invoice.summary(None)]);
                derivation.relate_ranked(UNREAD_INVOICE, "", 0, None);
            }
        }
    }
    let sheet = sheet?;
    derivation.or_mark_unreadable(unpacked::derive_invoice(derivation, &sheet))?;
    if derivation.is_ours() && !sheet.entries.is_empty() {
        super::net_sales::derive(derivation, &sheet)?;
    }
    let billed = sheet.billed.as_ref();
    if let Some(replaced) = billed.and_then(|billed| billed.replaces.as_ref()) {
        derivation.relate(REPLACES, &format!("{}\n{replaced}", sheet.seller));
    }
    if sheet.cancelled {
        derivation.set_cancelled();
    }
    let is_unpaid = sheet.balance.as_ref().is_some_and(|balance| balance.open > 0);
    let facts = facts_of(derivation.pending, &sheet)?;
    let is_in_time = facts.balance.is_some() && facts.days_late.is_none();
    derivation.set_facts(facts, is_unpaid.then_some(sheet.late_after));
    Ok(is_in_time)
}

fn derive_money_on_account(derivation: &Derivation<'_>) -> Result<()> {
    let sale = Sale {
        derivation,
        buyer: derivation.subject.clone(),
    };
    let found = derivation.or_mark_unreadable(account_payments(derivation.pending, derivation.subject))?;
    let (lines, is_incomplete) = found.unwrap_or((Vec::new(), true));
    for (currency, line) in &lines {
        sale.post(
            ON_ACCOUNT,
            currency,
            None,
            &entries::of_transfer(EntryKind::OnAccount, line),
        );
    }
    sale.relate_receipts(lines.iter().map(|(currency, line)| (currency.as_str(), line)));
    if is_incomplete {
        sale.post(ON_ACCOUNT, "", None, &[EntryKind::OnAccount.summary(None)]);
        derivation.relate(INCOMPLETE_SALE, sale.buyer.as_str());
    }
    Ok(())
}

fn derive_order(derivation: &Derivation<'_>) -> Result<()> {
    let Some((PartyRef::Party(seller), buyer)) = sides(derivation)? else {
        return Ok(());
    };
    let buyer = names::subject_of(&buyer);
    known_accounts::derive(derivation, &seller, &buyer)?;
    if seller != derivation.workspace.party() {
        return Ok(());
    }
    let sale = Sale { derivation, buyer };
    let has_all_amounts = derivation.or_mark_unreadable(sale.add_order())?.unwrap_or(false);
    if !has_all_amounts {
        derivation.relate(INCOMPLETE_SALE, sale.buyer.as_str());
    }
    Ok(())
}
