//! Tests the transfer of handover documents between two desktop processes: listing and saving in the CLI, and resuming
//! after `kill -9`.

use crate::common::{Alliance, NodeProcess, has_name, run_json, sealroad, wait_for_status};
use crate::proxy::ThrottlingProxy;
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use ledger::Subject;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::Output;

const MIB: usize = 1 << 20;

/// A seller and a carrier in one alliance; the carrier reaches the seller through a throttling proxy.
struct Fixture {
    alliance: Alliance,
    seller: NodeProcess,
    carrier: Option<NodeProcess>,
    parties: [String; 2],
    proxy: ThrottlingProxy,
}

impl Fixture {
    /// Connects the two as contacts, with a proxy that forwards at most `bytes` bytes from the seller.
    fn with_byte_limit(bytes: u64) -> Self {
        let alliance = Alliance::create(1);
        let parties = ["seller", "carrier"].map(|name| alliance.join(name));
        let [seller, carrier] =
            ["seller", "carrier"].map(|name| NodeProcess::start(&["serve", "--data", &alliance.folder.path_of(name)]));
        for party in &parties {
            assert_eq!(alliance.admit(0, party)["status"], "confirmed");
        }
        for name in ["seller", "carrier"] {
            let both = |status: &Value| {
                status["unsent"] == 0
                    && has_name(status, &parties[0], "seller")
                    && has_name(status, &parties[1], "carrier")
            };
            wait_for_status(&alliance.folder.path_of(name), "they know each other", both);
        }
        let page = seller.call(&json!({ "call": "desk-listen", "port": 0 }));
        let carrier_page = carrier.call(&json!({ "call": "desks" }));
        seller.call(&json!({ "call": "desk-meet", "card": carrier_page["card"] }));
        let (address, mut card) = decode_card(&page["card"]);
        let proxy = ThrottlingProxy::start(address.parse().unwrap(), bytes);
        card["addresses"] = json!([proxy.address.to_string()]);
        let card = format!("sealroad-desk:{}", URL_SAFE_NO_PAD.encode(card.to_string()));
        carrier.call(&json!({ "call": "desk-meet", "card": card }));
        Self {
            alliance,
            seller,
            carrier: Some(carrier),
            parties,
            proxy,
        }
    }

    fn carrier_data_dir(&self) -> String {
        self.alliance.folder.path_of("carrier")
    }

    /// Reviews and signs a record as the seller and returns its id.
    fn sign(&self, payload: &Value, attached: &[Value]) -> String {
        let review = json!({ "call": "review", "payloads": [payload], "attached": attached });
        let review = self.seller.call(&review);
        assert_eq!(review["problems"], json!([]), "{payload}");
        let signed = json!({ "call": "sign", "review": review["review"], "draft": null });
        let signed = self.seller.call(&signed);
        signed["records"][0][0].as_str().unwrap().to_owned()
    }

    /// Offers a shipment to the carrier with a document attached and returns the record id.
    fn offer_handover(&self, name: &str, content: &[u8]) -> String {
        let [us, them] = &self.parties;
        let party = us.parse().unwrap();
        let own = |kind: &str, number: &str| Subject::owned(kind, &party, number).unwrap().to_string();
        let place = json!({ "name": "Shanghai", "locode": "CNSHA" });
        let at = |day: u32| json!({ "time": format!("2026-11-0{day}T08:00:00.000Z"), "zone": "+08:00" });
        let quantity = json!({ "value": 300, "unit": "H87", "scale": 0 });
        let shipment = own("shipment", "S-1");
        for (kind, body) in [
            (
                "supply-chain.product-defined.1",
                json!({ "number": "P-1", "name": { "en": "Duvet" }, "unit": "H87" }),
            ),
            (
                "supply-chain.lot-made.1",
                json!({ "product": own("product", "P-1"), "number": "L-1", "quantity": quantity, "place": place, "at": at(1), "origin": "CN" }),
            ),
            (
                "logistics.shipment-planned.1",
                json!({ "number": "S-1", "consignor": { "party": us }, "consignee": { "party": them },
                    "legs": [{ "from": place, "to": { "name": "Duisburg", "locode": "DEDUI" }, "mode": "rail" }] }),
            ),
            (
                "logistics.packed.1",
                json!({ "shipment": shipment, "place": place, "at": at(1), "packages": [{ "mark": "1", "kind": "CT",
                    "contents": [{ "subject": own("lot", "L-1"), "quantity": quantity }] }] }),
            ),
        ] {
            self.sign(&json!({ "kind": kind, "body": body }), &[]);
        }
        let attach = json!({ "call": "document-attach", "name": name, "media_type": "application/pdf", "file": STANDARD.encode(content) });
        let attached = self.seller.call(&attach);
        let offer = json!({ "kind": "logistics.handover-offered.1", "body": { "shipment": shipment, "to": { "party": them },
            "place": place, "at": at(2), "packages": 1 } });
        self.sign(&offer, &[attached["id"].clone()])
    }

