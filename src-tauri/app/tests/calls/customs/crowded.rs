//! Tests that old filings, receipts, hits and grants are found behind many newer ones.

use crate::testing::trade::{TradeFixture, pieces, place};
use crate::testing::{call_ok, party_with_role};
use base::convert::encode_base64;
use serde_json::{Value, json};

const NEWER_FILINGS: usize = 202;
const MRN: &str = "24GB1FR25DIMDJF1M4";

/// The sample, whose seller makes the filings.
struct Border {
    trade: TradeFixture,
    authority: Value,
}

impl Border {
    fn call(&self, call: Value) -> Value {
        call_ok(&self.trade.app, call)
    }

    fn act_as(&self, party: &Value) {
        self.call(json!({ "call": "step-into", "party": party }));
    }

    fn subject(&self, subject_type: &str, number: &str) -> String {
        TradeFixture::subject(subject_type, &self.trade.seller, number)
    }

    /// Signs as the seller, and returns the id of the first record.
    fn sign_all(&self, kind: &str, bodies: impl IntoIterator<Item = Value>, private: Value) -> Value {
        self.act_as(&self.trade.seller);
        let payloads = Vec::from_iter(bodies.into_iter().map(|body| json!({ "kind": kind, "body": body })));
        let private = vec![private; payloads.len()];
        let review = self.call(json!({ "call": "review", "payloads": payloads, "private": private }));
        assert_eq!(review["problems"], json!([]), "{kind}");
        let signed = self.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        self.trade.app.workspace().unwrap().node.wait_for_views();
        signed["records"][0][0].clone()
    }

