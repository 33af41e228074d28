//! Reads the name, address and tax numbers under which a firm appears in a trade.

use super::query::customer_terms;
use base::error::Result;
use ledger::Time;
use print::letterhead::Letterhead;
use systems::parties::records::{Identifier, IdentifierScheme};
use systems::shared::goods::PartyRef;
use systems::view::PartyView;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{amendment, names};
use workspace::reads::if_on_this_device;

/// A firm's letterhead at the time `issued`, or its present one. A reprint keeps the name and address of its issue, but
/// an address or VAT number that was missing then is filled in from the present profile.
pub fn letterhead(workspace: &Workspace, who: &PartyRef, issued: Option<Time>) -> Result<Letterhead> {
    let subject = names::subject_of(who);
    let profile = |view: Option<View>| match view {
        Some(View::Party(PartyView { profile, .. }) | View::Partner(PartyView { profile, .. })) => Some(profile),
        _ => None,
    };
    let Some(current) = profile(workspace.pending().view(&subject)?) else {
        return Ok(Letterhead {
            name: names::display_name(workspace, who)?,
            ..Letterhead::default()
        });
    };
    let at_issue = match issued {
        Some(_) => profile(amendment::view_at(workspace, &subject, issued)?),
        None => None,
    };
    let mut then = at_issue.unwrap_or_else(|| current.clone());
    let is_vat = |identifier: &Identifier| identifier.scheme == IdentifierScheme::EuVat;
    if !then.identifiers.iter().any(is_vat) {
        then.identifiers.extend(current.identifiers.into_iter().filter(is_vat));
    }
    Ok(Letterhead {
        name: then.name,
        address: then.address.or(current.address),
        country: then.country,
        identifiers: then.identifiers,
        tax_number: if_on_this_device(customer_terms(workspace, who))?
            .flatten()
            .and_then(|terms| terms.tax_number),
    })
}