    /// Returns the only document in the carrier's list.
    fn listed_document(&self) -> Option<Value> {
        let mut page = run_json(&["documents", "list", "--json", "--data", &self.carrier_data_dir()]);
        page["documents"].as_array_mut().unwrap().pop()
    }

    /// Waits until the document has fully arrived.
    fn wait_for_document(&self) -> Value {
        let here = |line: &Value| line["standing"] == "here";
        wait_for_status(&self.carrier_data_dir(), "the document", |_| {
            self.listed_document().as_ref().is_some_and(here)
        });
        self.listed_document().unwrap()
    }

    fn save(&self, language: &str, record: &str, to: &str) -> Output {
        let data = self.carrier_data_dir();
        sealroad(&[
            "--lang",
            language,
            "documents",
            "save",
            record,
            "document.1",
            "--out",
            to,
            "--data",
            &data,
        ])
    }

    /// Asserts that saving fails with these messages in English, Chinese and German.
    fn assert_save_fails(&self, record: &str, to: &str, messages: [&str; 3]) {
        for (language, messages) in ["en", "zh", "de"].into_iter().zip(messages) {
            let output = self.save(language, record, to);
            let stderr = String::from_utf8_lossy(&output.stderr);
            assert_eq!(output.status.code(), Some(2), "{stderr}");
            assert!(
                stderr.starts_with("sealroad: ") && stderr.contains(messages),
                "{messages}: {stderr}"
            );
            assert!(output.stdout.is_empty(), "{output:?}");
        }
    }
}

/// Decodes a contact card and returns its first address and its JSON.
fn decode_card(text: &Value) -> (String, Value) {
    let coded = text.as_str().unwrap().strip_prefix("sealroad-desk:").unwrap();
    let card: Value = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(coded).unwrap()).unwrap();
    (card["addresses"][0].as_str().unwrap().to_owned(), card)
}

/// Generates content in which no two chunks are equal.
fn test_content(size: usize) -> Vec<u8> {
    (0..size).map(|at| (at / 251 + at % 251) as u8).collect()
}

/// Returns the path and length of a partly downloaded document.
fn partial_download(data: &str) -> Option<(PathBuf, u64)> {
    let files = std::fs::read_dir(Path::new(data).join("documents/coming")).ok()?;
    let file = files.flatten().next()?;
    Some((file.path(), file.metadata().ok()?.len()))
}

