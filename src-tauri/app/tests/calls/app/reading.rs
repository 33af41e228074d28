//! Tests need-to-know reading: a trade between desktops, each of which reads only its part.

mod named_firms;

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{POLL_INTERVAL, call_error_code};
use ledger::Subject;
use serde_json::{Value, json};
use std::time::Instant;
use systems::access::Reading;

const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";

fn at(day: u32) -> Value {
    json!({ "time": format!("2026-11-{day:02}T08:00:00.000Z"), "zone": "+08:00" })
}

fn subject(text: &str) -> Subject {
    text.parse().unwrap()
}

fn sign(machine: &Machine, kind: &str, body: Value) -> String {
    machine.sign(&format!("{kind}.1"), body, json!({}))
}

/// Waits until a record is confirmed on a machine, and returns its entry.
#[track_caller]
fn confirmed(machine: &Machine, id: &str) -> Value {
    let reply = machine.wait_until(&json!({ "call": "record", "id": id }), "confirmed", |reply| {
        reply["entry"]["height"].is_number()
    });
    reply["entry"].clone()
}

/// Signs a record whose review finds no problem, and returns the code with which the validators refuse it. Signing
/// reports that itself if they answer in time.
#[track_caller]
fn refusal_of(machine: &Machine, kind: &str, body: &Value) -> Value {
    let review = json!({ "call": "review", "payloads": [{ "kind": format!("{kind}.1"), "body": body }] });
    let review = machine.wait_until(&review, kind, |review| review["problems"] == json!([]));
    let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
    let id = match machine.app().call(sign) {
        Ok(signed) => signed["records"][0][0].clone(),
        Err(error) => return error["code"].clone(),
    };
    let page = machine.wait_until(&json!({ "call": "desks" }), "it is refused", |page| {
        page["aside"][0]["id"] == id
    });
    page["aside"][0]["why"]["code"].clone()
}

#[track_caller]
fn wait_for(what: &str, holds: impl Fn() -> bool) {
    let started = Instant::now();
    while !holds() {
        assert!(started.elapsed() < test_support::TIMEOUT, "{what}");
        std::thread::park_timeout(10 * POLL_INTERVAL);
    }
}

struct Trade {
    network: TestNetwork,
    seller: Machine,
    buyer: Machine,
    carrier: Machine,
    lender: Machine,
}

impl Trade {
    fn new() -> Self {
        let network = TestNetwork::new(1);
        let firms = [
            ("Seller", "exporter"),
            ("Buyer", "buyer"),
            ("Carrier", "carrier"),
            ("Bank", "lender"),
        ];
        let firms = firms.map(|(name, role)| network.invite(name, "DE", role));
        firms.iter().for_each(|firm| network.vote(&firm.party, "admitted"));
        firms.iter().for_each(Machine::wait_until_sent);
        let [seller, buyer, carrier, lender] = firms;
        Self {
            network,
            seller,
            buyer,
            carrier,
            lender,
        }
    }

    /// The product, lot, order, contract, invoice, request for finance and shipment.
    fn subjects(&self) -> [String; 7] {
        let sellers = |kind| self.seller.subject(kind, "1");
        let [order, contract] = ["order", "contract"].map(|kind| self.buyer.subject(kind, "1"));
        [
            sellers("product"),
            sellers("lot"),
            order,
            contract,
            sellers("invoice"),
            sellers("finance"),
            sellers("shipment"),
        ]
    }

