//! What does a bank transfer pay? Drafts and reviews a *receipt*: money from a customer, money to a supplier, or money
//! that is moved within the accounts. On the supplier side, `customer` names the supplier.
//!
//! - Allocations that the user has entered are kept. Otherwise the money pays the document on which the form was
//!   opened, then the items that the bank reference names, then those that fit the amount, or else the oldest.
//! - Money that no item takes stays on the firm's account.
//! - A transfer that the bank has returned pays nothing: it is entered on account and reversed.
//! - A correction is drafted as if the replaced receipt did not exist, and inherits the inputs that are left empty.
//!
//! An *item* is an invoice or an order (for its deposit). It expects `open` and takes up to `most`; only an invoice has
//! a due date. A *part* is the share of a receipt on one item or on account. *Gross* amounts include bank charges.

use super::parts::{Part, receipt_of};
use super::types::{Allocation, AllocationInput, CashReceiptDraft, CashReceiptInput};
use super::{corrections, credits, money, payees, proposal, supplier};
use base::convert::{parse_subject, saturating_u32};
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use formats::currencies::money_text;
use ledger::{Hash, Subject};
use trade::accounts::supplier_payment::{self, PaymentPlan};
use trade::billing::query::firm::subjects_of_firm;
use trade::billing::query::payable::MoneyHolder;
use trade::billing::roles::{IN_CREDIT, PLEDGED_AGAINST};
use trade::billing::types::{AccountSide, PayableItem};
use trade::billing::{check_amount, check_text};
use trade::checks::is_currency;
use trade::invoicing::prepared::DRAFT_CURRENCY;
use trade::payables;
use trade::pricing::arithmetic::pro_rata;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names, voided};
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::{Correcting, Review};

/// This many allocations fit in one review, even if each needs a second record that withdraws moved money.
const MAX_ALLOCATIONS: usize = 400;
/// Further open items in a draft; the others are found by their number.
const MAX_LISTED: usize = 50;
/// Invoices in the customer's favour that the form names, for each of the customer's subjects.
const MAX_CREDITS: usize = 5;
const MAX_REFERENCE_LENGTH: usize = 140;
/// Hardly anybody pays, or enters a payment, more than this many days before it is due.
const MAX_DAYS_EARLY: i64 = 180;

fn read_holder(pending: &PendingView<'_>, side: AccountSide, subject: &str) -> Result<MoneyHolder> {
    match side {
        AccountSide::Customer => MoneyHolder::read(pending, &parse_subject(subject)?),
        AccountSide::Supplier => supplier_payment::read_holder(pending.workspace, subject),
    }
}

/// The numbers of the customer's invoices that are pledged to a lender. A receipt cannot pay them: the money would
/// count twice once the lender confirms what we pass on.
fn pledged_invoices(workspace: &Workspace, aliases: &[Subject]) -> Result<Option<String>> {
    let mut invoices = Vec::new();
    for alias in aliases {
        invoices.extend(PLEDGED_AGAINST.subjects(workspace, alias.as_str())?);
    }
    Ok((!invoices.is_empty()).then(|| formats::table::join_names(invoices.iter().map(names::number_of))))
}

/// The invoices with the largest balances in the customer's favour. The customer may have deducted such a credit from
/// its payment, and waiving the shortfall would then grant the credit twice.
fn invoices_in_credit(workspace: &Workspace, aliases: &[Subject], currency: &str) -> Result<Vec<(Subject, i64)>> {
    let mut found = Vec::new();
    for alias in aliases {
        let mut rows = IN_CREDIT.page(workspace, alias.as_str(), 0, u32::MAX)?.rows;
        rows.retain(|row| row.data.as_deref() == Some(currency));
        found.extend(
            rows.iter()
                .rev()
                .take(MAX_CREDITS)
                .map(|row| (row.subject.clone(), row.rank)),
        );
    }
    Ok(found)
}

/// The parts of the receipt that is corrected, the chosen one first.
fn replaced_parts(workspace: &Workspace, side: AccountSide, corrects: Option<&Correcting>) -> Result<Vec<Part>> {
    let Some(Correcting { record, .. }) = corrects else {
        return Ok(Vec::new());
    };
    if side == AccountSide::Supplier {
        return supplier::parts_of(workspace, record);
    }
    let id = record
        .trim()
        .parse()
        .map_err(|_| ErrorCode::UnknownRecord.at("record").with("value", record))?;
    let step = Step::read(workspace, &id)?;
    if voided::void_of(workspace, &step.record)?.is_some() {
        // A receipt that is already void cannot be corrected again.
        return Err(ErrorCode::SharedVoidAgain.into());
    }
    receipt_of(workspace, &step)
}

