//! Finds the addresses at which colleagues reach the main computer, so that nobody types one.

use crate::alliance::local_state::{NAMESPACE, read_validator_file};
use base::error::{ErrorCode, Result};
use node::Invitation;
use node::transport::{Address, own_address};
use serde_json::json;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::ops::Range;
use workspace::open_ledger::Workspace;

/// The address that was chosen here, in the local store. One that a person gave is never replaced.
const CHOSEN_KEY: &str = "chosen-address";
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

/// Replaces the chosen address by the present one. A colleague also gets the computer's names, which outlast it.
pub(crate) fn update(workspace: &Workspace, invitation: &mut Invitation, with_names: bool) -> Result<()> {
    let Some(chosen) = workspace.local_store.get_as::<SocketAddr>(NAMESPACE, CHOSEN_KEY)? else {
        return Ok(());
    };
    let own = read_validator_file(&workspace.path)?.map(|own| own.node);
    for seat in &mut invitation.seats {
        if Some(seat.node) == own && seat.addresses == [Address::from(chosen)] {
            let ip = Some(own_address())
                .filter(|ip| !ip.is_loopback())
                .unwrap_or(chosen.ip());
            let host = with_names.then(host_name).flatten().unwrap_or_default();
            seat.addresses = addresses(SocketAddr::new(ip, chosen.port()), &host);
        }
    }
    Ok(())
}

fn host_name() -> Option<String> {
    if cfg!(windows) {
        return std::env::var("COMPUTERNAME").ok();
    }
    String::from_utf8(std::process::Command::new("uname").arg("-n").output().ok()?.stdout).ok()
}

/// Routers and Windows resolve the plain name, and multicast DNS (RFC 6762) the one in `.local`.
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
    use super::*;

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
