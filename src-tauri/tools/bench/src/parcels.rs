//! Benchmarks a web shop's days through the calls of the UI. Each day has a process of its own, so that the peak of
//! memory is its own.

pub(super) mod sheets;

use super::BenchArgs;
use super::app_calls::{PASSPHRASE, call, open};
use super::measure::{cpu_ms, file_size, in_own_process, peak_resident_bytes, round_to_thousandths};
use super::network::bench_error;
use super::solo::scratch_path;
use app::{App, UserError};
use base::convert::encode_base64;
use serde_json::{Value, json};
use sheets::Day;
use std::path::Path;
use std::time::{Duration, Instant};

type Result<T = Value> = std::result::Result<T, UserError>;

pub(super) const FIRST_NUMBER: usize = 100_000;
/// What customs asks once, by the name of the entry.
const CUSTOMS_DETAILS: &str = "packaging-grams=50;credit-code=91220201MA17XRJF2E;office=5314;list=A;\
    exchange=DXPENT0000012345;carrier=示例物流有限公司;carrier-code=4403980001;transport=5;exporter_city=Shenzhen;\
    transport_document_type=N740;\
    exporter_postcode=518057;declarant_number=DK12345678;import_office=DK005600;location_type=A;location_qualifier=V;\
    location=DK005600;code=9405210000;elements=0|0|家用|无品牌;first-unit=台/千克;manufacturer=M-1;taric=9405214090;\
    ioss=IM2760000742";
/// Each comes in a sheet of its own, as on different days.
const STATUSES: [(&str, &str); 3] = [
    ("In transit", "Shenzhen"),
    ("Delivered to local carrier", "Frankfurt"),
    ("Delivered", "Dresden"),
];

/// `bench parcels`: imports, ships and declares on each day; a second ledger delivers one day's parcels.
pub fn run(bench: &BenchArgs) -> Result {
    if let Some(folder) = &bench.folder {
        return work_a_day(folder, bench.parcels);
    }
    let path = bench.keep.clone().map_or_else(|| scratch_path("parcels"), Ok)?;
    let outcome = measure(&path, bench);
    if bench.keep.is_none() {
        let _ignored = std::fs::remove_dir_all(&path);
    }
    outcome
}

fn measure(path: &Path, bench: &BenchArgs) -> Result {
    let folder = path.join("days");
    let count = bench.parcels.to_string();
    set_up(&folder)?;
    let days = (0..bench.days).map(|_| in_own_process(&["parcels", "--parcels", &count], &folder));
    let days = days.collect::<Result<Vec<_>>>()?;
    let figures = |name: &'static str| days.iter().filter_map(move |day| day[name].as_f64());
    let ratio = |name| Some(round_to_thousandths(figures(name).next_back()? / figures(name).next()?));
    Ok(json!({
        "parcels": bench.parcels,
        "slowest_seconds": figures("seconds").reduce(f64::max),
        "peak_mb": figures("peak_mb").reduce(f64::max),
        "ratio": ratio("seconds"),
        "cpu_ratio": ratio("cpu_seconds"),
        "delivered": deliver(&path.join("delivered"), bench.parcels)?,
        "days": days,
    }))
}

pub(super) fn set_up(folder: &Path) -> Result<()> {
    let app = open(folder)?;
    let profile = json!({"name": {"en": "Bench", "zh": "示例贸易有限公司"}, "country": "CN",
        "address": "8 Keji Road, 518057 Shenzhen", "identifiers": [], "roles": ["exporter"]});
    call(
        &app,
        json!({"call": "set-up", "profile": profile, "passphrase": PASSPHRASE}),
    )?;
    call(
        &app,
        json!({"call": "parcels-site-save", "base_url": "https://shop.example"}),
    )?;
    import(&app, "products", &sheets::products())?;
    import(&app, "lots", &sheets::lots())
}

pub(super) fn unlock(folder: &Path) -> Result<App> {
    let app = open(folder)?;
    call(&app, json!({"call": "unlock", "passphrase": PASSPHRASE}))?;
    Ok(app)
}

pub(super) fn import(app: &App, kind: &str, sheet: &str) -> Result<()> {
    let file = encode_base64(sheet.as_bytes());
    let preview = call(
        app,
        json!({"call": "import-preview", "name": "sheet.csv", "as": kind, "file": file}),
    )?;
    let id = &preview["import"];
    let mut progress = call(
        app,
        json!({"call": "import-start", "import": id, "mapping": null, "mended": []}),
    )?;
    while progress["state"] == "running" {
        std::thread::sleep(Duration::from_millis(20));
        progress = call(app, json!({"call": "import-progress", "import": id}))?;
    }
    expect_none(&progress["error"])?;
    expect_none(&progress["report"]["refused"][0])
}

/// A step that passes over parcels would look fast.
pub(super) fn expect_none(problem: &Value) -> Result<()> {
    problem.is_null().then_some(()).ok_or_else(|| bench_error(problem))
}

