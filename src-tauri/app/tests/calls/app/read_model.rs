//! Seeded sequences of work, after which the read model must equal one that is built at once.

use crate::testing::network::{Machine, TestNetwork, profile};
use crate::testing::read_model::{assert_equals_rebuilt, model_rows};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, product_payload};
use ledger::{DAY_MILLIS, Hash, Time};
use serde_json::{Value, json};
use std::collections::BTreeSet;

const OPENINGS: &str = "openings";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Order,
    Deposit,
    Ship,
    Deliver,
    Invoice,
    Pay,
    Credit,
    Withhold,
    Disclose,
    Erase,
    Wait,
}
use Step::*;

const STEPS: [Step; 11] = [
    Order, Deposit, Ship, Invoice, Withhold, Wait, Disclose, Deliver, Pay, Credit, Erase,
];

struct Office {
    firm: Machine,
    random: Hash,
    day: u16,
    /// Each order has a customer, lot, shipment and invoice of the same number.
    orders: usize,
    /// Private fields that have yet to arrive.
    withheld: Vec<(String, Value)>,
    with_amounts: Vec<String>,
    done: BTreeSet<Step>,
}

impl Office {
    fn new(firm: Machine, seed: u8) -> Self {
        firm.sign(
            "supply-chain.product-defined.1",
            product_payload("P")["body"].take(),
            json!({}),
        );
        let (withheld, with_amounts, done) = Default::default();
        Self {
            firm,
            random: Hash::of(&[seed]),
            day: 0,
            orders: 0,
            withheld,
            with_amounts,
            done,
        }
    }

    fn below(&mut self, bound: usize) -> usize {
        self.random = Hash::of(self.random.as_bytes());
        usize::from(self.random.0[0]) % bound
    }

    fn in_days(&self, days: i64) -> Time {
        self.firm
            .app()
            .workspace()
            .unwrap()
            .clock
            .now()
            .plus_millis(days * DAY_MILLIS)
    }

    /// A step that does not fit its order is refused, as it is for a user.
    fn attempt(&mut self, request: Value) -> Option<()> {
        let app = self.firm.app();
        let review = app.call(crate::testing::answer_billing(app, request)).ok()?;
        (review["problems"] == json!([])).then_some(())?;
        let signed = self
            .firm
            .call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        let fields = &review["records"][0]["private"]["fields"];
        if fields["amount"].is_object() || fields["prices"].is_object() {
            self.with_amounts
                .push(signed["records"][0][0].as_str().unwrap().to_owned());
        }
        Some(())
    }

