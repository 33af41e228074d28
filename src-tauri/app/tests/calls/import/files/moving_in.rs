//! Tests that a firm's old files are imported as its past, and that nothing is guessed of them.

use super::documents::{assert_accepted, note_values, own, run};
use super::run::{import, look};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, list_table};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

const PRODUCTS: &str = "SKU,Name,Unit,HS code,Country of origin\n\
    LAMP-1,Desk lamp,pcs,940521,CN\nLAMP-2,Floor lamp,pcs,940521,CN\nLAMP-3,Wall lamp,pcs,940521,\n";
const CUSTOMERS: &str = "Customer No,Name,Country,Payment terms,Currency\n\
    1001,Auer Licht GmbH,DE,Net 14,EUR\n1002,Brink Wonen BV,NL,Net 60,EUR\n";
const STOCK: &str = "Item,Batch,Quantity\nLAMP-1,B-2609,400\n";

/// A German firm that sells Chinese lamps.
fn importer(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    run(&app, "products", PRODUCTS, json!({}));
    run(&app, "partners", CUSTOMERS, json!({}));
    app
}

fn bring(app: &App, kind: &str, text: &str, answers: Value) -> Value {
    let done = import(app, &look(app, kind, text, answers), json!([]));
    assert_eq!(
        (&done["state"], &done["report"]["refused"]),
        (&json!("done"), &json!([])),
        "{done}"
    );
    done["report"].clone()
}

fn open_questions(app: &App, kind: &str, text: &str) -> Vec<String> {
    let preview = look(app, kind, text, json!({}));
    let questions = preview["report"]["questions"].as_array().into_iter().flatten();
    let open = questions.filter(|question| question["answer"].is_null());
    open.map(|question| question["id"].as_str().unwrap().to_owned())
        .collect()
}

fn page(app: &App, kind: &str, number: &str) -> Value {
    call_ok(app, json!({ "call": "open", "subject": own(app, kind, number) }))
}

fn stock(app: &App, product: &str) -> i64 {
    let held = call_ok(
        app,
        json!({ "call": "stock-on-hand", "subject": own(app, "product", product), "offset": 0 }),
    );
    held["totals"][0]["value"].as_i64().unwrap_or(0)
}

fn sign(app: &App, request: Value) {
    let review = call_ok(app, request);
    call_ok(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
}

/// Signs a lot as a bare record, which nobody is asked about.
fn record_lot(app: &App, number: &str, product: &str, origin: &str) {
    let body = json!({ "number": number, "product": own(app, "product", product), "origin": origin,
        "quantity": { "value": 5, "scale": 0, "unit": "H87" }, "place": { "name": "Kassel", "country": "DE" },
        "at": { "time": "2025-01-15T00:00:00.000Z", "zone": "+00:00" } });
    sign(
        app,
        json!({ "call": "review", "payloads": [{ "kind": "supply-chain.lot-made.1", "body": body }] }),
    );
}

fn home_has(app: &App, code: &str) -> bool {
    call_ok(app, json!({ "call": "home" }))
        .to_string()
        .contains(&format!("\"{code}\""))
}

fn account(app: &App, name: &str) -> Value {
    let choices = call_ok(app, json!({ "call": "party-choices", "text": name }));
    call_ok(
        app,
        json!({ "call": "customer-account", "subject": choices["choices"][0]["id"] }),
    )
}

#[test]
fn a_lot_states_of_its_making_only_what_was_given() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let file = "Item,Batch,Quantity,Production date,Place of production,Origin\n\
        LAMP-1,ALL,1,2025-03-14,Ningbo,CN\nLAMP-1,NO-DAY,1,,Ningbo,CN\nLAMP-1,NO-PLACE,1,2025-03-14,,CN\n\
        LAMP-1,NO-ORIGIN,1,2025-03-14,Ningbo,\nLAMP-1,NOTHING,1,,,\n";
    bring(&app, "lots", file, json!({}));
    for (lot, mark) in [
        ("ALL", Value::Null),
        ("NO-DAY", json!({ "day": true, "place": false })),
        ("NO-PLACE", json!({ "day": false, "place": true })),
        ("NO-ORIGIN", Value::Null),
        ("NOTHING", json!({ "day": true, "place": true })),
    ] {
        let page = page(&app, "lot", lot);
        assert_eq!(
            (&page["view"]["origin"], &page["stocktaking"]),
            (&json!("CN"), &mark),
            "{lot}"
        );
    }
    let at = json!({ "time": "2025-03-14T00:00:00.000Z", "zone": "+00:00" });
    sign(
        &app,
        json!({ "call": "review-lot-correction", "lot": own(&app, "lot", "NOTHING"), "details": { "at": at } }),
    );
    assert_eq!(
        page(&app, "lot", "NOTHING")["stocktaking"],
        json!({ "day": false, "place": true })
    );
}

