//! Draws the orders. Each way of paying occurs once; the seed chooses its delivery, days and amounts.

use super::book::{DEADLINE, DUE, Day, ORDERED, Order, Step};
use crate::dice::{Choice, Dice};
use std::ops::RangeInclusive;

/// The days on which the firms work. A desktop must not be off for 30 days.
pub const WORKING_DAYS: [Day; 4] = [0, 24, 48, 72];
const START: Day = WORKING_DAYS[0];
const EARLY: Day = WORKING_DAYS[1];
const LATER: Day = WORKING_DAYS[2];
const LAST: Day = WORKING_DAYS[3];
/// One more than a single record holds.
const MANY_LINES: usize = 21;

/// Steps, each with the day on which it is taken.
type Steps = Vec<(Day, Step)>;

pub struct Plan {
    pub order: Order,
    pub steps: Steps,
}

#[derive(Clone, Copy, Debug)]
pub enum Delivery {
    Punctual,
    Late,
    PartsInTime,
    RestLate,
    Short,
    ClosedShort,
    Never,
    /// All that was ordered in sum, with too much of the first line and too little of the last.
    Uneven,
}

#[derive(Clone, Copy, Debug)]
pub enum Payment {
    Punctual,
    WithinGrace,
    UnreportedLate,
    ReportedLate,
    BookedLate,
    ReportedOnly,
    Part,
    RestLate,
    BookedOutOfOrder,
    RestWaived,
    BookedLateAndWaived,
    AllWaived,
    RestCredited,
    AllCredited,
    OnAccount,
    Returned,
    LenderInTime,
    LenderLate,
    LenderUnpaid,
    Ignored,
    Denied,
    IgnoredAndLate,
    IgnoredAndReported,
}

const DELIVERIES: [Delivery; 7] = {
    use Delivery::{ClosedShort, Late, Never, PartsInTime, Punctual, RestLate, Short};
    [Punctual, Late, PartsInTime, RestLate, Short, ClosedShort, Never]
};

const PAYMENTS: [Payment; 23] = [
    Payment::Punctual,
    Payment::WithinGrace,
    Payment::UnreportedLate,
    Payment::ReportedLate,
    Payment::BookedLate,
    Payment::ReportedOnly,
    Payment::Part,
    Payment::RestLate,
    Payment::BookedOutOfOrder,
    Payment::RestWaived,
    Payment::BookedLateAndWaived,
    Payment::RestCredited,
    Payment::AllCredited,
    Payment::OnAccount,
    Payment::Returned,
    Payment::LenderInTime,
    Payment::LenderLate,
    Payment::LenderUnpaid,
    Payment::Ignored,
    Payment::Denied,
    Payment::IgnoredAndLate,
    Payment::IgnoredAndReported,
    Payment::AllWaived,
];

fn within(dice: &mut Dice, range: RangeInclusive<i64>) -> i64 {
    dice.among(&Vec::from_iter(range)).unwrap()
}

fn delivery_steps(delivery: Delivery, lines: usize, dice: &mut Dice) -> Steps {
    let first = within(dice, 2..=DEADLINE - 1);
    let late = within(dice, DEADLINE + 1..=LATER - 1);
    let part = within(dice, 1..=ORDERED - 1);
    let arrival =
        |today: Day, day: Day, pieces: Vec<i64>| vec![(today, Step::Ship(day)), (today, Step::Count(day, pieces))];
    let each = |today: Day, day: Day, pieces: i64| arrival(today, day, vec![pieces; lines]);
    match delivery {
        Delivery::Punctual => each(EARLY, first, ORDERED),
        Delivery::Late => each(LATER, late, ORDERED),
        Delivery::PartsInTime => [each(EARLY, first, part), each(EARLY, DEADLINE, ORDERED - part)].concat(),
        Delivery::RestLate => [each(EARLY, first, part), each(LATER, late, ORDERED - part)].concat(),
        Delivery::Short => each(EARLY, first, part),
        Delivery::ClosedShort => {
            let closing = vec![(EARLY, Step::OfferToClose), (EARLY, Step::Close)];
            [each(EARLY, first, part), closing].concat()
        }
        Delivery::Never => Vec::new(),
        Delivery::Uneven => {
            let mut pieces = vec![ORDERED; lines];
            pieces[0] += part;
            pieces[lines - 1] -= part;
            arrival(EARLY, first, pieces)
        }
    }
}

