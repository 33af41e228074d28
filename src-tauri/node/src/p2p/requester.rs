//! Identifies the sender of a request from its TLS key and its device certificate.

use super::validators::ValidatorDirectory;
use super::verified_certificates::VerifiedCertificates;
use crate::error::Result;
use crate::runtime::Node;
use ledger::{DeviceCertificate, Party, PublicKey, Subject};
use systems::State;
use systems::parties::records::Holder;
use systems::parties::state::Mandate;

/// Who sent a request to a validator.
#[derive(Clone, Debug)]
pub struct Requester {
    /// Whether its TLS key is that of another validator in force or voted in.
    pub is_validator: bool,
    /// The firm's device, if it presented a certificate that counts.
    pub device: Option<Device>,
}

/// A device whose certificate counts.
#[derive(Clone, Debug)]
pub struct Device {
    pub certificate: DeviceCertificate,
    /// The active mandate of the certificate's key; `None` for the root key of a party that is not registered yet.
    pub mandate: Option<Mandate>,
}

impl Requester {
    /// Identifies a peer. A certificate that does not count is ignored.
    pub fn identify(
        node: &Node,
        validators: &ValidatorDirectory,
        certificates: &VerifiedCertificates,
        peer: &PublicKey,
        credentials: &[u8],
    ) -> Result<Self> {
        let presented = certificates.verify(credentials);
        let device = match presented.filter(|certificate| certificate.node == *peer) {
            Some(certificate) => Device::with_mandate(node, certificate)?,
            None => None,
        };
        Ok(Self {
            is_validator: validators.is_seated(peer),
            device,
        })
    }

    /// The party for which it acts.
    pub fn party(&self) -> Option<Party> {
        self.device.as_ref().map(|device| device.certificate.party)
    }
}

impl Device {
    /// Checks a certificate's signature, and its key's mandate at the newest block.
    pub fn verify(node: &Node, certificate: DeviceCertificate) -> Result<Option<Self>> {
        if !certificate.is_signed_for(&node.network()) {
            return Ok(None);
        }
        Self::with_mandate(node, certificate)
    }

    /// Checks the mandate of a certificate whose signature has verified.
    fn with_mandate(node: &Node, certificate: DeviceCertificate) -> Result<Option<Self>> {
        let entry = node.entry(&Subject::party(&certificate.party))?;
        let Some(State::Party(party)) = entry.as_ref().map(|entry| &*entry.state) else {
            let is_root = certificate.key == *certificate.party.root_key();
            return Ok(is_root.then_some(Self {
                certificate,
                mandate: None,
            }));
        };
        let now = node.head().map_or_else(|| node.genesis().created(), |head| head.time);
        // A recovery kit may only replace the root key.
        let counts = |mandate: &&Mandate| {
            mandate.key == certificate.key && mandate.holder != Some(Holder::Kit) && mandate.is_active(now)
        };
        let mandate = party.keys.iter().find(counts).cloned();
        Ok(mandate.map(|mandate| Self {
            certificate,
            mandate: Some(mandate),
        }))
    }
}
