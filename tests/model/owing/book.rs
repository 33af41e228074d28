//! What an importer owes one supplier, in cents. It knows no channel, and shares no code with the product.

use crate::calendar::Day;
use std::collections::BTreeMap;

pub type Currency = &'static str;

pub const CURRENCIES: [Currency; 2] = ["EUR", "USD"];
/// The currency of each purchase.
pub const PURCHASES: [Currency; 3] = ["USD", "EUR", "USD"];
pub const PRICE: i64 = 10_000;

#[derive(Clone, Debug)]
pub struct Invoice {
    pub purchase: usize,
    pub pieces: i64,
    /// What it deducts of the purchase's deposit.
    pub deposit: i64,
    /// A deposit that the supplier never books, and that the importer deducts all the same.
    pub overlooked: i64,
    pub day: Day,
    /// Its column of the ageing.
    pub age: usize,
    pub revision: usize,
}

#[derive(Clone, Copy, Debug)]
pub struct Credit {
    pub invoice: usize,
    pub day: Day,
    pub amount: i64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holder {
    Invoice(usize),
    Deposit(usize),
    Account(Currency),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Means {
    Transfer,
    /// From a bank account in the other currency.
    Foreign,
    /// A transfer for one invoice, less this cash discount.
    Discounted(i64),
    /// Money on account, which the last part takes from there.
    Allocated,
    /// It has one negative part.
    Refund,
}

#[derive(Clone, Debug)]
pub struct Payment {
    pub id: usize,
    pub day: Day,
    pub currency: Currency,
    pub means: Means,
    /// What it settles, a cash discount included.
    pub parts: Vec<(Holder, i64)>,
    pub confirmation: Confirmation,
}

/// When the supplier books a payment and says so.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Confirmation {
    /// Before the importer enters it.
    Early,
    Afterwards,
    /// While the importer has entered half of it by mistake, which it then corrects.
    BeforeCorrection,
    NotYet,
}

/// How a supplier's document first reaches an importer that could also get it as a file or record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    Sent,
    TypedFirst,
}

#[derive(Clone, Debug)]
pub enum Step {
    Bill(Invoice, Arrival),
    Revise(usize, Invoice, Arrival),
    Credit(Credit, Arrival),
    Pay(Payment),
    CorrectPayment(Payment),
    VoidPayment(usize),
    ConfirmLate(usize),
    /// The supplier mails the file of a purchase.
    Mail(usize),
    /// One desk pays while the other, which does not know of that, takes the step.
    Apart(Payment, Box<Self>),
    SupplierJoins,
    /// At the other computer, if there is one.
    Restart,
}

#[derive(Clone, Debug, Default)]
pub struct Book {
    pub invoices: Vec<Invoice>,
    pub credits: Vec<Credit>,
    pub payments: BTreeMap<usize, Payment>,
    pub steps: usize,
}

impl Invoice {
    pub const fn total(&self) -> i64 {
        self.pieces * PRICE
    }

    pub const fn set_off(&self) -> i64 {
        self.deposit + self.overlooked
    }

    pub const fn currency(&self) -> Currency {
        PURCHASES[self.purchase]
    }
}

impl Payment {
    pub fn part(&self, holder: Holder) -> i64 {
        self.parts
            .iter()
            .filter(|part| part.0 == holder)
            .map(|part| part.1)
            .sum()
    }

    pub fn total(&self) -> i64 {
        self.parts.iter().map(|part| part.1).sum()
    }

    pub fn is_confirmed(&self) -> bool {
        self.confirmation != Confirmation::NotYet
    }
}

pub fn invoice_number(invoice: usize, revision: usize) -> String {
    if revision == 1 {
        format!("INV-{invoice}")
    } else {
        format!("INV-{invoice}-R{revision}")
    }
}

