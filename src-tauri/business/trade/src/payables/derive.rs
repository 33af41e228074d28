//! Derives the lists, money entries and reminders of what we owe.
//! Each *holder* (a purchase, a member's invoice or a supplier) is derived by itself. Its *items* are its invoices and
//! its deposit. *Lines* are our own payments and credit notes on an item, and *bookings* are the supplier's.

use super::balance::{Balance, Invoice, day_of_millis};
use super::bookings::BookingKind;
use super::deposits::Deposit;
use super::documents::Sources;
use super::journal::OwnLine;
use super::reader::{Reader, supplier_of};
use super::reconcile::{self, Unmatched};
use super::statement::Entries;
use super::tally::{self, day_number};
use super::types::{Payable, PayableSource, PlacedLine, SupplierLineKind};
use crate::billing::entries::EntryKind;
use crate::billing::money_reminder;
use crate::billing::roles::MONEY_HOLDERS;
use crate::billing::types::{BankTransfer, PayableItem, PaymentLine};
use crate::repeated;
use base::error::{ErrorCode, Result};
use chrono::Days;
use formats::spelling::spelling_key;
use ledger::Subject;
use node::model::MoneyEntry;
use serde_json::json;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::HomeEntry;
use workspace::hooks::system::HomeColumn;
use workspace::hooks::traits::{CorrectionHooks, DerivationHooks};
use workspace::query::{days, names};
use workspace::read_model::{Derivation, Role};
use workspace::signing::plan::Plan;
use workspace::signing::types::SigningEffect;

/// The account of suppliers' invoices.
pub const PAYABLE: &str = "payable";
/// The account of the invoices on which the supplier owes us money.
pub const PAYABLE_CREDIT: &str = "payable-credit";
/// The account of our deposits on purchases.
pub const DEPOSITS_PAID: &str = "deposits-paid";
/// The account of payments that we have allocated to no invoice or purchase.
pub const PAID_ON_ACCOUNT: &str = "paid-on-account";

/// The purchases and invoices of which this device lacks an amount, by supplier.
pub const INCOMPLETE_PURCHASE: Role = Role::new("incomplete-purchase", MONEY_HOLDERS);
/// Each invoice under its id. Its data is the `Payable`.
pub(super) const INVOICE: Role = Role::new("payable", MONEY_HOLDERS);
/// Each invoice under its [`list_name`]s. Its data is its id, the text to search, its currency and what is open.
pub(super) const LISTED: Role = Role::new("payable-listed", MONEY_HOLDERS);
/// Each invoice under the spelling key of its number. Its data is its id.
pub(super) const NUMBERED: Role = Role::new("payable-number", MONEY_HOLDERS);
/// The invoices and purchases that we can pay, by supplier. Its data is the `PayableItem`.
pub(super) const PAYABLE_TO: Role = Role::new("payable-to", MONEY_HOLDERS);
/// The invoices and credit notes in our favour, by supplier. Its data is a `PayableItem` with that amount as `open`.
pub(super) const CREDIT_WITH: Role = Role::new("credit-with", MONEY_HOLDERS);
/// Our lines under the empty target, their supplier and their payment, the newest first. Its data is the `PlacedLine`.
pub(super) const LINES: Role = Role::new("payable-line", MONEY_HOLDERS);
/// Each item by supplier. Its data is its list of `SupplierEntry`.
pub(super) const ENTRIES: Role = Role::new("payable-entries", MONEY_HOLDERS);
/// The list scope of the invoices that were typed or came by file. Other scopes are a supplier, or empty for all.
pub(super) const WITHOUT_MEMBERS: &str = "without-members";
/// The list scope of members' invoices on the ledger.
pub(super) const MEMBERS: &str = "members";
/// How long before its due day an invoice requires action.
const NOTICE: Days = Days::new(7);

pub(super) fn list_name(scope: &str, unpaid: bool) -> String {
    format!("{scope}\n{unpaid}")
}

/// Suppliers' invoices and our payments.
pub struct Payables;

