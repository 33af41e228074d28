//! Calculates the statement of account of one customer or supplier: for each currency the opening balance, the entries
//! of a period, and the items open at its end. `aliases` are the subjects under which the firm is known.

use super::supplier::paid_since;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use chrono::{Datelike as _, NaiveDate};
use ledger::{Hash, Subject};
use std::collections::BTreeMap;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::{HasSubjectType, SubjectType};
use trade::billing::entries::EntryKind;
use trade::billing::query::firm::subjects_of_firm;
use trade::billing::query::payable::MoneyHolder;
use trade::billing::roles::RECEIPT_FROM;
use trade::billing::types::{AccountSide, PaymentLine};
use trade::payables;
use workspace::open_ledger::Workspace;
use workspace::query::{days, names};

/// The invoice, the order or the account on which an entry is made.
#[derive(Clone)]
pub struct Document {
    id: String,
    /// Empty for money on account.
    pub number: String,
    /// How its remaining balance is listed: as an invoice, a credit note, a deposit or money on account.
    pub kind: EntryKind,
}

impl Document {
    const ACCOUNT: Self = Self {
        id: String::new(),
        number: String::new(),
        kind: EntryKind::OnAccount,
    };
}

pub struct StatementEntry {
    pub document: Document,
    /// The name of an [`EntryKind`].
    pub kind: String,
    pub day: NaiveDate,
    pub due: NaiveDate,
    pub currency: String,
    pub amount: i64,
    /// Only in a customer's account: the record that holds the entry's details.
    pub record: Option<Hash>,
    /// Only in a supplier's account: the bank's reference, or the number of a credit note.
    pub reference: String,
    /// The whole bank transfer, if the entry is only a part of it or a supplier was paid in another currency.
    pub transferred: Option<Money>,
}

/// What is left at the end of the period of an invoice, a deposit or the money on account.
pub struct OpenItem {
    pub document: Document,
    /// Of an invoice: its date and its due date.
    pub dates: Option<(NaiveDate, NaiveDate)>,
    pub days_late: i64,
    pub amount: i64,
}

/// The account in one currency. What the buyer owes is positive.
#[derive(Default)]
pub struct CurrencyAccount {
    pub currency: String,
    pub opening: i64,
    /// The entries of the period, oldest first.
    pub entries: Vec<StatementEntry>,
    pub closing: i64,
    /// They add up to `closing`.
    pub open_items: Vec<OpenItem>,
}

pub struct Statement {
    pub side: AccountSide,
    pub firm: PartyRef,
    pub from: NaiveDate,
    pub to: NaiveDate,
    pub currencies: Vec<CurrencyAccount>,
}

impl CurrencyAccount {
    fn build(currency: String, entries: Vec<StatementEntry>, (from, to): (NaiveDate, NaiveDate)) -> Self {
        let mut account = Self {
            currency,
            ..Self::default()
        };
        let mut items = BTreeMap::<String, OpenItem>::new();
        for entry in entries {
            let amount = entry.amount;
            let item = items.entry(entry.document.id.clone());
            let item = item.or_insert_with(|| OpenItem {
                document: entry.document.clone(),
                dates: None,
                days_late: 0,
                amount: 0,
            });
            item.amount += amount;
            if entry.kind == EntryKind::Invoice.name() {
                item.dates = Some((entry.day, entry.due));
                // A credit note that was imported as a negative invoice.
                if amount < 0 {
                    item.document.kind = EntryKind::CreditNote;
                }
            }
            account.closing += amount;
            if entry.day < from {
                account.opening += amount;
            } else if entry.kind != EntryKind::DepositUse.name() {
                // Setting off a deposit changes the open items, and not the balance.
                account.entries.push(entry);
            }
        }
        for mut item in items.into_values().filter(|item| item.amount != 0) {
            let owed = item.dates.filter(|_| item.amount > 0);
            item.days_late = owed.map_or(0, |(_, due)| (to - due).num_days().max(0));
            account.open_items.push(item);
        }
        account
            .open_items
            .order_by_key(|item| (item.dates.is_none(), item.dates));
        account
    }

    /// The open items that are not due, 1–30, 31–60, 61–90 and more days late, and those in the buyer's favour.
    pub fn ageing(&self) -> [i64; 6] {
        let mut sums = [0; 6];
        for item in &self.open_items {
            let age = [0, 30, 60, 90].iter().filter(|days| item.days_late > **days).count();
            sums[if item.amount < 0 { 5 } else { age }] += item.amount;
        }
        sums
    }
}

/// Maps each record of a receipt with several parts to the total of that receipt.
fn divided_receipts(workspace: &Workspace, aliases: &[Subject]) -> Result<BTreeMap<String, Money>> {
    let mut receipts = BTreeMap::<String, (Money, Vec<String>)>::new();
    for alias in aliases {
        for related in RECEIPT_FROM.page(workspace, alias.as_str(), 0, u32::MAX)?.rows {
            let (currency, line): (String, PaymentLine) =
                serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
            let arrived = line.arrived(&currency);
            let nothing = Money {
                amount: 0,
                currency: arrived.currency,
            };
            let (sum, records) = receipts
                .entry(line.receipt().to_owned())
                .or_insert((nothing, Vec::new()));
            sum.amount += arrived.amount;
            records.push(line.record);
        }
    }
    let mut by_record = BTreeMap::new();
    for (sum, records) in receipts.into_values().filter(|(_, records)| records.len() > 1) {
        by_record.extend(records.into_iter().map(|record| (record, sum.clone())));
    }
    Ok(by_record)
}

