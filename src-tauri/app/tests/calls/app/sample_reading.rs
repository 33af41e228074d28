//! Tests that each company of the full sample sees only what the reading rule gives it.

use super::full_sample::{act_as, column};
use crate::testing::{TestFolder, call_error_code, call_ok, follow_tour, list_table};
use app::App;
use ledger::{Party, Subject};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::access::Reading;

const TABLES: &str = "products lots items shipments parties listings certificates tenders orders invoices contracts \
    disputes filings inquiries guarantees finance loans";

/// Each company with the requests for financing that concern it, and the shipments of other sellers than the exporter.
const COMPANIES: [(&str, &str, &str); 12] = [
    ("jilin", "XR-0094", ""),
    ("forwarder", "", ""),
    ("rail", "", "QL-2210 QL-2243 QL-2268 QL-2271 ZY-0458 ZY-0492"),
    ("buyer", "", "QL-2210 QL-2268 ZY-0458"),
    ("inspector", "", ""),
    ("customs", "", "QL-2268 QL-2271 ZY-0492"),
    ("lender", "QF-2243 XR-0094", ""),
    ("ceramics", "QF-2243", "QL-2210 QL-2243 QL-2268 QL-2271"),
    ("lamps", "", "ZY-0458 ZY-0492"),
    ("tilleul", "", "QL-2243 QL-2271"),
    ("warta", "", "ZY-0492"),
    ("landport", "", ""),
];

fn list_request(table: &str) -> Value {
    json!({
        "call": "list", "table": table, "text": "", "chip": "all", "sort": "number", "descending": false,
        "offset": 0, "limit": 500, "our_stock": true,
    })
}

/// What the window asks for its lists.
fn requests() -> Vec<Value> {
    let searches = ["XR-0", "QF-2243", "JL-0", "QL-2", "ZY-0492", "SMPU3003962", "TL-55"];
    let others = [
        json!({ "call": "home" }),
        json!({ "call": "trains" }),
        json!({ "call": "shipment-map", "text": "" }),
        json!({ "call": "stock-list" }),
        json!({ "call": "recall-cases" }),
        json!({ "call": "lending-book" }),
        json!({ "call": "account-balances", "side": "customer" }),
        json!({ "call": "account-balances", "side": "supplier" }),
        json!({ "call": "payables", "unpaid": false, "text": "", "offset": 0, "limit": 100 }),
        json!({ "call": "parcels-list", "filter": {}, "offset": 0, "limit": 100 }),
        json!({ "call": "worklist", "query": { "closed": false, "text": "" }, "limit": 100 }),
        json!({ "call": "worklist", "query": { "closed": true, "text": "" }, "limit": 100 }),
    ];
    let searches = searches.map(|text| json!({ "call": "search", "text": text, "limit": 30 }));
    let lists = TABLES.split_whitespace().map(list_request);
    lists.chain(others).chain(searches).collect()
}

/// All values of a reply's members of this name.
fn collect_members<'a>(value: &'a Value, name: &str, found: &mut BTreeSet<&'a str>) {
    match value {
        Value::Array(list) => list.iter().for_each(|one| collect_members(one, name, found)),
        Value::Object(members) => {
            found.extend(members.get(name).and_then(Value::as_str));
            // Home's `thread` is the story's next step, whoever takes it.
            for (_, one) in members.iter().filter(|(key, _)| *key != "thread") {
                collect_members(one, name, found);
            }
        }
        _ => {}
    }
}

/// The subjects that a reply shows although a validator would not serve them.
fn strangers_in(app: &App, us: &Party, reply: &Value) -> Vec<Subject> {
    let workspace = app.workspace().unwrap();
    let mut shown = BTreeSet::new();
    for name in ["subject", "shipment", "lot", "filing"] {
        collect_members(reply, name, &mut shown);
    }
    let subjects = shown.into_iter().filter_map(|text| text.parse::<Subject>().ok());
    let is_stranger = |subject: &Subject| workspace.node.may_read(Some(us), subject).unwrap() < Reading::Disclosure;
    subjects.filter(is_stranger).collect()
}

fn numbers(app: &App, table: &str) -> Vec<String> {
    let numbers = column(&call_ok(app, list_request(table))["rows"], "/number");
    numbers.iter().map(|one| one.as_str().unwrap().to_owned()).collect()
}

/// Millionths by lot, without the lots of which nothing is left.
fn quantities(rows: &[Value], lot: &str, quantity: &str) -> BTreeMap<String, i64> {
    let mut sums = BTreeMap::new();
    for row in rows.iter().filter(|row| row[quantity].is_object()) {
        let scale = u32::try_from(row[quantity]["scale"].as_u64().unwrap()).unwrap();
        let sum = sums.entry(row[lot].as_str().unwrap().to_owned()).or_insert(0);
        *sum += row[quantity]["value"].as_i64().unwrap() * 10_i64.pow(6 - scale);
    }
    sums.retain(|_, sum| *sum != 0);
    sums
}

