//! `sealroad sanctions`: imports sanctions lists and screens names against them.

use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output, read_file};
use app::{ErrorCode, Result};
use base::convert::encode_base64;
use clap::{Args, Subcommand};
use customs::sanctions::types::{SanctionsList, SanctionsScreening};
use ledger::Time;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

/// Arguments of `sanctions`.
#[derive(Debug, Args)]
pub(crate) struct SanctionsArgs {
    #[command(subcommand)]
    command: SanctionsCommand,
    /// Print JSON.
    #[arg(long, global = true)]
    json: bool,
}

#[derive(Debug, Subcommand)]
enum SanctionsCommand {
    /// Import lists, or replace earlier editions: the XML of OFAC, the UN or the EU, OFAC's sdn.csv and then its
    /// alt.csv, or any table with a column of names.
    Import {
        /// The files.
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// The list's name; defaults to its publisher's, or to that of the file.
        #[arg(long)]
        name: Option<String>,
        /// The list's date, if the file states none; defaults to the day on which the file was last changed.
        #[arg(long, value_name = "YYYY-MM-DD")]
        date: Option<String>,
    },
    /// Show the imported lists with their dates.
    List,
    /// Remove a list.
    Remove {
        /// Its name.
        name: String,
    },
    /// Screen names, or else all partners and documents: exit 0 if there is no open hit, 1 if there is one.
    Screen {
        /// The names, each in quotation marks.
        names: Vec<String>,
        /// Screen every firm that this document names.
        #[arg(long, conflicts_with = "names")]
        subject: Option<String>,
    },
    /// Clear the open hits of a name that you have checked, so that it no longer stops signing.
    Clear {
        /// The name, in quotation marks.
        name: String,
        /// Why it is somebody else, or which licence you hold.
        #[arg(long)]
        note: String,
    },
}

/// The day on which a file was last changed.
fn changed_on(file: &Path) -> Option<String> {
    let changed = std::fs::metadata(file).ok()?.modified().ok()?;
    let millis = changed.duration_since(std::time::UNIX_EPOCH).ok()?.as_millis();
    let time = Time::from_millis(i64::try_from(millis).ok()?).ok()?;
    Some(node::calendar::day_of(time).to_string())
}

fn import(
    context: &CliContext,
    files: &[PathBuf],
    name: Option<&str>,
    date: Option<&str>,
) -> Result<Vec<SanctionsList>> {
    let contents = files.iter().map(|file| read_file(file)).collect::<Result<Vec<_>>>()?;
    let client = Client::open_founded(context)?;
    if crate::client::is_concealed(&client.request("session")?) {
        client.ensure_ready(context)?;
    }
    client.adopt_firm_zone()?;
    let mut lists: Vec<SanctionsList> = Vec::new();
    for (file, content) in files.iter().zip(contents) {
        let date = date.map(str::to_owned).or_else(|| changed_on(file));
        let file = file.file_name().unwrap_or_default().to_string_lossy();
        let content = encode_base64(&content);
        let call = json!({ "call": "sanctions-import", "file": file, "content": content, "list": name, "date": date });
        let list: SanctionsList = client.call_as(call)?;
        lists.retain(|earlier| earlier.name != list.name);
        lists.push(list);
    }
    Ok(lists)
}

/// Prints a screening, and returns 1 if it has an open hit.
fn screen(context: &CliContext, client: &Client, call: Value, as_json: bool) -> Result<u8> {
    let screening: SanctionsScreening = client.call_as(call)?;
    // Without a list, success would read as "not listed".
    if screening.lists.is_empty() {
        return Err(ErrorCode::SanctionsNoLists.into());
    }
    print_output(&screening, as_json, |screening| print_hits(context, screening))?;
    Ok(u8::from(!screening.open_hits().is_empty()))
}

/// Runs a subcommand.
pub(crate) fn run(context: &CliContext, args: &SanctionsArgs) -> Result<u8> {
    let client = || Client::open_readable(context);
    let lists: Vec<SanctionsList> = match &args.command {
        SanctionsCommand::Import { files, name, date } => import(context, files, name.as_deref(), date.as_deref())?,
        SanctionsCommand::Remove { name } => client()?.call_as(json!({ "call": "sanctions-remove", "list": name }))?,
        SanctionsCommand::List => {
            let call = json!({ "call": "sanctions-screen", "names": [] });
            client()?.call_as::<SanctionsScreening>(call)?.lists
        }
        SanctionsCommand::Screen { names, subject } => {
            let names = Some(names).filter(|names| !names.is_empty());
            return screen(
                context,
                &client()?,
                json!({ "call": "sanctions-screen", "names": names, "subject": subject }),
                args.json,
            );
        }
        SanctionsCommand::Clear { name, note } => {
            let client = client()?;
            let call = json!({ "call": "sanctions-screen", "names": [name] });
            for hit in client.call_as::<SanctionsScreening>(call.clone())?.open_hits() {
                client.call(json!({ "call": "sanctions-clear", "hit": hit.id, "note": note }))?;
            }
            return screen(context, &client, call, args.json);
        }
    };
    print_output(&lists, args.json, |lists| print_lists(context, lists))
}

fn print_lists(context: &CliContext, lists: &[SanctionsList]) {
    if lists.is_empty() {
        context.print("errors.sanctions.no-lists", &[]);
    }
    for list in lists {
        let entries = list.entries.to_string();
        let aliases = list.aliases.to_string();
        let counts = context.translate("sanctions.counts", &[("entries", &entries), ("aliases", &aliases)]);
        outln!("{}\t{}\t{counts}", list.name, list.date);
        if list.outdated {
            outln!("  {}", context.translate("sanctions.outdated", &[("list", &list.name)]));
        }
    }
}

fn print_hits(context: &CliContext, screening: &SanctionsScreening) {
    for hit in &screening.hits {
        let name = &hit.name;
        let score = hit.score;
        let entry = &hit.entry;
        let list = &hit.list;
        outln!("{name}\t{score}\t{entry}\t{list} {}\t{}", hit.reference, hit.programme);
        let pairs = hit.words.iter().map(|(ours, theirs)| format!("{ours} ~ {theirs}"));
        outln!("  {}: {}", hit.listed, pairs.collect::<Vec<_>>().join(", "));
        if let Some(cleared) = &hit.cleared {
            let values = [("day", cleared.at.as_str()), ("note", cleared.note.as_str())];
            outln!("  {}", context.translate("sanctions.cleared", &values));
        }
    }
    if screening.hits.is_empty() {
        context.print("sanctions.no-hits", &[("n", &screening.screened.to_string())]);
    }
    for list in screening.lists.iter().filter(|list| list.outdated) {
        context.eprint("sanctions.outdated", &[("list", &list.name)]);
    }
}
