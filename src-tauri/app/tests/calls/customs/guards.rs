//! Tests that the guards stop new business in every channel, and never a report or a way back.

use crate::import::files::documents::{assert_accepted, run};
use crate::import::files::run::{import, preview};
use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code};
use base::convert::encode_base64;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use systems::Payload;
use workspace::records::submit::submit_with_timeout;
use workspace::signing::sign::sign_payloads;

const LISTED: &str = "Lanxiu Orchid";
const ORDERS: &str = "Order No,Customer,Country,SKU,Qty,Unit price,Currency,Incoterm,Place\n\
    O-1,Lanxiu Orchid,DE,P,5,10,EUR,DAP,Hamburg\nO-2,Weber,DE,P,5,10,EUR,DAP,Hamburg\n";
const PACKING: &str = "Order No,Shipment No.,Item No.,CTNS,Qty\nO-1,S-1,P,1,5\nO-2,S-2,P,1,5\n";
const JOBS: &str = "Shipment,Shipper,Consignee,From,To,Mode,Goods,Packages\n\
    J-1,Maker,Lanxiu Orchid,CNSHG,DEHAM,sea,Lamps,5\nJ-2,Maker,Weber,CNSHG,DEHAM,sea,Lamps,5\n";

fn firm() -> Machine {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    take(&firm, "products", "SKU,Name,Unit,Country of origin\nP,Lamp,pcs,CN\n");
    take(&firm, "lots", "Lot number,SKU,Quantity\nL-1,P,100\n");
    firm
}

fn take(firm: &Machine, kind: &str, text: &str) -> Value {
    let options = match kind {
        "packing" => json!({ "formats": { "mode": "sea" } }),
        _ => json!({}),
    };
    run(firm.app(), kind, text, options)
}

fn list(firm: &Machine) {
    let content = encode_base64(format!("No.,Name\n1,{LISTED}\n").as_bytes());
    firm.call(json!({ "call": "sanctions-import", "file": "own.csv", "content": content }));
}

fn clear(firm: &Machine) {
    let hit = firm.call(json!({ "call": "sanctions-screen", "names": [LISTED] }))["hits"][0]["id"].take();
    firm.call(json!({ "call": "sanctions-clear", "hit": hit, "note": "Another register number" }));
}

fn assert_only_first_row_refused(report: &Value) {
    let [refused] = report["refused"].as_array().unwrap().as_slice() else {
        panic!("{report}")
    };
    assert_eq!(
        json!([report["accepted"], refused["row"], refused["code"]]),
        json!([1, 2, "sanctions.open-hit"])
    );
    let reason = refused["reason"].as_str().unwrap();
    assert!(
        reason.contains(LISTED) && reason.contains("sanctions clear"),
        "{reason}"
    );
}

