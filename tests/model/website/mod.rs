//! Compares a shop's website with one book, after each of many random changes, outages and restarts.

mod answers;
mod book;
mod clerk;

use crate::dice::Choice;
use crate::office::Outcome;
use crate::story::Story;
use crate::{Counts, play_firms, setting};
use book::{Book, Step};
use clerk::Clerk;

/// Each kind of change must outlast a restart during an outage, whatever the seed draws.
const OPENING: [Step; 13] = [
    Step::Label { lot: 0 },
    Step::Ship { lot: 2 },
    Step::Ship { lot: 1 },
    Step::Repack { parcel: 0, lot: 0 },
    Step::Foreign { file: 0 },
    Step::Outage,
    Step::Erase { parcel: 1 },
    Step::Recall { lot: 0 },
    Step::Status { parcel: 0 },
    Step::Restart,
    Step::Recovery,
    Step::Status { parcel: 0 },
    Step::Return { parcel: 0 },
];

fn take(clerk: &mut Clerk, book: &mut Book, step: Step) -> Outcome {
    book.apply(step);
    clerk.take(step, book)?;
    answers::compare(clerk, book).map_err(|difference| format!("after {step:?}: {difference}"))
}

fn play(mut story: Story, choices: &[Choice], counts: &mut Counts) -> Outcome {
    let mut book = Book::default();
    let mut clerk = Clerk::new()?;
    for step in OPENING {
        take(&mut clerk, &mut book, step)?;
    }
    for choice in choices {
        if let Some(step) = book.choose(*choice).filter(|step| story.takes(step, counts)) {
            take(&mut clerk, &mut book, step)?;
        }
    }
    take(&mut clerk, &mut book, Step::Recovery)?;
    answers::expect_no_upload(&clerk)?;
    story.finish()
}

#[test]
fn the_website_equals_the_model_after_every_step() {
    play_firms(1, 1, |choices, counts| {
        play(Story::new(20, &["Release"]), choices, counts)
    });
}

#[test]
#[ignore = "long"]
fn websites_of_many_firms_equal_the_model() {
    let firms = setting("SEALROAD_FIRMS", 20);
    play_firms(firms, 2, |choices, counts| play(Story::new(80, &[]), choices, counts));
}
