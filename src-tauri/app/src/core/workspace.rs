//! The workspace: an open ledger with its keys, caches and our identity on it.

use crate::Listeners;
use crate::attachments::attach;
use crate::business::alliance::{self, BackgroundTask, NodeOptions};
use crate::business::credit::CreditFileCache;
use crate::business::parties;
use crate::error::{ErrorCode, UserError};
use crate::features::{direct_exchange, import, review};
use ledger::validators::{Clock as GenesisClock, Profile};
use ledger::{Genesis, Party, PublicKey, SecretKey, Subject, Time, Validator, ValidatorSet};
use node::{
    AttachmentIndex, BlobStore, Clock, CommitEvent, DataFolder, Invitation, KeyLock, Keystore, LocalStore, Network,
    Node, PrivateFields, SimulatedClock, SystemClock,
};
use serde_json::json;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock};

/// Keystore name of the validator key, which signs votes and never records.
pub(crate) const VOTE_KEY: &str = "vote";

/// An open ledger with its keystore, local store and caches.
pub struct Workspace {
    /// The node that stores the ledger.
    pub node: Arc<Node>,
    /// The ledger's folder.
    pub(crate) path: PathBuf,
    pub(crate) local_store: Arc<LocalStore>,
    /// The private fields that we can read.
    pub(crate) private: Arc<PrivateFields>,
    /// Cache of credit files.
    pub(crate) credit: Arc<CreditFileCache>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) reviews: Mutex<review::Reviews>,
    pub(crate) imports: Mutex<import::Imports>,
    pub(crate) listeners: Listeners,
    /// None while the ledger is open for reading only.
    keys: Mutex<Option<Keystore>>,
    identity: RwLock<Identity>,
    /// Dropped last: it may hold the lock of the folder.
    kind: LedgerKind,
}

/// The kind of ledger, with the resources specific to it.
enum LedgerKind {
    /// A solo ledger, operated only by us.
    Solo,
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
        background: Mutex<Option<BackgroundTask>>,
    },
}

/// The party and key that currently sign.
#[derive(Clone)]
pub(crate) struct Identity {
    /// The party.
    pub(crate) party: Party,
    /// Its key's name in the key file.
    pub(crate) key: String,
}

/// Parameters for creating a ledger.
pub(crate) struct NewLedger<'a> {
    /// The network's name.
    pub(crate) name: &'a str,
    /// How the keystore is protected.
    pub(crate) lock: KeyLock,
    /// Names of the parties' root keys; the first runs the validator.
    pub(crate) roots: &'a [&'a str],
}

impl Workspace {
    /// Creates a ledger in `folder` with new keys.
    pub(crate) fn create(
        folder: LedgerFolder,
        local_store: Arc<LocalStore>,
        listeners: &Listeners,
        params: NewLedger<'_>,
    ) -> Result<Arc<Self>, UserError> {
        let mut keys = Keystore::create(folder.folder(), &params.lock)?;
        let mut first = None;
        for root in params.roots {
            let key = keys.get_or_create(root)?;
            first.get_or_insert(Identity {
                party: Party::of(key),
                key: (*root).to_owned(),
            });
        }
        let identity = first.ok_or_else(|| UserError::new(ErrorCode::NoKey))?;
        keys.get_or_create(VOTE_KEY)?;
        let vote = vote_key(&mut keys)?;
        let validators = ValidatorSet::new(vec![Validator {
            key: vote.public(),
            party: identity.party,
            weight: 1,
        }])
        .map_err(|error| UserError::new(ErrorCode::BadFounding).with("what", error))?;
        let mode = match &folder {
            LedgerFolder::Own(_) => GenesisClock::System,
            LedgerFolder::Sample(..) => GenesisClock::Simulated,
        };
        let clock = folder.clock();
        let genesis = Genesis::new(
            params.name,
            Profile::Solo,
            mode,
            clock.now(),
            node::random()?,
            validators,
        )
        .map_err(|error| UserError::new(ErrorCode::BadFounding).with("what", error))?;
        let node = Node::create(folder.folder(), &genesis, vote, Arc::clone(&clock))?;
        let opened = OpenedLedger {
            node: Arc::new(node),
            keys: Some(keys),
            alliance: None,
        };
        Ok(Self::assemble(opened, identity, folder, local_store, listeners))
    }

