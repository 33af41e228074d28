//! Tests the import of suppliers' open invoices.

use super::documents::{assert_accepted, assert_repeat_changes_nothing, look, own, problems, run, with_products};
use super::undo::{undo, undo_keeping};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

const OPEN_ITEMS: &str = "Rechnungsnr.;Datum;Lieferant;Betrag (EUR);Offen;Fällig am\n\
    R-1;13.01.2025;Weber GmbH;1.200,00;200,50;12.02.2025\n\
    G-1;14.01.2025;Weber GmbH;50,00-;50,00-;14.01.2025\n\
    ;;Summe Weber GmbH;1.150,00;150,50;\n\
    R-1;15.01.2025;Nordlicht AG;80,00;80,00;14.02.2025\n";

/// The number, total and open amount of each invoice, the newest first.
fn listed(app: &App) -> Value {
    let page = call_ok(
        app,
        json!({ "call": "payables", "unpaid": false, "text": "", "offset": 0, "limit": 9 }),
    );
    let rows = page["rows"].as_array().unwrap().iter();
    rows.map(|row| json!([row["number"], row["total"], row["open"]]))
        .collect()
}

#[test]
fn suppliers_invoices_are_imported_once_and_undone() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    assert_accepted(&run(&app, "invoices", OPEN_ITEMS, json!({})), 3);
    let all = json!([["R-1", 8_000, 8_000], ["G-1", -5_000, -5_000], ["R-1", 120_000, 20_050]]);
    assert_eq!(listed(&app), all);
    let planned = call_ok(&app, json!({ "call": "import-undo-preview", "import": 1 }));
    assert_eq!(planned["earlier_year"], 2025);
    assert_eq!(undo(&app, 1)["removed"], json!({ "invoice": 3, "partner": 2 }));
    assert_eq!(listed(&app), json!([]));

    assert_accepted(&run(&app, "supplier-invoices", OPEN_ITEMS, json!({})), 3);
    assert_repeat_changes_nothing(&app, "supplier-invoices", OPEN_ITEMS, &json!({}));
    let later = "Bill No.,Date,Name,Amount (EUR),Paid\nr 1,2025-01-15,Nordlicht AG,90,0\n\
        R-2,2025-02-01,Nordlicht AG,5,0\nR-2,2025-02-01,Nordlicht AG,5,0\nR-3,2025-02-01,Nordlicht AG,5,6\n";
    let refused = [
        "2 number import.stored-differs r 1",
        "3 number import.invoice-twice R-2",
        "4 number import.invoice-twice R-2",
        "5 paid import.balance-outside 6",
    ];
    assert_eq!(
        problems(&run(&app, "supplier-invoices", later, json!({}))["refused"]),
        refused
    );
    assert_eq!(listed(&app), all);

    let page = call_ok(
        &app,
        json!({ "call": "payables", "unpaid": true, "text": "G-1", "offset": 0, "limit": 1 }),
    );
    let refund = json!({ "call": "supplier-posting-add", "order": page["rows"][0]["subject"], "number": "G-1",
        "posting": { "kind": "refund", "day": "2025-03-01", "amount": 1_000 } });
    call_ok(&app, refund);
    let undone = undo_keeping(&app, 2, &["G-1", "Weber-GmbH-b19f7386"]);
    assert_eq!(undone["removed"], json!({ "invoice": 2, "partner": 1 }));
    assert_eq!(listed(&app), json!([["G-1", -5_000, -4_000]]));
    assert_equals_rebuilt(&app);
}

#[test]
fn debts_with_a_minus_sign_are_asked_about() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let ledger = "Invoice No.,Date,Vendor,Amount (EUR),Balance\nA,2025-01-03,Weber GmbH,-100,-40\n\
        B,2025-01-02,Weber GmbH,-20,-20\nC,2025-01-01,Weber GmbH,5,5\n";
    let report = look(&app, "invoices", ledger, json!({}))["report"].take();
    assert_eq!(report["accepted"], 0);
    let question = report["questions"][0]["id"].as_str().unwrap();
    assert_accepted(
        &run(&app, "invoices", ledger, json!({ "answers": { question: "invoices" } })),
        3,
    );
    assert_eq!(
        listed(&app),
        json!([["A", 10_000, 4_000], ["B", 2_000, 2_000], ["C", -500, -500]])
    );
}

