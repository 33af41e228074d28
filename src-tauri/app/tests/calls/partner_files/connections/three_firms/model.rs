//! Plays a shipment with mishaps, and compares what each of the three firms says with what has happened.

use super::*;
use ledger::Hash;

/// What has happened, in the terms in which a firm can be asked.
#[derive(Clone, Debug, Default, PartialEq)]
struct Facts {
    /// Of each container, where it last was.
    places: [Option<String>; 2],
    /// The day on which the last one is expected.
    eta: Option<String>,
    /// The packages that have arrived.
    arrived: Option<u32>,
    is_recalled: bool,
}

/// A forwarder knows no lots, and is told of the cargo as a whole.
fn is_recalled(firm: &Machine, row: &Value) -> bool {
    row["recalled"] == true
        || firm.call(json!({ "call": "concerns", "subject": row["subject"] }))["found"][0]["kind"] == "recall"
}

/// None if a container is in no shipment, or in two.
fn facts_of(firm: &Machine) -> Option<Facts> {
    let mut standing = rows(firm, "shipments");
    standing.retain(|row| row["status"] != "cancelled");
    let workspace = firm.app().workspace().unwrap();
    let mut containers = Vec::new();
    let mut arrived = Some(0);
    for subject in standing.iter().filter_map(|row| row["subject"].as_str()) {
        let progress = firm.call(json!({ "call": "shipment-progress", "shipment": subject }));
        containers.extend(progress["containers"].as_array()?.clone());
        let waybill = shipping::waybills::query::read(&workspace.pending(), &subject.parse().unwrap()).ok()?;
        arrived = arrived.zip(waybill.delivered_packages).map(|(sum, more)| sum + more);
    }
    let place = |number: &str| {
        let cargo = containers.iter().find(|cargo| cargo["container"] == number)?;
        let mut history = cargo["history"].as_array()?.iter();
        let has_moved = history.any(|event| event["kind"] == "departed");
        Some(cargo["place"]["locode"].as_str().filter(|_| has_moved)?.to_owned())
    };
    let etas = containers.iter().filter_map(|cargo| cargo["eta"]["time"].as_str());
    (containers.len() == 2).then(|| Facts {
        places: [FIRST, SECOND].map(place),
        eta: etas.max().map(|time| time[..10].to_owned()),
        arrived,
        is_recalled: standing.iter().all(|row| is_recalled(firm, row)),
    })
}

struct Play {
    trade: Trade,
    dice: Hash,
    forwarder: usize,
    facts: Facts,
    log: Vec<String>,
}

impl Play {
    fn happens(&mut self, mishap: &str) -> bool {
        self.dice = Hash::of(self.dice.as_bytes());
        let happens = self.dice.0[0].is_multiple_of(2);
        self.log.extend(happens.then(|| mishap.to_owned()));
        happens
    }

    fn agree(&mut self, step: &str) {
        self.log.push(step.to_owned());
        let trade = &self.trade;
        let firms = [&trade.seller, &trade.forwarders[self.forwarder], &trade.buyer];
        let said = std::cell::RefCell::new(Vec::new());
        let all_agree = || {
            said.replace(Vec::from_iter(firms.map(facts_of)));
            said.borrow().iter().all(|facts| facts.as_ref() == Some(&self.facts))
        };
        assert!(
            trade.comes_true(all_agree),
            "{:?}\n{:?}\n{:?}\n{:?}",
            self.log,
            self.facts,
            said.borrow(),
            firms.map(home_codes)
        );
    }

    fn expect_in(&mut self, days: i64) {
        let job = format!("J-{}", self.forwarder);
        let row = [self.trade.job_row(&job, days)];
        let report = self.trade.import_jobs(self.forwarder, &row, json!({}));
        if let Some(question) = report["questions"][0]["id"].as_str() {
            self.trade
                .import_jobs(self.forwarder, &row, json!({ "answers": { question: "same" } }));
        }
        self.facts.eta = Some(day(&self.trade.seller, days));
        self.agree("job sheet");
    }

    fn moved(&mut self, container: usize, status: &str, (place, code): (&str, &str), vessel: &str, days: i64) {
        self.trade.report(
            self.forwarder,
            &[([FIRST, SECOND][container], status, place, vessel, days)],
        );
        self.facts.places[container] = Some(code.to_owned());
    }

