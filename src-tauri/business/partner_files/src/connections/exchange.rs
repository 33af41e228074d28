//! One round with one partner: reads its mailbag, takes its letters, writes ours, and posts our mailbag if need be. A
//! *letter* is the present state of one document or recall. Each side keeps one file in the inviter's storage, its
//! *mailbag*, with its unacknowledged letters and its receipts. `own` is that storage if we are the inviter; an invited
//! firm uploads to addresses that the inviter's mailbag lists.

use super::channel::{self, Channel, Stage};
use super::inbox::Retry;
use super::mailbag::{self, Letter, Mailbag, Upload};
use super::post::{Fetched, PUT_BINARY, Post};
use super::storage::{self, Own, Writer};
use super::transfers::{self, Carrier, Transfer};
use super::{HOUR_MILLIS, documents, envelope, gaps, inbox, invitations, outbox, reclaim, writers};
use crate::sending::CONFIRMATION_TIMEOUT;
use base::error::{ErrorCode, Result};
use goods::passport::storage::access::Action;
use ledger::{DAY_MILLIS, Hash, Subject};
use membership::parties::mandates::require_root;
use recall::cases::by_file::{self, AddressedRecall};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use workspace::open_ledger::Workspace;
use workspace::records::submit::POLL_INTERVAL;

/// The pauses between two looks at the storage: while people wait for a link to be accepted or confirmed, while letters
/// pass, and at most.
const HANDSHAKE_PAUSE: Duration = Duration::from_secs(5);
const ACTIVE_PAUSE: Duration = Duration::from_secs(20);
const IDLE_PAUSE: Duration = Duration::from_secs(5 * 60);
/// The pause is this fraction of the time for which nothing has happened.
const QUIET_TIME_DIVISOR: u32 = 100;
/// How long we try to tell a partner that we have disconnected.
const LEAVING_MILLIS: i64 = 30 * DAY_MILLIS;

/// What the rounds of one occasion have in common.
pub(super) struct Round<'a> {
    pub post: Post<'a>,
    pub recalls: &'a [AddressedRecall],
    /// Whether to describe all open documents, not only those that the read model has derived again.
    pub is_thorough: bool,
    /// A person has asked for it, and waits.
    pub is_asked: bool,
}

/// A hash that changes when a file must be posted again although its letters are the same: daily as a sign of life,
/// hourly if `is_urgent`, and whenever the upload addresses change.
pub(super) fn edition(workspace: &Workspace, is_urgent: bool, uploads: &[Upload]) -> Hash {
    let period = workspace.clock.now().millis() / if is_urgent { HOUR_MILLIS } else { DAY_MILLIS };
    Hash::of(json!([period, uploads]).to_string().as_bytes())
}

/// Reads the partner's mailbag, unless it is the one that we have read last.
fn collect(post: &Post<'_>, own: Option<&Own>, channel: &mut Channel) -> Result<()> {
    let workspace = post.workspace;
    let address = match own {
        Some(own) => own.address(Action::Get, Writer::Invited, &channel.name()?)?,
        None => storage::public(&channel.link, &channel.name()?)?,
    };
    let (bytes, etag) = match post.fetch(&address, channel.incoming.etag.as_deref())? {
        Fetched::Unchanged => return Ok(()),
        Fetched::Missing => (Vec::new(), None),
        Fetched::File { bytes, etag } => (bytes, etag),
    };
    let hash = Some(Hash::of(&bytes));
    if channel.incoming.hash != hash {
        let author = channel.peer.map(|peer| peer.signing);
        let bag = envelope::open::<Mailbag>(&bytes, &channel.keys()?.reading, |_| author);
        if let Some(bag) = &bag {
            writers::notice_twin(workspace, channel, bag)?;
        }
        // Even an outdated mailbag raises our serial. Otherwise two restored firms could reject each other's for good.
        channel.outgoing.serial = channel.outgoing.serial.max(bag.as_ref().map_or(0, |bag| bag.serial));
        let bag = bag.filter(|bag| writers::admit(channel, bag, workspace.clock.now()));
        let bag = bag.filter(|bag| bag.is_within_limits() && bag.serial >= channel.incoming.serial);
        // Our mailbag says whether the partner's is missing, so it is posted again when that changes.
        let was_missing = channel.incoming.missing_since.is_some();
        if bag.is_none() != was_missing {
            channel.outgoing.posted = None;
        }
        match bag {
            Some(bag) => take_in(workspace, channel, bag)?,
            None => {
                channel.incoming.missing_since.get_or_insert(workspace.clock.now());
            }
        }
    }
    channel.incoming.hash = hash;
    channel.incoming.etag = etag;
    Ok(())
}

