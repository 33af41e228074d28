//! Record bodies of alliance governance: membership votes, validator set proposals and double-vote evidence.

use crate::shared::check;
use crate::shared::context::{AccessSet, Result};
use crate::shared::record_body::RecordBody;
use ledger::{DoubleVote, Hash, Party, PublicKey, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Maximum number of keys that one proposal may change.
pub(crate) const MAX_CHANGES: usize = 8;
/// Maximum number of addresses of one validator.
const MAX_ADDRESSES: usize = 4;
/// The lowest difficulty of a stamp, which costs next to nothing.
pub const MIN_DIFFICULTY: u32 = 8;
/// The highest difficulty of a stamp, at which an office computer needs seconds for each record.
pub const MAX_DIFFICULTY: u32 = 24;
/// The difficulty that is suggested to a founder.
pub const DEFAULT_DIFFICULTY: u32 = 18;

/// How operators may vote on a party.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum MemberVote {
    /// The party may submit records to this ledger.
    Admitted,
    /// The party may not submit records until admitted again.
    Suspended,
    /// The party may submit records and decide as a public authority.
    Authority,
}

/// `alliance.member-voted.1`: an operator votes on a party's membership status. Its latest vote counts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct MemberVoted {
    /// The party; it need not be registered, since it cannot register before admission.
    #[ts(type = "string")]
    pub party: Party,
    /// The status voted for.
    pub standing: MemberVote,
    /// Why, 1–200 code points.
    pub reason: String,
}

impl RecordBody for MemberVoted {
    fn validate(&self) -> Result<()> {
        check::text(&self.reason, 1, 200, "reason")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&Subject::member(&self.party));
        Ok(())
    }
}

/// `alliance.member-vouched.1`: an operator states in which roles it vouches for a party. Its latest statement counts,
/// so one with neither role withdraws its word.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct MemberVouched {
    /// The party; it may still await admission.
    #[ts(type = "string")]
    pub party: Party,
    /// As a real, independent trading firm.
    pub trader: bool,
    /// As competent to inspect and certify goods.
    pub inspector: bool,
}

impl RecordBody for MemberVouched {
    fn validate(&self) -> Result<()> {
        Ok(())
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&Subject::member(&self.party));
        Ok(())
    }
}

/// How to reach a new validator, so that the others connect as soon as it is active.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ValidatorEndpoint {
    /// Where its node listens, `host:port`, 1–4.
    pub addresses: Vec<String>,
    /// Display name, 1–100 code points.
    pub name: String,
    /// Its node key, which authenticates connections.
    #[ts(type = "string")]
    pub node: PublicKey,
}

/// A change to one vote key of the validator set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ValidatorChange {
    /// The vote key.
    #[ts(type = "string")]
    pub key: PublicKey,
    /// The party that runs it; for a key already in the set, the same party as there.
    #[ts(type = "string")]
    pub party: Party,
    /// Its weight, 1–1,000,000; 0 takes it out of the set.
    pub weight: u64,
    /// The endpoint of a validator that joins the set or becomes reachable. It appears in the record only, not in the
    /// state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub seat: Option<ValidatorEndpoint>,
}

/// `alliance.validators-proposed.1`: an operator proposes a new validator set and votes for it. To rotate a key, give
/// the old one weight 0 and the new one its weight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ValidatorsProposed {
    /// The changes; sorted by key, no key twice, 1–8.
    pub changes: Vec<ValidatorChange>,
    /// Why, 1–200 code points.
    pub reason: String,
}

impl RecordBody for ValidatorsProposed {
    fn validate(&self) -> Result<()> {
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

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&Subject::validators());
        Ok(())
    }
}

/// `alliance.validators-voted.1`: an operator votes on a proposal. Its latest vote counts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ValidatorsVoted {
    /// The id of the proposing record.
    #[ts(type = "string")]
    pub proposal: Hash,
    /// Yes or no. A no from the proposer withdraws the proposal.
    pub approve: bool,
}

impl RecordBody for ValidatorsVoted {
    fn validate(&self) -> Result<()> {
        Ok(())
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&Subject::validators());
        access.refers.push(self.proposal);
        Ok(())
    }
}

/// `alliance.difficulty-voted.1`: an operator of an open network votes on the difficulty of stamps. Its latest vote
/// counts. Directly after the founder's registration, it makes the network open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct DifficultyVoted {
    /// A stamp takes two to this power hashes for each KiB, 8–24.
    pub difficulty: u32,
}

impl RecordBody for DifficultyVoted {
    fn validate(&self) -> Result<()> {
        let least = MIN_DIFFICULTY.into();
        let most = MAX_DIFFICULTY.into();
        check::range(self.difficulty.into(), least, most, "difficulty")
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&Subject::validators());
        Ok(())
    }
}

/// `alliance.double-voted.1`: a validator signed two different votes where the rules allow one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct DoubleVoted {
    /// Both votes with their signatures.
    #[ts(type = "unknown")]
    pub proof: DoubleVote,
}

impl RecordBody for DoubleVoted {
    fn validate(&self) -> Result<()> {
        Ok(())
    }

    fn declare_access(&self, _author: &Party, access: &mut AccessSet) -> Result<()> {
        access.writes_commuting(&Subject::validator(self.proof.key()));
        Ok(())
    }
}
