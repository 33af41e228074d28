//! A firm's keys: their mandates and expiry, the key this installation signs with, and the next root key. A *mandate*
//! lets a key sign certain record kinds for the firm. Its *holder* is a clerk, a device or the recovery kit; the *root
//! key*, which may sign everything, has no holder.

use super::types::{KeyAuthority, KeyLine, KeysPage, KitLine, MandateStatus, NextKey, OwnKey, PendingKey};
use super::{invited, kit};
use base::convert::{saturating_u32, short_hash};
use base::error::{ErrorCode, Result};
use ledger::{DAY_MILLIS, Party, PublicKey, Subject, Time};
use std::collections::BTreeMap;
use systems::Payload;
use systems::parties::records::Holder;
use systems::parties::state::{Mandate, PartyState};
use workspace::keys::{ROOT_KEY_NAME, is_suspect, local_keys, party_state};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::{clerks, timeline};
use workspace::roles::ColleagueRole;

/// Days before a mandate's expiry from which a warning is shown.
pub(crate) const EXPIRY_WARNING_DAYS: u32 = 30;

/// Four groups of four hex digits of SHA-256 over the key's did:key.
pub fn fingerprint(key: &PublicKey) -> String {
    short_hash(key.to_string().as_bytes())
}

/// A key's authority for the firm at this time.
pub(crate) fn key_authority(state: Option<&PartyState>, key: &PublicKey, time: Time) -> KeyAuthority {
    let Some(state) = state else {
        return KeyAuthority::Waiting;
    };
    if state.root_key() == Some(key) {
        return KeyAuthority::Root;
    }
    let known: Vec<&Mandate> = state.keys.iter().filter(|mandate| mandate.key == *key).collect();
    if known.is_empty() {
        KeyAuthority::Waiting
    } else if known.iter().any(|mandate| mandate.is_active(time)) {
        KeyAuthority::Granted
    } else {
        KeyAuthority::Ended
    }
}

/// The key this installation signs with, and its status.
pub fn own_key(workspace: &Workspace) -> Result<Option<OwnKey>> {
    let identity = workspace.identity();
    let Some(key) = workspace.public_key(&identity.key) else {
        return Ok(None);
    };
    let state = party_state(workspace, &identity.party)?;
    // An unregistered party will register with this key as its root.
    let is_root = state.is_none() && identity.party == Party::of(key);
    Ok(Some(OwnKey {
        key: key.to_string(),
        fingerprint: fingerprint(&key),
        standing: if is_root {
            KeyAuthority::Root
        } else {
            key_authority(state.as_ref(), &key, workspace.clock.now())
        },
    }))
}

/// Checks that we hold the root key, which alone can name a kit or a new root key, before doing work that would be
/// rejected.
pub fn require_root(workspace: &Workspace) -> Result<PartyState> {
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    let identity = workspace.identity();
    let state = party_state(workspace, &identity.party)?.ok_or(ErrorCode::KeysPartyUnseen)?;
    if state.root_key() == workspace.public_key(&identity.key).as_ref() {
        Ok(state)
    } else {
        Err(ErrorCode::PartiesRootOnly.into())
    }
}

/// Facts from the firm's records that its current key state lacks.
struct KeyHistory {
    /// Witnessed times of the blocks that changed the keys.
    times: BTreeMap<u64, Time>,
    /// Keys, with block heights, that were granted or extended while the root key may have been stolen. Such mandates
    /// outlive that root key.
    suspect: Vec<(PublicKey, u64)>,
}

impl KeyHistory {
    fn load(workspace: &Workspace, party: &Party, state: Option<&PartyState>) -> Result<Self> {
        let history = timeline::history(workspace, &Subject::party(party))?;
        let times = history
            .iter()
            .map(|decoded| (decoded.stored.height, decoded.stored.time));
        let granted = |decoded: &timeline::DecodedRecord| {
            let key = match &decoded.payload {
                Payload::MandateGranted(granted) => granted.key,
                Payload::RecoveryNamed(named) => named.key,
                _ => return None,
            };
            let stored = &decoded.stored;
            let suspected = is_suspect(state?, stored);
            suspected.then_some((key, stored.height))
        };
        Ok(Self {
            times: times.collect(),
            suspect: history.iter().filter_map(granted).collect(),
        })
    }

    fn is_suspect(&self, mandate: &Mandate) -> bool {
        // A suspect record from before the mandate began belongs to an earlier mandate of the same key.
        let matches_mandate = |(key, height): &(PublicKey, u64)| *key == mandate.key && mandate.from <= *height;
        mandate.revoked.is_none() && self.suspect.iter().any(matches_mandate)
    }
}

fn mandate_status(mandate: &Mandate, now: Time) -> MandateStatus {
    let soon = now.plus_millis(i64::from(EXPIRY_WARNING_DAYS) * DAY_MILLIS);
    match (mandate.revoked, mandate.until) {
        (Some(_), _) => MandateStatus::Revoked,
        (None, Some(until)) if until < now => MandateStatus::Expired,
        (None, Some(until)) if until <= soon => MandateStatus::Expiring,
        (None, _) => MandateStatus::InForce,
    }
}

