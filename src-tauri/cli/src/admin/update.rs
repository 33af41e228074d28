//! `sealroad update` and `sealroad rollback`. `update` does not open the data folder, so it works beside a validator.

use crate::output::outln;
use crate::pairs::parse_pair;
use crate::passphrase;
use crate::{CliContext, print_output, read_file};
use app::updates::types::UpdateOffer;
use app::updates::{Manifest, UpdateSource, Updater, VERSION};
use app::{Language, Result};
use clap::Subcommand;
use serde_json::json;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use workspace::backup::rotation;

#[derive(Debug, Subcommand)]
pub(crate) enum UpdateCommand {
    /// Ask the distributor for a newer version: exit 0 if there is none, 1 if there is one.
    Check {
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Download and verify the installer of a newer version, and print where it is.
    Download {
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// For distributors: write the manifest of a release, to be signed with minisign.
    Manifest {
        /// The release's version, such as 0.2.0.
        release: String,
        /// An installer and its platform, such as windows-x86_64=setup.exe.
        #[arg(long, required = true, value_name = "PLATFORM=FILE", value_parser = parse_pair::<PathBuf>)]
        file: Vec<(String, PathBuf)>,
        /// A text file that says what has changed, and its language, such as en=notes.txt.
        #[arg(long, value_name = "LANGUAGE=FILE", value_parser = parse_pair::<PathBuf>)]
        notes: Vec<(String, PathBuf)>,
        /// The file to write.
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
    },
}

pub(crate) fn run(context: &CliContext, command: &UpdateCommand) -> Result<u8> {
    match command {
        UpdateCommand::Check { json } => look_for_update(context, false, *json),
        UpdateCommand::Download { json } => look_for_update(context, true, *json),
        UpdateCommand::Manifest {
            release,
            file,
            notes,
            out,
        } => {
            let mut texts = BTreeMap::new();
            for (language, path) in notes {
                let text = String::from_utf8_lossy(&read_file(path)?).trim().to_owned();
                texts.insert(language.clone(), text);
            }
            context.save(out, &Manifest::compose(release, texts, file)?)?;
            Ok(0)
        }
    }
}

fn look_for_update(context: &CliContext, download: bool, as_json: bool) -> Result<u8> {
    let source = UpdateSource::configured()?;
    let updater = Updater::new(&source, &context.folder()?);
    let mut offer = updater.check()?;
    if let Some(offer) = offer.as_mut().filter(|_| download) {
        offer.file = Some(updater.download()?.display().to_string());
    }
    let reply = json!({ "version": VERSION, "offer": offer });
    print_output(&reply, as_json, |_| print_offer(context, offer.as_ref()))?;
    Ok(u8::from(offer.is_some() && !download))
}

fn print_offer(context: &CliContext, offer: Option<&UpdateOffer>) {
    let Some(offer) = offer else {
        return context.print("updates.newest", &[("version", VERSION)]);
    };
    context.print("updates.available", &[("version", &offer.version)]);
    let languages = [context.language, Language::En];
    if let Some(notes) = languages.iter().find_map(|language| offer.notes.get(language.tag())) {
        outln!("{notes}");
    }
    if let Some(path) = &offer.file {
        context.print("updates.verified-at", &[("path", path)]);
    }
}

/// A folder that has been rolled back before has another storage key than its copies, or none.
fn unlock_with_copies(context: &CliContext, to: Option<&Path>) -> Result<()> {
    let mut passphrase = passphrase::unlock_closed(context)?;
    let copies = match to {
        Some(to) => vec![to.to_path_buf()],
        None => rotation::made_unasked(&context.folder()?.join(node::BACKUP_FOLDER))?,
    };
    for copy in copies.iter().filter(|copy| node::is_locked(copy)) {
        let text = passphrase.map_or_else(|| passphrase::obtain(context), Ok)?;
        // The rollback refuses the copy that it needs if that stays locked.
        let _unlocks = node::unlock_backup(copy, &context.folder()?, &node::BackupSecret::Passphrase(text.clone()));
        passphrase = Some(text);
    }
    Ok(())
}

/// Takes the data folder back to before an update, and says what that means for its ledger.
pub(crate) fn roll_back(context: &CliContext, to: Option<&Path>, discard: bool, as_json: bool) -> Result<u8> {
    unlock_with_copies(context, to)?;
    print_output(&node::roll_back(&context.folder()?, to, discard)?, as_json, |done| {
        let Some(aside) = &done.aside else {
            let version = done.version.as_deref().unwrap_or_default();
            return context.print("terminal.rollback-kept", &[("version", version)]);
        };
        match &done.version {
            Some(version) => context.print("terminal.rolled-back", &[("version", version)]),
            None => context.print("terminal.rolled-back-first", &[]),
        }
        if context.folder().is_ok_and(|folder| !node::is_encrypted(&folder)) {
            context.print("terminal.rollback-plain", &[]);
        }
        context.print("terminal.rollback-aside", &[("path", &aside.display().to_string())]);
        let blocks = done.aside_height.zip(done.height);
        let blocks = blocks.map_or(0, |(newer, earlier)| newer.saturating_sub(earlier));
        if blocks > 0 {
            let code = if done.shared {
                "terminal.rollback-fetches"
            } else {
                "terminal.rollback-discarded"
            };
            context.print(code, &[("count", &blocks.to_string())]);
        }
        if done.keys_differ {
            context.print("terminal.rollback-keys", &[]);
        }
    })
}
