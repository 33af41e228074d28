//! Tests a contract between two sample firms: offer, delay, claim, dispute, settlement, fulfilment, replay and PDFs.

mod delays;
mod dispute;
mod restatement;
mod set_off;

use crate::testing::read_model::{assert_equals_rebuilt, model_rows};
use crate::testing::{TestFolder, app_with_sample, call_error_code, call_ok, party_with_role};
use app::App;
use base::convert;
use goods::verify;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use systems::contracts::view::{ClaimStage, ContractClaimView};
use systems::shared::money::Bps;
use trade::contracts::pdf;
use trade::contracts::penalties::ClaimStatus;
use workspace::query::view_types::View;
use workspace::query::views;

/// Fixture: a buyer and a seller with an agreed order that is already five days late.
struct ContractFixture {
    app: App,
    buyer: String,
    seller: String,
    _folder: TestFolder,
}

impl ContractFixture {
    fn new() -> Self {
        let folder = TestFolder::new();
        let app = app_with_sample(&folder);
        let buyer = party_with_role(&app, "buyer");
        let seller = party_with_role(&app, "manufacturer");
        let deal = Self {
            app,
            buyer,
            seller,
            _folder: folder,
        };
        let mug = json!({ "number": "MUG", "name": { "en": "Mug" }, "unit": "H87" });
        deal.sign_as(&deal.seller, "supply-chain.product-defined", &mug, &json!({}));
        let ordered = json!({ "number": "PO-MUG", "seller": deal.seller, "lines": deal.order_lines(), "delivery": deal.overdue_delivery() });
        let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [1_000_000] } });
        let offer = deal.sign_as(&deal.buyer, "marketplace.ordered", &ordered, &prices);
        let timeline = deal.open(&deal.seller, &deal.order_subject())["timeline"].clone();
        let offer_entry = timeline.as_array().unwrap().iter().find(|entry| entry["id"] == *offer);
        let accepted = json!({ "order": deal.order_subject(), "offer": offer, "prices": offer_entry.unwrap()["committed"]["prices"] });
        deal.sign_as(&deal.seller, "marketplace.accepted", &accepted, &json!({}));
        deal
    }

    /// The time `days` days from now.
    fn in_days(&self, days: i64) -> String {
        self.app
            .workspace()
            .unwrap()
            .clock
            .now()
            .plus_millis(days * DAY_MILLIS)
            .to_string()
    }

    fn order_lines(&self) -> Value {
        json!([{ "product": format!("product:{}:MUG", self.seller), "quantity": { "value": 100, "scale": 0, "unit": "H87" } }])
    }

    /// Due at midnight four days ago, so it is the fifth day of delay at any time of day.
    fn overdue_delivery(&self) -> Value {
        let by = format!("{}T00:00:00.000Z", &self.in_days(-4)[..10]);
        json!({ "incoterm": "DAP", "place": { "name": "Duisburg", "country": "DE", "locode": "DEDUI" }, "by": by })
    }

    fn order_subject(&self) -> String {
        format!("order:{}:PO-MUG", self.buyer)
    }

    fn contract_subject(&self) -> String {
        format!("contract:{}:V-1", self.buyer)
    }

    /// Signs a record as `party` and returns its id.
    fn sign_as(&self, party: &str, kind: &str, body: &Value, private: &Value) -> String {
        call_ok(&self.app, json!({ "call": "step-into", "party": party }));
        let payload = json!({ "kind": format!("{kind}.1"), "body": body });
        let review = call_ok(
            &self.app,
            json!({ "call": "review", "payloads": [payload], "private": [private] }),
        );
        assert_eq!(review["problems"], json!([]), "{kind}");
        let signed = call_ok(
            &self.app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
        signed["records"][0][0].as_str().unwrap().to_owned()
    }

    fn open(&self, party: &str, subject: &str) -> Value {
        call_ok(&self.app, json!({ "call": "step-into", "party": party }));
        call_ok(&self.app, json!({ "call": "open", "subject": subject }))
    }

    /// The contract actions available to a party.
    fn available_actions(&self, party: &str) -> Vec<String> {
        let detail = self.open(party, &self.contract_subject());
        let actions = detail["actions"].as_array().unwrap().iter();
        let allowed = actions.filter(|action| action["refused"].is_null());
        let kinds = allowed.filter_map(|action| action["kind"].as_str()?.strip_prefix("contracts."));
        kinds.map(str::to_owned).collect()
    }

    /// The codes about the contract in one column of a party's Home.
    fn home_codes(&self, party: &str, column: &str) -> Vec<String> {
        call_ok(&self.app, json!({ "call": "step-into", "party": party }));
        let home = call_ok(&self.app, json!({ "call": "home" }));
        let entries = home[column].as_array().unwrap().iter();
        let ours = entries.filter(|entry| entry["subject"] == self.contract_subject());
        ours.map(|entry| entry["code"].as_str().unwrap().to_owned()).collect()
    }

    /// Offers a contract with a penalty of 0.5 % a day, capped at 5 %, and a 10 % seller's deposit that was due
    /// yesterday.
    fn offer(&self) {
        let templates = call_ok(
            &self.app,
            json!({ "call": "contract-templates", "order": self.order_subject() }),
        );
        let mut late = templates[1]["clause"].clone();
        late["when"]["late"]["grace"] = json!(0);
        late["owes"]["per-day"]["share"] = json!(50);
        let texts = call_ok(
            &self.app,
            json!({ "call": "contract-clause", "order": self.order_subject(), "clause": late }),
        );
        let sentence = texts["en"].as_str().unwrap();
        assert!(sentence.contains("Duisburg") && sentence.contains("0.5%"), "{sentence}");
        let deposit = json!({ "when": { "due": { "debtor": "seller", "by": self.in_days(-1) } }, "owes": { "once": { "share": 1_000 } } });
        let delivery = self.overdue_delivery();
        let body = json!({ "number": "V-1", "order": self.order_subject(), "buyer": self.buyer, "seller": self.seller, "lines": self.order_lines(),
            "incoterm": delivery["incoterm"], "place": delivery["place"], "by": delivery["by"],
            "clauses": [late, deposit], "dispute_days": 10, "law": "DE", "forum": "DIS" });
        self.sign_as(
            &self.buyer,
            "contracts.offered",
            &body,
            &json!({ "note": "as discussed" }),
        );
    }

    fn accept(&self) -> String {
        let body = self.contract_body(&json!({ "order": self.order_subject() }));
        self.sign_as(&self.seller, "contracts.accepted", &body, &json!({}))
    }

    fn contract_body(&self, more: &Value) -> Value {
        let mut body = json!({ "contract": self.contract_subject() });
        body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        body
    }
}

