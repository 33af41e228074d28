//! Notices when two computers write for one firm, as after a restore beside a computer that is still in use.
//!
//! A partner follows one computer, and says which. A restored one takes over by showing that it has read that. The
//! former one then finds another named in its place, stops writing, and says so.

use super::channel::Channel;
use super::mailbag::{Mailbag, Writer};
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
    /// The serial of our first mailbag that names it.
    since: u64,
}

impl Writers {
    pub const fn is_replaced(&self) -> bool {
        matches!(self.standing, Standing::Replaced { .. })
    }

    pub fn problem(&self) -> Option<UserError> {
        let ours = (self.is_replaced() || self.is_ours_doubled).then_some(ErrorCode::ConnectionsTwoComputers);
        let theirs = self.theirs_doubled_at.map(|_| ErrorCode::ConnectionsPartnerTwice);
        ours.or(theirs).map(UserError::new)
    }

    /// Whether the partner's release reads what releases up to 0.5.0 do not. Those name no writer.
    pub const fn is_partner_current(&self) -> bool {
        self.followed.is_some()
    }

    pub fn for_mailbag(&self) -> Option<Writer> {
        Some(Writer {
            id: self.own?,
            seen: self.seen,
            follows: self.followed.map(|followed| followed.id),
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
    Ok(Hash::of(json!([channel.seed, restored]).to_string().as_bytes()))
}

/// Whether this computer was restored, and nobody has said yet that the firm goes on with it. A backup that is only
/// being tried must not take the connection from the computer that is in use.
pub(super) fn is_on_trial(workspace: &Workspace, channel: &Channel) -> Result<bool> {
    Ok(workspace.node.halt_reason().is_some() && channel.writers.own != Some(own_id(workspace, channel)?))
}

/// Notices a restore of this computer, and forgets a second computer of the partner that has gone quiet.
pub(super) fn begin_round(workspace: &Workspace, channel: &mut Channel) -> Result<()> {
    let own = Some(own_id(workspace, channel)?);
    let writers = &mut channel.writers;
    if writers.own != own {
        writers.own = own;
        writers.standing = Standing::New;
        channel.outgoing.posted = None;
    }
    let is_over = |at: &mut Time| at.plus_millis(OUT_OF_USE_MILLIS) < workspace.clock.now();
    if writers.theirs_doubled_at.take_if(is_over).is_some() {
        channel.outgoing.posted = None;
    }
    Ok(())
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
    (writers.followed).is_none_or(|followed| followed.id == writer.id || writer.seen >= followed.since)
}

/// Follows the writer of an admitted mailbag, and notes which of our computers it follows.
pub(super) fn follow(channel: &mut Channel, writer: &Writer) {
    let writers = &mut channel.writers;
    if writers.followed.is_none_or(|followed| followed.id != writer.id) {
        writers.followed = Some(Followed {
            id: writer.id,
            since: channel.outgoing.serial.saturating_add(1),
        });
        // A restored partner may remember an earlier computer of ours.
        writers.standing = Standing::New;
        channel.outgoing.posted = None;
    }
    writers.is_ours_doubled = writer.is_yours_doubled;
    match writers.standing {
        _ if writer.follows == writers.own => writers.standing = Standing::Followed,
        Standing::Followed => writers.standing = Standing::Replaced { told: None },
        Standing::New => channel.outgoing.posted = None,
        Standing::Replaced { .. } => {}
    }
}
