//! Tests joining by application over a real network: nothing is handed over but the invitation.

use crate::testing::network::{Machine, PASSPHRASE, TestNetwork, profile};
use crate::testing::{TestFolder, call_error_code, call_ok, product_payload};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use std::path::Path;
use test_support::ports;

fn first_run(call: Value) -> Machine {
    let folder = TestFolder::new();
    let app = folder.open();
    call_ok(&app, call);
    Machine::new(app, folder)
}

fn apply_with(invitation: &Value, name: &str, more: &[(&str, String)]) -> Machine {
    let mut call = json!({ "call": "set-up", "profile": profile(name, "AT", "buyer"), "passphrase": PASSPHRASE,
        "invitation": invitation });
    for (member, value) in more {
        call[*member] = json!(value);
    }
    first_run(call)
}

#[track_caller]
fn wait_for_page(machine: &Machine, what: &str, predicate: impl Fn(&Value) -> bool) -> Value {
    machine.wait_until(&json!({ "call": "applications" }), what, predicate)
}

/// Waits until an entry of this name awaits the machine's decision, and returns it.
#[track_caller]
fn wait_for_entry(machine: &Machine, name: &str) -> Value {
    let find = |page: &Value| {
        let mut entries = page["pending"].as_array().unwrap().iter();
        entries.find(|entry| entry["name"]["en"] == name).cloned()
    };
    find(&wait_for_page(machine, name, |page| find(page).is_some())).unwrap()
}

fn decide(entries: &[&Value], answer: &str) -> Value {
    let ids: Vec<&Value> = entries.iter().map(|entry| &entry["id"]).collect();
    json!({ "call": "decide", "ids": ids, "answer": answer })
}

fn is_light(machine: &Machine) -> bool {
    !machine.call(json!({ "call": "network" }))["following"].is_null()
}

#[track_caller]
fn wait_until_validating(machine: &Machine, count: usize) {
    machine.wait_until(&json!({ "call": "network" }), "it validates", |page| {
        page["seated"] == true && page["following"].is_null() && page["validators"].as_array().unwrap().len() == count
    });
    machine.wait_until_sent();
}

fn holds_text(path: &Path, text: &str) -> bool {
    match std::fs::read_dir(path) {
        Ok(entries) => entries.map(Result::unwrap).any(|entry| holds_text(&entry.path(), text)),
        Err(_) => crate::testing::unlocked_content(path).contains(text),
    }
}

#[test]
fn four_operators_found_a_network_with_one_invitation() {
    let address = || ports::reserve_address().to_string();
    let mut bern = first_run(
        json!({ "call": "found-network", "name": "Rail lane", "passphrase": PASSPHRASE,
        "profile": profile("Bern", "CH", "forwarder"), "address": address() }),
    );
    let invitation = bern.call(json!({ "call": "invite" }))["file"]["content"].clone();
    let file: Value = serde_json::from_slice(&STANDARD.decode(invitation.as_str().unwrap()).unwrap()).unwrap();
    assert_eq!(file["rules"], systems::RuleSet::NEWEST.number());
    assert_eq!(file["seats"][0]["name"], "Bern");
    let names = ["Wien", "Graz", "Linz"];
    let mut others = names.map(|name| apply_with(&invitation, name, &[("validator", address())]));
    let entries = names.map(|name| wait_for_entry(&bern, name));
    for (candidate, entry) in others.iter().zip(&entries) {
        let own = wait_for_page(candidate, "received", |page| page["own"]["stage"] == "received");
        assert_eq!(
            (&own["own"]["code"], &entry["kind"]),
            (&entry["code"], &json!("validator"))
        );
        assert!(is_light(candidate), "a candidate gets no blocks");
    }

    others[0].stop();
    let admit_all = decide(&entries.each_ref(), "yes");
    assert_eq!(call_error_code(bern.app(), admit_all.clone()), "apply.unreachable");
    others[0].start();
    others[0].wait_until(&json!({ "call": "network" }), "it listens", |page| {
        page["listen"].is_string()
    });
    bern.call(admit_all);
    for operator in others.iter().chain([&bern]) {
        wait_until_validating(operator, 4);
    }

    // A block without the founder needs the votes of all three.
    bern.stop();
    let product = product_payload("P-1");
    others[1].sign("supply-chain.product-defined.1", product["body"].clone(), json!({}));
    others[1].wait_until_sent();
}

