//! Creates and tests the printed recovery kit, and deletes its file. A *kit* is a key that can replace the firm's root
//! key; its secret exists only as a *phrase* of 24 words on the recovery *sheet*. It is created, tested by typing the
//! phrase, and then registered (*named*) on the ledger. The *escrow* holds the keys that a restore needs and cannot
//! make anew, sealed to a kit.

use super::mandates::{self, fingerprint, require_root};
use super::types::{CreatedKit, KeysPage, KitLine, KitTestResult};
use super::{phrase, recovery_sheet};
use base::error::{ErrorCode, Result, UserError};
use base::files::write_new_file;
use base::i18n::Language;
use base::replies::GeneratedFile;
use ledger::{PublicKey, SecretKey, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::PathBuf;
use systems::parties::state::PartyState;
use workspace::backup::daily;
use workspace::backup::escrow::{self, KITS_NAMESPACE};
use workspace::destination;
use workspace::keys;
use workspace::open_ledger::Workspace;
use zeroize::Zeroizing;

/// Local metadata of a kit.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct KitInfo {
    /// When it was created here.
    made: Option<String>,
    /// When its phrase was last entered correctly.
    tried: Option<String>,
    /// The path of its recovery sheet, until that is deleted.
    file: Option<PathBuf>,
}

/// Kits by their keys.
pub(crate) type Kits = BTreeMap<PublicKey, KitInfo>;

/// Loads the metadata of all kits.
pub(crate) fn load_all(workspace: &Workspace) -> Result<Kits> {
    let mut kits = Kits::new();
    for (key, value, _) in workspace.local_store.list(KITS_NAMESPACE)? {
        if let (Ok(key), Ok(info)) = (key.parse(), base::json::from_value(value)) {
            kits.insert(key, info);
        }
    }
    Ok(kits)
}

fn save(workspace: &Workspace, key: &PublicKey, info: &KitInfo) -> Result<()> {
    Ok(workspace
        .local_store
        .put(KITS_NAMESPACE, &key.to_string(), &json!(info))?)
}

/// The newest kit created here, unless the firm has already registered it. Older kits are never registered.
pub(crate) fn unregistered_kit(state: Option<&PartyState>, kits: &Kits) -> Option<(PublicKey, KitInfo)> {
    let named = |key: &PublicKey| state.is_some_and(|state| state.keys.iter().any(|mandate| mandate.key == *key));
    let created = kits.iter().filter(|(_, info)| info.made.is_some());
    let newest = created.max_by(|(_, one), (_, other)| one.made.cmp(&other.made));
    newest
        .filter(|(key, _)| !named(key))
        .map(|(key, info)| (*key, info.clone()))
}

/// A kit as the UI shows it. `named` is `Some` if it is on the ledger, with the witnessed time if known.
pub(crate) fn kit_line(key: &PublicKey, info: KitInfo, named: Option<Option<Time>>) -> KitLine {
    KitLine {
        key: key.to_string(),
        fingerprint: fingerprint(key),
        named: named.map(|time| time.map_or_else(String::new, |time| time.to_string())),
        doubtful: false,
        made: info.made,
        tried: info.tried,
        file: info
            .file
            .filter(|file| file.exists())
            .map(|file| file.display().to_string()),
    }
}

/// Whether the sheet of the current or pending kit is still on disk, where anyone who copies it can take over the firm.
/// Sheets of other kits are harmless.
pub(crate) fn sheet_is_on_disk(state: &PartyState, kits: &Kits) -> bool {
    let current = state.kit_key().and_then(|key| kits.get(key)).cloned();
    let new = unregistered_kit(Some(state), kits).map(|(_, info)| info);
    let mut files = current.into_iter().chain(new).filter_map(|info| info.file);
    files.any(|file| file.exists())
}

/// A locally created kit must be tested before it is registered, since that revokes the previous one.
pub(crate) fn require_tested(workspace: &Workspace, key: &PublicKey) -> Result<()> {
    let kits = load_all(workspace)?;
    if kits.contains_key(key) && !is_tested(&kits, key) {
        return Err(ErrorCode::KeysKitUntried.at("key"));
    }
    Ok(())
}

