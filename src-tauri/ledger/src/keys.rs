//! Ed25519 keys as `did:key`, signing, and deterministic signature verification (sections 2 and 3 of
//! `docs/protocol.md`).

use std::cell::RefCell;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::str::FromStr;
use std::sync::RwLock;

use curve25519_dalek::edwards::CompressedEdwardsY;
use curve25519_dalek::traits::IsIdentity;
use ed25519_dalek::Signer;

use crate::base58;

/// The prefix of every did:key.
const DID_KEY_PREFIX: &str = "did:key:";
/// Characters of the part after `did:key:` (`z` and 47 of base58).
const MULTIBASE_LENGTH: usize = 48;
/// Multicodec code of an Ed25519 public key, as a variable-length integer (multiformats table, `ed25519-pub`).
const MULTICODEC: [u8; 2] = [0xed, 0x01];
/// Characters of a did:key of an Ed25519 key.
pub const DID_LENGTH: usize = 56;

/// Why a key is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// Not `did:key:z6Mk…` with 56 characters that decode.
    #[error("not a did:key of an Ed25519 key")]
    Text,
    /// Not the canonical encoding of a point of the curve.
    #[error("not the canonical encoding of a curve point")]
    NotAPoint,
    /// A point of small order, including the identity.
    #[error("a point of small order")]
    SmallOrder,
    /// A point with a component outside the prime-order subgroup.
    #[error("a point outside the prime-order subgroup")]
    Torsion,
}

/// An Ed25519 public key that every library treats alike: canonical and of prime order.
///
/// Byte order equals text order (fixed length, and base58 digits ascend in ASCII), so a list sorted by key is sorted as
/// its JSON requires.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct PublicKey([u8; 32]);

/// Orders by bytes, as a hash does, which rarely needs to call `memcmp`.
impl Ord for PublicKey {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        crate::Hash(self.0).cmp(&crate::Hash(other.0))
    }
}

impl PartialOrd for PublicKey {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// The base58 digits of a key.
type Digits = [u8; MULTIBASE_LENGTH - 1];

/// Cache of validated keys. Validity depends only on the bytes, so it affects only speed: the subgroup test costs as
/// much as verifying a signature. All threads share it, because those that serve peers are many and short-lived.
static VALID_KEYS: RwLock<BTreeSet<[u8; 32]>> = RwLock::new(BTreeSet::new());
/// Keys in a cache before it is cleared: 32 KiB per thousand.
pub(crate) const MAX_CACHED_KEYS: usize = 8192;

thread_local! {
    /// Cache of parsed keys, by their last eight digits: every record names the same few parties many times.
    static PARSED_KEYS: RefCell<BTreeMap<u64, (Digits, PublicKey)>> = const { RefCell::new(BTreeMap::new()) };

    /// Cache of encoded keys: every subject, state and link names its party.
    static ENCODED_KEYS: RefCell<BTreeMap<PublicKey, [u8; MULTIBASE_LENGTH]>> = const { RefCell::new(BTreeMap::new()) };
}

impl PublicKey {
    /// A key from its 32 bytes.
    ///
    /// # Errors
    /// Unless they are the canonical encoding of a point of the prime-order subgroup other than the identity.
    pub fn from_bytes(bytes: [u8; 32]) -> Result<Self, KeyError> {
        if VALID_KEYS.read().is_ok_and(|validated| validated.contains(&bytes)) {
            return Ok(Self(bytes));
        }
        let point = CompressedEdwardsY(bytes).decompress().ok_or(KeyError::NotAPoint)?;
        if point.compress().to_bytes() != bytes {
            return Err(KeyError::NotAPoint);
        }
        if point.is_identity() || point.is_small_order() {
            return Err(KeyError::SmallOrder);
        }
        if !point.is_torsion_free() {
            return Err(KeyError::Torsion);
        }
        if let Ok(mut validated) = VALID_KEYS.write() {
            if validated.len() >= MAX_CACHED_KEYS {
                validated.clear();
            }
            validated.insert(bytes);
        }
        Ok(Self(bytes))
    }

    /// The 32 bytes.
    #[must_use]
    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// The part after `did:key:` (`z6Mk…`, 48 characters).
    #[must_use]
    pub fn multibase(&self) -> String {
        ascii_str(&self.multibase_bytes()).to_owned()
    }

