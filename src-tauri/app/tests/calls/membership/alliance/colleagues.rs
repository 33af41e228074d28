//! Tests that a firm that started alone adds colleagues, and what they can do.

use crate::import::files::preview::import_with;
use crate::testing::network::{Machine, PASSPHRASE};
use crate::testing::{TestFolder, app_with_firm, call_ok, test_profile};
use base::convert::decode_base64;
use serde_json::{Value, json};
use test_support::ports::reserve_address;
use workspace::roles::ColleagueRole;
use workspace::signing::plan::Plan;

fn solo_firm() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

fn invite(main: &Machine, name: &str, role: &str) -> Value {
    main.call(json!({ "call": "colleague-invite", "name": name, "role": role, "address": reserve_address() }))
}

fn join(main: &Machine, file: &Value) -> Machine {
    let folder = TestFolder::new();
    let app = folder.open();
    let join =
        json!({ "call": "join-firm", "invitation": file["content"], "party": main.party, "passphrase": PASSPHRASE });
    call_ok(&app, join);
    Machine::new(app, folder)
}

#[track_caller]
fn wait_for_standing(computer: &Machine, standing: &str) -> Value {
    computer.wait_until(&json!({ "call": "session" }), standing, |session| {
        session["key_standing"] == standing
    })
}

/// Imports a shipment to a new consignee, and returns the refused rows.
fn import_shipment(computer: &Machine, number: &str, consignee: &str) -> Value {
    let sheet = format!(
        "Shipment,Shipper,Consignee,From,To,Mode,Booking No.\n{number},Maker,{consignee},CNSHG,DEHAM,sea,BK{number}"
    );
    import_with(computer.app(), sheet, json!({ "as": "shipments" }))["report"]["refused"].take()
}

#[track_caller]
fn wait_for_shipment(computer: &Machine, number: &str, clerk: &str) {
    let open = json!({ "call": "open", "subject": computer.subject("shipment", number) });
    computer.wait_until(&open, clerk, |page| {
        page["timeline"][0]["clerk"] == clerk && page["timeline"][0]["private"]["booking"] == format!("BK{number}")
    });
}

/// For a price list that was saved under an earlier role.
fn assert_counts_but_is_not_voided(clerk: &Machine, record: &Value) {
    assert_eq!(
        clerk.call(json!({ "call": "price-lists" }))["lists"][0]["name"],
        "Retail"
    );
    let corrects = serde_json::from_value(json!({ "record": record, "reason": "wrong" })).unwrap();
    let refusal = Plan::voiding(&clerk.app().workspace().unwrap(), &corrects).err();
    assert_eq!(refusal.unwrap().code, "shared.mandate");
}

