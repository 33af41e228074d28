//! `sealroad parcels ship` and the other verbs of the day's batch. Each exits with 1 if it has left out an order.

use super::Selection;
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, print_output};
use app::{Result, UserError};
use base::convert::{decode_base64, encode_base64};
use base::files::{read_file, write_file};
use base::platform::unused_path;
use clap::{ArgGroup, Args};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(crate) struct ShipArgs {
    #[command(flatten)]
    selection: Selection,
    /// The folder for the pick list, packing slips, CN22 or CN23, and the confirmation of parcels that have a number.
    #[arg(long, value_name = "DIR", required_unless_present = "dry_run")]
    out: Option<PathBuf>,
    /// Record a new lot for what the stock does not cover.
    #[arg(long)]
    make_lots: bool,
    /// Lay out the packing slips for labels of 100 × 150 mm instead of A4.
    #[arg(long)]
    thermal: bool,
    /// Only say what would be shipped.
    #[arg(long)]
    dry_run: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
#[command(group(ArgGroup::new("named").args(["numbers", "day"]).required(true).multiple(true)))]
pub(crate) struct UnshipArgs {
    #[command(flatten)]
    selection: Selection,
    /// Also the parcels that are declared to customs.
    #[arg(long)]
    force: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct NumbersArgs {
    /// A sheet of order and tracking numbers.
    #[arg(required_unless_present = "set")]
    file: Option<PathBuf>,
    /// The number of one order. An empty one removes it.
    #[arg(long, value_name = "ORDER=NUMBER", value_parser = parse_entry)]
    set: Vec<Value>,
    /// The carrier of rows that name none.
    #[arg(long)]
    carrier: Option<String>,
    /// The code or name of the shop, if several use the same order numbers.
    #[arg(long)]
    shop: Option<String>,
    /// Replace an order's number, and take a number from the order that has it.
    #[arg(long)]
    replace: bool,
    /// Keep the statuses of a replaced number, since it was of the same parcel.
    #[arg(long, requires = "replace")]
    keep_statuses: bool,
    /// Orders to one recipient that get the same number are in one box.
    #[arg(long)]
    share_box: bool,
    /// Also write the shops' confirmations of these orders into this folder.
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct ConfirmArgs {
    #[command(flatten)]
    selection: Selection,
    /// The folder for the files.
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// The carrier of parcels for which neither they nor their shop name one.
    #[arg(long)]
    carrier: Option<String>,
    /// Whether to add the links of published pages where the format allows; by default true.
    #[arg(long)]
    links: Option<bool>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct NamedArgs {
    /// The orders, by the shop's number, ours, or a tracking number.
    #[arg(value_name = "ORDER", required = true)]
    numbers: Vec<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

impl NamedArgs {
    fn orders(&self, client: &Client) -> Result<Vec<String>> {
        client.call_as(json!({ "call": "parcels-select", "filter": { "numbers": self.numbers } }))
    }
}

#[derive(Debug, Args)]
pub(crate) struct FurtherArgs {
    #[command(flatten)]
    named: NamedArgs,
    /// Only so many of this line of the order, counted from 1.
    #[arg(long, value_name = "LINE=QUANTITY", value_parser = parse_line)]
    line: Vec<(u32, u32)>,
}

pub(super) fn parse_line(text: &str) -> std::result::Result<(u32, u32), &'static str> {
    text.split_once('=')
        .and_then(|(line, quantity)| Some((line.parse::<u32>().ok()?.checked_sub(1)?, quantity.parse().ok()?)))
        .ok_or("write it like 2=1, for one piece of the second line")
}

fn parse_entry(text: &str) -> std::result::Result<Value, &'static str> {
    let (order, tracking) = text.rsplit_once('=').ok_or("write it like 1001=YT2600000001")?;
    Ok(json!({ "order": order, "tracking": tracking }))
}

pub(super) fn make_folder(folder: &Path) -> Result<()> {
    std::fs::create_dir_all(folder).map_err(|error| UserError::file(folder, &error))
}

fn count(reply: &Value, list: &str) -> usize {
    list_field(reply, list).count()
}

/// Adds the items of a list of another reply.
fn append(reply: &mut Value, other: &Value, list: &str) {
    reply[list] = list_field(reply, list)
        .chain(list_field(other, list))
        .cloned()
        .collect();
}

/// Adds the shops that got no confirmation to a list of the reply.
fn append_questions(reply: &mut Value, confirmations: &Value, list: &str) {
    append(reply, &json!({ list: confirmations["questions"] }), list);
}

/// Prints a reply with its summary, and returns the exit code. `hint` names the flag that resolves problems.
pub(super) fn report(
    context: &CliContext,
    reply: &Value,
    as_json: bool,
    (summary, number): (&str, usize),
    hint: Option<&str>,
) -> Result<u8> {
    print_output(reply, as_json, |_| {
        for (list, title) in [
            ("problems", "parcel-batch.left-out"),
            ("warnings", "parcel-batch.to-check"),
            ("instructions", "parcel-batch.instructions"),
        ] {
            if count(reply, list) > 0 {
                context.eprint(title, &[("number", &count(reply, list).to_string())]);
            }
            for problem in list_field(reply, list) {
                let line = format!("  {}: {}", text_field(problem, "number"), text_field(problem, "reason"));
                errln!("{}", line.replace(char::is_control, " "));
            }
        }
        list_field(reply, "shortages").for_each(|shortage| errln!("{}", text_field(shortage, "text")));
        for concern in list_field(reply, "concerns") {
            let key = text_field(concern, "code").replacen("consequence.", "consequences.", 1);
            if let Some(number) = concern["values"]["number"].as_str() {
                context.eprint(&key, &[("number", number)]);
            }
        }
        if let Some(hint) = hint {
            context.eprint(hint, &[]);
        }
        context.print(
            summary,
            &[
                ("number", &number.to_string()),
                ("unchanged", &text_field(reply, "unchanged")),
            ],
        );
        for number in list_field(reply, "numbers").filter_map(Value::as_str) {
            outln!("  {number}");
        }
        for path in list_field(reply, "files").filter_map(Value::as_str) {
            context.print("terminal.written", &[("path", path)]);
        }
    })?;
    Ok(u8::from(count(reply, "problems") > 0))
}

/// Returns the paths. The files of an earlier batch stay.
pub(super) fn save<'a>(files: impl Iterator<Item = &'a Value>, folder: &Path) -> Result<Value> {
    let mut paths = Vec::new();
    for file in files {
        let path = unused_path(folder, &text_field(file, "name"));
        write_file(&path, &decode_base64(&text_field(file, "content"), "content")?)?;
        paths.push(path.display().to_string());
    }
    Ok(json!(paths))
}

/// Each of the reply's `questions` gets the `reason` that names the option which answers it.
fn write_confirmations(
    context: &CliContext,
    client: &Client,
    orders: &Value,
    args: Option<&ConfirmArgs>,
    folder: &Path,
) -> Result<Value> {
    let carrier = args.and_then(|args| args.carrier.as_deref());
    let links = args.and_then(|args| args.links);
    let mut reply =
        client.call(json!({ "call": "parcels-confirmation", "orders": orders, "carrier": carrier, "links": links }))?;
    for question in reply["questions"].as_array_mut().into_iter().flatten() {
        let id = text_field(question, "id");
        let shop = text_field(&question["shop"], "code");
        question["reason"] = json!(context.translate("parcel-batch.hint-key", &[("id", &id), ("shop", &shop)]));
    }
    let parcels = list_field(&reply, "files").filter_map(|shop| shop["parcels"].as_u64());
    reply["confirmed"] = json!(parcels.sum::<u64>());
    reply["files"] = save(list_field(&reply, "files").map(|shop| &shop["file"]), folder)?;
    Ok(reply)
}

fn write_documents(
    context: &CliContext,
    client: &Client,
    reply: &mut Value,
    stock: Option<&str>,
    folder: &Path,
) -> Result<()> {
    let mut papers = client
        .call(json!({ "call": "parcels-print", "orders": reply["shipped"], "stock": stock, "language": context.language.tag() }))?;
    reply["files"] = save(list_field(&papers, "files"), folder)?;
    client.call(json!({ "call": "parcels-print-saved", "orders": papers["printed"] }))?;
    append(reply, &papers, "problems");
    papers["problems"].take();
    super::papers::report(context, &papers);
    // Most parcels get their numbers later, which is no problem.
    let confirmations = write_confirmations(context, client, &reply["shipped"], None, folder)?;
    append(reply, &confirmations, "files");
    append(reply, &confirmations, "warnings");
    append_questions(reply, &confirmations, "warnings");
    Ok(())
}

pub(super) fn ship(context: &CliContext, args: &ShipArgs) -> Result<u8> {
    let folder = args.out.as_deref().filter(|_| !args.dry_run);
    let (client, call, summary) = match folder {
        Some(_) => (Client::open_unlocked(context)?, "parcels-ship", "parcel-batch.shipped"),
        None => (
            Client::open_readable(context)?,
            "parcels-ship-preview",
            "parcel-batch.ship-why",
        ),
    };
    let orders = args.selection.orders(&client, Some("to-ship"))?;
    let unprinted: Vec<String> =
        client.call_as(json!({ "call": "parcels-select", "filter": { "status": "unprinted" } }))?;
    folder.map(make_folder).transpose()?;
    let mut reply = client.call(json!({ "call": call, "orders": orders, "make_lots": args.make_lots }))?;
    let shipped = count(&reply, "shipped");
    if let Some(folder) = folder.filter(|_| shipped > 0) {
        write_documents(context, &client, &mut reply, args.thermal.then_some("thermal"), folder)
            .inspect_err(|_| context.eprint("parcel-batch.hint-print", &[]))?;
    }
    if !unprinted.is_empty() {
        context.eprint(
            "parcel-batch.hint-unprinted",
            &[("number", &unprinted.len().to_string())],
        );
        reply["unprinted"] = json!(unprinted);
    }
    let code = report(context, &reply, args.json, (summary, shipped), None)?;
    if !args.json {
        name_answers(context, &reply, args.make_lots);
    }
    Ok(code)
}

/// Names the commands that let the orders go which were left out.
fn name_answers(context: &CliContext, reply: &Value, makes_lots: bool) {
    let hint = |shortage: &Value| {
        if !shortage["lot_unknown"].is_null() {
            Some("parcel-batch.hint-unknown")
        } else if shortage["can_make"] == true {
            (!makes_lots).then_some("parcel-batch.hint-make-lots")
        } else {
            Some("parcel-batch.hint-lots")
        }
    };
    for hint in BTreeSet::from_iter(list_field(reply, "shortages").filter_map(hint)) {
        context.eprint(hint, &[]);
    }
    for question in list_field(reply, "refunds") {
        context.eprint(
            "parcel-batch.hint-refund",
            &[("number", &text_field(question, "number"))],
        );
        for line in list_field(question, "lines") {
            let position = line["line"].as_u64().unwrap_or_default() + 1;
            let text = format!(
                "  {position}: {} × {}",
                text_field(line, "quantity"),
                text_field(line, "sku")
            );
            errln!("{}", text.replace(char::is_control, " "));
        }
    }
}

pub(super) fn unship(context: &CliContext, args: &UnshipArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let orders = args.selection.orders(&client, None)?;
    let reply = client.call(json!({ "call": "parcels-unship", "orders": orders, "force": args.force }))?;
    let hint = (count(&reply, "forceable") > 0).then_some("parcel-batch.hint-force");
    report(
        context,
        &reply,
        args.json,
        ("parcel-batch.unshipped", count(&reply, "unshipped")),
        hint,
    )
}

pub(super) fn further(context: &CliContext, args: &FurtherArgs, is_replacement: bool) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let lines = Some(&args.line).filter(|lines| !lines.is_empty());
    let orders = args.named.orders(&client)?;
    let parts = Vec::from_iter(orders.iter().map(|order| json!({ "order": order, "lines": lines })));
    let reply = client.call(json!({ "call": "parcels-further", "parts": parts, "is_replacement": is_replacement }))?;
    let summary = ("parcel-batch.further-made", count(&reply, "orders"));
    report(context, &reply, args.named.json, summary, None)
}

pub(super) fn rejoin(context: &CliContext, args: &NamedArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let reply = client.call(json!({ "call": "parcels-rejoin", "orders": args.orders(&client)? }))?;
    let summary = ("parcel-batch.rejoined", count(&reply, "orders"));
    report(context, &reply, args.json, summary, None)
}

pub(super) fn numbers(context: &CliContext, args: &NumbersArgs) -> Result<u8> {
    let content = args
        .file
        .as_deref()
        .map(read_file)
        .transpose()?
        .map(|bytes| encode_base64(&bytes));
    let client = Client::open_unlocked(context)?;
    args.out.as_deref().map(make_folder).transpose()?;
    let mut reply = client.call(
        json!({ "call": "parcels-numbers", "entries": args.set, "content": content,
        "carrier": args.carrier, "shop": args.shop, "replace": args.replace, "keep_statuses": args.keep_statuses,
        "share_box": args.share_box }),
    )?;
    if let Some(folder) = &args.out {
        let confirmations = write_confirmations(context, &client, &reply["orders"], None, folder)?;
        append(&mut reply, &confirmations, "files");
        append(&mut reply, &confirmations, "problems");
        append_questions(&mut reply, &confirmations, "problems");
        append(&mut reply, &confirmations, "warnings");
    }
    let unchanged = text_field(&reply, "unchanged").parse().unwrap_or(0);
    let hint = if reply["can_share_box"] == true {
        Some("parcel-batch.hint-share-box")
    } else if reply["conflicts"] != 0 {
        Some("parcel-batch.hint-replace")
    } else {
        (reply["has_statuses"] == true).then_some("parcel-batch.statuses-ended")
    };
    report(
        context,
        &reply,
        args.json,
        (
            "parcel-batch.numbered",
            count(&reply, "orders").saturating_sub(unchanged),
        ),
        hint,
    )
}

pub(super) fn confirm(context: &CliContext, args: &ConfirmArgs) -> Result<u8> {
    let client = Client::open_readable(context)?;
    let orders = args.selection.orders_or_todays(&client)?;
    make_folder(&args.out)?;
    let confirmations = write_confirmations(context, &client, &json!(orders), Some(args), &args.out)?;
    let mut reply = confirmations.clone();
    append_questions(&mut reply, &confirmations, "problems");
    let confirmed = text_field(&reply, "confirmed").parse().unwrap_or(0);
    let hint = (args.selection.is_default() && orders.is_empty()).then_some("parcel-batch.hint-day");
    report(context, &reply, args.json, ("parcel-batch.confirmed", confirmed), hint)
}
