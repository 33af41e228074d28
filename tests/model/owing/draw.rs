//! Turns random numbers into the steps that the book allows.

use super::book::Confirmation::{Afterwards, BeforeCorrection, Early, NotYet};
use super::book::{
    Arrival, Book, CURRENCIES, Credit, Currency, Holder, Invoice, Means, PRICE, PURCHASES, Payment, Step,
};
use crate::dice::{Choice, Dice};

/// Few, so that payments and corrections meet each other.
const MOST_UNPAID: usize = 4;
const JOINS_AFTER: usize = 10;

pub struct Setting {
    pub has_two_desks: bool,
    pub awaits_join: bool,
}

type Draw = fn(&Book, &mut Dice) -> Option<Step>;

const DRAWS: &[(usize, Draw)] = &[
    (7, bill),
    (3, revise),
    (3, credit),
    (3, deposit),
    (8, transfer),
    (1, discounted),
    (4, allocate),
    (3, refund),
    (4, correct_payment),
    (4, confirm_late),
    (2, interrupt),
];

pub fn choose(book: &Book, setting: &Setting, mut choice: Choice) -> Option<Step> {
    let mut dice = Dice::new(choice);
    let is_special = dice.below(3)? == 0;
    if is_special && setting.awaits_join && book.steps >= JOINS_AFTER {
        return Some(Step::SupplierJoins);
    }
    let mut step = dice.weighted(DRAWS)?(book, &mut dice)?;
    if is_special && setting.has_two_desks && !matches!(step, Step::Restart) {
        choice.reverse();
        let mut payment = split_transfer(book, &mut Dice::new(choice))?;
        payment.id += 1;
        step = Step::Apart(payment, Box::new(step));
    }
    let mut next = book.clone();
    next.apply(&step);
    (next.is_sound() && next.confirmed().is_sound() && is_unambiguous(&next)).then_some(step)
}

/// Whether nothing is left to the clerk's choice: which invoice takes a deposit that the supplier has not booked, and
/// whether an overpaid one keeps that and its cash discount.
fn is_unambiguous(book: &Book) -> bool {
    let theirs = book.confirmed();
    book.invoices.iter().enumerate().all(|(at, invoice)| {
        book.unused_deposit(invoice.purchase) == theirs.unused_deposit(invoice.purchase)
            && (book.open(at) >= 0 || (invoice.overlooked == 0 && is_plain(book, at)))
    })
}

/// Whether an invoice has no cash discount or refund, which a change would have to calculate anew.
fn is_plain(book: &Book, invoice: usize) -> bool {
    book.payments.values().all(|payment| {
        payment.part(Holder::Invoice(invoice)) == 0 || !matches!(payment.means, Means::Discounted(_) | Means::Refund)
    })
}

fn arrival(dice: &mut Dice) -> Option<Arrival> {
    dice.among(&[Arrival::Sent, Arrival::TypedFirst])
}

fn bill(book: &Book, dice: &mut Dice) -> Option<Step> {
    let unpaid = (0..book.invoices.len()).filter(|at| book.open(*at) > 0).count();
    let purchase = dice.below(PURCHASES.len()).filter(|_| unpaid < MOST_UNPAID)?;
    let pieces = 10 + dice.up_to(40)?;
    let booked = book.confirmed().unused_deposit(purchase);
    let invoice = Invoice {
        purchase,
        pieces,
        deposit: dice.up_to(booked.min(pieces * PRICE / 2)).unwrap_or(0),
        overlooked: book.unused_deposit(purchase) - booked,
        day: book.today(),
        age: dice.below(5)?,
        revision: 1,
    };
    Some(Step::Bill(invoice, arrival(dice)?))
}

fn revise(book: &Book, dice: &mut Dice) -> Option<Step> {
    let at = dice.such(book.invoices.len(), |at| is_plain(book, at))?;
    let more: i64 = dice.among(&[-3, 0, 4])?;
    let mut invoice = book.invoices[at].clone();
    invoice.pieces += more;
    invoice.age = (invoice.age + 1) % 5;
    invoice.revision += 1;
    // Otherwise the supplier puts the excess on account, and the two firms allocate differently.
    let keeps_payments = book.confirmed().open(at) + more * PRICE >= 0;
    keeps_payments.then_some(Step::Revise(at, invoice, arrival(dice)?))
}

fn credit(book: &Book, dice: &mut Dice) -> Option<Step> {
    let invoice = dice.such(book.invoices.len(), |at| is_plain(book, at))?;
    let credit = Credit {
        invoice,
        day: book.today(),
        amount: dice.up_to(book.payable(invoice) / 4)?,
    };
    Some(Step::Credit(credit, arrival(dice)?))
}

fn new_payment(book: &Book, currency: Currency, means: Means, parts: Vec<(Holder, i64)>) -> Payment {
    Payment {
        id: book.steps,
        day: book.today(),
        currency,
        means,
        parts,
        confirmation: NotYet,
    }
}

