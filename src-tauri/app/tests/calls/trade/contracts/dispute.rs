//! Tests a late contract, its amendment, an arbitration and a contest between three light desktops.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place, trade_document};
use base::convert::encode_base64;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use trade::papers::render::TradeKind;
use trade::papers::types::PdfKind;

/// An order that is forty days late, with a planned shipment.
pub(super) struct Case {
    pub(super) buyer: Machine,
    pub(super) seller: Machine,
    arbitrator: Machine,
    order: String,
    pub(super) contract: String,
}

#[track_caller]
pub(super) fn page(machine: &Machine, subject: &str, what: &str, predicate: impl Fn(&Value) -> bool) -> Value {
    machine.wait_until(&json!({ "call": "open", "subject": subject }), what, predicate)
}

#[track_caller]
fn wait_for_task(machine: &Machine, code: &str) {
    machine.wait_until(&json!({ "call": "home" }), code, |home| {
        home["now"].as_array().unwrap().iter().any(|one| one["code"] == code)
    });
}

/// Reviews and signs a record, and returns the English values of its effects by their codes.
#[track_caller]
fn sign_reviewed(machine: &Machine, kind: &str, body: Value, attached: Value) -> Value {
    let payloads = json!([{ "kind": format!("contracts.{kind}.1"), "body": body }]);
    let review = json!({ "call": "review", "payloads": payloads, "attached": attached });
    let review = machine.wait_until(&review, kind, |review| review["problems"] == json!([]));
    machine.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    machine.wait_until_sent();
    let effects = review["records"][0]["consequences"].as_array().unwrap().iter();
    let amount = |one: &Value| one["names"]["amount"]["en"].clone();
    Value::Object(
        effects
            .map(|one| (one["code"].as_str().unwrap().to_owned(), amount(one)))
            .collect(),
    )
}