    /// Opens the ledger in `folder`, signing with the first of `roots` that is in the keystore. For an alliance it also
    /// starts networking.
    pub(crate) fn open(
        folder: LedgerFolder,
        local_store: Arc<LocalStore>,
        listeners: &Listeners,
        lock: KeyLock,
        roots: &[&str],
        node_options: NodeOptions,
    ) -> Result<Arc<Self>, UserError> {
        let keys = Keystore::open(folder.folder(), &lock)?;
        Self::open_with(folder, local_store, listeners, keys, roots, node_options)
    }

    /// Like [`Workspace::open`], with the keystore already unlocked.
    pub(crate) fn open_with(
        folder: LedgerFolder,
        local_store: Arc<LocalStore>,
        listeners: &Listeners,
        mut keys: Keystore,
        roots: &[&str],
        node_options: NodeOptions,
    ) -> Result<Arc<Self>, UserError> {
        let key = roots
            .iter()
            .find(|root| keys.get(root).is_some())
            .ok_or_else(|| UserError::new(ErrorCode::NoKey))?;
        let secret = keys.get(key).ok_or_else(|| UserError::new(ErrorCode::NoKey))?;
        let mut identity = Identity {
            party: Party::of(secret.public()),
            key: (*key).to_owned(),
        };
        let clock = folder.clock();
        let (node, alliance) = match Invitation::load(folder.folder().path())? {
            Some(invitation) => {
                // The firm's identifier does not change when its keys do.
                let party = alliance::local_party(folder.folder().path(), &local_store)?.unwrap_or(identity.party);
                if party != identity.party {
                    keys.set_party(party)?;
                }
                identity.party = party;
                attach::ensure_decryption_key(&mut keys)?;
                let (node, network) = alliance::open(
                    folder.folder(),
                    &local_store,
                    invitation,
                    &mut keys,
                    &clock,
                    party,
                    node_options,
                )?;
                let attachments = open_attachments(folder.folder(), &local_store, identity.party)?;
                (node, Some((Some(network), attachments)))
            }
            None => {
                let vote = vote_key(&mut keys)?;
                let node = Node::open(folder.folder(), Some(vote), Arc::clone(&clock))?;
                if matches!(folder, LedgerFolder::Own(_)) {
                    identity.party = founder(&node).unwrap_or(identity.party);
                }
                (Arc::new(node), None)
            }
        };
        let opened = OpenedLedger {
            node,
            keys: Some(keys),
            alliance,
        };
        let workspace = Self::assemble(opened, identity, folder, local_store, listeners);
        crate::business::alliance::upgrade::on_start(&workspace);
        if let LedgerKind::Alliance { background, .. } = &workspace.kind {
            direct_exchange::open(&workspace)?;
            let started = BackgroundTask::start(Arc::downgrade(&workspace), node_options)?;
            *background.lock().unwrap_or_else(PoisonError::into_inner) = Some(started);
        }
        Ok(workspace)
    }

    /// Opens the application's own ledger read-only: nothing is signed or confirmed.
    pub(crate) fn open_read_only(
        folder: &DataFolder,
        local_store: Arc<LocalStore>,
        listeners: &Listeners,
        root: &str,
        node_options: NodeOptions,
    ) -> Result<Arc<Self>, UserError> {
        let clock = LedgerFolder::Own(folder).clock();
        let is_alliance = Invitation::load(folder.path())?.is_some();
        let node = alliance::open_read_only(folder, is_alliance, &clock, node_options)?;
        let own_party = if is_alliance {
            alliance::local_party(folder.path(), &local_store)?
        } else {
            founder(&node)
        };
        let identity = Identity {
            party: own_party.ok_or_else(|| UserError::new(ErrorCode::NoKey))?,
            key: root.to_owned(),
        };
        let alliance = match is_alliance {
            true => Some((None, open_attachments(folder, &local_store, identity.party)?)),
            false => None,
        };
        let opened = OpenedLedger {
            node: Arc::new(node),
            keys: None,
            alliance,
        };
        Ok(Self::assemble(
            opened,
            identity,
            LedgerFolder::Own(folder),
            local_store,
            listeners,
        ))
    }