/// One allocation for each item that these parts paid. Without `keeps_money`, their amounts are calculated anew.
fn inherited_allocations(paid: &[&Part], keeps_money: bool) -> Vec<AllocationInput> {
    let mut allocations = Vec::<AllocationInput>::new();
    for part in paid.iter().filter(|part| !part.is_on_account()) {
        allocations.push(AllocationInput {
            subject: part.subject.clone(),
            amount: keeps_money.then_some(part.line.gross()),
            write_off: (part.waives > 0).then_some(true),
            confirms: Some(part.confirms.map(|report| report.to_string()).unwrap_or_default()),
        });
    }
    allocations.sort_by_cached_key(|allocation| allocation.subject.clone());
    // Two invoices that it paid may have been replaced by one.
    allocations.dedup_by(|next, kept| {
        let is_same = next.subject == kept.subject;
        if is_same && let Some(amount) = &mut kept.amount {
            *amount += next.amount.unwrap_or_default();
        }
        is_same
    });
    allocations
}

/// Fills in what a correction leaves as it was.
fn inherit(input: &mut CashReceiptInput, replaced: &[Part]) -> Result<()> {
    // A negative part takes moved money from its source, so it shows that this was a move and from where.
    let (paid, withdrawn): (Vec<&Part>, Vec<&Part>) = replaced.iter().partition(|part| part.line.gross() >= 0);
    let first = paid.first().ok_or(ErrorCode::AccountNoReceipt)?;
    let customer = names::subject_of(&first.customer).to_string();
    input.about = withdrawn
        .first()
        .map_or_else(|| customer.clone(), |part| part.subject.clone());
    input.moves = Some(!withdrawn.is_empty());
    // The old division holds only while the money is unchanged. Otherwise the same items get new amounts.
    let keeps_money = input.amount.is_none()
        && input.charges.is_none()
        && input.currency.is_none()
        && input.worth.is_none()
        && input.exchange_difference.is_none();
    let returned = first.line.transfer.returned.as_ref();
    input.returned = input.returned.take().or_else(|| returned.cloned());
    // The old items are kept unless the transfer was returned, or the user has chosen other items or another firm.
    if returned.is_none()
        && input.allocations.is_none()
        && input.customer.as_ref().is_none_or(|chosen| *chosen == customer)
    {
        input.allocations = Some(inherited_allocations(&paid, keeps_money));
        // Against other items the same difference would be a guess.
        input
            .exchange_difference
            .get_or_insert(keeps_money && paid.iter().any(|part| part.line.transfer.difference.is_some()));
    }
    input.customer.get_or_insert(customer);
    input
        .amount
        .get_or_insert(paid.iter().map(|part| part.arrived().amount).sum());
    input
        .charges
        .get_or_insert(paid.iter().map(|part| part.arrived().charges).sum());
    input.fee = input.fee.or(paid.iter().find_map(|part| part.line.transfer.fee));
    input.currency.get_or_insert(first.arrived().currency);
    input.day.get_or_insert(first.line.transfer.day.clone());
    input.reference.get_or_insert(first.line.transfer.reference.clone());
    Ok(())
}

/// What a draft is calculated from.
struct Basis<'a> {
    pending: PendingView<'a>,
    side: AccountSide,
    input: CashReceiptInput,
    /// The invoice, order or firm on which the form was opened. Moved money is taken from it.
    about: MoneyHolder,
    /// The subjects of the customer, the one for new records first.
    aliases: Vec<Subject>,
    replaced: Vec<Part>,
}

