//! Turns random numbers into the steps that the model allows, and applies them to it.

use crate::books::{Allocation, Books, Ending, Holder, Invoice, Load, Lot, Order, PRODUCTS, Shipment, Stage};
use crate::dice::{Choice, Dice};

/// What a clerk does. What it does not name is in the books after it.
#[derive(Clone, Debug)]
pub enum Step {
    Make(usize, Lot),
    CorrectLot(usize, Lot),
    VoidLot(usize),
    Count { lot: usize, found: i64 },
    Scrap { lot: usize, pieces: i64 },
    VoidStockEntry(usize),
    Order(usize, Order),
    End(usize, Ending),
    Reopen(usize),
    Ship(usize, Vec<Load>),
    Repack(usize, Vec<Load>),
    CancelShipment(usize),
    Depart(usize),
    Arrive(usize),
    Deliver(usize),
    VoidDelivery(usize),
    Invoice(usize, Invoice),
    Reprice { invoice: usize, price: i64 },
    VoidInvoice(usize),
    Credit { invoice: usize, amount: i64 },
    VoidCredit(usize),
    Print(usize),
    Receive(Receipt),
    Reallocate(Receipt),
    ApplyAccount(Receipt),
    VoidReceipt(usize),
    Merge,
    Restart,
    Restore,
}

#[derive(Clone, Debug)]
pub struct Receipt {
    pub number: usize,
    pub customer: usize,
    pub parts: Vec<(Holder, i64)>,
    pub charges: i64,
}

/// Few lots, orders and shipments, so that corrections meet each other.
const MOST_OF_A_KIND: usize = 5;

type Move = fn(&mut Books, &mut Dice) -> Option<Step>;

/// Each kind of step with its weight.
const MOVES: &[(usize, Move)] = &[
    (4, make),
    (2, correct_lot),
    (4, adjust_stock),
    (5, order),
    (16, ship),
    (8, repack),
    (14, track),
    (16, invoice),
    (16, change_invoice),
    (8, receive),
    (6, correct_receipt),
    (4, apply_account),
    (2, interrupt),
];

/// The step that a choice stands for and the books after it, unless it is impossible now.
pub fn choose(books: &Books, choice: Choice) -> Option<(Step, Books)> {
    let mut next = books.clone();
    let mut dice = Dice::new(choice);
    let step = dice.weighted(MOVES)?(&mut next, &mut dice)?;
    let is_small = next.lots.len().max(next.orders.len()).max(next.shipments.len()) <= MOST_OF_A_KIND;
    (is_small && next.is_sound()).then_some((step, next))
}

/// Sells a new lot whole, and has it delivered and paid. Random steps seldom finish a deal.
pub fn finished_deal(mut books: Books) -> Vec<(Step, Books)> {
    let at = books.lots.len();
    let mut steps = Vec::new();
    let lot = Lot {
        product: at % PRODUCTS,
        made: 20,
        input: None,
        origin: "CN",
        entries: Vec::new(),
    };
    books.lots.push(lot.clone());
    steps.push((Step::Make(at, lot), books.clone()));
    let order = Order {
        customer: at % books.customers(),
        product: at % PRODUCTS,
        charged: 20,
        free: 0,
        price: 10_000,
        discount: 0,
        fee_per_piece: 0,
        vat: 0,
    };
    books.orders.push(order.clone());
    steps.push((Step::Order(at, order), books.clone()));
    let loads = vec![Load {
        order: at,
        lot: at,
        pieces: 20,
    }];
    books.shipments.push(Shipment {
        loads: loads.clone(),
        stage: Stage::Packed,
    });
    steps.push((Step::Ship(at, loads), books.clone()));
    for (stage, step) in [
        (Stage::Departed, Step::Depart(at)),
        (Stage::Arrived, Step::Arrive(at)),
        (Stage::Delivered, Step::Deliver(at)),
    ] {
        books.shipments[at].stage = stage;
        steps.push((step, books.clone()));
    }
    let billed = invoice(&mut books, &mut Dice::new([1; 12])).unwrap();
    steps.push((billed, books.clone()));
    let customer = books.orders[at].customer;
    let parts = vec![(Holder::Invoice(at), books.open(at))];
    steps.push((Step::Receive(book(&mut books, customer, parts, 0, at)), books));
    steps
}