    /// An order of an unlisted product, with a contract and a pledged invoice.
    fn agree_and_finance(&self) {
        let Self {
            seller, buyer, lender, ..
        } = self;
        let [product, _, order, contract, invoice, finance, _] = self.subjects();
        let defined = json!({ "number": "1", "name": { "en": "Cover" }, "unit": "H87" });
        confirmed(seller, &sign(seller, "supply-chain.product-defined", defined));
        let lines = json!([{ "product": product, "quantity": pieces(20) }]);
        let delivery = json!({ "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": FAR_FUTURE });
        let ordered = json!({ "number": "1", "seller": seller.party, "lines": lines, "delivery": delivery });
        let offer = sign(buyer, "marketplace.ordered", ordered);
        confirmed(
            buyer,
            &sign(
                seller,
                "marketplace.accepted",
                json!({ "order": order, "offer": offer }),
            ),
        );
        let deposit = json!({ "when": { "due": { "debtor": "seller", "by": FAR_FUTURE } }, "owes": { "once": { "share": 1_000 } } });
        let offered = json!({ "number": "1", "order": order, "buyer": buyer.party, "seller": seller.party, "lines": lines,
            "incoterm": "DAP", "place": delivery["place"], "by": FAR_FUTURE, "clauses": [deposit], "dispute_days": 10,
            "law": "DE", "forum": "DIS" });
        sign(buyer, "contracts.offered", offered);
        sign(
            seller,
            "contracts.accepted",
            json!({ "contract": contract, "order": order }),
        );
        let amount = json!({ "amount": { "amount": 45_000, "currency": "EUR" } });
        let invoiced = json!({ "number": "1", "order": order, "due": FAR_FUTURE });
        let invoiced = confirmed(buyer, &seller.sign("marketplace.invoiced.1", invoiced, amount));
        let owed = json!({ "invoice": invoice, "owed": true, "amount": invoiced["committed"]["amount"] });
        sign(buyer, "marketplace.invoice-answered", owed);
        sign(
            seller,
            "credit.finance-asked",
            json!({ "number": "1", "invoice": invoice, "lenders": [lender.party] }),
        );
        let terms = json!({ "finance": finance, "advance": 8_000, "fee": 100, "until": FAR_FUTURE });
        let offer = sign(lender, "credit.finance-offered", terms);
        let accepted = json!({ "finance": finance, "invoice": invoice, "offer": offer, "lender": lender.party });
        confirmed(lender, &sign(seller, "credit.finance-accepted", accepted));
    }

