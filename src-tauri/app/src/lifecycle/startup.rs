//! Creates and opens ledgers, and starts their background tasks.

use super::app::{App, Stage};
use super::{background, disclosed_goods, health, reservations, wal};
use crate::business_systems::SYSTEMS;
use crate::sample;
use base::background::BackgroundTask;
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use import::feeds;
use ledger::validators::{Clock as GenesisClock, Profile};
use ledger::{Genesis, Party, SecretKey, Subject, Validator, ValidatorSet};
use membership::alliance::connect::{self, NodeOptions};
use membership::alliance::{local_state, upgrade};
use membership::{direct_exchange, mailbox, sealed};
use node::{
    AttachmentIndex, BlobStore, Clock, DataFolder, Invitation, KeyLock, KeyState, Keystore, LocalStore, Node,
    SimulatedClock, StorageKey, SystemClock,
};
use std::sync::{Arc, Weak};
use workspace::attachments::attach;
use workspace::backup::losses;
use workspace::firm_data::time_zone;
use workspace::keys::{DECRYPTION_KEY, ROOT_KEY_NAME, VOTE_KEY};
use workspace::listeners::Listeners;
use workspace::open_ledger::{Identity, LedgerFolder, OpenedLedger, Workspace, founder};
use workspace::{backup, follow_up, hooks, protection, read_model};

/// The sample's folder inside the data folder.
pub const SAMPLE_FOLDER: &str = "sample";

const LOCAL_STORE_FILE: &str = "desk.db";

pub(super) fn has_local_store(folder: &DataFolder) -> bool {
    folder.path().join(LOCAL_STORE_FILE).exists()
}

/// An encrypted page is lost with any of its bytes, and SQLite then refuses the query. While a folder is opened, that is
/// damage for which a repair is offered.
pub(super) fn as_damage(error: UserError) -> UserError {
    if error.code.as_str() != "node.database" {
        return error;
    }
    let reason = error.values.get("reason").cloned().unwrap_or_default();
    ErrorCode::NodeDamaged.with("file", "*.db").with("reason", reason)
}

/// Opening has made an empty store, in which no price or name would be missed.
pub(super) fn note_lost_store(store: &LocalStore, stage: &Stage) {
    if matches!(stage, Stage::Ready(workspace) if workspace.height() > 0 && !workspace.is_sample()) {
        losses::save(store, &[node::Loss::File(LOCAL_STORE_FILE.to_owned())]);
    }
}

/// Determines the application's stage right after its data folder is opened.
pub(crate) fn initial_stage(
    folder: &DataFolder,
    local_store: &Arc<LocalStore>,
    listeners: &Listeners,
    node_options: NodeOptions,
) -> Result<Stage> {
    if local_store.is_locked()
        && Keystore::state(folder) == KeyState::Keychain
        && let Ok(keys) = Keystore::open(folder, &KeyLock::Keychain)
    {
        local_store.use_storage_key(keys.storage_key())?;
    }
    if local_store.is_locked() {
        // Peers can give a lost ledger back. Without any, a backup is restored as on the first run.
        let has_peers =
            Invitation::load(folder.path())?.is_some_and(|known| !known.is_sole_local_validator(folder.path()));
        if folder.has_ledger() || has_peers {
            return Ok(Stage::Locked);
        }
    }
    connect::recreate_lost_ledger(folder, local_store, None)?;
    if folder.has_ledger() {
        let read_only = || {
            let workspace = open_read_only(folder, Arc::clone(local_store), listeners, ROOT_KEY_NAME, node_options)?;
            Ok(Stage::Ready(workspace))
        };
        return match Keystore::state(folder) {
            KeyState::Keychain => {
                let place = LedgerFolder::Own(folder, node_options.days_ahead);
                let store = Arc::clone(local_store);
                let keys = Keystore::open(folder, &KeyLock::Keychain).map_err(UserError::from);
                match keys.and_then(|keys| open(place, store, listeners, keys, &[ROOT_KEY_NAME], node_options)) {
                    // The keys were in another machine's keychain. Open read-only; the recovery kit restores signing.
                    Err(error) if error.code == ErrorCode::NodeNoKeychain => read_only(),
                    opened => Ok(Stage::Ready(opened?)),
                }
            }
            KeyState::Locked | KeyState::None => read_only(),
        };
    }
    let path = folder.path().join(SAMPLE_FOLDER);
    if !path.exists() {
        return Ok(Stage::FirstRun);
    }
    let folder = DataFolder::open(&path)?;
    if !folder.has_ledger() {
        return Ok(Stage::FirstRun);
    }
    let local_store = Arc::new(LocalStore::open(&folder)?);
    if sample::is_incomplete(&local_store)? {
        return Ok(Stage::FirstRun);
    }
    let lock = KeyLock::Passphrase(sample::PASSPHRASE.to_owned());
    let clock = Arc::new(SimulatedClock::new(SystemClock.now()));
    let keys = Keystore::open(&folder, &lock)?;
    let place = LedgerFolder::Sample(folder, clock);
    let roots = sample::root_key_names();
    open(place, local_store, listeners, keys, &roots, node_options).map(Stage::Ready)
}

