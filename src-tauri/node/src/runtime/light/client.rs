//! The light-node methods of [`Node`] and [`Driver`]: following subjects, building requests and applying responses.

use crate::chain::Chain;
use crate::error::{Halt, NodeError, Result};
use crate::light::{LightClient, RestoredChain, WeighedNotices};
use crate::runtime::driver::{Driver, Mode};
use crate::runtime::node::Node;
use ledger::light::page::{Follower, HeadersRequest, HeadersResponse, Page, VerifiedSubject};
use ledger::{Fork, Hash, LightError, Party, PublicKey, Record, Subject, Time, Trusted};

/// A light node's status, for display.
#[derive(Clone, Debug)]
pub struct LightStatus {
    /// The number of followed subjects, excluding marketplace offers.
    pub subjects: u64,
    /// How many of those have been neither fetched nor withheld yet.
    pub waiting: u64,
    /// The end of the trusting period.
    pub trusted_until: Time,
    /// The fork that halted the node, if any.
    pub fork: Option<Fork>,
}

impl Node {
    /// Whether this node stores only the records of followed subjects, not full blocks.
    ///
    /// # Errors
    /// If the ledger cannot be opened.
    pub fn is_light(&self) -> Result<bool> {
        self.read(|store| Ok(store.light))
    }

    /// The light node's status; `None` on a full node.
    pub fn light_status(&self) -> Result<Option<LightStatus>> {
        self.read(|store| {
            let Some(trusted) = store.trusted_state()? else {
                return Ok(None);
            };
            let (subjects, waiting) = store.count_followed()?;
            Ok(Some(LightStatus {
                subjects,
                waiting: waiting.saturating_sub(store.count_never_served()?),
                trusted_until: trusted.good_until(),
                fork: store.fork()?,
            }))
        })
    }

    /// Starts following subjects; their states arrive with a later response.
    ///
    /// # Errors
    /// On storage errors, on a full node, or if the node has stopped.
    pub fn follow(&self, subjects: Vec<Subject>) -> Result<()> {
        self.with_driver(move |driver| driver.follow(subjects))
    }

    /// The followed subjects of a type (such as `product`) that concern our firm, excluding marketplace offers, most
    /// recently changed first. Empty on a full node.
    pub fn relevant_subjects(&self, subject_type: &str, limit: u32) -> Result<Vec<Subject>> {
        self.read(|store| store.watched_subjects_of_type(subject_type, limit))
    }

    /// The height up to which a followed subject is synced; 0 before the first response, `None` if it is not followed.
    pub fn synced_height(&self, subject: &Subject) -> Result<Option<u64>> {
        self.read(|store| store.synced_height(subject))
    }

    /// Whether a subject was still served after this time; `None` if no peer has answered about it since. A full node
    /// has everything.
    pub fn was_served_after(&self, subject: &Subject, time: Time) -> Result<Option<bool>> {
        self.read(|store| {
            let is_known = !store.light || store.last_answered(subject)? > Some(time);
            Ok(is_known.then_some(store.withheld_mark(subject)?.is_none()))
        })
    }

    /// The records that we hold of the blocks that a restored chain lacks, in their order.
    pub fn lost_records(&self, chain: &RestoredChain) -> Result<Vec<Record>> {
        self.read(|store| chain.lost_records(store))
    }

    /// Trusts a new checkpoint supplied by the user.
    ///
    /// # Errors
    /// If it is of another network or below the high-water mark, or on storage errors.
    pub fn trust_checkpoint(&self, trusted: Trusted) -> Result<()> {
        self.with_driver(move |driver| {
            let (light, chain) = light_and_chain(driver)?;
            light.trust_checkpoint(chain, trusted)?;
            driver.halt = light.halt_reason();
            Ok(())
        })
    }

    /// Sets our party; records that name it concern us from now on.
    pub(crate) fn set_party(&self, party: Party) -> Result<()> {
        self.with_driver(move |driver| {
            driver.set_party(party);
            Ok(())
        })
    }
}

/// The sans-IO light-node interface, used by the driver's owner.
impl Driver {
    /// Creates a light node's ledger in an empty folder, starting from `trusted`.
    ///
    /// # Errors
    /// If a ledger exists already or the write fails.
    pub fn create_light(folder: &std::path::Path, trusted: &Trusted) -> Result<()> {
        LightClient::create(folder, trusted)
    }

