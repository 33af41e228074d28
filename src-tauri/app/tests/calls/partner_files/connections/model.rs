//! Two connected firms whose storage loses, repeats, delays and reorders letters, and which restore backups, end with the
//! books of two firms that have mailed a file after every step.

use super::*;
use ledger::Hash;

/// A sale passes these in turn. The buyer does the receiving.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Step {
    Order,
    Ship,
    Amend,
    Depart,
    Invoice,
    Receive,
    Recall,
}

const STEPS: [Step; 7] = [
    Step::Order,
    Step::Ship,
    Step::Amend,
    Step::Depart,
    Step::Invoice,
    Step::Receive,
    Step::Recall,
];
const SALES: usize = 2;

pub(super) struct Dice(Hash);

impl Dice {
    pub(super) fn new(seed: u64) -> Self {
        Self(Hash::of(&seed.to_be_bytes()))
    }

    pub(super) fn below(&mut self, count: usize) -> usize {
        self.0 = Hash::of(self.0.as_bytes());
        usize::from(self.0.0[0]) % count
    }
}

/// The buyer's copy of the seller's document with this number.
fn copy_of(buyer: &Machine, table: &str, number: &str) -> Value {
    let mut subjects = rows(buyer, table).into_iter().map(|mut row| row["subject"].take());
    subjects
        .find(|subject| open(buyer, subject)["copies"][0]["number"] == number)
        .unwrap()
}

/// Takes a step of one sale, and returns what its file is about.
fn act(pair: &Pair, sale: usize, step: Step) -> Value {
    let Pair {
        seller,
        buyer,
        to_buyer,
        ..
    } = pair;
    let [order_number, number, lot] = ["SO", "S", "LOT"].map(|prefix| format!("{prefix}-{sale}"));
    let order = json!(seller.subject("order", &order_number));
    let shipment = json!(seller.subject("shipment", &number));
    let count = 100 + i64::try_from(sale).unwrap();
    match step {
        Step::Order => return sell(seller, &order_number, to_buyer, count),
        Step::Ship => {
            make(seller, &lot, &seller.subject("product", "LAMP"), count);
            pack(seller, &plan(seller, &number, to_buyer, Some(&order)), &[(&lot, count)]);
        }
        Step::Amend => amend(seller, &shipment, "carrier", "COSCO"),
        Step::Depart => drop(depart(seller, &shipment)),
        Step::Invoice => {
            let due = seller.app().workspace().unwrap().clock.now().plus_millis(1 << 32);
            let body =
                json!({ "number": format!("I-{sale}"), "buyer": { "partner": to_buyer }, "order": order, "due": due });
            seller.sign(
                "marketplace.invoiced.1",
                body,
                json!({ "amount": { "amount": count, "currency": "USD" } }),
            );
            return order;
        }
        Step::Receive => {
            let inbound = copy_of(buyer, "shipments", &number);
            receive(buyer, &copy_of(buyer, "orders", &order_number), &inbound, count - 3);
            return inbound;
        }
        Step::Recall => return recall_lot(seller, &lot),
    }
    shipment
}

/// What a firm's lists and pages say, without its own numbers.
fn books(firm: &Machine) -> Vec<String> {
    let mut lines = Vec::new();
    for table in ["orders", "shipments", "lots"] {
        for row in rows(firm, table) {
            let page = open(firm, &row["subject"]);
            let invoices = page["copies"][0]["invoices"].as_array().into_iter().flatten();
            let invoices = Vec::from_iter(invoices.map(|invoice| json!([invoice["number"], invoice["total"]])));
            let view = &page["view"];
            lines.push(
                json!([
                    table,
                    row["status"],
                    row["quantity"],
                    view["lines"][0]["quantity"],
                    view["plan"]["carrier"],
                    invoices
                ])
                .to_string(),
            );
        }
    }
    let recalls = firm.call(json!({ "call": "recall-cases" }));
    lines.extend(
        recalls
            .as_array()
            .unwrap()
            .iter()
            .map(|one| json!([one["status"], one["terms"]["reason"]]).to_string()),
    );
    lines.sort();
    lines
}

