//! Stateless validation, access sets and private-field readers of the contract records.

use super::records::{
    CertificateShown, ClaimDisputed, Clause, ClauseAmount, Condition, ContractAccepted, ContractClaimed,
    ContractDeclined, ContractOffered, ObligationMet, SettlementAccepted, SettlementOffered,
};
use crate::State;
use crate::shared::context::{AccessSet, Lookup, Violation, require};
use crate::shared::goods::PartyRef;
use crate::shared::record_body::{RecordBody, own_subject};
use crate::shared::{check, money};
use ledger::{Party, Subject};

/// Maximum number of clauses in a contract.
pub(super) const MAX_CLAUSES: usize = 12;
/// Maximum number of order lines.
const MAX_LINES: usize = 20;

fn check_contract_subject(subject: &Subject) -> Result<(), Violation> {
    check::subject(subject, &["contract"], "contract")
}

/// The side that is not the author, which may read the private fields.
fn other_side(author: &Party, sides: [Party; 2]) -> Vec<PartyRef> {
    let other = sides.into_iter().filter(|side| side != author);
    other.map(PartyRef::Party).collect()
}

fn check_amount(owes: &ClauseAmount) -> Result<(), Violation> {
    match owes {
        ClauseAmount::Once { share } => money::check_share(*share, 1, 10_000, "share"),
        ClauseAmount::PerDay { share, cap } => {
            money::check_share(*cap, 1, 10_000, "cap")?;
            money::check_share(*share, 1, cap.0, "share")
        }
        ClauseAmount::InProportion { times, cap } => {
            money::check_share(*cap, 1, 10_000, "cap")?;
            money::check_share(*times, 1, 30_000, "times")
        }
    }
}

fn check_clause(clause: &Clause) -> Result<(), Violation> {
    use Condition::{Due, Failed, Late, Rejected, Short, Uncertified, Unpaid};
    match &clause.when {
        Late { grace, .. } | Unpaid { grace } => check::range(i64::from(*grace), 0, 60, "when")?,
        Uncertified { standard, .. } => check::text(standard, 1, 100, "when.uncertified.standard")?,
        Short {} | Rejected {} | Failed { .. } | Due { .. } => {}
    }
    check_amount(&clause.owes).map_err(|violation| violation.with_prefix("owes"))?;
    let fits = match (&clause.when, &clause.owes) {
        (_, ClauseAmount::Once { .. }) => true,
        (when, ClauseAmount::PerDay { .. }) => matches!(when, Late { .. } | Unpaid { .. }),
        (when, ClauseAmount::InProportion { .. }) => matches!(when, Short {} | Rejected {}),
    };
    require(fits, "contracts.owes", "owes")
}

impl RecordBody for ContractOffered {
    fn validate(&self) -> Result<(), Violation> {
        check::text(&self.number, 1, 60, "number")?;
        check::subject(&self.order, &["order"], "order")?;
        check::list(&self.lines, 1, MAX_LINES, "lines")?;
        money::check_line_shares(self.lines.iter().map(|line| line.share), "lines")?;
        check::place(&self.place, "place")?;
        check::list(&self.clauses, 1, MAX_CLAUSES, "clauses")?;
        for (i, listed) in self.clauses.iter().enumerate() {
            check_clause(listed).map_err(|violation| violation.with_prefix(&format!("clauses.{i}")))?;
        }
        check::range(i64::from(self.dispute_days), 1, 60, "dispute_days")?;
        check::country(&self.law, "law")?;
        check::text(&self.forum, 1, 200, "forum")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        let sides = [&self.buyer, &self.seller];
        require(sides.contains(&author), "contracts.stranger", "order")?;
        access.creates(own_subject("contract", author, &self.number)?);
        access.reads(&self.order);
        Ok(())
    }

    fn readers(&self, author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        other_side(author, [self.buyer, self.seller])
    }
}

impl RecordBody for ContractAccepted {
    fn validate(&self) -> Result<(), Violation> {
        check_contract_subject(&self.contract)?;
        check::subject(&self.order, &["order"], "order")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.contract);
        access.commuting(&self.order);
        Ok(())
    }
}

impl RecordBody for ContractDeclined {
    fn validate(&self) -> Result<(), Violation> {
        check_contract_subject(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.contract);
        Ok(())
    }
}

impl RecordBody for CertificateShown {
    fn validate(&self) -> Result<(), Violation> {
        check_contract_subject(&self.contract)?;
        check::list(&self.certificates, 1, 8, "certificates")?;
        check::sorted(&self.certificates, "certificates")?;
        let mut numbered = self.certificates.iter().enumerate();
        numbered.try_for_each(|(i, shown)| check::subject(shown, &["certificate"], &format!("certificates.{i}")))
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.contract);
        self.certificates.iter().for_each(|shown| access.reads(shown));
        Ok(())
    }
}

impl RecordBody for ContractClaimed {
    fn validate(&self) -> Result<(), Violation> {
        check_contract_subject(&self.contract)?;
        money::check_share(self.share, 1, 10_000, "share")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.contract);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for ClaimDisputed {
    fn validate(&self) -> Result<(), Violation> {
        check_contract_subject(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.contract);
        access.refers.push(self.claim);
        Ok(())
    }

    fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<PartyRef> {
        let state = lookup(&self.contract);
        let facts = state.as_deref().and_then(State::contract);
        facts.map_or_else(Vec::new, |facts| other_side(author, [facts.buyer, facts.seller]))
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for SettlementOffered {
    fn validate(&self) -> Result<(), Violation> {
        check_contract_subject(&self.contract)?;
        money::check_share(self.share, 0, 10_000, "share")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.contract);
        access.refers.push(self.claim);
        Ok(())
    }
}

impl RecordBody for SettlementAccepted {
    fn validate(&self) -> Result<(), Violation> {
        check_contract_subject(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.contract);
        access.refers.push(self.offer);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}

impl RecordBody for ObligationMet {
    fn validate(&self) -> Result<(), Violation> {
        check_contract_subject(&self.contract)
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<(), Violation> {
        access.commuting(&self.contract);
        Ok(())
    }

    fn propagates(&self) -> bool {
        true
    }
}
