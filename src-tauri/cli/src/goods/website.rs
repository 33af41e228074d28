//! The subcommands of `sealroad passport` that connect the website's storage and keep its pages current.

use crate::client::Client;
use crate::output::{errln, outln};
use crate::storage_args::StorageArgs;
use crate::{CliContext, print_output};
use app::Result;
use base::convert::in_language;
use clap::{Args, Subcommand};
use goods::passport::online::types::{PageState, WebsitePage, WebsiteStatus};
use goods::passport::storage::types::StorageTest;
use goods::passport::types::LostRecall;
use ledger::Subject;
use serde_json::json;
use std::time::{Duration, Instant};

const RETRY_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Debug, Subcommand)]
pub(crate) enum WebsiteCommand {
    /// Test S3-compatible storage, and upload passports and parcel pages to it from this computer. Options that are
    /// left out keep their saved values.
    Connect(Box<ConnectArgs>),
    /// Stop uploading and forget the secret; the pages stay online as they are.
    Disconnect,
    /// Upload what has changed, recalls first: exit 0 if the website is current, 1 if pages still wait.
    Sync(SyncArgs),
    /// Show what waits for the connected website: exit 0 if it is current, otherwise 1.
    Status {
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Read pages that were uploaded by hand from their public address: exit 1 if one is missing or out of date.
    Check {
        /// Products, lots or orders; by default all pages that were written here and are not yet known to be online.
        subjects: Vec<String>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
}

#[derive(Debug, Args)]
pub(crate) struct ConnectArgs {
    #[command(flatten)]
    storage: StorageArgs,
    /// The public address of the bucket or folder; defaults to that of the labels, and replaces it.
    #[arg(long, value_name = "URL")]
    base_url: Option<String>,
    /// Only test, and save nothing.
    #[arg(long)]
    test: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct SyncArgs {
    /// Also publish these products or lots, which have no labels.
    subjects: Vec<String>,
    /// Upload every page again.
    #[arg(long)]
    all: bool,
    /// Replace a website that was written from a later state or another ledger. Its recalls may be lost.
    #[arg(long)]
    overwrite: bool,
    /// How long to try again while the alliance or the storage does not answer.
    #[arg(long, value_name = "SECONDS", default_value_t = 30)]
    wait: u64,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs a subcommand.
pub(crate) fn run(context: &CliContext, command: &WebsiteCommand) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    match command {
        WebsiteCommand::Connect(args) => connect(context, &client, args),
        WebsiteCommand::Disconnect => {
            client.request("storage-disconnect")?;
            context.print("terminal.website-disconnected", &[]);
            Ok(0)
        }
        WebsiteCommand::Sync(args) => report(context, &client, &sync(&client, args)?, args.json),
        WebsiteCommand::Status { json } => {
            let status: WebsiteStatus = client.call_as(json!({ "call": "website-status" }))?;
            report(context, &client, &status, *json)
        }
        WebsiteCommand::Check { subjects, json } => check(context, &client, subjects, *json),
    }
}

fn connect(context: &CliContext, client: &Client, args: &ConnectArgs) -> Result<u8> {
    let saved = client.request("storage")?;
    let name = if args.test { "storage-test" } else { "storage-connect" };
    let setting = args.storage.setting(&saved["setting"], args.base_url.as_deref());
    let passed: StorageTest = args.storage.call(context, client, name, &setting)?;
    if let Some(printed) = saved["base_url"].as_str().filter(|printed| *printed != passed.url) {
        context.eprint("parcel-page.address-changed", &[("url", printed)]);
    }
    print_output(&passed, args.json, |passed| {
        context.print("terminal.website-tested", &[("url", passed.url.as_str())]);
        if !args.test {
            context.print("terminal.website-connected", &[]);
        }
    })
}

fn sync(client: &Client, args: &SyncArgs) -> Result<WebsiteStatus> {
    if !args.subjects.is_empty() {
        client.call(json!({ "call": "website-publish", "subjects": args.subjects }))?;
    }
    let upload = |all: bool| {
        client.call_as::<WebsiteStatus>(json!({ "call": "website-sync", "all": all, "overwrite": args.overwrite }))
    };
    let mut status = upload(args.all)?;
    let started = Instant::now();
    while status.error.as_ref().is_some_and(|error| error.retry) && started.elapsed().as_secs() < args.wait {
        std::thread::sleep(RETRY_INTERVAL);
        status = upload(false)?;
    }
    Ok(status)
}

/// Names the recalls that keep pages from being replaced.
pub(crate) fn warn_of_lost_recalls(context: &CliContext, client: &Client) -> Result<()> {
    for recall in client.call_as::<Vec<LostRecall>>(json!({ "call": "website-lost-recalls" }))? {
        let reason = recall
            .terms
            .as_ref()
            .map(|terms| in_language(&terms.reason, context.language));
        let values = [
            ("numbers", &*recall.numbers.join(", ")),
            ("since", &recall.since),
            ("reason", reason.unwrap_or("–")),
        ];
        context.eprint("terminal.website-lost-recall", &values);
    }
    Ok(())
}

/// Prints the status and returns its exit code.
fn report(context: &CliContext, client: &Client, status: &WebsiteStatus, as_json: bool) -> Result<u8> {
    print_output(status, as_json, |status| match status.base_url {
        Some(_) => {
            let names = ["base_url", "online", "waiting", "recalls_waiting"];
            context.print_fields("terminal.website-status", &json!(status), &names);
        }
        None => context.print("terminal.website-none", &[]),
    })?;
    if let Some(error) = &status.error {
        let about = status.error_subject.as_ref().map_or("sealroad", Subject::as_str);
        errln!("{about}: {}", error.message(context.language));
    }
    warn_of_lost_recalls(context, client)?;
    let is_current = status.base_url.is_some()
        && status.waiting == 0
        && status.error.is_none()
        && status.kept.or(status.searching).is_none();
    Ok(u8::from(!is_current))
}

fn check(context: &CliContext, client: &Client, subjects: &[String], as_json: bool) -> Result<u8> {
    let subjects = (!subjects.is_empty()).then_some(subjects);
    let pages: Vec<WebsitePage> = client.call_as(json!({ "call": "website-check", "subjects": subjects }))?;
    let failed: Vec<&WebsitePage> = pages.iter().filter(|page| page.state != PageState::Online).collect();
    print_output(&pages, as_json, |pages| {
        let counts = json!({ "checked": pages.len(), "failed": failed.len() });
        context.print_fields("terminal.website-checked", &counts, &["checked", "failed"]);
        for page in &failed {
            outln!("{}", page.subject);
        }
    })?;
    Ok(u8::from(!failed.is_empty()))
}
