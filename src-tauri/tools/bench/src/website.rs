//! Benchmarks how a website with many parcel pages follows a status sheet and a recall.

mod gateway;
mod host;

pub use gateway::Gateway;
pub use host::StorageHost;

use super::BenchArgs;
use super::app_calls::call;
use super::measure::{cpu_ms, peak_resident_bytes, round_to_thousandths};
use super::network::{bench_error, free_ports};
use super::parcels::sheets::Day;
use super::parcels::{FIRST_NUMBER, expect_none, import, set_up, ship, ship_without_numbers, unlock};
use super::solo::scratch_path;
use app::{App, UserError};
use ledger::Subject;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;
use std::time::{Duration, Instant};

type Result<T = Value> = std::result::Result<T, UserError>;

const SHEET_PARCELS: usize = 300;
const PARCELS_PER_DAY: usize = 3_000;
const RECALL_REASON: &str = "Overheats";
const TIMEOUT: Duration = Duration::from_secs(3_600);

/// `bench website`: every page is that of a shipped order, and is uploaded and read back.
pub(super) fn run(bench: &BenchArgs) -> Result {
    let path = scratch_path("website")?;
    let outcome = measure(&path, bench.pages);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, pages: usize) -> Result {
    let addresses = free_ports(StorageHost::PORTS)?;
    let host = StorageHost::start(
        &path.join("storage"),
        std::array::from_fn(|index| addresses[index].port()),
    )?;
    let started = Instant::now();
    set_up(&path.join("shop"))?;
    let app = unlock(&path.join("shop"))?;
    let tracked = Day(FIRST_NUMBER..FIRST_NUMBER + pages.min(SHEET_PARCELS));
    let orders = fill(&app, &tracked, FIRST_NUMBER + pages)?;
    let fill_seconds = seconds_since(started);

    let started = Instant::now();
    call(&app, host.connect_call())?;
    wait_until_current(&app)?;
    let first_upload = json!({"seconds": seconds_since(started), "files": host.gateway.take_writes().len()});
    Ok(json!({
        "pages": status(&app)?["online"],
        "fill_seconds": fill_seconds,
        "first_upload": first_upload,
        "sheet": measure_sheet(&app, &host.gateway, &tracked, &orders)?,
        "recall": measure_recall(&app, &host.gateway, &tracked)?,
        "idle": measure_idle(&app, &host.gateway)?,
        "peak_mb": (peak_resident_bytes() / 1e6).round(),
    }))
}

/// Ships the orders up to the number `end`, and returns the tracked ones. Only these get tracking numbers.
fn fill(app: &App, tracked: &Day, end: usize) -> Result {
    let now = app.workspace()?.clock.now();
    import(app, "orders", &tracked.export(now))?;
    let orders = ship(app, tracked)?;
    for first in (tracked.0.end..end).step_by(PARCELS_PER_DAY) {
        import(app, "orders", &Day(first..end.min(first + PARCELS_PER_DAY)).export(now))?;
        ship_without_numbers(app)?;
    }
    Ok(orders)
}

fn measure_sheet(app: &App, gateway: &Gateway, tracked: &Day, orders: &Value) -> Result {
    let keys = orders
        .as_array()
        .into_iter()
        .flatten()
        .map(|order| page_key(app, gateway, order));
    let keys = keys.collect::<Result<BTreeSet<String>>>()?;
    let started = Instant::now();
    import(
        app,
        "events",
        &tracked.statuses("In transit", "Shenzhen", app.workspace()?.clock.now()),
    )?;
    wait_until_current(app)?;
    let seconds = seconds_since(started);
    let (own, others): (Vec<String>, Vec<String>) =
        gateway.take_writes().into_iter().partition(|key| keys.contains(key));
    Ok(json!({
        "seconds": seconds,
        "current_pages": keys.iter().filter(|key| gateway.shows(key, r#""status":"in-transit""#)).count(),
        "page_uploads": own.len(),
        "other_uploads": others.len(),
        "other_files": BTreeSet::from_iter(others).len(),
    }))
}

fn page_key(app: &App, gateway: &Gateway, order: &Value) -> Result<String> {
    let page = call(app, json!({"call": "parcel-page", "order": order}))?;
    let key = page["url"]
        .as_str()
        .and_then(|url| url.strip_prefix(&format!("{}/", gateway.url)));
    key.map(str::to_owned).ok_or_else(|| bench_error(&page))
}

/// The recall is signed right after a second sheet, whose uploads it must overtake.
fn measure_recall(app: &App, gateway: &Gateway, tracked: &Day) -> Result {
    let workspace = app.workspace()?;
    let lot = Subject::owned("lot", &workspace.party(), "L0").map_err(bench_error)?;
    // All parcels of a lot load this file.
    let key = format!(
        "t/{}.js",
        String::from_iter(lot.index_key().to_string().chars().take(20))
    );
    let text = json!({"en": RECALL_REASON});
    let body = json!({"about": [lot], "hazard": "serious", "reason": text, "instruction": text});
    import(
        app,
        "events",
        &tracked.statuses("Delivered", "Dresden", workspace.clock.now()),
    )?;
    let review = call(
        app,
        json!({"call": "review", "payloads": [{"kind": "supply-chain.recalled.1", "body": body}]}),
    )?;
    expect_none(&review["problems"][0])?;
    let waiting = status(app)?["waiting"].take();
    let started = Instant::now();
    call(app, json!({"call": "sign", "review": review["review"], "draft": null}))?;
    wait_until(|| Ok(gateway.shows(&key, RECALL_REASON)))?;
    Ok(json!({"seconds": seconds_since(started), "pages_waiting": waiting}))
}

fn measure_idle(app: &App, gateway: &Gateway) -> Result {
    wait_until_current(app)?;
    gateway.take_writes();
    let cpu_before = cpu_ms();
    std::thread::sleep(Duration::from_secs(5));
    Ok(json!({"cpu_ms": cpu_ms() - cpu_before, "uploads": gateway.take_writes().len()}))
}

fn status(app: &App) -> Result {
    let status = call(app, json!({"call": "website-status"}))?;
    expect_none(&status["error"])?;
    Ok(status)
}

fn wait_until_current(app: &App) -> Result<()> {
    wait_until(|| status(app).map(|status| status["waiting"] == 0 && status["files_left"] == 0))
}

fn wait_until(is_reached: impl Fn() -> Result<bool>) -> Result<()> {
    let started = Instant::now();
    while !is_reached()? {
        if started.elapsed() > TIMEOUT {
            return Err(bench_error("the website does not become current"));
        }
        // Asking competes with the upload, so it gets rarer.
        std::thread::sleep((started.elapsed() / 50).max(Duration::from_millis(50)));
    }
    Ok(())
}

fn seconds_since(start: Instant) -> f64 {
    round_to_thousandths(start.elapsed().as_secs_f64())
}
