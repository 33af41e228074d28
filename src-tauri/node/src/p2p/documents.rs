//! Transfers documents in chunks: serves ours to contacts that may read them, and downloads others from the validators'
//! mailboxes or their authors' desktops, on a separate thread.

use super::contacts::Contacts;
use super::handler::{malformed_reply, query_param};
use crate::error::{NodeError, Result};
use crate::exchange::Contact;
use crate::private::attachments::{Attachment, AttachmentIndex};
use crate::runtime::Node;
use crate::store::mailbox::UNKNOWN_FILE;
use bytes::Bytes;
use ledger::{Hash, Party, PublicKey};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Weak};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use transport::{MAX_CHUNK_BYTES, Path, Reply, Transport};

/// The polling interval when no download was signalled.
const IDLE_INTERVAL: Duration = Duration::from_secs(10);
/// Retry delay when a source is unreachable or lacks the document.
const RETRY_DELAY: Duration = Duration::from_secs(3);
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
    let chunk = if attachments.is_intact(&hash)? {
        attachments.documents().read_chunk(&hash, offset, length)?
    } else {
        None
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
    /// The source is unreachable or does not serve it now; with the error code.
    Unavailable(String),
    /// The data served is not the document.
    BadData(&'static str),
}

impl From<NodeError> for DownloadFailure {
    fn from(error: NodeError) -> Self {
        Self::Unavailable(error.code().to_owned())
    }
}

/// Where a document may be had.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Source {
    /// The party whose record names it; two parties may name one hash with different sizes.
    author: Party,
    peer: PublicKey,
    /// Whether the peer is asked as a validator rather than as the author's desktop.
    is_mailbox: bool,
}

/// The origin of a partial download.
#[derive(Clone, Copy)]
struct Partial {
    /// The source of the last chunk, which is asked again for as long as it answers.
    source: Source,
    /// Whether all chunks are from it, and from this process, so that a wrong hash is its fault.
    is_sole: bool,
}

struct Downloader {
    node: Weak<Node>,
    transport: Arc<Transport>,
    contacts: Arc<Contacts>,
    /// When to ask a source for a document again, unless woken earlier.
    retry_at: BTreeMap<(Source, Hash), Instant>,
    /// When to ask a source again that served wrong data.
    distrusted_until: BTreeMap<(Source, Hash), Instant>,
    partials: BTreeMap<Hash, Partial>,
}

/// Starts the download thread.
pub fn start(node: Weak<Node>, net: Arc<Transport>, contacts: Arc<Contacts>) -> Result<JoinHandle<()>> {
    let mut downloader = Downloader {
        node,
        transport: net,
        contacts: Arc::clone(&contacts),
        retry_at: BTreeMap::new(),
        distrusted_until: BTreeMap::new(),
        partials: BTreeMap::new(),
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
                // Only after a pause, or frequent signals would keep us at the first source that fails.
                if before.elapsed() < delay && delay > MIN_CHUNK_INTERVAL {
                    downloader.retry_at.clear();
                }
                delay = downloader.run_round();
            }
        })
        .map_err(NodeError::io("start the thread documents"))
}

