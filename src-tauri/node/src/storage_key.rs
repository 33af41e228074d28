//! The key of a data folder, which opens its databases and backups (decision 0091).

use crate::cipher::{self, PageKey};
use crate::error::{NodeError, Result};
use crate::kit_sealing::{KeySeed, seal_to_kit};
use chacha20poly1305::aead::{Aead, KeyInit};
use chacha20poly1305::{Key, XChaCha20Poly1305, XNonce};
use ledger::sealing::{self, RecipientSecret};
use ledger::{Hash, PublicKey};
use rand::SeedableRng as _;
use rand::rngs::StdRng;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use zeroize::Zeroizing;

const PAGES_DOMAIN: &[u8] = b"sealroad-databases.1";
const DOCUMENTS_DOMAIN: &[u8] = b"sealroad-documents.1";
const AT_REST_DOMAIN: &[u8] = b"sealroad-at-rest.1";
/// Its key encrypts one message, the former key, and so needs no nonce.
const FORMER_KEY_DOMAIN: &[u8] = b"sealroad-former-key.1";

/// The secret of a folder. It is kept in the key file, and sealed to the recovery kit. Once this process has had it, it
/// can open the databases. It knows the keys that it has replaced, and none of them knows it.
#[derive(Clone)]
pub struct StorageKey {
    pub(crate) seed: Zeroizing<[u8; 32]>,
    /// Names it. Backups of releases up to 0.4.0 are sealed to this X25519 key.
    pub public: Hash,
    former: Option<Arc<Self>>,
}

/// A replaced storage key, encrypted under the one that followed it.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct FormerKey {
    pub key: Hash,
    sealed: String,
}

impl std::fmt::Debug for StorageKey {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "StorageKey({})", self.public)
    }
}

impl StorageKey {
    /// Whether it is that of this data folder.
    #[must_use]
    pub fn is_of(&self, folder: &std::path::Path) -> bool {
        crate::cipher::public_key(folder) == Some(self.public)
    }

    /// A new key, which replaces `former`.
    pub(crate) fn generate(former: Option<Self>) -> Result<Self> {
        Self::following(former, Zeroizing::new(crate::random()?)).ok_or_else(unusable)
    }

    /// The first key of a folder, from its seed. From then on this process opens its databases.
    #[must_use]
    pub fn from_seed(seed: Zeroizing<[u8; 32]>) -> Option<Self> {
        Self::following(None, seed)
    }

    pub(crate) fn following(former: Option<Self>, seed: Zeroizing<[u8; 32]>) -> Option<Self> {
        let public = Hash(backup_secret(&seed)?.public());
        let former = former.map(Arc::new);
        let key = Self { seed, public, former };
        cipher::remember(&key);
        Some(key)
    }

    /// The key of these seeds, of which the first is its own and each further one was replaced by the one before.
    pub(crate) fn from_lineage(seeds: Vec<Zeroizing<[u8; 32]>>) -> Option<Self> {
        seeds.into_iter().rev().fold(None, Self::following)
    }

    /// This key and those before it, newest first.
    pub fn lineage(&self) -> impl Iterator<Item = &Self> {
        std::iter::successors(Some(self), |key| key.former.as_deref())
    }

    /// This key or the former one of that name.
    pub(crate) fn find(&self, public: Hash) -> Option<&Self> {
        self.lineage().find(|key| key.public == public)
    }

    /// Whether the key of that name is one of those before it.
    #[must_use]
    pub fn has_replaced(&self, public: Hash) -> bool {
        public != self.public && self.find(public).is_some()
    }

    pub(crate) const fn is_first(&self) -> bool {
        self.former.is_none()
    }

