//! Notices when two computers write for one firm, as after a restore beside a computer that is still in use.
//!
//! A partner follows one computer, and says which. A restored one takes over by showing that it has read that. The
//! former one then finds another named in its place, stops writing, and says so.

use super::channel::Channel;
use super::mailbag::{Mailbag, Writer};
use super::reclaim;
use base::error::{ErrorCode, Result, UserError};
use ledger::{DAY_MILLIS, Hash, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use workspace::open_ledger::Workspace;

/// A replaced computer says so daily, so one that has been silent for this long is out of use.
const OUT_OF_USE_MILLIS: i64 = 2 * DAY_MILLIS;

/// Which computers write on a channel.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Writers {
    /// The id of this computer, which changes with each restore.
    own: Option<Hash>,
    /// Changes the id of a computer that has found another writing under it.
    #[serde(default)]
    salt: Option<Hash>,
    /// The time of its restore, raised above the epoch of each former computer that it has learnt of. So clocks decide
    /// only between computers that have never heard of each other.
    #[serde(default)]
    epoch: i64,
    /// It was restored, and the partner does not follow it yet.
    #[serde(default)]
    is_taking_over: bool,
    standing: Standing,
    /// The highest serial of the partner's mailbags, also of those that we did not follow.
    seen: u64,
    followed: Option<Followed>,
    /// When a replaced computer of the partner last wrote.
    theirs_doubled_at: Option<Time>,
    /// The partner hears from a replaced computer of ours.
    is_ours_doubled: bool,
}

/// What the partner has said of this computer.
#[derive(Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Standing {
    #[default]
    New,
    Followed,
    Replaced {
        /// When we last told the partner that this computer is still in use.
        told: Option<Time>,
    },
}

/// The partner's computer whose mailbags count.
#[derive(Clone, Copy, Serialize, Deserialize)]
struct Followed {
    id: Hash,
    #[serde(default)]
    epoch: i64,
    /// The serial of our first mailbag that names it.
    since: u64,
}

impl Writers {
    pub const fn is_replaced(&self) -> bool {
        matches!(self.standing, Standing::Replaced { .. })
    }

    pub fn problem(&self) -> Option<UserError> {
        let ours = self.is_replaced().then_some(ErrorCode::ConnectionsTwoComputers);
        let ours = ours.or(self.is_ours_doubled.then_some(ErrorCode::ConnectionsFormerInUse));
        let theirs = self.theirs_doubled_at.map(|_| ErrorCode::ConnectionsPartnerTwice);
        ours.or(theirs).map(UserError::new)
    }

    /// Whether the partner's release reads what releases up to 0.5.0 do not. Those name no writer.
    pub const fn is_partner_current(&self) -> bool {
        self.followed.is_some()
    }

    /// Whether the partner has been heard, and runs such a release.
    pub const fn is_partner_outdated(&self) -> bool {
        self.seen > 0 && self.followed.is_none()
    }

    /// Whether the partner has been restored since the last mailbag that we took.
    pub fn is_successor(&self, writer: &Writer) -> bool {
        self.followed.is_some_and(|followed| followed.id != writer.id)
    }

    pub const fn is_followed(&self) -> bool {
        matches!(self.standing, Standing::Followed)
    }

    /// Notes a mailbag without a writer: the partner has rolled its update back.
    pub const fn follow_nobody(&mut self) {
        self.followed = None;
    }

    /// `taken` is the serial of the last mailbag that we have acted on.
    pub fn for_mailbag(&self, taken: u64) -> Option<Writer> {
        Some(Writer {
            id: self.own?,
            seen: self.seen,
            epoch: self.epoch,
            follows: self.followed.map(|followed| followed.id),
            follows_epoch: self.followed.map_or(0, |followed| followed.epoch),
            taken,
            is_replaced: self.is_replaced(),
            is_yours_doubled: self.theirs_doubled_at.is_some(),
        })
    }

    /// Whether a replaced computer has yet to tell the partner today. Its mailbag displaces that of its successor.
    pub fn must_tell(&self, now: Time) -> bool {
        let is_due = |told: Time| now.millis().abs_diff(told.millis()) >= DAY_MILLIS.unsigned_abs();
        matches!(self.standing, Standing::Replaced { told } if told.is_none_or(is_due))
    }

    pub const fn note_told(&mut self, now: Time) {
        self.standing = Standing::Replaced { told: Some(now) };
    }
}

