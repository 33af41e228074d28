//! What a replaced root key means for a move: the firm registers as the party of its current one.

use super::plan;
use super::request::{self, CANCELLED_KEY, NAMESPACE, Request};
use base::error::{ErrorCode, Result};
use ledger::{Party, PublicKey, Record};
use node::StoredRecord;
use systems::Payload;
use systems::parties::state::{Mandate, PartyState};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::{ReviewHooks, SigningHooks};
use workspace::keys::SUSPECT_FORMER_ROOT;
use workspace::open_ledger::Workspace;
use workspace::records::subjects::parse_payload;
use workspace::signing::types::SigningEffect;

/// The firm's party in the alliance. Only a party's first key can register it, and that may be lost or stolen.
pub(crate) fn new_party(old: &Workspace) -> Result<Party> {
    Ok(Party::of(*plan::firm(old)?.root_key().ok_or(ErrorCode::NoKey)?))
}

fn was_root(firm: &PartyState, key: &PublicKey) -> bool {
    firm.keys.iter().any(|one| one.holder.is_none() && one.key == *key)
}

/// Whether a record is about root keys that the new party never had.
pub(super) fn is_about_former_root(firm: &PartyState, record: &Record) -> bool {
    record.kind().system() == "parties"
        && match parse_payload(record) {
            Some(Payload::RootReplaced(_)) => true,
            Some(Payload::MandateRevoked(revoked)) => was_root(firm, &revoked.key),
            _ => false,
        }
}

/// The position of a record's mandate among those of the new party, whose only root key is the first.
pub(super) fn new_mandate(firm: &PartyState, stored: &StoredRecord) -> Option<u8> {
    let key = stored.record.key();
    if was_root(firm, key) {
        let is_suspect = firm.is_suspect(key, stored.height, stored.time);
        return Some(if is_suspect { SUSPECT_FORMER_ROOT } else { 0 });
    }
    let others: Vec<&Mandate> = firm.keys.iter().filter(|one| one.holder.is_some()).collect();
    let at = others
        .iter()
        .rposition(|one| one.key == *key && one.from < stored.height)?;
    u8::try_from(at + 1).ok()
}

/// Another root key would leave the copies behind under a party that nobody uses. Only a theft or loss cannot wait.
pub(crate) struct KeptWhileMoving;

impl SigningHooks for KeptWhileMoving {
    fn check_before_review(&self, workspace: &Workspace, payload: &Payload) -> Result<()> {
        let can_wait = matches!(payload, Payload::RootReplaced(replaced) if replaced.suspected_since.is_none());
        if can_wait && request::load(workspace)?.is_some() {
            return Err(ErrorCode::MoveUnderWay.into());
        }
        Ok(())
    }
}

impl ReviewHooks for KeptWhileMoving {
    /// A move that was stopped can go on only under the same key.
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        if let Payload::RootReplaced(_) = signing.payload
            && let Some(stopped) = signing
                .workspace
                .local_store
                .get_as::<Request>(NAMESPACE, CANCELLED_KEY)?
            && stopped.party == new_party(signing.workspace)?
        {
            let genesis = request::parse_invitation(&stopped.invitation)?.genesis;
            let warning = effect_message("consequence.move-left-behind", []).with_value("network", genesis.name());
            return Ok(vec![warning.with_value("id", stopped.party)]);
        }
        Ok(Vec::new())
    }
}
