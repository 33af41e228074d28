//! Light-node state: the trusted header and how it advances, the followed subjects and their stored records.
//!
//! Sans-IO. Peers' responses are verified by [`ledger::light`] before they are stored; no peer is trusted.

mod apply;
pub mod evidence_cache;
mod grants;
mod high_water_mark;
mod offers;
mod refusals;
mod restored;

pub use high_water_mark::HighWaterMark;
pub use offers::store_offers;
pub use refusals::WeighedNotices;
pub use restored::RestoredChain;

use crate::chain::Chain;
use crate::error::{Halt, NodeError, Result};
use crate::membership::BadInvitation;
use crate::store::{RecordPosition, Store};
use crate::types::{Head, Outcome};
use ledger::history::Frontier;
use ledger::light::Certified;
use ledger::light::page::{Follower, HeadersRequest, HeadersResponse, Known, PageRequest, SUBJECTS};
use ledger::{Fork, Genesis, Hash, Header, LightError, Party, PublicKey, Record, Subject, Time, Trusted, ValidatorSet};
use refusals::Refusals;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use systems::{HasSubjectType, RuleSet, State, SubjectType, brought};

/// A followed subject with no update for this long is requested again, in milliseconds, so that another peer can supply
/// what one withheld.
const REFRESH_INTERVAL_MILLIS: i64 = 6 * 3_600_000;
/// Maximum such subjects per request.
const MAX_REFRESH_SUBJECTS: u32 = 32;
/// Maximum bytes of records held in memory for subjects whose download is incomplete.
const MAX_STAGED_BYTES: usize = 64 << 20;
/// Maximum subjects followed through links; as many again are allowed for marketplace offers.
const MAX_FOLLOWED: u64 = 100_000;
/// Maximum subjects queued only because a peer hinted at them.
const MAX_HINTED: usize = 4_096;
/// Maximum hinted subjects that wait for their partner or order.
const MAX_UNDECIDED: usize = 100_000;

/// Records of a subject that spans several responses; none is trusted until the last has arrived.
///
/// Only the peer that started may finish, so that its omissions cannot make other peers look Byzantine.
struct StagedRecords {
    from: PublicKey,
    frontier: Frontier,
    records: Vec<(Record, RecordPosition)>,
    /// Headers that were trusted when the records arrived and may since have been pruned.
    heads: Vec<Header>,
}

/// The result of applying a response.
#[derive(Debug, Default)]
pub struct AppliedPage {
    /// The outcomes of our own records.
    pub outcomes: Vec<(Hash, Outcome)>,
    /// Whether anything changed.
    pub changed: bool,
}

/// The light node's state.
pub struct LightClient {
    trusted: Trusted,
    high_water_mark: HighWaterMark,
    fork: Option<Fork>,
    staged: BTreeMap<Subject, StagedRecords>,
    /// Followed subjects to request next.
    wanted: BTreeSet<Subject>,
    /// Subjects that a peer reported as changed and that are not followed: fetched once, and followed if they concern
    /// us.
    hinted: BTreeSet<Subject>,
    /// Hinted subjects that were not stored, by the partner or order that may yet show that they concern us.
    undecided: BTreeMap<Subject, BTreeSet<Subject>>,
    /// The number of subjects in `undecided`.
    undecided_count: usize,
    /// Our party; records that name it concern us.
    party: Option<Party>,
    step: u64,
    refusals: Refusals,
    /// For each pending record whose deadline has passed, the trusted height at which that was first seen.
    overdue_since: BTreeMap<Hash, u64>,
}

impl LightClient {
    /// Creates a light node's ledger.
    ///
    /// # Errors
    /// If a ledger exists already or the write fails.
    pub fn create(folder: &Path, trusted: &Trusted) -> Result<()> {
        let store = Store::open(folder)?;
        if store.genesis()?.is_some() {
            return Err(NodeError::LedgerExists(folder.to_path_buf()));
        }
        store.begin()?;
        store.set_meta("genesis", &trusted.genesis().to_bytes())?;
        store.save_trusted(trusted)?;
        // Earlier blocks matter only through the subjects we will follow.
        store.save_scanned_height(trusted.height())?;
        // Offers are relevant to all nodes, however old they are.
        store.save_offers_listed(0)?;
        save_checkpoint_validators(&store, trusted.genesis(), trusted)?;
        store.commit()
    }

