//! Tests that validators read no unknown place and no free text, and that the firms that need them do.

use super::*;

const YARD: &str = "Frau Meier, Rosenhof";
const CARRIER: &str = "Quittenbaum Express";
const REFERENCE: &str = "PO-Zirbel-77";
const DAMAGE: &str = "Crate dropped by Herr Ampfer";
const CLERK: &str = "Wilma Sanddorn";
const SECRETS: [&str; 5] = [YARD, CARRIER, REFERENCE, DAMAGE, CLERK];

fn now(firm: &Machine) -> Value {
    json!({ "time": firm.app().workspace().unwrap().clock.now(), "zone": "+08:00" })
}

fn plan_to_yard(firm: &Machine, partner: &str) -> String {
    let leg = json!({ "from": { "name": "Ningbo" }, "to": { "name": YARD, "country": "DE" }, "mode": "rail" });
    let plan = json!({ "number": "S-1", "consignor": { "party": firm.party }, "consignee": { "partner": partner },
        "legs": [leg], "carrier": CARRIER, "reference": REFERENCE, "cargo": { "description": "Lamps", "packages": 2 } });
    firm.sign("logistics.shipment-planned.1", plan, json!({}));
    firm.subject("shipment", "S-1")
}

/// Waits until the shipment's page, its row and the search have these texts.
fn wait_for_texts(reader: &Machine, shipment: &str, texts: &[&str]) {
    reader.wait_until(&open(shipment), &format!("{texts:?}"), |page| {
        let page = page.to_string();
        texts.iter().all(|text| page.contains(text)) && !page.contains("sealed:")
    });
    reader.wait_until(&search(REFERENCE), "the row", |found| {
        found["rows"][0]["transport"]["destination"]["name"] == YARD
    });
}

#[test]
fn places_and_texts_reach_later_readers_and_no_validator() {
    let network = TestNetwork::new(1);
    let validator = &network.validators[0];
    let firm = network.join("Mill", "CN", "exporter");
    let forwarder = network.join("Forwarder", "CN", "forwarder");
    let carrier = network.join("Carrier", "DE", "carrier");
    let broker = network.join("Broker", "DE", "forwarder");
    let (mut colleague, _) = network.add_device(&firm, CLERK, "logistics.*");
    let shipment = plan_to_yard(&firm, &add_partner(&firm));
    let grant = json!({ "subject": shipment, "reader": broker.party });
    firm.sign("grants.given.1", grant, json!({}));
    hand_over(&firm, &forwarder, &shipment);
    wait_for_texts(&forwarder, &shipment, &[YARD, CARRIER]);
    hand_over(&forwarder, &carrier, &shipment);
    wait_for_texts(&carrier, &shipment, &[YARD, CARRIER]);

    // The carrier types the place anew, and the rules see the destination in it.
    for (kind, place) in [("departed", "Ningbo"), ("arrived", YARD)] {
        let movement = json!({ "shipment": shipment, "place": { "name": place }, "at": now(&carrier), "mode": "rail" });
        carrier.sign(&format!("logistics.{kind}.1"), movement, json!({}));
    }
    let damage = json!({ "shipment": shipment, "code": "damage", "packages": [], "place": { "name": YARD },
        "at": now(&carrier), "note": DAMAGE });
    carrier.sign("logistics.exception-raised.1", damage, json!({}));
    validator.wait_until(&open(&shipment), "the damage", |page| {
        page["row"]["exceptions"] == 1 && page["row"]["transport"]["at_destination"] == true
    });

    colleague.start();
    for reader in [&firm, &forwarder, &broker, &colleague] {
        wait_for_texts(reader, &shipment, &[YARD, CARRIER, DAMAGE]);
    }
    assert_no_trace(validator, &SECRETS);
    let theirs = evidence(validator, &shipment);
    assert!(SECRETS.iter().all(|secret| !file_contains(&theirs, secret)));
    let ours = verify(&firm, &evidence(&firm, &shipment)).to_string();
    assert!(ours.contains(DAMAGE) && !ours.contains("sealed:"), "{ours}");
}

#[test]
fn rebuilt_views_and_an_amendment_keep_the_texts() {
    let network = TestNetwork::new(1);
    let mut firm = network.join("Mill", "CN", "exporter");
    let shipment = plan_to_yard(&firm, &add_partner(&firm));
    firm.wait_until_sent();
    let mut amendment = firm.call(open(&shipment))["amendment"]["body"].take();
    assert_eq!(amendment["details"]["carrier"], CARRIER);
    amendment["reason"] = json!(DAMAGE);
    firm.sign("logistics.shipment-amended.1", amendment, json!({}));
    firm.wait_until_sent();

    firm.stop();
    std::fs::remove_file(firm.folder.0.join("views.db")).unwrap();
    firm.start();
    wait_for_texts(&firm, &shipment, &[YARD, CARRIER, DAMAGE]);
    assert_no_trace(&network.validators[0], &SECRETS);
}

