//! Compares what an importer owes with one book, after each of many random steps that it takes in all channels at once.

mod answers;
mod book;
mod clerk;
mod draw;
mod link;
mod opening;
mod seller;

use crate::dice::Choice;
use crate::goods::clerk::Clerk as Importer;
use crate::office::{Office, Outcome};
use crate::story::Story;
use crate::{Counts, play_firms, setting};
use book::{Book, PURCHASES, Step};
use clerk::Clerk;

/// Balances are compared after each step, and all else after this many.
const STRIDE: u32 = 6;

fn play(importer: Importer, opening: &[Step], mut story: Story, choices: &[Choice], counts: &mut Counts) -> Outcome {
    let mut clerk = Clerk::new(importer)?;
    let mut book = Book::default();
    let waits = clerk.is_in_alliance() || clerk.setting().has_two_desks;
    let stride = setting("SEALROAD_STRIDE", STRIDE) as usize;
    for choice in choices {
        let drawn = opening
            .get(book.steps)
            .cloned()
            .or_else(|| draw::choose(&book, &clerk.setting(), *choice));
        let Some(step) = drawn.filter(|step| story.takes(step, counts)) else {
            continue;
        };
        clerk.take(&step, &book)?;
        book.apply(&step);
        if clerk.is_in_alliance() {
            clerk.importer.office.wait_until_sent();
        }
        if book.steps.is_multiple_of(stride) {
            story.expect(waits, || answers::compare(&clerk, &book))?;
        } else {
            story.expect(waits, || {
                vec![answers::balances(&clerk.importer.office, &clerk.links(), &book)]
            })?;
        }
    }
    println!("  every file once more, and a restart");
    for step in (0..PURCHASES.len()).map(Step::Mail).chain([Step::Restart]) {
        clerk.take(&step, &book)?;
    }
    story.expect(waits, || answers::compare(&clerk, &book))?;
    story.finish()
}

fn on_two_computers() -> Outcome<Importer> {
    Importer::new(Office::of_two())
}

fn campaign(set_up: fn() -> Outcome<Importer>) {
    play_firms(setting("SEALROAD_FIRMS", 20), 1, |choices, counts| {
        play(set_up()?, &[], Story::new(50, &[]), choices, counts)
    });
}

#[test]
#[ignore = "long: a model on several nodes"]
fn debts_equal_the_model_in_every_channel() {
    play_firms(1, 1, |choices, counts| {
        play(
            Importer::in_alliance()?,
            &opening::steps(),
            Story::new(15, &[]),
            choices,
            counts,
        )
    });
}

#[test]
fn debts_equal_the_model_on_two_computers() {
    let required = [
        "Apart",
        "VoidPayment",
        "BeforeCorrection",
        "Foreign",
        "Discounted",
        "Refund",
    ];
    play_firms(1, 2, |choices, counts| {
        play(on_two_computers()?, &[], Story::new(14, &required), choices, counts)
    });
}

#[test]
#[ignore = "long"]
fn debts_of_many_firms_alone() {
    campaign(|| Importer::new(Office::alone()));
}

#[test]
#[ignore = "long"]
fn debts_of_many_firms_on_two_computers() {
    campaign(on_two_computers);
}

#[test]
#[ignore = "long"]
fn debts_of_many_firms_in_every_channel() {
    campaign(Importer::in_alliance);
}