    fn record(&mut self, kind: &str, body: Value) -> Option<()> {
        self.attempt(json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] }))
    }

    fn customer(&self, number: &str) -> Option<Value> {
        let mut found = self
            .firm
            .call(json!({ "call": "party-choices", "text": format!("Person{number}") }));
        Some(json!({ "partner": found["choices"].get_mut(0)?["id"].take() }))
    }

    fn order(&mut self) -> Option<()> {
        let number = format!("N{:03}", self.orders);
        self.orders += 1;
        let mut person = profile(&format!("Person{number}"), "DE", "buyer");
        person["visibility"] = json!("unlisted");
        self.record(
            "parties.partner-named.1",
            json!({ "number": number, "profile": person }),
        )?;
        let schedule = json!([{ "share": 3_000, "due": "deposit" }, { "share": 7_000, "due": "bl-copy" }]);
        let input = json!({ "purpose": "sale", "number": number, "party": self.customer(&number)?, "currency": "EUR",
            "freight": 0, "terms": { "schedule": schedule },
            "lines": [{ "product": { "known": self.firm.subject("product", "P") }, "quantity": pieces(10), "price": 90_000 }],
            "delivery": { "incoterm": "DAP", "place": place("Wien", "ATVIE"), "by": self.in_days(2) } });
        self.attempt(json!({ "call": "order-review", "input": input }))
    }

    fn ship(&mut self, number: &str, is_delivery: bool) -> Option<()> {
        let [order, lot, shipment] = ["order", "lot", "shipment"].map(|of| self.firm.subject(of, number));
        let from = place("Ningbo", "CNNBO");
        let to = place("Wien", "ATVIE");
        let at = json!({ "time": self.in_days(0), "zone": "+08:00" });
        if is_delivery {
            self.record(
                "logistics.arrived.1",
                json!({ "shipment": shipment, "place": to, "at": at, "mode": "rail" }),
            )?;
            return self.record(
                "logistics.delivered.1",
                json!({ "shipment": shipment, "place": to, "at": at, "packages": 1 }),
            );
        }
        let made = json!({ "number": number, "product": self.firm.subject("product", "P"), "quantity": pieces(25),
            "place": from, "at": at, "origin": "CN" });
        self.record("supply-chain.lot-made.1", made)?;
        let plan = json!({ "number": number, "consignor": { "party": self.firm.party }, "consignee": self.customer(number)?,
            "legs": [{ "from": from, "to": to, "mode": "rail" }], "orders": [order], "eta": self.in_days(3) });
        self.record("logistics.shipment-planned.1", plan)?;
        let packages = json!([{ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(10) }] }]);
        self.record(
            "logistics.packed.1",
            json!({ "shipment": shipment, "packages": packages, "place": from, "at": at }),
        )?;
        self.record(
            "logistics.departed.1",
            json!({ "shipment": shipment, "place": from, "at": at, "mode": "rail" }),
        )
    }

    fn erase(&mut self, number: &str) -> Option<()> {
        let partner = self.customer(number)?["partner"].take();
        self.firm
            .call(json!({ "call": "erase", "subject": partner, "contact": null, "mentions": [] }));
        let views = crate::testing::unlocked_content(&self.firm.folder.0.join("views.db"));
        assert!(!views.contains(&format!("Person{number}")));
        Some(())
    }

    fn take(&mut self, step: Step) -> Option<()> {
        let number = format!("N{:03}", self.below(self.orders.max(1)));
        let [order, invoice] = ["order", "invoice"].map(|of| self.firm.subject(of, &number));
        let store = |firm: &Machine| firm.app().workspace().unwrap().local_store.clone();
        let review = |call: &str, input: Value| json!({ "call": call, "input": input });
        match step {
            Order => self.order()?,
            Ship | Deliver => self.ship(&number, step == Deliver)?,
            Deposit => self.attempt(review("payment-review", json!({ "about": order, "amount": 1_000 })))?,
            Pay => self.attempt(review(
                "payment-review",
                json!({ "about": invoice, "amount": 3_900, "charges": 100 }),
            ))?,
            Invoice => self.attempt(review("billing-review", json!({ "about": order, "number": number })))?,
            Credit => self.attempt(review(
                "billing-review",
                json!({ "about": invoice, "reason": "Broken" }),
            ))?,
            Erase => self.erase(&number)?,
            Withhold => {
                let index = self.below(self.with_amounts.len().max(1));
                let record = self.with_amounts.get(index)?;
                self.withheld
                    .push((record.clone(), store(&self.firm).get(OPENINGS, record).unwrap()?));
                store(&self.firm).delete(OPENINGS, record).unwrap();
            }
            Disclose => {
                let (record, openings) = self.withheld.pop()?;
                store(&self.firm).put(OPENINGS, &record, &openings).unwrap();
            }
            Wait => {
                self.day += 3;
                self.firm.start_on_day(self.day);
            }
        }
        self.done.insert(step);
        Some(())
    }

    /// Takes every step once, and then `count` at random. Some changes pile up before the model sees them.
    fn work(&mut self, count: usize) {
        for step in STEPS {
            self.take(step);
            assert_equals_rebuilt(self.firm.app());
        }
        self.take(Order);
        for _ in 0..count {
            let step = STEPS[self.below(STEPS.len())];
            self.take(step);
            match self.below(4) {
                0 => assert_equals_rebuilt(self.firm.app()),
                1 => {}
                _ => drop(model_rows(self.firm.app())),
            }
        }
        while self.take(Disclose).is_some() {}
        assert_equals_rebuilt(self.firm.app());
        assert_eq!(self.done, BTreeSet::from(STEPS));
    }

    fn rows_of(&self, table: &str) -> usize {
        model_rows(self.firm.app())
            .iter()
            .filter(|row| row.starts_with(table))
            .count()
    }
}

fn seeds(quick: u8) -> std::ops::Range<u8> {
    0..if std::env::var_os("SEALROAD_LONG").is_some() {
        quick * 10
    } else {
        quick
    }
}

#[test]
fn a_grown_model_equals_a_rebuilt_one_with_late_fields_erasure_and_time() {
    for seed in seeds(3) {
        let folder = TestFolder::new();
        let mut office = Office::new(Machine::new(app_with_firm(&folder), folder), seed);
        office.work(50);
        for table in ["relations", "documents", "money_entries", "stock_moves"] {
            assert!(office.rows_of(table) > 0, "{table}");
        }
        office.firm.start_on_day(0);
        assert_equals_rebuilt(office.firm.app());
    }
}

mod network {
    use super::*;

