//! Passes the archive to the firm's other computers as sealed mail, and brings all of it into the alliance on request.

use super::request::NAMESPACE;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Genesis, Hash, Party, Record, Subject};
use node::{ArchivedRecord, LocalStore, Node, StoredRecord};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::Path;
use systems::brought;
use workspace::firm_data::batch::{self, Batch, Part, Version};
use workspace::open_ledger::Workspace;

const TOPIC: &str = "parties.archive";
const SENT_KEY: &str = "archive-sent";
const BRING_KEY: &str = "bring-all";
/// A page with fewer records is the last.
const PAGE_RECORDS: u32 = 1_000;

/// All that `archive.db` is written from.
pub(crate) struct Archive {
    genesis: Genesis,
    registration: StoredRecord,
    pub(super) records: Vec<ArchivedRecord>,
}

/// Deals with the texts of their records.
#[derive(Serialize, Deserialize)]
struct Page(Vec<(u32, String)>);

impl Archive {
    /// `alliance` is our node there. None until it has the firm's registration.
    pub(super) fn new(alliance: &Node, firm: &Party, records: Vec<ArchivedRecord>) -> Result<Option<Self>> {
        let registration = alliance.creation(&Subject::party(firm))?;
        Ok(registration.map(|registration| Self {
            genesis: alliance.genesis().clone(),
            registration,
            records,
        }))
    }

    /// The archive in our firm's mail, once all of it has arrived.
    pub(crate) fn received(alliance: &Node, store: &LocalStore, firm: &Party) -> Result<Option<Self>> {
        let mut batches = BTreeMap::<String, Vec<Part>>::new();
        for mail in node::read_mail(store, TOPIC)?
            .into_iter()
            .filter(|mail| mail.from == *firm)
        {
            batches
                .entry(mail.body["batch"].to_string())
                .or_default()
                .extend(Part::deserialize(&mail.body));
        }
        let mut pages: Batch = batches.into_values().filter_map(batch::from_parts).flatten().collect();
        let mut lines = Vec::new();
        while let Some((_, page)) = pages.remove(&lines.len().to_string()) {
            let Page(page) = serde_json::from_value(page).map_err(UserError::bad_reply)?;
            let is_last = page.len() < PAGE_RECORDS as usize;
            lines.extend(page);
            if is_last {
                let records = lines
                    .into_iter()
                    .map(|(deal, text)| read_copy(deal, &text, firm, alliance.network()));
                return Self::new(alliance, firm, records.collect::<Result<_>>()?);
            }
        }
        Ok(None)
    }

    pub(crate) fn write(&self, folder: &Path) -> Result<()> {
        Ok(node::write_archive(
            folder,
            &self.genesis,
            &self.registration,
            &self.records,
        )?)
    }
}

/// Any of the firm's computers can send mail, but only the root key makes copies.
fn read_copy(deal: u32, text: &str, firm: &Party, network: Hash) -> Result<ArchivedRecord> {
    let record = Record::parse(text.as_bytes()).map_err(UserError::bad_reply)?;
    let is_ours = record.party() == firm && record.key() == firm.root_key() && record.network() == network;
    match is_ours && brought::is_brought(&record) && record.verify_signature().is_ok() {
        true => Ok(ArchivedRecord { record, deal }),
        false => Err(ErrorCode::MoveDiffers.into()),
    }
}

/// An empty archive is sent too, since computers that are added later cannot know that there is none.
pub(super) fn send(workspace: &Workspace) -> Result<()> {
    if workspace.local_store.get(NAMESPACE, SENT_KEY)?.is_some() {
        return Ok(());
    }
    let network = workspace.network().ok_or(ErrorCode::NotInAnAlliance)?;
    for from in (0..u64::MAX).step_by(PAGE_RECORDS as usize) {
        let records = workspace.node.archived_records(from, PAGE_RECORDS)?;
        let page = Page(
            records
                .iter()
                .map(|one| (one.deal, one.record.text().to_owned()))
                .collect(),
        );
        let unit = (Version::default(), json!(page));
        for part in batch::to_parts(&Batch::from([(from.to_string(), unit)]))? {
            network.send_mail(&[workspace.party()], TOPIC, json!(part))?;
        }
        if records.len() < PAGE_RECORDS as usize {
            break;
        }
    }
    Ok(workspace.local_store.put(NAMESPACE, SENT_KEY, &json!(true))?)
}

/// Whether the firm has moved here, and this computer lacks its finished business.
pub(crate) fn is_awaited(workspace: &Workspace) -> Result<bool> {
    if !workspace.node.is_light()? || workspace.path.join(node::ARCHIVE_FILE).exists() {
        return Ok(false);
    }
    let registration = workspace.node.creation(&Subject::party(&workspace.party()))?;
    Ok(registration.is_some_and(|stored| brought::is_brought(&stored.record)))
}

pub(super) fn bring_all(workspace: &Workspace) -> Result<()> {
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    if !workspace.node.bring_deals(None)? {
        return Err(ErrorCode::MoveArchiveClosed.into());
    }
    Ok(workspace.local_store.put(NAMESPACE, BRING_KEY, &json!(true))?)
}

pub(super) fn is_bringing(workspace: &Workspace) -> Result<bool> {
    Ok(workspace.local_store.get(NAMESPACE, BRING_KEY)?.is_some())
}

/// The node forgets the request when it stops.
pub(crate) fn keep_bringing(workspace: &Workspace) -> Result<()> {
    if is_bringing(workspace)? && (workspace.node.archived_deals()? == 0 || !workspace.node.bring_deals(None)?) {
        workspace.local_store.delete(NAMESPACE, BRING_KEY)?;
    }
    Ok(())
}
