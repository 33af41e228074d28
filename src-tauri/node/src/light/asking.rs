//! A light node's questions, and what is made of the answers.

use super::Light;
use crate::chain::Chain;
use crate::driver::{Course, Driver};
use crate::error::{Halt, NodeError};
use crate::node::Node;
use ledger::light::page::{Follower, HeadersAsked, HeadersTold, Page, Taken};
use ledger::{Fork, Hash, LightError, Party, PublicKey, Record, Subject, Time, Trusted};

/// What a screen shows of a light node.
#[derive(Clone, Debug)]
pub struct Following {
    /// How many subjects are followed, beside what is only on offer.
    pub subjects: u64,
    /// How many of those wait for their first answer.
    pub waiting: u64,
    /// Until when the node may go on from what it trusts: the end of the trusting period.
    pub good_until: Time,
    /// What stopped it.
    pub fork: Option<Fork>,
}

impl Node {
    /// Whether this node keeps the records of the subjects it follows, and no whole blocks.
    ///
    /// # Errors
    /// The ledger cannot be opened.
    pub fn is_light(&self) -> Result<bool, NodeError> {
        self.read(|store| Ok(store.light))
    }

    /// What a light node follows and trusts; none where whole blocks are kept.
    ///
    /// # Errors
    /// Storage.
    pub fn following(&self) -> Result<Option<Following>, NodeError> {
        self.read(|store| {
            let Some(trusted) = store.trusted()? else {
                return Ok(None);
            };
            let (subjects, waiting) = store.count_followed()?;
            Ok(Some(Following {
                subjects,
                waiting,
                good_until: trusted.good_until(),
                fork: store.fork()?,
            }))
        })
    }

    /// Follows subjects from now on. What they are comes with one of the next answers.
    ///
    /// # Errors
    /// Storage; the node keeps whole blocks, or was stopped.
    pub fn follow(&self, subjects: Vec<Subject>) -> Result<(), NodeError> {
        self.ask(move |driver| driver.follow(subjects))
    }

    /// What a light node follows of a type (`product`) because it concerns its firm, and not because it is on offer; what changed last comes
    /// first. Nothing where whole blocks are kept.
    ///
    /// # Errors
    /// Storage.
    pub fn concerning(&self, of: &str, most: u32) -> Result<Vec<Subject>, NodeError> {
        self.read(|store| store.concerning(of, most))
    }

    /// The height up to which all is here of a subject that a light node follows; 0 before the first answer, none where it is not followed.
    ///
    /// # Errors
    /// Storage.
    pub fn seen(&self, subject: &Subject) -> Result<Option<u64>, NodeError> {
        self.read(|store| store.seen(subject))
    }

    /// A person gives a new checkpoint: it is trusted from now on.
    ///
    /// # Errors
    /// It is of another network or below what was seen here; storage.
    pub fn pin(&self, trusted: Trusted) -> Result<(), NodeError> {
        self.ask(move |driver| {
            let (light, chain) = part(driver)?;
            light.pin(chain, trusted)?;
            driver.halt = light.halt();
            Ok(())
        })
    }

    /// Records that name this party concern us from now on.
    pub(crate) fn concern(&self, party: Party) -> Result<(), NodeError> {
        self.ask(move |driver| {
            driver.concern(party);
            Ok(())
        })
    }
}

/// A light node, stepped: it is asked and told by whoever has its driver.
impl Driver {
    /// Founds the ledger of a light node in an empty folder: it goes on from what is trusted.
    ///
    /// # Errors
    /// There is one already, or it cannot be written.
    pub fn found_light(folder: &std::path::Path, trusted: &Trusted) -> Result<(), NodeError> {
        Light::found(folder, trusted)
    }

    /// What a light node trusts; none where whole blocks are kept.
    #[must_use]
    pub fn trusted(&self) -> Option<&Trusted> {
        self.light().map(Light::trusted)
    }

    /// What is followed, and up to which height each is complete; 0 before the first answer.
    ///
    /// # Errors
    /// Storage.
    pub fn followed(&self) -> Result<Vec<(Subject, u64)>, NodeError> {
        let store = &self.chain.store;
        let all = store.followed()?.into_iter().map(|subject| {
            let seen = store.seen(&subject)?.unwrap_or(0);
            Ok((subject, seen))
        });
        all.collect()
    }

    /// Height, place in its block and RecordId of each record of a subject that is kept here, in order.
    ///
    /// # Errors
    /// Storage.
    pub fn places(&self, subject: &Subject) -> Result<Vec<(u64, u32, Hash)>, NodeError> {
        let store = &self.chain.store;
        let Some(row) = store.subject(subject)? else {
            return Ok(Vec::new());
        };
        let stored = store.stored_each(&store.touches(row.number, 0, u32::MAX)?)?;
        let places = stored.into_iter();
        Ok(places
            .map(|stored| (stored.height, stored.index, stored.record.id()))
            .collect())
    }

    /// Records of our own that are not known to be confirmed.
    ///
    /// # Errors
    /// Storage.
    pub fn outbox(&self) -> Result<Vec<Record>, NodeError> {
        self.chain.store.pending()
    }

    /// Follows subjects from now on.
    ///
    /// # Errors
    /// Storage; whole blocks are kept here.
    pub fn follow(&mut self, subjects: Vec<Subject>) -> Result<(), NodeError> {
        let (light, chain) = part(self)?;
        light.want(&chain.store, subjects)
    }

