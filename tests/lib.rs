//! Test support shared by the integration tests: port allocation, a desktop, a peer client, a simulated alliance and
//! the fuzz targets.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

pub mod desktop;
pub mod fuzz_targets;
pub mod peer_client;
pub mod ports;
pub mod sim_alliance;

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