fn customer_entries(workspace: &Workspace, aliases: &[Subject]) -> Result<Vec<StatementEntry>> {
    let side = AccountSide::Customer;
    let receipts = divided_receipts(workspace, aliases)?;
    let mut entries = Vec::new();
    for entry in side.read_model(workspace)?.entries_of_firm(aliases, side.accounts())? {
        let Some(amount) = entry.amount else {
            return Err(ErrorCode::BillingNoPrices.with("value", names::row(workspace, &entry.subject)?.number));
        };
        let document = |kind: EntryKind| Document {
            id: entry.subject.to_string(),
            number: names::number_of(&entry.subject),
            kind,
        };
        entries.push(StatementEntry {
            document: match entry.subject.subject_type() {
                SubjectType::Invoice => document(EntryKind::Invoice),
                SubjectType::Order => document(EntryKind::Deposit),
                _ => Document::ACCOUNT,
            },
            kind: entry.kind,
            day: entry.day,
            due: entry.due,
            currency: entry.currency,
            amount,
            record: entry.record,
            reference: String::new(),
            transferred: entry
                .record
                .and_then(|record| receipts.get(&record.to_string()).cloned()),
        });
    }
    Ok(entries)
}

/// What has left the bank from this day on, by the id of its payment.
fn transfers_to(workspace: &Workspace, supplier: &Subject, from: NaiveDate) -> Result<BTreeMap<String, Money>> {
    let mut transfers = BTreeMap::<String, Money>::new();
    for (currency, line) in paid_since(workspace, supplier, from)? {
        let sent = line.arrived(&currency);
        let nothing = Money {
            amount: 0,
            currency: sent.currency,
        };
        transfers.entry(line.record).or_insert(nothing).amount += sent.amount;
    }
    Ok(transfers)
}

fn supplier_entries(workspace: &Workspace, supplier: &Subject, from: NaiveDate) -> Result<Vec<StatementEntry>> {
    let transfers = transfers_to(workspace, supplier, from)?;
    let mut entries = Vec::new();
    for entry in payables::entries(workspace, supplier)? {
        let transfer = entry.payment.as_ref().and_then(|payment| transfers.get(payment));
        let transferred = transfer
            .filter(|sent| sent.currency != entry.currency || sent.amount != -entry.amount)
            .cloned();
        let due = entry.due.map(|due| days::parse_day(&due, "due")).transpose()?;
        // Money on account has no number, and a deposit on a purchase has no due date.
        let document = if entry.number.is_empty() {
            Document::ACCOUNT
        } else {
            Document {
                id: entry.item,
                number: entry.number,
                kind: due.map_or(EntryKind::Deposit, |_| EntryKind::Invoice),
            }
        };
        entries.push(StatementEntry {
            document,
            kind: entry.kind,
            day: days::parse_day(&entry.day, "day")?,
            due: due.unwrap_or(NaiveDate::MAX),
            currency: entry.currency,
            amount: entry.amount,
            record: None,
            reference: entry.reference,
            transferred,
        });
    }
    Ok(entries)
}

/// The statement for a period. It goes to the other firm, so it is refused while an amount is missing.
pub fn read(
    workspace: &Workspace,
    side: AccountSide,
    firm: &Subject,
    from: Option<&str>,
    to: Option<&str>,
) -> Result<Statement> {
    let to = to.map_or(Ok(days::today(workspace)), |day| days::parse_day(day, "to"))?;
    let from = from.map_or(Ok(to.with_ordinal(1).unwrap_or(to)), |day| days::parse_day(day, "from"))?;
    if to < from {
        return Err(ErrorCode::BillingEarlyDay.at("to").with("expected", from));
    }
    let firm = MoneyHolder::read(&workspace.pending(), firm)?.customer;
    let aliases = subjects_of_firm(workspace, &firm)?;
    let model = side.read_model(workspace)?;
    for alias in &aliases {
        if let Some(unread) = model
            .related(side.incomplete_role().name, alias.as_str(), 0, 1)?
            .rows
            .first()
        {
            return Err(ErrorCode::BillingNoPrices.with("value", names::row(workspace, &unread.subject)?.number));
        }
    }
    let entries = match side {
        AccountSide::Customer => customer_entries(workspace, &aliases)?,
        AccountSide::Supplier => supplier_entries(workspace, &aliases[0], from)?,
    };
    let mut by_currency = BTreeMap::<String, Vec<StatementEntry>>::new();
    for entry in entries.into_iter().filter(|entry| entry.day <= to) {
        by_currency.entry(entry.currency.clone()).or_default().push(entry);
    }
    let accounts = by_currency.into_iter().map(|(currency, mut entries)| {
        // Within a day, invoices come before the entries that pay them.
        entries.order_by_key(|entry| (entry.day, entry.kind != EntryKind::Invoice.name()));
        CurrencyAccount::build(currency, entries, (from, to))
    });
    Ok(Statement {
        side,
        firm: names::survivor(workspace, &firm)?,
        from,
        to,
        currencies: accounts
            .filter(|account| !(account.entries.is_empty() && account.open_items.is_empty()))
            .collect(),
    })
}
