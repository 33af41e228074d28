//! One round of light-node sync with a peer: newer headers first, then changes to the followed subjects.
//!
//! Sans-IO, with no sockets, threads or clock: it returns requests and is fed responses. The simulation drives the same
//! code.

use super::listing::Listings;
use super::offer_progress::OfferProgress;
use super::quorum_height::quorum_height;
use crate::error::Result;
use crate::light::{WeighedNotices, page_request};
use crate::reading::{ReadingNotices, Standing};
use crate::runtime::driver::Driver;
use crate::runtime::node::Node;
use ledger::light::page::{
    Follower, HeadersRequest, HeadersResponse, Hints, KEYS, Page, PageError, PageRequest, TOUCHED, verify,
};
use ledger::{LightError, Party, PublicKey, Subject, Trusted};
use rand::SeedableRng;
use rand::rngs::StdRng;
use std::collections::{BTreeMap, BTreeSet};

/// Penalty for a provably false response, which no honest node sends; enough to drop the peer at once.
const FALSE_RESPONSE_PENALTY: u32 = 1_000;
/// Penalty for an unparsable response.
pub const UNREADABLE_PENALTY: u32 = 20;
/// Maximum pages per round; the rest follow in the next. They exceed the longest history that is stored, which must
/// come from a single peer.
const MAX_PAGES_PER_ROUND: usize = 512;
/// With up to this many followed subjects, every new block is scanned for writes to any of them.
const MAX_ALWAYS_WATCHED: u64 = 64;
/// With more, that scan runs at this interval, in milliseconds, because the request lists all their keys. It resumes
/// where the last one ended.
const FULL_SCAN_INTERVAL_MILLIS: u64 = 60_000;
/// While records wait, each peer is asked about them at this interval, in milliseconds, even without a new block: a
/// refusal makes none.
const OUTBOX_INTERVAL_MILLIS: u64 = 2_000;

/// Access to the driver, either directly or through a node's threads.
pub trait DriverAccess {
    /// Runs a closure on the driver.
    ///
    /// # Errors
    /// The closure's error, or if the node has stopped.
    fn with_driver<T: Send + 'static>(
        &mut self,
        task: impl FnOnce(&mut Driver) -> Result<T> + Send + 'static,
    ) -> Result<T>;
}

impl DriverAccess for Driver {
    fn with_driver<T: Send + 'static>(
        &mut self,
        task: impl FnOnce(&mut Driver) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        task(self)
    }
}

impl DriverAccess for &Node {
    fn with_driver<T: Send + 'static>(
        &mut self,
        task: impl FnOnce(&mut Driver) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        Node::with_driver(self, task)
    }
}

/// A light node's request to a peer.
#[derive(Clone, Debug)]
pub enum SyncRequest {
    /// Requests newer headers.
    Headers(HeadersRequest),
    /// Requests changes to followed subjects.
    Page(PageRequest),
}

impl SyncRequest {
    /// Encodes the request.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        // Serialising a request cannot fail.
        match self {
            Self::Headers(request) => serde_json::to_vec(request),
            Self::Page(request) => serde_json::to_vec(request),
        }
        .unwrap_or_default()
    }
}

/// The result of handling a response.
#[derive(Clone, Debug, Default)]
pub struct SyncStep {
    /// The next request to the same peer; `None` ends the round.
    pub next: Option<SyncRequest>,
    /// The peer's misbehaviour, if any: code and penalty points.
    pub blame: Option<(&'static str, u32)>,
}

impl SyncStep {
    const fn request(question: SyncRequest) -> Self {
        Self {
            next: Some(question),
            blame: None,
        }
    }