    /// Loads a ledger's light-node state; `None` for a full node.
    pub fn open(chain: &Chain, folder: &Path) -> Result<Option<Self>> {
        let Some(trusted) = chain.store.trusted_state()? else {
            return Ok(None);
        };
        chain.store.retry_too_new()?;
        let mut wanted = BTreeSet::new();
        for subject in chain.store.marked_withheld()? {
            if chain.store.withheld_mark(&subject)?.is_none_or(|mark| !mark.settled) {
                wanted.insert(subject);
            }
        }
        Ok(Some(Self {
            high_water_mark: HighWaterMark::open(folder)?,
            fork: chain.store.fork()?,
            staged: BTreeMap::new(),
            wanted,
            refusals: Refusals::default(),
            overdue_since: BTreeMap::new(),
            hinted: BTreeSet::new(),
            undecided: BTreeMap::new(),
            undecided_count: 0,
            party: None,
            step: chain.store.response_sequence()?,
            trusted,
        }))
    }

    /// The trusted state.
    pub const fn trusted(&self) -> &Trusted {
        &self.trusted
    }

    /// Why this node is halted, if it is.
    pub fn halt_reason(&self) -> Option<Halt> {
        if self.fork.is_some() {
            return Some(Halt::Fork);
        }
        let unknown = |header: &Header| RuleSet::from_hash(&header.rules).is_none();
        if self.trusted.header().is_some_and(unknown) {
            return Some(Halt::UpdateRequired);
        }
        // The lost blocks must be fetched again first.
        self.high_water_mark
            .is_above(&self.trusted)
            .then_some(Halt::RestoredBackup)
    }

    /// The sequence number of the latest response that contained records.
    pub const fn response_sequence(&self) -> u64 {
        self.step
    }

    /// A request for headers after the trusted one.
    pub fn headers_request(&self) -> HeadersRequest {
        HeadersRequest {
            from: self.trusted.height(),
            known: self.trusted.header().map(ledger::Header::id),
        }
    }

    /// Advances trust through a peer's response as far as it verifies. Returns true if the trusted height changed.
    ///
    /// # Errors
    /// Outer error: storage. Inner error: the first failed check; the steps before it are stored.
    pub fn advance(
        &mut self,
        chain: &mut Chain,
        now: Time,
        response: &HeadersResponse,
    ) -> Result<Result<bool, LightError>> {
        if let Some(fork) = &self.fork {
            return Ok(Err(LightError::Fork(Box::new(fork.clone()))));
        }
        let before = self.trusted.height();
        let (next, failed) = self.verify_steps(now, response);
        if let Some(LightError::Fork(fork)) = &failed {
            chain.store.save_fork(fork)?;
            self.fork = Some(fork.as_ref().clone());
            return Ok(Err(LightError::Fork(fork.clone())));
        }
        if let Some(last) = next.last() {
            // Below the high-water mark, either the peer lags or we were restored from a backup; wait for a peer that
            // is further ahead.
            if self.high_water_mark.allows(last) {
                self.save_trusted(chain, &next)?;
            }
        }
        Ok(failed.map_or(Ok(self.trusted.height() != before), Err))
    }

    /// Verifies the response step by step; returns the valid steps and the first error.
    fn verify_steps(&self, now: Time, response: &HeadersResponse) -> (Vec<Trusted>, Option<LightError>) {
        let party = self.party.as_ref();
        let mut steps: Vec<Trusted> = Vec::new();
        if let Some(Err(error)) = response.rival.as_ref().map(|rival| self.trusted.refuse(rival)) {
            return (steps, Some(error));
        }
        for change in &response.changes {
            match steps.last().unwrap_or(&self.trusted).change_as(party, change, now) {
                Ok(next) => steps.push(next),
                Err(error) => return (steps, Some(error)),
            }
        }
        if let Some(Certified { commit, header }) = &response.head {
            match steps
                .last()
                .unwrap_or(&self.trusted)
                .advance_as(party, header, commit, now)
            {
                Ok(next) => steps.push(next),
                Err(error) => return (steps, Some(error)),
            }
        }
        (steps, None)
    }

    /// Whether the response verifies at its own timestamp, in which case it is honest and our clock is behind.
    pub fn is_valid_at_own_time(&self, response: &HeadersResponse) -> bool {
        let last = response.changes.last().map(|change| &change.header);
        let newest = response.head.as_ref().map(|head| &head.header).or(last);
        newest.is_some_and(|newest| self.verify_steps(newest.time, response).1.is_none())
    }

    fn save_trusted(&mut self, chain: &mut Chain, steps: &[Trusted]) -> Result<()> {
        let Some(newest) = steps.last() else { return Ok(()) };
        chain.store.begin()?;
        let saved = steps.iter().try_for_each(|step| chain.store.save_trusted(step));
        if saved.is_err() {
            chain.store.roll_back()?;
            return saved;
        }
        chain.store.commit()?;
        self.high_water_mark.raise(newest)?;
        self.trusted = newest.clone();
        let head = newest.header().map(|header| Head {
            height: header.height,
            block: header.id(),
            time: header.time,
        });
        chain.set_head(head, newest.validators().clone())
    }

