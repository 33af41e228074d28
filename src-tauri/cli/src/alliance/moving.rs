//! `sealroad network join --keep-data`: moves this folder's firm into an alliance.

use super::governance::list_field;
use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, print_json};
use app::{Result, UserError};
use base::convert::encode_base64;
use clap::Args;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::Duration;

/// The arguments of `network join` for a folder that has a ledger.
#[derive(Debug, Args)]
pub(crate) struct MoveArgs {
    /// Move the firm of this folder with all its data, and wait until that is done. It can be interrupted and repeated.
    #[arg(long, conflicts_with_all = ["name", "country", "role", "unlisted", "validator", "run"])]
    pub(crate) keep_data: bool,
    /// With --keep-data: only show what the validators would see, and what cannot be moved.
    #[arg(long, requires = "keep_data", conflicts_with_all = ["name", "country", "no_wait"])]
    preview: bool,
    /// With --keep-data: do not wait. The move goes on whenever Sealroad runs.
    #[arg(long, requires = "keep_data", conflicts_with_all = ["name", "country"])]
    no_wait: bool,
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Exit 0, or 1 if something cannot be moved.
pub(crate) fn run(context: &CliContext, args: &MoveArgs, file: &[u8], contact: Option<&str>, json: bool) -> Result<u8> {
    let client = Client::open_with_passphrase(context)?;
    let invitation = encode_base64(file);
    let preview = client.call(json!({ "call": "move-preview", "invitation": invitation }))?;
    if !json {
        print_preview(context, &preview)?;
    }
    let is_refused = list_field(&preview, "obstacles").next().is_some();
    let mut reply = preview;
    if !is_refused && !args.preview {
        reply = client.call(json!({ "call": "move-start", "invitation": invitation, "contact": contact }))?;
        if let Some(code) = reply["code"].as_str() {
            errln!("{}", context.translate("move.code", &[("code", code)]));
        }
        if !args.no_wait {
            reply = wait(context, &client)?;
        }
    }
    if json {
        print_json(&reply)?;
    }
    Ok(u8::from(
        is_refused || reply["obstacle"].is_object() || reply["stage"] == "none",
    ))
}

fn wait(context: &CliContext, client: &Client) -> Result<Value> {
    let mut shown = String::new();
    loop {
        let status = client.request("move-status")?;
        let [stage, network, copied, total] = ["stage", "network", "copied", "total"].map(|name| text(&status[name]));
        let line = context.translate(
            &format!("move.stage.{stage}"),
            &[("network", &network), ("copied", &copied), ("total", &total)],
        );
        if line != shown {
            errln!("{line}");
            shown = line;
        }
        if status["obstacle"].is_object() {
            print_obstacle(context, &status["obstacle"])?;
            return Ok(status);
        }
        if stage == "none" || (stage == "done" && client.request("session")?["unsent"] == 0) {
            return Ok(status);
        }
        std::thread::sleep(Duration::from_millis(250));
    }
}

fn print_preview(context: &CliContext, preview: &Value) -> Result<()> {
    let names: Vec<String> = list_field(preview, "validators").map(text).collect();
    context.print("move.validators", &[("names", &names.join(", "))]);
    for key in ["move.sees", "move.hidden"] {
        context.print(key, &[]);
    }
    if preview["archived"] != 0 {
        context.print("move.archived", &[("deals", &text(&preview["archived"]))]);
        context.print("move.archive", &[]);
    }
    if preview["clear_names"] != 0 {
        context.print("move.clear-names", &[("records", &text(&preview["clear_names"]))]);
    }
    if let Some(party) = preview["new_party"].as_str() {
        context.print("move.new-party", &[("party", party)]);
    }
    if preview["suspect"] != 0 {
        context.print("move.suspect", &[("records", &text(&preview["suspect"]))]);
    }
    // Several systems have kinds of the same name.
    let mut counts = BTreeMap::<String, u64>::new();
    for (kind, count) in preview["kinds"].as_object().into_iter().flatten() {
        let name = context.translate(&format!("kinds.{kind}"), &[]);
        *counts.entry(name).or_default() += count.as_u64().unwrap_or_default();
    }
    for (name, count) in counts {
        outln!("{count:>8}  {name}");
    }
    list_field(preview, "obstacles").try_for_each(|obstacle| print_obstacle(context, obstacle))
}

fn print_obstacle(context: &CliContext, obstacle: &Value) -> Result<()> {
    let why: UserError = base::json::from_value(obstacle["why"].clone()).map_err(UserError::bad_reply)?;
    let name = obstacle["name"].as_str().map(|name| format!("{name}: "));
    errln!("{}{}", name.unwrap_or_default(), why.message(context.language));
    Ok(())
}
