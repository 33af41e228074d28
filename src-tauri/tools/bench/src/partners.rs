//! Benchmarks how soon a change shows at a connected partner, and what idle connections cost.

use super::BenchArgs;
use super::app_calls::{PASSPHRASE, call, open, sign};
use super::measure::{cpu_ms, round_to_thousandths};
use super::network::{bench_error, free_ports};
use super::solo::scratch_path;
use super::website::{Gateway, StorageHost};
use app::{App, Options, UserError};
use ledger::Subject;
use membership::alliance::connect::NodeOptions;
use serde_json::{Value, json};
use std::path::Path;
use std::time::{Duration, Instant};

type Result<T = Value> = std::result::Result<T, UserError>;

const CHANGES: usize = 4;
/// Shifts each change against the partner's rhythm of looking.
const STAGGER: Duration = Duration::from_secs(5);
/// The longest pause of a connection, so that each looks at the storage once.
const IDLE_PERIOD: Duration = Duration::from_secs(5 * 60);
const TIMEOUT: Duration = Duration::from_secs(600);
const DAY_SECONDS: f64 = 86_400.0;

/// `bench partners`: one firm invites all others, through SeaweedFS on loopback.
pub(super) fn run(bench: &BenchArgs) -> Result {
    let path = scratch_path("partners")?;
    let outcome = measure(&path, bench.partners.max(1));
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn profile(name: &str) -> Value {
    json!({"name": {"en": name}, "country": "DE", "identifiers": [], "roles": ["buyer"]})
}

fn found(folder: &Path, name: &str) -> Result<App> {
    let app = open(folder)?;
    call(
        &app,
        json!({"call": "set-up", "profile": profile(name), "passphrase": PASSPHRASE}),
    )?;
    Ok(app)
}

/// Returns the new firm, and the inviter's partner for it.
fn connect(path: &Path, inviter: &App, number: usize) -> Result<(App, Subject)> {
    let name = format!("Firm-{number}");
    let invited = found(&path.join(&name), &name)?;
    let body = json!({"number": name, "profile": profile(&name)});
    sign(inviter, &[json!({"kind": "parties.partner-named.1", "body": body})])?;
    let partner = Subject::owned("partner", &inviter.workspace()?.party(), &name).map_err(bench_error)?;
    let link = call(inviter, json!({"call": "partner-invite", "partner": partner}))?["link"].take();
    call(&invited, json!({"call": "partner-accept", "link": link}))?;
    call(inviter, json!({"call": "partner-confirm", "partner": partner}))?;
    call(&invited, json!({"call": "partner-sync"}))?;
    call(inviter, json!({"call": "partner-sync", "partner": partner}))?;
    Ok((invited, partner))
}

/// The seconds from signing a shipment until the partner lists it. Neither side is asked to sync.
fn measure_change(inviter: &App, (invited, partner): &(App, Subject), number: usize) -> Result<f64> {
    let place = |name: &str, locode: &str| json!({"name": name, "locode": locode});
    let leg = json!({"from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel"});
    let plan = json!({"number": format!("S-{number}"), "consignor": {"party": inviter.workspace()?.party()},
        "consignee": {"partner": partner}, "legs": [leg]});
    sign(
        inviter,
        &[json!({"kind": "logistics.shipment-planned.1", "body": plan})],
    )?;
    let list = json!({"call": "list", "table": "shipments", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 1});
    let started = Instant::now();
    while call(invited, list.clone())?["total"] != number {
        if started.elapsed() > TIMEOUT {
            return Err(bench_error("the change does not arrive"));
        }
        std::thread::sleep(Duration::from_millis(200));
    }
    Ok(round_to_thousandths(started.elapsed().as_secs_f64()))
}

/// Runs the inviter alone, as if two days had passed.
fn measure_idle(folder: &Path, gateway: &Gateway, partners: usize) -> Result {
    let later = NodeOptions {
        days_ahead: 2,
        ..NodeOptions::default()
    };
    let data = Some(folder.to_owned());
    let app = App::open_with(Options { data }, later)?;
    call(&app, json!({"call": "unlock", "passphrase": PASSPHRASE}))?;
    call(&app, json!({"call": "partner-sync"}))?;
    // The day's backup and the first look at the documents belong to the start.
    std::thread::sleep(Duration::from_secs(90));
    gateway.take_requests();
    let cpu_before = cpu_ms();
    std::thread::sleep(IDLE_PERIOD);
    let seconds = IDLE_PERIOD.as_secs_f64();
    Ok(json!({
        "cpu_percent": round_to_thousandths((cpu_ms() - cpu_before) / seconds / 10.0),
        "daily_requests_each": (gateway.take_requests() as f64 / partners as f64 / seconds * DAY_SECONDS).round(),
    }))
}

fn measure(path: &Path, partners: usize) -> Result {
    let addresses = free_ports(StorageHost::PORTS)?;
    let host = StorageHost::start(
        &path.join("storage"),
        std::array::from_fn(|index| addresses[index].port()),
    )?;
    let folder = path.join("inviter");
    let inviter = found(&folder, "Inviter")?;
    call(&inviter, host.letters_call())?;
    for number in 1..partners {
        connect(path, &inviter, number)?;
    }
    let active = connect(path, &inviter, partners)?;
    let mut changes = Vec::new();
    for number in 1..=CHANGES {
        changes.push(measure_change(&inviter, &active, number)?);
        std::thread::sleep(STAGGER * (number as u32));
    }
    drop((inviter, active));
    Ok(json!({
        "partners": partners,
        "slowest_change_seconds": changes.iter().copied().reduce(f64::max),
        "change_seconds": changes,
        "idle": measure_idle(&folder, &host.gateway, partners)?,
    }))
}