struct Run {
    pair: Pair,
    dice: Dice,
    /// Every file that the storage has held, oldest first. Their bytes differ from run to run, and their order does not.
    seen: Vec<(String, String)>,
    /// Of the seller and the buyer, unless that firm has typed something since.
    backups: [Option<Value>; 2],
    log: Vec<String>,
}

impl Run {
    fn firm(&mut self, side: usize) -> &mut Machine {
        [&mut self.pair.seller, &mut self.pair.buyer]
            .into_iter()
            .nth(side)
            .unwrap()
    }

    fn suffer(&mut self) {
        let side = self.dice.below(2);
        let store = &self.pair.store;
        for key in store.keys() {
            let file = store.file(&key).map(|content| (key, content));
            self.seen.extend(file.filter(|file| !self.seen.contains(file)));
        }
        let (key, content) = &self.seen[self.dice.below(self.seen.len())];
        let roll = self.dice.below(10);
        self.log.push(format!("mishap {roll} of side {side}"));
        match roll {
            0 => store.remove(key),
            1 | 2 => store.insert(key, content),
            3 => self.backups[side] = Some(self.firm(side).call(json!({ "call": "backup" }))),
            4 | 5 => {
                if let Some(backup) = self.backups[side].take() {
                    self.log.push("restored".to_owned());
                    self.firm(side).stop();
                    let restored = Machine::restored(&backup);
                    restored.go_on();
                    restored.call(json!({ "call": "last-numbers-confirm", "numbers": [] }));
                    *self.firm(side) = restored;
                }
            }
            _ => drop(sync(self.firm(side))),
        }
    }

    /// The storage behaves again, and people accept what waits, as they would a file.
    fn recover(&self) {
        for _ in 0..2 {
            self.pair.settle();
            for firm in [&self.pair.seller, &self.pair.buyer] {
                while let Some(entry) = tasks(firm).first() {
                    if entry["code"] == "connection-returned" {
                        assert_eq!(answer_returned(firm, true)["documents"], json!([]), "{:?}", self.log);
                    } else {
                        answer(firm, entry, None).unwrap_or_else(|error| panic!("{error} {entry} {:?}", self.log));
                    }
                }
            }
        }
    }
}

/// Returns how many restores it had.
fn compare(seed: u64) -> usize {
    let by_file = Pair::apart();
    let mut run = Run {
        pair: Pair::connected(),
        dice: Dice::new(seed),
        seen: Vec::new(),
        backups: [None, None],
        log: vec![format!("seed {seed}")],
    };
    let mut taken = [0; SALES];
    let mut to_seller = Value::Null;
    while taken.iter().any(|count| *count < STEPS.len()) {
        let sale = run.dice.below(SALES);
        let Some(step) = STEPS.get(taken[sale]).copied() else {
            continue;
        };
        taken[sale] += 1;
        run.log.push(format!("{step:?} {sale}"));
        let about = act(&by_file, sale, step);
        if step == Step::Receive {
            take(&by_file.seller, &send(&by_file.buyer, &about, &to_seller));
            run.recover();
            let [ours, filed] = [&run.pair, &by_file]
                .map(|pair| [rows(&pair.buyer, "orders").len(), rows(&pair.buyer, "shipments").len()]);
            let states =
                [&run.pair.seller, &run.pair.buyer].map(|firm| firm.call(json!({ "call": "partner-connections" })));
            assert_eq!(ours, filed, "{:?} {}", run.log, json!(states));
        } else {
            take(&by_file.buyer, &send(&by_file.seller, &about, &by_file.to_buyer));
            to_seller = partners(&by_file.buyer)[0]["subject"].take();
        }
        act(&run.pair, sale, step);
        run.backups[usize::from(step == Step::Receive)] = None;
        (0..4).for_each(|_| run.suffer());
    }
    run.recover();
    assert_eq!(books(&run.pair.buyer), books(&by_file.buyer), "{:?}", run.log);
    assert_eq!(books(&run.pair.seller), books(&by_file.seller), "{:?}", run.log);
    run.log.iter().filter(|line| *line == "restored").count()
}

#[test]
#[ignore = "long"]
fn connected_books_of_many_firms_equal_those_by_file() {
    assert!((1..14).map(compare).sum::<usize>() > 0);
}
