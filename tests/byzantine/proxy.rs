//! A loopback TCP proxy that can cut, hold or throttle traffic mid-stream, separately in each direction.

use std::io::{Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// How the proxy treats the bytes of one direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkMode {
    /// Forward them.
    Pass,
    /// Close the connection after this many bytes.
    CutAfter(usize),
    /// After this many bytes, forward one byte at a time.
    DripAfter(usize),
    /// Hold them back until released, like packets that are retransmitted until they arrive.
    Hold,
}

/// Delay between two bytes of a throttled connection.
const DRIP_INTERVAL: Duration = Duration::from_millis(20);
/// Polling interval while bytes are held.
const HOLD_POLL_INTERVAL: Duration = Duration::from_millis(5);

/// A running proxy.
pub struct Proxy {
    pub address: SocketAddr,
    modes: Arc<Mutex<[LinkMode; 2]>>,
}

impl Proxy {
    /// Starts a proxy to `target` that forwards everything.
    pub fn start(target: SocketAddr) -> Self {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let address = listener.local_addr().unwrap();
        let modes = Arc::new(Mutex::new([LinkMode::Pass; 2]));
        let shared = Arc::clone(&modes);
        // The thread ends with the process; any connection after the proxy is dropped comes from the same test.
        std::thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let Ok(server) = TcpStream::connect(target) else {
                    continue;
                };
                for (at, (from, to)) in [(&client, &server), (&server, &client)].into_iter().enumerate() {
                    let from = from.try_clone().unwrap();
                    let to = to.try_clone().unwrap();
                    let modes = Arc::clone(&shared);
                    std::thread::spawn(move || forward(from, to, &modes, at));
                }
            }
        });
        Self { address, modes }
    }

    /// Sets the modes towards the target and back, also for open connections.
    pub fn set_modes(&self, outbound: LinkMode, inbound: LinkMode) {
        *self.modes.lock().unwrap() = [outbound, inbound];
    }
}

fn forward(mut from: TcpStream, mut to: TcpStream, modes: &Mutex<[LinkMode; 2]>, at: usize) {
    let mut buffer = [0; 4096];
    let mut passed = 0;
    while let Ok(count @ 1..) = from.read(&mut buffer) {
        let now = || modes.lock().unwrap()[at];
        while now() == LinkMode::Hold {
            std::thread::park_timeout(HOLD_POLL_INTERVAL);
        }
        let mode = now();
        let whole = match mode {
            LinkMode::CutAfter(limit) | LinkMode::DripAfter(limit) => limit.saturating_sub(passed).min(count),
            LinkMode::Pass | LinkMode::Hold => count,
        };
        if to.write_all(&buffer[..whole]).is_err() {
            break;
        }
        passed += count;
        match mode {
            LinkMode::CutAfter(_) if whole < count => break,
            LinkMode::DripAfter(_) => {
                for byte in &buffer[whole..count] {
                    std::thread::park_timeout(DRIP_INTERVAL);
                    if to.write_all(&[*byte]).is_err() {
                        return;
                    }
                }
            }
            _ => {}
        }
    }
    // Either side may be closed already.
    let _closed = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
}
