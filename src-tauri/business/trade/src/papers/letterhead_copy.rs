//! Shares the letterhead's logo and contact lines with the firm's computers that may not read prices. These cannot read
//! the letterhead itself, which also holds the stamp and signature.

use super::render::Stationery;
use super::types::LetterheadSettings;
use base::convert::decode_base64;
use base::error::Result;
use ledger::Hash;
use print::picture::Picture;
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::shared::entitlement::{PRICES_SCOPE, may_read};
use workspace::firm_data::namespaces::LETTERHEAD_COPIES;
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::records::details::Details as _;
use workspace::records::private::read_private_field;

#[derive(Default, Serialize, Deserialize)]
struct Heading {
    logo: String,
    contact: Vec<String>,
}

/// Whether one of the firm's computers cannot read the letterhead itself.
pub(super) fn is_needed(workspace: &Workspace) -> Result<bool> {
    let state = keys::party_state(workspace, &workspace.party())?;
    let mut mandates = state.iter().flat_map(|state| &state.keys);
    Ok(mandates.any(|key| keys::is_granted(key) && key.revoked.is_none() && !may_read(&key.kinds, PRICES_SCOPE)))
}

/// Copies the letterhead of a record, unless it is copied already or has not reached this device.
pub(super) fn write(workspace: &Workspace, record: &Hash) -> Result<()> {
    let store = &workspace.local_store;
    let key = record.to_string();
    if store.get(LETTERHEAD_COPIES, &key)?.is_none()
        && let Some(LetterheadSettings { logo, contact, .. }) =
            read_private_field::<LetterheadSettings>(workspace, record, LetterheadSettings::NAME)?
    {
        store.put(LETTERHEAD_COPIES, &key, &json!(Heading { logo, contact }))?;
    }
    Ok(())
}

/// What can be printed of a version that is not on this computer.
pub(super) fn stationery(workspace: &Workspace, record: Option<Hash>) -> Result<Stationery> {
    let key = record.map(|record| record.to_string()).unwrap_or_default();
    let heading = workspace
        .local_store
        .get_as::<Heading>(LETTERHEAD_COPIES, &key)?
        .unwrap_or_default();
    Ok(Stationery {
        logo: Picture::parse(decode_base64(&heading.logo, "logo")?),
        contact: heading.contact.join("\n").trim().to_owned(),
        ..Stationery::default()
    })
}
