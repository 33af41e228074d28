//! `sealroad feeds`: sets up and checks the watched folder and the carriers' endpoints.

use super::import_questions;
use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, absolute_path, print_output, read_file};
use app::{ErrorCode, Result};
use base::convert::decode_base64;
use clap::{Args, Subcommand};
use import::feeds::types::{FeedEndpoint, FeedRun, FeedsPage};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

/// `check` waits this long for the next number of an endpoint with a pace.
const MAX_PAUSE: Duration = Duration::from_secs(180);

/// Arguments of `feeds`.
#[derive(Debug, Args)]
pub(crate) struct FeedsArgs {
    #[command(subcommand)]
    command: FeedsCommand,
    /// Print JSON.
    #[arg(long, global = true)]
    json: bool,
    /// Hold events until a person has confirmed their mapping. It stays in force until `--confirmed-only=false`.
    #[arg(long, global = true, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    confirmed_only: Option<bool>,
}

#[derive(Debug, Subcommand)]
enum FeedsCommand {
    /// Show the sources and what last came of each.
    List,
    /// Read the folder and poll every endpoint now: exit 0 if all went well, 1 if a source failed or events need a
    /// person.
    Check {
        /// Do not wait for the numbers that `--per-minute` holds back; the next check goes on with them.
        #[arg(long)]
        no_wait: bool,
    },
    /// Show the presets for carriers. They follow public clients; no carrier was contacted to test them.
    Presets,
    /// Import every status file that is or arrives in a folder.
    Watch {
        /// The folder.
        folder: PathBuf,
    },
    /// Stop watching the folder.
    Unwatch,
    /// Add a DCSA Track & Trace endpoint, or change the one with this name.
    Add(Box<AddArgs>),
    /// Remove an endpoint and its token.
    Remove {
        /// Its name.
        name: String,
    },
}

#[derive(Debug, Args)]
struct AddArgs {
    /// Your name for it.
    name: String,
    /// Begin with a carrier's settings from `feeds presets`; the other options override them.
    #[arg(long)]
    preset: Option<String>,
    /// Its HTTPS address.
    #[arg(long, required_unless_present = "preset")]
    url: Option<String>,
    /// The version to ask for; defaults to 3.0.
    #[arg(long, value_parser = ["2.2", "3.0"])]
    dcsa: Option<String>,
    /// File with its token or API key.
    #[arg(long, value_name = "FILE")]
    token_file: Option<PathBuf>,
    /// The header that carries the token; defaults to `Authorization: Bearer`.
    #[arg(long, value_name = "NAME")]
    header: Option<String>,
    /// A header whose value is in the secrets file; may be repeated.
    #[arg(long, value_name = "NAME")]
    secret_header: Option<Vec<String>>,
    /// File with a line NAME=VALUE for each secret header, and for OAuth's `client_id` and `client_secret`.
    #[arg(long, value_name = "FILE")]
    secrets_file: Option<PathBuf>,
    /// Fetch tokens here by OAuth client credentials.
    #[arg(long, value_name = "URL")]
    token_url: Option<String>,
    /// OAuth scopes, separated by spaces.
    #[arg(long)]
    scope: Option<String>,
    /// A header that repeats the OAuth client id.
    #[arg(long, value_name = "NAME")]
    id_header: Option<String>,
    /// Send the OAuth client id and secret by HTTP Basic, and not in the form.
    #[arg(long)]
    basic: bool,
    /// Ask only about shipments whose carrier contains this text, or one of several between `|`.
    #[arg(long, value_name = "TEXT")]
    carrier: Option<String>,
    /// The number to ask for; defaults to the container.
    #[arg(long, value_parser = ["container", "bill-of-lading", "booking", "any"])]
    by: Option<String>,
    /// Minutes between polls while the application runs; defaults to 60.
    #[arg(long)]
    minutes: Option<u32>,
    /// The most requests in any minute.
    #[arg(long, value_name = "N")]
    per_minute: Option<u32>,
}

fn read_text(path: &Path) -> Result<String> {
    Ok(String::from_utf8_lossy(&read_file(path)?)
        .trim_start_matches('\u{feff}')
        .to_owned())
}

fn save_call(client: &Client, args: &AddArgs) -> Result<Value> {
    let mut setting = json!({ "minutes": 60 });
    if let Some(name) = &args.preset {
        let preset = client.request("feeds")?["presets"].get(name.to_lowercase()).cloned();
        setting = preset.ok_or_else(|| ErrorCode::FeedsUnknown.at("preset").with("value", name))?;
        // The secrets of another address, such as a test system, must not go to the carrier's own token service.
        if args.url.is_some() && args.token_url.is_none() && setting["oauth"].is_object() {
            return Err(ErrorCode::FeedsNoSecret.at("token_url").with("name", "--token-url"));
        }
    }
    let given = json!({
        "name": args.name, "url": args.url, "carrier": args.carrier, "key": args.by, "header": args.header,
        "minutes": args.minutes, "version": args.dcsa, "secret_headers": args.secret_header, "per_minute": args.per_minute,
    });
    let oauth = json!({
        "token_url": args.token_url, "scope": args.scope, "id_header": args.id_header, "basic": args.basic.then_some(true),
    });
    let members = |all: &Value| {
        all.as_object()
            .cloned()
            .into_iter()
            .flatten()
            .filter(|(_, value)| !value.is_null())
    };
    members(&given).for_each(|(name, value)| setting[name] = value);
    members(&oauth).for_each(|(name, value)| setting["oauth"][name] = value);
    let token = args.token_file.as_deref().map(read_text).transpose()?;
    let mut call = json!({ "call": "feed-save", "setting": setting, "token": token });
    let secrets = args
        .secrets_file
        .as_deref()
        .map(read_text)
        .transpose()?
        .unwrap_or_default();
    for line in secrets.lines().filter(|line| !line.trim().is_empty()) {
        let (name, value) = line.split_once(['=', ':']).unwrap_or_default();
        call["secrets"][name.trim()] = json!(value);
    }
    Ok(call)
}