    /// Packs the order's goods and offers them to the carrier; returns the offer.
    fn pack_and_offer(&self) -> String {
        let seller = &self.seller;
        let start = place("Shanghai", "CNSHA");
        let [product, lot, order, .., shipment] = self.subjects();
        let made = json!({ "number": "1", "product": product, "quantity": pieces(300), "place": start, "at": at(1), "origin": "CN" });
        sign(seller, "supply-chain.lot-made", made);
        let planned = json!({ "number": "1", "consignor": { "party": seller.party }, "consignee": { "party": self.buyer.party },
            "orders": [order], "legs": [{ "from": start, "to": place("Duisburg", "DEDUI"), "mode": "rail" }] });
        sign(seller, "logistics.shipment-planned", planned);
        let packages = json!([{ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(20) }] }]);
        sign(
            seller,
            "logistics.packed",
            json!({ "shipment": shipment, "packages": packages, "place": start, "at": at(1) }),
        );
        let offered = json!({ "shipment": shipment, "to": { "party": self.carrier.party }, "place": start, "at": at(2), "packages": 1 });
        sign(seller, "logistics.handover-offered", offered)
    }

    /// The carrier accepts the goods and scans their departure and arrival; returns the last record.
    fn carry(&self, offer: &str) -> String {
        let [.., shipment] = self.subjects();
        let accepted = json!({ "shipment": shipment, "offer": offer, "at": at(2), "packages": 1 });
        sign(&self.carrier, "logistics.handover-accepted", accepted);
        let scan = |name, locode, day| json!({ "shipment": shipment, "place": place(name, locode), "at": at(day), "mode": "rail" });
        sign(&self.carrier, "logistics.departed", scan("Shanghai", "CNSHA", 3));
        sign(&self.carrier, "logistics.arrived", scan("Duisburg", "DEDUI", 18))
    }

    /// Asserts that the scan reached the order, the contract and the lender, and that the carrier holds none of them.
    fn assert_scan_moved_the_trade(&self, scan: &str) {
        let [_, lot, order, contract, invoice, finance, _] = self.subjects();
        confirmed(&self.carrier, scan);
        for (machine, moved) in [(&self.buyer, &order), (&self.seller, &contract), (&self.lender, &order)] {
            let node = &machine.app().workspace().unwrap().node;
            wait_for(moved, || {
                let history = node.history(&subject(moved), 0, 99).unwrap();
                history.iter().any(|stored| stored.record.id().to_string() == scan)
            });
        }
        let node = &self.carrier.app().workspace().unwrap().node;
        let (held, _) = node.records_between(None, None, None, 0, 999).unwrap();
        let kinds = held.iter().map(|stored| stored.record.kind().as_str());
        let public = ["logistics.", "parties.", "alliance.", "supply-chain.product-defined"];
        let others: Vec<&str> = kinds
            .filter(|kind| !public.iter().any(|start| kind.starts_with(start)))
            .collect();
        assert_eq!(others, [""; 0]);
        for hidden in [lot, order, contract, invoice, finance] {
            let open = json!({ "call": "open", "subject": hidden });
            assert!(hidden.starts_with("lot:") || call_error_code(self.carrier.app(), open) == "unknown-subject");
            wait_for(&hidden, || node.is_withheld(&subject(&hidden)).unwrap());
            assert!(node.pending_entry(&subject(&hidden)).unwrap().is_none(), "{hidden}");
            assert!(node.cached_evidence(&subject(&hidden)).is_none(), "{hidden}");
            assert_eq!(
                node.evidence(&subject(&hidden), Vec::new()).unwrap_err().code(),
                "node.withheld"
            );
        }
        let effects = self.carrier.call(json!({ "call": "consequences", "record": scan }));
        let moved = effects["moved"].as_array().unwrap();
        for notified in ["order", "contract"] {
            let effect = moved.iter().find(|effect| effect["row"]["type"] == notified);
            assert_eq!(effect.unwrap()["took"], "heard", "{effects:#}");
        }
    }

    fn assert_readings(&self) {
        use Reading::{Disclosure, None as Nothing, Routing, Whole};
        let node = &self.network.validators[0].app().workspace().unwrap().node;
        let operator = &self.network.validators[0];
        // In the order of `subjects`.
        for (name, firm, expected) in [
            ("seller", &self.seller, [Whole; 7]),
            (
                "buyer",
                &self.buyer,
                [Whole, Disclosure, Whole, Whole, Whole, Routing, Whole],
            ),
            (
                "carrier",
                &self.carrier,
                [Whole, Disclosure, Routing, Routing, Nothing, Nothing, Whole],
            ),
            (
                "lender",
                &self.lender,
                [Whole, Nothing, Whole, Routing, Whole, Whole, Nothing],
            ),
            ("an operator's desktop", operator, [Nothing; 7]),
        ] {
            let party = firm.party.parse().unwrap();
            let read = self
                .subjects()
                .map(|one| node.may_read(Some(&party), &subject(&one)).unwrap());
            assert_eq!(read, expected, "{name}");
        }
    }

    /// The buyer takes delivery and processes the goods, which neither the supplier's lot nor the shipment shows.
    fn assert_processing_stays_with_the_buyer(&self) {
        let buyer = &self.buyer;
        let end = place("Duisburg", "DEDUI");
        let [_, lot, .., shipment] = self.subjects();
        let delivered = json!({ "shipment": shipment, "place": end, "at": at(19), "packages": 1 });
        confirmed(buyer, &sign(&self.carrier, "logistics.delivered", delivered));
        sign(
            buyer,
            "supply-chain.product-defined",
            json!({ "number": "2", "name": { "en": "Set" }, "unit": "H87" }),
        );
        let process = |number: &str, count| {
            let inputs = json!([{ "lot": lot, "quantity": pieces(count), "received_in": shipment }]);
            let outputs =
                json!([{ "number": number, "product": buyer.subject("product", "2"), "quantity": pieces(1) }]);
            json!({ "inputs": inputs, "outputs": outputs, "place": end, "at": at(20) })
        };
        confirmed(buyer, &sign(buyer, "supply-chain.processed", process("2", 15)));
        let export = |machine: &Machine, about: &str| {
            let node = &machine.app().workspace().unwrap().node;
            node.evidence(&subject(about), Vec::new())
                .map(|file| String::from_utf8(file).unwrap())
        };
        for about in [&lot, &shipment] {
            assert!(!export(&self.seller, about).unwrap().contains("supply-chain.processed"));
        }
        assert_eq!(
            export(buyer, &buyer.subject("lot", "2")).unwrap_err().code(),
            "node.withheld"
        );
        // Only the validators can judge this one, and the buyer learns their reason.
        let too_much = process("3", 6);
        assert_eq!(
            refusal_of(buyer, "supply-chain.processed", &too_much),
            "supply-chain.left"
        );
    }

    /// Citing another firm's lot gives no access to it, and the author still learns the outcome.
    fn assert_writing_opens_nothing(&self) {
        let [_, lot, ..] = self.subjects();
        let lender = &self.lender;
        let kind = "supply-chain.inspected";
        let inspect = |about: &str| json!({ "about": about, "outcome": "passed", "at": at(21) });
        confirmed(lender, &sign(lender, kind, inspect(&lot)));
        self.assert_readings();
        let blind = inspect(&self.seller.subject("lot", "none"));
        assert_eq!(refusal_of(lender, kind, &blind), "node.refused");
    }
}

