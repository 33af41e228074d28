//! Tests grants and attested credit reports between light desktops, on an alliance of four validators.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::{call_error_code, product_payload};
use finance::credit::report::complete_report;
use ledger::{DAY_MILLIS, Party, SecretKey, Subject};
use membership::grants::parse_last_day;
use node::CreditQuestion;
use serde_json::{Value, json};
use systems::access::Reading;
use systems::credit::records::credit_file;
use systems::credit::score::{AsOf, Profile, code_hash};
use systems::grants::grant_subject;

const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";

/// The supplier sells to the buyer and to an operator, and so corroborates the buyer. The bank has no part in it.
struct Firms {
    network: TestNetwork,
    supplier: Machine,
    buyer: Machine,
    bank: Machine,
}

fn party(machine: &Machine) -> Party {
    machine.party.parse().unwrap()
}

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

fn credit(about: &str) -> Value {
    json!({ "call": "credit", "about": about })
}

fn confirm(machine: &Machine, kind: &str, body: Value) -> String {
    let record = machine.sign(kind, body, json!({}));
    machine.wait_until_sent();
    record
}

/// Places an order and returns its subject and record.
fn place_order(buyer: &Machine, seller: &Machine) -> (String, String) {
    let line =
        json!({ "product": seller.subject("product", "P-1"), "quantity": { "value": 20, "unit": "H87", "scale": 0 } });
    let delivery = json!({ "incoterm": "DAP", "place": { "name": "Duisburg", "locode": "DEDUI" }, "by": FAR_FUTURE });
    let body = json!({ "number": "PO-1", "seller": seller.party, "lines": [line], "delivery": delivery });
    (
        buyer.subject("order", "PO-1"),
        confirm(buyer, "marketplace.ordered.1", body),
    )
}

/// Invoices an accepted order; both sides confirm the payment.
fn settle(buyer: &Machine, seller: &Machine, order: &str, number: &str) {
    let invoiced = json!({ "number": number, "order": order, "due": FAR_FUTURE });
    let amount = json!({ "amount": { "amount": 45_000, "currency": "EUR" } });
    seller.sign("marketplace.invoiced.1", invoiced, amount);
    let invoice = seller.subject("invoice", number);
    let at = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let payment = confirm(buyer, "marketplace.paid.1", json!({ "invoice": invoice, "at": at }));
    let confirmed = json!({ "invoice": invoice, "payment": payment, "whole": true, "at": at });
    confirm(seller, "marketplace.payment-confirmed.1", confirmed);
}

fn wait_for_grant(machine: &Machine, list: &str, subject: &str, status: &str) -> Value {
    let find = |page: &Value| {
        let mut lines = page[list].as_array().unwrap().iter();
        lines
            .find(|line| line["grant"]["subject"] == subject && line["status"] == status)
            .cloned()
    };
    find(&machine.wait_until(&json!({ "call": "grants" }), status, |page| find(page).is_some())).unwrap()
}

/// The subjects of Home's entries with this code.
fn announced(machine: &Machine, code: &str) -> Vec<String> {
    let home = machine.call(json!({ "call": "home" }));
    let entries = home["watch"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["code"] == code);
    entries
        .map(|entry| entry["subject"].as_str().unwrap().to_owned())
        .collect()
}

fn review(machine: &Machine, kind: &str, body: &Value) -> Value {
    machine.call(json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] }))
}

fn codes(list: &Value) -> Vec<&str> {
    let list = list.as_array().unwrap().iter();
    list.map(|one| one["code"].as_str().unwrap()).collect()
}

impl Firms {
    fn new() -> Self {
        let network = TestNetwork::new(4);
        let [supplier, buyer, bank] = [("Supplier", "exporter"), ("Buyer", "buyer"), ("Bank", "lender")]
            .map(|(name, role)| network.join(name, "DE", role));
        let product = product_payload("P-1");
        supplier.sign("supply-chain.product-defined.1", product["body"].clone(), json!({}));
        let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": [] });
        let listed = json!({ "product": supplier.subject("product", "P-1"), "page": page });
        confirm(&supplier, "marketplace.listed.1", listed);
        Self {
            network,
            supplier,
            buyer,
            bank,
        }
    }

