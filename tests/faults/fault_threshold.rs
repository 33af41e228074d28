//! Tests light client verification at the fault threshold: with one Byzantine validator too many, forged blocks or
//! forks succeed, and the tests observe it.

use ledger::commit::{CommitError, CommitSignature, precommit_bytes};
use ledger::{
    Anchor, Clock, CommitCertificate, DAY_MILLIS, Genesis, Hash, Header, LightError, Party, Profile, SecretKey, Time,
    Trusted, Validator, ValidatorSet,
};

/// Four validators tolerate one fault; three form a quorum.
const VALIDATORS: u8 = 4;
const QUORUM: u8 = 3;
/// 2026-09-21T14:13:20Z.
const START_MILLIS: i64 = 1_790_000_000_000;
const MINUTE_MILLIS: i64 = 60_000;

fn validator_key(at: u8) -> SecretKey {
    SecretKey::from_seed(&[at + 1; 32])
}

fn time_at(millis: i64) -> Time {
    Time::from_millis(START_MILLIS + millis).unwrap()
}

fn genesis() -> Genesis {
    let validator = |at| Validator {
        key: validator_key(at).public(),
        party: Party::of(validator_key(at).public()),
        weight: 1,
    };
    let set = ValidatorSet::new((0..VALIDATORS).map(validator).collect()).unwrap();
    Genesis::new("Four", Profile::Alliance, Clock::System, time_at(0), [3; 16], set).unwrap()
}

/// Builds a header whose roots are derived from `content`.
fn build_header(genesis: &Genesis, height: u64, content: &str, at: Time) -> Header {
    let set = genesis.validators().hash();
    let root = Hash::of(content.as_bytes());
    Header {
        height,
        history_root: root,
        index_root: root,
        network: genesis.network(),
        next_validators: set,
        previous: genesis.network(),
        records_count: 1,
        records_root: root,
        rules: root,
        time: at,
        validators: set,
    }
}

fn certify(header: &Header, signers: impl Iterator<Item = u8>) -> CommitCertificate {
    let block = header.id();
    let bytes = precommit_bytes(&header.network, header.height, 0, &block);
    let sign = |at| CommitSignature {
        key: validator_key(at).public(),
        signature: validator_key(at).sign(&bytes),
    };
    let mut signatures: Vec<CommitSignature> = signers.map(sign).collect();
    signatures.sort_by_key(|one| one.key);
    CommitCertificate {
        block,
        height: header.height,
        round: 0,
        signatures,
    }
}

/// The trust state of a light node that has verified the latest genuine block.
fn trusted_at_head(genesis: &Genesis) -> Trusted {
    let newest = build_header(genesis, 5, "what happened", time_at(5 * MINUTE_MILLIS));
    let start = Trusted::from_anchor(&Anchor::of(genesis.clone()));
    start
        .advance(&newest, &certify(&newest, 0..QUORUM), time_at(6 * MINUTE_MILLIS))
        .unwrap()
}

#[test]
fn forged_block_is_accepted_only_with_byzantine_quorum() {
    let genesis = genesis();
    let trusted = trusted_at_head(&genesis);
    let forged = build_header(&genesis, 6, "what never happened", time_at(7 * MINUTE_MILLIS));
    for byzantine in 1..QUORUM {
        let got = trusted.advance(&forged, &certify(&forged, 0..byzantine), time_at(8 * MINUTE_MILLIS));
        assert_eq!(
            got,
            Err(LightError::Commit(CommitError::TooLittleWeight)),
            "{byzantine} liars"
        );
    }
    let deceived = trusted
        .advance(&forged, &certify(&forged, 0..QUORUM), time_at(8 * MINUTE_MILLIS))
        .unwrap();
    assert_eq!(deceived.header(), Some(&forged));
}

#[test]
fn fork_needs_two_byzantine_validators_and_identifies_them() {
    let genesis = genesis();
    let trusted = trusted_at_head(&genesis);
    let conflicting = build_header(&genesis, 5, "another story", time_at(5 * MINUTE_MILLIS));
    // The fourth validator has not signed yet; with one Byzantine validator that makes only two signatures.
    let got = trusted.advance(
        &conflicting,
        &certify(&conflicting, 2..VALIDATORS),
        time_at(6 * MINUTE_MILLIS),
    );
    assert_eq!(got, Err(LightError::NotAbove { trusted: 5, offered: 5 }));
    // With a second Byzantine validator both headers are certified: safety is broken, and the node halts with the
    // proof.
    let Err(LightError::Fork(fork)) = trusted.advance(
        &conflicting,
        &certify(&conflicting, 1..VALIDATORS),
        time_at(6 * MINUTE_MILLIS),
    ) else {
        panic!("a fork is not seen");
    };
    assert_eq!(fork.verify(), Ok(()));
    let mut byzantine = [validator_key(1).public(), validator_key(2).public()];
    byzantine.sort_unstable();
    let mut named = fork.signed_both();
    named.sort_unstable();
    assert_eq!(named, byzantine);
}

#[test]
fn stolen_keys_deceive_only_within_trusting_period() {
    let genesis = genesis();
    let start = Trusted::from_anchor(&Anchor::of(genesis.clone()));
    let seen = trusted_at_head(&genesis);
    // Long-range attack: keys stolen much later sign an alternative history.
    let soon = time_at(29 * DAY_MILLIS);
    let late = time_at(40 * DAY_MILLIS);
    let forged = |at: Time| build_header(&genesis, 9, "another story", at);
    let offer = |trusted: &Trusted, byzantine: u8, now: Time| {
        let forged = forged(now.plus_millis(-MINUTE_MILLIS));
        trusted.advance(&forged, &certify(&forged, 0..byzantine), now)
    };
    for trusted in [&start, &seen] {
        assert_eq!(offer(trusted, QUORUM, late), Err(LightError::TrustExpired));
        assert!(offer(trusted, QUORUM - 1, soon).is_err());
    }
    // Within the trusting period, any holder of a quorum of keys is accepted as the network.
    assert!(offer(&start, QUORUM, soon).is_ok());
}
