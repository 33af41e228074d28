//! Tests units in headers and cells, lots that share a number, and the prices of products.

use super::documents::{assert_accepted, assert_repeat_changes_nothing, look, own, problems, run};
use super::run::{import, preview};
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use goods::labels::address::{Address, LabelData};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use serde_json::{Value, json};

fn with_goods(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    let file =
        "SKU,Name,Unit,GTIN\nDV-100,Duvet cover,pcs,\nPC-200,Pillow case,pcs,9521000000018\nTEA-1,Green tea,kg,\n";
    assert_accepted(&run(&app, "products", file, json!({})), 3);
    app
}

fn view(app: &App, kind: &str, number: &str) -> Value {
    call_ok(app, json!({ "call": "open", "subject": own(app, kind, number) }))["view"].clone()
}

#[test]
fn a_quantity_is_converted_from_header_column_or_cell() {
    let folder = TestFolder::new();
    let app = with_goods(&folder);
    for (i, (header, cells, answers, expected)) in [
        ("数量(吨)", "TEA-1,2.5", json!({}), Ok(2_500)),
        ("Qty,Unit", "DV-100,2.5,doz", json!({}), Ok(30)),
        ("Menge (Tsd. Stk.)", "DV-100,1.5", json!({}), Ok(1_500)),
        ("Qty", "TEA-1,10斤", json!({}), Ok(5)),
        (
            "Menge (Ztr)",
            "TEA-1,3",
            json!({ "header:Menge (Ztr)": "50 kg" }),
            Ok(150),
        ),
        ("Qty", "DV-100,2 gross", json!({ "unit:gross": "144 pcs" }), Ok(288)),
        (
            "Qty,Unit",
            "DV-100,2,CTN",
            json!({ "unit-of-product:CTN – DV-100": "24 pcs" }),
            Ok(48),
        ),
        ("Qty,Unit", "PC-200,2,CTN", json!({}), Err("import.question-open")),
        (
            "Qty (bales)",
            "TEA-1,3",
            json!({ "header:Qty (bales)": "big" }),
            Err("import.question-open"),
        ),
        ("Qty (t),Unit", "TEA-1,2,kg", json!({}), Err("import.units-contradict")),
        ("Qty (kg)", "DV-100,2", json!({}), Err("import.unit-differs")),
    ]
    .into_iter()
    .enumerate()
    {
        let file = format!("批号,货号,{header}\nL-{i},{cells}\n");
        let options = json!({ "answers": answers });
        match expected {
            Ok(value) => {
                assert_accepted(&run(&app, "lots", &file, options), 1);
                let made = &view(&app, "lot", &format!("L-{i}"))["made"];
                assert_eq!((&made["value"], &made["scale"]), (&json!(value), &json!(0)), "{file}");
            }
            Err(code) => assert_eq!(
                look(&app, "lots", &file, options)["report"]["refused"][0]["code"],
                code,
                "{file}"
            ),
        }
    }
}

#[test]
fn a_header_gives_its_dates_their_order_and_zone() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "Job No,Shipper,Consignee,From,To,ETD (MM/DD/YYYY UTC),ETA 北京时间\nS,A,B,Ningbo,Hamburg,03/04/2027 10:00,2027-05-01 10:00\n";
    let values = &look(&app, "shipments", file, json!({}))["values"]["rows"][0]["values"];
    for (field, utc) in [("departs", "2027-03-04T10:00:00"), ("eta", "2027-05-01T02:00:00")] {
        assert!(values[field].to_string().contains(utc), "{values}");
    }
}

