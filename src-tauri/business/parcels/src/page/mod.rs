//! The consumer's page: one for each order, at an address that only its packing slip tells.
//!
//! A page is the parcel's data and the script `ui/src/verify/parcel`, which verifies the lots' evidence on the phone.

pub mod calls;
mod content;
pub mod derive;
mod gaps;
pub mod online;
pub mod reminders;
pub mod served;
mod site;
pub mod types;

use crate::after_sale::requests::Requests;
use base::error::Result;
use goods::labels::address::{base_url, base_url_change, parse_base_url};
use workspace::open_ledger::Workspace;
use workspace::records::details::Declaration;
use workspace::signing::review::sign_changes;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[Declaration::of::<Requests>()];

/// The directory of all pages, below the base URL.
const DIRECTORY: &str = "t";
/// The script's name in it.
const SCRIPT: &str = "page.js";

pub(crate) fn path(token: &str) -> String {
    format!("{DIRECTORY}/{token}.html")
}

fn is_token(text: &str) -> bool {
    text.len() == 32 && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// The address of an order's page; `None` until the firm has named its website.
pub fn address(workspace: &Workspace, token: &str) -> Result<Option<String>> {
    Ok(base_url(workspace)?.map(|base| format!("{base}/{}", path(token))))
}

/// Stores the address of the firm's website, and returns it normalised.
fn set_base_url(workspace: &Workspace, typed: &str) -> Result<String> {
    let url = parse_base_url(typed)?;
    if let Some(change) = base_url_change(workspace, &url)? {
        sign_changes(workspace, vec![change])?;
    }
    Ok(url)
}