/// Waits while the application's own thread asks for the numbers that a pace has held back.
fn wait_for_polls(context: &CliContext, client: &Client, mut page: FeedsPage) -> Result<FeedsPage> {
    let goes_on = |endpoint: &&FeedEndpoint| {
        endpoint.setting.per_minute.is_some() && u64::from(endpoint.pause_seconds) < MAX_PAUSE.as_secs()
    };
    let mut fewest = u32::MAX;
    let mut since = Instant::now();
    loop {
        let waiting: u32 = page
            .endpoints
            .iter()
            .filter(goes_on)
            .map(|endpoint| endpoint.waiting)
            .sum();
        if waiting == 0 || since.elapsed() > MAX_PAUSE {
            return Ok(page);
        }
        if waiting < fewest {
            (fewest, since) = (waiting, Instant::now());
            errln!(
                "{}",
                context.translate("feeds.waiting", &[("n", waiting.to_string().as_str())])
            );
        }
        std::thread::sleep(Duration::from_secs(1));
        page = client.call_as(json!({ "call": "feeds" }))?;
    }
}

fn call(client: &Client, command: &FeedsCommand) -> Result<Value> {
    Ok(match command {
        FeedsCommand::List | FeedsCommand::Presets => json!({ "call": "feeds" }),
        FeedsCommand::Check { .. } => json!({ "call": "feeds-check" }),
        FeedsCommand::Watch { folder } => {
            let folder = absolute_path(Some(folder.as_path()))?.map(|path| path.display().to_string());
            json!({ "call": "feed-folder", "folder": folder })
        }
        FeedsCommand::Unwatch => json!({ "call": "feed-folder", "folder": null }),
        FeedsCommand::Add(args) => save_call(client, args)?,
        FeedsCommand::Remove { name } => json!({ "call": "feed-remove", "name": name }),
    })
}

/// Runs a subcommand and prints the sources.
pub(crate) fn run(context: &CliContext, args: &FeedsArgs) -> Result<u8> {
    let client = match args.command {
        FeedsCommand::List | FeedsCommand::Presets if args.confirmed_only.is_none() => Client::open_readable(context)?,
        _ => Client::open_unlocked(context)?,
    };
    if let Some(enabled) = args.confirmed_only {
        client.call(json!({ "call": "feed-confirmed-only", "enabled": enabled }))?;
    }
    let mut page: FeedsPage = client.call_as(call(&client, &args.command)?)?;
    if matches!(args.command, FeedsCommand::Check { no_wait: false }) {
        page = wait_for_polls(context, &client, page)?;
    }
    print_output(&page, args.json, |page| match args.command {
        FeedsCommand::Presets => print_presets(context, page),
        _ => print_page(context, page),
    })?;
    if !matches!(args.command, FeedsCommand::Check { .. }) {
        return Ok(0);
    }
    for file in page.files.iter().filter(|file| file.questions > 0 && !args.json) {
        print_questions(context, &client, &file.name)?;
    }
    let polls = page.endpoints.iter().filter_map(|endpoint| endpoint.last.as_ref());
    let mut runs = page.files.iter().map(|file| &file.run).chain(polls);
    let has_failed = page.folder_failed.is_some() || runs.any(|run| run.failed.is_some());
    let is_held = (page.confirmed_only && page.new_readings > 0) || page.files.iter().any(|file| file.questions > 0);
    Ok(u8::from(
        has_failed || is_held || client.request("status-problems")?["total"] != 0,
    ))
}

/// Prints what a status file waits for, as `import` would. A partner's file has a preview of its own.
fn print_questions(context: &CliContext, client: &Client, name: &str) -> Result<()> {
    let mut file = client.call(json!({ "call": "feed-file", "name": name }))?;
    let content = decode_base64(file["content"].as_str().unwrap_or_default(), "content")?;
    outln!("{name}");
    if ::partner_files::file::is_partner_file(&content) {
        let report = client.call_as(json!({ "call": "partner-file-preview", "file": file["content"].take() }))?;
        return super::partner_files::print_report(context, &report, false);
    }
    let mut preview = client.call(json!({
        "call": "import-preview",
        "name": name,
        "file": file["content"].take(),
        "as": "events",
        "options": { "language": context.language.tag() },
    }))?;
    let open_formats = import_questions::open_formats(context, &preview);
    import_questions::add_flags(&mut preview["report"], open_formats);
    import_questions::print(context, &preview["report"]);
    Ok(())
}

fn print_presets(context: &CliContext, page: &FeedsPage) {
    for (name, setting) in &page.presets {
        outln!("{name}\t{}\t{}", setting.url, setting.secret_names().join(", "));
    }
    context.print("feeds.untested", &[]);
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
        if file.questions > 0 {
            context.print("terminal.feed-questions", &[("questions", &file.questions.to_string())]);
        }
    }
    if page.new_readings > 0 {
        context.eprint("terminal.feed-readings", &[("n", &page.new_readings.to_string())]);
    }
    for endpoint in &page.endpoints {
        outln!("{}\t{}", endpoint.setting.name, endpoint.setting.url);
        if let Some(run) = &endpoint.last {
            print_run(&endpoint.setting.name, run);
        }
        for (key, count) in [
            ("feeds.not-found", endpoint.not_found),
            ("feeds.waiting", endpoint.waiting),
        ] {
            if count > 0 {
                outln!("    {}", context.translate(key, &[("n", count.to_string().as_str())]));
            }
        }
    }
}
