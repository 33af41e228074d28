//! Stateless validation and access sets of the alliance governance records.

use super::records::{DoubleVoted, MemberVoted, ValidatorsProposed, ValidatorsVoted};
use crate::shared::check;
use crate::shared::context::{AccessSet, Violation};
use crate::shared::record_body::RecordBody;
use ledger::{Party, Subject};

/// Maximum number of keys that one proposal may change.
pub(crate) const MAX_CHANGES: usize = 8;
/// Maximum number of addresses of one validator.
const MAX_ADDRESSES: usize = 4;

impl RecordBody for MemberVoted {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.reason, 1, 200, "reason")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&Subject::member(&self.party));
        Ok(())
    }
}

impl RecordBody for ValidatorsProposed {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.reason, 1, 200, "reason")?;
        check::list(&self.changes, 1, MAX_CHANGES, "changes")?;
        let keys: Vec<_> = self.changes.iter().map(|change| change.key).collect();
        check::sorted(&keys, "changes")?;
        for (i, change) in self.changes.iter().enumerate() {
            let weight = i64::try_from(change.weight).unwrap_or(i64::MAX);
            let max_weight = i64::try_from(ledger::limits::WEIGHT).unwrap_or(i64::MAX);
            check::range(weight, 0, max_weight, &format!("changes.{i}.weight"))?;
            if let Some(endpoint) = &change.seat {
                let field = |name: &str| format!("changes.{i}.seat.{name}");
                check::text(&endpoint.name, 1, 100, &field("name"))?;
                check::list(&endpoint.addresses, 1, MAX_ADDRESSES, &field("addresses"))?;
                for address in &endpoint.addresses {
                    check::text(address, 3, 260, &field("addresses"))?;
                }
            }
        }
        Ok(())
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&Subject::validators());
        Ok(())
    }
}

impl RecordBody for ValidatorsVoted {
    fn validate(&self) -> Result<(), Violation> {
        Ok(())
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&Subject::validators());
        access.refers.push(self.proposal);
        Ok(())
    }
}

impl RecordBody for DoubleVoted {
    fn validate(&self) -> Result<(), Violation> {
        Ok(())
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&Subject::validator(self.proof.key()));
        Ok(())
    }
}