#[test]
fn contract_runs_from_offer_to_settled_claim() {
    let deal = ContractFixture::new();
    let buyer = deal.buyer.as_str();
    let seller = deal.seller.as_str();
    let none = json!({});
    let order = deal.open(buyer, &deal.order_subject());
    let offers = |detail: &Value| detail["actions"].to_string().contains("contracts.offered");
    assert!(offers(&order));
    deal.offer();
    assert_eq!(deal.home_codes(seller, "now"), ["answer-owed"]);
    assert_eq!(deal.available_actions(buyer), ["declined"]);
    assert_eq!(deal.available_actions(seller), ["accepted", "declined"]);
    deal.accept();
    assert!(!offers(&deal.open(buyer, &deal.order_subject())));

    // A growing penalty is listed to watch; a final one is listed to claim.
    assert_eq!(deal.home_codes(buyer, "watch"), ["claim-growing"]);
    assert_eq!(deal.home_codes(buyer, "now"), ["claim-possible"]);
    assert_eq!(deal.home_codes(seller, "watch"), ["claim-ahead", "claim-growing"]);
    assert_eq!(deal.available_actions(buyer), ["claimed", "met", "amendment-offered"]);
    let view = deal.open(buyer, &deal.contract_subject())["view"].clone();
    let late = &view["clauses"][0]["now"];
    assert_eq!(
        (&late["outcome"]["share"], &late["outcome"]["grows"]),
        (&json!(250), &json!(true))
    );
    let deposit = &view["clauses"][1]["now"];
    let claimed = json!({ "clause": 1, "as_of": deposit["claim_as_of"], "share": deposit["outcome"]["share"] });
    let claim = deal.sign_as(buyer, "contracts.claimed", &deal.contract_body(&claimed), &none);

    assert_eq!(deal.home_codes(seller, "now"), ["claim-received"]);
    assert_eq!(
        deal.available_actions(seller),
        ["disputed", "settlement-offered", "amendment-offered"]
    );
    let disputed = json!({ "claim": claim, "reason": "beyond" });
    deal.sign_as(
        seller,
        "contracts.disputed",
        &deal.contract_body(&disputed),
        &json!({ "note": "the bank was closed" }),
    );
    assert_eq!(
        deal.available_actions(seller),
        ["settlement-offered", "amendment-offered"]
    );
    let settlement = json!({ "claim": claim, "share": 400 });
    let offer = deal.sign_as(
        buyer,
        "contracts.settlement-offered",
        &deal.contract_body(&settlement),
        &none,
    );
    assert_eq!(deal.home_codes(seller, "now"), ["answer-owed"]);
    deal.sign_as(
        seller,
        "contracts.settlement-accepted",
        &deal.contract_body(&json!({ "offer": offer })),
        &none,
    );
    assert_eq!(deal.home_codes(seller, "now"), ["claim-due"]);
    deal.sign_as(
        buyer,
        "contracts.met",
        &deal.contract_body(&json!({ "clause": 1 })),
        &none,
    );
    assert!(deal.home_codes(seller, "now").is_empty());
}

