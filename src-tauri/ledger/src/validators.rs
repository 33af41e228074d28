//! The genesis document and its validator set (section 6 of `docs/protocol.md`).

use serde::{Deserialize, Serialize};

use crate::block::{DocumentError, parse_document};
use crate::canonical;
use crate::hash::Hash;
use crate::ids::{Party, Time};
use crate::keys::PublicKey;
use crate::limits::{NAME, VALIDATORS, WEIGHT};
use crate::text::is_strictly_ascending;

/// One member of a validator set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Validator {
    /// The vote key; used for nothing else.
    pub key: PublicKey,
    /// The party that runs it.
    pub party: Party,
    /// Voting weight, 1–1,000,000.
    pub weight: u64,
}

/// The validators that certify blocks: 1–100, sorted by key, without duplicate keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<Validator>", into = "Vec<Validator>")]
pub struct ValidatorSet(Vec<Validator>);

/// Why a validator set or genesis document is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum GenesisError {
    /// The set is empty or has more than 100 validators.
    #[error("a validator set has 1 to 100 validators")]
    Size,
    /// Not sorted by key, or a duplicate key.
    #[error("validators not sorted by key, or a key twice")]
    Order,
    /// A weight of 0 or above 1,000,000.
    #[error("a weight outside 1 to 1,000,000")]
    Weight,
    /// The name is empty, exceeds 100 code points, or contains one that canonical text forbids.
    #[error("the name has not 1 to 100 allowed code points")]
    Name,
}

impl ValidatorSet {
    /// Sorts `validators` and builds a set.
    ///
    /// # Errors
    /// See [`GenesisError`].
    pub fn new(mut validators: Vec<Validator>) -> Result<Self, GenesisError> {
        validators.sort_by_key(|validator| validator.key);
        Self::try_from(validators)
    }

    /// The validators, sorted by key.
    #[must_use]
    pub fn validators(&self) -> &[Validator] {
        &self.0
    }

    /// The validator with this vote key.
    #[must_use]
    pub fn get(&self, key: &PublicKey) -> Option<&Validator> {
        self.0
            .binary_search_by_key(key, |validator| validator.key)
            .ok()
            .and_then(|at| self.0.get(at))
    }

    /// Sum of the weights.
    #[must_use]
    pub fn weight(&self) -> u64 {
        self.0.iter().map(|validator| validator.weight).sum()
    }

    /// Whether `weight` is more than two thirds of the set's weight (section 6). With less than a third of the weight
    /// faulty, two quorums cannot decide differently (Castro and Liskov, 1999).
    #[must_use]
    pub fn is_quorum(&self, weight: u64) -> bool {
        3 * u128::from(weight) > 2 * u128::from(self.weight())
    }

    /// Whether validators of this weight include an honest one: it is more than a third of the set's weight.
    #[must_use]
    pub fn includes_honest(&self, weight: u64) -> bool {
        3 * u128::from(weight) > u128::from(self.weight())
    }

    /// The canonical bytes, written directly because the members are fixed, ASCII and ordered.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let one = |v: &Validator| format!(r#"{{"key":"{}","party":"{}","weight":{}}}"#, v.key, v.party, v.weight);
        format!("[{}]", self.0.iter().map(one).collect::<Vec<_>>().join(",")).into_bytes()
    }

    /// The hash by which headers refer to the set.
    #[must_use]
    pub fn hash(&self) -> Hash {
        Hash::of(&self.to_bytes())
    }
}

impl TryFrom<Vec<Validator>> for ValidatorSet {
    type Error = GenesisError;

    fn try_from(validators: Vec<Validator>) -> Result<Self, GenesisError> {
        if !(1..=VALIDATORS).contains(&validators.len()) {
            return Err(GenesisError::Size);
        }
        if validators
            .iter()
            .any(|validator| !(1..=WEIGHT).contains(&validator.weight))
        {
            return Err(GenesisError::Weight);
        }
        if !is_strictly_ascending(validators.iter().map(|validator| validator.key)) {
            return Err(GenesisError::Order);
        }
        Ok(Self(validators))
    }
}

