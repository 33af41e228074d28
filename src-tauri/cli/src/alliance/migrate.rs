//! `sealroad network bring`: migrates products and lots from a solo ledger to an alliance.

use super::governance::list_field;
use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, print_json};
use app::{ErrorCode, Result, UserError};
use clap::Args;
use serde_json::{Value, json};
use std::path::PathBuf;

/// The products and lots to migrate, and their source ledger.
#[derive(Debug, Args)]
pub(crate) struct MigrateArgs {
    /// Products and lots, by subject or by your own number; defaults to all that can be migrated.
    subject: Vec<String>,
    /// Folder of the old ledger; it must not be in use.
    #[arg(long, value_name = "DIR")]
    from: PathBuf,
    /// File with the old ledger's passphrase, which opens its lists of serial numbers.
    #[arg(long, value_name = "FILE")]
    from_passphrase_file: Option<PathBuf>,
    /// Only list what exists and what can be migrated.
    #[arg(long)]
    list: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs the migration: exit 0, or 1 if anything was refused.
pub(crate) fn run(context: &CliContext, args: &MigrateArgs) -> Result<u8> {
    let from = std::path::absolute(&args.from).map_err(|error| UserError::file(&args.from, &error))?;
    let client = Client::open_unlocked(context)?;
    let passphrase = match &args.from_passphrase_file {
        Some(path) => Some(base::files::read_text(path)?.trim_end_matches(['\r', '\n']).to_owned()),
        None => crate::passphrase::supplied(context)?.filter(|_| node::is_encrypted(&from)),
    };
    let page = client.call(json!({ "call": "bring-look", "folder": from, "passphrase": passphrase }))?;
    if args.list {
        if args.json {
            print_json(&page)?;
        } else {
            print_page(context, &page);
        }
        return Ok(0);
    }
    let subjects = args.subject.iter().map(|text| matching_subjects(&page, text));
    let subjects = subjects.collect::<Result<Vec<_>, _>>()?.concat();
    let request = json!({ "call": "bring", "folder": from, "subjects": subjects, "passphrase": passphrase });
    let done = client.call(request)?;
    let refused = done["refused"].as_array().map_or(&[][..], Vec::as_slice);
    if args.json {
        print_json(&done)?;
    } else {
        let count = done.get("records").map(Value::to_string).unwrap_or_default();
        context.print("terminal.brought", &[("count", &count)]);
        for one in refused {
            let why = one["why"].clone();
            let why: UserError = base::json::from_value(why).map_err(|_| UserError::new(ErrorCode::BadReply))?;
            let number = one["number"].as_str().unwrap_or_default();
            outln!("  {number}  {}", why.message(context.language));
        }
        print_page(context, done.get("page").unwrap_or(&Value::Null));
    }
    Ok(u8::from(!refused.is_empty()))
}

fn text_at<'a>(line: &'a Value, pointer: &str) -> &'a str {
    line.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

/// The subjects whose id or number equals a command-line argument.
fn matching_subjects(page: &Value, argument: &str) -> Result<Vec<String>> {
    let named = list_field(page, "lines")
        .filter(|line| [text_at(line, "/row/subject"), text_at(line, "/row/number")].contains(&argument));
    let subjects: Vec<String> = named.map(|line| text_at(line, "/row/subject").to_owned()).collect();
    if subjects.is_empty() {
        return Err(ErrorCode::UnknownSubject.at("subject").with("value", argument));
    }
    Ok(subjects)
}

fn print_page(context: &CliContext, page: &Value) {
    for line in list_field(page, "lines") {
        let state = match text_at(line, "/state") {
            "ready" => "terminal.bring-ready",
            "here" => "terminal.bring-here",
            "recalled" => "terminal.bring-recalled",
            "foreign" => "terminal.bring-foreign",
            _ => "terminal.bring-gone",
        };
        outln!("  {}  {}", text_at(line, "/row/number"), context.translate(state, &[]));
        let labels = match text_at(line, "/labels") {
            "locked" => "terminal.bring-labels-locked",
            "missing" => "bring.labels.missing",
            "stay" => "bring.labels.stay",
            _ => continue,
        };
        errln!("    {}", context.translate(labels, &[]));
    }
}