/// Whether letters flow between this computer and the partner.
const fn is_writing(channel: &Channel) -> bool {
    matches!(channel.stage, Stage::Connected) && !channel.writers.is_replaced()
}

/// Acts on a valid mailbag. The first one after we have accepted a link is the inviter's confirmation.
fn take_in(workspace: &Workspace, channel: &mut Channel, bag: Mailbag) -> Result<()> {
    if matches!(channel.stage, Stage::Accepted { .. }) {
        channel.enter(workspace, Stage::Connected);
        // The read model must know our open orders with this partner before its first letter is tried.
        channel.save(workspace)?;
    }
    if let Some(writer) = &bag.writer {
        // Files of notes that were held back for the partner's release may go now.
        if !channel.writers.is_partner_current() {
            channel.outgoing.due.extend(channel.outgoing.failed.keys().cloned());
        }
        if channel.writers.is_successor(writer) {
            reclaim::resume(workspace, channel)?;
        }
        writers::follow(channel, writer);
    } else {
        channel.writers.follow_nobody();
    }
    if bag.is_last {
        outbox::discard_unsent(workspace, &channel.partner)?;
        channel.enter(workspace, Stage::Ended);
    } else if is_writing(channel) {
        reclaim::follow(workspace, channel, &bag)?;
        let announcement = |letter: &Letter| Transfer::of(letter).map(|transfer| (letter.id(), transfer));
        let announced = Vec::from_iter(bag.letters.iter().filter_map(announcement));
        inbox::store(workspace, channel, bag.letters)?;
        outbox::note_receipts(workspace, channel, &bag.receipts)?;
        channel.incoming.offers = bag.offers;
        channel.incoming.requests = bag.requests;
        channel.incoming.gaps = bag.gaps;
        transfers::follow(workspace, channel, announced)?;
    }
    if bag.is_yours_missing {
        channel.outgoing.posted = None;
    }
    let incoming = &mut channel.incoming;
    incoming.serial = bag.serial;
    incoming.written = Some(bag.written.min(workspace.clock.now()));
    incoming.missing_since = None;
    incoming.misses_ours = bag.is_yours_missing;
    incoming.uploads = bag.uploads;
    Ok(())
}

fn next_mailbag(workspace: &Workspace, channel: &mut Channel) -> Mailbag {
    channel.outgoing.serial = channel.outgoing.serial.saturating_add(1);
    Mailbag {
        serial: channel.outgoing.serial,
        written: workspace.clock.now(),
        letters: Vec::new(),
        receipts: BTreeMap::new(),
        is_yours_missing: channel.incoming.missing_since.is_some(),
        uploads: Vec::new(),
        is_last: false,
        writer: channel.writers.for_mailbag(channel.incoming.serial),
        offers: BTreeMap::new(),
        requests: BTreeMap::new(),
        wanted: BTreeSet::new(),
        returned: BTreeMap::new(),
        gaps: BTreeMap::new(),
    }
}

fn upload(post: &Post<'_>, own: Option<&Own>, channel: &Channel, bag: &Mailbag) -> Result<()> {
    let address = match own {
        Some(own) => own.address(PUT_BINARY, Writer::Inviter, &channel.name()?)?,
        None => {
            let upload = storage::current_upload(&channel.incoming.uploads, post.workspace.clock.now())?;
            storage::foreign(&channel.link, &upload.url)?
        }
    };
    let reader = channel.peer.ok_or(ErrorCode::ConnectionsLinkGone)?.reading;
    post.write(&address, &envelope::seal(bag, &channel.keys()?, &reader)?)
}

