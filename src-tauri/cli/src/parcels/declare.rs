//! `sealroad parcels declare`.

use super::Selection;
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, print_output};
use app::{ErrorCode, Result, UserError};
use base::convert::decode_base64;
use base::i18n::{Language, translate};
use clap::Args;
use formats::day::Day;
use serde::Deserialize as _;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

/// Further orders of an exception, and further files, are only counted.
const MAX_NAMED: usize = 20;

#[derive(Debug, Args)]
pub(crate) struct DeclareArgs {
    #[command(flatten)]
    selection: Selection,
    /// The folder for the files. Without it nothing is declared, and all details and exceptions are listed.
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// The day on which the parcels leave China, such as 2027-03-01; required to write 9610 lists.
    #[arg(long, value_name = "DAY", value_parser = parse_day)]
    export_day: Option<Day>,
    /// Remember a detail, named as in the list: office=5314, or LAMP-01:code=9405210000.
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Also write the messages again that China's customs have rejected; see `customs receipts`.
    #[arg(long, group = "repeat")]
    rejected: bool,
    /// Write the files of declared parcels again, under the same references.
    #[arg(long, group = "repeat", requires = "Selection")]
    again: bool,
    /// Like --again, with China's messages marked as changes.
    #[arg(long, group = "repeat", requires = "Selection")]
    amend: bool,
    /// Leave the open declarations of the named orders to the carrier or a broker.
    #[arg(long, group = "repeat", requires_all = ["Selection", "out"])]
    elsewhere: bool,
    /// Mark the named orders as undeclared.
    #[arg(long, group = "repeat", requires = "Selection")]
    reopen: bool,
    /// Correct the country that the named orders are sent from: DE, CN.
    #[arg(long, value_name = "COUNTRY", requires = "Selection")]
    sent_from: Option<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

fn parse_day(text: &str) -> std::result::Result<Day, &'static str> {
    Day::parse(text).map_err(|_| "write it like 2027-03-01")
}

fn entry_name(entry: &Value) -> String {
    match (text_field(entry, "owner"), text_field(entry, "name")) {
        (owner, name) if owner.is_empty() => name,
        (owner, name) => format!("{owner}:{name}"),
    }
}

/// One value may bring up further entries, so this goes in rounds.
fn set_details(client: &Client, selection: &Selection, mut preview: Value, mut pairs: Vec<String>) -> Result<()> {
    while let Some(first) = pairs.first().cloned() {
        let reply = client.call(preview.clone())?;
        let mut entries = Vec::new();
        for entry in list_field(&reply, "entries") {
            let start = format!("{}=", entry_name(entry));
            let values = pairs.iter().filter_map(|pair| pair.strip_prefix(&start));
            entries
                .extend(values.map(|value| json!({ "about": entry["about"], "name": entry["name"], "value": value })));
            pairs.retain(|pair| !pair.starts_with(&start));
        }
        if entries.is_empty() && preview["orders"].is_null() {
            // Parcels that need no declaration still have details for their papers.
            preview["orders"] = json!(selection.orders(client, Some("shipped"))?);
            continue;
        }
        if entries.is_empty() {
            return Err(ErrorCode::DeclarationUnknownEntry.with("value", first));
        }
        client.call(json!({ "call": "parcels-customs-save", "entries": entries }))?;
    }
    Ok(())
}

fn write_files(folder: &Path, files: &Value) -> Result<Vec<String>> {
    std::fs::create_dir_all(folder).map_err(|error| UserError::file(folder, &error))?;
    let write = |file: &Value| {
        let path = folder.join(base::platform::portable_name(&text_field(file, "name")));
        let content = decode_base64(&text_field(file, "content"), "content")?;
        std::fs::write(&path, content).map_err(|error| UserError::file(&path, &error))?;
        Ok(path.display().to_string())
    };
    files.as_array().into_iter().flatten().map(write).collect()
}

pub(super) fn run(context: &CliContext, args: &DeclareArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let selection = &args.selection;
    let is_chosen = !selection.numbers.is_empty() || selection.shop.is_some() || selection.day.is_some();
    let orders = is_chosen
        .then(|| selection.orders(&client, Some("shipped")))
        .transpose()?;
    let mode = match (args.again, args.amend) {
        (true, _) => "again",
        (_, true) => "amend",
        _ if args.rejected => "rejected",
        _ => "new",
    };
    let preview = json!({ "call": "parcels-declare-preview", "orders": orders, "mode": mode });
    if let Some(country) = &args.sent_from {
        client.call(json!({ "call": "parcels-sent-from", "orders": orders, "country": country }))?;
    }
    set_details(&client, selection, preview.clone(), args.set.clone())?;
    let mark = json!({ "call": "parcels-customs-mark", "orders": orders, "border": null, "elsewhere": args.elsewhere });
    if args.reopen {
        client.call(mark.clone())?;
    }
    let write = |mode| {
        client.call(
            json!({ "call": "parcels-declare", "orders": orders, "mode": mode, "archive": false,
            "export_day": args.export_day }),
        )
    };
    let reply = match &args.out {
        Some(folder) => {
            let mut paths = Vec::new();
            if args.elsewhere {
                paths = write_files(folder, &write("broker")?["files"])?;
                client.call(mark)?;
            }
            let mut reply = write(mode)?;
            paths.extend(write_files(folder, &reply["files"])?);
            reply["files"] = json!(paths);
            client
                .call(json!({ "call": "parcels-declare-saved", "written": reply["written"] }))
                .inspect_err(|_| errln!("{}", context.translate("parcel-customs.not-noted", &[])))?;
            reply
        }
        None => client.call(preview)?,
    };
    print_output(&reply, args.json, |reply| {
        outln!("{}", summary(context.language, reply, args.out.is_some(), is_chosen));
        print_open(context, reply, args.out.is_some());
    })?;
    Ok(list_field(&reply, "exceptions")
        .any(|one| one["is_blocking"] == true)
        .into())
}