#[test]
fn home_follows_a_growing_penalty_to_its_cap() {
    let deal = ContractFixture::new();
    deal.offer();
    deal.accept();
    assert_eq!(deal.home_codes(&deal.buyer, "watch"), ["claim-growing"]);
    let workspace = deal.app.workspace().unwrap();
    for days in [1, 1, 20] {
        let before = model_rows(&deal.app);
        workspace.set_clock(deal.in_days(days).parse().unwrap());
        assert_ne!(model_rows(&deal.app), before);
        assert_equals_rebuilt(&deal.app);
    }
    assert_eq!(deal.home_codes(&deal.buyer, "now"), ["claim-possible"; 2]);
}

#[test]
fn contract_replays_as_of_any_height() {
    let deal = ContractFixture::new();
    deal.offer();
    let id = deal.accept();
    let replay =
        |height: Value| json!({ "call": "contract-replay", "contract": deal.contract_subject(), "height": height });
    let now = call_ok(&deal.app, replay(Value::Null));
    assert_eq!((&now["equal"], &now["state"]), (&json!(true), &now["ledger"]));
    let records = now["records"].as_array().unwrap();
    assert_eq!((records.len(), &records[1]["record"]), (2, &json!(id)));
    assert_eq!(records[1]["changed"], json!({ "/stage": "binding" }));
    assert_eq!(now["contract"]["clauses"][0]["now"]["outcome"]["share"], 250);
    // Before acceptance the contract was not binding; its state is still compared.
    let then = call_ok(&deal.app, replay(records[0]["height"].clone()));
    assert_eq!(
        (&then["contract"]["stage"], &then["equal"]),
        (&json!("offered"), &json!(true))
    );
    assert_eq!(then["records"].as_array().unwrap().len(), 1);
    assert_eq!(call_error_code(&deal.app, replay(json!(1))), "unknown-subject");
    assert_eq!(call_error_code(&deal.app, replay(json!(1_000_000))), "unknown-block");
}

