//! Two connected firms trade while each restores any earlier backup, keeps its former computer running, and has its
//! clock a day ahead. A firm loses nothing but by its own restore. In the end both firms' books agree, or both have a task
//! that names the difference.

use super::model::Dice;
use super::restores::{bill, restored};
use super::*;
use std::collections::BTreeSet;

const SELLER: usize = 0;
const BUYER: usize = 1;
/// Later than every clock of the story.
const LAST_DAY: u16 = 3;

#[derive(Clone, Copy, Debug)]
enum Step {
    Sell,
    Buy,
    Ship,
    Invoice,
    Receive,
    Recall,
    Sync(usize),
    Settle,
    Backup(usize),
    /// The position of the backup is drawn.
    Restore(usize),
    /// Like `Restore`, and the former computer stays in use for a while.
    SecondComputer(usize),
    ClockAhead(usize),
    LoseFile,
}

/// Whatever the seed draws, each firm loses business that the other holds.
const OPENING: [Step; 10] = [
    Step::Sell,
    Step::Ship,
    Step::ClockAhead(SELLER),
    Step::Invoice,
    Step::Settle,
    Step::Restore(SELLER),
    Step::Settle,
    Step::Receive,
    Step::Settle,
    Step::SecondComputer(BUYER),
];

fn draw(dice: &mut Dice) -> Step {
    let side = dice.below(2);
    let steps = [
        Step::Sell,
        Step::Buy,
        Step::Ship,
        Step::Ship,
        Step::Invoice,
        Step::Invoice,
        Step::Receive,
        Step::Receive,
        Step::Recall,
        Step::Sync(side),
        Step::Sync(side),
        Step::Settle,
        Step::Settle,
        Step::Backup(side),
        Step::Backup(side),
        Step::Restore(side),
        Step::Restore(side),
        Step::SecondComputer(side),
        Step::ClockAhead(side),
        Step::LoseFile,
    ];
    steps[dice.below(steps.len())]
}

fn pages(firm: &Machine, table: &str) -> Vec<(Value, Value)> {
    let subjects = rows(firm, table).into_iter().map(|mut row| row["subject"].take());
    subjects.map(|subject| (open(firm, &subject), subject)).collect()
}

fn of_line(order: &Value, name: &str) -> i64 {
    order["view"]["lines"][0][name]["value"].as_i64().unwrap_or(0)
}

/// What a firm's books say. Each order has a quantity of its own, and all else has the seller's number.
fn facts(firm: &Machine, side: usize) -> BTreeSet<String> {
    let mut facts = BTreeSet::new();
    for (order, _) in pages(firm, "orders") {
        let ordered = of_line(&order, "ordered");
        assert!(facts.insert(format!("order of {ordered}")), "twice: {ordered}");
        let received = of_line(&order, "received");
        facts.extend((received > 0).then(|| format!("received {received} of {ordered}")));
        let owed = order["copies"][0]["invoices"].as_array().into_iter().flatten();
        facts.extend(owed.map(|invoice| format!("invoice {}", invoice["number"])));
    }
    if side == SELLER {
        facts.extend(
            rows(firm, "invoices")
                .iter()
                .map(|row| format!("invoice {}", row["number"])),
        );
    }
    for row in rows(firm, "shipments") {
        let number = match side {
            SELLER => row["number"].clone(),
            _ => open(firm, &row["subject"])["copies"][0]["number"].take(),
        };
        assert!(facts.insert(format!("shipment {number}")), "twice: {number}");
    }
    let recalls = firm.call(json!({ "call": "recall-cases" }));
    let recalls = recalls.as_array().unwrap().iter();
    facts.extend(recalls.map(|recall| format!("recall {}", recall["terms"]["reason"]["en"])));
    facts
}

struct Story {
    firms: [Machine; 2],
    to_buyer: Value,
    store: MockStore,
    /// A former computer that is still in use.
    second: Option<Machine>,
    /// By side, whether a restored computer may not have reached the partner yet.
    is_unheard: [bool; 2],
    /// Such a one has stayed in use beside a later one. Whichever writes last takes over.
    has_rival: bool,
    /// Their folders hold the backups.
    retired: Vec<Machine>,
    backups: [Vec<Value>; 2],
    /// What each firm's books have said since its last restore.
    known: [BTreeSet<String>; 2],
    /// Gives each document a number or quantity of its own.
    counter: i64,
    reviews: usize,
    dice: Dice,
}

