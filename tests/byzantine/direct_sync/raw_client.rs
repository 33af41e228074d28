//! A raw TLS 1.3 client with a node key, for sending bytes that the real client never would.

use super::Desktop;
use ledger::PublicKey;
use rcgen::{CertificateParams, KeyPair, PKCS_ED25519};
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::ring::default_provider;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer, ServerName, UnixTime};
use rustls::{ClientConfig, ClientConnection, DigitallySignedStruct, Error, SignatureScheme, StreamOwned};
use std::io::{Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::Arc;

/// Accepts every server certificate; server identity is not under test.
#[derive(Debug)]
struct AcceptAnyCertificate;

impl ServerCertVerifier for AcceptAnyCertificate {
    fn verify_server_cert(
        &self,
        _: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Err(Error::General("TLS 1.3 only".to_owned()))
    }

    fn verify_tls13_signature(
        &self,
        _: &[u8],
        _: &CertificateDer<'_>,
        _: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        Ok(HandshakeSignatureValid::assertion())
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        vec![SignatureScheme::ED25519]
    }
}

/// A client with its own node key that sends arbitrary bytes.
pub struct RawClient {
    pub key: PublicKey,
    config: Arc<ClientConfig>,
}

/// One connection of a [`RawClient`].
pub struct RawConnection(StreamOwned<ClientConnection, TcpStream>);

impl RawClient {
    pub fn new() -> Self {
        let pair = KeyPair::generate_for(&PKCS_ED25519).unwrap();
        let certificate = CertificateParams::default().self_signed(&pair).unwrap();
        let secret = PrivateKeyDer::Pkcs8(PrivatePkcs8KeyDer::from(pair.serialize_der()));
        let config = ClientConfig::builder_with_provider(Arc::new(default_provider()))
            .with_protocol_versions(&[&rustls::version::TLS13])
            .unwrap()
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(AcceptAnyCertificate))
            .with_client_auth_cert(vec![certificate.der().clone()], secret)
            .unwrap();
        Self {
            key: PublicKey::from_bytes(pair.public_key_raw().try_into().unwrap()).unwrap(),
            config: Arc::new(config),
        }
    }

    pub fn connect(&self, address: SocketAddr) -> RawConnection {
        let stream = TcpStream::connect(address).unwrap();
        let name = ServerName::try_from("localhost").unwrap();
        RawConnection(StreamOwned::new(
            ClientConnection::new(Arc::clone(&self.config), name).unwrap(),
            stream,
        ))
    }
}

impl RawConnection {
    /// Writes the bytes and returns whether all were accepted.
    pub fn send(&mut self, bytes: &[u8]) -> bool {
        self.0.write_all(bytes).and_then(|()| self.0.flush()).is_ok()
    }

    /// Closes the write side and returns the whole response.
    pub fn read_response(mut self) -> String {
        self.0.conn.send_close_notify();
        let _closed = self.0.flush();
        let _closed = self.0.sock.shutdown(Shutdown::Write);
        let mut text = Vec::new();
        // Bytes received before an error still count.
        let _end = self.0.read_to_end(&mut text);
        String::from_utf8_lossy(&text).into_owned()
    }
}

/// Builds the head of an exchange request; `more` supplies the remaining headers.
pub fn request_head(desktop: &Desktop, more: &str) -> String {
    let network = desktop.world.genesis.network();
    format!(
        "POST /v1/exchange HTTP/1.1\r\nhost: localhost\r\nsealroad-network: {network}\r\nsealroad-version: 1\r\n{more}"
    )
}