/// Whether either side has found no usable mailbag of the other.
fn is_one_missing(channel: &Channel) -> bool {
    channel.incoming.missing_since.is_some() || channel.incoming.misses_ours
}

/// Posts our mailbag, unless the storage has its present edition.
fn deliver(post: &Post<'_>, own: Option<&Own>, channel: &mut Channel) -> Result<()> {
    let workspace = post.workspace;
    let name = channel.name()?;
    let uploads = own.map_or(Ok(Vec::new()), |own| own.uploads(&name, workspace.clock.now()))?;
    let is_urgent = is_one_missing(channel) || channel.outgoing.recall_since.is_some();
    let edition = edition(workspace, is_urgent, &uploads);
    if channel.outgoing.posted == Some(edition) {
        return Ok(());
    }
    let returned = reclaim::copies_to_return(workspace, channel)?;
    let mut letters = outbox::unsent(workspace, &channel.partner)?;
    // A partner that asks for its copies enters only recalls, and both would not fit.
    letters.retain(|letter| returned.is_empty() || mailbag::is_recall(&letter.topic));
    let bag = Mailbag {
        letters,
        wanted: reclaim::wanted(channel),
        gaps: gaps::found(workspace, &channel.partner)?,
        returned,
        receipts: inbox::receipts(workspace, &channel.partner)?,
        uploads,
        offers: transfers::offers(channel),
        requests: transfers::requests(own, channel, workspace.clock.now())?,
        ..next_mailbag(workspace, channel)
    };
    channel.save(workspace)?;
    upload(post, own, channel, &bag)?;
    // If the partner misses our mailbag, our bucket may have stopped being public, which only we can mend.
    if let Some(own) = own.filter(|_| channel.incoming.misses_ours)
        && post.read(&storage::public(&channel.link, &name)?)?.is_none()
    {
        return Err(own.not_public());
    }
    channel.outgoing.posted = Some(edition);
    Ok(())
}

/// Tells the partner that this computer is still in use, although another has taken its place.
fn tell_of_replacement(post: &Post<'_>, own: Option<&Own>, channel: &mut Channel) -> Result<()> {
    let now = post.workspace.clock.now();
    if channel.writers.must_tell(now) {
        let bag = next_mailbag(post.workspace, channel);
        upload(post, own, channel, &bag)?;
        channel.writers.note_told(now);
    }
    Ok(())
}

/// Replaces our mailbag by one which says that we have disconnected.
pub(super) fn post_last(post: &Post<'_>, channel: &mut Channel) -> Result<()> {
    let own = Own::of(post.workspace, channel)?;
    let last = Mailbag {
        // With the highest serial, the partner never takes this mailbag for an outdated one.
        is_last: true,
        serial: u64::MAX,
        ..next_mailbag(post.workspace, channel)
    };
    upload(post, own.as_ref(), channel, &last)?;
    Carrier::new(post, own.as_ref()).abandon(channel)?;
    own.map_or(Ok(()), |own| {
        post.delete(&own.address(Action::Delete, Writer::Invited, &channel.name()?)?)
    })
}

/// Removes the files of a connection that the partner has ended.
fn clear_storage(post: &Post<'_>, own: Option<&Own>, channel: &mut Channel) -> Result<()> {
    Carrier::new(post, own).abandon(channel)?;
    own.map_or(Ok(()), |own| own.delete_both(post, &channel.name()?))
}