#[test]
fn a_corrected_day_of_the_count_is_no_day_of_production() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    bring(&app, "lots", STOCK, json!({}));
    let details = json!({ "counted_at": { "time": "2025-03-14T12:00:00.000Z", "zone": "+00:00" } });
    sign(
        &app,
        json!({ "call": "review-lot-correction", "lot": own(&app, "lot", "B-2609"), "details": details }),
    );
    assert_eq!(
        page(&app, "lot", "B-2609")["stocktaking"],
        json!({ "day": true, "place": true })
    );
    let held = ["2025-03-13", "2025-03-14"].map(|day| stock_on(&app, day));
    assert_eq!(held, [Value::Null, json!(400)]);
}

#[test]
fn lists_and_files_show_of_a_lots_making_only_what_was_given() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let file = "Item,Batch,Quantity,Production date,Place of production\n\
        LAMP-1,B-1,1,2025-03-14,Ningbo\nLAMP-1,B-2,1,,\n";
    bring(&app, "lots", file, json!({}));
    let content = |request| {
        let bytes = STANDARD.decode(call_ok(&app, request)["content"].as_str().unwrap());
        String::from_utf8(bytes.unwrap()).unwrap()
    };
    let query = json!({ "table": "lots", "text": "", "chip": "all", "sort": "number", "descending": false });
    let sheet = content(json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }));
    for (at, number, is_stated) in [(0, "B-1", true), (1, "B-2", false)] {
        let rows = [
            page(&app, "lot", number)["row"].take(),
            list_table(&app, "lots", "all")["rows"][at].take(),
            call_ok(&app, json!({ "call": "search", "text": number, "limit": 5 }))["rows"][0].take(),
        ];
        for row in rows {
            assert_eq!(row["number"], number);
            assert_eq!(row["place"].is_object(), is_stated, "{row}");
        }
        let cells = Vec::from_iter(sheet.lines().nth(at + 1).unwrap().split(','));
        assert_eq!([cells[6], cells[7]].map(str::is_empty), [!is_stated; 2], "{sheet}");
        let lot = own(&app, "lot", number);
        let passport = content(json!({ "call": "export", "subject": lot, "record": null, "as": "untp" }));
        assert_eq!(passport.contains("productionDate"), is_stated, "{passport}");
        assert_eq!(passport.contains("site:undisclosed"), !is_stated, "{passport}");
    }
}

#[test]
fn an_unknown_origin_is_asked_once() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let file = "Item,Batch,Quantity\nLAMP-3,W-1,5\n";
    assert_eq!(open_questions(&app, "lots", file), ["origin:lamp-3"]);
    bring(&app, "lots", file, json!({ "origin:lamp-3": "Vietnam" }));
    assert_eq!(page(&app, "lot", "W-1")["view"]["origin"], "VN");

    let report = run(
        &app,
        "lots",
        "Item,Batch,Quantity\nLAMP-1,S-1,5\nLAMP-3,S-2,5\n",
        json!({}),
    );
    assert_accepted(&report, 2);
    assert_eq!(page(&app, "lot", "S-2")["view"]["origin"], "VN");
    assert_eq!(page(&app, "lot", "S-1")["view"]["origin"], "CN");
}

#[test]
fn a_contradiction_with_the_product_is_asked_once() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let file = "Item,Batch,Quantity,Origin\nLAMP-1,V-1,5,VN\n";
    let question = open_questions(&app, "lots", file).pop().unwrap();
    bring(&app, "lots", file, json!({ question: "file" }));
    assert_eq!(page(&app, "lot", "V-1")["view"]["origin"], "VN");
    assert!(!home_has(&app, "origins-differ"));

    record_lot(&app, "D-1", "LAMP-1", "DE");
    record_lot(&app, "D-2", "LAMP-2", "DE");
    assert!(home_has(&app, "origins-differ"));
    sign(&app, json!({ "call": "review-lot-origins", "product_holds": true }));
    let origins = ["V-1", "D-1", "D-2"].map(|lot| page(&app, "lot", lot)["view"]["origin"].take());
    assert_eq!(origins, ["VN", "CN", "CN"]);

    record_lot(&app, "T-1", "LAMP-2", "TH");
    sign(&app, json!({ "call": "review-lot-origins", "product_holds": false }));
    assert_eq!(page(&app, "lot", "T-1")["view"]["origin"], "TH");
    assert!(!home_has(&app, "origins-differ"));
}

