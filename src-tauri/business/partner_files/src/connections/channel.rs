//! What the main computer keeps of each connection. It is in the local store, and so in every backup.
//! A *channel* is that state. Each firm keeps one *mailbag* in the inviter's storage: a file with its letters and its
//! receipts for the other's. A *topic* is the order, shipment or recall that a letter is about.

use super::envelope::KeyPair;
use super::link::InvitationLink;
use super::mailbag::{Gap, PieceRequest, Upload};
use super::reclaim::Reclaim;
use super::status;
use super::transfers::Transfer;
use super::writers::Writers;
use crate::advice::ChannelKeys;
use crate::file::comparison_code;
use base::convert::parse_subject;
use base::error::{Result, UserError};
use ledger::{Hash, Subject, Time};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Instant;
use systems::shared::goods::{LocalText, PartyRef};
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Local store namespace of the channels, by partner.
const NAMESPACE: &str = "connection-channels";

#[derive(Serialize, Deserialize)]
pub(super) struct Channel {
    /// The connected partner. It does not change when that partner is merged into another.
    pub partner: Subject,
    /// The seed from which our keys for this channel are derived.
    pub seed: Hash,
    pub link: InvitationLink,
    /// If we are the inviter: the location of our storage at the time of the invitation.
    pub own_storage: Option<String>,
    /// Known once the link is accepted.
    pub peer: Option<ChannelKeys>,
    pub stage: Stage,
    /// When the stage began.
    pub since: Time,
    /// When the channel last did more than poll. The longer ago, the less often it is polled.
    pub active: Time,
    pub problem: Option<(UserError, Time)>,
    pub incoming: Incoming,
    pub outgoing: Outgoing,
    #[serde(default)]
    pub writers: Writers,
    /// The height of our ledger when the channel was made.
    #[serde(default)]
    pub first_height: u64,
    /// Present from a restore until the partner has returned all that it has.
    #[serde(default)]
    pub reclaim: Option<Reclaim>,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Stage {
    /// We have made a link, which nobody has accepted yet.
    Invited {
        /// Our introduction.
        card: String,
        /// How many restores the firm had been through.
        restores: usize,
    },
    Expired,
    /// A firm has accepted our link, and a person here must confirm that it is the partner.
    ToConfirm {
        /// The partner's introduction.
        card: String,
        name: LocalText,
        conflict: Option<UserError>,
        restores: usize,
    },
    /// We have accepted the partner's link, and wait for its confirmation.
    Accepted {
        /// Our sealed acceptance, until it is uploaded.
        unsent: Option<(Upload, String)>,
    },
    Connected,
    /// We have disconnected, and have yet to say so.
    Leaving,
    Ended,
}

/// What we know of the partner's mailbag.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Incoming {
    /// The storage's tag of the file that was last read, and the file's hash.
    pub etag: Option<String>,
    pub hash: Option<Hash>,
    pub serial: u64,
    pub written: Option<Time>,
    /// Since when the storage has had no usable mailbag of the partner.
    pub missing_since: Option<Time>,
    pub misses_ours: bool,
    pub uploads: Vec<Upload>,
    /// The last restore after which our receipts were compared with the ledger.
    pub restored: Option<Time>,
    /// As in the mailbag.
    #[serde(default)]
    pub offers: BTreeMap<String, Option<u32>>,
    #[serde(default)]
    pub requests: BTreeMap<String, PieceRequest>,
    #[serde(default)]
    pub wanted: BTreeSet<String>,
    #[serde(default)]
    pub gaps: BTreeMap<String, Gap>,
    /// The partner's attachments that have not wholly arrived, by letter id.
    #[serde(default)]
    pub transfers: BTreeMap<String, Transfer>,
}

/// What we have to put into our own mailbag.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Outgoing {
    pub serial: u64,
    /// The edition that is in the storage; none once its content has changed.
    pub posted: Option<Hash>,
    /// The documents that were derived up to this time are in `due`, or dealt with.
    pub checked_until: i64,
    /// By id, the marker of each recall that is in `due`, or dealt with.
    pub checked_recalls: BTreeMap<String, Hash>,
    /// The topics that may need a letter.
    pub due: BTreeSet<String>,
    /// The topics for which no letter could be written.
    pub failed: BTreeMap<String, UserError>,
    /// The topics whose newest letter a person at the partner has ignored.
    pub ignored: BTreeSet<String>,
    /// How many letters have no receipt, and when the oldest, and the oldest with a recall, were written.
    pub waiting: u32,
    pub waiting_since: Option<Time>,
    pub recall_since: Option<Time>,
    /// Our attachments that have not arrived, by letter id.
    #[serde(default)]
    pub transfers: BTreeMap<String, Transfer>,
}