impl Case {
    pub(super) fn conclude(network: &TestNetwork) -> Self {
        let buyer = network.join("Rhine Home", "DE", "buyer");
        let seller = network.join("Jilin Textiles", "CN", "manufacturer");
        let arbitrator = network.join("Chamber", "HK", "inspector");
        let order = buyer.subject("order", "PO-1");
        let contract = buyer.subject("contract", "V-1");
        let mug = json!({ "number": "MUG", "name": { "en": "Mug" }, "unit": "H87" });
        seller.sign("supply-chain.product-defined.1", mug, json!({}));
        seller.wait_until_sent();
        let now = buyer.app().workspace().unwrap().clock.now();
        let by = now.plus_millis(-40 * DAY_MILLIS);
        let to = place("Duisburg", "DEDUI");
        let lines = json!([{ "product": seller.subject("product", "MUG"), "quantity": pieces(100) }]);
        let delivery = json!({ "incoterm": "DAP", "place": to, "by": by });
        let ordered = json!({ "number": "PO-1", "seller": seller.party, "lines": lines, "delivery": delivery });
        let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [1_000_000] } });
        let offer = buyer.sign("marketplace.ordered.1", ordered, prices);
        let seen = page(&seller, &order, "the order", |_| true);
        let accepted = json!({ "order": order, "offer": offer, "prices": seen["timeline"][0]["committed"]["prices"] });
        seller.sign("marketplace.accepted.1", accepted, json!({}));
        let plan = json!({ "number": "S-1", "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
            "legs": [{ "from": { "name": "Xi'an" }, "to": to, "mode": "rail" }], "orders": [order],
            "cargo": { "description": "Mugs", "packages": 1 } });
        seller.sign("logistics.shipment-planned.1", plan, json!({}));
        page(&buyer, &order, "a contract can be offered after the plan", |page| {
            page["view"]["shipments"][0].is_object() && page["actions"].to_string().contains("contracts.offered")
        });
        let late = json!({ "when": { "late": { "grace": 0, "held_apart": true } }, "owes": { "per-day": { "share": 50, "cap": 500 } } });
        let offered = json!({ "number": "V-1", "order": order, "buyer": buyer.party, "seller": seller.party, "lines": lines,
            "incoterm": "DAP", "place": to, "by": by, "clauses": [late], "dispute_days": 10, "law": "DE", "forum": "DIS" });
        let effects = sign_reviewed(&buyer, "offered", offered, json!([]));
        assert!(
            effects["consequence.accrued-brings"].to_string().contains("500.00"),
            "{effects}"
        );
        let effects = sign_reviewed(
            &seller,
            "accepted",
            json!({ "contract": contract, "order": order }),
            json!([]),
        );
        assert!(
            effects["consequence.accrued-costs"].to_string().contains("500.00"),
            "{effects}"
        );
        Self {
            buyer,
            seller,
            arbitrator,
            order,
            contract,
        }
    }

    fn third_party(&self) -> Value {
        json!({ "party": self.arbitrator.party, "role": "arbitrator", "days": 30 })
    }

    fn name_arbitrator(&self) {
        let terms = json!({ "contract": self.contract, "dispute_days": 10, "law": "DE", "forum": "DIS", "third_party": self.third_party() });
        let offer = self
            .seller
            .sign("contracts.amendment-offered.1", terms.clone(), json!({}));
        wait_for_task(&self.buyer, "answer-owed");
        let answer = json!({ "contract": self.contract, "offer": offer, "agreed": terms });
        let effects = sign_reviewed(&self.buyer, "amendment-answered", answer, json!([]));
        assert!(effects.get("consequence.arbitrator-named").is_some(), "{effects}");
        let document = trade_document(self.buyer.app(), PdfKind::Contract, &self.contract);
        let TradeKind::SalesContract(Some(printed)) = document.kind else {
            panic!("not a contract")
        };
        assert!(printed.third_party.is_some() && printed.amendments.len() == 1);
    }

    /// Returns the claim's id.
    fn dispute_a_claim(&self) -> String {
        let view = page(&self.buyer, &self.contract, "the contract", |_| true)["view"].take();
        let as_of = &view["clauses"][0]["now"]["claim_as_of"];
        let claimed = json!({ "contract": self.contract, "clause": 0, "as_of": as_of, "share": 500 });
        let claim = self.buyer.sign("contracts.claimed.1", claimed, json!({}));
        let disputed = json!({ "contract": self.contract, "claim": claim, "reason": "beyond" });
        let note = json!({ "note": "The border was closed", "internal_note": "Our fault" });
        let disputed = self.seller.sign("contracts.disputed.1", disputed, note);
        let call = json!({ "call": "record", "id": disputed });
        (self.buyer).wait_until(&call, "the note", |record| {
            record["entry"]["private"]["note"].is_string()
        });
        claim
    }

    /// Waits until the validator has refused a subject to the arbitrator.
    fn assert_withheld(&self, subject: &str) {
        let workspace = self.arbitrator.app().workspace().unwrap();
        let id = subject.parse().unwrap();
        workspace.request_subjects(vec![subject.parse().unwrap()]).unwrap();
        let session = json!({ "call": "session" });
        (self.arbitrator).wait_until(&session, subject, |_| workspace.node.is_withheld(&id).unwrap());
        assert!(workspace.confirmed_state(&id).unwrap().is_none());
    }

    fn arbitrate(&self, claim: &str) {
        let dispute = self.buyer.subject("dispute", "D-1");
        let contract = &self.contract;
        let file = json!({ "call": "document-attach", "name": "letter.txt", "media_type": "text/plain", "file": encode_base64(b"Please") });
        let attached = json!([self.buyer.call(file)["id"]]);
        let referred = json!({ "number": "D-1", "contract": contract, "claim": claim, "against": self.seller.party, "third_party": self.third_party() });
        sign_reviewed(&self.buyer, "referred", referred, attached);
        wait_for_task(&self.seller, "dispute-to-reply");
        let statement = json!({ "statement": "No train ran" });
        (self.seller).sign("contracts.statement.1", json!({ "dispute": dispute }), statement);
        wait_for_task(&self.arbitrator, "dispute-to-decide");
        let case = page(&self.arbitrator, &dispute, "the whole case", |page| {
            let timeline = page["timeline"].to_string();
            page["view"]["value"]["amount"] == 1_000_000
                && ["No train ran", "The border was closed"]
                    .iter()
                    .all(|text| timeline.contains(text))
        });
        assert_eq!(case["view"]["answers"], json!(["award", "decline"]));
        assert!(!case.to_string().contains("Our fault"));
        let first = json!({ "call": "record", "id": case["timeline"][0]["id"] });
        (self.arbitrator).wait_until(&first, "the file", |record| {
            record["documents"][0]["standing"] == "here"
        });
        page(
            &self.arbitrator,
            &self.seller.subject("shipment", "S-1"),
            "the shipment",
            |_| true,
        );
        let award =
            json!({ "dispute": dispute, "answer": "award", "contract": contract, "claim": claim, "share": 200 });
        let effects = sign_reviewed(&self.arbitrator, "dispute-answered", award, json!([]));
        assert!(
            effects["consequence.dispute-awarded"].to_string().contains("200.00"),
            "{effects}"
        );
        wait_for_task(&self.seller, "claim-due");
        page(&self.buyer, &dispute, "the award", |page| {
            page["row"]["status"] == "awarded"
        });
        let report = json!({ "call": "credit", "about": self.seller.party });
        self.seller.wait_until(&report, "the unpaid award", |page| {
            let role = &page["report"]["merchant"];
            role["score"]["summary"]["open_awards"] == 1 && role["facts"]["made_good"] == 0
        });
    }

    fn contest(&self) {
        let entries = json!({ "call": "credit-entries" });
        let dispute = self.seller.subject("dispute", "W-1");
        let is_only_entry = |lines: &Value| {
            lines[0]["entry"]["records"]
                .as_array()
                .is_some_and(|all| all.len() == 1)
        };
        let line = self.seller.wait_until(&entries, "the missing delivery", is_only_entry)[0].take();
        let entry = &line["entry"];
        assert_eq!(
            (&entry["about"], &line["arbitrator"]),
            (&json!(self.order), &self.third_party())
        );
        let contested = json!({ "number": "W-1", "about": entry["about"], "against": entry["against"], "fault": entry["fault"],
            "records": entry["records"], "contract": line["contract"], "third_party": line["arbitrator"] });
        sign_reviewed(&self.seller, "contested", contested, json!([]));
        wait_for_task(&self.buyer, "contest-received");
        let report = json!({ "call": "credit", "about": self.seller.party });
        (self.seller).wait_until(&report, "the attested contest", |page| {
            page.to_string().contains("company contests")
        });
        let upheld = json!({ "dispute": dispute, "answer": "uphold" });
        sign_reviewed(&self.arbitrator, "dispute-answered", upheld, json!([]));
        self.seller
            .wait_until(&entries, "the entry is struck", |lines| *lines == json!([]));
    }
}

#[test]
fn arbitrator_reads_nothing_until_a_side_refers_and_then_decides() {
    let network = TestNetwork::new(1);
    let case = Case::conclude(&network);
    case.name_arbitrator();
    let claim = case.dispute_a_claim();
    case.assert_withheld(&case.contract);
    case.assert_withheld(&case.order);
    case.arbitrate(&claim);
    case.contest();
}