#[test]
fn applicant_is_sealed_declined_and_admitted_and_adds_a_device() {
    let mut network = TestNetwork::new(3);
    let invitation = json!(STANDARD.encode(network.invitation.to_text()));
    let mut firm = apply_with(&invitation, "Quietfirm", &[("contact", "Ms Hushed, 0123".to_owned())]);
    let page = wait_for_page(&firm, "received by all", |page| page["own"]["received"] == 3);
    assert_eq!((&page["own"]["votes"], &page["own"]["needed"]), (&json!(0), &json!(2)));
    assert_eq!(page["pending"], json!([]));

    // With the applicant away, the application outlasts a restart of every validator.
    firm.stop();
    network.validators.iter_mut().for_each(Machine::stop);
    for validator in &network.validators {
        assert!(!holds_text(&validator.folder.0, "Quietfirm") && !holds_text(&validator.folder.0, "Hushed"));
    }
    assert!(holds_text(&firm.folder.0, "Hushed"), "the search finds a text in clear");
    network.validators.iter_mut().for_each(Machine::start);
    let operators = &network.validators;
    let entry = wait_for_entry(&operators[0], "Quietfirm");
    assert_eq!(
        (&entry["code"], &entry["contact"]),
        (&page["own"]["code"], &json!("Ms Hushed, 0123"))
    );
    let home = operators[0].call(json!({ "call": "home" }));
    let is_task = |task: &Value| task["code"] == "decide-member" && task["names"]["party"]["en"] == "Quietfirm";
    assert!(home["now"].as_array().unwrap().iter().any(is_task), "{home:#}");

    for operator in &operators[..2] {
        operator.call(decide(&[&entry], "no"));
        assert_eq!(operator.call(json!({ "call": "applications" }))["pending"], json!([]));
    }
    firm.start();
    wait_for_page(&firm, "declined", |page| page["own"]["stage"] == "declined");
    let again = firm.call(json!({ "call": "apply", "contact": null, "validator": null }));
    assert_ne!(again["own"]["code"], entry["code"]);
    assert_eq!(
        call_error_code(operators[0].app(), decide(&[&entry], "yes")),
        "apply.gone"
    );
    let renewed = wait_for_entry(&operators[0], "Quietfirm");
    assert_ne!(renewed["number"], entry["number"]);
    let signed = operators[0].call(decide(&[&renewed], "yes"));
    let vote = operators[0].call(json!({ "call": "record", "id": signed["records"][0][0] }));
    assert!(!vote["entry"]["payload"].to_string().contains("Quietfirm"), "{vote:#}");
    wait_for_page(&firm, "one vote", |page| page["own"]["votes"] == 1);
    wait_for_page(&operators[1], "the new application", |page| {
        page["pending"][0]["id"] == renewed["id"]
    });
    operators[1].call(decide(&[&renewed], "yes"));
    firm.wait_until_sent();

    add_device(&firm, &operators[0]);
}

fn add_device(firm: &Machine, operator: &Machine) {
    let invitation = firm.call(json!({ "call": "invite", "device": true }))["file"]["content"].clone();
    let file: Value = serde_json::from_slice(&STANDARD.decode(invitation.as_str().unwrap()).unwrap()).unwrap();
    let device = first_run(
        json!({ "call": "join-firm", "invitation": invitation, "party": file["firm"]["party"],
        "passphrase": PASSPHRASE, "label": "Gate 4" }),
    );
    let entry = wait_for_entry(firm, "Gate 4");
    let own = device.call(json!({ "call": "applications" }));
    assert_eq!(
        (&entry["kind"], &entry["code"]),
        (&json!("device"), &own["own"]["code"])
    );
    let seen = operator.call(json!({ "call": "applications", "fresh": true }));
    assert_eq!(seen["pending"], json!([]), "a device is its firm's business");
    assert_eq!(
        call_error_code(firm.app(), decide(&[&entry], "yes")),
        "apply.needs-scope"
    );
    let mandate = json!({ "key": entry["key"], "label": "Gate 4", "holder": "device", "kinds": ["logistics.*"] });
    firm.sign("parties.mandate-granted.1", mandate, json!({}));
    let session = json!({ "call": "session" });
    device.wait_until(&session, "its mandate", |session| session["key_standing"] == "granted");
    wait_for_page(firm, "nothing is left", |page| page["pending"] == json!([]));
}

