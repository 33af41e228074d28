//! Light-client verification (section 14 of `docs/protocol.md`): extends trust from an anchor or a checkpoint through
//! certified headers.
//!
//! It follows the Tendermint light client (Braithwaite et al., "A Tendermint Light Client", 2020) without skipping:
//! every validator set change is verified.

use serde::{Deserialize, Serialize};

use crate::anchor::Anchor;
use crate::block::{DocumentError, Header, parse_document};
use crate::commit::{CommitCertificate, CommitError};
use crate::hash::Hash;
use crate::ids::{Party, Time};
use crate::limits::{DRIFT_MILLIS, TRUSTING_MILLIS};
use crate::set_change::{SetChange, SetChangeError};
use crate::validators::{Genesis, ValidatorSet};

mod checkpoint;
mod fork;
pub mod page;
pub use checkpoint::Checkpoint;
pub use fork::{Certified, Fork, ForkError};

/// Why a light node rejects a header.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LightError {
    /// The header belongs to another network.
    #[error("the header is of another network")]
    WrongNetwork,
    /// The header is not above the trusted one, and is not a fork.
    #[error("the header has height {offered}, {trusted} is trusted")]
    NotAbove {
        /// Height trusted; 0 is the genesis.
        trusted: u64,
        /// Height of the header offered.
        offered: u64,
    },
    /// The validators certified another block at the trusted height. The node stores the proof and halts.
    #[error("two blocks of height {} are certified", .0.height())]
    Fork(Box<Fork>),
    /// The header's time is not later than the trusted header's.
    #[error("the header is not later than the one trusted")]
    TimeNotLater,
    /// The header's time is more than 10 s ahead of the node's clock.
    #[error("the header is from the future")]
    FromFuture,
    /// The trusted header is older than the trusting period; the user must supply a new checkpoint.
    #[error("what is trusted is older than 30 days")]
    TrustExpired,
    /// The header names a validator set other than the trusted one.
    #[error("the header names another validator set")]
    WrongSet,
    /// The certificate is invalid.
    #[error("{0}")]
    Commit(CommitError),
    /// The validators given are not those the header names as next.
    #[error("the header names another next set")]
    WrongNextSet,
    /// The header was offered as a set change but changes nothing.
    #[error("the header changes nothing")]
    NoChange,
    /// The header changes the set, but the next set is missing, so the node could not continue. It accepts the same
    /// header as a set change.
    #[error("the header changes the set, which is not given")]
    NextSetMissing,
}

impl From<CommitError> for LightError {
    fn from(error: CommitError) -> Self {
        match error {
            CommitError::WrongSet => Self::WrongSet,
            other => Self::Commit(other),
        }
    }
}

impl From<SetChangeError> for LightError {
    fn from(error: SetChangeError) -> Self {
        match error {
            SetChangeError::Commit(error) => error.into(),
            SetChangeError::WrongNextSet => Self::WrongNextSet,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum FormatTag {
    #[serde(rename = "sealroad-trusted.1")]
    One,
}

/// The trusted header, with the data needed to prove a conflicting one a fork.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct TrustedHead {
    commit: CommitCertificate,
    header: Header,
    /// The set that certified `header`.
    signers: ValidatorSet,
}

/// A light node's trusted state: a network, its newest known header, and the set that certifies the next. Only an
/// anchor, a checkpoint and the two steps of section 14 produce one; a node persists its canonical bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Trusted {
    form: FormatTag,
    genesis: Genesis,
    #[serde(deserialize_with = "Option::deserialize")]
    head: Option<TrustedHead>,
    validators: ValidatorSet,
}

impl Trusted {
    /// Starts from an anchor alone: height 0, the genesis validators and the genesis time.
    #[must_use]
    pub fn from_anchor(anchor: &Anchor) -> Self {
        let genesis = anchor.genesis().clone();
        Self {
            form: FormatTag::One,
            validators: genesis.validators().clone(),
            genesis,
            head: None,
        }
    }

    /// Starts from a checkpoint.
    ///
    /// # Errors
    /// If it is invalid, or its header changes the set, which the checkpoint does not include.
    pub fn from_checkpoint(checkpoint: &Checkpoint) -> Result<Self, LightError> {
        checkpoint.verify()?;
        check_set_unchanged(checkpoint.header())?;
        Ok(Self {
            form: FormatTag::One,
            genesis: checkpoint.genesis().clone(),
            head: Some(TrustedHead {
                commit: checkpoint.commit().clone(),
                header: checkpoint.header().clone(),
                signers: checkpoint.validators().clone(),
            }),
            validators: checkpoint.validators().clone(),
        })
    }

