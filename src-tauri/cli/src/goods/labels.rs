//! `sealroad labels` and `sealroad serials`.

use super::lot_numbers;
use crate::CliContext;
use crate::client::Client;
use crate::output::outln;
use app::{ErrorCode, Result};
use base::convert::{decode_base64, encode_base64};
use base::files::read_file;
use clap::{Args, Subcommand};
use serde_json::{Value, json};
use std::path::PathBuf;

/// The arguments of `sealroad labels`.
#[derive(Debug, Args)]
pub(crate) struct LabelsArgs {
    /// Our product, lot or item: its subject, or the lot or article number. A lot gets a label for each serial number.
    subject: String,
    /// Where the passports are on the web; remembered for the next time.
    #[arg(long, value_name = "URL")]
    base_url: Option<String>,
    /// File to write; its ending is the format: .pdf, .zpl, or .csv for a print shop.
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
    /// The barcode.
    #[arg(long, value_parser = ["qr", "datamatrix", "gs1-128"], default_value = "qr")]
    symbol: String,
    /// a4-8, a4-21, a4-24, a4-40, a4-65, or a roll as WIDTHxHEIGHT in mm. Default: a4-24, for ZPL 60x40.
    #[arg(long)]
    stock: Option<String>,
    /// The first free position on the first sheet, from 1.
    #[arg(long, value_name = "POSITION")]
    start: Option<u32>,
    /// The thermal printer's resolution: 203, 300 or 600.
    #[arg(long)]
    dpi: Option<u32>,
    /// Only the series with this record id.
    #[arg(long, value_name = "RECORD")]
    series: Option<String>,
    /// Begin with this serial number.
    #[arg(long, value_name = "SERIAL")]
    from: Option<String>,
    /// At most so many serial numbers; without any, the number of copies.
    #[arg(long)]
    count: Option<u32>,
    /// Label the lot itself, though it has serial numbers.
    #[arg(long, conflicts_with_all = ["series", "from", "hidden_code"])]
    without_serials: bool,
    /// Print each unit's hidden code, to be covered with a scratch-off sticker.
    #[arg(long)]
    hidden_code: bool,
    /// The language of the name and the captions.
    #[arg(long, value_parser = ["en", "zh", "de"], default_value = "en")]
    language: String,
}

