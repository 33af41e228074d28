//! `bench move`: moves a trading firm into an alliance of one validator, and compares its lists before and after.

use super::{LISTS, fill, in_folder, list};
use crate::BenchArgs;
use crate::app_calls::{PASSPHRASE, call, open, timed};
use crate::measure::{peak_resident_bytes, round_to_thousandths};
use crate::network::bench_error;
use app::{App, UserError};
use serde_json::{Value, json};
use std::path::Path;
use std::time::{Duration, Instant};

pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    in_folder(bench, "move", measure)
}

fn sign(app: &App, kind: &str, body: &Value) -> Result<(), UserError> {
    let review = call(
        app,
        json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] }),
    )?;
    call(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    )
    .map(drop)
}

/// Repeats a call until a member of its reply has this value.
fn wait(app: &App, name: &str, member: &str, value: &Value) -> Result<Value, UserError> {
    loop {
        let reply = call(app, json!({ "call": name }))?;
        if reply["obstacle"].is_object() {
            return Err(bench_error(reply));
        }
        if reply[member] == *value {
            return Ok(reply);
        }
        std::thread::sleep(Duration::from_millis(250));
    }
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
    sign(&operator, "alliance.member-voted.1", &vote)?;
    wait(&operator, "session", "unsent", &json!(0))?;
    let invitation = call(&operator, json!({ "call": "invite" }))?["file"]["content"].take();
    Ok((operator, invitation))
}

/// The counts and first page of each list but that of the firms, which gains the operator.
fn lists(firm: &App) -> Result<Vec<Value>, UserError> {
    firm.workspace()?.node.wait_for_views();
    call(firm, json!({ "call": "home" }))?;
    let tables = LISTS.iter().filter(|(table, _)| *table != "parties");
    let pages = tables.map(|(table, _)| call(firm, list(table, "number", false)));
    pages
        .map(|page| page.map(|page| json!([page["total"], page["chips"], page["rows"]])))
        .collect()
}

fn measure(folder: &Path, orders: usize) -> Result<Value, UserError> {
    let (firm, mut start) = (open(&folder.join("firm"))?, Instant::now());
    let mut lap = || round_to_thousandths(std::mem::replace(&mut start, Instant::now()).elapsed().as_secs_f64());
    fill::fill(&firm, orders, true)?;
    let (before, fill_s) = (lists(&firm)?, lap());
    let (_operator, invitation) = alliance(&folder.join("operator"), &firm)?;
    let (preview, preview_ms) = timed(&firm, json!({ "call": "move-preview", "invitation": invitation }))?;
    lap();
    call(&firm, json!({ "call": "move-start", "invitation": invitation }))?;
    wait(&firm, "move-status", "stage", &json!("done"))?;
    let (is_same, move_s) = (lists(&firm)? == before, lap());
    wait(&firm, "session", "unsent", &json!(0))?;
    let (lot, text, mail_s) = (
        fill::subject(&firm.workspace()?.party(), "lot", 0)?,
        json!({ "en": "Overheats" }),
        lap(),
    );
    let recall = json!({ "about": [lot], "hazard": "serious", "reason": text, "instruction": text });
    sign(&firm, "supply-chain.recalled.1", &recall)?;
    wait(&firm, "session", "unsent", &json!(0))?;
    Ok(
        json!({ "orders": orders, "archived": preview["archived"], "same_lists": is_same, "fill_s": fill_s,
        "preview_ms": preview_ms, "move_s": move_s, "ratio": round_to_thousandths(move_s / fill_s), "mail_s": mail_s,
        "recall_s": lap(), "archived_after_recall": firm.workspace()?.node.archived_deals()?,
        "peak_mb": (peak_resident_bytes() / 1e6).round() }),
    )
}