    /// A light node's trusted state; `None` on a full node.
    #[must_use]
    pub fn trusted(&self) -> Option<&Trusted> {
        self.light().map(LightClient::trusted)
    }

    /// The followed subjects, each with the height it is synced to; 0 before the first response.
    pub fn followed_subjects(&self) -> Result<Vec<(Subject, u64)>> {
        let store = &self.chain.store;
        let all = store.followed_subjects()?.into_iter().map(|subject| {
            let seen = store.synced_height(&subject)?.unwrap_or(0);
            Ok((subject, seen))
        });
        all.collect()
    }

    /// The height, block index and RecordId of each stored record of a subject, in order.
    pub fn record_positions(&self, subject: &Subject) -> Result<Vec<(u64, u32, Hash)>> {
        let store = &self.chain.store;
        let Some(row) = store.subject(subject)? else {
            return Ok(Vec::new());
        };
        let stored = store.stored_records(&store.record_numbers(row.number, 0, u32::MAX)?)?;
        let places = stored.into_iter();
        Ok(places
            .map(|stored| (stored.height, stored.index, stored.record.id()))
            .collect())
    }

    /// Our records that are not known to be confirmed.
    pub fn outbox(&self) -> Result<Vec<Record>> {
        self.chain.store.pending_records()
    }

    /// Starts following subjects.
    ///
    /// # Errors
    /// On storage errors, or on a full node.
    pub fn follow(&mut self, subjects: Vec<Subject>) -> Result<()> {
        let (light, chain) = light_and_chain(self)?;
        light.follow(&chain.store, subjects)
    }

    /// The concatenated hex of the 4-byte index key prefixes of up to `limit` subjects that concern us. Further
    /// subjects are updated only by the periodic refresh.
    pub(crate) fn watched_keys(&self, limit: usize) -> Result<String> {
        let watched = self
            .chain
            .store
            .watched_subjects(u32::try_from(limit).unwrap_or(u32::MAX))?;
        let keys = watched.iter().map(Subject::index_key);
        let bytes: Vec<u8> = keys.flat_map(|key| key.0.into_iter().take(4)).collect();
        Ok(hex::encode(bytes))
    }

    /// Queues a peer's hints. Returns false if they must be requested again later.
    pub(crate) fn add_hints(&mut self, peer: &PublicKey, touched: &[Subject]) -> Result<bool> {
        let (light, chain) = light_and_chain(self)?;
        light.add_hints(&chain.store, peer, touched)
    }

    /// Asks a peer again about all withheld subjects.
    pub(crate) fn retry_withheld(&mut self, peer: &PublicKey) -> Result<()> {
        let (light, chain) = light_and_chain(self)?;
        light.retry_withheld(&chain.store, peer)
    }

    /// Whether no subject is queued for a request.
    pub(crate) fn is_queue_empty(&mut self) -> Result<bool> {
        Ok(light_and_chain(self)?.0.is_queue_empty())
    }

    /// A request for headers after the trusted one.
    pub(crate) fn headers_request(&mut self) -> Result<HeadersRequest> {
        Ok(light_and_chain(self)?.0.headers_request())
    }

    /// Advances trust through a peer's headers. The inner error is the failed check.
    pub(crate) fn apply_headers(&mut self, response: &HeadersResponse) -> Result<Result<bool, LightError>> {
        let now = self.wall_time();
        let (light, chain) = light_and_chain(self)?;
        let advanced = light.advance(chain, now, response)?;
        self.halt = match &advanced {
            Err(LightError::TrustExpired) => Some(Halt::TrustExpired),
            Err(LightError::FromFuture) if light.is_valid_at_own_time(response) => Some(Halt::ClockBehind),
            _ => light.halt_reason(),
        };
        Ok(advanced)
    }

    /// The trusted state and the subjects to request, with how much of each we have. `outbox`: also request those that
    /// our pending records write.
    pub(crate) fn subjects_to_request(&mut self, peer: PublicKey, outbox: bool) -> Result<(Trusted, Vec<Follower>)> {
        let now = self.wall_time();
        let (light, chain) = light_and_chain(self)?;
        if outbox {
            light.watch_outbox(&chain.store)?;
        }
        Ok((
            light.trusted().clone(),
            light.subjects_to_request(&chain.store, &peer, now)?,
        ))
    }