impl Basis<'_> {
    fn is_move(&self) -> bool {
        self.input.moves == Some(true)
    }

    /// Whether an invoice, order or account belongs to the firm of this receipt.
    fn is_customers(&self, holder: &MoneyHolder) -> bool {
        self.aliases.contains(&names::subject_of(&holder.customer))
    }

    /// An invoice or order as it is without the replaced receipt; `None` if it is not one of the customer's.
    fn item(&self, subject: &str) -> Result<Option<PayableItem>> {
        let holder = read_holder(&self.pending, self.side, subject)?;
        let subject = holder.item.as_ref().map_or(subject, |item| item.subject.as_str());
        let parts = self.replaced.iter().filter(|part| part.subject == subject);
        let freed: i64 = parts.map(|part| part.line.gross().max(0) + part.waives).sum();
        if !self.is_customers(&holder) {
            return Ok(None);
        }
        Ok(holder.item.map(|item| PayableItem {
            open: item.open + freed,
            most: item.most + freed,
            ..item
        }))
    }

    /// The items that the money may pay, including those that the replaced receipt paid.
    fn open_items(&self) -> Result<Vec<PayableItem>> {
        let mut items = match self.side {
            AccountSide::Customer => proposal::open_items(self.pending.workspace, &self.aliases)?,
            AccountSide::Supplier => payables::open_items(self.pending.workspace, &self.aliases[0])?,
        };
        for part in self.replaced.iter().filter(|part| !part.is_on_account()) {
            items.retain(|item| item.subject != part.subject);
            items.splice(0..0, self.item(part.subject.as_str())?);
        }
        items.retain(|item| !self.is_move() || item.subject != self.input.about);
        Ok(items)
    }

    /// The currency that was entered, or else that of the moved money or of the item that is paid. `None` for a firm
    /// with nothing open.
    fn currency(&self, items: &[PayableItem]) -> Result<Option<String>> {
        let held = self
            .about
            .free
            .iter()
            .find(|(_, free)| self.is_move() && **free > 0)
            .map(|(currency, _)| currency);
        let ticked = self.input.allocations.iter().flatten().next();
        let ticked = ticked.and_then(|ticked| items.iter().find(|item| item.subject == ticked.subject));
        let usual = self
            .about
            .item
            .as_ref()
            .or(ticked)
            .or(items.first())
            .map(|item| &item.currency);
        let currency = self
            .input
            .currency
            .as_ref()
            .or(held)
            .or(usual)
            .or(self.about.free.keys().next());
        match currency {
            Some(code) if !is_currency(code) => Err(ErrorCode::SalesCurrency.at("currency").with("value", code)),
            _ => Ok(currency.cloned()),
        }
    }

    /// The amount that can be moved: what the source holds, plus what the replaced receipt withdrew.
    fn available(&self, currency: &str) -> i64 {
        let parts = self.replaced.iter().filter(|part| part.currency == currency);
        (self.about.free_in(currency) - parts.map(|part| part.line.gross().min(0)).sum::<i64>()).max(0)
    }

    /// The available amount, divided by the day on which it passed the bank. The oldest money counts as spent first.
    fn funds(&self, currency: &str) -> Vec<(String, i64)> {
        let mut funds = Vec::new();
        for (paid_in, line) in &self.about.lines {
            if paid_in == currency && line.gross() > 0 && line.transfer.returned.is_none() {
                funds.push((line.transfer.value_day().to_owned(), line.gross()));
            }
        }
        funds.sort();
        let mut left = self.available(currency);
        for (_, amount) in funds.iter_mut().rev() {
            *amount = left.min(*amount);
            left -= *amount;
        }
        funds
    }

    /// Checks the user's allocations: each names an item of this firm, only once, and confirms only a known report.
    fn entered_allocations(&self, entered: &[AllocationInput]) -> Result<Vec<Allocation>> {
        let mut allocations = Vec::<Allocation>::new();
        for (at, input) in entered.iter().enumerate() {
            let field = format!("allocations.{at}");
            check_amount(input.amount, &field)?;
            let is_new = |item: &PayableItem| {
                allocations.iter().all(|known| known.item.subject != item.subject)
                    && !(self.is_move() && item.subject == self.input.about)
            };
            let Some(item) = self.item(&input.subject)?.filter(is_new) else {
                let number = match read_holder(&self.pending, self.side, &input.subject)?.item {
                    Some(item) => item.number,
                    None => names::number_of(&parse_subject(&input.subject)?),
                };
                return Err(ErrorCode::AccountItem.at(&field).with("value", number));
            };
            let confirmed_before = self.replaced.iter().filter_map(|part| Some(part.confirms?.to_string()));
            let mut reports = confirmed_before.chain(item.reports.iter().map(|report| report.record.clone()));
            if let Some(named) = &input.confirms
                && !named.is_empty()
                && !reports.any(|report| report == *named)
            {
                return Err(ErrorCode::UnknownRecord.at(&field).with("value", named));
            }
            allocations.push(Allocation {
                item,
                input: input.clone(),
                amount: 0,
                confirms: None,
            });
        }
        Ok(allocations)
    }

    /// The open invoices of the purchase, if `pays_invoices` asks for them. Only those in `currency` are kept, or,
    /// if there are none, those in the currency of the invoice that is due first.
    fn purchase_invoices(&self, currency: &str) -> Result<Vec<PayableItem>> {
        let is_asked = self.input.pays_invoices == Some(true) && self.side == AccountSide::Supplier;
        if !is_asked || self.is_move() || !self.is_customers(&self.about) {
            return Ok(Vec::new());
        }
        let mut items = supplier::open_invoices(self.pending.workspace, &self.input.about)?;
        let first = items.iter().find(|item| item.currency == currency).or(items.first());
        let currency = first.map(|item| item.currency.clone()).unwrap_or_default();
        items.retain(|item| item.currency == currency);
        Ok(items)
    }

    /// Proposes the items that `gross` pays. If there are `preferred` items, the choice is made among them first.
    fn proposed_allocations(
        &self,
        items: &[PayableItem],
        preferred: &[PayableItem],
        draft: &CashReceiptDraft,
        gross: i64,
    ) -> Vec<Allocation> {
        let mut chosen = Vec::new();
        if !preferred.is_empty() {
            proposal::complete(&mut chosen, preferred, &draft.reference, &draft.currency, gross);
            // Money in another currency fits no amount.
            if chosen.is_empty() {
                chosen = preferred.to_vec();
            }
        } else if let Some(about) = &self.about.item
            && !self.is_move()
            && self.is_customers(&self.about)
        {
            chosen.push(about.clone());
            // A deposit that arrives after its order was invoiced pays the order's invoices.
            if about.due.is_none() && gross > about.most {
                let is_its_invoice = |item: &&PayableItem| {
                    self.about
                        .invoices
                        .iter()
                        .any(|sheet| sheet.subject.as_str() == item.subject)
                };
                chosen.extend(items.iter().filter(is_its_invoice).cloned());
                chosen.retain(|item| item.most > 0);
            }
        }
        // Where a deposit or an overpayment goes is for the customer to say; a supplier's credit is ours to use.
        let is_ours_to_use = |item: &PayableItem| self.side == AccountSide::Supplier && item.due.is_some();
        if !self.is_move() || self.about.item.as_ref().is_none_or(is_ours_to_use) {
            proposal::complete(&mut chosen, items, &draft.reference, &draft.currency, gross);
        }
        let allocations = chosen.into_iter().take(MAX_ALLOCATIONS).map(|item| Allocation {
            input: AllocationInput {
                subject: item.subject.clone(),
                ..AllocationInput::default()
            },
            item,
            amount: 0,
            confirms: None,
        });
        allocations.collect()
    }

    /// The value at the rate of the replaced receipt, if that was between the same currencies.
    fn worth_at_replaced_rate(&self, draft: &CashReceiptDraft) -> Option<i64> {
        let mut value = 0;
        let mut gross = 0;
        for part in self
            .replaced
            .iter()
            .filter(|part| part.currency == draft.allocated_currency())
        {
            let foreign = part
                .line
                .transfer
                .foreign
                .as_ref()
                .filter(|foreign| foreign.currency == draft.currency)?;
            value += part.line.gross() - part.line.transfer.difference.unwrap_or_default();
            gross += foreign.amount + foreign.charges;
        }
        (gross > 0).then(|| pro_rata(value, draft.amount + draft.charges, gross))
    }

    /// Fills in the amount, the supplier's credits that are deducted, and the allocations.
    fn add_money(&self, draft: &mut CashReceiptDraft, items: &[PayableItem]) -> Result<()> {
        let is_to_supplier = self.side == AccountSide::Supplier;
        // `charges` are kept out of a customer's money; a `fee` is what our bank adds to a real transfer to a supplier.
        if is_to_supplier && draft.charges > 0 {
            return Err(ErrorCode::AccountCharges.at("charges"));
        }
        if draft.fee.is_some() && (!is_to_supplier || self.is_move()) {
            return Err(ErrorCode::AccountCharges.at("fee"));
        }
        let input = &self.input;
        let available = self.available(&draft.currency);
        let amount = check_amount(input.amount, "amount")?.or(self.is_move().then_some(available));
        let invoices = self.purchase_invoices(&draft.currency)?;
        let awaited = self.about.awaited + invoices.iter().map(|invoice| invoice.open).sum::<i64>();
        let mut offered = Vec::new();
        // Only a new transfer deducts credits: those of a corrected one are moves of their own, which stay.
        if is_to_supplier && !self.is_move() && self.replaced.is_empty() {
            offered = payables::credits(self.pending.workspace, &self.aliases[0])?;
        }
        draft.credits = credits::choose(offered, input, draft, items)?;
        let gross = amount.map_or(awaited, |amount| amount + draft.charges + draft.chosen_credit());
        draft.allocations = match &input.allocations {
            Some(entered) => self.entered_allocations(entered)?,
            None => self.proposed_allocations(items, &invoices, draft, gross),
        };
        if is_to_supplier && input.allocations.is_none() {
            let about = invoices
                .first()
                .or(self.about.item.as_ref())
                .filter(|_| !self.is_move());
            payees::narrow(&self.pending, about, draft)?;
        }
        let deducted = draft.deduct_credits();
        // The default amount: none without an exchange rate, else what the opened document awaits, else what the chosen
        // items want.
        let expected = if draft.allocated_currency() != draft.currency {
            0
        } else if input.allocations.is_none() && self.about.item.is_some() {
            gross - deducted
        } else {
            draft.allocations.iter().map(Allocation::wanted).sum()
        };
        // Banks take their charges out of the amount that was sent.
        draft.amount = amount.unwrap_or((expected - draft.charges).max(0));
        if self.is_move() {
            self.add_source(draft, available)?;
        }
        let worth = check_amount(input.worth.or(self.worth_at_replaced_rate(draft)), "worth")?;
        draft.allocate(worth);
        Ok(())
    }

    /// Fills in where moved money comes from, and checks that no more than `available` is moved.
    fn add_source(&self, draft: &mut CashReceiptDraft, available: i64) -> Result<()> {
        let is_own_account = self.about.item.is_none() && self.is_customers(&self.about);
        draft.source = Some(
            if is_own_account {
                &draft.customer
            } else {
                &self.input.about
            }
            .clone(),
        );
        draft.funds = self.funds(&draft.currency);
        if draft.charges > 0 {
            return Err(ErrorCode::BillingAmount.at("charges"));
        }
        if draft.amount > available || available == 0 {
            let problem = ErrorCode::AccountMoveTooMuch.at("amount");
            draft
                .problems
                .push(problem.with("expected", money_text(available, &draft.currency)));
        }
        Ok(())
    }

    /// Fills in the day on which the bank returned the transfer, which must lie between the payment and today.
    fn add_return(&self, draft: &mut CashReceiptDraft, paid: NaiveDate, today: NaiveDate) -> Result<()> {
        let Some(returned) = &self.input.returned else {
            return Ok(());
        };
        if self.is_move() {
            return Err(ErrorCode::AccountNoReceipt.at("returned"));
        }
        let day = days::parse_day(returned, "returned")?;
        if day < paid {
            draft
                .problems
                .push(ErrorCode::BillingEarlyDay.at("returned").with("expected", paid));
        } else if day > today {
            draft
                .problems
                .push(ErrorCode::BillingFutureDay.at("returned").with("value", day));
        }
        draft.returned = Some(day.to_string());
        Ok(())
    }

    /// Builds the draft: the transfer's particulars, then its allocations, and last the warnings that depend on them.
    /// Most mistakes go into `problems` instead of failing, so that the form can still show the draft.
    fn draft(&self) -> Result<CashReceiptDraft> {
        let workspace = self.pending.workspace;
        let input = &self.input;
        let items = self.open_items()?;
        let today = days::today(workspace);
        let day = input
            .day
            .as_ref()
            .map_or(Ok(today), |day| days::parse_day(day, "day"))?;
        let reported = self
            .about
            .item
            .iter()
            .flat_map(PayableItem::reported_transfers)
            .map(|report| &report.transfer.reference);
        // Without an entered reference, that of the buyer's payment report is proposed.
        let reference = input.reference.iter().chain(reported).next();
        let currency = self.currency(&items)?;
        let mut draft = CashReceiptDraft {
            side: input.side,
            customer: self.aliases[0].to_string(),
            fee: check_amount(input.fee, "fee")?.filter(|fee| *fee > 0),
            currency: currency.as_deref().unwrap_or(DRAFT_CURRENCY).to_owned(),
            charges: check_amount(input.charges, "charges")?.unwrap_or_default(),
            exchange_difference: input.exchange_difference == Some(true),
            day: day.to_string(),
            ..CashReceiptDraft::default()
        };
        if currency.is_none() && input.amount.is_some() {
            draft.problems.push(ErrorCode::BillingCurrencyNeeded.at("currency"));
        }
        match check_text(
            reference.map_or("", String::as_str),
            0,
            MAX_REFERENCE_LENGTH,
            "reference",
        ) {
            Ok(reference) => draft.reference = reference,
            Err(problem) => draft.problems.push(problem),
        }
        if day > today {
            draft
                .problems
                .push(ErrorCode::BillingFutureDay.at("day").with("value", day));
        }
        self.add_return(&mut draft, day, today)?;
        self.add_money(&mut draft, &items)?;
        if self.side == AccountSide::Supplier {
            payees::check(&self.pending, &mut draft)?;
            draft.documents = Some(supplier::documents_of(workspace, &draft.allocations)?);
        } else if !self.is_move() && draft.returned.is_none() {
            draft.in_credit = invoices_in_credit(workspace, &self.aliases, draft.allocated_currency())?;
            draft.pledged = pledged_invoices(workspace, &self.aliases)?;
            if draft.pledged.is_some() && input.not_pledged == Some(false) {
                draft.problems.push(ErrorCode::AccountPledged.into());
            }
        }
        if !self.is_move() && draft.amount > 0 && draft.returned.is_none() {
            let replaced = self.replaced.first().map(|part| part.line.receipt());
            draft.repeats = proposal::repeated(workspace, &self.aliases, &draft, day, replaced)?;
        }
        self.list_other_items(&mut draft, items);
        Ok(draft)
    }

    /// Offers the open items that the draft does not pay, narrowed by the user's search.
    fn list_other_items(&self, draft: &mut CashReceiptDraft, mut items: Vec<PayableItem>) {
        let search = self.input.search.as_deref().unwrap_or_default().trim().to_lowercase();
        items.retain(|item| {
            item.number.to_lowercase().contains(&search)
                && draft
                    .allocations
                    .iter()
                    .all(|allocation| allocation.item.subject != item.subject)
        });
        draft.more = saturating_u32(items.len().saturating_sub(MAX_LISTED) as u64);
        draft.others = items.into_iter().take(MAX_LISTED).collect();
    }
}

