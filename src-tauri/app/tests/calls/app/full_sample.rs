//! Checks what a newcomer finds in the full sample.

use crate::testing::{TestFolder, call_ok, follow_tour, list_table};
use app::App;
use ledger::Party;
use serde_json::{Value, json};

pub(super) fn act_as(app: &App, firm: &str) -> String {
    let party = Party::of(app.workspace().unwrap().public_key(firm).unwrap()).to_string();
    call_ok(app, json!({ "call": "step-into", "party": party }));
    party
}

pub(super) fn column(rows: &Value, pointer: &str) -> Vec<Value> {
    let rows = rows.as_array().unwrap().iter();
    rows.filter_map(|row| row.pointer(pointer).cloned()).collect()
}

fn assert_exporters_work(app: &App) {
    let balances = call_ok(app, json!({ "call": "account-balances", "side": "customer" }));
    // XR-0088 after its part payment, XR-0094, XR-0108 and XR-0116.
    assert_eq!(
        balances["totals"][0]["open"],
        1_010_000 + 1_620_000 + 4_390_000 + 1_400_000
    );
    // SO-0431, and SO-0429, of which a part has left.
    assert_eq!(list_table(app, "orders", "due-to-ship")["total"], 2);
    let states = column(&list_table(app, "shipments", "all")["rows"], "/transport/working/code");
    for state in ["planned", "packed", "in-transit", "arrived", "delivered"] {
        assert!(states.contains(&json!(state)), "{state} in {states:?}");
    }
    let invoices = column(&list_table(app, "invoices", "all")["rows"], "/number");
    assert_eq!(invoices.len(), 9, "other sellers have three more: {invoices:?}");
    for (stage, count) in [("to-ship", 3), ("shipped", 3), ("delivered", 2)] {
        let parcels = call_ok(app, json!({ "call": "parcels-select", "filter": { "stage": stage } }));
        assert_eq!(parcels.as_array().unwrap().len(), count, "{stage}");
    }
    let home = call_ok(app, json!({ "call": "home" }));
    let tasks = [column(&home["now"], "/code"), column(&home["watch"], "/code")].concat();
    for task in ["concern-hold", "invoice-overdue", "supplier-invoice", "eta-slipped"] {
        assert!(tasks.contains(&json!(task)), "{task} in {tasks:?}");
    }
}

fn assert_market(app: &App) {
    let exporter = act_as(app, "jilin");
    let offers = column(&list_table(app, "listings", "all")["rows"], "/offer");
    assert_eq!(offers.len(), 13);
    for offer in offers {
        assert_eq!(offer["price"]["currency"], "EUR");
        let picture = call_ok(
            app,
            json!({ "call": "picture", "hash": offer["picture"], "seller": exporter }),
        );
        assert!(picture["address"].as_str().unwrap().starts_with("data:image/webp"));
    }
    let scores = ["jilin", "ceramics", "lamps"].map(|firm| {
        let credit = call_ok(app, json!({ "call": "credit", "about": act_as(app, firm) }));
        credit["report"]["merchant"]["score"]["score"].as_i64().unwrap()
    });
    assert!(scores[0] > scores[1] && scores[1] > scores[2], "{scores:?}");
}

fn assert_search_hides_a_rivals_invoice(app: &App) {
    for (firm, is_found) in [("jilin", true), ("lamps", false)] {
        act_as(app, firm);
        let found = call_ok(app, json!({ "call": "search", "text": "XR-0088", "limit": 9 }));
        assert_eq!(
            column(&found["rows"], "/type").contains(&json!("invoice")),
            is_found,
            "{firm}"
        );
    }
}

fn assert_officers_desk(app: &App) {
    act_as(app, "customs");
    let desk = call_ok(
        app,
        json!({ "call": "worklist", "query": { "closed": false, "text": "" }, "limit": 2 }),
    );
    assert_eq!(column(&desk["cases"], "/number"), ["DW-0371", "TL-5584"]);
}

#[test]
fn the_full_sample_has_work_in_every_system() {
    let folder = TestFolder::new();
    let app = folder.open();
    call_ok(&app, json!({ "call": "load-sample", "full": true }));
    assert_exporters_work(&app);
    assert_market(&app);
    assert_search_hides_a_rivals_invoice(&app);
    assert_officers_desk(&app);
    assert_eq!(follow_tour(&app, 1), ["thread.arrive"]);

    // As if the program had ended while loading.
    app.workspace()
        .unwrap()
        .local_store
        .put("story", "loading", &json!(true))
        .unwrap();
    drop(app);
    assert_eq!(
        call_ok(&folder.open(), json!({ "call": "session" }))["stage"],
        "first-run"
    );
}
