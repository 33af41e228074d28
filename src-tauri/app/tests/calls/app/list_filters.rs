//! Tests lists: their periods, amounts and files, and that another firm can import those files.

use crate::import::files::run::{import, preview};
use crate::testing::{self, TestFolder, app_with_firm, app_with_sample, call_error_code, call_ok, follow_tour};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use calamine::{Data, Reader as _, Xlsx};
use serde_json::{Value, json};

/// Table, type of import, and a sheet.
const SHEETS: [(&str, &str, &str); 5] = [
    (
        "products",
        "products",
        "SKU,Name,Unit,Net weight (kg)\n007,=1+1,pcs,1.25\nL-2,\"台灯, \"\"A\"\"\",set,\n",
    ),
    (
        "parties",
        "partners",
        "Customer No,Customer,Country,Contact,Phone,Currency,Incoterm,Payment terms\n\
        001,Weber,DE,Eva,+49 30 1,EUR,FOB Ningbo,Net 30\n001,Weber,DE,Jan,,,,\n002,Lux,NL,,,,,\n",
    ),
    (
        "lots",
        "lots",
        "Lot,SKU,Qty,Date,Plant,Origin\n0042,007,1500,2024-03-05,Ningbo,CN\n",
    ),
    (
        "orders",
        "orders",
        "Order,Date,Customer,SKU,Qty,Price,Freight,Currency,Incoterm,Delivery date\n\
        SO-1,2024-03-01,Weber,007,1200,1.2345,80,EUR,FOB Ningbo,2024-04-01\nSO-1,,,L-2,2,5,,,,\n\
        SO-2,2024-03-31,Lux,007,1,9000,,EUR,CIF Hamburg,2024-05-01\nSO-3,2024-04-01,Lux,007,1,2,,EUR,CIF Hamburg,2024-05-01\n",
    ),
    (
        "shipments",
        "shipments",
        "Shipment,Shipper,Consignee,From,To,Mode,ETD,Container,B/L\nS-1,Lux,Weber,Ningbo,Hamburg,sea,2024-03-09,TSTU1000019,0815\n",
    ),
];

fn query(table: &str) -> Value {
    json!({ "table": table, "text": "", "chip": "all", "sort": "number", "descending": false })
}

fn export(app: &App, query: &Value, format: &str, language: &str) -> Vec<u8> {
    let file = call_ok(
        app,
        json!({ "call": "export-list", "query": query, "format": format, "language": language }),
    );
    STANDARD.decode(file["content"].as_str().unwrap()).unwrap()
}

fn csv(app: &App, query: &Value) -> String {
    String::from_utf8(export(app, query, "csv", "en")).unwrap()
}

fn take(app: &App, kind: &str, file: &[u8]) {
    let seen = preview(app, "list", file, None);
    assert_eq!(
        (&seen["as"], &seen["questions"]),
        (&json!(kind), &Value::Null),
        "{seen}"
    );
    let report = import(app, &seen, json!([]))["report"].clone();
    assert_eq!(
        (&report["accepted"], &report["refused"]),
        (&report["rows"], &json!([])),
        "{report}"
    );
}

fn filled(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    for (_, kind, sheet) in SHEETS {
        take(&app, kind, sheet.as_bytes());
    }
    app
}

