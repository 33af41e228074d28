//! Passes requests to the process that has the data folder open, and opens the folder itself while no other does.

use crate::output::errln;
use app::{App, ErrorCode, Language, Options, Result, UserError};
use goods::sightings::{PassportReply, PassportRequest};
use node::{FolderGuest, FolderLink, LinkPeer};
use serde_json::json;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// How long a request waits for its turn and for a holder, as when the window has just been closed.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(5);
/// How long the holder may take, which may have to ask validators.
const REPLY_TIMEOUT: Duration = Duration::from_secs(15);
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// The pause before each attempt to open the folder, in which the process that asked for it takes it.
const REOPEN_PAUSE: Duration = Duration::from_secs(1);

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

enum Tenure {
    Open {
        _app: Box<App>,
    },
    /// Closed since then.
    Closed(Instant),
    Ended,
}

pub(super) struct LedgerLink {
    folder: PathBuf,
    /// Without it only another process can unlock the ledger.
    passphrase: Option<String>,
    tenure: Mutex<Tenure>,
    holder: Mutex<Option<FolderLink>>,
}

impl LedgerLink {
    /// Announces the server in the folder. A wrong passphrase is an error if the folder is free.
    pub(super) fn start(folder: PathBuf, passphrase: Option<String>, language: Language) -> Result<Arc<Self>> {
        let guest = FolderGuest::announce(&folder)?;
        let link = Arc::new(Self {
            folder,
            passphrase,
            tenure: Mutex::new(Tenure::Closed(Instant::now())),
            holder: Mutex::default(),
        });
        let accepting = Arc::clone(&link);
        let keeping = Arc::clone(&link);
        spawn("passport-link", move || accepting.accept(&guest))?;
        link.open(&mut lock(&link.tenure))?;
        spawn("passport-ledger", move || keeping.keep_open(language))?;
        Ok(link)
    }

    fn accept(&self, guest: &FolderGuest) {
        loop {
            match guest.accept() {
                Some(LinkPeer::Holder(link)) => *lock(&self.holder) = Some(link),
                Some(LinkPeer::Claimant(_waiting)) => {
                    let mut tenure = lock(&self.tenure);
                    if !matches!(*tenure, Tenure::Ended) {
                        // The pause counts from when the ledger is closed.
                        drop(std::mem::replace(&mut *tenure, Tenure::Ended));
                        *tenure = Tenure::Closed(Instant::now());
                    }
                }
                None => std::thread::sleep(POLL_INTERVAL),
            }
        }
    }

    /// Opens and unlocks the ledger, unless another process has it. It then connects like any other holder.
    fn open(&self, tenure: &mut Tenure) -> Result<()> {
        let Some(passphrase) = &self.passphrase else {
            return Ok(());
        };
        let data = Some(self.folder.clone());
        let app = match App::open(Options { data }) {
            Err(error) if error.code == ErrorCode::NodeInUse => return Ok(()),
            opened => opened?,
        };
        if !app.workspace().is_ok_and(|workspace| !workspace.is_locked()) {
            let unlocked = app.call(json!({ "call": "unlock", "passphrase": passphrase }));
            unlocked
                .map_err(|error| base::json::from_value::<UserError>(error).unwrap_or_else(UserError::bad_reply))?;
        }
        *tenure = Tenure::Open { _app: Box::new(app) };
        Ok(())
    }

    fn keep_open(&self, language: Language) {
        let mut has_failed = false;
        loop {
            std::thread::sleep(REOPEN_PAUSE);
            let mut tenure = lock(&self.tenure);
            if matches!(*tenure, Tenure::Closed(since) if since.elapsed() >= REOPEN_PAUSE) {
                let opened = self.open(&mut tenure);
                // A lasting failure is reported once.
                if let (false, Err(error)) = (std::mem::replace(&mut has_failed, opened.is_err()), opened) {
                    errln!("sealroad: {}", error.message(language));
                }
            }
        }
    }

    /// The holder's reply; `None` if no process has the ledger open and unlocked.
    pub(super) fn ask(&self, request: &PassportRequest) -> Option<PassportReply> {
        let line = serde_json::to_string(request).ok()?;
        let started = Instant::now();
        loop {
            let mut holder = lock(&self.holder);
            if started.elapsed() >= QUEUE_TIMEOUT {
                return None;
            }
            // A link that fails is dropped, so that a late reply cannot answer the next request.
            if let Some(mut link) = holder.take()
                && let Ok(Some(reply)) = link.send(&line).and_then(|()| link.receive(REPLY_TIMEOUT))
            {
                *holder = Some(link);
                return serde_json::from_str(&reply).ok();
            }
            drop(holder);
            std::thread::sleep(POLL_INTERVAL);
        }
    }

    /// Closes the ledger for good.
    pub(super) fn close(&self) {
        *lock(&self.tenure) = Tenure::Ended;
    }
}

fn spawn(name: &str, run: impl FnOnce() + Send + 'static) -> Result<()> {
    let spawned = std::thread::Builder::new().name(name.to_owned()).spawn(run);
    spawned
        .map(drop)
        .map_err(|error| ErrorCode::NoThread.with("what", error))
}