    /// The validator stops again, so that nothing changes during the comparison.
    fn connect(office: &mut Office, operator: &mut Machine, days_later: u16) {
        office.day += days_later;
        office.firm.stop();
        operator.start_on_day(office.day);
        let product = product_payload(&format!("DAY-{}", office.day))["body"].take();
        operator.sign("supply-chain.product-defined.1", product, json!({}));
        operator.wait_until_sent();
        office.firm.start_on_day(office.day);
        if days_later > 30 {
            let invitation = operator.call(json!({ "call": "invite" }))["file"]["content"].take();
            office.firm.call(json!({ "call": "trust", "invitation": invitation }));
        }
        office
            .firm
            .wait_until(&json!({ "call": "session" }), "the outbox is empty", |session| {
                !model_rows(office.firm.app()).is_empty() && session["unsent"] == 0
            });
        operator.stop();
        office.firm.start_on_day(office.day);
        assert_equals_rebuilt(office.firm.app());
    }

    #[test]
    fn a_grown_model_equals_a_rebuilt_one_when_the_outbox_is_confirmed_or_rejected() {
        for seed in seeds(1) {
            let mut network = TestNetwork::new(1);
            let firm = network.join("Jilin Textiles", "CN", "exporter");
            let operator = &mut network.validators[0];
            operator.stop();
            let mut office = Office::new(firm, seed);
            office.work(10);
            connect(&mut office, operator, 0);
            let confirmed = office.rows_of("documents");
            office.work(20);
            assert!(office.rows_of("documents") > confirmed);
            // Records this old are rejected.
            connect(&mut office, operator, 35);
            assert_eq!(office.rows_of("documents"), confirmed);
        }
    }
}

mod crowded {
    use super::*;
    use crate::app::crowded::business::Business;
    use crate::testing::trade::TradeFixture;
    use crate::testing::{call_ok, follow_tour, follow_tour_with_review};

    #[test]
    fn a_grown_model_equals_a_rebuilt_one_after_each_step_of_the_tour() {
        let trade = TradeFixture::new();
        let mut taken = Vec::new();
        // Switching firms rebuilds the model, so it is made current between the switch and the signature.
        while let Some(step) = follow_tour_with_review(&trade.app, 1, |_, _| drop(model_rows(&trade.app))).pop() {
            assert_equals_rebuilt(&trade.app);
            taken.push(step);
        }
        assert_eq!(taken.last().unwrap(), "thread.revoke");
    }

    #[test]
    #[ignore = "long: takes many steps"]
    fn a_grown_model_equals_a_rebuilt_one_for_each_firm_as_time_passes() {
        let mut trade = TradeFixture::new();
        while follow_tour(&trade.app, 1)[0] != "thread.drawn" {}
        Business::plant(&trade);
        let times = [1, 8, 31, 100, 400].map(|days| trade.days_from_now(days));
        for firm in call_ok(&trade.app, json!({ "call": "session" }))["shoes"]
            .as_array()
            .unwrap()
        {
            // Only a restart sets the sample's clock back.
            trade = trade.restart();
            assert!(trade.days_from_now(0) < times[0]);
            call_ok(&trade.app, json!({ "call": "step-into", "party": firm["party"] }));
            let before = model_rows(&trade.app);
            for time in &times {
                trade.app.workspace().unwrap().set_clock(time.parse().unwrap());
                assert_equals_rebuilt(&trade.app);
            }
            assert_ne!(model_rows(&trade.app), before);
        }
    }

    #[test]
    fn home_says_that_it_is_indexing_and_then_gives_the_tasks() {
        let folder = TestFolder::new();
        let mut office = Office::new(Machine::new(app_with_firm(&folder), folder), 0);
        office.order().unwrap();
        for batch in 0..3 {
            let payloads = Vec::from_iter((0..670).map(|index| product_payload(&format!("P{batch}-{index}"))));
            office
                .attempt(json!({ "call": "review", "payloads": payloads }))
                .unwrap();
        }
        let firm = &office.firm;
        let home = json!({ "call": "home", "limit": 5 });
        firm.app().workspace().unwrap().node.read_model().discard().unwrap();
        let first = firm.call(home.clone());
        assert_eq!(
            json!([first["now"][0]["code"], first["waiting"]]),
            json!(["indexing", []])
        );
        let total = first["now"][0]["values"]["total"].as_str().unwrap();
        assert!(total.parse::<u32>().unwrap() > 2_010, "{total}");
        let later = firm.wait_until(&home, "the tasks", |home| home["now"][0]["code"] != "indexing");
        assert_eq!(later["waiting"][0]["code"], "deposit-awaited");
        assert_equals_rebuilt(firm.app());
    }
}