fn sign(firm: &Machine, review: &Value) {
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

fn days_ago(firm: &Machine, days: i64) -> Value {
    let now = firm.app().workspace().unwrap().clock.now();
    json!({ "time": now.plus_millis(-days * DAY_MILLIS), "zone": "+08:00" })
}

#[test]
fn an_import_refuses_the_rows_of_a_listed_firm_until_the_hit_is_cleared() {
    for (earlier, kind, text) in [
        (None, "orders", ORDERS),
        (None, "shipments", JOBS),
        (Some(ORDERS), "packing", PACKING),
    ] {
        let firm = firm();
        if let Some(orders) = earlier {
            assert_accepted(&take(&firm, "orders", orders), 2);
        }
        list(&firm);
        assert_only_first_row_refused(&take(&firm, kind, text));
        clear(&firm);
        assert_accepted(&take(&firm, kind, text), 1);
    }
}

#[test]
fn a_list_or_a_clearance_that_follows_the_preview_counts() {
    let firm = firm();
    let seen = preview(firm.app(), "a.csv", JOBS.as_bytes(), Some("shipments"));
    list(&firm);
    assert_only_first_row_refused(&import(firm.app(), &seen, json!([]))["report"]);
    let seen = preview(firm.app(), "a.csv", JOBS.as_bytes(), Some("shipments"));
    clear(&firm);
    assert_accepted(&import(firm.app(), &seen, json!([]))["report"], 1);
}

/// A new partner and an order for it.
fn order_of_new_partner(firm: &Machine) -> Value {
    let profile = json!({ "name": { "en": LISTED }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    let order = json!({ "number": "O-9", "lines": [{ "product": firm.subject("product", "P"), "quantity": pieces(5) }],
        "buyer": { "partner": firm.subject("partner", "C-1") }, "seller": { "party": firm.party },
        "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": "2099-01-20T23:59:59.000Z" } });
    json!([
        { "kind": "parties.partner-named.1", "body": { "number": "C-1", "profile": profile } },
        { "kind": "marketplace.order-entered.1", "body": order },
    ])
}

#[test]
fn records_that_skip_the_review_meet_the_guard() {
    let firm = firm();
    list(&firm);
    let workspace = firm.app().workspace().unwrap();
    let height = workspace.height();
    let payloads: Vec<Payload> = serde_json::from_value(order_of_new_partner(&firm)).unwrap();
    let records = sign_payloads(&workspace, &payloads).unwrap();
    let refusal = submit_with_timeout(&workspace, records).unwrap_err();
    assert_eq!(refusal.code, "sanctions.open-hit");
    assert_eq!(workspace.height(), height);
}

#[test]
fn a_person_overrules_only_the_hits_that_the_review_has_shown() {
    let firm = firm();
    let review = || firm.call(json!({ "call": "review", "payloads": order_of_new_partner(&firm) }));
    let despite = |review: &Value| json!({ "call": "sign", "review": review["review"], "draft": null, "despite_sanctions": true });
    let unaware = review();
    list(&firm);
    assert_eq!(call_error_code(firm.app(), despite(&unaware)), "sanctions.open-hit");
    let warned = review();
    assert!(warned.to_string().contains("consequence.sanctions-hit"), "{warned}");
    firm.call(despite(&warned));
}

#[test]
fn an_order_can_be_taken_from_a_listed_firm_but_not_given_to_it() {
    let firm = firm();
    take(&firm, "orders", ORDERS);
    list(&firm);
    let buyer = |order: &str| {
        firm.call(json!({ "call": "open", "subject": firm.subject("order", order) }))["view"]["buyer"]["partner"].take()
    };
    let is_warned = |order: &str, to: &str| {
        let body = json!({ "order": firm.subject("order", order), "change": { "partner": buyer(to) } });
        let payloads = json!([{ "kind": "marketplace.change-offered.1", "body": body }]);
        let review = firm.call(json!({ "call": "review", "payloads": payloads }));
        review.to_string().contains("consequence.sanctions-hit")
    };
    assert_eq!([is_warned("O-1", "O-2"), is_warned("O-2", "O-1")], [false, true]);
}

#[test]
fn what_has_happened_is_recorded_and_taken_back_despite_a_hit() {
    let firm = firm();
    take(&firm, "orders", ORDERS);
    take(&firm, "shipments", JOBS);
    list(&firm);

    let day = |days| days_ago(&firm, days)["time"].as_str().unwrap()[..10].to_owned();
    let statuses = format!(
        "Shipment,Status,Date,Place,Vessel\nJ-1,Departed,{},CNSHG,Aurora\nJ-1,Arrived,{},DEHAM,Aurora\nJ-1,Delivered,{},DEHAM,\n",
        day(40),
        day(5),
        day(3)
    );
    let seen = preview(firm.app(), "a.csv", statuses.as_bytes(), Some("events"));
    assert_accepted(&import(firm.app(), &seen, json!([]))["report"], 3);
    let job = firm.call(json!({ "call": "open", "subject": firm.subject("shipment", "J-1") }));
    assert_eq!(job["view"]["stage"], "delivered");

    let deposit = json!({ "about": firm.subject("order", "O-1"), "amount": 1_000 });
    let review = firm.call(json!({ "call": "payment-review", "input": deposit }));
    assert!(review.to_string().contains("consequence.sanctions-hit"));
    let signed = firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    sign(
        &firm,
        &firm.call(json!({ "call": "review-void", "record": signed["records"][0][0] })),
    );
}

#[test]
fn a_bulk_departure_passes_over_recalled_goods() {
    let firm = firm();
    take(&firm, "orders", ORDERS);
    assert_accepted(&take(&firm, "packing", PACKING), 2);
    take(&firm, "shipments", JOBS);
    let recall = json!({ "about": [firm.subject("lot", "L-1")], "hazard": "serious", "reason": { "en": "Burns" },
        "instruction": { "en": "Stop" } });
    firm.sign("supply-chain.recalled.1", recall, json!({}));
    let shipments = ["S-1", "J-2"].map(|number| firm.subject("shipment", number));
    let input = json!({ "shipments": shipments, "action": { "depart": { "at": days_ago(&firm, 0) } } });
    let done = firm.call(json!({ "call": "bulk-sign", "input": input }));
    assert_eq!(
        json!([done["changed"], done["passed_over"][0]["passed_over"]["code"]]),
        json!([1, "recall.blocked-cargo"]),
        "{done}"
    );
}