impl From<ValidatorSet> for Vec<Validator> {
    fn from(set: ValidatorSet) -> Self {
        set.0
    }
}

/// The source of witnessed time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Clock {
    /// The validators' clocks.
    System,
    /// A manually set clock, as in a demonstration.
    Simulated,
}

/// The kind of network, by its operators.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Profile {
    /// Run by a single firm.
    Solo,
    /// Run by several parties.
    Alliance,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum FormatTag {
    #[serde(rename = "sealroad-genesis.1")]
    One,
}

/// The document that starts a network; its hash is the network id.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Genesis {
    clock: Clock,
    created: Time,
    form: FormatTag,
    name: NetworkName,
    #[serde(with = "crate::text::hex_bytes")]
    nonce: [u8; 16],
    profile: Profile,
    validators: ValidatorSet,
}

/// A network's name: 1–100 code points allowed in canonical text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String")]
struct NetworkName(String);

impl TryFrom<String> for NetworkName {
    type Error = GenesisError;

    fn try_from(text: String) -> Result<Self, GenesisError> {
        let good = (1..=NAME).contains(&text.chars().count()) && canonical::to_bytes(&text).is_ok();
        if good { Ok(Self(text)) } else { Err(GenesisError::Name) }
    }
}

impl Genesis {
    /// A genesis document. `nonce` is 16 random bytes, drawn by the caller.
    ///
    /// # Errors
    /// If the name is empty, too long or contains characters that canonical text forbids.
    pub fn new(
        name: &str,
        profile: Profile,
        clock: Clock,
        created: Time,
        nonce: [u8; 16],
        validators: ValidatorSet,
    ) -> Result<Self, GenesisError> {
        let name = NetworkName::try_from(name.to_owned())?;
        Ok(Self {
            clock,
            created,
            form: FormatTag::One,
            name,
            nonce,
            profile,
            validators,
        })
    }

    /// Parses a genesis document.
    ///
    /// # Errors
    /// If the bytes are not canonical or not of the form of section 6.
    pub fn parse(bytes: &[u8]) -> Result<Self, DocumentError> {
        parse_document(bytes)
    }

    /// The canonical bytes.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let clock = if self.clock == Clock::System {
            "system"
        } else {
            "simulated"
        };
        let profile = if self.profile == Profile::Solo {
            "solo"
        } else {
            "alliance"
        };
        // The name has no control characters, so only quotation marks and backslashes need escaping (section 1).
        let name = self.name.0.replace('\\', r"\\").replace('"', r#"\""#);
        let mut bytes = format!(
            r#"{{"clock":"{clock}","created":"{}","form":"sealroad-genesis.1","name":"{name}","nonce":"{}","#,
            self.created,
            hex::encode(self.nonce)
        )
        .into_bytes();
        bytes.extend_from_slice(format!(r#""profile":"{profile}","validators":"#).as_bytes());
        bytes.extend_from_slice(&self.validators.to_bytes());
        bytes.push(b'}');
        bytes
    }

    /// The network id: SHA-256 of the canonical bytes.
    #[must_use]
    pub fn network(&self) -> Hash {
        Hash::of(&self.to_bytes())
    }

    /// The name chosen by the founder; neither unique nor authenticated.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name.0
    }

    /// The source of witnessed time.
    #[must_use]
    pub const fn clock(&self) -> Clock {
        self.clock
    }

    /// Whether the network is solo or an alliance.
    #[must_use]
    pub const fn profile(&self) -> Profile {
        self.profile
    }

    /// When it was founded, by its founder's clock.
    #[must_use]
    pub const fn created(&self) -> Time {
        self.created
    }

    /// The validator set of the first height, and of every height until the set is changed.
    #[must_use]
    pub const fn validators(&self) -> &ValidatorSet {
        &self.validators
    }
}
