//! Tests lists of invoices as accounting programs write them, and columns that only their values explain.

use super::clerk::{completed_preview, own_questions};
use super::documents::{
    assert_accepted, assert_repeat_changes_nothing, look, note_values, problems, run, with_products,
};
use super::file_types::preview_request;
use crate::testing::{TestFolder, app_with_firm};
use app::App;
use rust_xlsxwriter::Workbook;
use serde_json::{Value, json};

/// The number, currency and open amount of each new invoice.
fn open_amounts(preview: &Value) -> String {
    let describe = |row: &Value| {
        let cells =
            ["number", "currency", "balance"].map(|field| row["values"][field]["value"].as_str().unwrap_or("?"));
        cells.join(" ")
    };
    let rows = preview["values"]["rows"].as_array().unwrap();
    Vec::from_iter(rows.iter().map(describe)).join(", ")
}

/// The preview after the sheet's only question got this answer. With an empty answer it must raise none.
fn answered(app: &App, kind: &str, sheet: &str, answer: &str) -> Value {
    let mut preview = look(app, kind, sheet, json!({ "confirm": true }));
    let questions = own_questions(&preview["report"]);
    assert_eq!(
        questions.len(),
        usize::from(!answer.is_empty()),
        "{sheet}\n{questions:?}"
    );
    if let Some(question) = questions.first() {
        assert_ne!(preview["report"]["refused"], json!([]), "{sheet}");
        let id = question["id"].as_str().unwrap();
        preview = look(app, kind, sheet, json!({ "confirm": true, "answers": { id: answer } }));
    }
    assert_eq!(preview["report"]["refused"], json!([]), "{sheet}");
    preview
}

/// Each case has further headers and rows, an answer, and the open amounts. `@` stands for a date, firm and currency.
fn assert_cases(cases: &[(&str, &str, &str)]) {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for (kind, firm) in [("invoices", "Customer"), ("supplier-invoices", "Supplier")] {
        for (rest, answer, expected) in cases {
            let rest = rest.replace('@', "2025-03-03,Weber GmbH,EUR");
            let sheet = format!("Invoice No,Invoice date,{firm},Currency,{rest}\n");
            assert_eq!(
                open_amounts(&answered(&app, kind, &sheet, answer)),
                *expected,
                "{sheet}"
            );
        }
    }
}

#[test]
fn exports_of_accounting_programs_give_the_right_debts() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let fixtures = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/fixtures/import/invoices");
    for (name, expected) in [
        ("blank-continuation", "A-341 EUR 1090.00, A-342 EUR 425.00"),
        ("date-paid", "A-351 EUR 0.00, A-352 EUR 425.00"),
        ("dr-cr", "4101 EUR 1190.00, 4107 EUR -238.00"),
        (
            "erpnext-receivable",
            "ACC-SINV-2026-00031 EUR 650.00, ACC-PAY-2026-00012 EUR -300.00, ACC-SINV-2026-00035 EUR 400.00",
        ),
        ("foreign-amount", "1051 EUR 1000.00"),
        ("instalments", "A-320 EUR 1000.00"),
        ("odoo", "INV/2026/00041 EUR 1000.00, INV/2026/00042 USD 500.00"),
        ("row-per-line", "A-311 EUR 790.00, A-312 EUR 425.00"),
        (
            "running-balance",
            "A-331 EUR 1000.00, A-332 EUR 500.00, A-333 EUR 250.00",
        ),
        ("zh-kingdee", "AR00000071 USD 1090.00, AR00000072 USD 425.00"),
    ] {
        let sheet = std::fs::read_to_string(format!("{fixtures}/i-{name}.csv")).unwrap();
        let answer = if name == "instalments" { "whole" } else { "" };
        assert_eq!(open_amounts(&answered(&app, "invoices", &sheet, answer)), expected);
        let options = json!({ "confirm": true, "answers": { "instalments:all": "whole" } });
        let report = run(&app, "invoices", &sheet, options);
        let notes = note_values(&report, "import.first-due-date");
        assert_eq!(notes.len(), usize::from(name == "instalments"), "{name}");
        assert_repeat_changes_nothing(&app, "invoices", &sheet, &json!({}));
    }
}

