//! Benchmarks how soon imports that exceed a limit are refused.

use super::app_calls::{PASSPHRASE, call, open, sign};
use super::measure::round_to_thousandths;
use super::network::bench_error;
use super::solo::scratch_path;
use app::{App, UserError};
use base::convert::encode_base64;
use chrono::{DateTime, TimeDelta};
use serde_json::{Map, Value, json};
use std::path::Path;
use std::time::Instant;

/// A table that exceeds one limit.
struct Case {
    name: &'static str,
    /// The kind of import, or `sanctions` or `logger`.
    kind: &'static str,
    header: &'static str,
    /// `{}` stands for the row's number, and `{time}` for as many minutes after a fixed time.
    row: &'static str,
    rows: usize,
    /// The code with which it must be refused.
    code: &'static str,
}

const CASES: [Case; 8] = [
    Case {
        name: "statuses",
        kind: "events",
        header: "Container,Status,Date,Place",
        row: "MSKU{},Departed,2025-12-20 10:00,Ningbo",
        rows: 50_002,
        code: "status.too-many",
    },
    Case {
        name: "milestones",
        kind: "events",
        header: "Container,ATD,ATA,Gate out",
        row: "MSKU{},2025-12-01,2025-12-20,2025-12-22",
        rows: 17_000,
        code: "status.too-many",
    },
    Case {
        name: "shop_order",
        kind: "shop-orders",
        header: "Name,Financial Status,Fulfillment Status,Currency,Created at,Lineitem quantity,Lineitem name,\
            Lineitem price,Lineitem sku,Shipping Country,Shipping Name,Shipping Address1,Shipping City,Shipping Zip,\
            Shipping,Total",
        row: "#1001,paid,unfulfilled,EUR,2025-12-20,1,Cup,2.00,S{},DE,Anna Weber,Weg 1,Berlin,10115,0.00,10000.00",
        rows: 5_000,
        code: "shared.list-length",
    },
    Case {
        name: "order",
        kind: "orders",
        header: "Order number,Customer,Product,Quantity",
        row: "SO-1,Weber GmbH,S{},1",
        rows: 5_000,
        code: "shared.list-length",
    },
    Case {
        name: "contacts",
        kind: "partners",
        header: "Name,Country,Contact",
        row: "Weber GmbH,DE,Anna {}",
        rows: 5_000,
        code: "shared.list-length",
    },
    Case {
        name: "rows",
        kind: "products",
        header: "Number,Name,Unit",
        row: "S{},Cup {},pcs",
        rows: 200_002,
        code: "import.too-long",
    },
    Case {
        name: "sanctions",
        kind: "sanctions",
        header: "Name,Aliases",
        row: "Firm {},Trading {};Export {};Shipping {}",
        rows: 80_000,
        code: "sanctions.too-many",
    },
    Case {
        name: "logger",
        kind: "logger",
        header: "Time,Temperature 1,Temperature 2,Temperature 3",
        row: "{time},4.5,4.7,5.1",
        rows: 60_000,
        code: "temperature.too-many",
    },
];

impl Case {
    fn to_csv(&self) -> String {
        let mut lines = vec![self.header.to_owned()];
        let mut time = DateTime::from_timestamp_nanos(0).naive_utc() + TimeDelta::days(20_000);
        for number in 0..self.rows {
            time += TimeDelta::minutes(1);
            let row = self.row.replace("{}", &format!("{number:07}"));
            lines.push(row.replace("{time}", &time.to_string()));
        }
        lines.join("\n")
    }

    fn request(&self, app: &App, file: &[u8]) -> Result<Value, UserError> {
        let content = encode_base64(file);
        Ok(match self.kind {
            "sanctions" => json!({ "call": "sanctions-import", "file": self.name, "content": content }),
            "logger" => {
                let shipment = format!("shipment:{}:S1", app.workspace()?.party());
                let file = json!({ "name": self.name, "content": content });
                json!({ "call": "temperature-preview", "input": { "subject": shipment, "file": file } })
            }
            kind => {
                json!({ "call": "import-preview", "name": self.name, "file": content, "as": kind, "mapping": null })
            }
        })
    }

    fn seconds_to_refuse(&self, app: &App, file: &[u8]) -> Result<f64, UserError> {
        let request = self.request(app, file)?;
        let start = Instant::now();
        let reply = app.call(request);
        let seconds = start.elapsed().as_secs_f64();
        let refusal = match &reply {
            Ok(preview) => &preview["report"]["refused"][0],
            Err(error) => error,
        };
        if refusal["code"] != self.code {
            return Err(bench_error(format!("{}: {refusal}", self.name)));
        }
        Ok(round_to_thousandths(seconds))
    }
}

fn to_xlsx(csv: &str) -> Result<Vec<u8>, UserError> {
    let mut book = rust_xlsxwriter::Workbook::new();
    let sheet = book.add_worksheet();
    for (row, line) in (0_u32..).zip(csv.lines()) {
        sheet.write_row(row, 0, line.split(',')).map_err(bench_error)?;
    }
    book.save_to_buffer().map_err(bench_error)
}

/// `bench oversized`: previews each table as CSV and as XLSX.
pub fn run() -> Result<Value, UserError> {
    let path = scratch_path("oversized")?;
    let outcome = measure(&path);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

/// The shipment that the logger travels with.
fn plan_shipment(app: &App, profile: &Value) -> Result<(), UserError> {
    let us = app.workspace()?.party();
    let partner = json!({ "number": "P1", "profile": profile });
    let shipment = json!({ "number": "S1", "consignor": { "party": us.to_string() },
        "consignee": { "partner": format!("partner:{us}:P1") }, "cargo": { "description": "Garlic", "packages": 9 },
        "legs": [{ "from": { "name": "Xi'an" }, "to": { "name": "Duisburg" }, "mode": "rail" }] });
    for (kind, body) in [
        ("parties.partner-named.1", partner),
        ("logistics.shipment-planned.1", shipment),
    ] {
        sign(app, &[json!({ "kind": kind, "body": body })])?;
    }
    Ok(())
}

fn measure(path: &Path) -> Result<Value, UserError> {
    let app = open(path)?;
    let profile = json!({ "name": { "en": "Bench" }, "country": "CN", "identifiers": [], "roles": ["exporter"] });
    call(
        &app,
        json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE }),
    )?;
    plan_shipment(&app, &profile)?;
    let mut report = Map::new();
    let mut slowest_s = 0.0_f64;
    for case in &CASES {
        let csv = case.to_csv();
        let csv_s = case.seconds_to_refuse(&app, csv.as_bytes())?;
        let xlsx_s = case.seconds_to_refuse(&app, &to_xlsx(&csv)?)?;
        slowest_s = slowest_s.max(csv_s).max(xlsx_s);
        report.insert(case.name.to_owned(), json!({ "csv_s": csv_s, "xlsx_s": xlsx_s }));
    }
    report.insert("slowest_s".to_owned(), json!(slowest_s));
    Ok(Value::Object(report))
}
