//! Follows changes of the validator set on the ledger: connects to new validators without a restart, and stops a
//! desktop from querying removed ones. The set holds only keys and weights, so each validator's name and addresses (its
//! *descriptor*) are kept in the `seats` of the stored invitation. A change to weight 0 is a removal.

use super::candidacy;
use super::connect::{NodeOptions, add_local_validator, ensure_listening};
use super::local_state::upsert_validator;
use super::validators::current_validators;
use base::error::Result;
use ledger::{PublicKey, Subject, ValidatorSet};
use node::transport::Address;
use node::{Invitation, StoredRecord, ValidatorDescriptor};
use std::collections::BTreeSet;
use systems::alliance::records::ValidatorChange;
use systems::{KindId, Payload};
use workspace::open_ledger::Workspace;

/// Validator-set records read per page.
const PAGE_SIZE: u32 = 500;

/// Updates the stored invitation from the accepted validator changes, connects to the validators it lists, and listens
/// if we are one of them.
pub fn refresh_validators(workspace: &Workspace, node_options: NodeOptions) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    let Some(mut invitation) = Invitation::load(&workspace.path)? else {
        return Ok(());
    };
    if candidacy::is_due(workspace)? {
        // It must not serve others as a validator before it is a full node.
        return Ok(());
    }
    let set = current_validators(&workspace.node)?;
    add_local_validator(&workspace.path, &mut invitation, network.key(), |vote| {
        set.get(vote).is_some()
    })?;
    // Validators still list a removed validator, because it learns of new blocks only from them.
    let is_validator = invitation
        .seats
        .iter()
        .any(|descriptor| descriptor.node == *network.key());
    let is_listed = |key: &PublicKey| invitation.seats.iter().any(|descriptor| descriptor.vote == *key);
    let lists_all_validators = set.validators().iter().all(|validator| is_listed(&validator.key));
    let lists_outsiders = invitation.seats.iter().any(|seat| set.get(&seat.vote).is_none());
    let is_current = lists_all_validators && (is_validator || !lists_outsiders);
    if !is_current {
        let descriptors = apply_changes(&invitation.seats, &set, &accepted_changes(workspace)?, is_validator);
        if descriptors != invitation.seats {
            invitation.seats = descriptors;
            invitation.save(&workspace.path)?;
        }
    }
    network.set_validators(&invitation.seats)?;
    ensure_listening(network, &invitation.seats, node_options)
}

/// Applies the accepted changes, oldest first, to the known descriptors. A known descriptor wins, since it came from an
/// invitation or a user. `retain_removed` also retains validators that were voted out.
fn apply_changes(
    known: &[ValidatorDescriptor],
    set: &ValidatorSet,
    accepted: &[Vec<ValidatorChange>],
    retain_removed: bool,
) -> Vec<ValidatorDescriptor> {
    let is_listed = |descriptors: &[ValidatorDescriptor], key: &PublicKey| {
        descriptors.iter().any(|descriptor| descriptor.vote == *key)
    };
    let mut descriptors = known.to_vec();
    let mut removed = BTreeSet::new();
    for changes in accepted {
        for change in changes {
            if change.weight == 0 {
                removed.insert(change.key);
                continue;
            }
            removed.remove(&change.key);
            let descriptor =
                descriptor_from_change(change).or_else(|| inherited_descriptor(&descriptors, change, changes));
            if let Some(descriptor) = descriptor.filter(|descriptor| !is_listed(known, &descriptor.vote)) {
                upsert_validator(&mut descriptors, descriptor);
            }
        }
    }
    let found = set.validators().iter().filter(|one| is_listed(&descriptors, &one.key));
    // Until a quorum of the new validators is known, the old ones are needed to reach them.
    let retain_removed = retain_removed || !set.is_quorum(found.map(|one| one.weight).sum());
    let is_retained = |descriptor: &ValidatorDescriptor| {
        is_listed(known, &descriptor.vote) && (retain_removed || !removed.contains(&descriptor.vote))
    };
    descriptors.retain(|descriptor| set.get(&descriptor.vote).is_some() || is_retained(descriptor));
    descriptors
}

/// The changes of all accepted proposals, oldest first. An address in a proposal that was not accepted is only one
/// operator's claim.
fn accepted_changes(workspace: &Workspace) -> Result<Vec<Vec<ValidatorChange>>> {
    let mut records: Vec<StoredRecord> = Vec::new();
    loop {
        let page = workspace
            .node
            .history(&Subject::validators(), records.len() as u64, PAGE_SIZE)?;
        let last = page.len() < PAGE_SIZE as usize;
        records.extend(page);
        if last {
            break;
        }
    }
    // Votes on the stamps' difficulty share this subject, and could follow the deciding record in its block.
    records.retain(|stored| stored.record.kind().as_str() != KindId::DifficultyVoted.text());
    let mut accepted = Vec::new();
    for (at, stored) in records.iter().enumerate() {
        // The deciding record is the last one on the validator set in its block, because it clears all proposals.
        let is_last = records.get(at + 1).is_none_or(|after| after.height > stored.height);
        if !is_last || !changes_validator_set(workspace, stored.height + 1)? {
            continue;
        }
        let payload = Payload::parse(stored.record.kind(), stored.record.body_json())?;
        let payload = match payload {
            Payload::ValidatorsVoted(vote) => match workspace.node.record(&vote.proposal)? {
                Some(proposal) => Payload::parse(proposal.record.kind(), proposal.record.body_json())?,
                None => continue,
            },
            other => other,
        };
        if let Payload::ValidatorsProposed(proposed) = payload {
            accepted.push(proposed.changes);
        }
    }
    Ok(accepted)
}

