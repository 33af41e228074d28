//! The current validator set, which of its members are reachable, and whether we have caught up with them. Votes count
//! by *weight*. A block needs a *quorum* of more than two thirds of it, so a third can stop the ledger.

use base::convert::saturating_u32;
use base::error::Result;
use ledger::{CommitCertificate, Party, Profile, PublicKey, Subject, ValidatorSet};
use node::transport::Presence;
use node::{Node, RowQuery, ValidatorDescriptor};
use std::collections::BTreeMap;
use systems::SubjectType;
use systems::alliance::records::{MemberVote, ValidatorChange, ValidatorEndpoint};
use workspace::open_ledger::Workspace;

/// Maximum difference between a block's time and our clock, in milliseconds.
const MAX_CLOCK_SKEW_MILLIS: i64 = 15_000;
/// How long a signature in a block shows that its validator votes, in milliseconds.
const FRESH_SIGNATURE_MILLIS: i64 = 10_000;

/// Whether we have reached the height that peers report. Until then the local state is too stale to validate against.
pub fn is_synced(workspace: &Workspace) -> Result<bool> {
    if workspace.node.genesis().profile() == Profile::Solo && workspace.node.entry(&Subject::validators())?.is_none() {
        // Only its records show that a solo ledger has been opened to others and now enforces membership.
        return Ok(false);
    }
    let Some(peers) = workspace.node.peer_heights()? else {
        return Ok(true);
    };
    let height = workspace.height();
    let set = current_validators(&workspace.node)?;
    // If we run the only validator, no other firm has blocks to wait for.
    let is_only_validator = matches!(set.validators(), [only] if only.party == workspace.party());
    Ok(is_only_validator || (peers.reporting > 0 && height >= peers.highest))
}

/// The validator set that certifies the next block.
pub fn current_validators(node: &Node) -> Result<ValidatorSet> {
    let next = node.head().map_or(0, |head| head.height) + 1;
    Ok(node.validators_of(next)?)
}

/// Whether this computer alone makes the blocks.
pub fn is_sole_validator(workspace: &Workspace) -> Result<bool> {
    let set = current_validators(&workspace.node)?;
    Ok(matches!(set.validators(), [only] if only.party == workspace.party()) && !workspace.node.is_light()?)
}

/// The weight of the validators whose operator satisfies `counts`.
pub(crate) fn weight_of(set: &ValidatorSet, counts: impl Fn(&Party) -> bool) -> u64 {
    let counted = set.validators().iter().filter(|one| counts(&one.party));
    counted.map(|one| one.weight).sum()
}

/// The weight that admits a member: more than a third.
pub(crate) fn admission_weight(set: &ValidatorSet) -> u64 {
    set.weight() / 3 + 1
}

/// The weight of a quorum: more than two thirds.
pub(crate) fn quorum_weight(set: &ValidatorSet) -> u64 {
    set.weight() * 2 / 3 + 1
}

/// The weight that gives a member this standing.
pub(super) fn member_vote_weight(set: &ValidatorSet, standing: MemberVote) -> u64 {
    match standing {
        MemberVote::Admitted => admission_weight(set),
        MemberVote::Suspended | MemberVote::Authority => quorum_weight(set),
    }
}

/// Whether the validators that are known to be down would have a third of the weight after these changes. The others
/// could then not even vote to undo them.
pub(super) fn endangers_quorum(workspace: &Workspace, set: &ValidatorSet, changes: &[ValidatorChange]) -> bool {
    let Some(network) = workspace.network() else {
        return false;
    };
    let mut weights: BTreeMap<PublicKey, u64> = set.validators().iter().map(|one| (one.key, one.weight)).collect();
    weights.extend(changes.iter().map(|change| (change.key, change.weight)));
    let is_down = |key: &PublicKey| {
        set.get(key).is_some() && network.presence(key) != Presence::Untried && !is_reachable(workspace, None, key)
    };
    let down: u64 = weights
        .iter()
        .filter(|(key, _)| is_down(key))
        .map(|(_, weight)| weight)
        .sum();
    let total: u64 = weights.values().sum();
    down > 0 && down * 3 >= total
}

/// Whether these changes raise the largest share of one operator to a third or more, which lets it stop all blocks.
pub(super) fn concentrates_weight(set: &ValidatorSet, changes: &[ValidatorChange]) -> bool {
    let before = operator_weights(set, &[]);
    let after = operator_weights(set, changes);
    let largest_before = before.values().copied().max().unwrap_or(0);
    let largest = after.values().copied().max().unwrap_or(0);
    let total: u128 = after.values().sum();
    // The shares before and after are compared by cross-multiplying.
    largest * 3 >= total && largest * u128::from(set.weight()) > largest_before * total
}