/// Deletes the escrowed keys of all kits except the given ones.
fn prune_escrow(workspace: &Workspace, retained: &[Option<PublicKey>]) -> Result<()> {
    let retained: Vec<String> = retained.iter().flatten().map(PublicKey::to_string).collect();
    escrow::prune(&workspace.local_store, |kit| retained.iter().all(|key| key != kit))
}

/// Whether its phrase was entered correctly here.
pub(crate) fn is_tested(kits: &Kits, key: &PublicKey) -> bool {
    kits.get(key).is_some_and(|info| info.tried.is_some())
}

/// The output path: a file in the given folder, or the given file path. An existing file is never overwritten.
fn output_path(workspace: &Workspace, to: Option<&str>, key: &PublicKey) -> Result<PathBuf> {
    let place = destination::resolve_destination(workspace, to)?;
    if place.is_dir() {
        let name = fingerprint(key).replace(' ', "-");
        return Ok(place.join(format!("sealroad-recovery-kit-{name}.html")));
    }
    Ok(place)
}

/// Creates a kit and writes its recovery sheet. That file is the only copy of the secret, which is neither stored nor
/// returned.
pub(crate) fn create(workspace: &Workspace, to: Option<&str>, language: Language) -> Result<CreatedKit> {
    let state = require_root(workspace)?;
    let seed = Zeroizing::new(node::random::<32>()?);
    let key = SecretKey::from_seed(&seed).public();
    let path = output_path(workspace, to, &key)?;
    let now = workspace.clock.now().to_string();
    let page = recovery_sheet::render(workspace, &seed, &key, language)?;
    // The new kit supersedes any that was never registered.
    prune_escrow(workspace, &[state.kit_key().copied()])?;
    write_new_file(&path, page.as_bytes())?;
    let info = KitInfo {
        made: Some(now),
        tried: None,
        file: Some(path.clone()),
    };
    save(workspace, &key, &info)?;
    workspace.listeners.emit_session_changed();
    Ok(CreatedKit {
        key: key.to_string(),
        fingerprint: fingerprint(&key),
        file: GeneratedFile::saved(&path, page.len() as u64),
    })
}

/// Tests whether a phrase matches the current kit or the newest one created here. Only a tested kit counts as usable.
pub(crate) fn test_phrase(workspace: &Workspace, text: &str) -> Result<KitTestResult> {
    let entered = phrase::parse(text)?;
    let key = SecretKey::from_seed(&entered.seed).public();
    let state = keys::party_state(workspace, &workspace.party())?;
    let mut kits = load_all(workspace)?;
    let current = state.as_ref().and_then(PartyState::kit_key);
    let new = unregistered_kit(state.as_ref(), &kits).map(|(key, _)| key);
    if current != Some(&key) && new != Some(key) {
        let expected: Vec<String> = current.into_iter().chain(&new).map(fingerprint).collect();
        let expected = if expected.is_empty() {
            "–".to_owned()
        } else {
            expected.join(", ")
        };
        return Err(ErrorCode::KeysKitOther
            .at("words")
            .with("value", fingerprint(&key))
            .with("expected", expected));
    }
    if workspace.local_store.replaced_kits().contains(&key.to_string()) {
        return Err(ErrorCode::ProtectionKitReplaced.at("words"));
    }
    let mut info = kits.remove(&key).unwrap_or_default();
    info.tried = Some(workspace.clock.now().to_string());
    save(workspace, &key, &info)?;
    workspace.local_store.admit_kit(&key)?;
    // The existing daily backups lack what was just sealed to this kit.
    if escrow::seal_to(workspace, &key)? && daily::has_written(workspace) {
        daily::ask_for_backup(workspace)?;
    }
    prune_escrow(workspace, &[current.copied(), new])?;
    workspace.listeners.emit_session_changed();
    Ok(KitTestResult {
        key: key.to_string(),
        fingerprint: fingerprint(&key),
        named: current == Some(&key),
    })
}

/// Deletes the recovery sheet files of all kits.
pub(crate) fn delete_sheets(workspace: &Workspace) -> Result<KeysPage> {
    for (key, mut info) in load_all(workspace)? {
        let Some(file) = info.file.take() else { continue };
        match std::fs::remove_file(&file) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => return Err(UserError::file(&file, &error)),
            _ => save(workspace, &key, &info)?,
        }
    }
    workspace.listeners.emit_session_changed();
    mandates::keys_page(workspace)
}