fn count(app: &App, filter: Value) -> Result<usize> {
    let mut page = call(
        app,
        json!({"call": "parcels-list", "filter": filter, "offset": 0, "limit": 50}),
    )?;
    serde_json::from_value(page["total"].take()).map_err(bench_error)
}

/// Returns the orders.
pub(super) fn ship_without_numbers(app: &App) -> Result {
    let orders = call(app, json!({"call": "parcels-select", "filter": {"stage": "to-ship"}}))?;
    expect_none(&call(app, json!({"call": "parcels-ship", "orders": orders}))?["problems"][0])?;
    Ok(orders)
}

/// Returns the orders.
pub(super) fn ship(app: &App, day: &Day) -> Result {
    let orders = ship_without_numbers(app)?;
    let content = encode_base64(day.numbers().as_bytes());
    expect_none(&call(app, json!({"call": "parcels-numbers", "content": content}))?["problems"][0])?;
    Ok(orders)
}

/// Returns how many parcels have both declarations.
fn declare(app: &App, orders: &Value) -> Result<u64> {
    let preview = call(
        app,
        json!({"call": "parcels-declare-preview", "orders": orders, "mode": "new"}),
    )?;
    let answer = |entry: &Value| {
        let name = entry["name"].as_str()?.split('.').next()?;
        let mut details = CUSTOMS_DETAILS.split(';').filter_map(|pair| pair.split_once('='));
        let (_, value) = details.find(|(known, _)| *known == name)?;
        (entry["value"] != value).then(|| json!({"about": entry["about"], "name": entry["name"], "value": value}))
    };
    let entries: Vec<Value> = preview["entries"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(answer)
        .collect();
    call(app, json!({"call": "parcels-customs-save", "entries": entries}))?;
    let reply = call(
        app,
        json!({"call": "parcels-declare", "orders": orders, "mode": "new", "archive": true, "export_day": "2027-03-02"}),
    )?;
    call(
        app,
        json!({"call": "parcels-declare-saved", "written": reply["written"]}),
    )?;
    if reply["exceptions"][0]["is_blocking"] == true {
        expect_none(&reply["exceptions"][0]["reason"])?;
    }
    Ok(reply["exports"]
        .as_u64()
        .min(reply["imports"].as_u64())
        .unwrap_or_default())
}

fn work_a_day(folder: &Path, parcels: usize) -> Result {
    let app = unlock(folder)?;
    let first = FIRST_NUMBER + count(&app, json!({}))?;
    let day = Day(first..first + parcels);
    let export = day.export(app.workspace()?.clock.now());
    let start = Instant::now();
    let cpu_before = cpu_ms();
    let mut report = json!({});
    let mut step_start = start;
    let mut end_step = |name: &str| {
        report[name] = json!(round_to_thousandths(step_start.elapsed().as_secs_f64()));
        step_start = Instant::now();
    };
    import(&app, "orders", &export)?;
    end_step("import_seconds");
    let orders = ship(&app, &day)?;
    end_step("ship_seconds");
    for name in ["parcels-print", "parcels-confirmation"] {
        expect_none(&call(&app, json!({"call": name, "orders": orders}))?["problems"][0])?;
    }
    end_step("print_seconds");
    let declared = declare(&app, &orders)?;
    // The list waits for the read model, whose work belongs to the day.
    count(&app, json!({"stage": "shipped"}))?;
    end_step("declare_seconds");
    report["declared"] = json!(declared);
    report["seconds"] = json!(round_to_thousandths(start.elapsed().as_secs_f64()));
    report["cpu_seconds"] = json!((cpu_ms() - cpu_before) / 1e3);
    report["peak_mb"] = json!((peak_resident_bytes() / 1e6).round());
    let search_start = Instant::now();
    report["found"] = json!(count(&app, json!({"text": format!("{first} Buyer")}))?);
    report["search_seconds"] = json!(round_to_thousandths(search_start.elapsed().as_secs_f64()));
    Ok(report)
}

/// How much the closed data folder grows for a parcel that is delivered and not declared.
fn deliver(folder: &Path, parcels: usize) -> Result {
    set_up(folder)?;
    let before = folder_size(folder).map_err(bench_error)?;
    let day = Day(FIRST_NUMBER..FIRST_NUMBER + parcels);
    let app = unlock(folder)?;
    import(&app, "orders", &day.export(app.workspace()?.clock.now()))?;
    ship(&app, &day)?;
    for (status, place) in STATUSES {
        import(
            &app,
            "events",
            &day.statuses(status, place, app.workspace()?.clock.now()),
        )?;
    }
    let delivered = count(&app, json!({"stage": "delivered"}))?;
    call(&app, json!({"call": "home"}))?;
    drop(app);
    let grown = folder_size(folder).map_err(bench_error)? - before;
    Ok(json!({"parcels": delivered, "bytes_each": (grown / parcels as f64).round()}))
}

fn folder_size(path: &Path) -> std::io::Result<f64> {
    if path.is_dir() {
        std::fs::read_dir(path)?.map(|entry| folder_size(&entry?.path())).sum()
    } else {
        Ok(file_size(path))
    }
}
