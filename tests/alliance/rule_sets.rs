//! Tests the switch between rule sets among four validators, in simulated time.

use crate::preproposal::{confirm_batches, prepare_validators};
use ledger::commit::{CommitSignature, precommit_bytes};
use ledger::{CommitCertificate, Hash, Header};
use node::Halt;
use node::sans_io::{BftAction, BftEvent, Driver, PeerMessage};
use sealroad_tests::sim_alliance::{self, Alliance, SimEvent, VALIDATOR_COUNT, vote_key};
use std::cell::Cell;
use std::time::Duration;
use systems::RuleSet;
use test_support::TempFolder;

/// Four validators with some blocks under set 1.
fn start_with_set_1<'a>(name: &str, seen: impl FnMut(SimEvent<'_>) + 'a) -> (TempFolder, Alliance<'a>) {
    let (folder, _, founding) = prepare_validators(name);
    let mut alliance = Alliance::new(&folder.0, 0, seen);
    for at in 0..VALIDATOR_COUNT {
        let ledger =
            rusqlite::Connection::open(folder.0.join(sim_alliance::validator_folder(at)).join("ledger.db")).unwrap();
        let as_released = "DELETE FROM meta WHERE key = 'initial-rules'";
        assert_eq!(ledger.execute(as_released, []).unwrap(), 1);
        drop(ledger);
        alliance.start(at);
    }
    confirm_batches(&mut alliance, &founding);
    alliance.deliver_all();
    (folder, alliance)
}

fn latest_header(driver: &Driver) -> Header {
    driver.block(driver.height()).unwrap().unwrap().header
}

fn all_use_set(alliance: &Alliance<'_>, set: RuleSet) -> bool {
    (0..VALIDATOR_COUNT).all(|at| latest_header(alliance.driver(at)).rules == set.hash())
}

fn approve_set_2(alliance: &mut Alliance<'_>, at: usize) {
    alliance.driver_mut(at).approve_rules(RuleSet::NEWEST).unwrap();
}

/// Gives validator 0 an empty next block that names these rules, certified by the other three.
fn deliver_block(alliance: &mut Alliance<'_>, rules: Hash) -> Vec<BftAction> {
    let since = Duration::from_millis(alliance.millis());
    let driver = alliance.driver_mut(0);
    let before = latest_header(driver);
    let height = driver.height() + 1;
    let ids: Vec<Hash> = (1..height)
        .map(|at| driver.block(at).unwrap().unwrap().header.id())
        .collect();
    let header = Header {
        height,
        history_root: ledger::history::root(&ids),
        previous: before.id(),
        records_count: 0,
        records_root: ledger::merkle::root(&[]),
        rules,
        time: before.time.plus_millis(1),
        ..before
    };
    let sign = |at: usize| CommitSignature {
        key: vote_key(at).public(),
        signature: vote_key(at).sign(&precommit_bytes(&header.network, height, 0, &header.id())),
    };
    let mut signatures: Vec<_> = (1..VALIDATOR_COUNT).map(sign).collect();
    signatures.sort_by_key(|one| one.key.to_string());
    let certificate = CommitCertificate {
        block: header.id(),
        height,
        round: 0,
        signatures,
    };
    let event = BftEvent::Block {
        from: vote_key(1).public(),
        header: Box::new(header),
        certificate,
        candidates: Vec::new(),
        signatures_valid: true,
    };
    driver.handle(driver.now(since), event)
}

#[test]
fn new_network_starts_under_newest_rule_set() {
    let (folder, _, founding) = prepare_validators("newest-rules");
    let mut alliance = Alliance::new(&folder.0, 0, |_| {});
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    confirm_batches(&mut alliance, &founding[..1]);
    let first = alliance.driver(0).block(1).unwrap().unwrap();
    assert_eq!(first.header.rules, RuleSet::NEWEST.hash());
}

#[test]
fn switch_is_proposed_only_after_quorum_approves() {
    let proposed = Cell::new(0);
    let (_folder, mut alliance) = start_with_set_1("approvals", |seen| {
        if let SimEvent::MessageSent(_, PeerMessage::Engine(node::sans_io::Message::Proposal(proposal))) = seen {
            proposed.set(proposed.get() + usize::from(proposal.header.rules == RuleSet::NEWEST.hash()));
        }
    });
    approve_set_2(&mut alliance, 0);
    approve_set_2(&mut alliance, 1);
    let later = alliance.driver(0).height() + 4;
    alliance.run_until("each has proposed", |all| all.driver(0).height() >= later);
    assert!(all_use_set(&alliance, RuleSet::One) && proposed.get() == 0);

    // An approval outlasts a restart.
    alliance.deliver_all();
    alliance.stop_one(0);
    alliance.start(0);
    approve_set_2(&mut alliance, 2);
    alliance.run_until("the switch", |all| all_use_set(all, RuleSet::NEWEST));
    assert_eq!(alliance.driver(3).rule_status().current, RuleSet::NEWEST);
}

#[test]
fn unapproved_validator_withholds_switch_vote_without_stalling_chain() {
    let (_folder, mut alliance) = start_with_set_1("approver-away", |_| {});
    // The third approver announces its approval and leaves before the switch can be proposed.
    approve_set_2(&mut alliance, 2);
    let announced = alliance.millis() + 5_000;
    alliance.run_until("the announcement", |all| all.millis() > announced);
    alliance.deliver_all();
    alliance.stop_one(2);
    approve_set_2(&mut alliance, 0);
    approve_set_2(&mut alliance, 1);
    let later = alliance.driver(0).height() + 5;
    alliance.run_until("more blocks", |all| all.driver(0).height() >= later);
    assert_eq!(latest_header(alliance.driver(0)).rules, RuleSet::One.hash());
    approve_set_2(&mut alliance, 3);
    alliance.run_until("the switch", |all| {
        latest_header(all.driver(0)).rules == RuleSet::NEWEST.hash()
    });
}

#[test]
fn certified_block_cannot_revert_to_earlier_rule_set() {
    let (_folder, mut alliance) = start_with_set_1("never-back", |_| {});
    let height = alliance.driver(0).height();
    deliver_block(&mut alliance, RuleSet::NEWEST.hash());
    assert_eq!(alliance.driver(0).height(), height + 1);
    deliver_block(&mut alliance, RuleSet::One.hash());
    assert_eq!(alliance.driver(0).height(), height + 1);
    deliver_block(&mut alliance, RuleSet::NEWEST.hash());
    assert_eq!(alliance.driver(0).height(), height + 2);
}

#[test]
fn unknown_rule_set_requires_update_and_blames_no_peer() {
    let (_folder, mut alliance) = start_with_set_1("later-set", |_| {});
    let before = latest_header(alliance.driver(0));
    let actions = deliver_block(&mut alliance, Hash::of(b"a later set"));
    assert!(!actions.iter().any(|action| matches!(action, BftAction::Blame(..))));
    assert_eq!(alliance.driver(0).halt, Some(Halt::UpdateRequired));
    assert_eq!(latest_header(alliance.driver(0)), before);
}
