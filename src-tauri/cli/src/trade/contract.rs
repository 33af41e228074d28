//! `sealroad contract replay`: re-evaluates a contract record by record and compares the result with the ledger.

use crate::admin::maintenance;
use crate::alliance::governance::{list_field, text_field};
use crate::output::outln;
use crate::{CliContext, print_json};
use app::Result;
use clap::Subcommand;
use serde_json::{Value, json};

/// Contract subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum ContractCommand {
    /// Re-evaluate a contract from its records alone: exit 0 if the ledger holds the same state, 1 if not.
    Replay {
        /// The contract: `contract:did:key:…:NUMBER`.
        id: String,
        /// Evaluate the clauses at this height; defaults to the newest. A desktop without that header uses the
        /// contract's last earlier record and prints its height.
        #[arg(long, value_name = "HEIGHT")]
        height: Option<u32>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
}

/// Runs a contract subcommand.
pub(crate) fn run(context: &CliContext, command: &ContractCommand) -> Result<u8> {
    let ContractCommand::Replay { id, height, json } = command;
    let (client, _copy) = maintenance::open_existing(context)?;
    let replay = client.call(json!({ "call": "contract-replay", "contract": id, "height": height }))?;
    if *json {
        print_json(&replay)?;
    } else {
        print_replay(context, &replay);
    }
    Ok(u8::from(replay.get("equal") != Some(&Value::Bool(true))))
}

fn print_replay(context: &CliContext, replay: &Value) {
    for record in list_field(replay, "records") {
        let kind = text_field(record, "kind");
        let kind = kind.trim_end_matches(|c: char| c == '.' || c.is_ascii_digit());
        let kind_label = context.translate(&format!("kinds.{kind}"), &[]);
        let [height, time, id] = ["height", "time", "record"].map(|name| text_field(record, name));
        outln!("{height}  {time}  {kind_label}  {id}");
        for (place, value) in record["changed"].as_object().into_iter().flatten() {
            outln!("    {place} = {value}");
        }
    }
    context.print_fields("terminal.replay-as-of", replay, &["height", "time"]);
    print_clauses(context, replay.get("contract").unwrap_or(replay));
    let code = if text_field(replay, "state") == text_field(replay, "ledger") {
        "terminal.replay-equal"
    } else {
        "terminal.replay-differs"
    };
    context.print_fields(code, replay, &["state", "ledger"]);
}

/// Prints each clause of a contract with its calculation.
pub(crate) fn print_clauses(context: &CliContext, contract: &Value) {
    for (place, clause) in list_field(contract, "clauses").enumerate() {
        outln!("{}. {}", place + 1, text_field(&clause["text"], context.language.tag()));
        for line in list_field(&clause["now"], "lines") {
            outln!("    {}", text_field(line, context.language.tag()));
        }
    }
}
