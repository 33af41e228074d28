//! Tests two computers of a firm that pick the same lot, import the same export or ship the same order.

use super::elsewhere::{import_orders, lamps, order, settle, settling};
use crate::import::files::preview::import_with;
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{call_error_code, test_profile};
use serde_json::{Value, json};
use std::ops::RangeInclusive;
use workspace::records::subjects::creating_record;
use workspace::signing::plan::Plan;

/// The first computer is the only validator. There are 5 lamps in the older lot L1, and 100 in L2.
pub(super) fn desks(prepare: impl FnOnce(&Machine)) -> [Machine; 2] {
    let mut network = TestNetwork::new(1);
    let (mut second, _) = network.add_device(&network.validators[0], "Warehouse", "*");
    let first = network.validators.remove(0);
    import_with(first.app(), "SKU,Name,Unit\nLAMP,Lamp,pcs", json!({ "as": "products" }));
    let lots = "Lot,SKU,Quantity,Production date,Place,Country of origin\n\
        L1,LAMP,5,2024-01-15,Shenzhen,CN\nL2,LAMP,100,2024-02-15,Shenzhen,CN";
    import_with(first.app(), lots, json!({ "as": "lots" }));
    prepare(&first);
    first.wait_until_sent();
    second.start();
    for call in [
        json!({ "call": "parcels-select", "filter": { "stage": "to-ship" } }),
        json!({ "call": "shops" }),
    ] {
        let expected = first.call(call.clone());
        let what = format!("the first desk has {expected}, and the second");
        second.wait_until(&call, &what, |reply| *reply == expected);
    }
    wait_for_stock(&second, 105);
    [first, second]
}

/// Each works without having heard of the other. The first one's records reach the ledger first.
fn work_apart([first, second]: &mut [Machine; 2], at_first: impl FnOnce(&Machine), at_second: impl FnOnce(&Machine)) {
    second.stop();
    at_first(first);
    first.wait_until_sent();
    first.stop();
    second.start();
    at_second(second);
    second.stop();
    first.start();
    second.start();
    second.wait_until_sent();
}

fn export(numbers: RangeInclusive<u32>) -> String {
    let row = |number| {
        format!(
            "#{number},paid,unfulfilled,DAY,EUR,24,0,4,24,1,Lamp,24,LAMP,pending,a@example.org,Ada Roth,Weg 1,Ulm,89073,DE\n"
        )
    };
    numbers.map(row).collect()
}

fn ship(desk: &Machine, numbers: RangeInclusive<u32>) -> usize {
    let orders = Vec::from_iter(numbers.map(|number| order(desk.app(), &number.to_string())));
    desk.call(json!({ "call": "parcels-ship", "orders": orders }))["shipped"]
        .as_array()
        .unwrap()
        .len()
}

#[track_caller]
fn wait_for_stock(desk: &Machine, count: i64) {
    let call = json!({ "call": "stock-on-hand", "subject": desk.subject("product", "LAMP") });
    desk.wait_until(&call, "the stock", |stock| stock["totals"][0]["value"] == count);
}

#[track_caller]
fn wait_for_rejected(desk: &Machine, count: usize) {
    desk.wait_until(&json!({ "call": "desks" }), "the rejected records", |page| {
        page["aside"].as_array().unwrap().len() == count
    });
}

/// Returns the shipments, once the dispatches of so many have arrived.
#[track_caller]
fn wait_for_unknown(desk: &Machine, count: usize) -> Value {
    let list = desk.wait_until(&json!({ "call": "unknown-lots" }), "the dispatches", |list| {
        let rows = list["rows"].as_array().unwrap();
        rows.len() == count && rows.iter().all(|row| row["picked"][0] == "L1")
    });
    list["rows"]
        .as_array()
        .unwrap()
        .iter()
        .map(|row| row["subject"].clone())
        .collect()
}

fn home_entry(desk: &Machine, code: &str) -> Option<Value> {
    let home = desk.call(json!({ "call": "home" }));
    home["now"]
        .as_array()
        .unwrap()
        .iter()
        .find(|entry| entry["code"] == code)
        .cloned()
}

fn stages(desk: &Machine) -> Value {
    desk.call(json!({ "call": "parcels-list", "filter": {}, "offset": 0, "limit": 1 }))["stages"].take()
}

