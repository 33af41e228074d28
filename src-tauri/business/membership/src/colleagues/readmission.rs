//! Applies again for a colleague's mandate that was lost when another computer took over as the main computer. That
//! happens if the backup lacks the mandate, and the key that granted it was replaced before this computer could
//! resubmit the grant.

use crate::alliance::application::{self, new_application};
use crate::alliance::local_state::NAMESPACE;
use crate::alliance::tickets;
use base::error::Result;
use ledger::PublicKey;
use node::{Applicant, Application, Invitation, Network, Purpose};
use serde_json::json;
use systems::KindId;
use systems::shared::goods::LocalText;
use workspace::keys::party_state;
use workspace::open_ledger::Workspace;

/// The proof of the last colleague's invitation that was opened here, in the local store.
const PROOF_KEY: &str = "ticket-proof";

fn own_key(workspace: &Workspace) -> Option<PublicKey> {
    workspace.network().and_then(Network::device).map(|device| device.key)
}

/// Keeps the proof of an invitation. Whether it is needed shows only once the main computer has answered.
pub fn keep_proof(workspace: &Workspace, invitation: &Invitation) -> Result<()> {
    if let Some(proof) = own_key(workspace).and_then(|key| tickets::proof(invitation, &key)) {
        workspace.local_store.put(NAMESPACE, PROOF_KEY, &json!(proof))?;
    }
    Ok(())
}

/// Whether the ledger lacks our mandate, and the grant in our outbox is signed by a revoked key. While that grant can
/// still be confirmed we must not apply, since a second grant would be refused.
fn is_mandate_lost(workspace: &Workspace, key: &PublicKey) -> Result<bool> {
    let Some(firm) = party_state(workspace, &workspace.party())? else {
        return Ok(false);
    };
    if firm.keys.iter().any(|mandate| mandate.key == *key) {
        return Ok(false);
    }
    let is_revoked = |signer: &PublicKey| {
        let newest = firm.keys.iter().rfind(|mandate| mandate.key == *signer);
        newest.is_some_and(|mandate| mandate.revoked.is_some())
    };
    let outbox = workspace.node.outbox()?;
    Ok(outbox
        .iter()
        .any(|record| record.kind().as_str() == KindId::MandateGranted.text() && is_revoked(record.key())))
}

/// Applies if the mandate is lost. Without a colleague's invitation, a person at the main computer decides.
pub fn apply_if_needed(workspace: &Workspace) -> Result<()> {
    let Some(key) = own_key(workspace) else {
        return Ok(());
    };
    if !is_mandate_lost(workspace, &key)? {
        return Ok(());
    }
    let store = &workspace.local_store;
    let proof: String = store.get_as(NAMESPACE, PROOF_KEY)?.unwrap_or_default();
    // An application that is under way is replaced only to add a proof that it lacks.
    if application::load(store)?.is_some_and(|own| proof.is_empty() || own.application.contact == proof) {
        return Ok(());
    }
    let applicant = Applicant {
        application: Application {
            contact: proof,
            ..new_application(LocalText::default(), "", Purpose::Device)
        },
        key,
        party: workspace.party(),
    };
    application::save(store, &applicant)
}
