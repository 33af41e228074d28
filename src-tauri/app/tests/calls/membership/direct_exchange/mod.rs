//! Tests direct exchange between two desktops while no validator is reachable.

mod byzantine_peer;
mod documents;
mod lists;
mod market;
mod on_behalf;
mod orders;
mod private;
mod third_party;

use crate::testing::{POLL_INTERVAL, TestFolder, call_error_code, call_ok, product_payload};
use app::{App, Options};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::Subject;
use membership::alliance::connect::NodeOptions;
use membership::alliance::setup;
use node::{DataFolder, Invitation, KeyLock};
use serde_json::{Value, json};
use std::time::Instant;
use test_support::ports;

const PASSPHRASE: &str = "correct horse";

/// Polls a call until its reply satisfies the predicate, and returns the reply.
fn wait_until(app: &App, call: &Value, what: &str, predicate: impl Fn(&Value) -> bool) -> Value {
    let started = Instant::now();
    loop {
        // Treat an error as not yet known.
        let answer = app.call(call.clone()).unwrap_or_default();
        if predicate(&answer) {
            return answer;
        }
        assert!(started.elapsed() < test_support::TIMEOUT, "{what}: {answer:#}");
        std::thread::park_timeout(POLL_INTERVAL);
    }
}

fn wait_for_exchange_page(app: &App, what: &str, predicate: impl Fn(&Value) -> bool) -> Value {
    wait_until(app, &json!({ "call": "desks" }), what, predicate)
}

/// The pending entries of one record kind.
fn pending_of_kind<'a>(page: &'a Value, kind: &str) -> Vec<&'a Value> {
    let lines = page["waiting"].as_array().unwrap().iter();
    lines.filter(|line| line["payload"]["kind"] == kind).collect()
}

fn profile(name: &str, country: &str, role: &str) -> Value {
    json!({ "name": { "en": name }, "country": country, "identifiers": [], "roles": [role] })
}

/// Fixture: one validator, a seller and a carrier.
struct LaneFixture {
    validator: TestFolder,
    operator: Option<App>,
    seller: App,
    carrier: App,
    folders: [TestFolder; 2],
}

impl LaneFixture {
    /// Starts the validator and admits the seller and the carrier.
    fn new() -> Self {
        let folder = TestFolder::new();
        let lock = KeyLock::Passphrase(PASSPHRASE.to_owned());
        let own = DataFolder::open(&folder.0).unwrap();
        let descriptor = setup::create_validator(&own, &lock, "Rail", &ports::reserve_address().to_string()).unwrap();
        let invitation = setup::create_network("Rail lane", vec![descriptor]).unwrap();
        let local_store = node::LocalStore::open(&own).unwrap();
        let operator = serde_json::from_value(profile("Rail", "DE", "forwarder")).unwrap();
        setup::join(&own, &local_store, &lock, &invitation, setup::JoinAs::New(&operator)).unwrap();
        drop((own, local_store));
        let folders = [TestFolder::new(), TestFolder::new()];
        let seller = join_as_member(&folders[0], &invitation, profile("Jilin Textiles", "CN", "exporter"));
        let carrier = join_as_member(&folders[1], &invitation, profile("Hafen Spedition", "DE", "carrier"));
        let mut lane = Self {
            validator: folder,
            operator: None,
            seller,
            carrier,
            folders,
        };
        lane.start_validator();
        lane.admit();
        lane
    }

    fn start_validator(&mut self) {
        self.operator = Some(open_unlocked(&self.validator));
    }

    /// Stops the validator.
    fn stop_validator(&mut self) {
        self.operator = None;
    }