#[test]
fn parcels_from_a_lot_that_is_too_small_for_both_stay_shipped() {
    let mut desks = desks(|first| import_orders(first.app(), &export(1..=8), 1));
    let last = order(desks[0].app(), "8");
    work_apart(
        &mut desks,
        |first| assert_eq!(ship(first, 1..=5), 5),
        |second| {
            assert_eq!(ship(second, 6..=8), 3);
            second
                .call(json!({ "call": "parcels-numbers", "entries": [{ "order": last, "tracking": "YT7700123456" }] }));
            let now = second.app().workspace().unwrap().clock.now();
            let sheet =
                format!("WayBillNumber,ProcessDate,ProcessLocation,ProcessContent\nYT7700123456,{now},Ulm,Delivered");
            import_with(second.app(), sheet, json!({ "as": "events" }));
        },
    );
    let [first, second] = &desks;
    for desk in &desks {
        wait_for_unknown(desk, 3);
        wait_for_rejected(desk, 0);
        wait_for_stock(desk, 100);
        let events = json!({ "call": "parcel-events", "order": last });
        desk.wait_until(&events, "the status", |events| events.to_string().contains("Ulm"));
        assert_eq!(ship(desk, 1..=8), 0);
        assert_eq!(home_entry(desk, "lot-unknown").unwrap()["values"]["count"], "3");
        assert_eq!(lamps(desk.app()), json!([100, 3, 3]));
    }
    let unknown = wait_for_unknown(first, 3);
    assert_eq!(
        first.call(settling(first.app(), &json!([unknown[2]]), "stayed", &[]))["settled"],
        0
    );
    settle(first.app(), &json!([unknown[0]]), "stayed", &[]);
    settle(first.app(), &json!([unknown[1], unknown[2]]), "named", &["L2"]);
    first.wait_until_sent();
    wait_for_unknown(second, 0);
    assert_eq!(lamps(first.app()), json!([98, 0, null]));
    assert_eq!(
        stages(first),
        json!({ "all": 8, "to-ship": 1, "shipped": 6, "delivered": 1 })
    );
    assert_eq!(
        first.call(json!({ "call": "parcel", "order": last }))["order"]["numbers"]["tracking"],
        "YT7700123456"
    );
}

#[test]
fn desks_that_ship_at_once_ship_each_parcel_once() {
    let desks = desks(|first| import_orders(first.app(), &export(1..=8), 1));
    let [first, second] = &desks;
    std::thread::scope(|scope| {
        scope.spawn(|| assert_eq!(ship(second, 5..=8), 4));
        assert_eq!(ship(first, 1..=4), 4);
    });
    desks.iter().for_each(Machine::wait_until_sent);
    wait_for_rejected(second, 0);
    let list = json!({ "call": "unknown-lots" });
    first.wait_until(&list, "eight lamps have left", |list| {
        lamps(first.app())[0] == 97 + list["rows"].as_array().unwrap().len()
    });
    assert_eq!(ship(first, 1..=8), 0);
}

#[test]
fn copies_of_a_shops_orders_are_dropped_and_their_parcels_count() {
    let mut desks = desks(|_| ());
    let mut printed = Value::Null;
    work_apart(
        &mut desks,
        |first| {
            import_orders(first.app(), &export(1..=4), 1);
            assert_eq!(ship(first, 2..=2), 1);
        },
        |second| {
            import_orders(second.app(), &export(2..=5).replace("#4,paid", "#4,pending"), 1);
            assert_eq!(ship(second, 2..=3), 2);
            second.call(json!({ "call": "parcels-site-save", "base_url": "luma.example" }));
            printed = second.call(json!({ "call": "parcel-page", "order": order(second.app(), "3") }))["url"].take();
        },
    );
    let [first, second] = &desks;
    wait_for_rejected(second, 1);
    let left = second.call(json!({ "call": "sign-again", "renumber": true }));
    assert_eq!(left["records"][0]["problem"]["code"], "rejected.shop-order");
    second.wait_until_sent();
    let twice = wait_for_unknown(first, 1);
    let list = json!({ "call": "parcels-list", "filter": {}, "offset": 0, "limit": 1 });
    first.wait_until(&list, "five orders", |page| {
        page["stages"] == json!({ "all": 5, "to-ship": 3, "shipped": 2 })
    });
    assert_eq!(
        home_entry(first, "shipped-twice").unwrap()["subject"],
        json!(order(first.app(), "2"))
    );
    assert_eq!(lamps(first.app()), json!([103, 1, 1]));
    settle(first.app(), &twice, "stayed", &[]);
    assert_eq!(home_entry(first, "shipped-twice"), None);

    let scan = json!({ "call": "search", "text": printed, "limit": 1 });
    let third = json!(order(first.app(), "3"));
    first.wait_until(&scan, "the slip of the copy", |found| found["exact"] == third);
}

