//! Tests orders in cartons and with customers' article numbers, from files and pasted.

use super::documents::{assert_accepted, look, own, problems, run};
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use serde_json::{Value, json};

/// Each is 200 cartons of 12 at 14.50. Only `LS-330` has a usual carton.
const LAYOUTS: [(&str, &str); 8] = [
    ("Item No.,Cartons,Price per carton,Amount", "LS-330,200,14.50,2900.00"),
    ("货号,箱数,每箱单价", "LS-330,200,14.50"),
    ("Artikel,Kartons,Stück/Karton,Kartonpreis", "LS-500,200,12,14.50"),
    ("SKU,Qty,Unit,Price", "LS-330,200,CTN,14.50"),
    ("SKU,Qty (ctns),Price", "LS-330,200,14.50"),
    ("SKU,Qty (pcs),Price/ctn", "LS-330,2400,14.50"),
    ("SKU,Cases,Unit price,Amount", "LS-330,200,14.50,2900"),
    ("SKU,Qty,CTNS,Price,Amount", "LS-500,2400,200,14.50,2900"),
];

fn firm(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    let products = "SKU,Name,Unit,Pcs/ctn\nLS-330,Lychees,pcs,12\nLS-500,Peaches,pcs,\n";
    run(&app, "products", products, json!({}));
    app
}

fn file(number: &str, headers: &str, cells: &str) -> String {
    format!("Order No,Customer,Incoterm,Currency,{headers}\n{number},Lux,EXW,USD,{cells}\n")
}

/// Imports an order and returns its line.
fn imported(app: &App, number: &str, headers: &str, cells: &str, answers: Value) -> Value {
    let report = run(
        app,
        "orders",
        &file(number, headers, cells),
        json!({ "answers": answers }),
    );
    assert_accepted(&report, 1);
    let sheet = call_ok(
        app,
        json!({ "call": "order-sheet", "order": own(app, "order", number) }),
    );
    sheet["calculation"]["lines"][0].clone()
}

fn pasted(app: &App, source: Value) -> Value {
    call_ok(app, json!({ "call": "order-lines", "source": source }))["lines"][0].clone()
}

fn assert_other_details_are_reported(app: &App) {
    let changed = file(
        "A0",
        "SKU,Customer item no.,Cartons,Pcs/ctn,Price/ctn",
        "LS-330,K-1,100,24,29",
    );
    let preview = look(app, "orders", &changed, json!({}));
    assert_eq!(preview["values"]["unchanged"], 0);
    assert_eq!(
        problems(&preview["report"]["doubtful"]),
        [
            "2 customer_article import.value-kept K-1",
            "2 per_carton import.value-kept 24"
        ]
    );
}

/// Each is 2,400 pieces at 1.25.
fn assert_units_are_read_alike(app: &App) {
    let layouts = [
        ("SKU,Qty,Price per 100 pcs", "LS-330,2400,125"),
        ("SKU,Qty,Price", "LS-330,2400 pcs,125/100"),
        ("Artikel,Menge,Preiseinheit,Preis", "LS-330,2400,1000,1250"),
        ("SKU,Qty,Unit,Price", "LS-330,200,doz,15"),
        ("货号,数量(万件),单价(美元/件)", "LS-330,0.24,1.25"),
        ("SKU,Cartons,Price,Amount", "LS-330,200,1.25,3000"),
    ];
    for (number, (headers, cells)) in layouts.into_iter().enumerate() {
        let line = pasted(app, json!({ "text": format!("{headers}\n{cells}").replace(',', "\t") }));
        assert_eq!([&line["quantity"], &line["price"]], ["2400", "1.25"], "{headers}");
        let line = imported(app, &format!("U{number}"), headers, cells, json!({}));
        assert_eq!(
            [&line["quantity"]["value"], &line["price"]],
            [2_400, 12_500],
            "{headers}"
        );
    }
}

