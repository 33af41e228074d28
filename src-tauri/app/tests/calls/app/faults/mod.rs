//! Tests a firm on its own whose computer fails it. The faults are real, so each test runs in a process of its own.

mod clock;
mod full_disk;

use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use crate::testing::{POLL_INTERVAL, TestFolder, app_with_firm, list_table, product_payload, sign};
use base::convert::encode_base64;
use ledger::{DAY_MILLIS, Time};
use node::{Clock as _, SystemClock};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Names the scratch folder of a child process.
const SCRATCH_VARIABLE: &str = "SEALROAD_TEST_SCRATCH";

/// Starts the calling test again through a shell `script`, which gets a scratch folder as `$0` and the test's command
/// as `$@`. Only that process runs `test`.
fn run_in_child(script: &str, test: impl FnOnce(&Path)) {
    if let Some(scratch) = std::env::var_os(SCRATCH_VARIABLE) {
        return test(&PathBuf::from(scratch));
    }
    let scratch = TestFolder::new();
    std::fs::create_dir_all(&scratch.0).unwrap();
    let output = Command::new("sh")
        .args(["-c", script])
        .args([&scratch.0, &std::env::current_exe().unwrap()])
        .args(["--exact", "--include-ignored", std::thread::current().name().unwrap()])
        .env(SCRATCH_VARIABLE, &scratch.0)
        .output()
        .unwrap();
    let printed = String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && printed.contains(" 1 passed"), "{printed}");
}

fn in_days(days: i64) -> Time {
    SystemClock.now().plus_millis(days * DAY_MILLIS)
}

/// A firm with the product A and the customer K1.
fn firm_in(scratch: &Path) -> Machine {
    let folder = TestFolder(scratch.join("firm"));
    let firm = Machine::new(app_with_firm(&folder), folder);
    sign(firm.app(), product_payload("A"));
    let profile = json!({ "name": { "en": "Rhine" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "K1", "profile": profile }),
        json!({}),
    );
    firm
}

/// Signs what a reviewing call prepares.
fn review_and_sign(firm: &Machine, call: Value) -> Result<Value, Value> {
    let review = firm.app().call(call)?;
    firm.app()
        .call(json!({ "call": "sign", "review": review["review"], "draft": null }))
}

/// Signs a sale or a quotation of 1,000 pieces at USD 10.
fn sell(firm: &Machine, purpose: &str, number: &str) -> String {
    let line =
        json!({ "product": { "known": firm.subject("product", "A") }, "quantity": pieces(1_000), "price": 100_000 });
    let input = json!({ "purpose": purpose, "number": number, "party": { "partner": firm.subject("partner", "K1") },
        "currency": "USD", "lines": [line], "terms": { "schedule": [{ "share": 10_000, "due": "net", "days": 3 }] },
        "until": (purpose == "quotation").then(|| in_days(2)),
        "delivery": { "incoterm": "CFR", "place": place("Hamburg", "DEHAM"), "by": in_days(6) } });
    review_and_sign(firm, json!({ "call": "order-review", "input": input })).unwrap();
    firm.subject("order", number)
}

/// Sells and invoices, and returns the invoice.
fn invoice_a_sale(firm: &Machine) -> Value {
    let order = sell(firm, "sale", "SO-1");
    let input = json!({ "about": order, "vat_treatment": "outside-scope" });
    review_and_sign(firm, json!({ "call": "billing-review", "input": input })).unwrap();
    invoice_sheet(firm)["subject"].take()
}

fn invoice_sheet(firm: &Machine) -> Value {
    firm.call(json!({ "call": "billing", "subject": firm.subject("order", "SO-1") }))["invoices"][0].take()
}

/// Previews a CSV file and returns the import's id.
fn preview(firm: &Machine, sheet: &str, file: &str) -> Value {
    let file = encode_base64(file.as_bytes());
    let mut preview =
        firm.call(json!({ "call": "import-preview", "name": "rows.csv", "file": file, "as": sheet, "mapping": null }));
    preview["import"].take()
}

/// Runs a previewed import and returns its last progress.
fn run_import(firm: &Machine, import: &Value) -> Value {
    let mut progress = firm.call(json!({ "call": "import-start", "import": import, "mapping": null, "mended": [] }));
    while progress["state"] == "running" {
        std::thread::park_timeout(POLL_INTERVAL);
        progress = firm.call(json!({ "call": "import-progress", "import": import }));
    }
    progress
}

fn session(firm: &Machine) -> Value {
    firm.call(json!({ "call": "session" }))
}

fn row_count(firm: &Machine, table: &str, chip: &str) -> u64 {
    list_table(firm.app(), table, chip)["total"].as_u64().unwrap()
}

fn assert_intact(firm: &Machine) {
    let report = firm.app().workspace().unwrap().node.fsck().unwrap();
    assert!(report.clean, "{:?}", report.faults);
}