impl DerivationHooks for Payables {
    fn derived_types(&self) -> &'static [SubjectType] {
        MONEY_HOLDERS
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        let Some(reader) = Reader::find(derivation.pending, derivation.subject)? else {
            return Ok(());
        };
        let mut account = Account {
            derivation,
            supplier: names::subject_of(&reader.supplier),
            reader,
        };
        // `None`: a record is unreadable here; `Some(false)`: an amount is missing. Either way the sums are incomplete.
        if derivation.or_mark_unreadable(account.add_holder())? != Some(true) {
            derivation.relate(INCOMPLETE_PURCHASE, account.supplier.as_str());
        }
        Ok(())
    }
}

impl CorrectionHooks for Payables {
    /// Warns that a member does not learn of a deposit or payment on account: only invoices' payments are reported.
    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        let pending = correction.after().pending();
        for holder in correction
            .added
            .iter()
            .filter_map(|step| super::paid_holder(&step.private))
        {
            if !holder.is_a(SubjectType::Invoice) && matches!(supplier_of(&pending, &holder)?, Some(PartyRef::Party(_)))
            {
                return Ok(vec![effect_message("consequence.supplier-not-told", [])]);
            }
        }
        Ok(Vec::new())
    }

    /// Refuses to void a purchase on which we have entered invoices or payments. The void frees its number, and the
    /// next purchase with that number would inherit them.
    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        let steps = correction.added.iter();
        let voids = steps.filter(|step| matches!(step.payload.voided(), Some(Payload::OrderEntered(_))));
        let subjects = voids.flat_map(|step| step.record.subjects());
        for order in subjects.filter(|subject| subject.is_a(SubjectType::Order)) {
            let book = super::book_in(&correction.before().pending(), order)?.unwrap_or_default();
            let number = names::number_of(order);
            let mut invoices = book.invoices.iter();
            if let Some(own) =
                invoices.find(|invoice| invoice.source == PayableSource::Entered || !invoice.lines.is_empty())
            {
                return Err(ErrorCode::SupplierInvoiceInTheWay
                    .with("value", &own.number)
                    .with("number", number));
            }
            if book.advances.iter().any(|advance| !advance.lines.is_empty()) {
                return Err(ErrorCode::SupplierDepositInTheWay.with("number", number));
            }
        }
        Ok(())
    }
}

/// Writes one holder's part of a supplier's account into the read model.
struct Account<'a> {
    derivation: &'a Derivation<'a>,
    supplier: Subject,
    reader: Reader<'a>,
}

