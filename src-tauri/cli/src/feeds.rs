//! `sealroad feeds`: sets up and checks the watched folder and the carriers' endpoints.

use super::client::Client;
use super::{CliContext, absolute_path, print_output, read_file};
use crate::output::outln;
use app::Result;
use clap::{Args, Subcommand};
use import::feeds::types::{FeedRun, FeedsPage};
use serde_json::{Value, json};
use std::path::PathBuf;

/// Arguments of `feeds`.
#[derive(Debug, Args)]
pub(super) struct FeedsArgs {
    #[command(subcommand)]
    command: FeedsCommand,
    /// Print JSON.
    #[arg(long, global = true)]
    json: bool,
}

#[derive(Debug, Subcommand)]
enum FeedsCommand {
    /// Show the sources and what last came of each.
    List,
    /// Read the folder and poll every endpoint now: exit 0 if all went well, 1 if a source failed or events need a
    /// person.
    Check,
    /// Import every status file that is or arrives in a folder.
    Watch {
        /// The folder.
        folder: PathBuf,
    },
    /// Stop watching the folder.
    Unwatch,
    /// Add a DCSA Track & Trace 3.0 endpoint, or change the one with this name.
    Add {
        /// Your name for it.
        name: String,
        /// Its HTTPS address.
        #[arg(long)]
        url: String,
        /// File with its token or API key.
        #[arg(long, value_name = "FILE")]
        token_file: Option<PathBuf>,
        /// The header that carries the token; defaults to `Authorization: Bearer`.
        #[arg(long, value_name = "NAME")]
        header: Option<String>,
        /// Ask only about shipments whose carrier contains this text.
        #[arg(long, value_name = "TEXT")]
        carrier: Option<String>,
        /// The number to ask for.
        #[arg(long, default_value = "container", value_parser = ["container", "bill-of-lading"])]
        by: String,
        /// Minutes between polls while the application runs.
        #[arg(long, default_value_t = 60)]
        minutes: u32,
    },
    /// Remove an endpoint and its token.
    Remove {
        /// Its name.
        name: String,
    },
}

fn call(command: &FeedsCommand) -> Result<Value> {
    Ok(match command {
        FeedsCommand::List => json!({ "call": "feeds" }),
        FeedsCommand::Check => json!({ "call": "feeds-check" }),
        FeedsCommand::Watch { folder } => {
            let folder = absolute_path(Some(folder.as_path()))?.map(|path| path.display().to_string());
            json!({ "call": "feed-folder", "folder": folder })
        }
        FeedsCommand::Unwatch => json!({ "call": "feed-folder", "folder": null }),
        FeedsCommand::Add {
            name,
            url,
            token_file,
            header,
            carrier,
            by,
            minutes,
        } => {
            let token = token_file.as_deref().map(read_file).transpose()?;
            let token = token.map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
            let (header, carrier) = (header.clone().unwrap_or_default(), carrier.clone().unwrap_or_default());
            let setting = json!({ "name": name, "url": url, "carrier": carrier, "key": by, "header": header, "minutes": minutes });
            json!({ "call": "feed-save", "setting": setting, "token": token })
        }
        FeedsCommand::Remove { name } => json!({ "call": "feed-remove", "name": name }),
    })
}

/// Runs a subcommand and prints the sources.
pub(super) fn run(context: &CliContext, args: &FeedsArgs) -> Result<u8> {
    let client = match args.command {
        FeedsCommand::List => Client::open_readable(context)?,
        _ => Client::open_unlocked(context)?,
    };
    let page: FeedsPage = client.call_as(call(&args.command)?)?;
    print_output(&page, args.json, |page| print_page(context, page))?;
    if !matches!(args.command, FeedsCommand::Check) {
        return Ok(0);
    }
    let polls = page.endpoints.iter().filter_map(|endpoint| endpoint.last.as_ref());
    let mut runs = page.files.iter().map(|file| &file.run).chain(polls);
    let has_failed = page.folder_failed.is_some() || runs.any(|run| run.failed.is_some());
    Ok(u8::from(has_failed || client.request("status-problems")?["total"] != 0))
}

fn print_page(context: &CliContext, page: &FeedsPage) {
    let print_run = |name: &str, run: &FeedRun| {
        let [new, repeats, problems] = [run.new, run.repeats, run.problems].map(|count| count.to_string());
        let values = [
            ("new", new.as_str()),
            ("repeats", repeats.as_str()),
            ("problems", problems.as_str()),
        ];
        outln!("  {name}\t{}\t{}", run.at, context.translate("feeds.counts", &values));
        if let Some(error) = &run.failed {
            outln!("    {}", error.message(context.language));
        }
    };
    match &page.folder {
        Some(folder) => outln!("{folder}"),
        None if page.endpoints.is_empty() => context.print("feeds.none", &[]),
        None => {}
    }
    if let Some(error) = &page.folder_failed {
        outln!("  {}", error.message(context.language));
    }
    for file in &page.files {
        print_run(&file.name, &file.run);
    }
    for endpoint in &page.endpoints {
        outln!("{}\t{}", endpoint.setting.name, endpoint.setting.url);
        if let Some(run) = &endpoint.last {
            print_run(&endpoint.setting.name, run);
        }
    }
}
