//! Remembers the codes that this computer has printed while their pages were not online, until they are.
//!
//! With connected storage nothing is noted: the pages are uploaded anyway, and every computer knows what waits.
//!
//! A code whose page is missing leads a consumer nowhere, so the notes are kept to remind the user of the upload.

use super::online::types::PageState;
use super::website;
use crate::labels::address::base_url;
use base::error::Result;
use ledger::Subject;
use serde_json::json;
use workspace::open_ledger::Workspace;

/// The local store's namespace for the base URL at which `passport serve` answers, by party.
const SERVED: &str = "served-site";
/// Notes that are read at once.
const PAGE_SIZE: u32 = 200;

/// What a code was printed on.
#[derive(Clone, Copy)]
pub enum Printed {
    /// Of a product or lot.
    Labels,
    /// Of a consumer's order.
    Slips,
}

/// What became of a printed code.
pub enum CodeStatus {
    /// Its page is not known to be online.
    Unconfirmed,
    /// Its page cannot be written yet.
    NotDue,
    /// Its page is online, or no longer needed.
    Settled,
}

impl From<PageState> for CodeStatus {
    fn from(state: PageState) -> Self {
        match state {
            PageState::Online => Self::Settled,
            _ => Self::Unconfirmed,
        }
    }
}

/// Whether the user has said that `passport serve` answers at the firm's address. Its pages need no upload.
pub fn is_served(workspace: &Workspace) -> Result<bool> {
    let served: Option<String> = workspace.local_store.get_as(SERVED, &workspace.party().to_string())?;
    Ok(served.is_some() && served == base_url(workspace)? && website::on_labels(workspace)?.is_none())
}

/// Notes where `passport serve` answers, or that it does not.
pub fn set_served(workspace: &Workspace, url: Option<&str>) -> Result<()> {
    let party = workspace.party().to_string();
    match url {
        Some(url) => workspace.local_store.put(SERVED, &party, &json!(url))?,
        None => workspace.local_store.delete(SERVED, &party)?,
    }
    Ok(())
}

impl Printed {
    /// The local store's namespace, by subject.
    const fn space(self) -> &'static str {
        match self {
            Self::Labels => "printed-labels",
            Self::Slips => "printed-slips",
        }
    }

    /// Notes the codes whose pages are not online and current, and counts them. A state that cannot be read counts too,
    /// and does not stop the printing.
    pub fn note<'a>(
        self,
        workspace: &Workspace,
        pages: impl Iterator<Item = (&'a Subject, Result<PageState>)>,
    ) -> Result<usize> {
        if is_served(workspace)? {
            return Ok(0);
        }
        let missing = pages.filter(|(_, state)| !matches!(state, Ok(PageState::Online)));
        let notes = Vec::from_iter(missing.map(|(subject, _)| (subject.to_string(), json!(true))));
        let count = notes.len();
        if count > 0 && website::on_labels(workspace)?.is_none() {
            workspace.local_store.put_all(self.space(), notes.into_iter())?;
            workspace.listeners.emit_session_changed();
        }
        Ok(count)
    }

    /// Up to `most` subjects whose printed codes lack an online page. Settled codes that the search passes are
    /// forgotten.
    pub fn unconfirmed(
        self,
        workspace: &Workspace,
        most: usize,
        status: impl Fn(&Subject) -> Result<CodeStatus>,
    ) -> Result<Vec<Subject>> {
        let mut found = Vec::new();
        let mut settled = Vec::new();
        let mut after = String::new();
        while found.len() < most {
            let notes = workspace.local_store.page(self.space(), &after, PAGE_SIZE)?;
            let Some((last, _)) = notes.last() else { break };
            after.clone_from(last);
            for subject in notes.iter().filter_map(|(key, _)| key.parse::<Subject>().ok()) {
                // The sample's firms share one store.
                if found.len() == most || subject.owner() != Some(workspace.party()) {
                    continue;
                }
                match status(&subject)? {
                    CodeStatus::Unconfirmed => found.push(subject),
                    CodeStatus::Settled => settled.push(subject.to_string()),
                    CodeStatus::NotDue => {}
                }
            }
        }
        if !settled.is_empty() {
            workspace.local_store.delete_all(self.space(), settled.into_iter())?;
        }
        Ok(found)
    }

    /// Forgets the codes that were printed so far.
    pub fn dismiss(self, workspace: &Workspace) -> Result<()> {
        Ok(workspace.local_store.clear(self.space())?)
    }
}
