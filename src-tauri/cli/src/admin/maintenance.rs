//! `sealroad fsck | network id | backup | restore`: ledger maintenance commands.

use super::backup_target::BackupTarget;
use super::folder_copy::{FolderCopy, is_read_only};
use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::{errln, outln};
use crate::passphrase;
use crate::{CliContext, print_json, read_file};
use app::lifecycle::storage;
use app::sample;
use app::{ErrorCode, Result, UserError};
use membership::parties::phrase;
use node::{BackupSecret, DataFolder, Invitation, KeyLock, KeyState, Keystore, NodeError};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use workspace::backup::{erasures, losses, require_whole};

/// The advice message for each damaged or missing file.
const FSCK_ADVICE: [(&str, &str); 6] = [
    ("ledger.db", "terminal.fsck-do.ledger.db"),
    ("votes.db", "terminal.fsck-do.votes.db"),
    ("keys.sealed", "terminal.fsck-do.keys.sealed"),
    ("desk.db", "terminal.fsck-do.desk.db"),
    ("views.db", "terminal.fsck-do.views.db"),
    ("documents", "terminal.fsck-do.documents"),
];

/// How opening a folder fails on a full drive.
const LACKS_ROOM: [ErrorCode; 2] = [ErrorCode::NodeDiskFull, ErrorCode::NodeNoSpaceForUpdate];

/// Checks all stored data, even if parts are damaged or missing.
pub(crate) fn fsck(context: &CliContext, json: bool) -> Result<u8> {
    let folder = context.folder()?;
    let report = if DataFolder::running_instance(&folder).is_some() {
        Client::open(context)?.request("fsck")
    } else {
        fsck_closed(context, &folder)
    };
    let report = report.map_err(|error| {
        if error.code == ErrorCode::FirstRun {
            crate::client::no_firm_error(&folder)
        } else {
            error
        }
    })?;
    let clean = report["clean"] == true;
    if json {
        print_json(&report)?;
    } else {
        print_fsck_report(context, &report, clean);
        print_warnings(context, &report["warnings"]);
    }
    Ok(u8::from(!clean))
}

fn fsck_closed(context: &CliContext, folder: &Path) -> Result<Value> {
    let place = storage::find_ledger_folder(folder).ok_or_else(|| crate::client::no_firm_error(folder))?;
    let passphrase = if place == folder {
        let passphrase = passphrase::of_closed(context)?;
        // The report names a key file that does not open.
        let _unlocks = Keystore::open_in(
            folder,
            &passphrase.clone().map_or(KeyLock::Keychain, KeyLock::Passphrase),
        );
        passphrase
    } else {
        Some(sample::PASSPHRASE.to_owned())
    };
    let passphrase = passphrase.as_deref().map(str::trim);
    let report = if is_read_only(&place) {
        let copy = FolderCopy::create(context, &place, None)?;
        storage::fsck_closed(copy.path(), passphrase)
    } else {
        // The lock prevents concurrent writes.
        let _lock = DataFolder::open_for_check(folder)?;
        storage::fsck_closed(&place, passphrase)
    };
    serde_json::to_value(report?).map_err(UserError::bad_reply)
}

/// Opens a client for an existing ledger, without creating one. A read-only folder is opened through a temporary copy.
pub(crate) fn open_existing(context: &CliContext) -> Result<(Client, Option<FolderCopy>)> {
    let folder = context.folder()?;
    ensure_ledger_exists(&folder)?;
    if !is_read_only(&folder) {
        return Ok((Client::open_readable(context)?, None));
    }
    FolderCopy::create(context, &folder, None)?.open(context)
}

/// Like [`open_existing`], for a backup to another drive. A full folder is opened through a copy too, which is made on
/// that drive.
fn open_for_backup(context: &CliContext, target: &BackupTarget<'_>) -> Result<(Client, Option<FolderCopy>)> {
    let folder = context.folder()?;
    let _lock = if is_read_only(&folder) {
        None
    } else {
        match Client::open_readable(context).and_then(|client| client.request("session").map(|_| client)) {
            Err(error) if LACKS_ROOM.iter().any(|code| error.code == *code) => {
                Some(DataFolder::open_for_check(&folder)?)
            }
            opened => return Ok((opened?, None)),
        }
    };
    FolderCopy::create(context, &folder, Some(target.workplace()?))?.open(context)
}

