//! Tests the import of open invoices, and finding and merging the duplicate customers that it may bring.

use super::documents::{assert_accepted, look, note_values, own, problems, run};
use super::preview::import_with;
use super::undo::{active, sign_review, undo};
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use formats::firm_names::FirmName;
use serde_json::{Value, json};
use trade::billing::query::read_invoice;
use workspace::query::names;

/// Its dates, total and open amount, and its customer's subject.
fn invoice(app: &App, number: &str) -> (String, String) {
    let workspace = app.workspace().unwrap();
    let sheet = read_invoice(&workspace.pending(), &own(app, "invoice", number)).unwrap();
    let balance = sheet.balance.unwrap();
    let text = format!(
        "{} {} {} {} {}",
        sheet.day, sheet.due, balance.currency, balance.total, balance.open
    );
    (text, names::id_of(&sheet.buyer))
}

fn owed(app: &App, customer: &str) -> Value {
    call_ok(app, json!({ "call": "customer-account", "subject": customer }))["balances"][0]["open"].take()
}

#[test]
fn open_invoices_are_imported_once_and_again_after_undoing() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = include_bytes!("../../../../../../tests/fixtures/import/values/open-invoices.xlsx");
    assert_accepted(&import_with(&app, file, json!({}))["report"], 2);
    assert_eq!(invoice(&app, "HT26-088").0, "2026-10-12 2026-11-11 USD 2631500 1842050");
    let german = "Rechnungsnr.;Datum;Kunde;Betrag (EUR);Offen;Fällig am\n\
        R-1;13.01.2025;Weber GmbH;1.200,00;200,50;12.02.2025\nG-1;14.01.2025;Weber GmbH;50,00-;50,00-;\n\
        R-2;15.01.2025;Weber GmbH;10,00;-;\n;;Summe Weber GmbH;1.160,00;150,50;\n";
    for rows in [3, 0] {
        let report = run(&app, "invoices", german, json!({}));
        assert_accepted(&report, rows);
        assert_eq!(report["doubtful"], json!([]));
    }
    assert_eq!(owed(&app, &invoice(&app, "R-1").1), 15050);
    let planned = call_ok(&app, json!({ "call": "import-undo-preview", "import": 2 }));
    assert_eq!(planned["earlier_year"], 2025);
    assert_eq!(undo(&app, 2)["removed"], json!({ "invoice": 3, "partner": 1 }));
    assert_eq!(active(&app, "invoices"), ["HT26-088", "HT26-091"]);

    let english = "Invoice No.,Invoice date,Customer,Amount,Paid,Balance,Status\n\
        R-1,2025-02-01,Fox Ltd,\"$1,000.00\",400,,\nG-1,2025-02-01,Fox Ltd,($20.00),,,\nR-2,2025-02-01,Fox Ltd,$5,,,Paid\n\
        A,2025-02-01,Fox Ltd,$5,1,3,\nB,2025-02-01,Fox Ltd,$5,6,,\nC,2025-02-01,Fox Ltd,$5,,,Partly paid\n\
        HT26-091,2025-02-01,Fox Ltd,$5,,,\nD,2025-02-01,Fox Ltd,$5,,,Cancelled\n";
    let refused = [
        "5 balance import.balance-differs 3",
        "6 paid import.balance-outside 6",
        "7 balance import.balance-needed ",
        "8 number import.stored-differs HT26-091",
    ];
    assert_eq!(problems(&run(&app, "invoices", english, json!({}))["refused"]), refused);
    let (text, customer) = invoice(&app, "R-1");
    assert_eq!(text, "2025-02-01 2025-02-01 USD 100000 60000");
    assert_eq!(owed(&app, &customer), 58000);

    let overpaid = "Invoice number,Invoice date,Customer,Currency,Amount,Credited or written off,Paid,Balance\n\
        E,2025-02-01,Fox Ltd,USD,100,0,120,-20\nF,2025-02-01,Fox Ltd,USD,50,50,50,-50\n";
    for rows in [2, 0] {
        assert_accepted(&run(&app, "invoices", overpaid, json!({})), rows);
    }
    assert_eq!(invoice(&app, "E").0, "2025-02-01 2025-02-01 USD 10000 -2000");
    assert_eq!(owed(&app, &customer), 51000);

    let one_figure = "Invoice number,Invoice date,Customer,Currency,Amount,Paid,Balance\n\
        71,2025-02-01,Fox Ltd,USD,100,120,\n72,2025-02-01,Fox Ltd,USD,100,,-30\n";
    let answers = json!({ "answers": { "overpaid:71": "yes", "overpaid:72": "yes" } });
    assert_accepted(&run(&app, "invoices", one_figure, answers), 2);
    assert_eq!(owed(&app, &customer), 46000);

    let rates = "Invoice No,Invoice date,Customer,Currency,Due date,Open amount\n\
        T,2025-02-01,Fox Ltd,USD,2025-03-01,300\nT,2025-02-01,Fox Ltd,USD,2025-06-01,700\n";
    let apart = json!({ "answers": { "instalments:all": "apart" } });
    assert_accepted(&run(&app, "invoices", rates, apart.clone()), 1);
    assert_accepted(&run(&app, "invoices", &format!("{rates}\n"), json!({})), 0);
    assert_eq!(invoice(&app, "T").0, "2025-02-01 2025-03-01 USD 30000 30000");
    assert_eq!(
        invoice(&app, "T (2025-06-01)").0,
        "2025-02-01 2025-06-01 USD 70000 70000"
    );
    let bills = rates.replace("Customer", "Supplier");
    assert_accepted(&run(&app, "supplier-invoices", &bills, apart), 1);
    assert_accepted(&run(&app, "supplier-invoices", &format!("{bills}\n"), json!({})), 0);
    let later = json!({ "call": "payables", "unpaid": true, "text": "T (2025-06-01)", "offset": 0, "limit": 1 });
    assert_eq!(call_ok(&app, later)["rows"][0]["open"], 70000);
    assert_equals_rebuilt(&app);
}

