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
        "Unloaded",
        " Returned",
    ];
    play_firms(1, 1, |choices, counts| play(Story::new(40, &required), choices, counts));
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

/// Compares after each step. The jobs of the first vessel have an agreed date that has passed.
fn tell(steps: &[Step]) -> Outcome {
    let mut story = Story::new(0, &[]);
    let mut book = draw::jobs(&[Choice::default(); 7]);
    let mut clerk = Clerk::new(&book)?;
    for step in steps {
        println!("  {step:?}");
        book.apply(step);
        let taken = clerk.take(step, &book);
        story.expect(false, || {
            [vec![taken.clone()], answers::compare(&clerk.office, &book)].concat()
        })?;
    }
    story.finish()
}

#[test]
fn a_job_arrives_with_its_last_container() -> Outcome {
    tell(&[
        Step::Sheet(vec![(3, Fact::Rolled), (4, Fact::Departed), (4, Fact::Arrived)]),
        Step::BulkNextVessel(3, Fact::Departed),
        Step::BulkNextVessel(3, Fact::Arrived),
    ])
}

#[test]
fn containers_sail_together_after_another_was_rolled() -> Outcome {
    tell(&[
        Step::Sheet(vec![(0, Fact::Rolled)]),
        Step::Sheet(vec![(1, Fact::Departed), (2, Fact::Departed)]),
    ])
}

#[test]
fn a_single_container_that_was_rolled_stays_behind() -> Outcome {
    tell(&[Step::Typed(5, Fact::Rolled), Step::BulkMissedVessel(2)])
}

#[test]
fn groupage_is_awaited_after_its_box_has_gone_back() -> Outcome {
    tell(&[
        Step::Sheet(vec![(9, Fact::Discharged), (9, Fact::EmptyReturned)]),
        Step::BulkDelivery(vec![5]),
    ])
}

#[test]
fn an_inland_destination_is_not_the_port() -> Outcome {
    tell(&[
        Step::Sheet(vec![(8, Fact::Departed), (8, Fact::Discharged)]),
        Step::Eta {
            containers: vec![8],
            day: -7,
            is_typed: false,
        },
        Step::Sheet(vec![(8, Fact::GateOut), (8, Fact::Unloaded)]),
        Step::BulkDelivery(vec![4]),
    ])
}

#[test]
fn returned_freight_is_neither_awaited_nor_delivered() -> Outcome {
    tell(&[
        Step::Sheet(vec![(5, Fact::Discharged), (5, Fact::Returned)]),
        Step::Sheet(vec![(3, Fact::Discharged), (4, Fact::Discharged)]),
        Step::Typed(3, Fact::Returned),
        Step::BulkDelivery(vec![1, 2]),
    ])
}

#[test]
#[ignore = "long"]
fn boards_of_many_forwarders() {
    play_firms(setting("SEALROAD_FIRMS", 100), 1, |choices, counts| {
        play(Story::new(60, &[]), choices, counts)
    });
}
