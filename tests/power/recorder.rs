//! An SQLite VFS that operates on real files and records every operation. It is the process's default VFS, so the node
//! runs over it unchanged. Locks and the WAL index are in memory, since only one process uses the files.

use crate::locks::{Locks, WalView};
use crate::log::{ExternalEvent, Step};
use sqlite_vfs::{DatabaseHandle, LockKind, OpenAccess, OpenKind, OpenOptions, Vfs};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufWriter, Error, ErrorKind, Read, Result, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// A recording in progress. Its lock is held during each operation, so that the recorded order is the real one.
pub struct RecordingLog(Mutex<BufWriter<File>>);

impl RecordingLog {
    pub fn new(path: &Path) -> Self {
        Self(Mutex::new(BufWriter::new(File::create(path).unwrap())))
    }

    /// Performs an operation and records it if it succeeds.
    pub fn perform<T>(&self, step: impl FnOnce() -> Step, act: impl FnOnce() -> Result<T>) -> Result<T> {
        let mut log = self.0.lock().unwrap();
        let outcome = act()?;
        serde_json::to_writer(&mut *log, &step())?;
        log.write_all(b"\n")?;
        Ok(outcome)
    }

    pub fn record_event(&self, event: ExternalEvent) {
        self.perform(|| Step::External(event), || Ok(())).unwrap();
    }

    pub fn finish(&self) {
        self.0.lock().unwrap().flush().unwrap();
    }
}

/// The recording VFS for a folder tree.
pub struct Recorder {
    root: PathBuf,
    log: Arc<RecordingLog>,
    /// The file that currently has each name.
    files: Mutex<BTreeMap<String, Arc<SharedFile>>>,
    next_file: AtomicUsize,
    next_handle: AtomicUsize,
    /// Syncs of the ledger's WAL until one fails; 0 if none will.
    until_failure: Arc<AtomicUsize>,
}

/// The state of a file, shared by all its handles.
pub struct SharedFile {
    pub file: usize,
    pub locks: Locks,
    /// Set for journals, whose directory entry SQLite makes durable with the first sync.
    name_unsynced: AtomicBool,
}

/// An open file.
pub struct RecordedFile {
    file: File,
    id: usize,
    entry: Arc<SharedFile>,
    log: Arc<RecordingLog>,
    /// Set only for the ledger's WAL.
    until_failure: Option<Arc<AtomicUsize>>,
}

impl Recorder {
    /// Creates a recorder for a folder tree. Storing n in `until_failure` makes the nth following sync of the ledger's
    /// WAL fail.
    pub fn new(root: &Path, log: &Arc<RecordingLog>, until_failure: &Arc<AtomicUsize>) -> Self {
        Self {
            root: root.to_path_buf(),
            log: Arc::clone(log),
            files: Mutex::default(),
            next_file: AtomicUsize::new(0),
            next_handle: AtomicUsize::new(0),
            until_failure: Arc::clone(until_failure),
        }
    }

    /// Registers it as the default VFS, which starts the recording.
    pub fn install(self) {
        sqlite_vfs::register("recorder", self, true).unwrap();
        node::FILE_SYSTEM.set("recorder").unwrap();
    }

    fn relative_name(&self, path: &str) -> String {
        let name = Path::new(path).strip_prefix(&self.root);
        name.unwrap_or(Path::new(path)).to_string_lossy().into_owned()
    }

    fn create(&self, path: &str, journal: bool) -> Result<(File, Arc<SharedFile>)> {
        let entry = Arc::new(SharedFile {
            file: self.next_file.fetch_add(1, Ordering::Relaxed),
            locks: Locks::default(),
            name_unsynced: AtomicBool::new(journal),
        });
        let name = self.relative_name(path);
        let step = || Step::Create {
            file: entry.file,
            name: name.clone(),
        };
        let open = || File::options().read(true).write(true).create_new(true).open(path);
        let file = self.log.perform(step, open)?;
        self.files.lock().unwrap().insert(name, Arc::clone(&entry));
        Ok((file, entry))
    }

    /// Creates a pre-existing file, recorded as written and synced.
    pub fn preload(&self, path: &Path, bytes: &[u8]) -> Result<()> {
        let (file, entry) = self.create(&path.to_string_lossy(), true)?;
        let mut handle = RecordedFile {
            file,
            id: self.next_handle.fetch_add(1, Ordering::Relaxed),
            entry,
            log: Arc::clone(&self.log),
            until_failure: None,
        };
        handle.write_all_at(bytes, 0)?;
        handle.sync(true)
    }
}

impl Vfs for Recorder {
    type Handle = RecordedFile;

