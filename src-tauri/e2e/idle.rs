//! Measures the CPU time and memory of an idle window's processes against an empty Tauri window.

use std::{
    collections::{BTreeMap, BTreeSet},
    error::Error,
    fs,
    path::Path,
    time::{Duration, Instant},
};

use serde_json::json;
use tokio::time;

use crate::TestResult;
use crate::alliance::Alliance;
use crate::desktop::Desktop;
use crate::two_windows::{admission_party, fill_company_form, open_invitation, wait_until_registered};
use test_support::TempFolder;

/// Warm-up before measuring, while caches fill and rendering memory is released.
const WARM_UP: Duration = Duration::from_secs(15);
/// Length of the measurement.
const MEASUREMENT_TIME: Duration = Duration::from_secs(60);

const COMPANY_NAME: &str = "Rheinbett Trading";

#[tokio::test]
#[ignore = "long: watches two windows for 75 s each"]
async fn measures_idle_window_against_empty_window() -> TestResult {
    let folder = TempFolder::new("idle");
    let program = Path::new(env!("CARGO_BIN_EXE_sealroad-desktop"));
    let empty = program.with_file_name("examples").join("empty-window");
    if !empty.exists() {
        let how = "cargo build --package sealroad-desktop --example empty-window";
        return Err(format!("{} is missing: {how}", empty.display()).into());
    }
    // Measure sequentially: windows that are open together share memory.
    let window = Desktop::start_production(&empty, &folder.path().join("empty")).await?;
    window.wait_for("empty").await?;
    let baseline = measure(&window).await?;
    window.close().await?;
    let alliance = Alliance::create(folder.path())?;
    let desktop = Desktop::start_production(program, &folder.path().join("desktop")).await?;
    open_invitation(&desktop, &alliance).await?;
    fill_company_form(&desktop, COMPANY_NAME, "DE").await?;
    desktop.click("set-up").await?;
    alliance.admit(&admission_party(&desktop).await?)?;
    wait_until_registered(&desktop, COMPANY_NAME).await?;
    desktop.close().await?;
    // Reopen the app, as on the next working day.
    let desktop = Desktop::start_production(program, &folder.path().join("desktop")).await?;
    desktop.fill("field-passphrase", "only to try it out").await?;
    desktop.click("unlock").await?;
    desktop.wait_for_count("[data-testid=lock-screen]", 0).await?;
    let measured = measure(&desktop).await?;
    desktop.close().await?;
    let report = json!({
        "seconds": MEASUREMENT_TIME.as_secs(),
        "cpu_percent": round_to_hundredths(measured.cpu_percent),
        "cpu_percent_by_process": measured.cpu_by_process,
        "pss_mib": round_to_hundredths(measured.pss_mib),
        "pss_mib_by_process": measured.pss_by_process,
        "pss_mib_by_kind": measured.pss_by_kind,
        "empty_cpu_percent": round_to_hundredths(baseline.cpu_percent),
        "empty_pss_mib": round_to_hundredths(baseline.pss_mib),
        "empty_pss_mib_by_process": baseline.pss_by_process,
        "empty_pss_mib_by_kind": baseline.pss_by_kind,
        "above_empty_mib": round_to_hundredths(measured.pss_mib - baseline.pss_mib),
    });
    println!("{report}");
    Ok(())
}

/// Resource usage of a window's processes.
struct ResourceUsage {
    /// Percent of one core.
    cpu_percent: f64,
    cpu_by_process: BTreeMap<String, f64>,
    /// Proportional set size: shared pages are divided among the processes that map them.
    pss_mib: f64,
    pss_by_process: BTreeMap<String, f64>,
    /// Per process: private memory (`Anon`), pages of programs and libraries (`File`) and shared memory (`Shmem`).
    pss_by_kind: BTreeMap<String, BTreeMap<&'static str, f64>>,
}

