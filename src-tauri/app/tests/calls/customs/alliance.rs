//! Follows kettles from a laboratory through a broker to an officer on a light desktop.

use crate::testing::TestFolder;
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use base::convert::encode_base64;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

const REPORT: &[u8] = b"%PDF-1.7 test report";
const MRN: &str = "24GB1FR25DIMDJF1M4";

struct Lane<'a> {
    laboratory: &'a Machine,
    maker: Machine,
    broker: Machine,
    officer: Machine,
}

fn days_from_now(firm: &Machine, days: i64) -> Value {
    json!(
        firm.app()
            .workspace()
            .unwrap()
            .clock
            .now()
            .plus_millis(days * DAY_MILLIS)
    )
}

fn now(firm: &Machine) -> Value {
    json!({ "time": days_from_now(firm, 0), "zone": "+00:00" })
}

fn attach(firm: &Machine, name: &str) -> Value {
    let call = json!({ "call": "document-attach", "name": name, "media_type": "application/pdf",
        "file": encode_base64(REPORT) });
    firm.call(call)["id"].clone()
}

fn sign_with_file(firm: &Machine, kind: &str, body: Value, private: Value, file: &Value) -> Value {
    let review = json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }], "private": [private],
        "attached": [file] });
    let review = firm.wait_until(&review, kind, |review| review["problems"] == json!([]));
    let signed = firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    firm.wait_until_sent();
    signed["records"][0][0].clone()
}

fn wait_for_files(firm: &Machine, subject: &str, count: usize) -> Vec<Value> {
    let call = json!({ "call": "certificate-files", "subject": subject });
    let reply = firm.wait_until(&call, "the certificates' files", |reply| {
        let files = reply["files"].as_array().unwrap();
        files.len() == count && files.iter().all(|file| file["document"]["standing"] == "here")
    });
    reply["files"].as_array().unwrap().clone()
}