#[test]
fn an_unknown_unit_in_a_header_holds_back_its_rows() {
    let folder = TestFolder::new();
    let app = with_goods(&folder);
    let shipment = "Job No,Shipper,Consignee,From,To,Mode,@\nS,A,B,Ningbo,Hamburg,sea,";
    let columns = [
        (
            "lots",
            ["Qty", "数量", "Menge", "数量 Qty"],
            "Lot,SKU,Origin,@\nL,TEA-1,CN,2".to_owned(),
        ),
        (
            "products",
            ["N.W.", "净重", "Gewicht", "Weight (kg)"],
            "SKU,Name,@\nA,B,2".to_owned(),
        ),
        (
            "shipments",
            ["G.W.", "毛重", "Bruttogewicht", "毛重 G.W."],
            format!("{shipment}2"),
        ),
        (
            "orders",
            ["Price", "单价", "Preis", "Price USD"],
            "Order,Customer,SKU,Qty,Currency,@\nO,W,TEA-1,1,USD,2".to_owned(),
        ),
    ];
    let forms = [
        "N (U)",
        "N（U）",
        "N [U]",
        "N U",
        "N/U",
        "N in U",
        "N per U",
        "N_U",
        "N (100 U)",
    ];
    let config = Config {
        cases: 40,
        failure_persistence: None,
        ..Config::default()
    };
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let cases = (
        0..columns.len(),
        0..4_usize,
        0..forms.len(),
        "q[xz][a-z]{0,4}|[担斛捆篓]{1,2}",
    );
    let outcome = runner.run(&cases, |(column, name, form, unit)| {
        let (kind, names, file) = &columns[column];
        let plain = look(&app, kind, &file.replace('@', names[name]), json!({}));
        assert_accepted(&plain["report"], 1);
        let header = forms[form].replace('U', &unit).replacen('N', names[name], 1);
        let mut by_hand = plain["mapping"].clone();
        by_hand["columns"][&header] = by_hand["columns"].as_object_mut().unwrap().remove(names[name]).unwrap();
        for mapping in [Value::Null, by_hand] {
            let file = STANDARD.encode(file.replace('@', &header));
            let request =
                json!({ "call": "import-preview", "name": "a.csv", "file": file, "as": kind, "mapping": mapping });
            let report = &call_ok(&app, request)["report"];
            assert_eq!(
                (&report["accepted"], &report["questions"][0]["value"]),
                (&json!(0), &json!(header)),
                "{report}"
            );
        }
        Ok(())
    });
    outcome.unwrap();
}

#[test]
fn each_product_has_its_lot_of_a_number_and_bins_are_added_up() {
    let folder = TestFolder::new();
    let app = with_goods(&folder);
    let file = "Lot number,Item code,Bin,Quantity,Production date\n261214,DV-100,,500,2024-12-14\n\
        261214,PC-200,,900,2024-12-14\nL-1,DV-100,A1,500,2024-12-14\nL-1,DV-100,B2,100,2024-12-14\nL-1,DV-100,C3,0,\n";
    assert_accepted(&run(&app, "lots", file, json!({})), 5);
    assert_repeat_changes_nothing(&app, "lots", file, &json!({}));
    let orders = "Order No,Customer,SKU,Qty,Incoterm\nA,Weber,DV-100,10,FOB Ningbo\n,,PC-200,20,\n";
    assert_accepted(&run(&app, "orders", orders, json!({})), 2);
    let packing = "Order No,SKU,Cartons,Qty,Lot,Destination\nA,DV-100,1,10,261214,Hamburg\nA,PC-200,1,20,261214,\n";
    assert_accepted(&run(&app, "packing", packing, json!({})), 2);
    assert_repeat_changes_nothing(&app, "packing", packing, &json!({}));
    for (number, left) in [("261214", 490), ("261214 (PC-200)", 880), ("L-1", 600)] {
        assert_eq!(view(&app, "lot", number)["left"]["value"], left, "{number}");
    }
    let workspace = app.workspace().unwrap();
    let lot = own(&app, "lot", "261214 (PC-200)");
    let url = Address::of(&workspace, &lot).unwrap().url("https://a.example", None);
    assert_eq!(url, "https://a.example/01/09521000000018/10/261214");
    assert_eq!(LabelData::parse(&url).unwrap().find(&workspace).unwrap(), Some(lot));
    let twice = look(&app, "lots", "Lot,SKU,Qty\nX,DV-100,5\nX,DV-100,5\n", json!({}));
    assert_eq!(twice["report"]["questions"][0]["topic"], "lot-rows");
}

#[test]
fn a_renumbered_lot_is_imported_once_and_packed_by_its_new_number() {
    let folder = TestFolder::new();
    let app = with_goods(&folder);
    let file =
        |number: &str| format!("Lot number,Item code,Quantity,Production date\n{number},DV-100,500,2024-12-14\n");
    assert_accepted(&run(&app, "lots", &file("TYPO"), json!({})), 1);
    let correction =
        json!({ "call": "review-lot-correction", "lot": own(&app, "lot", "TYPO"), "details": { "number": "L-7" } });
    let review = call_ok(&app, correction);
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    for number in ["TYPO", "L-7"] {
        assert_repeat_changes_nothing(&app, "lots", &file(number), &json!({}));
    }
    let orders = "Order No,Customer,SKU,Qty,Incoterm\nA,Weber,DV-100,10,FOB Ningbo\n";
    assert_accepted(&run(&app, "orders", orders, json!({})), 1);
    let packing = "Order No,SKU,Cartons,Qty,Lot,Destination\nA,DV-100,1,10,L-7,Hamburg\n";
    assert_accepted(&run(&app, "packing", packing, json!({})), 1);
    assert_repeat_changes_nothing(&app, "packing", packing, &json!({}));
    assert_eq!(view(&app, "lot", "TYPO")["left"]["value"], 490);
}

