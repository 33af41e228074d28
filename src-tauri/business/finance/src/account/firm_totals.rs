//! Sums each firm's account for the list of partners.

use super::balances::resolved;
use base::convert::parse_subject;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::money::Money;
use trade::billing::types::{AccountSide, CustomerBalance};
use workspace::open_ledger::Workspace;
use workspace::query::days;

/// One side of a firm's account.
#[derive(Default)]
pub struct FirmTotals {
    by_currency: BTreeMap<String, CustomerBalance>,
    /// This computer lacks an amount.
    pub is_incomplete: bool,
}

impl FirmTotals {
    /// Empty if the account is incomplete, since a partial sum would be taken for the whole.
    fn amounts(&self, part: impl Fn(&CustomerBalance) -> i64) -> Vec<Money> {
        let amounts = self.by_currency.values().map(|balance| Money {
            amount: part(balance),
            currency: balance.currency.clone(),
        });
        amounts
            .filter(|money| money.amount != 0 && !self.is_incomplete)
            .collect()
    }

    pub fn balance(&self) -> Vec<Money> {
        self.amounts(CustomerBalance::net)
    }

    /// All ageing buckets but the first, which holds what is not yet due.
    pub fn overdue(&self) -> Vec<Money> {
        self.amounts(|balance| balance.ageing[1..].iter().sum())
    }
}

/// The accounts that are not settled. A merged or linked partner counts under the firm that it stands for.
pub fn by_firm(workspace: &Workspace, side: AccountSide) -> Result<BTreeMap<Subject, FirmTotals>> {
    let model = side.read_model(workspace)?;
    let sums = model.firm_balances(side.accounts(), days::today(workspace))?;
    let mut firms = BTreeMap::<Subject, FirmTotals>::new();
    for of_firm in sums.chunk_by(|one, next| one.party == next.party) {
        let totals = firms.entry(resolved(workspace, &of_firm[0].party)?).or_default();
        for sum in of_firm {
            totals.is_incomplete |= sum.balance.unreadable > 0;
            totals
                .by_currency
                .entry(sum.balance.currency.clone())
                .or_default()
                .include(&sum.balance);
        }
    }
    for (firm, _) in model.targets(side.incomplete_role().name, "")? {
        firms
            .entry(resolved(workspace, &parse_subject(&firm)?)?)
            .or_default()
            .is_incomplete = true;
    }
    Ok(firms)
}