    fn open(&self, path: &str, options: OpenOptions) -> Result<RecordedFile> {
        let journal = matches!(
            options.kind,
            OpenKind::MainJournal | OpenKind::SuperJournal | OpenKind::Wal
        );
        let known = self.files.lock().unwrap().get(&self.relative_name(path)).cloned();
        let (file, entry) = match (known, options.access) {
            (Some(entry), OpenAccess::Read) => (File::open(path)?, entry),
            (Some(entry), OpenAccess::Write | OpenAccess::Create) => {
                (File::options().read(true).write(true).open(path)?, entry)
            }
            (None, OpenAccess::Create | OpenAccess::CreateNew) => self.create(path, journal)?,
            (Some(_), OpenAccess::CreateNew) => return Err(ErrorKind::AlreadyExists.into()),
            (None, OpenAccess::Read | OpenAccess::Write) => return Err(ErrorKind::NotFound.into()),
        };
        Ok(RecordedFile {
            until_failure: path.ends_with("ledger.db-wal").then(|| Arc::clone(&self.until_failure)),
            file,
            id: self.next_handle.fetch_add(1, Ordering::Relaxed),
            entry,
            log: Arc::clone(&self.log),
        })
    }

    fn delete(&self, path: &str) -> Result<()> {
        let name = self.relative_name(path);
        self.files.lock().unwrap().remove(&name);
        self.log
            .perform(|| Step::Remove { name }, || std::fs::remove_file(path))
    }

    fn exists(&self, path: &str) -> Result<bool> {
        Ok(Path::new(path).exists())
    }

    fn temporary_name(&self) -> String {
        let number = self.next_file.load(Ordering::Relaxed);
        self.root
            .join(format!("temporary-{number}"))
            .to_string_lossy()
            .into_owned()
    }

    fn random(&self, buffer: &mut [i8]) {
        for byte in buffer {
            *byte = i8::from_ne_bytes(node::random().unwrap());
        }
    }

    fn sleep(&self, duration: Duration) -> Duration {
        std::thread::sleep(duration);
        duration
    }
}

impl DatabaseHandle for RecordedFile {
    type WalIndex = WalView;

    fn size(&self) -> Result<u64> {
        Ok(self.file.metadata()?.len())
    }

    fn read_exact_at(&mut self, buffer: &mut [u8], offset: u64) -> Result<()> {
        let mut read = 0;
        self.file.seek(SeekFrom::Start(offset))?;
        while read < buffer.len() {
            match self.file.read(&mut buffer[read..])? {
                0 => {
                    buffer[read..].fill(0);
                    return Err(ErrorKind::UnexpectedEof.into());
                }
                more => read += more,
            }
        }
        Ok(())
    }

    fn write_all_at(&mut self, buffer: &[u8], offset: u64) -> Result<()> {
        let file = self.entry.file;
        let bytes = buffer.to_vec();
        let step = || Step::Write {
            file,
            at: offset,
            bytes,
        };
        self.file.seek(SeekFrom::Start(offset))?;
        self.log.perform(step, || (&self.file).write_all(buffer))
    }

    /// Records the sync without performing it; only the recording is used afterwards.
    fn sync(&mut self, _data_only: bool) -> Result<()> {
        let file = self.entry.file;
        let remaining = self
            .until_failure
            .as_ref()
            .map_or(0, |remaining| remaining.load(Ordering::Relaxed));
        if let Some(until_failure) = self.until_failure.as_ref().filter(|_| remaining > 0) {
            until_failure.store(remaining - 1, Ordering::Relaxed);
        }
        if remaining == 1 {
            self.log.perform(|| Step::SyncFailed { file }, || Ok(()))?;
            return Err(Error::other("the disk did not take it"));
        }
        self.log.perform(|| Step::Sync { file }, || Ok(()))?;
        if self.entry.name_unsynced.swap(false, Ordering::Relaxed) {
            self.log.perform(|| Step::SyncNames { file }, || Ok(()))?;
        }
        Ok(())
    }

    fn set_len(&mut self, size: u64) -> Result<()> {
        let file = self.entry.file;
        self.log
            .perform(|| Step::SetLength { file, to: size }, || self.file.set_len(size))
    }

    fn lock(&mut self, lock: LockKind) -> Result<bool> {
        Ok(self.entry.locks.lock(self.id, lock))
    }

    fn unlock(&mut self, lock: LockKind) -> Result<bool> {
        self.entry.locks.unlock(self.id, lock);
        Ok(true)
    }

    fn reserved(&mut self) -> Result<bool> {
        Ok(self.entry.locks.is_reserved())
    }

    fn current_lock(&self) -> Result<LockKind> {
        Err(Error::from(ErrorKind::Unsupported))
    }

    fn wal_index(&self, _readonly: bool) -> Result<WalView> {
        Ok(WalView::new(self.id, Arc::clone(&self.entry)))
    }
}

impl Drop for RecordedFile {
    fn drop(&mut self) {
        self.entry.locks.unlock(self.id, LockKind::None);
    }
}