fn ensure_ledger_exists(folder: &Path) -> Result<()> {
    let place = storage::find_ledger_folder(folder).ok_or_else(|| crate::client::no_firm_error(folder))?;
    if place.join("ledger.db").exists() {
        Ok(())
    } else {
        Err(ErrorCode::LedgerMissing.with("folder", place.display()))
    }
}

fn print_fsck_report(context: &CliContext, report: &Value, clean: bool) {
    let code = if clean {
        "terminal.fsck-clean"
    } else {
        "terminal.fsck-faults"
    };
    context.print_fields(code, report, &["height", "root"]);
    for fault in list_field(report, "faults") {
        let columns = ["file", "height", "record", "what"].map(|name| text_field(fault, name));
        outln!("  {}", columns.join(" "));
    }
    for (file, advice) in FSCK_ADVICE {
        if list_field(report, "faults").any(|fault| fault["file"] == file) {
            context.print(advice, &[]);
        }
    }
}

/// Prints the network id of the ledger, or of an invitation so that it can be compared before joining.
pub(crate) fn print_network_id(context: &CliContext, invitation: Option<&Path>) -> Result<u8> {
    if let Some(file) = invitation {
        outln!("{}", Invitation::parse(&read_file(file)?)?.genesis.network());
        return Ok(0);
    }
    let (client, _copy) = open_existing(context)?;
    let session = client.request("session")?;
    let id = session
        .pointer("/network/network")
        .and_then(Value::as_str)
        .ok_or(ErrorCode::FirstRun)?;
    outln!("{id}");
    Ok(0)
}

#[derive(Debug, clap::Args)]
pub(crate) struct BackupArgs {
    /// A new or empty folder, or a former backup to replace; defaults to one in `backups` of the data folder.
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    /// Go on with this computer although another has restored its backup, as after a trial.
    #[arg(long)]
    keep_main_computer: bool,
}

/// Writes a backup.
pub(crate) fn backup(context: &CliContext, args: &BackupArgs) -> Result<u8> {
    let out = args.out.as_deref();
    ensure_ledger_exists(&context.folder()?)?;
    let target = out.map(BackupTarget::check).transpose()?;
    let (client, _copy) = match &target {
        Some(target) => open_for_backup(context, target)?,
        None => (Client::open_readable(context)?, None),
    };
    if args.keep_main_computer {
        client.request("keep-main-computer")?;
    }
    let written =
        client.call(json!({ "call": "backup", "to": target.as_ref().map(BackupTarget::staging).transpose()? }))?;
    let path = written["path"].as_str().ok_or(ErrorCode::BadReply)?;
    let is_incomplete = list_field(&written["losses"], "first").next().is_some();
    let path = match target {
        // The former backup may hold the only copy of what this one lacks.
        Some(target) if is_incomplete && target.has_former_backup() => {
            print_losses(context, &written["losses"]);
            let kept = ErrorCode::BackupFormerKept.with("path", target.path().display());
            return Err(kept.with("new", path));
        }
        Some(target) => {
            target.receive(Path::new(path))?;
            target.path().display().to_string()
        }
        None => path.to_owned(),
    };
    if is_incomplete {
        context.print("terminal.backup-incomplete", &[("path", &path)]);
        print_losses(context, &written["losses"]);
    } else {
        context.print("terminal.backup-written", &[("path", &path)]);
    }
    print_warnings(context, &written["warnings"]);
    Ok(0)
}

fn print_warnings(context: &CliContext, warnings: &Value) {
    let warnings = base::json::from_value::<Vec<UserError>>(warnings.clone()).unwrap_or_default();
    for warning in warnings {
        errln!("{}", warning.message(context.language));
    }
}

fn print_losses(context: &CliContext, losses: &Value) {
    context.eprint("losses.title", &[("total", &text_field(losses, "count"))]);
    for item in list_field(losses, "first") {
        let code = format!("losses.kinds.{}", text_field(item, "kind"));
        context.eprint(&code, &[("name", &text_field(item, "name"))]);
    }
    context.eprint("terminal.losses-do", &[]);
}

#[derive(Debug, clap::Args)]
pub(crate) struct RestoreArgs {
    /// The backup's folder.
    folder: PathBuf,
    /// Refuse a backup that lacks anything.
    #[arg(long)]
    only_whole: bool,
    /// Confirm that this ledger signed nothing after the backup was made; otherwise it is read-only.
    #[arg(long)]
    nothing_later: bool,
    /// Open an encrypted backup with the recovery kit, whose words are read from standard input.
    #[arg(long, conflicts_with = "nothing_later")]
    kit: bool,
}

