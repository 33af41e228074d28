//! The party that the firm was before it moved into an alliance with a replaced root key (decision 0094).

use crate::open_ledger::Workspace;
use crate::records::details::{self, Details, Merge};
use base::error::Result;
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use std::sync::OnceLock;
use systems::Payload;
use systems::shared::annotation::Annotation;

/// The local store's namespace and key. A computer that has moved needs the alias before any details have arrived.
pub const NAME: &str = "alias";

/// Details of our party, for computers that are added later.
#[derive(Serialize, Deserialize)]
pub struct Alias {
    pub party: Party,
}

impl Details for Alias {
    const NAME: &'static str = NAME;
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// The answer, once it is final.
#[derive(Default)]
struct Known(OnceLock<Option<Party>>);

/// Our former party, if we had another.
pub fn former_party(workspace: &Workspace) -> Result<Option<Party>> {
    let known = workspace.extension::<Known>();
    if let Some(party) = known.0.get() {
        return Ok(*party);
    }
    if let Some(party) = workspace.local_store.get_as::<Option<Party>>(NAME, NAME)? {
        return Ok(*known.0.get_or_init(|| party));
    }
    let us = Subject::party(&workspace.party());
    Ok(match workspace.node.creation(&us)? {
        Some(first) if systems::brought::is_brought(&first.record) => {
            details::read::<Alias>(workspace, &us)?.and_then(|alias| *known.0.get_or_init(|| Some(alias.party)))
        }
        Some(_) => *known.0.get_or_init(|| None),
        None => None,
    })
}

/// A text with our former party in place of the present one. What is derived from it does not change with the move.
pub fn as_before(workspace: &Workspace, text: &str) -> Result<String> {
    Ok(match former_party(workspace)? {
        Some(former) => text.replace(&workspace.party().to_string(), &former.to_string()),
        None => text.to_owned(),
    })
}

/// The reverse of [`as_before`], for what was printed or sent under the former party.
pub fn as_now(workspace: &Workspace, text: &str) -> Result<String> {
    Ok(match former_party(workspace)? {
        Some(former) => text.replace(&former.to_string(), &workspace.party().to_string()),
        None => text.to_owned(),
    })
}
