//! `sealroad moved`: prints the effects of a record across all systems, and those of the responses to it.

use crate::admin::maintenance;
use crate::alliance::governance::{list_field, text_field};
use crate::output::outln;
use crate::{CliContext, print_json};
use app::Result;
use clap::Args;
use serde_json::{Value, json};

/// Arguments of `sealroad moved`.
#[derive(Debug, Args)]
pub(crate) struct EffectsArgs {
    /// The record's id.
    record: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs `sealroad moved`.
pub(crate) fn run(context: &CliContext, args: &EffectsArgs) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let seen = client.call(json!({ "call": "consequences", "record": args.record }))?;
    if args.json {
        print_json(&seen)?;
        return Ok(0);
    }
    print_effects(context, &seen);
    for answer in list_field(&seen, "followed") {
        let record = answer.get("record").unwrap_or(answer);
        let kind = text_field(&record["payload"], "kind");
        let kind = kind.trim_end_matches(|c: char| c == '.' || c.is_ascii_digit());
        outln!(
            "{}  {}",
            context.translate(&format!("kinds.{kind}"), &[]),
            text_field(record, "id")
        );
        print_effects(context, answer);
    }
    Ok(0)
}

fn print_effects(context: &CliContext, effects: &Value) {
    for moved in list_field(effects, "moved") {
        let row = moved.get("row").unwrap_or(moved);
        let took = text_field(moved, "took");
        let how = context.translate(&["terminal.moved.", &took].concat(), &[]);
        outln!("    {}  {how}", text_field(row, "subject"));
        for change in list_field(moved, "changes").filter(|_| took == "changed") {
            let [what, before, after] = ["what", "before", "after"].map(|name| text_field(change, name));
            outln!("        {what}: {before} → {after}");
        }
    }
}
