//! Tests that blocks and stored states do not depend on what is cached, or on what was tried before.

use super::*;
use crate::runtime::driver::Driver;
use crate::store::Sql;
use ledger::{Clock, Party, Profile, RecordDraft, SecretKey, Validator};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::{Access, Entry, Payload};

const SELLER: u8 = 1;
const BUYER: u8 = 2;
const PANIC_NONCE: [u8; 16] = *b"panics when done";

/// Stands for a faulty transition, which has changed states before it panics.
fn panic_if_marked(record: &Record) {
    assert!(!record.nonce().starts_with(&PANIC_NONCE), "planted fault");
}

fn key(firm: u8) -> SecretKey {
    SecretKey::from_seed(&[firm; 32])
}

fn party(firm: u8) -> Party {
    Party::of(key(firm).public())
}

fn now() -> Time {
    "2026-03-01T12:00:00.000Z".parse().unwrap()
}

fn genesis() -> Genesis {
    let validator = Validator {
        key: key(9).public(),
        party: party(SELLER),
        weight: 1,
    };
    let validators = ValidatorSet::new(vec![validator]).unwrap();
    Genesis::new("Cache", Profile::Solo, Clock::System, now(), [3; 16], validators).unwrap()
}

/// The records of a trade, each with a twin that panics.
#[derive(Default)]
struct Trade {
    records: Vec<Candidate>,
    panicking: Vec<Candidate>,
    entries: BTreeMap<Subject, Entry>,
}

impl Trade {
    fn signed() -> Self {
        let mut trade = Self::default();
        for firm in [SELLER, BUYER] {
            let profile = json!({"name": {"en": "Firm"}, "country": "DE", "identifiers": [], "roles": ["exporter"]});
            trade.sign(firm, "parties.registered.1", &json!({ "profile": profile }));
        }
        let seller = party(SELLER);
        let buyer = party(BUYER);
        let product = json!({"number": "P", "name": {"en": "Duvet cover"}, "unit": "H87"});
        trade.sign(SELLER, "supply-chain.product-defined.1", &product);
        let place = json!({"name": "Duisburg", "locode": "DEDUI"});
        let line =
            json!({"product": format!("product:{seller}:P"), "quantity": {"value": 1, "scale": 0, "unit": "H87"}});
        let ordered = json!({"number": "A1", "seller": seller, "lines": [line],
            "delivery": {"incoterm": "DAP", "place": place, "by": "2026-03-20T12:00:00.000Z"}});
        let offer = trade.sign(BUYER, "marketplace.ordered.1", &ordered);
        let order = format!("order:{buyer}:A1");
        trade.sign(
            SELLER,
            "marketplace.accepted.1",
            &json!({"order": order, "offer": offer}),
        );
        for number in ["S1", "S2"] {
            let leg = json!({"from": {"name": "Xi'an", "locode": "CNXIA"}, "to": place, "mode": "rail"});
            let plan = json!({"number": number, "consignor": {"party": seller}, "consignee": {"party": buyer},
                "orders": [order], "legs": [leg]});
            trade.sign(SELLER, "logistics.shipment-planned.1", &plan);
        }
        trade
    }

    fn sign(&mut self, firm: u8, kind: &str, body: &Value) -> Hash {
        let payload = Payload::parse(&kind.parse().unwrap(), &body.to_string()).unwrap();
        let candidate = self.candidate(firm, &payload, [firm; 16]);
        self.panicking.push(self.candidate(firm, &payload, PANIC_NONCE));
        let alliance = Alliance {
            profile: Profile::Solo,
            validators: genesis().validators().clone(),
            rules: RuleSet::NEWEST,
        };
        let at = BlockContext {
            height: 1,
            time: now(),
            alliance: &alliance,
        };
        let validated = candidate.payload.as_ref().unwrap();
        for subject in candidate.record.subjects() {
            let entry = Entry::after(self.entries.get(subject), subject, &candidate.record, validated, &at);
            self.entries.insert(subject.clone(), entry);
        }
        let id = candidate.record.id();
        self.records.push(candidate);
        id
    }

    fn candidate(&self, firm: u8, payload: &Payload, nonce: [u8; 16]) -> Candidate {
        let subscribers = |subject: &Subject| Some(self.entries.get(subject)?.state.subscribers().to_vec());
        let access = payload.access_set_with_subscribers(&party(firm), subscribers).unwrap();
        let exclusive = access.writes.iter().filter(|write| write.access == Access::Exclusive);
        let turn = |subject: &Subject| self.entries.get(subject).map_or(0, |entry| entry.turn);
        let draft = RecordDraft {
            seen: exclusive
                .map(|write| (write.subject.clone(), turn(&write.subject)))
                .collect(),
            network: genesis().network(),
            kind: payload.kind(),
            party: party(firm),
            subjects: access.subjects(),
            reads: access.reads.clone(),
            refers: access.refers.clone(),
            claimed: now(),
            until: now().plus_millis(1_000_000),
            nonce,
            body: payload.body(),
            commits: Vec::new(),
        };
        Candidate::parse(draft.sign(&key(firm)).unwrap())
    }
}

