//! Tests that an import finds the partner and the product that a row means, and counts nothing twice.

use super::documents::{assert_accepted, look, note_values, own, problems, run, with_products};
use super::run::import;
use crate::testing::{TestFolder, app_with_firm, call_ok, list_table};
use app::App;
use serde_json::{Value, json};

const CUSTOMERS: &str =
    "Customer No.,Customer name,Country\n1,Zeller Wohnen GmbH,DE\n2,Veenlaken BV,NL\n3,Brink AB,SE\n";
const SUPPLIERS: &str = "Supplier No.,Supplier name,Country\n1,Ningbo Hengda Co. Ltd.,CN\n2,Anji Bamboo Co. Ltd.,CN\n";
const GTIN: &str = "9521000000018";

fn numbered_apart(folder: &TestFolder) -> App {
    let app = with_products(folder);
    run(&app, "partners", CUSTOMERS, json!({}));
    run(&app, "partners", SUPPLIERS, json!({}));
    app
}

/// The number and name of each partner.
fn partners(app: &App) -> Vec<String> {
    let rows = list_table(app, "parties", "all")["rows"].take();
    let partners = rows.as_array().unwrap().iter().filter(|row| row["type"] == "partner");
    let label = |row: &Value| format!("{} {}", row["number"], row["name"]["en"]).replace('"', "");
    let mut all: Vec<String> = partners.map(label).collect();
    all.sort();
    all
}

fn invoice(number: &str, name: &str) -> String {
    format!(
        "Invoice number,Invoice date,Supplier No.,Supplier,Currency,Amount,Due date\n\
         HD-1,2025-12-10,{number},{name},USD,8400.00,2026-02-10\n"
    )
}

/// The firm that the first row of a preview gets.
fn firm_of(app: &App, kind: &str, text: &str, answers: Value) -> Value {
    let preview = look(app, kind, text, json!({ "answers": answers }));
    let values = preview["values"]["rows"][0]["values"].as_object().cloned();
    let firm = values.into_iter().flatten().find(|(_, value)| value["type"] == "firm");
    firm.map_or_else(
        || preview["report"]["refused"][0]["code"].clone(),
        |(_, firm)| firm["value"]["name"]["en"].clone(),
    )
}

#[test]
fn customers_and_suppliers_keep_their_own_numbers() {
    let folder = TestFolder::new();
    let app = numbered_apart(&folder);
    let expected = [
        "1 Ningbo Hengda Co. Ltd.",
        "1 Zeller Wohnen GmbH",
        "2 Anji Bamboo Co. Ltd.",
        "2 Veenlaken BV",
        "3 Brink AB",
    ];
    assert_eq!(partners(&app), expected);
    for list in [CUSTOMERS, SUPPLIERS] {
        assert_accepted(&run(&app, "partners", &format!("{list}\n"), json!({})), 0);
    }

    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let both = "Number,Name,Country,Role\n1,Zeller Wohnen GmbH,DE,customer\n1,Ningbo Hengda Co. Ltd.,CN,supplier\n";
    assert_accepted(&run(&app, "partners", both, json!({})), 2);
    assert_eq!(partners(&app), expected[..2]);
}

#[test]
fn a_number_is_looked_up_within_its_role() {
    let folder = TestFolder::new();
    let app = numbered_apart(&folder);
    let supplier = |number: &str, name: &str| firm_of(&app, "supplier-invoices", &invoice(number, name), json!({}));
    assert_eq!(supplier("1", ""), "Ningbo Hengda Co. Ltd.");
    assert_eq!(supplier("", "2"), "Anji Bamboo Co. Ltd.");
    assert_eq!(supplier("2", "Anji Bamboo Co. Ltd."), "Anji Bamboo Co. Ltd.");
    assert_eq!(supplier("3", "Yuyao Plastics Co. Ltd."), "Yuyao Plastics Co. Ltd.");
    assert_eq!(supplier("3", "Brink AB"), "Brink AB", "a customer may also supply");
    for (side, expected) in [
        ("Supplier", "Ningbo Hengda Co. Ltd."),
        ("Customer", "Zeller Wohnen GmbH"),
    ] {
        let order = format!("Order number,{side} No.,SKU,Quantity,Unit price,Currency\nO-1,1,007,10,5.00,USD\n");
        assert_eq!(firm_of(&app, "orders", &order, json!({})), expected);
    }
}

