//! Transfers documents between desktops in chunks: serves ours to their readers and downloads theirs on a separate
//! thread, so that records never wait for documents.

use super::contacts::Contacts;
use super::handler::{malformed_reply, query_param};
use crate::error::{NodeError, Result};
use crate::exchange::Contact;
use crate::private::attachments::{Attachment, AttachmentIndex};
use bytes::Bytes;
use ledger::{Hash, Party, PublicKey};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use transport::{MAX_CHUNK_BYTES, Path, Reply, RequestError, Transport};

/// The polling interval when no download was signalled.
const IDLE_INTERVAL: Duration = Duration::from_secs(10);
/// Retry delay when a document's author is unreachable.
const RETRY_DELAY: Duration = Duration::from_secs(5);
/// Retry delay after a wrong chunk or document.
const BAD_DATA_RETRY_DELAY: Duration = Duration::from_secs(300);
/// Minimum time between two chunks from one author: the route's sustained rate of 10 per second.
const MIN_CHUNK_INTERVAL: Duration = Duration::from_millis(100);
/// Penalty for a chunk or document other than the one requested.
const BAD_DATA_PENALTY: u32 = 20;

/// A request for one chunk of a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChunkRequest {
    /// SHA-256 of the document.
    pub hash: Hash,
    /// The chunk's byte offset.
    pub offset: u64,
    /// The chunk's length, 1 to [`MAX_CHUNK_BYTES`].
    pub length: u64,
}

impl ChunkRequest {
    /// Parses a query string.
    ///
    /// # Errors
    /// The name of the invalid part.
    pub fn parse(query: &str) -> Result<Self, &'static str> {
        let number = |name| query_param(query, name).and_then(|text| text.parse::<u64>().ok());
        let hash = query_param(query, "hash").and_then(|text| text.parse::<Hash>().ok());
        let (Some(hash), Some(offset), Some(length)) = (hash, number("offset"), number("length")) else {
            return Err("document");
        };
        if !(1..=MAX_CHUNK_BYTES).contains(&length) {
            return Err("length");
        }
        Ok(Self { hash, offset, length })
    }

    /// Encodes the request as a query string.
    #[must_use]
    pub fn to_query(&self) -> String {
        let Self { hash, offset, length } = self;
        format!("hash={hash}&offset={offset}&length={length}")
    }
}

/// Serves a chunk of our document to an authorised reader; others cannot learn whether we have it. Product pictures are
/// public.
pub fn serve_chunk(attachments: &AttachmentIndex, contact: &Contact, query: &str) -> Result<Reply> {
    let ChunkRequest { hash, offset, length } = match ChunkRequest::parse(query) {
        Ok(request) => request,
        Err(what) => return Ok(malformed_reply(what)),
    };
    let Some(attachment) = attachments.for_reader(&contact.party, &hash) else {
        let refused = || Reply::refused(403, "documents.not-a-reader", "");
        return Ok(attachments
            .documents()
            .picture(&hash)?
            .map_or_else(refused, Reply::whole));
    };
    if offset >= attachment.document.bytes {
        return Ok(Reply::refused(416, "documents.out-of-range", ""));
    }
    // Serving data that our disk has corrupted would get us penalised.
    let chunk = match attachments.is_intact(&hash)? {
        true => attachments.documents().read_chunk(&hash, offset, length)?,
        false => None,
    };
    let Some(chunk) = chunk else {
        return Ok(Reply::refused(404, "documents.not-here", ""));
    };
    if offset + chunk.len() as u64 >= attachment.document.bytes {
        attachments.mark_fetched(&contact.node, attachment)?;
    }
    Ok(Reply::whole(chunk))
}

/// Why a download failed.
enum DownloadFailure {
    /// The author's desktop is unreachable or does not serve it now; with the error code.
    Unavailable(String),
    /// The data served is not the document.
    BadData(&'static str),
}

struct Downloader {
    transport: Arc<Transport>,
    contacts: Arc<Contacts>,
    /// When to retry an author's document, unless woken earlier.
    retry_at: BTreeMap<(Party, Hash), Instant>,
    /// When to retry an author that served wrong data.
    distrusted_until: BTreeMap<(Party, Hash), Instant>,
    /// The source of each partial download. Absent if some chunks predate this process, since our own disk may have
    /// corrupted those.
    partial_sources: BTreeMap<Hash, Party>,
}

/// Starts the download thread.
pub fn start(net: Arc<Transport>, contacts: Arc<Contacts>) -> Result<JoinHandle<()>> {
    let mut downloader = Downloader {
        transport: net,
        contacts: Arc::clone(&contacts),
        retry_at: BTreeMap::new(),
        distrusted_until: BTreeMap::new(),
        partial_sources: BTreeMap::new(),
    };
    std::thread::Builder::new()
        .name("documents".to_owned())
        .spawn(move || {
            let mut delay = IDLE_INTERVAL;
            loop {
                let before = Instant::now();
                if !contacts.fetch_signal.wait(delay) {
                    return;
                }
                if before.elapsed() < delay {
                    downloader.retry_at.clear();
                }
                delay = downloader.run_round();
            }
        })
        .map_err(NodeError::io("start the thread documents"))
}

impl Downloader {
    /// Fetches one chunk from each author, so that none delays the others for longer than that. Returns the time to
    /// wait.
    fn run_round(&mut self) -> Duration {
        let Some(attachments) = self.contacts.attachments() else {
            return IDLE_INTERVAL;
        };
        let missing = attachments.pending_downloads();
        let named: BTreeSet<(Party, Hash)> = missing
            .iter()
            .map(|attachment| (attachment.author, attachment.document.hash))
            .collect();
        self.retry_at.retain(|attachment, _| named.contains(attachment));
        self.partial_sources
            .retain(|hash, author| named.contains(&(*author, *hash)));
        let mut contacted = BTreeSet::new();
        for attachment in missing {
            let hash = attachment.document.hash;
            // Another author may have given the last of it just now.
            let here = attachments.documents().size(&hash).is_some();
            if here || self.is_deferred(&attachment) || !contacted.insert(attachment.author) {
                continue;
            }
            let missed = self.fetch_chunk(&attachments, &attachment).err();
            let failed = match &missed {
                None => None,
                Some(DownloadFailure::Unavailable(code)) => {
                    self.retry_at
                        .insert((attachment.author, hash), Instant::now() + RETRY_DELAY);
                    Some(code.as_str())
                }
                Some(DownloadFailure::BadData(code)) => {
                    self.distrusted_until
                        .insert((attachment.author, hash), Instant::now() + BAD_DATA_RETRY_DELAY);
                    Some(*code)
                }
            };
            if attachments.set_download_error(&hash, failed) || failed.is_none() {
                self.contacts.mark_changed();
            }
        }
        if attachments
            .pending_downloads()
            .iter()
            .any(|attachment| !self.is_deferred(attachment))
        {
            return MIN_CHUNK_INTERVAL;
        }
        let now = Instant::now();
        let next = self
            .retry_at
            .values()
            .map(|due| due.saturating_duration_since(now))
            .min();
        next.unwrap_or(IDLE_INTERVAL).max(MIN_CHUNK_INTERVAL)
    }

