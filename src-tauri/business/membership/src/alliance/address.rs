//! Finds the addresses at which colleagues reach the main computer, so that nobody types one.

use super::connect::bind_address;
use super::local_state::{NAMESPACE, read_validator_file};
use super::validators::works_alone;
use base::error::{ErrorCode, Result};
use node::Invitation;
use node::transport::{Address, own_address};
use serde_json::json;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::ops::Range;
use workspace::backup::successor;
use workspace::open_ledger::Workspace;

/// The local store's key for the automatically chosen address. Only that address is ever replaced, never a typed one.
const CHOSEN_KEY: &str = "chosen-address";
/// Tried in this order, since another ledger on this computer may have taken the first.
const PORTS: Range<u16> = 4747..4767;

/// This computer's address in its network, with a free port.
pub fn choose(workspace: &Workspace) -> Result<String> {
    let ip = own_address();
    if ip.is_loopback() {
        return Err(ErrorCode::ColleagueNoNetwork.at("address"));
    }
    let port = { PORTS }.find(|port| TcpListener::bind((Ipv4Addr::UNSPECIFIED, *port)).is_ok());
    let address = SocketAddr::new(ip, port.unwrap_or(PORTS.start));
    workspace.local_store.put(NAMESPACE, CHOSEN_KEY, &json!(address))?;
    Ok(address.to_string())
}

/// Brings our validator's address in an invitation up to date. An automatically chosen address is replaced by the
/// present one. A colleague's invitation also gets the host names, which outlast an IP address. A typed address may be
/// that of a former main computer, so for a colleague the present addresses follow it as fallbacks.
pub(crate) fn update(workspace: &Workspace, invitation: &mut Invitation, for_colleague: bool) -> Result<()> {
    // A seat is a validator's entry in the invitation. Ours is changed only if it has exactly one address.
    let own = read_validator_file(&workspace.path)?.map(|own| own.node);
    let Some(seat) = invitation.seats.iter_mut().find(|seat| Some(seat.node) == own) else {
        return Ok(());
    };
    let [stored] = seat.addresses.as_slice() else {
        return Ok(());
    };
    // A validator on a loopback address cannot be reached at any other.
    if stored.is_loopback() {
        return Ok(());
    }
    let present = Some(own_address()).filter(|ip| !ip.is_loopback());
    let host = if for_colleague {
        host_name().unwrap_or_default()
    } else {
        String::new()
    };
    let chosen = workspace.local_store.get_as::<SocketAddr>(NAMESPACE, CHOSEN_KEY)?;
    if let Some(chosen) = chosen.filter(|chosen| Address::from(*chosen) == *stored) {
        seat.addresses = addresses(SocketAddr::new(present.unwrap_or(chosen.ip()), chosen.port()), &host);
    } else if let Some(ip) = present
        && for_colleague
        && works_alone(workspace)?
    {
        let port = bind_address(stored, None)?.port();
        seat.addresses = with_fallbacks(stored, SocketAddr::new(ip, port), &host);
    }
    successor::note_addresses(workspace, &seat.addresses)
}

fn with_fallbacks(typed: &Address, present: SocketAddr, host: &str) -> Vec<Address> {
    let mut all = addresses(present, host);
    all.retain(|address| address != typed);
    all.insert(0, typed.clone());
    all
}

fn host_name() -> Option<String> {
    if cfg!(windows) {
        return std::env::var("COMPUTERNAME").ok();
    }
    String::from_utf8(std::process::Command::new("uname").arg("-n").output().ok()?.stdout).ok()
}

/// The IP address, then `HOST` for routers and Windows, then `HOST.local` for multicast DNS (RFC 6762).
fn addresses(present: SocketAddr, host: &str) -> Vec<Address> {
    let host = host.trim().split('.').next().filter(|host| *host != "localhost");
    let named = |domain: &str| format!("{}{domain}:{}", host?, present.port()).parse::<Address>().ok();
    [Some(present.into()), named(""), named(".local")]
        .into_iter()
        .flatten()
        .collect()
}

#[cfg(test)]
mod tests {
    use crate::alliance::address::*;

    #[test]
    fn typed_address_comes_first_and_once() {
        let present = "192.0.2.7:4747".parse().unwrap();
        let of = |typed: &str| json!(with_fallbacks(&typed.parse().unwrap(), present, ""));
        assert_eq!(of("192.0.2.5:4747"), json!(["192.0.2.5:4747", "192.0.2.7:4747"]));
        assert_eq!(of("192.0.2.7:4747"), json!(["192.0.2.7:4747"]));
    }

    #[test]
    fn only_usable_host_names_follow_the_address() {
        let of = |host| json!(addresses("192.0.2.7:4747".parse().unwrap(), host));
        assert_eq!(
            of("Desk-1.local\n"),
            json!(["192.0.2.7:4747", "desk-1:4747", "desk-1.local:4747"])
        );
        for host in ["", "localhost.localdomain", "财务"] {
            assert_eq!(of(host), json!(["192.0.2.7:4747"]));
        }
    }
}