#[test]
fn the_side_of_the_account_tells_a_credit_note() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let ledger =
        "Name;Belegfeld 1;Belegdatum;Betrag (EUR);S/H\nWeber;A;13.01.2025;100,00;H\nWeber;B;13.01.2025;10,00;S\n";
    for (kind, amounts) in [
        ("supplier-invoices", ["100.00", "-10.00"]),
        ("invoices", ["-100.00", "10.00"]),
    ] {
        let rows = look(&app, kind, ledger, json!({}))["values"]["rows"].take();
        assert_eq!(
            [0, 1].map(|row| rows[row]["values"]["amount"]["value"].clone()),
            amounts
        );
    }
}

#[test]
fn rows_that_would_count_twice_or_get_lost_are_refused() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let purchases = "PO No.,Supplier,Item No.,Qty,Unit Price (USD)\nP1,Fox Ltd,L-2,9,10\nP2,Fox Ltd,L-2,9,10\n";
    assert_accepted(&run(&app, "orders", purchases, json!({})), 2);
    let import = |rows: &str| {
        let text = format!("Invoice No.,Date,Supplier,Amount (USD),Order\n{rows}");
        run(&app, "supplier-invoices", &text, json!({}))
    };
    assert_accepted(&import("A,2024-01-05,Fox Ltd,50,P1\nB,2024-01-06,Fox Ltd,5,\n"), 2);
    let credit = json!({ "call": "supplier-posting-add", "order": own(&app, "order", "P1"), "number": "A",
        "posting": { "kind": "credit-note", "day": "2024-02-01", "amount": 100, "reference": "G1" } });
    call_ok(&app, credit);
    let rows = "G1,2024-02-01,Fox Ltd,-1,\nA,2024-01-05,Fox Ltd,50,P2\nB,2025-01-06,Fox Ltd,5,\n\
        X1,2025-01-07,Fox Ltd,30,\nX1-R2,2025-01-08,Fox Ltd,35,\n";
    let refused = [
        "2 number import.credit-entered G1",
        "3 number import.invoice-elsewhere A",
        "4 number import.number-reused B",
        "5 number import.invoice-superseded X1",
    ];
    assert_eq!(problems(&import(rows)["refused"]), refused);
    assert_eq!(
        listed(&app),
        json!([["X1-R2", 3_500, 3_500], ["B", 500, 500], ["A", 5_000, 4_900]])
    );
}

#[test]
fn our_export_of_suppliers_invoices_is_read_back() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    assert_accepted(&run(&app, "invoices", OPEN_ITEMS, json!({})), 3);
    let overpaid = "Invoice No.,Date,Supplier,Amount (EUR),Paid,Balance\nR-9,2025-02-01,Weber GmbH,100,120,-20\n";
    assert_accepted(&run(&app, "supplier-invoices", overpaid, json!({})), 1);
    assert_eq!(listed(&app)[0], json!(["R-9", 10_000, -2_000]));
    let other_folder = TestFolder::new();
    let other = app_with_firm(&other_folder);
    for (language, new_rows) in [("de", 4), ("en", 0), ("zh", 0)] {
        let export =
            json!({ "call": "payables-export", "unpaid": false, "text": "", "format": "csv", "language": language });
        let bytes = STANDARD
            .decode(call_ok(&app, export)["content"].as_str().unwrap())
            .unwrap();
        let text = String::from_utf8(bytes).unwrap();
        assert_accepted(&look(&app, "supplier-invoices", &text, json!({}))["report"], 0);
        assert_accepted(&run(&other, "supplier-invoices", &text, json!({})), new_rows);
        assert_eq!(listed(&other), listed(&app));
    }
}
