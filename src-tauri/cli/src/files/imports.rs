//! `sealroad imports`: lists past imports and undoes one.

use super::import_export::parse_answer;
use super::import_readings;
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::{Result, UserError};
use clap::Args;
use serde::Deserialize as _;
use serde_json::{Value, json};
use std::time::Duration;

const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Arguments of `sealroad imports`.
#[derive(Debug, Args)]
pub(crate) struct ImportsArgs {
    /// Undo the import with this number in the list, except where later work rests on it.
    #[arg(long, value_name = "NUMBER")]
    undo: Option<u32>,
    /// Only show what undoing would do.
    #[arg(long, requires = "undo")]
    dry_run: bool,
    /// List the answers that imports remember instead.
    #[arg(long, conflicts_with = "undo")]
    answers: bool,
    /// Forget the answer to this question, and list the others.
    #[arg(long, value_name = "QUESTION", conflicts_with = "undo")]
    forget: Vec<String>,
    /// List how columns and statuses are read instead; `*` marks the new mappings of feeds.
    #[arg(long, conflicts_with_all = ["undo", "answers", "forget"])]
    readings: bool,
    /// Confirm a mapping of that list, or give it another meaning.
    #[arg(long, value_name = "READING=MEANING", value_parser = parse_answer, requires = "readings")]
    confirm: Vec<(String, String)>,
    /// Confirm all new mappings of that list.
    #[arg(long, requires = "readings")]
    confirm_new: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

fn run_answers(context: &CliContext, client: &Client, args: &ImportsArgs) -> Result<u8> {
    for id in &args.forget {
        client.call(json!({ "call": "import-answer-forget", "id": id }))?;
    }
    let language = context.language.tag();
    let list = json!({ "call": "import-answers", "text": "", "offset": 0, "limit": u32::MAX, "language": language });
    let page = client.call(list)?;
    print_output(&page, args.json, |_| {
        for entry in list_field(&page, "answers") {
            outln!(
                "{}",
                ["id", "answer", "file"].map(|name| text_field(entry, name)).join("\t")
            );
        }
    })?;
    Ok(0)
}

/// Runs `sealroad imports`.
pub(crate) fn run(context: &CliContext, args: &ImportsArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    if args.readings {
        return import_readings::run(context, &client, &args.confirm, args.confirm_new, args.json);
    }
    if args.answers || !args.forget.is_empty() {
        return run_answers(context, &client, args);
    }
    let Some(import) = args.undo else {
        let history = client.call(json!({ "call": "import-history", "offset": 0, "limit": u32::MAX }))?;
        print_output(&history, args.json, |_| {
            for entry in list_field(&history, "imports") {
                let state = context.translate(&format!("import.history.states.{}", text_field(entry, "state")), &[]);
                let mut columns = Vec::from(["id", "when", "as", "name"].map(|name| text_field(entry, name)));
                columns.push(state);
                if entry["records"].is_null() {
                    columns.push(context.translate("import.history.unfinished", &[]));
                }
                outln!("{}", columns.join("\t"));
            }
        })?;
        return Ok(0);
    };
    let ask = |call: &str| client.call(json!({ "call": call, "import": import }));
    let mut report = ask(if args.dry_run {
        "import-undo-preview"
    } else {
        "import-undo"
    })?;
    while report["state"] == "running" {
        std::thread::sleep(POLL_INTERVAL);
        report = ask("import-undo-progress")?;
    }
    let error_of = |value: &Value| UserError::deserialize(value).unwrap_or_else(UserError::bad_reply);
    if report["state"] == "failed" {
        return Err(error_of(&report["error"]));
    }
    print_output(&report, args.json, |_| {
        for group in ["removed", "restored"] {
            for (subject_type, count) in report[group].as_object().into_iter().flatten() {
                let labels = [format!("import.undo.{group}"), format!("types.{subject_type}")];
                outln!("{}\t{count}", labels.map(|key| context.translate(&key, &[])).join("\t"));
            }
        }
        for kept in list_field(&report, "kept") {
            let reason = crate::records::void::explain(context, &client, "", error_of(&kept["reason"]));
            outln!(
                "  {}\t{}",
                text_field(&kept["row"], "number"),
                reason.message(context.language)
            );
        }
        if let Some(year) = report["earlier_year"].as_i64() {
            context.eprint("import.undo.earlier-year", &[("year", &year.to_string())]);
        }
        if report["answers"] != 0 {
            context.print("import.undo.answers", &[("n", &text_field(&report, "answers"))]);
        }
        let outcome = if args.dry_run {
            "terminal.undo-planned"
        } else {
            "terminal.undo-done"
        };
        context.print(outcome, &[("kept", &text_field(&report, "kept_total"))]);
    })?;
    Ok(u8::from(report["kept_total"] != 0))
}