/// The receipt that this input gives. It plans no voids, which would take too long for each key press.
pub(super) fn draft(
    workspace: &Workspace,
    mut input: CashReceiptInput,
    corrects: Option<&Correcting>,
) -> Result<CashReceiptDraft> {
    let count = input.allocations.as_ref().map_or(0, Vec::len);
    if count > MAX_ALLOCATIONS {
        return Err(ErrorCode::ReviewSize
            .with("expected", MAX_ALLOCATIONS)
            .with("value", count));
    }
    let side = input.side.unwrap_or_default();
    if side == AccountSide::Supplier {
        payables::current(workspace)?;
    }
    let pending = workspace.pending();
    let mut replaced = replaced_parts(workspace, side, corrects)?;
    // A reversal follows from its payment.
    replaced.retain(|part| part.line.gross() >= 0 || part.line.transfer.returned.is_none());
    if corrects.is_some() {
        inherit(&mut input, &replaced)?;
    }
    input.returned = input.returned.take().filter(|day| !day.trim().is_empty());
    // A returned transfer pays nothing and deducts nothing.
    if input.returned.is_some() {
        input.allocations = Some(Vec::new());
        input.credits = None;
    }
    let about = read_holder(&pending, side, &input.about)?;
    if let Some(item) = &about.item {
        input.about.clone_from(&item.subject);
    }
    let customer = match &input.customer {
        Some(customer) => read_holder(&pending, side, customer)?.customer,
        None => about.customer.clone(),
    };
    let aliases = subjects_of_firm(workspace, &customer)?;
    Basis {
        pending,
        side,
        input,
        about,
        aliases,
        replaced,
    }
    .draft()
}