#[test]
fn a_list_is_exported_as_filtered_and_sorted_with_typed_cells() {
    let folder = TestFolder::new();
    let app = filled(&folder);
    let mut march = query("orders");
    march["period"] = json!({ "from": "2024-03-01", "to": "2024-03-31" });
    (march["sort"], march["descending"]) = (json!("amount"), json!(true));
    let mut call = march.clone();
    let page = json!({ "call": "list", "offset": 1, "limit": 1, "trade": true });
    call.as_object_mut().unwrap().extend(page.as_object().unwrap().clone());
    let page = call_ok(&app, call);
    assert_eq!(
        json!([
            page["total"],
            page["chips"]["all"],
            page["rows"][0]["number"],
            page["trade"][0]["amount"]["amount"]
        ]),
        json!([2, 2, "SO-1", 157_140])
    );

    let mut book = Xlsx::new(std::io::Cursor::new(export(&app, &march, "xlsx", "zh"))).unwrap();
    let sheet = book.worksheet_range("订单").unwrap();
    let column = |header: &str| -> Vec<Data> {
        let at = sheet
            .rows()
            .next()
            .unwrap()
            .iter()
            .position(|cell| cell == header)
            .unwrap();
        sheet.rows().skip(1).map(|row| row[at].clone()).collect()
    };
    assert_eq!(column("订单号"), ["SO-2", "SO-1", "SO-1"].map(Data::from));
    assert_eq!(column("货号"), ["007", "007", "L-2"].map(Data::from));
    assert_eq!(column("品名")[0], Data::from("=1+1"));
    assert_eq!(column("金额"), [9000.0, 1481.4, 10.0].map(Data::Float));
    assert_eq!(
        column("订单总额"),
        [Data::Float(9000.0), Data::Float(1571.4), Data::Empty]
    );
    let Data::DateTime(day) = &column("订单日期")[0] else {
        panic!("not a date")
    };
    assert_eq!(day.as_datetime().unwrap().date().to_string(), "2024-03-31");
    assert!(book.worksheet_formula("订单").unwrap().is_empty());

    let products = csv(&app, &query("products"));
    assert!(products.starts_with("\u{feff}\"Product number\","));
    assert!(
        products.contains("\r\n\"007\",\"'=1+1\",,,\"pcs\",,,1.25,"),
        "{products}"
    );
    march["period"] = json!({ "from": "March" });
    let bad = json!({ "call": "export-list", "query": march, "format": "csv", "language": "en" });
    assert_eq!(call_error_code(&app, bad), "list.day");
}

#[test]
fn another_firm_imports_the_exported_lists_and_exports_the_same() {
    let folder = TestFolder::new();
    let app = filled(&folder);
    for (format, language) in [("xlsx", "zh"), ("csv", "de"), ("csv", "en")] {
        let folder = TestFolder::new();
        let other = app_with_firm(&folder);
        for (table, kind, _) in SHEETS {
            take(&other, kind, &export(&app, &query(table), format, language));
            assert_eq!(
                csv(&other, &query(table)),
                csv(&app, &query(table)),
                "{format} {language}"
            );
        }
    }
}

#[test]
fn every_table_is_exported_without_internal_ids() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    follow_tour(&app, usize::MAX);
    let tables = "products lots items shipments parties listings certificates orders invoices contracts filings \
        inquiries guarantees finance loans disputes";
    for table in tables.split(' ') {
        let text = csv(&app, &query(table));
        let has_hash = text.split(|c: char| !c.is_ascii_hexdigit()).any(|run| run.len() >= 32);
        assert!(
            !text.contains("did:key") && !has_hash && !text.contains("\"\","),
            "{text}"
        );
        assert!(export(&app, &query(table), "xlsx", "de").starts_with(b"PK"));
    }
    assert!(csv(&app, &query("invoices")).lines().count() > 1);
}