/// Whether the first `count` deals are still as [`finished_deal`] left them.
pub fn are_finished(books: &Books, count: usize) -> bool {
    (0..count).all(|at| {
        let lot = &books.lots[at];
        let invoice = &books.invoices[at];
        let is_sold = lot.origin == "CN" && lot.entries.is_empty() && books.stock(at) == 0 && books.unshipped(at) == 0;
        is_sold
            && matches!(books.shipments[at].stage, Stage::Delivered)
            && !invoice.lines.is_empty()
            && books.open(at) == 0
    })
}

fn standing_lot(books: &Books, dice: &mut Dice) -> Option<usize> {
    dice.such(books.lots.len(), |lot| books.lots[lot].made > 0)
}

fn make(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let input = standing_lot(books, dice).filter(|_| dice.below(2) == Some(0));
    let product = dice.below(PRODUCTS)?;
    let made = dice.up_to(if input.is_some() { 30 } else { 100 })?;
    let lot = Lot {
        product,
        made,
        input,
        origin: "CN",
        entries: Vec::new(),
    };
    books.lots.push(lot.clone());
    Some(Step::Make(books.lots.len() - 1, lot))
}

fn correct_lot(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let at = standing_lot(books, dice)?;
    // A later count of the input would take up the difference, and the books have no times.
    if books.lots[at]
        .input
        .is_some_and(|input| !books.lots[input].entries.is_empty())
    {
        return None;
    }
    let lot = &mut books.lots[at];
    if lot.input.is_some() || dice.below(4)? == 0 {
        (lot.made, lot.entries) = (0, Vec::new());
        return Some(Step::VoidLot(at));
    }
    lot.origin = if lot.origin == "CN" { "VN" } else { "CN" };
    if lot.entries.is_empty() {
        lot.made = dice.up_to(120)?;
    }
    Some(Step::CorrectLot(at, lot.clone()))
}

fn adjust_stock(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let lot = standing_lot(books, dice)?;
    let pieces = dice.up_to(12)?;
    let stock = books.stock(lot);
    let (change, step) = match dice.below(5)? {
        0 => (-pieces, Step::Scrap { lot, pieces }),
        1 => (
            -pieces,
            Step::Count {
                lot,
                found: stock - pieces,
            },
        ),
        // A surplus of processed goods would be a lot of its own.
        2 if books.lots[lot].input.is_none() => (
            pieces,
            Step::Count {
                lot,
                found: stock + pieces,
            },
        ),
        _ => return books.lots[lot].entries.pop().map(|_| Step::VoidStockEntry(lot)),
    };
    books.lots[lot].entries.push(change);
    Some(step)
}

fn order(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let order = Order {
        customer: dice.below(books.customers())?,
        product: books.lots[standing_lot(books, dice)?].product,
        charged: dice.among(&[10, 20, 25, 50])?,
        free: dice.among(&[0, 0, 2])?,
        price: 10_000 * dice.up_to(4)?,
        discount: dice.among(&[0, 3])?,
        fee_per_piece: dice.among(&[0, 0, 10_000])?,
        vat: dice.among(&[0, 0, 13])?,
    };
    books.orders.push(order.clone());
    Some(Step::Order(books.orders.len() - 1, order))
}

fn load(books: &Books, dice: &mut Dice, order: usize) -> Option<Load> {
    let fits = |lot: usize| books.lots[lot].product == books.orders[order].product && books.stock(lot) > 0;
    let lot = dice.such(books.lots.len(), fits)?;
    let pieces = dice.up_to(books.unshipped(order).min(books.stock(lot)))?;
    Some(Load { order, lot, pieces })
}

