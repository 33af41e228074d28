//! Two stories in which a late receipt of two lots meets a count of only one.

use super::book::{Channel, Delivery, Load, Lot, Purchase, TODAY};
use super::game::Game;
use super::steps::{FIRST_ARRIVAL, Receipt, ReceiptLine, Step};

/// Twenty pieces of each of these lots, of which the last is new.
fn delivery(delivery: usize, lots: &[usize], is_in_count: bool) -> [Step; 2] {
    let new = Lot {
        supplier: Some(Channel::Typed),
        ..Lot::default()
    };
    let loads = Vec::from_iter(lots.iter().map(|&lot| Load { lot, pieces: 20 }));
    let lines = Vec::from_iter(lots.iter().map(|&lot| ReceiptLine {
        lot,
        accepted: 20,
        rejected: 0,
    }));
    [
        Step::Dispatch(
            vec![new],
            Delivery {
                purchase: 0,
                loads,
                is_file_late: false,
            },
        ),
        Step::Receive(Receipt {
            delivery,
            day: FIRST_ARRIVAL,
            lines,
            is_in_count,
        }),
    ]
}

/// Lot 0 is counted with a surplus before the second receipt is entered.
fn compare_after(found: i64, is_in_count: bool, last: Option<Step>) {
    let mut steps = vec![Step::Order(Purchase {
        channel: Channel::Typed,
        product: 0,
        cents: 800,
    })];
    steps.extend(delivery(0, &[0], false));
    steps.push(Step::Count {
        lot: 0,
        day: TODAY,
        found,
    });
    steps.extend(delivery(1, &[0, 1], is_in_count));
    steps.extend(last);
    let (first, last) = steps.split_at(steps.len() - 1);
    Game::after(first).unwrap().finish(last).unwrap();
}

#[test]
fn a_surplus_that_its_own_lot_explains_leaves_the_other_lot_alone() {
    compare_after(40, true, None);
}

#[test]
fn a_lot_that_a_count_did_not_include_can_be_counted_for_an_earlier_day() {
    compare_after(
        60,
        false,
        Some(Step::Count {
            lot: 1,
            day: -10,
            found: 19,
        }),
    );
}