    /// The seller, who does not own the order, shares it with the bank and ends that again.
    fn share_order(&self, order: &str, offer: &str) {
        let supplier = &self.supplier;
        let bank = &self.bank;
        let grant = json!({ "subject": order, "reader": bank.party });
        let offered = json!({ "kind": "grants.given", "refused": null });
        let can_share = |page: &Value| page["actions"].as_array().unwrap().contains(&offered);
        supplier.wait_until(&open(order), "the order arrives", can_share);
        let effects = review(supplier, "grants.given.1", &grant)["records"][0]["consequences"].take();
        let expected = ["irreversible", "trade", "open-ended"].map(|name| format!("consequence.grant-{name}"));
        assert_eq!(codes(&effects), expected);
        confirm(supplier, "grants.given.1", grant.clone());

        // The bank never asks for the order.
        let line = wait_for_grant(bank, "received", order, "in-force");
        assert_eq!(line["other"]["en"], "Supplier");
        assert_eq!(announced(bank, "subject-shared"), [order]);
        assert_eq!(
            wait_for_grant(supplier, "given", order, "in-force")["other"]["en"],
            "Bank"
        );
        assert_eq!(supplier.call(open(order))["grants"][0]["grant"], line["grant"]);
        let page = bank.call(open(order));
        assert_eq!(
            (page["timeline"].as_array().unwrap().len(), can_share(&page)),
            (1, false)
        );
        let passed_on = json!({ "subject": order, "reader": self.network.validators[0].party });
        assert_eq!(
            codes(&review(bank, "grants.given.1", &passed_on)["problems"]),
            ["grant-not-a-party"]
        );

        let accepted = json!({ "order": order, "offer": offer });
        confirm(supplier, "marketplace.accepted.1", accepted);
        bank.wait_until(&open(order), "the bank follows", |page| {
            page["view"]["stage"] == "agreed"
        });
        let validator = self.network.validators[0].app().workspace().unwrap();
        let pair = grant_subject(&party(supplier), &party(bank));
        let reading = |reader: &Machine| validator.node.may_read(Some(&party(reader)), &pair).unwrap();
        assert_eq!(
            [supplier, bank, &self.buyer].map(reading),
            [Reading::Whole, Reading::Whole, Reading::None]
        );

        confirm(supplier, "grants.ended.1", grant);
        wait_for_grant(bank, "received", order, "ended");
        assert!(announced(bank, "subject-shared").is_empty());
        bank.wait_until(&open(order), "the copy is outdated", |page| {
            page["grants"][0]["status"] == "ended" && page["withheld"] == true
        });
        assert_eq!(supplier.call(open(order))["grants"], Value::Null);
    }

    /// Makes a validator sign wrong reports: its stored fold of the buyer's file has no deals.
    fn falsify_file_at(&self, validator: usize) {
        let machine = &self.network.validators[validator];
        let invoice = self.supplier.subject("invoice", "R-1");
        let settled = json!("settled");
        machine.wait_until(&open(&invoice), "it has the trade", |page| {
            page["row"]["status"] == settled
        });
        let workspace = machine.app().workspace().unwrap();
        let file = credit_file(&party(&self.buyer));
        let entry = workspace.node.entry(&file).unwrap().unwrap();
        let empty = Profile::new(party(&self.buyer));
        let fold = json!({ "profile": empty, "count": entry.count, "height": entry.changed, "missing": {} });
        workspace.node.wait_for_views();
        workspace
            .node
            .save_snapshot(&file, &code_hash(), fold.to_string().as_bytes())
            .unwrap();
        assert_eq!(
            machine.call(credit(&self.buyer.party))["report"]["buyer"]["score"]["score"],
            200
        );
    }

    /// Waits for a current report on the buyer, and compares it with one calculated from a validator's whole ledger.
    fn assert_attested(&self, reader: &Machine) -> Value {
        let is_current = |page: &Value| page["attested"]["current"] == true;
        let page = reader.wait_until(&credit(&self.buyer.party), "validators attest", is_current);
        let report = &page["report"];
        let as_of = AsOf {
            height: report["height"].as_u64().unwrap(),
            time: report["time"].as_str().unwrap().parse().unwrap(),
        };
        let honest = self.network.validators[0].app().workspace().unwrap();
        assert_eq!(
            *report,
            json!(complete_report(&honest, &party(&self.buyer), as_of).unwrap())
        );
        // Two promises kept to a partner whom only the partner's own file corroborates: 1000 × (4 + 2) ÷ (20 + 2).
        assert_eq!(
            (&report["buyer"]["score"]["score"], &page["attested"]["signers"]),
            (&json!(272), &json!(2))
        );
        assert!(!report.to_string().contains(&self.supplier.party));
        page
    }

    /// The bank gets the same answer about the buyer as about a firm that does not exist.
    fn assert_no_consent(&self) {
        let nobody = Party::of(SecretKey::from_seed(&[9; 32]).public());
        let workspace = self.bank.app().workspace().unwrap();
        let [existing, unknown] = [party(&self.buyer), nobody].map(|party| {
            let refused = workspace.node.attested_credit_report(&CreditQuestion::Firm(party));
            (
                refused.unwrap_err().code(),
                call_error_code(self.bank.app(), credit(&party.to_string())),
            )
        });
        assert_eq!(existing, unknown);
        assert_eq!(existing.1, "credit-no-consent");
    }