impl App {
    /// Opens the data folder anew, as at start.
    pub(super) fn stage_on_disk(&self) -> Result<Stage> {
        initial_stage(&self.folder, &self.local_store, &self.listeners, self.node_options).map_err(as_damage)
    }

    /// Opens our own ledger with its unlocked keys.
    pub(super) fn open_own_ledger(&self, keys: Keystore) -> Result<Arc<Workspace>> {
        let options = self.node_options;
        let folder = LedgerFolder::Own(&self.folder, options.days_ahead);
        let store = Arc::clone(&self.local_store);
        open(folder, store, &self.listeners, keys, &[ROOT_KEY_NAME], options)
    }

    /// Takes the storage key, and opens an encrypted folder for reading unless it is open.
    pub(super) fn use_storage_key(&self, key: Option<StorageKey>) -> Result<()> {
        if !matches!(*self.stage.read(), Stage::Locked) {
            return Ok(self.local_store.use_storage_key(key)?);
        }
        let key = key.ok_or(ErrorCode::Locked)?;
        let mut stage = self.stage.write();
        if matches!(*stage, Stage::Locked) {
            let had_local_store = has_local_store(&self.folder);
            let opened = self.local_store.use_storage_key(Some(key));
            let opened = opened.map_err(|error| as_damage(error.into()));
            *stage = opened
                .and_then(|()| self.stage_on_disk())
                .unwrap_or_else(Stage::Damaged);
            if !had_local_store {
                note_lost_store(&self.local_store, &stage);
            }
        }
        Ok(())
    }
}

/// Only the sample's invented data stays plain.
fn unlock_own(folder: &LedgerFolder, keys: &mut Keystore, store: &LocalStore, listeners: &Listeners) -> Result<()> {
    match folder {
        LedgerFolder::Own(..) => protection::unlock(keys, store, listeners),
        LedgerFolder::Sample(..) => Ok(()),
    }
}

/// Parameters for creating a ledger.
pub(crate) struct NewLedger<'a> {
    /// The network's name.
    pub(crate) name: &'a str,
    /// How the keystore is protected.
    pub(crate) lock: KeyLock,
    /// Names of the parties' root keys; the first is the initial identity.
    pub(crate) roots: &'a [&'a str],
    /// The one of them whose party runs the validator.
    pub(crate) operator: &'a str,
}

