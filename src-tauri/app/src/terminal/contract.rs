//! `sealroad contract replay`: what a contract has come to, reckoned again record by record.

use super::govern::{list, text};
use super::{Desk, care, print_json};
use crate::error::UserError;
use crate::terminal::output::answer;
use crate::words;
use clap::Subcommand;
use serde_json::{Value, json};

/// What to do.
#[derive(Debug, Subcommand)]
pub(super) enum Contract {
    /// Reckon a contract again from its records alone: exit 0 when the ledger holds the same, 1 when it does not.
    Replay {
        /// The contract: `contract:did:key:…:NUMBER`.
        id: String,
        /// What its clauses had come to at this height; without it at the newest. A desktop that keeps no header of it answers as of the
        /// contract's last record before it, and names that height.
        #[arg(long, value_name = "HEIGHT")]
        height: Option<u32>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
}

/// Carries it out.
pub(super) fn contract(desk: &Desk, command: &Contract) -> Result<u8, UserError> {
    let Contract::Replay { id, height, json } = command;
    let (door, _copy) = care::door(desk)?;
    door.readable()?;
    let replay: Value = door.call(json!({ "call": "contract-replay", "contract": id, "height": height }))?;
    if *json {
        print_json(&replay)?;
    } else {
        tell(desk, &replay);
    }
    Ok(u8::from(replay.get("equal") != Some(&Value::Bool(true))))
}

fn tell(desk: &Desk, replay: &Value) {
    for record in list(replay, "records") {
        let kind = text(record, "kind");
        let kind = kind.trim_end_matches(|c: char| c == '.' || c.is_ascii_digit());
        let what = words::say(desk.language, &format!("kind.{kind}"), &[]);
        let [height, time, id] = ["height", "time", "record"].map(|name| text(record, name));
        answer!("{height}  {time}  {what}  {id}");
        for (place, value) in record.get("changed").and_then(Value::as_object).into_iter().flatten() {
            answer!("    {place} = {value}");
        }
    }
    let [height, time, state, ledger] = ["height", "time", "state", "ledger"].map(|name| text(replay, name));
    let as_of = desk.say("terminal.replay-as-of", &[("height", &height), ("time", &time)]);
    answer!("{as_of}");
    tell_clauses(desk, replay.get("contract").unwrap_or(replay));
    let code = match state == ledger {
        true => "terminal.replay-equal",
        false => "terminal.replay-differs",
    };
    let equal = desk.say(code, &[("state", &state), ("ledger", &ledger)]);
    answer!("{equal}");
}

/// What each clause of a contract has come to, and how.
pub(super) fn tell_clauses(desk: &Desk, contract: &Value) {
    for (place, clause) in list(contract, "clauses").enumerate() {
        answer!("{}. {}", place + 1, in_language(desk, clause.get("text")));
        for line in clause.get("now").into_iter().flat_map(|now| list(now, "lines")) {
            answer!("    {}", in_language(desk, Some(line)));
        }
    }
}

fn in_language(desk: &Desk, words: Option<&Value>) -> String {
    words.map(|words| text(words, desk.language.tag())).unwrap_or_default()
}