    /// Suspends the bank while it has consent, and waits until every running validator has that block.
    fn suspend_bank(&self) {
        self.assert_attested(&self.bank);
        self.network.vote(&self.bank.party, "suspended");
        let is_suspended = |member: &Value| member["party"] == self.bank.party && member["standing"] == "suspended";
        for validator in [0, 1, 3] {
            self.network.validators[validator].wait_until(&json!({ "call": "network" }), "suspended", |page| {
                page["members"].as_array().unwrap().iter().any(is_suspended)
            });
        }
    }

    /// An answer gives the inquirer that one report, which the validators confirm, and no later one.
    fn answer_inquiry(&self) {
        let buyer = &self.buyer;
        let bank = &self.bank;
        let asked = json!({ "number": "Q-1", "about": buyer.party, "purpose": "finance", "until": FAR_FUTURE });
        confirm(bank, "credit.inquired.1", asked);
        let inquiry = bank.subject("inquiry", "Q-1");
        assert_eq!(call_error_code(bank.app(), credit(&inquiry)), "credit-no-consent");
        let page = buyer.wait_until(&credit(&inquiry), "the report to send", |_| true);
        let answer = json!({ "inquiry": inquiry, "consent": true, "as_of": page["report"]["height"] });
        confirm(buyer, "credit.answered.1", answer);
        let checked = bank.wait_until(&credit(&inquiry), "the report arrives", |page| {
            !page["answer"].is_null()
        });
        assert_eq!(
            (&checked["answer"], &checked["report"]),
            (&json!("same"), &page["report"])
        );
        let own_file = credit_file(&party(buyer)).to_string();
        for (machine, subject) in [(bank, &inquiry), (buyer, &own_file)] {
            let pdf = json!({ "call": "paper", "paper": "credit-report", "subject": subject, "language": "de" });
            machine.wait_until(&pdf, "the PDF", |pdf| pdf["size"].as_u64() > Some(1_000));
        }
    }
}

#[test]
fn granted_order_is_followed_and_consented_score_is_attested() {
    let mut firms = Firms::new();
    let (order, offer) = place_order(&firms.buyer, &firms.supplier);
    firms.share_order(&order, &offer);
    settle(&firms.buyer, &firms.supplier, &order, "R-1");
    let operator = &firms.network.validators[0];
    let (other, offer) = place_order(operator, &firms.supplier);
    let accepted = json!({ "order": other, "offer": offer });
    firms.supplier.sign("marketplace.accepted.1", accepted, json!({}));
    settle(operator, &firms.supplier, &other, "R-2");

    firms.falsify_file_at(1);
    firms.network.validators[2].stop();
    firms.assert_no_consent();
    firms.answer_inquiry();
    firms.assert_no_consent();
    firms.assert_attested(&firms.buyer);
    let file = credit_file(&party(&firms.buyer));
    let consent = json!({ "subject": file, "reader": firms.bank.party });
    confirm(&firms.buyer, "grants.given.1", consent.clone());
    wait_for_grant(&firms.bank, "received", file.as_str(), "in-force");
    assert_eq!(
        announced(&firms.bank, "score-shared"),
        [firms.buyer.subject("party", "self")]
    );
    firms.assert_attested(&firms.bank);
    let own = firms.assert_attested(&firms.buyer);
    // The bank has neither the file nor what happened to the order after its grant ended.
    let bank = firms.bank.app().workspace().unwrap();
    let held = |subject: &Subject| bank.node.entry(subject).unwrap().map(|entry| entry.count);
    assert_eq!((held(&file), held(&order.parse().unwrap())), (None, Some(2)));
    confirm(&firms.buyer, "grants.ended.1", consent.clone());
    wait_for_grant(&firms.bank, "received", file.as_str(), "ended");
    firms.assert_no_consent();
    confirm(&firms.buyer, "grants.given.1", consent);
    firms.suspend_bank();
    firms.assert_no_consent();

    // One honest validator and the liar are too few, so the buyer has its last score, also after a restart.
    firms.network.validators[3].stop();
    firms.buyer.start();
    let offline = firms.buyer.call(credit(&firms.buyer.party));
    assert_eq!(
        (&offline["report"], &offline["attested"]["current"]),
        (&own["report"], &json!(false))
    );
}

#[test]
fn last_day_is_a_whole_local_day() {
    let [first, second] = ["2027-01-14", " 2027-01-15 "].map(|day| parse_last_day(day).unwrap().millis());
    assert_eq!((second - first, first % 60_000), (DAY_MILLIS, 59_999));
    for text in ["2027-02-30", "15.01.2027", "1999-12-01", ""] {
        let error = parse_last_day(text).unwrap_err();
        assert_eq!(
            (error.code.as_str(), error.values["value"].as_str()),
            ("grant-bad-day", text)
        );
    }
}