    fn sail(&mut self) {
        self.expect_in(5);
        if self.happens("another forwarder") {
            self.forwarder = 1;
            self.trade.change_forwarder(1);
            self.agree("booked anew");
        }
        let is_split = self.happens("a container is split off");
        if is_split {
            self.split();
        }
        self.moved(0, "Departed", NINGBO, "MOON 1W", -35);
        let mut vessel = "MOON 1W";
        if self.happens("a container is rolled") {
            vessel = "STAR 2W";
            self.trade
                .report(self.forwarder, &[(SECOND, "Rolled", "Ningbo", vessel, -35)]);
            self.moved(1, "Departed", NINGBO, vessel, -28);
        } else {
            self.moved(1, "Departed", NINGBO, vessel, -35);
        }
        self.trade
            .report(self.forwarder, &[(SECOND, "ETA", "Rotterdam", vessel, 12)]);
        self.facts.eta = Some(day(&self.trade.seller, 12));
        self.agree("departed");
        // Among members, a split after the departure needs the consignee's consent.
        if !is_split && self.trade.tie == Tie::Connected && self.happens("a container is split off at sea") {
            self.split();
        }
        self.moved(0, "Discharged", ROTTERDAM, "MOON 1W", -4);
        self.agree("one is discharged");
        self.moved(1, "Discharged", ROTTERDAM, vessel, -3);
        self.facts.eta = None;
        self.agree("both are discharged");
    }

    fn split(&mut self) {
        let trade = &self.trade;
        let input = json!({ "containers": [SECOND] });
        let split = json!({ "call": "review-split", "shipment": shipments(&trade.seller)[0], "input": input });
        sign(&trade.seller, &trade.seller.call(split));
        let has_both = |firm: &Machine| {
            accept_changes(firm);
            shipments(firm).len() == 2 && facts_of(firm).is_some()
        };
        trade.until("the parts", || {
            has_both(&trade.buyer) && has_both(&trade.forwarders[self.forwarder])
        });
        let forwarder = &trade.forwarders[self.forwarder];
        let booked = |part: &Value| open(forwarder, part)["view"]["plan"]["cargo"]["packages"].as_u64();
        trade.until("the bookings of the parts", || {
            shipments(forwarder).iter().map(booked).sum::<Option<u64>>() == Some(10)
        });
        self.agree("split");
        // The forwarder's sheet still has one job with both containers.
        let row = self.trade.job_row(&format!("J-{}", self.forwarder), 5);
        self.trade.import_jobs(self.forwarder, &[row], json!({}));
        self.agree("the same job sheet");
    }

    fn arrive(&mut self) {
        for container in 0..2 {
            self.moved(container, "Delivered", ROTTERDAM, "", -1);
        }
        self.facts.arrived = Some(10);
        self.agree("delivered");
        if self.happens("the forwarder counts short") {
            count_short(&self.trade.forwarders[self.forwarder], 1);
            self.facts.arrived = Some(9);
            self.agree("counted");
        }
        if self.happens("the buyer counts short") {
            count_short(&self.trade.buyer, 2);
            self.facts.arrived = Some(8);
            self.agree("counted");
        }
    }

    fn recall(&mut self) {
        if self.happens("the buyer recalls") {
            self.trade.recall_by_buyer();
            self.trade
                .until("the task", || self.trade.buyer_recall_task().is_some());
        }
        recall_lot(&self.trade.seller, "SECRET-LOT");
        self.facts.is_recalled = true;
        self.agree("recalled");
    }
}

/// Counts the shipment that holds the first container.
fn count_short(firm: &Machine, missing: u32) {
    let all = shipments(firm);
    let first = all
        .iter()
        .find(|one| open(firm, one)["view"]["container"] == FIRST)
        .unwrap();
    count_of(firm, first, if all.len() == 1 { 10 } else { 6 } - missing);
}

const NINGBO: (&str, &str) = ("Ningbo", "CNNBO");
const ROTTERDAM: (&str, &str) = ("Rotterdam", "NLRTM");

fn play(tie: Tie, seed: u64) {
    let mut play = Play {
        trade: Trade::new(tie),
        dice: Hash::of(&seed.to_be_bytes()),
        forwarder: 0,
        facts: Facts::default(),
        log: vec![format!("{tie:?}, seed {seed}")],
    };
    play.trade.ship();
    play.agree("shipped");
    play.sail();
    play.arrive();
    play.recall();
}

#[test]
fn three_connected_firms_agree() {
    // This seed has a split at sea.
    play(Tie::Connected, 9);
}

#[test]
#[ignore = "long: a model on several nodes"]
fn three_members_agree() {
    play(Tie::Members, 1);
}

#[test]
#[ignore = "long"]
fn many_times_three_firms_agree() {
    std::thread::scope(|scope| {
        for tie in [Tie::Connected, Tie::Members] {
            scope.spawn(move || (1..15).for_each(|seed| play(tie, seed)));
        }
    });
}