/// The quantities on *Lots*, and those on *Stock*.
fn lots_and_stock(app: &App) -> [BTreeMap<String, i64>; 2] {
    let lots = call_ok(app, list_request("lots"));
    let products = column(&call_ok(app, json!({ "call": "stock-list" }))["products"], "/lots");
    let stock = Vec::from_iter(products.iter().flat_map(|lots| lots.as_array().unwrap().clone()));
    [
        quantities(lots["rows"].as_array().unwrap(), "subject", "quantity"),
        quantities(&stock, "lot", "on_hand"),
    ]
}

fn faults_of(app: &App, (firm, financings, shipments): (&str, &str, &str)) -> Vec<String> {
    let us: Party = act_as(app, firm).parse().unwrap();
    let mut faults = Vec::new();
    for request in requests() {
        let strangers = strangers_in(app, &us, &call_ok(app, request.clone()));
        faults.extend(strangers.iter().map(|one| format!("{firm} finds {one} in {request}")));
    }
    let mut of_others = numbers(app, "shipments");
    of_others.retain(|number| number.starts_with("QL-") || number.starts_with("ZY-"));
    for (found, expected) in [(numbers(app, "finance"), financings), (of_others, shipments)] {
        if found.join(" ") != expected {
            faults.push(format!("{firm} lists {found:?} instead of {expected:?}"));
        }
    }
    // A train names no subject, so the shipments on all trains are counted.
    let aboard = column(&call_ok(app, json!({ "call": "trains" })), "/shipments");
    let aboard: u64 = aboard.iter().filter_map(Value::as_u64).sum();
    let open = list_table(app, "shipments", "open")["rows"].clone();
    let ours = column(&open, "/transport/conveyance");
    if aboard != ours.iter().filter(|name| name.is_string()).count() as u64 {
        faults.push(format!("{firm} has {aboard} shipments on trains, but lists {ours:?}"));
    }
    let [lots, stock] = lots_and_stock(app);
    if lots != stock {
        faults.push(format!("{firm} has the lots {lots:?} but the stock {stock:?}"));
    }
    faults
}

fn count_finance_records(app: &App) -> usize {
    let records = call_ok(app, json!({ "call": "records", "offset": 0, "limit": 500 }));
    let kinds = column(&records["records"], "/payload/kind");
    let kinds = kinds.iter().filter_map(Value::as_str);
    kinds.filter(|kind| kind.starts_with("credit.finance-")).count()
}

/// Dom nad Wartą has bought 2,000 of the exporter's towels.
fn assert_pages_of_a_buyer(app: &App) {
    let exporter = act_as(app, "jilin");
    let towels = format!("lot:{exporter}:TW-1064");
    let financing = json!({ "call": "open", "subject": format!("finance:{exporter}:XR-0094") });
    call_ok(app, financing.clone());
    assert_eq!(count_finance_records(app), 5);

    act_as(app, "warta");
    assert_eq!(call_error_code(app, financing), "unknown-subject");
    assert_eq!(count_finance_records(app), 0);
    let [lots, _] = lots_and_stock(app);
    assert_eq!(lots[&towels], 2_000_000_000);
    let page = call_ok(app, json!({ "call": "open", "subject": towels }));
    assert_eq!(page["timeline"], json!([]));
    assert_eq!(page["row"]["quantity"], Value::Null);
}

/// The railway's record changes the order too, but only the order's parties learn how.
fn assert_effects_of_an_arrival(app: &App) {
    let subject = format!("shipment:{}:JL-0117", act_as(app, "jilin"));
    assert_eq!(follow_tour(app, 1), ["thread.arrive"]);
    for (firm, took) in [("rail", "heard"), ("jilin", "changed")] {
        act_as(app, firm);
        let page = call_ok(app, json!({ "call": "open", "subject": subject }));
        let mut timeline = page["timeline"].as_array().unwrap().iter();
        let arrival = timeline.rfind(|entry| entry["payload"]["kind"] == "logistics.arrived.1");
        let effects = call_ok(app, json!({ "call": "consequences", "record": arrival.unwrap()["id"] }));
        let mut moved = effects["moved"].as_array().unwrap().iter();
        let order = moved.find(|effect| effect["row"]["type"] == "order");
        assert_eq!(order.unwrap()["took"], took, "{firm}");
    }
}

fn assert_bank_knows_its_guarantee(app: &App) {
    let subject = format!("guarantee:{}:EH-2041", act_as(app, "lender"));
    let sheet = call_ok(app, json!({ "call": "guarantee", "subject": subject }));
    assert_eq!(sheet["own_value"], json!({ "amount": 619_560, "currency": "EUR" }));
}

#[test]
fn no_company_of_the_sample_sees_strangers_business() {
    let folder = TestFolder::new();
    let app = folder.open();
    let session = call_ok(&app, json!({ "call": "load-sample", "full": true }));
    assert_eq!(session["shoes"].as_array().unwrap().len(), COMPANIES.len());
    let faults = COMPANIES.map(|company| faults_of(&app, company)).concat();
    assert!(faults.is_empty(), "{faults:#?}");
    assert_pages_of_a_buyer(&app);
    assert_bank_knows_its_guarantee(&app);
    assert_effects_of_an_arrival(&app);
}
