//! Mutual TLS 1.3 between node keys: the certificate only wraps an Ed25519 key, which is the identity.
//!
//! Names, issuers and expiry are ignored, because peers are known by key. Sessions are not resumed, so that every
//! connection proves the key.

use std::fmt;
use std::sync::Arc;

use ledger::{PublicKey, SecretKey};
use rustls::client::Resumption;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{CryptoProvider, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::sign::{CertifiedKey, Signer, SigningKey, SingleCertAndKey};
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, DistinguishedName, Error, OtherError, PeerIncompatible,
    ServerConfig, SignatureAlgorithm, SignatureScheme,
};

/// The prefix of an Ed25519 key's 32 bytes in its SubjectPublicKeyInfo (RFC 8410, 4).
const SPKI_PREFIX: [u8; 12] = [0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00];

/// Why a peer's certificate is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CertificateRejection {
    /// More than one certificate.
    #[error("a chain of certificates where one is expected")]
    Chain,
    /// Not the certificate of a canonical Ed25519 key of prime order.
    #[error("not the certificate of an Ed25519 key")]
    NoKey,
    /// The key is not the expected one.
    #[error("another key than expected")]
    OtherKey,
}

/// Why a handshake failed, for counting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HandshakeFault {
    /// The peer presented no certificate.
    NoCertificate,
    /// The peer does not support TLS 1.3.
    Version,
    /// The certificate is not one of the expected Ed25519 key.
    Key,
    /// The peer refused us.
    RefusedUs,
    /// Not TLS, or the connection broke.
    Broken,
    /// The handshake timed out.
    Slow,
}

impl HandshakeFault {
    /// The stable code, used as the translation key.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::NoCertificate => "net.no-certificate",
            Self::Version => "net.tls-version",
            Self::Key => "net.wrong-key",
            Self::RefusedUs => "net.refused-us",
            Self::Broken => "net.no-tls",
            Self::Slow => "net.slow-handshake",
        }
    }

    /// Classifies a handshake error.
    #[must_use]
    pub fn classify(error: &(dyn std::error::Error + 'static)) -> Self {
        find_tls_error(error).map_or(Self::Broken, Self::from_tls_error)
    }

    /// Classifies the TLS error in an error's source chain, if there is one.
    #[must_use]
    pub fn from_source_chain(error: &(dyn std::error::Error + 'static)) -> Option<Self> {
        find_tls_error(error).map(Self::from_tls_error)
    }

    fn from_tls_error(error: &Error) -> Self {
        match error {
            Error::NoCertificatesPresented => Self::NoCertificate,
            Error::PeerIncompatible(
                PeerIncompatible::Tls13RequiredForQuic
                | PeerIncompatible::SupportedVersionsExtensionRequired
                | PeerIncompatible::Tls12NotOffered
                | PeerIncompatible::Tls12NotOfferedOrEnabled
                | PeerIncompatible::ServerDoesNotSupportTls12Or13
                | PeerIncompatible::ServerTlsVersionIsDisabledByOurConfig,
            ) => Self::Version,
            Error::InvalidCertificate(_) => Self::Key,
            Error::AlertReceived(_) => Self::RefusedUs,
            _ => Self::Broken,
        }
    }
}

/// Finds the TLS error in a source chain; an I/O error hides its inner error from `source`.
fn find_tls_error<'a>(error: &'a (dyn std::error::Error + 'static)) -> Option<&'a Error> {
    let mut next = Some(error);
    while let Some(error) = next {
        if let Some(found) = error.downcast_ref::<Error>() {
            return Some(found);
        }
        let held = error.downcast_ref::<std::io::Error>().and_then(std::io::Error::get_ref);
        next = match held {
            Some(held) => Some(held),
            None => error.source(),
        };
    }
    None
}

/// Our TLS identity, built once for all connections.
#[derive(Clone)]
pub struct TlsIdentity {
    certified: Arc<CertifiedKey>,
    provider: Arc<CryptoProvider>,
}

impl TlsIdentity {
    /// Builds the self-signed certificate of our node key. The secret key is not exported; it only signs.
    ///
    /// # Errors
    /// If the certificate cannot be built.
    pub fn new(key: Arc<SecretKey>) -> Result<Self, rcgen::Error> {
        let signing_key = NodeKeySigner {
            public: key.public(),
            secret: key,
        };
        let certificate = rcgen::CertificateParams::default().self_signed(&signing_key)?;
        let chain = vec![certificate.der().clone()];
        Ok(Self {
            certified: Arc::new(CertifiedKey::new(chain, Arc::new(signing_key))),
            provider: Arc::new(rustls::crypto::ring::default_provider()),
        })
    }

    /// The certificate with its signing key.
    pub const fn certified_key(&self) -> &Arc<CertifiedKey> {
        &self.certified
    }

    fn resolver(&self) -> Arc<SingleCertAndKey> {
        Arc::new(SingleCertAndKey::from(Arc::clone(self.certified_key())))
    }

    /// The server configuration: TLS 1.3 only, with a client certificate required.
    ///
    /// # Errors
    /// If the crypto provider lacks TLS 1.3.
    pub fn server_config(&self) -> Result<ServerConfig, Error> {
        let mut config = ServerConfig::builder_with_provider(Arc::clone(&self.provider))
            .with_protocol_versions(&[&rustls::version::TLS13])?
            .with_client_cert_verifier(Arc::new(KeyVerifier { expected: None }))
            .with_cert_resolver(self.resolver());
        config.send_tls13_tickets = 0;
        config.max_early_data_size = 0;
        Ok(config)
    }

    /// The client configuration for one peer: TLS 1.3 only, pinned to its key.
    ///
    /// # Errors
    /// If the crypto provider lacks TLS 1.3.
    pub fn client_config(&self, peer: PublicKey) -> Result<ClientConfig, Error> {
        let mut config = ClientConfig::builder_with_provider(Arc::clone(&self.provider))
            .with_protocol_versions(&[&rustls::version::TLS13])?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(KeyVerifier { expected: Some(peer) }))
            .with_client_cert_resolver(self.resolver());
        config.resumption = Resumption::disabled();
        config.enable_sni = false;
        Ok(config)
    }
}

/// Adapts the node key to the signing traits of rcgen and rustls.
struct NodeKeySigner {
    secret: Arc<SecretKey>,
    public: PublicKey,
}

impl fmt::Debug for NodeKeySigner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "OurKey({})", self.public)
    }
}

