//! An exporter, its forwarder and its buyer work on one shipment, as connected partners or as members.

mod arrival;
mod booking;
mod model;
mod passports;
mod recalls;

use super::*;
use crate::import::files::preview::import_with;
use crate::shipping::waybills::{cells, make as make_paper};
use crate::testing::network::TestNetwork;
use ledger::DAY_MILLIS;
use std::time::{Duration, Instant};
use test_support::has_word;

const FIRST: &str = "CSNU6101003";
const SECOND: &str = "CSQU3054383";
const JOB_HEAD: &str = "Job No,HBL,Container,Vessel,Carrier,Mode,Shipper,Consignee,From,To,Goods,Pkgs,ETA,Free days";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Tie {
    Connected,
    Members,
}

/// An alliance doubles the time of a test, so only the long run repeats each between members.
fn ties() -> impl Iterator<Item = Tie> {
    let members = std::env::var_os("SEALROAD_LONG").map(|_| Tie::Members);
    std::iter::once(Tie::Connected).chain(members)
}

/// An order of 100 batteries in ten cartons, FOB Ningbo.
struct Trade {
    tie: Tie,
    seller: Machine,
    buyer: Machine,
    forwarders: [Machine; 2],
    /// How the seller names those.
    names: [Value; 2],
    order: Value,
    _store: MockStore,
    _network: Option<TestNetwork>,
}

const FIRMS: [(&str, &str, &str); 4] = [
    ("Foshan Cells", "CN", "exporter"),
    ("Fiets Import", "NL", "buyer"),
    ("Pearl Freight", "CN", "forwarder"),
    ("Delta Cargo", "CN", "forwarder"),
];

fn day(firm: &Machine, days: i64) -> String {
    let now = firm.app().workspace().unwrap().clock.now();
    now.plus_millis(days * DAY_MILLIS).to_string()[..10].to_owned()
}

fn home_codes(firm: &Machine) -> Vec<String> {
    let home = firm.call(json!({ "call": "home" }));
    let entries = home["now"].as_array().unwrap().iter();
    entries
        .map(|entry| entry["code"].as_str().unwrap().to_owned())
        .collect()
}

/// The subjects of a firm's shipments that are not cancelled.
fn shipments(firm: &Machine) -> Vec<Value> {
    let standing = rows(firm, "shipments")
        .into_iter()
        .filter(|row| row["status"] != "cancelled");
    standing.map(|mut row| row["subject"].take()).collect()
}

/// The page of a firm's only shipment; null if it has none or several.
fn page(firm: &Machine) -> Value {
    match &shipments(firm)[..] {
        [only] => open(firm, only),
        _ => Value::Null,
    }
}

/// Accepts the partners' changes that wait for a person.
fn accept_changes(firm: &Machine) {
    for task in tasks(firm) {
        drop(answer(firm, &task, None));
    }
}

fn paper(firm: &Machine, paper: &str) -> String {
    let request = json!({ "call": "transport-paper", "paper": paper, "shipments": shipments(firm), "language": "en",
        "format": "xlsx" });
    cells(make_paper(firm, request))
}

fn count(firm: &Machine, packages: u32) {
    count_of(firm, &shipments(firm)[0], packages);
}

fn count_of(firm: &Machine, shipment: &Value, packages: u32) {
    let of = json!({ "shipment": shipment });
    let input = json!({ "unscanned": packages, "place": place("Rotterdam", "NLRTM") });
    firm.call(json!({ "call": "count-sign", "of": of, "input": input }));
}

