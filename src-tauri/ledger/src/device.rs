//! The device certificate, with which a mandated key binds a node key and a reading key to its party (section 23 of
//! `docs/protocol.md`).

use serde::{Deserialize, Serialize};

use crate::block::{DocumentError, parse_document};
use crate::hash::Hash;
use crate::ids::Party;
use crate::keys::{PublicKey, SecretKey, verify_zip215};

/// A statement that a device acts for a party. It counts only while `key` has an active mandate of that party.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeviceCertificate {
    /// The mandated key that signed it.
    pub key: PublicKey,
    /// The network id.
    pub network: Hash,
    /// The device's TLS key.
    pub node: PublicKey,
    /// The party.
    pub party: Party,
    /// The device's X25519 key, to which documents are sealed.
    #[serde(with = "crate::text::hex_bytes")]
    pub reading: [u8; 32],
    /// Ed25519 over the other members.
    #[serde(with = "crate::text::hex_bytes")]
    pub signature: [u8; 64],
}

impl DeviceCertificate {
    /// Signs a certificate with `key`.
    #[must_use]
    pub fn issue(network: Hash, party: Party, node: PublicKey, reading: [u8; 32], key: &SecretKey) -> Self {
        let mut certificate = Self {
            key: key.public(),
            network,
            node,
            party,
            reading,
            signature: [0; 64],
        };
        certificate.signature = key.sign(&certificate.signed_bytes());
        certificate
    }

    /// Parses a certificate without verifying it.
    ///
    /// # Errors
    /// If the bytes are not canonical or not of the form of section 23.
    pub fn parse(bytes: &[u8]) -> Result<Self, DocumentError> {
        parse_document(bytes)
    }

    /// The canonical bytes.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let signature = hex::encode(self.signature);
        format!(r#"{{{},"signature":"{signature}"}}"#, self.members()).into_bytes()
    }

    /// Whether it is for this network and its signature verifies. The mandate is checked against the ledger.
    #[must_use]
    pub fn is_signed_for(&self, network: &Hash) -> bool {
        self.network == *network && verify_zip215(&self.key, &self.signed_bytes(), &self.signature)
    }

    fn signed_bytes(&self) -> Vec<u8> {
        format!(r#"{{"domain":"sealroad-device.1",{}}}"#, self.members()).into_bytes()
    }

    fn members(&self) -> String {
        let Self {
            key,
            network,
            node,
            party,
            ..
        } = self;
        let reading = hex::encode(self.reading);
        format!(r#""key":"{key}","network":"{network}","node":"{node}","party":"{party}","reading":"{reading}""#)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(seed: u8) -> SecretKey {
        SecretKey::from_seed(&[seed; 32])
    }

    #[test]
    fn signature_covers_every_member() {
        let network = Hash([1; 32]);
        let issued = DeviceCertificate::issue(network, Party::of(key(1).public()), key(2).public(), [3; 32], &key(4));
        assert_eq!(DeviceCertificate::parse(&issued.to_bytes()).unwrap(), issued);
        assert!(issued.is_signed_for(&network));
        assert!(!issued.is_signed_for(&Hash([2; 32])));
        let changes: [fn(&mut DeviceCertificate); 5] = [
            |changed| changed.key = key(5).public(),
            |changed| changed.network = Hash([5; 32]),
            |changed| changed.node = key(5).public(),
            |changed| changed.party = Party::of(key(5).public()),
            |changed| changed.reading = [5; 32],
        ];
        for change in changes {
            let mut changed = issued.clone();
            change(&mut changed);
            assert!(!changed.is_signed_for(&changed.network));
        }
    }
}
