//! Signs and encrypts the files in the storage. Encryption alone would not prove who wrote a file.

use crate::advice::ChannelKeys;
use base::error::{Result, UserError};
use ledger::sealing::{self, RecipientSecret};
use ledger::{Hash, PublicKey, SecretKey, verify_zip215};
use serde::Serialize;
use serde::de::DeserializeOwned;

const SIGNATURE_CONTEXT: &[u8] = b"sealroad-letters.1";
const PIECE_CONTEXT: &[u8] = b"sealroad-pieces.1";
/// Tells a carbon copy from a piece.
const COPY_NAME: Hash = Hash([0; 32]);

/// One side's keys of one channel.
pub(super) struct KeyPair {
    signing: SecretKey,
    pub reading: RecipientSecret,
}

impl KeyPair {
    pub fn from_seed(seed: &Hash) -> Result<Self> {
        let derive = |purpose: &[u8]| Hash::of_parts(&[purpose, seed.as_bytes()]);
        Ok(Self {
            signing: SecretKey::from_seed(derive(b"signing").as_bytes()),
            reading: RecipientSecret::from_bytes(derive(b"reading").as_bytes()).map_err(UserError::bad_reply)?,
        })
    }

    pub fn public(&self) -> ChannelKeys {
        ChannelKeys {
            signing: self.signing.public(),
            reading: Hash(self.reading.public()),
        }
    }
}

/// The signature covers the reader's key, so that the reader cannot pass the content on as if written to another firm.
fn signed_bytes(context: &[u8], reader: &[u8; 32], content: &[u8]) -> Vec<u8> {
    [context, reader, content].concat()
}

fn seal_bytes(context: &[u8], content: &[u8], author: &KeyPair, reader: &Hash) -> Result<String> {
    let signature = author.signing.sign(&signed_bytes(context, reader.as_bytes(), content));
    let sealed = node::seal(&[&signature, content].concat(), &[reader.0])?;
    String::from_utf8(sealed.map_err(UserError::bad_reply)?).map_err(UserError::bad_reply)
}

pub(super) fn seal(value: &impl Serialize, author: &KeyPair, reader: &Hash) -> Result<String> {
    let content = serde_json::to_vec(value).map_err(UserError::bad_reply)?;
    seal_bytes(SIGNATURE_CONTEXT, &content, author, reader)
}

/// The content, if it is sealed to `reader` and signed by the key that `author` gives for it.
pub(super) fn open<T: DeserializeOwned>(
    sealed: &[u8],
    reader: &RecipientSecret,
    author: impl FnOnce(&T) -> Option<PublicKey>,
) -> Option<T> {
    let opened = sealing::open(sealed, reader).ok()?;
    let (signature, content) = opened.split_first_chunk()?;
    let value = serde_json::from_slice(content).ok()?;
    let signed = signed_bytes(SIGNATURE_CONTEXT, &reader.public(), content);
    verify_zip215(&author(&value)?, &signed, signature).then_some(value)
}

fn piece_context(name: &Hash) -> Vec<u8> {
    [PIECE_CONTEXT, name.as_bytes()].concat()
}

pub(super) fn seal_piece(name: &Hash, piece: &[u8], author: &KeyPair, reader: &Hash) -> Result<String> {
    seal_bytes(&piece_context(name), piece, author, reader)
}

/// A piece of an attachment, if `author` has sealed it to `reader` under this name.
pub(super) fn open_piece(name: &Hash, sealed: &[u8], reader: &RecipientSecret, author: &PublicKey) -> Option<Vec<u8>> {
    let opened = sealing::open(sealed, reader).ok()?;
    let (signature, piece) = opened.split_first_chunk()?;
    let signed = signed_bytes(&piece_context(name), &reader.public(), piece);
    verify_zip215(author, &signed, signature).then(|| piece.to_vec())
}

/// Seals a carbon copy, which the partner keeps and cannot read.
pub(super) fn seal_to_self(content: &[u8], keys: &KeyPair) -> Result<String> {
    seal_piece(&COPY_NAME, content, keys, &keys.public().reading)
}

pub(super) fn open_from_self(sealed: &str, keys: &KeyPair) -> Option<Vec<u8>> {
    open_piece(&COPY_NAME, sealed.as_bytes(), &keys.reading, &keys.public().signing)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_reader_opens_and_only_the_author_is_believed() {
        let [author, reader, stranger] = [1, 2, 3].map(|seed| KeyPair::from_seed(&Hash([seed; 32])).unwrap());
        let read = |sealed: &str, by: &KeyPair| {
            open::<String>(sealed.as_bytes(), &by.reading, |_| Some(author.public().signing))
        };
        let genuine = seal(&"order", &author, &reader.public().reading).unwrap();
        assert_eq!(read(&genuine, &reader).as_deref(), Some("order"));
        assert_eq!(read(&genuine, &stranger), None);
        let forged = seal(&"order", &stranger, &reader.public().reading).unwrap();
        assert_eq!(read(&forged, &reader), None);
    }
}
