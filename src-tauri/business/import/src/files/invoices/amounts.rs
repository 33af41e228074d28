//! Reads what an invoice comes to and what is paid of it, from one row or several. A list may give any of the amount,
//! what is credited, a deposit, what is paid, the open `balance` and a status. What it leaves out is derived from the
//! rest, and figures that contradict each other are refused.

use crate::files::documents::context::Context;
use crate::files::rows::group::RowGroup;
use crate::files::rows::money;
use crate::files::rows::parser::RowParser;
use chrono::NaiveDate;
use formats::answers::Question;
use formats::columns::keywords::{is_word, is_yes};
use formats::fields::TaxBasis;
use systems::shared::money::minor_digits;

const MONEY_FIELDS: [&str; 5] = ["amount", "credited", "deposit", "paid", "balance"];
/// Beside these, the other amounts are in the currency of the firm's books.
const FOREIGN_FIELDS: [&str; 2] = ["foreign_amount", "foreign_balance"];
/// Statuses as spelling keys.
const UNPAID_WORDS: &str = "open unpaid notpaid overdue due outstanding awaitingpayment offen unbezahlt fallig uberfallig gemahnt \
    未收款 未收 未付款 未付 待收款 待付款 逾期 已逾期";
/// Statuses that say only that the invoice was issued, and leave it to the other cells whether it is paid.
const ISSUED_WORDS: &str = "sent posted";

/// What the status and the day of payment of a row say.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Settlement {
    Paid,
    Unpaid,
    Unknown,
}

/// Sums of an invoice's rows in minor units. Lists write what they deduct with either sign; here it has none.
#[derive(Clone, Copy)]
struct Sums {
    amount: Option<i128>,
    credited: i128,
    deposit: i128,
    paid: Option<i128>,
    balance: Option<i128>,
}

pub(super) struct Amounts {
    /// Of a credit note, only what is still open.
    pub(super) total: i64,
    pub(super) paid: i64,
    /// The last day on which some of it was paid, if the list says.
    pub(super) paid_on: Option<NaiveDate>,
    /// For each row, whether it says that nothing of it is open.
    pub(super) settled_rows: Vec<bool>,
    /// For each row, what its own cells leave open. Tax and payments in other rows are not in it.
    pub(super) open_rows: Vec<i128>,
}