/// Leaves the window idle and measures its resource usage.
async fn measure(window: &Desktop) -> Result<ResourceUsage, Box<dyn Error>> {
    time::sleep(WARM_UP).await;
    let started = Instant::now();
    let before = descendants(window.driver_pid())?;
    let busy = cpu_seconds(&before)?;
    time::sleep(MEASUREMENT_TIME).await;
    let after = descendants(window.driver_pid())?;
    if before.is_empty() || before != after {
        return Err(format!("its processes were {before:?} and are {after:?}").into());
    }
    let spent: BTreeMap<u32, f64> = cpu_seconds(&after)?
        .into_iter()
        .map(|(process, seconds)| {
            (
                process,
                (seconds - busy[&process]) / started.elapsed().as_secs_f64() * 100.0,
            )
        })
        .collect();
    let mut usage = ResourceUsage {
        cpu_percent: spent.values().sum(),
        cpu_by_process: BTreeMap::new(),
        pss_mib: 0.0,
        pss_by_process: BTreeMap::new(),
        pss_by_kind: BTreeMap::new(),
    };
    for (process, name) in &after {
        let rollup = fs::read_to_string(format!("/proc/{process}/smaps_rollup"))?;
        let pss = parse_mib(&rollup, "Pss")?;
        let kinds = usage.pss_by_kind.entry(name.clone()).or_default();
        for (kind, line) in [("anon", "Pss_Anon"), ("file", "Pss_File"), ("shmem", "Pss_Shmem")] {
            *kinds.entry(kind).or_default() += round_to_hundredths(parse_mib(&rollup, line)?);
        }
        usage.pss_mib += pss;
        *usage.pss_by_process.entry(name.clone()).or_default() += round_to_hundredths(pss);
        *usage.cpu_by_process.entry(name.clone()).or_default() += round_to_hundredths(spent[process]);
    }
    Ok(usage)
}

/// Returns the names of a process's descendants by pid (Linux, `proc(5)`).
fn descendants(root: u32) -> Result<BTreeMap<u32, String>, Box<dyn Error>> {
    let mut parents = BTreeMap::new();
    for entry in fs::read_dir("/proc")? {
        let Some(process) = entry?.file_name().to_str().and_then(|name| name.parse::<u32>().ok()) else {
            continue;
        };
        // It may have ended since the folder was read.
        if let Ok(fields) = read_process_stat(process) {
            parents.insert(process, fields);
        }
    }
    let mut known = BTreeSet::from([root]);
    loop {
        let children: Vec<u32> = parents
            .iter()
            .filter(|(process, (_, parent, _))| known.contains(parent) && !known.contains(process))
            .map(|(process, _)| *process)
            .collect();
        if children.is_empty() {
            break;
        }
        known.extend(children);
    }
    known.remove(&root);
    Ok(known
        .into_iter()
        .map(|process| (process, parents[&process].0.clone()))
        .collect())
}

/// Returns a process's name, parent and CPU time in clock ticks: fields 2, 4, and 14 plus 15.
fn read_process_stat(process: u32) -> Result<(String, u32, u64), Box<dyn Error>> {
    let text = fs::read_to_string(format!("/proc/{process}/stat"))?;
    // The name is in parentheses and may contain spaces and parentheses.
    let (head, tail) = text.rsplit_once(')').ok_or("a stat without a name")?;
    let name = head.split_once('(').ok_or("a stat without a name")?.1.to_owned();
    let fields: Vec<&str> = tail.split_whitespace().collect();
    let field = |at: usize| fields.get(at).copied().ok_or("a short stat");
    Ok((
        name,
        field(1)?.parse()?,
        field(11)?.parse::<u64>()? + field(12)?.parse::<u64>()?,
    ))
}

/// Returns CPU seconds by pid. A clock tick is 1/100 s on every Linux target we build for.
fn cpu_seconds(processes: &BTreeMap<u32, String>) -> Result<BTreeMap<u32, f64>, Box<dyn Error>> {
    let seconds = |process: &u32| Ok((*process, read_process_stat(*process)?.2 as f64 / 100.0));
    processes.keys().map(seconds).collect()
}

/// Reads one line of `smaps_rollup` and converts its KiB to MiB.
fn parse_mib(rollup: &str, line: &str) -> Result<f64, Box<dyn Error>> {
    let found = rollup
        .lines()
        .find_map(|text| text.strip_prefix(line)?.strip_prefix(':'));
    let kib: f64 = found
        .ok_or_else(|| format!("no {line}"))?
        .trim()
        .trim_end_matches("kB")
        .trim()
        .parse()?;
    Ok(kib / 1024.0)
}

fn round_to_hundredths(value: f64) -> f64 {
    (value * 100.0).round() / 100.0
}