    /// The keys before it, newest first, for those who get only its own seed.
    pub(crate) fn sealed_former_keys(&self) -> Result<Vec<FormerKey>> {
        let seal = |(later, former): (&Self, &Self)| {
            let sealed = aead(FORMER_KEY_DOMAIN, &later.seed).encrypt(&XNonce::default(), former.seed.as_slice());
            Ok(FormerKey {
                key: former.public,
                sealed: hex::encode(sealed.map_err(|_| unusable())?),
            })
        };
        self.lineage().zip(self.lineage().skip(1)).map(seal).collect()
    }

    pub(crate) fn seal_to_kit(&self, kit: &PublicKey) -> Result<String> {
        seal_to_kit(&self.seed, kit)
    }

    pub(crate) fn open_with_kit(sealed: &str, kit_seed: &[u8; 32], former: &[FormerKey]) -> Option<Self> {
        let mut former = former.iter();
        let open_next = |later: &Zeroizing<[u8; 32]>| {
            let sealed = hex::decode(&former.next()?.sealed).ok()?;
            let opened = aead(FORMER_KEY_DOMAIN, later).decrypt(&XNonce::default(), sealed.as_slice());
            let opened = Zeroizing::new(opened.ok()?);
            <[u8; 32]>::try_from(opened.as_slice()).ok().map(Zeroizing::new)
        };
        let KeySeed(own) = KeySeed::open_with_kit(sealed, kit_seed)?;
        Self::from_lineage(std::iter::successors(Some(own), open_next).collect())
    }

    /// Opens a key that was sealed to our public key.
    pub(crate) fn open(&self, sealed: &str) -> Option<Zeroizing<[u8; 32]>> {
        open_key(sealed, &backup_secret(&self.seed)?)
    }

    pub(crate) fn pages(&self) -> PageKey {
        PageKey::new(&self.page_secret())
    }

    pub(crate) fn page_secret(&self) -> Zeroizing<[u8; 32]> {
        derive(PAGES_DOMAIN, &self.seed)
    }

    pub(crate) fn documents(&self) -> Zeroizing<[u8; 32]> {
        derive(DOCUMENTS_DOMAIN, &self.seed)
    }

    /// Opens a value that an earlier release encrypted by itself, under the key of its time: the nonce and the
    /// ciphertext, in hex.
    pub(crate) fn decrypt(&self, text: &str) -> Option<Vec<u8>> {
        let bytes = hex::decode(text).ok()?;
        let (nonce, encrypted) = bytes.split_first_chunk::<24>()?;
        let mut ciphers = self.lineage().map(|key| aead(AT_REST_DOMAIN, &key.seed));
        ciphers.find_map(|cipher| cipher.decrypt(&XNonce::from(*nonce), encrypted).ok())
    }
}

fn derive(domain: &[u8], seed: &[u8; 32]) -> Zeroizing<[u8; 32]> {
    Zeroizing::new(Hash::of_parts(&[domain, seed]).0)
}

fn aead(domain: &[u8], seed: &[u8; 32]) -> XChaCha20Poly1305 {
    XChaCha20Poly1305::new(&Key::from(*derive(domain, seed)))
}

fn backup_secret(seed: &[u8; 32]) -> Option<RecipientSecret> {
    RecipientSecret::from_bytes(&derive(b"sealroad-backups.1", seed)).ok()
}

/// A sealed document that holds a key.
pub(crate) fn seal_key(key: &[u8; 32], recipient: [u8; 32]) -> Result<String> {
    let content_key = Zeroizing::new(crate::random::<32>()?);
    let mut random = StdRng::from_seed(crate::random()?);
    let sealed = sealing::seal(key, &content_key, &[recipient], &mut random).map_err(|_| unusable())?;
    String::from_utf8(sealed).map_err(|_| unusable())
}

pub(crate) fn open_key(sealed: &str, secret: &RecipientSecret) -> Option<Zeroizing<[u8; 32]>> {
    let opened = sealing::open(sealed.as_bytes(), secret).ok()?;
    <[u8; 32]>::try_from(opened.as_slice()).ok().map(Zeroizing::new)
}

fn unusable() -> NodeError {
    NodeError::damaged("keys.sealed", "the storage key is not usable")
}
