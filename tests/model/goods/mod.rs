//! Compares an importer that also resells and runs a shop, and its supplier, with a book of goods, after each of many
//! random steps.

mod answers;
pub mod book;
mod buying;
mod cases;
pub mod clerk;
mod coming_back;
mod draw;
pub mod forms;
mod game;
mod late_receipts;
mod leaving;
mod recalls;
mod selling;
mod shop;
mod steps;

use crate::dice::Choice;
use crate::office::{Office, Outcome};
use crate::story::Story;
use crate::{play_firms, setting};
use book::Book;
use clerk::Clerk;
use draw::Setting;
use game::Game;
use steps::Step;

/// How the steps of a firm are drawn, and how many it takes at least.
struct Drawing {
    choose: fn(&Book, &Setting, Choice) -> Option<Step>,
    steps: u32,
}

const AT_IMPORTER: Drawing = Drawing {
    choose: draw::choose,
    steps: 30,
};
const AFTER_IMPORT: Drawing = Drawing {
    choose: draw::choose_after_import,
    steps: 15,
};
const AT_BOTH_FIRMS: Drawing = Drawing {
    choose: draw::both_firms::choose,
    steps: 18,
};

/// The default seeds together take every kind of step.
fn run(set_up: fn() -> Outcome<Clerk>, drawing: &Drawing, default_seed: u32, required: &[&'static str]) {
    let stride = setting("SEALROAD_STRIDE", 1) as usize;
    play_firms(setting("SEALROAD_FIRMS", 1), default_seed, |choices, counts| {
        let mut game = Game::new(set_up()?, Story::new(drawing.steps, required));
        let mut taken = 0;
        for choice in choices {
            let step = (drawing.choose)(&game.book, &game.clerk.setting(), *choice);
            if let Some(step) = step.filter(|step| game.story.takes(step, counts)) {
                taken += 1;
                game.take(&step, taken % stride == 0)?;
            }
        }
        game.take(&Step::Restart, true)?;
        game.story.finish()
    });
}

#[test]
fn goods_equal_the_model_alone() {
    run(
        || Clerk::new(Office::alone()),
        &AT_IMPORTER,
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
fn goods_equal_the_model_after_an_import() {
    run(
        || Clerk::new(Office::alone()),
        &AFTER_IMPORT,
        1,
        &["OpeningStock", "Sell", "Count"],
    );
}

#[test]
fn goods_equal_the_model_on_two_computers() {
    run(
        || Clerk::new(Office::of_two()),
        &AT_IMPORTER,
        544,
        &["TwoDesks", "NameLot", "TakeBack", "Restart"],
    );
}

#[test]
fn goods_equal_the_model_in_every_channel() {
    run(
        Clerk::in_alliance,
        &AT_IMPORTER,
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

#[test]
fn goods_equal_the_model_at_both_firms() {
    run(
        || Clerk::new(Office::alone()),
        &AT_BOTH_FIRMS,
        59,
        &[
            "MailReturn",
            "TypeReturn",
            "Lose",
            "Yes",
            "No)",
            "CloseOrder",
            "SellItem",
            "Stocktaking",
            "Update",
        ],
    );
}
