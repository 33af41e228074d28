//! Tests of the mutual TLS handshake and of certificate key extraction.

use super::super::tls::{CertificateRejection, key_of};
use super::*;
use rustls::pki_types::CertificateDer;
use rustls::sign::{CertifiedKey, SingleCertAndKey};

fn pinned_config() -> rustls::ConfigBuilder<ClientConfig, rustls::client::WantsClientCert> {
    let check = KeyVerifier {
        expected: Some(key(SERVER)),
    };
    ClientConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
        .with_protocol_versions(&[&rustls::version::TLS13])
        .unwrap()
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(check))
}

fn head_request() -> String {
    request_head("GET /v1/head?here", "connection: close\r\n\r\n")
}

/// Whether a client with this configuration gets a response.
fn is_answered(server: &Transport, config: ClientConfig) -> bool {
    let mut raw = connect_raw_with(server, config);
    // A failed handshake may surface on the write or on the read.
    let _refused_at_once = raw.write_all(head_request().as_bytes());
    read_response(&mut raw) == (200, "here".to_owned())
}

fn certificate(seed: u8) -> CertificateDer<'static> {
    certified_key(seed).cert[0].clone()
}

fn certified_key(seed: u8) -> Arc<CertifiedKey> {
    TlsIdentity::new(secret_key(seed)).unwrap().certified_key().clone()
}

#[test]
fn client_rejects_unexpected_server_key() {
    let (server, _host) = start_server(Limits::default());
    let net = start_client(MEMBER, &server);
    let address = net.book().addresses(&key(SERVER));
    net.book().invite(key(OTHER_MEMBER), &address, Instant::now()).unwrap();
    let response = net.request_blocking(key(OTHER_MEMBER), Path::Head, "", Bytes::new());
    assert_eq!(response, Err(RequestError::WrongKey));
    wait_until(|| fault_count(&server, "net.refused-us") == 1);
    assert_eq!(
        result_code(net.request_blocking(key(SERVER), Path::Head, "", Bytes::new())),
        "answered"
    );
}

#[test]
fn server_rejects_client_without_certificate() {
    let (server, _host) = start_server(Limits::default());
    assert!(is_answered(
        &server,
        TlsIdentity::new(secret_key(UNKNOWN_PEER))
            .unwrap()
            .client_config(key(SERVER))
            .unwrap()
    ));
    assert!(!is_answered(&server, pinned_config().with_no_client_auth()));
    wait_until(|| fault_count(&server, "net.no-certificate") == 1);
}

#[test]
fn server_requires_single_certificate_and_matching_secret_key() {
    let (server, _host) = start_server(Limits::default());
    let shown = |chain: Vec<CertificateDer<'static>>, signs: u8| {
        let with = CertifiedKey::new(chain, Arc::clone(&certified_key(signs).key));
        pinned_config().with_client_cert_resolver(Arc::new(SingleCertAndKey::from(with)))
    };
    assert!(is_answered(&server, shown(vec![certificate(MEMBER)], MEMBER)));
    assert!(!is_answered(
        &server,
        shown(vec![certificate(MEMBER), certificate(MEMBER)], MEMBER)
    ));
    wait_until(|| fault_count(&server, "net.wrong-key") == 1);
    assert!(
        !is_answered(&server, shown(vec![certificate(MEMBER)], UNKNOWN_PEER)),
        "another key's certificate"
    );
    wait_until(|| fault_count(&server, "net.wrong-key") == 2);
}

#[test]
fn server_rejects_tls_1_2() {
    let (server, _host) = start_server(Limits::default());
    let old = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
        .with_protocol_versions(&[&rustls::version::TLS12])
        .unwrap()
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(KeyVerifier {
            expected: Some(key(SERVER)),
        }))
        .with_client_cert_resolver(Arc::new(SingleCertAndKey::from(certified_key(MEMBER))));
    let mut raw = connect_raw_with(&server, old);
    let error = raw.write_all(b"GET").unwrap_err().to_string();
    assert!(error.contains("ProtocolVersion"), "{error}");
    wait_until(|| fault_count(&server, "net.tls-version") == 1);
}

#[test]
fn counts_plaintext_and_stalled_handshakes() {
    let (server, _host) = start_server(Limits::default());
    let mut stream = TcpStream::connect(server.address().unwrap()).unwrap();
    stream.write_all(b"GET / HTTP/1.1\r\n\r\n").unwrap();
    let mut end = Vec::new();
    stream.read_to_end(&mut end).ok();
    wait_until(|| fault_count(&server, "net.no-tls") == 1);
    let quick = Limits {
        handshake_timeout: Duration::from_millis(50),
        ..Limits::default()
    };
    let (server, _host) = super::start_server(quick);
    let mut silent = TcpStream::connect(server.address().unwrap()).unwrap();
    silent.read_to_end(&mut end).ok();
    wait_until(|| fault_count(&server, "net.slow-handshake") == 1);
}

/// A public key with a dummy signer, for building certificates of invalid keys.
struct UnsignedKey([u8; 32]);

impl rcgen::PublicKeyData for UnsignedKey {
    fn der_bytes(&self) -> &[u8] {
        &self.0
    }

    fn algorithm(&self) -> &'static rcgen::SignatureAlgorithm {
        &rcgen::PKCS_ED25519
    }
}

impl rcgen::SigningKey for UnsignedKey {
    fn sign(&self, _message: &[u8]) -> Result<Vec<u8>, rcgen::Error> {
        Ok(vec![0; 64])
    }
}

#[test]
fn extracts_key_only_from_valid_ed25519_certificates() {
    assert_eq!(key_of(&certificate(MEMBER)), Ok(key(MEMBER)));
    let bare = |bytes: [u8; 32]| {
        let generated = rcgen::CertificateParams::default()
            .self_signed(&UnsignedKey(bytes))
            .unwrap();
        key_of(generated.der())
    };
    assert_eq!(bare(*key(UNKNOWN_PEER).as_bytes()), Ok(key(UNKNOWN_PEER)));
    let mut identity = [0; 32];
    identity[0] = 1;
    assert_eq!(bare(identity), Err(CertificateRejection::NoKey), "small order");
    assert_eq!(bare([0xff; 32]), Err(CertificateRejection::NoKey), "not canonical");
    let curve = rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
    let generated = rcgen::CertificateParams::default().self_signed(&curve).unwrap();
    assert_eq!(
        key_of(generated.der()),
        Err(CertificateRejection::NoKey),
        "another curve"
    );
    assert_eq!(
        key_of(&CertificateDer::from_slice(b"\x30\x03\x02\x01\x01")),
        Err(CertificateRejection::NoKey)
    );
}