#[test]
fn a_sealed_text_is_checked_like_any_other() {
    let network = TestNetwork::new(1);
    let firm = network.join("Mill", "CN", "exporter");
    let shipment = plan_to_yard(&firm, &add_partner(&firm));
    let damage = json!({ "shipment": shipment, "code": "damage", "packages": [], "place": { "name": YARD },
        "at": now(&firm), "note": "x".repeat(5000) });
    let payload = json!({ "kind": "logistics.exception-raised.1", "body": damage });
    let checked = firm.call(json!({ "call": "check", "payload": payload }));
    assert_eq!(checked["problems"][0]["field"], "note", "{checked:#}");
}

/// Waits until a computer holds nothing of the person, and shows the shipment's other texts.
fn wait_until_erased(reader: &Machine, shipment: &str, kept: &[&str]) {
    reader.wait_until(&json!({ "call": "erasures" }), "the request", |all| !all[0].is_null());
    reader.wait_until(&open(shipment), "the texts are erased", |page| {
        let page = page.to_string();
        kept.iter().all(|text| page.contains(text))
            && !page.contains(STREET)
            && traces(&reader.folder.0, &["Quandt", STREET]).is_empty()
    });
}

#[test]
fn erased_texts_leave_every_computer_and_do_not_come_back() {
    let network = TestNetwork::new(1);
    let firm = network.join("Mill", "CN", "exporter");
    let mut carrier = network.join("Carrier", "DE", "carrier");
    let broker = network.join("Broker", "DE", "forwarder");
    let (mut colleague, _) = network.add_device(&firm, CLERK, "logistics.*");
    colleague.start();
    let partner = add_partner(&firm);
    let shipment = super::super::texts::plan_to(&firm, "S-1", &partner, STREET, NAME);
    hand_over(&firm, &carrier, &shipment);
    for reader in [&carrier, &colleague] {
        reader.wait_until(&open(&shipment), "the street", |page| page.to_string().contains(STREET));
    }
    let text = format!("Ring twice for {NAME}");
    firm.call(json!({ "call": "message-send", "subject": shipment, "to": carrier.party, "text": text }));
    let answer = json!({ "topic": "place", "value": STREET, "column": "To", "answer": "DECGN", "file": "a.csv" });
    let answers = firm.app().workspace().unwrap();
    answers
        .local_store
        .put("import-answers", "place:zinnoberweg 77", &answer)
        .unwrap();
    drop(answers);
    colleague.wait_until(&open(&shipment), "the message and the answer", |_| {
        traces(&colleague.folder.0.join("desk.db"), &[&text, "place:zinnoberweg"]).len() == 2
    });
    // The carrier repeats the street in a record of its own, while the colleague is away.
    colleague.stop();
    let damage = json!({ "shipment": shipment, "code": "damage", "packages": [], "place": { "name": STREET },
        "at": now(&carrier), "note": DAMAGE });
    carrier.sign("logistics.exception-raised.1", damage, json!({}));
    firm.wait_until(&open(&shipment), "the damage", |page| page.to_string().contains(DAMAGE));
    carrier.wait_until_sent();
    carrier.stop();

    erase(&firm, &partner, None);
    wait_until_erased(&firm, &shipment, &[CARRIER, DAMAGE]);
    // The carrier's mail still waits in the mailbox.
    colleague.start();
    wait_until_erased(&colleague, &shipment, &[CARRIER, DAMAGE]);
    carrier.start();
    wait_until_erased(&carrier, &shipment, &[CARRIER, DAMAGE]);

    // Later readers get the other texts.
    let grant = json!({ "subject": shipment, "reader": broker.party });
    firm.sign("grants.given.1", grant, json!({}));
    let (mut newcomer, _) = network.add_device(&firm, "Urs Holler", "logistics.*");
    newcomer.start();
    wait_until_erased(&newcomer, &shipment, &[CARRIER, DAMAGE]);
    broker.wait_until(&open(&shipment), "the carrier", |page| {
        page.to_string().contains(CARRIER)
    });
    assert_no_trace(&broker, &["Quandt", STREET]);
}

#[test]
fn a_firm_cannot_take_back_a_text_that_another_wrote_first() {
    let network = TestNetwork::new(1);
    let firm = network.join("Mill", "CN", "exporter");
    let carrier = network.join("Carrier", "DE", "carrier");
    let partner = add_partner(&firm);
    let shipment = plan_to_yard(&firm, &partner);
    hand_over(&firm, &carrier, &shipment);
    let note = format!("Refused by {NAME}");
    let damage = json!({ "shipment": shipment, "code": "damage", "packages": [], "place": { "name": "Ningbo" },
        "at": now(&carrier), "note": note });
    carrier.sign("logistics.exception-raised.1", damage, json!({}));
    firm.wait_until(&open(&shipment), "the note", |page| page.to_string().contains(&note));

    erase(&firm, &partner, None);
    wait_until_erased(&firm, &shipment, &[CARRIER]);
    carrier.wait_until(&open(&shipment), "the erasure", |_| {
        traces(&carrier.folder.0, &[STREET]).is_empty()
    });
    assert!(carrier.call(open(&shipment)).to_string().contains(&note));
}