    fn assemble(
        opened: OpenedLedger,
        identity: Identity,
        place: LedgerFolder,
        local_store: Arc<LocalStore>,
        listeners: &Listeners,
    ) -> Arc<Self> {
        let notifier = listeners.clone();
        opened.node.on_commit(Box::new(move |committed: &CommitEvent| {
            notifier.emit(&json!({
                "event": "touched",
                "height": committed.height,
                "subjects": committed.subjects.iter().map(Subject::as_str).collect::<Vec<_>>(),
            }));
        }));
        Arc::new(Self {
            credit: CreditFileCache::subscribed_to(&opened.node),
            node: opened.node,
            path: place.folder().path().to_path_buf(),
            private: Arc::new(PrivateFields::new(identity.party, Arc::clone(&local_store))),
            local_store,
            clock: place.clock(),
            reviews: Mutex::default(),
            imports: Mutex::default(),
            listeners: listeners.clone(),
            keys: Mutex::new(opened.keys),
            identity: RwLock::new(identity),
            kind: match (opened.alliance, place) {
                (Some((network, attachments)), _) => LedgerKind::Alliance {
                    network,
                    attachments,
                    background: Mutex::default(),
                },
                (None, LedgerFolder::Own(_)) => LedgerKind::Solo,
                (None, LedgerFolder::Sample(folder, clock)) => LedgerKind::Sample { clock, folder },
            },
        })
    }

    /// Whether this is an alliance ledger.
    pub fn is_alliance(&self) -> bool {
        matches!(self.kind, LedgerKind::Alliance { .. })
    }

    /// The peer-to-peer network; `None` on a solo ledger and while the keystore is locked.
    pub(crate) fn network(&self) -> Option<&Network> {
        match &self.kind {
            LedgerKind::Alliance { network, .. } => network.as_ref(),
            LedgerKind::Solo | LedgerKind::Sample { .. } => None,
        }
    }

    /// Makes a light node follow these subjects, which arrive shortly after. By default it holds only those that
    /// concern its firm.
    pub(crate) fn request_subjects(&self, subjects: Vec<Subject>) -> Result<(), UserError> {
        if subjects.is_empty() || self.is_locked() || !self.node.is_light()? {
            return Ok(());
        }
        Ok(self.node.follow(subjects)?)
    }

    /// The index of attached documents; `None` on a solo ledger.
    pub(crate) fn attachments(&self) -> Option<&Arc<AttachmentIndex>> {
        match &self.kind {
            LedgerKind::Alliance { attachments, .. } => Some(attachments),
            LedgerKind::Solo | LedgerKind::Sample { .. } => None,
        }
    }

    /// The current identity, with a local key that has a valid mandate if there is one.
    pub(crate) fn identity(&self) -> Identity {
        let mut identity = self.identity.read().unwrap_or_else(PoisonError::into_inner).clone();
        if !self.is_sample() {
            // A read error is ignored here; every other query reports it.
            let state = parties::party_state(self, &identity.party).ok().flatten();
            let signing_key =
                state.and_then(|state| parties::signing_key_name(&state, &parties::local_keys(self), self.clock.now()));
            identity.key = signing_key.unwrap_or(identity.key);
        }
        identity
    }

    /// The party that currently signs.
    pub(crate) fn party(&self) -> Party {
        self.identity.read().unwrap_or_else(PoisonError::into_inner).party
    }

    /// The state of a subject, if there is one that can be read.
    pub(crate) fn state(&self, subject: &Subject) -> Option<Arc<systems::State>> {
        Some(self.node.entry(subject).ok()??.state)
    }

