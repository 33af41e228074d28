//! Seals keys to the X25519 form of a recovery kit's public key, so that nobody has to fetch the kit (decision 0091).

use crate::error::{NodeError, Result};
use crate::keystore::KEYSTORE_FILE;
use crate::storage_key::{open_key, seal_key};
use chacha20poly1305::aead::{Aead, KeyInit, Payload};
use chacha20poly1305::{Key, XChaCha20Poly1305, XNonce};
use ed25519_dalek::{SigningKey, VerifyingKey};
use ledger::PublicKey;
use ledger::sealing::RecipientSecret;
use zeroize::Zeroizing;

/// The seed of a key that a recovery kit has opened.
pub struct KeySeed(pub(crate) Zeroizing<[u8; 32]>);

impl KeySeed {
    /// Opens what was sealed to the public key of the kit with this seed.
    #[must_use]
    pub fn open_with_kit(sealed: &str, kit_seed: &[u8; 32]) -> Option<Self> {
        let scalar = Zeroizing::new(SigningKey::from_bytes(kit_seed).to_scalar_bytes());
        open_key(sealed, &RecipientSecret::from_bytes(&scalar).ok()?).map(Self)
    }

    /// Opens a key as earlier releases encrypted it, under a secret from the kit's seed: hex of the nonce and the
    /// XChaCha20-Poly1305 ciphertext, with the key's name as associated data.
    #[must_use]
    pub fn open_with_secret(name: &str, encrypted: &str, secret: &[u8; 32]) -> Option<Self> {
        let bytes = hex::decode(encrypted).ok()?;
        let (nonce, ciphertext) = bytes.split_first_chunk::<24>()?;
        let payload = Payload {
            msg: ciphertext,
            aad: name.as_bytes(),
        };
        let opened = XChaCha20Poly1305::new(&Key::from(*secret)).decrypt(&XNonce::from(*nonce), payload);
        let opened = Zeroizing::new(opened.ok()?);
        Some(Self(Zeroizing::new(opened.as_slice().try_into().ok()?)))
    }
}

pub fn seal_to_kit(seed: &[u8; 32], kit: &PublicKey) -> Result<String> {
    let kit = VerifyingKey::from_bytes(kit.as_bytes())
        .map_err(|_| NodeError::damaged(KEYSTORE_FILE, "the key of the recovery kit is not usable"))?;
    seal_key(seed, kit.to_montgomery().to_bytes())
}
