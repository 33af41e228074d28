//! The open applications at a validator: a bounded queue, sealed to its own reading key in the local store.

use super::wire::{Applicant, MAX_CODES, Purpose};
use crate::blob_store::seal;
use crate::error::{NodeError, Result};
use crate::store::local_store::LocalStore;
use ledger::sealing::{self, RecipientSecret};
use ledger::{Party, Time};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::sync::Arc;

/// Local store namespace of the sealed applications, by the applicant's key.
const OPEN_NAMESPACE: &str = "applicants";
/// Namespace and key of the list of declined codes, oldest first.
const DECLINED_KEY: (&str, &str) = ("applicants-declined", "codes");
/// Maximum open applications of firms that have never registered.
const MAX_NEWCOMERS: usize = 200;
/// Maximum open applications of one registered firm, and again of devices that ask to join it.
const MAX_PER_FIRM: usize = 8;
/// Maximum open applications in all, since anybody can register firms in an open network.
const MAX_OPEN: usize = 5_000;

/// An application in the queue.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Queued {
    pub applicant: Applicant,
    /// Whether its party had registered. That takes admission or a stamp, so such parties are not free.
    pub is_registered: bool,
    /// When its key first applied here.
    pub received: Time,
}

/// Applications compete for places only within their pool.
#[derive(PartialEq, Eq)]
enum Pool {
    Newcomers,
    Firm(Party),
    Devices(Party),
}

impl Queued {
    fn pool(&self) -> Pool {
        match (&self.applicant.application.purpose, self.is_registered) {
            (Purpose::Device, _) => Pool::Devices(self.applicant.party),
            (_, true) => Pool::Firm(self.applicant.party),
            (_, false) => Pool::Newcomers,
        }
    }
}

/// Where a new application goes.
#[derive(Debug, PartialEq, Eq)]
enum Place {
    Free,
    /// In place of the application at this index.
    Evicts(usize),
    Full,
}

/// Keys cost nothing, so a pool can be flooded. Its oldest three quarters, and applicants with a vote, are never
/// evicted: a flood cannot remove those who came before it. The rest take turns, so it cannot lock out later ones
/// either, whose desktops repeat their applications.
fn find_place(open: &[Queued], new: &Queued, has_votes: impl Fn(&Party) -> bool) -> Place {
    let pool = new.pool();
    let capacity = if pool == Pool::Newcomers {
        MAX_NEWCOMERS
    } else {
        MAX_PER_FIRM
    };
    let rivals: Vec<usize> = (0..open.len()).filter(|index| open[*index].pool() == pool).collect();
    if rivals.len() < capacity {
        return if open.len() < MAX_OPEN {
            Place::Free
        } else {
            Place::Full
        };
    }
    let mut late = rivals.into_iter().skip(capacity / 4 * 3);
    let evicted = late.find(|index| pool != Pool::Newcomers || !has_votes(&open[*index].applicant.party));
    evicted.map_or(Place::Full, Place::Evicts)
}

/// The open applications, oldest first, and the codes that were declined.
pub struct Queue {
    store: Arc<LocalStore>,
    reading_key: [u8; 32],
    open: Vec<Queued>,
    declined: Vec<String>,
}

impl Queue {
    /// Loads the queue. Applications sealed to a lost key are deleted; their desktops send them again.
    pub fn load(store: Arc<LocalStore>, secret: &RecipientSecret) -> Result<Self> {
        let unseal = |value: &Value| -> Option<Queued> {
            serde_json::from_slice(&sealing::open(value.as_str()?.as_bytes(), secret).ok()?).ok()
        };
        let mut open = Vec::new();
        for (key, value, _) in store.list(OPEN_NAMESPACE)? {
            match unseal(&value) {
                Some(queued) => open.push(queued),
                None => store.delete(OPEN_NAMESPACE, &key)?,
            }
        }
        open.sort_by_key(|queued| queued.received);
        let declined = store.get(DECLINED_KEY.0, DECLINED_KEY.1)?;
        let declined = declined.and_then(|codes| serde_json::from_value(codes).ok());
        Ok(Self {
            store,
            reading_key: secret.public(),
            open,
            declined: declined.unwrap_or_default(),
        })
    }

