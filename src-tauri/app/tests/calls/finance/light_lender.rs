//! Tests what a bank's light desktop learns of the goods that it finances and of the claim that it guarantees.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{call_error_code, product_payload};
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

const DUE: &str = "2098-01-01T12:00:00.000Z";

/// The buyer has ordered goods for EUR 4,500, and they are forty days late.
struct Firms {
    network: TestNetwork,
    seller: Machine,
    buyer: Machine,
    bank: Machine,
    order: String,
    ordered: Value,
}

fn confirm_with(machine: &Machine, kind: &str, body: Value, private: Value) -> String {
    let record = machine.sign(&format!("{kind}.1"), body, private);
    machine.wait_until_sent();
    record
}

fn confirm(machine: &Machine, kind: &str, body: Value) -> String {
    confirm_with(machine, kind, body, json!({}))
}

/// Signs a review as soon as it has no problem, and returns the bodies of its records.
fn confirm_review(machine: &Machine, call: &Value) -> Vec<Value> {
    let review = machine.wait_until(call, "it can be signed", |review| review["problems"] == json!([]));
    machine.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    machine.wait_until_sent();
    let records = review["records"].as_array().unwrap().iter();
    records.map(|record| record["payload"]["body"].clone()).collect()
}

fn commitment(machine: &Machine, record: &str, name: &str) -> Value {
    machine.call(json!({ "call": "record", "id": record }))["entry"]["committed"][name].take()
}

fn days_ago(machine: &Machine, days: i64) -> Value {
    json!(
        machine
            .app()
            .workspace()
            .unwrap()
            .clock
            .now()
            .plus_millis(-days * DAY_MILLIS)
    )
}

fn wait_for_task(machine: &Machine, column: &str, code: &str) {
    machine.wait_until(&json!({ "call": "home" }), code, |home| {
        home[column]
            .as_array()
            .unwrap()
            .iter()
            .any(|entry| entry["code"] == code)
    });
}

impl Firms {
    fn new() -> Self {
        let network = TestNetwork::new(1);
        let seller = network.join("Seller", "DE", "exporter");
        let buyer = network.join("Buyer", "DE", "buyer");
        let bank = network.join("Bank", "DE", "lender");
        confirm(
            &seller,
            "supply-chain.product-defined",
            product_payload("P-1")["body"].take(),
        );
        let ordered = json!({ "number": "O", "seller": seller.party,
            "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": days_ago(&buyer, 40) },
            "lines": [{ "product": seller.subject("product", "P-1"), "quantity": pieces(20) }] });
        let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [450_000] } });
        let offer = confirm_with(&buyer, "marketplace.ordered", ordered.clone(), prices);
        let order = buyer.subject("order", "O");
        let accepted = json!({ "order": order, "offer": offer, "prices": commitment(&buyer, &offer, "prices") });
        confirm(&seller, "marketplace.accepted", accepted);
        let open = json!({ "call": "open", "subject": order });
        buyer.wait_until(&open, "the order is agreed", |page| page["view"]["stage"] == "agreed");
        Self {
            network,
            seller,
            buyer,
            bank,
            order,
            ordered,
        }
    }

    fn now(&self) -> Value {
        json!({ "time": days_ago(&self.seller, 0), "zone": "+01:00" })
    }

    /// The seller ships a new lot, and the buyer signs for it.
    fn deliver(&self, number: &str, count: i64) -> String {
        let plan = json!({ "number": number, "consignor": { "party": self.seller.party },
            "consignee": { "party": self.buyer.party }, "orders": [self.order],
            "legs": [{ "from": place("Changchun", "CNCGC"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }] });
        confirm(&self.seller, "logistics.shipment-planned", plan);
        let shipment = self.seller.subject("shipment", number);
        let origin = place("Changchun", "CNCGC");
        let lot = json!({ "number": number, "product": self.ordered["lines"][0]["product"], "quantity": pieces(count),
            "place": origin, "at": self.now(), "origin": "CN" });
        confirm(&self.seller, "supply-chain.lot-made", lot);
        let contents = json!([{ "subject": self.seller.subject("lot", number), "quantity": pieces(count) }]);
        let packed = json!({ "shipment": shipment, "place": origin, "at": self.now(),
            "packages": [{ "mark": "1/1", "kind": "CT", "contents": contents, "gross_grams": 1_100 }] });
        confirm(&self.seller, "logistics.packed", packed);
        for (kind, place) in [
            ("logistics.departed", origin),
            ("logistics.arrived", place("Duisburg", "DEDUI")),
        ] {
            let movement = json!({ "shipment": shipment, "place": place, "at": self.now(), "mode": "rail" });
            confirm(&self.seller, kind, movement);
        }
        let line = json!({ "product": self.ordered["lines"][0]["product"], "received": pieces(count) });
        let receipt = json!({ "order": self.order, "shipment": shipment, "lines": [line], "at": self.now() });
        confirm(&self.buyer, "marketplace.received", receipt);
        shipment
    }

    fn accepted_invoice(&self) -> String {
        let invoiced = json!({ "number": "I", "order": self.order, "due": DUE });
        let amount = json!({ "amount": { "amount": 450_000, "currency": "EUR" } });
        let record = confirm_with(&self.seller, "marketplace.invoiced", invoiced, amount);
        let invoice = self.seller.subject("invoice", "I");
        let owed = json!({ "invoice": invoice, "owed": true, "amount": commitment(&self.seller, &record, "amount") });
        confirm(&self.buyer, "marketplace.invoice-answered", owed);
        invoice
    }

    /// Customs hold the goods on the buyer's filing, which the seller cannot grant.
    fn hold(&self, shipment: &str) {
        let customs = self.network.join("Customs", "DE", "authority");
        self.network.vote(&customs.party, "authority");
        let line = json!({ "product": self.ordered["lines"][0]["product"], "tariff": "6911100090", "origin": "CN",
            "description": "Porcelain mug", "quantity": pieces(5), "net_grams": 1_000, "gross_grams": 1_100,
            "procedures": [], "identifiers": {}, "certificates": [] });
        let filing = json!({ "number": "D", "shipment": shipment, "declaration": { "regime": "eu-h1",
            "authority": customs.party, "transport_document": "D", "packages": 1, "gross_grams": 1_100,
            "lines": [line], "rules": "eu-2026-11-01" } });
        let values = json!({ "values": { "currency": "EUR", "freight": 0, "lines": [112_500] } });
        let record = confirm_with(&self.buyer, "customs.filed", filing, values);
        let decided = json!({ "filing": self.buyer.subject("filing", "D"), "declaration": record, "decision": "hold",
            "basis": "Article 198", "reason": { "en": "Origin" }, "at_fault": true, "at": self.now() });
        confirm(&customs, "customs.decided", decided);
    }

    /// Waits for the finding on the receipt, whether it passes, and the first subject that is not shared.
    fn expect_receipt(&self, expected: &Value) {
        let call = json!({ "call": "finance-checks", "subject": self.seller.subject("finance", "F") });
        self.bank.wait_until(&call, &expected.to_string(), |page| {
            let receipt = &page["checks"][1];
            json!([receipt["finding"], receipt["passed"], page["unshared"][0]["number"]]) == *expected
        });
    }
}

