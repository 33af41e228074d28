//! `sealroad documents`: lists the documents attached to records with their download status, and saves readable copies.

use crate::admin::maintenance;
use crate::alliance::governance::{list_field, text_field};
use crate::alliance::network::JsonFlag;
use crate::client::{self, Client};
use crate::output::outln;
use crate::{CliContext, absolute_path, print_json, print_output};
use app::Result;
use clap::{Args, Subcommand};
use serde_json::{Value, json};
use std::path::PathBuf;

/// Document subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum DocumentsCommand {
    /// List the documents attached to records, newest first: your own and those that other firms disclosed to you.
    List(JsonFlag),
    /// Save a readable copy of a document; never overwrites a file.
    Save(SaveArgs),
}

/// Arguments of `documents save`.
#[derive(Debug, Args)]
pub(crate) struct SaveArgs {
    /// The record that the document is attached to.
    record: String,
    /// The document's name in that record: `document.1`.
    place: String,
    /// File or folder to write; defaults to the downloads folder.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs a document subcommand.
pub(crate) fn run(context: &CliContext, command: &DocumentsCommand) -> Result<u8> {
    match command {
        DocumentsCommand::List(JsonFlag { json }) => print_list(context, *json),
        DocumentsCommand::Save(save) => save_copy(context, save),
    }
}

fn print_list(context: &CliContext, as_json: bool) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let page = client.request("documents")?;
    if as_json {
        return print_json(&page).map(|()| 0);
    }
    let mut any = false;
    for line in list_field(&page, "documents") {
        any = true;
        let have = number_field(line, "have");
        let of = number_field(line, "of");
        let status = match text_field(line, "standing").as_str() {
            "here" => context.translate("terminal.document-here", &[]),
            "coming" => context.translate("terminal.document-coming", &[("have", &have), ("of", &of)]),
            _ => context.translate("terminal.document-awaited", &[]),
        };
        let record = text_field(line, "record");
        let place = text_field(line, "place");
        let name = text_field(line, "name");
        outln!("{record} {place}  {name}  {}  {status}", number_field(line, "size"));
    }
    if !any {
        context.print("terminal.documents-none", &[]);
    }
    Ok(0)
}

fn number_field(line: &Value, name: &str) -> String {
    line[name].as_u64().unwrap_or_default().to_string()
}

fn save_copy(context: &CliContext, save: &SaveArgs) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    if let Client::Local(app) = &client {
        client::unlock_if_known(context, app)?;
    }
    let out = absolute_path(save.out.as_deref())?;
    let call = json!({ "call": "document-save", "record": save.record, "place": save.place, "to": out });
    let saved = client.call(call)?;
    print_output(&saved, save.json, |saved| {
        context.print_fields("terminal.written", saved, &["path"])
    })
}
