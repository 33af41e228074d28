//! Encrypts documents to a list of recipients (section 11 of `docs/protocol.md`): the content is encrypted once with
//! ChaCha20-Poly1305 (RFC 8439), and its key is sealed to each recipient with HPKE (RFC 9180, mode base, X25519,
//! HKDF-SHA256, ChaCha20Poly1305).

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{ChaCha20Poly1305, KeyInit};
use hpke::{Deserializable, Kem, OpModeR, OpModeS, Serializable};
use rand_core::CryptoRng;
use serde::{Deserialize, Serialize};
use zeroize::{Zeroize, Zeroizing};

use crate::block::{DocumentError, parse_document};
use crate::text::is_strictly_ascending;

const FORMAT_TAG: &str = "sealroad-sealed.1";

type KemSuite = hpke::kem::X25519HkdfSha256;

/// Why a document cannot be sealed or opened.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SealError {
    /// Not a sealed document.
    #[error("not a sealed document: {0}")]
    Document(#[from] DocumentError),
    /// No recipients, or a duplicate.
    #[error("no recipient, or one twice")]
    Recipients,
    /// A recipient's key is not usable.
    #[error("a recipient's key is not a usable X25519 key")]
    Key,
    /// The reader's key is not among the recipients.
    #[error("not sealed to this key")]
    NotForThisKey,
    /// The document was modified, or the key is wrong.
    #[error("does not open: changed, or sealed otherwise")]
    Opening,
}

/// A recipient's X25519 secret key. Zeroised on drop and never printed.
pub struct RecipientSecret(<KemSuite as Kem>::PrivateKey);

impl RecipientSecret {
    /// Creates the key from 32 random bytes supplied by the caller.
    ///
    /// # Errors
    /// If they are not an X25519 key.
    pub fn from_bytes(bytes: &[u8; 32]) -> Result<Self, SealError> {
        <KemSuite as Kem>::PrivateKey::from_bytes(bytes)
            .map(Self)
            .map_err(|_| SealError::Key)
    }

    /// The public key to which others seal.
    #[must_use]
    pub fn public(&self) -> [u8; 32] {
        <KemSuite as Kem>::sk_to_pk(&self.0).to_bytes().into()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum FormatTag {
    #[serde(rename = "sealroad-sealed.1")]
    One,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Recipient {
    #[serde(with = "crate::text::hex_bytes")]
    enc: [u8; 32],
    #[serde(with = "crate::text::hex_bytes")]
    key: [u8; 32],
    #[serde(with = "crate::text::hex_bytes")]
    wrapped: [u8; 48],
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct SealedDocument {
    cipher: String,
    form: FormatTag,
    recipients: Vec<Recipient>,
}

/// Seals `content` to the X25519 keys of `recipients` and returns the document's bytes. `content_key` is 32 random bytes, used
/// for this content only; `rng` MUST be unpredictable.
///
/// # Errors
/// If there is no recipient, a duplicate, or an unusable key.
pub fn seal(
    content: &[u8],
    content_key: &[u8; 32],
    recipients: &[[u8; 32]],
    rng: &mut impl CryptoRng,
) -> Result<Vec<u8>, SealError> {
    let mut keys = recipients.to_vec();
    keys.sort_unstable();
    if keys.is_empty() || !is_strictly_ascending(&keys) {
        return Err(SealError::Recipients);
    }
    let payload = Payload {
        msg: content,
        aad: FORMAT_TAG.as_bytes(),
    };
    let cipher = ChaCha20Poly1305::new(content_key.into())
        .encrypt(&[0; 12].into(), payload)
        .map_err(|_| SealError::Opening)?;
    let wrap = |key: [u8; 32]| -> Result<Recipient, SealError> {
        let public = <KemSuite as Kem>::PublicKey::from_bytes(&key).map_err(|_| SealError::Key)?;
        let (enc, wrapped) = hpke::single_shot_seal_with_rng::<
            hpke::aead::ChaCha20Poly1305,
            hpke::kdf::HkdfSha256,
            KemSuite,
        >(&OpModeS::Base, &public, FORMAT_TAG.as_bytes(), content_key, b"", rng)
        .map_err(|_| SealError::Key)?;
        let wrapped = wrapped.try_into().map_err(|_| SealError::Key)?;
        Ok(Recipient {
            enc: enc.to_bytes().into(),
            key,
            wrapped,
        })
    };
    let recipients = keys.into_iter().map(wrap).collect::<Result<_, _>>()?;
    let sealed = SealedDocument {
        cipher: STANDARD.encode(cipher),
        form: FormatTag::One,
        recipients,
    };
    Ok(crate::canonical::to_bytes(&sealed).map_err(DocumentError::Canonical)?)
}

/// Opens a sealed document with a recipient's key.
///
/// # Errors
/// If the bytes are not a sealed document, not for this key, or were changed.
pub fn open(document: &[u8], secret: &RecipientSecret) -> Result<Zeroizing<Vec<u8>>, SealError> {
    let sealed: SealedDocument = parse_document(document)?;
    decrypt(&sealed, &*unwrap_key(&sealed, secret)?)
}

/// The content key of a sealed document, with which a recipient can let a further device read it.
///
/// # Errors
/// If the bytes are not a sealed document, or not for this key.
pub fn content_key(document: &[u8], secret: &RecipientSecret) -> Result<Zeroizing<[u8; 32]>, SealError> {
    let sealed: SealedDocument = parse_document(document)?;
    unwrap_key(&sealed, secret)
}

/// Opens a sealed document with its content key.
///
/// # Errors
/// If the bytes are not a sealed document, were changed, or have another content key.
pub fn open_with_content_key(document: &[u8], key: &[u8; 32]) -> Result<Zeroizing<Vec<u8>>, SealError> {
    let sealed: SealedDocument = parse_document(document)?;
    decrypt(&sealed, key)
}

fn unwrap_key(sealed: &SealedDocument, secret: &RecipientSecret) -> Result<Zeroizing<[u8; 32]>, SealError> {
    if sealed.recipients.is_empty() || !is_strictly_ascending(sealed.recipients.iter().map(|one| one.key)) {
        return Err(SealError::Recipients);
    }
    let own_key = secret.public();
    let recipient = sealed
        .recipients
        .iter()
        .find(|one| one.key == own_key)
        .ok_or(SealError::NotForThisKey)?;
    let enc = <KemSuite as Kem>::EncappedKey::from_bytes(&recipient.enc).map_err(|_| SealError::Opening)?;
    let mut unwrapped = hpke::single_shot_open::<hpke::aead::ChaCha20Poly1305, hpke::kdf::HkdfSha256, KemSuite>(
        &OpModeR::Base,
        &secret.0,
        &enc,
        FORMAT_TAG.as_bytes(),
        &recipient.wrapped,
        b"",
    )
    .map_err(|_| SealError::Opening)?;
    let key = <[u8; 32]>::try_from(unwrapped.as_slice()).map(Zeroizing::new);
    unwrapped.zeroize();
    key.map_err(|_| SealError::Opening)
}

fn decrypt(sealed: &SealedDocument, key: &[u8; 32]) -> Result<Zeroizing<Vec<u8>>, SealError> {
    let cipher = STANDARD.decode(&sealed.cipher).map_err(|_| SealError::Opening)?;
    let payload = Payload {
        msg: &cipher,
        aad: FORMAT_TAG.as_bytes(),
    };
    let content = ChaCha20Poly1305::new(key.into()).decrypt(&[0; 12].into(), payload);
    content.map(Zeroizing::new).map_err(|_| SealError::Opening)
}