#[test]
fn a_receipt_passes_only_for_whole_shared_goods_without_a_hold() {
    let firms = Firms::new();
    let Firms { seller, bank, .. } = &firms;
    let first = firms.deliver("S-1", 15);
    let request = json!({ "number": "F", "invoice": firms.accepted_invoice(), "lenders": [bank.party] });
    let signed = confirm_review(seller, &json!({ "call": "finance-request-review", "request": request }));
    assert_eq!(signed.len(), 2);
    assert_eq!(signed[1]["subject"], first);
    // The day ends in the machine's time zone.
    assert!(("2098-01-31".."2098-02-02").contains(&signed[1]["until"].as_str().unwrap()));
    firms.expect_receipt(&json!(["partly-received", false, null]));

    let second = firms.deliver("S-2", 5);
    firms.expect_receipt(&json!(["received", false, "S-2"]));
    wait_for_task(seller, "watch", "finance-unshared");
    let share = json!({ "call": "finance-share-review", "finance": seller.subject("finance", "F") });
    assert_eq!(confirm_review(seller, &share).len(), 1);
    assert_eq!(call_error_code(seller.app(), share.clone()), "lending.nothing-to-share");
    firms.expect_receipt(&json!(["received", true, null]));
    confirm(
        seller,
        "grants.ended",
        json!({ "subject": first, "reader": bank.party }),
    );
    firms.expect_receipt(&json!(["received", false, "S-1"]));
    confirm_review(seller, &share);
    firms.expect_receipt(&json!(["received", true, null]));

    firms.hold(&second);
    wait_for_task(bank, "now", "concern-hold");
    firms.expect_receipt(&json!(["received", false, null]));
}