/// Whether the supplier can book a payment as the importer has allocated it.
fn can_confirm(book: &Book, payment: &Payment) -> bool {
    let theirs = book.confirmed();
    payment
        .parts
        .iter()
        .all(|&(holder, amount)| match (holder, payment.means) {
            (Holder::Invoice(at), Means::Discounted(_)) => amount == theirs.open(at),
            (Holder::Invoice(at), Means::Refund) => amount >= theirs.open(at),
            (Holder::Invoice(at), _) => amount <= theirs.open(at),
            _ => true,
        })
}

fn pay(book: &Book, dice: &mut Dice, mut payment: Payment) -> Option<Step> {
    payment.confirmation = match payment.means {
        Means::Refund => Afterwards,
        Means::Transfer => dice.among(&[Early, Afterwards, BeforeCorrection, NotYet, NotYet])?,
        _ => dice.among(&[Early, Afterwards, NotYet])?,
    };
    (!payment.is_confirmed() || can_confirm(book, &payment)).then_some(Step::Pay(payment))
}

fn deposit(book: &Book, dice: &mut Dice) -> Option<Step> {
    let purchase = dice.below(PURCHASES.len())?;
    let parts = vec![(Holder::Deposit(purchase), dice.up_to(9 * PRICE)?)];
    pay(
        book,
        dice,
        new_payment(book, PURCHASES[purchase], Means::Transfer, parts),
    )
}

/// Pays up to three invoices in full or in part, and may leave a rest on account.
fn split_transfer(book: &Book, dice: &mut Dice) -> Option<Payment> {
    let currency = dice.among(&PURCHASES)?;
    let mut unpaid = book.invoices_in(currency);
    unpaid.retain(|at| book.open(*at) > 0);
    let first = dice.below(unpaid.len())?;
    unpaid.rotate_left(first);
    let mut parts = Vec::new();
    for at in unpaid.into_iter().take(1 + dice.below(3)?) {
        parts.push((Holder::Invoice(at), dice.up_to(book.open(at))?));
    }
    let variant = dice.below(4)?;
    parts.extend((variant < 2).then_some((Holder::Account(currency), 45_678)));
    let means = if variant == 3 { Means::Foreign } else { Means::Transfer };
    Some(new_payment(book, currency, means, parts))
}

fn transfer(book: &Book, dice: &mut Dice) -> Option<Step> {
    let payment = split_transfer(book, dice)?;
    pay(book, dice, payment)
}

fn discounted(book: &Book, dice: &mut Dice) -> Option<Step> {
    let at = dice.such(book.invoices.len(), |at| book.open(at) > PRICE)?;
    let means = Means::Discounted(book.open(at) / 50);
    let parts = vec![(Holder::Invoice(at), book.open(at))];
    pay(
        book,
        dice,
        new_payment(book, book.invoices[at].currency(), means, parts),
    )
}

fn allocate(book: &Book, dice: &mut Dice) -> Option<Step> {
    let at = dice.such(book.invoices.len(), |at| book.open(at) > 0)?;
    let currency = book.invoices[at].currency();
    let amount = dice.up_to(book.open(at).min(book.paid(Holder::Account(currency))))?;
    let parts = vec![(Holder::Invoice(at), amount), (Holder::Account(currency), -amount)];
    pay(book, dice, new_payment(book, currency, Means::Allocated, parts))
}

fn refund(book: &Book, dice: &mut Dice) -> Option<Step> {
    let currency = dice.among(&CURRENCIES)?;
    let overpaid = book.invoices_in(currency).into_iter().find(|at| book.open(*at) < 0);
    let holder = overpaid.map_or(Holder::Account(currency), Holder::Invoice);
    let most = overpaid.map_or(book.paid(holder), |at| -book.open(at));
    let parts = vec![(holder, -dice.up_to(most)?)];
    pay(book, dice, new_payment(book, currency, Means::Refund, parts))
}

fn unconfirmed<'a>(book: &'a Book, dice: &mut Dice) -> Option<&'a Payment> {
    dice.among(&Vec::from_iter(
        book.payments.values().filter(|payment| !payment.is_confirmed()),
    ))
}

fn correct_payment(book: &Book, dice: &mut Dice) -> Option<Step> {
    let wrong = unconfirmed(book, dice)?;
    if wrong.means == Means::Allocated || dice.below(3)? == 0 {
        return Some(Step::VoidPayment(wrong.id));
    }
    let mut without = book.clone();
    without.payments.remove(&wrong.id);
    let mut right = split_transfer(&without, dice)?;
    right.id = wrong.id;
    Some(Step::CorrectPayment(right))
}

fn confirm_late(book: &Book, dice: &mut Dice) -> Option<Step> {
    let payment = unconfirmed(book, dice)?;
    can_confirm(book, payment).then_some(Step::ConfirmLate(payment.id))
}

fn interrupt(book: &Book, dice: &mut Dice) -> Option<Step> {
    let purchase = book.invoices[dice.below(book.invoices.len())?].purchase;
    Some(if dice.below(3)? == 0 {
        Step::Restart
    } else {
        Step::Mail(purchase)
    })
}