    /// Declares parcels of EUR 100 for one buyer, each in a shipment of its own.
    fn declare(&self, regime: &str, numbers: &[String]) -> Value {
        let plan = |number| {
            json!({ "number": number, "consignor": { "party": self.trade.seller }, "consignee": { "party": self.trade.buyer },
                "legs": [{ "from": place("Changchun", "CNCGC"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }] })
        };
        self.sign_all("logistics.shipment-planned.1", numbers.iter().map(plan), json!({}));
        let line = json!({ "product": self.subject("product", "LAMP"), "tariff": "9405210000", "origin": "CN",
            "description": "Table lamp", "quantity": pieces(1), "net_grams": 1_000, "gross_grams": 1_100,
            "procedures": [], "identifiers": {}, "certificates": [] });
        let authority = (regime == "eu-h1").then_some(&self.authority);
        let filing = |number: &String| {
            json!({ "number": number, "shipment": self.subject("shipment", number), "declaration": {
                "regime": regime, "authority": authority, "transport_document": format!("CIM-{number}"), "packages": 1,
                "gross_grams": 1_100, "lines": [line], "rules": "eu-2026-11-01" } })
        };
        let private = json!({ "values": { "currency": "EUR", "freight": 0, "lines": [10_000] },
            "persons": { "consignee": { "name": "Anna Weber" } } });
        self.sign_all("customs.filed.1", numbers.iter().map(filing), private)
    }

    fn declare_and_decide(&self, number: &str, decision: &str) {
        let record = self.declare("eu-h1", &[number.to_owned()]);
        let body = json!({ "filing": self.subject("filing", number), "declaration": record, "decision": decision,
            "basis": "Article 198", "reason": { "en": "Examined" }, "at_fault": decision == "refuse", "at": self.trade.now() });
        self.trade.submit(&self.authority, "customs.decided", body, json!({}));
    }

    fn import_receipts(&self, [element, member]: [&str; 2], numbers: &[String], status: u32) -> Value {
        let receipt = |number| {
            format!(
                "<{element}><{member}>{number}</{member}><returnStatus>{status}</returnStatus>\
                 <returnTime>20261201090000000</returnTime></{element}>"
            )
        };
        let xml = format!(
            "<CEB604Message>{}</CEB604Message>",
            String::from_iter(numbers.iter().map(receipt))
        );
        let file = json!({ "name": "receipts.xml", "content": encode_base64(xml.as_bytes()) });
        self.call(json!({ "call": "customs-receipts-import", "files": [file] }))
    }

    fn on_home(&self, column: &str, code: &str) -> usize {
        let home = self.call(json!({ "call": "home" }));
        let entries = home[column].as_array().unwrap().iter();
        entries.filter(|entry| entry["code"] == code).count()
    }

    fn check_old_export(&self, newer: &[String]) {
        let found = self.call(json!({ "call": "search", "text": MRN, "limit": 20 }));
        assert_eq!(found["rows"][0]["number"], "XR-0117");
        let read = self.import_receipts(["OrderReturn", "orderNo"], &["RB-2041".to_owned()], 100);
        assert_eq!(read["added"], 1, "{read:#}");
        self.import_receipts(["InventoryReturn", "copNo"], newer, 500);
        assert_eq!(self.on_home("now", "receipt-rejected"), 1);
        assert_eq!(self.on_home("now", "receipt-held"), NEWER_FILINGS);
        let shipment = self.subject("shipment", "JL-0117");
        let draft = self.call(json!({ "call": "filing-draft", "shipment": shipment, "regime": "cn9710" }));
        assert_eq!(draft["private"]["persons"]["exporter"]["phone"], "+86 432 6555 0117");
    }

    fn check_new_import(&self) {
        self.declare("eu-h1", &["NEW".to_owned()]);
        self.act_as(&self.authority);
        let case = &self.call(json!({ "call": "customs-check", "filing": self.subject("filing", "NEW") }))[0];
        assert_eq!(case["holds"][0]["points"], 10);
        let findings = case["findings"].as_array().unwrap();
        assert!(
            findings.iter().any(|finding| finding["check"] == "split"),
            "{findings:#?}"
        );
        let ids = ["RELEASED", "NEW"].map(|number| self.subject("filing", number));
        for id in &ids {
            self.call(json!({ "call": "mrn-save", "id": id, "mrn": "18GB0000601001EB15" }));
        }
        // Each is compared with the other, and neither with itself nor with the refused one.
        for id in &ids {
            let case = self.call(json!({ "call": "officer-case", "id": id }));
            assert_eq!(case["prices"][0]["count"], 1, "{case:#}");
            assert!(case["reasons"].to_string().contains("MRN"), "{case:#}");
        }
        let page = self.call(json!({ "call": "worklist", "query": { "closed": true, "text": "weber" }, "limit": 1 }));
        assert_eq!(
            json!([page["open"], page["closed"], page["cases"][0]["number"]]),
            json!([1, 2, "REFUSED"])
        );
    }

    fn check_hits_and_grants(&self, newer: &[String]) {
        self.act_as(&self.trade.seller);
        let list = encode_base64(b"Name,Programme\nZarnitsa Optika LLC,RUS\n");
        self.call(json!({ "call": "sanctions-import", "file": "list.csv", "content": list }));
        assert_eq!(self.on_home("now", "sanctions-hit"), 0);
        let profile =
            json!({ "name": { "en": "Zarnitsa Optika" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
        let partners = newer[..6]
            .iter()
            .map(|number| json!({ "number": number, "profile": profile }));
        self.sign_all("parties.partner-named.1", partners, json!({}));
        assert_eq!(self.on_home("now", "sanctions-hit"), 6);
        let shipments = newer[..11].iter().map(|number| self.subject("shipment", number));
        let shared = [self.subject("credit", "self")].into_iter().chain(shipments);
        let grants = shared.map(|subject| json!({ "subject": subject, "reader": self.authority }));
        self.sign_all("grants.given.1", grants, json!({}));
        self.act_as(&self.authority);
        assert_eq!(self.on_home("watch", "subject-shared"), 11);
        assert_eq!(self.on_home("watch", "score-shared"), 1);
    }
}

#[test]
#[ignore = "long: fills a large ledger"]
fn newer_rows_hide_nothing() {
    let trade = TradeFixture::new();
    let authority = json!(party_with_role(&trade.app, "authority"));
    let border = Border { trade, authority };
    let product = json!({ "number": "LAMP", "name": { "en": "Table lamp" }, "unit": "H87" });
    border.sign_all("supply-chain.product-defined.1", [product], json!({}));
    border.call(json!({ "call": "mrn-save", "id": border.subject("filing", "XR-0117"), "mrn": MRN }));
    border.declare_and_decide("RELEASED", "release");
    border.declare_and_decide("REFUSED", "refuse");
    let newer = Vec::from_iter((0..NEWER_FILINGS).map(|number| format!("N-{number}")));
    border.declare("cn9710", &newer);
    border.check_old_export(&newer);
    border.check_new_import();
    border.check_hits_and_grants(&newer);
}
