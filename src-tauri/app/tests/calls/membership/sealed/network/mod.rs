//! Tests who learns a sealed name in a network, and that an erasure reaches all who did.

mod texts;

use super::*;
use crate::testing::network::{PASSPHRASE, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{self, TestFolder, product_payload};

const FIRM: &str = "Veilchen Lampenwerk";
const FIRM_STREET: &str = "Kobaltgasse 12";

fn unlisted_profile() -> Value {
    json!({ "name": { "en": FIRM }, "country": "CN", "address": FIRM_STREET, "identifiers": [],
        "roles": ["exporter"], "visibility": "unlisted" })
}

fn apply_unlisted(network: &TestNetwork) -> Machine {
    let folder = TestFolder::new();
    let profile = unlisted_profile();
    let invitation = STANDARD.encode(network.invitation.to_text());
    let app = folder.open();
    let set_up = json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE, "invitation": invitation });
    testing::call_ok(&app, set_up);
    Machine::new(app, folder)
}

fn join_unlisted(network: &TestNetwork) -> Machine {
    let firm = apply_unlisted(network);
    network.vote(&firm.party, "admitted");
    firm.wait_until_sent();
    firm
}

/// `from` offers custody to `to`, who accepts.
fn hand_over(from: &Machine, to: &Machine, shipment: &str) {
    let at = json!({ "time": from.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
    let taker = format!("party:{}:self", to.party);
    from.wait_until(&open(&taker), "the taker is known", |_| true);
    let offer = json!({ "shipment": shipment, "to": { "party": to.party }, "place": { "name": "Ningbo" }, "at": at,
        "packages": 2 });
    let offer = from.sign("logistics.handover-offered.1", offer, json!({}));
    to.wait_until(&open(shipment), "the offer arrives", |page| {
        page.to_string().contains(&offer)
    });
    let accepted = json!({ "shipment": shipment, "offer": offer, "at": at, "packages": 2 });
    to.sign("logistics.handover-accepted.1", accepted, json!({}));
    to.wait_until_sent();
}

/// Makes a lot, packs it into two packages and returns its subject.
fn pack_lot(firm: &Machine, shipment: &str) -> String {
    let at = json!({ "time": firm.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
    let town = place("Ningbo", "CNNGB");
    firm.sign(
        "supply-chain.product-defined.1",
        product_payload("P-1")["body"].clone(),
        json!({}),
    );
    let made = json!({ "number": "L-1", "product": firm.subject("product", "P-1"), "quantity": pieces(50),
        "place": town, "at": at, "origin": "CN" });
    firm.sign("supply-chain.lot-made.1", made, json!({}));
    let lot = firm.subject("lot", "L-1");
    let packages = ["A", "B"]
        .map(|mark| json!({ "mark": mark, "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(10) }] }));
    let packed = json!({ "shipment": shipment, "packages": packages, "place": town, "at": at });
    firm.sign("logistics.packed.1", packed, json!({}));
    lot
}

fn wait_for_profile(reader: &Machine, subject: &str, expected: Value) {
    reader.wait_until(&open(subject), &format!("{expected}"), |page| {
        let profile = &page["view"]["profile"];
        let contacts = profile["contacts"].as_array().map_or(0, Vec::len);
        json!([page["row"]["name"]["en"], profile["address"], contacts]) == expected
    });
}

/// Waits until exactly these holders of the newest erasure have, or have not, returned a receipt.
fn wait_for_receipts(firm: &Machine, expected: Value) {
    firm.wait_until(&json!({ "call": "erasures" }), &format!("{expected}"), |erasures| {
        let holders = erasures[0]["holders"].as_array().unwrap().iter();
        let lines = holders.map(|one| json!([one["party"], one["receipts"].as_array().unwrap().len()]));
        json!(lines.collect::<Vec<_>>()) == expected
    });
}

#[test]
fn names_reach_those_who_need_them_and_so_does_an_erasure() {
    let network = TestNetwork::new(1);
    let validator = &network.validators[0];
    let firm = join_unlisted(&network);
    let forwarder = network.join("Forwarder", "CN", "forwarder");
    let mut carrier = network.join("Carrier", "DE", "carrier");
    let own = firm.subject("party", "self");
    let partner = add_partner(&firm);
    wait_for_profile(&firm, &own, json!([FIRM, FIRM_STREET, 0]));
    let unknown = forwarder.wait_until(&open(&own), "the unlisted firm", |_| true);
    let label = unknown["view"]["profile"]["name"]["en"].as_str().unwrap();
    assert!(label.starts_with("Unlisted company "), "{unknown:#}");

    let shipment = plan_shipment(&firm, &partner, json!({}));
    let lot = pack_lot(&firm, &shipment);
    hand_over(&firm, &forwarder, &shipment);
    forwarder.wait_until(&open(&lot), "the withheld lot names its maker", |page| {
        page["view"]["maker"]["en"] == FIRM && page["row"]["owner"]["en"] == FIRM
    });
    wait_for_profile(&forwarder, &own, json!([FIRM, FIRM_STREET, 0]));
    wait_for_profile(&forwarder, &partner, json!([NAME, STREET, 2]));
    // The forwarder passes on name and address, but no contact person.
    hand_over(&forwarder, &carrier, &shipment);
    wait_for_profile(&carrier, &partner, json!([NAME, STREET, 0]));
    carrier.wait_until(&search(NAME), "the shipment is found by name", |found| {
        found["rows"]
            .as_array()
            .unwrap()
            .iter()
            .any(|row| row["subject"] == *shipment)
    });
    let secrets = [FIRM, FIRM_STREET, NAME, STREET, NUMBER, CONTACT, EMAIL, OTHER_CONTACT];
    assert_no_trace(validator, &secrets);
    let before = evidence(&firm, &partner);

    assert_eq!(
        erase(&firm, &partner, Some(CONTACT))["holders"],
        json!([{ "en": "Forwarder" }])
    );
    wait_for_receipts(&firm, json!([[firm.party, 1], [forwarder.party, 1]]));
    wait_for_profile(&forwarder, &partner, json!([NAME, STREET, 1]));
    assert_no_trace(&forwarder, &[CONTACT, EMAIL]);

    carrier.stop();
    erase(&firm, &partner, None);
    wait_for_receipts(
        &firm,
        json!([[firm.party, 1], [forwarder.party, 1], [carrier.party, 0]]),
    );
    carrier.start();
    wait_for_receipts(
        &firm,
        json!([[firm.party, 1], [forwarder.party, 1], [carrier.party, 1]]),
    );
    carrier.start();
    wait_for_profile(&carrier, &own, json!([FIRM, FIRM_STREET, 0]));
    for machine in [&firm, &forwarder, &carrier, validator] {
        assert_no_trace(machine, &secrets[2..]);
    }
    verify(&carrier, &before);
    verify(&carrier, &evidence(&firm, &partner));
}

/// The admission may arrive a moment later. The record would then be accepted, and its sealed name lost for good.
#[test]
fn no_record_is_handed_out_without_its_sealed_values() {
    let network = TestNetwork::new(1);
    let applicant = apply_unlisted(&network);
    let registration = json!({ "kind": "parties.registered.1", "body": { "profile": unlisted_profile() } });
    let payloads = [serde_json::from_value(registration).unwrap()];
    let firm = applicant.app().workspace().unwrap();
    test_support::wait_until("it knows the rules", || {
        firm.node.rule_status().current == systems::RuleSet::NEWEST
    });
    let signed = workspace::signing::sign::sign_payloads(&firm, &payloads);
    assert_eq!(signed.unwrap_err().code, "alliance.not-a-member");
}

#[test]
fn seller_learns_the_name_of_an_unlisted_buyer_with_its_enquiry() {
    let network = TestNetwork::new(1);
    let seller = network.join("Seller", "DE", "exporter");
    let buyer = join_unlisted(&network);
    let product = product_payload("P-1")["body"].clone();
    seller.sign("supply-chain.product-defined.1", product, json!({}));
    let product = seller.subject("product", "P-1");
    let page = json!({ "origin": "DE", "materials": [], "pictures": [], "identifiers": {}, "claims": [] });
    let listing = json!({ "product": product, "page": page });
    seller.sign("marketplace.listed.1", listing, json!({}));
    seller.wait_until_sent();
    buyer.wait_until(&open(&product), "the product", |page| page["view"].is_object());

    let enquiry = json!({ "number": "PO-1", "seller": seller.party,
        "lines": [{ "product": product, "quantity": { "value": 20, "unit": "H87", "scale": 0 } }],
        "delivery": { "incoterm": "DAP", "place": { "name": "Ningbo" }, "by": "2099-01-20T23:59:59.000Z" } });
    buyer.sign("marketplace.enquired.1", enquiry, json!({}));
    wait_for_profile(&seller, &buyer.subject("party", "self"), json!([FIRM, FIRM_STREET, 0]));
    seller.wait_until(&search("PO-1"), "the order shows the buyer", |found| {
        found["rows"][0]["other"]["en"] == FIRM
    });
    assert_no_trace(&network.validators[0], &[FIRM, FIRM_STREET]);
}

#[test]
fn erased_person_does_not_return_with_an_old_backup() {
    let network = TestNetwork::new(1);
    let mut firm = join_unlisted(&network);
    let partner = add_partner(&firm);
    firm.wait_until_sent();
    let backup = firm.call(json!({ "call": "backup" }))["path"].clone();
    assert_eq!(erase(&firm, &partner, Some(CONTACT))["backups"], 1);
    firm.wait_until_sent();
    firm.stop();

    let folder = TestFolder::new();
    let app = folder.open();
    testing::call_ok(
        &app,
        json!({ "call": "restore", "folder": backup, "passphrase": PASSPHRASE }),
    );
    let restored = Machine::new(app, folder);
    wait_for_profile(&restored, &partner, json!([NAME, STREET, 1]));
    restored.wait_until(&json!({ "call": "session" }), "no trace is left", |_| {
        traces(&restored.folder.0, &[CONTACT, EMAIL]).is_empty()
    });
}

#[test]
fn linked_customer_reads_the_waybill_of_an_earlier_shipment() {
    let network = TestNetwork::new(1);
    let firm = &network.validators[0];
    let customer = network.join("Customer", "DE", "buyer");
    let partner = add_partner(firm);
    let private = json!({ "seal": "SL-4471", "booking": "BK-9082", "master_bill": "MBL-5530" });
    let shipment = plan_shipment(firm, &partner, private);
    firm.sign(
        "parties.partner-linked.1",
        json!({ "partner": partner, "party": customer.party }),
        json!({}),
    );
    customer.wait_until(&open(&shipment), "the numbers", |page| {
        page["timeline"][0]["private"] == json!({ "seal": "SL-4471", "booking": "BK-9082" })
    });
    wait_for_profile(&customer, &partner, json!([NAME, STREET, 0]));
    assert_no_trace(&customer, &["MBL-5530", CONTACT]);
}

#[test]
fn a_partner_without_a_visibility_is_sealed_under_the_callers_number() {
    let network = TestNetwork::new(1);
    let validator = &network.validators[0];
    let firm = network.join("Mill", "CN", "exporter");
    let forwarder = network.join("Forwarder", "CN", "forwarder");
    let profile = json!({ "name": { "en": NAME }, "country": "DE", "address": STREET, "identifiers": [],
        "roles": ["buyer"] });
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "C-1", "profile": profile }),
        json!({}),
    );
    let partner = firm.subject("partner", "C-1");
    wait_for_profile(&firm, &partner, json!([NAME, STREET, 0]));
    let shipment = plan_shipment(&firm, &partner, json!({}));
    hand_over(&firm, &forwarder, &shipment);
    wait_for_profile(&forwarder, &partner, json!([NAME, STREET, 0]));

    let mut amendment = firm.call(open(&partner))["amendment"]["body"].take();
    amendment["details"]["profile"] = profile;
    amendment["details"]["number"] = json!(NUMBER);
    firm.sign("parties.partner-amended.1", amendment, json!({}));
    firm.wait_until_sent();
    firm.wait_until(&open(&partner), "the new number", |page| {
        page["row"]["number"] == NUMBER
    });

    let exported = evidence(validator, &partner);
    assert!(!file_contains(&exported, NAME) && !file_contains(&exported, STREET));
    assert_no_trace(validator, &[NAME, STREET, NUMBER]);
}
