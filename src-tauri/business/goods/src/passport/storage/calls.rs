//! The calls of `storage`.

use super::connection;
use super::types::{StorageSetting, StorageStatus, StorageTest};
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The website's storage that this computer is connected to. No call returns the secret.
    fn storage(workspace: &Workspace) -> Result<StorageStatus> {
        connection::status(workspace)
    }

    /// Write a page, read it from its public address, check that nobody can list the files, and delete it.
    fn storage_test(
        workspace: &Workspace,
        /// What to test; it is not saved.
        setting: StorageSetting,
        /// The access key's secret; by default the one saved for that key.
        #[ts(optional)]
        secret: Option<String>,
    ) -> Result<StorageTest> {
        connection::test(workspace, &setting, secret.as_deref())
    }

    /// Test a storage and, if it passes, upload to it from this computer. Its public address becomes that of the labels.
    fn storage_connect(
        workspace: &Workspace,
        /// Its settings.
        setting: StorageSetting,
        /// The access key's secret; by default the one saved for that key.
        #[ts(optional)]
        secret: Option<String>,
    ) -> Result<StorageTest> {
        connection::connect(workspace, &setting, secret.as_deref())
    }

    /// Stop uploading and forget the secret. The pages stay online as they are.
    fn storage_disconnect(workspace: &Workspace) -> Result<StorageStatus> {
        connection::disconnect(workspace)?;
        connection::status(workspace)
    }
);
