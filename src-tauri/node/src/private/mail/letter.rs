//! The content of an envelope: a private field or a mail, signed by the device that deposits it (`docs/protocol.md`,
//! section 24).

use crate::private::attachments::DocumentMetadata;
use crate::private::fields::PrivateValue;
use ledger::{Hash, Opening, Party, PublicKey, SecretKey, Time, verify_zip215};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Maximum size of a mail's body as JSON, in bytes.
pub const MAX_BODY_BYTES: usize = 64 * 1024;
/// Maximum characters of a topic.
const MAX_TOPIC_CHARS: usize = 60;
const SIGNATURE_DOMAIN: &[u8] = b"sealroad-letter.1\0";
const TAG_DOMAIN: &[u8] = b"sealroad-tag.1\0";

/// A message from one party to another.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mail {
    /// Its content.
    pub body: Value,
    /// The sender.
    pub from: Party,
    /// Drawn at random by the sender.
    pub id: Hash,
    /// The sender's clock.
    pub sent: Time,
    /// The recipient.
    pub to: Party,
    /// 1–60 of `[a-z0-9.-]`. If it begins with a business system and a dot, only that system's devices read it.
    pub topic: String,
}

impl Mail {
    pub(crate) fn is_valid(&self) -> bool {
        let allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b".-".contains(&byte);
        (1..=MAX_TOPIC_CHARS).contains(&self.topic.len())
            && self.topic.bytes().all(allowed)
            && self.body.to_string().len() <= MAX_BODY_BYTES
    }

    /// Identifies it among the mail of all senders.
    pub(crate) fn tag(&self) -> Hash {
        Hash::of_parts(&[TAG_DOMAIN, self.id.as_bytes(), self.from.root_key().as_bytes()])
    }
}

/// What an envelope holds.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Letter {
    /// A private field.
    Field {
        /// The content key, if the field names a document.
        key: Option<Hash>,
        opening: Opening,
    },
    Mail(Mail),
}

/// The tag of a private field's envelopes. The salt keeps validators from linking them to the record.
pub fn field_tag(opening: &Opening) -> Hash {
    let salt = opening.salt.as_bytes();
    let record = opening.record.as_bytes();
    Hash::of_parts(&[TAG_DOMAIN, salt, record, opening.name.as_bytes()])
}

/// The parties that may read a private field; none if it is malformed.
pub fn field_readers(opening: &Opening) -> Vec<Party> {
    let of_document = DocumentMetadata::from_opening(opening).map(|document| document.readers);
    let readers = of_document.or_else(|| Some(PrivateValue::from_opening(opening)?.readers));
    readers.unwrap_or_default()
}

fn signed_bytes(network: &Hash, content: &[u8]) -> Vec<u8> {
    [SIGNATURE_DOMAIN, network.as_bytes().as_slice(), content].concat()
}

impl Letter {
    /// Parses a letter's JSON.
    #[must_use]
    pub fn parse(content: &[u8]) -> Option<Self> {
        serde_json::from_slice::<Self>(content)
            .ok()
            .filter(|letter| match letter {
                Self::Field { opening, .. } => !field_readers(opening).is_empty(),
                Self::Mail(mail) => mail.is_valid(),
            })
    }

    /// The signature of a node key, followed by the JSON.
    #[must_use]
    pub fn sign(&self, network: &Hash, node: &SecretKey) -> Vec<u8> {
        let content = serde_json::to_vec(self).unwrap_or_default();
        [
            node.sign(&signed_bytes(network, &content)).as_slice(),
            content.as_slice(),
        ]
        .concat()
    }

    /// Parses a letter that this node key has signed.
    pub(crate) fn verify(bytes: &[u8], network: &Hash, node: &PublicKey) -> Option<Self> {
        let (signature, content) = bytes.split_first_chunk::<64>()?;
        verify_zip215(node, &signed_bytes(network, content), signature).then(|| Self::parse(content))?
    }

    /// The tag of its envelopes.
    pub(crate) fn tag(&self) -> Hash {
        match self {
            Self::Field { opening, .. } => field_tag(opening),
            Self::Mail(mail) => mail.tag(),
        }
    }

    /// The document that it names.
    pub(crate) fn document(&self) -> Option<Hash> {
        match self {
            Self::Field { opening, .. } => DocumentMetadata::from_opening(opening).map(|document| document.hash),
            Self::Mail(_) => None,
        }
    }
}