/// Says when a backup was made and what it holds, before a passphrase is asked for.
fn print_holdings(context: &CliContext, folder: &Path) {
    let Some(backup) = workspace::backup::search::backup_at(folder) else {
        return;
    };
    if let Some(time) = &backup.written {
        context.eprint("restored.written", &[("time", time)]);
    }
    if let Some(holds) = backup.holds {
        let counts = [
            holds.orders,
            holds.invoices,
            holds.shipments,
            holds.lots,
            holds.products,
        ];
        let counts = counts.map(|count| count.to_string());
        let names = ["orders", "invoices", "shipments", "lots", "products"].into_iter();
        let mut values = Vec::from_iter(names.zip(counts.iter().map(String::as_str)));
        values.push(("time", holds.last_entry.as_deref().unwrap_or("—")));
        context.eprint("restored.holds", &values);
    }
}

/// Restores a backup into a folder without a ledger. It produces blocks again only if the user confirms that nothing
/// later was signed.
pub(crate) fn restore(context: &CliContext, args: &RestoreArgs) -> Result<u8> {
    let file = args.folder.as_path();
    let only_whole = args.only_whole;
    workspace::backup::search::require_single(file)?;
    print_holdings(context, file);
    let is_encrypted = node::is_encrypted_backup(file);
    // Where it can be, a backup is refused before the data folder is made.
    if only_whole && !is_encrypted {
        require_whole(file)?;
    }
    let folder = context.folder()?;
    let supplied = passphrase::supplied(context)?.filter(|_| !args.kit);
    if let Some(supplied) = supplied.clone().filter(|_| !is_encrypted && !folder.exists())
        && let Err(NodeError::WrongPassphrase) = Keystore::open_in(file, &KeyLock::Passphrase(supplied))
        && Keystore::state_in(file) != KeyState::Keychain
    {
        return Err(ErrorCode::BackupWrongSecret.into());
    }
    let held = DataFolder::open_for_restore(&folder)?;
    let secret = || {
        if args.kit {
            Ok(BackupSecret::Kit(
                phrase::parse(&super::keys::read_phrase(context)?)?.seed,
            ))
        } else {
            match passphrase::obtain(context) {
                Err(error) if error.code == ErrorCode::Locked => Err(UserError::new(ErrorCode::BackupEncrypted)),
                other => other.map(BackupSecret::Passphrase),
            }
        }
    };
    let lacking = workspace::backup::restore::restore(file, &held, None, only_whole && is_encrypted, secret)?;
    erasures::collect(file, held.path(), None);
    let has_erasures = erasures::ids(&held.path().join(node::BACKUP_FOLDER)).is_ok_and(|ids| !ids.is_empty());
    let warnings = storage::closed_key_warnings(held.path());
    drop(held);
    // A damaged local store is among the losses.
    print_warnings(context, &json!(warnings.unwrap_or_default()));
    if !lacking.is_empty() {
        print_losses(context, &json!(losses::summary(&lacking)));
    }
    context.eprint("restored.retire-former", &[]);
    if !has_erasures {
        context.eprint("terminal.restored-no-erasures", &[]);
    }
    finish_restore(context, args.nothing_later, supplied.is_some())?;
    let code = if lacking.is_empty() {
        "terminal.restored"
    } else {
        "terminal.restored-incomplete"
    };
    context.print(code, &[("folder", &folder.display().to_string())]);
    Ok(0)
}

/// Unlocking encrypts the data of an earlier release, and repeats the erasures since the backup.
fn finish_restore(context: &CliContext, nothing_later: bool, has_passphrase: bool) -> Result<()> {
    let folder = context.folder()?;
    if nothing_later {
        return Client::open_unlocked(context)?.request("confirm-votes-lost").map(drop);
    }
    let is_solo = Invitation::load(&folder)?.is_none();
    if has_passphrase {
        // The data is restored even if its key file is among the losses.
        let opened = if is_solo {
            Client::open_unlocked(context)
        } else {
            Client::open_readable(context)
        };
        base::logging::warn_on_error("unlock the restored folder", opened.map(drop));
    }
    if !node::is_encrypted(&folder) {
        context.eprint("locked.line-unencrypted", &[]);
    }
    if is_solo {
        context.eprint("terminal.restored-read-only", &[]);
    }
    Ok(())
}
