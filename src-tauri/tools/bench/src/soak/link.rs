//! A desktop's connection to the validators, which can be cut: it relays TCP on loopback.

use crate::network::bench_error;
use app::UserError;
use node::Invitation;
use node::transport::Address;
use std::io::{Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// A relay in front of each validator. Its threads end with the program.
#[derive(Clone, Default)]
pub struct Link {
    is_cut: Arc<AtomicBool>,
}

impl Link {
    /// Starts the relays, and returns the invitation with their addresses.
    pub fn relay(&self, invitation: &Invitation) -> Result<Invitation, UserError> {
        let mut relayed = invitation.clone();
        for address in relayed.seats.iter_mut().flat_map(|validator| &mut validator.addresses) {
            let target: SocketAddr = address.to_string().parse().map_err(bench_error)?;
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).map_err(bench_error)?;
            *address = Address::from(listener.local_addr().map_err(bench_error)?);
            let link = self.clone();
            std::thread::spawn(move || {
                for desktop in listener.incoming().flatten() {
                    // If the validator is down, the desktop sees its connection close.
                    let _refused = link.connect(desktop, target);
                }
            });
        }
        Ok(relayed)
    }

    /// While the link is cut, a connection breaks as soon as either side sends anything.
    pub fn set_cut(&self, is_cut: bool) {
        self.is_cut.store(is_cut, Ordering::Relaxed);
    }

    fn connect(&self, desktop: TcpStream, target: SocketAddr) -> std::io::Result<()> {
        let validator = TcpStream::connect(target)?;
        for (from, to) in [(desktop.try_clone()?, validator.try_clone()?), (validator, desktop)] {
            to.set_nodelay(true)?;
            let link = self.clone();
            std::thread::spawn(move || link.copy(from, to));
        }
        Ok(())
    }

    fn copy(&self, mut from: TcpStream, mut to: TcpStream) {
        let mut buffer = [0; 16_384];
        while let Ok(length @ 1..) = from.read(&mut buffer) {
            if self.is_cut.load(Ordering::Relaxed) || to.write_all(&buffer[..length]).is_err() {
                break;
            }
        }
        let _closed = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
    }
}
