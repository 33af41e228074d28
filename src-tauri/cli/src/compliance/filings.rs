//! `sealroad customs data | receipts | rules | rates`: files of an EU declaration, China's receipts, and the user's own
//! rules.

use crate::admin::maintenance;
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, print_json, read_file};
use app::{Result, UserError};
use base::convert::{decode_base64, encode_base64};
use clap::Args;
use customs::data_sets::types::CustomsReceipt;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

/// `sealroad customs data`.
#[derive(Debug, Args)]
pub(crate) struct DataArgs {
    /// The declaration: `filing:did:key:…:NUMBER`.
    id: String,
    /// XML in the British layout (wco) or Denmark's profile (dms), the data elements as a sheet, or the
    /// entry summary data as JSON or as a sheet.
    #[arg(long = "as", value_parser = ["wco", "dms", "sheet", "ens", "ens-sheet"])]
    format: String,
    /// File to write.
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
}

/// `sealroad customs receipts`.
#[derive(Debug, Args)]
pub(crate) struct ReceiptsArgs {
    /// Files to read; or a declaration whose receipts to list: `filing:did:key:…:NUMBER`.
    #[arg(required = true, value_name = "FILE|ID")]
    files: Vec<PathBuf>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// `sealroad customs rules` and `sealroad customs rates`.
#[derive(Debug, Args)]
pub(crate) struct RulesArgs {
    /// Use this file from now on.
    #[arg(long, value_name = "FILE", conflicts_with = "reset")]
    import: Option<PathBuf>,
    /// Go back to what is built in.
    #[arg(long)]
    reset: bool,
    /// Write what is in use to a file.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

fn save(context: &CliContext, path: &Path, file: &Value) -> Result<()> {
    context.save(path, &decode_base64(&text_field(file, "content"), "content")?)
}

/// Writes a file of a declaration to the EU.
pub(crate) fn write_data(context: &CliContext, args: &DataArgs) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let language = context.language.tag();
    let call = json!({ "call": "filing-file", "filing": args.id, "format": args.format, "language": language });
    save(context, &args.out, &client.call(call)?).map(|()| 0)
}

/// Changes or writes the rule pack or the duty rates, and prints their dates.
pub(crate) fn run_rules(context: &CliContext, part: &str, args: &RulesArgs) -> Result<u8> {
    let file = args.import.as_deref().map(read_file).transpose()?;
    let client = Client::open_readable(context)?;
    if file.is_some() || args.reset {
        let file = file.map(|bytes| encode_base64(&bytes));
        client.call(json!({ "call": "customs-rules-change", "part": part, "file": file }))?;
    }
    if let Some(out) = &args.out {
        let call = json!({ "call": "customs-rules-file", "part": part, "language": context.language.tag() });
        return save(context, out, &client.call(call)?).map(|()| 0);
    }
    print_json(&client.request("customs-rules")?).map(|()| 0)
}

fn print_receipt(context: &CliContext, filing: &str, receipt: &Value) -> Result<()> {
    let answers = text_field(receipt, "answers");
    let outcome = text_field(receipt, "outcome");
    let receipt: CustomsReceipt = base::json::from_value(receipt.clone()).map_err(UserError::bad_reply)?;
    let key = format!("filings.status.{}", receipt.status);
    let key = if base::i18n::catalog(context.language).contains_key(&key) {
        key
    } else {
        format!("filings.outcome.{outcome}")
    };
    let message = context.translate(&format!("filings.answers.{answers}"), &[]);
    let at = receipt.at;
    let number = receipt.number;
    let status = receipt.status;
    let words = context.translate(&key, &[]);
    outln!("{filing}\t{at}\t{message} {number}\t{status} {words}\t{}", receipt.info);
    Ok(())
}

/// Reads receipts, or lists those of a filing.
pub(crate) fn run_receipts(context: &CliContext, args: &ReceiptsArgs) -> Result<u8> {
    let filing = match args.files.as_slice() {
        [one] => one.to_str().filter(|id| id.starts_with("filing:")),
        _ => None,
    };
    if let Some(id) = filing {
        let reply = Client::open_readable(context)?.call(json!({ "call": "customs-receipts", "filing": id }))?;
        if args.json {
            print_json(&reply)?;
        }
        for receipt in list_field(&reply, "receipts").filter(|_| !args.json) {
            print_receipt(context, id.rsplit(':').next().unwrap_or(id), receipt)?;
        }
        return Ok(u8::from(reply["open"] != json!([])));
    }
    let mut files = Vec::new();
    for path in &args.files {
        files.push(json!({ "name": path.display().to_string(), "content": encode_base64(&read_file(path)?) }));
    }
    let reply = Client::open_readable(context)?.call(json!({ "call": "customs-receipts-import", "files": files }))?;
    if args.json {
        print_json(&reply)?;
    } else {
        for filing in list_field(&reply, "filings") {
            print_receipt(context, filing[1].as_str().unwrap_or_default(), &filing[2])?;
        }
        for receipt in list_field(&reply, "unmatched") {
            print_receipt(context, &context.translate("filings.no-filing", &[]), receipt)?;
        }
    }
    for problem in list_field(&reply, "problems") {
        let error: UserError = base::json::from_value(problem.clone()).map_err(UserError::bad_reply)?;
        errln!(
            "{}: {}",
            text_field(&problem["values"], "file"),
            error.message(context.language)
        );
    }
    Ok(if reply["problems"] == json!([]) {
        u8::from(reply["unmatched"] != json!([]))
    } else {
        2
    })
}
