//! Compares an importer that also resells and runs a shop with a book of goods, after each of many random steps.

mod answers;
pub mod book;
mod buying;
mod cases;
pub mod clerk;
mod draw;
pub mod forms;
mod late_receipts;
mod leaving;
mod shop;
mod steps;

use crate::dice::Choice;
use crate::office::{Office, Outcome};
use crate::{Counts, count_step, play_firms, setting};
use book::{Book, Channel};
use clerk::Clerk;
use steps::Step;

const STEPS_PER_FIRM: usize = 35;

/// The delivery of whose goods a step says something.
fn delivery_of(step: &Step, book: &Book) -> Option<usize> {
    match step {
        Step::Dispatch(..) => Some(book.deliveries.len() - 1),
        Step::Receive(receipt) | Step::CorrectReceipt(receipt) => Some(receipt.delivery),
        Step::VoidReceipt(delivery) | Step::LateFile(delivery) => Some(*delivery),
        _ => None,
    }
}

/// Other computers' records and sealed details arrive a moment later.
fn expect(clerk: &Clerk, check: impl Fn() -> Outcome) -> Outcome {
    if clerk.suppliers.contains_key(&Channel::Member) {
        clerk.office.wait_until_sent();
    } else if !clerk.office.is_shared() {
        return check();
    }
    test_support::poll(check);
    Ok(())
}

fn play(mut clerk: Clerk, choices: &[Choice], counts: &mut Counts) -> Outcome {
    let stride = setting("SEALROAD_STRIDE", 1) as usize;
    let mut book = Book::default();
    let mut taken = 0;
    println!("a new firm");
    for choice in choices {
        let Some(step) = draw::choose(&book, &clerk.setting(), *choice) else {
            continue;
        };
        println!("  {step:?}");
        count_step(counts, &format!("{step:?}"));
        book.apply(&step);
        clerk.take(&step, &book)?;
        taken += 1;
        expect(&clerk, || {
            if let Some(delivery) = delivery_of(&step, &book) {
                answers::customs(&clerk, &book, delivery)?;
            }
            if taken % stride == 0 {
                answers::compare(&clerk, &book)
            } else {
                Ok(())
            }
        })?;
        if taken == STEPS_PER_FIRM {
            break;
        }
    }
    clerk.take(&Step::Restart, &book)?;
    expect(&clerk, || answers::compare(&clerk, &book))
}

/// The default seeds together take every kind of step.
fn run(set_up: fn() -> Outcome<Clerk>, default_seed: u32, required: &[&str]) {
    let counts = play_firms(setting("SEALROAD_FIRMS", 1), default_seed, |choices, counts| {
        play(set_up()?, choices, counts)
    });
    let is_default_seed = std::env::var_os("SEALROAD_SEED").is_none();
    for step in required.iter().filter(|_| is_default_seed) {
        assert!(counts.contains_key(*step), "this seed never tries {step}");
    }
}

#[test]
fn goods_equal_the_model_alone() {
    run(
        || Clerk::new(Office::alone()),
        6,
        &[
            "LateFile",
            "CorrectReceipt",
            "VoidReceipt",
            "Renumber",
            "SupplierRecall",
        ],
    );
}

#[test]
fn goods_equal_the_model_on_two_computers() {
    run(
        || Clerk::new(Office::of_two()),
        544,
        &["TwoDesks", "NameLot", "TakeBack", "Restart"],
    );
}

#[test]
fn goods_equal_the_model_in_every_channel() {
    run(
        Clerk::in_alliance,
        98,
        &[
            "SupplierJoins",
            "SendBack",
            "Count",
            "Process",
            "SentAhead",
            "ParcelBack",
        ],
    );
}
