//! Tests that the hints from a validator's index equal a plain scan of its blocks under the reading rules.

use bench::traffic::{FIRM_COUNT, Traffic};
use ledger::light::page::PageRequest;
use ledger::{Party, Record, Subject};
use node::sans_io::{Driver, DriverConfig, Timeouts};
use node::{ChainFixture, DataFolder, Node, Options, SimulatedClock};
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use rusqlite::Connection;
use sealroad_tests::sim_alliance::{VALIDATOR_COUNT, alliance_genesis, vote_key};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use systems::RuleSet;
use systems::access::Reading;
use test_support::TempFolder;

const SEED: u64 = 7;
const REQUESTS: usize = 24;

/// A reader's request, and the subjects that it must hear of.
struct Case {
    reader: Option<Party>,
    request: PageRequest,
    expected: Vec<Subject>,
}

fn clock() -> Arc<SimulatedClock> {
    Arc::new(SimulatedClock::new(alliance_genesis().created().plus_millis(3_600_000)))
}

/// Stores trades in blocks of random sizes, some of them empty, and returns the blocks.
fn write_chain(path: &Path, traffic: &mut Traffic, random: &mut StdRng) -> Vec<Vec<Record>> {
    let mut blocks = traffic.alliance_setup_records(VALIDATOR_COUNT).unwrap();
    blocks.push(traffic.appoint_authorities(VALIDATOR_COUNT).unwrap());
    let mut trades = traffic.interleaved_trades(0).unwrap().into_iter().peekable();
    while trades.peek().is_some() {
        let size = [0, 1, 2, 5, 40][random.random_range(0..5_usize)];
        blocks.push(trades.by_ref().take(size).collect());
    }
    let genesis = alliance_genesis();
    let keys: Vec<_> = (0..VALIDATOR_COUNT).map(vote_key).collect();
    let folder = DataFolder::open(path).unwrap();
    let mut chain = ChainFixture::create(&folder, &genesis).unwrap();
    chain.set_rules(RuleSet::NEWEST);
    for (millis, records) in (1..).zip(&blocks) {
        let time = genesis.created().plus_millis(100 * millis);
        chain.append_block(time, records.clone(), &keys).unwrap();
    }
    chain.finish().unwrap();
    blocks
}

/// The subjects of all relevant records.
fn plain_scan(blocks: &[Vec<Record>], named: &Party, watched: &[&Subject]) -> BTreeSet<Subject> {
    let name = named.to_string();
    let relevant = blocks.iter().flatten().filter(|record| {
        record.text().contains(&name)
            || record
                .subjects()
                .iter()
                .any(|subject| subject.as_str().starts_with("alliance:"))
            || record.subjects().iter().any(|subject| watched.contains(&subject))
    });
    relevant.flat_map(Record::subjects).cloned().collect()
}

/// The subjects in which a party has gained a stake above a height.
fn gains(path: &Path, party: &Party, from: usize) -> Vec<Subject> {
    let file = Connection::open(path.join("readers.db")).unwrap();
    let sql = "SELECT coalesce(group_concat(subjects, ''), '') FROM gains WHERE holder = ?1 AND height > ?2";
    let values = (party.root_key().as_bytes(), i64::try_from(from).unwrap());
    let lines: String = file.query_row(sql, values, |row| row.get(0)).unwrap();
    lines.lines().map(|line| line.parse().unwrap()).collect()
}

/// Strangers and members ask about themselves and others, and watch anybody's subjects.
fn draw_cases(path: &Path, blocks: &[Vec<Record>], parties: &[Party], random: &mut StdRng) -> Vec<Case> {
    let folder = DataFolder::open(path).unwrap();
    let options = Options {
        views: false,
        follow_only: true,
        ..Options::new(None, clock())
    };
    let node = Node::open_with(&folder, options).unwrap();
    let subjects: BTreeSet<&Subject> = blocks.iter().flatten().flat_map(Record::subjects).collect();
    let mut cases = Vec::new();
    let mut withheld = 0;
    for number in 0..REQUESTS {
        let firm = random.random_range(0..parties.len());
        let reader = (number % 8 != 7).then_some(parties[firm]);
        let named = parties[(firm + number % 3) % parties.len()];
        let from = if number == 0 {
            0
        } else {
            random.random_range(0..=blocks.len())
        };
        let watched: Vec<&Subject> = subjects.iter().copied().filter(|_| random.random_ratio(1, 5)).collect();
        let reading = |subject: &Subject| node.may_read(reader.as_ref(), subject).unwrap();
        let found = plain_scan(&blocks[from..], &named, &watched).into_iter();
        let (mut expected, hidden): (BTreeSet<_>, _) = found.partition(|subject| reading(subject) == Reading::Whole);
        withheld += hidden.len();
        let gained = reader.iter().flat_map(|party| gains(path, party, from));
        expected.extend(gained.filter(|subject| reading(subject) > Reading::None));
        let prefixes = watched
            .iter()
            .map(|subject| subject.index_key().to_string()[..8].to_owned());
        let request = PageRequest {
            from: Some(from as u64),
            keys: prefixes.collect(),
            parties: vec![named],
            ..PageRequest::default()
        };
        cases.push(Case {
            reader,
            request,
            expected: expected.into_iter().collect(),
        });
    }
    assert!(withheld > REQUESTS, "the gate had nothing to withhold");
    node.close();
    cases
}

fn assert_hints(path: &Path, cases: &[Case], file: &str) {
    let config = DriverConfig {
        folder: path.to_path_buf(),
        vote_key: None,
        clock: clock(),
        failpoint: None,
        timeouts: Timeouts::default(),
        follow_only: true,
    };
    let mut validator = Driver::open(config).unwrap();
    for (number, case) in cases.iter().enumerate().rev() {
        let served = validator.page_for_reader(case.reader.as_ref(), &case.request);
        let hints = served.unwrap().unwrap().page.heard;
        assert_eq!(hints.touched, case.expected, "request {number}, {file}");
        assert_eq!(hints.until, validator.height(), "request {number}, {file}");
    }
}

#[test]
fn indexed_hints_equal_a_plain_scan_whatever_file_is_found() {
    let folder = TempFolder::new("hints");
    let path = folder.path();
    let genesis = alliance_genesis();
    let mut random = StdRng::seed_from_u64(SEED);
    let mut traffic = Traffic::new(genesis.network(), genesis.created(), 1).unwrap();
    let blocks = write_chain(path, &mut traffic, &mut random);
    let cases = draw_cases(path, &blocks, &traffic.operators(FIRM_COUNT), &mut random);
    assert_hints(path, &cases, "no terms yet");
    assert_hints(path, &cases, "stored terms");

    let file = path.join("readers.db");
    let first_version = "DROP TABLE segments; DROP TABLE keys; DROP TABLE recent_keys; DROP TABLE entries;
        CREATE TABLE entries(subject TEXT PRIMARY KEY, entry BLOB NOT NULL) WITHOUT ROWID; PRAGMA user_version = 1";
    Connection::open(&file).unwrap().execute_batch(first_version).unwrap();
    assert_hints(path, &cases, "the first version");

    let other_ledger = "UPDATE segments SET block = zeroblob(32), postings = x''";
    assert_eq!(Connection::open(&file).unwrap().execute(other_ledger, []).unwrap(), 2);
    assert_hints(path, &cases, "terms of another ledger");

    std::fs::write(&file, [7; 4096]).unwrap();
    assert_hints(path, &cases, "no database");
}
