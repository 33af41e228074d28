//! `bench move`: moves a trading firm into an alliance of one validator, and compares its lists before and after.
//! The firm moves in a process of its own, so that its memory includes neither the filling nor the validator.

use super::move_phases::{self, Phase};
use super::{LISTS, fill, in_folder, list};
use crate::BenchArgs;
use crate::app_calls::{PASSPHRASE, call, open, sign, timed};
use crate::measure::{in_own_process, round_to_thousandths};
use crate::network::bench_error;
use app::{App, UserError};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::mpsc::{self, Sender};
use std::time::{Duration, Instant};

const FIRM_FOLDER: &str = "firm";
/// Passes the invitation to the firm's process.
const INVITATION_FILE: &str = "invitation.base64";

pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    match &bench.folder {
        Some(folder) => measure_desktop(folder),
        None => in_folder(bench, "move", measure),
    }
}

fn wait_until(is_done: impl Fn() -> Result<bool, UserError>) -> Result<(), UserError> {
    while !is_done()? {
        std::thread::sleep(Duration::from_millis(250));
    }
    Ok(())
}

fn wait_until_sent(app: &App) -> Result<(), UserError> {
    wait_until(|| Ok(call(app, json!({ "call": "session" }))?["unsent"] == 0))
}

fn move_status(app: &App) -> Result<Value, UserError> {
    let status = call(app, json!({ "call": "move-status" }))?;
    if status["obstacle"].is_object() {
        Err(bench_error(status))
    } else {
        Ok(status)
    }
}

/// Whether the archive and the old private fields are queued for the mailbox. No call tells.
fn is_history_queued(firm: &App) -> Result<bool, UserError> {
    let workspace = firm.workspace()?;
    let has_archive = workspace.local_store.get("moving", "archive-sent")?.is_some();
    let has_fields = workspace.local_store.get("mail", "backfill")? == Some(Value::Null);
    Ok(has_archive && has_fields)
}

fn seconds_since(start: Instant) -> f64 {
    round_to_thousandths(start.elapsed().as_secs_f64())
}

/// The operator of an alliance that has admitted the firm, with an invitation.
fn alliance(folder: &Path, firm: &App) -> Result<(App, Value), UserError> {
    let operator = open(folder)?;
    let profile = json!({ "name": { "en": "Lane" }, "country": "DE", "identifiers": [], "roles": ["exporter"] });
    call(
        &operator,
        json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE }),
    )?;
    let address = std::net::TcpListener::bind("127.0.0.1:0").and_then(|port| port.local_addr());
    call(
        &operator,
        json!({ "call": "open-to-others", "address": address.map_err(bench_error)? }),
    )?;
    let vote = json!({ "party": firm.workspace()?.party(), "standing": "admitted", "reason": "known to us" });
    sign(&operator, &[json!({ "kind": "alliance.member-voted.1", "body": vote })])?;
    wait_until_sent(&operator)?;
    let invitation = call(&operator, json!({ "call": "invite" }))?["file"]["content"].take();
    Ok((operator, invitation))
}

/// The counts and first page of each list but that of the firms, which gains the operator.
fn lists(firm: &App) -> Result<Vec<Value>, UserError> {
    call(firm, json!({ "call": "home" }))?;
    let tables = LISTS.iter().filter(|(table, _)| *table != "parties");
    let pages = tables.map(|(table, _)| call(firm, list(table, "number", false)));
    pages
        .map(|page| page.map(|page| json!([page["total"], page["chips"], page["rows"]])))
        .collect()
}

fn measure(folder: &Path, orders: usize) -> Result<Value, UserError> {
    let firm = open(&folder.join(FIRM_FOLDER))?;
    let start = Instant::now();
    fill::fill(&firm, orders, true)?;
    let before = lists(&firm)?;
    let fill_s = seconds_since(start);
    let (_operator, invitation) = alliance(&folder.join("operator"), &firm)?;
    drop(firm);
    std::fs::write(folder.join(INVITATION_FILE), invitation.as_str().unwrap_or_default()).map_err(bench_error)?;
    let mut report = in_own_process(&["move"], folder)?;
    let after = report.as_object_mut().and_then(|members| members.remove("lists"));
    let ratio = report["move_s"]
        .as_f64()
        .map(|move_s| round_to_thousandths(move_s / fill_s));
    report["orders"] = json!(orders);
    report["same_lists"] = json!(after == Some(Value::Array(before)));
    report["fill_s"] = json!(fill_s);
    report["ratio"] = json!(ratio);
    Ok(report)
}

/// The firm's own process.
fn measure_desktop(folder: &Path) -> Result<Value, UserError> {
    let (announcer, announced) = mpsc::channel();
    let watched = folder.join(FIRM_FOLDER);
    let watcher = std::thread::spawn(move || move_phases::watch(&watched, &announced));
    let report = move_firm(folder, &announcer);
    drop(announcer);
    let phases = watcher
        .join()
        .map_err(|_| bench_error("the phases were not measured"))?;
    let mut report = report?;
    report["peak_mb"] = json!(phases.iter().map(|phase| phase.peak_mb).fold(0.0, f64::max));
    report["phases"] = json!(phases);
    Ok(report)
}

fn move_firm(folder: &Path, announcer: &Sender<Phase>) -> Result<Value, UserError> {
    let begin = |phase: Phase| announcer.send(phase).map(|()| Instant::now()).map_err(bench_error);
    let invitation = std::fs::read_to_string(folder.join(INVITATION_FILE)).map_err(bench_error)?;
    let firm = open(&folder.join(FIRM_FOLDER))?;
    call(&firm, json!({ "call": "unlock", "passphrase": PASSPHRASE }))?;

    begin(Phase::Preview)?;
    let (preview, preview_ms) = timed(&firm, json!({ "call": "move-preview", "invitation": invitation }))?;

    let start = begin(Phase::Plan)?;
    call(&firm, json!({ "call": "move-start", "invitation": invitation }))?;
    wait_until(|| move_status(&firm).map(|status| status["total"] != 0 || status["stage"] == "done"))?;
    begin(Phase::Sending)?;
    wait_until(|| Ok(move_status(&firm)?["stage"] == "done"))?;
    begin(Phase::ReadModel)?;
    let after = lists(&firm)?;
    let move_s = seconds_since(start);

    let start = begin(Phase::Mail)?;
    wait_until(|| is_history_queued(&firm))?;
    wait_until_sent(&firm)?;
    let mail_s = seconds_since(start);

    let start = begin(Phase::Recall)?;
    let lot = fill::subject(&firm.workspace()?.party(), "lot", 0)?;
    let text = json!({ "en": "Overheats" });
    let recall = json!({ "about": [lot], "hazard": "serious", "reason": text, "instruction": text });
    sign(&firm, &[json!({ "kind": "supply-chain.recalled.1", "body": recall })])?;
    wait_until_sent(&firm)?;
    let recall_s = seconds_since(start);
    let archived = firm.workspace()?.node.archived_deals()?;
    Ok(
        json!({ "archived": preview["archived"], "lists": after, "preview_ms": preview_ms, "move_s": move_s,
        "mail_s": mail_s, "recall_s": recall_s, "archived_after_recall": archived }),
    )
}