    fn admit(&self) {
        let operator = self.operator.as_ref().unwrap();
        let network = json!({ "call": "network" });
        wait_until(operator, &network, "the operator registers", |page| {
            page["validators"][0]["name"]["en"] == "Rail" && page["unsent"] == 0 && page["height"].as_u64() > Some(0)
        });
        for app in [&self.seller, &self.carrier] {
            let party = call_ok(app, json!({ "call": "session" }))["party"].clone();
            let vote = json!({ "kind": "alliance.member-voted.1", "body": { "party": party, "standing": "admitted", "reason": "founding member" } });
            sign(operator, &[vote]);
        }
        for app in [&self.seller, &self.carrier] {
            wait_until(app, &json!({ "call": "session" }), "a member registers", |session| {
                session["party_view"].is_object() && session["unsent"] == 0
            });
        }
        for app in [&self.seller, &self.carrier] {
            wait_until(app, &json!({ "call": "parties" }), "they know each other", |parties| {
                let named = |name: &str| {
                    parties
                        .as_array()
                        .unwrap()
                        .iter()
                        .any(|party| party["profile"]["name"]["en"] == name)
                };
                named("Jilin Textiles") && named("Hafen Spedition")
            });
        }
    }

    fn party(app: &App) -> String {
        call_ok(app, json!({ "call": "session" }))["party"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    /// Creates a packed shipment of the seller's; it is confirmed only if the validator runs.
    fn create_shipment(&self, number: &str) -> String {
        self.create_shipment_to(number, &Self::party(&self.carrier))
    }

    fn create_shipment_to(&self, number: &str, consignee: &str) -> String {
        let us = Self::party(&self.seller);
        let party = us.parse().unwrap();
        let own = |kind: &str, number: &str| Subject::owned(kind, &party, number).unwrap().to_string();
        let lot = own("lot", &format!("L-{number}"));
        let shipment = own("shipment", number);
        let place = json!({ "name": "Shanghai", "locode": "CNSHA" });
        let at = json!({ "time": "2026-11-01T08:00:00.000Z", "zone": "+08:00" });
        let made = json!({ "kind": "supply-chain.lot-made.1", "body": {
            "product": own("product", &format!("P-{number}")), "number": format!("L-{number}"), "quantity": { "value": 300, "unit": "H87", "scale": 0 },
            "place": place, "at": at, "origin": "CN" } });
        let planned = json!({ "kind": "logistics.shipment-planned.1", "body": {
            "number": number, "consignor": { "party": us }, "consignee": { "party": consignee },
            "legs": [{ "from": place, "to": { "name": "Duisburg", "locode": "DEDUI" }, "mode": "rail" }] } });
        let packed = json!({ "kind": "logistics.packed.1", "body": { "shipment": shipment, "packages": [{ "mark": "1", "kind": "CT",
            "contents": [{ "subject": lot, "quantity": { "value": 300, "unit": "H87", "scale": 0 } }] }], "place": place, "at": at } });
        sign(&self.seller, &[product_payload(&format!("P-{number}"))]);
        sign(&self.seller, &[made]);
        sign(&self.seller, &[planned]);
        sign(&self.seller, &[packed]);
        shipment
    }

    fn offer_handover(&self, shipment: &str) -> String {
        let offer = json!({ "kind": "logistics.handover-offered.1", "body": {
            "shipment": shipment, "to": { "party": Self::party(&self.carrier) }, "place": { "name": "Shanghai", "locode": "CNSHA" },
            "at": { "time": "2026-11-02T08:00:00.000Z", "zone": "+08:00" }, "packages": 1 } });
        sign(&self.seller, &[offer]).remove(0)
    }

    /// Exchanges contact cards. Only the seller listens; the carrier's card has no address.
    fn exchange_cards(&self) {
        let page = call_ok(&self.seller, json!({ "call": "desk-listen", "port": 0 }));
        assert!(page["listening"].is_string(), "{page:#}");
        let theirs = call_ok(&self.carrier, json!({ "call": "desks" }));
        call_ok(&self.seller, json!({ "call": "desk-meet", "card": theirs["card"] }));
        call_ok(&self.carrier, json!({ "call": "desk-meet", "card": page["card"] }));
    }
}

fn open_unlocked(folder: &TestFolder) -> App {
    let options = Options {
        data: Some(folder.0.clone()),
    };
    let app = App::open_with(options, NodeOptions::default()).unwrap();
    call_ok(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE }));
    app
}

fn join_as_member(folder: &TestFolder, invitation: &Invitation, profile: Value) -> App {
    let app = folder.open();
    let invitation = STANDARD.encode(invitation.to_text());
    call_ok(
        &app,
        json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE, "invitation": invitation }),
    );
    app
}

