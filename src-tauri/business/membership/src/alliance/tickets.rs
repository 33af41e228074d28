//! A ticket is the secret in an invitation for one computer or one partner. Its holder signs a proof with it and sends
//! that in the contact field of its application, which tells us who has applied.

use base::error::{ErrorCode, Result};
use ledger::{DAY_MILLIS, Hash, Party, PublicKey, SecretKey, Subject, Time};
use node::{Applicant, Invitation};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::parties::records::PartnerLinked;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::compose::PrivateValues;
use workspace::signing::review::sign_changes;

/// Local store namespace of the tickets that we have given to partners, by partner.
const NAMESPACE: &str = "partner-tickets";
pub const LIFETIME_MILLIS: i64 = 7 * DAY_MILLIS;

#[derive(Serialize, Deserialize)]
struct PartnerTicket {
    partner: Subject,
    /// The public key of its secret, which is only in the link.
    key: PublicKey,
    until: Time,
    /// The applicant that we have confirmed, until the partner is linked to it.
    confirmed: Option<Party>,
}

fn signed_bytes(network: &Hash, key: &PublicKey) -> Vec<u8> {
    format!("sealroad-ticket.1 {network} {key}").into_bytes()
}

/// Shows that the holder of this key has the invitation. A validator that relays it cannot use it for another key.
pub fn proof(invitation: &Invitation, key: &PublicKey) -> Option<String> {
    let of_computer = invitation.firm.as_ref().and_then(|firm| firm.ticket.as_ref());
    let secret = of_computer.map(|ticket| ticket.secret).or(invitation.ticket)?;
    let signature = SecretKey::from_seed(&secret.0).sign(&signed_bytes(&invitation.genesis.network(), key));
    Some(hex::encode(signature))
}

/// The proof in an application's contact field; `None` for an ordinary contact.
pub(crate) fn proof_in(contact: &str) -> Option<[u8; 64]> {
    hex::decode(contact).ok()?.try_into().ok()
}

/// Whether the applicant's proof was signed with this ticket's secret, for the applicant's own key.
pub(crate) fn is_held_by(workspace: &Workspace, ticket: &PublicKey, applicant: &Applicant) -> bool {
    let bytes = signed_bytes(&workspace.node.network(), &applicant.key);
    proof_in(&applicant.application.contact).is_some_and(|proof| ledger::verify_zip215(ticket, &bytes, &proof))
}

/// Returns the secret of a new ticket, which replaces the partner's earlier one.
pub(crate) fn issue(workspace: &Workspace, partner: &Subject) -> Result<Hash> {
    let is_ours = partner.is_a(SubjectType::Partner) && partner.owner() == Some(workspace.party());
    if !is_ours || workspace.pending().state(partner)?.is_none() {
        return Err(ErrorCode::UnknownSubject.at("partner").with("value", partner));
    }
    let secret = Hash(node::random()?);
    let ticket = PartnerTicket {
        partner: partner.clone(),
        key: SecretKey::from_seed(&secret.0).public(),
        until: workspace.clock.now().plus_millis(LIFETIME_MILLIS),
        confirmed: None,
    };
    workspace.local_store.put(NAMESPACE, partner.as_str(), &json!(ticket))?;
    Ok(secret)
}

fn all(workspace: &Workspace) -> Result<Vec<PartnerTicket>> {
    let stored = workspace.local_store.list_as::<PartnerTicket>(NAMESPACE)?;
    Ok(stored.into_iter().map(|(_, ticket, _)| ticket).collect())
}

/// The partner to which we issued the ticket that an applicant holds, unless the ticket had expired or another firm has
/// used it.
pub(crate) fn partner_of(workspace: &Workspace, applicant: &Applicant) -> Result<Option<Subject>> {
    let is_meant = |ticket: &PartnerTicket| {
        ticket.confirmed.is_none_or(|party| party == applicant.party)
            && applicant.application.made <= ticket.until
            && is_held_by(workspace, &ticket.key, applicant)
    };
    Ok(all(workspace)?.into_iter().find(is_meant).map(|ticket| ticket.partner))
}

/// Uses up a partner's ticket.
pub(crate) fn confirm(workspace: &Workspace, partner: &Subject, party: Party) -> Result<()> {
    if let Some(mut ticket) = workspace
        .local_store
        .get_as::<PartnerTicket>(NAMESPACE, partner.as_str())?
    {
        ticket.confirmed = Some(party);
        workspace.local_store.put(NAMESPACE, partner.as_str(), &json!(ticket))?;
    }
    Ok(())
}

/// Links a partner to a member, unless it is linked. Returns false while the member's registration is not here.
pub fn link_partner(workspace: &Workspace, partner: &Subject, party: Party) -> Result<bool> {
    let registration = Subject::party(&party);
    if workspace.confirmed_state(&registration)?.is_none() {
        if workspace.node.synced_height(&registration)?.is_none() {
            workspace.request_subjects(vec![registration])?;
        }
        return Ok(false);
    }
    let partner = names::subject_of(&names::survivor(workspace, &PartyRef::Partner(partner.clone()))?);
    if workspace
        .pending()
        .state(&partner)?
        .is_some_and(|state| state.linked_party().is_none())
    {
        let linked = Payload::PartnerLinked(PartnerLinked { partner, party });
        sign_changes(workspace, vec![(linked, PrivateValues::new())])?;
    }
    Ok(true)
}

/// Links the partners that we have confirmed and that have registered since.
pub fn link_confirmed(workspace: &Workspace) -> Result<()> {
    for ticket in all(workspace)? {
        if let Some(party) = ticket.confirmed
            && link_partner(workspace, &ticket.partner, party)?
        {
            workspace.local_store.delete(NAMESPACE, ticket.partner.as_str())?;
        }
    }
    Ok(())
}