impl Trade {
    fn new(tie: Tie) -> Self {
        let store = MockStore::start();
        let network = (tie == Tie::Members).then(|| TestNetwork::new(1));
        let [seller, buyer, first, second] = FIRMS.map(|(name, country, role)| match &network {
            Some(network) => network.join(name, country, role),
            None => firm(name, country),
        });
        if tie == Tie::Connected {
            rent(&seller, &store);
        }
        let [to_buyer, to_first, to_second] = [(&buyer, 1), (&first, 2), (&second, 3)].map(|(other, at)| {
            if tie == Tie::Members {
                return json!({ "party": other.party });
            }
            let entry = partner(&seller, &format!("P{at}"), FIRMS[at].0, FIRMS[at].1);
            connect(&seller, &entry, other);
            json!({ "partner": entry })
        });
        let battery = json!({ "number": "BAT", "name": { "en": "Battery" }, "unit": "H87", "hs": "850760" });
        let dangerous = json!({ "un_number": "UN3480", "shipping_name": "LITHIUM ION BATTERIES", "hazard_class": "9" });
        seller.sign("supply-chain.product-defined.1", battery, dangerous);
        let made = json!({ "number": "SECRET-LOT", "product": seller.subject("product", "BAT"), "quantity": pieces(500),
            "origin": "CN", "place": place("Ningbo", "CNNBO"),
            "at": { "time": format!("{}T08:00:00.000Z", day(&seller, -60)), "zone": "+08:00" } });
        seller.sign("supply-chain.lot-made.1", made, json!({}));
        let mut input = order_input(&seller, "sale", "BAT", 100);
        input["number"] = json!("SO-1");
        input["party"] = to_buyer;
        input["delivery"]["incoterm"] = json!("FOB");
        input["delivery"]["place"] = place("Ningbo", "CNNBO");
        let trade = Self {
            tie,
            order: json!(seller.subject("order", "SO-1")),
            seller,
            buyer,
            forwarders: [first, second],
            names: [to_first, to_second],
            _store: store,
            _network: network,
        };
        trade.agree(&input);
        trade
    }

    fn agree(&self, input: &Value) {
        let Self {
            seller, buyer, order, ..
        } = self;
        if self.tie == Tie::Connected {
            let review = seller.call(json!({ "call": "order-review", "input": input }));
            assert!(!has_word(&review.to_string(), "CCC"), "{review}");
            return sign(seller, &review);
        }
        let lines = json!([{ "product": seller.subject("product", "BAT"), "quantity": pieces(100) }]);
        let mut terms = json!({ "number": "SO-1", "lines": lines, "delivery": input["delivery"] });
        let mut quotation = terms.clone();
        quotation["buyer"] = input["party"].clone();
        quotation["until"] = json!(format!("{}T00:00:00.000Z", day(seller, 5)));
        let prices = json!({ "prices": { "currency": "USD", "freight": 0, "lines": [4_000] } });
        terms["quotation"] = json!(seller.sign("marketplace.quotation-issued.1", quotation, prices));
        terms["seller"] = json!(seller.party);
        terms["order"] = order.clone();
        let is_priced = |page: &Value| page["timeline"][0]["private"]["prices"].is_object();
        let page = buyer.wait_until(&json!({ "call": "open", "subject": order }), "the prices", is_priced);
        let offer = buyer.sign("marketplace.ordered.1", terms, json!({}));
        let accepted = json!({ "order": order, "offer": offer, "prices": page["timeline"][0]["committed"]["prices"] });
        seller.sign("marketplace.accepted.1", accepted, json!({}));
    }

    fn firms(&self) -> [&Machine; 4] {
        [&self.seller, &self.forwarders[0], &self.forwarders[1], &self.buyer]
    }

    /// Lets letters or blocks pass until something holds. Nobody answers a question.
    fn comes_true(&self, holds: impl Fn() -> bool) -> bool {
        let started = Instant::now();
        while started.elapsed() < test_support::TIMEOUT {
            match self.tie {
                Tie::Connected => self.firms().into_iter().for_each(|firm| drop(sync(firm))),
                Tie::Members => std::thread::sleep(Duration::from_millis(100)),
            }
            if holds() {
                return true;
            }
        }
        false
    }

    #[track_caller]
    fn until(&self, what: &str, holds: impl Fn() -> bool) {
        assert!(
            self.comes_true(holds),
            "{:?} {what}: {:?}",
            self.tie,
            self.firms().map(tasks)
        );
    }

    /// Packs six cartons into the first container and four into the second. Returns the review.
    fn pack(&self) -> Value {
        let seller = &self.seller;
        let row = |cartons: u32, container: &str| {
            json!({ "product": seller.subject("product", "BAT"), "cartons": cartons, "per_carton": "10",
                "gross_grams": 31_000, "size": { "length_mm": 500, "width_mm": 400, "height_mm": 300 },
                "container": container })
        };
        let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Rotterdam", "NLRTM"), "mode": "vessel" });
        let input = json!({ "subject": self.order, "number": "SH-1", "legs": [leg], "forwarder": self.names[0],
            "containers": [{ "number": FIRST, "seal": "S1" }, { "number": SECOND, "seal": "S2" }],
            "rows": [row(6, FIRST), row(4, SECOND)], "marks": "FIETS\nROTTERDAM",
            "at": { "time": format!("{}T08:00:00.000Z", day(seller, -40)), "zone": "+08:00" } });
        let review = seller.call(json!({ "call": "packing-review", "input": input }))["review"].take();
        sign(seller, &review);
        review
    }

