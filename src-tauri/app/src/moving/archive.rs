//! Passes the archive to the firm's other computers as sealed mail, and brings all of it into the alliance on request.

use super::copies::Copies;
use super::request::NAMESPACE;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Genesis, Hash, Party, Record, Subject};
use node::{ArchiveWriter, ArchivedRecord, LocalStore, Mail, Node, RecordSpool, SpooledRecord, StoredRecord};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::Path;
use systems::brought;
use workspace::firm_data::batch::{self, Batch, Part, Version};
use workspace::open_ledger::Workspace;
use workspace::records::compose::Signer;

const TOPIC: &str = "parties.archive";
const SENT_KEY: &str = "archive-sent";
const BRING_KEY: &str = "bring-all";
/// A page with fewer records is the last.
const PAGE_RECORDS: u32 = 1_000;
/// Mails that are in memory at a time.
const PAGE_MAILS: u32 = 64;

/// All that `archive.db` is written from.
pub(crate) struct Archive {
    genesis: Genesis,
    registration: StoredRecord,
    pub(super) copies: Vec<ArchivedCopy>,
}

/// An [`ArchivedRecord`] that is not in memory.
pub(super) struct ArchivedCopy {
    pub(super) copy: SpooledRecord,
    pub(super) deal: u32,
}

/// Deals with the texts of their records.
#[derive(Serialize, Deserialize)]
struct Page(Vec<(u32, String)>);

impl Archive {
    /// `alliance` is our node there. None until it has the firm's registration.
    pub(super) fn new(alliance: &Node, firm: &Party, copies: Vec<ArchivedCopy>) -> Result<Option<Self>> {
        let registration = alliance.creation(&Subject::party(firm))?;
        Ok(registration.map(|registration| Self {
            genesis: alliance.genesis().clone(),
            registration,
            copies,
        }))
    }

    /// The archive in our firm's mail, once all of it has arrived.
    pub(crate) fn received(alliance: &Node, store: &LocalStore, firm: &Party) -> Result<Option<Self>> {
        let Some(pages) = locate_pages(store, firm)? else {
            return Ok(None);
        };
        let spool = RecordSpool::new()?;
        let mut copies = Vec::new();
        for mails in pages {
            let Some((_, Page(lines))) = read_page(store, &mails)? else {
                return Ok(None);
            };
            for (deal, text) in lines {
                let copy = spool.write(&read_copy(&text, firm, alliance.network())?)?;
                copies.push(ArchivedCopy { copy, deal });
            }
        }
        Self::new(alliance, firm, copies)
    }

    /// With a signer, signs the copies of the finished deals on the way.
    pub(crate) fn write(&self, folder: &Path, signer: Option<&Signer<'_>>) -> Result<()> {
        let mut writer = ArchiveWriter::create(folder)?;
        for ArchivedCopy { copy, deal } in &self.copies {
            let mut record = copy.read()?;
            if let Some(signer) = signer.filter(|_| *deal > 0) {
                record = signer.sign(Copies::default().envelope(&record, record.network())?)?;
            }
            writer.append(&ArchivedRecord { record, deal: *deal })?;
        }
        Ok(writer.finish(&self.genesis, &self.registration)?)
    }
}

/// The keys, in the local store, of the mails that carry one page.
type MailKeys = Vec<String>;

/// Our firm's mails about the archive, by batch.
fn mails_by_batch(store: &LocalStore, firm: &Party) -> Result<BTreeMap<String, MailKeys>> {
    let mut batches = BTreeMap::<String, MailKeys>::new();
    let mut after = String::new();
    loop {
        let mails = store.page_as::<Mail>(&node::topic_space(TOPIC), &after, PAGE_MAILS)?;
        let Some((last, _)) = mails.last() else {
            return Ok(batches);
        };
        after.clone_from(last);
        for (key, mail) in mails.into_iter().filter(|(_, mail)| mail.from == *firm) {
            batches.entry(mail.body["batch"].to_string()).or_default().push(key);
        }
    }
}

/// The mails of all pages in order, unless one is missing. After a restart of its sender, a page may have come twice.
fn locate_pages(store: &LocalStore, firm: &Party) -> Result<Option<Vec<MailKeys>>> {
    let mut by_start = BTreeMap::new();
    for mails in mails_by_batch(store, firm)?.into_values() {
        if let Some((start, Page(lines))) = read_page(store, &mails)? {
            by_start.insert(start, (lines.len(), mails));
        }
    }
    let mut pages = Vec::new();
    let mut start = 0_usize;
    while let Some((length, mails)) = by_start.remove(&start.to_string()) {
        pages.push(mails);
        if length < PAGE_RECORDS as usize {
            return Ok(Some(pages));
        }
        start += length;
    }
    Ok(None)
}

/// A page with the position of its first record; none while a part is missing.
fn read_page(store: &LocalStore, mails: &[String]) -> Result<Option<(String, Page)>> {
    let mut parts = Vec::new();
    for key in mails {
        let mail = store.get_as::<Mail>(&node::topic_space(TOPIC), key)?;
        parts.extend(mail.and_then(|mail| Part::deserialize(&mail.body).ok()));
    }
    let Some((start, (_, page))) = batch::from_parts(parts).and_then(|mut units| units.pop_first()) else {
        return Ok(None);
    };
    Ok(Some((
        start,
        base::json::from_value(page).map_err(UserError::bad_reply)?,
    )))
}

/// Any of the firm's computers can send mail, but only the root key makes copies.
fn read_copy(text: &str, firm: &Party, network: Hash) -> Result<Record> {
    let record = Record::parse(text.as_bytes()).map_err(UserError::bad_reply)?;
    let is_ours = record.party() == firm && record.key() == firm.root_key() && record.network() == network;
    if is_ours && brought::is_brought(&record) && record.verify_signature().is_ok() {
        Ok(record)
    } else {
        Err(ErrorCode::MoveDiffers.into())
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