#[test]
fn carrier_offline_moves_a_financed_trade_that_it_cannot_read() {
    let mut trade = Trade::new();
    trade.agree_and_finance();
    let offer = trade.pack_and_offer();
    let contract = subject(&trade.subjects()[3]);
    wait_for("the carrier knows whom to notify", || {
        let node = &trade.carrier.app().workspace().unwrap().node;
        node.withheld_subscribers(&contract, false).unwrap().is_some()
    });
    confirmed(&trade.carrier, &offer);
    trade.network.validators[0].stop();
    trade.carrier.start();
    let scan = trade.carry(&offer);
    trade.network.validators[0].start();
    trade.assert_scan_moved_the_trade(&scan);
    trade.assert_writing_opens_nothing();
    trade.assert_processing_stays_with_the_buyer();
}

#[test]
fn carrier_gets_ids_and_no_more_by_direct_exchange() {
    let mut trade = Trade::new();
    trade.agree_and_finance();
    trade.network.validators[0].stop();
    let card = trade.seller.call(json!({ "call": "desk-listen", "port": 0 }))["card"].clone();
    let theirs = trade.carrier.call(json!({ "call": "desks" }))["card"].clone();
    let offer = trade.pack_and_offer();
    trade.seller.call(json!({ "call": "desk-meet", "card": theirs }));
    trade.carrier.call(json!({ "call": "desk-meet", "card": card }));
    let scan = trade.carry(&offer);
    let outbox = trade.carrier.app().workspace().unwrap().node.outbox().unwrap();
    let kinds: Vec<&str> = outbox.iter().map(|record| record.kind().as_str()).collect();
    assert!(kinds.iter().all(|kind| kind.starts_with("logistics.")), "{kinds:?}");
    trade.network.validators[0].start();
    trade.assert_scan_moved_the_trade(&scan);
}

#[test]
fn validator_that_is_voted_out_goes_on_as_a_member() {
    let network = TestNetwork::new(2);
    let [staying, leaving] = [&network.validators[0], &network.validators[1]];
    network.vote(&leaving.party, "admitted");
    let define = |machine: &Machine, number: &str| {
        let body = json!({ "number": number, "name": { "en": "Cover" }, "unit": "H87" });
        sign(machine, "supply-chain.product-defined", body)
    };
    confirmed(staying, &define(leaving, "before"));
    let page = json!({ "call": "network" });
    let validators = leaving.call(page.clone())["validators"].clone();
    let own = validators.as_array().unwrap().iter().find(|line| line["mine"] == true);
    let change = json!({ "key": own.unwrap()["key"], "party": leaving.party, "weight": 0 });
    let proposed = json!({ "changes": [change], "reason": "it is retired" });
    let proposal = sign(staying, "alliance.validators-proposed", proposed);
    confirmed(leaving, &proposal);
    let vote = json!({ "proposal": proposal, "approve": true });
    confirmed(staying, &sign(leaving, "alliance.validators-voted", vote));
    for number in ["1", "2", "3"] {
        confirmed(staying, &define(staying, number));
    }
    leaving.wait_until(&page, "it is a light node", |page| !page["following"].is_null());
    confirmed(leaving, &define(leaving, "after"));
    let open = |owner: &Machine, number| json!({ "call": "open", "subject": owner.subject("product", number) });
    leaving.wait_until(&open(leaving, "before"), "its own business is back", |_| true);
    assert_eq!(call_error_code(leaving.app(), open(staying, "3")), "unknown-subject");
}