impl Downloader {
    /// Fetches one chunk for each author, so that none delays the others for longer than that. Returns the time to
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
        let now = Instant::now();
        self.retry_at.retain(|_, due| *due > now);
        self.distrusted_until.retain(|_, due| *due > now);
        self.partials
            .retain(|hash, partial| named.contains(&(partial.source.author, *hash)));
        let mut contacted = BTreeSet::new();
        for attachment in missing {
            let hash = attachment.document.hash;
            // Another author may have given the last of it just now.
            if attachments.documents().size(&hash).is_some() || contacted.contains(&attachment.author) {
                continue;
            }
            let sources = self.sources(&attachment);
            let failed = match self.choose(&hash, &attachment.author, &sources) {
                Some(source) => {
                    contacted.insert(attachment.author);
                    self.try_source(&attachments, &attachment, source)
                }
                None if sources.is_empty() => Some("documents.no-way".to_owned()),
                None => continue,
            };
            // Its author is still uploading it.
            let error = failed.as_deref().filter(|code| *code != UNKNOWN_FILE);
            if attachments.set_download_error(&hash, error) || failed.is_none() {
                self.contacts.mark_changed();
            }
        }
        if !contacted.is_empty() {
            return MIN_CHUNK_INTERVAL;
        }
        let next = self.retry_at.values().map(|due| due.saturating_duration_since(now));
        next.min().unwrap_or(IDLE_INTERVAL).max(MIN_CHUNK_INTERVAL)
    }

    /// Fetches a chunk, and pauses the source if that fails. Returns the error code.
    fn try_source(&mut self, attachments: &AttachmentIndex, attachment: &Attachment, source: Source) -> Option<String> {
        let key = (source, attachment.document.hash);
        match self.fetch_chunk(attachments, attachment, source).err()? {
            DownloadFailure::Unavailable(code) => {
                self.retry_at.insert(key, Instant::now() + RETRY_DELAY);
                Some(code)
            }
            DownloadFailure::BadData(code) => {
                self.distrusted_until.insert(key, Instant::now() + BAD_DATA_RETRY_DELAY);
                Some(code.to_owned())
            }
        }
    }

    /// The desktop that disclosed a document, or another of its author's, and then the mailboxes that answer.
    fn sources(&self, attachment: &Attachment) -> Vec<Source> {
        let author = attachment.author;
        let mut desktops = self.contacts.all();
        desktops.retain(|contact| contact.party == author && !contact.addresses.is_empty());
        desktops.sort_by_key(|contact| Some(contact.node) != attachment.from);
        let links = self.contacts.mailbox().map(|mailbox| mailbox.online_links());
        let mailboxes = links.into_iter().flatten().map(|link| (link.peer, true));
        let peers = desktops
            .first()
            .map(|contact| (contact.node, false))
            .into_iter()
            .chain(mailboxes);
        let source = |(peer, is_mailbox)| Source {
            author,
            peer,
            is_mailbox,
        };
        peers.map(source).collect()
    }

    /// The source to ask now; none while all are paused or the document is coming for another author.
    fn choose(&self, hash: &Hash, author: &Party, sources: &[Source]) -> Option<Source> {
        let is_ready = |source: &Source| {
            let key = (*source, *hash);
            !self.retry_at.contains_key(&key) && !self.distrusted_until.contains_key(&key)
        };
        match self.partials.get(hash).map(|partial| partial.source).filter(is_ready) {
            Some(current) if current.author != *author => None,
            Some(current) if sources.contains(&current) => Some(current),
            _ => sources.iter().copied().find(is_ready),
        }
    }

    fn request_chunk(&self, source: Source, request: ChunkRequest) -> Result<Vec<u8>, DownloadFailure> {
        if !source.is_mailbox {
            let answer =
                (self.transport).request_blocking(source.peer, Path::Documents, &request.to_query(), Bytes::new());
            let chunk = answer.map_err(|error| DownloadFailure::Unavailable(error.code().to_owned()))?;
            return Ok(chunk.to_vec());
        }
        let (node, mailbox) = self
            .node
            .upgrade()
            .zip(self.contacts.mailbox())
            .ok_or(NodeError::Stopped)?;
        let link = mailbox.all_links().into_iter().find(|link| link.peer == source.peer);
        let link = link.ok_or(NodeError::Unreachable)?;
        let chunk = mailbox.download(&node, &link, request.hash, request.offset, request.length);
        chunk.map_err(|failure| DownloadFailure::Unavailable(failure.code))
    }

    /// Fetches a document's next chunk, and verifies the document after the last.
    fn fetch_chunk(
        &mut self,
        attachments: &AttachmentIndex,
        attachment: &Attachment,
        source: Source,
    ) -> Result<(), DownloadFailure> {
        let documents = attachments.documents();
        let hash = attachment.document.hash;
        let size = attachment.document.bytes;
        let before = self.partials.get(&hash).copied();
        let can_resume = before.is_none_or(|partial| partial.source.author == source.author);
        let stored = documents.partial_size(&hash);
        let offset = if can_resume && stored <= size { stored } else { 0 };
        let is_sole = offset == 0 || before.is_some_and(|partial| partial.source == source && partial.is_sole);
        let length = MAX_CHUNK_BYTES.min(size - offset);
        if length > 0 {
            let chunk = self.request_chunk(source, ChunkRequest { hash, offset, length })?;
            if chunk.len() as u64 != length {
                if is_sole && offset > 0 {
                    documents.delete_partial(&hash)?;
                }
                return Err(self.blame(source, "documents.wrong-length"));
            }
            if offset == 0 {
                documents.delete_partial(&hash)?;
            }
            documents.append_chunk(&hash, &chunk)?;
            self.partials.insert(hash, Partial { source, is_sole });
        }
        // After a wrong hash with several possible causes, the download starts again from this source alone.
        if offset + length < size || documents.finish_download(&hash)? || !is_sole {
            Ok(())
        } else {
            Err(self.blame(source, "documents.wrong-hash"))
        }
    }

    /// Penalises a contact for wrong data. A validator is only paused, as the author may have named a wrong size.
    fn blame(&self, source: Source, code: &'static str) -> DownloadFailure {
        if !source.is_mailbox {
            (self.transport.book()).penalise(source.peer, code, BAD_DATA_PENALTY, Instant::now());
        }
        DownloadFailure::BadData(code)
    }
}