/// Reviews and signs payloads and returns the record ids.
fn sign(app: &App, payloads: &[Value]) -> Vec<String> {
    let review = call_ok(app, json!({ "call": "review", "payloads": payloads }));
    assert_eq!(review["problems"], json!([]), "{payloads:?}");
    let signed = call_ok(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    let records = signed["records"].as_array().unwrap().iter();
    records.map(|record| record[0].as_str().unwrap().to_owned()).collect()
}

fn accept_handover(lane: &LaneFixture, shipment: &str, offer: &str) -> String {
    let accepted = json!({ "kind": "logistics.handover-accepted.1", "body": { "shipment": shipment, "offer": offer,
        "at": { "time": "2026-11-02T09:00:00.000Z", "zone": "+08:00" }, "packages": 1 } });
    sign(&lane.carrier, &[accepted]).remove(0)
}

/// Waits until the outbox is empty and asserts that the record is confirmed.
fn wait_until_confirmed(app: &App, id: &str) {
    wait_until(app, &json!({ "call": "session" }), "all is confirmed", |session| {
        session["unsent"] == 0
    });
    let record = call_ok(app, json!({ "call": "record", "id": id }));
    assert!(record["entry"]["height"].as_u64() > Some(0), "{record:#}");
}

const HANDOVER_OFFERED: &str = "logistics.handover-offered.1";
const HANDOVER_ACCEPTED: &str = "logistics.handover-accepted.1";

#[test]
fn two_desktops_agree_on_handover_offline() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    lane.stop_validator();
    // The carrier does not know this shipment: all its records are signed offline.
    let shipment = lane.create_shipment("S-1");
    let offer = lane.offer_handover(&shipment);
    let page = wait_for_exchange_page(&lane.carrier, "the offer is handed over", |page| {
        pending_of_kind(page, HANDOVER_OFFERED)
            .iter()
            .any(|line| line["to_answer"] == true)
    });
    let line = pending_of_kind(&page, HANDOVER_OFFERED)[0];
    assert_eq!(
        (&line["id"], &line["mine"], &line["progress"]),
        (&json!(offer), &json!(false), &json!("shared"))
    );
    assert_eq!(line["name"]["en"], "Jilin Textiles");
    let home = call_ok(&lane.carrier, json!({ "call": "home" }));
    let codes: Vec<&str> = home["now"]
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|entry| entry["code"].as_str())
        .collect();
    assert!(codes.contains(&"desk-offers"), "{codes:?}");
    wait_for_exchange_page(&lane.seller, "the seller knows that it arrived", |page| {
        pending_of_kind(page, HANDOVER_OFFERED)
            .iter()
            .any(|line| line["progress"] == "shared" && line["held_by"][0]["en"] == "Hafen Spedition")
    });
    let answer = accept_handover(&lane, &shipment, &offer);
    for app in [&lane.seller, &lane.carrier] {
        let page = wait_for_exchange_page(app, "both are agreed", |page| {
            let lines = [
                pending_of_kind(page, HANDOVER_OFFERED),
                pending_of_kind(page, HANDOVER_ACCEPTED),
            ]
            .concat();
            lines.len() == 2 && lines.iter().all(|line| line["progress"] == "agreed")
        });
        assert_eq!(page["choices"], json!([]));
    }
    // The agreement survives a restart.
    let [_, folder] = &lane.folders;
    drop(std::mem::replace(&mut lane.carrier, TestFolder::new().open()));
    lane.carrier = open_unlocked(folder);
    wait_for_exchange_page(&lane.carrier, "agreed after a start", |page| {
        pending_of_kind(page, HANDOVER_ACCEPTED)
            .iter()
            .all(|line| line["progress"] == "agreed")
            && pending_of_kind(page, HANDOVER_ACCEPTED).len() == 1
    });
    lane.start_validator();
    for app in [&lane.seller, &lane.carrier] {
        wait_until_confirmed(app, &offer);
        wait_until_confirmed(app, &answer);
    }
    let row = call_ok(&lane.carrier, json!({ "call": "open", "subject": shipment }));
    assert_eq!(
        row["view"]["holder"]["party"],
        LaneFixture::party(&lane.carrier),
        "{row:#}"
    );
}