/// The fields that are in the invoice's currency.
pub(super) fn currency_fields(group: &RowGroup<'_>) -> &'static [&'static str] {
    let texts = group
        .rows
        .iter()
        .flat_map(|row| FOREIGN_FIELDS.map(|field| row.text(field)));
    let is_foreign = texts
        .flatten()
        .any(|text| text.contains(|digit| matches!(digit, '1'..='9')));
    if is_foreign { &FOREIGN_FIELDS } else { &MONEY_FIELDS }
}

/// A cell's amount in minor units. Extra decimals are normal in a calculated cell, but in a text cell they suggest a
/// misread separator and get a warning.
fn signed_amount(row: &mut RowParser<'_>, field: &'static str, currency: &str) -> Option<i128> {
    let text = row.text(field)?;
    // The accounting format shows zero as a dash.
    if matches!(text.as_str(), "-" | "–" | "—") {
        return Some(0);
    }
    let (amount, is_rounded) = row.parse_money(field, currency, minor_digits(currency))?;
    if is_rounded && !row.cell(field)?.is_numeric {
        row.warn(field, &text, "import.amount-rounded");
    }
    Some(i128::from(if row.negative.contains(field) { -amount } else { amount }))
}

fn of_each_row(group: &mut RowGroup<'_>, field: &'static str, currency: &str) -> Vec<Option<i128>> {
    group
        .rows
        .iter_mut()
        .map(|row| signed_amount(row, field, currency))
        .collect()
}

fn sum(amounts: &[Option<i128>]) -> Option<i128> {
    amounts.iter().flatten().copied().reduce(|sum, amount| sum + amount)
}

/// A line with `n/a` for its amount would count as free.
fn refuse_unknown_lines(group: &mut RowGroup<'_>, amounts: &[Option<i128>]) {
    if sum(amounts).is_none() || group.has_errors() {
        return;
    }
    for (row, amount) in group.rows.iter_mut().zip(amounts) {
        if let (Some(text), None) = (row.text("amount"), amount) {
            row.add_error("amount", &text, "import.bad-number");
        }
    }
}

/// `amount × part / whole`, with the sign of `amount`.
fn share(amount: i128, part: i128, whole: i128) -> Option<i128> {
    money::fraction(amount.abs(), part.abs(), whole.abs()).map(|share| i128::from(share) * amount.signum())
}

/// The tax of a row, with the sign of its amount.
fn tax_of(row: &mut RowParser<'_>, currency: &str, amount: Option<i128>) -> Option<i128> {
    let stated = row.given_text("tax").filter(|_| row.column("tax").contains('%'));
    match row.shown_percent("tax").or_else(|| money::millionths(&stated?)) {
        Some(percent) => share(amount?, percent.into(), (100 * money::ONE).into()),
        None => signed_amount(row, "tax", currency).map(|tax| match amount {
            Some(..0) => -tax.abs(),
            Some(_) => tax.abs(),
            None => tax,
        }),
    }
}

/// The invoice's amount including tax. Whether the listed amount includes tax is told by its header, by `accounted`
/// (the sum of what is open, credited and paid), or else by the user.
fn with_tax(
    group: &mut RowGroup<'_>,
    currency: &str,
    amounts: &[Option<i128>],
    accounted: Option<i128>,
) -> Option<i128> {
    let amount = sum(amounts)?;
    let row = group.first();
    let is_net = row.tax_basis("amount") == Some(TaxBasis::Net) || row.header_has("amount", "net untaxed 不含税");
    let is_gross = row.tax_basis("amount") == Some(TaxBasis::Gross)
        || (row.header_has("amount", "total gross gesamt brutto rechnungsbetrag 合计")
            && !row.header_has("amount", "subtotal linetotal itemtotal gesamtpreis"));
    if accounted == Some(amount) || (is_gross && !is_net) {
        return Some(amount);
    }
    let rows = group.rows.iter_mut().zip(amounts);
    let tax = sum(&Vec::from_iter(
        rows.map(|(row, amount)| tax_of(row, currency, *amount)),
    ));
    let gross = amount + tax.unwrap_or(0).abs() * amount.signum();
    let row = group.first();
    // A net list without a tax column would understate the debt, so the user must confirm that there is no tax.
    if is_net && tax.is_none() && row.column("tax").is_empty() {
        row.ask_of_column("amount", "tax-missing", &["untaxed"]);
    }
    let is_added = is_net
        || gross == amount
        || accounted == Some(gross)
        || row
            .ask_of_column("amount", "tax-included", &["included", "add"])
            .as_deref()
            == Some("add");
    Some(if is_added { gross } else { amount })
}

/// Whether the column for the day of payment marks the row as paid. A future day is only a planned payment.
fn is_marked_paid(context: &Context<'_>, row: &mut RowParser<'_>) -> bool {
    match row.text("paid_on") {
        Some(text) if is_yes(&text) || is_word(row.sheet, "paid", &text) => true,
        Some(text) if text == "0" || is_word(row.sheet, "no", &text) || money::is_among(UNPAID_WORDS, &text) => false,
        _ => row.parse_day("paid_on").is_some_and(|day| day <= context.today),
    }
}

/// Whether each row is paid. If the list `has_figures` for what is paid or open, a day of payment may belong to a
/// partial payment, and so does not mark the row as paid.
fn settlements(context: &Context<'_>, group: &mut RowGroup<'_>, has_figures: bool) -> Vec<Settlement> {
    // In a list that has only open amounts, a row without a status is not known to be unpaid.
    let lists_payments = context.header("paid").is_some()
        || context.header("balance").is_none()
        || group.rows[1..].iter().any(|row| row.cell("credited").is_some());
    let first_due = group.first().text("due_date");
    let mut all: Vec<Settlement> = Vec::new();
    for row in &mut group.rows {
        let is_marked = !has_figures && is_marked_paid(context, row);
        // Without a payment or a due date of its own, a further row shares the first row's state.
        let is_line =
            row.cell("paid_on").is_none() && (row.cell("due_date").is_none() || row.text("due_date") == first_due);
        let own = match row.given_text("status") {
            Some(status) if is_word(row.sheet, "paid", &status) => Settlement::Paid,
            Some(status) if !is_marked && money::is_among(UNPAID_WORDS, &status) => Settlement::Unpaid,
            Some(status) if !money::is_among(ISSUED_WORDS, &status) => Settlement::Unknown,
            _ if is_marked => Settlement::Paid,
            // A row that repeats the head but not its payment may be an open instalment.
            _ if is_line && row.cell("date").is_some() && all.first() == Some(&Settlement::Paid) => Settlement::Unknown,
            _ if is_line && !all.is_empty() => all[0],
            None if !lists_payments => Settlement::Unknown,
            _ => Settlement::Unpaid,
        };
        all.push(own);
    }
    all
}

/// Asks whether the invoice was really overpaid. Unless the user says yes, its figures are refused.
fn confirms_overpayment(group: &RowGroup<'_>) -> bool {
    let row = &group.rows[0];
    let answer = row.answers.ask(Question {
        topic: "overpaid",
        value: &group.id,
        row: Some(row.line),
        choices: &["yes", "no"],
        ..Question::default()
    });
    answer.as_deref() == Some("yes")
}

/// None if a row has an error.
pub(super) fn read(
    context: &Context<'_>,
    group: &mut RowGroup<'_>,
    currency: &str,
    is_credit: bool,
) -> Option<Amounts> {
    let is_foreign = currency_fields(group) == FOREIGN_FIELDS;
    // The plain columns are then in the currency of the books, which the list does not name.
    let is_converted =
        is_foreign && (group.first().cell("amount").is_some() || group.first().cell("foreign_balance").is_some());
    let listed_in = if is_converted { "" } else { currency };
    let [amounts, credited, deposit, paid, balances] = MONEY_FIELDS.map(|field| of_each_row(group, field, listed_in));
    refuse_unknown_lines(group, &amounts);
    let mut sums = Sums {
        amount: None,
        credited: sum(&credited).unwrap_or(0).abs(),
        deposit: sum(&deposit).unwrap_or(0).abs(),
        paid: sum(&paid).map(i128::abs),
        balance: sum(&balances),
    };
    let accounted = sums.balance.map(|balance| balance + sums.credited + sums.received());
    sums.amount = with_tax(group, listed_in, &amounts, accounted);
    let has_figures = sums.balance.is_some() || sums.paid.is_some();
    let states = settlements(context, group, has_figures);
    let is_uniform = states.iter().all(|state| *state == states[0]);
    // If only some rows are marked as paid, their share of the total is what was paid.
    if !is_uniform && !has_figures && !states.contains(&Settlement::Unknown) && !amounts.contains(&None) {
        let settled = amounts
            .iter()
            .zip(&states)
            .filter(|(_, state)| **state == Settlement::Paid);
        sums.paid = share(
            sums.amount?.abs(),
            settled.filter_map(|(amount, _)| *amount).sum(),
            sum(&amounts)?,
        );
    }
    if is_foreign {
        let [amount, balance] = FOREIGN_FIELDS.map(|field| sum(&of_each_row(group, field, currency)));
        sums = sums.in_foreign_currency(amount, balance);
    }
    if group.has_errors() {
        return None;
    }
    if let Some(overpaid) = sums.as_overpaid()
        && !is_credit
        && confirms_overpayment(group)
    {
        sums = overpaid;
    }
    let days = group
        .rows
        .iter_mut()
        .filter_map(|row| row.attempt(|row| row.parse_day("paid_on")));
    let paid_on = days.filter(|day| *day <= context.today).max();
    let is_settled = |row: usize| {
        states[row] == Settlement::Paid
            || balances[row] == Some(0)
            || (paid[row].is_some() && paid[row] == amounts[row])
    };
    let open_of = |row: usize| balances[row].unwrap_or(amounts[row].unwrap_or(0) - paid[row].unwrap_or(0).abs());
    match sums.settle(if is_uniform { states[0] } else { Settlement::Unknown }, is_credit) {
        Ok((total, paid)) => Some(Amounts {
            total,
            paid,
            paid_on,
            settled_rows: (0..states.len()).map(is_settled).collect(),
            open_rows: (0..states.len()).map(open_of).collect(),
        }),
        Err((field, code)) => {
            let row = group.first();
            row.add_error(field, &row.text(field).unwrap_or_default(), code);
            None
        }
    }
}

impl Sums {
    fn received(&self) -> i128 {
        self.paid.unwrap_or(0) + self.deposit
    }

    /// Payments above the amount may be a typing error, unless a negative open amount confirms them.
    fn is_overpaid(&self) -> bool {
        let stated = self.amount.zip(self.balance);
        stated.is_some_and(|(amount, open)| amount > 0 && open < 0 && open == amount - self.credited - self.received())
    }

    /// The completed figures, if a list shows an overpayment only by what is paid or only by what is open.
    fn as_overpaid(self) -> Option<Self> {
        let owed = self.amount? - self.credited - self.deposit;
        let mut completed = self;
        match (self.paid, self.balance) {
            (Some(paid), None) => completed.balance = Some(owed - paid),
            (None, Some(open)) => completed.paid = Some(owed - open),
            _ => return None,
        }
        (owed > 0 && completed.is_overpaid()).then_some(completed)
    }

    /// Takes the amounts in the invoice's currency, and converts the others at the rate that they show.
    fn in_foreign_currency(self, amount: Option<i128>, balance: Option<i128>) -> Self {
        let mut rates = [amount.zip(self.amount), balance.zip(self.balance)]
            .into_iter()
            .flatten();
        let Some((foreign, booked)) = rates.find(|(_, booked)| *booked != 0) else {
            return match balance {
                None => Self { amount, ..self },
                Some(_) => Self {
                    amount,
                    credited: 0,
                    deposit: 0,
                    paid: None,
                    balance,
                },
            };
        };
        let convert = |booked_amount: i128| share(booked_amount, foreign, booked);
        let sign = self.balance.unwrap_or(booked).signum();
        let balance = balance
            .map(|balance| balance.abs() * sign)
            .or_else(|| convert(self.balance?));
        Self {
            amount: amount
                .map(|amount| amount.abs() * booked.signum())
                .or_else(|| convert(self.amount?)),
            credited: convert(self.credited).unwrap_or(0),
            deposit: convert(self.deposit).unwrap_or(0),
            // Payments were booked at the rates of their own days, so the open amount is the better figure.
            paid: self.paid.filter(|_| balance.is_none()).and_then(convert),
            balance,
        }
    }

    /// The total and what is paid of it, or the field and code of an error.
    fn settle(mut self, state: Settlement, is_credit: bool) -> Result<(i64, i64), (&'static str, &'static str)> {
        let deducted = self.credited + self.received();
        // A credit or payment without an invoice amount is entered as a negative amount.
        let is_unallocated = self
            .balance
            .map_or(self.credited > 0, |balance| balance < 0 && balance == -deducted);
        if self.amount.unwrap_or(0) == 0 && is_unallocated {
            self = Self {
                amount: Some(-deducted),
                credited: 0,
                deposit: 0,
                paid: None,
                ..self
            };
        }
        let net = self.amount.map(|amount| amount - self.credited);
        let total = net.or(self.balance.map(|balance| balance + self.received()));
        let total = total.ok_or(("amount", "import.missing"))?;
        let narrow = |amount: i128| i64::try_from(amount).map_err(|_| ("amount", "import.bad-number"));
        if !is_credit && self.is_overpaid() {
            // Of an invoice that is credited in full, only the money to be returned is left.
            return Ok(match total {
                1.. => (narrow(total)?, narrow(self.received())?),
                _ => (narrow(total - self.received())?, 0),
            });
        }
        let left = total - self.received() * total.signum();
        let is_settled = state == Settlement::Paid;
        let open = self
            .balance
            .unwrap_or(if is_settled && self.paid.is_none() { 0 } else { left });
        if self.balance.or(self.paid).is_none() && state == Settlement::Unknown {
            return Err(("balance", "import.balance-needed"));
        }
        if (self.paid.is_some() && open != left) || (is_settled && open > 0) {
            return Err(("balance", "import.balance-differs"));
        }
        if !(total.min(0)..=total.max(0)).contains(&open) {
            let field = if self.balance.is_some() { "balance" } else { "paid" };
            return Err((field, "import.balance-outside"));
        }
        // A credit note is entered with only what is left of it.
        if is_credit || total < 0 {
            return Ok((narrow(-open.abs())?, 0));
        }
        Ok((narrow(total)?, narrow(total - open)?))
    }
}