fn payment_steps(payment: Payment, all: i64, dice: &mut Dice) -> Steps {
    use Step::{Allocate, Book, BookOnAccount, Credit, Pledge, Report, Return, Waive};
    let early = within(dice, 1..=EARLY);
    let soon = within(dice, DUE + 1..=DUE + 5);
    let late = within(dice, DUE + 6..=LATER);
    let part = within(dice, 1..=all - 1);
    let rest = all - part;
    let mut steps = match payment {
        Payment::Punctual => vec![(EARLY, Book(early, all))],
        Payment::WithinGrace => vec![(LATER, Book(soon, all))],
        Payment::UnreportedLate | Payment::IgnoredAndLate => vec![(LATER, Book(late, all))],
        Payment::ReportedLate => vec![(LATER, Report(all)), (LATER, Book(LATER, all))],
        Payment::BookedLate => vec![(EARLY, Report(all)), (LAST, Book(late, all))],
        Payment::ReportedOnly => vec![(EARLY, Report(all))],
        Payment::Part => vec![(EARLY, Book(early, part))],
        Payment::RestLate => vec![(EARLY, Book(early, part)), (LAST, Book(late, rest))],
        Payment::BookedOutOfOrder => vec![(LATER, Book(late, part)), (LATER, Book(early, rest))],
        Payment::RestWaived => vec![(EARLY, Book(early, part)), (LATER, Waive { is_by_script: false })],
        Payment::BookedLateAndWaived => vec![
            (EARLY, Report(part)),
            (LAST, Book(late, part)),
            (LAST, Waive { is_by_script: true }),
        ],
        Payment::AllWaived => vec![(LATER, Waive { is_by_script: false })],
        Payment::RestCredited => vec![(EARLY, Book(early, part)), (LATER, Credit)],
        Payment::AllCredited => vec![(LATER, Credit)],
        Payment::OnAccount => vec![(EARLY, BookOnAccount(early)), (LAST, Allocate(early))],
        Payment::Returned => vec![(EARLY, Book(early, all)), (LATER, Return(soon))],
        Payment::LenderInTime => vec![(START, Pledge), (LATER, Book(early, all))],
        Payment::LenderLate => vec![(START, Pledge), (LATER, Book(late, part)), (LATER, Book(early, rest))],
        Payment::LenderUnpaid => vec![(START, Pledge)],
        Payment::Ignored | Payment::Denied => Vec::new(),
        Payment::IgnoredAndReported => vec![(EARLY, Report(all)), (EARLY, Book(EARLY, all))],
    };
    if !matches!(
        payment,
        Payment::Ignored | Payment::IgnoredAndLate | Payment::IgnoredAndReported
    ) {
        let is_owed = !matches!(payment, Payment::Denied);
        steps.insert(0, (START, Step::Answer { is_owed }));
    }
    steps
}

pub fn plan(order: Order, delivery: Delivery, payment: Payment, dice: &mut Dice) -> Plan {
    let agreeing = [
        Step::Order,
        Step::AcceptOrder,
        Step::OfferContract,
        Step::AcceptContract,
        Step::Invoice,
    ];
    let quoting = order.is_quoted.then_some(Step::Quote);
    let mut steps = Steps::from_iter(quoting.into_iter().chain(agreeing).map(|step| (START, step)));
    steps.extend(delivery_steps(delivery, order.received.len(), dice));
    steps.extend(payment_steps(payment, order.amount(), dice));
    Plan { order, steps }
}

/// Three orders are large, two of them on a quotation.
pub fn plans(choices: &[Choice]) -> Vec<Plan> {
    let mut drawn = Vec::from_iter(PAYMENTS.into_iter().zip(choices));
    drawn.sort_by_key(|(_, choice)| choice.last());
    let plan_of = |(at, (payment, choice)): (usize, (Payment, &Choice))| {
        let (order, delivery) = match at {
            0 => (Order::new(MANY_LINES, false), Delivery::Uneven),
            1 => (Order::new(MANY_LINES, true), Delivery::RestLate),
            2 => (Order::new(MANY_LINES, true), Delivery::Punctual),
            3 => (Order::new(2, true), Delivery::Uneven),
            _ => (Order::new(1, false), DELIVERIES[at % DELIVERIES.len()]),
        };
        println!("  N{at}: {delivery:?}, {payment:?}");
        plan(order, delivery, payment, &mut Dice::new(*choice))
    };
    drawn.into_iter().enumerate().map(plan_of).collect()
}
