//! Tests that lagging view tables catch up from the ledger, and that search finds place and tariff codes.

use crate::testing::{TestFolder, app_with_firm, call_ok, list_table, product_payload, test_profile};
use serde_json::{Value, json};
use std::sync::Mutex;
use std::sync::mpsc::channel;
use systems::Payload;
use workspace::open_ledger::Workspace;
use workspace::records::compose::{Composer, Signer};

/// More blocks than the views buffer changes for in memory.
const BLOCK_COUNT: usize = 40;

/// Commits a record in its own block without waiting for the views.
fn commit_record(firm: &Workspace, payload: Value) {
    let payload: Payload = serde_json::from_value(payload).unwrap();
    let identity = firm.identity();
    let draft = Composer::new(firm).draft(&identity.party, &payload).unwrap();
    let record = Signer::new(firm, &identity).sign(draft).unwrap();
    let receipts = firm.node.submit(vec![record]).unwrap();
    assert!(matches!(receipts[0].outcome, node::Outcome::Confirmed { .. }));
}

#[test]
fn current_page_has_a_row_that_is_confirmed_but_not_yet_indexed() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let workspace = app.workspace().unwrap();
    workspace.node.wait_for_views();
    let (stall, stalled) = channel::<()>();
    let (release, released) = channel::<()>();
    let released = Mutex::new(released);
    workspace.node.on_commit(Box::new(move |_| {
        let _told = stall.send(());
        let _let_go = released.lock().unwrap().recv();
    }));
    commit_record(&workspace, product_payload("A"));
    stalled.recv().unwrap();
    commit_record(&workspace, product_payload("B"));
    let query = node::RowQuery {
        type_filter: vec![systems::SubjectType::Product],
        limit: 10,
        ..node::RowQuery::default()
    };
    let lagging = workspace.node.page(&query).unwrap();
    drop(release);
    assert_eq!(workspace.node.current_page(&query).unwrap().rows.len(), 2);
    assert!(lagging.rows.len() < 2);
}

#[test]
fn lagging_views_catch_up_with_search_and_ledger() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let workspace = app.workspace().unwrap();
    workspace.node.wait_for_views();
    let (release, released) = channel::<()>();
    let released = Mutex::new(released);
    // A subscriber blocks on the first commit, which stalls the views.
    workspace.node.on_commit(Box::new(move |_| {
        let _let_go = released.lock().unwrap().recv();
    }));
    for number in 0..BLOCK_COUNT {
        commit_record(&workspace, product_payload(&format!("NUMBER-{number:02}")));
    }
    let party = workspace.identity().party;
    let recall = json!({ "kind": "supply-chain.recalled.1", "body": {
        "about": [format!("product:{party}:NUMBER-03")], "hazard": "serious", "reason": { "en": "r" }, "instruction": { "en": "i" } } });
    commit_record(&workspace, recall);
    let (shown, newest) = workspace.node.views_progress();
    assert!(newest - shown > 16, "{shown} of {newest} blocks are shown");
    drop(release);
    workspace.node.wait_for_views();
    drop(workspace);
    let page = list_table(&app, "products", "all");
    assert_eq!(
        (&page["total"], &page["chips"]["recalled"]),
        (&json!(BLOCK_COUNT), &json!(1))
    );
    for row in page["rows"].as_array().unwrap() {
        let found = call_ok(&app, json!({ "call": "search", "text": row["number"], "limit": 5 }));
        assert_eq!(found["rows"], json!([row]));
        let by_name = call_ok(&app, json!({ "call": "search", "text": "Thing", "limit": 100 }));
        assert!(by_name["rows"].as_array().unwrap().contains(row), "{row}");
    }
    // Views rebuilt from the ledger alone are identical.
    drop(app);
    std::fs::remove_file(folder.0.join("views.db")).unwrap();
    let app = folder.open();
    app.workspace().unwrap().node.wait_for_views();
    let rebuilt = list_table(&app, "products", "all");
    assert_eq!((&rebuilt["rows"], &rebuilt["chips"]), (&page["rows"], &page["chips"]));
}

#[test]
fn search_finds_place_and_tariff_codes() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let workspace = app.workspace().unwrap();
    let party = workspace.identity().party;
    let mut sheet = product_payload("SHEET");
    sheet["body"]["hs"] = json!("630221");
    let changchun = json!({ "name": "East works", "country": "CN", "locode": "CNCGC" });
    let duisburg = json!({ "name": "Gate 3", "country": "DE", "locode": "DEDUI" });
    let buyer = json!({ "number": "P-1", "profile": test_profile() });
    commit_record(&workspace, sheet);
    commit_record(&workspace, json!({ "kind": "parties.partner-named.1", "body": buyer }));
    commit_record(
        &workspace,
        json!({ "kind": "supply-chain.lot-made.1", "body": { "number": "L-1", "product": format!("product:{party}:SHEET"),
            "quantity": { "value": 5, "scale": 0, "unit": "H87" }, "place": changchun, "origin": "CN",
            "at": { "time": "2026-09-01T00:00:00.000Z", "zone": "+08:00" } } }),
    );
    commit_record(
        &workspace,
        json!({ "kind": "logistics.shipment-planned.1", "body": { "number": "S-1",
            "consignor": { "party": party }, "consignee": { "partner": format!("partner:{party}:P-1") },
            "legs": [{ "from": changchun, "to": duisburg, "mode": "rail" }] } }),
    );
    workspace.node.wait_for_views();
    drop(workspace);
    let found = |text: &str| {
        let found = call_ok(&app, json!({ "call": "search", "text": text, "limit": 20 }));
        let rows = found["rows"].as_array().unwrap();
        let mut numbers: Vec<&str> = rows.iter().map(|row| row["number"].as_str().unwrap()).collect();
        numbers.sort_unstable();
        numbers.join(" ")
    };
    for (text, numbers) in [
        ("DEDUI", "S-1"),
        ("dedui", "S-1"),
        ("CNCGC", "L-1 S-1"),
        ("6302", "SHEET"),
        ("630221", "SHEET"),
        ("6302.21", "SHEET"),
        ("6302.22", ""),
    ] {
        assert_eq!(found(text), numbers, "{text}");
    }
}
