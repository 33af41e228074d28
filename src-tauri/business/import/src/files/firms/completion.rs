//! Completes a partner with the number, country and address that an order states, so that a later file cannot confuse
//! the partner with a namesake.

use base::error::Result;
use ledger::Subject;
use systems::Payload;
use systems::parties::records::PartnerNamed;
use systems::shared::amendment::Lifecycle;
use workspace::open_ledger::Workspace;
use workspace::query::amendment::initial_amendment;

/// What an order states of its customer.
pub(in crate::files) struct Completion {
    pub(in crate::files) partner: Subject,
    /// Set only if the partner has a generated number.
    pub(in crate::files) number: Option<String>,
    /// Empty if it is not stated.
    pub(in crate::files) country: String,
    pub(in crate::files) address: Option<String>,
}

/// Whether the partner is sealed: unlisted, and with a random id as its subject. Only such a partner can be completed.
/// Any other has its number in its subject, and its address would be published.
pub(in crate::files) fn is_sealed(partner: &PartnerNamed) -> bool {
    partner.id.is_some() && partner.profile.is_unlisted()
}

/// The partner with the stated number, and with the stated country and address where it has none.
pub(in crate::files) fn completed(partner: &PartnerNamed, stated: &[&Completion]) -> PartnerNamed {
    let mut whole = partner.clone();
    if !is_sealed(partner) {
        return whole;
    }
    for completion in stated {
        if let Some(number) = &completion.number {
            whole.number.clone_from(number);
        }
        if whole.profile.country.is_empty() {
            whole.profile.country.clone_from(&completion.country);
        }
        if whole.profile.address.is_none() {
            whole.profile.address.clone_from(&completion.address);
        }
    }
    whole
}

/// The amendment that completes a stored partner; `None` if it lacks nothing or is not active.
pub(in crate::files) fn amendment(
    workspace: &Workspace,
    partner: &Subject,
    stated: &[&Completion],
) -> Result<Option<Payload>> {
    let found = workspace.pending().find(partner)?;
    let next = found.and_then(|found| initial_amendment(&found.entry.state, &found.records));
    let Some(Payload::PartnerAmended(mut next)) = next else {
        return Ok(None);
    };
    let whole = completed(&next.details, stated);
    if whole == next.details || next.lifecycle != Lifecycle::Active {
        return Ok(None);
    }
    next.details = whole;
    Ok(Some(Payload::PartnerAmended(next)))
}
