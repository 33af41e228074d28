//! The workspace: an open ledger with its keys, caches and our identity on it.

use crate::hooks::Systems;
use crate::listeners::Listeners;
use crate::local::import_history::Recording;
use crate::query::outbox::OutboxSnapshot;
use crate::read_model::Polling;
use crate::records::checked_openings::CheckedOpenings;
use crate::records::texts;
use crate::signing::late_entry::CountQuestion;
use crate::{keys, shifted_clock};
use base::background::BackgroundTask;
use base::error::{Result, UserError};
use ledger::{Party, PublicKey, SecretKey, Subject, Time};
use node::{
    AttachmentIndex, Clock, CommitEvent, DataFolder, Keystore, LocalStore, Network, Node, PlannedRecords,
    PrivateFields, SimulatedClock, SystemClock,
};
use parking_lot::{Mutex, MutexGuard, RwLock};
use serde_json::json;
use std::any::{Any, TypeId};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use systems::parties::sealed;

/// A handle onto an open ledger with its keystore, local store and caches.
///
/// Handles are cheap, and differ only in what they carry for the work that they are passed to: the steps of a
/// [`Plan`](crate::signing::plan::Plan), and a [`CallContext`].
#[derive(Clone)]
pub struct Workspace {
    /// The node that stores the ledger.
    pub node: Arc<Node>,
    /// The ledger's folder.
    pub path: PathBuf,
    pub local_store: Arc<LocalStore>,
    /// The private fields that we can read.
    pub private: Arc<PrivateFields>,

    pub clock: Arc<dyn Clock>,
    pub listeners: Listeners,
    /// The business systems, which live in the crates above this one.
    pub systems: &'static Systems,
    pub(crate) carried: CallContext,
    shared: Arc<Shared>,
}

/// The values of the work that a handle is passed to. Background work begins with none.
#[derive(Clone, Default)]
pub(crate) struct CallContext {
    /// None if there is no caller to ask.
    pub count_question: Option<Arc<CountQuestion>>,
    /// The refusals of guards that a person has overruled.
    pub overruled: Vec<UserError>,
    /// The import to which submitted records belong.
    pub import: Option<Arc<Mutex<Recording>>>,
    /// Counts the records that the node has stored for this work.
    pub stored_records: Option<Arc<AtomicUsize>>,
    /// Set if the caller would rather ask again than wait for the read model.
    pub polling: Option<Arc<Polling>>,
    /// Whether the read model was just made current for the page that is being built.
    pub is_collected: bool,
    /// The outbox at which all parts of a derivation read.
    pub derivation_outbox: Option<Arc<OutboxSnapshot>>,
}

/// What all handles of a workspace share and change.
struct Shared {
    /// State that higher layers keep while the ledger is open, by type.
    extensions: Mutex<BTreeMap<TypeId, Arc<dyn Any + Send + Sync>>>,
    background: Mutex<Vec<BackgroundTask>>,
    checked_openings: CheckedOpenings,
    /// None while the ledger is open for reading only.
    keys: Mutex<Option<Keystore>>,
    identity: RwLock<Identity>,
    /// Dropped last: it may hold the lock of the folder.
    kind: LedgerKind,
}

/// The kind of ledger, with the resources specific to it.
enum LedgerKind {
    /// A solo ledger, operated only by us.
    Solo { attachments: Arc<AttachmentIndex> },
    /// The sample company's.
    Sample {
        /// Follows the system clock once the sample script has run.
        clock: Arc<SimulatedClock>,
        folder: DataFolder,
    },
    /// An alliance ledger, operated by several firms.
    Alliance {
        /// The peer-to-peer network; `None` while the keystore is locked.
        network: Option<Network>,
        /// The documents attached to records.
        attachments: Arc<AttachmentIndex>,
    },
}

/// The party and key that currently sign.
#[derive(Clone)]
pub struct Identity {
    pub party: Party,
    /// Its key's name in the key file.
    pub key: String,
}

impl Workspace {
    /// Wraps an opened ledger and forwards its commits to the listeners.
    pub fn new(
        opened: OpenedLedger,
        identity: Identity,
        place: LedgerFolder,
        local_store: Arc<LocalStore>,
        listeners: &Listeners,
        systems: &'static Systems,
    ) -> Self {
        let notifier = listeners.clone();
        opened.node.on_commit(Box::new(move |committed: &CommitEvent| {
            notifier.emit(&json!({
                "event": "touched",
                "height": committed.height,
                "subjects": committed.subjects.iter().map(Subject::as_str).collect::<Vec<_>>(),
            }));
        }));
        let path = place.folder().path().to_path_buf();
        let clock = place.clock();
        let kind = match (opened.alliance, place) {
            (Some(network), _) => LedgerKind::Alliance {
                network,
                attachments: opened.attachments,
            },
            (None, LedgerFolder::Own(..)) => LedgerKind::Solo {
                attachments: opened.attachments,
            },
            (None, LedgerFolder::Sample(folder, clock)) => LedgerKind::Sample { clock, folder },
        };
        Self {
            node: opened.node,
            path,
            private: Arc::new(PrivateFields::new(identity.party, Arc::clone(&local_store))),
            local_store,
            clock,
            listeners: listeners.clone(),
            systems,
            carried: CallContext::default(),
            shared: Arc::new(Shared {
                extensions: Mutex::default(),
                background: Mutex::default(),
                checked_openings: CheckedOpenings::default(),
                keys: Mutex::new(opened.keys),
                identity: RwLock::new(identity),
                kind,
            }),
        }
    }

