//! `sealroad keys`: manages signing authority, the printed recovery kit, and recovery with it.

use super::{key_change, keys_output, maintenance};
use crate::alliance::applications;
use crate::alliance::governance::{self, text_field};
use crate::alliance::network::JsonFlag;
use crate::client::{self, Client};
use crate::passphrase;
use crate::{CliContext, absolute_path, file_error, print_output, read_file};
use app::{ErrorCode, Result};
use base::convert::encode_base64;
use clap::{Args, Subcommand};
use membership::parties::phrase;
use serde_json::{Value, json};
use std::io::{BufRead as _, IsTerminal as _, Read as _};
use std::path::PathBuf;
use std::time::Instant;
use zeroize::Zeroizing;

/// Maximum bytes read for a recovery phrase: 24 words of eight letters with separators, or the text of a QR code.
const MAX_PHRASE_BYTES: u64 = 4096;

/// Key subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum KeysCommand {
    /// Show the firm's authorised keys, its current recovery kit, and this installation's key.
    Show(JsonFlag),
    /// Manage the printed recovery kit.
    Kit {
        #[command(subcommand)]
        command: KitCommand,
    },
    /// Change this computer's passphrase. The data and later backups get a new key, and a backup follows.
    Passphrase {
        /// The file with the new passphrase; without it, it is asked for at the terminal.
        #[arg(long, value_name = "FILE")]
        new_file: Option<PathBuf>,
    },
    /// Recover with the printed kit, whose words are read from standard input: a new root key is created here and
    /// replaces the old one.
    Recover(RecoverArgs),
    /// Join an existing firm from this machine: creates a key and asks the firm for its mandate.
    Join {
        /// The network's invitation.
        file: PathBuf,
        /// did:key of the firm, unless the invitation was made with `network invite --device`.
        #[arg(long)]
        party: Option<String>,
        /// The name under which this machine asks.
        #[arg(long)]
        label: Option<String>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Authorise another key to sign for the firm from the next block on.
    Grant(GrantArgs),
    /// Revoke the mandate of a key from the next block on.
    Revoke {
        /// did:key.
        key: String,
        #[command(flatten)]
        why: RevocationArgs,
    },
    /// Replace the current root key with a new key of this installation.
    ReplaceRoot(RevocationArgs),
}

/// Recovery kit subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum KitCommand {
    /// Create a kit and write its recovery sheet, the only copy of its secret.
    Make {
        /// File or folder to write; defaults to the downloads folder.
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Check that the words typed on standard input match the kit.
    Try(JsonFlag),
    /// Activate the kit last created here, once it has been checked; it replaces the previous one.
    Name(JsonFlag),
    /// Delete the file of the recovery sheet.
    Forget(JsonFlag),
}

/// Arguments of `keys recover`.
#[derive(Debug, Args)]
pub(crate) struct RecoverArgs {
    #[command(flatten)]
    why: RevocationArgs,
    /// Join the network of this invitation first, if there is no ledger yet.
    #[arg(long, value_name = "FILE")]
    invitation: Option<PathBuf>,
    /// did:key of the firm; the kit's QR code also contains it.
    #[arg(long)]
    party: Option<String>,
    /// Confirm that this restored ledger signed nothing after its backup was made.
    #[arg(long)]
    nothing_later: bool,
    /// On a restored main computer: stop before the root key is replaced, so that colleagues can send back later work.
    /// This is the default if the words are typed at a terminal.
    #[arg(long, requires = "nothing_later", conflicts_with = "json")]
    colleagues_first: bool,
}