#[test]
fn a_duplicate_is_named_merged_and_separated() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let sheet =
        |number: u8, name: &str| format!("Invoice,Date,Customer,Amount\nR-{number},2025-02-01,{name},${number}\n");
    run(&app, "invoices", &sheet(1, "Müller Licht GmbH"), json!({}));
    let report = run(&app, "invoices", &sheet(2, "Mueller Licht"), json!({}));
    assert_eq!(
        note_values(&report, "import.similar-partners"),
        ["Mueller Licht ≈ Müller Licht GmbH"]
    );
    let [survivor, duplicate] = ["R-1", "R-2"].map(|number| invoice(&app, number).1);
    let similar =
        json!({ "call": "similar-partners", "name": { "de": "Müler Licht" }, "identifiers": [], "except": survivor });
    assert_eq!(call_ok(&app, similar.clone())[0]["row"]["subject"], duplicate);

    let merge = json!({ "kind": "parties.partner-merged.1", "body": { "partner": duplicate, "into": survivor } });
    let merge = sign_review(&app, json!({ "call": "review", "payloads": [merge] }));
    assert_eq!(call_ok(&app, similar), json!([]));
    assert_eq!(active(&app, "parties").len(), 2);
    let shown = || {
        names::row(&app.workspace().unwrap(), &own(&app, "invoice", "R-2"))
            .unwrap()
            .other
            .unwrap()
            .en
            .unwrap()
    };
    assert_eq!(shown(), "Müller Licht GmbH");
    assert_accepted(
        &look(&app, "invoices", &sheet(2, "Müller Licht GmbH"), json!({}))["report"],
        0,
    );
    run(&app, "invoices", &sheet(4, "Mueller Licht"), json!({}));
    assert_eq!(owed(&app, &survivor), 700);
    assert_equals_rebuilt(&app);

    sign_review(&app, json!({ "call": "review-void", "record": merge }));
    assert_eq!([owed(&app, &survivor), owed(&app, &duplicate)], [500, 200]);
    assert_eq!(shown(), "Mueller Licht");
}

#[test]
fn similar_names_share_a_key() {
    for (first, second, is_similar) in [
        ("Oostveen Huishoud B.V.", "OOSTVEEN HUISHOUD BV", true),
        ("Brellmann GmbH & Co. KG", "Brellmann Küchenwelt", true),
        ("Nordlicht", "Norldicht", true),
        ("Nordlicht", "Nordlichte", true),
        ("宁波市华泰灯具有限公司", "宁波华泰灯具", true),
        ("Ningbo Lamps", "Ningbo Cables", false),
        ("Branch 12", "Branch 13", false),
        ("ABB AG", "ABC AG", false),
    ] {
        for [typed, stored] in [[first, second], [second, first]].map(|pair| pair.map(FirmName::new)) {
            let is_found = typed.search_keys().iter().any(|key| stored.index_keys().contains(key));
            assert_eq!(is_found && typed.resembles(&stored), is_similar, "{first}");
        }
    }
}