#[test]
fn columns_are_tested_against_their_rows_whatever_their_headers() {
    assert_cases(&[
        (
            "金额(本位币),金额(原币),已收款(原币)\nA,@,780,100,30",
            "",
            "A EUR 70.00",
        ),
        (
            "Amount,Zq\nA,@,100,2025-03-20\nB,@,40,",
            "paid_on",
            "A EUR 0.00, B EUR 40.00",
        ),
        ("Amount,Zq\nA,@,100,是\nB,@,40,否", "paid_on", "A EUR 0.00, B EUR 40.00"),
        ("Amount,Paid\nA,@,100,1\nB,@,40,0", "", "A EUR 0.00, B EUR 40.00"),
        (
            "Amount,Zq\nA,@,100,bezahlt\nB,@,40,offen",
            "status",
            "A EUR 0.00, B EUR 40.00",
        ),
        (
            "Amount,Zq\nA,@,100,+\nB,@,40,-",
            "debit_credit",
            "A EUR 100.00, B EUR -40.00",
        ),
        (
            "Amount,Zq\nA,@,100,Rechnung\nB,@,40,Gutschrift",
            "document_type",
            "A EUR 100.00, B EUR -40.00",
        ),
        (
            "Amount,Zq\nA,@,100.00,35.00\nB,@,40.00,",
            "paid",
            "A EUR 65.00, B EUR 40.00",
        ),
        (
            "Amount,Balance,Zq,Zr\nA,@,780,390,7.8,100",
            "foreign_amount",
            "A EUR 50.00",
        ),
        (
            "Amount,Zq\nA,@,780.00,100.00\nB,@,316.00,40.00",
            "foreign_amount",
            "A EUR 100.00, B EUR 40.00",
        ),
        (
            "Amount,Balance\nB,@,40,140\nA,@,100,100",
            "",
            "B EUR 40.00, A EUR 100.00",
        ),
        (
            "Zq,Zr,Saldo\nA,@,100,,100\nB,@,,30,70\nC,@,5,,75",
            "",
            "A EUR 100.00, B EUR -30.00, C EUR 5.00",
        ),
        ("Amount,Balance\nA,@,100,100\nB,@,100,0", "", "A EUR 100.00, B EUR 0.00"),
    ]);
}

#[test]
fn the_rows_of_one_invoice_count_once_each() {
    assert_cases(&[
        (
            "Item,Amount\nA,@,Lamp,60\nA,@,Shade,40\nA,,,,Rebate,-5",
            "",
            "A EUR 95.00",
        ),
        ("Item,Amount\nA,@,Lamp,60\nA,@,Shade,60", "once", "A EUR 60.00"),
        ("Item,Amount\nA,@,Lamp,60\nA,@,Shade,60", "sum", "A EUR 120.00"),
        (
            "Item,Amount\nA,@,Lamp,6\nA,@,Shade,6\nB,@,Lamp,1\nB,@,Shade,2",
            "",
            "A EUR 12.00, B EUR 3.00",
        ),
        (
            "Item,Amount\nA,@,Lamp,60\nA,@,Shade,40\nA,@,Shade,40",
            "once",
            "A EUR 100.00",
        ),
        ("Zq,Amount\nA,@,60.00,119.00\nA,@,40.00,119.00", "", "A EUR 119.00"),
        (
            "Amount,Type\nA,@,60,Invoice\nA,2025-04-01,Weber GmbH,EUR,25,Payment\nA,@,25,Payment",
            "",
            "A EUR 10.00",
        ),
        (
            "Amount,Balance,Type\nA,@,25,25,Payment\nA,@,60,60,Invoice",
            "",
            "A EUR 35.00",
        ),
        (
            "Open amount,Type\nA,@,60,Invoice\nA,@,25,Credit note",
            "",
            "A EUR 35.00",
        ),
        ("Amount,Paid,Balance\nA,@,60,,\nA,@,,25,35", "", "A EUR 35.00"),
        ("Amount,Balance\nA,@,60,70\nA,@,40,70", "", "A EUR 70.00"),
        ("Amount\nA,@,60\n,,,,40\nB,@,7", "line", "A EUR 100.00, B EUR 7.00"),
        (
            "Due date,Amount,Status\nA,@,2025-04-01,30,Paid\nA,@,2025-05-01,70,Open",
            "",
            "A EUR 70.00",
        ),
        (
            "Due date,Amount,Balance\nA,@,2025-04-01,100,50\nA,@,2025-05-01,100,50",
            "whole",
            "A EUR 100.00",
        ),
    ]);
}

#[test]
fn a_remembered_mapping_is_checked_against_each_file() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let sheet = |rows: &str| format!("Invoice No,Date,Customer,Amount (EUR),Balance\n{rows}\n");
    assert_accepted(&run(&app, "invoices", &sheet("A,2025-03-03,Weber,5,5"), json!({})), 1);
    let running = sheet("B,2025-03-04,Weber,10,15\nC,2025-03-05,Weber,20,35");
    assert_eq!(
        open_amounts(&answered(&app, "invoices", &running, "running")),
        "B EUR 10.00, C EUR 20.00"
    );

    let paid_since = "Invoice No,Date,Customer,Amount (EUR),Paid\nA,2025-03-03,Weber,5,2\n";
    let warned = problems(&look(&app, "invoices", paid_since, json!({}))["report"]["doubtful"]);
    assert_eq!(warned, ["2 balance import.value-kept EUR 3.00"]);

    let unknown = sheet("E,2025-03-04,Weber,n/a,\nE,2025-03-04,Weber,20,20");
    let refused = problems(&look(&app, "invoices", &unknown, json!({}))["report"]["refused"]);
    assert_eq!(refused[0], "2 amount import.bad-number n/a");

    let reused = sheet("D,2025-03-04,Weber,10,10\nD,2025-03-04,Meier,20,20");
    assert_eq!(
        problems(&look(&app, "invoices", &reused, json!({}))["report"]["refused"]),
        ["2 number import.invoice-twice D", "3 number import.invoice-twice D"]
    );
}

