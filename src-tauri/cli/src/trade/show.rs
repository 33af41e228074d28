//! `sealroad show`: prints the containers of a shipment as its page shows them.

use crate::admin::maintenance;
use crate::alliance::governance::list_field;
use crate::goods::trace;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::Result;
use clap::Args;
use serde_json::{Value, json};
use systems::sealed_texts::is_token;

/// Arguments of `sealroad show`.
#[derive(Debug, Args)]
pub(crate) struct ShowArgs {
    /// The shipment's number.
    shipment: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs `sealroad show`.
pub(crate) fn run(context: &CliContext, args: &ShowArgs) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let shipment = trace::resolve(&client, &args.shipment, &["shipment"])?;
    let progress = client.call(json!({ "call": "shipment-progress", "shipment": shipment }))?;
    print_output(&progress, args.json, |progress| {
        if progress.is_null() {
            context.print("states.cancelled", &[])
        } else {
            list_field(progress, "containers").for_each(|container| print_container(context, container))
        }
    })
}

/// None for a sealed text that was erased, or not opened to us.
fn text(value: &Value) -> Option<String> {
    value.as_str().filter(|text| !is_token(text)).map(str::to_owned)
}

/// At its place; without the time if only the day is known.
fn local_time(at: &Value) -> Option<String> {
    let time = at["time"].as_str()?.parse::<ledger::Time>().ok()?;
    let zone = at["zone"].as_str()?;
    let offset: i64 = zone.replace(':', "").parse().ok()?;
    let local = time
        .plus_millis((offset / 100 * 60 + offset % 100) * 60_000)
        .to_string();
    Some(match (local.get(..10)?, local.get(11..19)?) {
        (day, "23:59:59") => day.to_owned(),
        (day, clock) => format!("{day} {} {zone}", clock.get(..5)?),
    })
}

fn print_line(indent: &str, parts: impl IntoIterator<Item = Option<String>>) {
    outln!("{indent}{}", Vec::from_iter(parts.into_iter().flatten()).join(" · "));
}

fn print_container(context: &CliContext, container: &Value) {
    let kind = |kind: &str| context.translate(&format!("tracking.kinds.{kind}"), &[]);
    let timed = |of: &Value, name: &str| Some(format!("{} {}", kind(name), local_time(&of[name])?));
    let status =
        text(&container["status"]).map(|status| context.translate(&format!("containers.status.{status}"), &[]));
    let final_eta =
        local_time(&container["final_eta"]).map(|when| context.translate("containers.final-eta", &[("when", &when)]));
    let head = [
        text(&container["container"]),
        status,
        text(&container["place"]["name"]),
        text(&container["conveyance"]),
        timed(container, "eta"),
        final_eta,
    ];
    let holds = list_field(container, "holds").map(|hold| hold["kind"].as_str().map(kind));
    print_line("", head.into_iter().chain(holds));
    for leg in list_field(container, "legs") {
        let ends = ["from", "to"]
            .map(|end| text(&leg[end]["name"]).unwrap_or_else(|| "…".to_owned()))
            .join(" → ");
        let first = |names: &[&str]| names.iter().find_map(|name| timed(leg, name));
        print_line(
            "  ",
            [
                Some(ends),
                text(&leg["conveyance"]),
                first(&["departed", "loaded", "etd"]),
                first(&["arrived", "eta"]),
            ],
        );
    }
    for event in list_field(container, "history") {
        let words = text(&event["text"]).filter(|_| event["kind"] == "other");
        let what = words.or_else(|| event["kind"].as_str().map(kind));
        print_line(
            "    ",
            [
                local_time(&event["at"]),
                what,
                text(&event["place"]["name"]),
                text(&event["conveyance"]),
            ],
        );
    }
}
