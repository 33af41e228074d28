//! Fixtures for transport tests that run nodes over loopback sockets.

mod exchange;
mod handshake;
mod limits;
mod links;

use super::tls::{KeyVerifier, TlsIdentity};
use super::*;
use rustls::{ClientConfig, ClientConnection, StreamOwned};
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::sync::mpsc::{Receiver, Sender, channel};

/// The network id used in these tests.
const NETWORK: Hash = Hash([7; 32]);

fn secret_key(seed: u8) -> Arc<SecretKey> {
    Arc::new(SecretKey::from_seed(&[seed; 32]))
}

fn key(seed: u8) -> PublicKey {
    secret_key(seed).public()
}

/// Key seeds by role; all other seeds are unknown peers.
const SERVER: u8 = 1;
const VALIDATOR: u8 = 2;
const MEMBER: u8 = 3;
const OTHER_MEMBER: u8 = 4;
const UNKNOWN_PEER: u8 = 9;

/// A gate that blocks handlers: it signals each arrival and waits for release.
type Gate = (Sender<()>, Arc<Mutex<Receiver<()>>>);

/// A mock service for the tests.
#[derive(Default)]
struct MockService {
    /// Receives the bodies of consensus requests, in arrival order.
    consensus_bodies: Mutex<Option<Sender<Bytes>>>,
    /// If set, evidence and consensus requests block at this gate.
    gate: Mutex<Option<Gate>>,
    /// Each keeps a streamed response open.
    open_streams: Mutex<Vec<Sender<Bytes>>>,
}

impl MockService {
    /// Closes the gate. Returns the channels that signal arrivals and release them.
    fn close_gate(&self) -> (Receiver<()>, Sender<()>) {
        let (entered, enters) = channel();
        let (out, leave) = channel();
        *self.gate.lock() = Some((entered, Arc::new(Mutex::new(leave))));
        (enters, out)
    }

    fn pass_gate(&self) {
        let gate = self.gate.lock().clone();
        if let Some((entered, leave)) = gate {
            entered.send(()).ok();
            // Once the sender is dropped, all handlers pass.
            leave.lock().recv().ok();
        }
    }

    fn capture_consensus(&self) -> Receiver<Bytes> {
        let (sender, bodies) = channel();
        *self.consensus_bodies.lock() = Some(sender);
        bodies
    }
}

impl PeerService for MockService {
    fn role(&self, peer: &PublicKey) -> Role {
        match *peer {
            peer if peer == key(VALIDATOR) || peer == key(SERVER) => Role::Validator,
            peer if peer == key(MEMBER) || peer == key(OTHER_MEMBER) => Role::Member,
            _ => Role::Unknown,
        }
    }

    fn handle(&self, _from: PublicKey, request: PeerRequest) -> Reply {
        let number = || request.query.parse::<usize>().unwrap();
        match request.path {
            Path::Exchange => Reply::whole(request.body),
            Path::Head => Reply::whole(request.query),
            Path::Documents => Reply::whole(vec![5; number()]),
            Path::Blocks => Reply::streamed((0..number()).map(|part| Bytes::from(vec![part as u8; 1 << 20]))),
            Path::Light => panic!("the answer fails"),
            Path::RecordStatus => {
                Reply::refused(404, "record.unknown", "no such record").with_penalty("record.unknown", 1)
            }
            Path::Follow => {
                let (sender, parts) = channel();
                sender.send(Bytes::from_static(b"block")).unwrap();
                self.open_streams.lock().push(sender);
                Reply::streamed(parts.into_iter())
            }
            Path::Evidence => {
                self.pass_gate();
                Reply::whole("evidence")
            }
            Path::Consensus => {
                if let Some(bodies) = &*self.consensus_bodies.lock() {
                    bodies.send(request.body).unwrap();
                }
                self.pass_gate();
                Reply::whole(Bytes::new())
            }
            Path::Records => Reply::whole(request.body.len().to_string()),
            Path::Apply => Reply::whole(request.credentials),
            Path::RecordsWanted | Path::Peers | Path::Mailbox | Path::Attest => Reply::whole(Bytes::new()),
        }
    }
}