/// The reason for ending a key, and since when it may be compromised.
#[derive(Debug, Args)]
pub(crate) struct RevocationArgs {
    /// The reason; visible to all members.
    #[arg(long)]
    reason: String,
    /// The key may have been compromised since this time (2026-11-22T02:00:00.000Z); records it signed since then are
    /// flagged.
    #[arg(long, value_name = "TIME")]
    suspected_since: Option<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Arguments of `keys grant`.
#[derive(Debug, Args)]
pub(crate) struct GrantArgs {
    /// did:key, or the number, name or code of a machine in `network pending`.
    key: String,
    /// A label such as "Clerk 2" or "Scanner gate 4"; it is public, so use no personal names.
    #[arg(long)]
    label: String,
    /// Permitted record kinds: `*`, `logistics.*`, `logistics.departed`; repeatable.
    #[arg(long, required = true)]
    kind: Vec<String>,
    /// A machine's key, not a person's.
    #[arg(long)]
    device: bool,
    /// Expiry time (2027-11-22T00:00:00.000Z); by default valid until revoked.
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs a key subcommand.
pub(crate) fn run(context: &CliContext, command: KeysCommand) -> Result<u8> {
    match command {
        KeysCommand::Show(JsonFlag { json }) => show_keys(context, json),
        KeysCommand::Kit { command } => run_kit(context, &command),
        KeysCommand::Passphrase { new_file } => key_change::change_passphrase(context, new_file.as_deref()),
        KeysCommand::Recover(recover) => run_recover(context, &recover),
        KeysCommand::Join {
            file,
            party,
            label,
            json,
        } => join(context, &file, party, label.as_deref(), json),
        KeysCommand::Grant(grant) => {
            let mut kinds = grant.kind.clone();
            kinds.sort();
            kinds.dedup();
            let holder = if grant.device { "device" } else { "clerk" };
            let key = if applications::is_did_key(&grant.key) {
                grant.key.clone()
            } else {
                applications::pending_field(&Client::open_unlocked(context)?, "device", &grant.key, "key")?
            };
            let body = json!({ "key": key, "label": grant.label, "holder": holder, "kinds": kinds });
            submit(
                context,
                "parties.mandate-granted.1",
                with_optional_member(body, "until", grant.until.as_deref()),
                grant.json,
            )
        }
        KeysCommand::Revoke { key, why } => submit(
            context,
            "parties.mandate-revoked.1",
            revocation_body(&key, &why),
            why.json,
        ),
        KeysCommand::ReplaceRoot(why) => {
            let client = Client::open_unlocked(context)?;
            let next = client.request("next-root")?;
            let body = revocation_body(&text_field(&next, "key"), &why);
            drop(client);
            submit(context, "parties.root-replaced.1", body, why.json)
        }
    }
}

fn with_optional_member(mut body: Value, name: &str, value: Option<&str>) -> Value {
    if let (Some(value), Some(members)) = (value, body.as_object_mut()) {
        members.insert(name.to_owned(), json!(value));
    }
    body
}

fn revocation_body(key: &str, why: &RevocationArgs) -> Value {
    let body = json!({ "key": key, "reason": why.reason });
    with_optional_member(body, "suspected_since", why.suspected_since.as_deref())
}

fn submit(context: &CliContext, kind: &str, body: Value, as_json: bool) -> Result<u8> {
    let client = Client::open_with_passphrase(context)?;
    let receipt = governance::submit(&client, json!({ "kind": kind, "body": body }))?;
    governance::print_receipt(context, &receipt, as_json)
}

fn show_keys(context: &CliContext, as_json: bool) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    if let Client::Local(app) = &client {
        client::unlock_if_known(context, app)?;
    }
    let page = client.request("keys")?;
    if !as_json {
        key_change::print_notice(context, &client)?;
    }
    print_output(&page, as_json, |page| keys_output::print_keys(context, page))
}

fn run_kit(context: &CliContext, command: &KitCommand) -> Result<u8> {
    let client = Client::open_with_passphrase(context)?;
    match command {
        KitCommand::Make { out, json } => {
            let out = absolute_path(out.as_deref())?;
            let language = context.language.tag();
            let created = client.call(json!({ "call": "kit-make", "to": out, "language": language }))?;
            print_output(&created, *json, |created| {
                keys_output::print_kit_created(context, created)
            })
        }
        KitCommand::Try(JsonFlag { json }) => {
            let recovery_phrase = read_phrase(context)?;
            let tried = client.call(json!({ "call": "kit-try", "words": *recovery_phrase }))?;
            print_output(&tried, *json, |tried| keys_output::print_kit_verified(context, tried))
        }
        KitCommand::Name(JsonFlag { json }) => {
            let page = client.request("keys")?;
            let key = page.pointer("/new_kit/key").ok_or(ErrorCode::KeysNoNewKit)?;
            let body = json!({ "key": key });
            let receipt = governance::submit(&client, json!({ "kind": "parties.recovery-named.1", "body": body }))?;
            if page["kit"].is_object() && receipt["status"] == "confirmed" {
                key_change::await_notice(context, &client)?;
            }
            governance::print_receipt(context, &receipt, *json)
        }
        KitCommand::Forget(JsonFlag { json }) => {
            let page = client.request("kit-forget")?;
            print_output(&page, *json, |page| keys_output::print_keys(context, page))
        }
    }
}

/// Reads the recovery phrase from standard input, over any number of lines.
pub(crate) fn read_phrase(context: &CliContext) -> Result<Zeroizing<String>> {
    let failed = |error: std::io::Error| file_error("stdin", error);
    let mut typed = Zeroizing::new(String::with_capacity(MAX_PHRASE_BYTES as usize));
    let stdin = std::io::stdin();
    if !stdin.is_terminal() {
        stdin
            .lock()
            .take(MAX_PHRASE_BYTES)
            .read_to_string(&mut typed)
            .map_err(failed)?;
        return Ok(typed);
    }
    context.eprint("terminal.kit-type", &[]);
    while typed.split_whitespace().count() < phrase::WORD_COUNT && (typed.len() as u64) < MAX_PHRASE_BYTES {
        let before = typed.len();
        stdin.lock().read_line(&mut typed).map_err(failed)?;
        if typed[before..].trim().is_empty() {
            break;
        }
    }
    Ok(typed)
}

fn join(
    context: &CliContext,
    file: &std::path::Path,
    party: Option<String>,
    label: Option<&str>,
    as_json: bool,
) -> Result<u8> {
    let invited = node::Invitation::parse(&read_file(file)?)?.firm;
    let party = party.or(invited.map(|firm| firm.party.to_string()));
    let party = party.ok_or(ErrorCode::KeysWhichFirm)?;
    let client = Client::open(context)?;
    join_with_invitation(context, &client, file, &party, label)?;
    let page = client.request("keys")?;
    let applications = client.request("applications")?;
    print_output(&page, as_json, |page| {
        keys_output::print_own_key_with_qr(context, page);
        if applications["own"].is_object() {
            context.print_fields("terminal.application-code", &applications["own"], &["code"]);
        }
    })
}

fn join_with_invitation(
    context: &CliContext,
    client: &Client,
    file: &std::path::Path,
    party: &str,
    label: Option<&str>,
) -> Result<()> {
    let passphrase = passphrase::obtain_new(context)?;
    let invitation = encode_base64(&read_file(file)?);
    client.call(
        json!({ "call": "join-firm", "invitation": invitation, "party": party, "passphrase": passphrase,
        "label": label }),
    )?;
    Ok(())
}

fn run_recover(context: &CliContext, recover: &RecoverArgs) -> Result<u8> {
    let recovery_phrase = read_phrase(context)?;
    let read = phrase::parse(&recovery_phrase)?;
    let client = Client::open(context)?;
    let session = client.request("session")?;
    if text_field(&session, "stage") == "first-run" {
        let file = recover.invitation.as_ref().ok_or(ErrorCode::FirstRun)?;
        let of = read.owner.map(|(_, party)| party.to_string());
        let party = recover.party.clone().or(of).ok_or(ErrorCode::KeysWhichFirm)?;
        join_with_invitation(context, &client, file, &party, None)?;
    } else if let Client::Local(app) = &client {
        match client::unlock_if_known(context, app) {
            // Recovery then creates new keys.
            Err(error) if error.code == ErrorCode::NodeWrongPassphrase || error.code == ErrorCode::NodeNoKeys => {}
            other => other?,
        }
    }
    if client::is_concealed(&client.request("session")?) {
        client.call(json!({ "call": "unlock-with-kit", "words": *recovery_phrase }))?;
    }
    // A light node must first sync its own firm's records.
    let until = Instant::now() + governance::DECISION_TIMEOUT;
    while Instant::now() < until && client.request("keys")?["root"].is_null() {
        std::thread::sleep(governance::POLL_INTERVAL);
    }
    let needs_new_keys = client.request("session")?["locked"] == true;
    let passphrase = needs_new_keys.then(|| passphrase::obtain_new(context)).transpose()?;
    let review = client.call(json!({
        "call": "recover", "words": *recovery_phrase, "reason": recover.why.reason,
        "suspected_since": recover.why.suspected_since, "passphrase": passphrase,
    }))?;
    if recover.nothing_later {
        let confirmed = client.request("confirm-votes-lost")?;
        context.eprint("restored.retire-former", &[]);
        if confirmed["restore_notice"].is_object() {
            let is_person = std::io::stdin().is_terminal() && !recover.why.json;
            if recover.colleagues_first || (is_person && confirmed["works_alone"] == true) {
                context.print("terminal.colleagues-first", &[]);
                return Ok(0);
            }
            context.eprint("restored.late-why", &[]);
        }
    }
    let receipt = governance::sign_review(&client, &review)?;
    if needs_new_keys {
        key_change::await_notice(context, &client)?;
    }
    governance::print_receipt(context, &receipt, recover.why.json)
}
