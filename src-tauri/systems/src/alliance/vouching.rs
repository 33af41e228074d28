//! Which operators vouch for a member, and when their word counts. It is stored with each member, so their number has
//! no limit.

use super::records::MemberVouched;
use super::state::{MemberState, MemberStatus, is_operator};
use ledger::{Party, ValidatorSet};
use serde::{Deserialize, Serialize};

/// What an operator vouches for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VouchedRole {
    /// The member is a real, independent firm, so trade with it counts in its partners' credit scores.
    Trader,
    /// The member is competent to inspect and certify goods.
    Inspector,
}

/// The operators that have vouched for a member. Each is in one sorted list, so that the largest validator set fits in
/// the state beside its votes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Vouchers {
    both: Vec<Party>,
    inspector: Vec<Party>,
    trader: Vec<Party>,
}

impl Vouchers {
    /// Whether nobody has vouched.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Those that have vouched for this role, sorted. See [`counting_vouchers`] for whose word counts.
    #[must_use]
    pub fn of(&self, role: VouchedRole) -> Vec<Party> {
        let mut parties = match role {
            VouchedRole::Trader => self.trader.clone(),
            VouchedRole::Inspector => self.inspector.clone(),
        };
        parties.extend(&self.both);
        parties.sort_unstable();
        parties
    }

    /// Replaces an operator's statement, and drops those of former operators.
    pub(super) fn record(&mut self, operator: &Party, record: &MemberVouched, set: &ValidatorSet) {
        for list in [&mut self.both, &mut self.inspector, &mut self.trader] {
            list.retain(|party| party != operator && is_operator(party, set));
        }
        let list = match (record.trader, record.inspector) {
            (true, true) => &mut self.both,
            (true, false) => &mut self.trader,
            (false, true) => &mut self.inspector,
            (false, false) => return,
        };
        list.push(*operator);
        list.sort_unstable();
    }
}

/// The operators of `set` that vouch for `party`, sorted; none unless it is a member. `admits_anybody` is whether the
/// ledger needs no admission.
#[must_use]
pub fn counting_vouchers(
    party: &Party,
    member: &MemberState,
    role: VouchedRole,
    set: &ValidatorSet,
    admits_anybody: bool,
) -> Vec<Party> {
    let is_member = match member.standing {
        MemberStatus::Admitted | MemberStatus::Authority => true,
        MemberStatus::Proposed => admits_anybody || is_operator(party, set),
        MemberStatus::Suspended => false,
    };
    let mut vouchers = member.vouchers.of(role);
    vouchers.retain(|voucher| is_member && is_operator(voucher, set));
    vouchers
}