    fn multibase_bytes(&self) -> [u8; MULTIBASE_LENGTH] {
        if let Some(encoded) = ENCODED_KEYS.with_borrow(|texts| texts.get(self).copied()) {
            return encoded;
        }
        let mut bytes = [0; 34];
        bytes[..2].copy_from_slice(&MULTICODEC);
        bytes[2..].copy_from_slice(&self.0);
        let mut text = String::with_capacity(MULTIBASE_LENGTH);
        text.push('z');
        base58::encode(&bytes, &mut text);
        let mut encoded = [0; MULTIBASE_LENGTH];
        // With this two-byte prefix every key takes 47 digits.
        encoded.copy_from_slice(text.as_bytes());
        ENCODED_KEYS.with_borrow_mut(|texts| {
            if texts.len() >= MAX_CACHED_KEYS {
                texts.clear();
            }
            texts.insert(*self, encoded);
        });
        encoded
    }
}

/// Converts bytes to text; base58 and `did:key:` are ASCII.
fn ascii_str(text: &[u8]) -> &str {
    std::str::from_utf8(text).unwrap_or_default()
}

impl fmt::Display for PublicKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = [0; DID_LENGTH];
        text[..DID_KEY_PREFIX.len()].copy_from_slice(DID_KEY_PREFIX.as_bytes());
        text[DID_KEY_PREFIX.len()..].copy_from_slice(&self.multibase_bytes());
        f.write_str(ascii_str(&text))
    }
}

impl fmt::Debug for PublicKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl FromStr for PublicKey {
    type Err = KeyError;

    fn from_str(text: &str) -> Result<Self, KeyError> {
        let coded = text
            .strip_prefix(DID_KEY_PREFIX)
            .and_then(|rest| rest.strip_prefix('z'))
            .ok_or(KeyError::Text)?;
        let digits: Digits = coded.as_bytes().try_into().map_err(|_| KeyError::Text)?;
        let suffix = digits.last_chunk().map_or(0, |last| u64::from_le_bytes(*last));
        if let Some((cached, key)) = PARSED_KEYS.with_borrow(|keys| keys.get(&suffix).copied())
            && cached == digits
        {
            return Ok(key);
        }
        let bytes: [u8; 34] = base58::decode(coded).ok_or(KeyError::Text)?;
        if bytes[..2] != MULTICODEC {
            return Err(KeyError::Text);
        }
        let mut key = [0; 32];
        key.copy_from_slice(&bytes[2..]);
        let key = Self::from_bytes(key)?;
        PARSED_KEYS.with_borrow_mut(|keys| {
            if keys.len() >= MAX_CACHED_KEYS {
                keys.clear();
            }
            keys.insert(suffix, (digits, key));
        });
        Ok(key)
    }
}

crate::text::serde_as_text!(PublicKey, "a did:key of an Ed25519 key");

/// An Ed25519 secret key. Zeroised on drop and never printed.
pub struct SecretKey(ed25519_dalek::SigningKey);

impl SecretKey {
    /// Derives the key from a 32-byte seed (RFC 8032, 5.1.5) that the caller supplies.
    #[must_use]
    pub fn from_seed(seed: &[u8; 32]) -> Self {
        Self(ed25519_dalek::SigningKey::from_bytes(seed))
    }

    /// The public key.
    #[must_use]
    pub fn public(&self) -> PublicKey {
        // A clamped multiple of the base point is canonical and of prime order.
        PublicKey(self.0.verifying_key().to_bytes())
    }

    /// Signs `message` (RFC 8032, deterministic).
    #[must_use]
    pub fn sign(&self, message: &[u8]) -> [u8; 64] {
        self.0.sign(message).to_bytes()
    }
}

impl fmt::Debug for SecretKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SecretKey of {}", self.public())
    }
}

/// Verifies `signature` by the rules of ZIP-215 (Zcash, 2020): cofactored equation, `s` below the group order, any
/// encoding of R that decodes. Single and batch verification agree under these rules.
#[must_use]
pub fn verify_zip215(key: &PublicKey, message: &[u8], signature: &[u8; 64]) -> bool {
    ed25519_zebra::VerificationKey::try_from(key.0).is_ok_and(|key| {
        key.verify(&ed25519_zebra::Signature::from_bytes(signature), message)
            .is_ok()
    })
}