/// Whether the day lies so long before both today and what it pays that its year is probably mistyped.
fn is_day_doubtful(workspace: &Workspace, draft: &CashReceiptDraft) -> Result<bool> {
    let dues = draft.allocations.iter().filter_map(|paid| paid.item.due.as_deref());
    let dues = dues.filter_map(|due| due.parse::<NaiveDate>().ok());
    let expected = dues.fold(days::today(workspace), Ord::min);
    Ok((expected - days::parse_day(&draft.day, "day")?).num_days() > MAX_DAYS_EARLY)
}

/// Adds the receipt's warnings and amounts to the review.
fn explain(correction: &mut Plan, draft: &CashReceiptDraft) -> Result<()> {
    let side = draft.side.unwrap_or_default();
    // Less money than the items is our loss when we receive it, and our gain when we pay.
    let (transferred, loss) = match side {
        AccountSide::Customer => ("consequence.receipt-arrived", draft.difference),
        AccountSide::Supplier => ("consequence.supplier-paid", -draft.difference),
    };
    if let Some(numbers) = &draft.pledged {
        let code = match side {
            AccountSide::Customer => "consequence.receipt-pledged",
            AccountSide::Supplier => "consequence.supplier-pledged",
        };
        correction.explain(effect_message(code, []).with_value("numbers", numbers));
    }
    if let Some(day) = &draft.repeats {
        let code = match side {
            AccountSide::Customer => "consequence.receipt-repeated",
            AccountSide::Supplier => "consequence.supplier-repeated",
        };
        correction.explain(effect_message(code, []).with_value("day", day));
    }
    if draft.source.is_none() && draft.returned.is_none() && is_day_doubtful(correction.after(), draft)? {
        correction.explain(effect_message("consequence.receipt-early", []).with_value("day", &draft.day));
    }
    let currency = draft.currency.as_str();
    let allocated = draft.allocated_currency();
    let sums = [
        (
            transferred,
            if draft.source.is_none() { draft.amount } else { 0 },
            currency,
        ),
        ("consequence.receipt-charges", draft.charges, currency),
        ("consequence.supplier-fee", draft.fee.unwrap_or_default(), currency),
        (
            "consequence.receipt-worth",
            draft.worth.as_ref().map_or(0, |worth| worth.amount),
            allocated,
        ),
        ("consequence.exchange-loss", loss, allocated),
        ("consequence.exchange-gain", -loss, allocated),
    ];
    for (code, amount, currency) in sums.into_iter().filter(|(_, amount, _)| *amount > 0) {
        correction.explain(effect_message(code, [("amount", money(amount, currency))]));
    }
    if let Some(day) = &draft.returned {
        correction.explain(effect_message("consequence.receipt-returned", []).with_value("day", day));
    }
    Ok(())
}

