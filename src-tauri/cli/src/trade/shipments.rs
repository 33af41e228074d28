//! `sealroad shipments`: finds shipments as the board does, and prints a line for each container where they differ.

use crate::admin::maintenance;
use crate::alliance::governance::{list_field, text_field};
use crate::output::outln;
use crate::{CliContext, print_output};
use app::Result;
use clap::Args;
use serde_json::{Value, json};

const PAGE_ROWS: usize = 500;
const FILTERS: [&str; 11] = [
    "all",
    "open",
    "late",
    "held",
    "carrier-held",
    "rolled",
    "back-in-terminal",
    "eta-slipped",
    "last-free-day",
    "demurrage",
    "empty-to-return",
];

/// Arguments of `shipments`.
#[derive(Debug, Args)]
pub(crate) struct ShipmentsArgs {
    /// A name, or part of any number: job, container, seal, booking, master or house B/L, air waybill.
    text: Option<String>,
    /// A filter of the board; by default `all` with a text, and `open` without.
    #[arg(long, value_parser = FILTERS)]
    only: Option<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs the command.
pub(crate) fn run(context: &CliContext, args: &ShipmentsArgs) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let text = args.text.as_deref().unwrap_or_default();
    let chip = args
        .only
        .as_deref()
        .unwrap_or(if text.is_empty() { "open" } else { "all" });
    let mut found: Vec<Value> = Vec::new();
    loop {
        let page = client.call(
            json!({ "call": "list", "table": "shipments", "text": text, "chip": chip, "sort": "number",
            "descending": false, "offset": found.len(), "limit": PAGE_ROWS, "trade": true }),
        )?;
        let rows = list_field(&page, "rows").zip(list_field(&page, "trade"));
        found.extend(rows.map(|(row, facts)| json!({ "row": row, "freight": facts["freight"] })));
        if list_field(&page, "rows").count() < PAGE_ROWS {
            break;
        }
    }
    print_output(&found, args.json, |found| {
        context.eprint("terminal.shipments-header", &[]);
        found.iter().for_each(|shipment| print_shipment(context, shipment));
    })
}

fn print_shipment(context: &CliContext, shipment: &Value) {
    let row = &shipment["row"];
    let freight = &shipment["freight"];
    for line in [&freight["lines"][0]]
        .into_iter()
        .chain(list_field(freight, "lines").skip(1))
    {
        let containers = Vec::from_iter(list_field(line, "containers").filter_map(Value::as_str));
        let status = match line["working"]["label"].as_str() {
            Some(label) => label.to_owned(),
            None => format!("states.{}", text_field(row, "status")),
        };
        let is_its = |time: &&Value| {
            time["container"]
                .as_str()
                .is_none_or(|number| containers.contains(&number))
        };
        let periods = list_field(freight, "free_time")
            .filter(is_its)
            .map(|time| &time["demurrage"]);
        let period = periods
            .min_by_key(|period| period["last_day"].as_str())
            .unwrap_or(&Value::Null);
        let mark = if period["is_estimated"] == true { "~" } else { "" };
        let eta = base::json::from_value(line["eta"].clone()).map(|eta| node::calendar::day_of_event(&eta).to_string());
        let cells = [
            text_field(row, "number"),
            text_field(freight, "master_bill"),
            text_field(row, "bill_of_lading"),
            containers.join(" "),
            context.translate(&status, &[]),
            text_field(line, "conveyance"),
            eta.unwrap_or_default(),
            format!("{mark}{}", text_field(period, "last_day")),
        ];
        outln!("{}", cells.join("\t"));
    }
}
