//! A mock company proxy on loopback: it asks for a login and tunnels one host name to a test server.

use std::io::{Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};

/// The only destination that the proxy allows. The name is reserved (RFC 2606), and only the proxy resolves it.
pub const DESTINATION: &str = "validator.invalid:443";
pub const USER: &str = "clerk";
pub const PASSWORD: &str = "p@ss:word";
const AUTHORIZATION: &str = "Basic Y2xlcms6cEBzczp3b3Jk";
/// The proxy stops after this many connections.
const MAX_CONNECTIONS: usize = 1_000;

/// Starts a proxy that tunnels [`DESTINATION`] to `server`, and returns its address.
pub fn start(server: SocketAddr) -> SocketAddr {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for client in listener.incoming().flatten().take(MAX_CONNECTIONS) {
            std::thread::spawn(move || tunnel(client, server));
        }
    });
    address
}

fn tunnel(mut client: TcpStream, server: SocketAddr) -> std::io::Result<()> {
    let mut head = String::new();
    let mut byte = [0];
    while !head.ends_with("\r\n\r\n") {
        client.read_exact(&mut byte)?;
        head.push(char::from(byte[0]));
    }
    if !head.contains(AUTHORIZATION) {
        return client.write_all(b"HTTP/1.1 407 Proxy Authentication Required\r\n\r\n");
    }
    if !head.starts_with(&format!("CONNECT {DESTINATION} ")) {
        return client.write_all(b"HTTP/1.1 403 Forbidden\r\n\r\n");
    }
    let server = TcpStream::connect(server)?;
    client.write_all(b"HTTP/1.1 200 OK\r\n\r\n")?;
    let from = client.try_clone()?;
    let to = server.try_clone()?;
    std::thread::spawn(move || forward(from, to));
    forward(server, client)
}

fn forward(mut from: TcpStream, mut to: TcpStream) -> std::io::Result<()> {
    std::io::copy(&mut from, &mut to)?;
    to.shutdown(Shutdown::Write)
}