/// What was declared, its files, and what to do with them.
fn summary(language: Language, reply: &Value, is_written: bool, is_chosen: bool) -> String {
    let text = |key: &str, values: &[(&str, &str)]| translate(language, &format!("parcel-customs.{key}"), values);
    let [exports, imports, before] = ["exports", "imports", "declared_before"].map(|name| text_field(reply, name));
    let title = if is_written { "done" } else { "ready" };
    let mut lines = vec![text(title, &[("exports", &exports), ("imports", &imports)])];
    // Without a selection only open parcels are read, so the count would miss the others.
    if is_chosen && before != "0" {
        lines.push(text("before", &[("n", &before)]));
    }
    // The files of single parcels come first.
    let paths = Vec::from_iter(list_field(reply, "files").filter_map(Value::as_str));
    let (more, named) = paths.split_at(paths.len().saturating_sub(MAX_NAMED));
    lines.extend(
        named
            .iter()
            .map(|&path| translate(language, "terminal.written", &[("path", path)])),
    );
    if !more.is_empty() {
        lines.push(text("more-files", &[("n", &more.len().to_string())]));
    }
    if is_written && (exports != "0" || imports != "0") {
        lines.push(text("next", &[]));
        lines.extend((exports != "0").then(|| text("next-exports", &[])));
        lines.extend((imports != "0").then(|| text("next-imports", &[])));
    }
    lines.join("\n")
}

fn print_open(context: &CliContext, reply: &Value, is_written: bool) {
    let text =
        |key: &str, values: &[(&str, &str)]| translate(context.language, &format!("parcel-customs.{key}"), values);
    for exception in list_field(reply, "exceptions") {
        let numbers: Vec<&str> = list_field(exception, "orders")
            .filter_map(|order| order[1].as_str())
            .collect();
        let border = exception["border"]
            .as_str()
            .map(|border| text(&format!("groups.{border}"), &[]) + ": ");
        outln!("\n{}{}", border.unwrap_or_default(), text_field(exception, "reason"));
        match exception["cause"].as_str() {
            Some("rejected") => outln!("  sealroad parcels declare --rejected --out DIR"),
            Some("above-limit") => outln!("  sealroad parcels declare --set above-limit=h1"),
            Some("no-tracking") => outln!("  sealroad parcels numbers FILE"),
            Some("shared-tracking") => outln!("  sealroad parcels numbers --replace --set ORDER=NUMBER"),
            Some("not-shipped") => outln!("  sealroad parcels ship --out DIR"),
            Some("inside-eu" | "partly-inside-eu") => outln!("  sealroad parcels declare ORDER --sent-from COUNTRY"),
            Some("address") => outln!("  sealroad parcels edit --help"),
            _ => {}
        }
        let (named, more) = numbers.split_at(numbers.len().min(MAX_NAMED));
        let count = text("parcels", &[("n", &numbers.len().to_string())]);
        outln!(
            "  {count} ({}{})",
            named.join(", "),
            if more.is_empty() { "" } else { ", …" }
        );
    }
    let shown = list_field(reply, "entries").filter(|entry| !is_written || !entry["problem"].is_null());
    for (at, entry) in shown.enumerate() {
        if at == 0 {
            outln!("\n{}", text("set-hint", &[]));
        }
        let problem =
            UserError::deserialize(&entry["problem"]).map(|problem| format!(": {}", problem.message(context.language)));
        let pair = format!("{}={}", entry_name(entry), text_field(entry, "value"));
        outln!(
            "  {pair:<32} {}{}",
            text_field(entry, "label"),
            problem.unwrap_or_default()
        );
        for option in list_field(entry, "options") {
            let [code, label] = [0, 1].map(|at| option[at].as_str().unwrap_or_default());
            outln!("      {code}: {label}");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Language, json, summary};

    #[test]
    fn the_summary_speaks_only_of_what_was_written() {
        let says = |exports: u32, is_chosen: bool| {
            let reply = json!({ "exports": exports, "imports": 0, "declared_before": 1, "files": ["a.xlsx"] });
            let text = summary(Language::En, &reply, true, is_chosen);
            ["a.xlsx", "CEB", "declarant", "before"].map(|word| text.contains(word))
        };
        assert_eq!(says(0, false), [true, false, false, false]);
        assert_eq!(says(2, true), [true, true, false, true]);
    }
}