#[test]
fn a_stock_list_needs_no_lots_and_a_second_one_adds_or_replaces() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let first = "Item,Warehouse,Quantity\nLAMP-1,Main,80\nLAMP-1,Shop,-15\nLAMP-2,Main,0\n";
    let headers = ["Item", "Warehouse", "Quantity"].map(str::to_owned);
    assert_eq!(formats::fields::SheetKind::guess(&headers).name(), "lots");
    assert_accepted(&run(&app, "lots", first, json!({})), 2);
    assert_eq!(stock(&app, "LAMP-1"), 65);
    assert_eq!(list_table(&app, "lots", "all")["total"], 1);

    let second = "Item,Quantity\nLAMP-1,65\n";
    assert_eq!(open_questions(&app, "lots", second), ["stock-list:all"]);
    for _ in 0..2 {
        bring(&app, "lots", second, json!({ "stock-list:all": "add" }));
        assert_eq!(stock(&app, "LAMP-1"), 130);
    }
    bring(
        &app,
        "lots",
        "Item,Quantity\nLAMP-1,0\n",
        json!({ "stock-list:all": "replace" }),
    );
    assert_eq!(stock(&app, "LAMP-1"), 0);
}

/// What the stock list of a day has of its first product.
fn stock_on(app: &App, day: &str) -> Value {
    call_ok(app, json!({ "call": "stock-list", "day": day }))["products"][0]["on_hand"][0]["value"].clone()
}

#[test]
fn a_stock_list_counts_from_its_own_day() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let list = |quantity: u32, day: &str| format!("Item,Quantity,Count date\nLAMP-1,{quantity},{day}\n");
    bring(&app, "lots", &list(80, "2025-11-30"), json!({}));
    assert_eq!(page(&app, "lot", "STOCK-LAMP-1")["stocktaking"]["day"], true);
    let replace = json!({ "stock-list:all": "replace" });
    bring(&app, "lots", &list(75, "2025-12-31"), replace.clone());
    let held = ["2025-11-29", "2025-11-30", "2025-12-31"].map(|day| stock_on(&app, day));
    assert_eq!(held, [Value::Null, json!(80), json!(75)]);

    for (day, code) in [
        ("2025-12-15", "import.stock-moved"),
        ("2099-12-31", "import.count-ahead"),
    ] {
        let preview = look(&app, "lots", &list(70, day), replace.clone());
        assert_eq!(preview["report"]["refused"][0]["code"], code, "{preview}");
    }
}

/// A purchase of 100 lamps at EUR 10, of which 40 were delivered and invoiced before.
fn part_delivered_purchase(app: &App) -> Value {
    run(
        app,
        "partners",
        "Supplier No,Name,Country\n7001,Ningbo Light Co,CN\n",
        json!({}),
    );
    let file = "Order No,Supplier,Order date,Delivery date,Item,Qty,Delivered Qty,Invoiced Qty,Unit price,Currency,Incoterm\n\
        PO-1,Ningbo Light Co,2025-09-01,2025-11-01,LAMP-1,100,40,40,10,EUR,FOB Ningbo\n";
    bring(app, "orders", file, json!({}));
    json!(own(app, "order", "PO-1"))
}

fn receive(app: &App, order: &Value, lot: &str, pieces: i64) {
    let quantity = |value: i64| json!({ "value": value, "scale": 0, "unit": "H87" });
    let line = json!({ "product": own(app, "product", "LAMP-1"), "number": lot, "received": quantity(pieces),
        "rejected": quantity(0) });
    let input = json!({ "order": order, "origin": "CN", "lines": [line] });
    sign(app, json!({ "call": "review-goods-receipt", "input": input }));
}