    /// The first four bytes of the index keys of what concerns us, in hexadecimal, joined; at most so many. Whoever follows more hears
    /// of the others when they are asked for again.
    pub(super) fn watched_keys(&self, most: usize) -> Result<String, NodeError> {
        let watched = self.chain.store.watched(u32::try_from(most).unwrap_or(u32::MAX))?;
        let keys = watched.iter().map(Subject::index_key);
        let bytes: Vec<u8> = keys.flat_map(|key| key.0.into_iter().take(4)).collect();
        Ok(hex::encode(bytes))
    }

    /// What a peer says may concern us. False where it is to be heard again later.
    pub(super) fn hear(&mut self, touched: &[Subject]) -> Result<bool, NodeError> {
        let (light, chain) = part(self)?;
        light.hear(&chain.store, touched)
    }

    /// Whether nothing that was named waits to be asked for.
    pub(super) fn has_asked(&mut self) -> Result<bool, NodeError> {
        Ok(part(self)?.0.has_asked())
    }

    /// Where we stand, as a question.
    pub(super) fn headers_asked(&mut self) -> Result<HeadersAsked, NodeError> {
        Ok(part(self)?.0.question())
    }

    /// Goes on by what a peer told. Inner: why not.
    pub(super) fn headers_told(&mut self, told: &HeadersTold) -> Result<Result<bool, LightError>, NodeError> {
        let now = self.time();
        let (light, chain) = part(self)?;
        let gone = light.advance(chain, now, told)?;
        self.halt = match &gone {
            Err(LightError::TrustExpired) => Some(Halt::TrustExpired),
            Err(LightError::FromFuture) if light.holds_later(told) => Some(Halt::ClockBehind),
            _ => light.halt(),
        };
        Ok(gone)
    }

    /// What is to be asked of subjects now: what we have of each, under what we trust. `outbox`: those that our own waiting records
    /// write are asked for too.
    pub(super) fn page_asked(&mut self, peer: PublicKey, outbox: bool) -> Result<(Trusted, Vec<Follower>), NodeError> {
        let now = self.time();
        let (light, chain) = part(self)?;
        if outbox {
            light.watch_outbox(&chain.store)?;
        }
        Ok((light.trusted().clone(), light.asks(&chain.store, &peer, now)?))
    }

    /// What is on offer and is to be asked for now.
    pub(super) fn offers_asked(&mut self, peer: &PublicKey) -> Result<Vec<Follower>, NodeError> {
        let (light, chain) = part(self)?;
        light.asks_offers(&chain.store, peer)
    }

    /// Whether a peer has more to tell of a subject that it has begun with.
    pub(super) fn is_amid(&mut self, peer: &PublicKey) -> Result<bool, NodeError> {
        Ok(part(self)?.0.is_amid(peer))
    }

    /// Keeps what a page was proved to say.
    pub(super) fn page_told(&mut self, peer: &PublicKey, page: &Page, taken: Vec<Taken>) -> Result<(), NodeError> {
        let now = self.time();
        let (light, chain) = part(self)?;
        let kept = light.keep(chain, now, peer, page, taken)?;
        self.settled.extend(kept.outcomes);
        Ok(())
    }
}

/// The light part of a driver, with the chain that it writes.
fn part(driver: &mut Driver) -> Result<(&mut Light, &mut Chain), NodeError> {
    match &mut driver.course {
        Course::Light(light) => Ok((light, &mut driver.chain)),
        Course::Alone(_) | Course::Agreeing(_) => Err(NodeError::Unknown("this node keeps whole blocks".to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use crate::clock::SystemClock;
    use crate::driver::{Driver, Parts};
    use ledger::{Anchor, Evidence, Hash, Party, RecordDraft, SecretKey, Subject, Time, Trusted};
    use std::collections::BTreeMap;
    use std::sync::Arc;

    /// A credit file tells with whom a firm trades. It is not taken along because a peer names it, or a record of ours is written to it.
    #[test]
    fn the_credit_file_of_another_firm_is_asked_for_by_a_person_only() {
        let folder = std::env::temp_dir().join(format!("sealroad-files-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let file = include_bytes!("../../../../docs/vectors/evidence-sets-good.json");
        let genesis = Evidence::parse(file.trim_ascii_end()).unwrap().genesis;
        Driver::found_light(&folder, &Trusted::from_anchor(&Anchor::of(genesis))).unwrap();
        let mut driver = Driver::open(Parts {
            folder: folder.clone(),
            vote: None,
            clock: Arc::new(SystemClock),
            probe: None,
            patience: consensus::Patience::default(),
            follows: true,
        })
        .unwrap();
        let keys = [1, 2].map(|firm| SecretKey::from_seed(&[firm; 32]));
        let parties = [&keys[0], &keys[1]].map(|key| Party::of(key.public()));
        let [ours, theirs] = parties.map(|party| Subject::owned("credit", &party, "self").unwrap());
        driver.concern(parties[0]);
        let mut subjects = vec![ours.clone(), theirs.clone()];
        subjects.sort();
        let draft = RecordDraft {
            network: Hash::of(b""),
            kind: "test.said.1".parse().unwrap(),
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
        let asked = |driver: &mut Driver| -> Vec<Subject> {
            let (_, followers) = driver.page_asked(keys[1].public(), true).unwrap();
            followers.into_iter().map(|follower| follower.subject).collect()
        };
        assert!(driver.hear(&subjects).unwrap());
        assert_eq!(asked(&mut driver), [ours]);
        driver.follow(vec![theirs]).unwrap();
        assert_eq!(asked(&mut driver), subjects);
        drop(driver);
        std::fs::remove_dir_all(&folder).unwrap();
    }
}