/// Whether the header at this height announces a different validator set. A light node has all such headers since its
/// checkpoint; its invitation covers earlier changes.
fn changes_validator_set(workspace: &Workspace, height: u64) -> Result<bool> {
    let header = workspace.node.block(height)?.map(|block| block.header);
    Ok(header.is_some_and(|header| header.next_validators != header.validators))
}

/// The descriptor in a change; `None` if it has none or no valid address.
pub(super) fn descriptor_from_change(change: &ValidatorChange) -> Option<ValidatorDescriptor> {
    let descriptor = change.seat.as_ref()?;
    let addresses: Vec<Address> = descriptor
        .addresses
        .iter()
        .filter_map(|text| text.parse().ok())
        .collect();
    let descriptor = ValidatorDescriptor::new(
        descriptor.name.clone(),
        change.party,
        change.key,
        descriptor.node,
        addresses,
    );
    (!descriptor.addresses.is_empty()).then_some(descriptor)
}

/// The descriptor inherited from the key this one replaces: rotating a vote key does not change the address.
fn inherited_descriptor(
    descriptors: &[ValidatorDescriptor],
    change: &ValidatorChange,
    changes: &[ValidatorChange],
) -> Option<ValidatorDescriptor> {
    let old = changes
        .iter()
        .find(|old| old.weight == 0 && old.party == change.party)?;
    let descriptor = descriptors.iter().find(|descriptor| descriptor.vote == old.key)?;
    let name = descriptor.name.clone();
    let addresses = descriptor.addresses.clone();
    Some(ValidatorDescriptor::new(
        name,
        change.party,
        change.key,
        descriptor.node,
        addresses,
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{Party, SecretKey, Validator};
    use systems::alliance::records::ValidatorEndpoint;

    fn public_key(number: u8) -> PublicKey {
        SecretKey::from_seed(&[number; 32]).public()
    }

    /// A change of a validator's weight; a new validator's node key is derived from its number.
    fn weight_change(number: u8, weight: u64, with_address: bool) -> ValidatorChange {
        let descriptor = ValidatorEndpoint {
            addresses: vec!["127.0.0.1:1".to_owned()],
            name: "Newcomer".to_owned(),
            node: public_key(100 + number),
        };
        ValidatorChange {
            key: public_key(number),
            party: Party::of(public_key(number % 10)),
            weight,
            seat: with_address.then_some(descriptor),
        }
    }

    /// The descriptors of a folder that knew validators 1 to 4, after the given set took effect.
    fn descriptors_after(
        current: &[u8],
        accepted: Vec<ValidatorChange>,
        retain_removed: bool,
    ) -> Vec<ValidatorDescriptor> {
        let known: Vec<ValidatorDescriptor> = (1..=4)
            .filter_map(|number| descriptor_from_change(&weight_change(number, 1, true)))
            .collect();
        let validator = |number: &u8| Validator {
            key: public_key(*number),
            party: Party::of(public_key(number % 10)),
            weight: 1,
        };
        let set = ValidatorSet::new(current.iter().map(validator).collect()).unwrap();
        apply_changes(&known, &set, &[accepted], retain_removed)
    }

    fn removal_change(number: u8) -> ValidatorChange {
        weight_change(number, 0, false)
    }

    /// Name, current validators, accepted changes, and expected validators in the invitation.
    type Case = (&'static str, &'static [u8], Vec<ValidatorChange>, &'static [u8]);

    #[test]
    fn descriptors_gain_added_and_desktops_drop_removed_validators() {
        let new = |number| weight_change(number, 1, true);
        let without_address = |number| weight_change(number, 1, false);
        let others = |new: fn(u8) -> ValidatorChange| (1..=4).map(removal_change).chain((5..=7).map(new)).collect();
        let cases: [Case; 5] = [
            ("one left", &[1, 2, 3], vec![removal_change(4)], &[1, 2, 3]),
            (
                "one replaced",
                &[1, 2, 3, 5],
                vec![removal_change(4), new(5)],
                &[1, 2, 3, 5],
            ),
            ("all replaced", &[5, 6, 7], others(new), &[5, 6, 7]),
            ("addresses unknown", &[5, 6, 7], others(without_address), &[1, 2, 3, 4]),
            ("an invitation newer than our head", &[1, 2, 3], vec![], &[1, 2, 3, 4]),
        ];
        for (name, current, accepted, expected) in cases {
            let votes: Vec<PublicKey> = descriptors_after(current, accepted, false)
                .iter()
                .map(|descriptor| descriptor.vote)
                .collect();
            assert_eq!(
                votes,
                expected.iter().copied().map(public_key).collect::<Vec<_>>(),
                "{name}"
            );
        }
        assert_eq!(
            descriptors_after(&[1, 2, 3], vec![removal_change(4)], true).len(),
            4,
            "among validators"
        );
    }

    #[test]
    fn rotated_vote_key_inherits_address() {
        // Key 14 has the same party as validator 4.
        let descriptors = descriptors_after(
            &[1, 2, 3, 14],
            vec![removal_change(4), weight_change(14, 1, false)],
            false,
        );
        let last = descriptors.last().unwrap();
        assert_eq!(
            (descriptors.len(), last.vote, last.node),
            (4, public_key(14), public_key(104))
        );
    }
}