impl Account<'_> {
    /// Derives the holder's invoices and deposits, and returns whether this device has all their amounts.
    fn add_holder(&mut self) -> Result<bool> {
        let holder = self.derivation.subject;
        let sources = self.reader.sources(holder)?.unwrap_or_default();
        let invoices = self.reader.invoices(holder)?;
        for invoice in invoices.iter().filter(|invoice| invoice.holder == *holder) {
            let balance = self.reader.balance(invoice)?;
            let payable = &balance.payable;
            let account = if payable.open < 0 { PAYABLE_CREDIT } else { PAYABLE };
            self.post(account, &Entries::of_invoice(invoice, &balance));
            self.list(payable);
            self.add_lines(&payable.id, &payable.number, &invoice.lines)?;
            self.remind(invoice, payable)?;
            self.report_unmatched(invoice, &balance)?;
            if !balance.surplus.is_empty() {
                self.ask_about_booking(&payable.id, &payable.number, &payable.currency)?;
            }
        }
        for deposit in self.reader.deposits(holder)?.iter() {
            self.add_deposit(deposit, &sources)?;
        }
        reconcile::report_holders(self.derivation, &self.reader.unlisted)?;
        Ok(!sources.is_incomplete || (sources.documents.is_empty() && self.has_own_copy()?))
    }

    /// A member's invoice from before we were linked comes without its amount. Returns whether we have typed it or have
    /// it from a file; if not, Home asks for that while it is unsettled.
    fn has_own_copy(&mut self) -> Result<bool> {
        let derivation = self.derivation;
        let state = derivation.pending.state(derivation.subject)?;
        let Some(State::Invoice(invoice)) = state.as_deref() else {
            return Ok(false);
        };
        // Only an invoice from before the link names us as the member's partner rather than by our own key.
        if !matches!(invoice.payer, PartyRef::Partner(_)) {
            return Ok(false);
        }
        let number = names::number_of(derivation.subject);
        let known = self.reader.connected(derivation.subject, &number)?;
        let has_copy = known.iter().any(|copy| !copy.is_cancelled);
        if !has_copy && !invoice.settled {
            derivation.add_task(
                HomeColumn::Watch,
                home_entry("supplier-invoice-unread", None, None, &[]),
            );
        }
        Ok(has_copy)
    }

    /// Writes an item's entries to `account`, and to the supplier's statement.
    fn post(&self, account: &'static str, entries: &Entries<'_>) {
        for (kind, entry) in &entries.all {
            self.derivation.add_money(MoneyEntry {
                record: None,
                party: self.supplier.clone(),
                account,
                kind: kind.name(),
                day: entry.day.parse().unwrap_or_default(),
                due: entry.due.as_ref().and_then(|due| due.parse().ok()),
                currency: entry.currency.clone(),
                amount: Some(entry.amount),
            });
        }
        if !entries.all.is_empty() {
            let data = json!(Vec::from_iter(entries.all.iter().map(|(_, entry)| entry)));
            self.derivation
                .add_relation(ENTRIES, self.supplier.as_str(), 0, data.to_string());
        }
    }

    /// Items are offered by due day; deposits have none and come last.
    fn offer_for_payment(&self, item: &PayableItem) {
        let rank = item.due.as_deref().map_or(i64::MAX, day_number);
        self.derivation
            .add_relation(PAYABLE_TO, self.supplier.as_str(), rank, json!(item).to_string());
    }

    /// Indexes an invoice by id and number, in the lists (all: newest first; unsettled: by due day), and for paying.
    fn list(&self, payable: &Payable) {
        let derivation = self.derivation;
        derivation.add_relation(INVOICE, &payable.id, 0, json!(payable).to_string());
        derivation.add_relation(NUMBERED, &spelling_key(&payable.number), 0, payable.id.clone());
        let data = json!([payable.id, payable.search_text(), payable.currency, payable.open]).to_string();
        let channel = if payable.source == PayableSource::Ledger {
            MEMBERS
        } else {
            WITHOUT_MEMBERS
        };
        for scope in ["", self.supplier.as_str(), channel] {
            derivation.add_relation(
                LISTED,
                &list_name(scope, false),
                -day_number(&payable.day),
                data.clone(),
            );
            if payable.is_unsettled() {
                derivation.add_relation(LISTED, &list_name(scope, true), day_number(&payable.due), data.clone());
            }
        }
        if payable.open > 0 {
            self.offer_for_payment(&payable.payable_item());
        } else if payable.open < 0 {
            let credit = PayableItem {
                open: -payable.open,
                ..payable.payable_item()
            };
            derivation.add_relation(
                CREDIT_WITH,
                self.supplier.as_str(),
                day_number(&payable.day),
                json!(credit).to_string(),
            );
        }
    }

    fn reminder(&self, code: &str, number: &str, amount: i64, currency: &str) -> Result<HomeEntry> {
        let money = Money {
            amount: amount.saturating_abs(),
            currency: currency.to_owned(),
        };
        let mut entry = money_reminder(code, self.derivation.row, None, &money);
        let name = names::display_name(self.derivation.workspace, &self.reader.supplier)?;
        entry.names.insert("party".to_owned(), name);
        entry.values.insert("invoice".to_owned(), number.to_owned());
        Ok(entry)
    }

    /// Lists our lines on an item, and warns of a payment that may have been recorded twice.
    fn add_lines(&self, item: &str, number: &str, lines: &[OwnLine]) -> Result<()> {
        for OwnLine { line, record, .. } in lines.iter().rev() {
            if let Some(record) = record
                && line.kind == SupplierLineKind::Payment
                && line.transfer.is_new_money()
            {
                let part = PaymentLine {
                    record: record.to_string(),
                    amount: line.amount,
                    transfer: BankTransfer {
                        receipt: Some(line.payment().to_owned()),
                        ..line.transfer.clone()
                    },
                    confirmed: true,
                };
                repeated::note_transfer(
                    self.derivation,
                    "supplier-transfer-repeated",
                    self.supplier.as_str(),
                    &line.currency,
                    &part,
                )?;
            }
            let placed = PlacedLine {
                item: item.to_owned(),
                number: number.to_owned(),
                supplier: self.supplier.clone(),
                line: line.clone(),
            };
            let data = json!(placed).to_string();
            for target in ["", self.supplier.as_str(), line.payment()] {
                self.derivation
                    .add_relation(LINES, target, -day_number(&line.transfer.day), data.clone());
            }
        }
        if let Some(line) = tally::repeated(lines) {
            let entry = self.reminder("supplier-payment-repeated", number, line.gross(), &line.currency)?;
            self.derivation.add_task(HomeColumn::Now, entry);
        }
        Ok(())
    }

    /// Adds the Home entries of an invoice: a conflict, a refund to await, a dispute, or a payment that falls due.
    fn remind(&self, invoice: &Invoice, payable: &Payable) -> Result<()> {
        let derivation = self.derivation;
        let reminder = |code: &str| self.reminder(code, &payable.number, payable.open, &payable.currency);
        if invoice.has_rival {
            derivation.add_task(HomeColumn::Now, reminder("supplier-invoice-conflict")?);
        }
        if payable.open < 0 {
            derivation.add_task(HomeColumn::Waiting, reminder("supplier-refund")?);
        }
        // No payment is asked for while this device lacks an amount, since `open` may then be wrong.
        if payable.open <= 0 || payable.is_incomplete {
            return Ok(());
        }
        let due = days::parse_day(&payable.due, "due")?;
        match invoice.document().and_then(|document| document.standing) {
            // A credit note answers the dispute, and we may accept the rest.
            Some(InvoiceStatus::Disputed) if invoice.credited() > 0 => {
                derivation.add_task(HomeColumn::Now, reminder("supplier-invoice-credited")?);
                return Ok(());
            }
            Some(InvoiceStatus::Disputed) => {
                derivation.add_task(HomeColumn::Waiting, reminder("supplier-invoice-disputed")?);
                return Ok(());
            }
            // Home asks for the answer or the first payment already.
            Some(InvoiceStatus::Open | InvoiceStatus::Owed) if !derivation.is_day_past(due) => return Ok(()),
            _ => {}
        }
        let is_soon = derivation.is_day_past(due.checked_sub_days(NOTICE).unwrap_or(due));
        let mut entry = if derivation.is_day_past(due) {
            reminder("supplier-invoice-overdue")?.with_cost(&Money {
                amount: payable.open,
                currency: payable.currency.clone(),
            })
        } else {
            reminder("supplier-invoice")?
        };
        // A pledged invoice is paid to the lender.
        if let Some(lender) = invoice.document().and_then(|document| document.lender) {
            let name = names::party_name(derivation.workspace, &lender)?;
            entry.names.insert("party".to_owned(), name);
        }
        entry.time = days::end_of(due).ok().map(|time| time.to_string());
        derivation.add_task(if is_soon { HomeColumn::Now } else { HomeColumn::Watch }, entry);
        Ok(())
    }

    /// Asks whether a booking of the supplier is a payment that we have recorded elsewhere, in another currency.
    fn ask_about_booking(&self, item: &str, number: &str, currency: &str) -> Result<()> {
        let amount = reconcile::doubtful(self.derivation.workspace, item)?;
        if amount > 0 {
            let entry = self.reminder("supplier-booking-doubtful", number, amount, currency)?;
            self.derivation.add_task(HomeColumn::Now, entry);
        }
        Ok(())
    }

    /// Hands `reconcile` the payments of an invoice that only we or only the supplier have.
    fn report_unmatched(&mut self, invoice: &Invoice, balance: &Balance) -> Result<()> {
        let payable = &balance.payable;
        let as_of = invoice.document().map_or(0, |document| document.as_of);
        // The ledger shows the supplier's bookings up to now, and a cancelled invoice gets no more. A file shows them
        // only up to its own day.
        let is_current = payable.source == PayableSource::Ledger || payable.is_cancelled;
        let unmatched = Unmatched {
            item: payable.id.clone(),
            currency: payable.currency.clone(),
            purchase: payable.shares.first().map(|share| share.number.clone()),
            time: as_of,
            unbooked_on: if is_current {
                i64::MAX
            } else {
                day_number(&day_of_millis(as_of))
            },
            is_unstated: invoice.documents.is_empty() && !invoice.is_cancelled,
            ..Unmatched::default()
        };
        let mut surplus = balance.surplus.clone();
        // A deposit came before the day on which it is set off, and maybe in another currency.
        if let Some(purchase) = invoice.document().and_then(|document| document.purchase.as_ref())
            && let Some(sources) = self.reader.sources(purchase)?
            && let Some(paid) = BookingKind::Payment.among(&sources.deposits).next_back()
        {
            for booking in surplus
                .iter_mut()
                .filter(|booking| booking.kind == BookingKind::DepositUse)
            {
                *booking = paid.part(booking.amount);
            }
        }
        // A "paid" mark stands for payments that we have not itemised, so it explains the supplier's bookings here.
        if invoice.paid_marks().next().is_none() {
            unmatched.report_surplus(self.derivation, self.supplier.as_str(), &surplus);
        }
        let unconfirmed = invoice.payments().unconfirmed(payable.deposit);
        unmatched.report_unconfirmed(self.derivation, self.supplier.as_str(), &invoice.lines, unconfirmed);
        Ok(())
    }

    /// Derives a purchase's deposit or, if it has no purchase number, the money on the supplier's account.
    fn add_deposit(&self, deposit: &Deposit, sources: &Sources) -> Result<()> {
        let advance = &deposit.advance;
        let is_purchase = !advance.number.is_empty();
        if is_purchase {
            self.post(DEPOSITS_PAID, &Entries::of_deposit(deposit, EntryKind::Deposit));
        } else {
            self.post(PAID_ON_ACCOUNT, &Entries::of_deposit(deposit, EntryKind::OnAccount));
        }
        self.add_lines(&advance.id, &advance.number, &deposit.lines)?;
        // A deposit can be paid while goods are to come, a part is not invoiced, and the total is not yet paid.
        if sources.awaits_goods && deposit.uninvoiced > 0 && advance.most > 0 {
            self.offer_for_payment(&advance.payable_item());
        }
        // The supplier ships only once it has this money.
        if is_purchase && advance.open > 0 && !self.derivation.is_dormant() {
            let entry = self.reminder("supplier-deposit-due", "", advance.open, &advance.currency)?;
            self.derivation.add_task(HomeColumn::Now, entry);
        }
        // More was moved away or refunded than was paid, as when two computers dispose of the same money.
        if is_purchase && advance.free < 0 {
            let entry = self.reminder("money-used-twice", "", advance.free, &advance.currency)?;
            self.derivation.add_task(HomeColumn::Now, entry);
        }
        // Invoicing has begun, and the rest of the deposit covers all that is uninvoiced, or no more goods will come.
        let is_left_over = !deposit.uses.is_empty() && (advance.free >= deposit.uninvoiced || !sources.awaits_goods);
        // No further invoice will use up the deposit, so the supplier holds money of ours.
        let is_held = is_left_over || !sources.takes_deposit;
        if is_purchase && is_held && advance.free > 0 && !self.derivation.is_dormant() {
            let entry = self.reminder("supplier-deposit-held", "", advance.free, &advance.currency)?;
            self.derivation.add_task(HomeColumn::Waiting, entry);
        }
        if !deposit.surplus.is_empty() {
            self.ask_about_booking(&advance.id, "", &advance.currency)?;
        }
        self.report_unmatched_deposit(deposit, sources);
        Ok(())
    }

    /// Hands `reconcile` the payments of a deposit that only we or only the supplier have.
    fn report_unmatched_deposit(&self, deposit: &Deposit, sources: &Sources) {
        let advance = &deposit.advance;
        let is_purchase = !advance.number.is_empty();
        // Only a purchase that is exchanged by file can have bookings of which we have not heard yet.
        let is_current = sources.is_on_ledger || !is_purchase;
        let unmatched = Unmatched {
            item: advance.id.clone(),
            currency: advance.currency.clone(),
            purchase: is_purchase.then(|| advance.number.clone()),
            time: sources.as_of,
            unbooked_on: if is_current { i64::MAX } else { 0 },
            ..Unmatched::default()
        };
        let account = self.supplier.as_str();
        unmatched.report_surplus(self.derivation, account, &deposit.surplus);
        unmatched.report_unconfirmed(self.derivation, account, &deposit.lines, deposit.unconfirmed);
    }
}
