//! What the tests of all crates share: temporary folders, ports, child processes and waiting.

#![allow(clippy::unwrap_used, clippy::panic)]

mod folder;
mod midnight;
pub mod mock_store;
pub mod ports;
mod processes;
mod reviews;
mod wait;
mod words;

pub use folder::TempFolder;
pub use midnight::avoid_midnight;
pub use processes::ProcessGroup;
pub use reviews::sign_all_but_last;
pub use wait::{TIMEOUT, poll, wait_until};
pub use words::has_word;

#[cfg(test)]
mod tests {
    use std::net::{Ipv4Addr, UdpSocket};

    #[test]
    fn skips_port_reserved_by_another_test() {
        let next = super::ports::reserve_range(1) + 1;
        // Whether this bind succeeds or another process holds the port, it is taken.
        let _reserved = UdpSocket::bind((Ipv4Addr::LOCALHOST, next));
        assert_ne!(super::ports::reserve_range(1), next);
    }
}