#[test]
fn colleague_joins_works_apart_follows_a_move_and_is_revoked() {
    let mut main = solo_firm();
    assert_eq!(import_shipment(&main, "S1", "Rhine Home"), json!([]));
    let file = invite(&main, "Wang Fang", "accounts");
    main.stop();
    let mut clerk = join(&main, &file);
    assert_eq!(wait_for_standing(&clerk, "waiting")["follows_main"], true);
    main.start();
    clerk.start();
    let key = wait_for_standing(&clerk, "granted")["key"].take();
    let root = main.call(json!({ "call": "session" }))["key"].take();
    main.call(json!({ "call": "colleague-save", "key": root, "name": "Li Wei" }));
    wait_for_shipment(&clerk, "S1", "Li Wei");
    for computer in [&main, &clerk] {
        assert_eq!(computer.call(json!({ "call": "session" }))["works_alone"], true);
    }

    let list = json!({ "name": "Retail", "currency": "EUR", "prices": [{ "number": "P", "from": 0, "price": 1 }] });
    let prices = clerk.call(json!({ "call": "price-list-save", "list": list }));
    clerk.wait_until_sent();
    main.call(json!({ "call": "colleague-save", "key": key, "name": "Wang Fang", "role": "logistics" }));
    clerk.wait_until(&json!({ "call": "keys" }), "the role", |page| {
        page["keys"][0]["role"] == "logistics"
    });
    assert_counts_but_is_not_voided(&clerk, &prices["records"][0][0]);
    main.call(json!({ "call": "seat-make", "name": "Main", "address": reserve_address() }));
    assert_eq!(import_shipment(&clerk, "S2", "Nordlicht"), json!([]));
    let moved = main.call(json!({ "call": "invite", "device": true }));
    clerk.call(json!({ "call": "trust", "invitation": moved["file"]["content"] }));
    wait_for_shipment(&main, "S2", "Wang Fang");
    let public = main.call(json!({ "call": "session" }))["party_view"].to_string();
    assert!(!public.contains("Wang Fang"));

    clerk.stop();
    main.start_on_day(200);
    main.call(json!({ "call": "confirm-clock" }));
    assert_eq!(import_shipment(&main, "S3", "Rhine Home"), json!([]));
    clerk.start_on_day(200);
    wait_for_shipment(&clerk, "S3", "Li Wei");
    assert_eq!(import_shipment(&clerk, "S4", "Nordlicht"), json!([]));
    wait_for_shipment(&main, "S4", "Wang Fang");

    main.sign(
        "parties.mandate-revoked.1",
        json!({ "key": key, "reason": "left" }),
        json!({}),
    );
    wait_for_standing(&clerk, "ended");
}

#[test]
fn each_role_imports_and_books_only_what_it_covers() {
    let main = solo_firm();
    let customer = json!({ "number": "C", "profile": test_profile() });
    main.sign("parties.partner-named.1", customer, json!({}));
    assert_eq!(import_shipment(&main, "S1", "Rhine Home"), json!([]));
    let clerk = join(&main, &invite(&main, "", "accounts"));
    let key = wait_for_standing(&clerk, "granted")["key"].take();
    wait_for_shipment(&clerk, "S1", "Main computer");
    let partner = main.subject("partner", "C");
    clerk.wait_until(&json!({ "call": "open", "subject": partner }), "the customer", |_| true);

    let refused = "shared.mandate";
    // The refusals of a shipment, an invoice and a lending limit.
    for (role, expected) in [
        ("accounts", json!([refused, null, null])),
        ("sales", json!([null, null, refused])),
        ("logistics", json!([null, refused, refused])),
    ] {
        main.call(json!({ "call": "colleague-save", "key": key, "name": "", "role": role }));
        clerk.wait_until(&json!({ "call": "keys" }), role, |page| page["keys"][0]["role"] == role);
        let shipments = import_shipment(&clerk, role, "Rhine Home");
        let sheet =
            format!("Invoice No,Date,Due date,Customer,Amount (EUR),Balance\n{role},2025-03-03,2025-04-02,Weber,5,5\n");
        let invoices = import_with(clerk.app(), sheet, json!({ "as": "invoices" }))["report"]["refused"].take();
        let save = json!({ "call": "lending-limit-save", "firm": { "partner": partner }, "currency": "EUR",
            "amount": role.len() });
        let limit = clerk.app().call(save).err().unwrap_or_default();
        assert_eq!(
            json!([shipments[0]["code"], invoices[0]["code"], limit["code"]]),
            expected,
            "{role}"
        );
        clerk.wait_until_sent();
    }
}

#[test]
fn used_withdrawn_and_expired_invitations_admit_nobody() {
    let mut main = solo_firm();
    invite(&main, "", "all");
    main.start_on_day(8);
    assert_eq!(main.call(json!({ "call": "keys" }))["invitations"], json!([]));

    let main = solo_firm();
    let withdrawn = invite(&main, "", "all");
    let label = main.call(json!({ "call": "keys" }))["invitations"][0]["label"].take();
    assert_eq!(label, "Computer 2");
    main.call(json!({ "call": "colleague-withdraw", "label": label }));
    let file = invite(&main, "", "sales");
    let _first = join(&main, &withdrawn);
    let clerk = join(&main, &file);
    wait_for_standing(&clerk, "granted");
    let _second = join(&main, &file);
    main.wait_until(&json!({ "call": "applications" }), "both wait", |page| {
        page["pending"][1]["contact"] == ""
    });
    membership::colleagues::invitations::admit(&main.app().workspace().unwrap()).unwrap();
    main.wait_until_sent();
    assert_eq!(
        main.call(json!({ "call": "keys" }))["keys"].as_array().unwrap().len(),
        1
    );
}