impl rcgen::PublicKeyData for NodeKeySigner {
    fn der_bytes(&self) -> &[u8] {
        self.public.as_bytes()
    }

    fn algorithm(&self) -> &'static rcgen::SignatureAlgorithm {
        &rcgen::PKCS_ED25519
    }
}

impl rcgen::SigningKey for NodeKeySigner {
    fn sign(&self, message: &[u8]) -> Result<Vec<u8>, rcgen::Error> {
        Ok(self.secret.sign(message).to_vec())
    }
}

impl SigningKey for NodeKeySigner {
    fn choose_scheme(&self, offered: &[SignatureScheme]) -> Option<Box<dyn Signer>> {
        offered.contains(&SignatureScheme::ED25519).then(|| {
            let signer = NodeKeySigner {
                secret: Arc::clone(&self.secret),
                public: self.public,
            };
            Box::new(signer) as Box<dyn Signer>
        })
    }

    fn algorithm(&self) -> SignatureAlgorithm {
        SignatureAlgorithm::ED25519
    }
}

impl Signer for NodeKeySigner {
    fn sign(&self, message: &[u8]) -> Result<Vec<u8>, Error> {
        Ok(self.secret.sign(message).to_vec())
    }

    fn scheme(&self) -> SignatureScheme {
        SignatureScheme::ED25519
    }
}

/// The node key in a certificate.
///
/// # Errors
/// Unless it is the certificate of one canonical Ed25519 key.
pub fn key_of(certificate: &CertificateDer<'_>) -> Result<PublicKey, CertificateRejection> {
    let parsed = ParsedCertificate::try_from(certificate).map_err(|_| CertificateRejection::NoKey)?;
    let info = parsed.subject_public_key_info();
    let bytes = info
        .as_ref()
        .strip_prefix(&SPKI_PREFIX)
        .ok_or(CertificateRejection::NoKey)?;
    let bytes: [u8; 32] = bytes.try_into().map_err(|_| CertificateRejection::NoKey)?;
    PublicKey::from_bytes(bytes).map_err(|_| CertificateRejection::NoKey)
}

/// The key that a completed handshake has authenticated.
///
/// # Errors
/// As [`key_of`]; also when there is no certificate or more than one.
pub fn authenticated_key(chain: Option<&[CertificateDer<'_>]>) -> Result<PublicKey, CertificateRejection> {
    match chain {
        Some([one]) => key_of(one),
        Some([]) | None => Err(CertificateRejection::NoKey),
        Some(_) => Err(CertificateRejection::Chain),
    }
}

/// Accepts one Ed25519 certificate, of the expected key where one is expected.
#[derive(Debug)]
pub(super) struct KeyVerifier {
    pub(super) expected: Option<PublicKey>,
}

impl KeyVerifier {
    fn check(&self, certificate: &CertificateDer<'_>, others: &[CertificateDer<'_>]) -> Result<(), Error> {
        let checked = if others.is_empty() {
            key_of(certificate)
        } else {
            Err(CertificateRejection::Chain)
        };
        let refused = match (checked, self.expected) {
            (Ok(key), Some(expected)) if key != expected => CertificateRejection::OtherKey,
            (Ok(_), _) => return Ok(()),
            (Err(refused), _) => refused,
        };
        let other = CertificateError::Other(OtherError(Arc::new(refused)));
        Err(Error::InvalidCertificate(other))
    }

    fn verify_handshake_signature(
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let algorithms = rustls::crypto::ring::default_provider().signature_verification_algorithms;
        if signed.scheme != SignatureScheme::ED25519 {
            return Err(Error::InvalidCertificate(CertificateError::BadSignature));
        }
        verify_tls13_signature(message, certificate, signed, &algorithms)
    }
}

impl ServerCertVerifier for KeyVerifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        others: &[CertificateDer<'_>],
        _name: &ServerName<'_>,
        _ocsp: &[u8],
        _now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        self.check(certificate, others)?;
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _message: &[u8],
        _certificate: &CertificateDer<'_>,
        _signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Err(Error::PeerIncompatible(PeerIncompatible::Tls12NotOfferedOrEnabled))
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Self::verify_handshake_signature(message, certificate, signed)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        vec![SignatureScheme::ED25519]
    }
}

impl ClientCertVerifier for KeyVerifier {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &[]
    }

    fn verify_client_cert(
        &self,
        certificate: &CertificateDer<'_>,
        others: &[CertificateDer<'_>],
        _now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        self.check(certificate, others)?;
        Ok(ClientCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _message: &[u8],
        _certificate: &CertificateDer<'_>,
        _signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Err(Error::PeerIncompatible(PeerIncompatible::Tls12NotOfferedOrEnabled))
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Self::verify_handshake_signature(message, certificate, signed)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        vec![SignatureScheme::ED25519]
    }
}
