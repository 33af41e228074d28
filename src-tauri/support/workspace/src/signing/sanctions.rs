//! Relates the warning of a sanctions hit to the refusal of its guard.
//!
//! Sealroad does not know the firm's licences, so whoever was shown a hit may sign all the same, and says so. All other
//! work waits until the hit is cleared.

use super::guards::{self, GuardedRecords};
use super::types::SigningEffect;
use crate::open_ledger::Workspace;
use crate::records::compose::SaltedFields;
use base::error::{ErrorCode, Result, UserError};
use ledger::Record;

/// The code of the effect that warns of an open hit.
pub const HIT: &str = "consequence.sanctions-hit";

/// A warning for each name with an open hit in these records, whether or not it stops them.
pub fn warnings(workspace: &Workspace, records: &[Record], salted: &[SaltedFields]) -> Result<Vec<SigningEffect>> {
    (workspace.systems.questions.sanctions_hits)(&GuardedRecords::new(workspace, records, salted))
}

/// The error of a record that this hit stops.
pub fn refusal(hit: &SigningEffect) -> UserError {
    let error = ErrorCode::SanctionsOpenHit.at("despite_sanctions");
    let values = hit.values.iter();
    values.fold(error, |error, (name, value)| error.with(name, value))
}

/// A handle that signs despite the hits that a person was shown, and despite no other.
pub fn despite(workspace: &Workspace, shown: &[SigningEffect]) -> Workspace {
    guards::overruling(workspace, shown.iter().map(refusal).collect())
}
