//! Links a long-running guest, the passport server, to whichever process has a data folder open.
//!
//! The guest listens on loopback and announces its port and a token in the folder. The holder of the folder connects
//! and answers its requests, so a window opens no port. A guest that holds the folder itself gives it up when asked.

use crate::error::{NodeError, Result};
use serde::{Deserialize, Serialize};
use std::fs::{File, TryLockError};
use std::io::{self, BufRead as _, BufReader, ErrorKind, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::Path;
use std::time::Duration;

/// The announcement. It counts only while it is locked, and is never backed up.
const GUEST_FILE: &str = "guest";
const MAX_GREETING_BYTES: u64 = 256;
const MAX_MESSAGE_BYTES: u64 = 32 * 1024 * 1024;
const GREETING_TIMEOUT: Duration = Duration::from_secs(1);
/// The longest wait for a write, and for the guest to close the ledger.
const PEER_TIMEOUT: Duration = Duration::from_secs(20);
/// A process that tests the lock of the announcement holds it for a moment.
const LOCK_ATTEMPTS: u32 = 10;
const LOCK_PAUSE: Duration = Duration::from_millis(20);

#[derive(Default, Serialize, Deserialize)]
struct Announcement {
    pid: u32,
    port: u16,
    token: String,
}

/// The announcement of a running guest.
fn announcement(folder: &Path) -> Option<Announcement> {
    let file = File::open(folder.join(GUEST_FILE)).ok()?;
    let is_running = matches!(file.try_lock(), Err(TryLockError::WouldBlock));
    is_running.then(|| serde_json::from_reader(BufReader::new(file)).ok())?
}

/// A connection between the guest and another process, which carries lines of text.
#[derive(Debug)]
pub struct FolderLink {
    stream: BufReader<TcpStream>,
    /// The part of a line that arrived before a timeout.
    partial: Vec<u8>,
}

impl FolderLink {
    fn new(stream: TcpStream) -> io::Result<Self> {
        stream.set_nodelay(true)?;
        stream.set_write_timeout(Some(PEER_TIMEOUT))?;
        Ok(Self {
            stream: BufReader::new(stream),
            partial: Vec::new(),
        })
    }

    fn greet(guest: &Announcement, role: &str) -> io::Result<Self> {
        let mut link = Self::new(TcpStream::connect((Ipv4Addr::LOCALHOST, guest.port))?)?;
        link.send(&format!("{} {role}", guest.token))?;
        Ok(link)
    }

    /// Connects to the guest of a folder that this process has open, if there is one.
    #[must_use]
    pub fn connect(folder: &Path) -> Option<Self> {
        Self::greet(&announcement(folder)?, "holder").ok()
    }

    /// Sends one line.
    ///
    /// # Errors
    /// If the connection is lost.
    pub fn send(&mut self, line: &str) -> io::Result<()> {
        self.stream.get_mut().write_all(format!("{line}\n").as_bytes())
    }

    /// The next line; `None` after the timeout, which must not be zero.
    ///
    /// # Errors
    /// If the connection is closed or the line is too long.
    pub fn receive(&mut self, timeout: Duration) -> io::Result<Option<String>> {
        self.receive_up_to(MAX_MESSAGE_BYTES, timeout)
    }

    fn receive_up_to(&mut self, max_bytes: u64, timeout: Duration) -> io::Result<Option<String>> {
        self.stream.get_ref().set_read_timeout(Some(timeout))?;
        let left = max_bytes.saturating_sub(self.partial.len() as u64);
        if let Err(error) = (&mut self.stream).take(left).read_until(b'\n', &mut self.partial) {
            return match error.kind() {
                ErrorKind::WouldBlock | ErrorKind::TimedOut => Ok(None),
                _ => Err(error),
            };
        }
        let mut line = std::mem::take(&mut self.partial);
        if line.pop() != Some(b'\n') {
            return Err(ErrorKind::UnexpectedEof.into());
        }
        String::from_utf8(line).map(Some).map_err(io::Error::other)
    }
}

/// Asks a guest in another process to close the folder, and waits until it has.
pub(crate) fn ask_to_release(folder: &Path) {
    let guest = announcement(folder).filter(|guest| guest.pid != std::process::id());
    if let Some(mut link) = guest.and_then(|guest| FolderLink::greet(&guest, "claimant").ok()) {
        // The guest answers by closing the connection; the folder's lock decides in any case.
        let _closed = link.receive(PEER_TIMEOUT);
    }
}

/// A process that has connected to the guest.
#[derive(Debug)]
pub enum LinkPeer {
    /// It has the folder open, and answers requests.
    Holder(FolderLink),
    /// It wants to open the folder, and waits until this link is dropped.
    Claimant(FolderLink),
}

/// The guest's listener, announced in the folder for the lifetime of this value.
#[derive(Debug)]
pub struct FolderGuest {
    listener: TcpListener,
    token: String,
    _announcement: File,
}

impl FolderGuest {
    /// Listens on a free loopback port and announces it.
    ///
    /// # Errors
    /// [`NodeError::InUse`] if the folder has a guest; [`NodeError::Io`] if it cannot be written.
    pub fn announce(folder: &Path) -> Result<Self> {
        let path = folder.join(GUEST_FILE);
        let file = crate::fs::private().read(true).create(true).truncate(false).open(&path);
        let mut file = file.map_err(NodeError::io_at("open", &path))?;
        let is_locked = (0..LOCK_ATTEMPTS).any(|_| {
            let attempt = file.try_lock();
            attempt.inspect_err(|_| std::thread::sleep(LOCK_PAUSE)).is_ok()
        });
        if !is_locked {
            let pid = announcement(folder).unwrap_or_default().pid;
            let folder = folder.to_path_buf();
            return Err(NodeError::InUse { folder, pid });
        }
        let token = hex::encode(crate::random::random::<32>()?);
        let mut listen = || -> io::Result<TcpListener> {
            file.set_len(0)?;
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
            let announcement = Announcement {
                pid: std::process::id(),
                port: listener.local_addr()?.port(),
                token: token.clone(),
            };
            file.write_all(&serde_json::to_vec(&announcement)?)?;
            // On Windows an exclusive lock would keep others from reading the file.
            file.unlock()?;
            file.lock_shared()?;
            Ok(listener)
        };
        let listener = listen().map_err(NodeError::io_at("write", &path))?;
        Ok(Self {
            listener,
            token,
            _announcement: file,
        })
    }

    /// Waits for the next connection; `None` if it fails or does not present the token.
    #[must_use]
    pub fn accept(&self) -> Option<LinkPeer> {
        let mut link = FolderLink::new(self.listener.accept().ok()?.0).ok()?;
        let greeting = link.receive_up_to(MAX_GREETING_BYTES, GREETING_TIMEOUT).ok()??;
        let (token, role) = greeting.split_once(' ')?;
        // Comparing hashes does not reveal how much of the token was right.
        let is_known = ledger::Hash::of(token.as_bytes()) == ledger::Hash::of(self.token.as_bytes());
        match role {
            "holder" if is_known => Some(LinkPeer::Holder(link)),
            "claimant" if is_known => Some(LinkPeer::Claimant(link)),
            _ => None,
        }
    }
}
