//! One subject's row in the index of readers: who has a stake in it, and where stakes pass on to.

use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use systems::access::{Stake, Stakeholder};

/// Who has a stake, as stored. A party is the bytes of its key, which need not be validated again.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Holder {
    Anybody,
    Party([u8; 32]),
    /// A partner that is not linked to a party yet.
    Partner(Subject),
}

impl Holder {
    pub const fn of(party: &Party) -> Self {
        Self::Party(*party.root_key().as_bytes())
    }

    /// Its key in the table of gains. A partner's name is longer than a party's key.
    pub fn key(&self) -> &[u8] {
        match self {
            Self::Anybody => &[],
            Self::Party(key) => key,
            Self::Partner(partner) => partner.as_str().as_bytes(),
        }
    }
}

impl From<&Stakeholder> for Holder {
    fn from(holder: &Stakeholder) -> Self {
        match holder {
            Stakeholder::Anybody => Self::Anybody,
            Stakeholder::Party(party) => Self::of(party),
            Stakeholder::Partner(partner) => Self::Partner(partner.clone()),
        }
    }
}

/// A holder's stake.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct HeldStake {
    pub holder: Holder,
    pub stake: Stake,
    /// The height at which the holder should last have asked about the subject.
    pub since: u64,
}

/// A link to another subject.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Link {
    pub target: Subject,
    /// False for a reference that no signer could read yet.
    pub is_active: bool,
}

/// All that the index knows of a subject.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Entry {
    pub stakes: Vec<HeldStake>,
    pub links: Vec<Link>,
    /// Whether it differs from its stored row.
    #[serde(skip)]
    pub is_changed: bool,
}

impl Entry {
    /// The stakes of a holder and of anybody.
    pub fn stakes_of<'a>(&'a self, holder: &'a Holder) -> impl Iterator<Item = &'a Stake> {
        let counts = move |held: &&HeldStake| held.holder == *holder || held.holder == Holder::Anybody;
        self.stakes.iter().filter(counts).map(|held| &held.stake)
    }

    /// The targets of its active links, or of the others.
    pub fn targets(&self, is_active: bool) -> impl Iterator<Item = &Subject> {
        let links = self.links.iter().filter(move |link| link.is_active == is_active);
        links.map(|link| &link.target)
    }

    /// Adds a link, or activates it. Returns whether anything changed.
    pub fn add_link(&mut self, target: &Subject, is_active: bool) -> bool {
        match self.links.iter_mut().find(|link| link.target == *target) {
            Some(link) if link.is_active || !is_active => return false,
            Some(link) => link.is_active = true,
            None => self.links.push(Link {
                target: target.clone(),
                is_active,
            }),
        }
        self.is_changed = true;
        true
    }
}