    fn ship(&self) -> Value {
        let review = self.pack();
        self.await_booking(0);
        review
    }

    fn await_booking(&self, forwarder: usize) {
        self.until("the booking request", || {
            let job = page(&self.forwarders[forwarder]);
            job["view"]["plan"]["cargo"]["description"] == "Battery" && page(&self.buyer).is_object()
        });
    }

    /// A row of the forwarder's own job sheet.
    fn job_row(&self, job: &str, eta: i64) -> String {
        let eta = day(&self.seller, eta);
        format!(
            "{job},HBL-7,{FIRST} {SECOND},MOON 1W,COSCO,sea,Foshan Cells Co,Fiets BV,Ningbo,Rotterdam,Cells,10,{eta},7"
        )
    }

    fn import_jobs(&self, forwarder: usize, rows: &[String], options: Value) -> Value {
        let sheet = format!("{JOB_HEAD}\n{}\n", rows.join("\n"));
        import_with(self.forwarders[forwarder].app(), sheet, options)["report"].take()
    }

    /// Imports a status sheet: container, status, place, vessel and the day from today.
    fn report(&self, forwarder: usize, statuses: &[(&str, &str, &str, &str, i64)]) {
        let rows = statuses.iter().map(|(container, status, place, vessel, days)| {
            format!(
                "{container},{status},{place},{vessel},{} 10:00\n",
                day(&self.seller, *days)
            )
        });
        let sheet = format!("Container,Status,Location,Vessel,Date\n{}", String::from_iter(rows));
        let seen = import_with(self.forwarders[forwarder].app(), sheet, json!({}));
        assert_eq!(seen["report"]["refused"], json!([]), "{:?}", self.tie);
    }

    fn depart(&self, forwarder: usize) {
        self.report(
            forwarder,
            &[FIRST, SECOND].map(|container| (container, "Departed", "Ningbo", "MOON 1W", -35)),
        );
    }

    /// The carrier's word.
    fn deliver(&self, forwarder: usize) {
        self.depart(forwarder);
        for (status, days) in [("Discharged", -3), ("Delivered", -1)] {
            self.report(
                forwarder,
                &[FIRST, SECOND].map(|container| (container, status, "Rotterdam", "", days)),
            );
        }
        self.until("the delivery", || page(&self.buyer)["view"]["stage"] == "delivered");
    }

    /// The lot as the buyer knows it. A member learns of it by a disclosure, some time after the shipment.
    fn lot_at_buyer(&self) -> Value {
        let buyer = &self.buyer;
        if self.tie == Tie::Connected {
            return open(buyer, &shipments(buyer)[0])["bought_in"][0]["lot"].take();
        }
        let is_disclosed = |lot: &Value| lot["name"]["en"] == "Battery";
        self.until("the disclosure", || rows(buyer, "lots").iter().any(is_disclosed));
        json!(self.seller.subject("lot", "SECRET-LOT"))
    }

    /// The buyer's own recall of the lot that it has got.
    fn recall_by_buyer(&self) -> Value {
        let buyer = &self.buyer;
        let lot = self.lot_at_buyer();
        let terms =
            json!({ "hazard": "serious", "reason": { "en": "Fire" }, "instruction": { "en": "Stop" }, "contact": "" });
        let prepared = buyer.call(json!({ "call": "recall-review", "scope": { "subjects": [lot] }, "terms": terms }));
        sign(buyer, &prepared["review"]);
        prepared
    }

    fn buyer_recall_task(&self) -> Option<Value> {
        let home = self.seller.call(json!({ "call": "home" }));
        let mut entries = home["now"].as_array().unwrap().iter();
        entries.find(|entry| entry["code"] == "recall-by-buyer").cloned()
    }

    fn change_forwarder(&self, to: usize) {
        let mut body = page(&self.seller)["amendment"]["body"].take();
        body["details"]["forwarder"] = self.names[to].clone();
        self.seller.sign("logistics.shipment-amended.1", body, json!({}));
        self.await_booking(to);
    }
}