impl Book {
    pub fn apply(&mut self, step: &Step) {
        self.steps += 1;
        match step {
            Step::Bill(invoice, _) => self.invoices.push(invoice.clone()),
            Step::Revise(at, invoice, _) => self.invoices[*at] = invoice.clone(),
            Step::Credit(credit, _) => self.credits.push(*credit),
            Step::Pay(payment) | Step::CorrectPayment(payment) => {
                self.payments.insert(payment.id, payment.clone());
            }
            Step::VoidPayment(id) => {
                self.payments.remove(id);
            }
            Step::ConfirmLate(id) => self.payments.get_mut(id).unwrap().confirmation = Confirmation::Afterwards,
            Step::Apart(payment, other) => {
                self.payments.insert(payment.id, payment.clone());
                self.apply(other);
            }
            Step::Mail(_) | Step::SupplierJoins | Step::Restart => {}
        }
    }

    /// Two steps a day, from 26 December.
    pub fn today(&self) -> Day {
        (Day::try_from(self.steps).unwrap() / 2 - 6).min(200)
    }

    /// The supplier's own books.
    pub fn confirmed(&self) -> Self {
        let mut book = self.clone();
        book.payments.retain(|_, payment| payment.is_confirmed());
        book.invoices.iter_mut().for_each(|invoice| invoice.overlooked = 0);
        book
    }

    pub fn number(&self, invoice: usize) -> String {
        invoice_number(invoice, self.invoices[invoice].revision)
    }

    pub fn paid(&self, holder: Holder) -> i64 {
        self.payments.values().map(|payment| payment.part(holder)).sum()
    }

    pub fn credited(&self, invoice: usize) -> i64 {
        let credits = self.credits.iter().filter(|credit| credit.invoice == invoice);
        credits.map(|credit| credit.amount).sum()
    }

    pub fn payable(&self, invoice: usize) -> i64 {
        self.invoices[invoice].total() - self.invoices[invoice].set_off() - self.credited(invoice)
    }

    pub fn open(&self, invoice: usize) -> i64 {
        self.payable(invoice) - self.paid(Holder::Invoice(invoice))
    }

    pub fn invoices_in(&self, currency: Currency) -> Vec<usize> {
        Vec::from_iter((0..self.invoices.len()).filter(|at| self.invoices[*at].currency() == currency))
    }

    pub fn unused_deposit(&self, purchase: usize) -> i64 {
        let invoices = self.invoices.iter().filter(|invoice| invoice.purchase == purchase);
        self.paid(Holder::Deposit(purchase)) - invoices.map(Invoice::set_off).sum::<i64>()
    }

    /// What is in the importer's favour counts as not due.
    pub fn ageing(&self, currency: Currency) -> [i64; 5] {
        let mut sums = [0; 5];
        for at in self.invoices_in(currency) {
            let open = self.open(at);
            sums[if open > 0 { self.invoices[at].age } else { 0 }] += open;
        }
        sums
    }

    /// All that was billed before a day, less all that was credited and paid.
    pub fn debt_before(&self, day: Day, currency: Currency) -> i64 {
        let mut entries = Vec::new();
        for invoice in &self.invoices {
            entries.push((invoice.day, invoice.currency(), invoice.total()));
        }
        for credit in &self.credits {
            entries.push((credit.day, self.invoices[credit.invoice].currency(), -credit.amount));
        }
        for payment in self.payments.values() {
            entries.push((payment.day, payment.currency, -payment.total()));
        }
        entries.retain(|entry| entry.0 < day && entry.1 == currency);
        entries.iter().map(|entry| entry.2).sum()
    }

    /// Whether no money is used that is not there.
    pub fn is_sound(&self) -> bool {
        (0..PURCHASES.len()).all(|purchase| self.unused_deposit(purchase) >= 0)
            && CURRENCIES
                .into_iter()
                .all(|currency| self.paid(Holder::Account(currency)) >= 0)
            && (0..self.invoices.len()).all(|at| self.payable(at) > 0 && self.paid(Holder::Invoice(at)) >= 0)
    }
}