fn ship(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let orders = &books.orders;
    let count = books.orders.len();
    let first = dice.such(count, |order| books.unshipped(order) > 0)?;
    let goes_along = |other: usize| {
        let other = &orders[other];
        let first = &orders[first];
        other.customer == first.customer && other.product != first.product
    };
    let mut loads = vec![load(books, dice, first)?];
    loads.extend(
        dice.such(count, goes_along)
            .and_then(|second| load(books, dice, second)),
    );
    books.shipments.push(Shipment {
        loads: loads.clone(),
        stage: Stage::Packed,
    });
    Some(Step::Ship(books.shipments.len() - 1, loads))
}

fn repack(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let at = dice.below(books.shipments.len())?;
    let wrong = books.shipments[at].loads.pop()?;
    let right =
        load(books, dice, wrong.order).filter(|right| (right.lot, right.pieces) != (wrong.lot, wrong.pieces))?;
    books.shipments[at].loads.push(right);
    if let Some(invoice) = books.invoice_of(at).filter(|_| right.pieces != wrong.pieces) {
        books.bill(invoice);
        books.release_excess(invoice, books.debtor(invoice)?);
    }
    Some(Step::Repack(at, books.shipments[at].loads.clone()))
}

fn track(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let at = dice.below(books.shipments.len())?;
    let (stage, step) = match books.shipments[at].stage {
        Stage::Cancelled => return None,
        _ if dice.below(16)? == 0 => {
            books.shipments[at].loads.clear();
            books.invoice_of(at).and_then(|invoice| void_invoice(books, invoice));
            (Stage::Cancelled, Step::CancelShipment(at))
        }
        Stage::Packed => (Stage::Departed, Step::Depart(at)),
        Stage::Departed => (Stage::Arrived, Step::Arrive(at)),
        Stage::Arrived => (Stage::Delivered, Step::Deliver(at)),
        Stage::Delivered => (Stage::Arrived, Step::VoidDelivery(at)),
    };
    books.shipments[at].stage = stage;
    Some(step)
}

fn invoice(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let is_unbilled = |at: usize| !books.shipments[at].loads.is_empty() && books.invoice_of(at).is_none();
    let shipment = dice.such(books.shipments.len(), is_unbilled)?;
    let at = books.invoices.len();
    books.invoices.push(Invoice {
        shipment,
        lines: Vec::new(),
        credited: 0,
        is_overdue: dice.below(3)? == 0,
    });
    books.bill(at);
    Some(Step::Invoice(at, books.invoices[at].clone()))
}

fn void_invoice(books: &mut Books, invoice: usize) -> Option<Step> {
    let customer = books.debtor(invoice)?;
    (books.invoices[invoice].lines, books.invoices[invoice].credited) = (Vec::new(), 0);
    books.release_excess(invoice, customer);
    Some(Step::VoidInvoice(invoice))
}

fn change_invoice(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let invoice = dice.below(books.invoices.len())?;
    let customer = books.debtor(invoice)?;
    let lines = books.invoices[invoice].lines.clone();
    match dice.below(8)? {
        0 => void_invoice(books, invoice),
        1 => Some(Step::Print(invoice)),
        2 | 3 if std::mem::take(&mut books.invoices[invoice].credited) > 0 => Some(Step::VoidCredit(invoice)),
        2 | 3 if lines.iter().all(|line| books.orders[line.order].vat == 0) => {
            let amount = dice.up_to(books.open(invoice).min(books.total(invoice) / 2))?;
            books.invoices[invoice].credited = amount;
            Some(Step::Credit { invoice, amount })
        }
        // What share of a deposit another price takes is the clerk's choice.
        4.. if lines.iter().all(|line| books.held(Holder::Order(line.order)) == 0) => {
            let price = Some(10_000 * dice.among(&[1, 2, 3, 5])?).filter(|price| *price != lines[0].price)?;
            books.invoices[invoice].lines[0].price = price;
            books.release_excess(invoice, customer);
            Some(Step::Reprice { invoice, price })
        }
        _ => None,
    }
}

