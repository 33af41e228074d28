//! Compares a sea forwarder's board with one book, after each of many random reports and bulk actions.

mod answers;
mod book;
mod clerk;
mod days;
mod draw;
mod part_deliveries;
mod steps;

use crate::dice::Choice;
use crate::office::Outcome;
use crate::story::Story;
use crate::{Counts, play_firms, setting};
use book::Fact;
use clerk::Clerk;
use steps::Step;

fn play(mut story: Story, choices: &[Choice], counts: &mut Counts) -> Outcome {
    let mut book = draw::jobs(choices);
    let mut clerk = Clerk::new(&book)?;
    for choice in choices {
        let Some(step) = draw::choose(&book, *choice).filter(|step| story.takes(step, counts)) else {
            continue;
        };
        book.apply(&step);
        let taken = clerk.take(&step, &book);
        story.expect(false, || {
            [vec![taken.clone()], answers::compare(&clerk.office, &book)].concat()
        })?;
    }
    println!("  a restore from a backup");
    clerk.office.restore()?;
    story.expect(false, || answers::compare(&clerk.office, &book))?;
    story.finish()
}

#[test]
fn the_board_equals_the_model_after_every_step() {
    let required = [
        "Rolled",
        "Held",
        "BackLaden",
        "Split",
        "OldSheet",
        "JobSheet",
        "BulkDeparture",
        "BulkArrival",
        "BulkNextVessel",
        "BulkEta",
        "BulkDelivery",
    ];
    play_firms(1, 9, |choices, counts| play(Story::new(40, &required), choices, counts));
}

#[test]
fn rare_orders_of_reports_give_the_same_board() {
    let mut book = draw::jobs(&[Choice::default(); 2]);
    let mut clerk = Clerk::new(&book).unwrap();
    book.jobs[0].free_days += 1;
    clerk.import_renumbered(&book).unwrap();
    for step in [
        // A part that was split off has no ETD, and its departure comes after its discharge.
        Step::Sheet(vec![(0, Fact::Rolled), (0, Fact::Discharged)]),
        Step::Split(0),
        Step::Sheet(vec![(0, Fact::Departed)]),
        // The rest is delivered at the same time as one of its containers.
        Step::BulkDeparture(vec![0]),
        Step::BulkArrival(vec![0]),
        Step::Sheet(vec![(1, Fact::Delivered)]),
        Step::BulkDelivery(vec![0]),
        // The next vessel's departure is entered before that of the booked one.
        Step::Typed(3, Fact::Rolled),
        Step::BulkNextVessel(3, Fact::Departed),
    ] {
        book.apply(&step);
        clerk.take(&step, &book).unwrap();
    }
    Outcome::<()>::from_iter(answers::compare(&clerk.office, &book)).unwrap();
}

#[test]
#[ignore = "long"]
fn boards_of_many_forwarders() {
    play_firms(setting("SEALROAD_FIRMS", 100), 1, |choices, counts| {
        play(Story::new(60, &[]), choices, counts)
    });
}