/// The commands of `sealroad serials`.
#[derive(Debug, Subcommand)]
pub(crate) enum SerialsCommand {
    /// Sign up to a million serial numbers for a lot: consecutive, random, or those of a file.
    Add {
        /// The lot: its subject or number.
        lot: String,
        /// How many.
        #[arg(long, required_unless_present = "file")]
        count: Option<u32>,
        /// The first of consecutive numbers, such as SN000001. Default: the next one.
        #[arg(long, value_name = "SERIAL")]
        first: Option<String>,
        /// Make numbers that nobody can guess.
        #[arg(long, conflicts_with = "first")]
        random: bool,
        /// A text file with one on each line, or a spreadsheet with a column headed "Serial number".
        #[arg(long, conflicts_with_all = ["count", "first", "random"])]
        file: Option<PathBuf>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// List the series of a lot. `sealroad labels` writes their numbers as CSV.
    List {
        /// The lot: its subject or number.
        lot: String,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Check a serial number: exit 0 the lot has it, 1 it has not, 3 only its owner can tell.
    Check {
        /// The lot: its subject or number.
        lot: String,
        /// The serial number.
        serial: String,
        /// Print JSON, with the proofs.
        #[arg(long)]
        json: bool,
    },
    /// Withdraw a series that was made by mistake. Its labels are then unknown.
    Withdraw {
        /// The lot: its subject or number.
        lot: String,
        /// The record id of the series.
        series: String,
        /// Why.
        #[arg(long)]
        reason: String,
    },
}

/// Writes the file of labels.
pub(crate) fn labels(context: &CliContext, args: &LabelsArgs) -> Result<u8> {
    let format = args
        .out
        .extension()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase();
    if !["pdf", "zpl", "csv"].contains(&format.as_str()) {
        let error = ErrorCode::UnknownChoice.at("out");
        return Err(error.with("value", format).with("expected", "pdf, zpl, csv"));
    }
    let client = Client::open_unlocked(context)?;
    lot_numbers::deliveries(context, &client, &args.subject)?;
    let reply = client.call(json!({ "call": "labels", "request": {
        "subject": args.subject, "base_url": args.base_url, "format": format, "symbol": args.symbol,
        "stock": args.stock, "start": args.start, "dpi": args.dpi, "series": args.series, "from": args.from,
        "count": args.count, "without_serials": args.without_serials, "hidden_code": args.hidden_code,
        "language": args.language } }))?;
    let content = decode_base64(reply["file"]["content"].as_str().unwrap_or_default(), "content")?;
    context.save(&args.out, &content)?;
    if let Some(next) = reply["next"].as_str() {
        context.print("terminal.labels-next", &[("next", next)]);
    }
    if reply["is_page_missing"] == true {
        context.eprint("passport.not-online-cli", &[]);
    }
    Ok(0)
}

fn print_series(line: &Value) {
    let text = |name: &str| line[name].as_str().unwrap_or("-");
    outln!(
        "{}\t{}\t{}\t{}",
        text("record"),
        line["count"],
        text("first"),
        text("last")
    );
}

/// The page of a lot's serial numbers, with those of its later deliveries.
fn all_series(context: &CliContext, client: &Client, lot: &str) -> Result<Value> {
    let read = |subject: &str| client.call(json!({ "call": "serials", "subject": subject }));
    let mut page = read(lot)?;
    for subject in lot_numbers::deliveries(context, client, lot)?.iter().skip(1) {
        let later = read(subject)?;
        let count: u64 = [&page, &later].iter().filter_map(|one| one["serials"].as_u64()).sum();
        page["serials"] = json!(count);
        if let Some(series) = page["series"].as_array_mut() {
            series.extend(later["series"].as_array().into_iter().flatten().cloned());
        }
    }
    Ok(page)
}

/// Runs a command of `sealroad serials`.
pub(crate) fn serials(context: &CliContext, command: &SerialsCommand) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    match command {
        SerialsCommand::Add {
            lot,
            count,
            first,
            random,
            file,
            json,
        } => {
            let source = match file {
                Some(path) => json!({ "file": encode_base64(&read_file(path)?) }),
                None if *random => json!({ "random": count }),
                None => json!({ "range": { "first": first, "count": count } }),
            };
            lot_numbers::note_later_deliveries(context, &client, lot)?;
            let line = client.call(json!({ "call": "serials-issue", "subject": lot, "source": source }))?;
            if *json { outln!("{line}") } else { print_series(&line) }
        }
        SerialsCommand::List { lot, json } => {
            let page = all_series(context, &client, lot)?;
            if *json {
                outln!("{page}")
            } else {
                page["series"].as_array().into_iter().flatten().for_each(print_series)
            }
        }
        SerialsCommand::Check { lot, serial, json } => {
            let lot = lot_numbers::with_serial(context, &client, lot, serial)?;
            let check = client.call(json!({ "call": "serial-check", "subject": lot, "serial": serial }))?;
            let (message, exit) = match check["made"].as_bool() {
                Some(true) => ("terminal.serial-made", 0),
                Some(false) => ("terminal.serial-never", 1),
                None => ("terminal.serial-undecided", 3),
            };
            if *json {
                outln!("{check}");
            } else {
                context.print(message, &[("serial", serial)]);
            }
            return Ok(exit);
        }
        SerialsCommand::Withdraw { lot, series, reason } => {
            lot_numbers::note_later_deliveries(context, &client, lot)?;
            client.call(json!({ "call": "serials-withdraw", "subject": lot, "series": series, "reason": reason }))?;
            context.print("terminal.series-withdrawn", &[]);
        }
    }
    Ok(0)
}
