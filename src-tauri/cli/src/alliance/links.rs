//! An alliance's invitation as a link, and the address that it gives to others.

use crate::CliContext;
use app::Result;
use base::files::read_file;
use membership::alliance::addresses::{self, AddressReach};
use node::Invitation;
use serde_json::json;
use std::io::IsTerminal as _;
use std::path::Path;

/// The link that was given in place of a file.
pub(super) fn given(argument: &Path) -> Option<&str> {
    argument.to_str().filter(|text| text.contains(Invitation::LINK_PREFIX))
}

/// An invitation that was given as a file or as a link.
pub(super) fn read(argument: &Path) -> Result<Vec<u8>> {
    given(argument).map_or_else(|| read_file(argument), |link| Ok(link.into()))
}

pub(super) fn adopt_addresses(context: &CliContext, link: &str) -> Result<u8> {
    let invitation = Invitation::parse(link.as_bytes())?;
    addresses::adopt(&context.folder()?, &invitation)?;
    for seat in &invitation.seats {
        context.print("terminal.seat-noted", &[("name", &seat.name)]);
    }
    Ok(0)
}

/// Says if other firms cannot reach an address, and lets a person at the terminal stop before the ledger is opened.
pub(super) fn is_address_wanted(context: &CliContext, address: &str) -> Result<bool> {
    let reach = addresses::reach(address)?;
    if reach == AddressReach::Internet {
        return Ok(true);
    }
    context.eprint(
        &format!("network.reach.{}", json!(reach).as_str().unwrap_or_default()),
        &[],
    );
    if !std::io::stdin().is_terminal() {
        return Ok(true);
    }
    context.eprint("terminal.address-anyway", &[]);
    let mut answer = String::new();
    std::io::stdin()
        .read_line(&mut answer)
        .map_err(|cause| crate::file_error("stdin", cause))?;
    Ok(answer.trim().eq_ignore_ascii_case("y"))
}
