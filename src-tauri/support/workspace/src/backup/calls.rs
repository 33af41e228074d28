//! The calls of `backup`.

use super::types::{DailyBackup, LastNumber, LastNumbers};
use super::{daily, former_keys, key_change, last_numbers};
use crate::calls;
use crate::open_ledger::Workspace;
use base::error::Result;
use base::replies::Done;

calls!(
    /// The folder and the last outcome of the daily backups.
    fn daily_backup(workspace: &Workspace) -> Result<DailyBackup> {
        daily::status(workspace)
    }

    /// Open the `closed_files` of `daily-backup` for good. The reply says how many it has opened.
    fn former_keys_open(
        workspace: &Workspace,
        /// The passphrase from before the recovery.
        passphrase: String,
    ) -> Result<u32> {
        former_keys::open(workspace, passphrase)
    }

    /// Close the `key_change` of `daily-backup`.
    fn key_change_close(workspace: &Workspace) -> Result<DailyBackup> {
        key_change::close(&workspace.local_store)?;
        daily::status(workspace)
    }

    /// Go on with this computer although `daily-backup` says `replaced`, as after a trial of restoring.
    fn keep_main_computer(workspace: &Workspace) -> Result<DailyBackup> {
        daily::take_over(workspace)?;
        daily::status(workspace)
    }

    /// Choose the folder of the daily backups, and write today's.
    fn set_daily_backup(
        workspace: &Workspace,
        /// An absolute path; null for the data folder.
        folder: Option<String>,
        /// Another program copies the folder off this computer, so Home does not warn if it is on the data's drive.
        #[ts(optional)]
        synchronised: Option<bool>,
    ) -> Result<DailyBackup> {
        daily::choose(workspace, folder.as_deref(), synchronised)
    }

    /// After a restore: how far each series has come by the backup. Null once the last numbers are confirmed.
    fn last_numbers(workspace: &Workspace) -> Result<Option<LastNumbers>> {
        last_numbers::question(workspace)
    }

    /// After a restore: say which numbers were last sent out, so that each series goes on after them.
    fn last_numbers_confirm(
        workspace: &Workspace,
        /// A series that is left out has given none since the backup. SSCCs go on only once `sscc` is answered.
        numbers: Vec<LastNumber>,
    ) -> Result<Done> {
        last_numbers::confirm(workspace, &numbers).map(|()| Done {})
    }
);
