//! Changes the passphrase, and says what the replacement of a passphrase or recovery kit means for the backups.

use crate::CliContext;
use crate::alliance::governance::{DECISION_TIMEOUT, POLL_INTERVAL};
use crate::client::Client;
use crate::output::errln;
use crate::passphrase;
use app::Result;
use node::KeyLock;
use serde_json::json;
use std::path::Path;
use std::time::Instant;
use workspace::backup::types::DailyBackup;

pub(super) fn change_passphrase(context: &CliContext, new_file: Option<&Path>) -> Result<u8> {
    let mut client = Client::open(context)?;
    let current = match passphrase::obtain_lock(context)? {
        KeyLock::Passphrase(text) => Some(text),
        KeyLock::Keychain => None,
    };
    let next = passphrase::obtain_next(context, new_file)?;
    if client.request("session")?["stage"] == "locked" {
        client.call(json!({ "call": "unlock", "passphrase": current }))?;
    }
    client.call(json!({ "call": "passphrase-change", "current": current, "passphrase": next }))?;
    if let Client::Remote { passphrase, .. } = &mut client {
        *passphrase = Some(next);
    }
    context.print("protection.passphrase.changed", &[]);
    print_outcome(context, &client).map(|()| 0)
}

fn backups(client: &Client) -> Result<DailyBackup> {
    client.call_as(json!({ "call": "daily-backup" }))
}

/// For a command that has replaced one. In an alliance a kit counts only once it is confirmed, which a running instance
/// notices a moment later.
pub(super) fn await_notice(context: &CliContext, client: &Client) -> Result<()> {
    if let Client::Local(app) = client {
        // The notice names a failure.
        let _recorded = app.back_up_if_due();
    } else {
        let until = Instant::now() + DECISION_TIMEOUT;
        while backups(client)?.key_change.is_none() && Instant::now() < until {
            std::thread::sleep(POLL_INTERVAL);
        }
    }
    print_outcome(context, client)
}

fn print_outcome(context: &CliContext, client: &Client) -> Result<()> {
    print_notice(context, client)?;
    if client.request("session")?["unencrypted"] == true {
        context.eprint("protection.unencrypted", &[]);
        context.eprint("protection.unencrypted-why", &[]);
    }
    Ok(())
}

pub(super) fn print_notice(context: &CliContext, client: &Client) -> Result<()> {
    let backups = backups(client)?;
    let Some(change) = &backups.key_change else {
        return Ok(());
    };
    context.eprint("key-change.earlier", &[("time", &change.time)]);
    if change.earlier_count > 0 {
        context.eprint("key-change.found", &[("total", &change.earlier_count.to_string())]);
    }
    for path in &change.earlier {
        errln!("  {path}");
    }
    context.eprint("key-change.what-to-do", &[]);
    let has_fresh_backup = backups.is_due.is_none();
    let outcome = if has_fresh_backup {
        "key-change.backed-up"
    } else {
        "key-change.not-backed-up"
    };
    context.eprint(outcome, &[]);
    Ok(())
}