impl Lane<'_> {
    fn shipment(&self) -> String {
        self.maker.subject("shipment", "S1")
    }

    fn filing(&self) -> String {
        self.broker.subject("filing", "F1")
    }

    fn certify_and_hand_over(&self) {
        let maker = &self.maker;
        let lot = maker.subject("lot", "L1");
        let from = place("Ningbo", "CNNGB");
        let product = json!({ "number": "K", "name": { "en": "Kettle" }, "unit": "H87", "hs": "851679" });
        maker.sign("supply-chain.product-defined.1", product, json!({}));
        let made = json!({ "number": "L1", "product": maker.subject("product", "K"), "quantity": pieces(20),
            "place": from, "at": now(maker), "origin": "CN" });
        maker.sign("supply-chain.lot-made.1", made, json!({}));
        let profile = json!({ "name": { "en": "Hansa" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
        maker.sign(
            "parties.partner-named.1",
            json!({ "number": "H", "profile": profile }),
            json!({}),
        );
        maker.wait_until_sent();
        let certified = json!({ "number": "C1", "standard": "EN 60335-2-15", "holder": maker.party, "scope": [lot],
            "valid_from": days_from_now(maker, -2), "valid_until": days_from_now(maker, 300) });
        let file = attach(self.laboratory, "safety.pdf");
        sign_with_file(self.laboratory, "marketplace.certified.1", certified, json!({}), &file);
        let plan = json!({ "number": "S1", "consignor": { "party": maker.party },
            "consignee": { "partner": maker.subject("partner", "H") },
            "legs": [{ "from": from, "to": place("Hamburg", "DEHAM"), "mode": "vessel" }] });
        maker.sign("logistics.shipment-planned.1", plan, json!({}));
        let package = json!({ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(20) }] });
        let packed = json!({ "shipment": self.shipment(), "packages": [package], "place": from, "at": now(maker) });
        maker.sign("logistics.packed.1", packed, json!({}));
        let offered = json!({ "shipment": self.shipment(), "to": { "party": self.broker.party }, "place": from,
            "at": now(maker), "packages": 1 });
        let offer = maker.sign("logistics.handover-offered.1", offered, json!({}));
        maker.wait_until_sent();
        let accepted = json!({ "shipment": self.shipment(), "offer": offer, "at": now(&self.broker), "packages": 1 });
        self.broker.sign("logistics.handover-accepted.1", accepted, json!({}));
        let notes = json!({ "call": "notes", "subject": self.shipment() });
        maker.wait_until(&notes, "the broker", |page| page["readers"] != json!([]));
    }

    fn certify_product(&self) {
        let maker = &self.maker;
        let certified = json!({ "number": "C2", "standard": "GB 4706.19", "holder": maker.party,
            "scope": [maker.subject("product", "K")], "valid_from": days_from_now(maker, -2),
            "valid_until": days_from_now(maker, 300) });
        self.laboratory.sign("marketplace.certified.1", certified, json!({}));
        self.laboratory.wait_until_sent();
    }

    /// The lot's disclosure repeats the certificate of its product.
    fn officer_reads_what_is_certified(&self) {
        let covered = |reply: &Value| {
            let badge = reply["badges"].as_array()?.iter().find(|one| one["number"] == "C2")?;
            let goods = badge["goods"].as_array()?.iter();
            Some(Value::from_iter(goods.map(|one| one["number"].clone())))
        };
        let lot = json!({ "call": "badges", "subject": self.maker.subject("lot", "L1") });
        (self.officer).wait_until(&lot, "the lot's badges", |reply| covered(reply).is_some());
        let case = json!({ "call": "customs-check", "filing": self.filing() });
        (self.officer).wait_until(&case, "the scope", |cases| {
            covered(&cases[0]["file"]) == Some(json!(["K"]))
        });
    }

    fn pass_files_to_broker(&self, count: usize) {
        wait_for_files(&self.maker, &self.shipment(), count);
        self.maker
            .call(json!({ "call": "certificate-files-send", "subject": self.shipment() }));
    }

    fn declare(&self) -> Value {
        let line = json!({ "product": self.maker.subject("product", "K"), "tariff": "8516797000", "origin": "CN",
            "description": "Electric kettle", "quantity": pieces(20), "net_grams": 20_000, "gross_grams": 22_000,
            "procedures": [], "identifiers": {}, "certificates": [self.laboratory.subject("certificate", "C1")] });
        let filed = json!({ "number": "F1", "shipment": self.shipment(), "declaration": { "regime": "eu-h1",
            "authority": self.officer.party, "transport_document": "BL-1", "packages": 1, "gross_grams": 22_000,
            "lines": [line], "rules": "eu-2026-11-01" } });
        let private = json!({ "values": { "currency": "EUR", "freight": 0, "lines": [40_000] },
            "persons": { "consignee": { "name": "Hansa Import" } } });
        let files = wait_for_files(&self.broker, &self.shipment(), 1);
        sign_with_file(&self.broker, "customs.filed.1", filed, private, &files[0]["id"])
    }

    fn officer_reads(&self, names: &[&str]) -> Value {
        let call = json!({ "call": "filing-documents", "filing": self.filing() });
        let reply = self.officer.wait_until(&call, "the case's files", |reply| {
            let all = reply["documents"].as_array().unwrap().iter();
            let here = all.filter(|document| document["standing"] == "here");
            let mut answers = reply["answers"].as_object().unwrap().values();
            Vec::from_iter(here.filter_map(|document| document["name"].as_str())) == names
                && answers.all(Value::is_string)
        });
        let folder = TestFolder::new();
        std::fs::create_dir_all(&folder.0).unwrap();
        for document in reply["documents"].as_array().unwrap() {
            let save = json!({ "call": "document-save", "record": document["record"], "place": document["place"],
                "to": folder.0 });
            assert_eq!(
                std::fs::read(self.officer.call(save)["path"].as_str().unwrap()).unwrap(),
                REPORT
            );
        }
        reply
    }

    fn officer_misses(&self, rules: &[&str]) {
        let call = json!({ "call": "customs-check", "filing": self.filing() });
        self.officer.wait_until(&call, "the missing certificates", |cases| {
            let findings = cases[0]["findings"].as_array().unwrap().iter();
            let missing = findings.filter(|one| one["check"] == "certificate");
            Vec::from_iter(missing.filter_map(|one| one["rule"].as_str())) == rules
        });
    }

    fn ask_and_answer(&self) {
        let asked =
            json!({ "filing": self.filing(), "what": { "en": "Photos" }, "until": days_from_now(&self.officer, 5) });
        let request = self.officer.sign("customs.requested.1", asked, json!({}));
        let body = json!({ "filing": self.filing(), "request": request, "certificates": [] });
        let file = attach(&self.broker, "photos.pdf");
        let answer = sign_with_file(
            &self.broker,
            "customs.supplied.1",
            body,
            json!({ "note": "Enclosed" }),
            &file,
        );
        let case = self.officer_reads(&["safety.pdf", "photos.pdf"]);
        assert_eq!(case["answers"][answer.as_str().unwrap()], "Enclosed");
    }

    fn take_files_back(&self) {
        let notes = self.maker.call(json!({ "call": "notes", "subject": self.shipment() }));
        self.maker
            .call(json!({ "call": "note-remove", "subject": self.shipment(), "note": notes["notes"][0]["id"] }));
    }

    fn wait_for_reminders(&self, count: usize) {
        self.maker
            .wait_until(&json!({ "call": "home" }), "the reminder", |home| {
                let entries = home["now"].as_array().unwrap().iter();
                entries.filter(|entry| entry["code"] == "certificate-files").count() == count
            });
    }

    fn send_late_paper_certificate(&self) {
        let input = json!({ "change": "certificate", "goods": [self.maker.subject("product", "K")],
            "terms": { "standard": "EN 55014-1", "number": "7", "issuer": "Lab" },
            "attached": [attach(&self.maker, "emc.pdf")] });
        self.maker.call(json!({ "call": "conformity-change", "input": input }));
        self.pass_files_to_broker(2);
        let scan = wait_for_files(&self.maker, &self.shipment(), 2).remove(1);
        assert_eq!(json!([scan["internal"], scan["sent"]]), json!([true, false]));
        self.maker
            .call(json!({ "call": "certificate-files-send", "subject": self.shipment(), "scans": [scan["id"]] }));
        let files = wait_for_files(&self.broker, &self.filing(), 2);
        assert_eq!(files.iter().filter(|file| file["sent"] == true).count(), 1);
        self.broker
            .call(json!({ "call": "certificate-files-send", "subject": self.filing() }));
        self.officer_reads(&["safety.pdf", "photos.pdf", "emc.pdf"]);
    }

    fn check_brokers_list(&self) {
        self.broker
            .call(json!({ "call": "mrn-save", "id": self.filing(), "mrn": MRN }));
        self.broker.wait_until_sent();
        for (text, sort) in [("hansa imp", "client"), (MRN, "mrn"), ("", "amount")] {
            let list = json!({ "call": "list", "table": "filings", "text": text, "chip": "all", "sort": sort,
                "descending": false, "offset": 0, "limit": 10, "trade": true });
            let list = self.broker.wait_until(&list, sort, |list| list["total"] == 1);
            let facts =
                json!({ "client": "Hansa Import", "mrn": MRN, "amount": { "amount": 40_000, "currency": "EUR" } });
            assert_eq!(list["trade"], json!([facts]));
        }
    }

    fn release_and_recall(&self, declaration: &Value) {
        let released = json!({ "filing": self.filing(), "declaration": declaration, "decision": "release",
            "basis": "Article 194", "reason": { "en": "Examined" }, "at_fault": false, "at": now(&self.officer) });
        self.officer.sign("customs.decided.1", released, json!({}));
        self.officer.wait_until_sent();
        let desk = json!({ "call": "worklist", "query": {}, "limit": 10 });
        self.officer
            .wait_until(&desk, "an empty desk", |page| page["open"] == 0);
        let recalled = json!({ "about": [self.maker.subject("lot", "L1")], "hazard": "serious",
            "reason": { "en": "Fire" }, "instruction": { "en": "Unplug it" } });
        self.maker.sign("supply-chain.recalled.1", recalled, json!({}));
        for firm in [&self.officer, &self.broker] {
            firm.wait_until(&json!({ "call": "home" }), "the recall", |home| {
                let mut entries = home["now"].as_array().unwrap().iter();
                entries.any(|entry| entry["code"] == "concern-recall" && entry["subject"] == self.filing())
            });
        }
        assert_eq!(self.officer.call(desk)["cases"][0]["reasons"][0]["source"], "concern");
    }
}

#[test]
fn files_and_a_recall_reach_the_officer_through_a_broker() {
    let network = TestNetwork::new(1);
    let lane = Lane {
        laboratory: &network.validators[0],
        maker: network.join("Maker", "CN", "manufacturer"),
        broker: network.join("Broker", "DE", "forwarder"),
        officer: network.join("Customs", "DE", "authority"),
    };
    network.vote(&lane.officer.party, "authority");
    lane.certify_and_hand_over();
    lane.certify_product();
    lane.pass_files_to_broker(1);
    let declaration = lane.declare();
    lane.officer_reads(&["safety.pdf"]);
    lane.officer_misses(&["eu-emc", "eu-rohs"]);
    lane.officer_reads_what_is_certified();
    lane.ask_and_answer();
    lane.take_files_back();
    lane.wait_for_reminders(1);
    lane.send_late_paper_certificate();
    lane.wait_for_reminders(0);
    lane.officer_misses(&["eu-rohs"]);
    lane.check_brokers_list();
    lane.release_and_recall(&declaration);
}