#[test]
fn cached_evidence_proves_subject_to_new_peer_offline() {
    let mut lane = LaneFixture::new();
    let third = LaneFixture::party(lane.operator.as_ref().unwrap());
    // The carrier is not named in it, so its desktop does not follow it.
    let shipment = lane.create_shipment_to("S-2", &third);
    wait_until(&lane.seller, &json!({ "call": "session" }), "confirmed", |session| {
        session["unsent"] == 0
    });
    let firm = lane.seller.workspace().unwrap();
    let started = Instant::now();
    let product = Subject::owned("product", &firm.identity().party, "P-S-2").unwrap();
    let cached = [shipment.parse().unwrap(), product];
    while cached.iter().any(|one| firm.node.cached_evidence(one).is_none()) {
        assert!(started.elapsed() < test_support::TIMEOUT, "evidence is cached");
        std::thread::park_timeout(POLL_INTERVAL);
    }
    drop(firm);
    lane.stop_validator();
    let made = call_ok(
        &lane.seller,
        json!({ "call": "export", "subject": shipment, "as": "evidence", "for": "full" }),
    );
    let verdict = call_ok(
        &lane.seller,
        json!({ "call": "verify", "file": made["content"], "anchor": null, "not_before": null }),
    );
    assert_eq!(verdict["report"]["verdict"], "accepted", "{verdict:#}");
    assert_eq!(
        call_error_code(&lane.carrier, json!({ "call": "open", "subject": shipment })),
        "unknown-subject"
    );
    // Offered offline: the seller's cached evidence proves the records that the offer depends on.
    let offer = lane.offer_handover(&shipment);
    lane.exchange_cards();
    wait_for_exchange_page(&lane.carrier, "the offer is handed over", |page| {
        pending_of_kind(page, HANDOVER_OFFERED)
            .iter()
            .any(|line| line["to_answer"] == true)
    });
    // This also holds after a restart.
    let [_, folder] = &lane.folders;
    drop(std::mem::replace(&mut lane.carrier, TestFolder::new().open()));
    lane.carrier = open_unlocked(folder);
    let answer = accept_handover(&lane, &shipment, &offer);
    for app in [&lane.seller, &lane.carrier] {
        wait_for_exchange_page(app, "both are agreed", |page| {
            pending_of_kind(page, HANDOVER_ACCEPTED)
                .iter()
                .any(|line| line["progress"] == "agreed")
        });
    }
    lane.start_validator();
    for app in [&lane.seller, &lane.carrier] {
        wait_until_confirmed(app, &answer);
    }
}

#[test]
fn restored_peer_receives_pending_records_again() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    wait_for_exchange_page(&lane.carrier, "the peers have connected", |page| {
        page["desks"][0]["heard"].is_number()
    });
    let backup = call_ok(&lane.carrier, json!({ "call": "backup" }))["path"].clone();
    lane.stop_validator();
    lane.offer_handover(&lane.create_shipment("S-6"));
    wait_for_exchange_page(&lane.seller, "the offer is there", |page| {
        pending_of_kind(page, HANDOVER_OFFERED)
            .iter()
            .any(|line| line["held_by"][0]["en"] == "Hafen Spedition")
    });
    let folder = TestFolder::new();
    lane.carrier = folder.open();
    call_ok(
        &lane.carrier,
        json!({ "call": "restore", "folder": backup, "passphrase": PASSPHRASE }),
    );
    wait_for_exchange_page(&lane.carrier, "the offer is there again", |page| {
        !pending_of_kind(page, HANDOVER_OFFERED).is_empty()
    });
    drop(std::mem::replace(&mut lane.carrier, TestFolder::new().open()));
}