#[test]
fn a_number_of_the_other_role_alone_is_a_question() {
    let folder = TestFolder::new();
    let app = numbered_apart(&folder);
    let supplier = |answers: Value| firm_of(&app, "supplier-invoices", &invoice("3", ""), answers);
    assert_eq!(supplier(json!({})), "import.question-open");
    assert_eq!(supplier(json!({ "number-series:partners": "shared" })), "Brink AB");
    assert_eq!(
        supplier(json!({ "number-series:partners": "apart" })),
        "import.number-unknown"
    );
}

#[test]
fn a_number_and_a_name_that_disagree_are_a_question() {
    let folder = TestFolder::new();
    let app = numbered_apart(&folder);
    for (name, choices) in [
        (
            "Anji Bamboo Co. Ltd.",
            &[("number", "Ningbo Hengda Co. Ltd."), ("name", "Anji Bamboo Co. Ltd.")][..],
        ),
        ("Yuyao Plastics Co. Ltd.", &[("number", "Ningbo Hengda Co. Ltd.")]),
    ] {
        let file = invoice("1", name);
        let report = look(&app, "supplier-invoices", &file, json!({}))["report"].take();
        assert_eq!(report["tally"], json!({ "waiting": 1 }), "{name}");
        let question = report["questions"][0]["id"].as_str().unwrap();
        for (answer, expected) in choices {
            let answers = json!({ question: answer });
            assert_eq!(firm_of(&app, "supplier-invoices", &file, answers), *expected);
        }
    }
}

#[test]
fn a_barcode_belongs_to_one_product() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let products = |rows: &str| run(&app, "products", &format!("SKU,Name,Unit,GTIN\n{rows}"), json!({}));
    assert_accepted(&products(&format!("KET-EU,Kettle EU,pcs,{GTIN}\n")), 1);
    let second = products(&format!("KET-UK,Kettle UK,pcs,0{GTIN}\n"));
    assert_eq!(
        problems(&second["refused"]),
        [format!("2 gtin import.gtin-taken 0{GTIN}")]
    );
    assert!(second["refused"][0]["reason"].as_str().unwrap().contains("KET-EU"));
    assert_accepted(&products(&format!("KET-EU,Travel kettle EU,pcs,{GTIN}\n")), 1);

    let problem = |products: &[(&str, &str)]| {
        let define = |(number, gtin): &(&str, &str)| {
            let body = json!({ "number": number, "name": { "en": "Kettle" }, "unit": "H87", "gtin": gtin });
            json!({ "kind": "supply-chain.product-defined.1", "body": body })
        };
        let payloads = Vec::from_iter(products.iter().map(define));
        call_ok(&app, json!({ "call": "review", "payloads": payloads }))["problems"][0]["code"].clone()
    };
    let free = "4006381333931";
    assert_eq!(problem(&[("KET-UK", GTIN)]), "product.gtin-taken");
    assert_eq!(problem(&[("A", free), ("B", free)]), "product.gtin-taken");
    assert_eq!(problem(&[("A", free)]), Value::Null);
}

#[test]
fn a_upc_without_its_leading_zero_is_told_from_a_wrong_check_digit() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "SKU,Name,Unit,UPC\nA,Kettle,pcs,36000291452\nB,Cup,pcs,036000291453\n";
    assert_eq!(
        problems(&run(&app, "products", file, json!({}))["refused"]),
        [
            "2 gtin import.gtin-zeros-lost 36000291452",
            "3 gtin supply-chain.gtin 036000291453"
        ]
    );
}

#[test]
fn two_imports_at_once_enter_each_supplier_and_invoice_once() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let row = |at: u32| format!("N-{at},2025-12-10,Works {} GmbH,EUR,100,2026-02-10\n", at % 4);
    let rows: String = (0..40).map(row).collect();
    let file = format!("Invoice number,Invoice date,Supplier,Currency,Amount,Due date\n{rows}");
    let previews = [(); 2].map(|()| look(&app, "supplier-invoices", &file, json!({})));
    let accepted = std::thread::scope(|scope| {
        let imports = previews
            .each_ref()
            .map(|preview| scope.spawn(|| import(&app, preview, json!([]))));
        imports.map(|import| import.join().unwrap()["report"]["accepted"].as_u64().unwrap())
    });
    assert_eq!(accepted.iter().sum::<u64>(), 40, "{accepted:?}");
    assert_eq!(partners(&app).len(), 4);
    let list = json!({ "call": "supplier-invoices", "unpaid": true, "text": "", "offset": 0, "limit": 1 });
    assert_eq!(call_ok(&app, list)["total"], 40);
}

