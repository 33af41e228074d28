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
use zeroize::Zeroizing;

/// The secret of a folder. It is kept in the key file, and sealed to the recovery kit. Once this process has had it, it
/// can open the databases.
#[derive(Clone)]
pub struct StorageKey {
    pub(crate) seed: Zeroizing<[u8; 32]>,
    /// Names it. Backups of releases up to 0.4.0 are sealed to this X25519 key.
    pub public: Hash,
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

    /// A new key.
    ///
    /// # Errors
    /// If the operating system has no randomness.
    pub fn generate() -> Result<Self> {
        Self::from_seed(Zeroizing::new(crate::random()?)).ok_or_else(unusable)
    }

    /// The key of a seed. From then on this process opens its databases.
    #[must_use]
    pub fn from_seed(seed: Zeroizing<[u8; 32]>) -> Option<Self> {
        let public = Hash(backup_secret(&seed)?.public());
        let pages = Zeroizing::new(Hash::of_parts(&[b"sealroad-databases.1", &*seed]).0);
        cipher::remember(public, PageKey::new(&pages));
        Some(Self { seed, public })
    }

    pub(crate) fn seal_to_kit(&self, kit: &PublicKey) -> Result<String> {
        seal_to_kit(&self.seed, kit)
    }

    pub(crate) fn open_with_kit(sealed: &str, kit_seed: &[u8; 32]) -> Option<Self> {
        Self::from_seed(KeySeed::open_with_kit(sealed, kit_seed)?.0)
    }

    /// Opens a key that was sealed to our public key.
    pub(crate) fn open(&self, sealed: &str) -> Option<Zeroizing<[u8; 32]>> {
        open_key(sealed, &backup_secret(&self.seed)?)
    }

    fn cipher(&self) -> XChaCha20Poly1305 {
        let key = Zeroizing::new(Hash::of_parts(&[b"sealroad-at-rest.1", &*self.seed]).0);
        XChaCha20Poly1305::new(&Key::from(*key))
    }

    /// Opens a value that an earlier release encrypted by itself: the nonce and the ciphertext, in hex.
    pub(crate) fn decrypt(&self, text: &str) -> Option<Vec<u8>> {
        let bytes = hex::decode(text).ok()?;
        let (nonce, encrypted) = bytes.split_first_chunk::<24>()?;
        self.cipher().decrypt(&XNonce::from(*nonce), encrypted).ok()
    }
}

fn backup_secret(seed: &[u8; 32]) -> Option<RecipientSecret> {
    let secret = Zeroizing::new(Hash::of_parts(&[b"sealroad-backups.1", seed]).0);
    RecipientSecret::from_bytes(&secret).ok()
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
