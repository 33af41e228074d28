//! What we have agreed with each partner or member about passports. Without a choice, nothing is allowed.

use super::types::PassportPermissions;
use crate::supply_chain::foreign_keys::foreign_key;
use base::error::Result;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// By the firm's id.
#[derive(Default, Serialize, Deserialize)]
pub struct Permissions(BTreeMap<String, PassportPermissions>);

impl Details for Permissions {
    const NAME: &'static str = "passport_partners";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Two colleagues' edits merge for each firm and each permission separately.
    const MERGE: Merge = Merge::Fields(&Shape::Map(&Shape::FLAT));
}

impl Permissions {
    pub fn read(workspace: &Workspace) -> Result<Self> {
        Ok(details::read(workspace, &foreign_key(workspace, Self::NAME)?)?.unwrap_or_default())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The permissions of a firm, including those given before it was merged with a duplicate or became a member.
    pub fn of(&self, workspace: &Workspace, firm: &PartyRef) -> Result<PassportPermissions> {
        if self.is_empty() {
            return Ok(PassportPermissions::default());
        }
        let known_as = [
            &names::resolve(workspace, firm)?,
            &names::survivor(workspace, firm)?,
            firm,
        ]
        .map(names::id_of);
        Ok(known_as
            .iter()
            .find_map(|id| self.0.get(id))
            .copied()
            .unwrap_or_default())
    }
}

/// Signs the choices that `chosen` has. The others stay.
pub fn save(workspace: &Workspace, firm: &PartyRef, chosen: PassportPermissions) -> Result<SignResult> {
    let mut all = Permissions::read(workspace)?;
    let known = all.of(workspace, firm)?;
    let merged = PassportPermissions {
        witnesses: chosen.witnesses.or(known.witnesses),
        restricted_values: chosen.restricted_values.or(known.restricted_values),
    };
    all.0.insert(names::id_of(&names::resolve(workspace, firm)?), merged);
    let change = details::change(workspace, &foreign_key(workspace, Permissions::NAME)?, &all)?;
    sign_changes(workspace, vec![change])
}
