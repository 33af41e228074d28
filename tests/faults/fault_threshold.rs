//! Tests light client verification at the fault threshold: with one Byzantine validator too many, forged blocks or
//! forks succeed, and the tests observe it.

use ledger::commit::{CommitError, CommitSignature, precommit_bytes};
use ledger::{
    Anchor, Clock, CommitCertificate, Genesis, Hash, Header, LightError, Party, Profile, SecretKey, Time, Trusted,
    Validator, ValidatorSet,
};

/// Four validators tolerate one fault; three form a quorum.
const VALIDATORS: u8 = 4;
const QUORUM: u8 = 3;
/// 2026-09-21T14:13:20Z.
const START_MILLIS: i64 = 1_790_000_000_000;
const MINUTE: i64 = 60_000;
const DAY: i64 = 24 * 60 * MINUTE;

fn key(at: u8) -> SecretKey {
    SecretKey::from_seed(&[at + 1; 32])
}

fn time(millis: i64) -> Time {
    Time::from_millis(START_MILLIS + millis).unwrap()
}

fn genesis() -> Genesis {
    let validator = |at| Validator {
        key: key(at).public(),
        party: Party::of(key(at).public()),
        weight: 1,
    };
    let set = ValidatorSet::new((0..VALIDATORS).map(validator).collect()).unwrap();
    Genesis::new("Four", Profile::Alliance, Clock::System, time(0), [3; 16], set).unwrap()
}

/// Builds a header whose roots are derived from `content`.
fn header(genesis: &Genesis, height: u64, content: &str, at: Time) -> Header {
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
        key: key(at).public(),
        signature: key(at).sign(&bytes),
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
    let newest = header(genesis, 5, "what happened", time(5 * MINUTE));
    let start = Trusted::from_anchor(&Anchor::of(genesis.clone()));
    start
        .advance(&newest, &certify(&newest, 0..QUORUM), time(6 * MINUTE))
        .unwrap()
}

#[test]
fn forged_block_is_accepted_only_with_byzantine_quorum() {
    let genesis = genesis();
    let trusted = trusted_at_head(&genesis);
    let forged = header(&genesis, 6, "what never happened", time(7 * MINUTE));
    for byzantine in 1..QUORUM {
        let got = trusted.advance(&forged, &certify(&forged, 0..byzantine), time(8 * MINUTE));
        assert_eq!(
            got,
            Err(LightError::Commit(CommitError::TooLittleWeight)),
            "{byzantine} liars"
        );
    }
    let deceived = trusted
        .advance(&forged, &certify(&forged, 0..QUORUM), time(8 * MINUTE))
        .unwrap();
    assert_eq!(deceived.header(), Some(&forged));
}

#[test]
fn fork_needs_two_byzantine_validators_and_identifies_them() {
    let genesis = genesis();
    let trusted = trusted_at_head(&genesis);
    let conflicting = header(&genesis, 5, "another story", time(5 * MINUTE));
    // The fourth validator has not signed yet; with one Byzantine validator that makes only two signatures.
    let got = trusted.advance(&conflicting, &certify(&conflicting, 2..VALIDATORS), time(6 * MINUTE));
    assert_eq!(got, Err(LightError::NotAbove { trusted: 5, offered: 5 }));
    // With a second Byzantine validator both headers are certified: safety is broken, and the node halts with the
    // proof.
    let Err(LightError::Fork(fork)) =
        trusted.advance(&conflicting, &certify(&conflicting, 1..VALIDATORS), time(6 * MINUTE))
    else {
        panic!("a fork is not seen");
    };
    assert_eq!(fork.verify(), Ok(()));
    let mut byzantine = [key(1).public(), key(2).public()];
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
    let (soon, late) = (time(29 * DAY), time(40 * DAY));
    let forged = |at: Time| header(&genesis, 9, "another story", at);
    let offer = |trusted: &Trusted, byzantine: u8, now: Time| {
        let forged = forged(now.plus_millis(-MINUTE));
        trusted.advance(&forged, &certify(&forged, 0..byzantine), now)
    };
    for trusted in [&start, &seen] {
        assert_eq!(offer(trusted, QUORUM, late), Err(LightError::TrustExpired));
        assert!(offer(trusted, QUORUM - 1, soon).is_err());
    }
    // Within the trusting period, any holder of a quorum of keys is accepted as the network.
    assert!(offer(&start, QUORUM, soon).is_ok());
}