#[test]
fn what_a_supplier_invoiced_before_counts_once_with_or_without_its_invoice() {
    for has_old_invoice in [false, true] {
        let folder = TestFolder::new();
        let app = importer(&folder);
        let order = part_delivered_purchase(&app);
        if has_old_invoice {
            let file =
                "Invoice No,Supplier,Order No,Date,Currency,Amount\nN-1,Ningbo Light Co,PO-1,2025-10-01,EUR,400\n";
            assert_accepted(&run(&app, "supplier-invoices", file, json!({})), 1);
        }
        let book = call_ok(&app, json!({ "call": "payable-book", "subject": order }));
        assert_eq!(book["settlement"]["uninvoiced"], 60_000, "{has_old_invoice}");

        receive(&app, &order, "B-1", 50);
        let today = call_ok(&app, json!({ "call": "stock-list" }))["day"].take();
        let invoice = json!({ "number": "N-2", "day": today, "due": today,
            "total": { "amount": 60_000, "currency": "EUR" } });
        call_ok(
            &app,
            json!({ "call": "supplier-invoice-save", "order": order, "invoice": invoice }),
        );
        let found = call_ok(&app, json!({ "call": "invoice-match", "order": order }));
        assert_eq!(
            (&found["invoiced"], &found["differences"][0]["code"]),
            (&json!(100_000), &json!("consequence.match-above-received")),
            "{has_old_invoice}"
        );
    }
}

#[test]
fn the_rest_completes_a_purchase_that_was_delivered_in_part() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let order = part_delivered_purchase(&app);
    for (lot, pieces, status, late) in [("B-1", 59, "agreed", 1), ("B-2", 1, "received", 0)] {
        receive(&app, &order, lot, pieces);
        assert_eq!(page(&app, "order", "PO-1")["row"]["status"], status);
        assert_eq!(list_table(&app, "orders", status)["rows"][0]["status"], status);
        assert_eq!(list_table(&app, "orders", "late")["total"], late);
    }
}

#[test]
fn the_rest_completes_a_sale_that_was_delivered_in_part() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    bring(&app, "lots", STOCK, json!({}));
    let file = "Order No,Customer,Order date,Delivery date,Item,Qty,Delivered Qty,Invoiced Qty,Unit price,Currency,Incoterm\n\
        SO-1,Brink Wonen BV,2025-09-01,2025-11-01,LAMP-1,100,30,30,10,EUR,DAP Utrecht\n";
    bring(&app, "orders", file, json!({}));
    let record = |kind: &str, mut body: Value, shipment: &str| {
        body["shipment"] = json!(own(&app, "shipment", shipment));
        body["at"] = json!({ "time": app.workspace().unwrap().clock.now(), "zone": "+00:00" });
        sign(
            &app,
            json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] }),
        );
    };
    let assert_status = |status: &str, late: u32| {
        assert_eq!(page(&app, "order", "SO-1")["row"]["status"], status);
        assert_eq!(list_table(&app, "orders", status)["rows"][0]["status"], status);
        assert_eq!(list_table(&app, "orders", "late")["total"], late);
    };
    let shipments = [("S-1", 69), ("S-2", 1)];
    for (shipment, pieces) in shipments {
        let list = format!(
            "Order No,Shipment No,Item,Batch,Cartons,Qty per carton,From,Mode\n\
             SO-1,{shipment},LAMP-1,B-2609,1,{pieces},Hamburg,road\n"
        );
        bring(&app, "packing", &list, json!({}));
        assert_status("agreed", 1);
        let place = json!({ "name": "Utrecht", "country": "NL" });
        for kind in ["logistics.departed.1", "logistics.arrived.1"] {
            record(kind, json!({ "place": place, "mode": "truck" }), shipment);
        }
        record(
            "logistics.delivered.1",
            json!({ "place": place, "packages": 1 }),
            shipment,
        );
    }
    for (shipment, pieces) in shipments {
        assert_status("delivered", 0);
        let received = json!({ "value": pieces, "scale": 0, "unit": "H87" });
        let lines = json!([{ "product": own(&app, "product", "LAMP-1"), "received": received }]);
        let count = json!({ "order": own(&app, "order", "SO-1"), "lines": lines });
        record("marketplace.received.1", count, shipment);
    }
    assert_status("received", 0);
}

#[test]
fn a_column_of_damaged_goods_can_be_deducted() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let file = "Item,Quantity,of which dented\nLAMP-1,100,20\nLAMP-2,50,\n";
    let all = open_questions(&app, "lots", file).pop().unwrap();
    bring(
        &app,
        "lots",
        file,
        json!({ all: "each", "column:lots/of which dented": "unsellable" }),
    );
    assert_eq!([stock(&app, "LAMP-1"), stock(&app, "LAMP-2")], [80, 50]);
}