fn assert_evidence_holds_with_a_mandate_table(main: &Machine) {
    assert_eq!(import_shipment(main, "S1", "Rhine Home"), json!([]));
    main.wait_until_sent();
    let shipment = main.subject("shipment", "S1");
    let file = main.call(json!({ "call": "export", "subject": shipment, "as": "evidence", "for": "full" }));
    let evidence = decode_base64(file["content"].as_str().unwrap(), "").unwrap();
    assert!(String::from_utf8(evidence).unwrap().contains("scopes"));
    let verdict = main.call(json!({ "call": "verify", "file": file["content"] }));
    assert_eq!(verdict["report"]["verdict"], "accepted");
}

#[test]
fn no_more_colleagues_are_invited_than_can_be_admitted() {
    let main = solo_firm();
    invite(&main, "", "logistics");
    let workspace = main.app().workspace().unwrap();
    let warning = || {
        let home = main.call(json!({ "call": "home" }));
        let mut entries = home["watch"].as_array().unwrap().iter();
        entries
            .find(|entry| entry["code"] == "key-grants-few")
            .map(|entry| entry["values"]["left"].clone())
    };
    assert_eq!(warning(), None);
    let roles = [
        ColleagueRole::Sales,
        ColleagueRole::Logistics,
        ColleagueRole::Accounts,
        ColleagueRole::All,
    ];
    let grants = (10..76_u8).zip(roles.iter().cycle()).map(|(number, role)| {
        let key = ledger::SecretKey::from_seed(&[number; 32]).public();
        let body =
            json!({ "key": key, "label": format!("Computer {number}"), "holder": "clerk", "kinds": role.kinds() });
        json!({ "kind": "parties.mandate-granted.1", "body": body })
    });
    let review = main.call(json!({ "call": "review", "payloads": Vec::from_iter(grants) }));
    main.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    main.wait_until_sent();
    assert_eq!(warning(), Some(json!("4")));
    assert_evidence_holds_with_a_mandate_table(&main);

    let create = || membership::colleagues::invitations::create(&workspace, String::new(), ColleagueRole::Logistics);
    for _ in 0..4 {
        create().unwrap();
    }
    assert_eq!(create().err().unwrap().code, "parties.mandates-full");
    assert_eq!(warning(), Some(json!("0")));
}

#[test]
fn a_main_computer_makes_no_block_in_a_wrong_year_unless_that_is_confirmed() {
    let mut main = solo_firm();
    invite(&main, "Li Na", "all");
    main.wait_until_sent();
    let session = json!({ "call": "session" });
    let define = |main: &Machine, number: &str| {
        let body = crate::testing::product_payload(number)["body"].take();
        main.sign("supply-chain.product-defined.1", body, json!({}));
        main.wait_until_sent();
    };

    main.start_on_day(365);
    assert_eq!(main.call(session.clone())["clock_jump"]["stops_signing"], true);
    let review = json!({ "call": "review", "payloads": [crate::testing::product_payload("A")] });
    assert_eq!(main.app().call(review).unwrap_err()["code"], "node.clock-jump");
    main.start();
    assert_eq!(main.call(session.clone())["clock_jump"], Value::Null);
    define(&main, "A");

    main.start_on_day(365);
    main.call(json!({ "call": "confirm-clock" }));
    define(&main, "B");
    main.start();
    assert!(main.call(session)["clock_jump"].is_object());
    assert_eq!(main.call(json!({ "call": "network" }))["readiness"]["status"], "stale");
}