fn start_node(seed: u8, listen: Option<u16>, limits: Limits, host: &Arc<MockService>) -> Transport {
    let config = TransportConfig {
        key: secret_key(seed),
        network: NETWORK,
        listen: listen.map(|port| (Ipv4Addr::LOCALHOST, port).into()),
        workers: 1,
        limits,
    };
    Transport::start(config, Arc::clone(host) as Arc<dyn PeerService>).unwrap()
}

/// Starts a test server with its mock service.
fn start_server(limits: Limits) -> (Transport, Arc<MockService>) {
    let host = Arc::new(MockService::default());
    (start_node(SERVER, Some(0), limits, &host), host)
}

/// Starts a client-only node that knows the server.
fn start_client(seed: u8, server: &Transport) -> Transport {
    client_with(seed, server, Limits::default())
}

fn client_with(seed: u8, server: &Transport, limits: Limits) -> Transport {
    let net = start_node(seed, None, limits, &Arc::new(MockService::default()));
    let address = server.address().unwrap().into();
    net.book().invite(key(SERVER), &[address], Instant::now()).unwrap();
    net
}

fn result_code(answer: Result<Bytes, RequestError>) -> String {
    answer.map_or_else(|error| error.code().to_owned(), |_| "answered".to_owned())
}

/// Waits for a condition that another thread will make true; the test hangs if it never does.
fn wait_until(happened: impl Fn() -> bool) {
    while !happened() {
        std::thread::park_timeout(Duration::from_millis(1));
    }
}

fn fault_count(net: &Transport, code: &str) -> u64 {
    net.status().faults.get(code).copied().unwrap_or(0)
}

/// How often the server refused this peer with this code.
fn refusal_count(net: &Transport, seed: u8, code: &str) -> u64 {
    let peers = net.status().peers;
    let peer = peers.iter().find(|peer| peer.key == key(seed));
    peer.and_then(|peer| peer.refused_by_us.get(code).copied()).unwrap_or(0)
}

type RawStream = StreamOwned<ClientConnection, TcpStream>;

/// A raw TLS connection for sending arbitrary bytes.
fn connect_raw_with(server: &Transport, config: ClientConfig) -> RawStream {
    let name = rustls::pki_types::ServerName::try_from("localhost").unwrap();
    let stream = TcpStream::connect(server.address().unwrap()).unwrap();
    StreamOwned::new(ClientConnection::new(Arc::new(config), name).unwrap(), stream)
}

fn connect_raw(server: &Transport, seed: u8) -> RawStream {
    let identity = TlsIdentity::new(secret_key(seed)).unwrap();
    connect_raw_with(server, identity.client_config(key(SERVER)).unwrap())
}

/// A request head without the terminating blank line.
fn request_head(line: &str, more: &str) -> String {
    format!("{line} HTTP/1.1\r\nhost: localhost\r\nsealroad-network: {NETWORK}\r\nsealroad-version: 1\r\n{more}")
}

/// Reads until the connection ends and returns the status and body of the one response.
fn read_response(raw: &mut RawStream) -> (u16, String) {
    let mut text = Vec::new();
    // Use whatever arrived, however the connection ended.
    raw.read_to_end(&mut text).ok();
    let text = String::from_utf8_lossy(&text).into_owned();
    let status = text.get(9..12).and_then(|status| status.parse().ok()).unwrap_or(0);
    (status, text.split("\r\n\r\n").nth(1).unwrap_or_default().to_owned())
}

/// Sends all of `text` and reads to the end.
fn round_trip(raw: &mut RawStream, text: &str) -> (u16, String) {
    raw.write_all(text.as_bytes()).unwrap();
    raw.flush().unwrap();
    read_response(raw)
}

fn refusal_response(refusal: Refusal) -> (u16, String) {
    let body = serde_json::json!({ "refused": refusal.code(), "what": "" });
    (refusal.status(), body.to_string())
}
