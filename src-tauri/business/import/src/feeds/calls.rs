//! The calls of `feeds`.

use super::types::{FeedSetting, FeedsPage};
use super::{endpoints, folder};
use base::error::Result;
use base::replies::GeneratedFile;
use std::collections::BTreeMap;
use workspace::calls;
use workspace::open_ledger::Workspace;

/// Changes a status feed and returns the new page.
fn update_feeds(workspace: &Workspace, change: impl FnOnce(&Workspace) -> Result<()>) -> Result<FeedsPage> {
    change(workspace)?;
    super::page(workspace)
}

calls!(
    /// The watched folder and the carriers' endpoints, with what last came of each.
    fn feeds(workspace: &Workspace) -> Result<FeedsPage> {
        super::page(workspace)
    }

    /// Read the folder and poll every endpoint now. Numbers that an endpoint's pace leaves waiting follow by themselves.
    fn feeds_check(workspace: &Workspace) -> Result<FeedsPage> {
        super::check(workspace)
    }

    /// A file of the watched folder that has open questions.
    fn feed_file(
        workspace: &Workspace,
        /// Its name.
        name: String,
    ) -> Result<GeneratedFile> {
        folder::file_in_question(workspace, &name)
    }

    /// Choose the watched folder.
    fn feed_folder(
        workspace: &Workspace,
        /// An absolute path; null to stop.
        folder: Option<String>,
    ) -> Result<FeedsPage> {
        update_feeds(workspace, |open| folder::choose(open, folder.as_deref()))
    }

    /// Choose whether watched rows and polled events wait until a person has confirmed their reading.
    fn feed_confirmed_only(
        workspace: &Workspace,
        /// False imports them as they are understood.
        enabled: bool,
    ) -> Result<FeedsPage> {
        update_feeds(workspace, |open| super::set_confirmed_only(open, enabled))
    }

    /// Add an endpoint, or change the one with its name.
    fn feed_save(
        workspace: &Workspace,
        /// Its settings.
        setting: FeedSetting,
        /// Its token; null keeps the saved one if the URL is the same, and an empty one removes it.
        token: Option<String>,
        /// The values of its secret headers by name, and `client_id` and `client_secret` for OAuth. One that is left
        /// out is kept if both URLs are the same.
        #[ts(optional)]
        secrets: Option<BTreeMap<String, String>>,
    ) -> Result<FeedsPage> {
        update_feeds(workspace, |open| {
            endpoints::save(open, &setting, token.as_deref(), &secrets.unwrap_or_default())
        })
    }

    /// Remove an endpoint and its token.
    fn feed_remove(
        workspace: &Workspace,
        /// Its name.
        name: String,
    ) -> Result<FeedsPage> {
        update_feeds(workspace, |open| endpoints::remove(open, &name))
    }
);