#[test]
fn conflicting_offline_records_prompt_a_choice_without_loss() {
    let mut lane = LaneFixture::new();
    let shipment = lane.create_shipment("S-3");
    let offer = lane.offer_handover(&shipment);
    for app in [&lane.seller, &lane.carrier] {
        wait_until(
            app,
            &json!({ "call": "open", "subject": shipment }),
            "the offer is known",
            |page| page["view"]["offer"].is_object() && page["row"]["pending"].is_null(),
        );
    }
    lane.stop_validator();
    // One accepts and the other withdraws the offer, before they are connected.
    let accepted = accept_handover(&lane, &shipment, &offer);
    let ended = json!({ "kind": "logistics.handover-ended.1", "body": { "shipment": shipment, "offer": offer, "reason": "The train is late." } });
    let ended = sign(&lane.seller, &[ended]).remove(0);
    // Only the carrier has its acceptance so far.
    let alone = call_ok(&lane.carrier, json!({ "call": "desks" }));
    assert_eq!(pending_of_kind(&alone, HANDOVER_ACCEPTED)[0]["progress"], "signed");
    lane.exchange_cards();
    let choice = |page: &Value, theirs: &str| page["choices"][0]["theirs"]["id"] == theirs;
    wait_for_exchange_page(&lane.seller, "the seller is asked", |page| choice(page, &accepted));
    wait_for_exchange_page(&lane.carrier, "the carrier is asked", |page| choice(page, &ended));
    assert_eq!(
        call_error_code(
            &lane.seller,
            json!({ "call": "desk-choose", "rival": ended, "theirs": true })
        ),
        "desk.settled"
    );
    let page = call_ok(
        &lane.seller,
        json!({ "call": "desk-choose", "rival": accepted, "theirs": true }),
    );
    assert_eq!(page["choices"], json!([]));
    assert_eq!(
        (&page["aside"][0]["id"], &page["aside"][0]["why"]["code"]),
        (&json!(ended), &json!("exchange.yielded"))
    );
    for app in [&lane.seller, &lane.carrier] {
        wait_for_exchange_page(app, "agreed", |page| {
            pending_of_kind(page, HANDOVER_ACCEPTED)
                .iter()
                .any(|line| line["progress"] == "agreed")
        });
    }
    lane.start_validator();
    for app in [&lane.seller, &lane.carrier] {
        wait_until_confirmed(app, &accepted);
        wait_for_exchange_page(app, "nothing to choose", |page| page["choices"] == json!([]));
    }
    let done = call_ok(&lane.seller, json!({ "call": "aside-done", "id": ended }));
    assert_eq!(done["aside"], json!([]));
}

#[test]
fn stale_offline_record_is_rejected_with_reason() {
    let mut lane = LaneFixture::new();
    let shipment = lane.create_shipment("S-4");
    let offer = lane.offer_handover(&shipment);
    wait_until(
        &lane.carrier,
        &json!({ "call": "open", "subject": shipment }),
        "the offer is known",
        |page| page["view"]["offer"].is_object(),
    );
    // The carrier accepts offline; meanwhile the offer's withdrawal is confirmed.
    let firm = lane.carrier.workspace().unwrap();
    firm.network().unwrap().stop();
    drop(firm);
    let accepted = accept_handover(&lane, &shipment, &offer);
    let ended = json!({ "kind": "logistics.handover-ended.1", "body": { "shipment": shipment, "offer": offer, "reason": "The train is late." } });
    let ended = sign(&lane.seller, &[ended]).remove(0);
    wait_until_confirmed(&lane.seller, &ended);
    let [_, folder] = &lane.folders;
    drop(std::mem::replace(&mut lane.carrier, TestFolder::new().open()));
    lane.carrier = open_unlocked(folder);
    let page = wait_for_exchange_page(&lane.carrier, "the record is rejected", |page| {
        page["aside"].as_array().is_some_and(|rejected| !rejected.is_empty()) && page["waiting"] == json!([])
    });
    let line = &page["aside"][0];
    assert_eq!(
        (&line["id"], &line["why"]["code"]),
        (&json!(accepted), &json!("shared.stale"))
    );
    assert_eq!(line["instead"], json!(ended));
    assert_eq!(
        call_ok(&lane.carrier, json!({ "call": "record", "id": accepted }))["entry"]["height"],
        Value::Null
    );
}
