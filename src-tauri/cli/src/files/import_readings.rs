//! Prints how a file was read, and lists and confirms the firm's readings.

use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::Result;
use serde_json::{Value, json};

/// Leaves only the new readings in a report, without their samples: those may name consumers, and reports are logged.
pub(crate) fn keep_new(report: &mut Value) {
    for path in ["/reading/columns", "/reading/statuses"] {
        if let Some(readings) = report.pointer_mut(path).and_then(Value::as_array_mut) {
            readings.retain(|reading| reading["is_new"] == true);
            for reading in readings.iter_mut().filter_map(Value::as_object_mut) {
                reading.remove("samples");
                reading.remove("choices");
            }
        }
    }
}

fn line(reading: &Value) -> String {
    let mark = if reading["is_new"] == true { '*' } else { ' ' };
    let [id, meaning, label] = ["id", "meaning", "label"].map(|name| text_field(reading, name));
    format!("{mark} {id}={meaning}\t{label}")
}

/// Prints each column and status with its rows and samples, and then the totals.
pub(crate) fn print(context: &CliContext, report: &Value) {
    let Some(all) = report.get("reading") else { return };
    context.print("terminal.reading", &[]);
    for reading in list_field(all, "columns").chain(list_field(all, "statuses")) {
        let samples: Vec<&str> = list_field(reading, "samples").filter_map(Value::as_str).collect();
        let samples = samples.join(" | ").replace(char::is_control, " ");
        outln!("{}\t{}\t{samples}", line(reading), text_field(reading, "rows"));
    }
    for total in list_field(all, "totals") {
        let [label, value, unit] = ["label", "value", "unit"].map(|name| text_field(total, name));
        let unit = if total["name"] == "status" { "" } else { unit.as_str() };
        outln!("= {label}\t{value}\t{unit}");
    }
}

/// Says how many statuses are read for the first time, on standard error, since scripts read the report. A column needs
/// no such warning: its header is known, or it is asked about.
pub(crate) fn warn_of_new(context: &CliContext, report: &Value) {
    let reading = &report["reading"];
    let columns = reading["columns"].as_array().into_iter().flatten();
    let new_columns = columns.filter(|column| column["is_new"] == true).count() as u64;
    let new_statuses = reading["new"].as_u64().unwrap_or_default().saturating_sub(new_columns);
    if new_statuses > 0 {
        context.eprint("terminal.readings-new", &[("n", &new_statuses.to_string())]);
    }
}

/// Confirms the `chosen` meanings, with `confirms_new` also all other new readings, and lists the readings.
pub(crate) fn run(
    context: &CliContext,
    client: &Client,
    chosen: &[(String, String)],
    confirms_new: bool,
    as_json: bool,
) -> Result<u8> {
    let list = |only_new: bool| {
        client.call(json!({
            "call": "import-readings", "text": "", "only_new": only_new, "offset": 0, "limit": u32::MAX,
            "language": context.language.tag(),
        }))
    };
    let mut choices: Vec<Value> = chosen
        .iter()
        .map(|(id, meaning)| json!({ "id": id, "meaning": meaning }))
        .collect();
    if confirms_new {
        let new = list(true)?;
        let readings = list_field(&new, "readings").map(|known| &known["reading"]);
        choices.extend(
            readings.map(
                |reading| json!({ "id": reading["id"], "meaning": reading["meaning"], "shown": reading["meaning"] }),
            ),
        );
    }
    if !choices.is_empty() {
        client.call(json!({ "call": "import-readings-confirm", "readings": choices }))?;
    }
    print_output(&list(false)?, as_json, |page| {
        for known in list_field(page, "readings") {
            outln!("{}\t{}", line(&known["reading"]), text_field(known, "source"));
        }
    })
}