#[test]
fn search_and_filters_find_what_keyboards_type() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let products = "SKU,Name,Unit\nBW-500,Flask,pcs\nSH-1,电热水壶（1.7升）,pcs\n";
    run(&app, "products", products, json!({}));
    let partners = "Number,Name,Country,Contact,VAT number\nC1,Müller & Søn GmbH,DE,,DE136695976\n\
        C3,宁波恒达进出口有限公司,CN,王小明,\nC4,深圳市华强（集团）有限公司,CN,,\nC5,Łódź Meble,PL,,\nC6,L’Atelier,FR,,\n";
    run(&app, "partners", partners, json!({}));
    // An order is found by its goods and its customer too, so it has its own.
    run(&app, "products", "SKU,Name,Unit\nCUP,Cup,pcs\n", json!({}));
    let orders = "Order No,Customer,SKU,Qty,Incoterm\nSO-2027-0001,Brink AB,CUP,1,EXW\n";
    run(&app, "orders", orders, json!({}));
    for (typed, table, number) in [
        ("so20270001", Some("orders"), "SO-2027-0001"),
        ("华强(集团)", Some("parties"), "C4"),
        ("水壶(1.7升)", Some("products"), "SH-1"),
        ("ＢＷ－５００", Some("products"), "BW-500"),
        ("bw500", Some("products"), "BW-500"),
        ("Lodz", Some("parties"), "C5"),
        ("mueller son", Some("parties"), "C1"),
        ("L'Atelier", Some("parties"), "C6"),
        ("DE 136 695 976", None, "C1"),
        ("王小明", None, "C3"),
    ] {
        let found = call_ok(&app, json!({ "call": "search", "text": typed, "limit": 10 }));
        assert_eq!(found["rows"][0]["number"], number, "{typed}");
        if let Some(table) = table {
            let list = json!({ "call": "list", "table": table, "text": typed, "chip": "all", "sort": "number",
                "descending": false, "offset": 0, "limit": 10 });
            assert_eq!(call_ok(&app, list)["rows"][0]["number"], number, "{typed}");
        }
    }
}

#[test]
fn a_partners_postcode_gets_its_zero_back_and_a_column_of_row_numbers_is_no_shift() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = ";Name;Straße;PLZ;Ort;Land\n0;Elbtal GmbH;Probeweg 4;1067;Dresden;DE\n1;Donau AG;Ring 1;1010;Wien;AT\n";
    let preview = look(&app, "partners", file, json!({}));
    let addresses = [0, 1].map(|row| preview["values"]["rows"][row]["values"]["address"]["value"].clone());
    assert_eq!(addresses, ["Probeweg 4, 01067 Dresden", "Ring 1, 1010 Wien"]);
    assert_eq!(preview["report"]["doubtful"], json!([]));
}

#[test]
fn a_shipment_takes_a_number_within_the_role_of_its_side() {
    let folder = TestFolder::new();
    let app = numbered_apart(&folder);
    let before = partners(&app);
    let report = run(
        &app,
        "shipments",
        "Shipment,Shipper,Consignee,From,To,Mode\nS-1,1,2,CNNBO,DEHAM,sea\n",
        json!({}),
    );
    assert_eq!((&report["accepted"], &report["doubtful"]), (&json!(1), &json!([])));
    assert_eq!(partners(&app), before);
    let page = call_ok(&app, json!({ "call": "open", "subject": own(&app, "shipment", "S-1") }));
    let name = |side: &str| page["names"][page["view"][side]["partner"].as_str().unwrap()]["name"]["en"].clone();
    assert_eq!(
        ["consignor", "consignee"].map(name),
        ["Ningbo Hengda Co. Ltd.", "Veenlaken BV"]
    );
}

#[test]
fn a_contact_without_a_name_is_exported_without_one_and_a_new_emoji_is_dropped() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "Name,Country,Phone\nElbtal \u{1fae9} Wohnen GmbH,DE,+49 351 5550101\n";
    let preview = look(&app, "partners", file, json!({}));
    let values = &preview["values"]["rows"][0]["values"];
    assert_eq!(values["name.en"]["value"], "Elbtal Wohnen GmbH");
    assert_eq!(
        [&values["contact"]["value"], &values["phone"]["value"]],
        [&Value::Null, &json!("+49 351 5550101")]
    );
    assert_eq!(note_values(&preview["report"], "import.emoji-dropped"), ["2"]);
}

#[test]
fn a_huge_cell_is_quoted_in_part() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = format!("SKU,Name,Unit\nA,Kettle,{}\n", "x".repeat(300_000));
    let report = look(&app, "products", &file, json!({}))["report"].take();
    assert_eq!(report["accepted"], 0);
    assert!(report["refused"].to_string().len() < 10_000);
}
