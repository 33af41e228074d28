//! Connects this computer to a storage, and keeps the settings and the sealed secret in its local store.

use super::client::Storage;
use super::keys::Lookup;
use super::types::{StorageSetting, StorageStatus, StorageTest};
use super::{bucket, probe};
use crate::labels::address;
use crate::passport::website;
use base::error::{ErrorCode, Result};
use node::NodeError;
use serde::{Deserialize, Serialize};
use serde_json::json;
use workspace::local::secrets;
use workspace::open_ledger::Workspace;
use workspace::reads::preference;
use workspace::signing::review::sign_changes;

pub(super) const NAMESPACE: &str = "website-storage";
/// Marks a bucket that holds the copies of [`Lookup::ExactKey`]. Any computer that connects later must keep updating
/// them, because a stale copy would hide a recall.
const COPIES_FILE: &str = "sealroad-copies.txt";
const COPIES_NOTE: &str = "Each index.html is also stored under the name of its directory. Keep this file.\n";

/// A storage that has passed the test.
#[derive(Serialize, Deserialize)]
pub(super) struct Connection {
    pub(super) setting: StorageSetting,
    pub(super) lookup: Lookup,
    pub(super) sealed_secret: String,
}

impl Connection {
    pub(super) fn secret(&self, workspace: &Workspace) -> Result<String> {
        let guard = workspace.keys();
        let keys = guard.as_ref().ok_or(ErrorCode::Locked)?;
        secrets::open(keys, &self.sealed_secret).ok_or_else(|| ErrorCode::StorageUnreadable.at("secret"))
    }
}

pub(super) fn saved(workspace: &Workspace) -> Result<Option<Connection>> {
    saved_in(workspace, NAMESPACE)
}

pub(super) fn saved_in(workspace: &Workspace, namespace: &str) -> Result<Option<Connection>> {
    match workspace
        .local_store
        .get_as::<Connection>(namespace, &workspace.party().to_string())
    {
        Err(NodeError::Damaged { .. }) => Err(ErrorCode::StorageUnreadable.into()),
        read => Ok(read?),
    }
}

/// Damaged settings must not stand in the way of replacing them.
fn saved_if_intact(workspace: &Workspace) -> Result<Option<Connection>> {
    preference(&workspace.local_store, NAMESPACE, &workspace.party().to_string())
}

/// The settings on this computer; `None` if it is not connected.
pub fn setting(workspace: &Workspace) -> Result<Option<StorageSetting>> {
    Ok(saved(workspace)?.map(|connection| connection.setting))
}

pub(super) fn status(workspace: &Workspace) -> Result<StorageStatus> {
    Ok(StorageStatus {
        setting: saved_if_intact(workspace)?.map(|connection| connection.setting),
        base_url: address::base_url(workspace)?,
    })
}

/// The typed secret, or else the saved one of the same access key.
pub(super) fn choose_secret(
    workspace: &Workspace,
    namespace: &str,
    access_key: &str,
    typed: Option<&str>,
) -> Result<String> {
    match typed.unwrap_or_default().trim() {
        "" => saved_in(workspace, namespace)?
            .filter(|connection| connection.setting.access_key == access_key)
            .ok_or_else(|| ErrorCode::StorageNoSecret.at("secret"))?
            .secret(workspace),
        secret if bucket::is_credential(secret) => Ok(secret.to_owned()),
        _ => Err(ErrorCode::StorageNoSecret.at("secret")),
    }
}

pub(super) fn seal(workspace: &Workspace, secret: &str) -> Result<String> {
    secrets::seal(workspace.keys().as_ref().ok_or(ErrorCode::Locked)?, secret)
}

/// Checks what was typed, without sending anything.
fn prepare(workspace: &Workspace, typed: &StorageSetting, secret: Option<&str>) -> Result<(Connection, Storage)> {
    let typed_url = Some(typed.base_url.trim()).filter(|url| !url.is_empty());
    let setting = bucket::normalise(typed, address::require_base_url(workspace, typed_url)?)?;
    let secret = choose_secret(workspace, NAMESPACE, &setting.access_key, secret)?;
    let sealed_secret = seal(workspace, &secret)?;
    let storage = Storage::new(workspace, &setting, &secret, Lookup::IndexDocument)?;
    let connection = Connection {
        setting,
        lookup: storage.lookup,
        sealed_secret,
    };
    Ok((connection, storage))
}

pub(super) fn test(workspace: &Workspace, typed: &StorageSetting, secret: Option<&str>) -> Result<StorageTest> {
    let (_, mut storage) = prepare(workspace, typed, secret)?;
    probe::run(&mut storage)
}

/// Tests and saves a storage, and makes this computer the uploader. If the host needs copies of the pages and the
/// bucket has none yet, all pages are uploaded again.
pub(super) fn connect(workspace: &Workspace, typed: &StorageSetting, secret: Option<&str>) -> Result<StorageTest> {
    let (mut connection, mut storage) = prepare(workspace, typed, secret)?;
    let result = probe::run(&mut storage)?;
    let has_copies = storage
        .get(COPIES_FILE, &|| false)?
        .is_some_and(|note| note == COPIES_NOTE.as_bytes());
    let lacks_copies = !has_copies && storage.lookup == Lookup::ExactKey;
    connection.lookup = if has_copies { Lookup::ExactKey } else { storage.lookup };
    if let Some(change) = address::base_url_change(workspace, &connection.setting.base_url)? {
        sign_changes(workspace, vec![change])?;
    }
    if lacks_copies {
        storage.put(COPIES_FILE, COPIES_NOTE, &|| false)?;
    }
    // Otherwise an upload to the old bucket could be noted for the new one.
    forget(workspace)?;
    let location = format!("{}{}", storage.url(), connection.setting.folder);
    website::choose(workspace, &connection.setting.base_url, &location)?;
    if lacks_copies && let Some(mut chosen) = website::connected(workspace)? {
        website::renew(workspace, &mut chosen)?;
    }
    workspace
        .local_store
        .put(NAMESPACE, &workspace.party().to_string(), &json!(connection))?;
    Ok(result)
}

pub(super) fn disconnect(workspace: &Workspace) -> Result<()> {
    website::release(workspace)?;
    forget(workspace)
}

/// Removes the settings and the secret from this computer.
pub fn forget(workspace: &Workspace) -> Result<()> {
    Ok(workspace
        .local_store
        .delete(NAMESPACE, &workspace.party().to_string())?)
}