#[test]
fn an_order_older_than_the_ledgers_times_is_refused_alone() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let file = "Order No,Customer,Order date,Item,Qty,Unit price,Currency,Incoterm\n\
        SO-1,Auer Licht GmbH,1998-05-06,LAMP-1,4,10,EUR,DAP Kassel\nSO-2,Auer Licht GmbH,2025-05-06,LAMP-1,4,10,EUR,DAP Kassel\n";
    let report = run(&app, "orders", file, json!({}));
    assert_eq!(
        (&report["accepted"], &report["refused"][0]["code"]),
        (&json!(1), &json!("import.day-too-early"))
    );
}

#[test]
fn expiry_dates_are_read_in_the_order_of_the_other_dates() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let file = "Item,Batch,Quantity,Production date,Expiry date\n\
        LAMP-1,B-71,10,14/09/2025,01/06/2027\nLAMP-1,B-72,10,23/11/2025,01/12/2026\n";
    run(&app, "lots", file, json!({}));
    let days = ["B-71", "B-72"].map(|lot| page(&app, "lot", lot)["expires"].take());
    assert_eq!(days, ["2027-06-01", "2026-12-01"]);
}

#[test]
fn only_the_rest_of_an_order_is_to_ship_and_to_invoice() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    bring(&app, "lots", STOCK, json!({}));
    let file = "Order No,Customer,Order date,Item,Qty,Delivered Qty,Invoiced Qty,Unit price,Currency,Incoterm,Status,Due date\n\
        SO-4,Brink Wonen BV,2025-11-02,LAMP-1,100,30,30,10,EUR,DAP Utrecht,Partly delivered,2025-12-01\n";
    bring(&app, "orders", file, json!({}));
    let order = own(&app, "order", "SO-4");
    let shipped = call_ok(&app, json!({ "call": "shipped", "order": order }));
    assert_eq!(shipped["lines"][0]["open"]["value"], 70);
    assert_eq!(shipped["lines"][0]["before"]["value"], 30);
    let billing = call_ok(&app, json!({ "call": "billing", "subject": order }));
    assert_eq!(billing["order"]["uninvoiced"], 70_000);
    let draft = call_ok(&app, json!({ "call": "billing-draft", "input": { "about": order } }));
    assert_eq!(draft["billed"]["lines"][0]["quantity"]["value"], 70, "{draft}");
    assert_eq!(stock(&app, "LAMP-1"), 400);

    let unknown = "Order No,Customer,Item,Qty,Unit price,Currency,Incoterm,Status\n\
        SO-5,Brink Wonen BV,LAMP-1,100,10,EUR,DAP Utrecht,Partly delivered\n";
    assert_eq!(
        look(&app, "orders", unknown, json!({}))["report"]["refused"][0]["code"],
        "import.part-unknown"
    );
}

#[test]
fn a_shipped_order_arrives_closed_and_a_recall_names_its_customer() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    bring(&app, "lots", STOCK, json!({}));
    let file = "Order No,Customer,Order date,Required date,Shipped date,Item,Qty,Unit price,Currency,Incoterm\n\
        SO-1,Auer Licht GmbH,2025-10-01,2025-10-20,2025-10-08,LAMP-1,40,10,EUR,DAP Kassel\n\
        SO-2,Brink Wonen BV,2025-12-01,2025-12-20,,LAMP-1,60,10,EUR,DAP Utrecht\n";
    assert_eq!(open_questions(&app, "orders", file), ["delivered-invoiced:all"]);
    let answers = json!({ "delivered-invoiced:all": "yes" });
    bring(&app, "orders", file, answers.clone());
    assert_eq!(page(&app, "order", "SO-1")["view"]["closed"], true);
    assert!(
        page(&app, "order", "SO-2")["view"]["by"]
            .as_str()
            .unwrap()
            .starts_with("2025-12-20")
    );
    for chip in ["unshipped", "uninvoiced"] {
        let listed = list_table(&app, "orders", chip);
        assert_eq!(
            (&listed["total"], &listed["rows"][0]["number"]),
            (&json!(1), &json!("SO-2")),
            "{chip}"
        );
    }
    assert_eq!(stock(&app, "LAMP-1"), 400);
    let scope = json!({ "subjects": [own(&app, "lot", "B-2609")] });
    let holders = call_ok(&app, json!({ "call": "recall-impact", "scope": scope }))["possible_holders"].to_string();
    assert!(holders.contains("Auer") && !holders.contains("Brink"), "{holders}");
    assert_accepted(&bring(&app, "orders", file, answers), 0);
}