    const fn penalise(code: &'static str, points: u32) -> Self {
        Self {
            next: None,
            blame: Some((code, points)),
        }
    }
}

/// An outstanding page request.
struct PendingPage {
    request: PageRequest,
    trusted: Trusted,
    followers: Vec<Follower>,
    /// Whether blocks are scanned for all followed subjects, not only for records that name us.
    full_scan: bool,
    /// Whether only marketplace offers were left to request.
    offers_only: bool,
    round: usize,
}

enum SyncStage {
    /// `from`: the height above which headers were requested.
    Headers {
        further: bool,
        from: u64,
    },
    Page(Box<PendingPage>),
}

/// The round in progress.
struct ActiveRound {
    peer: PublicKey,
    /// Whether our outbox is non-empty.
    waiting: bool,
    stage: SyncStage,
}

/// The sync state machine of a light node, with its per-peer progress.
pub struct SyncRound {
    /// The node keys of the known validators, by vote key.
    validators: BTreeMap<PublicKey, PublicKey>,
    /// Our party; records that name it concern us.
    party: Option<Party>,
    /// The height to which each peer has scanned for records that name us. Tracked per peer, since any may withhold.
    scanned: BTreeMap<PublicKey, u64>,
    /// The height to which each peer has scanned for all followed subjects; never above `scanned`.
    fully_scanned: BTreeMap<PublicKey, u64>,
    /// Each peer's cursor within a block too large for one response: start height, scan mode and last subject.
    cursors: BTreeMap<PublicKey, (u64, bool, Subject)>,
    /// When each peer last completed a scan for all followed subjects.
    last_full_scan: BTreeMap<PublicKey, u64>,
    /// When each peer was last asked about the outbox.
    last_outbox_request: BTreeMap<PublicKey, u64>,
    /// Peers that were already asked for the governance subjects.
    governance_requested: BTreeSet<PublicKey>,
    /// Each peer's progress in listing marketplace offers.
    offer_progress: OfferProgress,
    /// Each peer's progress in naming all our subjects.
    listings: Listings,
    /// Whether a part of that list was requested in this round; one is enough, so that a peer cannot prolong it.
    has_listed: bool,
    /// The head height of the last page, and our trusted height when it was requested.
    pub heads: Option<(u64, u64)>,
    active: Option<ActiveRound>,
}

impl SyncRound {
    /// Creates the state for a party, given the validators' node keys by vote key.
    #[must_use]
    pub const fn new(party: Option<Party>, validators: BTreeMap<PublicKey, PublicKey>) -> Self {
        Self {
            validators,
            party,
            scanned: BTreeMap::new(),
            fully_scanned: BTreeMap::new(),
            cursors: BTreeMap::new(),
            last_full_scan: BTreeMap::new(),
            last_outbox_request: BTreeMap::new(),
            governance_requested: BTreeSet::new(),
            offer_progress: OfferProgress::new(),
            listings: Listings::new(),
            has_listed: false,
            heads: None,
            active: None,
        }
    }

    /// Replaces the validators after the set has changed.
    pub fn set_validators(&mut self, validators: BTreeMap<PublicKey, PublicKey>) {
        self.validators = validators;
    }

    /// Starts a round with a peer, abandoning any in progress. `waiting`: the outbox is not empty.
    ///
    /// # Errors
    /// On storage errors, or on a full node.
    pub fn begin(&mut self, access: &mut impl DriverAccess, peer: PublicKey, waiting: bool) -> Result<SyncRequest> {
        self.active = None;
        self.has_listed = false;
        self.request_headers(access, peer, waiting, false)
    }

    /// Handles the peer's response. `millis` is monotonic time.
    pub fn on_response(&mut self, access: &mut impl DriverAccess, millis: u64, body: &[u8]) -> Result<SyncStep> {
        let Some(ActiveRound { peer, waiting, stage }) = self.active.take() else {
            return Ok(SyncStep::default());
        };
        match stage {
            SyncStage::Headers { further, from } => {
                self.on_headers(access, millis, (peer, waiting, further, from), body)
            }
            SyncStage::Page(pending) => self.on_page(access, millis, peer, *pending, body),
        }
    }

    fn request_headers(
        &mut self,
        access: &mut impl DriverAccess,
        peer: PublicKey,
        waiting: bool,
        further: bool,
    ) -> Result<SyncRequest> {
        let request = access.with_driver(Driver::headers_request)?;
        let from = request.from;
        let stage = SyncStage::Headers { further, from };
        self.active = Some(ActiveRound { peer, waiting, stage });
        Ok(SyncRequest::Headers(request))
    }

