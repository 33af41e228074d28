//! Tests repair from the UI, which closes the ledger, repairs it and reopens it.

use crate::testing::network::{Machine, PASSPHRASE};
use crate::testing::{
    TestFolder, app_with_firm, call_error_code, call_ok, offline_invitation, product_payload, test_profile,
};
use app::internals::SAMPLE_FOLDER;
use app::{App, Options};
use serde_json::{Value, json};
use std::sync::{Arc, Mutex};
use workspace::call::Host as _;

fn open_for_repair(folder: &TestFolder) -> App {
    let app = start_for_repair(folder);
    let _may_report_the_damage = app.unlock_for_reading(PASSPHRASE);
    app
}

fn start_for_repair(folder: &TestFolder) -> App {
    let options = Options {
        data: Some(folder.0.clone()),
    };
    App::open_repairable(options).unwrap()
}

#[test]
fn open_ledger_is_repaired_with_progress_events() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let review = call_ok(&app, json!({ "call": "review", "payloads": [product_payload("P-1")] }));
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    drop(app);
    let ledger = node::open_connection(folder.0.join("ledger.db")).unwrap();
    ledger.execute_batch("DELETE FROM touches WHERE subject = 1").unwrap();
    drop(ledger);
    let app = open_for_repair(&folder);
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["clean"], false);
    let events: Arc<Mutex<Vec<Value>>> = Arc::default();
    let sink = Arc::clone(&events);
    app.subscribe(Box::new(move |event| sink.lock().unwrap().push(event)));
    let done = call_ok(&app, json!({ "call": "repair" }));
    assert_eq!((&done["clean"], &done["height"]), (&json!(true), &json!(2)), "{done}");
    let events = events.lock().unwrap().clone();
    assert!(
        events.contains(&json!({ "event": "repair", "height": 2, "of": 2 })),
        "{events:?}"
    );
    assert_eq!(call_ok(&app, json!({ "call": "session" }))["stage"], "locked");
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["clean"], true);
}

#[test]
fn unopenable_ledger_is_repaired_only_in_an_alliance() {
    let validator = TestFolder::new();
    let folder = TestFolder::new();
    let alone = TestFolder::new();
    let invitation = offline_invitation(&validator);
    let joined = folder.open();
    call_ok(
        &joined,
        json!({ "call": "set-up", "profile": test_profile(), "passphrase": "correct horse", "invitation": invitation }),
    );
    drop((joined, app_with_firm(&alone)));
    for folder in [&folder, &alone] {
        std::fs::write(folder.0.join("ledger.db"), vec![0xa5; 40_000]).unwrap();
    }
    let app = open_for_repair(&folder);
    assert_eq!(call_error_code(&app, json!({ "call": "session" })), "node.damaged");
    let done = call_ok(&app, json!({ "call": "repair" }));
    assert_eq!(
        (&done["clean"], &done["begun_again"]),
        (&json!(true), &json!(true)),
        "{done}"
    );
    assert_eq!(call_ok(&app, json!({ "call": "session" }))["stage"], "locked");
    // A solo ledger has no other copy: repair reports that and leaves it damaged.
    let app = open_for_repair(&alone);
    let done = call_ok(&app, json!({ "call": "repair" }));
    assert_eq!(
        (&done["clean"], &done["unmended"]["code"]),
        (&json!(false), &json!("repair.no-genesis"))
    );
    assert_eq!(call_error_code(&app, json!({ "call": "session" })), "node.damaged");
}

fn define(app: &App, number: &str) {
    crate::testing::sign(app, product_payload(number));
}

/// Overwrites the stored records from this number on, of one block.
fn damage_block(folder: &TestFolder, first_record: u32) {
    let ledger = node::open_connection(folder.0.join("ledger.db")).unwrap();
    let sql = "UPDATE bodies SET body = zeroblob(length(body)) WHERE first = ?1";
    assert_eq!(ledger.execute(sql, [first_record]).unwrap(), 1);
}

#[test]
fn old_damage_is_mended_from_a_backup_and_newer_work_stays() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    define(&app, "OLD");
    call_ok(&app, json!({ "call": "backup" }));
    define(&app, "NEWER");
    let root = call_ok(&app, json!({ "call": "fsck" }))["root"].take();
    drop(app);
    damage_block(&folder, 1);
    let ledger = node::open_connection(folder.0.join("ledger.db")).unwrap();
    ledger
        .execute_batch("UPDATE meta SET value = x'00' WHERE key = 'genesis'")
        .unwrap();
    drop(ledger);

    let app = start_for_repair(&folder);
    assert_eq!(call_error_code(&app, json!({ "call": "repair" })), "window-locked");
    let unlock = json!({ "call": "unlock", "passphrase": PASSPHRASE });
    assert_eq!(call_error_code(&app, unlock), "node.damaged");
    let done = call_ok(&app, json!({ "call": "repair", "passphrase": PASSPHRASE }));
    assert_eq!(
        (&done["clean"], &done["from_backups"]),
        (&json!(true), &json!(1)),
        "{done}"
    );
    call_ok(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE }));
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["root"], root);
    define(&app, "AFTERWARDS");
}