/// Up to three open invoices and orders without an invoice, each with an amount that it can take.
fn allocations(books: &Books, dice: &mut Dice, customer: usize) -> Vec<(Holder, i64)> {
    let invoices = (0..books.invoices.len()).filter(|at| books.debtor(*at) == Some(customer) && books.open(*at) > 0);
    let orders =
        (0..books.orders.len()).filter(|at| books.orders[*at].customer == customer && books.billed(*at).count() == 0);
    let holders = invoices.map(Holder::Invoice).chain(orders.map(Holder::Order)).take(3);
    let mut amount = |holder| match holder {
        Holder::Invoice(invoice) if dice.below(3)? > 0 => dice.up_to(books.open(invoice)),
        Holder::Order(order) if dice.below(3)? == 0 => {
            Some(100 * dice.up_to((books.orders[order].total() - books.held(holder)) / 300)?)
        }
        _ => None,
    };
    holders.filter_map(|holder| Some((holder, amount(holder)?))).collect()
}

fn book(books: &mut Books, customer: usize, parts: Vec<(Holder, i64)>, charges: i64, number: usize) -> Receipt {
    books.receipts = books.receipts.max(number + 1);
    books.money.extend(parts.iter().map(|&(to, amount)| Allocation {
        receipt: number,
        to,
        amount,
    }));
    Receipt {
        number,
        customer,
        parts,
        charges,
    }
}

fn receipt(books: &mut Books, dice: &mut Dice, number: usize) -> Option<Receipt> {
    let customer = dice.below(books.customers())?;
    let (charges, excess) = dice.among(&[(0, None), (3_500, None), (0, Some(50_000)), (3_500, Some(2_000))])?;
    let mut parts = allocations(books, dice, customer);
    parts.first().filter(|(_, amount)| *amount > charges)?;
    parts.extend(excess.map(|excess| (Holder::Account(customer), excess)));
    Some(book(books, customer, parts, charges, number))
}

fn receive(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    receipt(books, dice, books.receipts).map(Step::Receive)
}

fn correct_receipt(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let number = dice.among(&books.money)?.receipt;
    let is_transfer = books.money.iter().any(|part| part.receipt == number && part.amount < 0);
    // The payment that closed an invoice is entered again after the replacement, and so is the newest.
    let closed = (0..books.invoices.len())
        .filter(|at| books.open(*at) == 0)
        .map(Holder::Invoice);
    let reopened = closed.filter(|to| books.money.iter().any(|part| part.to == *to && part.receipt == number));
    let closing = Vec::from_iter(reopened.filter_map(|to| books.money.iter().rfind(|part| part.to == to)));
    let closing = Vec::from_iter(closing.iter().map(|part| (part.to, part.receipt)));
    books.money.retain(|part| part.receipt != number);
    let step = if is_transfer || dice.below(3)? == 0 {
        Some(Step::VoidReceipt(number))
    } else {
        receipt(books, dice, number).map(Step::Reallocate)
    };
    books
        .money
        .sort_by_key(|part| closing.contains(&(part.to, part.receipt)));
    step
}

fn apply_account(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    let customer = dice.below(books.customers())?;
    let invoice = dice.such(books.invoices.len(), |at| books.debtor(at) == Some(customer))?;
    let amount = dice.up_to(books.open(invoice).min(books.held(Holder::Account(customer))))?;
    let parts = vec![(Holder::Invoice(invoice), amount), (Holder::Account(customer), -amount)];
    Some(Step::ApplyAccount(book(books, customer, parts, 0, books.receipts)))
}

fn interrupt(books: &mut Books, dice: &mut Dice) -> Option<Step> {
    books.shipments.first()?;
    match dice.below(4)? {
        0 if !std::mem::replace(&mut books.is_merged, true) => {
            books.orders.iter_mut().for_each(|order| order.customer = 0);
            let on_account = books.money.iter_mut().filter(|part| part.to == Holder::Account(1));
            on_account.for_each(|part| part.to = Holder::Account(0));
            Some(Step::Merge)
        }
        1 => Some(Step::Restore),
        _ => Some(Step::Restart),
    }
}