    /// Trusts a new checkpoint that the user supplies after the trusting period has expired.
    ///
    /// # Errors
    /// On storage errors, or if it is of another network or below the high-water mark. After a fork, see
    /// [`crate::reset_after_fork`].
    pub fn trust_checkpoint(&mut self, chain: &mut Chain, trusted: Trusted) -> Result<()> {
        if self.fork.is_some() {
            return Err(NodeError::Halted(Halt::Fork));
        }
        if trusted.network() != self.trusted.network() {
            return Err(BadInvitation::OtherNetwork.into());
        }
        if !self.high_water_mark.allows(&trusted) {
            return Err(BadInvitation::Older.into());
        }
        let genesis = chain.genesis.clone();
        save_checkpoint_validators(&chain.store, &genesis, &trusted)?;
        self.save_trusted(chain, &[trusted])
    }

    /// Follows these subjects and requests them next, even if they were withheld.
    pub fn follow(&mut self, store: &Store, subjects: impl IntoIterator<Item = Subject>) -> Result<()> {
        for subject in subjects {
            store.follow(&subject)?;
            self.refusals.forget(&subject);
            self.wanted.insert(subject);
        }
        Ok(())
    }

    /// Sets our party; records that name it concern us from now on.
    pub const fn set_party(&mut self, party: Party) {
        self.party = Some(party);
    }

    /// The subjects to request from a peer next, with how much of each we have.
    pub fn subjects_to_request(&self, store: &Store, peer: &PublicKey, now: Time) -> Result<Vec<Follower>> {
        let wanted = self.wanted.iter();
        let first = wanted
            .filter(|subject| !self.refusals.has_refused(peer, subject))
            .chain(&self.hinted);
        let mut subjects: Vec<Subject> = first.take(SUBJECTS).cloned().collect();
        let remaining = u32::try_from(SUBJECTS - subjects.len()).unwrap_or(0);
        let never = store.followed_before(Time::MIN.plus_millis(1), remaining)?;
        let due = store.followed_before(
            now.plus_millis(-REFRESH_INTERVAL_MILLIS),
            MAX_REFRESH_SUBJECTS.min(remaining),
        )?;
        subjects.extend(never.into_iter().chain(due));
        subjects.sort_unstable();
        subjects.dedup();
        subjects.truncate(SUBJECTS);
        let subjects = self.with_outbox_siblings(store, subjects.into_iter().collect())?;
        let followers = subjects.into_iter();
        followers.map(|subject| self.follower(store, peer, subject)).collect()
    }

    /// Adds the other subjects of pending records that write one of these. A record leaves the outbox with the first
    /// subject that shows it, and until the others arrived the user would see them as if it had never been signed.
    fn with_outbox_siblings(&self, store: &Store, mut subjects: BTreeSet<Subject>) -> Result<BTreeSet<Subject>> {
        let mut pending = match subjects.len() {
            1..SUBJECTS => store.pending_records()?,
            _ => Vec::new(),
        };
        let is_shown = |record: &Record, by: &BTreeSet<Subject>| record.subjects().iter().any(|one| by.contains(one));
        while subjects.len() < SUBJECTS
            && let Some(at) = pending.iter().position(|record| is_shown(record, &subjects))
        {
            let mut siblings = self.watched_subjects(store, &pending.remove(at))?;
            siblings.retain(|sibling| !subjects.contains(sibling));
            siblings.truncate(SUBJECTS - subjects.len());
            subjects.extend(siblings);
        }
        Ok(subjects)
    }

    fn follower(&self, store: &Store, peer: &PublicKey, subject: Subject) -> Result<Follower> {
        let staged = self.staged.get(&subject).filter(|staged| staged.from == *peer);
        let frontier = match staged {
            Some(staged) => staged.frontier.clone(),
            None => store.subject(&subject)?.map(|row| row.frontier).unwrap_or_default(),
        };
        Ok(Follower { frontier, subject })
    }

    /// Queues a peer's unverified hints: followed subjects are requested, others fetched once. Returns false if the
    /// queue is full and the hints must be requested again later.
    pub fn add_hints(&mut self, store: &Store, peer: &PublicKey, touched: &[Subject]) -> Result<bool> {
        if self.hinted.len() > MAX_HINTED {
            return Ok(false);
        }
        for subject in touched {
            self.refusals.forget_one(peer, subject);
            match store.synced_height(subject)? {
                Some(_) => drop(self.wanted.insert(subject.clone())),
                None if self.is_foreign_credit_file(subject) => {}
                None => drop(self.hinted.insert(subject.clone())),
            }
        }
        Ok(true)
    }