#[test]
fn a_shipment_has_its_orders_reference_and_its_products_gross_mass_and_origin() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let products =
        |gross: &str| format!("货号,中文品名,单位,净重(kg),毛重(kg),原产国\nNL-1,台灯,个,0.8,{gross},越南\n");
    take(&app, "products", products("1.1").as_bytes());
    take(&app, "products", products("1.25").as_bytes());
    let listed = csv(&app, &query("products"));
    assert!(listed.contains(",1.25,\"VN\","), "{listed}");
    let order = "Order,Customer,Customer country,Customer reference,SKU,Qty,Price,Currency,Incoterm,Delivery date\n\
        SO-1,Weber,DE,PO-77,NL-1,40,2,EUR,FOB Ningbo,2024-04-01\n";
    take(&app, "orders", order.as_bytes());
    let order = format!("order:{}:SO-1", app.workspace().unwrap().party());
    let mut input = call_ok(&app, json!({ "call": "packing-draft", "subject": order }))["input"].take();
    input["legs"] = json!([{ "from": { "name": "Ningbo" }, "to": { "name": "Hamburg" }, "mode": "vessel" }]);
    input["rows"][0]["per_carton"] = json!("10");
    input["shortfall"] = json!({ "rest": "new-lot" });
    let prepared = call_ok(&app, json!({ "call": "packing-review", "input": input }));
    let review = &prepared["review"]["review"];
    call_ok(&app, json!({ "call": "sign", "review": review, "draft": null }));
    let lots = csv(&app, &query("lots"));
    assert!(lots.contains("\"VN\""), "{lots}");
    let shipments = csv(&app, &query("shipments"));
    // Nothing has departed, so the second column is empty.
    for part in ["\",,\"Weber\",", "\"SO-1\",\"PO-77\",", ",4,50,"] {
        assert!(shipments.contains(part), "{part} in {shipments}");
    }

    let mut list = query("shipments");
    (list["call"], list["offset"], list["limit"]) = (json!("list"), json!(0), json!(1));
    let shipment = call_ok(&app, list)["rows"][0]["subject"].take();
    let at = json!({ "time": app.workspace().unwrap().clock.now(), "zone": "+08:00" });
    let place = json!({ "name": "Ningbo", "country": "CN" });
    let departed = json!({ "shipment": shipment, "place": place, "at": at, "mode": "vessel", "seals": ["CS778120"] });
    let held =
        json!({ "shipment": shipment, "place": place, "at": at, "code": "held", "packages": [], "note": "X-ray" });
    for (kind, body) in [
        ("logistics.departed.1", departed),
        ("logistics.exception-raised.1", held),
    ] {
        testing::sign(&app, json!({ "kind": kind, "body": body }));
    }
    app.workspace().unwrap().node.wait_for_views();
    let shipments = csv(&app, &query("shipments"));
    let orders = csv(&app, &query("orders"));
    assert!(
        shipments.contains("CS778120") && shipments.contains("Held by customs"),
        "{shipments}"
    );
    assert!(orders.contains("2024-04-01"), "{orders}");
    let product = format!("product:{}:NL-1", app.workspace().unwrap().party());
    let impact = call_ok(
        &app,
        json!({ "call": "recall-impact", "scope": { "subjects": [product] } }),
    );
    assert!(impact.to_string().contains(r#""reference":"PO-77""#), "{impact}");
}

/// The rows of a list, read in pages of two.
fn sorted_rows(app: &App, table: &str, chip: &str, sort: &str, descending: bool) -> Vec<Value> {
    let page = |offset: u32| {
        let request = json!({ "call": "list", "table": table, "text": "", "chip": chip, "sort": sort,
            "descending": descending, "offset": offset, "limit": 2 });
        call_ok(app, request)["rows"].as_array().unwrap().clone()
    };
    [0, 2].map(page).concat()
}

#[test]
fn lists_are_filtered_and_sorted_by_their_figures() {
    let folder = TestFolder::new();
    let app = filled(&folder);
    take(&app, "products", b"SKU,Name,Unit,Net weight (kg)\nM-3,Mug,pcs,1\n");
    take(
        &app,
        "lots",
        b"Lot,SKU,Qty,Date,Plant,Origin\n0043,M-3,2000,2024-03-05,Ningbo,CN\n",
    );
    for (table, chip, sort, descending, expected) in [
        ("products", "all", "stock", true, "M-3 007 L-2"),
        ("products", "all", "stock", false, "L-2 007 M-3"),
        ("products", "archived", "stock", true, ""),
        ("orders", "uninvoiced", "uninvoiced", true, "SO-2 SO-1 SO-3"),
        ("orders", "due-to-ship", "delivery_by", false, "SO-1 SO-2 SO-3"),
        ("orders", "purchases", "outstanding", false, ""),
    ] {
        let rows = sorted_rows(&app, table, chip, sort, descending);
        let numbers = Vec::from_iter(rows.iter().map(|row| row["number"].as_str().unwrap()));
        assert_eq!(numbers.join(" "), expected, "{chip} by {sort}");
    }

    let largest = sorted_rows(&app, "orders", "sales", "outstanding", true).remove(0);
    let figures = call_ok(
        &app,
        json!({ "call": "list-figures", "table": "orders", "subjects": [largest["subject"]] }),
    );
    let by_unit = figures[0]["outstanding"].as_array().unwrap();
    assert_eq!(
        Value::from_iter(by_unit.iter().map(|sum| sum["value"].clone())),
        json!([1200, 2])
    );
    assert_eq!(
        figures[0]["uninvoiced"],
        json!([{ "amount": 157_140, "currency": "EUR" }])
    );

    let file = csv(&app, &query("orders"));
    let ends = [r#","Left to deliver","Left to invoice""#, ",1200,1571.40", ",2,"];
    for (line, end) in file.lines().zip(ends) {
        assert!(line.ends_with(end), "{line}");
    }
}