#[test]
fn the_parcel_of_a_void_order_counts_once_the_order_is_imported_again() {
    let mut desks = desks(|first| import_orders(first.app(), &export(1..=2), 1));
    let void = |first: &Machine| {
        let workspace = first.app().workspace().unwrap();
        let entered = creating_record(&workspace, &order(first.app(), "1")).unwrap().unwrap();
        let mut undo = Plan::new(&workspace);
        undo.take_back(&entered.id()).unwrap();
        first.call(json!({ "call": "sign", "review": undo.review().unwrap().review }));
    };
    work_apart(&mut desks, void, |second| assert_eq!(ship(second, 1..=1), 1));
    let [first, second] = &desks;
    let again = json!({ "call": "sign-again" });
    second.wait_until(&again, "the advice", |left| {
        left.to_string().contains("rejected.shop-order-void")
    });
    import_orders(second.app(), &export(1..=2), 1);
    second.wait_until_sent();
    second.wait_until(&again, "the parcel", |left| left["records"] == json!([]));
    second.wait_until_sent();
    let list = json!({ "call": "parcels-list", "filter": {}, "offset": 0, "limit": 1 });
    first.wait_until(&list, "the shipped order", |page| page["stages"]["shipped"] == 1);
}

fn book_return(desk: &Machine, number: &str, entry: &Value) {
    desk.call(json!({ "call": "parcel-return", "order": number, "entry": entry, "booked": 0 }));
}

/// Waits for an order's return at this index, expects this task, and corrects it. Returns what is then refunded.
#[track_caller]
fn correct_return(desk: &Machine, number: &str, index: usize, code: &str, refund: Option<i64>) -> Value {
    let preview = json!({ "call": "parcel-return-preview", "order": number, "entry": {} });
    let known = desk.wait_until(&preview, "the return", |reply| reply["booked"][index].is_array());
    desk.wait_until(&json!({ "call": "home" }), code, |home| home.to_string().contains(code));
    let record = &known["booked"][index][0];
    desk.call(json!({ "call": "parcel-return-correct", "order": number, "record": record, "refund": refund }));
    desk.call(preview)["refunded"].take()
}

#[test]
fn returns_that_cross_a_colleagues_work_are_on_home_until_corrected() {
    let rows = export(1..=3).replace("#3,paid,unfulfilled", "#3,paid,fulfilled");
    let mut desks = desks(|first| import_orders(first.app(), &rows, 1));
    ship(&desks[0], 1..=2);
    wait_for_stock(&desks[1], 103);
    let written_off = json!({ "lines": [{ "line": 0, "quantity": 1, "restock": false }] });
    let book = |desk: &Machine| {
        book_return(desk, "1", &json!({}));
        book_return(desk, "2", &json!({ "lines": [], "refund": 500 }));
    };
    work_apart(
        &mut desks,
        |first| {
            book(first);
            settle(first.app(), &json!([order(first.app(), "3")]), "named", &["L2"]);
        },
        |second| {
            book(second);
            book_return(second, "3", &written_off);
        },
    );
    let first = &desks[0];
    // The second return of the same goods is rejected together with its refund.
    let once = first.call(json!({ "call": "parcel-return-preview", "order": "1", "entry": {} }));
    assert_eq!(once["refunded"], 2_400);
    assert_eq!(correct_return(first, "2", 1, "parcel-returned-twice", Some(500)), 1_000);
    assert_eq!(correct_return(first, "3", 0, "parcel-return-incomplete", None), 0);
    book_return(first, "3", &written_off);
    wait_for_stock(first, 103);
    assert_eq!(home_entry(first, "parcel-returned-twice"), None);
    assert_eq!(home_entry(first, "parcel-return-incomplete"), None);
}

fn packing(desk: &Machine, number: &str) -> Value {
    let mut input =
        desk.call(json!({ "call": "packing-draft", "subject": desk.subject("order", "SO-1") }))["input"].take();
    input["number"] = json!(number);
    input["legs"] = json!([{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }]);
    input["rows"] = json!([{ "product": desk.subject("product", "LAMP"), "quantity": "4", "per_carton": "2" }]);
    json!({ "call": "packing-review", "input": input })
}