#[test]
fn member_offers_a_validator_and_operators_vote_by_name() {
    let network = TestNetwork::new(2);
    let member = network.join("Wien", "AT", "forwarder");
    let offer = |address: &str| json!({ "call": "apply", "contact": null, "validator": address });
    assert_eq!(call_error_code(member.app(), offer("nowhere")), "bad-address");
    let own = member.call(offer(&ports::reserve_address().to_string()))["own"].clone();
    let [first, second] = [&network.validators[0], &network.validators[1]];
    let _namesake = network.invite("OPERATOR-2", "DE", "forwarder");
    assert_eq!(wait_for_entry(first, "OPERATOR-2")["namesake"], true);
    assert!(wait_for_entry(first, "Wien")["namesake"].is_null());
    first.call(decide(&[&wait_for_entry(first, "Wien")], "yes"));
    let proposal = wait_for_entry(second, "+ Wien");
    assert_eq!((&proposal["code"], &proposal["votes"]), (&own["code"], &json!(1)));
    assert!(is_light(&member));
    second.call(decide(&[&proposal], "yes"));
    wait_until_validating(&member, 3);
    first.sign(
        "supply-chain.product-defined.1",
        product_payload("P-1")["body"].clone(),
        json!({}),
    );
    first.wait_until_sent();
}

#[test]
fn vote_that_arrives_after_the_decision_is_reported_as_rejected() {
    let mut network = TestNetwork::new(4);
    let (late, others) = network.validators.split_last_mut().unwrap();
    let validator = late.call(json!({ "call": "network" }))["validators"][0].clone();
    let change = json!({ "key": validator["key"], "party": validator["party"], "weight": 2 });
    let body = json!({ "changes": [change], "reason": "larger share" });
    let proposal = others[0].sign("alliance.validators-proposed.1", body, json!({}));
    let vote = |operator: &Machine, approve: bool| {
        let body = json!({ "proposal": proposal, "approve": approve });
        operator.sign("alliance.validators-voted.1", body, json!({}))
    };
    wait_for_page(late, "the proposal", |page| page["pending"][0].is_object());
    others[0].wait_until_sent();
    others.iter_mut().for_each(Machine::stop);
    let late_vote = vote(late, true);
    assert_eq!(
        late.call(json!({ "call": "applications" }))["pending"][0]["unrecorded"],
        true
    );
    late.stop();
    others.iter_mut().for_each(Machine::start);
    vote(&others[0], false);
    others[0].wait_until_sent();
    late.start();
    let call = json!({ "call": "vote-results", "records": [late_vote] });
    late.wait_until(&call, "the rejection", |results| {
        results["rejected"][&late_vote]["code"] == "alliance.proposal-unknown"
            && results["tallies"][0]["outcome"] == "withdrawn"
    });
    let detail = late.call(json!({ "call": "record", "id": late_vote }));
    assert_eq!(detail["rejected"]["code"], "alliance.proposal-unknown");
}

#[test]
fn open_vote_on_a_network_member_is_on_home_until_we_vote() {
    let network = TestNetwork::new(2);
    let office = network.join("Zollamt", "DE", "authority");
    let vote = |operator: &Machine| {
        let body = json!({ "party": office.party, "standing": "authority", "reason": "known to us" });
        operator.sign("alliance.member-voted.1", body, json!({}));
    };
    let is_asked = |home: &Value| home["now"].to_string().contains("decide-authority");
    let second = &network.validators[1];
    let home = json!({ "call": "home" });
    assert!(!is_asked(&second.call(home.clone())));
    vote(&network.validators[0]);
    second.wait_until(&home, "the open vote", is_asked);
    vote(second);
    assert!(!is_asked(&second.call(home)));
}