    /// A handle to whose queries these records are the end of the outbox.
    pub(crate) fn with_planned(&self, planned: PlannedRecords) -> Self {
        Self {
            node: Arc::new(self.node.with_planned(planned)),
            ..self.clone()
        }
    }

    /// A handle that reads the state before any planned step: to compare the two, or to store what it reads.
    pub fn without_plan(&self) -> Self {
        self.with_planned(PlannedRecords::default())
    }

    /// A handle for work that outlasts the present call.
    #[must_use]
    pub fn for_background(&self) -> Self {
        Self {
            carried: CallContext::default(),
            ..self.without_plan()
        }
    }

    pub(crate) fn checked_openings(&self) -> &CheckedOpenings {
        &self.shared.checked_openings
    }

    /// The workspace's one value of this type, such as a cache; created on first use.
    pub fn extension<T: Any + Default + Send + Sync>(&self) -> Arc<T> {
        let mut extensions = self.shared.extensions.lock();
        let stored = extensions
            .entry(TypeId::of::<T>())
            .or_insert_with(|| Arc::new(T::default()));
        Arc::clone(stored).downcast().unwrap_or_default()
    }

    /// Takes over a background task, which runs until the ledger is closed.
    pub fn add_background(&self, task: BackgroundTask) {
        self.shared.background.lock().push(task);
    }

    /// The application's data folder; the sample's folder lies inside it.
    pub fn data_path(&self) -> &Path {
        self.sample_path().and_then(Path::parent).unwrap_or(&self.path)
    }

    /// Whether this is an alliance ledger.
    pub fn is_alliance(&self) -> bool {
        matches!(self.shared.kind, LedgerKind::Alliance { .. })
    }

    /// The peer-to-peer network; `None` on a solo ledger and while the keystore is locked.
    pub fn network(&self) -> Option<&Network> {
        match &self.shared.kind {
            LedgerKind::Alliance { network, .. } => network.as_ref(),
            LedgerKind::Solo { .. } | LedgerKind::Sample { .. } => None,
        }
    }

    /// Makes a light node follow these subjects, which arrive shortly after. By default it holds only those that
    /// concern its firm.
    pub fn request_subjects(&self, subjects: Vec<Subject>) -> Result<()> {
        if subjects.is_empty() || self.is_locked() || !self.node.is_light()? {
            return Ok(());
        }
        Ok(self.node.follow(subjects)?)
    }

    /// The index of attached documents; `None` in the sample, whose parties share one store.
    pub fn attachments(&self) -> Option<&Arc<AttachmentIndex>> {
        match &self.shared.kind {
            LedgerKind::Alliance { attachments, .. } | LedgerKind::Solo { attachments } => Some(attachments),
            LedgerKind::Sample { .. } => None,
        }
    }

    /// The current identity, with a local key that has a valid mandate if there is one.
    pub fn identity(&self) -> Identity {
        let mut identity = self.shared.identity.read().clone();
        if !self.is_sample() {
            // A read error is ignored here; every other query reports it.
            let state = keys::party_state(self, &identity.party).ok().flatten();
            let signing_key =
                state.and_then(|state| keys::signing_key_name(&state, &keys::local_keys(self), self.clock.now()));
            identity.key = signing_key.unwrap_or(identity.key);
        }
        identity
    }

    /// The party that currently signs.
    pub fn party(&self) -> Party {
        self.shared.identity.read().party
    }

    /// The attachments of a record. A damaged entry is an error.
    pub fn attached_to(&self, record: &ledger::Hash) -> Result<Vec<node::Attachment>> {
        Ok(self
            .attachments()
            .map_or(Ok(Vec::new()), |index| index.checked_for_record(record))?)
    }

    /// The confirmed state of a subject, with its name if that is sealed; of withheld goods, what their disclosure shows.
    /// A failure to read it is an error.
    pub fn confirmed_state(&self, subject: &Subject) -> Result<Option<Arc<systems::State>>> {
        if let Some(state) = self.node.disclosed_goods(subject)?.and_then(|goods| goods.as_state()) {
            return Ok(Some(Arc::new(state)));
        }
        let entry = self.node.entry(subject)?;
        entry.map(|entry| self.named_state(subject, entry.state)).transpose()
    }