fn send(desk: &Machine, number: &str) {
    let packed = desk.call(packing(desk, number));
    desk.call(json!({ "call": "sign", "review": packed["review"]["review"], "draft": null }));
    let at = json!({ "time": desk.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
    let departed =
        json!({ "shipment": packed["shipment"], "place": place("Ningbo", "CNNBO"), "at": at, "mode": "vessel" });
    desk.sign("logistics.departed.1", departed, json!({}));
}

/// Both know the order SO-1 of four lamps.
fn desks_with_order() -> [Machine; 2] {
    let desks = desks(|first| {
        first.sign(
            "parties.partner-named.1",
            json!({ "number": "K", "profile": test_profile() }),
            json!({}),
        );
        let sale = json!({ "number": "SO-1", "buyer": { "partner": first.subject("partner", "K") },
            "seller": { "party": first.party },
            "lines": [{ "product": first.subject("product", "LAMP"), "quantity": pieces(4) }],
            "delivery": { "incoterm": "DAP", "place": place("Hamburg", "DEHAM"), "by": "2099-01-01T00:00:00.000Z" } });
        first.sign("marketplace.order-entered.1", sale, json!({}));
    });
    let draft = json!({ "call": "packing-draft", "subject": desks[1].subject("order", "SO-1") });
    desks[1].wait_until(&draft, "the order", |_| true);
    desks
}

#[test]
fn a_firms_shipment_keeps_its_cartons_and_departure() {
    let mut desks = desks_with_order();
    work_apart(&mut desks, |first| send(first, "S-1"), |second| send(second, "S-2"));
    let [first, second] = &desks;
    let unknown = wait_for_unknown(first, 1);
    wait_for_rejected(second, 0);
    assert_eq!(lamps(first.app()), json!([101, 4, 4]));
    assert!(home_entry(first, "shipped-beyond-order").is_some());
    assert_eq!(
        call_error_code(first.app(), packing(first, "S-3")),
        "unknown-lots.open-first"
    );

    assert_eq!(
        first.call(settling(first.app(), &unknown, "named", &["L1"]))["settled"],
        0
    );
    settle(first.app(), &unknown, "named", &["L1", "L2"]);
    first.wait_until_sent();
    assert_eq!(lamps(first.app()), json!([97, 0, null]));
    let view = first.call(json!({ "call": "open", "subject": unknown[0] }))["view"].take();
    let lots = |carton: usize| view["packages"][carton]["contents"].as_array().unwrap().len();
    assert_eq!(json!([view["stage"], lots(0), lots(1)]), json!(["under-way", 2, 1]));
}

#[test]
fn a_shipment_whose_number_was_taken_stays_shipped() {
    let mut desks = desks_with_order();
    work_apart(&mut desks, |first| send(first, "S-1"), |second| send(second, "S-1"));
    let [first, second] = &desks;
    let unknown = wait_for_unknown(first, 1);
    wait_for_rejected(second, 0);
    assert!(unknown[0].as_str().unwrap().contains(":S-1-"), "{unknown}");
    assert_eq!(lamps(first.app()), json!([101, 4, 4]));
    settle(first.app(), &unknown, "named", &["L2"]);
    first.wait_until_sent();
    assert_eq!(lamps(first.app()), json!([97, 0, null]));
    let page = first.call(json!({ "call": "open", "subject": unknown[0] }));
    assert_eq!(page["view"]["stage"], "under-way");
}

#[test]
fn cartons_that_a_colleagues_have_displaced_get_a_shipment_of_their_own() {
    let mut desks = desks_with_order();
    let [first, second] = &desks;
    let plan = json!({ "number": "S-1", "consignor": { "party": first.party },
        "consignee": { "partner": first.subject("partner", "K") }, "orders": [first.subject("order", "SO-1")],
        "legs": packing(first, "S-1")["input"]["legs"] });
    first.sign("logistics.shipment-planned.1", plan, json!({}));
    first.wait_until_sent();
    let shipment = first.subject("shipment", "S-1");
    second.wait_until(&json!({ "call": "open", "subject": shipment }), "the plan", |_| true);
    let pack = |desk: &Machine, count: i64| {
        let contents = json!([{ "subject": desk.subject("lot", "L1"), "quantity": pieces(count) }]);
        let at = json!({ "time": desk.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
        let packed = json!({ "shipment": shipment, "place": place("Ningbo", "CNNBO"), "at": at,
            "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
        desk.sign("logistics.packed.1", packed, json!({}));
    };
    work_apart(&mut desks, |first| pack(first, 3), |second| pack(second, 1));
    let [first, second] = &desks;
    let unknown = wait_for_unknown(first, 1);
    wait_for_rejected(second, 0);
    assert_eq!(lamps(first.app()), json!([102, 1, 1]));
    settle(first.app(), &unknown, "named", &[]);
    wait_for_stock(first, 101);
}
