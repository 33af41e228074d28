//! Says on a member's page which operators, the firms that run validators, vouch for it as a trader or an inspector.

use super::page::party_name;
use base::error::{ErrorCode, Result};
use ledger::Party;
use serde::Serialize;
use systems::alliance::state::is_operator;
use systems::alliance::vouching::VouchedRole;
use systems::shared::goods::LocalText;
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::vouching::vouchers;

/// The operators whose word for a member counts now.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PartyVouching {
    /// Whether we are an operator, and the member is another firm.
    pub may_vouch: bool,
    /// As a trading member; null while a light desktop waits for the answer.
    pub trader: Option<Vec<VouchingOperator>>,
    /// As an inspector; likewise.
    pub inspector: Option<Vec<VouchingOperator>>,
}

/// An operator that vouches for a member.
#[derive(Clone, Debug, Serialize, TS)]
pub struct VouchingOperator {
    /// did:key.
    pub party: String,
    /// Its name.
    pub name: LocalText,
}

pub(super) fn party_vouching(workspace: &Workspace, party: &str) -> Result<PartyVouching> {
    let unknown = |_| ErrorCode::UnknownSubject.at("party").with("value", party);
    let member = party.parse::<Party>().map_err(unknown)?;
    let us = workspace.party();
    let set = super::validators::current_validators(&workspace.node)?;
    Ok(PartyVouching {
        may_vouch: member != us && is_operator(&us, &set),
        trader: operators(workspace, &member, VouchedRole::Trader)?,
        inspector: operators(workspace, &member, VouchedRole::Inspector)?,
    })
}

/// Those who vouch for the member in this role; `None` while a light node waits for the answer.
fn operators(workspace: &Workspace, member: &Party, role: VouchedRole) -> Result<Option<Vec<VouchingOperator>>> {
    let Some(parties) = vouchers(workspace, member, role)? else {
        return Ok(None);
    };
    let mut named = Vec::new();
    for party in parties {
        named.push(VouchingOperator {
            party: party.to_string(),
            name: party_name(workspace, &party, None)?,
        });
    }
    Ok(Some(named))
}