impl Round<'_> {
    /// Writes the letters that are due. The storage is not needed for that. Returns whether time has run out.
    pub fn write_letters(&self, channel: &mut Channel) -> Result<bool> {
        let workspace = self.post.workspace;
        if !is_writing(channel) {
            return Ok(false);
        }
        documents::find_due(workspace, channel, self.recalls, self.is_thorough)?;
        // A letter is evidence, so it tells only of confirmed records.
        let started = Instant::now();
        while !channel.outgoing.due.is_empty() && !workspace.node.outbox()?.is_empty() {
            if !self.is_asked || started.elapsed() > CONFIRMATION_TIMEOUT {
                return Ok(false);
            }
            std::thread::sleep(POLL_INTERVAL);
        }
        outbox::write_due(workspace, channel, self.post.is_stopped)
    }

    /// Posts our mailbag, and then moves pieces of attachments, which must hold up no letter.
    fn send(&self, own: Option<&Own>, channel: &mut Channel) -> Result<()> {
        let post = &self.post;
        // The partner cannot tell silence from a storage that has gone back to the mailbag that it read last.
        if self.is_asked && (is_one_missing(channel) || channel.outgoing.waiting > 0) {
            channel.outgoing.posted = None;
        }
        deliver(post, own, channel)?;
        if channel.incoming.transfers.is_empty() && channel.outgoing.transfers.is_empty() {
            return Ok(());
        }
        let carried = Carrier::new(post, own).carry(channel);
        let taken = inbox::take_waiting(post.workspace, channel, Retry::None, post.is_stopped);
        deliver(post, own, channel).and(carried).and(taken)
    }

    fn exchange(&self, channel: &mut Channel) -> Result<()> {
        let post = &self.post;
        let workspace = post.workspace;
        if writers::is_on_trial(workspace, channel)? {
            return Ok(());
        }
        invitations::post_acceptance(post, channel)?;
        inbox::drop_lost_receipts(workspace, channel)?;
        writers::begin_round(workspace, channel)?;
        if self.is_thorough {
            reclaim::drop_old_copies(workspace)?;
        }
        let own = Own::of(workspace, channel);
        let collected = own
            .as_ref()
            .map_err(Clone::clone)
            .and_then(|own| collect(post, own.as_ref(), channel));
        // A failure of one step must not keep a recall from going, or from showing as held up.
        let retry = if self.is_thorough { Retry::All } else { Retry::None };
        let taken = inbox::take_waiting(workspace, channel, retry, post.is_stopped);
        let written = self.write_letters(channel);
        let own = own?;
        let posted = match channel.stage {
            Stage::Connected if channel.writers.is_replaced() => tell_of_replacement(post, own.as_ref(), channel),
            // A mailbag that is posted while many letters are being written would be uploaded again and again.
            Stage::Connected if written == Ok(true) && channel.outgoing.recall_since.is_none() => Ok(()),
            Stage::Connected => self.send(own.as_ref(), channel),
            Stage::Ended => clear_storage(post, own.as_ref(), channel),
            _ => Ok(()),
        };
        collected.and(posted)?;
        let long_ago = workspace.clock.now().plus_millis(-DAY_MILLIS);
        let is_unreadable = channel.incoming.missing_since.is_some_and(|since| since < long_ago);
        // A running inviter posts at least daily, so a day without its mailbag is a problem to report.
        if is_unreadable && own.is_none() && matches!(channel.stage, Stage::Connected) {
            return Err(ErrorCode::ConnectionsNothingThere.into());
        }
        taken.and(written.map(drop))
    }

    /// Tries to tell the partner that we have disconnected. Returns whether the channel can be removed.
    fn go_on_leaving(&self, channel: &mut Channel) -> bool {
        let post = &self.post;
        let is_writable = |channel: &Channel| channel.own_storage.is_some() || !channel.incoming.uploads.is_empty();
        // An invited firm without upload addresses must first read them from the inviter's mailbag.
        let is_told = (is_writable(channel) || collect(post, None, channel).is_ok() && is_writable(channel))
            && post_last(post, channel).is_ok();
        let is_over = post.workspace.clock.now() > channel.since.plus_millis(LEAVING_MILLIS);
        is_told || is_over || matches!(channel.stage, Stage::Ended)
    }

    /// Runs a round and saves the channel, whose turn the caller holds. Returns when the next one is due.
    pub fn run(&self, channel: &mut Channel) -> Result<Instant> {
        let workspace = self.post.workspace;
        if matches!(channel.stage, Stage::Leaving) && self.go_on_leaving(channel) {
            Channel::remove(workspace, &channel.partner)?;
            return Ok(Instant::now());
        }
        let outcome = match channel.stage {
            Stage::Invited { .. } | Stage::ToConfirm { .. } => {
                if self.is_asked {
                    channel.outgoing.posted = None;
                }
                invitations::watch(&self.post, channel)
            }
            Stage::Accepted { .. } | Stage::Connected => self.exchange(channel),
            Stage::Leaving | Stage::Expired | Stage::Ended => Ok(()),
        };
        if !(self.post.is_stopped)() {
            let since = channel
                .problem
                .as_ref()
                .map_or(workspace.clock.now(), |(_, since)| *since);
            channel.problem = outcome.err().map(|error| (error, since));
        }
        channel.save(workspace)?;
        Ok(Instant::now() + pause(workspace, channel)?)
    }
}