    pub fn open(&self) -> &[Queued] {
        &self.open
    }

    pub fn declined(&self) -> &[String] {
        &self.declined
    }

    /// Saves an application, in place of an earlier one by the same key. Returns false if there is no place for it.
    pub fn insert(&mut self, new: Queued, has_votes: impl Fn(&Party) -> bool) -> Result<bool> {
        let earlier = self.open.iter().position(|one| one.applicant.key == new.applicant.key);
        if let Some(index) = earlier {
            if self.open[index].applicant == new.applicant {
                return Ok(true);
            }
            if self.open[index].pool() == new.pool() {
                let received = self.open[index].received;
                let changed = Queued { received, ..new };
                self.save(&changed)?;
                self.open[index] = changed;
                return Ok(true);
            }
            self.remove(|one| one.applicant.key == new.applicant.key)?;
        }
        match find_place(&self.open, &new, has_votes) {
            Place::Free => {}
            Place::Evicts(index) => {
                let evicted = self.open[index].applicant.key;
                self.remove(|one| one.applicant.key == evicted)?;
            }
            Place::Full => return Ok(false),
        }
        self.save(&new)?;
        self.open.push(new);
        Ok(true)
    }

    fn save(&self, queued: &Queued) -> Result<()> {
        let sealed = seal(json!(queued).to_string().as_bytes(), &[self.reading_key])?;
        let sealed = sealed.map_err(|error| NodeError::Unknown(error.to_string()))?;
        let value = json!(String::from_utf8_lossy(&sealed));
        self.store
            .put(OPEN_NAMESPACE, &queued.applicant.key.to_string(), &value)
    }

    /// Deletes the matching applications.
    pub fn remove(&mut self, matches: impl Fn(&Queued) -> bool) -> Result<()> {
        let (gone, open): (Vec<Queued>, Vec<Queued>) = self.open.iter().cloned().partition(matches);
        if !gone.is_empty() {
            let keys = gone.iter().map(|one| one.applicant.key.to_string());
            self.store.delete_all(OPEN_NAMESPACE, keys)?;
            self.open = open;
        }
        Ok(())
    }

    /// Remembers codes as declined, and forgets the oldest beyond the limit.
    pub fn decline(&mut self, codes: &[String]) -> Result<()> {
        let mut declined = self.declined.clone();
        declined.retain(|code| !codes.contains(code));
        declined.extend_from_slice(codes);
        declined.drain(..declined.len().saturating_sub(MAX_CODES));
        if declined != self.declined {
            self.store.put(DECLINED_KEY.0, DECLINED_KEY.1, &json!(declined))?;
            self.declined = declined;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::wire::Application;
    use super::*;
    use ledger::{Hash, SecretKey};
    use systems::shared::goods::LocalText;

    fn newcomer(number: usize) -> Queued {
        let key = SecretKey::from_seed(&Hash::of(&number.to_be_bytes()).0).public();
        let application = Application {
            contact: String::new(),
            country: "DE".to_owned(),
            made: Time::MIN,
            name: LocalText::in_all_languages("Firm"),
            purpose: Purpose::Member,
        };
        Queued {
            applicant: Applicant {
                application,
                key,
                party: Party::of(key),
            },
            is_registered: false,
            received: Time::MIN,
        }
    }

    #[test]
    fn flood_neither_evicts_earlier_or_voted_applicants_nor_locks_out_later_ones() {
        let early = newcomer(0);
        let voted = newcomer(170);
        let has_votes = |party: &Party| *party == voted.applicant.party;
        let mut open = Vec::new();
        for new in (0..3 * MAX_NEWCOMERS).map(newcomer) {
            match find_place(&open, &new, has_votes) {
                Place::Free => {}
                Place::Evicts(index) => drop(open.remove(index)),
                Place::Full => panic!("a later applicant is locked out"),
            }
            open.push(new);
        }
        assert_eq!(open.len(), MAX_NEWCOMERS);
        assert!(open.contains(&early) && open.contains(&voted));
        let member = Queued {
            is_registered: true,
            ..newcomer(1_000)
        };
        assert_eq!(find_place(&open, &member, has_votes), Place::Free);
        assert_eq!(find_place(&open, &newcomer(1_000), |_| true), Place::Full);
    }
}