    /// Parses a persisted state and checks its certificate and both validator sets.
    ///
    /// # Errors
    /// If the bytes are not canonical, malformed or inconsistent.
    pub fn parse(bytes: &[u8]) -> Result<Self, DocumentError> {
        let trusted: Self = parse_document(bytes)?;
        let good = match &trusted.head {
            None => trusted.validators == *trusted.genesis.validators(),
            Some(head) => {
                head.header.network == trusted.genesis.network()
                    && head.commit.verify(&head.header, &head.signers).is_ok()
                    && trusted.validators.hash() == head.header.next_validators
            }
        };
        if good {
            Ok(trusted)
        } else {
            Err(DocumentError::Structure(
                "what is trusted does not hold together".into(),
            ))
        }
    }

    /// The canonical bytes.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = br#"{"form":"sealroad-trusted.1","genesis":"#.to_vec();
        bytes.extend_from_slice(&self.genesis.to_bytes());
        bytes.extend_from_slice(br#","head":"#);
        match &self.head {
            None => bytes.extend_from_slice(b"null"),
            Some(head) => {
                bytes.extend_from_slice(br#"{"commit":"#);
                bytes.extend_from_slice(&head.commit.to_bytes());
                bytes.extend_from_slice(br#","header":"#);
                bytes.extend_from_slice(&head.header.to_bytes());
                bytes.extend_from_slice(br#","signers":"#);
                bytes.extend_from_slice(&head.signers.to_bytes());
                bytes.push(b'}');
            }
        }
        bytes.extend_from_slice(br#","validators":"#);
        bytes.extend_from_slice(&self.validators.to_bytes());
        bytes.push(b'}');
        bytes
    }

    /// The genesis document of the network.
    #[must_use]
    pub const fn genesis(&self) -> &Genesis {
        &self.genesis
    }

    /// The network id.
    #[must_use]
    pub fn network(&self) -> Hash {
        self.genesis.network()
    }

    /// The trusted height; 0 while only the genesis is trusted.
    #[must_use]
    pub fn height(&self) -> u64 {
        self.head.as_ref().map_or(0, |head| head.header.height)
    }

    /// Witnessed time of the trusted header, or when the network was founded.
    #[must_use]
    pub fn time(&self) -> Time {
        self.head
            .as_ref()
            .map_or(self.genesis.created(), |head| head.header.time)
    }

    /// The trusted header; none while only the genesis is trusted.
    #[must_use]
    pub fn header(&self) -> Option<&Header> {
        self.head.as_ref().map(|head| &head.header)
    }

    /// The certificate of the trusted header.
    #[must_use]
    pub fn commit(&self) -> Option<&CommitCertificate> {
        self.head.as_ref().map(|head| &head.commit)
    }

    /// The set that certifies the next headers.
    #[must_use]
    pub const fn validators(&self) -> &ValidatorSet {
        &self.validators
    }

    /// The end of the trusting period.
    #[must_use]
    pub fn good_until(&self) -> Time {
        self.time().plus_millis(TRUSTING_MILLIS)
    }

    /// Step 1: advances to a header that changes the set, and to the set it names. `now` is the node's clock.
    ///
    /// # Errors
    /// The first failed check.
    pub fn change(&self, change: &SetChange, now: Time) -> Result<Self, LightError> {
        self.change_as(None, change, now)
    }

    /// Like [`Self::change`], on a device of `party`, whose trust in that party as the only validator does not expire.
    ///
    /// # Errors
    /// The first failed check.
    pub fn change_as(&self, party: Option<&Party>, change: &SetChange, now: Time) -> Result<Self, LightError> {
        self.check_header(party, &change.header, &change.commit, now)?;
        change.verify(&self.validators)?;
        if !change.changes() {
            return Err(LightError::NoChange);
        }
        Ok(self.with_head(&change.header, &change.commit, change.validators.clone()))
    }

    /// Step 2: advances to a newer header under the same set. `now` is the node's clock.
    ///
    /// # Errors
    /// The first failed check.
    pub fn advance(&self, header: &Header, commit: &CommitCertificate, now: Time) -> Result<Self, LightError> {
        self.advance_as(None, header, commit, now)
    }

    /// Like [`Self::advance`], on a device of `party`; see [`Self::change_as`].
    ///
    /// # Errors
    /// The first failed check.
    pub fn advance_as(
        &self,
        party: Option<&Party>,
        header: &Header,
        commit: &CommitCertificate,
        now: Time,
    ) -> Result<Self, LightError> {
        self.check_header(party, header, commit, now)?;
        commit.verify(header, &self.validators)?;
        check_set_unchanged(header)?;
        Ok(self.with_head(header, commit, self.validators.clone()))
    }

    /// Classifies a conflicting block offered at the trusted height. It is never adopted; it is a fork if the
    /// validators certified it.
    ///
    /// # Errors
    /// Always: the fork, or the reason why it is not one.
    pub fn refuse(&self, conflicting: &Certified) -> Result<(), LightError> {
        let trusted = self.height();
        let offered = conflicting.header.height;
        let not_above = LightError::NotAbove { trusted, offered };
        let Some(head) = self.head.as_ref().filter(|_| trusted == offered) else {
            return Err(not_above);
        };
        self.check_network(&conflicting.header)?;
        self.check_height(&conflicting.header, &conflicting.commit)
            .map_err(|error| match error {
                LightError::NotAbove { .. } => match conflicting.commit.verify(&conflicting.header, &head.signers) {
                    Err(error) => error.into(),
                    Ok(()) => not_above,
                },
                other => other,
            })
    }

    fn with_head(&self, header: &Header, commit: &CommitCertificate, validators: ValidatorSet) -> Self {
        Self {
            form: FormatTag::One,
            genesis: self.genesis.clone(),
            head: Some(TrustedHead {
                commit: commit.clone(),
                header: header.clone(),
                signers: self.validators.clone(),
            }),
            validators,
        }
    }

    /// The checks that both steps run before the certificate, in the order of section 14.
    fn check_header(
        &self,
        party: Option<&Party>,
        header: &Header,
        commit: &CommitCertificate,
        now: Time,
    ) -> Result<(), LightError> {
        self.check_network(header)?;
        self.check_height(header, commit)?;
        self.check_time_increases(header)?;
        check_clock_drift(header, now)?;
        self.check_not_expired(party, now)?;
        self.check_validator_set(header)
    }

    fn check_network(&self, header: &Header) -> Result<(), LightError> {
        ensure(header.network == self.network(), LightError::WrongNetwork)
    }

    /// Requires a greater height. A conflicting header at the trusted height is a fork only if it is certified: an
    /// uncertified one is trivial to forge and must not halt a node.
    fn check_height(&self, header: &Header, commit: &CommitCertificate) -> Result<(), LightError> {
        if let Some(head) = &self.head
            && head.header.height == header.height
            && head.header.id() != header.id()
            && commit.verify(header, &head.signers).is_ok()
        {
            let certified = |header: &Header, commit: &CommitCertificate| Certified {
                commit: commit.clone(),
                header: header.clone(),
            };
            let trusted_block = certified(&head.header, &head.commit);
            let conflicting = certified(header, commit);
            return Err(LightError::Fork(Box::new(Fork::of(
                trusted_block,
                conflicting,
                head.signers.clone(),
            ))));
        }
        let trusted = self.height();
        let offered = header.height;
        ensure(offered > trusted, LightError::NotAbove { trusted, offered })
    }

    fn check_time_increases(&self, header: &Header) -> Result<(), LightError> {
        ensure(header.time > self.time(), LightError::TimeNotLater)
    }

    /// The period guards against former validators, who can no longer be held to account. A firm that validates alone
    /// would itself be the source of a new checkpoint.
    fn check_not_expired(&self, party: Option<&Party>, now: Time) -> Result<(), LightError> {
        let is_own_ledger = matches!(self.validators.validators(), [only] if Some(&only.party) == party);
        let age = now.millis() - self.time().millis();
        ensure(is_own_ledger || age <= TRUSTING_MILLIS, LightError::TrustExpired)
    }

    fn check_validator_set(&self, header: &Header) -> Result<(), LightError> {
        ensure(header.validators == self.validators.hash(), LightError::WrongSet)
    }
}

fn ensure(good: bool, error: LightError) -> Result<(), LightError> {
    if good { Ok(()) } else { Err(error) }
}

fn check_clock_drift(header: &Header, now: Time) -> Result<(), LightError> {
    let ahead = header.time.millis() - now.millis();
    ensure(ahead <= DRIFT_MILLIS, LightError::FromFuture)
}

fn check_set_unchanged(header: &Header) -> Result<(), LightError> {
    ensure(header.next_validators == header.validators, LightError::NextSetMissing)
}