    /// Whether this author is backing off for the document, or another author is serving it.
    fn is_deferred(&self, attachment: &Attachment) -> bool {
        let (now, hash) = (Instant::now(), attachment.document.hash);
        let pauses = |author: Party| {
            let times = [&self.retry_at, &self.distrusted_until].into_iter();
            let mut times = times.filter_map(|times| times.get(&(author, hash)));
            times.any(|due| *due > now)
        };
        let current_source = self
            .partial_sources
            .get(&hash)
            .filter(|author| **author != attachment.author);
        pauses(attachment.author) || current_source.is_some_and(|author| !pauses(*author))
    }

    /// Whether the partial download may continue from this author; chunks from two authors need not belong together.
    fn can_resume(&self, attachment: &Attachment) -> bool {
        let source = self.partial_sources.get(&attachment.document.hash);
        source.is_none_or(|author| *author == attachment.author)
    }

    /// The desktop that disclosed the document, else another of its author's with a known address.
    fn source_node(&self, attachment: &Attachment) -> Option<PublicKey> {
        let contacts = self.contacts.all();
        let reached = contacts
            .iter()
            .filter(|contact| contact.party == attachment.author && !contact.addresses.is_empty());
        let mut nodes = reached.map(|contact| contact.node);
        let first = nodes.clone().find(|node| Some(*node) == attachment.from);
        first.or_else(|| nodes.next())
    }

    /// Fetches a document's next chunk, and verifies the document after the last.
    fn fetch_chunk(&mut self, attachments: &AttachmentIndex, attachment: &Attachment) -> Result<(), DownloadFailure> {
        let named = &attachment.document;
        let stored = |error: NodeError| DownloadFailure::Unavailable(error.code().to_owned());
        let source = self
            .source_node(attachment)
            .ok_or_else(|| DownloadFailure::Unavailable("documents.no-way".to_owned()))?;
        let documents = attachments.documents();
        let here = documents.partial_size(&named.hash);
        let mut have = match self.can_resume(attachment) {
            true if here <= named.bytes => here,
            _ => 0,
        };
        if have < named.bytes {
            let length = MAX_CHUNK_BYTES.min(named.bytes - have);
            let request = ChunkRequest {
                hash: named.hash,
                offset: have,
                length,
            };
            let answer = self
                .transport
                .request_blocking(source, Path::Documents, &request.to_query(), Bytes::new());
            let chunk = answer.map_err(|error: RequestError| DownloadFailure::Unavailable(error.code().to_owned()))?;
            if chunk.len() as u64 != length {
                return Err(self.on_bad_data(attachments, attachment, source, "documents.wrong-length"));
            }
            if have == 0 {
                documents.delete_partial(&named.hash).map_err(stored)?;
                self.partial_sources.insert(named.hash, attachment.author);
            }
            documents.append_chunk(&named.hash, &chunk).map_err(stored)?;
            have += length;
        }
        if have < named.bytes {
            return Ok(());
        }
        match documents.finish_download(&named.hash).map_err(stored)? {
            true => Ok(()),
            false => Err(self.on_bad_data(attachments, attachment, source, "documents.wrong-hash")),
        }
    }

    /// Discards a wrong download and penalises its source, unless our own disk may be at fault. Another author's chunks
    /// are not discarded.
    fn on_bad_data(
        &mut self,
        attachments: &AttachmentIndex,
        attachment: &Attachment,
        source: PublicKey,
        code: &'static str,
    ) -> DownloadFailure {
        let hash = attachment.document.hash;
        if self.can_resume(attachment)
            && let Err(error) = attachments.documents().delete_partial(&hash)
        {
            return DownloadFailure::Unavailable(error.code().to_owned());
        }
        let fresh = self.partial_sources.get(&hash) == Some(&attachment.author);
        if fresh {
            self.partial_sources.remove(&hash);
        }
        if !fresh && code == "documents.wrong-hash" {
            return DownloadFailure::Unavailable(code.to_owned());
        }
        self.transport
            .book()
            .penalise(source, code, BAD_DATA_PENALTY, Instant::now());
        DownloadFailure::BadData(code)
    }
}
