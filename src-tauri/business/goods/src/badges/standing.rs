//! Decides whether the issuer of a certificate or inspection can be relied on.
//!
//! A party chooses its own roles, so it counts only if an operator of the alliance, other than the owner of the goods,
//! vouches for it as an inspector.

use super::types::{Badge, Issuer, IssuerStanding};
use base::error::Result;
use ledger::{Party, Subject};
use systems::State;
use systems::alliance::vouching::VouchedRole;
use systems::shared::goods::{LocalText, PartyRef};
use workspace::open_ledger::Workspace;
use workspace::query::names::display_name;
use workspace::query::vouching::vouchers;

pub(super) fn unknown_issuer(party: Option<&Party>) -> Issuer {
    Issuer {
        party: party.map(ToString::to_string),
        name: LocalText::default(),
        roles: Vec::new(),
        standing: IssuerStanding::Unknown,
        vouched_by: Vec::new(),
    }
}

/// A party as the issuer of a certificate or inspection for the goods of `owners`, as it stands now.
pub fn issuer(workspace: &Workspace, party: &Party, owners: &[Party]) -> Result<Issuer> {
    let mut issuer = unknown_issuer(Some(party));
    if let Some(State::Party(profile)) = workspace.confirmed_state(&Subject::party(party))?.as_deref() {
        issuer.name.clone_from(&profile.name);
        issuer.roles.clone_from(&profile.roles);
    }
    if owners.contains(party) {
        issuer.standing = IssuerStanding::Owner;
    } else if let Some(operators) = vouchers(workspace, party, VouchedRole::Inspector)? {
        for operator in operators.iter().filter(|operator| !owners.contains(operator)) {
            issuer
                .vouched_by
                .push(display_name(workspace, &PartyRef::Party(*operator))?);
        }
        // `vouched_by` leaves out the owners, so it is empty if only they vouch.
        issuer.standing = if operators.is_empty() {
            IssuerStanding::NotVouched
        } else if issuer.vouched_by.is_empty() {
            IssuerStanding::VouchedByOwner
        } else {
            IssuerStanding::Vouched
        };
    }
    Ok(issuer)
}

/// Asks for the missing profiles. A light node does not follow the parties that only a disclosure names.
pub(super) fn request_unknown(workspace: &Workspace, badges: &[Badge]) -> Result<()> {
    let unnamed = badges.iter().filter(|badge| badge.issuer.name.texts().next().is_none());
    let parties = unnamed.filter_map(|badge| badge.issuer.party.as_ref()?.parse::<Party>().ok());
    workspace.request_subjects(parties.map(|party| Subject::party(&party)).collect())
}