/// Reviews the records of a receipt. Its first problem is the error.
pub(super) fn review(workspace: &Workspace, input: CashReceiptInput, corrects: Option<&Correcting>) -> Result<Review> {
    // The user has stated that the money is for no pledged invoice, so the review does not warn of them.
    let is_confirmed = input.not_pledged == Some(true);
    let mut draft = draft(workspace, input, corrects)?;
    if is_confirmed {
        draft.pledged = None;
    }
    if let Some(problem) = draft.problems.first() {
        return Err(problem.clone());
    }
    if draft.side == Some(AccountSide::Supplier) {
        let mut plan = PaymentPlan::begin(workspace, corrects)?;
        explain(&mut plan.correction, &draft)?;
        credits::add_moves(&mut plan, &draft)?;
        supplier::add_parts(&mut plan, &draft)?;
        return plan.review();
    }
    let mut correction = Plan::replacing(workspace, corrects)?;
    let parts = draft.parts(&Hash(node::random()?).to_string())?;
    if parts.iter().any(|part| part.waives > 0) {
        // A waiver closes its invoice, so other payments must come before it.
        corrections::enter_again(&mut correction)?;
    }
    let pending = correction.after().pending();
    let mut changes = Vec::new();
    for part in parts {
        changes.extend(part.into_changes(&pending)?);
    }
    correction.add(changes)?;
    // Two part payments that were recorded apart may have left an invoice open at zero.
    for allocation in draft.allocations.iter().filter(|allocation| allocation.item.open == 0) {
        corrections::close_if_paid(&mut correction, &parse_subject(&allocation.item.subject)?)?;
    }
    if correction.added.is_empty() {
        return Err(ErrorCode::BillingAmount.at("amount"));
    }
    explain(&mut correction, &draft)?;
    correction.review()
}