    /// Fills in a sealed name: the opened one, or else the neutral one. Opens sealed places and labels.
    pub fn named_state(&self, subject: &Subject, state: Arc<systems::State>) -> Result<Arc<systems::State>> {
        let state = texts::open_state(self, state)?;
        if !sealed::has_sealed_name(&state) {
            return Ok(state);
        }
        let opened = self.node.opened_name(subject)?;
        let name = opened.map_or_else(|| sealed::neutral_name(subject), |opened| opened.name);
        Ok(Arc::new(sealed::with_name(&state, name)))
    }

    /// The height of the newest block; 0 before the first.
    pub fn height(&self) -> u64 {
        self.node.head().map_or(0, |head| head.height)
    }

    /// The time as of which a block shows the business: its own, or the present if a wrong clock has put a solo ledger
    /// ahead.
    pub fn as_of(&self, block_time: Time) -> Time {
        if !self.is_alliance() && self.node.future_block_time().is_some() {
            block_time.min(self.clock.now())
        } else {
            block_time
        }
    }

    /// Switches the signing identity (sample only).
    pub fn switch_identity(&self, identity: Identity) {
        *self.shared.identity.write() = identity;
    }

    /// The keys, for as long as the guard lives; none while the ledger is open for reading only.
    pub fn keys(&self) -> MutexGuard<'_, Option<Keystore>> {
        self.shared.keys.lock()
    }

    /// The public key with this keystore name.
    pub fn public_key(&self, name: &str) -> Option<PublicKey> {
        let keys = self.keys();
        let key = keys.as_ref().and_then(|keys| keys.get(name));
        key.map(SecretKey::public)
    }

    /// Whether the passphrase has not been given: reading works, signing does not.
    pub fn is_locked(&self) -> bool {
        self.keys().is_none()
    }

    /// Whether this is the sample company.
    pub fn is_sample(&self) -> bool {
        matches!(self.shared.kind, LedgerKind::Sample { .. })
    }

    /// The folder of the sample, if this is it.
    pub fn sample_path(&self) -> Option<&Path> {
        match &self.shared.kind {
            LedgerKind::Sample { folder, .. } => Some(folder.path()),
            LedgerKind::Solo { .. } | LedgerKind::Alliance { .. } => None,
        }
    }

    /// Advances the sample's clock to the system time.
    pub fn sync_clock(&self) {
        self.set_clock(SystemClock.now());
    }

    /// Sets the sample's clock while its script runs.
    pub fn set_clock(&self, time: Time) {
        if let LedgerKind::Sample { clock, .. } = &self.shared.kind {
            clock.set(time);
        }
    }

    /// Closes the ledger so that its folder can be deleted or reopened. Calls in progress can still read; their other
    /// requests fail with `node.stopped`.
    pub fn close(&self) {
        self.node.interrupt_reader_rebuild();
        let tasks = std::mem::take(&mut *self.shared.background.lock());
        tasks.into_iter().for_each(BackgroundTask::stop);
        if let Some(network) = self.network() {
            network.stop();
        }
        self.node.close();
        tracing::info!("ledger closed");
    }
}

/// The party of the first genesis validator, which on a solo ledger is us.
pub fn founder(node: &Node) -> Option<Party> {
    let first = node.genesis().validators().validators().first();
    first.map(|validator| validator.party)
}

/// The folder that holds a ledger.
pub enum LedgerFolder<'a> {
    /// The application's own, held open by it, and the days by which its clock is ahead.
    Own(&'a DataFolder, u16),
    /// The sample's, held by the ledger itself, and the clock it runs on.
    Sample(DataFolder, Arc<SimulatedClock>),
}

impl LedgerFolder<'_> {
    pub fn folder(&self) -> &DataFolder {
        match self {
            Self::Own(folder, _) => folder,
            Self::Sample(folder, _) => folder,
        }
    }

    pub fn clock(&self) -> Arc<dyn Clock> {
        match self {
            Self::Own(_, 0) => Arc::new(SystemClock),
            Self::Own(_, days_ahead) => Arc::new(shifted_clock::ShiftedClock(*days_ahead)),
            Self::Sample(_, clock) => Arc::clone(clock) as Arc<dyn Clock>,
        }
    }
}

/// The result of opening a ledger.
pub struct OpenedLedger {
    pub node: Arc<Node>,
    pub keys: Option<Keystore>,
    /// For an alliance: its network, unless the keystore is locked.
    pub alliance: Option<Option<Network>>,
    pub attachments: Arc<AttachmentIndex>,
}
