//! Reserves listening addresses for test nodes. An address stays reserved against parallel tests even while its node is
//! not yet started or is killed.

use std::net::{IpAddr, Ipv4Addr, SocketAddr, TcpListener, UdpSocket};
use std::sync::atomic::{AtomicU16, Ordering};
use std::sync::{Mutex, PoisonError};

/// Below the ephemeral port range (Linux 32768, RFC 6335 49152).
const FIRST_PORT: u16 = 10_000;
const PORT_COUNT: u16 = 22_000;

/// Returns a per-process loopback address, derived from the pid. All of 127.0.0.0/8 is local (RFC 1122, 3.2.1.3), and
/// Linux can listen on any of it.
fn loopback_host() -> Ipv4Addr {
    let [_, a, b, c] = std::process::id().to_be_bytes();
    if cfg!(target_os = "linux") {
        Ipv4Addr::new(127, a, b, c)
    } else {
        Ipv4Addr::LOCALHOST
    }
}

/// Returns the first of `count` consecutive ports that this process has not tried yet.
fn next_candidate(count: u16) -> u16 {
    static PORTS_TRIED: AtomicU16 = AtomicU16::new(0);
    let process = u16::try_from(std::process::id() % u32::from(PORT_COUNT)).unwrap_or_default();
    let tried = PORTS_TRIED.fetch_add(count, Ordering::Relaxed);
    FIRST_PORT + process.wrapping_add(tried) % (PORT_COUNT - count)
}

/// Tries to reserve a port until this process ends. The tests use no UDP, so binding the UDP port of the same number
/// acts as a lock across processes.
fn try_reserve(host: Ipv4Addr, port: u16) -> bool {
    static RESERVATIONS: Mutex<Vec<UdpSocket>> = Mutex::new(Vec::new());
    let Ok(held) = UdpSocket::bind((Ipv4Addr::LOCALHOST, port)) else {
        return false;
    };
    RESERVATIONS.lock().unwrap_or_else(PoisonError::into_inner).push(held);
    // A non-test process, or one listening on all addresses, may hold the TCP port.
    TcpListener::bind((host, port)).is_ok()
}

/// Reserves an address that no other test has.
pub fn reserve_address() -> SocketAddr {
    loop {
        let port = next_candidate(1);
        if try_reserve(loopback_host(), port) {
            return SocketAddr::new(IpAddr::V4(loopback_host()), port);
        }
    }
}

/// Reserves `count` consecutive ports of 127.0.0.1 for `sealroad network new` and returns the first.
pub fn reserve_range(count: u16) -> u16 {
    loop {
        let first = next_candidate(count);
        if (first..first + count).all(|port| try_reserve(Ipv4Addr::LOCALHOST, port)) {
            return first;
        }
    }
}
