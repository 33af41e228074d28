//! Caches the device certificates whose signature has verified. A desktop presents the same bytes every two seconds.

use ledger::{DeviceCertificate, Hash};
use lru::LruCache;
use parking_lot::Mutex;

/// About 3 MiB.
const MAX_CERTIFICATES: usize = 4_096;

/// The verified certificates of one network, by their exact bytes. Mandates can end, so they are never cached.
pub struct VerifiedCertificates {
    network: Hash,
    cache: Mutex<LruCache<Vec<u8>, DeviceCertificate>>,
}

impl VerifiedCertificates {
    pub fn new(network: Hash) -> Self {
        Self {
            network,
            cache: Mutex::new(LruCache::unbounded()),
        }
    }

    /// The certificate in these bytes, if it is signed for the network.
    pub fn verify(&self, bytes: &[u8]) -> Option<DeviceCertificate> {
        if let Some(known) = self.cache.lock().get(bytes) {
            return Some(known.clone());
        }
        let parsed = DeviceCertificate::parse(bytes).ok();
        let certificate = parsed.filter(|certificate| certificate.is_signed_for(&self.network))?;
        let mut cache = self.cache.lock();
        cache.put(bytes.to_vec(), certificate.clone());
        if cache.len() > MAX_CERTIFICATES {
            cache.pop_lru();
        }
        Some(certificate)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{Party, SecretKey};

    #[test]
    fn a_cached_certificate_vouches_for_no_other() {
        let [key, other] = [1, 2].map(|seed| SecretKey::from_seed(&[seed; 32]));
        let issue = |network| DeviceCertificate::issue(network, Party::of(key.public()), other.public(), [3; 32], &key);
        let genuine = issue(Hash([1; 32]));
        let altered = DeviceCertificate {
            party: Party::of(other.public()),
            ..genuine
        };
        let certificates = VerifiedCertificates::new(genuine.network);
        for _ in 0..2 {
            assert_eq!(certificates.verify(&genuine.to_bytes()).as_ref(), Some(&genuine));
            assert_eq!(certificates.verify(&altered.to_bytes()), None);
            assert_eq!(certificates.verify(&issue(Hash([2; 32])).to_bytes()), None);
        }
    }
}
