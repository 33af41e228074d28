//! Restores older backups at random steps, beside a customer that takes the firm's files and a website.

mod answers;
mod book;
mod clerk;

use crate::dice::Choice;
use crate::office::Outcome;
use crate::story::Story;
use crate::{Counts, play_firms, setting};
use book::{Book, Numbering, Secret, Step};
use clerk::{Clerk, Site};
use test_support::TempFolder;
use test_support::mock_store::MockStore;

/// Each kind of later work must outlast a restore, whatever the seed draws.
const OPENING: [Step; 17] = [
    Step::Attach,
    Step::Label { lot: 0 },
    Step::Sell(Numbering::Proposed),
    Step::Backup,
    Step::Invoice { sale: 0 },
    Step::Sell(Numbering::Proposed),
    Step::Label { lot: 1 },
    Step::Recall { lot: 0 },
    Step::Restore {
        backup: 0,
        secret: Secret::Kit,
    },
    Step::Sell(Numbering::Proposed),
    Step::Sell(Numbering::Typed),
    Step::Invoice { sale: 0 },
    Step::Recall { lot: 1 },
    Step::ConfirmNumbers,
    Step::Sell(Numbering::Proposed),
    Step::RecallAgain { lot: 0 },
    Step::Release { lot: 0 },
];

fn take(story: &mut Story, clerk: &mut Clerk, book: &mut Book, step: Step) -> Outcome {
    let taken = clerk.take(step, book).and_then(|()| clerk.publish(None));
    book.publish();
    let outcomes = [vec![taken], answers::compare(clerk, book)].concat();
    let compared = story.expect(false, || outcomes.clone());
    compared.map_err(|difference| format!("after {step:?}: {difference}"))
}

fn play(mut story: Story, mut clerk: Clerk, choices: &[Choice], counts: &mut Counts) -> Outcome {
    let mut book = Book::default();
    for step in OPENING {
        take(&mut story, &mut clerk, &mut book, step)?;
    }
    for choice in choices {
        if let Some(step) = book.choose(*choice).filter(|step| story.takes(step, counts)) {
            take(&mut story, &mut clerk, &mut book, step)?;
        }
    }
    story.finish()
}

fn with_storage() -> Outcome<Clerk> {
    Clerk::new(Site::Storage(MockStore::start()))
}

fn with_folder() -> Outcome<Clerk> {
    Clerk::new(Site::Folder(TempFolder::new("model")))
}

#[test]
fn restores_lose_nothing_beside_storage() {
    play_firms(1, 1, |choices, counts| {
        play(
            Story::new(20, &["Passphrase", "Kit }"]),
            with_storage()?,
            choices,
            counts,
        )
    });
}

#[test]
fn restores_lose_nothing_beside_a_folder() {
    play_firms(1, 2, |choices, counts| {
        play(
            Story::new(20, &["Passphrase", "Kit }"]),
            with_folder()?,
            choices,
            counts,
        )
    });
}

#[test]
#[ignore = "long"]
fn restores_of_many_firms_lose_nothing() {
    play_firms(setting("SEALROAD_FIRMS", 10), 3, |choices, counts| {
        play(Story::new(60, &[]), with_storage()?, choices, counts)?;
        play(Story::new(60, &[]), with_folder()?, choices, counts)
    });
}
