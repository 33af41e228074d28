//! Computes the height that a quorum of validators has reached.

use ledger::{PublicKey, ValidatorSet};

/// The height reached by more than two thirds of the current validators' weight. The rest, whether offline, Byzantine
/// or unknown, can neither hold it back nor push it forward, since every quorum includes honest validators.
pub fn quorum_height(set: &ValidatorSet, height_of: impl Fn(&PublicKey) -> Option<u64>) -> Option<u64> {
    let marks = set.validators().iter();
    let mut marks: Vec<(u64, u64)> = marks
        .filter_map(|one| Some((height_of(&one.key)?, one.weight)))
        .collect();
    marks.sort_unstable_by(|one, other| other.cmp(one));
    let mut weight = 0;
    let enough = marks.into_iter().find(|(_, more)| {
        weight += more;
        set.is_quorum(weight)
    });
    enough.map(|(mark, _)| mark)
}

#[cfg(test)]
mod tests {
    use super::quorum_height;
    use ledger::{Party, PublicKey, SecretKey, Validator, ValidatorSet};
    use std::collections::BTreeMap;

    fn validator_key(at: usize) -> PublicKey {
        SecretKey::from_seed(&[u8::try_from(at).unwrap(); 32]).public()
    }

    /// The quorum height of validators with these weights and heights.
    fn quorum_height_of(validators: &[(u64, Option<u64>)]) -> Option<u64> {
        let validator = |(at, (weight, _)): (usize, &(u64, Option<u64>))| Validator {
            key: validator_key(at),
            party: Party::of(validator_key(at)),
            weight: *weight,
        };
        let set = ValidatorSet::new(validators.iter().enumerate().map(validator).collect()).unwrap();
        let reached = validators.iter().enumerate();
        let mut reached: BTreeMap<PublicKey, u64> = reached
            .filter_map(|(at, (_, reached))| Some((validator_key(at), (*reached)?)))
            .collect();
        // A former validator's height is ignored.
        reached.insert(validator_key(99), u64::MAX);
        quorum_height(&set, |vote| reached.get(vote).copied())
    }

    #[test]
    fn minority_cannot_stall_or_advance_quorum_height() {
        let equal: [(&[Option<u64>], Option<u64>); 5] = [
            (&[Some(7)], Some(7)),
            (&[Some(7), None, Some(9)], None),
            (&[Some(8), None, Some(7), Some(9)], Some(7)),
            (&[Some(7), Some(u64::MAX), Some(7), Some(7)], Some(7)),
            (&[None, Some(7), Some(8), Some(0), Some(7), Some(9), Some(9)], Some(7)),
        ];
        for (marks, expected) in equal {
            let validators: Vec<_> = marks.iter().map(|reached| (1, *reached)).collect();
            assert_eq!(quorum_height_of(&validators), expected, "{marks:?}");
        }
        let heavy = [(7, Some(5)), (1, Some(9)), (1, Some(9)), (1, Some(9))];
        assert_eq!(
            quorum_height_of(&heavy),
            Some(5),
            "three of four that weigh less than a third"
        );
    }
}