    /// Applies a peer's headers, then requests more headers or the first page.
    fn on_headers(
        &mut self,
        access: &mut impl DriverAccess,
        millis: u64,
        (peer, waiting, further, from): (PublicKey, bool, bool, u64),
        body: &[u8],
    ) -> Result<SyncStep> {
        let Ok(response) = serde_json::from_slice::<HeadersResponse>(body) else {
            return Ok(SyncStep::penalise("light.unreadable", UNREADABLE_PENALTY));
        };
        let more = !response.changes.is_empty() && response.head.is_none();
        match access.with_driver(move |driver| driver.apply_headers(&response))? {
            Ok(true) if more => {
                let question = self.request_headers(access, peer, waiting, true)?;
                Ok(SyncStep::request(question))
            }
            Ok(advanced) => {
                let last = self.last_outbox_request.entry(peer).or_insert(millis);
                let outbox = waiting && (further || advanced || millis >= *last + OUTBOX_INTERVAL_MILLIS);
                if outbox {
                    *last = millis;
                }
                self.request_page(access, millis, peer, outbox, 0)
            }
            // A peer with nothing newer sends no head. An old head is harmless, but was not requested.
            Err(LightError::NotAbove { offered, .. }) if offered < from => Ok(SyncStep::penalise("light.old-head", 0)),
            Err(error) => Ok(misbehaviour_code(&error).map_or_else(SyncStep::default, |code| {
                SyncStep::penalise(code, FALSE_RESPONSE_PENALTY)
            })),
        }
    }

    fn request_page(
        &mut self,
        access: &mut impl DriverAccess,
        millis: u64,
        peer: PublicKey,
        outbox: bool,
        round: usize,
    ) -> Result<SyncStep> {
        if round == 0 {
            self.save_scan_progress(access)?;
        }
        let (trusted, mut followers) = access.with_driver(move |driver| driver.subjects_to_request(peer, outbox))?;
        let head = trusted.height();
        let (scan_start, offers) = match round {
            0 => (
                self.scan_start(access, millis, &peer, head)?,
                self.offer_progress.next_request(access, &peer, head)?,
            ),
            _ => (None, None),
        };
        let is_idle = scan_start.is_none() && followers.is_empty();
        let listing = self.listings.cursor(&peer).filter(|_| is_idle && !self.has_listed);
        let last = is_idle && offers.is_none() && listing.is_none();
        if last {
            followers = access.with_driver(move |driver| driver.offers_to_request(&peer))?;
        }
        let mut request = page_request(&followers);
        request.offers = offers;
        if let Some(after) = listing {
            self.has_listed = true;
            request.after = after;
            request.parties.extend(self.party);
        }
        let all = scan_start.is_some_and(|(_, all)| all);
        if let Some((from, _)) = scan_start {
            request.from = Some(from);
            let cut = self.cursors.get(&peer).filter(|(at, of, _)| (*at, *of) == (from, all));
            request.after = cut.map(|(.., last)| last.clone());
            request.parties.extend(self.party);
            request.governing = !self.governance_requested.contains(&peer);
            if all {
                request.keys = access.with_driver(|driver| driver.watched_keys(KEYS))?;
            }
        }
        if head == 0 || (followers.is_empty() && !outbox && !wants_hints(&request)) {
            return Ok(SyncStep::default());
        }
        let pending = PendingPage {
            request: request.clone(),
            trusted,
            followers,
            full_scan: all,
            offers_only: last,
            round,
        };
        let stage = SyncStage::Page(Box::new(pending));
        let waiting = false;
        self.active = Some(ActiveRound { peer, waiting, stage });
        Ok(SyncStep::request(SyncRequest::Page(request)))
    }

    /// The height from which a peer should scan, and whether for all followed subjects; `None` if it has reached
    /// `head`.
    fn scan_start(
        &self,
        access: &mut impl DriverAccess,
        millis: u64,
        peer: &PublicKey,
        head: u64,
    ) -> Result<Option<(u64, bool)>> {
        let (scanned, searched) = match (self.scanned.get(peer), self.fully_scanned.get(peer)) {
            (Some(scanned), Some(searched)) => (*scanned, *searched),
            _ => {
                let stored = access.with_driver(|driver| driver.chain.store.scanned_height())?;
                (stored, stored)
            }
        };
        let watched = self.last_full_scan.get(peer);
        let due = watched.is_none_or(|at| millis.saturating_sub(*at) >= FULL_SCAN_INTERVAL_MILLIS);
        let scanned_to = if due { searched } else { scanned };
        if scanned_to >= head {
            return Ok(None);
        }
        let all = due || access.with_driver(|driver| driver.chain.store.count_followed())?.0 <= MAX_ALWAYS_WATCHED;
        Ok(Some((if all { searched } else { scanned }, all)))
    }

