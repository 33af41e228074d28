//! Opens the storage in which letters wait for the partners that we have invited: a bucket for letters alone if one is
//! set up, or else the website's.

use super::access::BucketAccess;
use super::bucket;
use super::connection::{self, Connection};
use super::keys::Lookup;
use super::types::StorageSetting;
use base::error::{ErrorCode, Result};
use node::transport::WebUrl;
use serde_json::json;
use workspace::open_ledger::Workspace;
use workspace::reads::preference;

const NAMESPACE: &str = "letter-storage";

pub struct LetterStorage {
    pub access: BucketAccess,
    /// Where the public reads the folder, if that is another address than the bucket's.
    pub base_url: Option<String>,
    connection: Connection,
}

/// Damaged settings must not stand in the way of replacing them.
fn setting_in(workspace: &Workspace, namespace: &str) -> Result<Option<StorageSetting>> {
    let saved: Option<Connection> = preference(&workspace.local_store, namespace, &workspace.party().to_string())?;
    Ok(saved.map(|connection| connection.setting))
}

impl LetterStorage {
    fn new(workspace: &Workspace, connection: Connection) -> Result<Self> {
        Ok(Self {
            access: BucketAccess::new(&connection.setting, &connection.secret(workspace)?)?,
            base_url: Some(connection.setting.base_url.clone()).filter(|url| !url.is_empty()),
            connection,
        })
    }

    /// Sends nothing yet.
    pub fn open(workspace: &Workspace) -> Result<Option<Self>> {
        let saved = match connection::saved_in(workspace, NAMESPACE)? {
            None => connection::saved(workspace)?,
            own => own,
        };
        saved.map(|connection| Self::new(workspace, connection)).transpose()
    }

    pub fn exists(workspace: &Workspace) -> Result<bool> {
        Ok(setting_in(workspace, NAMESPACE)?.is_some() || setting_in(workspace, connection::NAMESPACE)?.is_some())
    }

    /// The settings that were saved for letters alone.
    pub fn own_setting(workspace: &Workspace) -> Result<Option<StorageSetting>> {
        setting_in(workspace, NAMESPACE)
    }

    /// Checks what was typed, without sending or saving anything.
    pub fn typed(workspace: &Workspace, typed: &StorageSetting, secret: Option<&str>) -> Result<Self> {
        let base_url = match typed.base_url.trim().trim_end_matches('/') {
            url if url.is_empty() || url.contains("://") => url.to_owned(),
            host => format!("https://{host}"),
        };
        if !base_url.is_empty() && (WebUrl::parse(&base_url).is_none() || base_url.contains('?')) {
            return Err(ErrorCode::StorageHttps.at("base_url"));
        }
        let setting = bucket::normalise(typed, base_url)?;
        let secret = connection::choose_secret(workspace, NAMESPACE, &setting.access_key, secret)?;
        let connection = Connection {
            setting,
            lookup: Lookup::ExactKey,
            sealed_secret: connection::seal(workspace, &secret)?,
        };
        Self::new(workspace, connection)
    }

    pub fn save(&self, workspace: &Workspace) -> Result<()> {
        let key = workspace.party().to_string();
        Ok(workspace.local_store.put(NAMESPACE, &key, &json!(self.connection))?)
    }
}
