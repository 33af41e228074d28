//! `sealroad contract replay`: re-evaluates a contract record by record and compares the result with the ledger.

use super::governance::{list, text};
use super::{CliContext, maintenance, print_json};
use crate::output::outln;
use app::UserError;
use app::i18n;
use clap::Subcommand;
use serde_json::{Value, json};

/// Contract subcommands.
#[derive(Debug, Subcommand)]
pub(super) enum ContractCommand {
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
pub(super) fn run(context: &CliContext, command: &ContractCommand) -> Result<u8, UserError> {
    let ContractCommand::Replay { id, height, json } = command;
    let (client, _copy) = maintenance::open_existing(context)?;
    client.ensure_readable()?;
    let replay: Value = client.call(json!({ "call": "contract-replay", "contract": id, "height": height }))?;
    if *json {
        print_json(&replay)?;
    } else {
        print_replay(context, &replay);
    }
    Ok(u8::from(replay.get("equal") != Some(&Value::Bool(true))))
}

fn print_replay(context: &CliContext, replay: &Value) {
    for record in list(replay, "records") {
        let kind = text(record, "kind");
        let kind = kind.trim_end_matches(|c: char| c == '.' || c.is_ascii_digit());
        let kind_label = i18n::translate(context.language, &format!("kinds.{kind}"), &[]);
        let [height, time, id] = ["height", "time", "record"].map(|name| text(record, name));
        outln!("{height}  {time}  {kind_label}  {id}");
        for (place, value) in record.get("changed").and_then(Value::as_object).into_iter().flatten() {
            outln!("    {place} = {value}");
        }
    }
    let [height, time, state, ledger] = ["height", "time", "state", "ledger"].map(|name| text(replay, name));
    let as_of = context.translate("terminal.replay-as-of", &[("height", &height), ("time", &time)]);
    outln!("{as_of}");
    print_clauses(context, replay.get("contract").unwrap_or(replay));
    let code = match state == ledger {
        true => "terminal.replay-equal",
        false => "terminal.replay-differs",
    };
    let equal = context.translate(code, &[("state", &state), ("ledger", &ledger)]);
    outln!("{equal}");
}

/// Prints each clause of a contract with its calculation.
pub(super) fn print_clauses(context: &CliContext, contract: &Value) {
    for (place, clause) in list(contract, "clauses").enumerate() {
        outln!("{}. {}", place + 1, in_language(context, clause.get("text")));
        for line in clause.get("now").into_iter().flat_map(|now| list(now, "lines")) {
            outln!("    {}", in_language(context, Some(line)));
        }
    }
}

fn in_language(context: &CliContext, localized: Option<&Value>) -> String {
    localized
        .map(|localized| text(localized, context.language.tag()))
        .unwrap_or_default()
}