#[test]
fn an_order_with_a_day_of_shipping_is_not_left_to_ship() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let file = "Order No,Customer,Shipped date,Item,Qty,Unit price,Currency,Incoterm\n\
        SO-1,Auer Licht GmbH,2025-10-08,LAMP-1,40,10,EUR,DAP Kassel\n";
    bring(&app, "orders", file, json!({ "delivered-invoiced:all": "no" }));
    assert_eq!(list_table(&app, "orders", "all")["total"], 1);
    assert_eq!(list_table(&app, "orders", "unshipped")["total"], 0);
}

#[test]
fn a_strict_import_starts_with_no_term_assumed() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let preview = look(
        &app,
        "orders",
        "Order No,Customer,Item,Qty,Price\nSO-1,Neu GmbH,LAMP-1,4,10\n",
        json!({}),
    );
    let start = json!({ "call": "import-start", "import": preview["import"], "mapping": null, "mended": [] });
    assert_eq!(call_error_code(&app, start), "import.format-open");
}

#[test]
fn a_packing_makes_no_lot_of_unknown_origin() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let orders = "Order No,Customer,Item,Qty,Price,Currency,Incoterm\n\
        SO-1,Auer Licht GmbH,LAMP-1,4,10,EUR,DAP Kassel\nSO-3,Auer Licht GmbH,LAMP-3,4,10,EUR,DAP Kassel\n";
    run(&app, "orders", orders, json!({}));
    let list = |order: &str, product: &str| {
        format!(
            "Order No,Shipment No,Item,Cartons,Qty per carton,From,Mode\n{order},S-{order},{product},1,4,Hamburg,road\n"
        )
    };
    let unrecorded = json!({ "stock-short:all": "new-lot" });
    let refused = look(&app, "packing", &list("SO-3", "LAMP-3"), unrecorded.clone())["report"]["refused"].take();
    assert_eq!(
        [&refused[0]["code"], &refused[0]["field"]],
        ["import.question-open", "origin"],
        "{refused}"
    );
    bring(&app, "packing", &list("SO-1", "LAMP-1"), unrecorded);
    let lot = page(&app, "lot", "S-SO-1-1");
    assert_eq!(
        (&lot["view"]["origin"], &lot["stocktaking"]["day"]),
        (&json!("CN"), &json!(true))
    );
}

#[test]
fn a_payment_keeps_its_day_and_one_without_says_nothing_about_punctuality() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let file = "Invoice No,Customer,Date,Due date,Currency,Amount,Paid on\n\
        R-31,Dahl Hem AB,2025-09-10,2025-10-10,EUR,5000,2025-12-15\nR-32,Dahl Hem AB,2025-09-10,2025-10-10,EUR,10,yes\n";
    assert_eq!(
        note_values(&run(&app, "invoices", file, json!({})), "import.payment-undated"),
        ["R-32"]
    );
    let habit = account(&app, "Dahl")["habit"].take();
    assert_eq!(
        [&habit["paid"], &habit["on_time"], &habit["most_days_late"]],
        [1, 0, 66],
        "{habit}"
    );
}

#[test]
fn an_invoice_takes_the_usual_terms_of_the_namesake_that_is_a_customer() {
    let folder = TestFolder::new();
    let app = importer(&folder);
    let supplier = "Supplier No,Name,Country,Payment terms,Currency\n7001,Auer Licht GmbH,DE,Net 45,EUR\n";
    assert_accepted(&run(&app, "partners", supplier, json!({})), 1);
    let file = "Invoice No,Customer,Date,Currency,Amount\n\
        R-40,Brink Wonen BV,2025-12-04,EUR,100\nR-50,Auer Licht GmbH,2025-12-01,EUR,300\n";
    assert_accepted(&run(&app, "invoices", file, json!({})), 2);
    let due = ["R-40", "R-50"].map(|number| {
        call_ok(
            &app,
            json!({ "call": "billing", "subject": own(&app, "invoice", number) }),
        )["invoices"][0]["due"]
            .take()
    });
    assert_eq!(due, ["2026-02-02", "2025-12-15"]);
}