#[test]
fn our_partners_and_products_show_their_columns() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(&app, "partners", "Name,Country\nWeber,DE\n", json!({}));
    let sheet = "Order No,Zq,Zr,Qty,Unit price,Zs\nO-1,Weber,L-2,5,2.50,EUR\nO-1,Weber,007,1,3.00,EUR\n";
    let unconfirmed = look(&app, "orders", sheet, json!({}));
    assert_eq!(unconfirmed["report"]["tally"], json!({ "waiting": 2 }));
    let preview = answered(&app, "orders", sheet, "");
    let fields = ["Zq", "Zr", "Zs"].map(|header| preview["mapping"]["columns"][header].clone());
    assert_eq!(fields, ["customer", "product", "currency"]);
}

#[test]
fn a_line_below_a_hidden_row_stays_with_its_own_invoice() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let rows = [
        ["Invoice No", "Invoice date", "Customer", "Item", "Amount (EUR)"],
        ["A", "2025-03-03", "Weber GmbH", "Lamp", "60"],
        ["", "", "", "Bulb", "5"],
        ["", "", "", "Shade", "40"],
        ["B", "2025-03-04", "Weber GmbH", "Lamp", "30"],
        ["", "", "", "Cable", "7"],
    ];
    let mut book = Workbook::new();
    let sheet = book.add_worksheet().write_row_matrix(0, 0, rows).unwrap();
    sheet.set_row_hidden(2).unwrap().set_row_hidden(4).unwrap();
    let preview = completed_preview(&app, preview_request(&book.save_to_buffer().unwrap(), &json!({})));
    assert_eq!(open_amounts(&preview), "A EUR 100.00");
    assert_eq!(
        problems(&preview["report"]["refused"])[0],
        "6 number import.head-left-out B"
    );
}

#[test]
fn a_row_that_equals_the_sum_above_may_be_a_line() {
    assert_cases(&[
        ("Amount\nA,@,60\n,,,,60\nB,@,7", "line", "A EUR 120.00, B EUR 7.00"),
        ("Amount\nA,@,60\n,,,,60\nB,@,7", "total", "A EUR 60.00, B EUR 7.00"),
        (
            "Amount\nA,@,20\nA,@,40\n,,,,60\nB,@,7",
            "line",
            "A EUR 120.00, B EUR 7.00",
        ),
        ("Amount\nA,@,60\n,,,,60", "line", "A EUR 120.00"),
        ("Item,Amount\nA,@,Lamp,60\n,,,,Lamp,60", "line", "A EUR 120.00"),
        ("Item,Amount\nA,@,Lamp,60\n,,,,Shade,60", "line", "A EUR 120.00"),
        ("Item,Amount\nA,@,Lamp,60\n,,,,Kontostand,60", "total", "A EUR 60.00"),
        (
            "Item,Amount\nA,@,Lamp,6\nB,@,Lamp,7\n,,,,Kontostand,13",
            "",
            "A EUR 6.00, B EUR 7.00",
        ),
        ("Item,Amount\nA,@,Lamp,6\n,,,,Shade,6\n,,,,Bulb,1", "", "A EUR 13.00"),
        ("Amount\nA,@,60\n,,,,60\nB,@,7\n,,,,7", "", "A EUR 60.00, B EUR 7.00"),
        ("Amount\nA,@,60\nB,@,7\n,,,,67", "", "A EUR 60.00, B EUR 7.00"),
    ]);
}

#[test]
fn a_priced_line_without_an_amount_is_not_taken_for_free() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let preview = |first: &str, second: &str| {
        let sheet = format!(
            "Invoice No,Date,Customer,Qty,Unit price,Amount (EUR)\n\
             A,2025-03-03,Weber,10,5,{first}\nA,2025-03-03,Weber,4,8,{second}\n"
        );
        look(&app, "invoices", &sheet, json!({}))
    };
    for (first, second, row) in [("50", "", 3), ("45", "", 3), ("", "32", 2)] {
        let refused = problems(&preview(first, second)["report"]["refused"]).join("; ");
        assert!(
            refused.contains(&format!("{row} amount import.line-amount-empty")),
            "{refused}"
        );
    }
    assert_eq!(open_amounts(&preview("50", "0")), "A EUR 50.00");
    assert_eq!(open_amounts(&preview("82", "")), "A EUR 82.00");
}
