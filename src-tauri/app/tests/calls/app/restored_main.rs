//! Tests a main computer that is restored from a backup while colleagues hold later work.

use crate::import::files::preview::import_with;
use crate::testing::network::{Machine, PASSPHRASE};
use crate::testing::{TestFolder, app_with_firm, call_ok, product_payload};
use base::convert::encode_base64;
use serde_json::{Value, json};
use test_support::ports::reserve_address;
use test_support::wait_until;

fn ask(computer: &Machine, name: &str) -> Value {
    computer.call(json!({ "call": name }))
}

pub(super) fn main_computer() -> Machine {
    let folder = TestFolder::new();
    let main = Machine::new(app_with_firm(&folder), folder);
    ship(&main, "S1");
    main
}

fn invite(main: &Machine, name: &str) -> Value {
    let invite = json!({ "call": "colleague-invite", "name": name, "role": "all", "address": reserve_address() });
    main.call(invite)["content"].take()
}

fn add_colleague(main: &Machine, name: &str) -> Machine {
    let colleague = main.add_colleague(name);
    wait_for_shipment(&colleague, "S1");
    colleague
}

fn ship(computer: &Machine, number: &str) {
    let row = format!("{number},Maker,Rhine Home,CNSHG,DEHAM,sea,BK{number}");
    let sheet = format!("Shipment,Shipper,Consignee,From,To,Mode,Booking No.\n{row}");
    let imported = import_with(computer.app(), sheet, json!({ "as": "shipments" }));
    assert_eq!(imported["report"]["refused"], json!([]));
}

fn open(computer: &Machine, number: &str) -> Value {
    json!({ "call": "open", "subject": computer.subject("shipment", number) })
}

#[track_caller]
fn wait_for_shipment(computer: &Machine, number: &str) {
    computer.wait_until(&open(computer, number), number, |page| {
        page.to_string().contains(&format!("BK{number}"))
    });
}

fn amend(computer: &Machine, member: &str, value: Value) {
    let mut payload = computer.call(open(computer, "S1"))["amendment"].take();
    payload["body"]["details"][member] = value;
    computer.sign(payload["kind"].as_str().unwrap(), payload["body"].clone(), json!({}));
}