/// The keys of our firm.
pub(crate) fn keys_page(workspace: &Workspace) -> Result<KeysPage> {
    let identity = workspace.identity();
    let now = workspace.clock.now();
    let local = local_keys(workspace);
    let state = party_state(workspace, &identity.party)?;
    let history = KeyHistory::load(workspace, &identity.party, state.as_ref())?;
    let known = state.as_ref().map_or(&[][..], |state| &state.keys);
    let mut names = BTreeMap::new();
    for mandate in known {
        names.extend(clerks::name(workspace, &mandate.key)?.map(|name| (mandate.key, name)));
    }
    let language = settings::language(&workspace.local_store)?;
    let line = |mandate: &Mandate| KeyLine {
        key: mandate.key.to_string(),
        fingerprint: fingerprint(&mandate.key),
        holder: mandate.holder,
        label: mandate.label.clone(),
        translated_label: clerks::translated_label(language, &mandate.label),
        name: names.get(&mandate.key).cloned(),
        role: mandate.holder.and(ColleagueRole::with_kinds(&mandate.kinds)),
        kinds: mandate.kinds.clone(),
        height: saturating_u32(mandate.from),
        since: history.times.get(&mandate.from).map(Time::to_string),
        until: mandate.until.map(|until| until.to_string()),
        standing: mandate_status(mandate, now),
        revoked_height: mandate.revoked.map(saturating_u32),
        revoked: mandate
            .revoked
            .and_then(|height| history.times.get(&height))
            .map(Time::to_string),
        suspected_since: mandate.suspected_since.map(|since| since.to_string()),
        doubtful: history.is_suspect(mandate),
        here: local.values().any(|key| *key == mandate.key),
    };
    let root = state.as_ref().and_then(PartyState::root_key);
    let is_root = |mandate: &&Mandate| mandate.holder.is_none() && root == Some(&mandate.key);
    // The kit and the current root key have their own places on the page.
    let listed = |mandate: &&Mandate| mandate.holder != Some(Holder::Kit) && !is_root(mandate);
    let kits = kit::load_all(workspace)?;
    Ok(KeysPage {
        party: identity.party.to_string(),
        root: known.iter().find(is_root).map(line),
        kit: current_kit(state.as_ref(), &history, &kits),
        new_kit: kit::unregistered_kit(state.as_ref(), &kits).map(|(key, info)| kit::kit_line(&key, info, None)),
        keys: known.iter().rev().filter(listed).map(line).collect(),
        ours: own_key(workspace)?,
        pending: pending_keys(workspace, &identity.party)?,
        invitations: invited::open(workspace)?,
        // Never the data folder: a copy of it would hold the keys and what opens them.
        folder: base::platform::personal_folder()
            .filter(|folder| folder.is_dir())
            .unwrap_or_default()
            .display()
            .to_string(),
    })
}

fn current_kit(state: Option<&PartyState>, history: &KeyHistory, kits: &kit::Kits) -> Option<KitLine> {
    let key = state?.kit_key()?;
    let mandate = state?.keys.iter().find(|mandate| mandate.key == *key)?;
    let info = kits.get(key).cloned().unwrap_or_default();
    Some(KitLine {
        doubtful: history.is_suspect(mandate),
        ..kit::kit_line(key, info, Some(history.times.get(&mandate.from).copied()))
    })
}

pub(crate) fn pending_keys(workspace: &Workspace, party: &Party) -> Result<Vec<PendingKey>> {
    let mut pending = Vec::new();
    for record in workspace.node.outbox()? {
        if record.party() != party {
            continue;
        }
        let key = match Payload::parse(record.kind(), record.body_json())? {
            Payload::MandateGranted(granted) => granted.key,
            Payload::MandateRevoked(revoked) => revoked.key,
            Payload::RootReplaced(replaced) => replaced.key,
            Payload::RecoveryNamed(named) => named.key,
            _ => continue,
        };
        pending.push(PendingKey {
            record: record.id().to_string(),
            kind: record.kind().without_form().to_owned(),
            key: key.to_string(),
        });
    }
    Ok(pending)
}

/// Returns a local key that the firm has never used, to become the root key. It is generated and stored if there is
/// none.
pub(crate) fn next_root_key(workspace: &Workspace) -> Result<NextKey> {
    if workspace.is_sample() {
        return Err(ErrorCode::NotInTheSample.into());
    }
    let key = unused_root_key(workspace, &require_root(workspace)?)?;
    Ok(NextKey {
        key: key.to_string(),
        fingerprint: fingerprint(&key),
    })
}

/// The first of our numbered root keys that the firm has never used; see [`next_root_key`].
pub fn unused_root_key(workspace: &Workspace, state: &PartyState) -> Result<PublicKey> {
    let mut keys = workspace.keys();
    let keys = keys.as_mut().ok_or(ErrorCode::Locked)?;
    let used = |key: &PublicKey| state.keys.iter().any(|mandate| mandate.key == *key);
    let mut name = ROOT_KEY_NAME.to_owned();
    let mut number = 1_u32;
    loop {
        let key = keys.get_or_create(&name)?;
        if !used(&key) {
            return Ok(key);
        }
        number = number.saturating_add(1);
        name = format!("{ROOT_KEY_NAME}-{number}");
    }
}
