//! Two members deliver and pay in every way. Their books and their credit files must tell the same story.

mod answers;
mod book;
mod draw;
mod firms;

use crate::answers::same;
use crate::dice::Choice;
use crate::office::Outcome;
use crate::story::Story;
use crate::{Counts, count_step, play_firms, setting};
use book::{Day, Finding, Order, Reaction, Role, Step};
use draw::{Plan, WORKING_DAYS};
use firms::Firms;
use std::collections::BTreeMap;
use systems::RuleSet;

struct Game {
    firms: Firms,
    orders: Vec<Order>,
    steps: Vec<Vec<(Day, Step)>>,
}

impl Game {
    fn new(rules: RuleSet, plans: Vec<Plan>) -> Outcome<Self> {
        let (orders, steps): (Vec<Order>, _) = plans.into_iter().map(|plan| (plan.order, plan.steps)).unzip();
        let products = orders.iter().map(|order| order.received.len()).max();
        let firms = Firms::new(rules, products.unwrap())?;
        Ok(Self { firms, orders, steps })
    }

    /// Fails unless the seller is warned exactly when its entry makes a payment late.
    fn take(&mut self, at: usize, step: &Step) -> Outcome {
        let today = self.firms.today;
        let order = &mut self.orders[at];
        let is_late = |order: &Order| order.entry(Role::Buyer, today) == Some(Finding::PaidLate);
        let was_late = is_late(order);
        let review = self.firms.take(at, order, step);
        order.apply(step, today);
        let is_warned = review.to_string().contains("consequence.paid-late");
        same(
            ("warning", at, step),
            is_warned,
            !was_late && is_late(order) && !order.is_pledged,
        )
    }

    /// Takes the steps that are left of a day. The orders advance together, so that the firms seldom wait for each other.
    fn work(&mut self, day: Day, counts: &mut Counts) -> Vec<Outcome> {
        self.firms.go_to(day);
        let mut outcomes = Vec::new();
        while self.steps.iter().flatten().any(|(planned, _)| *planned == day) {
            for at in 0..self.orders.len() {
                if let Some(next) = self.steps[at].iter().position(|(planned, _)| *planned == day) {
                    let (_, step) = self.steps[at].remove(next);
                    println!("  day {day}, N{at}: {step:?}");
                    count_step(counts, &format!("{step:?}"));
                    outcomes.push(self.take(at, &step));
                }
            }
            self.firms.wait_until_sent();
        }
        outcomes
    }

    /// The entries of each kind are in turn conceded, contested in vain, dismissed from Home and left alone.
    fn plan_reactions(&mut self) {
        let turns: [&[Reaction]; 4] = [
            &[Reaction::Contest, Reaction::Concede],
            &[Reaction::Contest],
            &[Reaction::DismissTask],
            &[],
        ];
        let today = self.firms.today;
        let mut seen = BTreeMap::<Finding, usize>::new();
        for (order, steps) in self.orders.iter().zip(&mut self.steps) {
            for role in [Role::Seller, Role::Buyer] {
                let Some(entry) = order.entry(role, today) else {
                    continue;
                };
                let earlier = seen.entry(entry).or_default();
                let reactions = turns[*earlier % turns.len()].iter();
                steps.extend(reactions.map(|reaction| (today, Step::React(role, *reaction))));
                *earlier += 1;
            }
        }
    }

    fn work_and_compare(&mut self, day: Day, story: &mut Story, counts: &mut Counts) -> Outcome {
        let warnings = self.work(day, counts);
        story.expect(false, || warnings.clone())?;
        for (at, order) in self.orders.iter().enumerate() {
            self.firms.refresh(at, order);
        }
        story.expect(true, || answers::books(&self.firms, &self.orders))?;
        story.expect(true, || answers::credit_files(&self.firms, &self.orders))
    }
}

fn play(choices: &[Choice], counts: &mut Counts) -> Outcome {
    let mut story = Story::new(0, &[]);
    let mut game = Game::new(RuleSet::Five, draw::plans(choices))?;
    for day in WORKING_DAYS {
        game.work_and_compare(day, &mut story, counts)?;
    }
    game.plan_reactions();
    game.work_and_compare(game.firms.today, &mut story, counts)?;
    story.finish()
}

#[test]
#[ignore = "long: a model on several nodes"]
fn scores_equal_the_books() {
    play_firms(1, 1, play);
}

#[test]
#[ignore = "long"]
fn scores_of_many_firms_equal_the_books() {
    play_firms(setting("SEALROAD_FIRMS", 20), 2, play);
}
