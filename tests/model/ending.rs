//! Closes, cancels and reopens orders at random, between the other steps of selling.

use crate::answers::compare;
use crate::books::{Books, Ending, Holder};
use crate::clerk::Clerk;
use crate::dice::{Choice, Dice};
use crate::office::{Office, Outcome};
use crate::steps::{self, Step, finished_deal};
use crate::story::Story;
use crate::{Counts, play_firms, setting};

fn end_or_reopen(books: &Books, dice: &mut Dice) -> Option<(Step, Books)> {
    let mut next = books.clone();
    let order = dice.below(books.orders.len())?;
    if next.endings.remove(&order).is_some() {
        return Some((Step::Reopen(order), next));
    }
    let ending = dice.among(&[Ending::Closed, Ending::Cancelled])?;
    next.endings.insert(order, ending);
    Some((Step::End(order, ending), next))
}

/// An order that has ended takes no more goods, and the model does not follow its last invoice and its deposit.
fn spares_ended_orders(step: &Step, before: &Books, after: &Books) -> bool {
    before.endings.keys().all(|&order| {
        !matches!(step, Step::Repack(..) | Step::Reprice { .. })
            && after.unshipped(order) >= before.unshipped(order)
            && after.billed(order).count() <= before.billed(order).count()
            && after.held(Holder::Order(order)) <= before.held(Holder::Order(order))
    })
}

fn choose(books: &Books, choice: Choice) -> Option<(Step, Books)> {
    // The last number decides, since the first selects among the other steps.
    if choice.last()?.is_multiple_of(6) {
        return end_or_reopen(books, &mut Dice::new(choice));
    }
    steps::choose(books, choice).filter(|(step, next)| spares_ended_orders(step, books, next))
}

/// Begins with an order that is closed, reopened and cancelled while its goods are packed.
fn play(choices: &[Choice], counts: &mut Counts) -> Outcome {
    let mut clerk = Clerk::new(Office::alone())?;
    let mut books = Books::default();
    for (step, next) in finished_deal(Books::default()) {
        books = next;
        clerk.take(&step, &books)?;
        if matches!(step, Step::Ship(..)) {
            break;
        }
    }
    for ending in [Some(Ending::Closed), None, Some(Ending::Cancelled)] {
        books.endings = ending.map(|ending| (0, ending)).into_iter().collect();
        clerk.take(&ending.map_or(Step::Reopen(0), |ending| Step::End(0, ending)), &books)?;
        compare(&clerk.office, &books, &clerk.invoices)?;
    }
    let mut story = Story::new(15, &["Reopen", "End"]);
    for choice in choices {
        if let Some((step, next)) = choose(&books, *choice)
            && story.takes(&step, counts)
        {
            books = next;
            clerk.take(&step, &books)?;
            compare(&clerk.office, &books, &clerk.invoices)?;
        }
    }
    story.finish()
}

#[test]
fn ended_orders_equal_the_model() {
    play_firms(setting("SEALROAD_FIRMS", 1), 1, play);
}