    /// Whether no subject is queued for a request.
    pub fn is_queue_empty(&self) -> bool {
        self.wanted.is_empty() && self.hinted.is_empty()
    }

    /// Whether more subjects may be followed because of these records. The limit guards against other firms only.
    fn has_room(&self, store: &Store, records: &[(Record, RecordPosition)]) -> Result<bool> {
        let is_ours = !records.is_empty() && records.iter().all(|(record, _)| Some(*record.party()) == self.party);
        Ok(is_ours || store.count_foreign_followed(self.party.as_ref())? < MAX_FOLLOWED)
    }

    /// Whether a hinted subject concerns us: it governs the network, or one of its records names us.
    fn is_relevant(&self, subject: &Subject, records: &[(Record, RecordPosition)]) -> bool {
        let party = self.party.as_ref().map(ToString::to_string);
        let named = |party: String| records.iter().any(|(record, _)| record.text().contains(&party));
        subject.as_str().starts_with("alliance:") || party.is_some_and(named)
    }

    /// Whether one of the records names a partner that is linked to us.
    fn names_our_partner(&self, store: &Store, records: &[(Record, RecordPosition)]) -> Result<bool> {
        let reads = records.iter().flat_map(|(record, _)| record.reads());
        for partner in reads.filter(|read| read.is_a(SubjectType::Partner)) {
            let linked = store.subject(partner)?.and_then(|row| row.entry.state.linked_party());
            if linked.is_some() && linked == self.party {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Whether a subject is another firm's credit file. It covers all of that firm's trade, so it is followed only on
    /// request.
    fn is_foreign_credit_file(&self, subject: &Subject) -> bool {
        systems::is_sink(subject) && subject.owner() != self.party
    }

    /// Follows the subjects that our pending records write, to learn first whether those are confirmed.
    pub fn watch_outbox(&mut self, store: &Store) -> Result<()> {
        // Follow every subject a record writes; once it is confirmed, any omitted one would be stale.
        let mut subjects = Vec::new();
        for record in store.pending_records()? {
            subjects.extend(self.watched_subjects(store, &record)?);
            if subjects.len() >= SUBJECTS {
                break;
            }
        }
        self.follow(store, subjects.into_iter().take(SUBJECTS))
    }

    /// The subjects of a pending record that are worth asking for.
    fn watched_subjects(&self, store: &Store, record: &Record) -> Result<Vec<Subject>> {
        let mut subjects = Vec::new();
        for subject in record.subjects().iter().filter(|one| !self.is_foreign_credit_file(one)) {
            // A subject that the record creates is withheld until then. For the others a hint says when to ask again.
            let may_appear =
                subject.owner() == Some(*record.party()) && !brought::has_expired(record, self.trusted.time());
            if may_appear || store.withheld_mark(subject)?.is_none() {
                subjects.push(subject.clone());
            }
        }
        Ok(subjects)
    }
}

/// The subjects that every light node follows: governance, the validators and our own party.
#[must_use]
pub fn core_subjects(party: Option<&Party>, set: &ValidatorSet) -> Vec<Subject> {
    let mut subjects = vec![Subject::validators()];
    for validator in set.validators() {
        subjects.push(Subject::validator(&validator.key));
        subjects.push(Subject::party(&validator.party));
    }
    if let Some(party) = party {
        subjects.extend([Subject::party(party), Subject::member(party)]);
    }
    subjects
}

/// Builds the page request for these subjects.
pub fn page_request(followers: &[Follower]) -> PageRequest {
    let known = followers.iter().map(|follower| Known {
        have: follower.frontier.count(),
        subject: follower.subject.clone(),
    });
    PageRequest {
        subjects: known.collect(),
        ..PageRequest::default()
    }
}

/// The party of a membership subject.
fn member_party(subject: &Subject) -> Option<Party> {
    let key = subject.as_str().strip_prefix("alliance:member/")?;
    format!("did:key:{key}").parse().ok()
}

/// Stores a checkpoint's validator set as in force from the checkpoint's height.
fn save_checkpoint_validators(store: &Store, genesis: &Genesis, trusted: &Trusted) -> Result<()> {
    let height = trusted.height();
    if height == 0 || store.validators_at(height)?.as_ref().unwrap_or(genesis.validators()) == trusted.validators() {
        return Ok(());
    }
    store.save_validators(height, trusted.validators())
}

pub fn read_state(subject: &Subject, bytes: &[u8]) -> Result<State> {
    State::parse(bytes).map_err(|_| {
        NodeError::Unknown(format!(
            "{subject}: its state is of a form that is newer than this program"
        ))
    })
}