#[derive(Default)]
struct Turns(Mutex<BTreeMap<Subject, Arc<Mutex<Option<Instant>>>>>);

/// The lock that must be held to work on a partner's channel. It guards the time of the next poll; `None` means now.
pub(super) fn turn_of(workspace: &Workspace, partner: &Subject) -> Arc<Mutex<Option<Instant>>> {
    let turns = workspace.extension::<Turns>();
    let mut turns = turns.0.lock();
    Arc::clone(turns.entry(partner.clone()).or_default())
}

/// Lets the next round of each channel begin at once.
pub fn poll_soon(workspace: &Workspace) -> Result<()> {
    for partner in partners(workspace)? {
        *turn_of(workspace, &partner).lock() = None;
    }
    Ok(())
}

/// The partners that have a channel.
pub(super) fn partners(workspace: &Workspace) -> Result<Vec<Subject>> {
    let keys = workspace.local_store.newest_keys(NAMESPACE, u32::MAX)?;
    keys.iter().map(|key| parse_subject(key)).collect()
}

/// The partner under which a channel with this one is stored: itself, or a duplicate that was merged into it.
pub(super) fn holder_for(workspace: &Workspace, partner: &Subject) -> Result<Subject> {
    let survivor = names::survivor(workspace, &PartyRef::Partner(partner.clone()))?;
    let aliases = workspace::query::parties::with_duplicates(workspace, vec![names::subject_of(&survivor)])?;
    let stored = partners(workspace)?;
    let holder = aliases.into_iter().find(|alias| stored.contains(alias));
    Ok(holder.unwrap_or_else(|| names::subject_of(&survivor)))
}

impl Channel {
    pub fn new(workspace: &Workspace, partner: &Subject, link: InvitationLink, stage: Stage) -> Result<Self> {
        let now = workspace.clock.now();
        Ok(Self {
            partner: partner.clone(),
            seed: Hash(node::random()?),
            link,
            own_storage: None,
            peer: None,
            stage,
            since: now,
            active: now,
            problem: None,
            incoming: Incoming::default(),
            outgoing: Outgoing::default(),
            writers: Writers::default(),
            first_height: workspace.height(),
            reclaim: None,
        })
    }

    pub fn load(workspace: &Workspace, partner: &Subject) -> Result<Option<Self>> {
        Ok(workspace.local_store.get_as(NAMESPACE, partner.as_str())?)
    }

    /// Writes nothing unless it has changed, since an idle connection is looked at hundreds of times a day.
    pub fn save(&self, workspace: &Workspace) -> Result<()> {
        let value = json!(self);
        if workspace.local_store.get(NAMESPACE, self.partner.as_str())?.as_ref() != Some(&value) {
            workspace.local_store.put(NAMESPACE, self.partner.as_str(), &value)?;
        }
        status::publish(workspace, self)
    }

    pub fn remove(workspace: &Workspace, partner: &Subject) -> Result<()> {
        status::withdraw(workspace, partner)?;
        super::delete_entries(workspace, super::reclaim::KEPT_NAMESPACE, partner)?;
        super::delete_entries(workspace, super::reclaim::COPIED_NAMESPACE, partner)?;
        super::delete_entries(workspace, super::gaps::NAMESPACE, partner)?;
        Ok(workspace.local_store.delete(NAMESPACE, partner.as_str())?)
    }

    pub fn enter(&mut self, workspace: &Workspace, stage: Stage) {
        self.stage = stage;
        self.since = workspace.clock.now();
        self.active = self.since;
        self.outgoing.posted = None;
    }

    pub fn keys(&self) -> Result<KeyPair> {
        KeyPair::from_seed(&self.seed)
    }

    /// A hash of both sides' keys. Who has only the link cannot work it out.
    fn fingerprint(&self, purpose: &[u8]) -> Result<Hash> {
        let peer = self
            .peer
            .ok_or_else(|| UserError::bad_reply("a channel without a peer"))?;
        let mut both = [self.keys()?.public(), peer].map(|keys| json!(keys).to_string());
        both.sort();
        Ok(Hash::of_parts(&[purpose, both.concat().as_bytes()]))
    }

    /// The name of the two mailbags in the storage.
    pub fn name(&self) -> Result<Hash> {
        self.fingerprint(b"mailbags")
    }

    /// What the two firms compare.
    pub fn code(&self) -> Result<String> {
        Ok(comparison_code(&self.fingerprint(b"code")?))
    }
}