    /// Verifies and stores a page, then requests the next.
    fn on_page(
        &mut self,
        access: &mut impl DriverAccess,
        millis: u64,
        peer: PublicKey,
        pending: PendingPage,
        body: &[u8],
    ) -> Result<SyncStep> {
        let (Ok(mut page), Ok(notices)) = (Page::parse(body), ReadingNotices::parse(body)) else {
            return Ok(SyncStep::penalise("light.unreadable", UNREADABLE_PENALTY));
        };
        let notices = notices.and_then(|notices| self.weigh(&peer, &pending, &page, notices));
        let standing = notices.as_ref().map(|weighed| weighed.notices.standing);
        let mut hints = std::mem::take(&mut page.heard);
        let head = page.head.header.height;
        let took = page.subjects.len() + notices.as_ref().map_or(0, |weighed| weighed.notices.withheld.len());
        self.heads = Some((head, pending.trusted.height()));
        if let Err(step) = verify_and_apply(access, peer, &pending, page, notices)? {
            return Ok(step);
        }
        if let Some(request) = &pending.request.offers {
            self.offer_progress
                .on_offers(access, peer, request, std::mem::take(&mut hints.offers), head)?;
        }
        let is_first_scan =
            pending.request.from == Some(0) && pending.request.after.is_none() && !self.scanned.contains_key(&peer);
        self.on_hints(access, millis, peer, &pending, hints, head)?;
        if let Some(standing) = standing {
            self.on_standing(access, peer, standing, is_first_scan)?;
        }
        let round = pending.round + 1;
        // Only one page of offers per round, so that subjects that concern us are synced between them.
        let over = pending.offers_only && !access.with_driver(move |driver| driver.has_partial_subject(&peer))?;
        if over || round >= MAX_PAGES_PER_ROUND || (took == 0 && !wants_hints(&pending.request)) {
            return Ok(SyncStep::default());
        }
        self.request_page(access, millis, peer, false, round)
    }

    /// A page's notices about requested subjects that it does not show, with the peer's weight; none under rule set 1.
    fn weigh(
        &self,
        peer: &PublicKey,
        pending: &PendingPage,
        page: &Page,
        mut notices: ReadingNotices,
    ) -> Option<WeighedNotices> {
        let mut open: BTreeSet<&Subject> = pending.followers.iter().map(|follower| &follower.subject).collect();
        for shown in &page.subjects {
            open.remove(&shown.subject);
        }
        notices.withheld.retain(|withheld| open.remove(&withheld.subject));
        let set = pending.trusted.validators().validators().iter();
        let own = set.filter(|validator| self.validators.get(&validator.key) == Some(peer));
        let weight = own.map(|validator| validator.weight).sum();
        Some(WeighedNotices { notices, weight })
    }

    /// Asks again for what was refused before, if the peer now takes us for more.
    fn on_standing(
        &mut self,
        access: &mut impl DriverAccess,
        peer: PublicKey,
        standing: Standing,
        is_first_scan: bool,
    ) -> Result<()> {
        let stored = match self.listings.listed_rank(&peer) {
            Some(rank) => rank,
            None => access.with_driver(|driver| driver.chain.store.listed_standing())?,
        };
        if self.listings.note_standing(peer, standing, stored, is_first_scan) {
            access.with_driver(move |driver| driver.retry_withheld(&peer))?;
        }
        Ok(())
    }

    /// Queues a peer's hints and records how far it has scanned.
    fn on_hints(
        &mut self,
        access: &mut impl DriverAccess,
        millis: u64,
        peer: PublicKey,
        PendingPage {
            request,
            full_scan: all,
            ..
        }: &PendingPage,
        hints: Hints,
        head: u64,
    ) -> Result<()> {
        let Some(from) = request.from else {
            let part = hints.touched.clone();
            if !request.parties.is_empty() && access.with_driver(move |driver| driver.add_hints(&peer, &part))? {
                self.listings.advance(peer, &hints.touched);
            }
            return Ok(());
        };
        // Governance subjects get a response of their own if the first block has too many subjects.
        let cut = hints.until == from && !request.governing && hints.touched.len() == TOUCHED;
        let last = hints.touched.last().filter(|_| cut).cloned();
        if !access.with_driver(move |driver| driver.add_hints(&peer, &hints.touched))? {
            return Ok(());
        }
        match last {
            Some(last) => drop(self.cursors.insert(peer, (from, *all, last))),
            None => drop(self.cursors.remove(&peer)),
        }
        let until = hints.until.clamp(from, head);
        let scanned = self.scanned.entry(peer).or_insert(until);
        *scanned = until.max(*scanned);
        if *all {
            self.fully_scanned.insert(peer, until);
            // The full scan continues until it reaches the head.
            if until == head {
                self.last_full_scan.insert(peer, millis);
            }
        }
        if request.governing {
            self.governance_requested.insert(peer);
        }
        Ok(())
    }