#[test]
fn cli_lists_and_saves_document() {
    let fixture = Fixture::with_byte_limit(u64::MAX);
    let list = |language: &str| {
        let output = sealroad(&[
            "--lang",
            language,
            "documents",
            "list",
            "--data",
            &fixture.carrier_data_dir(),
        ]);
        assert_eq!(output.status.code(), Some(0), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    assert_eq!(list("en"), "No record has an attachment disclosed to us.\n");
    let bytes = test_content(3 * MIB + 1_234);
    let record = fixture.offer_handover("packing list 装箱单.pdf", &bytes);
    let line = fixture.wait_for_document();
    assert_eq!(
        (&line["record"], &line["place"], &line["size"]),
        (&json!(record), &json!("document.1"), &json!(bytes.len()))
    );
    for (language, here) in [("en", "available"), ("zh", "已接收"), ("de", "verfügbar")] {
        let expected = format!(
            "{record} document.1  packing list 装箱单.pdf  {}  {here}\n",
            bytes.len()
        );
        assert_eq!(list(language), expected);
    }
    let out = fixture.alliance.folder.path_of("copy.pdf");
    let saved = fixture.save("de", &record, &out);
    assert_eq!(String::from_utf8_lossy(&saved.stdout), format!("Geschrieben: {out}\n"));
    assert_eq!(std::fs::read(&out).unwrap(), bytes);
    // Saving into a folder uses the document's own name.
    let reply = run_json(&[
        "documents",
        "save",
        &record,
        "document.1",
        "--out",
        &fixture.alliance.folder.0.display().to_string(),
        "--json",
        "--data",
        &fixture.carrier_data_dir(),
    ]);
    assert_eq!(reply["name"], "packing list 装箱单.pdf");
    assert_eq!(std::fs::read(reply["path"].as_str().unwrap()).unwrap(), bytes);
    let exists = [
        "already exists and will not be overwritten",
        "已存在，不会被覆盖",
        "gibt es schon und wird nicht überschrieben",
    ];
    fixture.assert_save_fails(&record, &out, exists);
    let unknown = [
        "No record here has an attachment",
        "没有记录带有附件",
        "Kein Eintrag hier hat einen Anhang",
    ];
    fixture.assert_save_fails(&"00".repeat(32), &fixture.alliance.folder.path_of("none.pdf"), unknown);
    // The author lists it too, whether or not its desktop is running.
    let seller = fixture.alliance.folder.path_of("seller");
    let lists = || run_json(&["documents", "list", "--json", "--data", &seller])["documents"][0]["record"].clone();
    assert_eq!(lists(), json!(record));
    fixture.seller.kill();
    assert_eq!(lists(), json!(record));
}

/// The proxy holds back the fifth chunk until the desktop is killed; received chunks are not requested again.
#[test]
fn download_resumes_after_kill() {
    const DOCUMENT_SIZE: usize = 12 * MIB;
    const PROXY_LIMIT: u64 = 4 * MIB as u64 + 300_000;
    let mut fixture = Fixture::with_byte_limit(PROXY_LIMIT);
    let bytes = test_content(DOCUMENT_SIZE);
    let record = fixture.offer_handover("cmr.pdf", &bytes);
    let data = fixture.carrier_data_dir();
    wait_for_status(&data, "the first pieces", |_| {
        partial_download(&data).is_some_and(|(_, length)| length >= 4 * MIB as u64)
    });
    fixture.carrier.take().unwrap().kill();
    let (file, have) = partial_download(&data).unwrap();
    let first = std::fs::read(&file).unwrap();
    let line = fixture.listed_document().unwrap();
    assert_eq!((&line["standing"], &line["have"]), (&json!("coming"), &json!(have)));
    let of = line["of"].as_u64().unwrap();
    assert!(have < of && of > DOCUMENT_SIZE as u64, "{line}");
    let not_here = [
        "has not been fully received yet",
        "尚未接收完毕",
        "ist noch nicht vollständig empfangen",
    ];
    let out = fixture.alliance.folder.path_of("copy.pdf");
    fixture.assert_save_fails(&record, &out, not_here);
    assert!(!Path::new(&out).exists());
    assert_eq!(std::fs::read(&file).unwrap(), first, "received chunks are unchanged");
    let before = fixture.proxy.forwarded_bytes();
    fixture.proxy.lift_limit();
    fixture.carrier = Some(NodeProcess::start(&["serve", "--data", &data]));
    let line = fixture.wait_for_document();
    let forwarded = fixture.proxy.forwarded_bytes() - before;
    assert!(
        forwarded < of - have + MIB as u64,
        "{forwarded} bytes came, {} were missing",
        of - have
    );
    assert_eq!(line["have"], line["of"]);
    assert_eq!(fixture.save("en", &record, &out).status.code(), Some(0));
    assert_eq!(std::fs::read(&out).unwrap(), bytes);
    assert!(partial_download(&data).is_none());
}
