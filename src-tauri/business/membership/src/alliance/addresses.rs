//! Tells who can reach a validator's address, and follows a validator that has moved.

use super::local_state::{parse_address, read_validator_file};
use base::error::{ErrorCode, Result};
use node::transport::{Address, MAX_ADDRESSES};
use node::{BadInvitation, Invitation, NodeError};
use serde::{Deserialize, Serialize};
use std::net::ToSocketAddrs as _;
use std::path::Path;
use ts_rs::TS;

/// Who could reach an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum AddressReach {
    /// Nobody: the name is unknown, or the number is that of no computer.
    Nobody,
    /// Programs on this computer.
    ThisComputer,
    /// Computers in the same office or private network.
    LocalNetwork,
    /// Anybody, if routers and firewalls let them through. That cannot be tested from inside.
    Internet,
}

/// The widest reach among the IP addresses to which `host:port` resolves.
pub fn reach(text: &str) -> Result<AddressReach> {
    let resolved = parse_address(text)?.to_string().to_socket_addrs().into_iter().flatten();
    let reaches = resolved.map(|socket| match Address::from(socket) {
        _ if socket.ip().is_unspecified() => AddressReach::Nobody,
        address if address.is_loopback() => AddressReach::ThisComputer,
        address if address.is_local() => AddressReach::LocalNetwork,
        _ => AddressReach::Internet,
    });
    Ok(reaches.max().unwrap_or(AddressReach::Nobody))
}

/// Puts the validators' addresses from a newer invitation before the stored ones, and ignores the rest of it. A forged
/// link does no harm: a validator proves its key on every connection, and earlier addresses are still tried.
pub fn adopt(folder: &Path, newer: &Invitation) -> Result<()> {
    let mut stored = Invitation::load(folder)?.ok_or(ErrorCode::NotInAnAlliance)?;
    if newer.genesis != stored.genesis {
        return Err(NodeError::from(BadInvitation::OtherNetwork).into());
    }
    let own = read_validator_file(folder)?.map(|own| own.node);
    for seat in stored.seats.iter_mut().filter(|seat| Some(seat.node) != own) {
        if let Some(moved) = newer.seats.iter().find(|one| one.node == seat.node) {
            // One place is kept for an earlier address, so that a forged link cannot push them all out.
            let present = &moved.addresses[..moved.addresses.len().min(MAX_ADDRESSES - 1)];
            seat.addresses.retain(|address| !present.contains(address));
            seat.addresses.splice(0..0, present.iter().cloned());
            seat.addresses.truncate(MAX_ADDRESSES);
        }
    }
    Ok(stored.save(folder)?)
}