/// Creates a ledger in `folder` with new keys.
pub(crate) fn create(
    folder: LedgerFolder,
    local_store: Arc<LocalStore>,
    listeners: &Listeners,
    params: NewLedger<'_>,
) -> Result<Arc<Workspace>> {
    let mut keys = Keystore::create(folder.folder(), &params.lock)?;
    unlock_own(&folder, &mut keys, &local_store, listeners)?;
    let mut first = None;
    for root in params.roots {
        let key = keys.get_or_create(root)?;
        first.get_or_insert(Identity {
            party: Party::of(key),
            key: (*root).to_owned(),
        });
    }
    let identity = first.ok_or(ErrorCode::NoKey)?;
    keys.get_or_create(VOTE_KEY)?;
    keys.get_or_create(DECRYPTION_KEY)?;
    let vote = vote_key(&mut keys)?;
    let validators = ValidatorSet::new(vec![Validator {
        key: vote.public(),
        party: Party::of(keys.get_or_create(params.operator)?),
        weight: 1,
    }])
    .map_err(|error| ErrorCode::BadFounding.with("what", error))?;
    let mode = match &folder {
        LedgerFolder::Own(..) => GenesisClock::System,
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
    .map_err(|error| ErrorCode::BadFounding.with("what", error))?;
    let node = Node::create(folder.folder(), &genesis, vote, Arc::clone(&clock))?;
    let opened = OpenedLedger {
        node: Arc::new(node),
        keys: Some(keys),
        alliance: None,
        attachments: open_attachments(folder.folder(), &local_store, identity.party)?,
    };
    Ok(assemble_workspace(opened, identity, folder, local_store, listeners))
}

/// Opens the ledger in `folder`, signing with the first of `roots` that is in the keystore. For an alliance it also
/// starts networking.
fn open(
    folder: LedgerFolder,
    local_store: Arc<LocalStore>,
    listeners: &Listeners,
    mut keys: Keystore,
    roots: &[&str],
    node_options: NodeOptions,
) -> Result<Arc<Workspace>> {
    unlock_own(&folder, &mut keys, &local_store, listeners)?;
    warn_on_error("read the time zone", time_zone::load(&local_store));
    // A solo ledger of an earlier release may lack it, and must open on a full disk too.
    warn_on_error("make the reading key", keys.get_or_create(DECRYPTION_KEY).map(drop));
    let key = roots
        .iter()
        .find(|root| keys.get(root).is_some())
        .ok_or(ErrorCode::NoKey)?;
    let secret = keys.get(key).ok_or(ErrorCode::NoKey)?;
    let mut identity = Identity {
        party: Party::of(secret.public()),
        key: (*key).to_owned(),
    };
    let clock = folder.clock();
    let (node, alliance) = match Invitation::load(folder.folder().path())? {
        Some(invitation) => {
            // The firm's identifier does not change when its keys do.
            let party = local_state::local_party(folder.folder().path(), &local_store)?.unwrap_or(identity.party);
            if party != keys.party(*identity.party.root_key()) {
                keys.set_party(party)?;
            }
            identity.party = party;
            let (node, network) = connect::open(
                folder.folder(),
                &local_store,
                invitation,
                &mut keys,
                &clock,
                party,
                node_options,
            )?;
            (node, Some(Some(network)))
        }
        None => {
            let vote = vote_key(&mut keys)?;
            let node = Node::open(folder.folder(), Some(vote), Arc::clone(&clock))?;
            if matches!(folder, LedgerFolder::Own(..)) {
                identity.party = founder(&node).unwrap_or(identity.party);
            }
            (Arc::new(node), None)
        }
    };
    let opened = OpenedLedger {
        node,
        keys: Some(keys),
        alliance,
        attachments: open_attachments(folder.folder(), &local_store, identity.party)?,
    };
    let workspace = assemble_workspace(opened, identity, folder, local_store, listeners);
    warn_on_error("complete the protection", protection::complete(&workspace));
    upgrade::on_start(&workspace);
    if workspace.is_alliance() {
        mailbox::open(&workspace)?;
        warn_on_error("end the move", crate::moving::switch::conclude(&workspace));
        direct_exchange::open(&workspace)?;
        workspace.add_background(background::start(Arc::downgrade(&workspace), node_options)?);
    }
    warn_on_error("finish erasures", sealed::resume_erasures(&workspace));
    Ok(workspace)
}

/// Opens the application's own ledger read-only: nothing is signed or confirmed.
pub(crate) fn open_read_only(
    folder: &DataFolder,
    local_store: Arc<LocalStore>,
    listeners: &Listeners,
    root: &str,
    node_options: NodeOptions,
) -> Result<Arc<Workspace>> {
    warn_on_error("read the time zone", time_zone::load(&local_store));
    let clock = LedgerFolder::Own(folder, node_options.days_ahead).clock();
    let is_alliance = Invitation::load(folder.path())?.is_some();
    let node = connect::open_read_only(folder, is_alliance, &clock, node_options)?;
    let own_party = if is_alliance {
        local_state::local_party(folder.path(), &local_store)?
    } else {
        founder(&node)
    };
    let identity = Identity {
        party: own_party.ok_or(ErrorCode::NoKey)?,
        key: root.to_owned(),
    };
    // No page opens without our own firm. If it cannot be read, the ledger must not count as opened, or no repair is
    // offered.
    node.entry(&Subject::party(&identity.party))?;
    let opened = OpenedLedger {
        node: Arc::new(node),
        keys: None,
        alliance: is_alliance.then_some(None),
        attachments: open_attachments(folder, &local_store, identity.party)?,
    };
    Ok(assemble_workspace(
        opened,
        identity,
        LedgerFolder::Own(folder, node_options.days_ahead),
        local_store,
        listeners,
    ))
}

fn assemble_workspace(
    opened: OpenedLedger,
    identity: Identity,
    folder: LedgerFolder,
    local_store: Arc<LocalStore>,
    listeners: &Listeners,
) -> Arc<Workspace> {
    let workspace = Arc::new(Workspace::new(
        opened,
        identity,
        folder,
        local_store,
        listeners,
        &SYSTEMS,
    ));
    warn_on_error("note the restore", backup::restores::register(&workspace));
    warn_on_error("apply the time zone", time_zone::apply(&workspace));
    warn_on_error("restore members' goods", disclosed_goods::restore_on_open(&workspace));
    let start = |operation, spawn: fn(Weak<Workspace>) -> Result<BackgroundTask>| {
        let started = spawn(Arc::downgrade(&workspace));
        warn_on_error(operation, started.map(|task| workspace.add_background(task)));
    };
    if !workspace.is_sample() {
        start("start the daily backups", backup::daily::start);
        start("watch the retention period", parcels::after_sale::retention::start);
        start("start the status feeds", feeds::start);
        start("start the website's uploads", crate::website::background::start);
        start("start carrying letters", partner_files::connections::background::start);
        start("watch disk and clock", health::start);
        start("watch reserved goods", reservations::start);
    }
    start("watch the write-ahead logs", wal::start);
    start("start deriving", read_model::start);
    // A validator holds the subjects of all firms, and derives them only if somebody asks.
    if !workspace.is_alliance() || matches!(workspace.node.is_light(), Ok(true)) {
        read_model::request_catch_up(&workspace);
    }
    follow_up::run(&workspace, "discard signed drafts", attach::discard_signed_drafts);
    hooks::on_open(&workspace);
    let height = workspace.node.head().map_or(0, |head| head.height);
    tracing::info!(
        height,
        alliance = workspace.is_alliance(),
        read_only = workspace.is_locked(),
        "ledger opened"
    );
    workspace
}

/// Creates the sample ledger in an empty folder and replays the story up to yesterday.
pub(crate) fn create_sample(
    folder: DataFolder,
    listeners: &Listeners,
    story: &sample::Story,
) -> Result<Arc<Workspace>> {
    let roots: Vec<&str> = story.parties.iter().map(String::as_str).collect();
    let today = sample::start_of_day(SystemClock.now());
    let local_store = Arc::new(LocalStore::open(&folder)?);
    let founding = NewLedger {
        name: &story.network,
        lock: KeyLock::Passphrase(sample::PASSPHRASE.to_owned()),
        roots: &roots,
        operator: &story.operator,
    };
    let clock = Arc::new(SimulatedClock::new(story.start_time(today)?));
    let workspace = create(LedgerFolder::Sample(folder, clock), local_store, listeners, founding)?;
    sample::replay(&workspace, story, today)?;
    Ok(workspace)
}

/// Opens the attachment index and deletes files orphaned by forms and reviews.
fn open_attachments(folder: &DataFolder, local_store: &Arc<LocalStore>, us: Party) -> Result<Arc<AttachmentIndex>> {
    let attachments = AttachmentIndex::open(us, BlobStore::for_folder(folder), Arc::clone(local_store))?;
    attach::delete_orphans(local_store, &attachments)?;
    Ok(Arc::new(attachments))
}

/// The validator's key.
fn vote_key(keys: &mut Keystore) -> Result<SecretKey> {
    keys.take(VOTE_KEY).ok_or_else(|| UserError::new(ErrorCode::NoKey))
}