    /// The marketplace offers to request now.
    pub(crate) fn offers_to_request(&mut self, peer: &PublicKey) -> Result<Vec<Follower>> {
        let (light, chain) = light_and_chain(self)?;
        light.offers_to_request(&chain.store, peer)
    }

    /// Whether a peer has sent only part of a subject's records.
    pub(crate) fn has_partial_subject(&mut self, peer: &PublicKey) -> Result<bool> {
        Ok(light_and_chain(self)?.0.has_partial_subject(peer))
    }

    /// Stores a verified page.
    pub(crate) fn apply_page(
        &mut self,
        peer: &PublicKey,
        page: &Page,
        taken: Vec<VerifiedSubject>,
        notices: Option<WeighedNotices>,
    ) -> Result<()> {
        let now = self.wall_time();
        let (light, chain) = light_and_chain(self)?;
        let applied = light.apply_page(chain, now, peer, page, (taken, notices))?;
        self.settled.extend(applied.outcomes);
        Ok(())
    }
}

/// The driver's light-client state and the chain it writes.
fn light_and_chain(driver: &mut Driver) -> Result<(&mut LightClient, &mut Chain)> {
    match &mut driver.mode {
        Mode::Light(light) => Ok((light, &mut driver.chain)),
        Mode::Solo(_) | Mode::Bft(_) => Err(NodeError::Unknown("this node keeps whole blocks".to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use crate::clock::SystemClock;
    use crate::runtime::driver::{Driver, DriverConfig};
    use ledger::{Anchor, Evidence, Hash, Party, RecordDraft, SecretKey, Subject, Time, Trusted};
    use std::collections::BTreeMap;
    use std::sync::Arc;

    /// A credit file reveals a firm's trading partners, so it is not fetched merely because a peer names it or one of
    /// our records writes to it.
    #[test]
    fn foreign_credit_file_is_fetched_only_on_request() {
        let folder = std::env::temp_dir().join(format!("sealroad-files-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let file = include_bytes!("../../../../../docs/vectors/evidence-sets-good.json");
        let genesis = Evidence::parse(file.trim_ascii_end()).unwrap().genesis;
        Driver::create_light(&folder, &Trusted::from_anchor(&Anchor::of(genesis))).unwrap();
        let mut driver = Driver::open(DriverConfig {
            folder: folder.clone(),
            vote_key: None,
            clock: Arc::new(SystemClock),
            failpoint: None,
            timeouts: consensus::Timeouts::default(),
            follow_only: true,
        })
        .unwrap();
        let keys = [1, 2].map(|firm| SecretKey::from_seed(&[firm; 32]));
        let parties = [&keys[0], &keys[1]].map(|key| Party::of(key.public()));
        let [own, foreign] = parties.map(|party| Subject::owned("credit", &party, "self").unwrap());
        driver.set_party(parties[0]);
        let mut subjects = vec![own.clone(), foreign.clone()];
        subjects.sort();
        let draft = RecordDraft {
            network: Hash::of(b""),
            kind: "test.sample.1".parse().unwrap(),
            party: parties[0],
            subjects: subjects.clone(),
            reads: Vec::new(),
            seen: BTreeMap::new(),
            refers: Vec::new(),
            claimed: Time::MIN,
            until: Time::MIN.plus_millis(1_000),
            nonce: [0; 16],
            body: serde_json::json!({}),
            commits: Vec::new(),
        };
        driver.chain.store.save_pending(&draft.sign(&keys[0]).unwrap()).unwrap();
        let requested = |driver: &mut Driver| -> Vec<Subject> {
            let (_, followers) = driver.subjects_to_request(keys[1].public(), true).unwrap();
            followers.into_iter().map(|follower| follower.subject).collect()
        };
        assert!(driver.add_hints(&keys[1].public(), &subjects).unwrap());
        assert_eq!(requested(&mut driver), [own]);
        driver.follow(vec![foreign]).unwrap();
        assert_eq!(requested(&mut driver), subjects);
        drop(driver);
        std::fs::remove_dir_all(&folder).unwrap();
    }
}