    /// Switches the signing identity (sample only).
    pub(crate) fn switch_identity(&self, identity: Identity) {
        *self.identity.write().unwrap_or_else(PoisonError::into_inner) = identity;
    }

    /// The keys, for as long as the guard lives; none while the ledger is open for reading only.
    pub(crate) fn keys(&self) -> MutexGuard<'_, Option<Keystore>> {
        self.keys.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The public key with this keystore name.
    pub(crate) fn public_key(&self, name: &str) -> Option<PublicKey> {
        let keys = self.keys();
        let key = keys.as_ref().and_then(|keys| keys.get(name));
        key.map(SecretKey::public)
    }

    /// Whether the passphrase has not been given: reading works, signing does not.
    pub fn is_locked(&self) -> bool {
        self.keys().is_none()
    }

    /// Whether this is the sample company.
    pub(crate) fn is_sample(&self) -> bool {
        matches!(self.kind, LedgerKind::Sample { .. })
    }

    /// The folder of the sample, if this is it.
    pub(crate) fn sample_path(&self) -> Option<&Path> {
        match &self.kind {
            LedgerKind::Sample { folder, .. } => Some(folder.path()),
            LedgerKind::Solo | LedgerKind::Alliance { .. } => None,
        }
    }

    /// Advances the sample's clock to the system time.
    pub(crate) fn sync_clock(&self) {
        self.set_clock(SystemClock.now());
    }

    /// Sets the sample's clock while its script runs.
    pub(crate) fn set_clock(&self, time: Time) {
        if let LedgerKind::Sample { clock, .. } = &self.kind {
            clock.set(time);
        }
    }

    /// Closes the ledger so that its folder can be deleted or reopened. Calls in progress can still read; their other
    /// requests fail with `node.stopped`.
    pub(crate) fn close(&self) {
        if let LedgerKind::Alliance {
            network, background, ..
        } = &self.kind
        {
            let background = background.lock().unwrap_or_else(PoisonError::into_inner).take();
            if let Some(background) = background {
                background.stop();
            }
            if let Some(network) = network {
                network.stop();
            }
        }
        self.node.close();
    }
}

/// The party of the first genesis validator, which on a solo ledger is us.
pub(crate) fn founder(node: &Node) -> Option<Party> {
    let first = node.genesis().validators().validators().first();
    first.map(|validator| validator.party)
}

/// Opens the attachment index of an alliance member and deletes files orphaned by forms and reviews.
fn open_attachments(
    folder: &DataFolder,
    local_store: &Arc<LocalStore>,
    us: Party,
) -> Result<Arc<AttachmentIndex>, UserError> {
    let attachments = AttachmentIndex::open(us, BlobStore::for_folder(folder), Arc::clone(local_store))?;
    attach::delete_orphans(local_store, &attachments)?;
    Ok(Arc::new(attachments))
}

/// The validator's key.
fn vote_key(keys: &mut Keystore) -> Result<SecretKey, UserError> {
    keys.take(VOTE_KEY).ok_or_else(|| UserError::new(ErrorCode::NoKey))
}

/// The folder that holds a ledger.
pub(crate) enum LedgerFolder<'a> {
    /// The application's own, held open by it.
    Own(&'a DataFolder),
    /// The sample's, held by the ledger itself, and the clock it runs on.
    Sample(DataFolder, Arc<SimulatedClock>),
}

impl LedgerFolder<'_> {
    fn folder(&self) -> &DataFolder {
        match self {
            Self::Own(folder) => folder,
            Self::Sample(folder, _) => folder,
        }
    }

    fn clock(&self) -> Arc<dyn Clock> {
        match self {
            Self::Own(_) => Arc::new(SystemClock),
            Self::Sample(_, clock) => Arc::clone(clock) as Arc<dyn Clock>,
        }
    }
}

/// The result of opening a ledger.
struct OpenedLedger {
    node: Arc<Node>,
    keys: Option<Keystore>,
    /// For an alliance: the network and the attachment index.
    alliance: Option<(Option<Network>, Arc<AttachmentIndex>)>,
}