#[test]
fn cartons_are_read_alike_from_files_and_pasted_lines() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    for (number, (headers, cells)) in LAYOUTS.into_iter().enumerate() {
        let line = pasted(
            &app,
            json!({ "text": format!("{headers}\n{cells}").replace(',', "\t") }),
        );
        assert_eq!([&line["quantity"], &line["amount"]], ["2400", "2900"], "{headers}");
        let packages = json!({ "kind": "carton", "count": "200", "content": "12", "price": "14.5", "amount": "" });
        assert_eq!(line["packages"], packages, "{headers}");

        let line = imported(&app, &format!("A{number}"), headers, cells, json!({}));
        let found = json!([line["quantity"]["value"], line["amount"], line["selling_unit"]["price"]]);
        assert_eq!(found, json!([2_400, 290_000, 145_000]), "{headers}");
    }
    assert_units_are_read_alike(&app);
    let again = look(&app, "orders", &file("A0", LAYOUTS[1].0, LAYOUTS[1].1), json!({}));
    assert_eq!(again["values"]["unchanged"], 1);
    assert_other_details_are_reported(&app);

    // A product sheet's carton price reaches an order without prices.
    run(
        &app,
        "products",
        "SKU,Name,Unit,Pcs/ctn,Price/ctn (USD)\nLS-800,Pears,pcs,12,14.50\n",
        json!({}),
    );
    let order = call_ok(&app, json!({ "call": "open", "subject": own(&app, "order", "A0") }));
    let terms = json!({ "price_list": "USD" });
    call_ok(
        &app,
        json!({ "call": "customer-terms-save", "customer": order["view"]["buyer"], "terms": terms }),
    );
    assert_eq!(
        imported(&app, "L", "SKU,Cartons", "LS-800,200", json!({}))["amount"],
        290_000
    );

    // Neither the carton nor what the price is for is known.
    let unclear = look(
        &app,
        "orders",
        &file("B", "SKU,Cartons,Price", "LS-500,200,1.20"),
        json!({}),
    );
    assert_eq!(unclear["report"]["refused"][0]["code"], "import.question-open");
    let answers = json!({ "unit-of-product:Cartons – LS-500": "6 pcs", "price-basis:Price – Lux": "per-unit" });
    assert_eq!(
        imported(&app, "B", "SKU,Cartons,Price", "LS-500,200,1.20", answers)["amount"],
        144_000
    );
}

#[test]
fn a_customers_article_number_finds_the_product_next_time() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    for (number, headers, cells) in [
        ("A", "SKU,Customer item no.,Qty,Price", "LS-330,K-77,5,2"),
        ("B", "客户货号,Qty,Price", "K-77,6,2"),
        ("C", "Item No.,Qty,Price", "K-77,7,2"),
        ("D", "SKU,Qty,Price", "LS-330,8,2"),
    ] {
        let line = imported(&app, number, headers, cells, json!({}));
        assert_eq!(line["product"], json!(own(&app, "product", "LS-330")), "{headers}");
        assert_eq!(line["customer_article"], "K-77", "{headers}");
    }
    let order = call_ok(&app, json!({ "call": "open", "subject": own(&app, "order", "A") }));
    let text = "Kundenartikelnummer\tMenge\nK-77\t5";
    let line = pasted(&app, json!({ "text": text, "customer": order["view"]["buyer"] }));
    assert_eq!(line["product"]["number"], "LS-330");
    assert_eq!(pasted(&app, json!({ "text": text }))["product"], Value::Null);

    let options = json!({ "answers": { "product:700101 (Lux)": "LS-500" } });
    assert_accepted(
        &run(&app, "orders", &file("E", "Item No.,Qty,Price", "700101,5,2"), options),
        1,
    );
    let line = pasted(
        &app,
        json!({ "text": "Item No.\tQty\n700101\t5", "customer": order["view"]["buyer"] }),
    );
    assert_eq!(
        [&line["product"]["number"], &line["customer_article"]],
        ["LS-500", "700101"]
    );
    let other = file("F", "Item No.,Qty,Price", "700101,5,2").replace("Lux", "Volt BV");
    assert_eq!(
        look(&app, "orders", &other, json!({}))["report"]["refused"][0]["code"],
        "import.product-unknown"
    );
}

#[test]
fn two_customers_in_one_file_may_mean_other_goods_by_one_number() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let products = |number: &str, headers: &str, cells: &str, answers: Value| {
        let first = file(
            &format!("{number}1"),
            &format!("{headers},Qty,Price"),
            &format!("{cells},5,2"),
        );
        let sheet = format!("{first}{number}2,Volt BV,EXW,USD,{cells},5,2\n");
        let options = json!({ "answers": answers });
        assert_accepted(&run(&app, "orders", &sheet, options), 2);
        [1, 2].map(|position| {
            let order = own(&app, "order", &format!("{number}{position}"));
            call_ok(&app, json!({ "call": "order-sheet", "order": order }))["calculation"]["lines"][0]["product"].take()
        })
    };
    let ours = ["LS-330", "LS-500"].map(|number| json!(own(&app, "product", number)));
    let answers = json!({ "product:700101 (Lux)": "LS-330", "product:700101 (Volt BV)": "LS-500" });
    assert_eq!(products("A", "Item No.", "700101", answers), ours);
    let answers = json!({ "product:Obst (K-5, Lux)": "LS-330", "product:Obst (K-5, Volt BV)": "LS-500" });
    assert_eq!(
        products("B", "Customer item no.,Description", "K-5,Obst", answers),
        ours
    );

    let answers = json!({ "product:K-77 (Lux)": "new-product", "product:K-77 (Volt BV)": "new-product" });
    let created = products("C", "Customer item no.", "K-77", answers);
    assert_eq!(created[0], json!(own(&app, "product", "K-77")));
    assert_ne!(created[0], created[1]);
    assert_eq!(products("D", "Customer item no.", "K-77", json!({})), created);
}