/// Whether letters remain to be written, and nothing stands against it.
fn has_more_to_write(workspace: &Workspace, channel: &Channel) -> Result<bool> {
    let is_due = is_writing(channel) && channel.problem.is_none() && !channel.outgoing.due.is_empty();
    Ok(is_due && !outbox::writable(workspace, channel)?.is_empty())
}

/// Likewise for pieces of attachments.
fn has_more_to_carry(channel: &Channel) -> bool {
    is_writing(channel) && channel.problem.is_none() && transfers::can_go_on(channel)
}

fn pause(workspace: &Workspace, channel: &Channel) -> Result<Duration> {
    if has_more_to_carry(channel) {
        return Ok(Duration::ZERO);
    }
    let quiet = Duration::from_millis(workspace.clock.now().millis().abs_diff(channel.active.millis()));
    let shortest = match channel.stage {
        Stage::Connected if !has_more_to_write(workspace, channel)? && !reclaim::awaits_copies(channel) => ACTIVE_PAUSE,
        _ => HANDSHAKE_PAUSE,
    };
    Ok((quiet / QUIET_TIME_DIVISOR).clamp(shortest, IDLE_PAUSE))
}

/// Runs one round for a person. Returns whether a further one would get on.
fn sync_one(workspace: &Workspace, partner: &Subject, recalls: &[AddressedRecall], is_first: bool) -> Result<bool> {
    let turn = channel::turn_of(workspace, partner);
    let mut next_poll = turn.lock();
    let Some(mut channel) = Channel::load(workspace, partner)? else {
        return Ok(false);
    };
    let round = Round {
        post: Post::for_call(workspace),
        recalls,
        is_thorough: is_first,
        is_asked: true,
    };
    *next_poll = Some(round.run(&mut channel)?);
    if writers::is_on_trial(workspace, &channel)? {
        return Ok(false);
    }
    Ok(has_more_to_carry(&channel) || (has_more_to_write(workspace, &channel)? && workspace.node.outbox()?.is_empty()))
}

/// One round with a partner. What is left to write then goes in the background.
pub(super) fn sync_briefly(workspace: &Workspace, partner: &Subject) -> Result<()> {
    sync_one(workspace, partner, &by_file::addressed(workspace)?, false).map(drop)
}

/// Rounds with one partner or all, until every letter is written and every piece is moved that can be.
pub(super) fn sync_now(workspace: &Workspace, partner: Option<&Subject>) -> Result<()> {
    require_root(workspace)?;
    let partners = match partner {
        Some(partner) => vec![channel::holder_for(workspace, partner)?],
        None => channel::partners(workspace)?,
    };
    // What one partner has told us may be news for one whose turn is over.
    for is_first_pass in [true, false] {
        let height = workspace.height();
        let recalls = by_file::addressed(workspace)?;
        for partner in &partners {
            let mut is_first = is_first_pass;
            while sync_one(workspace, partner, &recalls, is_first)? {
                is_first = false;
            }
        }
        crate::follow_up(workspace);
        if workspace.height() == height {
            break;
        }
    }
    Ok(())
}
