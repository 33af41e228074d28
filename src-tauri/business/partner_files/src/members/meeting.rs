//! Links a partner to an alliance member once we know that they are the same firm: the member has sent us its files, or
//! a person confirms its claim to have imported ours. A [`Pin`] is our confirmed tie between a sender's party and one
//! of our partners.

use super::{is_done, mark_done, outbox};
use crate::file::sender_code;
use crate::senders::{Pin, is_our_partner};
use base::error::Result;
use ledger::Subject;
use membership::alliance::tickets::link_partner;
use node::{Mail, Network};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::shared::goods::PartyRef;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::{names, twins};
use workspace::signing::review::sign_changes;

const TOPIC: &str = "partner-link";

/// The partners that stand for the two firms.
#[derive(Serialize, Deserialize)]
struct LinkMail {
    /// The sender's, for the recipient.
    ours: Subject,
    yours: Subject,
}

/// Members that claim to be a partner from which we have no file, each with the pin that would confirm it.
fn claims(workspace: &Workspace) -> Result<Vec<(Mail, Pin)>> {
    let mut found = Vec::new();
    for mail in node::read_mail(&workspace.local_store, TOPIC)? {
        let Ok(LinkMail { ours, yours }) = LinkMail::deserialize(&mail.body) else {
            continue;
        };
        if mail.from == workspace.party() || is_done(workspace, &mail)? || !is_our_partner(workspace, &yours)? {
            continue;
        }
        let partner = names::survivor(workspace, &PartyRef::Partner(yours.clone()))?;
        if Pin::of_partner(workspace, &partner)?.is_none() && Pin::read(workspace, &mail.from.to_string())?.is_none() {
            let pin = Pin {
                network: workspace.node.network(),
                party: mail.from,
                partner: yours,
                audiences: vec![ours.to_string()],
            };
            found.push((mail, pin));
        }
    }
    Ok(found)
}

fn is_linked(workspace: &Workspace, pin: &Pin) -> Result<bool> {
    Ok(names::resolve(workspace, &PartyRef::Partner(pin.partner.clone()))? == PartyRef::Party(pin.party))
}

/// Links each pinned sender that is a member to its partner, and tells it so by mail. Only the main computer signs.
pub(super) fn advance(workspace: &Workspace, network: &Network, is_main: bool) -> Result<()> {
    for (_, pin) in claims(workspace)? {
        // A link made by hand is the confirmation.
        if is_main && is_linked(workspace, &pin)? {
            sign_changes(workspace, pin.changes(workspace)?)?;
        }
    }
    let mut result = Ok(());
    for pin in Pin::all(workspace)? {
        if twins::partner_of(workspace, &pin.party)?.as_ref() == Some(&pin.partner) {
            continue;
        }
        if is_main {
            result = result.and(link_partner(workspace, &pin.partner, pin.party).map(drop));
        }
        if !is_linked(workspace, &pin)? {
            continue;
        }
        if let Some(yours) = pin.audience().filter(|_| is_main) {
            let body = json!(LinkMail {
                ours: pin.partner.clone(),
                yours
            });
            outbox::send_if_changed((workspace, network), (TOPIC, pin.party, ""), body)?;
        }
        workspace
            .local_store
            .put(twins::MET_NAMESPACE, &pin.party.to_string(), &json!(pin.partner))?;
        workspace.listeners.emit_session_changed();
    }
    result
}

pub(super) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for (mail, pin) in claims(workspace)? {
        let values = [
            ("id", mail.id.to_string()),
            ("fingerprint", sender_code(&pin.network, &pin.party)),
        ];
        let mut entry = home_entry(
            "partner-mail-link",
            Some(names::row(workspace, &pin.partner)?),
            None,
            &values,
        );
        entry.names.insert(
            "party".to_owned(),
            names::display_name(workspace, &PartyRef::Party(pin.party))?,
        );
        home.now.push(entry);
    }
    Ok(())
}

/// Returns whether `id` is that of an open claim.
pub(super) fn answer(workspace: &Workspace, id: &str, accept: bool) -> Result<bool> {
    let Some((mail, pin)) = claims(workspace)?
        .into_iter()
        .find(|(mail, _)| mail.id.to_string() == id)
    else {
        return Ok(false);
    };
    if accept {
        sign_changes(workspace, pin.changes(workspace)?).map(|_| true)
    } else {
        mark_done(workspace, &mail).map(|()| true)
    }
}