/// Fills a new ledger, and returns its newest block's id and its stored states.
fn resulting_ledger(name: &str, fill: impl FnOnce(&mut Chain)) -> (Hash, Vec<String>) {
    let folder = std::env::temp_dir().join(format!("sealroad-cache-{name}-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    Driver::recreate(&folder, &genesis(), false).unwrap();
    fill(&mut Chain::open(&folder, None).unwrap());
    // Opening hashes the stored rows and compares them with the header.
    let chain = Chain::open(&folder, None).unwrap();
    let sql = "SELECT number || name || CAST(state AS TEXT) FROM subjects ORDER BY number";
    let states = chain.store.connection.query_column(sql, []).unwrap();
    let block = chain.head.unwrap().block;
    drop(chain);
    std::fs::remove_dir_all(&folder).unwrap();
    (block, states)
}

/// Returns the rules by which candidates were refused, and the block of the others.
fn propose(chain: &mut Chain, candidates: &[Candidate]) -> (Vec<&'static str>, PreparedBlock) {
    let time = chain.next_block_time(now());
    let (outcomes, prepared) = chain.build(RuleSet::NEWEST, time, candidates, true).unwrap();
    let refusals = outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Refused(violation) => Some(violation.rule),
        _ => None,
    });
    (refusals.collect(), prepared.unwrap())
}

/// Commits the records in blocks of `size`, and returns how many states were not encoded again.
fn append(chain: &mut Chain, records: &[Candidate], size: usize) -> usize {
    let mut unchanged = 0;
    for block in records.chunks(size) {
        let (refusals, prepared) = propose(chain, block);
        assert!(refusals.is_empty(), "{refusals:?}");
        unchanged += prepared.hashed.iter().filter(|hashed| hashed.state.is_none()).count();
        chain.commit(prepared, None).unwrap();
    }
    unchanged
}

#[test]
fn the_cache_changes_no_block_and_no_state() {
    let records = Trade::signed().records;
    for size in [1, 3] {
        let cached = resulting_ledger("cached", |chain| assert!(append(chain, &records, size) > 0));
        for limit in [0, 3_000] {
            let evicting = resulting_ledger("evicting", |chain| {
                chain.overlay.cache.set_limit(limit);
                append(chain, &records, size);
            });
            assert_eq!(evicting, cached, "blocks of {size}, {limit} bytes");
        }
    }
}

#[test]
fn a_discarded_proposal_leaves_no_trace() {
    let records = Trade::signed().records;
    let expected = resulting_ledger("undisputed", |chain| {
        append(chain, &records, 1);
    });
    let disputed = resulting_ledger("disputed", |chain| {
        for at in 0..records.len() {
            assert!(propose(chain, &records[at..]).0.is_empty());
            let (_, decided) = propose(chain, &records[at..=at]);
            assert!(propose(chain, &records[at..]).0.is_empty());
            chain.commit(decided, None).unwrap();
        }
    });
    assert_eq!(disputed, expected);
}

#[test]
fn a_panicking_or_refused_record_leaves_no_trace() {
    let trade = Trade::signed();
    let expected = resulting_ledger("sound", |chain| {
        append(chain, &trade.records, trade.records.len());
    });
    for (at, twin) in trade.panicking.iter().enumerate() {
        let mut candidates = trade.records.clone();
        candidates.insert(at, twin.clone());
        // After its original, the rules refuse it.
        candidates.push(twin.clone());
        let disturbed = resulting_ledger("disturbed", |chain| {
            chain.overlay.failpoint = Some(panic_if_marked);
            let (refusals, prepared) = propose(chain, &candidates);
            let panicked: Vec<bool> = refusals.iter().map(|rule| *rule == "node.rule-panicked").collect();
            assert_eq!(panicked, [true, false], "record {at}: {refusals:?}");
            chain.commit(prepared, None).unwrap();
        });
        assert_eq!(disturbed, expected, "record {at}");
    }
}

#[test]
fn the_page_cache_shrinks_after_a_quiet_interval() {
    resulting_ledger("quiet", |chain| {
        let settings = |chain: &Chain| -> [i64; 2] {
            let file = &chain.store.connection;
            ["cache_size", "wal_autocheckpoint"]
                .map(|name| file.pragma_query_value(None, name, |row| row.get(0)).unwrap())
        };
        let commit_empty = |chain: &mut Chain, millis: i64| {
            let built = chain.build::<Candidate>(RuleSet::NEWEST, now().plus_millis(millis), &[], true);
            chain.commit(built.unwrap().1.unwrap(), None).unwrap();
        };
        commit_empty(chain, 0);
        chain.store.set_scattered_writes(true).unwrap();
        commit_empty(chain, cache_sizes::SHRINK_INTERVAL_MILLIS - 1);
        assert_eq!(settings(chain), [-131_072, 48_000]);
        commit_empty(chain, cache_sizes::SHRINK_INTERVAL_MILLIS);
        assert_eq!(settings(chain), [-32_768, 16_000]);

        chain.store.disable_checkpoints().unwrap();
        chain.store.set_scattered_writes(true).unwrap();
        assert_eq!(settings(chain), [-131_072, 0]);
    });
}