/// The price that a new order proposes, in ten-thousandths.
fn proposed(app: &App, currency: &str, number: &str) -> Option<i64> {
    let draft = call_ok(app, json!({ "call": "order-draft", "purpose": "sale" }));
    let list = draft["standard_lists"]
        .as_array()?
        .iter()
        .find(|list| list["currency"] == currency)?;
    list["prices"]
        .as_array()?
        .iter()
        .find(|entry| entry["number"] == number)?["price"]
        .as_i64()
}

#[test]
fn prices_are_proposed_updated_and_undone() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let book = include_bytes!("../../../../../../tests/fixtures/import/values/exporter-products.xlsx");
    let report = &import(&app, &preview(&app, "a.xlsx", book, None), json!([]))["report"];
    assert_eq!(
        (&report["questions"], proposed(&app, "USD", "MH-B3")),
        (&Value::Null, Some(5_500))
    );
    let update = "货号,品名,单价(美元/100个)\nMH-B3,LED灯泡 3W,60\nMH-B5,LED灯泡 5W,65\n";
    assert_accepted(&run(&app, "products", update, json!({})), 1);
    assert_repeat_changes_nothing(&app, "products", update, &json!({}));
    assert_eq!(proposed(&app, "USD", "MH-B3"), Some(6_000));
    for (import, price) in [(2, Some(5_500)), (1, None)] {
        super::undo::undo(&app, import);
        assert_eq!(proposed(&app, "USD", "MH-B3"), price);
    }
}

#[test]
fn only_a_clear_selling_price_is_listed_and_a_typed_one_stays() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let cases = [
        ("Preis €/t", "kg,3200", json!({}), Some(32_000)),
        ("Price/ctn (EUR),Pcs/ctn", "pcs,30,12", json!({}), Some(25_000)),
        ("EK-Preis €,VK netto €,PE", "pcs,50,120,100", json!({}), Some(12_000)),
        ("Price", "pcs,2", json!({ "price-currency:Price": "EUR" }), Some(20_000)),
        (
            "VK brutto €",
            "pcs,11.9",
            json!({ "price-tax:VK brutto €": "19" }),
            Some(100_000),
        ),
        ("Price", "pcs,2", json!({}), None),
        ("Cost price (EUR)", "pcs,2", json!({}), None),
        ("Price (EUR/bale)", "pcs,2", json!({}), None),
        ("Price (EUR/kg)", "pcs,2", json!({}), None),
    ];
    for (i, (header, cells, answers, price)) in cases.into_iter().enumerate() {
        let file = format!("SKU,Name,Unit,{header}\nP{i},Lamp,{cells}\n");
        let report = run(&app, "products", &file, json!({ "answers": answers }));
        assert_accepted(&report, 1);
        assert_eq!(
            proposed(&app, "EUR", &format!("P{i}")),
            price,
            "{file} {:?}",
            problems(&report["doubtful"])
        );
    }
    let list = json!({ "name": "EUR", "currency": "EUR", "prices": [{ "number": "P1", "price": 70_000 }] });
    call_ok(
        &app,
        json!({ "call": "price-list-save", "replaces": "EUR", "list": list }),
    );
    for (overwrites, price) in [(false, 70_000), (true, 30_000)] {
        run(
            &app,
            "products",
            "SKU,Name,Price EUR\nP1,Lamp,3\n",
            json!({ "overwrite_all": overwrites }),
        );
        assert_eq!(proposed(&app, "EUR", "P1"), Some(price));
    }
}

#[test]
fn prices_and_cartons_are_exported_as_they_are_imported() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "SKU,Name,Price (USD/doz),Doz/ctn,Carton G.W. (kg),Carton L (in),Carton W (in),Carton H (in)\n\
        A,Cup,18,2,7.5,24,16,12\n";
    assert_accepted(&run(&app, "products", file, json!({})), 1);
    let query = json!({ "table": "products", "text": "", "chip": "all", "sort": "number", "descending": false });
    let exported = call_ok(
        &app,
        json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }),
    );
    let text = String::from_utf8(STANDARD.decode(exported["content"].as_str().unwrap()).unwrap()).unwrap();
    assert!(text.contains(r#"1.50,"USD",24,,7.5,"610 × 406 × 305 mm""#), "{text}");
    assert_repeat_changes_nothing(&app, "products", &text, &json!({}));
}

#[test]
fn the_origin_of_a_product_is_its_country() {
    for header in ["Origin", "Ursprung", "Herkunft", "产地"] {
        let mapping = formats::fields::SheetKind::Products.guess_mapping(&["SKU", "Name", header].map(str::to_owned));
        assert!(mapping.columns.values().any(|field| field == "origin"), "{header}");
    }
}