#[test]
fn a_guarantor_that_reads_no_prices_pays_and_recovers() {
    let firms = Firms::new();
    let Firms {
        seller,
        buyer,
        bank,
        order,
        ordered,
        ..
    } = &firms;
    let contract = buyer.subject("contract", "K");
    let guarantee = bank.subject("guarantee", "G");
    let clause = json!({ "when": { "late": { "grace": 0, "held_apart": true } },
        "owes": { "per-day": { "share": 50, "cap": 500 } } });
    let terms = json!({ "number": "K", "order": order, "buyer": buyer.party, "seller": seller.party,
        "lines": ordered["lines"], "incoterm": "DAP", "place": ordered["delivery"]["place"],
        "by": ordered["delivery"]["by"], "clauses": [clause], "dispute_days": 5, "law": "DE", "forum": "DIS" });
    confirm(buyer, "contracts.offered", terms);
    confirm(
        seller,
        "contracts.accepted",
        json!({ "contract": contract, "order": order }),
    );
    confirm(
        seller,
        "grants.given",
        json!({ "subject": contract, "reader": bank.party }),
    );
    let offered = json!({ "number": "G", "contract": contract, "debtor": seller.party, "creditor": buyer.party,
        "cap": 400, "until": DUE });
    confirm(bank, "credit.guarantee-offered", offered);
    let claim = json!({ "contract": contract, "clause": 0, "as_of": days_ago(buyer, 1), "share": 500 });
    let claim = confirm(buyer, "contracts.claimed", claim);
    let settlement = json!({ "contract": contract, "claim": claim, "share": 200 });
    let offer = confirm(seller, "contracts.settlement-offered", settlement);
    confirm(
        buyer,
        "contracts.settlement-accepted",
        json!({ "contract": contract, "offer": offer }),
    );
    confirm(
        buyer,
        "credit.guarantee-accepted",
        json!({ "guarantee": guarantee, "contract": contract }),
    );
    let call = json!({ "guarantee": guarantee, "clause": 0, "met": 0, "share": 200 });
    confirm(buyer, "credit.guarantee-called", call);

    let amount = json!({ "amount": 9_000, "currency": "EUR" });
    let sheet = json!({ "call": "guarantee", "subject": guarantee });
    for (firm, awaited, step) in [
        (bank, "/calls/0/claim/open", "paid"),
        (buyer, "/calls/0/claim/reported", "received"),
        (seller, "/calls/0/recourse/open", "repaid"),
        (bank, "/calls/0/recourse/reported", "recovered"),
    ] {
        firm.wait_until(&sheet, awaited, |sheet| sheet.pointer(awaited) == Some(&amount));
        let input = json!({ "guarantee": guarantee, "clause": 0, "step": step, "amount": amount });
        confirm_review(firm, &json!({ "call": "guarantee-payment-review", "input": input }));
    }
    seller.wait_until(&sheet, "it is repaid", |sheet| {
        sheet["calls"][0]["recourse"]["confirmed"] == amount
    });
    assert_eq!(buyer.call(sheet)["calls"][0]["recourse"], Value::Null);
}

#[test]
fn settling_one_claim_leaves_the_dispute_of_another() {
    let firms = Firms::new();
    let Firms {
        seller,
        buyer,
        bank,
        order,
        ordered,
        ..
    } = &firms;
    let contract = buyer.subject("contract", "K");
    let clause = json!({ "when": { "late": { "grace": 0, "held_apart": true } },
        "owes": { "per-day": { "share": 50, "cap": 500 } } });
    let terms = json!({ "number": "K", "order": order, "buyer": buyer.party, "seller": seller.party,
        "lines": ordered["lines"], "incoterm": "DAP", "place": ordered["delivery"]["place"],
        "by": ordered["delivery"]["by"], "clauses": [clause, clause], "dispute_days": 5, "law": "DE", "forum": "DIS" });
    confirm(buyer, "contracts.offered", terms);
    confirm(
        seller,
        "contracts.accepted",
        json!({ "contract": contract, "order": order }),
    );
    let [settled, disputed] = [0, 1].map(|clause| {
        let claim = json!({ "contract": contract, "clause": clause, "as_of": days_ago(buyer, 1), "share": 500 });
        confirm(buyer, "contracts.claimed", claim)
    });
    let dispute = json!({ "contract": contract, "claim": disputed, "reason": "beyond" });
    confirm(seller, "contracts.disputed", dispute);
    let settlement = json!({ "contract": contract, "claim": settled, "share": 200 });
    let offer = confirm(seller, "contracts.settlement-offered", settlement);
    confirm(
        buyer,
        "contracts.settlement-accepted",
        json!({ "contract": contract, "offer": offer }),
    );

    firms.deliver("S-1", 20);
    let request = json!({ "number": "F", "invoice": firms.accepted_invoice(), "lenders": [bank.party] });
    confirm_review(seller, &json!({ "call": "finance-request-review", "request": request }));
    firms.expect_receipt(&json!(["received", true, null]));
    let assessment = json!({ "call": "lending-assessment", "subject": seller.subject("finance", "F") });
    bank.wait_until(&assessment, "the dispute shows", |page| {
        page["alerts"] == json!(["dispute"])
    });
}
