//! A TCP proxy between two desktops that stalls responses after a byte limit, until the limit is lifted.

use std::io::{Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Condvar, Mutex};

#[derive(Default)]
struct ByteBudget {
    forwarded: u64,
    limit: u64,
}

type SharedBudget = Arc<(Mutex<ByteBudget>, Condvar)>;

/// A running proxy.
pub struct ThrottlingProxy {
    pub address: SocketAddr,
    budget: SharedBudget,
}

impl ThrottlingProxy {
    /// Starts a proxy to `target` that forwards at most `limit` response bytes.
    pub fn start(target: SocketAddr, limit: u64) -> Self {
        let listener = TcpListener::bind(test_support::ports::reserve_address()).unwrap();
        let address = listener.local_addr().unwrap();
        let budget: SharedBudget = Arc::new((Mutex::new(ByteBudget { forwarded: 0, limit }), Condvar::new()));
        let shared = Arc::clone(&budget);
        // The thread ends with the test process.
        std::thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let Ok(server) = TcpStream::connect(target) else {
                    continue;
                };
                let client_reader = client.try_clone().unwrap();
                let server_reader = server.try_clone().unwrap();
                std::thread::spawn(move || forward(client_reader, server, |_| {}));
                let budget = Arc::clone(&shared);
                std::thread::spawn(move || forward(server_reader, client, |count| acquire_budget(&budget, count)));
            }
        });
        Self { address, budget }
    }

    /// Removes the byte limit.
    pub fn lift_limit(&self) {
        self.budget.0.lock().unwrap().limit = u64::MAX;
        self.budget.1.notify_all();
    }

    /// Returns the number of response bytes forwarded.
    pub fn forwarded_bytes(&self) -> u64 {
        self.budget.0.lock().unwrap().forwarded
    }
}

/// Blocks until `count` more bytes fit within the limit.
fn acquire_budget(budget: &SharedBudget, count: u64) {
    let exhausted = |budget: &mut ByteBudget| budget.forwarded.saturating_add(count) > budget.limit;
    let mut budget = budget.1.wait_while(budget.0.lock().unwrap(), exhausted).unwrap();
    budget.forwarded += count;
}

fn forward(mut from: TcpStream, mut to: TcpStream, before: impl Fn(u64)) {
    let mut buffer = [0; 4096];
    while let Ok(count @ 1..) = from.read(&mut buffer) {
        before(count as u64);
        if to.write_all(&buffer[..count]).is_err() {
            break;
        }
    }
    // Either side may be closed already.
    let _closed = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
}