fn make_lot_with_report(main: &Machine) {
    crate::testing::sign(main.app(), product_payload("P"));
    let report = main.call(
        json!({ "call": "document-attach", "name": "report.pdf", "media_type": "application/pdf",
        "file": encode_base64(b"%PDF-1.7 report") }),
    );
    let lot = json!({ "number": "L", "product": main.subject("product", "P"), "origin": "CN",
        "quantity": crate::testing::trade::pieces(5), "place": { "name": "Ningbo" },
        "at": { "time": main.app().workspace().unwrap().clock.now(), "zone": "+08:00" } });
    let review = main.call(json!({ "call": "review-lot", "lot": lot, "materials": [], "attached": [report["id"]] }));
    main.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

#[track_caller]
fn wait_for_report(computer: &Machine) {
    computer.wait_until(&json!({ "call": "documents" }), "the report", |page| {
        page["documents"][0]["standing"] == "here"
    });
}

#[track_caller]
fn assert_in_step(main: &Machine, colleague: &Machine) {
    for computer in [colleague, main] {
        let session = computer.wait_until(&json!({ "call": "session" }), "the notice", |session| {
            session["restore_notice"]["returns"][0]["records"].as_u64() > Some(0) && session["unsent"] == 0
        });
        assert_eq!(session["halted"], Value::Null);
        assert_eq!(session["restore_notice"]["returns"][0]["rejected"], 0);
        assert_eq!(ask(computer, "fsck")["faults"], json!([]));
    }
    assert!(ask(colleague, "restore-notice-close")["restore_notice"].is_null());
}

fn assert_nothing_rejected(computer: &Machine) {
    let node = &computer.app().workspace().unwrap().node;
    assert!(node.rejected_records().unwrap().is_empty());
}

#[test]
fn locked_colleague_returns_records_private_values_and_documents() {
    let mut dead = main_computer();
    let colleague = add_colleague(&dead, "Li Na");
    let mut late = add_colleague(&dead, "Wang Fang");
    let backup = ask(&dead, "backup");
    make_lot_with_report(&dead);
    ship(&dead, "S2");
    ship(&colleague, "S3");
    wait_for_shipment(&dead, "S3");
    wait_for_shipment(&colleague, "S2");
    wait_for_report(&colleague);
    wait_for_shipment(&late, "S3");
    late.stop();
    amend(&colleague, "reference", json!("before the loss"));
    colleague.wait_until_sent();
    dead.stop();
    ship(&colleague, "S4");
    ask(&colleague, "lock");

    let main = Machine::restored(&backup);
    wait_until("the colleague's work is first in line", || {
        main.app().workspace().unwrap().node.metrics().mempool_len > 0
    });
    // The second has the revision that follows the colleague's.
    amend(&main, "carrier", json!("COSCO"));
    amend(&main, "conveyance", json!("Aries"));
    main.go_on();
    main.wait_until(&open(&main, "S1"), "all three edits", |page| {
        let details = &page["amendment"]["body"]["details"];
        details["reference"] == "before the loss" && details["carrier"] == "COSCO" && details["conveyance"] == "Aries"
    });
    for number in ["S2", "S3", "S4"] {
        wait_for_shipment(&main, number);
    }
    wait_for_report(&main);
    ship(&main, "S5");
    ask(&main, "lock");
    let unlock = json!({ "call": "unlock", "passphrase": PASSPHRASE });
    colleague.call(unlock.clone());
    for number in ["S1", "S2", "S5"] {
        wait_for_shipment(&colleague, number);
    }
    main.call(unlock);
    late.start();
    wait_for_shipment(&late, "S5");
    late.wait_until_sent();
    assert_nothing_rejected(&late);
    assert_in_step(&main, &colleague);
}

#[test]
fn colleague_who_is_newer_than_the_backup_returns_after_the_main_computer_has_worked_on() {
    let mut dead = main_computer();
    let backup = ask(&dead, "backup");
    let mut colleague = add_colleague(&dead, "Li Na");
    amend(&dead, "reference", json!("before the loss"));
    ship(&dead, "S2");
    wait_for_shipment(&colleague, "S2");
    colleague.stop();
    let height = ask(&dead, "session")["height"].as_u64().unwrap();
    dead.stop();

    let main = Machine::restored(&backup);
    main.go_on();
    amend(&main, "cargo", json!({ "description": "Lamps", "packages": 7 }));
    for number in 0..height {
        crate::testing::sign(main.app(), product_payload(&format!("P{number}")));
    }
    colleague.start();
    colleague.call(json!({ "call": "trust", "invitation": invite(&main, "Li Na") }));
    wait_for_shipment(&main, "S2");
    main.wait_until(&open(&main, "S1"), "both edits", |page| {
        let details = &page["amendment"]["body"]["details"];
        details["reference"] == "before the loss" && details["cargo"]["packages"] == 7
    });
    assert_in_step(&main, &colleague);
}

#[test]
fn work_of_a_key_that_the_kit_has_replaced_waits_to_be_signed_again() {
    let mut dead = main_computer();
    let words = super::protection::new_kit(dead.app(), &dead.folder);
    dead.wait_until_sent();
    let backup = ask(&dead, "backup");
    // Its mandate and its name are lost as well.
    let mut colleague = add_colleague(&dead, "Li Na");
    ship(&dead, "S2");
    wait_for_shipment(&colleague, "S2");
    colleague.stop();
    dead.stop();

    let folder = TestFolder::new();
    let app = folder.open();
    call_ok(
        &app,
        json!({ "call": "restore", "folder": backup["path"], "words": words }),
    );
    let main = Machine::new(app, folder);
    let recover = json!({ "call": "recover", "words": words, "reason": "lost", "passphrase": PASSPHRASE });
    main.call(recover.clone());
    ask(&main, "confirm-votes-lost");
    let review = main.call(recover);
    main.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    main.wait_until_sent();
    colleague.start();
    colleague.call(json!({ "call": "trust", "invitation": invite(&main, "Li Na") }));
    main.wait_until(&json!({ "call": "session" }), "the report", |session| {
        let work = &session["restore_notice"]["returns"][0];
        work["colleague"] == "Li Na" && work["rejected"].as_u64() > Some(0)
    });
    colleague.wait_until(&json!({ "call": "keys" }), "the name", |page| {
        page["keys"][0]["name"] == "Li Na"
    });
    let signed = ask(&colleague, "sign-again");
    let lines = signed["records"].as_array().unwrap();
    assert_eq!(lines.last().unwrap()["problem"], Value::Null);
    wait_for_shipment(&main, "S2");
    let node = &colleague.app().workspace().unwrap().node;
    for rejected in node.rejected_records().unwrap() {
        node.dismiss_rejected(rejected.record.id()).unwrap();
    }
    main.wait_until(&json!({ "call": "session" }), "that nothing is left", |session| {
        session["restore_notice"]["returns"][0]["rejected"] == 0
    });
}

/// The calls of the window, in its order.
#[test]
fn kit_takes_over_after_a_colleague_has_returned_the_old_keys_work() {
    let mut dead = main_computer();
    let words = super::protection::new_kit(dead.app(), &dead.folder);
    let colleague = add_colleague(&dead, "Li Na");
    let drive = TestFolder::new();
    for computer in [&dead, &colleague] {
        computer.call(json!({ "call": "set-daily-backup", "folder": drive.0 }));
        computer.call(json!({ "call": "set-daily-backup", "folder": null }));
    }
    make_lot_with_report(&dead);
    ship(&dead, "S2");
    wait_for_shipment(&colleague, "S2");
    wait_for_report(&colleague);
    dead.stop();
    ship(&colleague, "S3");

    let folder = TestFolder::new();
    let app = folder.open();
    let found = call_ok(&app, json!({ "call": "backups-in", "folder": drive.0 }));
    let found = found.as_array().unwrap();
    assert!(found.iter().any(|backup| backup["of_colleague"] == true));
    let backup = found.iter().find(|backup| backup["of_colleague"].is_null()).unwrap();
    call_ok(
        &app,
        json!({ "call": "restore", "folder": backup["path"], "words": words }),
    );
    let main = Machine::new(app, folder);
    let recover = json!({ "call": "recover", "words": words, "reason": "lost", "passphrase": PASSPHRASE });
    main.call(recover.clone());
    ask(&main, "confirm-votes-lost");
    let invitation = main.call(json!({ "call": "invite", "device": true }));
    colleague.call(json!({ "call": "trust", "invitation": invitation["file"]["content"] }));
    colleague.wait_until(&json!({ "call": "session" }), "the report", |session| {
        session["restore_notice"]["returns"][0].is_object()
    });
    let review = main.call(recover);
    main.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    for number in ["S1", "S2", "S3"] {
        wait_for_shipment(&main, number);
    }
    wait_for_report(&main);
    ship(&main, "S4");
    wait_for_shipment(&colleague, "S4");
    assert_in_step(&main, &colleague);

    main.call(json!({ "call": "set-daily-backup", "folder": drive.0 }));
    let all = main.call(json!({ "call": "backups-in", "folder": drive.0 }));
    for listed in all.as_array().unwrap() {
        let is_former = found.iter().any(|former| former["path"] == listed["path"]);
        assert_eq!(listed["superseded"] == true, is_former, "{listed}");
    }
    assert_eq!(ask(&main, "daily-backup")["replaced"], Value::Null);
    drop((main, colleague));
    dead.start();
    let status = dead.call(json!({ "call": "set-daily-backup", "folder": drive.0 }));
    assert_eq!(status["replaced"], true);
}

#[test]
fn a_computer_that_was_replaced_with_the_passphrase_signs_nothing() {
    let drive = TestFolder::new();
    let mut former = main_computer();
    let successor = Machine::restored(&ask(&former, "backup"));
    successor.go_on();
    let choose = json!({ "call": "set-daily-backup", "folder": drive.0 });
    successor.call(choose.clone());
    assert_eq!(former.call(choose)["replaced"], true);
    assert_eq!(ask(&successor, "daily-backup")["replaced"], Value::Null);

    let define = |firm: &Machine| {
        let review = firm.call(json!({ "call": "review", "payloads": [product_payload("A")] }));
        firm.app()
            .call(json!({ "call": "sign", "review": review["review"], "draft": null }))
    };
    assert_eq!(define(&former).unwrap_err()["code"], "backup-successor");
    // Like a command, which signs without asking for the state of the backups.
    former.start();
    assert_eq!(define(&former).unwrap_err()["code"], "backup-successor");
    assert_eq!(ask(&former, "keep-main-computer")["replaced"], Value::Null);
    define(&former).unwrap();
}

#[test]
fn a_replaced_computer_is_told_by_its_successor_without_a_common_backup_folder() {
    let mut former = main_computer();
    invite(&former, "Li Na");
    former.wait_until_sent();
    let mut successor = Machine::restored(&ask(&former, "backup"));
    successor.go_on();
    former.wait_until(&json!({ "call": "daily-backup" }), "the notice", |status| {
        status["replaced"] == true
    });
    assert_eq!(ask(&successor, "daily-backup")["replaced"], Value::Null);

    successor.stop();
    former.start();
    let review = former.call(json!({ "call": "review", "payloads": [product_payload("A")] }));
    let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
    assert_eq!(former.app().call(sign).unwrap_err()["code"], "backup-successor");
    assert_eq!(ask(&former, "keep-main-computer")["replaced"], Value::Null);
}

#[test]
fn a_colleague_does_not_go_back_to_a_replaced_main_computer() {
    let mut former = main_computer();
    let colleague = add_colleague(&former, "Li Na");
    let backup = ask(&former, "backup");
    former.stop();
    let mut successor = Machine::restored(&backup);
    successor.go_on();
    ship(&successor, "S2");
    wait_for_shipment(&colleague, "S2");
    successor.stop();

    // It comes back at the same address, and knows nothing of its successor.
    former.start();
    let session = json!({ "call": "session" });
    colleague.wait_until(&session, "the refusal", |session| session["main_replaced"] == true);
    ship(&colleague, "S3");
    wait_for_shipment(&colleague, "S2");
    former.stop();
    successor.start();
    wait_for_shipment(&successor, "S3");
    colleague.wait_until(&session, "its end", |session| session["main_replaced"].is_null());

    // A person may still choose the former one.
    successor.stop();
    former.start();
    assert!(former.app().call(open(&former, "S3")).is_err());
    ask(&former, "keep-main-computer");
    wait_for_shipment(&former, "S3");
}

#[test]
fn work_goes_on_after_the_main_computers_clock_was_ahead() {
    let mut main = main_computer();
    let mut colleague = add_colleague(&main, "Li Na");
    let again = json!({ "call": "record-again-today" });
    colleague.wait_until_sent();
    main.start_on_day(40);
    ship(&main, "S2");
    main.wait_until_sent();
    colleague.stop();
    main.start();
    colleague.start();
    colleague.sign(
        "supply-chain.product-defined.1",
        product_payload("P")["body"].take(),
        json!({}),
    );
    assert!(ask(&main, "session")["clock_jump"]["future_records"].as_u64() > Some(0));

    let session = main.call(again.clone());
    assert_eq!(session["clock_jump"], Value::Null);
    amend(&main, "carrier", json!("COSCO"));
    for computer in [&main, &colleague] {
        computer.wait_until_sent();
        wait_for_shipment(computer, "S2");
        computer.wait_until(&open(computer, "S1"), "the edit", |page| {
            page["amendment"]["body"]["details"]["carrier"] == "COSCO"
        });
        assert_nothing_rejected(computer);
        assert_eq!(ask(computer, "fsck")["faults"], json!([]));
        assert_eq!(
            computer.app().call(again.clone()).unwrap_err()["code"],
            "no-future-blocks"
        );
    }
    main.call(json!({ "call": "open", "subject": main.subject("product", "P") }));
}

#[test]
fn a_colleague_still_lists_all_work_long_after_the_main_computer_is_lost() {
    let mut dead = main_computer();
    let mut colleague = add_colleague(&dead, "Li Na");
    colleague.wait_until_sent();
    // The partners' names arrive by mail, and an import's preview would change with them.
    let partners = json!({ "call": "list", "table": "parties", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 10 });
    colleague.wait_until(&partners, "the names", |parties| {
        ["Maker", "Rhine Home"]
            .iter()
            .all(|name| parties.to_string().contains(name))
    });
    dead.stop();
    ship(&colleague, "S2");
    colleague.start_on_day(90);
    let list = json!({ "call": "list", "table": "shipments", "text": "", "chip": "active", "sort": "at",
        "descending": true, "offset": 0, "limit": 10 });
    colleague.wait_until(&list, "both shipments", |page| page["total"] == 2);
    wait_for_shipment(&colleague, "S2");
}