    /// Persists the height that a quorum of peers has scanned, as the starting point after a restart. It waits until
    /// all hints have been requested, because they are held only in memory.
    fn save_scan_progress(&self, access: &mut impl DriverAccess) -> Result<()> {
        let set = access.with_driver(|driver| Ok(driver.chain.validators().clone()))?;
        let searched = quorum_height(&set, |vote| self.fully_scanned.get(self.validators.get(vote)?).copied());
        let named = quorum_height(&set, |vote| {
            self.offer_progress.listed_height(self.validators.get(vote)?)
        });
        let listed = quorum_height(&set, |vote| self.listings.listed_rank(self.validators.get(vote)?));
        access.with_driver(move |driver| {
            // First, so that a scan that was made for a stranger is never taken for a complete one.
            if let Some(rank) = listed
                && driver.is_queue_empty()?
                && driver.chain.store.listed_standing()? != rank
            {
                driver.chain.store.save_listed_standing(rank)?;
            }
            if let Some(mark) = searched
                && driver.is_queue_empty()?
                && driver.chain.store.scanned_height()? < mark
            {
                driver.chain.store.save_scanned_height(mark)?;
            }
            // Listed offers are already stored on disk.
            match named {
                Some(mark) if driver.chain.store.offers_listed()? < mark => driver.chain.store.save_offers_listed(mark),
                _ => Ok(()),
            }
        })
    }
}

/// Whether a request asks for hints or offers, beyond the followed subjects.
const fn wants_hints(request: &PageRequest) -> bool {
    request.from.is_some() || request.offers.is_some() || !request.parties.is_empty()
}

/// Verifies and stores a page. The inner error is the outcome if it was not stored.
fn verify_and_apply(
    access: &mut impl DriverAccess,
    peer: PublicKey,
    pending: &PendingPage,
    page: Page,
    notices: Option<WeighedNotices>,
) -> Result<Result<(), SyncStep>> {
    let mut trusted = pending.trusted.clone();
    if page.head.header.height > trusted.height() {
        let response = HeadersResponse {
            changes: Vec::new(),
            head: Some(page.head.clone()),
            rival: None,
        };
        if let Err(error) = access.with_driver(move |driver| driver.apply_headers(&response))? {
            // The set may have changed since the headers were fetched; the next round requests it.
            let changed = matches!(error, LightError::WrongSet | LightError::NextSetMissing);
            let misbehaviour = misbehaviour_code(&error).filter(|_| !changed);
            return Ok(Err(misbehaviour.map_or_else(SyncStep::default, |code| {
                SyncStep::penalise(code, FALSE_RESPONSE_PENALTY)
            })));
        }
        trusted = access
            .with_driver(move |driver| driver.subjects_to_request(peer, false))?
            .0;
    }
    if page.head.header.height < trusted.height() {
        return Ok(Err(SyncStep::default())); // the peer lags, which is not misbehaviour
    }
    let mut random = StdRng::from_seed(crate::random()?);
    match verify(&page, &trusted, &pending.followers, &mut random) {
        Ok(taken) => {
            access.with_driver(move |driver| driver.apply_page(&peer, &page, taken, notices))?;
            Ok(Ok(()))
        }
        // Another peer may have advanced our head meanwhile.
        Err(PageError::WrongHead) => Ok(Err(SyncStep::default())),
        Err(error) => Ok(Err(SyncStep::penalise(error.code(), FALSE_RESPONSE_PENALTY))),
    }
}

/// The misbehaviour code for an error that only a Byzantine peer causes; `None` if honest peers may cause it too.
fn misbehaviour_code(error: &LightError) -> Option<&'static str> {
    match error {
        LightError::WrongNetwork => Some("light.wrong-network"),
        LightError::Commit(_) => Some("light.bad-certificate"),
        LightError::WrongSet => Some("light.wrong-set"),
        LightError::WrongNextSet | LightError::NoChange => Some("light.wrong-next-set"),
        LightError::TimeNotLater => Some("light.time"),
        LightError::NextSetMissing => Some("light.next-set-missing"),
        // The peer lags, our clock is behind, or the fault is the validators' rather than the peer's.
        LightError::NotAbove { .. } | LightError::FromFuture | LightError::TrustExpired | LightError::Fork(_) => None,
    }
}