impl Story {
    fn new(seed: u64) -> Self {
        let Pair {
            seller,
            buyer,
            to_buyer,
            store,
        } = Pair::connected();
        let firms = [seller, buyer];
        Self {
            backups: firms
                .each_ref()
                .map(|firm| vec![firm.call(json!({ "call": "backup" }))]),
            firms,
            to_buyer,
            store,
            second: None,
            is_unheard: [false; 2],
            has_rival: false,
            retired: Vec::new(),
            known: Default::default(),
            counter: 100,
            reviews: 0,
            dice: Dice::new(seed),
        }
    }

    fn any<T>(&mut self, mut all: Vec<T>) -> Option<T> {
        (!all.is_empty()).then(|| all.swap_remove(self.dice.below(all.len())))
    }

    fn any_sale(&mut self) -> Option<Value> {
        self.any(rows(&self.firms[SELLER], "orders"))
            .map(|mut row| row["subject"].take())
    }

    fn buy(&self) {
        let buyer = &self.firms[BUYER];
        if !rows(buyer, "products").is_empty() {
            let mut input = order_input(buyer, "purchase", "LAMP", self.counter);
            input["party"] = json!({ "partner": partners(buyer)[0]["subject"] });
            sign(buyer, &buyer.call(json!({ "call": "order-review", "input": input })));
        }
    }

    fn ship(&mut self) {
        let Some(sale) = self.any_sale() else { return };
        let seller = &self.firms[SELLER];
        let lot = format!("LOT-{}", self.counter);
        make(seller, &lot, &seller.subject("product", "LAMP"), 5);
        let shipment = plan(seller, &format!("S-{}", self.counter), &self.to_buyer, Some(&sale));
        pack(seller, &shipment, &[(&lot, 5)]);
    }

    fn receive(&mut self) {
        let mut awaited = rows(&self.firms[BUYER], "shipments");
        awaited.retain(|row| row["status"] != "delivered");
        let Some(row) = self.any(awaited) else { return };
        let buyer = &self.firms[BUYER];
        let order = open(buyer, &row["subject"])["view"]["plan"]["orders"][0].take();
        if !order.is_null() {
            receive(buyer, &order, &row["subject"], 5);
        }
    }

    fn recall(&mut self) {
        let mut lots = rows(&self.firms[SELLER], "lots");
        lots.retain(|row| row["number"] != "L-1" && row["status"] != "recalled");
        if let Some(lot) = self.any(lots) {
            recall_lot(&self.firms[SELLER], lot["number"].as_str().unwrap());
        }
    }

    fn retire(&mut self, former: Option<Machine>) {
        self.retired.extend(former);
        self.retired.iter_mut().for_each(Machine::stop);
    }

    /// Returns the former computer.
    fn restore(&mut self, side: usize) -> Machine {
        let backup = self.any(self.backups[side].clone()).unwrap();
        self.known[side].clear();
        self.is_unheard[side] = true;
        std::mem::replace(&mut self.firms[side], restored(&backup))
    }

    /// People take back what has been returned, and accept what waits. Returns whether there was anything.
    fn answer_tasks(&mut self, side: usize) -> bool {
        let firm = &self.firms[side];
        let mut has_answered = false;
        for task in tasks(firm) {
            if task["code"] == "connection-returned" {
                println!("    taken back: {}", answer_returned(firm, true));
                self.reviews += 1;
                has_answered = true;
            } else if task["values"]["id"].is_string() {
                let answered = answer(firm, &task, None);
                println!("    {} {} {answered:?}", task["code"], task["values"]["report"]);
                has_answered |= answered.is_ok();
            }
        }
        has_answered
    }

    fn settle(&mut self) {
        self.is_unheard = [false; 2];
        for _ in 0..6 {
            for firm in self.firms.iter().cycle().take(6) {
                sync(firm);
            }
            if [SELLER, BUYER].map(|side| self.answer_tasks(side)) == [false; 2] {
                return;
            }
        }
        panic!("the tasks do not end");
    }