#[test]
fn a_backup_says_what_it_holds_before_it_is_opened() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    define(&app, "P-1");
    let backup = call_ok(&app, json!({ "call": "backup" }))["path"].take();
    let elsewhere = TestFolder::new();
    let found = call_ok(&elsewhere.open(), json!({ "call": "backups-in", "folder": backup }));
    let holds = &found[0]["holds"];
    assert_eq!([&holds["products"], &holds["invoices"]], [1, 0]);
    assert!(holds["last_entry"].as_str() <= found[0]["written"].as_str() && holds["last_entry"].is_string());
}

#[test]
fn a_backup_of_another_branch_gives_no_block() {
    let folder = TestFolder::new();
    let former = Machine::new(app_with_firm(&folder), folder);
    let common = former.call(json!({ "call": "backup" }));
    define(former.app(), "LOST");
    let other_branch = former.call(json!({ "call": "backup" }));
    let mut firm = Machine::restored(&common);
    firm.go_on();
    define(firm.app(), "KEPT");
    firm.stop();
    damage_block(&firm.folder, 1);

    let app = open_for_repair(&firm.folder);
    let done = call_ok(&app, json!({ "call": "repair", "backup": other_branch["path"] }));
    assert_eq!(done["unmended"]["code"], "repair.nobody-else", "{done}");
}

/// Windows replaces and deletes no open database, so a leaked handle would break repair and promotion there.
#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: /proc")]
fn closed_ledgers_leave_no_file_open() {
    use crate::testing::network::TestNetwork;
    use crate::testing::{app_with_sample, list_table};
    let assert_closed = |folder: &std::path::Path| {
        let handles = std::fs::read_dir("/proc/self/fd").unwrap().flatten();
        let files = handles.filter_map(|handle| std::fs::read_link(handle.path()).ok());
        let open: Vec<_> = files
            .filter(|file| file.to_string_lossy().starts_with(folder.to_str().unwrap()))
            .collect();
        assert!(open.is_empty(), "{open:?}");
    };
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    list_table(&app, "products", "all");
    call_ok(&app, json!({ "call": "leave-sample" }));
    assert_closed(&folder.0.join(SAMPLE_FOLDER));

    let mut network = TestNetwork::new(1);
    let mut member = network.join("Jinling", "CN", "exporter");
    for machine in [&mut member, &mut network.validators[0]] {
        list_table(machine.app(), "products", "all");
        machine.stop();
        assert_closed(&machine.folder.0);
    }
}

#[test]
fn a_bad_sector_in_the_local_store_costs_only_its_rows_that_no_backup_has() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let note = |number: u32| {
        let text = json!("x".repeat(900));
        app.local_store().put("notes", &format!("{number:03}"), &text).unwrap();
    };
    (0..100).for_each(note);
    call_ok(&app, json!({ "call": "backup" }));
    (100..200).for_each(note);
    drop(app);
    let file = folder.0.join("desk.db");
    let database = node::open_connection(&file).unwrap();
    let sql = "SELECT pgoffset, ncell FROM dbstat WHERE name = 'desk' AND pagetype = 'leaf' ORDER BY path";
    let mut statement = database.prepare(sql).unwrap();
    let pages = statement.query_map([], |row| Ok((row.get::<_, u32>(0)?, row.get::<_, u32>(1)? as usize)));
    let pages: Vec<_> = pages.unwrap().map(Result::unwrap).collect();
    drop(statement);
    drop(database);
    let backed_up = pages[pages.len() / 3];
    let newer = pages[pages.len() - 5];
    let mut bytes = std::fs::read(&file).unwrap();
    for (offset, _) in [backed_up, newer] {
        bytes[offset as usize..][..512].fill(0);
    }
    std::fs::write(&file, bytes).unwrap();

    let app = open_for_repair(&folder);
    let _may_report_the_damage = app.call(json!({ "call": "unlock", "passphrase": PASSPHRASE }));
    let done = call_ok(&app, json!({ "call": "repair" }));
    assert_eq!(done["left"].as_array().unwrap().len(), newer.1, "{done}");
    assert!(done["left"][0]["what"].as_str().unwrap().starts_with("lost: notes 1"));
    assert_eq!(app.local_store().list("notes").unwrap().len(), 200 - newer.1);
    call_ok(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE }));
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["clean"], true);
    define(&app, "AFTERWARDS");
}