fn own_id(workspace: &Workspace, channel: &Channel) -> Result<Hash> {
    let restored = workspace.local_store.restored_at()?;
    let seed = channel.writers.salt.unwrap_or(channel.seed);
    Ok(Hash::of(json!([seed, restored]).to_string().as_bytes()))
}

/// Whether this computer was restored, and nobody has said yet that the firm goes on with it. A backup that is only
/// being tried must not take the connection from the computer that is in use.
pub(super) fn is_on_trial(workspace: &Workspace, channel: &Channel) -> Result<bool> {
    Ok(workspace.node.halt_reason().is_some() && channel.writers.own != Some(own_id(workspace, channel)?))
}

/// Notices a restore of this computer, and forgets a second computer of the partner that has gone quiet.
pub(super) fn begin_round(workspace: &Workspace, channel: &mut Channel) -> Result<()> {
    let own = Some(own_id(workspace, channel)?);
    if channel.writers.own != own {
        // A channel gets its first id without having lost anything.
        if channel.writers.own.is_some() || workspace.local_store.open_restore()?.is_some() {
            reclaim::begin(workspace, channel)?;
            channel.writers.epoch = workspace
                .clock
                .now()
                .millis()
                .max(channel.writers.epoch.saturating_add(1));
            channel.writers.is_taking_over = true;
        }
        channel.writers.own = own;
        channel.writers.standing = Standing::New;
        channel.outgoing.posted = None;
    }
    let writers = &mut channel.writers;
    let is_over = |at: &mut Time| at.plus_millis(OUT_OF_USE_MILLIS) < workspace.clock.now();
    if writers.theirs_doubled_at.take_if(is_over).is_some() {
        channel.outgoing.posted = None;
    }
    Ok(())
}

/// If the partner has taken a mailbag under our id that we have not written, this data folder is a copy, or was put back
/// without a restore. It then counts as restored.
pub(super) fn notice_twin(workspace: &Workspace, channel: &mut Channel, bag: &Mailbag) -> Result<()> {
    let is_ahead = |writer: &Writer| writer.follows == channel.writers.own && writer.taken > channel.outgoing.serial;
    if channel.writers.is_replaced() || !bag.writer.as_ref().is_some_and(is_ahead) {
        return Ok(());
    }
    channel.writers.salt = Some(Hash(node::random()?));
    begin_round(workspace, channel)
}

/// Whether a mailbag is from the computer that we follow, or from one that takes its place.
pub(super) fn admit(channel: &mut Channel, bag: &Mailbag, now: Time) -> bool {
    let writers = &mut channel.writers;
    writers.seen = writers.seen.max(bag.serial);
    let Some(writer) = bag.writer.as_ref().filter(|_| !bag.is_last) else {
        return true;
    };
    if writer.is_replaced {
        writers.theirs_doubled_at = Some(now);
        channel.outgoing.posted = None;
        return false;
    }
    // A storage may serve an old mailbag of a computer that is long gone.
    let succeeds = |followed: Followed| writer.seen >= followed.since && writer.epoch >= followed.epoch;
    (writers.followed).is_none_or(|followed| followed.id == writer.id || succeeds(followed))
}

/// Follows the writer of an admitted mailbag, and notes which of our computers it follows.
pub(super) fn follow(channel: &mut Channel, writer: &Writer) {
    let writers = &mut channel.writers;
    if writers.followed.is_none_or(|followed| followed.id != writer.id) {
        writers.followed = Some(Followed {
            id: writer.id,
            epoch: writer.epoch,
            since: channel.outgoing.serial.saturating_add(1),
        });
        // A restored partner may remember an earlier computer of ours.
        writers.standing = Standing::New;
        channel.outgoing.posted = None;
    }
    if let Some(followed) = &mut writers.followed {
        followed.epoch = writer.epoch;
    }
    writers.is_ours_doubled = writer.is_yours_doubled;
    match writers.standing {
        _ if writer.follows == writers.own => {
            writers.standing = Standing::Followed;
            writers.is_taking_over = false;
        }
        Standing::New if writers.is_taking_over => {
            writers.epoch = writers.epoch.max(writer.follows_epoch.saturating_add(1));
            channel.outgoing.posted = None;
        }
        Standing::New if writer.follows_epoch <= writers.epoch => channel.outgoing.posted = None,
        Standing::New | Standing::Followed => writers.standing = Standing::Replaced { told: None },
        Standing::Replaced { .. } => {}
    }
}
