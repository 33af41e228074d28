//! Compares the product with a small model of a firm's books, after each of many random steps and corrections.

#![cfg(test)]

mod alliance;
mod answers;
mod board;
mod books;
mod calendar;
mod clerk;
mod crediting;
mod declared_parcels;
mod dice;
mod ending;
mod financing;
mod goods;
mod identity;
mod office;
mod owing;
mod readdressing;
mod restoring;
mod scoring;
mod split_orders;
mod steps;
mod story;
mod time_zone;
mod turns;
mod website;

use books::Books;
use clerk::Clerk;
use dice::Choice;
use office::{Office, Outcome};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use steps::Step;

/// The steps of one firm.
const STEPS_PER_FIRM: usize = 50;
/// The deals that a firm has finished before it joins an alliance.
const FINISHED_DEALS: usize = 2;

/// How often each kind of step was taken.
type Counts = BTreeMap<String, usize>;

fn count_step(counts: &mut Counts, step: &str) {
    let name = step.chars().take_while(char::is_ascii_alphabetic).collect();
    *counts.entry(name).or_default() += 1;
}

fn setting(name: &str, default: u32) -> u32 {
    std::env::var(name).map_or(default, |value| value.parse().unwrap())
}

/// Plays one firm, and counts its steps by name. A step that the model allows and the product refuses fails too.
/// With `dice`, the firm applies to an alliance at the step that they choose, and is admitted three steps later.
fn play(office: Office, dice: Option<u64>, choices: &[Choice], counts: &mut Counts) -> Result<(), String> {
    let mut clerk = Clerk::new(office)?;
    let mut books = Books::default();
    let mut story = Vec::new();
    let stride = setting("SEALROAD_STRIDE", 1) as usize;
    let applies_at = dice.map(|dice| 5 + dice as usize % (STEPS_PER_FIRM - 10));
    let mut operator = None;
    for _ in 0..FINISHED_DEALS * usize::from(dice.is_some()) {
        for (step, next) in steps::finished_deal(books.clone()) {
            books = next;
            clerk.take(&step, &books)?;
        }
    }
    for choice in choices {
        let Some((step, next)) = steps::choose(&books, *choice) else {
            continue;
        };
        // Between application and admission they may be reopened.
        if applies_at.is_some_and(|at| story.len() < at) && !steps::are_finished(&next, FINISHED_DEALS) {
            continue;
        }
        // The main computer has the first turn.
        if story.is_empty() && clerk.office.is_shared() {
            clerk.office.start_in_a_wrong_year()?;
            clerk.office.work_in_a_wrong_week()?;
        }
        let text = format!("{step:?}");
        count_step(counts, &text);
        story.push(text);
        books = next;
        let outcome = clerk.take(&step, &books).and_then(|()| match step {
            _ if applies_at == Some(story.len()) => {
                alliance::apply(&clerk.office, dice).map(|new| operator = Some(new))
            }
            _ if applies_at.is_some_and(|at| at + 3 <= story.len()) => {
                if let Some((operator, dice)) = operator.take().zip(dice) {
                    alliance::admit(operator, &mut clerk, dice)?;
                    *counts.entry("Join".to_owned()).or_default() += 1;
                    *counts.entry("Archived".to_owned()).or_default() += alliance::archived_deals(&clerk.office)?;
                }
                clerk.office.wait_until_sent();
                // The views follow a confirmation a moment later.
                test_support::poll(|| answers::compare(&clerk.office, &books, &clerk.invoices));
                Ok(())
            }
            // A merge counts once it is confirmed.
            Step::Restart | Step::Restore | Step::Merge if clerk.office.is_shared() => clerk
                .office
                .hand_over(|office| answers::compare(office, &books, &clerk.invoices)),
            _ if story.len() == STEPS_PER_FIRM / 2 && dice.is_none() && !clerk.office.is_shared() => {
                clerk.office.take_over()?;
                count_step(counts, "Takeover");
                answers::compare(&clerk.office, &books, &clerk.invoices)
            }
            _ if story.len() % stride != 0 => Ok(()),
            _ => answers::compare(&clerk.office, &books, &clerk.invoices),
        });
        outcome.map_err(|difference| format!("{difference}\nafter\n  {}", story.join("\n  ")))?;
        if story.len() == STEPS_PER_FIRM {
            break;
        }
    }
    clerk.office.restore()?;
    answers::compare(&clerk.office, &books, &clerk.invoices)
}

fn run(firms: u32, set_up: fn() -> Office, joins: bool) -> Counts {
    play_firms(firms, 1, |choices, counts| {
        let dice = joins.then(|| BuildHasherDefault::<DefaultHasher>::default().hash_one(format!("{choices:?}")));
        play(set_up(), dice, choices, counts)
    })
}

/// Plays each firm with choices of its own.
fn play_firms(firms: u32, default_seed: u32, play: impl Fn(&[Choice], &mut Counts) -> Outcome) -> Counts {
    let seed = setting("SEALROAD_SEED", default_seed);
    let counts = RefCell::default();
    let mut runner = TestRunner::new(Config {
        cases: firms,
        rng_seed: RngSeed::Fixed(seed.into()),
        max_shrink_iters: setting("SEALROAD_SHRINK", 0),
        failure_persistence: None,
        ..Config::default()
    });
    // Many choices do not apply to the books as they are. A choice shrinks to nothing.
    let choices = prop::collection::vec(
        prop::option::weighted(0.99, any::<Choice>().no_shrink()),
        10 * STEPS_PER_FIRM.max(setting("SEALROAD_STEPS", 0) as usize),
    );
    let outcome = runner.run(&choices, |choices| {
        let choices = Vec::from_iter(choices.into_iter().flatten());
        play(&choices, &mut counts.borrow_mut()).map_err(TestCaseError::fail)
    });
    let counts = counts.into_inner();
    println!("seed {seed}: {} steps, {counts:?}", counts.values().sum::<usize>());
    match outcome {
        Err(proptest::test_runner::TestError::Fail(reason, _)) => panic!("{reason}"),
        other => other.unwrap(),
    }
    counts
}

#[test]
fn books_equal_the_model_after_every_step() {
    let counts = run(2, Office::alone, false);
    assert_eq!(counts["Takeover"], 2);
    for correction in ["Repack", "Reprice", "Reallocate", "CancelShipment", "VoidReceipt"] {
        assert!(counts.contains_key(correction), "this seed never tries {correction}");
    }
}

#[test]
fn books_equal_the_model_on_two_computers_that_work_apart() {
    let with_sales = || Office::with_colleague("sales");
    assert!(run(1, with_sales, false).contains_key("Restart"));
}

#[test]
#[ignore = "long"]
fn books_equal_the_model_for_many_firms() {
    run(setting("SEALROAD_FIRMS", 2_000), Office::alone, false);
}

#[test]
#[ignore = "long: a model on several nodes"]
fn books_equal_the_model_after_a_join() {
    alliance::serve_if_child();
    assert!(run(1, Office::alone, true)["Archived"] > 0);
}

#[test]
#[ignore = "long"]
fn books_equal_the_model_after_many_joins() {
    assert!(run(setting("SEALROAD_FIRMS", 100), Office::alone, true).contains_key("Join"));
}