    fn take(&mut self, step: Step) {
        println!("  {step:?}");
        self.counter += 1;
        let number = self.counter;
        match step {
            Step::Sell => drop(sell(
                &self.firms[SELLER],
                &format!("SO-{number}"),
                &self.to_buyer,
                number,
            )),
            Step::Buy => self.buy(),
            Step::Ship => self.ship(),
            Step::Invoice => {
                if let Some(sale) = self.any_sale() {
                    bill(&self.firms[SELLER], &format!("I-{number}"), &sale, &self.to_buyer);
                }
            }
            Step::Receive => self.receive(),
            Step::Recall => self.recall(),
            Step::Sync(side) => {
                sync(&self.firms[side]);
                self.second.as_ref().map(sync);
            }
            Step::Settle => self.settle(),
            Step::Backup(side) => self.backups[side].push(self.firms[side].call(json!({ "call": "backup" }))),
            Step::Restore(side) => {
                let former = self.restore(side);
                self.retire(Some(former));
            }
            Step::SecondComputer(side) => {
                self.has_rival |= self.is_unheard[side];
                let former = self.restore(side);
                let third = self.second.replace(former);
                self.retire(third);
            }
            Step::ClockAhead(side) => self.firms[side].start_on_day(1),
            Step::LoseFile => {
                if let Some(key) = self.any(self.store.keys()) {
                    self.store.remove(&key);
                }
            }
        }
        if matches!(step, Step::Settle) {
            self.require_nothing_lost();
            self.require_agreement_or_tasks();
        }
    }

    fn require_nothing_lost(&mut self) {
        for side in [SELLER, BUYER] {
            let now = facts(&self.firms[side], side);
            // A further receipt changes the quantity.
            let lost = Vec::from_iter(
                self.known[side]
                    .difference(&now)
                    .filter(|fact| !fact.starts_with("received")),
            );
            assert_eq!(lost, [""; 0], "at side {side}");
            self.known[side] = now;
        }
    }

    fn require_agreement_or_tasks(&self) {
        // A receipt from a clock that is ahead waits for its day.
        let differences = self.known[SELLER].symmetric_difference(&self.known[BUYER]);
        let differences = Vec::from_iter(differences.filter(|fact| !fact.starts_with("received")));
        let are_told = self.firms.iter().all(|firm| !tasks(firm).is_empty());
        assert!(differences.is_empty() || are_told, "nobody is told of {differences:?}");
    }

    /// Switches the second computer off, lets every clock's day come, and returns whether the books agree.
    fn finish(&mut self) -> bool {
        let second = self.second.take();
        self.retire(second);
        for firm in &mut self.firms {
            firm.start_on_day(LAST_DAY);
        }
        self.take(Step::Settle);
        let told = self.firms.each_ref().map(|firm| json!(tasks(firm)).to_string());
        if told.concat().contains("connections.two-computers") {
            let are_told = told.iter().all(|tasks| tasks.contains("connection-stuck"));
            assert!(self.has_rival && are_told, "{told:?}");
            return false;
        }
        for fact in self.known[SELLER].symmetric_difference(&self.known[BUYER]) {
            // A receipt may be that of a lost shipment.
            let is_receipt = fact.starts_with("received").then_some("-gap");
            let name = is_receipt.or(fact.split('"').nth(1)).unwrap_or(fact);
            assert!(told.iter().all(|tasks| tasks.contains(name)), "{fact}: {told:?}");
        }
        self.known[SELLER] == self.known[BUYER]
    }
}

/// Returns whether the books agree in the end.
fn tell(seed: u64, steps: usize) -> bool {
    println!("seed {seed}");
    let mut story = Story::new(seed);
    OPENING.into_iter().for_each(|step| story.take(step));
    for _ in 0..steps {
        let step = draw(&mut story.dice);
        story.take(step);
    }
    let do_agree = story.finish();
    println!("the books agree: {do_agree}");
    assert!(story.reviews > 0);
    do_agree
}

#[test]
fn books_agree_after_any_restores() {
    assert!(tell(1, 6));
}

/// `SEALROAD_SEED` chooses one story.
#[test]
#[ignore = "long"]
fn books_of_many_firms_agree_after_any_restores() {
    let chosen = std::env::var("SEALROAD_SEED").ok().map(|seed| seed.parse().unwrap());
    for seed in chosen.map_or(2..=24, |seed| seed..=seed) {
        tell(seed, 30);
    }
}