/// Each operator's weight after these changes, which may not have been validated yet.
fn operator_weights(set: &ValidatorSet, changes: &[ValidatorChange]) -> BTreeMap<Party, u128> {
    let mut weights: BTreeMap<Party, u128> = BTreeMap::new();
    for validator in set.validators() {
        if changes.iter().all(|change| change.key != validator.key) {
            *weights.entry(validator.party).or_default() += u128::from(validator.weight);
        }
    }
    for change in changes {
        *weights.entry(change.party).or_default() += u128::from(change.weight);
    }
    weights
}

/// The change that gives a validator this weight and publishes its address.
pub fn validator_change(descriptor: &ValidatorDescriptor, weight: u64) -> ValidatorChange {
    ValidatorChange {
        key: descriptor.vote,
        party: descriptor.party,
        weight,
        seat: Some(ValidatorEndpoint {
            addresses: descriptor.addresses.iter().map(ToString::to_string).collect(),
            name: descriptor.name.clone(),
            node: descriptor.node,
        }),
    }
}

/// Returns the number of reachable validators and the size of the current set.
pub fn reachable_validators(workspace: &Workspace) -> Result<(u32, u32)> {
    let certificate = workspace
        .node
        .blocks(None, 1)?
        .pop()
        .and_then(|block| block.certificate);
    let set = current_validators(&workspace.node)?;
    let validators = set.validators().iter();
    let reached = validators.filter(|one| is_reachable(workspace, certificate.as_ref(), &one.key));
    Ok((
        saturating_u32(reached.count() as u64),
        saturating_u32(set.validators().len() as u64),
    ))
}

/// Whether a validator is believed able to vote. The latest certificate alone is not enough: it stays the latest when
/// too few validators remain for a quorum.
pub(crate) fn is_reachable(workspace: &Workspace, certificate: Option<&CommitCertificate>, vote: &PublicKey) -> bool {
    let signed = certificate.is_some_and(|certificate| certificate.signatures.iter().any(|one| one.key == *vote));
    let presence = workspace.network().map(|network| network.presence(vote));
    let is_behind = workspace.network().is_some_and(|network| network.is_behind(vote));
    // Under load, a validator's announcements can be late although it signs.
    let fresh_after = workspace.clock.now().plus_millis(-FRESH_SIGNATURE_MILLIS);
    let is_signing = signed && workspace.node.head().is_some_and(|head| head.time > fresh_after);
    match presence.unwrap_or(Presence::Untried) {
        // A validator that responds but lags far behind cannot vote.
        Presence::Online => is_signing || !is_behind,
        // We have not tried to connect yet, so its signature in the latest block is all that we know.
        Presence::Untried => is_signing || (signed && !is_behind),
        // If only our own connection to it is down, it is still signing blocks.
        Presence::Offline(since) => {
            // The block must be younger than the outage, even if its time is ahead of our clock.
            let since = i64::try_from(since.as_millis()).unwrap_or(i64::MAX);
            let lost = workspace
                .clock
                .now()
                .plus_millis(MAX_CLOCK_SKEW_MILLIS.saturating_sub(since));
            signed && workspace.node.head().is_some_and(|head| head.time > lost)
        }
    }
}

/// Whether no other firm is on our ledger, however many of our own computers are.
pub fn works_alone(workspace: &Workspace) -> Result<bool> {
    if !workspace.is_alliance() {
        // The sample company's ledger is solo, but has other firms on it.
        return Ok(!workspace.is_sample());
    }
    let set = current_validators(&workspace.node)?;
    if !matches!(set.validators(), [only] if only.party == workspace.party()) {
        return Ok(false);
    }
    let parties = RowQuery {
        type_filter: vec![SubjectType::Party],
        ..RowQuery::default()
    };
    Ok(workspace.node.rows(&parties)?.total <= 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{SecretKey, Validator};

    #[test]
    fn weight_is_concentrated_when_one_share_rises_to_a_third() {
        let mut keys = [1, 2, 3, 4, 5].map(|seed| SecretKey::from_seed(&[seed; 32]).public());
        keys.sort_unstable();
        let validators = keys.map(|key| Validator {
            key,
            party: Party::of(key),
            weight: 1,
        });
        for (size, changed, weight, expected) in [
            (5, 0, 10, true),
            (5, 0, 2, true),
            (5, 0, 0, false),
            (4, 0, 0, true),
            (1, 1, 1, false),
        ] {
            let set = ValidatorSet::new(validators[..size].to_vec()).unwrap();
            let key = keys[changed];
            let change = ValidatorChange {
                key,
                party: Party::of(key),
                weight,
                seat: None,
            };
            assert_eq!(concentrates_weight(&set, &[change]), expected, "{size} {weight}");
        }
    }
}