#[test]
fn contract_and_penalties_export_as_pdf() {
    let deal = ContractFixture::new();
    deal.offer();
    let pdf =
        |kind: &str| json!({ "call": "paper", "paper": kind, "subject": deal.contract_subject(), "language": "de" });
    // A contract that is only offered has no penalties.
    assert_eq!(call_error_code(&deal.app, pdf("penalties")), "paper-too-early");
    deal.accept();
    for kind in ["contract", "penalties"] {
        let exported = call_ok(&deal.app, pdf(kind));
        assert!(exported["size"].as_u64().unwrap() > 10_000, "{kind}");
        let mut embedding = pdf(kind);
        embedding["evidence"] = json!(true);
        assert!(call_ok(&deal.app, embedding)["addressee"].is_object(), "{kind}");
    }
    assert_penalty_continues_after_claim(&deal);
    let subject = deal.contract_subject();
    let other_side = call_ok(&deal.app, json!({ "call": "audiences", "subject": subject }))["suggested"].clone();
    let export = json!({ "call": "export", "subject": subject, "as": "evidence", "for": other_side });
    let file = convert::decode_base64(call_ok(&deal.app, export)["content"].as_str().unwrap(), "");
    let file = ledger::disclosure::Disclosure::parse(&file.unwrap()).unwrap();
    let attested = json!(verify::attested_contract_view(&file));
    let page = call_ok(&deal.app, json!({ "call": "open", "subject": subject }));
    assert_eq!(attested["stage"], "binding", "{attested:#}");
    assert_eq!(attested["clauses"][0]["text"], page["view"]["clauses"][0]["text"]);
}

/// Asserts that the penalty keeps running after a two-day claim is met, while the goods are still missing.
fn assert_penalty_continues_after_claim(deal: &ContractFixture) {
    let firm = deal.app.workspace().unwrap();
    let view = views::confirmed_view(&firm, &deal.contract_subject().parse().unwrap()).unwrap();
    let Some(View::Contract(mut view)) = view else {
        panic!("no contract")
    };
    let late = &mut view.clauses[0];
    late.met = Bps(100);
    late.claim = Some(ContractClaimView {
        record: ledger::Hash::of(b"claim").to_string(),
        claimed: Bps(100),
        share: Bps(100),
        stage: ClaimStage::Met,
        due_before: None,
        settled: false,
        until: view.by.clone(),
        reason: None,
        offer: None,
        reckoned: late.now.clone(),
    });
    let pdf = pdf::penalties_pdf(&firm, &view).unwrap().content;
    let lines = pdf.claims.iter().filter(|claim| claim.clause == 1);
    let lines: Vec<_> = lines
        .map(|claim| (claim.status, claim.claimed_before.0, claim.share.0, claim.outstanding.0))
        .collect();
    assert_eq!(
        lines,
        [(ClaimStatus::Met, 0, 100, 0), (ClaimStatus::Running, 100, 150, 150)]
    );

    let late = &mut view.clauses[0];
    let higher = late.claim.as_mut().unwrap();
    higher.share = Bps(250);
    higher.stage = ClaimStage::Disputed;
    higher.due_before = Some(Bps(150));
    let pdf = pdf::penalties_pdf(&firm, &view).unwrap().content;
    let lines = pdf.claims.iter().filter(|claim| claim.clause == 1);
    assert_eq!(
        Vec::from_iter(lines.map(|claim| (claim.status, claim.outstanding.0))),
        [(ClaimStatus::Due, 50), (ClaimStatus::Disputed, 100)]
    );
}

#[test]
fn outlook_shows_the_penalty_at_the_eta() {
    let deal = ContractFixture::new();
    deal.offer();
    deal.accept();
    let legs = json!([{ "from": { "name": "Xi'an" }, "to": deal.overdue_delivery()["place"], "mode": "rail" }]);
    let eta = format!("{}T12:00:00.000Z", &deal.in_days(3)[..10]);
    let plan = json!({ "number": "S-MUG", "consignor": { "party": deal.seller }, "consignee": { "party": deal.buyer },
        "legs": legs, "orders": [deal.order_subject()], "eta": eta });
    deal.sign_as(&deal.seller, "logistics.shipment-planned", &plan, &json!({}));
    let outlook = json!({ "call": "shipment-outlook", "shipment": format!("shipment:{}:S-MUG", deal.seller) });
    let risk = call_ok(&deal.app, outlook)["contracts"][0].take();
    assert_eq!(
        json!([risk["subject"], risk["days_late"], risk["accrued"], risk["share"]]),
        json!([deal.contract_subject(), 8, 250, 400])
    );
    assert_eq!(risk["penalty"], json!({ "amount": 40_000, "currency": "EUR" }));
}
