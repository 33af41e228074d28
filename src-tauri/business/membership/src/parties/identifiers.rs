//! Checks the identifiers that a user enters. Those that a profile already has pass, so that it stays editable.

use base::error::{ErrorCode, Result};
use systems::Payload;
use systems::parties::records::{Identifier, IdentifierScheme, Profile};
use systems::parties::sealed::profile_of;
use systems::shared::codes::is_eori;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::records::compose::profile_error;

/// Why a well-formed identifier cannot be entered: an EORI (customs) number has the wrong country. `None` if it can.
pub fn refusal(identifier: &Identifier) -> Option<ErrorCode> {
    (identifier.scheme == IdentifierScheme::Eori && !is_eori(&identifier.value)).then_some(ErrorCode::EoriCountry)
}

/// Checks the identifiers of a well-formed profile, except the `stored` ones.
pub fn check_new(profile: &Profile, stored: &[Identifier]) -> Result<()> {
    for (index, identifier) in profile.identifiers.iter().enumerate() {
        if let Some(code) = refusal(identifier)
            && !stored.contains(identifier)
        {
            return Err(code
                .at(&format!("profile.identifiers.{index}.value"))
                .with("value", &identifier.value));
        }
    }
    Ok(())
}

/// Checks the identifiers that a payload adds to our profile or a partner's.
pub(super) fn check_payload(workspace: &Workspace, payload: &Payload) -> Result<()> {
    let Some(profile) = profile_of(payload).filter(|profile| !profile.identifiers.is_empty()) else {
        return Ok(());
    };
    let pending = workspace.pending();
    let mut stored = Vec::new();
    let access = payload.access_set(&workspace.party());
    let access = access.map_err(|violation| profile_error(profile, violation))?;
    for subject in access.subjects() {
        if let Some(View::Party(firm) | View::Partner(firm)) = pending.view(&subject)? {
            stored.extend(firm.profile.identifiers);
        }
    }
    check_new(profile, &stored)
}
